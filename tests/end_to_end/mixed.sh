#!/bin/sh
# Operators upgrade node by node: four nodes of a released version become nodes of this one under
# load, and in between, two and two, a leader of either kind dies. Nothing is lost. Only then do
# the nodes let the governors choose rules that the release does not know. If it knows just rules 3, two
# nodes are then rolled back to it, which blocks rules 4 again. In the end all nodes are upgraded,
# and the ledger has rules 5. Release 0.4.0 has them from the start, and two nodes are rolled back to it too.
#
#     mixed.sh BUILD_DIR [RELEASED_DIR]
#
# RELEASED_DIR, or $TANJI_RELEASED, holds the programs of commit 274a3bb, e597424, 97ec1ead, c9cea667 or fdc3e049
# as its preset `release` builds them. Skipped, with status 77, where there are none.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
released=${2:-${TANJI_RELEASED:-}}
if [ ! -x "$released/tanjid" ] || [ ! -x "$released/tanji" ]; then
    echo "skipped: no programs of an older release (build one, and set TANJI_RELEASED to their folder)" >&2
    exit 77
fi
exec python3 "$here/mixed.py" "$1" "$released"
