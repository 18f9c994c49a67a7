#!/usr/bin/env bash
# Random imports, corrections, rejections, revocations and erasures across New Year cost no person their points.
#
#     tests/end_to_end/no_lost_points.sh FOLDER_OF_THE_PROGRAMS [--seeds 20 --steps 40]
set -euo pipefail
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/no_lost_points.py" "$@"
