#!/usr/bin/env bash
# Members use a dishonest node (lying_proxy.py). Nobody runs `tanji trust add`, and still `tanji` signs no verdict and
# reports no outcome that the node has not proved.
#
#     tests/end_to_end/lying_node.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
# shellcheck source=tests/end_to_end/helpers
. "$(dirname "${BASH_SOURCE[0]}")/helpers"
prepare_one_node "$@"

tanjid cluster new --members wallet --guests metro,certco,cafe --origin log.example/lies --out city --loopback \
    --port "$port" --scheme sz-ph --role metro:provider:metro-shenzhen:operator \
    --role certco:verifier:metro-shenzhen --role wallet:programme:green-points --role cafe:merchant >/dev/null 2>&1
start_one_node -c city/wallet/node.toml --set drain.delay_s=0
liar=http://127.0.0.1:$((port + 5))
lie() { echo "$@" >lie; }
lie none
python3 "$here/lying_proxy.py" $((port + 5)) "$port" &
pid_of[proxy]=$!
await curl -sf "$liar/v1/ledger"

wallet=(--key city/wallet/wallet.key)
governors=("${wallet[@]}" --also-key city/metro/metro.key --also-key city/certco/certco.key --yes)
said 0 publish factors "$packs/factors.json" "${governors[@]}"
said 0 publish methodology "$packs/metro-shenzhen.json" --scheme sz-ph "${governors[@]}"
said 0 publish programme "$packs/green-points.json" "${governors[@]}"
(umask 077 && openssl rand -hex 32 >salt.hex && tanjid token add --member certco --scope read \
    --data-dir city/wallet/data >certco.token 2>/dev/null)
keys=(--key city/metro/metro.key --operator-key city/wallet/wallet.key --account-salt salt.hex)
for key in city/event-*.hex; do keys+=(--event-key "$key"); done
size() { curl -sf "$TANJI_NODE/v1/ledger" | jq .size; }

importing=(--methodology metro-shenzhen@1 --region 440305 --programme green-points "${keys[@]}" --open-accounts --yes)

# rides NAME: writes twenty rides of yesterday.
rides() {
    local day
    day=$(date -d yesterday +%F)
    {
        echo operator,rider,ride,start,end,km
        for i in $(seq 20); do echo "SZMC,$1-$i,$1-$i,$day 08:00,$day 09:00,20"; done
    } >"$1.csv"
}

# report NAME: imports them, and sets `batch`.
report() {
    rides "$1"
    said 0 import "$1.csv" "${importing[@]}"
    batch=$(tanji list batch --filter state=submitted --json | jq -rs 'max_by(.leaves[0]).id')
}

# on_machine NAME COMMAND…: runs it with a home of its own.
on_machine() { XDG_CONFIG_HOME=$work/$1/config XDG_STATE_HOME=$work/$1/state "${@:2}"; }
is_unknown() {
    said 5 "$@"
    has "outcome_unknown: $liar did not prove the outcome"
    lacks '^(sold|used|ON TRUST):|applied'
}

# --- Verdicts. A new verifier's first one pins the ledger, and is verified like every later one.
certco=(--key city/certco/certco.key --token-file certco.token --yes --node "$liar")
report first
harmless=$batch
report unseen
lie other_batch "$harmless"
on_machine verifier said 4 attest "$batch" --accept --method all "${certco[@]}"
has "pinned ledger $(sha256sum city/genesis.json | cut -c1-64) "
has 'contradicts its receipt'
before=$(size)
while IFS=: read -r words why; do
    lie "$words"
    said 4 attest "$batch" --accept --method all "${certco[@]}"
    has "$why"
    said 4 attest "$batch" --reject --method all "${certco[@]}"
    said 4 show sample "$batch" "${certco[@]}"
done <<LIES
other_batch $harmless:contradicts its receipt
other_records $harmless:records are not those of batch
capped:results are not those of batch
other_ledger:not the pinned one
LIES
lie capped
said 4 attest --all --accept --method all "${certco[@]}"
lie swallow
is_unknown attest --all --accept --method all "${certco[@]}"
[ "$(size)" = "$before" ] || fail "a verdict was signed"
lie none
said 0 attest --all --accept --method all "${certco[@]}"
lacks warning

# --- Sales, by a till whose key the genesis file lacks.
said 0 offer publish cafe.coffee --title Coffee --price 10 --key city/cafe/cafe.key
said 0 key new --out till.key
said 0 key request till.key --member cafe --purpose till --refund-limit 100
said 0 key add till.request.json --key city/cafe/cafe.key
said 0 voucher secret
till=(--key till.key --node "$liar")
account=$(tanji account of first-1 --account-salt salt.hex)
reserve() {
    code=$(tanji redeem cafe.coffee --account "$account" --instruction first.csv "${wallet[@]}" --json |
        jq -er .pickup_code)
}

# A new till gets the reply to an earlier sale, and the node executes nothing.
reserve
said 0 confirm "$code" "${till[@]}"
lacks 'warning|pinned'
reserve
before=$(size)
lie replay
on_machine new is_unknown confirm "$code" "${till[@]}"
has 'at first use'
[ "$(size)" = "$before" ] || fail "the node has executed the sale"
lie other_ledger
on_machine new said 4 refund "$code" --points 1 "${till[@]}"
has 'not the pinned one'
lie none
on_machine new said 0 confirm "$code" "${till[@]}"
has '^sold: 1 × Coffee'

