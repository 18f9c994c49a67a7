#!/usr/bin/env bash
# All members replace the history of their ledger after it was anchored on a chain. Their own nodes
# find the old anchor there, sign and send nothing more, and say what to do.
#
#     tests/end_to_end/chain_contradiction.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/helpers"
programs=$(cd "$1" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
PATH=$programs:$PATH
contract=$here/../chain
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
"$here/../needs" anvil
folder=$(mktemp -d)
export HOME="$folder" LC_ALL=C.UTF-8
unset XDG_CONFIG_HOME XDG_STATE_HOME TANJI_NODE TANJI_KEY
members=(metro ev wallet registry)
pids=()
chain=

stop_nodes() {
    kill -9 "${pids[@]}" 2>/dev/null || true
    wait "${pids[@]}" 2>/dev/null || true
    pids=()
}
cleanup() {
    stop_nodes
    kill "$chain" 2>/dev/null || true
    rm -rf "$folder"
}
trap cleanup EXIT

port=$(python3 "$here/ports.py" 60)
"$anvil" --host 127.0.0.1 --port $((port + 50)) --block-time 0.2 >"$folder/anvil.log" 2>&1 &
chain=$!
await grep -q 'Listening on' "$folder/anvil.log"
url=http://127.0.0.1:$((port + 50))
settings=(--set "chain.url=$url" --set chain.id=31337 --set chain.every_s=1 --set chain.final_blocks=2)

api() { echo "http://127.0.0.1:$((port + 10 * $1))"; }
is_ready() { curl -sf "$(api "$1")/readyz"; }
start_nodes() {
    local member node
    for member in "${members[@]}"; do
        tanjid start -c "$folder/four/$member/node.toml" "${settings[@]}" >>"$folder/$member.log" 2>&1 &
        pids+=($!)
    done
    for node in 0 1 2 3; do await is_ready "$node"; done
}
open() { tanji open --node "$(api 0)" --key wallet/wallet.key --until certified --yes; }
chain_status() { tanjid chain status -c "$1/node.toml" "${settings[@]}"; }
# says MEMBER WORDS: what `tanjid chain status` of that member says.
says() { chain_status "$1" >"$folder/said" 2>&1 && grep -e "$2" "$folder/said" >/dev/null; }

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/anchored \
    --out "$folder/four" --loopback --port "$port" >"$folder/steps"
cd "$folder/four"
tanji trust add genesis.json
accounts=()
for member in "${members[@]}"; do
    accounts+=("$(tanjid chain key -c "$member/node.toml" "${settings[@]}" 2>/dev/null)")
done
coins='"0xde0b6b3a7640000"'  # one, with an odd number of digits
for account in "${accounts[@]:0:2}"; do
    curl -sf "$url" -H 'Content-Type: application/json' \
        -d '{"jsonrpc":"2.0","id":1,"method":"anvil_setBalance","params":["'"$account"'",'"$coins"']}' >/dev/null
done
tanjid chain deploy "${accounts[@]}" -c metro/node.toml "${settings[@]}" >"$folder/deployed" 2>"$folder/deploy.log"
settings+=(--set "chain.contract=$(grep -o '0x[0-9a-f]\{40\}' "$folder/deployed")")
for member in "${members[@]}"; do cp -r "$member" "$folder/fresh-$member"; done

# The true history. Members without coins only sign.
start_nodes
for _ in 1 2 3; do open; done
await says metro '^final  *[1-9][0-9]*, the newest has [4-9] leaves'
await says metro '^node 2 .*balance [01]\.[0-9]*, for about'
await says metro '^node 4 .*balance 0\.0000, too little for an anchor'
grep '^balance  *0\.99' "$folder/said" >/dev/null || fail "no balance: $(cat "$folder/said")"

# Everybody deletes it, and tells another one.
stop_nodes
for member in "${members[@]}"; do
    rm -r "${member:?}/data"
    cp -r "$folder/fresh-$member/data" "$member/data"
done
start_nodes
for _ in 1 2 3 4 5 6; do open; done
for member in "${members[@]}"; do
    await says "$member" '^ALARM  *the contract .* holds another root for the first [0-9]* leaves'
    grep -e 'agree on a new contract' "$folder/said" >/dev/null || fail "no advice: $(cat "$folder/said")"
done
anchors=$(grep '^anchors' "$folder/said")
for _ in 1 2 3; do open; done
sleep 5
says metro "^$anchors\$" || fail "an anchor was sent after the contradiction: $(cat "$folder/said")"
tanjid status --admin "http://127.0.0.1:$((port + 2))" >"$folder/status" || true
grep 'contradicts this ledger' "$folder/status" >/dev/null || fail "tanjid status: $(cat "$folder/status")"
echo "chain_contradiction: ok"
