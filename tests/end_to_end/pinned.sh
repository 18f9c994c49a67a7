#!/usr/bin/env bash
# The help, the output and the exit statuses of both programs equal those in tests/pinned/.
#
#     tests/end_to_end/pinned.sh FOLDER_OF_THE_PROGRAMS [help|commands|imports ...]
#     tests/end_to_end/pinned.sh FOLDER_OF_THE_PROGRAMS --record      after an intended change
set -euo pipefail
exec python3 "$(dirname "$0")/pinned.py" "$@"
