#!/bin/sh
# Five gateways on SQLite around a real ledger, with the SDK, a real OpenID provider, and stand-ins for WeChat and
# the chat robot. Runs tests/gateway/NAME.test.mjs, by default all, or one script NAME.mjs with its arguments.
#
#     gateway.sh FOLDER_OF_THE_PROGRAMS [NAME…]
#
# TANJI_GATEWAY names another tanji-gateway, TANJI_ONLY is a pattern for the names of tests, and TANJI_KEEP=1 keeps
# logs and databases. Tests skip fsync unless TANJI_FSYNC=1. A sanitizer's report, also of a leak, fails the run.
set -eu
tests=$(cd "$(dirname "$0")/.." && pwd)
TANJI_PROGRAMS=$(cd "${1:?usage: ${0##*/} FOLDER_OF_THE_PROGRAMS [NAME…]}" && pwd)
export TANJI_PROGRAMS
shift
"$tests/needs" node20 cc "$tests/../api/js" "$tests/../api/pages" "$tests/contract" "$tests/gateway"
if [ $# = 0 ]; then
    unset TANJI_SEEDS # tools/test sets it for the simulator
    apart='grants retention'
    if [ -z "${TANJI_POSTGRESQL:-}" ]; then
        apart="$apart daily_run documents filing generated_clients horizon points scenes wallet_app wallet_opening wallet_tasks"
    fi
    for name in $apart; do "$0" "$TANJI_PROGRAMS" "$name"; done
fi
exec node --test-reporter=spec ${TANJI_ONLY:+"--test-name-pattern=$TANJI_ONLY"} "$tests/gateway/run.mjs" "$@"
