#!/bin/sh
# The verifier's desk in Chromium, before a demo of four nodes: a metro operator imports rides with evidence,
# and the verifier compares, signs, and saves the working papers. Wrong keys and changed files are named.
# Then records are taken back, and two people sign a verdict of rules 3, whose sample the verifier's key draws.
# In the last story, a verifier has lost that key.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/verifier.mjs" "$build" "$folder"
for story in taken_back drawn two_people lost_draw_key; do
    mkdir "$folder/$story"
    node "$contract/test/$story.mjs" "$build" "$folder/$story"
done
