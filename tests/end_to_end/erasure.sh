#!/usr/bin/env bash
# A person has erased what it did. Two days later, nothing of it is on the disks of four nodes that keep all
# blocks, nor in a backup. Every proof stays valid, and its neighbours notice nothing. A new node begins with a
# backup from before the request, and so does a successor. Both remove the same.
#
#     tests/end_to_end/erasure.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
tests=${TANJI_TEST_PROGRAMS:-${1:?usage: erasure.sh FOLDER_OF_THE_PROGRAMS}/tests}
"$(dirname "$0")/../needs" "$tests/node_tests"
exec python3 "$(dirname "$0")/erasure.py" "$1" "$tests/node_tests"
