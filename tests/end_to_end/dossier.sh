#!/usr/bin/env bash
# Everything that proves a batch, a ride, a retirement and a purchase is put into folders. Then the node is gone.
# In another home, with nothing but the folders, tanji, sha256sum, openssl and a browser check them. One changed
# byte is found.
#
#     tests/end_to_end/dossier.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
browser_status=0
"$here/../needs" chromium "$here/../../api/pages" || browser_status=$?
[ "$browser_status" = 0 ] || [ "$browser_status" = 77 ]
export HOME="$work/party"
node=
authority=

# expect STATUS WORDS COMMAND…: the command ends with that status and says these words.
expect() {
    local status=$1 words=$2 ended=0
    shift 2
    "$@" >said.log 2>&1 || ended=$?
    if [ "$ended" != "$status" ]; then fail "ended with $ended, not $status: $*"; fi
    grep -e "$words" said.log >/dev/null || fail "did not say \"$words\": $*"
}

mkdir -p tsa "$HOME/.config/tanji"
python3 "$here/authority.py" tsa 2>authority.log &
authority=$! pid_of[authority]=$!
port=$(free_ports)
export TANJI_NODE=http://127.0.0.1:$port

# The people and rides of a demo, whose node then gets time stamps.
tanjid demo --nodes 1 --keep demo --no-input --port "$port" >demo.log 2>&1 &
node=$! pid_of[node]=$!
until [ -s demo/demo.json ] && [ -s tsa/port ]; do
    kill -0 "$node" 2>/dev/null || fail "the demo ended"
    sleep 0.1
done
kill "$node"
wait "$node" || true
tanjid start -c demo/node-1/node.toml --set timestamps.every_s=1 --set timestamps.ca_file="$PWD/tsa/roots.pem" \
    --set timestamps.urls="[\"http://127.0.0.1:$(cat tsa/port)/long\"]" >node.log 2>&1 &
node=$! pid_of[node]=$!
await tanji status
fact() { jq -r "$1" demo/demo.json; }
account=$(fact '.accounts[0].account')
key=demo/keys/wallet-1.key

tanji retire --account "$account" --class "$(fact '.accounts[0].class')" --amount 180g --purpose voluntary \
    --person '王小明' --key "$key" --until certified --save receipt.json --yes >/dev/null
retirement=$(jq -r .leaf receipt.json | jq -r .id)
batch=$(tanji list batch --filter methodology=metro-shenzhen@1 --filter state=issued --limit 1 --json | jq -r .id)
tanji redeem shop.metro-card --account "$account" --key "$key" --until certified --save purchase.json --yes >/dev/null
purchase=$(jq -r .leaf purchase.json | jq -r .id)
tanji release "$purchase" --key "$key" --until certified --yes >/dev/null
tanji revoke "$batch" --records 1 --reason false_data --key demo/keys/metro.key --until certified --yes >/dev/null
has_stamp() { curl -sf "$TANJI_NODE/v1/anchors?covering=$(($(jq .leaf_index purchase.json) + 3))" | jq -e '.data[0]'; }
await has_stamp

cat >"$HOME/.config/tanji/anchors.toml" <<END
[[timestamp]]
ca_file = "$PWD/tsa/roots.pem"
END
expect 0 'missing: the verifier.s report' tanji dossier "$batch" --to batch
grep 'says the time stamp authority' said.log || fail "the time stamp was not checked"
expect 0 'all proven' tanji dossier "$batch/0" --token-file demo/keys/metro.token --to ride
expect 0 'all proven' tanji dossier "$batch/1" --token-file demo/keys/metro.token --to revoked
grep '已撤销，不再有效' revoked/README.html >/dev/null || fail "the page does not say that the ride was revoked"
expect 0 'all proven' tanji dossier "$retirement" --to retirement
expect 0 'all proven' tanji dossier "$purchase" --key "$key" --account "$account" --to purchase
[ -e purchase/proofs/2.json ] || fail "the end of the purchase is missing"
expect 0 'missing: what became of this purchase' tanji dossier "$purchase" --to reservation
expect 2 'is not empty' tanji dossier "$batch" --to batch
expect 3 . tanji dossier 00000000000000000000000000000000 --to nothing
[ ! -e nothing ] || fail "a folder was left behind"
grep -l 王小明 retirement/README.html || fail "the page does not name the person"
if grep -rl "$account" batch; then fail "the dossier of a batch names an account"; fi

kill "$node"
wait "$node" || true
node=
mkdir court
mv batch ride retirement purchase court
export HOME="$work/court"
unset TANJI_NODE
cd court
for each in batch ride retirement purchase; do
    expect 0 'compare this id with a member' tanji verify "$each"
    (cd "$each" && sha256sum --quiet --strict -c SHA256SUMS) || fail "$each: not what SHA256SUMS lists"
done
# The page has the commands for openssl.
sed -n 's/&quot;/"/g; s/^.*\(openssl ts .*\)$/\1/p' batch/README.html | sort -u >commands
[ -s commands ] || fail "the page does not say how to check the time stamp"
while read -r command; do
    (cd batch && eval "$command") >said.log 2>&1 || fail "$command"
done <commands

if [ "$browser_status" = 0 ]; then
    node "$here/../../api/pages/test/dossier.mjs" "$PWD/batch" "$PWD/ride" "$PWD/retirement" "$PWD/purchase"
fi

sed -i 's/metro/metr0/' batch/proofs/1.json
expect 4 'proofs/1.json was changed' tanji verify batch
echo "dossier: ok"
