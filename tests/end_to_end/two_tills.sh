#!/bin/sh
# Two tills in two browsers sell one purchase while the leader of four nodes is killed. One hands over, and
# the ledger has one sale.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/killed_leader.mjs" "$build" "$folder"
