#!/usr/bin/env bash
# No words of a person reach the public log: not in a refused command, not in a
# group, and not through a follower that lacks the setting. Neither do those of a revoked key or a suspended member.
# Also the checks of api.footer. tests/gateway/filing.test.mjs has the pages and the wallet.
#
#     public_text.sh FOLDER_OF_THE_PROGRAMS
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" node
node "$here/../contract/public_text.mjs" "$programs" "$work"
