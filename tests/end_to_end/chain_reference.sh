#!/usr/bin/env bash
# A node without coins anchors on a chain that proves no state: Anvil behind like_fisco.py. A receipt names contract
# and block. It is proven online, not checked offline, and no forged part of it passes. Audit and mirror accept it.
#
#     tests/end_to_end/chain_reference.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" anvil
port=$(free_ports 10)
export TANJI_NODE=http://127.0.0.1:$port

# Like FISCO BCOS, this chain makes a block only for a transaction.
"$here/../chain/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil" --host 127.0.0.1 --port $((port + 5)) \
    --chain-id 20200 --base-fee 0 --gas-price 0 --accounts 0 >anvil.log 2>&1 &
python3 "$here/like_fisco.py" $((port + 6)) "http://127.0.0.1:$((port + 5))" 2>rpc.log &
url=http://127.0.0.1:$((port + 6))
rpc() {
    curl -sf "$url" -H 'Content-Type: application/json' -d '{"jsonrpc":"2.0","id":1,"method":"'"$1"'","params":'"$2}"
}
await rpc eth_chainId '[]'

tanjid init --member metro --data-dir data --out out --listen "127.0.0.1:$port" >init.log 2>&1
settings=(-c out/node.toml --set "chain.url=$url" --set chain.id=20200 --set chain.every_s=1
    --set "admin.listen=127.0.0.1:$((port + 2))" --set "peers.listen=127.0.0.1:$((port + 1))")
account=$(tanjid chain key "${settings[@]}" 2>key.log)
contract=$(tanjid chain deploy "$account" "${settings[@]}" 2>deploy.log | grep -o '0x[0-9a-f]\{40\}')
settings+=(--set "chain.contract=$contract")
tanjid start "${settings[@]}" --set "chain.url=$url/busy" >node.log 2>&1 &
pid_of[metro]=$!
await curl -sf "$TANJI_NODE/readyz"
tanji trust add out/genesis.json >/dev/null

# Two anchors, so that the first is no longer in the contract's storage.
await tanji receipt 0 --anchored --save first.json
tanji publish factors "$here/../../packs/factors.json" --key out/metro.key --until certified --yes >/dev/null
leaf=$(($(curl -sf "$TANJI_NODE/v1/ledger" | jq .certified_size) - 1))
await tanji receipt "$leaf" --anchored --save second.json
reference() { jq '.anchors[0].proof | @base64d | fromjson' "$1"; }
block=$(reference first.json | jq .block)
[ "$(reference first.json | jq -r .contract)" = "$contract" ] || fail "the receipt names another contract"
[ "$(reference second.json | jq .block)" -gt "$block" ] || fail "the second anchor is not later"

# trust FILE REQUIRE ID CONTRACT [LINE]
trust() { printf 'require = %s\n[[chain]]\nid = %s\ncontract = "%s"\n%s\n' "$2" "$3" "$4" "${5:-}" >"$1"; }
trust online.toml 1 20200 "$contract" "url = \"$url\""
for file in first.json second.json; do
    said 0 verify "$file" --anchors online.toml
    has "✓ existed before .*, says block $(reference "$file" | jq .block) of chain 20200"
done

# The stand-in also answers as a proxy, which alone knows this host.
trust proxied.toml 1 20200 "$contract" 'url = "http://chain.invalid"'
TANJI_ANCHOR_PROXY=$url said 0 verify first.json --anchors proxied.toml
TANJI_ANCHOR_PROXY=$url tanjid chain status "${settings[@]}" --set chain.url=http://chain.invalid >said
has '^proofs +none'
TANJI_ANCHOR_PROXY=http://user:secret@127.0.0.1:$((port + 7)) said 5 verify first.json --anchors proxied.toml
has "connect to 127.0.0.1 port $((port + 7))"
lacks secret
TANJI_ANCHOR_PROXY=127.0.0.1 said 5 verify first.json --anchors proxied.toml
has 'TANJI_ANCHOR_PROXY must be a URL'

