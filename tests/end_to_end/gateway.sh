#!/usr/bin/env bash
# Real gateways around a real ledger, with the SDK, a real OpenID provider, and stand-ins for WeChat and the chat
# robot. Each test file is a story with its own city.
#
#     gateway.sh FOLDER_OF_THE_PROGRAMS NAME…
#
# NAME is tests/gateway/NAME.test.mjs, such as `links` or `office/staff`, or all tests of a folder, such as `office/`.
# A first NAME that ends in .mjs is a script, and gets the other words.
#
# TANJI_GATEWAY names another tanji-gateway, and TANJI_ONLY is a pattern for the names of tests. Tests skip fsync unless
# TANJI_FSYNC=1. A sanitizer's report, also of a leak, fails the run.
set -eu
tests=$(cd "$(dirname "$0")/.." && pwd)
: "${2:?usage: ${0##*/} FOLDER_OF_THE_PROGRAMS NAME…}"
TANJI_PROGRAMS=$(cd "$1" && pwd)
export TANJI_PROGRAMS
shift
"$tests/needs" "$tests/../api/js" "$tests/../api/pages" "$tests/contract" "$tests/gateway"
run=("$tests/story" node --test-reporter=spec ${TANJI_ONLY:+"--test-name-pattern=$TANJI_ONLY"} "$tests/gateway/run.mjs")
[[ $1 != *.mjs ]] || exec "${run[@]}" "$@"

files=()
for name in "$@"; do
    case $name in
        */) files+=("$tests/gateway/$name"*.test.mjs) ;;
        *) files+=("$tests/gateway/$name.test.mjs") ;;
    esac
done
failed=()
for file in "${files[@]}"; do
    "${run[@]}" "$file" || failed+=("${file#"$tests"/}")
done
[ "${#failed[@]}" = 0 ] || { echo "FAILED: ${failed[*]}" >&2 && exit 1; }
