#!/usr/bin/env bash
# Four nodes go to rules 3 while people write, after they have deleted their first blocks. One node is away
# meanwhile. Then the leader dies, an old batch is corrected, a new node joins, and all disks are lost.
# The successor goes to rules 4 with a queued correction and a submitted batch, and takes today's first import.
#
#     tests/end_to_end/newer_rules_in_use.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
port=$(free_ports 50)
export TANJI_NODE=http://127.0.0.1:$port

# Runs a command that has to succeed. Its words are in `said`.
run() { "$@" >said 2>&1 </dev/null || fail "$* ended with $?"; }

declare -A place_of=([metro]=0 [wallet]=1 [registry]=2 [certco]=3 [newcomer]=4)
address() { echo "127.0.0.1:$((port + 10 * place_of[$1] + $2))"; }
metric() { curl -sf "http://$(address "$1" 2)/metrics" | sed -n "s/^tanji_$2 //p"; }
is_ready() { tanjid status --ready --admin "http://$(address "$1" 2)"; }
find_leader() {
    for leader in "${!pid_of[@]}"; do [ "$(metric "$leader" raft_is_leader)" != 1 ] || return 0; done
    return 1
}
start() { # LEDGER NODE...
    for each in "${@:2}"; do
        tanjid start -c "$1/$each/node.toml" --set storage.log_keep_blocks=1 --set drain.delay_s=0 >>"$each.log" 2>&1 &
        pid_of[$each]=$!
    done
    for each in "${@:2}"; do await is_ready "$each"; done
}
end() { # SIGNAL NODE...
    for each in "${@:2}"; do
        kill "-$1" "${pid_of[$each]}"
        wait "${pid_of[$each]}" 2>/dev/null || true
        unset "pid_of[$each]"
    done
}
init() { # LEDGER NODE MEMBER OPTIONS...
    run tanjid init --member "$3" --data-dir "$work/$1/$2/data" --out "$work/$1/$2" --listen "$(address "$2" 0)" \
        --address "$(address "$2" 1)" --peers "$(address "$2" 1)" --admin "$(address "$2" 2)" "${@:4}"
}
open() { tanji open --key city/wallet/wallet.key "$@"; }
has_opened() { [ "$(wc -l <opened)" -ge "$1" ]; }
# has_pruned BLOCK NODE...: writes one more block, and says whether these nodes have deleted that one.
has_pruned() {
    open --until certified
    for each in "${@:2}"; do [ "$(metric "$each" log_first_block)" -gt "$1" ] || return 1; done
}
# submit DAYS_AGO: prints a batch with a ride of 350 g for each of the first 20 riders.
submit() { "$here/old_batches.py" city city-ph green-points "$1" "${account_of[@]:0:20}"; }
accept() { # LEDGER BATCH
    (umask 077 && tanjid token add --member certco --scope read --data-dir "$1/metro/data" >token 2>/dev/null)
    run tanji attest "$2" --accept "${certco[@]}" --token-file token --yes
}
revoke() { run tanji revoke "$@" --reason wrong_method --key city/metro/metro.key --yes; }
has_saved() { # NODE GRAMS
    curl -sf "http://$(address "$1" 0)/v1/savings" | jq -e "[.months[].grams | tonumber] | add == $2"
}
all_have_saved() { for node in "${!pid_of[@]}"; do await has_saved "$node" "$1"; done; }
# have_points FIRST LAST POINTS: on every node, each of these riders has so many.
have_points() {
    local accounts found
    accounts=$(printf '%s\n' "${account_of[@]:$1 - 1:$2 - $1 + 1}" | paste -sd,)
    for node in "${!pid_of[@]}"; do
        found=$(curl -s -H "Authorization: Bearer $(<"$node.token")" "http://$(address "$node" 0)/v1/accounts/{$accounts}" |
            jq '[.points[].available | tonumber] | add // 0' | sort -u)
        [ "$found" = "$3" ] || fail "at $node, riders $1 to $2 have $found points, not $3"
    done
}
has_booked_backlog() { tanji list leaf --limit 100000 --json | jq -se 'any(.value.type == "backlog.book")'; }

run tanjid cluster new --members metro,wallet,registry,certco --origin log.example/in-use --out city --loopback \
    --port "$port" --rules 2 --snapshot-every 8 --scheme city-ph --role registry:registrar \
    --role metro:provider:metro-shenzhen:operator --role certco:verifier:metro-shenzhen --role wallet:programme:green-points
