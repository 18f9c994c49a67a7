#!/usr/bin/env bash
# The generated reference pages are current: tests/end_to_end/reference.sh BUILD_DIR
"$(dirname "$0")/../needs" "${1:?usage: reference.sh BUILD_DIR}/tanjid" || exit
unset "${!TANJI_RATE_@}" # the page has the defaults
exec "$(dirname "${BASH_SOURCE[0]}")/../../tools/reference" --check "$1"
