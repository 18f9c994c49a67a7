#!/usr/bin/env bash
# The yearly drill. Four nodes lose all their disks, and the alliance goes on from a backup of one of them. Then
# it loses two of its four new nodes for good, and goes on from a survivor. An outside witness follows it.
#
#     tests/end_to_end/successor.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
port=$(free_ports 50)
export TANJI_NODE="http://127.0.0.1:$port"

# ends_with STATUS TEXT COMMAND...
ends_with() {
    local status=0 expected=$1 text=$2
    shift 2
    "$@" >"$work/said" 2>&1 || status=$?
    [ "$status" = "$expected" ] || fail "$* ended with $status, not with $expected"
    grep -qF -- "$text" "$work/said" || fail "$* does not say: $text"
}

members=(metro wallet registry certco)
number_of() { for i in "${!members[@]}"; do [ "${members[i]}" != "$1" ] || echo "$i"; done; }
address_of() { echo "127.0.0.1:$((port + 10 * $(number_of "$1") + $2))"; }
# Each member's folder has its key. Each ledger has a folder of its own in it.
keys() { # LEDGER
    for each in "${members[@]}"; do
        tanjid init --keys-only --member "$each" --address "$(address_of "$each" 1)" \
            --data-dir "$each/$1/data" --out "$each" >/dev/null
    done
}
init() { # LEDGER MEMBER OPTIONS...
    tanjid init --member "$2" --data-dir "$2/$1/data" --out "$2/$1" --listen "$(address_of "$2" 0)" \
        --peers "$(address_of "$2" 1)" --admin "$(address_of "$2" 2)" "${@:3}"
}
start() { # LEDGER MEMBER...
    for each in "${@:2}"; do
        tanjid start -c "$each/$1/node.toml" --set drain.delay_s=0 >>"$work/$each.log" 2>&1 &
        pid_of[$each]=$!
    done
    for each in "${@:2}"; do
        await tanjid status --ready --admin "http://$(address_of "$each" 2)"
    done
}
lose() { # MEMBER...
    for each in "$@"; do
        kill -9 "${pid_of[$each]}"
        wait "${pid_of[$each]}" 2>/dev/null || true
        unset "pid_of[$each]"
    done
}
open() { tanji open --key wallet/wallet.key --until certified "$@" >/dev/null; }
sign() { tanjid successor sign "$1" --key "$2/$2.key" "${@:3}" >/dev/null; }
ledger_of() { sha256sum "$1" | cut -c1-64; }
start_watcher() {
    env -u TANJI_WITNESSES_ASK tanjid start -c watcher/node.toml --set drain.delay_s=0 >>watcher.log 2>&1 &
    pid_of[watcher]=$!
}
is_witnessed() { curl -sf "$TANJI_NODE/log/checkpoint?witnesses=1" | grep -x "$1"; } # ORIGIN
follow() { # SUCCESSOR ORIGIN
    tanjid witness follow "$1" -c watcher/node.toml >said
    grep -q "ledger $(ledger_of "$1")" said || fail "the witness cannot compare the ledger id"
    lose watcher
    start_watcher
    await is_witnessed "$2"
}

keys first
tanjid cluster join ./*/*.member.json --origin log.example/drill --scheme city-ph --out city \
    --role registry:registrar --snapshot-every 10 >/dev/null
for each in "${members[@]}"; do init first "$each" --genesis city/genesis.json >/dev/null; done
tanjid init --member watcher --data-dir watcher/data --out watcher --origin log.example/watcher \
    --listen "127.0.0.1:$((port + 40))" --peers "127.0.0.1:$((port + 41))" --admin "127.0.0.1:$((port + 42))" >/dev/null
sed -i "/^\[witnesses\]/a name = \"watcher.example/w\"\ncosigns = $(jq -c '[.nodes[].log]' city/genesis.json)" \
    watcher/node.toml
TANJI_WITNESSES_ASK="[\"$(tanjid witness key -c watcher/node.toml) http://127.0.0.1:$((port + 40))/witness\"]"
export TANJI_WITNESSES_ASK TANJI_WITNESSES_EVERY_S=1
start_watcher
start first "${members[@]}"
tanji trust add city/genesis.json >/dev/null
for _ in $(seq 25); do tanji open --key wallet/wallet.key >/dev/null; done
open --save kept.json
proves_refusal wallet/wallet.key # binds the key to the first ledger
tanji open --key wallet/wallet.key --envelope sent.json >/dev/null
tanji submit sent.json --until certified >/dev/null
tanjid backup --data-dir metro/first/data --to backup >/dev/null
open --save lost.json
await is_witnessed log.example/drill
tanji verify kept.json lost.json >/dev/null 2>&1 || fail "both receipts are proven before the loss"
jq -rj .proof kept.json >kept.proof
jq -rj .leaf kept.json >kept.leaf

# --- All disks are lost. What is left: the members' keys and one backup.
lose "${members[@]}"
mv certco/first late # this disk turns up again later
rm -rf ./*/first
keys second
ends_with 78 "an origin of its own" tanjid successor plan --from backup --origin log.example/drill \
    --reason "a fire" --out no.json ./*/*.member.json
ends_with 78 "is not the name of a log" tanjid successor plan --from backup --origin "drill 2" \
    --reason "a fire" --out no.json ./*/*.member.json
