#!/usr/bin/env bash
# The importer in a browser: `tanji import --page` before a demo node, with the files of a metro company.
set -euo pipefail
programs=$(cd "${1:?usage: import_page.sh FOLDER_OF_THE_PROGRAMS}" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
contract=$(cd "$here/../../api/pages" && pwd)
"$here/../needs" node20 chromium "$contract"
folder=$(mktemp -d)
cd "$folder"
node=
stop() {
    [ -z "$node" ] || { kill "$node" && wait "$node" || true; } 2>/dev/null
    rm -rf "$folder"
}
trap stop EXIT
port=$(python3 "$here/ports.py")
"$programs/tanjid" demo --nodes 1 --keep demo --no-input --port "$port" >demo.log 2>&1 &
node=$!
for _ in $(seq 6000); do
    grep -q 'Audit ' demo.log && break
    kill -0 "$node" || { cat demo.log; exit 1; }
    sleep 0.1
done
node "$contract/test/import.mjs" "$programs" "$folder" "http://127.0.0.1:$port" ${2:+"$2"}
