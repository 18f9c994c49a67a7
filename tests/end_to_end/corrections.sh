#!/usr/bin/env bash
# A provider corrects files on a ledger under rules 3, which takes only batches of 20 people. A ride that never
# happened is taken back at once, and a changed one when its replacement goes with the next file.
#
#     tests/end_to_end/corrections.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

tanjid cluster new --members metro --guests certco --origin log.example/corrections --out city --loopback \
    --port "$port" --rules 3 --scheme city-ph --role metro:registrar --role metro:merchant \
    --role metro:programme:green-points --role metro:provider:metro-shenzhen:operator \
    --role certco:verifier:metro-shenzhen >/dev/null 2>&1
start_one_node -c city/metro/node.toml --set drain.delay_s=0
export TANJI_KEY=$work/city/metro/metro.key
certco=(--key city/certco/certco.key)
governors=(--key "$TANJI_KEY" --also-key city/certco/certco.key --yes)
tanji publish factors "$packs/factors.json" "${governors[@]}" >/dev/null
tanji publish methodology "$packs/metro-shenzhen.json" --scheme city-ph "${governors[@]}" >/dev/null
(umask 077 && openssl rand -hex 32 >salt.hex && tanjid token add --member certco --scope read \
    --data-dir city/metro/data >token 2>/dev/null)
export TANJI_ACCOUNT_SALT=$work/salt.hex

# rides DAYS_AGO FIRST LAST: a ride for each of these riders.
rides() {
    local day
    day=$(date -d "$1 days ago" +%F)
    for i in $(seq "$2" "$3"); do
        echo "SZMC,rider-$i,$1-$i,$day 08:$((i % 50 + 10)):00,$day 09:$((i % 50 + 10)):00,7.5"
    done
}
head=operator,rider,ride,start,end,km
keys=()
for key in city/event-*.hex; do keys+=(--event-key "$key"); done
import() {
    local status=$1
    shift
    said "$status" import "$@" --methodology metro-shenzhen@1 --region 440305 "${keys[@]}" --open-accounts --yes
}
accept_all() {
    local batch
    for batch in $(tanji waiting "${certco[@]}" | grep -o '^[0-9a-f]\{32\}'); do
        said 0 attest "$batch" --accept "${certco[@]}" --token-file token --yes
    done
}

{ echo $head; rides 6 1 60; } >june.csv
import 0 june.csv --dry-run
has '^warning: no verifier has a draw key'
said 0 key draw "${certco[@]}" --yes
import 0 june.csv
has '^counted +60$'
lacks '^warning'

# One ride was shorter, one never happened, and one is new. A batch can be corrected once it is issued.
{ sed 's/^\(SZMC,rider-3,.*\),7.5$/\1,2.5/; /rider-7,/d' june.csv; rides 6 61 61; } >june-2.csv
import 1 june-2.csv --corrects june.csv
has 'once it is issued'
accept_all
import 0 june-2.csv --corrects june.csv
has '58 records are the same, 1 changed, 1 are new, 1 are gone'
has '^2 rides wait for a crowd: 1 of 20 people'
has '^taken back: 350 g and 0 points'
has '^warning: 1 corrected records wait'
[ "$(wc -l <june.csv.tanji/rows.csv)" = 60 ]

# The same correction again changes nothing, and neither does the file with the wrong rows.
import 0 june-2.csv --corrects june.csv
has '^2 rides wait for a crowd: 1 of 20 people'
import 0 june.csv
has '^sent before +59$'
has '^2 rides wait for a crowd'

# They go with the rides of the next day. The list has each row of the corrected file.
{ echo $head; rides 5 1 25; } >july.csv
import 0 july.csv
has '^taken back: 350 g'
has '^counted +27$'
said 0 import --waiting
has 'no records are waiting'

