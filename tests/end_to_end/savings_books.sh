#!/usr/bin/env bash
# The sums that a browser makes of a random history equal the ledger's books. The test program writes the
# history, and compares GET /v1/savings with them, too. TANJI_SEED chooses other histories. Before that, a browser gets signed sums
# that it may not believe.
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$root/api/pages
tests=${TANJI_TEST_PROGRAMS:-$programs/tests}
"$here/../needs" "$tests/api_tests" "$contract"
node "$contract/test/savings.mjs" "$work"
for round in 1 2 3 4 5; do
    seed=$((${TANJI_SEED:-20261121} + round - 1))
    echo "TANJI_SEED=$seed"
    TANJI_SEED=$seed TANJI_BOOKS=$work/$round.json \
        "$tests/api_tests" --gtest_brief=1 --gtest_filter='Seeds/SavingsBooks.*/0'
    node "$contract/test/books.mjs" "$work/$round.json"
done