said 0 verify first.json
has 'that was not checked: anchors.toml does not name the contract'
trust offline.toml 0 20200 "$contract"
said 0 verify first.json --anchors offline.toml
has "block $block of chain 20200 that was not checked: .* set the chain's url"
lacks 'existed before'
said 0 verify first.json --anchors offline.toml --json
has '"kind":"chain","standing":"open","size":[0-9]+,"time":null'
# A known block hash does not show what the block contains.
echo "$block 0x$(reference first.json | jq -r .block_hash)" >blocks.txt
trust offline.toml 1 20200 "$contract" 'headers = "blocks.txt"'
said 4 verify first.json --anchors offline.toml
has 'that was not checked'
trust away.toml 1 20200 "$contract" "url = \"http://127.0.0.1:$((port + 7))\""
said 5 verify first.json --anchors away.toml --timeout 1
has 'a required anchor could not be checked'
trust early.toml 1 20200 "$contract" "url = \"$url\""$'\nfinal_blocks = 1000000'
said 4 verify first.json --anchors early.toml
has 'the newest final block is 0'
printf '%s 0x%064d\n' "$block" 1 >blocks.txt
trust private.toml 1 20200 "$contract" "url = \"$url\""$'\nheaders = "blocks.txt"'
said 4 verify first.json --anchors private.toml
has 'has another hash or time'

# refused PATTERN CHANGE_OF_THE_ANCHOR CHANGE_OF_ITS_REFERENCE [TRUST]
refused() {
    jq --slurpfile second second.json --argjson later "$(reference second.json)" \
        ".anchors[0] |= ($2 | .proof |= (@base64d | fromjson | $3 | tojson | @base64))" first.json >forged.json
    said 4 verify forged.json --anchors "${4:-online.toml}"
    has "$1"
    lacks 'existed before'
}
# shellcheck disable=SC2016  # the variables are jq's
{
    refused 'did not accept this checkpoint' '.time = $second[0].anchors[0].time' '$later'
    refused 'about another checkpoint' '$second[0].anchors[0]' .
}
refused 'did not accept this checkpoint' . '.block -= 1'
refused 'the newest final block is' . '.block += 1000000'
refused 'has another hash or time' '.time -= 1000' .
refused 'has another hash or time' . '.block_hash = "1" * 64'
refused 'proves nothing' . ".url = \"$url\""
refused 'name different contracts' . '.chain = 1'
refused 'does not name the contract' ".source = \"eip155:1:$contract\"" '.chain = 1'
trust other.toml 1 1 "$contract" "url = \"$url\""
refused 'is a node of chain 20200, not of chain 1' ".source = \"eip155:1:$contract\"" '.chain = 1' other.toml
elsewhere=(".source = \"eip155:20200:$account\"" ".contract = \"$account\"")
refused 'does not name the contract' "${elsewhere[@]}"
trust other.toml 1 20200 "$account" "url = \"$url\""
refused 'is not a contract of Tanji' "${elsewhere[@]}" other.toml

tanjid chain status "${settings[@]}" >said
has '^proofs +none, so readers check receipts online'
# Without the chain, the node's ledger stands still.
stop metro
tanjid start "${settings[@]}" --set chain.url= >>node.log 2>&1 &
pid_of[metro]=$!
await curl -sf "$TANJI_NODE/readyz"
said 0 audit "$TANJI_NODE" --anchors online.toml
has '✓ existed before .* of chain 20200'
# The state is newer than the block that the audit asked for, so it reads the contract again.
trust late.toml 1 20200 "$contract" "url = \"$url/late\""
tanji audit "$TANJI_NODE" --anchors late.toml --json >said 2>audit.log
jq -e '.contracts[0] | .compared and .anchors > 0' said >/dev/null || fail "$(cat said)"
said 0 mirror "$TANJI_NODE" site
grep -rqF "$(jq -r '.anchors[0].proof' first.json)" site/log/anchors || fail "the mirror lacks the anchor"

# A timestamp verifies offline, so a receipt prefers it to an older reference.
stop metro
mkdir tsa
python3 "$here/authority.py" tsa 2>authority.log &
await test -s tsa/port
tanjid start "${settings[@]}" --set chain.url= --set timestamps.every_s=1 --set "timestamps.ca_file=$work/tsa/roots.pem" \
    --set "timestamps.urls=[\"http://127.0.0.1:$(cat tsa/port)/long\"]" >>node.log 2>&1 &
pid_of[metro]=$!
is_stamped() { curl -sf "$TANJI_NODE/v1/anchors?kind=timestamp" | jq -e '.data[0]'; }
await is_stamped
said 0 receipt 0 --anchored --save stamped.json
jq -e 'any(.anchors[]; .kind == "timestamp")' stamped.json >/dev/null || fail "a reference displaced the timestamp"
echo "chain_reference: ok"
