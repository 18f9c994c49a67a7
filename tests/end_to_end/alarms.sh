#!/usr/bin/env bash
# An outside witness gives no anchor. Metrics, status and log say why. Then it accepts requests and
# never answers, and the node stops in time nevertheless.
#
#     tests/end_to_end/alarms.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"

# Binds a port. `silent` accepts connections too, and writes the file `asked` at each one.
cat >witness.py <<'END'
import pathlib, signal, socket, sys

port = socket.socket()
port.bind(("127.0.0.1", 0))
if sys.argv[1] == "silent":
    port.listen()
pathlib.Path("port.part").write_text(str(port.getsockname()[1]))
pathlib.Path("port.part").rename("port")
connections = []
while sys.argv[1] == "silent":
    connections.append(port.accept())
    pathlib.Path("asked").touch()
signal.pause()
END
start() { # WITNESS
    rm -f port
    python3 witness.py "$1" &
    pid_of[witness]=$!
    await test -e port
    tanjid start -c node.toml --set drain.delay_s=0 --set drain.deadline_s=1 \
        --set "witnesses.ask=[\"$key http://127.0.0.1:$(cat port)\"]" >>node.log 2>&1 &
    pid_of[node]=$!
    await tanjid status --ready --admin "$admin"
}
stop() {
    kill "${pid_of[node]}"
    wait "${pid_of[node]}" || fail "the node ended with $?"
    kill "${pid_of[witness]}"
    wait "${pid_of[witness]}" || true
    pid_of=()
}

port=$(free_ports)
admin=http://127.0.0.1:$((port + 2))
tanjid init --member ann --data-dir data --out . --origin log.example/alarms \
    --listen "127.0.0.1:$port" --admin "127.0.0.1:$((port + 2))" >steps.log
key=$(tanjid witness key -c node.toml --set witnesses.name=outside.example/witness)

has_failed() {
    curl -sf "$admin/metrics" |
        grep -x 'tanji_anchor_failed{kind="witness",source="outside.example/witness"} 1'
}
start deaf
await has_failed
tanjid status --admin "$admin" | tee status.log
grep 'witness outside.example/witness gives no anchor: .*refused' status.log >/dev/null ||
    fail "the status does not say why"
grep '"anchor.failed"' node.log >/dev/null || fail "the log does not say it"
stop

start silent
rm -f asked
await test -e asked  # a request that has just begun, however long the start took
stop
grep '"anchor.hangs"' node.log >/dev/null || fail "the node waited for the witness"
echo "alarms: ok"
