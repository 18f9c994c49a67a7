#!/usr/bin/env bash
# Five nodes. One is away until the others have deleted the blocks that it lacks. Then a second one loses its disk,
# so the three that are left write on, but without certificates: those take four. When both come back, they need a
# snapshot that has a certificate, and the three still have one, also after a restart.
# If one of the three has lost its snapshots, too few vouch. Then the governors remove one of the two.
# Three of five cannot sign a hand-over certificate, so the operator of the other one confirms the policy.
# The same with four nodes: the two that are left cannot even write, and vouch for their snapshot all the same.
#
#     tests/end_to_end/two_away.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

port=$(free_ports 50)
port_of() { for i in "${!members[@]}"; do [ "${members[i]}" != "$1" ] || echo $((port + 10 * i)); done; }
admin() { echo "http://127.0.0.1:$(($(port_of "$1") + 2))"; }
metric() { curl -sf "$(admin "$1")/metrics" | sed -n "s/^tanji_$2 //p"; }
start() {  # MEMBER [OPTION…]
    tanjid start -c "city/$1/node.toml" --set storage.log_keep_blocks=1 --set storage.flush_s=1 \
        --set drain.delay_s=0 "${@:2}" >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}
is_ready() { tanjid status --ready --admin "$(admin "$1")"; }
open() { tanji open --key city/wallet/wallet.key "$@"; }

found() {
    members=("$@")
    rm -rf city
    tanjid cluster new --members "$(IFS=, && echo "${members[*]}")" --origin "log.example/$#" --out city --loopback \
        --port "$port" --snapshot-every 5 >/dev/null
    tanji trust add city/genesis.json >/dev/null
    for member in "${members[@]}"; do start "$member"; done
    for member in "${members[@]}"; do await is_ready "$member"; done
}
lacks_blocks() { open --until certified && [ "$(metric metro log_first_block)" -gt $((last + 1)) ]; }
lose_two() {
    last=$(metric "$1" raft_applied_index)
    stop "$1"
    await lacks_blocks
    echo "$1 lacks blocks that the others have deleted"
    stop "$2"
    (cd "city/$2/data" && rm -r log ledger snapshots)
}
return_two() {
    start "$1"
    start "$2"
    await_all
}
await_all() {
    for member in "${members[@]}"; do await is_ready "$member"; done
    open --until certified >/dev/null
    for member in "${members[@]}"; do stop "$member"; done
    for member in "${members[@]}"; do tanjid fsck --data-dir "city/$member/data" >/dev/null; done
}

export TANJI_NODE="http://127.0.0.1:$port"
found metro wallet registry certco ev
lose_two ev certco
certified=$(metric metro certified_size)
before=$(metric metro snapshot_block)
has_two_more() { open --until committed && [ "$(metric metro snapshot_block)" -gt $((before + 10)) ]; }
await has_two_more
[ "$(metric metro certified_size)" -le $((certified + 1)) ] || fail "three of five made a certificate"
echo "three nodes have written on without a certificate, and their newest snapshots have none"
for member in metro wallet registry; do stop "$member" && start "$member"; done
return_two ev certco

found metro wallet registry certco ev
lose_two ev certco
stop registry
rm -r city/registry/data/snapshots
for member in registry certco ev; do start "$member"; done
# Only the leader offers snapshots, and registry has none.
metro_leads() {
    for member in wallet registry; do tanjid transfer metro --admin "$(admin "$member")" || true; done
    [ "$(metric metro raft_is_leader)" = 1 ]
}
await metro_leads
is_waiting() { grep -q "enough voters that name the same snapshot" <<<"$(tanjid status --admin "$(admin "$1")")"; }
await is_waiting certco
await is_waiting ev
echo "two nodes wait for a snapshot that only two others have"
tanji membership decide --remove 5 --until committed --key city/metro/metro.key \
    --also-key city/wallet/wallet.key --also-key city/registry/registry.key --also-key city/certco/certco.key
stop ev
members=(metro wallet registry certco)
is_removed() { tanji membership list --json | tail -n 1 | jq -e '.phase == "final" and (.voters | length) == 4'; }
await is_removed
digest=$(curl -sf "$TANJI_NODE/log/policy" | sha256sum | cut -d' ' -f1)
stop certco
start certco --set "node.confirmed_policy=$digest"
# fsck needs a snapshot, and registry writes its next one in the background.
has_new_snapshot() { open --until committed && [ "$(metric registry snapshot_block)" -gt "$last" ]; }
await has_new_snapshot
await tanji trust update --confirmed-policy "$digest"
await_all

found metro wallet registry certco
lose_two certco registry
return_two certco registry
echo "two_away: ok"
