#!/usr/bin/env bash
# Those who pay read exactly what independent books say, and nobody else reads it. Grants change no count, and a single
# one does not show in the rounded report. The same holds for what rules 4 stored.
#
#     tests/end_to_end/money.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/money.py" "${1:?usage: money.sh FOLDER_OF_THE_PROGRAMS}"
