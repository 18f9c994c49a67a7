#!/usr/bin/env bash
# A metro operator's first file: a proposed map, a preview, the import, the way back from a record to
# its row, the same file again, a run that was killed, a corrected file, and a card that has an
# account. Then a charging company's first file, with a ready map.
#
#     tests/end_to_end/importing.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
port=$(free_ports)
start_demo demo "$port"
keys=$work/demo/keys
export TANJI_NODE=http://127.0.0.1:$port TANJI_KEY=$keys/metro.key
export TANJI_ACCOUNT_SALT=$keys/account-salt.hex
export TANJI_EVENT_KEY="$keys/event-$(date -d yesterday +%Y).hex"

# Twelve rides of yesterday, as a Chinese Excel saves them, and a line of sums.
day=$(date -d yesterday +%Y/%-m/%-d)
{
    echo '流水号,卡号,日期,进站时间,出站时间,里程（公里）'
    for i in $(seq 10 21); do
        echo "0088$i,88001122$((i % 3)),$day,$i:05:00,$i:35:10,$i.5"
    done
    echo '合计,,,,,192'
} | iconv -t GB18030 >june.csv

said 0 import --make-map june.csv --methodology metro-shenzhen@1
grep -v '^june.csv:' said | sed 's/^operator = ""/operator = "SZMC"/' >gates.toml
has '^start = \["日期", "进站时间"\]'

said 0 import june.csv --map gates.toml --dry-run
has 'GB18030, separated by commas, without the sums in line 14$'
has '^records +12$'
iconv -f GB18030 -t UTF-8 june.csv | sed '$d; 1s/$/,出行方式/; 2s/$/,出租车/; 3,$s/$/,地铁/' >modes.csv
said 0 import modes.csv --map gates.toml --dry-run
has 'column 7 names modes of travel .出租车 / 地铁.'
said 0 import --make-map modes.csv --methodology metro-shenzhen@1
has '^"出行方式" = .*出租车'
iconv -f GB18030 -t UTF-8 june.csv | sed '3s/11.5$/1.5/' >wrong.csv
said 8 import wrong.csv --map gates.toml --dry-run
has 'rejected: malformed +wrong.csv, line 14: the row has no 卡号'

said 2 import june.csv --map gates.toml
has 'add --yes'
said 1 import june.csv --map gates.toml --yes
has 'no account .*--open-accounts'
accounts=(--open-accounts --operator-key "$keys/wallet.key")
said 0 import june.csv --map gates.toml --yes "${accounts[@]}"
has '^counted +12$'

# The way back.
batch=$(sed -n 2p june.csv.tanji/rows.csv | cut -d, -f2)
said 0 show record "$batch/3" --token-file "$keys/metro.token"
has 'from .*june.csv, line 5$'

# The same file again. Nothing is counted twice.
said 8 import june.csv --map gates.toml --yes
has '^12 +sent before'
has '^expected +0 g$'
lacks '^batch '

# A run that was killed before it knew the node's answer sends the same bytes again.
rm june.csv.tanji/{batch-*.outcome.json,rows.csv}
find ~ -path '*/sent/*' -name "*-$batch" -delete
said 0 import june.csv --map gates.toml --yes
has "batch $batch in leaf"
[ "$(wc -l <june.csv.tanji/rows.csv)" = 13 ]

# A corrected file: one ride is longer, one is gone, one is new.
sed 's/^008812\(.*\),[^,]*$/008812\1,2.5/; /^008815/d; $d' june.csv >june-2.csv
echo "008899,880011220,$day,23:05:00,23:25:00,7" >>june-2.csv
said 1 import june-2.csv --corrects june.csv --map gates.toml --yes
has 'once it is issued'
said 0 attest "$batch" --accept --method all --key "$keys/verico.key" --token-file "$keys/verico.token" --yes
said 0 import june-2.csv --corrects june.csv --map gates.toml --yes
has '10 records are the same, 1 changed, 1 are new, 1 are gone'
has '^counted +2$' && has '^of these replacements +1$'
said 0 import june-2.csv --corrects june-2.csv --map gates.toml --yes
has '12 records are the same, 0 changed, 0 are new, 0 are gone'

# What the card's holder has is on the account that the operator finds for it.
said 0 account of 880011220
grep -q "$(cat said)" june.csv.tanji/rows.csv

# The holder of an account gets another card. Its rides go to the same account.
account=$(cat said)
printf 'card,account\n990000001,%s\n' "$account" >cards.csv
printf '流水号,卡号,日期,进站时间,出站时间,里程（公里）\n7001,990000001,%s,06:05:00,06:35:00,5\n' \
    "$day" >new-card.csv
said 0 import new-card.csv --map gates.toml --cards cards.csv --yes
has '^counted +1$'
grep -q "$account" new-card.csv.tanji/rows.csv
said 0 account of 990000001 --cards cards.csv
[ "$(cat said)" = "$account" ]

