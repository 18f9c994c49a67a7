#!/usr/bin/env bash
# Every subcommand of `tanji` that writes to the ledger takes effect once, if its answer is lost and it is run again.
#
#     tests/end_to_end/repeats.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
exec python3 "$(dirname "$0")/repeats.py" "$@"
