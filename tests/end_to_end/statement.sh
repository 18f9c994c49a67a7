#!/usr/bin/env bash
# A verifier audits a founded city's year in the two following Aprils, and signs the statement.
#
#     tests/end_to_end/statement.sh FOLDER_OF_THE_PROGRAMS
#
# STATEMENTS names a folder for the pages.
set -euo pipefail
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/statement.py" "$@"
