#!/usr/bin/env bash
# Without any option, every way to found gives the newest rules, and a plan that takes a risk has to accept it.
#
#     tests/end_to_end/defaults.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
newest=$(sed -n 's/.* newest_rules = \([0-9]*\);/\1/p' "$root/ledger/base/rules.h")
members=(bureau wallet metro certco cafe)

# invite STATUS [SCRIPT OF SED]: with a changed copy of the template.
invite() {
    sed -E -e 's/^accept_risks = \[\]/accept_risks = ["no-anchor"]/' \
        -e 's/Example Carbon/Trial/; s/示例碳账本/试点/; s/carbon\.example/log.example/' -e "${2:-}" template.toml >plan.toml
    said "$1" found invite
}

has_newest_rules() {
    [ "$(jq .rules "$1")" = "$newest" ] || fail "$1 has rules $(jq .rules "$1")"
}

echo '== risks'
said 0 found plan --plan template.toml
invite 2 '/^node = "certco/d'
has 'few-voters: three nodes survive an outage'
invite 2 's/^# phone = false/phone = false/'
has 'no-phone'
wuhan='s/深圳市/武汉市/; s/^factors = .*/factors = ["factors-wuhan"]/; s/^methodologies = .*/methodologies = ["metro-wuhan"]/'
invite 2 "$wuhan"
has "example's scheme"
has "example's members.metro.carrier"
gates='s/"sz-ph"/"wh-ph"/; s/^# map = /map = /'
invite 2 "$wuhan; $gates; /^carrier = /d"
has 'metro needs a carrier'
invite 2 "$wuhan; $gates; s/SZMC/WHM/; s/\"no-anchor\"//"
has "no-anchor"
lacks carrier

echo '== a plan with retired keys, and without any term that has a default'
invite 0 '1i defaults = "0.7"\nrules = 5
    /^(correction_days|grant_correction_days|history_days|network_log_days|recovery_days|k_anonymity) =/d'
lacks 'three nodes|phone number|network logs|records close|delete history'
for member in "${members[@]}"; do
    said 0 found join "$member.invitation.json" --member "$member" --dir "$member"
done
said 0 found assemble ./*.reply.json
said 0 found approve founding.json --dir wallet --yes --verbose
lacks 'rules\.activate|history\.set'
has_newest_rules wallet/genesis.json
[ "$(jq -c '[(.nodes | length), .schemes[0].correction_days]' wallet/genesis.json)" = '[4,550]' ] ||
    fail "the genesis file lacks four nodes or 550 days for corrections"
cat wallet/{gateway/gateway.toml,nginx.conf,logrotate.conf} >said
has '^phone = true'
has 'ssl_protocols TLSv1.2 TLSv1.3;'
has 'rotate 190$'

echo '== by hand'
tanjid init --member metro --data-dir alone/data --out alone >/dev/null
has_newest_rules alone/genesis.json
tanjid cluster new --members metro,ev --origin log.example/try --out pair --loopback >/dev/null
has_newest_rules pair/metro/genesis.json
tanjid init --member ev --genesis pair/metro/genesis.json --join 3 --address 127.0.0.1:8461 --data-dir late/data \
    --out late >/dev/null
for file in wallet/node.toml late/node.toml; do
    grep -qF 'cors_origins = ["*"]' "$file" || fail "a saved till cannot use the node of $file"
done
echo "defaults: ok"
