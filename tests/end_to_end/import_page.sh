#!/usr/bin/env bash
# The importer in a browser: `tanji import --page` before a demo node, with the files of a metro company.
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$root/api/pages
"$here/../needs" chromium "$contract"
port=$(free_ports)
start_demo demo "$port"
node "$contract/test/import.mjs" "$programs" "$work" "http://127.0.0.1:$port" ${2:+"$2"}
