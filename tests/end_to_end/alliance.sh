#!/usr/bin/env bash
# An alliance changes while its four nodes run: a member is admitted by votes, a till gets a key and
# loses it, an acquirer enrols a shop that sells at once, and a person replaces a key. An auditor who
# knows genesis alone follows every step.
#
#     tests/end_to_end/alliance.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
port=$(free_ports 60)
demo=$work/demo
keys=$demo/keys
tanjid demo --nodes 4 --keep "$demo" --no-input --port "$port" >"$work/demo.log" 2>&1 &
pid_of[demo]=$!
await grep -q 'Tanji demo:' demo.log
TANJI_NODE=$(jq -r .api "$demo/demo.json")
export TANJI_NODE

# refused CODE COMMAND...: the command fails and names the code.
refused() {
    local code=$1
    shift
    if "$@" >refusal.log 2>&1; then fail "not refused: $*"; fi
    grep -e "$code" refusal.log >/dev/null || fail "$* was refused without $code"
}
# decided COMMAND...: metro opens a proposal, and the others vote until it is decided.
decided() {
    local id member
    "$@" --key "$keys/metro.key" --propose --json >proposal.log || fail "not proposed: $*"
    id=$(jq -r '.command // .outcome.command' proposal.log)
    tanji proposal show "$id"
    for member in wallet ev registry shop verico verify-b; do
        [ "$(state_of "$id")" = open ] || break
        tanji proposal vote "$id" --yes --key "$keys/$member.key" -q >vote.log 2>&1 ||
            fail "$member could not vote"
    done
    [ "$(state_of "$id")" = executed ] || fail "the proposal is $(state_of "$id"): $*"
}
state_of() { tanji proposal show "$1" --json | jq -r .state; }

# A member is admitted. One governor alone cannot do it.
tanji key new --out rail.key >keys.log
tanji member request rail --name-en Rail --name-zh 轨道 --region 440300 --key rail.key
refused '--propose' tanji member admit rail.request.json --key "$keys/metro.key"
decided tanji member admit rail.request.json --role merchant
tanji member show rail --json | jq -e '.status == "active" and .governs' >/dev/null || fail "rail does not govern"
tanji member show rail --json | jq -e '[.keys[].purposes | sort] | sort == [["command"], ["command", "governor"]]' >/dev/null ||
    fail "rail has no separate command key"

# A merchant without a vote changes nothing for the others.
tanji key new --out cafe.key >keys.log
tanji member request cafe --name-en Café --name-zh 咖啡馆 --region 440300 --no-vote --key cafe.key
decided tanji member admit cafe.request.json --role merchant
tanji member show cafe --json | jq -e '.governs | not' >/dev/null || fail "the café governs"

# What the ledger would refuse is not sent, so it is not public for ever.
before=$(curl -sf "$TANJI_NODE/v1/ledger" | jq .size)
sent() {  # refused commands since then
    curl -sf "$TANJI_NODE/v1/leaves?from=$((before - 1))" |
        jq --argjson before "$before" \
            '[.data[] | select(.leaf_index >= $before and .value.outcome == "refused")] | length'
}
refused 'member_in_use.*nothing was sent' tanji member remove wallet --reason left --key "$keys/metro.key" --propose
refused 'role_missing.*nothing was sent' tanji shop enrol kiosk --name-zh 小卖部 --key "$keys/shop.key"
[ "$(sent)" -eq 0 ] || fail "a refusal that was foreseen is in the ledger"
refused role_missing tanji shop enrol kiosk --name-zh 小卖部 --key "$keys/shop.key" --anyway
[ "$(sent)" -eq 1 ] || fail "--anyway did not send it"

# A till hands out what was redeemed, until its key is revoked.
read -r account holder < <(jq -r '.accounts[0] | "\(.account) \(.key)"' "$demo/demo.json")
redeem() { tanji redeem "$1" --account "$account" --key "$2" --json | jq -r .pickup_code; }
tanji key new --out till.key >keys.log
tanji key request till.key --member shop --purpose till --refund-limit 500
tanji key add till.request.json --key "$keys/shop.key"
first=$(redeem shop.bag "$holder")
second=$(redeem shop.bag "$holder")
tanji confirm "$first" --key till.key
tanji key revoke till.request.json --reason stolen --key "$keys/shop.key"
refused key_revoked tanji confirm "$second" --key till.key
tanji key history till.key --key "$keys/shop.key"
tanji key history till.key --key "$keys/shop.key" --json | jq -se 'map(.type) | index("redemption.confirm") != null' >/dev/null ||
    fail "the history of the till does not show what it did"

# Slips are named before anything is sent.
refused 'did you mean list' tanji key lst shop
refused '2020-01-01 is over' tanji key request till.key --member shop --purpose till --ends 2020-01-01
refused 'tanji key add till.request.json' tanji member admit till.request.json --key "$keys/metro.key" --propose
refused 'leave out http' tanji node move 2 http://ev.example:8461 --key "$keys/ev.key"

# A shop without a computer sells in the same minute. Its acquirer signs for it.
decided tanji role grant shop acquirer
tanji shop enrol kiosk --name-zh 小卖部 --key "$keys/shop.key"
tanji shop list --key "$keys/shop.key" | grep 小卖部
tanji offer publish kiosk.tea --title 茶 --price 50 --stock 10 --programme green-points --key "$keys/shop.key"
tea=$(redeem kiosk.tea "$holder")
tanji confirm "$tea" --key "$keys/shop.key"

# A second phone counts at once. The first one ends after the waiting time.
tanji key new --out phone.key >keys.log
tanji account add-key phone.key --account "$account" --key "$holder"
redeem kiosk.tea phone.key >/dev/null || fail "the new phone cannot redeem"
tanji account remove-key "$holder" --key phone.key
tanji show account "$account" --key phone.key

# Everybody can check all of it from genesis on.
tanji audit "$TANJI_NODE" --policy "$demo/genesis.json"
tanji trust add "$demo/genesis.json"
tanji trust update
stop demo
echo "alliance: ok"
