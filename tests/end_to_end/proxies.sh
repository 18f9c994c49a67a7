#!/bin/sh
# A node behind the nginx and the HAProxy of Debian, with the settings that Debian gives them: reads,
# writes, an upload, an event stream, a long poll, health checks, and callers told apart.
#
#     tests/end_to_end/proxies.sh FOLDER_OF_THE_PROGRAMS
set -eu
here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:/usr/sbin
"$here/../needs" nginx haproxy
python3 "$here/proxies.py" "$1"
echo "proxies: ok"
