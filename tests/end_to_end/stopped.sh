#!/usr/bin/env bash
# A ledger that release e597424 stopped for good comes back: its nodes start, say which records they lack
# and who has them, and go on once one of them gets the provider's folder. Its data: tests/released/make_stopped.sh
#
#     tests/end_to_end/stopped.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"

# The genesis file has the nodes' addresses, so their ports cannot be chosen here. In a network of its own
# the story meets no other test, wherever the system allows one.
if [ -z "${TANJI_OWN_NETWORK:-}" ] && unshare --map-root-user --net true 2>/dev/null; then
    export TANJI_OWN_NETWORK=1
    exec unshare --map-root-user --net "$BASH" "$0" "$@"
fi
if [ -n "${TANJI_OWN_NETWORK:-}" ]; then
    python3 -c 'import fcntl, socket, struct
SIOCSIFFLAGS, IFF_UP = 0x8914, 1
fcntl.ioctl(socket.socket(), SIOCSIFFLAGS, struct.pack("16sH14x", b"lo", IFF_UP))'
fi

begin_story "$@"
export TANJI_NODE=http://127.0.0.1:19410

members=(metro wallet registry certco)
admin_of() {
    for i in "${!members[@]}"; do
        if [ "${members[i]}" = "$1" ]; then echo "http://127.0.0.1:$((19412 + 10 * i))"; fi
    done
}
start() {
    tanjid start -c "$1/node.toml" --set storage.log_keep_blocks=1 --set drain.delay_s=0 >>"$work/$1.log" 2>&1 &
    pid_of[$1]=$!
}
says() { tanjid status --admin "$(admin_of "$1")" | grep "$2" >/dev/null; }
is_ready() { tanjid status --ready --admin "$(admin_of "$1")" >/dev/null; }

tar -C "$work" --no-same-owner -xJf "$here/../released/e597424/stopped.tar.xz"
cd "$work/stopped"
batch=$(cat batch.id)
needs="needs the records of batch $batch, which metro has"

for member in "${members[@]}"; do start "$member"; done
for member in "${members[@]}"; do
    await says "$member" "$needs: no connected node gave them"
    if is_ready "$member"; then fail "$member calls itself ready"; fi
done
tanjid status --admin "$(admin_of metro)"
[ "$(curl -s -o ready -w '%{http_code}' "$TANJI_NODE/readyz")" = 503 ] || fail "/readyz says ready"
grep records.missing "$work/metro.log" | grep "$needs" >/dev/null || fail "the log does not say it"
curl -sf "$TANJI_NODE/v1/activities/$batch?consistency=local" | grep '"state":"issued"' >/dev/null ||
    fail "the node answers no reads"
tanji trust add city/genesis.json
if tanji --timeout 3 open --key wallet/wallet.key >refused 2>&1; then fail "a command was taken"; fi
grep "$needs" refused || fail "the refusal does not say why"

# fsck names the block, too. Only the right records are taken, and one node is enough.
stop certco
code=0
tanjid fsck --data-dir certco/data 2>found || code=$?
[ $code = 4 ] || fail "fsck ended with $code"
grep "block [0-9]* cannot be executed: it $needs" found || fail "fsck says: $(cat found)"
if tanjid records put batch.id --data-dir certco/data; then fail "any file was taken"; fi
tanjid records put rides.csv.tanji --data-dir certco/data | grep "its records are back"
tanjid records put rides.csv.tanji/*.container --data-dir certco/data | grep "were here already"
tanjid fsck --data-dir certco/data

start certco
for member in "${members[@]}"; do await is_ready "$member"; done
tanji show batch "$batch" | grep -E '^state +revoked' || fail "the revocation was not executed"
for member in metro wallet registry; do
    grep records.found "$work/$member.log" >/dev/null || fail "$member did not get them from another node"
done

# Snapshots are written and equal again, and old blocks go.
pruned() { grep -h log.pruned "$work/$1.log" >/dev/null; }
for member in "${members[@]}"; do
    until pruned "$member"; do tanji open --key wallet/wallet.key --until certified >/dev/null; done
done
last=$(grep -ho 'snapshot.written.*block [0-9]*,' "$work"/*.log | grep -o 'block [0-9]*' | sort | uniq -c | awk '$1 == 4 {print $3}' | sort -n | tail -n 1)
[ "$(grep -ho "block $last, .* manifest [0-9a-f]*" "$work"/*.log | sort -u | wc -l)" = 1 ] ||
    fail "the snapshots of block $last differ"
tanji audit "$TANJI_NODE" --policy city/genesis.json
for member in "${members[@]}"; do stop "$member"; done
for member in "${members[@]}"; do tanjid fsck --data-dir "$member/data"; done
echo "stopped: ok"
