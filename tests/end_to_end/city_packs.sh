#!/usr/bin/env bash
# Consortia in Wuhan and Shanghai are founded from plans, and one person earns through their gateways:
# tests/end_to_end/city_packs.sh BUILD_DIR
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
python3 "$here/city_packs.py" "$programs"
