#!/usr/bin/env bash
# Four nodes under rules 4 with k = 20: small batches and corrections earn at once, and publish no figure of few people.
#
#     tests/end_to_end/rules_4.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/rules_4.py" "$@"
