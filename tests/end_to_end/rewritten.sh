#!/usr/bin/env bash
# All members put back old copies of their nodes and tell another past. Their ledger was anchored by a
# witness and in a contract. An auditor who knows one of the two, or has one old receipt, finds it.
# Before that, a node that was off and one that was put back from a copy raise no false alarm.
#
#     tests/end_to_end/rewritten.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$here/../chain
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
"$here/../needs" anvil
members=(metro ev wallet registry)

# expect STATUS WORDS COMMAND…: how a command ends, and what it says.
expect() {
    local status=$1 words=$2 ended=0
    shift 2
    "$@" >"$work/said" 2>&1 || ended=$?
    if [ "$ended" -ne "$status" ] || ! grep -e "$words" "$work/said" >/dev/null; then
        cat "$work/said" >&2
        fail "exit $ended, not $status with \"$words\": $*"
    fi
}
# as NAME: the next commands are those of somebody with a machine of his own, who has the genesis file.
as() {
    export HOME="$work/$1"
    [ -d "$HOME" ] || { mkdir "$HOME" && tanji trust add "$work/four/genesis.json"; }
}

port=$(free_ports 60)
api() { echo "http://127.0.0.1:$((port + 10 * $1))"; }
is_ready() { curl -sf "$(api "$1")/readyz"; }

# --- A chain, a witness outside the alliance, and four nodes that use both.
"$anvil" --host 127.0.0.1 --port 0 --block-time 0.3 >"$work/chain.log" 2>&1 &
pid_of[chain]=$!
await grep -q '127\.0\.0\.1:[0-9]' "$work/chain.log"
chain=http://$(grep -o '127\.0\.0\.1:[0-9]*' "$work/chain.log" | head -1)
ask_chain() {
    curl -sf "$chain" -H 'Content-Type: application/json' \
        -d '{"jsonrpc":"2.0","id":1,"method":"'"$1"'","params":'"$2"'}'
}

mkdir "$work/home"
tanjid cluster new --members metro,ev,wallet,registry --origin log.example/rewritten \
    --out "$work/four" --loopback --port "$port" >"$work/steps"
tanjid init --member watcher --data-dir "$work/watcher/data" --out "$work/watcher" \
    --origin log.example/watcher --listen "127.0.0.1:$((port + 50))" \
    --admin "127.0.0.1:$((port + 52))" >"$work/watcher.steps"
vkey=$(tanjid witness key -c "$work/watcher/node.toml" --set witnesses.name=watcher.example/witness)
tanjid start -c "$work/watcher/node.toml" --set witnesses.name=watcher.example/witness \
    --set "witnesses.cosigns=$(jq -c '[.nodes[].log]' "$work/four/genesis.json")" \
    >"$work/watcher.log" 2>&1 &
pid_of[watcher]=$!

cd "$work/four"
on_chain=(--set "chain.url=$chain" --set chain.id=31337 --set chain.every_s=1 --set chain.final_blocks=3)
addresses=()
for member in "${members[@]}"; do
    addresses+=("$(tanjid chain key -c "$member/node.toml" "${on_chain[@]}")")
    ask_chain anvil_setBalance "[\"${addresses[-1]}\",\"0xde0b6b3a7640000\"]" >"$work/answer"
done
tanjid chain deploy "${addresses[@]}" -c metro/node.toml "${on_chain[@]}" >"$work/deployed"
address=$(grep -o '0x[0-9a-f]\{40\}' "$work/deployed")
outsiders=("${on_chain[@]}" --set "chain.contract=$address"
    --set "witnesses.ask=[\"$vkey http://127.0.0.1:$((port + 50))/witness\"]" --set witnesses.every_s=1)

start() { # NODE SETTINGS…
    local member=${members[$1]} node=$1
    shift
    tanjid start -c "$member/node.toml" "$@" >>"$work/$member.log" 2>&1 &
    pid_of[$member]=$!
    started+=("$node")
}
await_started() {
    local node
    for node in "${started[@]}"; do await is_ready "$node"; done
    started=()
}
stop() { # MEMBER…
    local member
    for member in "$@"; do
        kill -9 "${pid_of[$member]}"
        wait "${pid_of[$member]}" 2>/dev/null || true
        unset "pid_of[$member]"
    done
}
put_back() { # MEMBER…: the copy that was made before.
    local member
    for member in "$@"; do
        rm -r "${member:?}/data"
        cp -r "$work/copies/$member" "$member/data"
    done
}
# open NAME: the wallet opens an account. Its certified receipt is in NAME.json.
open() {
    tanji open --node "$(api 0)" --key wallet/wallet.key --until certified --save "$work/$1.json" --yes
}

# --- What the auditors know about outsiders.
chain_lines="[[chain]]
id = 31337
contract = \"$address\"
final_blocks = 3"
printf 'require = 1\n%s\nurl = "%s"\n' "$chain_lines" "$chain" >"$work/chain-only.toml"
printf '%s\n' "$chain_lines" >"$work/nobody-asked.toml"
printf 'require = 1\n[[witness]]\nvkey = "%s"\nurl = "http://127.0.0.1:%s/witness"\n' \
    "$vkey" "$((port + 50))" >"$work/witness-only.toml"
