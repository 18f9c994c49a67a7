"""Reservations and confirmations on Tanji, sent by `tanji-bench`. Each ledger and its signed load are prepared
once, and every measurement runs on a copy."""

import contextlib
import dataclasses
import json
import pathlib
import shutil
import subprocess
from collections.abc import Iterator
from typing import Any

from figures import AT_FOLLOWER, COMMAND_CLIENTS, IN_GROUPS, Line, Measured, Work
from node_cost import Cluster
from place import Failed, Kept, Place, Process, Word, free_ports
from programs import bench_of
from tills import SETUP, waits

GROUP, GROUP_CLIENTS = 250, 8
PAIRS = {"single": 3_750, "groups": 7_500, "lone": 1_000}  # for each of --seconds
LONE_ACCOUNTS = 100


@dataclasses.dataclass(frozen=True)
class Version:
    name: str  # in the tables
    programs: pathlib.Path
    rules: int
    founder: pathlib.Path  # the programs that prepare its ledgers: the older ones, if two versions share them


class Commands:
    def __init__(self, place: Place, programs: pathlib.Path, seconds: float, accounts: int) -> None:
        """`programs` has the load generator, which is the same for all versions."""
        self.place, self.programs, self.seconds, self.accounts = place, programs, seconds, accounts
        self.ledgers: dict[str, tuple[Kept, int]] = {}  # with the first port

    def throughput(self, version: Version, nodes: int, delay_ms: int, variant: str = "") -> Measured:
        """`variant` is empty, AT_FOLLOWER or IN_GROUPS."""
        kind, clients = ("groups", GROUP_CLIENTS) if variant == IN_GROUPS else ("single", COMMAND_CLIENTS)
        with self.running(version, kind, nodes, delay_ms) as (cluster, folder):
            port = cluster.follower if variant == AT_FOLLOWER else cluster.leader
            sent = json.loads(self.mix(port, "--load", folder / "load-0", "--connections", clients))
            if cluster.find_leader() != cluster.leader:
                raise Failed("the leader changed during the load")
            cost = cluster.stop(sent["commands"])
        signed = f"one signature for {GROUP}, no receipts" if kind == "groups" else "each signed"
        setup = f"rules {version.rules}, {clients} clients, {sent['commands']:,} commands, {signed}"
        for work, value in ((Work.COMMANDS, sent["commands_per_s"]), (Work.COMMAND_CPU, cost.cpu_us),
                            (Work.LEADER_CPU, cost.leader_cpu_us), (Work.COMMAND_MEMORY, cost.peak_mib)):
            yield Line(version.name + variant, nodes, work, delay_ms, setup), value

    def lone(self, version: Version, nodes: int, delay_ms: int) -> Measured:
        setup = f"rules {version.rules}, one client, until certified"
        with self.running(version, "lone", nodes, delay_ms) as (cluster, folder):
            for load, (variant, port) in enumerate([("", cluster.leader), (AT_FOLLOWER, cluster.follower)][:nodes]):
                sent = json.loads(self.mix(port, "--load", folder / f"load-{load}", "--connections", 1,
                                           "--seconds", max(1, round(self.seconds)), "--until", "certified"))
                for work, field in ((Work.MEDIAN, "p50_ms"), (Work.SLOWEST, "p99_ms")):
                    yield Line(version.name + variant, nodes, work, delay_ms, setup), sent["reserve"][field]

    def tills(self, version: Version, nodes: int, delay_ms: int) -> Measured:
        with self.running(version, "lone", nodes, delay_ms) as (cluster, folder):
            def wait(victim: Process | None = None) -> Any:
                return waits(self.place, self.programs, folder, cluster.follower, self.seconds, victim)

            def line(work: Work) -> Line:
                return Line(version.name, nodes, work, delay_ms, SETUP)

            calm = wait()
            yield line(Work.WAIT), calm["p50_ms"]
            yield line(Work.LONG_WAIT), calm["p99_ms"]
            yield line(Work.LONGEST_WAIT), wait(cluster.nodes[cluster.leader])["max_ms"]

    @contextlib.contextmanager
    def running(self, version: Version, kind: str, nodes: int, delay_ms: int) -> Iterator[tuple[Cluster, pathlib.Path]]:
        folder = self.place.folder / f"{kind}-{nodes}-{version.rules}"
        if folder.name not in self.ledgers:
            self.ledgers[folder.name] = self.prepare(version, kind, nodes, folder)
        kept, port = self.ledgers[folder.name]
        with kept.restored(), self.place.servers():
            configs = sorted(folder.glob("node-*/node.toml"))
            yield Cluster(self.place, version.programs, configs, port, delay_ms), folder

    def prepare(self, version: Version, kind: str, nodes: int, folder: pathlib.Path) -> tuple[Kept, int]:
        """A demo ledger whose accounts have points. Its folder also holds the loads."""
        port = free_ports(10 * nodes)
        shutil.rmtree(folder, ignore_errors=True)  # of an earlier attempt
        with self.place.servers():
            demo = self.place.start("demo.log", [
                version.founder / "tanjid", "demo", "--keep", folder, "--nodes", nodes, "--port", port,
                "--rules", version.rules, "--json"], stdout=subprocess.PIPE)
            if demo.stdout is None or not demo.stdout.readline():
                said = (self.place.folder / "demo.log").read_text(errors="replace")[-500:]
                raise Failed(f"tanjid demo does not start: {said}")
            demo.terminate()
            demo.wait()
            cluster = Cluster(self.place, version.founder, sorted(folder.glob("node-*/node.toml")), port)
            for load, accounts in enumerate([LONE_ACCOUNTS] * min(nodes, 2) if kind == "lone" else [self.accounts]):
                self.mix(cluster.leader, "--demo", folder, "--prepare", folder / f"load-{load}", "--accounts",
                         accounts, "--pairs", max(1, round(PAIRS[kind] * self.seconds)),
                         *[f"--group={GROUP}"] * (kind == "groups"))
            cluster.stop()
        return Kept(self.place, folder), port

    def mix(self, port: int, *words: Word) -> str:
        return self.place.run([*bench_of(self.programs), "mix", "--json", "--node",
                               f"http://127.0.0.1:{port}", *words])
