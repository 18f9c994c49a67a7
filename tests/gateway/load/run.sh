#!/bin/sh
# Four nodes and five gateways under load, with kills, pauses, cut links, full disks and wrong clocks. The ledger must
# end equal to independent books. It takes about 20 minutes, so only `tools/test --long load` runs it.
#
#     tests/gateway/load/run.sh FOLDER_OF_THE_PROGRAMS [--seconds N] [--only TEXT]
#
# Each fault lasts N seconds (default: 30), first alone, and then in rounds of three. TEXT selects faults by their names
# in faults.mjs, or is `rounds`. Full disks need the right to mount.
set -eu
programs=${1:?usage: ${0##*/} FOLDER_OF_THE_PROGRAMS [--seconds N] [--only TEXT]}
shift
set -- "$(dirname "$0")/../../end_to_end/gateway_postgresql.sh" "$programs" load/play.mjs "$@"
if unshare --mount true 2>/dev/null; then
    TANJI_MAY_MOUNT=1 exec unshare --mount "$@"
fi
exec "$@"
