#!/usr/bin/env bash
# Two alliances with one node each witness each other. A reader demands the other one's cosignature.
# Then `south` is rebuilt with another past: `north` refuses it, and the proof convicts its keys.
#
#     tests/end_to_end/witnesses.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

port=$(free_ports 60)
declare -A port_of=([north]=$port [south]=$((port + 10)))
api() { echo "http://127.0.0.1:${port_of[$1]}"; }
start() {
    tanjid start -c "$work/$1/node.toml" >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
    await tanjid status --ready --admin "http://127.0.0.1:$((port_of[$1] + 2))"
}
# publish SIDE NAME: one more leaf, certified.
publish() {
    jq --arg ref "$2-factors@1" '.set = $ref' "$root/packs/factors.json" >"$work/set"
    tanji publish factors "$work/set" --node "$(api "$1")" --key "$work/$1/metro.key" \
        --until certified --save "$work/$1-$2.json" --yes
}
# The size of the newest checkpoint of `south` that one outside witness cosigned.
witnessed() { curl -sf "$(api south)/log/checkpoint?witnesses=1" | sed -n 2p; }
reaches() { [ "$(witnessed)" -ge "$1" ]; }

# --- Each learns the other's log key, and gives the vkey of its witness.
declare -A witness=() log=()
for side in north south; do
    tanjid init --member metro --data-dir "$work/$side/data" --out "$work/$side" \
        --origin "log.example/$side" --listen "127.0.0.1:${port_of[$side]}" \
        --admin "127.0.0.1:$((port_of[$side] + 2))" >"$work/$side.steps"
    tanji trust add "$work/$side/genesis.json" >/dev/null
    log[$side]=$(jq -r '.nodes[0].log' "$work/$side/genesis.json")
    witness[$side]=$(tanjid witness key -c "$work/$side/node.toml" \
        --set "witnesses.name=$side.example/witness")
done
settings() { # SIDE OTHER
    cat >"$work/settings" <<END
ask = ["${witness[$2]} $(api "$2")/witness"]
every_s = 1
cosigns = ["${log[$2]}"]
name = "$1.example/witness"
END
    sed -i "/^\[witnesses\]/r $work/settings" "$work/$1/node.toml"
}
settings north south
settings south north
cp -r "$work/south/data" "$work/before"
start north
start south

# --- A reader who demands the outside witness believes a receipt only with its cosignature.
publish south old
leaf=$(jq .leaf_index "$work/south-old.json")
await reaches $((leaf + 1))
size=$(witnessed)
curl -sf "$(api south)/log/policy" | sed '/^quorum/d' >"$work/policy"
cat >>"$work/policy" <<END
witness north ${witness[north]}
group outside any north
group both all alliance outside
quorum both
END
curl -sf "$(api south)/v1/leaves/$leaf/receipt?size=$size" >"$work/witnessed.json"
tanji verify "$work/witnessed.json" --policy "$work/policy"
if tanji verify "$work/south-old.json" --policy "$work/policy"; then
    fail "a receipt without the outside witness was believed"
fi
curl -sf "$(api north)/witness/$(printf log.example/south | sha256sum | cut -d' ' -f1)/checkpoint" |
    grep '^— north.example/witness ' >/dev/null || fail "north does not show what it cosigned"

# --- The same keys certify another past. Nothing inside that alliance shows it.
stop south
rm -rf "$work/south/data"
mv "$work/before" "$work/south/data"
start south
publish south new
publish south newer
proof() { ls "$work"/south/data/evidence/checkpoint-fork-*.json; }
await proof
tanji verify evidence "$(proof)" | tee "$work/guilty"
grep '^log.example/south/metro+' "$work/guilty" >/dev/null || fail "the evidence convicts no member"
grep anchor.contradicts "$work/south.log" >/dev/null || fail "the node raised no alarm"
if witnessed; then fail "north cosigned another past"; fi
echo "witnesses: ok"
