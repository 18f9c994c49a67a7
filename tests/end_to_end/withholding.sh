#!/usr/bin/env bash
# A registrar withholds a phone number from every field that can have it. No route, stream, mirror or replica then
# shows it, the audit passes, and a node that masks on its own is caught. horizon_orders.py has the archive, a join
# by snapshot and a successor ledger.
#
#     withholding.sh FOLDER_OF_THE_PROGRAMS
set -eu
# shellcheck source=tests/end_to_end/helpers
. "$(dirname "$0")/helpers"
begin_story "$@"
"$root/tests/needs" openssl postgresql "$root/tests/contract"
chmod 711 . # for PostgreSQL
node "$root/tests/contract/withholding.mjs" "$programs"
