#!/bin/sh
# Refunds and vouchers with `tanji`, at the till in Chromium and in the wallet: each says what happened to the
# points, the voucher and the stock. A refund that is typed again after a lost answer pays once.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
contract=$(cd "$here/../../api/pages" && pwd)
build=$(cd "$1" && pwd)
"$here/../needs" node20 chromium cc "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
cc -shared -fPIC -O1 -o "$folder/clock.so" "$here/chaos_clock.c" -ldl
node "$contract/test/refunds.mjs" "$build" "$folder"
