#!/usr/bin/env python3
"""Measures what a record costs while a ledger grows: tools/dev/measure/growth.py --help"""

import argparse
import dataclasses
import json
import os
import pathlib
import signal
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True

import retention  # noqa: E402
from facts import facts  # noqa: E402
from place import Failed, Place, Process, Word, free_ports, get, until  # noqa: E402
from programs import bench_of  # noqa: E402
from tables import aligned, number  # noqa: E402

PORTION = 1_000_000  # records that are made, and then sent, at a time
PORTIONS_IN_MEAN = 10  # a single one may or may not have a large merge
JOIN_PATIENCE_S = 3_600
METHODOLOGY = "metro-shenzhen@1"
GOVERNORS = ("metro", "ev", "wallet", "registry", "verico")  # enough of them to decide on nodes


@dataclasses.dataclass(frozen=True)
class Size:
    """The values of one size. All of them are of the node, and not of the load."""

    records: int
    accounts: int
    records_per_s: float
    cpu_us: float           # a record, of the last portions
    memory_mib: float       # the most until then
    disk_bytes: float       # a record, of all of them
    restart_s: float        # after kill -9, until it answers
    audit_records_per_s: float | None = None  # on one core
    join_s: float | None = None  # until a new node has every block


def if_measured(value: float | None) -> str:
    return "" if value is None else number(value)


COLUMNS: tuple[tuple[str, Callable[[Size], str]], ...] = (
    ("records", lambda size: f"{size.records:,}"),
    ("accounts", lambda size: f"{size.accounts:,}"),
    ("records/s", lambda size: number(size.records_per_s)),
    ("CPU a record, µs", lambda size: number(size.cpu_us)),
    ("memory, MiB", lambda size: number(size.memory_mib)),
    ("disk a record, bytes", lambda size: number(size.disk_bytes)),
    ("restart, s", lambda size: number(size.restart_s)),
    ("audit, records/s and core", lambda size: if_measured(size.audit_records_per_s)),
    ("join, s", lambda size: if_measured(size.join_s)),
)


def counts(text: str) -> list[int]:
    """Reads `1e6,1e7`."""
    found = [round(float(word)) for word in text.split(",")]
    if min(found) < PORTION // 1_000 or found != sorted(set(found)):
        raise argparse.ArgumentTypeError(f"{text}: use ascending numbers from 1,000 on")
    return found


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="tools/dev/measure/growth.py",
        description="Sends SYNTHETIC records to one node and measures, at each size, what a record costs, how "
                    "long a restart after kill -9 takes, and how long a new node needs to join.",
        epilog="example: tools/dev/measure/growth.py --programs build/release --sizes 1e6,1e7")
    parser.add_argument("--programs", type=pathlib.Path, required=True, metavar="DIR",
                        help="folder of tanjid, tanji and tanji-bench")
    parser.add_argument("--sizes", type=counts, default=[10**6, 10**7], metavar="LIST",
                        help="numbers of records (default: 1e6,1e7)")
    parser.add_argument("--years", type=int, choices=(3, 6, 9),
                        help="instead of --sizes: issue rides and sell for so many simulated years, report what "
                             "stays with and without a history horizon, and exit with 1 if too much does")
    parser.add_argument("--accounts", type=lambda text: round(float(text)), default=1_000, metavar="N",
                        help=f"accounts that are opened for every {PORTION:,} records (default: 1,000)")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", dest="settings",
                        help="a setting of the node, such as storage.cache_mb=256")
    parser.add_argument("--only-growth", action="store_true", help="neither audit nor join")
    parser.add_argument("--folder", type=pathlib.Path, default=pathlib.Path("/var/tmp"), metavar="DIR",
                        help="where the data lies meanwhile (default: /var/tmp)")
    parser.add_argument("--json", type=pathlib.Path, metavar="FILE", help="write the values, too")
    return parser.parse_args()


