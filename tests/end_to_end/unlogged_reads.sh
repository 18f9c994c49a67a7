#!/usr/bin/env bash
# A node that cannot write its access log answers no private read, and goes on with everything else.
#
#     tests/end_to_end/unlogged_reads.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
tanjid init --member metro --data-dir data --out etc --listen "127.0.0.1:$port" \
    --peers "127.0.0.1:$((port + 1))" --admin "127.0.0.1:$((port + 2))" >init.log
token=$(tanjid token add --member metro --data-dir data 2>/dev/null)

# answers STATUS PATH
answers() {
    local status
    status=$(curl -s -o said -w '%{http_code}' -H "Authorization: Bearer $token" "$TANJI_NODE$2")
    [ "$status" = "$1" ] || fail "$2 is answered with $status, not $1"
}

ln -s /dev/full data/access.log
start_one_node -c etc/node.toml --set drain.delay_s=0
answers 503 /v1/accounts/metro
has '"storage_full"'
lacks 'credits|data/access'
answers 200 /v1/ledger
said 0 open --key etc/metro.key
await grep 'access_log.not_written.*No space left' node.log
stop node

rm data/access.log
start_one_node -c etc/node.toml --set drain.delay_s=0
answers 200 /v1/accounts/metro
has credits
grep -q getAccount data/access.log || fail "the read has no line"
echo "unlogged_reads: ok"
