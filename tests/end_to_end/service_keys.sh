#!/bin/sh
# Service keys, vouching, returned units, outside credits and renaming, with `tanji` and in Chromium, on one node
# under rules 4. The public audit then replays them. Skipped, with status 77, without Node.js 20 or chromium.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
contract=$(cd "$here/../../api/pages" && pwd)
build=$(cd "$1" && pwd)
if ! command -v chromium >/dev/null || ! node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)'; then
    echo "service_keys: no chromium or no Node.js 20 here, skipped"
    exit 77
fi
# shellcheck source=tests/contract/install.sh
. "$here/../contract/install.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/service_keys.mjs" "$build" "$folder"