: >"$work/nobody.toml"
on_chain() { tanji audit "$(api "$1")" --anchors "$work/chain-only.toml"; }

# --- The true history. Copies are made early, and more happens afterwards.
started=()
for node in 0 1 2 3; do start $node "${outsiders[@]}"; done
await_started
open first
stop "${members[@]}"
mkdir "$work/copies"
for member in "${members[@]}"; do cp -r "$member/data" "$work/copies/$member"; done
for node in 0 1 2 3; do start $node "${outsiders[@]}"; done
await_started
for name in second third fourth; do open $name; done
id=$(jq -r '.leaf | fromjson | .id' "$work/fourth.json")
leaf=$(jq .leaf_index "$work/fourth.json")
has_both_anchors() {
    curl -sf "$(api 0)/v1/anchors?covering=$((leaf + 1))" |
        jq -e '[.data[].kind] | contains(["chain", "witness"])'
}
await has_both_anchors
as holder
tanji receipt "$id" --node "$(api 0)" --anchored --save "$work/anchored.json"
mkdir "$work/kept"
cp "$work/anchored.json" "$work/kept"
as regular
expect 0 'all [0-9]* anchors are this history. The newest has [0-9]* of [0-9]* leaves' on_chain 0
expect 0 'audit: ok' tanji audit "$(api 0)" --anchors "$work/witness-only.toml"
# Only a proxy can reach this host, and that proxy is down.
sed "s|127.0.0.1:$((port + 50))|witness.invalid|" "$work/witness-only.toml" >"$work/proxied.toml"
TANJI_ANCHOR_PROXY=http://127.0.0.1:$((port + 51)) expect 5 "witness.*127.0.0.1 port $((port + 51))" \
    tanji audit "$(api 0)" --anchors "$work/proxied.toml"
expect 0 'nobody asked the chain' tanji audit "$(api 0)" --anchors "$work/nobody-asked.toml"

# --- Honest accidents raise no alarm: one node was off, one was put back from its old copy, and an auditor
# looks at what he saved before.
tanji audit "$(api 0)" --anchors "$work/chain-only.toml" --save "$work/saved"
stop registry
open fifth
open sixth
anchors_on_chain() { on_chain 0 | grep -o 'all [0-9]* anchors' | grep -o '[0-9]*'; }
before=$(anchors_on_chain)
has_new_anchor() { [ "$(anchors_on_chain)" -gt "$before" ]; }
await has_new_anchor
expect 0 "the first [0-9]* of [0-9]* anchors are this history" \
    tanji audit "$work/saved" --anchors "$work/chain-only.toml"
start 3 "${outsiders[@]}"
await curl -sf "$(api 3)/log/checkpoint"
expect 0 'this history' on_chain 3
await_started
stop registry
put_back registry
start 3 "${outsiders[@]}"
await curl -s "$(api 3)/log/checkpoint"
ended=0
on_chain 3 >"$work/said" 2>&1 || ended=$?
[ "$ended" -ne 4 ] || fail "a node that was put back from a copy raises an alarm: $(cat "$work/said")"
started=()

# --- All members tell another past.
size_of() { curl -sf "$(api "$1")/log/checkpoint" | sed -n 2p; }
true_size=$(size_of 0)
stop "${members[@]}"
put_back "${members[@]}"
for node in 0 1 2 3; do start $node "${outsiders[@]}"; done
await_started
until [ "$(size_of 0)" -gt "$((true_size + 2))" ]; do open false; done

as newcomer
expect 4 'another history: the contract holds another root for the first [0-9]* leaves (block [0-9]*)' on_chain 1
expect 6 'ALARM .*another root' tanji watch --once "$(api 0)" "$(api 1)" --anchors "$work/nobody.toml"
as witness_reader
expect 4 'this is another history than before.*watcher.example/witness' \
    tanji audit "$(api 1)" --anchors "$work/witness-only.toml"
expect 4 'requires anchors by 1 outsiders' tanji verify "$work/false.json" --anchors "$work/witness-only.toml"
as holder
expect 4 'this is another history than before' \
    tanji audit "$(api 1)" --anchors "$work/nobody.toml" --anchors-from "$work/kept"
as regular
expect 4 'another history' on_chain 2

# --- Without the chain's address, a witness and old files nobody can know, and is told so. The members
# have deleted what their nodes found out.
stop "${members[@]}"
for member in "${members[@]}"; do rm -rf "$member/data/evidence" "$member/data/anchors"; done
for node in 0 1 2 3; do start $node; done
await_started
as stranger
expect 0 'only the members vouch for this history' tanji audit "$(api 0)" --anchors "$work/nobody.toml"
# The chain still knows, and says so to everybody who asks.
expect 4 'another history' on_chain 0
# A chain that does not answer proves nothing.
kill -9 "${pid_of[chain]}"
unset "pid_of[chain]"
as late
expect 5 'the contract was not compared' on_chain 0
echo "rewritten: ok"