tanjid successor plan --from backup --origin log.example/drill-2 --reason "all disks were lost" \
    --out two.json ./*/*.member.json >said
grep -q "3 more of these governors sign" said || fail "the plan does not say what comes next"
cp two.json copy.json
sign two.json metro --disk-lost
sign two.json metro --disk-lost # once more changes nothing
ends_with 78 "1 of 3 governors signed" init second metro --genesis two.json --from backup
sign copy.json wallet --disk-lost
sign copy.json registry
tanjid successor merge two.json copy.json >said
grep -q "The file is complete" said || fail "three governors and two ended nodes are enough"
sed 's/all disks were lost/all disks were found/' two.json >changed.json
ends_with 78 "does not count" tanjid successor show changed.json
ends_with 78 "needs --from" init second metro --genesis two.json
for each in "${members[@]}"; do init second "$each" --genesis two.json --from backup >/dev/null; done
start second "${members[@]}"
open --save second.json --policy two.json
ends_with 78 "no successor file" tanjid witness follow city/genesis.json -c watcher/node.toml
follow two.json log.example/drill-2
# Whoever got no answer before the loss sends it again. It must not be signed anew, and executed twice.
tanji submit sent.json --json --policy two.json | grep -q '"replayed":true' || fail "the outcome of a kept command is not known"
unconfirmed="the successor of the pinned ledger is unconfirmed"
ends_with 4 "$unconfirmed" tanji refund 01a1fb67180070008000000000000005 --points 1 --key wallet/wallet.key
ends_with 4 "$unconfirmed" tanji trust update
ends_with 4 "$unconfirmed" tanji dossier "$(jq -r '.leaf | fromjson | .id' second.json)" --to dossier
said 0 trust add two.json
said 0 trust update
proves_refusal wallet/wallet.key
tanji trust list | grep -q "$(ledger_of two.json)" || fail "the successor is not pinned"
tanji verify kept.json second.json >/dev/null 2>&1 || fail "an old receipt does not stay good"
tanji receipt "$(jq .leaf_index kept.json)" --save again.json >/dev/null
tanji verify again.json >/dev/null 2>&1 || fail "the successor's receipt for an old entry does not verify"
ends_with 9 "proven then, but lost" tanji verify lost.json
# Somebody who knows nothing but the successor can verify all of it.
tanji verify --policy two.json kept.json second.json >/dev/null 2>&1 || fail "the successor's file is not enough"
tanji verify --policy two.json kept.proof --leaf kept.leaf >/dev/null 2>&1 || fail "an old proof does not stay good"
tanji audit "$TANJI_NODE" >/dev/null 2>&1 || fail "the audit does not go through both ledgers"

# The old node of certco comes back. New nodes answer at the addresses that it knows. One of them gives it the
# file, which its governors have signed, and it says so.
late=(-c late/node.toml --set "node.data_dir=$work/late/data" --set "node.genesis=$work/city/genesis.json"
    --set drain.delay_s=0 --set "api.listen=127.0.0.1:$((port + 45))"
    --set "peers.listen=127.0.0.1:$((port + 46))" --set "admin.listen=127.0.0.1:$((port + 47))")
start_late() {
    tanjid start "${late[@]}" >>late.log 2>&1 &
    pid_of[late]=$!
}
late_says() {
    tanjid status --admin "http://127.0.0.1:$((port + 47))" >late.status
    grep -qF -- "$1" late.status
}
start_late
await late_says "goes on as log.example/drill-2, ledger $(ledger_of two.json)"
grep -q "NOT READY" late.status || fail "a node of an ended ledger is ready"
curl -sf "http://127.0.0.1:$((port + 47))/metrics" >metrics
grep -qx 'tanji_ledger_ended 1' metrics || fail "no metric says it"
lose late
start_late
await late_says "Stop this node, and run \`tanjid end --for $work/late/data/successor.json"
lose late
tanjid end --for late/data/successor.json --data-dir late/data >/dev/null
ends_with 78 "this node has ended" tanjid start "${late[@]}"

# Two members add the last signature at the same time. Both files are complete, and one of them counts.
tanjid successor plan --from backup --origin log.example/race --reason "all disks were lost" \
    --out race-a.json ./*/*.member.json >/dev/null
