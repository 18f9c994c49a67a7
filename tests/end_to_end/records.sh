#!/usr/bin/env bash
# Under rules 2, a longer correction period also covers old batches, whose records all four nodes have deleted. It is
# refused until one node has them again, and then the others get them from that one. So does a new node whose snapshot
# is older than that decision.
#
#     tests/end_to_end/records.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
port=$(free_ports 50)

members=(metro wallet registry certco)
port_of() {
    for i in "${!members[@]}"; do
        if [ "${members[i]}" = "$1" ]; then echo $((port + 10 * i)); fi
    done
}
node_of() { echo "http://127.0.0.1:$(port_of "$1")"; }
admin_of() { echo "http://127.0.0.1:$(($(port_of "$1") + 2))"; }
start() {
    tanjid start -c "city/$1/node.toml" --set storage.log_keep_blocks=1 --set drain.delay_s=0 >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}
is_ready() { tanjid status --ready --admin "$(admin_of "$1")" >/dev/null; }
missing() { curl -sf "$(admin_of "$1")/metrics" | awk '$1 == "tanji_records_missing" {print $2}'; }
has_all() { [ "$(missing "$1")" = 0 ]; }
# Commands, until the block that had the batch is deleted at all nodes.
prune() {
    for member in "${members[@]}"; do
        until grep log.pruned "$work/$member.log" >/dev/null; do tanji open --key city/wallet/wallet.key >/dev/null; done
    done
}
snapshots() { grep -c snapshot.written "$work/metro.log"; }

tanjid cluster new --members metro,wallet,registry,certco --origin log.example/records --out city --loopback \
    --port "$port" --rules 2 --scheme city-ph --snapshot-every 20 --role registry:registrar \
    --role metro:provider:metro-shenzhen:operator --role certco:verifier:metro-shenzhen >/dev/null
for member in "${members[@]}"; do start "$member"; done
for member in "${members[@]}"; do await is_ready "$member"; done
export TANJI_NODE
TANJI_NODE=$(node_of metro)
governors=(--key city/metro/metro.key --also-key city/wallet/wallet.key --also-key city/registry/registry.key)

# A batch is issued and can be corrected no more.
tanji publish factors "$packs/factors.json" "${governors[@]}"
tanji publish methodology "$packs/metro-shenzhen.json" --scheme city-ph "${governors[@]}"
tanji scheme publish city-ph --set correction_days=0 "${governors[@]}"
batch=$("$here/old_batches.py" city city-ph '' 1 "$(openssl rand -hex 16)")
(umask 077 && tanjid token add --member certco --scope read --data-dir city/metro/data >token)
tanji attest "$batch" --accept --key city/certco/certco.key --token-file token --yes >attest.log
prune

# Neither the governors nor their votes can make the period longer now.
longer=(tanji --timeout 3 scheme publish city-ph --set correction_days=365)
if "${longer[@]}" "${governors[@]}" 2>refused; then fail "the period is longer, and nobody has the records"; fi
grep "lacks the records of batch $batch, which metro has" refused || fail "it was refused for: $(cat refused)"
if "${longer[@]}" --key city/metro/metro.key --propose 2>refused; then fail "it was proposed"; fi
grep "lacks the records of batch $batch" refused || fail "the proposal was refused for: $(cat refused)"
tanji scheme publish city-ph --set obligation_days=80 "${governors[@]}"

# With the records at one node, it is possible there. The newest snapshot is from just before.
before=$(snapshots)
until [ "$(snapshots)" -gt "$before" ]; do tanji open --key city/wallet/wallet.key >/dev/null; done
stop certco
tanjid records put "$batch.container" --data-dir city/certco/data
start certco
await is_ready certco
TANJI_NODE=$(node_of certco) tanji scheme publish city-ph --set correction_days=365 "${governors[@]}"
for member in "${members[@]}"; do await has_all "$member"; done
# No block and no snapshot has them yet, but a backup does.
tanjid backup --data-dir city/wallet/data --to backup
tanjid backup check backup
TANJI_NODE=$(node_of wallet) tanji revoke "$batch" --reason wrong_method --key city/metro/metro.key --yes
tanji show batch "$batch" | grep -E '^state +revoked'

# The newest snapshot is from before the decision, and block 1 is nowhere. So the new node has to execute the
# decision and the revocation without the records, until another node gives them.
members+=(registry-5)
at=$(port_of registry-5)
tanjid init --genesis city/genesis.json --member registry --join 5 --data-dir city/registry-5/data --out city/registry-5 \
    --listen "127.0.0.1:$at" --admin "127.0.0.1:$((at + 2))" --address "127.0.0.1:$((at + 1))" \
    --peers "127.0.0.1:$((at + 1))" >/dev/null
sed -i 's/^#* *min_free_mb.*/min_free_mb = 64/' city/registry-5/node.toml
tanji membership decide --add city/registry-5/node-5.json --remove 3 --key city/metro/metro.key \
    --also-key city/wallet/wallet.key --also-key city/certco/certco.key
start registry-5
await is_ready registry-5
await grep records.found "$work/registry-5.log"
TANJI_NODE=$(node_of registry-5) tanji show batch "$batch" | grep -E '^state +revoked'
is_replaced() { tanji membership list --json | tail -n 1 | jq -e '.phase == "final" and [.voters[].node] == [1,2,4,5]'; }
await is_replaced
stop registry
members=(metro wallet certco registry-5)

tanji audit "$TANJI_NODE" --policy city/genesis.json
for member in "${members[@]}"; do
    stop "$member"
    tanjid fsck --data-dir "city/$member/data"
done
echo "records: ok"
