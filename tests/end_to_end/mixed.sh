#!/bin/sh
# Operators upgrade node by node: four nodes of a released version become nodes of this one under
# load, and in between, two and two, a leader of either kind dies. Nothing is lost.
# Two nodes are then rolled back to the release, and upgraded again.
#
#     mixed.sh BUILD_DIR [RELEASED_DIR]
#
# RELEASED_DIR, or $TANJI_RELEASED, holds the programs of the last release.
# Skipped, with status 77, where there are none.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
released=${2:-${TANJI_RELEASED:-}}
if [ ! -x "$released/tanjid" ] || [ ! -x "$released/tanji" ]; then
    echo "skipped: no programs of an older release (build one, and set TANJI_RELEASED to their folder)" >&2
    exit 77
fi
exec python3 "$here/mixed.py" "$1" "$released"
