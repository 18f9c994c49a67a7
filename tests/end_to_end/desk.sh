#!/bin/sh
# The merchant's desk in Chromium: two tills scan one code, a page is loaded again in the middle of a sale,
# and points are given back. Nothing is sold twice.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/trusted.mjs" "$folder"
node "$contract/test/desk.mjs" "$build" "$folder"
