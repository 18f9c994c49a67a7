#!/bin/sh
# The operator's page in Chromium, before four nodes: all is well; a node dies and the page names it;
# leadership moves by a button; a proposal waits for a vote; the disk is full; the majority is lost; the node
# itself stops. A page from elsewhere can do nothing.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
port=$(python3 "$(dirname "$0")/ports.py" 40)
HOME=$folder node "$contract/test/operator.mjs" "$build" "$folder" "$port"
