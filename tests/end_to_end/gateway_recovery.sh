#!/usr/bin/env bash
# Like gateway.sh, for the names in tests/gateway/recovery: restores, failovers and successor ledgers in a city from
# `tanji found`. `histories` plays TANJI_SEEDS histories from TANJI_SEED on, each in its own city.
#
#     gateway_recovery.sh [--postgresql] FOLDER_OF_THE_PROGRAMS [NAME…]
set -eu
gateway=$(dirname "$0")/gateway.sh
if [ "${1:-}" = --postgresql ]; then
    gateway=$(dirname "$0")/gateway_postgresql.sh
    shift
fi
programs=${1:?usage: ${0##*/} [--postgresql] FOLDER_OF_THE_PROGRAMS [NAME…]}
shift
case $* in
    '') exec "$gateway" "$programs" recovery/ ;;
    *.mjs*) exec "$gateway" "$programs" "recovery/$1" "${@:2}" ;;
    histories) ;;
    *) exec "$gateway" "$programs" "${@/#/recovery/}" ;;
esac
failed=
for seed in $(seq "${TANJI_SEED:-1}" $((${TANJI_SEED:-1} + ${TANJI_SEEDS:-1} - 1))); do
    TANJI_SEED=$seed "$gateway" "$programs" recovery/histories || failed="$failed $seed"
done
[ -z "$failed" ] || { echo "FAILED with TANJI_SEED:$failed" >&2 && exit 1; }
