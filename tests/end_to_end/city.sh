#!/bin/sh
# `tanjid demo --city`: in Chromium, a newcomer opens an account, links a card, rides, has a coffee sold at the till
# and gives 500 g. A second argument, such as 2027-01-02T09:00+08:00, sets the clocks.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/city.mjs" "$build" "$folder" "${2:-}"
