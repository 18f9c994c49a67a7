#!/usr/bin/env bash
# A ledger of rules 2 goes on under each newer version. Two batches wait for their verdicts during the first step, and
# two others were corrected before it. The scheme has no credits, so its leaves do not tell the grams.
#
#     tests/end_to_end/newer_rules.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

stop() {
    if [ -n "$node" ]; then { kill "$node"; wait "$node"; } 2>/dev/null || true; fi
    node=
}
# Runs a command that has to succeed. Its words are in `said`.
run() { "$@" >said 2>&1 </dev/null || fail "$* ended with $?"; }
start() { start_one_node -c city/metro/node.toml --set drain.delay_s=0; }

account() { printf '%032x\n' "$@"; }
# submit DAYS_AGO RIDERS: prints the batch.
submit() {
    local accounts
    mapfile -t accounts < <(for rider in $(seq "$2"); do account "$rider"; done)
    "$here/old_batches.py" city points '' "$1" "${accounts[@]}"
}
accept() { run tanji attest "$1" --accept "${certco[@]}" --token-file token --yes; }
# What everybody sees of the batches that were issued.
figures() {
    curl -sf "$TANJI_NODE/v1/activities?state=issued" | jq -c '.data[] | [.id, .grams, .live_grams]'
    curl -sf "$TANJI_NODE/v1/savings" | jq -c '[.. | .grams? // empty]'
}
# A node that starts adds up everything again.
restart() {
    stop
    start
}
unchanged_by() {
    restart
    figures | diff before - || fail "$1 changed public figures"
}
revoke() { run tanji revoke "$@" --reason wrong_method --key city/metro/metro.key --yes; }

run tanjid cluster new --members metro --guests certco --origin log.example/newer --out city --loopback \
    --port "$port" --rules 2 --role metro:provider:metro-shenzhen:operator --role certco:verifier:metro-shenzhen
start
certco=(--key city/certco/certco.key)
governors=(--key city/metro/metro.key --also-key city/certco/certco.key --yes)
jq -n '{scheme: "points", title: {zh: "积分", en: "Points"}, authority: "the city", issues: "points-only",
    accepts: ["verified", "secondary", "platform-rule"], reserve_ppm: 0, correction_days: 30, obligation_days: 90,
    registrar: null, recovery_days: 7}' >scheme.json
run tanji scheme publish scheme.json "${governors[@]}"
run tanji publish factors "$packs/factors.json" "${governors[@]}"
run tanji publish methodology "$packs/metro-shenzhen.json" --scheme points "${governors[@]}"
(umask 077 && tanjid token add --member certco --scope read --data-dir city/metro/data >token 2>/dev/null)

first=$(submit 5 3)
accept "$first"
revoke "$first" --records 0-1
second=$(submit 4 3)
accept "$second"
revoke "$second" --records 0
third=$(submit 3 2)
fourth=$(submit 2 20)
figures >before

run tanji rules activate latest "${governors[@]}"
has 'at least 20 people'
has 'rules 3 come first'
has 'rules 3 are in force'
unchanged_by "the step"
revoke "$second" --records 1
unchanged_by "a private correction"
echo "erase me" >order.txt
for rider in 1 2 3; do
    run tanji account erase "$(account "$rider")" --instruction order.txt --key city/metro/metro.key --yes
done
unchanged_by "an erasure"
run tanji key draw "${certco[@]}" --yes
lacks reject
accept "$third"
has '^issued'
accept "$fourth"
has '20 records recomputed'
revoke "$fourth"
restart
# Five rides of 350 g: one of the first batch, two of the third, and two of the second, whose correction is private.
[ "$(curl -sf "$TANJI_NODE/v1/savings" | jq '[.months[].grams | tonumber] | add')" = 1750 ] ||
    fail "a batch that was revoked whole still counts"

figures >before
run tanji rules activate latest "${governors[@]}"
has 'needs --method'
has 'rules 4 are in force'
unchanged_by "the step to rules 4"
run tanji rules activate latest "${governors[@]}"
has 'tell citizens'
has 'rules 5 are in force'
unchanged_by "the step to rules 5"
run tanji rules activate latest "${governors[@]}"
has 'operators can suspend accounts'
has 'rules 6 are in force'
unchanged_by "the step to rules 6"
run tanji rules activate latest "${governors[@]}"
has 'a freeze lasts until'
has 'rules 7 are in force'
unchanged_by "the step to rules 7"
run tanji audit "$TANJI_NODE" --policy city/genesis.json --token-file token
stop
run tanjid fsck --data-dir city/metro/data
echo "newer_rules: ok"
