#!/usr/bin/env bash
# Follows the advice of `tanji doctor` on a bare ledger until a ride pays for a coffee: from old and new rules,
# in summer and on both sides of New Year. Then the ledger loses what it needs, and the doctor has to name it.
#
#     tests/end_to_end/doctor.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
export TANJI_DRAIN_DELAY_S=0
year=$(($(date +%Y) + 1))

# finds STATUS CODES OPTION…: exactly these findings, and that nothing anchors. Warnings end with a question mark.
finds() {
    said "$1" doctor --json "${@:3}"
    [ "$(jq -r '[.findings[] | .code + (if .blocks then "" else "?" end)] | join(" ")' said)" = "$2 anchor_missing?" ] ||
        fail "expected $2: $(cat said)"
}

# follow CONDITION: runs the commands of those findings. A new member is named after its role.
follow() {
    jq -r ".findings[] | select(($1) and .code != \"anchor_missing\")"' | .code as $code | .commands[] | gsub("NEW"; $code)' said |
        sed -E 's/MEMBER|GOVERNOR/metro/g; s/MERCHANT/merchant/g; s/REGION/440300/; s/ITEM/coffee/; s/POINTS/200/' >advice
    bash -ex advice >"$work/advice.log" 2>&1 </dev/null || fail "the advice failed"
}

# begin FOLDER TIME OPTION_OF_INIT…
begin() {
    [ -z "$node" ] || { kill "$node" && wait "$node"; }
    mkdir "$work/$1" && cd "$work/$1" && ln -s "$packs" packs
    set_clock "$2 +0800"
    export HOME=$PWD
    tanjid init --member metro --data-dir data --out . --origin log.example/doctor "${@:3}" \
        --listen "127.0.0.1:$port" --admin "127.0.0.1:$((port + 2))" >/dev/null
    start_one_node -c node.toml
}

# ride_and_sell DAY
ride_and_sell() {
    echo 'operator,rider,ride,start,end,km' >rides.csv
    for card in $(seq 8800112233 8800112252); do echo "Metro,$card,$card,$1 01:00,$1 01:30,12"; done >>rides.csv
    kill "$node" && wait "$node"  # `token add` knows a new member only after a minute or a restart
    start_one_node -c node.toml
    (umask 077 && openssl rand -hex 32 >salt.hex && tanjid token add --member verifier --data-dir data >bearer 2>said)
    said 0 import rides.csv --methodology metro-shenzhen@1 --region 440300 --programme city-points --yes \
        --account-salt salt.hex --event-key "event-${1%%-*}.hex" --key metro.key --open-accounts --operator-key metro.key
    said 0 show batch "$(tanji list batch --json | jq -r .id)"
    has '^counted_ug +–$'
    said 0 waiting --verifier verifier
    has ' 20 +– '
    said 1 show account "$(tanji account of 8800112233 --account-salt salt.hex)"
    has "holder's key with --key"
    said 0 attest "$(tanji list batch --json | jq -r .id)" --accept --key verifier.key --token-file bearer --yes --method sample
    said 0 key new --out phone.key
    said 0 account add-key phone.key --account "$(tanji account of 8800112233 --account-salt salt.hex)" \
        --instruction rides.csv --key metro.key
    code=$(tanji redeem merchant.coffee --key phone.key --json | jq -r .pickup_code | sed 's/..../& /g')
    said 0 confirm "$code" --key merchant.key
    has 'sold: 1 .* 200 points'
}

bare='scheme factors methodology provider programme_owner programme verifier merchant offer'
said 5 doctor

# A name lookup that never returns, and asks no server.
echo 'int pause(void); int getaddrinfo(void) { for (;;) pause(); }' | cc -shared -fPIC -o dns.so -xc -
timeout 600 env LD_PRELOAD="$PWD/dns.so $LD_PRELOAD" tanji doctor --node "http://localhost:$port" --timeout 1 >said 2>&1 || true
has 'cannot find .* no answer in time'

begin stored "$year-06-15 12:00" --rules 1
finds 3 "rules event_key $bare"
said 2 offer publish metro.coffee --title Coffee --price 200 --key metro.key
has 'Vote first: each governor runs tanji rules activate latest'
for finding in rules rules rules paid_again rules_6 rules_7; do
    said 3 doctor --json
    follow ".code == \"$finding\""
    [ -s advice ] || fail "no finding $finding: $(cat said)"
done
finds 3 "event_key $bare wallet_gateway?"
follow '.code != "wallet_gateway"'
finds 0 'sampling_key? custodian_limit? wallet_gateway?'
follow '.code | IN("sampling_key", "custodian_limit")'
ride_and_sell "$year-06-15"

begin december "$year-12-31 20:00"
finds 3 "event_key event_key? $bare wallet_gateway?"
follow .blocks
finds 0 'event_key? sampling_key? custodian_limit? wallet_gateway?'
follow '.code | IN("sampling_key", "custodian_limit")'
ride_and_sell "$year-12-31"

begin january "$year-01-01 03:00"  # still December in UTC
said 3 doctor --lang zh
has '还没有商户'
finds 3 "event_key? event_key $bare wallet_gateway?"
follow '.code != "wallet_gateway"'
finds 0 'sampling_key? custodian_limit? wallet_gateway?'
follow '.code | IN("sampling_key", "custodian_limit")'
ride_and_sell "$year-01-01"
finds 3 'wallet_gateway? gateway' --gateway "http://127.0.0.1:$((port + 3))"

said 0 publish methodology packs/bus-shenzhen.json --scheme sz-ph --key metro.key
finds 0 'factors? provider? verifier? wallet_gateway?'
said 0 role grant metro provider:bus-shenzhen:operator --key metro.key
said 0 role grant metro verifier:bus-shenzhen --key metro.key
said 0 member suspend merchant --reason closed --key metro.key
said 0 methodology withdraw metro-shenzhen@1 --from "$year-01-02" --reason wrong --key metro.key --propose
set_clock "$year-01-02 03:00 +0800"
finds 3 'factors verifier merchant offer wallet_gateway?'
has factors-2.json
echo "doctor: ok"
