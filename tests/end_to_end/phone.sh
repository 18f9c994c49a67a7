#!/bin/sh
# A phone opens the demo over HTTPS: the guide, the certificate, a wallet, and a till with a camera.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/phone.mjs" "$build" "$folder"
