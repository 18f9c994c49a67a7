#!/bin/sh
# Four nodes purge by the cycle while people erase on each of twelve days. Two are restarted during a snapshot. A
# majority still shares one, and most days have none. No erasure is late: the person's ride is then in no node's files
# or backup. A new node is sent hardly more than the stored snapshot.
#
#     purge_cycle.sh PROGRAMS
set -eu
exec python3 "$(dirname "$0")/purge_cycle.py" "$@"
