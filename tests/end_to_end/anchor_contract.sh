#!/bin/sh
# packs/anchor-contract on a real chain: both contracts compile to the committed code, accept what
# enough members signed, refuse the rest, and their state is proven by our own code. The newer one
# refuses every history but one. Prints the gas of large ledgers.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
contract=$root/tests/chain
tests=${TANJI_TEST_PROGRAMS:-$1/tests}
"$(dirname "$0")/../needs" "$tests/anchor_tests" anvil
tests=$(cd "$tests" && pwd)
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
node "$contract/compile.mjs"

folder=$(mktemp -d)
"$anvil" --host 127.0.0.1 --port 0 --accounts 1 >"$folder/said" 2>&1 &
chain=$!
trap 'kill $chain 2>/dev/null; rm -rf "$folder"' EXIT
trap 'exit 1' INT TERM
until address=$(grep -o '127\.0\.0\.1:[0-9]*' "$folder/said"); do
    kill -0 $chain 2>/dev/null || { cat "$folder/said"; echo "anchor_contract: the chain ended"; exit 1; }
    sleep 0.1
done

TANJI_TEST_CHAIN="http://$address" "$tests/anchor_tests" --gtest_brief=1 \
    --gtest_filter='*OnAChain.*'
echo "anchor_contract: ok"
