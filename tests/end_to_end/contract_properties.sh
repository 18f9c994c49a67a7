#!/usr/bin/env bash
# Random requests against every route find a node that does what api/openapi.json says.
set -eu
# shellcheck source=tests/end_to_end/helpers
. "$(dirname "$0")/helpers"
begin_story "$@"
cd "$root/tests/contract"
"$here/../needs" "$PWD"
node properties.mjs "$programs" "$work"
