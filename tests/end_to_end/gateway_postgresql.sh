#!/bin/sh
# The tests of gateway.sh on a real PostgreSQL in a temporary folder. Each gateway has two instances, and
# requests alternate between them.
#
#     gateway_postgresql.sh FOLDER_OF_THE_PROGRAMS [NAME…]
#
# TANJI_FSYNC=1 makes PostgreSQL durable, for measurements. Skipped, with status 77, without Debian's postgresql.
set -eu
server=$(find /usr/lib/postgresql -name initdb 2>/dev/null | sort -V | tail -n 1)
if [ -z "$server" ]; then
    echo "gateway_postgresql: no PostgreSQL server here (Debian: postgresql), skipped"
    exit 77
fi
export TANJI_POSTGRESQL="${server%/*}"
exec "$(dirname "$0")/gateway.sh" "$@"
