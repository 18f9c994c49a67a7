#!/usr/bin/env bash
# `tanjid demo --chain`: a receipt verifies with its anchor, a rewritten history fails against the demo's contract,
# Anvil ends with a killed demo, and a demo whose chain does not start runs without anchors. The city passes
# its own check with an anchor.
#
#     tests/end_to_end/demo_chain.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
"$here/../needs" anvil
anvil=$here/../chain/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil

start_anchored() { start_demo "$1" "$port" --empty --rules latest --chain "$2"; } # FOLDER PROGRAM
open_account() { tanji open --key demo/keys/wallet.key --until certified --yes "$@" >>opened.log 2>&1; }
size_at() { curl -sf "$1/log/checkpoint" | sed -n 2p; }

start_anchored demo "$anvil"
grep -q 'A chain on this machine proves nothing to outsiders' demo.log || fail "the banner lacks the warning"
! tanjid demo --empty --port "$port" --keep second >said 2>&1 || fail "a second demo took the same port"
has "port $port is in use"
[ ! -e second ] || fail "a demo that did not start left its folder"
kill -STOP "${pid_of[demo]}"
cp -r demo/node-1 other
kill -CONT "${pid_of[demo]}"
open_account --save plain.json
said 4 verify plain.json --policy demo/policy.txt --anchors demo/anchors.toml
await tanji receipt "$(jq -r '.leaf | fromjson | .id' plain.json)" --anchored --save anchored.json
said 0 verify anchored.json --policy demo/policy.txt --anchors demo/anchors.toml
has '✓ existed before .* of chain 31337'
said 0 audit "$TANJI_NODE" --policy demo/genesis.json --anchors demo/anchors.toml

# The only member starts an old copy of its node, and tells another past.
other=http://127.0.0.1:$((port + 5))
tanjid start -c demo/node-1/node.toml --set "node.data_dir=$work/other" --set "api.listen=${other#http://}" \
    --set "peers.listen=127.0.0.1:$((port + 6))" --set "admin.listen=127.0.0.1:$((port + 7))" >other.log 2>&1 &
pid_of[other]=$!
await curl -sf "$other/readyz"
mkdir liar newcomer
until [ "$(size_at "$other")" -gt "$(size_at "$TANJI_NODE")" ]; do HOME=$work/liar open_account --node "$other"; done
HOME=$work/newcomer said 4 audit "$other" --policy demo/genesis.json --anchors demo/anchors.toml
has 'another history: the contract holds another root'
stop other

chain=$(jq -r .chain.url demo/demo.json)
is_chain_down() { ! curl -s "$chain"; }
! is_chain_down >/dev/null || fail "the chain ended before the demo"
kill -9 "${pid_of[demo]}"
wait "${pid_of[demo]}" 2>/dev/null || true
await is_chain_down

start_anchored plain "$work/no-anvil"
grep -q "running without anchors: $work/no-anvil does not start" plain.log || fail "the demo does not say that it has no chain"
[ ! -e plain/anchors.toml ] || fail "a demo without a chain wrote anchors.toml"
curl -sf "$TANJI_NODE/readyz" >/dev/null

# A second start sets an earlier demo aside, but neither a running one nor another folder.
refuses_folder() {
    ! tanjid demo --empty --keep "$1" --port "$(free_ports 40)" 2>refusal.log || fail "the demo took $1"
    grep -q "$2" refusal.log || fail "$(cat refusal.log)"
}
refuses_folder plain 'still runs'
stop demo
mkdir plain.1 && touch plain.1/mine plain/mine
refuses_folder plain.1 'holds no demo'
rm plain/demo.json plain.log
start_anchored plain "$work/no-anvil"
ls plain.1/mine plain.2/mine plain.2/genesis.json >/dev/null || fail "the second start lost a file"
stop demo

# The README's city, with its four nodes.
tanjid demo --city --check --chain "$anvil" --no-input --port "$(free_ports 40)" >city.log 2>&1 ||
    fail "the city's check failed: $(tail -n 5 city.log)"
grep -q 'anchored.json: proven' city.log || fail "the city's check verified no anchor"
echo "demo_chain: ok"