# The verifier rejects that batch, so all of its rides are sent again, also the corrected ones.
batch=$(tanji waiting "${certco[@]}" | grep -o '^[0-9a-f]\{32\}')
said 0 attest "$batch" --reject --reason wrong_data "${certco[@]}" --token-file token --yes
import 0 july.csv --dry-run
has '^warning: import .*june-2.csv before this file'
import 0 june-2.csv --corrects june.csv --dry-run
lacks 'before this file'
has '^warning: 1 revoked records earn nothing until'
grep -q '^june-2.csv,4,waiting_again' june-2.csv.tanji/warnings.csv
import 0 july.csv june-2.csv
has '^58 +sent before +june-2.csv'
has "^warning: batch $batch was rejected .* 2 rows do not count.*june-2.csv"
has '^counted +27$'
accept_all
import 0 june-2.csv --corrects june.csv
has '58 records are the same, 0 changed, 2 are new, 0 are gone'  # these two are in the list of july.csv
[ -z "$(tanji waiting "${certco[@]}" | grep -o '^[0-9a-f]\{32\}')" ]

# Three days, and a batch for each. The first is taken back whole, and of the second one ride.
{ echo $head; rides 12 101 145; rides 11 101 145; rides 10 101 145; } >august.csv
import 0 august.csv
has '^counted +135$'
accept_all
mapfile -t batches < <(tail -n +2 august.csv.tanji/rows.csv | sort -t, -k7 | cut -d, -f2 | uniq)
[ "${#batches[@]}" = 3 ]
said 0 revoke "${batches[0]}" --reason wrong_method --free --yes
has '^taken back: 15.*750 g'
gone=$(grep "^47,${batches[1]}," august.csv.tanji/rows.csv | cut -d, -f3)  # the first ride of that day
said 0 revoke "${batches[1]}" --records "$gone" --reason consent --yes

# A fourth day is not issued yet. The correction leaves it out and goes on with the others.
{ cat august.csv; rides 9 101 145; } >august-2.csv
import 0 august-2.csv --corrects august.csv
has '90 records are the same, 0 changed, 90 are new, 0 are gone'
has "batch ${batches[0]}: the ledger has none of its records any more"
sed 's/^\(SZMC,rider-10[12],.*\),7.5$/\1,2.5/' august-2.csv >august-3.csv
import 8 august-3.csv --corrects august.csv
has '172 records are the same, 8 changed, 0 are new, 0 are gone'
has 'records are left out until its verifier has issued it'
accept_all
import 0 august-3.csv --corrects august.csv
has '^8 rides wait for a crowd: 0 of 20 people'
lacks '^taken back'

# Rides that still wait are only replaced. Eight others wait after their correction.
{ echo $head; rides 4 1 5; } >village.csv
said 0 import village.csv --methodology metro-shenzhen@1 --region 440305 --dry-run
has '^5 rides wait for a crowd: 5 of 20 people\. Last day: '
import 0 village.csv
has '^13 rides wait for a crowd: 5 of 20 people'
sed '/rider-5,/d' village.csv >village-2.csv
import 0 village-2.csv --corrects village.csv
has '^12 rides wait for a crowd: 4 of 20 people'

# The alliance begins to award points. A script that names no programme is warned.
sed 's/"wallet"/"metro"/; s/sz-ph/city-ph/' "$packs/green-points.json" >points.json
said 0 publish programme points.json "${governors[@]}"
{ echo $head; rides 3 201 300; } >pilot.csv
import 0 pilot.csv --dry-run
has '^warning: these records earn no points.* --programme green-points$'
import 0 pilot.csv --dry-run --no-programme
lacks 'earn no points'

# Only 25 riders have signed up, and two of them have closed their accounts since.
{ echo card; seq -f 'rider-%g' 201 225; } >volunteers.csv
{ echo $head; rides 7 201 225; } >first.csv
import 0 first.csv --programme green-points
for card in rider-224 rider-225; do
    said 0 account close "$(tanji account of $card)" --forfeit --instruction volunteers.csv --yes
