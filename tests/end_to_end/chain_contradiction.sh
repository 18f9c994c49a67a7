#!/usr/bin/env bash
# All members replace the history of their ledger after it was anchored on a chain. Their own nodes
# find the old anchor there, sign and send nothing more, and say what to do.
#
#     tests/end_to_end/chain_contradiction.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$here/../chain
anvil=$contract/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil
"$here/../needs" anvil
members=(metro ev wallet registry)
pids=()
chain=

stop_nodes() {
    kill -9 "${pids[@]}" 2>/dev/null || true
    wait "${pids[@]}" 2>/dev/null || true
    pids=()
}

port=$(free_ports 60)
"$anvil" --host 127.0.0.1 --port $((port + 50)) --block-time 0.2 >"$work/anvil.log" 2>&1 &
chain=$! pid_of[chain]=$!
await grep -q 'Listening on' "$work/anvil.log"
url=http://127.0.0.1:$((port + 50))
settings=(--set "chain.url=$url" --set chain.id=31337 --set chain.every_s=1 --set chain.final_blocks=2)

api() { echo "http://127.0.0.1:$((port + 10 * $1))"; }
is_ready() { curl -sf "$(api "$1")/readyz"; }
start_nodes() {
    local member node
    for member in "${members[@]}"; do
        tanjid start -c "$work/four/$member/node.toml" "${settings[@]}" >>"$work/$member.log" 2>&1 &
        pids+=($!) pid_of[$member]=$!
    done
    for node in 0 1 2 3; do await is_ready "$node"; done
}
open() { tanji open --node "$(api 0)" --key wallet/wallet.key --until certified --yes; }
chain_status() { tanjid chain status -c "$1/node.toml" "${settings[@]}"; }
# says MEMBER WORDS: what `tanjid chain status` of that member says.
says() { chain_status "$1" >"$work/said" 2>&1 && grep -e "$2" "$work/said" >/dev/null; }

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/anchored \
    --out "$work/four" --loopback --port "$port" >"$work/steps"
cd "$work/four"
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
tanjid chain deploy "${accounts[@]}" -c metro/node.toml "${settings[@]}" >"$work/deployed" 2>"$work/deploy.log"
settings+=(--set "chain.contract=$(grep -o '0x[0-9a-f]\{40\}' "$work/deployed")")
for member in "${members[@]}"; do cp -r "$member" "$work/fresh-$member"; done

# The true history. Members without coins only sign.
start_nodes
for _ in 1 2 3; do open; done
await says metro '^final  *[1-9][0-9]*, the newest has [4-9] leaves'
await says metro '^node 2 .*balance [01]\.[0-9]*, for about'
await says metro '^node 4 .*balance 0\.0000, too little for an anchor'
grep '^balance  *0\.99' "$work/said" >/dev/null || fail "no balance: $(cat "$work/said")"

# Everybody deletes it, and tells another one.
stop_nodes
for member in "${members[@]}"; do
    rm -r "${member:?}/data"
    cp -r "$work/fresh-$member/data" "$member/data"
done
start_nodes
for _ in 1 2 3 4 5 6; do open; done
for member in "${members[@]}"; do
    await says "$member" '^ALARM  *the contract .* holds another root for the first [0-9]* leaves'
    grep -e 'agree on a new contract' "$work/said" >/dev/null || fail "no advice: $(cat "$work/said")"
done
anchors=$(grep '^anchors' "$work/said")
for _ in 1 2 3; do open; done
sleep 5
says metro "^$anchors\$" || fail "an anchor was sent after the contradiction: $(cat "$work/said")"
tanjid status --admin "http://127.0.0.1:$((port + 2))" >"$work/status" || true
grep 'contradicts this ledger' "$work/status" >/dev/null || fail "tanjid status: $(cat "$work/status")"
echo "chain_contradiction: ok"
