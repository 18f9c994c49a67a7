#!/usr/bin/env bash
# packs/anchor-contract on a real chain: both contracts compile to the committed code, accept what
# enough members signed, refuse the rest, and their state is proven by our own code. The newer one
# refuses every history but one. Prints the gas of large ledgers.
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$root/tests/chain
tests=${TANJI_TEST_PROGRAMS:-$programs/tests}
"$here/../needs" "$tests/anchor_tests" anvil
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
node "$contract/compile.mjs"

"$anvil" --host 127.0.0.1 --port 0 --accounts 1 >"$work/said" 2>&1 &
pid_of[chain]=$!
await grep -q '127\.0\.0\.1:[0-9]' said
address=$(grep -o '127\.0\.0\.1:[0-9]*' said)
TANJI_TEST_CHAIN="http://$address" "$tests/anchor_tests" --gtest_brief=1 \
    --gtest_filter='*OnAChain.*'
echo "anchor_contract: ok"
