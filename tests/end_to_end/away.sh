#!/usr/bin/env bash
# Of three nodes, one is away while another is replaced. Then the third dies, and the first comes back.
# Two of three are there, but the one that was away cannot vote for the new one, which it does not know.
# It can once its operator has copied alliance.json, and the ledger goes on. The change has no hand-over
# certificate, because that needs both voters that stay. So the operator also confirms the policy.
#
#     tests/end_to_end/away.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

port=$(free_ports 40)
declare -A place_of=([metro]=0 [ev]=1 [wallet]=2 [wallet-4]=3)
api() { echo "http://127.0.0.1:$((port + 10 * place_of[$1]))"; }
admin() { echo "http://127.0.0.1:$((port + 10 * place_of[$1] + 2))"; }
is_ready() { tanjid status --ready --admin "$(admin "$1")"; }
start() {  # NODE [OPTION…]
    tanjid start -c "$work/three/$1/node.toml" --set storage.flush_s=1 --set drain.delay_s=0 "${@:2}" \
        >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}
stop() {  # NODE [SIGNAL]
    kill "-${2:-TERM}" "${pid_of[$1]}"
    wait "${pid_of[$1]}" || [ "${2:-}" = KILL ] || fail "$1 ended with $?"
    unset "pid_of[$1]"
}
writes() { tanji open --key wallet/wallet.key --node "$(api "$1")"; }

tanjid cluster new --members metro,ev,wallet --origin log.example/away --out "$work/three" \
    --loopback --port "$port" >"$work/steps"
cd "$work/three"
for member in metro ev wallet; do start "$member"; done
for member in metro ev wallet; do await is_ready "$member"; done

stop metro
at=$((port + 30))
tanjid init --genesis genesis.json --member wallet --join 4 --data-dir wallet-4/data --out wallet-4 \
    --listen "127.0.0.1:$at" --admin "127.0.0.1:$((at + 2))" --address "127.0.0.1:$((at + 1))" \
    --peers "127.0.0.1:$((at + 1))" >/dev/null
tanji membership decide --add wallet-4/node-4.json --remove 3 --node "$(api ev)" \
    --key metro/metro.key --also-key ev/ev.key --also-key wallet/wallet.key >/dev/null
start wallet-4
takes_part() {
    tanji membership list --node "$(api ev)" --json | tail -n 1 |
        jq -e '.phase == "final" and [.voters[].node] == [1, 2, 4]'
}
await takes_part
stop wallet
await is_ready wallet-4
leads() { curl -sf "$(admin "$1")/metrics" | grep -q '^tanji_raft_is_leader 1'; }
hand_over() { leads wallet-4 || { tanjid transfer 4 --admin "$(admin ev)" && false; }; }
await hand_over
writes_after_confirming() {
    digest=$(curl -sf "$(api wallet-4)/log/policy" | sha256sum | cut -d' ' -f1)
    tanji trust update "$(api wallet-4)" --confirmed-policy "$digest" && writes wallet-4
}
await writes_after_confirming
echo "one node is away, and another one was replaced"

await jq -e '.membership == 5 and .checkpoint != ""' wallet-4/data/alliance.json
stop ev KILL
start metro
sleep 5
if leads wallet-4 || leads metro; then fail "there is a leader without the copy"; fi
stop metro
cp wallet-4/data/alliance.json metro/data/
start metro
await grep -a '"alliance.refused".*node.confirmed_policy' "$work/metro.log"
stop metro KILL  # it may still be starting, and have no signal handlers yet
start metro --set "node.confirmed_policy=$digest"
await leads wallet-4
await writes metro
await is_ready metro
echo "with the confirmed copy, the two that are left go on"

stop metro
stop wallet-4
for node in metro wallet-4; do tanjid fsck --data-dir "$node/data"; done
echo "away: ok"