sign race-a.json metro --disk-lost
sign race-a.json wallet --disk-lost
cp race-a.json race-b.json
sign race-a.json registry
sign race-b.json certco
cp race-a.json race-c.json
tanjid successor merge race-a.json race-b.json >said
grep -q "lower id counts" said || fail "merge does not say which of two complete files counts"
tanjid successor merge race-b.json race-c.json >/dev/null
cmp race-a.json race-b.json || fail "the members do not come to the same file"

# The same governors sign another file. Whoever knows the first one notices.
tanjid successor plan --from backup --origin log.example/rival --reason "all disks were lost" \
    --out rival.json ./*/*.member.json >/dev/null
for each in metro wallet registry; do sign rival.json "$each" --disk-lost; done
ends_with 6 "has two successors" tanji trust add rival.json
ends_with 78 "has two successors" tanjid witness follow rival.json -c watcher/node.toml

# A new node gets the state from the others, as in any ledger.
lose certco
rm -rf certco/second
init second certco --genesis two.json --join 5 --address "$(address_of certco 1)" >/dev/null
tanji membership decide --add certco/second/node-5.json --remove 1 --key metro/metro.key \
    --also-key wallet/wallet.key --also-key registry/registry.key >/dev/null 2>&1 || fail "node 1 is not replaced"
start second certco
is_replaced() { tanji membership list --json | tail -n 1 | grep -q '"phase":"final".*"node":5.*"old_voters":\[\]'; }
await is_replaced
! grep -h successor.not_proven ./*.log || fail "a node asks the governors about the file of its own ledger"

# --- Two of four nodes are lost for good. The others cannot go on, and they end.
for _ in $(seq 12); do tanji open --key wallet/wallet.key >/dev/null; done
leads() {
    for each in certco registry wallet; do # only the leader hands over
        tanjid transfer metro --admin "http://$(address_of "$each" 2)" || true
    done
    tanjid status --admin "http://$(address_of metro 2)" | grep "metro, leader"
}
await leads
open --save third.json
# The last command of the leader reaches no other node, so it is never final. The others could have another one
# in its place.
lose certco registry wallet
tanji open --key wallet/wallet.key --timeout 1 >/dev/null 2>&1 && fail "one node of four is no majority"
lose metro
rm -rf registry/second certco/second
keys third
tanjid successor plan --from metro/second/data --origin log.example/drill-3 \
    --reason "two machines are gone" --out three.json ./*/*.member.json >said
grep -q " $(jq '.leaf_index + 1' third.json) leaves" said || fail "the successor keeps what was never final"
tanjid end --for three.json --data-dir metro/second/data >/dev/null
ends_with 78 "this node has ended" tanjid start -c metro/second/node.toml
ends_with 78 "not a voter of the old ledger" tanjid end --for two.json --data-dir metro/second/data
sign three.json metro
sign three.json wallet
tanjid successor show three.json >said
grep -q "1 more of these old nodes end" said || fail "three old voters could go on"
tanjid successor sign three.json --key certco/certco.key --disk-lost >said
grep -q "The file is complete" said || fail "three governors and two ended nodes are enough"
# The file stays as it is from now on, or the members would found different ledgers.
complete=$(ledger_of three.json)
tanjid end --for three.json --data-dir wallet/second/data >/dev/null
ends_with 78 "is complete" tanjid successor sign three.json --key registry/registry.key
[ "$(ledger_of three.json)" = "$complete" ] || fail "a complete file has changed"
for each in "${members[@]}"; do
    init third "$each" --genesis three.json --from metro/second/data >/dev/null
done
start third "${members[@]}"
open --policy three.json
follow three.json log.example/drill-3
ends_with 4 "$unconfirmed" tanji trust update
said 0 trust add three.json
said 0 trust update
tanji verify kept.json second.json third.json >/dev/null 2>&1 || fail "a receipt of a survivor is lost"
ends_with 9 "proven then, but lost" tanji verify lost.json
tanji audit "$TANJI_NODE" >/dev/null 2>&1 || fail "the audit does not go through three ledgers"
echo "successor: ok"
