#!/bin/sh
# Three nodes with a large state skip the same snapshots. They prune, are backed up, and take in a
# new node, also while the leader has a snapshot that the others skipped. They erase a person, also
# from a compressed access log.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
python3 "$here/large_state.py" "$1"
echo "large_state: ok"
