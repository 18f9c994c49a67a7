#!/usr/bin/env bash
# An auditor recomputes every record of a demo with the token of a verifier. Without a token, and with
# the token of a member that may not read the records, the audit says what it left out. A proxy then
# changes one byte of a record, of the results and of the grams of an account. Each is found.
#
#     tests/end_to_end/audit.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

# expect STATUS WORDS COMMAND…: the command ends with that status and says these words.
expect() {
    local status=$1 words=$2 ended=0
    shift 2
    "$@" >said.log 2>&1 || ended=$?
    if [ "$ended" != "$status" ]; then fail "ended with $ended, not $status: $*"; fi
    grep -e "$words" said.log >/dev/null || fail "did not say \"$words\": $*"
}

port=$(free_ports)
node=http://127.0.0.1:$port
start_demo demo "$port"
tanji trust add demo/genesis.json

# Without a token, no record counts as checked.
expect 0 'records were not recomputed, because only members may read them' tanji audit "$node"
if grep 'records/s' said.log; then fail "it counts records that it did not read"; fi

# With the token of a verifier, every record does.
expect 0 'records recomputed: their results, and the grams of each account' \
    tanji audit "$node" --token-file demo/keys/verico.token
if grep 'not recomputed' said.log; then fail "it left out records"; fi
tanji audit "$node" --token-file demo/keys/verico.token --json |
    jq -e '.records > 100 and .records == .records_recomputed and .records_per_second_and_core > 0'

# The members sign what was saved, and the log has the same sums.
await curl -fs "$node/log/savings" -o signed.json
expect 0 'the total savings that the members signed match' tanji audit "$node"
grep -q 'by month of activity and district match' said.log || fail "it left out version 2 of the sums"

# A member without that right gets the audit of the public log, and is told so.
tanjid token add --member shop --data-dir demo/node-1 >shop.token
chmod 600 shop.token
expect 0 'records were not recomputed, because this token may not read them' \
    tanji audit "$node" --token-file shop.token
echo nonsense >bad.token
chmod 600 bad.token
expect 1 'does not accept the token' tanji audit "$node" --token-file bad.token

# changed PATH WORDS: the audit of a node that changes a byte of these replies ends with 4.
changed() {
    rm -f proxy.log
    python3 -u "$here/changing_proxy.py" "$port" "$1" >proxy.log 2>&1 &
    pid_of[proxy]=$!
    await grep '^port ' proxy.log
    expect 4 "$2" tanji audit "http://127.0.0.1:$(sed -n 's/^port //p' proxy.log)" \
        --token-file demo/keys/verico.token
    cat said.log
}
changed /records 'activity.submit .*its records are not those that its provider signed'
changed /allocations 'activity.attest .*grams of batch [0-9a-f]* is not what the leaf has'
changed /records=410 'activity.submit .*its records are missing'
echo "audit: ok"
