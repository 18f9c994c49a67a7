#!/usr/bin/env bash
# A ride is paid once while the newest version of any imported file has its row: after it has moved between files in either
# order, got another number, or was erased.
#
#     tests/end_to_end/moved_rows.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

tanjid cluster new --members metro --guests certco --origin log.example/moved --out city --loopback --port "$port" \
    --scheme city-ph --role metro:registrar --role metro:provider:bike-demo:operator \
    --role metro:provider:metro-shenzhen:operator --role certco:verifier:bike-demo \
    --role certco:verifier:metro-shenzhen >/dev/null 2>&1
start_one_node -c city/metro/node.toml --set drain.delay_s=0
export TANJI_KEY=$work/city/metro/metro.key TANJI_ACCOUNT_SALT=$work/salt.hex
verifier=city/certco/certco.key
said 0 publish factors "$packs/factors.json" --also-key $verifier --yes
for pack in bike-demo metro-shenzhen; do
    said 0 publish methodology "$packs/$pack.json" --scheme city-ph --also-key $verifier --yes
done
umask 077
openssl rand -hex 32 >salt.hex
for member in metro certco; do tanjid token add --member $member --data-dir city/metro/data >$member.token 2>/dev/null; done
echo order >order.txt
mkdir data
keys=()
for key in city/event-*.hex; do keys+=(--event-key "$key"); done
map=(--methodology bike-demo@1 --region 440300)
today=$(date +%F)

import() { said "$1" import "data/$2.csv" "${@:3}" "${map[@]}" "${keys[@]}" --open-accounts --yes; }
correct() { import "$1" "$2" --corrects "data/$3.csv" "${@:4}"; }
accept() {
    for batch in $(tanji waiting --key $verifier --json | jq -r '.id // .batch'); do
        tanji attest "$batch" --accept --method all --key $verifier --token-file certco.token --yes >attested 2>&1
    done
}
# rides FILE RIDER[:KM[:NUMBER[:DAYS_AGO]]]…
rides() {
    local row rider km number days day
    echo operator,rider,ride,start,end,km >"data/$1.csv"
    for row in "${@:2}"; do
        IFS=: read -r rider km number days <<<"$row"
        day=$(date -d "$today ${days:-5} days ago" +%F)
        echo "Bikes,$rider,${number:-of-$rider},$day 08:00:00,$day 08:50:00,${km:-10}" >>"data/$1.csv"
    done
}
# holds RIDER=GRAMS…, once the verifier has accepted everything. After the buffer, 10 km give 933 g, and 5 km 466 g.
holds() {
    local each grams
    accept
    for each in "$@"; do
        grams=$(tanji show account "$(tanji account of "${each%=*}")" --token-file metro.token --json |
            jq '[.credits[].held | tonumber] | add // 0')
        [ "$grams" = "${each#*=}" ] || fail "${each%=*} holds $grams g, not ${each#*=} g"
    done
}
# erase RIDER FILE: waits until a preview of that file knows it.
is_erased() {
    tanji import "data/$1.csv" "${map[@]}" "${keys[@]}" --dry-run >said 2>&1 || true
    grep -q 'have had that time erased' said
}
erase() {
    said 0 account erase "$(tanji account of "$1")" --instruction order.txt --yes
    await is_erased "$2"
}

# The file that gains a row comes first. It then owns the ride, and can change and withdraw it.
rides a ann bob
rides b cat
import 0 a
import 0 b
accept
rides a2 ann
rides b2 cat bob
correct 0 b2 b
correct 0 a2 a
holds ann=933 bob=933 cat=933
has '1 rides are no longer in this file, .*/b2.csv'
for row in "$(tanji account of ann) a.csv" "$(tanji account of bob) b2.csv"; do
    record=$(grep -h "${row% *}" data/?.csv.tanji/rows.csv | cut -d, -f2,3 | tr , /)
    said 0 show record "$record" --token-file metro.token
    has "/${row#* }, line"
done
rides b3 cat bob:5
correct 0 b3 b2
holds bob=466
correct 0 b b3
holds ann=933 bob=0 cat=933