# This till belongs to another ledger.
reserve
tanjid cluster new --members wallet --origin log.example/own --out own --loopback >/dev/null 2>&1
on_machine two said 0 trust add own/genesis.json
on_machine two said 4 confirm "$code" "${till[@]}"
has 'not the pinned one'
mkdir -p foreign/proofs && cp city/genesis.json foreign/proofs/
on_machine two said 4 audit "$TANJI_NODE" --policy foreign
has 'its ledger is not pinned'
on_machine two said 4 audit "$TANJI_NODE"
has 'its ledger is not pinned'
on_machine two said 4 mirror "$TANJI_NODE" foreign-mirror
has 'its ledger is not pinned'
[ ! -e foreign-mirror/.new ]
# A founder's key does not follow its node to another pinned ledger.
on_machine two said 0 trust add city/genesis.json
on_machine two said 4 refund "$code" --points 1 --key own/wallet/wallet.key
has 'this key belongs to ledger'

# The command stays in the outbox, so an honest answer completes the same sale.
for words in swallow replay no_quorum changed_leaf more_points more_goods refused; do
    reserve
    lie "$words"
    before=$(size)
    is_unknown confirm "$code" "${till[@]}"
    is_unknown confirm "$code" "${till[@]}" --points 10 --offline-points 100
    is_unknown resume --node "$liar"
    said 5 confirm "$code" "${till[@]}" --json
    lie none
    said 0 confirm "$code" "${till[@]}"
    has '^sold: 1 × Coffee, 10 points'
    [ "$(size)" = $((before + 1)) ] || fail "$words: not exactly one confirmation"
done

reserve
for words in relabel retitle other_shop; do
    lie "$words"
    said 4 confirm "$code" --key till.key --node "$liar,$TANJI_NODE"
    has 'disagree about the goods'
done
lie stalled
said 5 confirm "$code" --key till.key --node "$TANJI_NODE,$liar" --timeout 1
has "$liar cannot confirm the goods"
said 5 confirm "$code" --key till.key --node "$TANJI_NODE,$liar" --timeout 1 \
    --points 10 --offline-points 100
lie withhold
for nodes in "$liar,$TANJI_NODE" "$TANJI_NODE,$liar"; do
    said 0 confirm "$code" --key till.key --node "$nodes" --dry-run
    has '1 × cafe.coffee'
done
lie controls
said 5 confirm "$code" "${till[@]}"
has 'member " sold" is repeated'
on_terminal=$(script -qec "tanji status --node $liar" /dev/null </dev/null)
[[ $on_terminal == *'  [2K sold '* ]] || fail "a node's control characters reach the terminal: $on_terminal"
lie used
said 1 confirm "$code" "${till[@]}" --json
has '"detail":"\\u001b '
lie other_ledger
said 4 confirm "$code" "${till[@]}"
has 'not the pinned one'
lie uncertified
said 7 confirm "$code" "${till[@]}" --json
said 7 confirm "$code" "${till[@]}"
has '^NOT YET'
lie none
said 0 confirm "$code" --key till.key --node "$liar,$TANJI_NODE"
has '^sold: 1 × Coffee'

# --- Vouchers and refunds.
reserve
voucher=$(tanji confirm "$code" "${till[@]}" --voucher --json | jq -er .result.voucher)
lie used
said 1 voucher use "$voucher" "${till[@]}"
lacks sold
lie swallow
is_unknown voucher use "$voucher" "${till[@]}"
said 0 resume
has 'voucher.use +applied .* yes'
lie unused
said 1 voucher use "$voucher" "${till[@]}"
said 4 voucher check "$voucher" --node "$liar,$TANJI_NODE"
lie swallow
is_unknown refund "$code" --points 4 "${till[@]}"
lie none
said 0 refund "$code" --points 4 "${till[@]}"
has 'counts once'
lie status_200
is_unknown refund "$code" --points 50 "${till[@]}"
lie none
said 1 refund "$code" --points 50 "${till[@]}"
said 0 resume
has 'the outbox is empty'

# --- Every other command. The repeat at an honest node is the same command.
lies_fail() {
    for words in swallow replay no_quorum; do
        lie "$words"
        is_unknown "$@" --node "$liar"
    done
    lie uncertified
    said 7 "$@" --node "$liar"
    lacks ' applied +[0-9]'
    before=$(size)
    said 0 "$@"
    has 'counts once'
    [ "$(size)" = "$before" ] || fail "$1 was executed twice"
}
lies_fail redeem cafe.coffee --account "$account" --instruction first.csv "${wallet[@]}"
class=$(tanji list class --json | jq -rs '.[0].class')
holder=(--account "$account" --class "$class" --amount 100g --instruction first.csv "${wallet[@]}" --yes)
lies_fail retire "${holder[@]}" --purpose voluntary --person Li
proposal=$(tanji role limit wallet --none --propose "${wallet[@]}" --json | jq -er .command)
lies_fail proposal vote "$proposal" --yes --key city/metro/metro.key

lie swallow
rides swallowed
sed -i 's/SZMC,swallowed/SZMC,unseen/; s/08:00/10:00/; s/09:00/11:00/' swallowed.csv # later rides of open accounts
is_unknown import swallowed.csv "${importing[@]}" --node "$liar"
said 0 import swallowed.csv "${importing[@]}"
has '20 counted|counted 20'
echo "lying_node: ok"
