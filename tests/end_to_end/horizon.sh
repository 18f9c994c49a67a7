#!/usr/bin/env bash
# Four nodes live three years with a history horizon of 90 days, and archive to a real S3 server on localhost.
#
#     tests/end_to_end/horizon.sh FOLDER_OF_THE_PROGRAMS
#
# The server is `rclone serve s3`, which Debian's rclone lacks. TANJI_S3_RCLONE names a newer one; otherwise
# micromamba installs it into build/rclone. Without either, a folder takes its place. The shipped units run with
# Debian's rclone if it is there.
set -euo pipefail
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
server=${TANJI_S3_RCLONE:-$(realpath -m "$here/../../build/rclone/bin/rclone")}
"$here/../needs" s3_server || { [ $? = 77 ] && server=""; } || exit 1
client=$(command -v rclone || echo "$server")
[ -n "$client" ] || "$here/../needs" rclone
exec python3 -B "$here/horizon.py" "$1" "$client" "$server"
