#!/usr/bin/env bash
# Receipts outlive the nodes that signed them. Somebody pins the genesis file and keeps a receipt;
# two of four nodes are replaced, one after the other; `tanji trust update` learns who counts now,
# and the old receipt and new ones verify, while a forged one does not.
# The second new node knows genesis alone, and joins while the first new one leads.
#
#     tests/end_to_end/trust.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

port=$(free_ports 60)
api() { echo "http://127.0.0.1:$((port + 10 * $1))"; }
admin() { echo "http://127.0.0.1:$((port + 10 * $1 + 2))"; }
is_ready() { tanjid status --admin "$(admin "$1")" | grep '^readiness  ready$' >/dev/null; }
start() {
    tanjid start -c "$work/four/$1/node.toml" >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/trust \
    --out "$work/four" --loopback --port "$port" >"$work/steps"
cd "$work/four"
for member in metro ev wallet registry; do start "$member"; done
for node in 0 1 2 3; do await is_ready "$node"; done

# publish NAME: a factor set, certified, with its receipt in NAME.json.
published=0
publish() {
    published=$((published + 1))
    jq --arg ref "trust-factors@$published" '.set = $ref' "$root/packs/factors.json" >"$1.set"
    tanji publish factors "$1.set" --node "$(api 0)" --key metro/metro.key --also-key ev/ev.key \
        --also-key wallet/wallet.key --until certified --save "$1.json" --yes
}

# replace MEMBER OLD NEW PLACE: as the handbook says, a new node under a new number.
replace() {
    kill -9 "${pid_of[$1]}"
    wait "${pid_of[$1]}" || true
    unset "pid_of[$1]"
    mkdir "$1-$3"
    tanjid init --genesis genesis.json --member "$1" --join "$3" \
        --data-dir "$work/four/$1-$3/data" --out "$work/four/$1-$3" \
        --listen "127.0.0.1:$((port + 10 * $4))" --admin "127.0.0.1:$((port + 10 * $4 + 2))" \
        --address "127.0.0.1:$((port + 10 * $4 + 1))" --peers "127.0.0.1:$((port + 10 * $4 + 1))"
    sed -i 's/^#* *cache_mb.*/cache_mb = 64/; s/^#* *min_free_mb.*/min_free_mb = 64/' \
        "$1-$3/node.toml"
    tanji membership decide --add "$1-$3/node-$3.json" --remove "$2" --node "$(api 0)" \
        --key metro/metro.key --also-key ev/ev.key --also-key wallet/wallet.key
    start "$1-$3"
    await votes "$3"
}
votes() {
    tanji membership list --node "$(api 0)" --json | tail -n 1 |
        jq -e --argjson node "$1" '.phase == "final" and ([.voters[].node] | index($node))'
}
# node_5_leads: the leader hands over to it until it does.
node_5_leads() {
    local place
    if tanjid status --admin "$(admin 4)" | grep '^node .*, leader of term' >/dev/null; then
        return 0
    fi
    for place in 0 1 2; do
        tanjid transfer 5 --admin "$(admin "$place")" >/dev/null 2>&1 || true
    done
    return 1
}
# What `tanji verify` must not believe, and why not.
refuses() {
    local words=$1
    shift
    if tanji verify "$@" >"$work/said" 2>&1; then
        fail "believed: $*"
    elif [ $? -ne 4 ] || ! grep "$words" "$work/said" >/dev/null; then
        cat "$work/said" >&2
        fail "another answer than \"$words\""
    fi
}

tanji trust add genesis.json
publish before
tanji verify before.json

replace registry 4 5 4
publish between
await node_5_leads
# A governor replaces the key with which it signs the next decision.
said 0 key new --out ev-2.key
said 0 key request ev-2.key --member ev --purpose command --purpose governor --node "$(api 0)"
said 0 key add ev-2.request.json --node "$(api 0)" --key ev/ev.key --yes
said 0 key revoke "$(tanji key show ev/ev.key --json | jq -r .keyid)" --reason replaced --node "$(api 0)" --key ev-2.key --yes
mv ev-2.key ev/ev.key
replace wallet 3 6 5
publish after

# A till follows the changes by itself.
proves_refusal metro/metro.key --node "$(api 0)"
refuses 'run tanji trust update' after.json
tanji trust update "$(api 0)"
tanji verify before.json between.json after.json

sed 's/trust-factors@1/trust-factors@9/' before.json >forged.json
refuses 'the path does not lead to the root' forged.json

# The same pins serve somebody who has no genesis file, and an audit finds them again.
pins=$(echo "$HOME"/.config/tanji/trust/policies/*.txt)
tanji verify before.json between.json after.json --policy "$pins"
cp "$pins" "$work/pins"
tanji audit "$(api 0)" --save "$work/copy"
cmp "$pins" "$work/pins"

# The operator of an outside witness takes the log keys of all nodes from the pins.
grep '^log ' "$pins" | cut -d' ' -f2 | sort -u >"$work/proven"
curl -sf "$(api 0)/log/vkeys" | head -n 6 | sort >"$work/told"
cmp "$work/proven" "$work/told"

# One policy alone says for which sizes it is.
curl -sf "$(api 0)/log/policy" >newest.txt
refuses 'this policy is valid from size [0-9]* on, but the receipt has size' before.json --policy newest.txt
echo "trust: ok"