class Node:
    """A ledger with one node, as `tanjid demo` makes it."""

    def __init__(self, place: Place, options: argparse.Namespace) -> None:
        self.place, self.programs = place, options.programs.resolve()
        self.port = free_ports(20)
        self.folder = place.folder / "ledger"
        demo = place.start("tanjid.log", [
            self.programs / "tanjid", "demo", "--keep", self.folder, "--nodes", 1, "--port", self.port,
            "--json"], stdout=subprocess.PIPE)
        if demo.stdout is None or not demo.stdout.readline():
            raise Failed(f"tanjid demo does not start: {self.last_words()}")
        demo.terminate()
        demo.wait()
        settings = ["drain.delay_s=0", "rate.member=[0, 0]", "rate.ip=[0, 0]", *options.settings]
        self.settings = [word for setting in settings for word in ("--set", setting)]
        self.process = self.start()

    def start(self) -> Process:
        process = self.place.start("tanjid.log", [
            self.programs / "tanjid", "start", "-c", self.folder / "node-1/node.toml", *self.settings])
        until(lambda: process.poll() is not None or bool(get(self.port, "/readyz")), "the node is not ready")
        if process.poll() is not None:
            raise Failed(f"the node ended: {self.last_words()}")
        return process

    def restart(self) -> float:
        """Kills it. How long it takes from its start until it answers."""
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        begin = time.monotonic()
        self.process = self.start()
        return time.monotonic() - begin

    def run(self, *words: Word) -> str:
        return self.place.run([*words, "--node", f"http://127.0.0.1:{self.port}"], env={"HOME": str(self.place.folder)})

    def tanji(self, *words: Word) -> str:
        return self.run(self.programs / "tanji", *words)

    def submit(self, *words: Word) -> str:
        return self.run(*bench_of(self.programs), "submit", *words)

    def send(self, records: int, accounts: int) -> dict[str, Any]:
        load = self.place.folder / "load"
        self.submit("--key", self.folder / "keys/metro.key", "--methodology", METHODOLOGY,
                    "--records", records, "--accounts", accounts, "--prepare", load)
        sent = json.loads(self.submit("--load", load, "--connections", 4, "--json", "--node-pid", self.process.pid))
        load.unlink()
        return dict(sent)

    def data(self) -> pathlib.Path:
        return next(self.folder.glob("node-1/**/mark")).parent

    def disk_bytes(self) -> int:
        return sum(file.stat().st_blocks * 512 for file in self.data().rglob("*") if file.is_file())

    def audit(self) -> float:
        """How many records a second one core audits, with the token of a verifier."""
        said = json.loads(self.tanji(
            "audit", f"http://127.0.0.1:{self.port}", "--jobs", 1, "--json", "--policy",
            self.folder / "genesis.json", "--token-file", self.folder / "keys/verico.token"))
        return float(said["records_per_second_and_core"])

    def join(self, number: int) -> float:
        """How long a learner takes from its start until it has every block. Removes it again."""
        folder, port = self.place.folder / f"learner-{number}", self.port + 10
        folder.mkdir()
        listen = [word for name, at in (("listen", 0), ("address", 1), ("peers", 1), ("admin", 2))
                  for word in (f"--{name}", f"127.0.0.1:{port + at}")]
        self.place.run([
            self.programs / "tanjid", "init", "--genesis", self.folder / "genesis.json", "--member", "ev",
            "--join", number, "--learner", "--data-dir", folder / "data", "--out", folder, *listen])
        keys = [self.folder / f"keys/{member}.key" for member in GOVERNORS]
        signing: list[Word] = ["--key", keys[0]]
        for key in keys[1:]:
            signing += ["--also-key", key]
        self.tanji("membership", "decide", "--add", folder / f"node-{number}.json", *signing)
        begin = time.monotonic()
        with self.place.servers():
            self.place.start("learner.log", [self.programs / "tanjid", "start", "-c", folder / "node.toml"])
            while not 0 < height(self.port) <= height(port):
                if time.monotonic() - begin > JOIN_PATIENCE_S:
                    raise Failed("the new node does not catch up")
                time.sleep(0.1)
            took = time.monotonic() - begin
            self.tanji("membership", "decide", "--remove", number, *signing)
        return took

    def last_words(self) -> str:
        return (self.place.folder / "tanjid.log").read_text(errors="replace")[-500:]


def height(port: int) -> int:
    """The last block that the node has applied. -1 if it does not answer."""
    for line in get(port + 2, "/metrics").splitlines():
        if line.startswith("tanji_raft_applied_index "):
            return int(float(line.split()[1]))
    return -1


def measure(node: Node, options: argparse.Namespace) -> list[Size]:
    sizes: list[Size] = []
    records = accounts = 0
    for at, wanted in enumerate(options.sizes):
        portions: list[dict[str, Any]] = []
        while records < wanted:
            portion = min(PORTION, wanted - records)
            sent = node.send(portion, options.accounts)
            portions = [*portions, sent][-PORTIONS_IN_MEAN:]
            records += portion
            accounts += options.accounts
            print(f"{records:,} records: {sent['records_per_s']:,} records/s, "
                  f"{sent['node_cpu_us_per_record']} µs CPU a record", file=sys.stderr, flush=True)
        size = Size(
            records=records, accounts=accounts,
            records_per_s=statistics.harmonic_mean(each["records_per_s"] for each in portions),
            cpu_us=statistics.mean(each["node_cpu_us_per_record"] for each in portions),
            memory_mib=sent["node_peak_bytes"] / (1 << 20),
            disk_bytes=node.disk_bytes() / records, restart_s=node.restart())
        if not options.only_growth:
            size = dataclasses.replace(size, audit_records_per_s=node.audit(), join_s=node.join(2 + at))
        sizes.append(size)
        print(table(sizes[-1:]), file=sys.stderr, flush=True)
    return sizes


def table(sizes: list[Size]) -> str:
    rows = [[title for title, _ in COLUMNS], *([show(size) for _, show in COLUMNS] for size in sizes)]
    return "\n".join(aligned(rows))


def measure_retention(options: argparse.Namespace) -> int:
    runs, passed = [], []
    try:
        for run in retention.simulate_all(options):
            runs.append(run)
            passed.append(retention.report(run))
    except (Failed, OSError) as failure:
        sys.exit(f"tools/dev/measure/growth.py: {failure}")
    if options.json:
        values = {"machine": facts(options.folder, options.programs.resolve()),
                  "runs": [dataclasses.asdict(run) for run in runs]}
        options.json.write_text(json.dumps(values, ensure_ascii=False, indent=1) + "\n")
    return 0 if all(passed) else 1


def main() -> int:
    options = read_options()
    os.umask(0o077)
    if options.years:
        return measure_retention(options)
    place = Place(options.folder.resolve())
    try:
        sizes = measure(Node(place, options), options)
        machine = facts(place.folder, options.programs.resolve())
    except (Failed, OSError) as failure:
        print(f"tools/dev/measure/growth.py: {failure}", file=sys.stderr)
        return 1
    finally:
        place.close()
    print("\n".join(aligned([["machine", ""], *([name, fact] for name, fact in machine.items())])))
    print(f"\n{table(sizes)}")
    if options.json:
        values = {"machine": machine, "sizes": [dataclasses.asdict(size) for size in sizes]}
        options.json.write_text(json.dumps(values, ensure_ascii=False, indent=1) + "\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
