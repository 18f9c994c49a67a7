#!/usr/bin/env bash
# Two nodes are replaced, then all nodes delete their first blocks. A new node that has only the
# genesis file joins all the same. A voter that lost its state comes back, once with what it knew
# about the alliance and once without. When no node of genesis is left, the next one needs the file
# alliance.json of another. Nodes and readers accept new voters only by hand-over certificates.
#
#     tests/end_to_end/joining.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

port=$(free_ports 90)
declare -A place_of=([metro]=0 [ev]=1 [wallet]=2 [registry]=3 [metro-5]=4 [ev-6]=5 [wallet-7]=6
    [registry-8]=7 [wallet-9]=8)
via=registry  # the node that gets the commands
api() { echo "http://127.0.0.1:$((port + 10 * place_of[$1]))"; }
admin() { echo "http://127.0.0.1:$((port + 10 * place_of[$1] + 2))"; }
is_ready() { tanjid status --ready --admin "$(admin "$1")"; }
metric() { curl -sf "$(admin "$1")/metrics" | sed -n "s/^tanji_$2 //p"; }
start() {
    tanjid start -c "$work/four/$1/node.toml" --set storage.log_keep_blocks=1 \
        --set storage.flush_s=1 --set drain.delay_s=0 >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/joining \
    --snapshot-every 8 --out "$work/four" --loopback --port "$port" >"$work/steps"
cd "$work/four"
for member in metro ev wallet registry; do start "$member"; done
for member in metro ev wallet registry; do await is_ready "$member"; done

# replace NUMBER MEMBER OLD [FILE]: a new node of that member takes the place of the old one. It gets
# a copy of the file, from before the decision: for a second after one, the file has no proof.
replace() {
    local at=$((port + 10 * place_of[$2-$1]))
    tanjid init --genesis genesis.json --member "$2" --join "$1" --data-dir "$work/four/$2-$1/data" \
        --out "$work/four/$2-$1" --listen "127.0.0.1:$at" --admin "127.0.0.1:$((at + 2))" \
        --address "127.0.0.1:$((at + 1))" --peers "127.0.0.1:$((at + 1))"
    sed -i 's/^#* *cache_mb.*/cache_mb = 64/; s/^#* *min_free_mb.*/min_free_mb = 64/' \
        "$2-$1/node.toml"
    if [ $# -gt 3 ]; then cp "$4" "$2-$1/data/"; fi
    tanji membership decide --add "$2-$1/node-$1.json" --remove "$3" --node "$(api "$via")" \
        --key metro/metro.key --also-key ev/ev.key --also-key wallet/wallet.key
    start "$2-$1"
}
# votes NODE VOTERS: that node knows no later membership than this one, in force.
votes() {
    tanji membership list --node "$(api "$1")" --json | tail -n 1 |
        jq -e --argjson voters "$2" '.phase == "final" and [.voters[].node] == $voters'
}
blocks() { for _ in $(seq "$1"); do tanji open --key registry/registry.key --node "$(api "$via")"; done; }
has_pruned() { [ "$(metric "$1" log_first_block)" -gt 8 ]; }

replace 5 metro 1
await votes registry '[2,3,4,5]'
stop metro
replace 6 ev 2
await votes registry '[3,4,5,6]'
stop ev
blocks 40 >/dev/null
for node in wallet registry metro-5 ev-6; do
    await has_pruned "$node"
    [ "$(metric "$node" join_possible)" = 1 ] || fail "$node says that nobody can join"
done
echo "pruned: block 1 is nowhere"

replace 7 wallet 3
await votes registry '[4,5,6,7]'
await is_ready wallet-7
await votes wallet-7 '[4,5,6,7]'
grep -a alliance.learned "$work/wallet-7.log" >/dev/null || fail "it was not told who takes part"
stop wallet
echo "a new node has joined"

# lose NODE FILE…: that node loses these files, and comes back without anybody's help.
lose() {
    local node=$1
    shift
    stop "$node"
    (cd "$node/data" && rm -r "$@")
    blocks 20 >/dev/null
    start "$node"
    await is_ready "$node"
    await votes "$node" '[4,5,6,7]'
}
lose metro-5 ledger snapshots
lose ev-6 ledger snapshots log alliance.json peers.json
echo "voters that lost their state are back"

tanji trust update "$(api registry)"  # ev-6 may still lack the earlier hand-over certificates
via=ev-6
replace 8 registry 4
await votes ev-6 '[5,6,7,8]'
stop registry
blocks 20 >/dev/null  # the next snapshot
kept() { jq -e '.membership == 17 and (.handovers | length) == 4' "$1/data/alliance.json"; }
await kept metro-5
replace 9 wallet 7 metro-5/data/alliance.json
await votes ev-6 '[5,6,8,9]'
await is_ready wallet-9
await votes wallet-9 '[5,6,8,9]'
stop wallet-7
echo "a node has joined that knew nobody from genesis"

tanji audit "$(api ev-6)" --policy genesis.json

# The last node began with a snapshot, so it has fetched the earlier certificates.
has_handovers() {
    blocks 1 # an idle node shows them only with its next checkpoint
    curl -sf "$(api wallet-9)/v1/memberships?limit=100" | jq -e '[.data[].handover | values] | length == 5'
}
await has_handovers
tanji trust add genesis.json
from_genesis() {
    rm -f "$HOME"/.config/tanji/trust/policies/*.txt
    said 0 "$@"
    lacks unconfirmed
}
from_genesis trust update "$(api wallet-9)"
from_genesis watch "$(api wallet-9)" --once
from_genesis mirror "$(api wallet-9)" site
# A mirror takes no false certificates, and gets the true ones from its next source.
cp -r site spoilt
jq -c '.leaf += " "' site/log/handovers site/log/handovers >spoilt/log/handovers
said 0 mirror spoilt second
[ ! -s second/log/handovers ]
said 0 mirror site second
cmp site/log/handovers second/log/handovers
said 0 mirror spoilt second
cmp site/log/handovers second/log/handovers
from_genesis audit site --save copy
from_genesis audit copy
decision=$(tanji membership list --node "$(api wallet-9)" --json | tail -n 1 | jq -r .decision)
from_genesis dossier "$decision" --node "$(api wallet-9)" --to dossier
from_genesis verify dossier
echo "a pin of genesis has followed the replacement of all nodes"

for node in metro-5 ev-6 registry-8 wallet-9; do
    stop "$node"
    tanjid fsck --data-dir "$node/data"
done
echo "joining: ok"
