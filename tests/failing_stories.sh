#!/usr/bin/env bash
# In each language, a story fails as soon as its server dies, and says what it waited for. Stopping one is no failure.
set -euo pipefail
cd "$(dirname "$0")/end_to_end"
../needs cc python3 node
TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT

# fails_soon INTERPRETER…: the story is on stdin. Its own timeout is ten minutes.
fails_soon() {
    local said status=0
    said=$(timeout 120 ../story "$@" 2>&1) || status=$?
    [[ $status == 1 && $said == *doomed*ended*waiting*never_ready* ]] || { echo "$1: status $status: $said" && exit 1; }
}

fails_soon bash <<'END'
. ./helpers
begin_story .
sleep 600 & pid_of[stopped]=$!
kill $! && wait $!
(sleep 0.3 && touch ready) &
await test -e ready
false & pid_of[doomed]=$!
await test -e never_ready
END

fails_soon python3 <<'END'
import os, story
log = os.environ["TMPDIR"] + "/log"
story.start(["sleep", 600], log).terminate()
story.start(["sh", "-c", "sleep 0.3; kill -9 $$", "doomed"], log)
story.until(lambda: False, "never_ready")
END

fails_soon node --input-type=module <<'END'
import { startProgram, stopProgram, until } from './story.mjs';
const log = `${process.env.TMPDIR}/log`;
await stopProgram(await startProgram(['sleep', '600'], log, () => true));
const server = await startProgram(['sh', '-c', 'exec sleep 600', 'doomed'], log, () => true);
process.kill(server.pid, 'SIGKILL');
await until(() => false, 'never_ready');
END
