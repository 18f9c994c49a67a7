#!/bin/sh
# A provider's gateway of an earlier release is upgraded: at once on SQLite, and instance by instance on PostgreSQL.
#
#     gateway_upgrade.sh FOLDER_OF_THE_PROGRAMS [RELEASED_DIR]
#
# RELEASED_DIR, or $TANJI_RELEASED, holds the programs of commit c9cea667 (0.3.0) or fdc3e049 (0.4.0).
# Skipped, with status 77, where there are none.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
released=${2:-${TANJI_RELEASED:-}}
if [ ! -x "$released/tanji-gateway" ]; then
    echo "skipped: no gateway of an older release (build one, and set TANJI_RELEASED to its folder)" >&2
    exit 77
fi
TANJI_RELEASED=$(cd "$released" && pwd)
case $("$released/tanji-gateway" --version) in
    "tanji-gateway 0.3."*) TANJI_RULES=4 ;;
    *) TANJI_RULES=5 ;;
esac
export TANJI_RELEASED TANJI_RULES
"$here/gateway.sh" "$1" upgrade
exec "$here/gateway_postgresql.sh" "$1" upgrade
