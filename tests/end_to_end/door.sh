#!/bin/sh
# A library files what it emitted in Chromium, and a reader covers it. Without any network, the sheet for its door is
# verified from a photo of a print at 100 dpi.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/door.mjs" "$build" "$folder"
