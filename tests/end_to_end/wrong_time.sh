#!/usr/bin/env bash
# All machines of an alliance trust one time server, and it is wrong. The nodes go on, say so, and
# certify again as soon as the clocks are right.
#
#     tests/end_to_end/wrong_time.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
exec python3 "$(dirname "$0")/wrong_time.py" "${1:?usage: wrong_time.sh FOLDER_OF_THE_PROGRAMS}"
