#!/bin/sh
# Restores, failovers and successor ledgers in a city from `tanji found`. Runs tests/gateway/recovery/NAME.test.mjs,
# by default all, or one script NAME.mjs with its arguments. The variables of gateway.sh apply.
#
#     gateway_recovery.sh [--postgresql] FOLDER_OF_THE_PROGRAMS [NAME…]
#
# With --postgresql, each gateway has two instances.
set -eu
tests=$(cd "$(dirname "$0")/.." && pwd)
if [ "${1:-}" = --postgresql ]; then
    "$tests/needs" postgresql
    server=$(find /usr/lib/postgresql -name initdb | sort -V | tail -n 1)
    export TANJI_POSTGRESQL="${server%/*}"
    shift
fi
TANJI_PROGRAMS=$(cd "${1:?usage: ${0##*/} [--postgresql] FOLDER_OF_THE_PROGRAMS [NAME…]}" && pwd)
export TANJI_PROGRAMS
shift
"$tests/needs" node20 cc "$tests/../api/js" "$tests/contract" "$tests/gateway"

run_on_one_city() {
    node --test-reporter=spec ${TANJI_ONLY:+"--test-name-pattern=$TANJI_ONLY"} "$tests/gateway/recovery/run.mjs" "$@"
}

if [ $# != 0 ]; then
    run_on_one_city "$@"
    exit
fi
status=0
for file in "$tests"/gateway/recovery/*.test.mjs; do
    run_on_one_city "$(basename "$file" .test.mjs)" || status=1
done
exit "$status"
