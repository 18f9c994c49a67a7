#!/bin/sh
# A shop owner in Chromium, without a command line: an offer, a till and its end, and a month that is closed and
# paid. The clock of the node is moved to the next month.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
contract=$(cd "$here/../../api/pages" && pwd)
"$here/../needs" "$build/tanjid" node20 chromium cc "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
cc -shared -fPIC -o "$folder/clock.so" "$here/chaos_clock.c" -ldl
node "$contract/test/weeks.mjs" "$folder"
node "$contract/test/owner.mjs" "$build" "$folder" "$folder/clock.so"
