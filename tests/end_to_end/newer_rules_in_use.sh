#!/usr/bin/env bash
# Four nodes go to rules 3 while people write, after they have deleted their first blocks. One node is away
# meanwhile. Then the leader dies, an old batch is corrected, a new node joins, and all disks are lost.
# The successor goes to rules 4 with a queued correction, a submitted batch and rides in the importer's queue.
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
# rides DAYS_AGO FIRST LAST: a table with a ride of 350 g for each of these riders.
rides() {
    local day
    day=$(date -d "$1 days ago" +%F)
    echo operator,rider,ride,start,end,km
    for i in $(seq "$2" "$3"); do echo "SZMC,rider-$i,$1-$i,$day 08:00,$day 09:00,7.5"; done
}
send() { # FILE OPTIONS...
    local keys=()
    for key in city/event-*.hex; do keys+=(--event-key "$key"); done
    run tanji import "$@" --methodology metro-shenzhen@1 --region 440305 --programme green-points "${keys[@]}" \
        --account-salt salt.hex --open-accounts --key city/metro/metro.key --yes
}
import() { # DAYS_AGO [FIRST LAST]
    rides "$1" "${2:-1}" "${3:-20}" >"day-$1.csv"
    send "day-$1.csv"
}
accept() { # LEDGER
    (umask 077 && tanjid token add --member certco --scope read --data-dir "$1/metro/data" >token 2>/dev/null)
    batch=$(tanji waiting "${certco[@]}" | grep -o '^[0-9a-f]\{32\}')
    run tanji attest "$batch" --accept "${certco[@]}" --token-file token --yes
}
revoke() { run tanji revoke "$1" --reason wrong_method --key city/metro/metro.key --yes; }
has_saved() { # NODE GRAMS
    curl -sf "http://$(address "$1" 0)/v1/savings" | jq -e "[.months[].grams | tonumber] | add == $2"
}
all_have_saved() { for node in "${!pid_of[@]}"; do await has_saved "$node" "$1"; done; }
# have_points FIRST LAST POINTS: on every node, each of these riders has so many.
have_points() {
    local accounts found
    accounts=$(for i in $(seq "$1" "$2"); do tanji account of "rider-$i" --account-salt salt.hex; done | paste -sd,)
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
start city metro wallet registry certco
run tanji publish factors "$packs/factors.json" "${governors[@]}"
run tanji publish methodology "$packs/metro-shenzhen.json" --scheme city-ph "${governors[@]}"
jq '.schemes = ["city-ph"]' "$packs/green-points.json" >programme.json
run tanji publish programme programme.json "${governors[@]}"
import 6
accept city
first=$batch
import 5
accept city
second=$batch
import 4
block=$(metric metro raft_applied_index)
await has_pruned "$block" metro wallet registry certco
echo "the blocks of three batches are deleted, and one of them waits for its verdict"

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
accept city
await find_leader
end KILL "$leader"
start city "$leader"
revoke "$first"
import 3
accept city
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
import 2
accept next
all_have_saved 21000
echo "a successor has taken over"

for node in "${members[@]}"; do
    (umask 077 && tanjid token add --member metro --scope read --data-dir "next/$node/data" >"$node.token" 2>/dev/null)
done
import 1
# Rider 1 did not ride, and rider 2 rode twice as far.
sed '/rider-1,/d; /rider-2,/s/7\.5$/15/' day-2.csv >corrected.csv
send corrected.csv --corrects day-2.csv --revoke-missing
import 7 21 23
has '^4 rides wait for a crowd'
have_points 1 1 700
have_points 2 20 1050
all_have_saved 21000

run tanji rules activate 4 "${governors[@]}"
await has_booked_backlog
all_have_saved 21000 # one rider's correction gets no figure
import 8 24 24
run tanji import --waiting
has 'no records are waiting'
have_points 2 2 1050 # the old ride counts until its replacement is attested
run tanji attest --all --accept --method all "${certco[@]}" --token-file token --yes
have_points 1 1 1050
have_points 2 2 1750
have_points 3 20 1400
have_points 21 24 350
echo "under rules 4, everything that was queued has earned its points"
await open --until certified
run tanji audit "$TANJI_NODE" --policy next.json
end TERM "${members[@]}"
for node in "${members[@]}"; do run tanjid fsck --data-dir "next/$node/data"; done
echo "newer_rules_in_use: ok"