# The file that loses a row comes first. A new file could be an outdated export, so only a correction restores the ride.
rides c dan eve
rides c2 dan
rides d eve
import 0 c
accept
correct 0 c2 c
import 8 d
has 'import them with --corrects'
correct 0 d d
holds dan=933 eve=933

# A row moves with another distance, and one with another date, which only the ledger recognises.
rides e fay gil hal
rides e2 fay
rides f gil:5 hal:5::4
import 0 e
accept
import 8 f
correct 8 e2 e
has '2 rows have moved to .*--corrects .*/f.csv'
holds gil=933 hal=933
correct 0 f f
holds fay=933 gil=466 hal=466

# Exports overlap. The last change of a row counts, and the ride stays until both files lack it.
rides g ivy jon
rides h jon kim
rides h2 jon:5 kim
rides g2 ivy:5 jon
import 0 g
import 0 h
accept
correct 0 h2 h
holds jon=466
correct 0 g2 g
holds ivy=466 jon=466
rides g3 ivy:5
rides h3 kim
correct 0 g3 g2
holds jon=466
correct 0 h3 h2
holds ivy=466 jon=0 kim=933

# A copy of a file keeps no ride, and neither does a version that was first sent without --corrects.
rides i lea max
cp data/i.csv data/i-copy.csv
rides i2 lea max ned
rides i3 lea
import 0 i
import 8 i-copy
import 0 i2
accept
correct 0 i2 i
correct 0 i3 i2
holds lea=933 max=0 ned=0

# A ride gets another number, while a row is rejected and another file has the old number.
rides j oli pam
rides k oli quy
rides j2 oli:10:new-oli pam:far
import 0 j
import 0 k
accept
correct 8 j2 j
holds oli=933 pam=933
# Its old record cannot be revoked before the verdict.
rides l rex sue
rides l2 rex sue tom
rides l3 rex:5 sue tom:10:new-tom
import 0 l
accept
correct 0 l2 l
correct 1 l3 l2
has 'would be paid twice'
accept
correct 0 l3 l2
holds rex=466 tom=933

# Erased rides move too, to a file that was imported before the erasure, and to one after it.
rides m uma val wim
rides n uma xia
rides o val yan
rides m2 wim
import 0 m
import 0 n
accept
erase uma n
erase val o
import 0 o
correct 0 m2 m
holds uma=933 val=933
for rider in uma val; do
    ! grep -r "$(tanji account of $rider)" data .local/state || fail "a file still names $rider"
done
rides n2 xia
correct 0 n2 n
holds uma=0 val=933
# An erased ride gets another number and date, while a rejected row keeps its old record.
rides o2 val:10:new-val:2 yan:far
correct 1 o2 o
has 'would be paid twice'
rides o2 val:10:new-val:2 yan
correct 0 o2 o
holds val=933 yan=933

# A corrected exit time gives another tag, which must not pay after an erasure or after `account forget`.
printf 'from,to,km\nA,B,10\n' >metro-distances.csv
cp "$packs/maps/metro-gates.toml" .
map=(--map metro-gates.toml)
# gates FILE EXIT CARD…
gates() {
    local card day
    day=$(date -d "$today 3 days ago" +%F)
    echo card_no,deal_date,deal_type,station >"data/$1.csv"
    for card in "${@:3}"; do
        printf '%s\n' "$card,$day 08:00:00,地铁入站,A" "$card,$day $2:00,地铁出站,B" >>"data/$1.csv"
    done
}
gates p 08:30 CARDa CARDb CARDc
gates p2 08:31 CARDa CARDb CARDc
import 0 p
accept
erase CARDa p
said 0 account forget "$(tanji account of CARDb)" --yes
correct 0 p2 p
holds CARDa=457 CARDb=457 CARDc=457
# An erased ride stays while another gate file has it.
gates q 08:30 CARDd CARDe
gates r 08:30 CARDd CARDf
gates q2 08:30 CARDe
import 0 q
import 0 r
accept
erase CARDd q
correct 0 q2 q
holds CARDd=457
gates r2 08:30 CARDf
correct 0 r2 r
holds CARDd=0 CARDe=457 CARDf=457
echo "moved_rows: ok"
