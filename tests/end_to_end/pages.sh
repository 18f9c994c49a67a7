#!/usr/bin/env bash
# Runs api/pages/test/NAME.mjs, which starts a demo and uses its pages in Chromium. tests/stories.cmake lists the names.
#
#     pages.sh FOLDER_OF_THE_PROGRAMS NAME [ARGUMENT…]
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" chromium "$root/api/pages"
node "$root/api/pages/test/${2:?usage: pages.sh FOLDER_OF_THE_PROGRAMS NAME}.mjs" "$programs" "$work" "${@:3}"
