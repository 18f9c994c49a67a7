#!/usr/bin/env bash
# A browser has seen entries that its ledger then loses for good. On the pages of the successor it says so, and
# after the reader's word it goes on, with the same wallet and without a false alarm from its cache. Then an unrelated
# ledger takes the address, as a second demo does.
#
#     tests/end_to_end/successor_pages.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
contract=$(cd "$here/../../api/pages" && pwd)
"$here/../needs" node20 chromium "$contract"
programs=$(cd "$1" && pwd)
port=$(python3 "$here/ports.py" 4)
work=$(mktemp -d)
node_pid=
stop() {
    [ -z "$node_pid" ] || { kill -9 "$node_pid" && wait "$node_pid"; } 2>/dev/null || true
    node_pid=
}
trap 'stop; rm -rf "$work"' EXIT
export PATH="$programs:$PATH" HOME="$work" LC_ALL=C.UTF-8 NO_COLOR=1 TANJI_NODE="http://127.0.0.1:$port"
unset TANJI_KEY XDG_CONFIG_HOME XDG_DATA_HOME XDG_STATE_HOME

make_keys() { # LEDGER
    tanjid init --keys-only --member metro --address "127.0.0.1:$((port + 1))" \
        --data-dir "$1/data" --out . >/dev/null
}
# start LEDGER OPTIONS...: the only node of the alliance.
start() {
    tanjid init --member metro --data-dir "$1/data" --out "$1" --listen "127.0.0.1:$port" \
        --peers "127.0.0.1:$((port + 1))" --admin "127.0.0.1:$((port + 2))" "${@:2}" >/dev/null
    tanjid start -c "$1/node.toml" --set drain.delay_s=0 >>node.log 2>&1 &
    node_pid=$!
    until tanjid status --ready --admin "http://127.0.0.1:$((port + 2))" >/dev/null 2>&1; do
        kill -0 "$node_pid" || { cat node.log >&2; exit 1; }
        sleep 0.2
    done
}
open() { tanji open --key metro.key --until certified "$@" >/dev/null; }
browse() { node "$contract/test/successor.mjs" "$TANJI_NODE" "$work" "$@"; }

cd "$work"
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
start second --genesis two.json --from backup
for _ in 1 2; do open; done # as many entries as before, so that the last tile has the same address
browse after "$(sha256sum two.json | cut -c1-64)"

stop
make_keys third
tanjid cluster join ./*.member.json --origin log.example/drill --scheme city-ph --out town \
    --role metro:registrar >/dev/null
start third --genesis town/genesis.json
browse other "$(sha256sum town/genesis.json | cut -c1-64)"
