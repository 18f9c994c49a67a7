#!/usr/bin/env bash
# A ledger of rules 5 with a shortfall, grants, a dated rate and a venue's sale: a grantor attests and revokes by
# hand, and both audits, a dossier, the SQL replica and fsck count no grant as a reduction.
#
#     tests/end_to_end/audit_grants.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
"$here/../needs" postgresql
chmod 711 .
"$here/postgresql_server" pg $((port + 5)) >postgres.log 2>&1 &
postgres=$! pid_of[postgres]=$!
trap 'kill -INT $postgres; wait $postgres || true' EXIT
db=postgresql://tanji:secret@127.0.0.1:$((port + 5))/postgres
sql() { psql -XAtq -v ON_ERROR_STOP=1 "$db" -c "SET search_path = tanji" -c "$1"; }
expect() { [ "$(sql "$1")" = "$2" ] || fail "$1: $(sql "$1"), not $2"; }

tanjid cluster new --members metro --guests certco --origin log.example/grants --out city --loopback \
    --port "$port" --scheme sz-ph --role metro:merchant --role metro:programme:green-points \
    --role metro:provider:metro-shenzhen,grant,gift:operator --role certco:verifier:metro-shenzhen,grant \
    --role certco:registrar:sz-ph >steps.log 2>&1
start_one_node -c city/metro/node.toml --set drain.delay_s=0
export TANJI_KEY=$work/city/metro/metro.key TANJI_ACCOUNT_SALT=$work/salt.hex
both=(--also-key city/certco/certco.key --yes)
certco=(--key city/certco/certco.key --token-file certco.token --yes)
umask 077
openssl rand -hex 32 >salt.hex
for member in metro certco; do
    tanjid token add --member $member --scope read --data-dir city/metro/data >$member.token 2>>steps.log
done

# propose TYPE: executes version 2 of the body on standard input by a proposal.
propose() {
    jq --arg type "$1" '{type: "proposal.open", v: 1,
        body: {action: {$type, v: 2, body: .}, expires_at: ((now + 86400) * 1000 | floor)}}' >command.json
    said 0 submit command.json "${both[@]}"
}
programme() {
    jq '.owner = "metro" | .schemes = ["bonus", "sz-ph"] | .earns_from = null |
        .budgets = [{member: "metro", day: "1200000", month: "2000000"}] | '"$1" "$packs/green-points.json" |
        propose programme.publish
}
jq -n '{scheme: "bonus", title: {en: "Bonus", zh: "赠送积分"}, authority: "metro", issues: "grants",
    accepts: ["platform-rule"], reserve_ppm: 0, correction_days: 30, obligation_days: 30, registrar: null,
    recovery_days: 7}' | propose scheme.publish
programme .
coming=$(date -d '3 days' +%F)
programme ".version = 2 | .rate.points = \"2\" | .earns_from = \"$coming\""
said 0 publish factors "$packs/factors.json" "${both[@]}"
said 0 publish methodology "$packs/metro-shenzhen.json" --scheme sz-ph "${both[@]}"
# Both methodologies of grants share a cap, and certco may read only the first.
for slug in grant gift; do
    jq --arg ref $slug@1 '.methodology = $ref |
        .caps = [{group: "bonus", per: "account", window: "day", records: 9, micrograms: null}]' \
        "$packs/grant.json" >$slug.json
    said 0 publish methodology $slug.json --scheme bonus "${both[@]}"
done
said 0 offer publish metro.tea --title tea --price 400 --yes

rider=$(printf '1%.0s' {1..32}) firm=$(printf '2%.0s' {1..32})
said 0 key new --out rider.key
said 0 key new --out firm.key
said 0 open "$rider" --keys rider.key --yes
said 0 open "$firm" --venue --keys firm.key --yes
printf 'card,account\nrider,%s\nfirm,%s\n' "$rider" "$firm" >cards.csv
cat >grants.toml <<'END'
title = "Grants"
source = "this test"
methodology = "grant@1"
zone = "Asia/Shanghai"
columns = {operator = "operator", account = "rider", number = "ride", start = "start", end = "end"}
inputs.points = {column = "km", unit = "piece"}
keys.reason = {value = "welcome"}
END
day=$(date -d yesterday +%F)
# report NAME CARD AMOUNTS OPTION…: imports one row for each amount, and sets `batch`.
report() {
    local amount hour=10 keys=()
    for key in city/event-*.hex; do keys+=(--event-key "$key"); done
    echo operator,rider,ride,start,end,km >"$1.csv"
    for amount in $3; do
        echo "SZMC,$2,$1-$hour,$day $hour:00,$day $hour:30,$amount" >>"$1.csv"
        hour=$((hour + 1))
    done
    said 0 import "$1.csv" --region 440305 --cards cards.csv --programme green-points "${keys[@]}" --yes "${@:4}"
    batch=$(tanji list batch --filter state=submitted --json | jq -rs 'max_by(.leaves[0]).id')
}
report ride rider 10 --methodology metro-shenzhen@1 --scheme sz-ph
ride=$batch
report fleet firm 20 --methodology metro-shenzhen@1 --scheme sz-ph
report gifts firm 1 --map grants.toml --methodology gift@1 --scheme bonus
report grants rider '600000 500000' --map grants.toml --scheme bonus
grants=$batch

