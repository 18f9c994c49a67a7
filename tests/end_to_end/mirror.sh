#!/usr/bin/env bash
# A ledger outlives its nodes. Its public log is mirrored to files and served by a plain web server.
# The mirror is brought up to date, the node is deleted, and the audit of the web server succeeds. A
# flipped byte is found.
#
#     tests/end_to_end/mirror.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
mkdir public

site=$work/public/ledger
size_of() { sed -n 2p "$1"; }

port=$(free_ports)
node=http://127.0.0.1:$port
tanjid cluster new --members metro --origin log.example/mirror --out one --loopback --port "$port" \
    >steps.log
tanjid start -c one/metro/node.toml >node.log 2>&1 &
pid_of[node]=$!
await curl -sf "$node/readyz"
tanji trust add one/genesis.json

publish() {
    jq --arg ref "mirror-factors@$1" '.set = $ref' "$root/packs/factors.json" >factors.json
    tanji publish factors factors.json --node "$node" --key one/metro/metro.key \
        --until certified --yes >published.log
}

publish 1
tanji mirror "$node" "$site"
before=$(size_of "$site/log/checkpoint")

(cd public && exec python3 -u -m http.server --bind 127.0.0.1 0) >web.log 2>&1 &
pid_of[web]=$!
await grep -q 'port [0-9]' web.log
web=http://127.0.0.1:$(sed -n 's/.* port \([0-9]*\) .*/\1/p' web.log | head -n 1)/ledger
tanji audit "$web"

publish 2
publish 3
tanji mirror "$node" "$site"
[ "$(size_of "$site/log/checkpoint")" -eq $((before + 2)) ] || fail "the mirror is still behind"

kill -9 "${pid_of[node]}"
wait "${pid_of[node]}" 2>/dev/null || true
unset "pid_of[node]"
rm -rf one/metro/data
tanji audit "$web" || fail "the mirror does not prove the ledger"
tanji audit "$site" || fail "neither do its files"
tanji mirror "$web" second || fail "a mirror cannot be mirrored"
cmp "$site/log/checkpoint" second/log/checkpoint

bundle=$(ls "$site"/log/tile/entries/000.p/* | tail -n 1)
python3 - "$bundle" <<'END'
import sys

with open(sys.argv[1], "r+b") as file:
    byte = file.seek(1000) and file.read(1)
    file.seek(1000)
    file.write(bytes([byte[0] ^ 1]))
END
if tanji audit "$web" >audited.log 2>&1; then fail "a flipped byte was not found"; fi
grep -q 'tile/entries' audited.log || fail "the audit does not name the file"
echo "mirror: ok"
