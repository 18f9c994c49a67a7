#!/usr/bin/env bash
# A ledger that was founded without --rules goes on under rules 3 and 4. One batch waits for its verdict during the
# first step, and two others were corrected before it. The scheme has no credits, so its leaves do not tell the grams.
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

# import DAYS_AGO RIDERS
import() {
    local day keys=()
    day=$(date -d "$1 days ago" +%F)
    echo operator,rider,ride,start,end,km >"$day.csv"
    for i in $(seq "$2"); do echo "SZMC,rider-$i,$1-$i,$day 08:00,$day 09:00,7.5"; done >>"$day.csv"
    for key in city/event-*.hex; do keys+=(--event-key "$key"); done
    run tanji import "$day.csv" --methodology metro-shenzhen@1 --region 440305 "${keys[@]}" \
        --account-salt salt.hex --open-accounts --key city/metro/metro.key --yes
}
accept() {
    batch=$(tanji waiting "${certco[@]}" | grep -o '^[0-9a-f]\{32\}')
    run tanji attest "$batch" --accept "${certco[@]}" --token-file token --yes
}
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

run tanjid init --member metro --data-dir unasked/data --out unasked
has 'begins with rules 2, .* --rules latest'
run tanjid init --member metro --data-dir own/data --out own --rules 3
lacks 'begins with rules'
[ "$(jq .rules own/genesis.json)" = 3 ] || fail "init did not take --rules"
run tanjid cluster new --members metro --guests certco --origin log.example/newer --out city --loopback \
    --port "$port" --role metro:provider:metro-shenzhen:operator --role certco:verifier:metro-shenzhen
has 'begins with rules 2, .* --rules latest'
start
certco=(--key city/certco/certco.key)
governors=(--key city/metro/metro.key --also-key city/certco/certco.key --yes)
jq -n '{scheme: "points", title: {zh: "积分", en: "Points"}, authority: "the city", issues: "points-only",
    accepts: ["verified", "secondary", "platform-rule"], reserve_ppm: 0, correction_days: 30, obligation_days: 90,
    registrar: null, recovery_days: 7}' >scheme.json
run tanji scheme publish scheme.json "${governors[@]}"
run tanji publish factors "$packs/factors.json" "${governors[@]}"
run tanji publish methodology "$packs/metro-shenzhen.json" --scheme points "${governors[@]}"
(umask 077 && openssl rand -hex 32 >salt.hex && tanjid token add --member certco --scope read \
    --data-dir city/metro/data >token 2>/dev/null)

import 5 3
accept
first=$batch
revoke "$first" --records 0-1
import 4 3
accept
second=$batch
revoke "$second" --records 0
import 3 2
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
    account=$(tanji account of "rider-$rider" --account-salt salt.hex)
    run tanji account erase "$account" --instruction order.txt --key city/metro/metro.key --yes
done
unchanged_by "an erasure"
run tanji key draw "${certco[@]}" --yes
lacks reject
accept
has '^issued'

import 2 5
has '^5 rides wait for a crowd'
import 1 20
accept
has '25 records recomputed'
revoke "$batch"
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
run tanji audit "$TANJI_NODE" --policy city/genesis.json --token-file token
stop
run tanjid fsck --data-dir city/metro/data
echo "newer_rules: ok"
