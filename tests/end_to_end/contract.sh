#!/bin/sh
# api/openapi.json is clean for two linters, and its types in api/js are up to date and compile. A whole
# story through prism, and random requests against every route, find a node that does what it says.
set -eu
contract=$(cd "$(dirname "$0")/../contract" && pwd)
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
"$(dirname "$0")/../needs" "$build/tanjid" "$contract"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT INT TERM
mkdir "$folder/story" "$folder/properties"

cd "$contract"
node undeclared.test.mjs
node lint.mjs
node_modules/.bin/spectral lint --quiet -r spectral.yaml --fail-severity=warn ../../api/openapi.json \
    ../../tools/gateway/openapi.json
echo "spectral: 0 errors, 0 warnings"
sh types.sh "$folder"
node story.mjs "$build" "$folder/story"
node properties.mjs "$build" "$folder/properties"
