#!/bin/sh
# Four nodes raise an alarm on the first contract, and move to the one that accepts only one history,
# without losing an anchor. Then they replace a signer.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
contract=$here/../chain
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
"$here/../needs" anvil
python3 "$here/chain_move.py" "$1" "$anvil" --seed 5
echo "chain_move: ok"
