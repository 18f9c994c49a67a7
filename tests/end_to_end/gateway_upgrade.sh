#!/bin/sh
# A provider's gateway of the last release is upgraded: at once on SQLite, and instance by instance on PostgreSQL.
#
#     gateway_upgrade.sh FOLDER_OF_THE_PROGRAMS [RELEASED_DIR]
#
# RELEASED_DIR, or $TANJI_RELEASED, holds that release's programs. Skipped, with status 77, where there are none.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
released=${2:-${TANJI_RELEASED:-}}
if [ ! -x "$released/tanji-gateway" ]; then
    echo "skipped: no gateway of an older release (build one, and set TANJI_RELEASED to its folder)" >&2
    exit 77
fi
TANJI_RELEASED=$(cd "$released" && pwd)
export TANJI_RELEASED
export TANJI_FOUNDING_RULES=6  # the newest that the release knows
"$here/gateway.sh" "$1" upgrade
exec "$here/gateway_postgresql.sh" "$1" upgrade
