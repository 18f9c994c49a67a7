#!/usr/bin/env bash
# Both ways of founding work as their pages say, and `tanji found` refuses and repeats safely:
# tests/end_to_end/founding.sh BUILD_DIR
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
"$here/replay" "${1:?usage: founding.sh BUILD_DIR}" docs/founding.md
"$here/replay" "$1" docs/founding-by-hand.md
python3 "$here/invitations.py" "$1"
python3 "$here/priced_plans.py" "$1"
