#!/usr/bin/env bash
# Four nodes; a fifth joins as a learner and votes later; one dies and is replaced by another of its
# member. Receipts verify before, between and after, the old number is told that it is removed, and
# an auditor who knows genesis alone follows every step.
#
#     tests/end_to_end/membership.sh FOLDER_OF_THE_PROGRAMS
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

tanjid cluster new --members metro,ev,wallet,registry --guests rail --origin log.example/story \
    --out "$work/four" --loopback --port "$port" >"$work/steps"
cd "$work/four"
for member in metro ev wallet registry; do start "$member"; done
for node in 0 1 2 3; do await is_ready "$node"; done

# joins NUMBER MEMBER PLACE [--learner]: keys, a node.toml, and the entry that governance signs.
joins() {
    mkdir -p "$2-$1"
    tanjid init --genesis genesis.json --member "$2" --join "$1" "${@:4}" \
        --data-dir "$work/four/$2-$1/data" --out "$work/four/$2-$1" \
        --listen "127.0.0.1:$((port + 10 * $3))" --admin "127.0.0.1:$((port + 10 * $3 + 2))" \
        --address "127.0.0.1:$((port + 10 * $3 + 1))" --peers "127.0.0.1:$((port + 10 * $3 + 1))"
    sed -i 's/^#* *cache_mb.*/cache_mb = 64/; s/^#* *min_free_mb.*/min_free_mb = 64/' \
        "$2-$1/node.toml"
}
decide() {
    tanji membership decide "$@" --node "$(api "${asked:-0}")" --key metro/metro.key --also-key ev/ev.key \
        --also-key wallet/wallet.key --also-key rail/rail.key
}
newest() { tanji membership list --node "$(api "$1")" --json | tail -n 1; }
# settled PLACE VOTERS LEARNERS: that node knows no later membership than this one, in force.
settled() {
    newest "$1" | jq -e --argjson voters "$2" --argjson learners "$3" \
        '.phase == "final" and [.voters[].node] == $voters and [.learners[].node] == $learners'
}
# The newest leaf's receipt, proven offline under the policy of its size.
proves() {
    local last size
    last=$(($(curl -s "$(api "$1")/v1/ledger" | jq ".size // 0") - 1))
    curl -sf "$(api "$1")/v1/leaves/$last/receipt" >"$work/$2.json"
    size=$(jq -r .proof "$work/$2.json" | awk '/^$/ { getline; getline; print; exit }')
    curl -sf "$(api "$1")/log/policy?size=$size" >"$work/$2.policy"
    tanji verify "$work/$2.json" --policy "$work/$2.policy"
}

await proves 0 before
echo "four nodes: $(newest 0 | jq -c '[.voters[].node]')"

joins 5 rail 4 --learner
if tanji membership decide --add rail-5/node-5.json --node "$(api 0)" --key metro/metro.key \
    --also-key ev/ev.key; then
    fail "two of five governors decided"
fi
decide --add rail-5/node-5.json
start rail-5
await settled 0 '[1,2,3,4]' '[5]'
await is_ready 4
await settled 4 '[1,2,3,4]' '[5]'
await proves 4 learning
echo "a fifth learns: $(newest 4 | jq -c .number)"

decide --promote 5
await settled 0 '[1,2,3,4,5]' '[]'
await proves 4 voting
tanji membership list --node "$(api 4)"

# A node dies for good; another of its member takes its place.
kill -9 "${pid_of[registry]}"
wait "${pid_of[registry]}" || true
joins 6 registry 5
decide --add registry-6/node-6.json --remove 4
start registry-6
await settled 0 '[1,2,3,5,6]' '[]'
await is_ready 5
await settled 5 '[1,2,3,5,6]' '[]'
await proves 5 replaced
tanjid status --admin "$(admin 0)"

# What was proven before stays proven.
for story in before learning voting replaced; do
    tanji verify "$work/$story.json" --policy "$work/$story.policy"
done
tanji verify "$work/replaced.json" --policy "$work/replaced.policy" --json |
    jq -e '.cosigners | index("registry.leaving") == null' >/dev/null

# The old number is dead, and is told so.
start registry
told() { grep -a removed "$work/registry.log"; }
await told
kill "${pid_of[registry]}" || true
wait "${pid_of[registry]}" || true

# Whoever leads is taken out: it hands over, and four go on.
declare -a places=(metro ev wallet registry rail-5 registry-6)
leader=$(curl -s "$(api 0)/v1/cluster" | jq '.data[] | select(.leader) | .node')
other=$((leader == 1 ? 2 : 1))
asked=$((other - 1)) decide --remove "$leader" # a removed node may be unable to prove the outcome
left=$(jq -cn --argjson gone "$leader" '[1, 2, 3, 5, 6] - [$gone]')
await settled "$((other - 1))" "$left" '[]'
await proves "$((other - 1))" without
told_leader() { tanjid status --admin "$(admin "$((leader - 1))")" | grep removed; }
await told_leader
gone=${places[leader - 1]}
kill "${pid_of[$gone]}"
wait "${pid_of[$gone]}" || fail "$gone ended with $?"

# A node that starts again finds all of it in its own ledger.
again=${places[other - 1]}
kill "${pid_of[$again]}"
wait "${pid_of[$again]}" || fail "a node that was stopped ended with $?"
start "$again"
await is_ready "$((other - 1))"
await settled "$((other - 1))" "$left" '[]'
tanji audit "$(api "$((other - 1))")" --policy genesis.json

# A node of genesis loses log and ledger; the one that leads came later, and genesis does not name
# it. What it finds beside them says who that is.
lost=$([ "$gone" = ev ] && echo wallet || echo ev)
declare -A place_of=([metro]=0 [ev]=1 [wallet]=2 [rail-5]=4 [registry-6]=5)
leads() { tanjid status --admin "$(admin "$1")" | grep '^node .*, leader of term' >/dev/null; }
leads_now() {
    for one in metro ev wallet rail-5 registry-6; do
        if [ "$one" != "$gone" ] && leads "${place_of[$one]}"; then
            leader_at=${place_of[$one]}
            return 0
        fi
    done
    return 1
}
rail_leads() {
    leads 4 || { leads_now && tanjid transfer rail --admin "$(admin "$leader_at")" && leads 4; }
}
knows_the_others() {
    jq -e "[.nodes[].node] == $left" "$lost/data/peers.json" >/dev/null
}
if [ "$gone" != rail-5 ]; then
    await rail_leads
    await knows_the_others
    kill "${pid_of[$lost]}"
    wait "${pid_of[$lost]}" || fail "$lost ended with $?"
    rm -r "$lost/data/log" "$lost/data/ledger"
    start "$lost"
    await is_ready "${place_of[$lost]}"
    await settled "${place_of[$lost]}" "$left" '[]'
    leads 4 || fail "the lead moved: nothing was shown"
    echo "found again by a node that genesis does not name"
fi
for member in metro ev wallet rail-5 registry-6; do
    if [ "$member" != "$gone" ]; then
        kill "${pid_of[$member]}"
        wait "${pid_of[$member]}" || fail "$member ended with $?"
    fi
done
tanjid fsck --data-dir "$work/four/$again/data"
echo "membership: ok"
