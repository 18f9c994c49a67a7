#!/usr/bin/env bash
# All members collude: they delete the history of their nodes and certify another one with their true
# keys. Somebody who kept one time stamp finds it and convinces a third party. Somebody without any
# trace cannot, and is told so.
#
#     tests/end_to_end/collusion.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
export HOME="$work/auditor"
mkdir "$HOME" "$work/stamps" "$work/kept" "$work/stranger"
pids=()
members=(metro ev wallet registry)

stop_nodes() {
    kill -9 "${pids[@]}" 2>/dev/null || true
    wait "${pids[@]}" 2>/dev/null || true
    pids=()
}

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

python3 "$here/stamp_server.py" "$work/stamps" 2>"$work/stamps.log" &
authority=$! pid_of[authority]=$!
await test -e "$work/stamps/url"

port=$(free_ports 60)
api() { echo "http://127.0.0.1:$((port + 10 * $1))"; }
is_ready() { curl -sf "$(api "$1")/readyz"; }
start_nodes() {
    local member node
    for member in "${members[@]}"; do
        tanjid start -c "$work/four/$member/node.toml" "$@" >>"$work/$member.log" 2>&1 &
        pids+=($!) pid_of[$member]=$!
    done
    for node in 0 1 2 3; do await is_ready "$node"; done
}

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/collusion \
    --out "$work/four" --loopback --port "$port" >"$work/steps"
cp -r "$work/four" "$work/fresh"
cd "$work/four"
tanji trust add genesis.json

# open NAME: the wallet opens an account. Its certified receipt is in NAME.json.
open() {
    tanji open --node "$(api 0)" --key wallet/wallet.key --until certified --save "$1.json" --yes
}
is_anchored() { tanji receipt "$1" --node "$(api 0)" --anchored --save "$work/anchored.json"; }

# The true history, with time stamps.
start_nodes --set "timestamps.urls=[\"$(cat "$work/stamps/url")\"]" \
    --set "timestamps.ca_file=$work/stamps/root.pem" --set timestamps.every_s=1
open first
id=$(jq -r '.leaf | fromjson | .id' first.json)
await is_anchored "$id"
printf 'require = 1\n[[timestamp]]\nca_file = "%s"\n' "$work/stamps/root.pem" >"$work/trust.toml"
expect 0 'existed before .*Stamps of the story' \
    tanji verify "$work/anchored.json" --anchors "$work/trust.toml"
expect 4 'requires anchors by 1 outsiders' tanji verify first.json --anchors "$work/trust.toml"
cp "$work/anchored.json" "$work/kept"
expect 0 '4 nodes tell one history' tanji watch --once "$(api 0)" "$(api 1)" "$(api 2)" "$(api 3)"
tanji audit "$(api 0)" --save "$work/copy"

# Everybody deletes it, keeps the keys, and tells another one.
stop_nodes
for member in "${members[@]}"; do
    rm -r "${member:?}/data"
    cp -r "$work/fresh/$member/data" "$member/data"
done
start_nodes
open second
open third

# Who never saw the true history cannot know.
export HOME="$work/stranger"
tanji trust add genesis.json
expect 0 'no anchor: only the members vouch' tanji verify second.json
expect 0 'no anchor: only the members vouch' tanji audit "$(api 1)"

# One receipt with one time stamp is enough. The proof convinces somebody who knows only the keys.
rm -r "$HOME/.local/state"
expect 4 'the first anchor that does not fit is .*/kept/anchored.json' \
    tanji audit "$(api 1)" --anchors-from "$work/kept" --anchors "$work/trust.toml"
evidence=$(echo "$HOME"/.local/state/tanji/evidence/*.json)
expect 0 'log.example/collusion' tanji verify evidence "$evidence" --policy genesis.json
expect 4 'leaf [0-9]* is the first that differs' tanji audit "$(api 1)" --compare "$work/copy"

# The auditor's own machine remembers, even without a file that he names.
export HOME="$work/auditor"
expect 4 'this is another history than before' tanji audit "$(api 2)"
expect 6 'ALARM .*contradicts what it showed before' tanji watch --once "$(api 0)" "$(api 1)"
echo "collusion: ok"