certco=(--key city/certco/certco.key)
governors=(--key city/metro/metro.key --also-key city/wallet/wallet.key --also-key city/registry/registry.key --yes)
(umask 077 && openssl rand -hex 32 >salt.hex)
mapfile -t account_of < <(for rider in $(seq 24); do tanji account of "rider-$rider" --account-salt salt.hex; done)
start city metro wallet registry certco
run tanji publish factors "$packs/factors.json" "${governors[@]}"
run tanji publish methodology "$packs/metro-shenzhen.json" --scheme city-ph "${governors[@]}"
jq '.schemes = ["city-ph"]' "$packs/green-points.json" >programme.json
run tanji publish programme programme.json "${governors[@]}"
first=$(submit 6)
accept city "$first"
second=$(submit 5)
accept city "$second"
third=$(submit 4)
fourth=$(submit 3)
fifth=$(submit 2)
block=$(metric metro raft_applied_index)
await has_pruned "$block" metro wallet registry certco
echo "the blocks of five batches are deleted, and three of them wait for their verdicts"

end TERM certco
touch writing
(while [ -e writing ]; do open --json >>opened || echo "$?" >>not_opened; done) &
writer=$!
await has_opened 1
run tanji rules activate 3 "${governors[@]}"
block=$(metric metro raft_applied_index)
await has_opened "$(($(wc -l <opened) + 5))"
rm writing
wait "$writer"
[ ! -e not_opened ] || fail "a command failed during the step"
await has_pruned "$block" metro wallet registry
start city certco
grep -aq snapshot.whole certco.log || fail "certco needed no snapshot"
all_have_saved 14000
echo "rules 3 came between $(wc -l <opened) commands, and a node that was away has them from a snapshot"

run tanji key draw "${certco[@]}" --yes
accept city "$third"
await find_leader
end KILL "$leader"
start city "$leader"
revoke "$first"
accept city "$fourth"
all_have_saved 21000
echo "batches from before the step were accepted and revoked"

init city newcomer certco --genesis city/genesis.json --join 5
run tanji membership decide --add city/newcomer/node-5.json --remove 4 "${governors[@]}"
start city newcomer
is_replaced() { tanji membership list --json | tail -n 1 | jq -e '.phase == "final" and [.voters[].node] == [1,2,3,5]'; }
await is_replaced
end TERM certco
all_have_saved 21000
await open --until certified --node "http://$(address newcomer 0)"
await tanjid backup --data-dir city/newcomer/data --to backup
end KILL metro wallet registry newcomer
run tanjid fsck --data-dir city/newcomer/data
echo "a new node has joined"

members=(metro wallet registry certco)
for member in "${members[@]}"; do
    mkdir -p "next/$member"
    cp "city/$member/$member.key" "next/$member/"
    run tanjid init --keys-only --member "$member" --address "$(address "$member" 1)" \
        --data-dir "next/$member/data" --out "next/$member"
done
run tanjid successor plan --from backup --origin log.example/in-use-2 --reason "all disks were lost" \
    --out next.json next/*/*.member.json
for member in metro wallet registry; do
    run tanjid successor sign next.json --key "city/$member/$member.key" --disk-lost
done
for member in "${members[@]}"; do init next "$member" "$member" --genesis next.json --from backup; done
start next "${members[@]}"
run tanji trust add next.json
revoke "$second"
accept next "$fifth"
all_have_saved 21000
echo "a successor has taken over"

for node in "${members[@]}"; do
    (umask 077 && tanjid token add --member metro --scope read --data-dir "next/$node/data" >"$node.token" 2>/dev/null)
done
submit 1 >/dev/null
revoke "$fifth" --records 0
have_points 1 1 700
have_points 2 20 1050
all_have_saved 21000

run tanji rules activate 4 "${governors[@]}"
await has_booked_backlog
all_have_saved 21000 # one rider's correction gets no figure
day=$(date -d '7 days ago' +%F)
echo operator,rider,ride,start,end,km >rides.csv
for rider in $(seq 21 24); do echo "SZMC,rider-$rider,$rider,$day 08:00,$day 09:00,7.5"; done >>rides.csv
run tanji import rides.csv --methodology metro-shenzhen@1 --region 440305 --programme green-points --open-accounts \
    --event-key "city/event-${day%%-*}.hex" --account-salt salt.hex --key city/metro/metro.key --yes
run tanji attest --all --accept --method all "${certco[@]}" --token-file token --yes
have_points 1 1 1050
have_points 2 20 1400
have_points 21 24 350
echo "under rules 4, the batch that waited and a new one have earned their points"
await open --until certified
run tanji audit "$TANJI_NODE" --policy next.json
end TERM "${members[@]}"
for node in "${members[@]}"; do run tanjid fsck --data-dir "next/$node/data"; done
echo "newer_rules_in_use: ok"
