#!/bin/sh
# Service keys, vouching, returned units, outside credits and renaming, with `tanji` and in Chromium, on one node
# under rules 4. The public audit then replays them.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
contract=$(cd "$here/../../api/pages" && pwd)
build=$(cd "$1" && pwd)
"$here/../needs" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/service_keys.mjs" "$build" "$folder"
