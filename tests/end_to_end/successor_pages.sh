#!/usr/bin/env bash
# A browser has seen entries that its ledger then loses for good. On the pages of the successor it says so, and
# after the reader's word it goes on, with the same wallet and without a false alarm from its cache. Then an unrelated
# ledger takes the address, as a second demo does.
#
#     tests/end_to_end/successor_pages.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$root/api/pages
"$here/../needs" chromium "$contract"
port=$(free_ports 4)
stop() { { kill -9 "$node" && wait "$node"; } 2>/dev/null || true; }
export TANJI_NODE="http://127.0.0.1:$port"

make_keys() { # LEDGER
    tanjid init --keys-only --member metro --address "127.0.0.1:$((port + 1))" \
        --data-dir "$1/data" --out . >/dev/null
}
# start LEDGER OPTIONS...: the only node of the alliance.
start() {
    tanjid init --member metro --data-dir "$1/data" --out "$1" --listen "127.0.0.1:$port" \
        --peers "127.0.0.1:$((port + 1))" --admin "127.0.0.1:$((port + 2))" "${@:2}" >/dev/null
    start_one_node -c "$1/node.toml" --set drain.delay_s=0
}
open() { tanji open --key metro.key --until certified "$@" >/dev/null; }
browse() { node "$contract/test/successor.mjs" "$TANJI_NODE" "$work" "$@"; }

make_keys first
tanjid cluster join ./*.member.json --origin log.example/drill --scheme city-ph --out city \
    --role metro:registrar >/dev/null
start first --genesis city/genesis.json
tanji key new --out holder.key >/dev/null
account=$(printf 'a%.0s' {1..32})
open "$account" --keys holder.key
tanjid backup --data-dir first/data --to backup >/dev/null
for _ in 1 2 3; do open; done
browse before "$account"

stop
rm -rf first
make_keys second
tanjid successor plan --from backup --origin log.example/drill-2 --reason "all disks were lost" \
    --out two.json ./*.member.json >/dev/null
tanjid successor sign two.json --key metro.key --disk-lost >/dev/null
tanji trust add two.json >/dev/null 2>&1
start second --genesis two.json --from backup
for _ in 1 2; do open; done # as many entries as before, so that the last tile has the same address
browse after "$(sha256sum two.json | cut -c1-64)"

stop
make_keys third
tanjid cluster join ./*.member.json --origin log.example/drill --scheme city-ph --out town \
    --role metro:registrar >/dev/null
start third --genesis town/genesis.json
browse other "$(sha256sum town/genesis.json | cut -c1-64)"
