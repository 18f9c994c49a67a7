#!/bin/sh
# Three nodes anchor their ledger on a local chain. One of them is killed, and the chain replaces its
# newest blocks. `anchor_chaos.py` without --calm breaks much more.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
contract=$here/../chain
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
"$here/../needs" anvil
python3 "$here/anchor_chaos.py" "$1" "$anvil" --anchors 4 --calm --seed 5
echo "chain: ok"
