#!/usr/bin/env bash
# Two copies of a ledger get the same public history, but other people, shops and amounts stand behind it.
# Callers without the right must get the same answers from both, on every route and for every command of the
# contract.
#
#     tests/end_to_end/strangers.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
exec python3 "$(dirname "$0")/strangers.py" "${1:?usage: strangers.sh FOLDER_OF_THE_PROGRAMS}"
