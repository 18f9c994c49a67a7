#!/usr/bin/env bash
# Over random histories from rules 2 on, the report, the signed sums and the SQL replica agree with the
# published figures, and reveal no amount of fewer than k people.
#
#     tests/end_to_end/report.sh FOLDER_OF_THE_PROGRAMS [--seed 1 --seeds 20 --rounds 3]
set -euo pipefail
"$(dirname "$0")/../needs" postgresql
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/report.py" "$@"
