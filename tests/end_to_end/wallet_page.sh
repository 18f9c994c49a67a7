#!/bin/sh
# The wallet page in Chromium before a demo: a holder opens an account with its key, buys a coffee, the
# shop confirms the code, and the page shows it. Then a retirement with its certificate, and a second phone.
# Before another demo, a holder erases what it did.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
mkdir "$folder/erase"
node "$contract/test/erase.mjs" "$build" "$folder/erase"
node "$contract/test/wallet.mjs" "$build" "$folder"
