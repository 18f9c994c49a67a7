#!/bin/sh
# The kit for wallets, api/js/, against a demo: one test file passes in Node.js, in Chromium, and in a
# sandbox that has as little as a mini-program. Also its size, its types and its samples, and an erasure and
# groups of commands on a second demo, whose rules know them.
#     kit.sh BUILD_DIR
# Without Chromium or Node.js 20, the other surroundings are tested.
set -eu
tests=$(cd "$(dirname "$0")/.." && pwd)
kit=$tests/../api/js
build=$(cd "$1" && pwd)
contract=$kit
"$(dirname "$0")/../needs" "$contract"
folder=$(mktemp -d)
nodes=
cleanup() {
    for each in $nodes; do
        kill "$each" 2>/dev/null || true
        wait "$each" 2>/dev/null || true
    done
    rm -rf "$folder"
}
trap cleanup EXIT INT TERM
export HOME="$folder/home" LC_ALL=C.UTF-8
mkdir "$HOME"

port=$(python3 "$tests/end_to_end/ports.py" 13)
demo=$folder/demo
erasing=$folder/erasing
# start_demo FOLDER PORT OPTION…
start_demo() {
    kept=$1
    at=$2
    shift 2
    "$build/tanjid" demo --nodes 1 --keep "$kept" --no-input --port "$at" "$@" >"$kept.out" 2>&1 &
    nodes="$nodes $!"
}
start_demo "$demo" "$port"
start_demo "$erasing" $((port + 10)) --rules 3

cd "$kit"
npm run --silent build
size=$(gzip -9 -c dist/index.js | wc -c)
echo "kit: $size bytes after gzip"
if [ "$size" -ge 17500 ]; then
    echo "kit: more than the 17 kB that its README says" >&2
    exit 1
fi
npm run --silent lint
node test/compact.mjs
node test/actions.mjs
node test/package.mjs

tries=0
for each in "$demo" "$erasing"; do
    while [ ! -f "$each/demo.json" ]; do
        tries=$((tries + 1))
        for node in $nodes; do
            if [ $tries -gt 6000 ] || ! kill -0 "$node" 2>/dev/null; then
                cat "$demo.out" "$erasing.out" >&2
                exit 1
            fi
        done
        sleep 0.1
    done
done
node test/app.mjs "$demo" "$erasing"
"$build/tanji" voucher secret >/dev/null 2>&1 # the tills of the shop share it

CHROMIUM=
surroundings='node sandbox'
if "$tests/needs" node20 chromium; then
    CHROMIUM=$(command -v chromium-headless-shell || command -v chromium)
    surroundings="$surroundings chromium"
else
    [ $? = 77 ]
fi
export CHROMIUM
tested=
for each in $surroundings; do
    node test/run.mjs "$demo" "$build" "$each" &
    tested="$tested $!"
done
node test/notices.mjs "$demo" "$build" &
tested="$tested $!"
node test/erasing.mjs "$erasing" "$demo" "$build" &
tested="$tested $!"
node test/sender.mjs "$erasing" "$demo" &
tested="$tested $!"
node test/failover.mjs "$erasing" &
tested="$tested $!"
if [ -n "$CHROMIUM" ]; then
    node test/shopping.mjs "$demo" "$build" &
    tested="$tested $!"
fi
for each in $tested; do
    wait "$each" || { echo "kit: FAILED" >&2; exit 1; }
done
echo "kit: ok"
