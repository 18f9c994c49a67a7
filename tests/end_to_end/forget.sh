#!/usr/bin/env bash
# A rider's account is erased. The next import removes it from the provider's files, and a later import or correction of
# the same rides neither fails nor sends them again. A correction still revokes them. `tanji account close` erases too, and
# `tanji account forget` removes an account without an import.
#
#     tests/end_to_end/forget.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

tanjid cluster new --members metro --guests certco --origin log.example/forget --out city --loopback --port "$port" \
    --scheme city-ph --role metro:registrar --role metro:provider:metro-shenzhen:operator \
    --role certco:verifier:metro-shenzhen >/dev/null 2>&1
start_one_node -c city/metro/node.toml --set drain.delay_s=0
verifier=$(find "$work/city" -name certco.key)
export TANJI_KEY=$work/city/metro/metro.key TANJI_ACCOUNT_SALT=$work/salt.hex
(umask 077 && openssl rand -hex 32 >salt.hex)
said 0 publish factors "$packs/factors.json" --also-key "$verifier" --yes
said 0 publish methodology "$packs/metro-shenzhen.json" --scheme city-ph --propose --yes
said 0 proposal list --all
has 'a methodology \(metro-shenzhen@1\)'
said 0 proposal vote "$(tanji proposal list --all --json | jq -r .id)" --yes --key "$verifier"

# rides DAYS_AGO FIRST LAST: a ride for each of these cards.
rides() {
    local day
    day=$(date -d "$1 days ago" +%F)
    echo operator,rider,ride,start,end,km
    for card in $(seq "$2" "$3"); do echo "SZMC,$card,$1-$card,$day 08:00:00,$day 08:30:00,7.5"; done
}
keys=()
for key in "$work"/city/event-*.hex; do keys+=(--event-key "$key"); done
import() { said 0 import "$@" --methodology metro-shenzhen@1 --region 440300 "${keys[@]}" --open-accounts --yes; }
accept() {
    for batch in $(tanji waiting --key "$verifier" --json | jq -r '.id // .batch'); do
        said 0 attest "$batch" --accept --method all --key "$verifier" --token-file certco.token --yes
    done
}
(umask 077 && tanjid token add --member certco --data-dir city/metro/data >certco.token 2>/dev/null)
# The provider's files that have this account, as text or as bytes.
files_with() {
    python3 - "$1" <<'PYTHON'
import pathlib, sys
forms = sys.argv[1].encode(), bytes.fromhex(sys.argv[1])
for place in "data", ".local/state/tanji":
    for path in sorted(pathlib.Path(place).rglob("*")):
        if path.is_file() and any(form in path.read_bytes() for form in forms):
            print(path)
PYTHON
}

# Card 101 is in the batches of two files, and in a dry run.
mkdir data
rides 5 101 125 >data/a.csv
rides 4 101 112 >data/b.csv
for file in a b; do import data/$file.csv; done
rides 1 101 125 >data/e.csv
import data/e.csv --dry-run
accept
said 0 account of 101
lacks warning
gone=$(cat said) stays=$(tanji account of 102)
said 0 account of 1O1
has 'the ledger has no such account'
echo order >order.txt
said 0 account erase "$gone" --instruction order.txt --yes
files_with "$gone" >said
has 'a.csv.tanji/rows.csv' && has 'b.csv.tanji/rows.csv' && has '\.container$'

said 3 show sample "$batch" --key "$verifier" --token-file certco.token
has 'a record of it was erased'

# A preview already skips the erased ride, and removes nothing. The ledger erases within a few blocks.
sed '2s/,\([0-9]*-[0-9]*\),/,other-\1,/' data/a.csv >data/renumbered.csv
is_skipped() {
    tanji import data/renumbered.csv --corrects data/a.csv --methodology metro-shenzhen@1 --region 440300 \
        "${keys[@]}" --dry-run >said 2>&1 </dev/null || true
    grep -q '1 rows are skipped, because their people have had that time erased' said
}
await is_skipped
files_with "$gone" >said
has 'a.csv.tanji/rows.csv'

# The import of other people's rides removes the account, and only that one.
rides 3 102 125 >data/c.csv
import data/c.csv
has '^1 people have had their history erased' && has '^counted +24$'
files_with "$gone" >said
lacks .
files_with "$stays" >said
has 'a.csv.tanji/rows.csv' && has 'b.csv.tanji/rows.csv'
accept

# The corrected file still has the erased ride, with another number. Only that of card 102 is replaced.
sed '3s/7\.5$/8.5/' data/renumbered.csv >data/a2.csv
import data/a2.csv --corrects data/a.csv
has '1 records will be replaced' && has '^counted +1$'
lacks 'people have had their history|revoked'
files_with "$gone" >said
lacks .

# A later ride of that card counts.
import data/e.csv
has '^counted +25$'

# Four riders leave while their batch waits, so it is erased only after an import has seen their erasures.
rides 2 201 225 >data/f.csv
import data/f.csv
for card in 201 202 203 204; do said 0 account erase "$(tanji account of $card)" --instruction order.txt --yes; done
rides 2 301 325 >data/g.csv
import data/g.csv
accept
grams_of() { tanji show account "$(tanji account of "$1")" --token-file metro.token --json | jq '[.credits[].held | tonumber] | add // 0'; }
(umask 077 && tanjid token add --member metro --data-dir city/metro/data >metro.token 2>/dev/null)
whole=$(grams_of 201)
[ "$whole" -gt 0 ]
# One ride is raised, one lowered, one moved to a stranger, and one missing.
sed '2s/7\.5$/9/; 3s/7\.5$/5/; 4s/,203,/,299,/; 5d' data/f.csv >data/f2.csv
import data/f2.csv --corrects data/f.csv
has '^4 people have had their history erased' && has '3 erased records are revoked for good'
[ "$(for card in 201 202 203 204; do grams_of $card; done | xargs)" = "$whole 0 0 0" ]
files_with "$(tanji account of 201)" >said
lacks .

# An import reads an earlier list only after another erasure, such as that of a closure.
followed=data/g.csv.tanji/last-erasure
touch -c -d 2001-01-01 $followed
rides 3 301 325 >data/h.csv
import data/h.csv
[ -e $followed ]
[ $followed -ot salt.hex ]
closed=$(tanji account of 202)
said 0 account close "$closed" --forfeit --instruction order.txt --yes
has 'All members delete its history within 7 days'
rides 4 301 325 >data/i.csv
import data/i.csv
[ $followed -nt salt.hex ]

said 2 account forget "$stays"
has 'nothing was removed'
said 2 account forget "$stays" nowhere --yes
said 0 account forget "$stays" --yes
has '^removed: 5 listed rows, 0 waiting records, '
files_with "$stays" >said
lacks .
said 0 account forget "$stays" --yes --json
has '^\{"rows":0,"waiting":0,"files":0\}$'
echo "forget: ok"