done
pilot=(--programme green-points --only-cards volunteers.csv)
import 0 pilot.csv "${pilot[@]}"
has '^warning: 75 rows are skipped, because their cards are not in volunteers.csv'
has '^warning: 12 records wait for an import with --methodology metro-shenzhen@1 --no-programme'
has '^points +8.*750 \(green-points\)'
has '^2 rows are skipped, because their accounts are closed'
has '23 records of .*, 23 accounts'
accept_all

# A correction keeps the programme. A row that cannot be read costs nothing.
sed 's/^\(SZMC,rider-201,.*\),7.5$/\1,9/; s/^\(SZMC,rider-202,.*\),7.5$/\1,far/' pilot.csv >pilot-2.csv
import 8 pilot-2.csv --corrects pilot.csv
has '^warning: 75 rows are skipped, because their cards are not in .*volunteers.csv'
has '^warning: 2 rows are skipped, because their accounts are closed'
has '^warning: 1 records have no valid row and still count'
has '^tanji: rows_rejected: 1 row was rejected'
lacks '^taken back'
said 0 import --waiting
has ' 1 +0 / 20 .* green-points$'
import 8 pilot-2.csv --corrects pilot.csv --only-cards volunteers.csv --revoke-missing
has '^taken back: 350 g and up to 350 points'

# A rider has spent 650 of 700 points. Only the custodian's token shows that.
(umask 077 && tanjid token add --member metro --scope read --data-dir city/metro/data >metro.token 2>/dev/null)
said 0 offer publish metro.tea --title Tea --price 650 --yes
said 0 redeem metro.tea --account "$(tanji account of rider-203)" --instruction volunteers.csv --yes
sed '/rider-20[23],/d' pilot-2.csv >pilot-3.csv
import 0 pilot-3.csv --corrects pilot.csv --token-file metro.token
has '^warning: 1 accounts hold fewer points than their old records earned'
has '^taken back: 350 g and 50 points'
sed '/rider-204,/d' pilot-3.csv >pilot-4.csv
import 0 pilot-4.csv --corrects pilot.csv --token-file metro.token
lacks 'hold fewer points'
has '^taken back: 350 g and 350 points'

# A waiting ride without an account does not block an import that opens none. Of two rows with one number the
# first counts, although the second ends earlier. The summary has every row.
{ echo $head; rides 8 400 400; } >stranger.csv
import 0 stranger.csv --programme green-points
{ echo $head; rides 8 201 230; rides 8 205 205 | sed 's/ 09:15:00,7.5$/ 08:30:00,1/'; } >next.csv
next=(import next.csv --methodology metro-shenzhen@1 --region 440305 "${keys[@]}" "${pilot[@]}")
if echo n | python3 -c 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))' \
    tanji "${next[@]}" >said; then exit 1; fi
has 'Count only the first row of each number'
has 'nothing was sent'
said 0 "${next[@]}" --yes --json
has '^warning: 1 waiting records are held back|"1 waiting records are held back'
has '"rows":24,"records":24,.*"repeated":1,.*"waiting":1,.*"rows_read":31,"skipped":7,.*"waited_before":2,'
grep -q '^6,' next.csv.tanji/rows.csv
accept_all

# A failed export and a wrong salt revoke nothing.
echo $head >empty.csv
import 2 empty.csv --corrects pilot.csv
has 'every record would be revoked'
(umask 077 && openssl rand -hex 32 >other.hex)
import 2 pilot.csv --corrects pilot.csv --account-salt other.hex
has 'every ride would move to another account'

# The eight old rides have counted until now, apart from the one that was revoked by hand.
{ echo $head; rides 2 301 320; } >september.csv
import 0 september.csv --no-programme
has '1 of these records did not count any more'
accept_all
import 0 august-3.csv --corrects august.csv
has ' 0 changed, .* 0 are gone'

sed 's/,7.5$/,far/' village.csv >unreadable.csv
import 8 unreadable.csv
has '^tanji: nothing_counted: 5 rows were rejected'

echo "corrections: ok"
