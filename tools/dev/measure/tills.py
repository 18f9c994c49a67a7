"""How long customers wait at the tills of a shop: `tanji-bench till`."""

import json
import pathlib
import subprocess
import time
from typing import Any

from place import Failed, Place, Process, Word, until
from programs import bench_of

TILLS = 20
SALES = 50  # a second, at all tills together
ACCOUNTS = 100
LEAST_S = 3      # for an election, and for the customers who have waited meanwhile
UNDISTURBED_S = 1
SETUP = f"{TILLS} tills at a follower, {SALES} sales a second"


def waits(place: Place, programs: pathlib.Path, folder: pathlib.Path, port: int, seconds: float,
          victim: Process | None = None) -> Any:
    """The waits until the shop may hand over. `victim` is a node that is killed meanwhile."""
    log = place.folder / "tills.log"
    log.unlink(missing_ok=True)
    words: list[Word] = [
        *bench_of(programs), "till", "--node", f"http://127.0.0.1:{port}", "--json", "--demo", folder,
        "--tills", TILLS, "--rate", SALES, "--accounts", ACCOUNTS, "--seconds", max(LEAST_S, round(seconds))]
    tills = place.start(log.name, words, stdout=subprocess.PIPE)
    if victim:
        until(lambda: tills.poll() is not None or "selling" in log.read_text(), "the tills do not open")
        time.sleep(UNDISTURBED_S)
        victim.kill()
    said = tills.communicate()[0]
    if tills.returncode != 0:
        raise Failed(f"tanji-bench till failed: {' '.join(log.read_text().split())[-500:]}")
    return json.loads(said)