# A ride that ends in three days is rejected before anything is sent, and the other one counts.
{
    echo '流水号,卡号,日期,进站时间,出站时间,里程（公里）'
    echo "7002,880011220,$day,07:05:00,07:35:00,5"
    echo "7003,880011220,$(date -d "3 days" +%Y/%-m/%-d),06:05:00,06:35:00,5"
} >early.csv
said 8 import early.csv --map gates.toml --yes
has 'rejected: in_future +early.csv, line 3: it has not ended yet'
has '^counted +1$'

# `tanji import csv` gave a ride the tag of its operator and of `columns.order`, which for this map is the tag that the
# ledger has. The map gives no second one, even on a machine that knows nothing of the first import.
mkdir elsewhere
for i in 1 2 3; do echo "$(date -d yesterday +%F),700$i,880011220,0$i:05:00,0$i:35:00,5000"; done >rows
cat >elsewhere/order.toml <<'END'
operator = "BUS"
zone = "Asia/Shanghai"
columns = { account = "card", order = ["day", "txn"], start = ["day", "in"], end = ["day", "out"] }
inputs.distance_m.column = "m"
END
sed 's/order = [^]]*]/number = "txn"/; $a inputs.distance_m.unit = "m"' elsewhere/order.toml >number.toml
{ echo day,txn,card,in,out,m; head -n 2 rows; } >two.csv
{ echo day,txn,card,in,out,m; cat rows; } >elsewhere/three.csv
said 0 import two.csv --map number.toml --methodology metro-shenzhen@1 --yes
again=(elsewhere/three.csv --map elsewhere/order.toml --methodology metro-shenzhen@1 --yes)
said 2 import csv "${again[@]}"
has '^tanji: there is no file csv$'
XDG_STATE_HOME=$work/elsewhere/state said 0 import "${again[@]}"
has '^conflict +2$' && has '^counted +1$'

# Options that override the map would give sent rides other tags. They are refused also where the earlier import cannot
# be compared by its people and times: on another machine, with other accounts, and in another zone.
mkdir far && cp two.csv far
sent=(far/two.csv --map number.toml --methodology metro-shenzhen@1 --yes)
printf 'card,account\n880011220,%s\n' "$(tanji account of 880011221)" >moved.csv
XDG_STATE_HOME=$work/elsewhere/empty said 2 import "${sent[@]}" --operator TRAM
has '^tanji: map_overridden: batch .* use --operator BUS'
said 2 import "${sent[@]}" --operator TRAM --cards moved.csv
has '^tanji: map_overridden: '
said 2 import "${sent[@]}" --zone Asia/Kolkata
has '^tanji: map_overridden: .* omit --zone'
said 0 import "${sent[@]}" --zone Asia/Kolkata --count-anyway --dry-run

# Nobody can report what is too old.
sed "s/^20[0-9-]*,/$(date -d '70 days ago' +%F),/" two.csv >old.csv
said 8 import old.csv --map number.toml --methodology metro-shenzhen@1 --yes
grep -q 'old.csv,2,period_too_old' old.csv.tanji/rejects.csv

# A charging company reports its sessions in the form of OCPI. They count once.
governors=(--key "$keys/metro.key")
for member in ev wallet registry shop; do governors+=(--also-key "$keys/$member.key"); done
said 0 publish factors "$packs/factors-gb.json" "${governors[@]}" --yes
said 0 publish factors "$packs/factors-gb-2.json" "${governors[@]}" --yes
said 0 publish methodology "$packs/ev-session-gb.json" --scheme sz-ph "${governors[@]}" --yes
python3 - "$(date -d yesterday +%F)" >sessions.json <<'END'
import json
import sys

json.dump([{
    "country_code": "GB", "party_id": "TAN", "session_id": f"S-{hour}",
    "cdr_token": {"contract_id": f"GB-TAN-C{hour % 3}"}, "total_energy": 20.5,
    "start_date_time": f"{sys.argv[1]}T{hour:02}:00:00Z",
    "end_date_time": f"{sys.argv[1]}T{hour:02}:40:00Z",
} for hour in range(1, 9)], sys.stdout)
END
charging=(sessions.json --key "$keys/ev.key")
said 0 import "${charging[@]}" --yes "${accounts[@]}"
has '^map ocpi-cdrs, methodology ev-session-gb@1, region GB$'
has '^counted +8$'
said 8 import "${charging[@]}" --yes
has '^8 +sent before'

# A second company has only its file. Without a node, it sees what the file would give.
unset TANJI_ACCOUNT_SALT TANJI_EVENT_KEY TANJI_KEY
said 0 import june.csv --map gates.toml --dry-run --lang zh \
    --node "http://127.0.0.1:$(free_ports)"
has '^预计减排 +[1-9]'

echo "importing: ok"
