#!/bin/sh
# A certificate is printed from the page of a node, and Chromium without any network verifies its QR code
# from a photo, from a camera and as text. `tanji verify` does the same.
set -eu
contract=$(cd "$(dirname "$0")/../../api/pages" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" node20 chromium "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
node "$contract/test/certificate.mjs" "$build" "$folder"
