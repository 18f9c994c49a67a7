#!/bin/sh
# Every page in Chromium, in both languages, light and dark, on a desk and on a phone, in front of a
# demo: axe finds nothing, no other host is asked, and a node that changes one byte gets no tick for it.
# Then the first visit on a slow phone, which may load only so much, the limits for custodians,
# and the published figures of rules 4.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/story.mjs" "$build" "$folder"
mkdir "$folder/slow"
node "$contract/test/slow_phone.mjs" "$build" "$folder/slow"
mkdir "$folder/limits"
node "$contract/test/custody_limits.mjs" "$build" "$folder/limits"
mkdir "$folder/figures"
node "$contract/test/figures.mjs" "$build" "$folder/figures"
mkdir "$folder/changes"
node "$contract/test/changes.mjs" "$build" "$folder/changes"
