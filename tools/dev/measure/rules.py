"""One node that takes records in batches, on ledgers under several versions of the rules."""

import json
import pathlib

from figures import BATCH, BATCH_CLIENTS, Line, Measured, Work
from place import Kept, Place, Process, Word, free_ports, get, until

FASTEST_RECORDS = 600_000  # a second. The load is made before, and has to last
PACKS = pathlib.Path(__file__).resolve().parents[3] / "packs"
SETUP = f"{BATCH_CLIENTS} clients, {BATCH:,} records a batch, until certified"
SETTINGS = ("--set", "drain.delay_s=0", "--set", "limits.connections_per_address=1024")


class Rules:
    """A new ledger under this version. Its figures want the usual number of people, unlike those of a demo."""

    def __init__(self, place: Place, programs: pathlib.Path, seconds: float, version: int, name: str) -> None:
        self.place, self.programs, self.name = place, programs, name
        self.folder, self.port = place.folder / f"rules-{version}", free_ports(10)
        self.load = place.folder / f"rules-{version}.load"
        place.run([programs / "tanjid", "cluster", "new", "--members", "metro", "--origin", "log.example/rules",
                   "--out", self.folder, "--loopback", "--port", self.port, "--rules", version, "--scheme",
                   "city-ph", "--role", "metro:provider:metro-shenzhen:operator"])
        with place.servers():
            self.start()
            key = ("--key", self.folder / "metro/metro.key")
            self.tanji("publish", "factors", PACKS / "factors.json", "-y", *key)
            self.tanji("publish", "methodology", PACKS / "metro-shenzhen.json", "--scheme", "city-ph", "-y", *key)
            self.tanji("bench", "submit", "--methodology", "metro-shenzhen@1", "--records",
                       round(FASTEST_RECORDS * seconds), "--prepare", self.load, *key)
        self.kept = Kept(place, self.folder)

    def measure(self, nodes: int, delay_ms: int) -> Measured:
        with self.kept.restored(), self.place.servers():
            node = self.start()
            # All of the load, so that both figures are those of the same records.
            sent = json.loads(self.tanji("bench", "submit", "--json", "--load", self.load, "--connections",
                                         BATCH_CLIENTS, "--node-pid", node.pid))
            yield Line(self.name, nodes, Work.RECORDS, delay_ms, SETUP), sent["records_per_s"]
            yield Line(self.name, nodes, Work.CPU, delay_ms, SETUP), sent["node_cpu_us_per_record"]

    def start(self) -> Process:
        node = self.place.start("tanji.log", [
            self.programs / "tanjid", "start", "-c", self.folder / "metro/node.toml", *SETTINGS])
        until(lambda: bool(get(self.port, "/readyz")), "the node is not ready")
        return node

    def tanji(self, *words: Word) -> str:
        return self.place.run([self.programs / "tanji", *words, "--node", f"http://127.0.0.1:{self.port}"],
                              env={"HOME": str(self.place.folder)})
