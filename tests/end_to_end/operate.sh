#!/usr/bin/env bash
# An alliance of four processes, by the commands that `tanjid cluster new` prints, as they are: made,
# started, looked at, led by another, one member stopped and back. Then the story of `tanjid demo`
# with four nodes in one process.
#
#     tests/end_to_end/operate.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

# grep without -q: a reader that goes early would break the pipe.
says() { tanjid status --admin "$1" | grep "$2" >/dev/null; }
is_ready() { tanjid status --ready --admin "$1" >/dev/null; }
leads() { says "$1" 'leader of term'; }

port=$(free_ports 60)
admin() { echo "http://127.0.0.1:$((port + 10 * $1 + 2))"; }

tanjid cluster new --members metro,ev,wallet,registry --origin log.example/story \
    --out "$work/four" --loopback --port "$port" --scheme sz-ph \
    --role registry:registrar:sz-ph --role ev:provider:bike-demo:operator >"$work/steps"
cat "$work/steps"

start() {
    local line
    line=$(grep "tanjid start -c .*/$1/node.toml" "$work/steps")
    $line >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}
for member in metro ev wallet registry; do start "$member"; done
for node in 0 1 2 3; do await is_ready "$(admin $node)"; done

# The printed transfer is for the first node, which has to lead for it.
for node in 1 2 3; do
    if leads "$(admin $node)"; then tanjid transfer metro --admin "$(admin $node)"; fi
done
await leads "$(admin 0)"
grep -A4 '^Then:' "$work/steps" | grep '^  tanji' | while read -r step; do
    echo "\$ $step"
    bash -c "$step" </dev/null || fail "failed: $step"
done
await leads "$(admin 3)"

# A token holds and ends at once, beside a running node.
data=$work/four/metro/data
answer_to() {
    curl -s -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $1" \
        "http://127.0.0.1:$port/v1/accounts/metro"
}
token=$(tanjid token add --member metro --data-dir "$data")
[ "$(answer_to "$token")" = 200 ] || fail "a new token is not taken"
tanjid token revoke "$(cut -d. -f2 <<<"$token")" --data-dir "$data"
[ "$(answer_to "$token")" = 401 ] || fail "a revoked token goes on"
if tanjid token add --member nobody --data-dir "$data"; then fail "nobody has a token"; fi
code=0
tanjid fsck --data-dir "$data" || code=$?
[ $code = 78 ] || fail "fsck beside a running node ended with $code"

# One member less: the others go on, and it catches up when it is back.
kill "${pid_of[ev]}"
wait "${pid_of[ev]}" || fail "a member that was stopped ended with $?"
await says "$(admin 3)" '^2 *ev *follower *no '
tanjid status --admin "$(admin 3)"
says "$(admin 3)" "^2 *ev .* does not answer at 127.0.0.1:$((port + 11))\$" || fail "status does not say why"
start ev
await is_ready "$(admin 1)"

# It hangs. A client that names it first asks the next node. What both nodes get is executed once.
kill -STOP "${pid_of[ev]}"
key=$work/four/wallet/wallet.key
tanji open --key "$key" --node "http://127.0.0.1:$((port + 10)),http://127.0.0.1:$port" 2>"$work/said"
grep "cannot serve now: asking http://127.0.0.1:$port\$" "$work/said"
kill -CONT "${pid_of[ev]}"
await is_ready "$(admin 1)"
tanji open --key "$key" --envelope "$work/open.json" --node "http://127.0.0.1:$port"
for node in 0 1; do
    tanji submit "$work/open.json" --json --node "http://127.0.0.1:$((port + 10 * node))"
done | jq -es 'map(.leaf_index) | length == 2 and .[0] != null and .[0] == .[1]' >/dev/null || fail "a command was executed twice"
tanji node list --node "http://127.0.0.1:$port" | grep "^2 *ev *127.0.0.1:$((port + 11)) *yes"

tanjid drain --admin "$(admin 3)"
if leads "$(admin 3)"; then fail "a drained node leads"; fi
if tanjid transfer ghost --admin "$(admin 1)"; then fail "a ghost was taken for a member"; fi
for member in metro ev wallet registry; do kill "${pid_of[$member]}"; done
for member in metro ev wallet registry; do
    wait "${pid_of[$member]}" || fail "$member ended with $?"
done

tanjid demo --port "$port" --check --no-input >"$work/demo.log" || fail "the demo failed"
tail -n 30 "$work/demo.log"
tail -n 1 "$work/demo.log" | grep -x 'demo: ok' >/dev/null
echo "operate: ok"
