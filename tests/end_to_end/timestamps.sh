#!/usr/bin/env bash
# A node gets a time stamp every second from two authorities. A third one is not trusted. All go
# away for a while and return. The stamps of the first are renewed, because its certificate ends
# soon. In the end openssl alone verifies everything that the node stored.
#
#     tests/end_to_end/timestamps.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
node=
authority=

mkdir tsa
open_authority() {
    python3 "$root/tests/end_to_end/authority.py" tsa "$@" 2>>authority.log &
    authority=$! pid_of[authority]=$!
}
open_authority
await test -s tsa/port
port=$(cat tsa/port)
desk=http://metro:pass%40word@127.0.0.1:$port

tanjid init --member metro --data-dir data --out out --listen 127.0.0.1:0 --admin "127.0.0.1:$(free_ports 1)" >/dev/null
settings=(-c out/node.toml --set timestamps.every_s=1 --set timestamps.ca_file="$work/tsa/roots.pem"
    --set timestamps.urls="[\"$desk/short\", \"$desk/long\", \"$desk/stranger\"]")
tanjid config show "${settings[@]}" >settings.log
for wrong in "$desk" "[\"${desk/\%40/@}\"]"; do
    ! TANJI_TIMESTAMPS_URLS=$wrong tanjid config check "${settings[@]}" 2>>settings.log || fail "$wrong is accepted"
done
grep -q percent-encode settings.log || fail "nothing says how to write an @"
tanjid start "${settings[@]}" >node.log 2>&1 &
node=$! pid_of[node]=$!
await grep -q node.started node.log
api=http://127.0.0.1:$(sed -n 's/.*"node.started".*"port":\([0-9]*\).*/\1/p' node.log)

# grow: one more leaf.
grown=0
grow() {
    grown=$((grown + 1))
    jq --arg ref "stamps@$grown" '.set = $ref' "$root/packs/factors.json" >factors.json
    tanji publish factors factors.json --node "$api" --key out/metro.key --until certified --yes \
        >/dev/null
}
size() { curl -sf "$api/v1/ledger" | jq .certified_size; }
# stamps DESK: the files with its stamps, the largest tree last.
stamps() {
    local file
    for file in data/anchors/*.json; do
        if jq -e --arg source "127.0.0.1:$port/$1" '.source == $source' "$file" >/dev/null; then
            echo "$file"
        fi
    done
}
covers() { [ "$(jq .size "$(stamps "$1" | tail -n 1)")" = "$(size)" ]; }
says() { grep "\"$1\"" node.log | grep -- "$2"; }

for _ in 1 2 3; do
    grow
    await covers short
    await covers long
done
await says anchor.failed 'is not trusted: '
[ -z "$(stamps stranger)" ] || fail "stored a stamp by an authority that nobody trusts"

kill "$authority"
wait "$authority" 2>/dev/null || true
grow
await says anchor.failed 'Failed to connect to'
! grep -E 'pass(%40|@)word' node.log settings.log || fail "the password is shown"
await says anchor.late "$port/long"
open_authority "$port"
await covers short
await covers long

# With the certificate of `long`, the stamps of `short` last longer.
is_renewed() {
    tanji anchor save "$(stamps short | head -n 1)" --to renewed >/dev/null &&
        ls renewed/*.renewal-1.tsr
}
await is_renewed

# A mirror that took a stamp in an earlier week gets its renewal.
tanji mirror "$api" site >/dev/null
mirrored=$(ls site/log/anchors/*/"$(basename "$(stamps short | head -n 1)")")
python3 - "$mirrored" "$(ls renewed/*.tsr | grep -v renewal)" <<'END'
import base64, pathlib, re, sys
anchor, first = map(pathlib.Path, sys.argv[1:])
anchor.write_bytes(re.sub(rb'(?<="proof":")[^"]*', base64.b64encode(first.read_bytes()), anchor.read_bytes()))
END
tanji anchor save "$mirrored" --to mirrored >/dev/null
! ls mirrored/*.renewal-1.tsr 2>/dev/null || fail "the stamp still has its renewal"
echo 0 >site/log/anchors/week
tanji mirror "$api" site >/dev/null
tanji anchor save "$mirrored" --to mirrored >/dev/null
ls mirrored/*.renewal-1.tsr >/dev/null || fail "the mirror lacks the renewal"

kill "$node"
wait "$node" || fail "the node ended with $?"
node=
count=0
for file in data/anchors/*.json; do
    tanji anchor save "$file" --to saved >>commands
    count=$((count + 1))
done
[ "$count" -ge 8 ] || fail "only $count stamps"
cp tsa/roots.pem .
while read -r command; do
    eval "$command" >said 2>&1 || { cat said >&2; fail "$command"; }
done <commands

# openssl notices another note.
first=$(ls saved/*.note | head -n 1)
sed -i 's/^[0-9]*$/9/' "$first"
if openssl ts -verify -data "$first" -in "${first%.note}.tsr" -CAfile roots.pem >said 2>&1; then
    fail "a changed note was accepted"
fi
echo "timestamps: $count stamps ok"
