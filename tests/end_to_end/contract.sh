#!/usr/bin/env bash
# The specifications are clean for two linters, and their types in api/js are up to date and compile.
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
cd "$root/tests/contract"
"$here/../needs" "$PWD"
node undeclared.test.mjs
node lint.mjs
node_modules/.bin/spectral lint --quiet -r spectral.yaml --fail-severity=warn ../../api/openapi.json \
    ../../tools/gateway/openapi.json
echo "spectral: 0 errors, 0 warnings"
sh types.sh "$work"
