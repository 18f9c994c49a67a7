#!/bin/sh
# Restores, failovers and successor ledgers in a city from `tanji found`. Runs tests/gateway/recovery/NAME.test.mjs,
# by default all, or one script NAME.mjs with its arguments. The variables of gateway.sh apply.
#
#     gateway_recovery.sh [--postgresql] FOLDER_OF_THE_PROGRAMS [NAME…]
#
# With --postgresql, each gateway has two instances. `histories` plays TANJI_SEEDS histories from TANJI_SEED on,
# each in its own city.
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

failed=

run_histories() {
    first=${TANJI_SEED:-1}
    for seed in $(seq "$first" $((first + $1 - 1))); do
        TANJI_SEED=$seed run_on_one_city histories || failed="$failed histories(TANJI_SEED=$seed)"
    done
}

case $* in
    '')
        for name in $(basename -s .test.mjs "$tests"/gateway/recovery/*.test.mjs); do
            [ "$name" = histories ] || run_on_one_city "$name" || failed="$failed $name"
        done
        run_histories 2
        ;;
    histories) run_histories "${TANJI_SEEDS:-1}" ;;
    *) run_on_one_city "$@" ;;
esac
if [ -n "$failed" ]; then
    echo "FAILED:$failed" >&2
    exit 1
fi
