#!/usr/bin/env bash
# A ledger under rules 3 takes only batches of 20 people. A village with 12 riders a day, a provider with
# three riders and a district whose last day is near get their rides into it all the same.
#
#     tests/end_to_end/crowds.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

tanjid cluster new --members metro --origin log.example/crowds --out city --loopback --port "$port" --rules 3 \
    --scheme city-ph --role metro:registrar --role metro:provider:metro-shenzhen:operator \
    --role metro:verifier:metro-shenzhen >/dev/null 2>&1
start_one_node -c city/metro/node.toml --set drain.delay_s=0
export TANJI_KEY=$work/city/metro/metro.key
tanji publish factors "$packs/factors.json" --yes >/dev/null
tanji publish methodology "$packs/metro-shenzhen.json" --scheme city-ph --yes >/dev/null
(umask 077 && openssl rand -hex 32 >salt.hex)
export TANJI_ACCOUNT_SALT=$work/salt.hex

# rides OPERATOR DAYS_AGO FIRST LAST: a ride for each of these riders.
rides() {
    local day
    day=$(date -d "$2 days ago" +%F)
    for i in $(seq "$3" "$4"); do
        echo "$1,$1-$i,$1-$2-$i,$day 08:$((i % 50 + 10)):00,$day 09:$((i % 50 + 10)):00,7.5"
    done
}
head=operator,rider,ride,start,end,km
import() {
    local status=$1
    shift
    said "$status" import "$@" --methodology metro-shenzhen@1 "${keys[@]}" --open-accounts --yes
}
keys=()
for key in city/event-*.hex; do keys+=(--event-key "$key"); done

# The village. Its first riders wait for others, in a folder that only the provider can read.
{ echo $head; rides SZMC 4 1 12; } >monday.csv
import 0 monday.csv --region 440305
has '^12 rides wait for a crowd: 12 of 20 people\. Last day: '
said 0 import --waiting
has '^metro-shenzhen@1 +440305 .* 12 +12 / 20 '
[ -z "$(find .local/state/tanji/waiting -type f -perm /077)" ]
{ echo $head; rides SZMC 3 9 21; } >tuesday.csv
import 0 tuesday.csv --region 440305
has '^counted +25$'
said 0 import --waiting
has 'no records are waiting'
batch=$(sed -n 2p tuesday.csv.tanji/rows.csv | cut -d, -f2)
said 0 show batch "$batch"
has '440305'
grep -q monday.csv tuesday.csv.tanji/joined/rows.csv

# The same rides again, and two late ones.
{ cat monday.csv; rides SZMC 3 9 21; rides SZMC 4 51 52; } >week.csv
import 0 week.csv --region 440305
has '^sent before +25$'
has '^2 rides wait for a crowd: 2 of 20 people'

# The provider with three riders gives its file to the city.
{ echo $head; rides SZMC 2 100 400; } >city.csv
{ echo $head; rides FERRY 2 1 3; } >ferry.csv
import 0 city.csv ferry.csv --region 440304
has '^counted +304$'

# A run that was killed before it knew the node's answer sends the same bytes again.
batch=$(sed -n 2p city.csv.tanji/rows.csv | cut -d, -f2)
rm city.csv.tanji/{*.outcome.json,rows.csv} .local/state/tanji/waiting/*/*/*/sent/*-"$batch"
import 0 city.csv ferry.csv --region 440304
has '^counted +304$'
[ "$(cut -d, -f2 city.csv.tanji/rows.csv | sort -u | grep -c .)" = 2 ]
grep -q "$batch" city.csv.tanji/rows.csv

# Time runs out for the two late riders. They go with the smallest batch of their city.
{ echo $head; rides SZMC 28 61 63; } >forgotten.csv
import 0 forgotten.csv --region 440306
has 'They are lost after '
{ echo $head; rides SZMC 1 100 140; } >friday.csv
import 0 friday.csv --region 440304
has '^counted +44$'

# Nobody can report what is too old.
{ echo $head; rides SZMC 70 1 3; } >old.csv
import 8 old.csv --region 440306
grep -q 'old.csv,2,period_too_old' old.csv.tanji/rejects.csv

# The imports have opened their accounts in groups, with one signature for each.
curl -fsS "http://127.0.0.1:$((port + 2))/metrics" >said
has '^tanji_http_request_seconds_count\{route="submitGroup"\} [1-9]'
said 0 audit "$TANJI_NODE"

echo "crowds: ok"
