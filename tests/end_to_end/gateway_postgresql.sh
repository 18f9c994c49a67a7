#!/bin/sh
# Like gateway.sh, on a real PostgreSQL in a temporary folder. Each gateway has two instances, and requests alternate
# between them. TANJI_FSYNC=1 makes PostgreSQL durable, for measurements.
#
#     gateway_postgresql.sh FOLDER_OF_THE_PROGRAMS NAME…
set -eu
"$(dirname "$0")/../needs" postgresql
server=$(find /usr/lib/postgresql -name initdb | sort -V | tail -n 1)
TANJI_POSTGRESQL=${server%/*} exec "$(dirname "$0")/gateway.sh" "$@"
