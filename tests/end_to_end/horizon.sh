#!/usr/bin/env bash
# Four nodes live three years with a history horizon of 90 days, and archive to a real S3 server on localhost.
#
#     tests/end_to_end/horizon.sh FOLDER_OF_THE_PROGRAMS
#
# The server is `rclone serve s3`, which Debian's rclone lacks. TANJI_S3_RCLONE names a newer one; otherwise
# micromamba installs it into build/rclone. The shipped units run with Debian's rclone if it is there.
set -euo pipefail
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
prefix=$(realpath -m "$here/../../build/rclone")
server=${TANJI_S3_RCLONE:-$prefix/bin/rclone}
if [ ! -x "$server" ] && command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$prefix" -c conda-forge rclone || true
fi
if [ ! -x "$server" ]; then
    echo "S3 is skipped, and a folder takes its place: micromamba is missing or could not install rclone"
    server=""
fi
if ! client=$(command -v rclone || command -v "$server"); then
    echo "skipped: rclone is not installed"
    exit 77
fi
exec python3 -B "$here/horizon.py" "$1" "$client" "$server"
