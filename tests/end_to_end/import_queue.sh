#!/usr/bin/env bash
# A recorded ledger of rules 3 has a corrected ride that waits in the importer's queue. An import is refused until the
# governors have voted, and leaves no trace. Then the ride goes with the next file.
#
#     tests/end_to_end/import_queue.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"

set_clock '2026-12-27 10:00 +0800'
tar -xJf "$root/tests/released/97ec1ead/city.tar.xz"
sed -i "s|\"/.*/city/|\"$work/city/|" city/metro/node.toml
# The queue has the absolute paths of its files. Relative ones of the same length take their place.
queue=$(find city/waiting -name records)
LC_ALL=C sed -i 's|/tmp/tanji-release-[a-z0-9_]\{8\}/|././././././././././././././|g' "$queue"
start_one_node -c city/metro/node.toml --set drain.delay_s=0 --set "api.listen=127.0.0.1:$port" \
    --set "peers.listen=127.0.0.1:$((port + 1))" --set "admin.listen=127.0.0.1:$((port + 2))"
export TANJI_KEY=$work/city/keys/metro.key TANJI_WAITING_FOLDER=$work/city/waiting
(umask 077 && printf '5a%.0s' {1..32} >salt.hex)
printf 'operator,rider,ride,start,end,km\nBikes,new,1226-0,2026-12-26 08:00,2026-12-26 08:20,5\n' >next.csv
import() {
    said "$1" import next.csv --region 440300 --programme green-points --account-salt salt.hex \
        --event-key city/event-2026.hex --open-accounts --operator-key city/keys/wallet.key --yes "${@:2}"
}
batches() { curl -sf "$TANJI_NODE/v1/activities" | jq -c '[.data[].id]'; }
files() { find city/waiting "${XDG_STATE_HOME:-.local/state}" next.csv* -type f -exec sha256sum {} + 2>/dev/null | sort; }

sent=$(batches) written=$(files || true)
for option in --yes --dry-run; do
    import 2 $option
    has 'an import needs newer rules: this ledger has rules 3.*tanji rules activate latest'
done
[ "$(batches)" = "$sent" ] || fail "a batch was sent"
[ "$(files || true)" = "$written" ] || fail "a refused import has written files"
said 0 import --waiting
has '^bike-demo@1 +440300 +2026-12-23 +1 .* green-points$'

# The rider can have the waiting ride removed.
cp -a city forgotten
rider=$(tanji account of 0 --account-salt salt.hex)
(cd forgotten && said 0 account forget "$rider" --waiting-folder waiting --yes && has ' 1 waiting records, ')
said 0 import --waiting --waiting-folder forgotten/waiting
has 'no records are waiting'

governors=()
for member in shop wallet certco registry; do governors+=(--also-key "city/keys/$member.key"); done
while said 0 rules activate latest "${governors[@]}" --yes && grep -q 'come first' said; do :; done
has '^rules [0-9]+ are in force'
import 0
has '^waited before +1$' && has '^counted +2$'
said 0 import --waiting
has 'no records are waiting'
grep -q "^2,.*,$rider,.*,19000," city/today.csv.tanji/rows.csv || fail "the list of its file lacks the corrected ride"

echo "import_queue: ok"