# A verifier's lists leave the grants out, although its role covers their methodology.
said 0 waiting "${certco[@]}"
has "$ride"
lacks "$grants"
said 0 attest --all --accept --method all "${certco[@]}"
lacks "$grants"

said 0 redeem metro.tea --account "$rider" --key rider.key --yes
said 0 revoke "$ride" --token-file metro.token --yes
has 'taken back: 467 g and 467 points \(spent points become a shortfall'
said 0 assign --account "$firm" --to metro --class "sz-ph:metro-shenzhen@1:440300:${day%%-*}" --amount 900g \
    --key firm.key --also-key "$TANJI_KEY" "${both[@]}"

# The grantor attests and revokes by hand, and reads only of points.
said 2 attest "$grants" --accept --token-file metro.token --yes
has 'say so with --method all'
said 2 attest "$grants" --accept --method sample --token-file metro.token --yes
has 'grants has no sample'
said 0 attest "$grants" --accept --method all --token-file metro.token --yes
has '^issued: 1.100.000 points$'
lacks '[0-9] g\b|reduction'
curl -s "$TANJI_NODE/v1/recompute" -H "Authorization: Bearer $(cat metro.token)" -H 'Content-Type: application/json' \
    -d "{\"batch\":\"$grants\"}" -H 'Tanji-Purpose: audit' >said
has '"ug":"1100000","grams":"0"'
said 0 revoke "$grants" --records 1 --token-file metro.token --yes --until certified
has 'taken back: 500.000 points \(spent'

said 0 trust add city/genesis.json
said 0 receipt "$grants" --record 0 --token-file metro.token --save grant.json
! LC_ALL=C grep -qP '[\x80-\xff]' grant.json || fail 'a Windows code page would damage the receipt'
said 0 verify grant.json
has 'a grant of 600,000 points on [^,]*, as of'
said 0 dossier "$grants" --to evidence
cp evidence/README.html said
has 'confirmed its own grants'
lacks 'ISO 14064|低碳行为记录|how reductions are computed'

said 0 audit "$TANJI_NODE"
has '1 batches of grants were not compared with their budgets'
said 0 audit "$TANJI_NODE" --token-file metro.token
has '5 records recomputed'
lacks 'A registrar of'
has '1 batches of grants recomputed'
said 0 audit "$TANJI_NODE" --token-file certco.token
has 'because this token may not read them'
tanji audit "$TANJI_NODE" --token-file certco.token --json |
    jq -c '[.records_recomputed, .records_recomputed_in_part, .grant_batches, .grant_batches_checked]' >said
has '^\[4,2,1,1\]$'
curl -sf "$TANJI_NODE/v1/savings" | jq -e '[.data[].class | split(":")[0]] == ["sz-ph"]' >/dev/null ||
    fail "the savings count grants"

await sql SELECT
said 0 replica "$TANJI_NODE" "$db"
expect 'SELECT scheme, count(*), sum(records), sum(accounts) FROM batches GROUP BY 1' 'sz-ph|2|2|2'
expect 'SELECT scheme, sum(grams) FROM reductions GROUP BY 1' 'sz-ph|934'
expect "SELECT count(*) FROM data_quality WHERE scheme <> 'sz-ph' IS NOT FALSE" 0
expect "SELECT body->>'earns_from' FROM publications WHERE body->>'version' = '2'" "$coming"
expect "SELECT body->>'account', body->>'amount' FROM entries WHERE type = 'credit.assign'" "$firm|900"

kill "$node" && wait "$node"
node=
tanjid fsck --data-dir city/metro/data >said 2>&1 || fail "$(cat said)"
has '^fsck: ok'
