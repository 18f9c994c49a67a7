#!/usr/bin/env python3
"""Which alarm rings when, for each kind of fault of tools/chaos:

    alarm_table.py BUILD_DIR [--quiet-minutes 5] [--only WORD] [--seed S]

Four nodes run under a light load, and a Prometheus with the shipped rules reads their metrics. First
nothing is wrong, and no alarm may ring. Then one fault after the other happens, and lasts until the
alarm that is meant for it rings. Printed is a table: fault, alarm, seconds, what the alarm says to
do. It needs prometheus, and for full disks the right to mount (run it as root under
`unshare --mount`). Standard library only."""

import argparse
import dataclasses
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time
import urllib.parse
import urllib.request
from collections.abc import Callable

import chaos
from cluster import Cluster, Node
from cluster_load import Clients
from ports import free_ports
from story import Failed, check, keep_waiting, start

MONITORING = pathlib.Path(__file__).resolve().parents[2] / "docs/monitoring"
RULES = MONITORING / "tanji-rules.yml"
DASHBOARD = MONITORING / "tanji-dashboard.json"
# Panels without data while all is well, or without a backup and a certificate.
EMPTY = {"Checks that fail", "Since the last backup", "Until the API's certificate ends"}
PATIENCE_S = 600  # ends a test that hangs; the slowest alarm here takes two minutes
EVERY_S = 5


class Prometheus:
    """Reads the metrics of all nodes, as an operator would set it up."""

    def __init__(self, folder: pathlib.Path, nodes: list[Node], members: dict[int, str]) -> None:
        self.port = free_ports(1)
        settings = {
            "global": {"scrape_interval": f"{EVERY_S}s", "evaluation_interval": f"{EVERY_S}s"},
            "rule_files": [str(RULES)],
            "scrape_configs": [{"job_name": "tanji", "static_configs": [
                {"targets": [f"127.0.0.1:{node.admin}"],
                 "labels": {"instance": members[node.number]}} for node in nodes]}],
        }
        file = folder / "prometheus.json"  # JSON is YAML, too
        file.write_text(json.dumps(settings))
        self.process = start(["prometheus", f"--config.file={file}", f"--storage.tsdb.path={folder}/prometheus",
                              f"--web.listen-address=127.0.0.1:{self.port}"], folder / "prometheus.log")

    def ask(self, path: str, **fields: str) -> dict[str, list[dict[str, dict[str, str]]]]:
        query = urllib.parse.urlencode(fields)
        with urllib.request.urlopen(
                f"http://127.0.0.1:{self.port}/api/v1/{path}?{query}", timeout=10) as reply:
            return json.load(reply)["data"]

    def ringing(self) -> list[dict[str, dict[str, str]]]:
        """The alarms that ring now, with their labels and annotations."""
        try:
            alerts = self.ask("alerts")["alerts"]
        except OSError:
            check(self.process.poll() is None, "prometheus has ended: see prometheus.log")
            return []
        return [each for each in alerts if each["state"] == "firing"]

    def check_dashboard(self) -> None:
        panels = [each for each in json.loads(DASHBOARD.read_text())["panels"] if "targets" in each]
        for panel in panels:
            for target in panel["targets"]:
                found = self.ask("query", query=target["expr"].replace("$instance", ".*"))["result"]
                check(found or panel["title"] in EMPTY, f"the panel {panel['title']!r} is empty")
        print(f"the dashboard's {len(panels)} panels have data", flush=True)

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait()


@dataclasses.dataclass
class Fault:
    title: str
    act: Callable[[Cluster, Node], None]
    alarm: str
    about: str = "instance"  # the label that names the broken node
    leader: bool = False     # breaks the leader instead of another node


def others(cluster: Cluster, node: Node) -> list[Node]:
    return [each for each in cluster.nodes if each is not node]


def kill_majority(cluster: Cluster, node: Node) -> None:
    for each in others(cluster, node)[:2]:
        each.kill()


def cut_off(cluster: Cluster, node: Node) -> None:
    for each in others(cluster, node):
        cluster.links.cut(node.number, each.number, "reset")
        cluster.links.cut(each.number, node.number, "reset")


def lose_packets(cluster: Cluster, node: Node) -> None:
    """All that one neighbour sends to the node and back is lost, while connections stay."""
    other = others(cluster, node)[0]
    cluster.links.cut(node.number, other.number, "hold")
    cluster.links.cut(other.number, node.number, "hold")


def cut_link(cluster: Cluster, node: Node) -> None:
    other = others(cluster, node)[0]
    cluster.links.cut(node.number, other.number, "reset")
    cluster.links.cut(other.number, node.number, "reset")


def fill_disk(_: Cluster, node: Node) -> None:
    node.may_end = True
    with open(node.folder / "filler", "wb") as filler:
        disk = os.fstatvfs(filler.fileno())
        os.posix_fallocate(filler.fileno(), 0, disk.f_bavail * disk.f_frsize - (48 << 20))


def freeze_disk(_: Cluster, node: Node) -> None:
    assert os.path.ismount(node.folder), "only a disk of its own may be frozen"
    subprocess.run(["fsfreeze", "--freeze", node.folder], check=True)


FAULTS = [
    Fault("kill: a node", lambda _, node: node.kill(), "TanjiNodeDown"),
    Fault("kill: the leader", lambda _, node: node.kill(), "TanjiNodeDown", leader=True),
    Fault("kill: a node, seen by its neighbours", lambda _, node: node.kill(), "TanjiNeighbourAway",
          "operator"),
    Fault("kill: two of four", kill_majority, "TanjiNoLeader"),
    Fault("pause: a node (SIGSTOP)", lambda _, node: node.pause(), "TanjiNeighbourHangs", "operator"),
    Fault("cut: a node from all others", cut_off, "TanjiCutOff"),
    Fault("cut: one link", cut_link, "TanjiNeighbourAway", "operator"),
    Fault("cut: one link loses all packets", lose_packets, "TanjiNeighbourHangs", "operator"),
    Fault("disk: nearly full", fill_disk, "TanjiDiskFull"),
    Fault("disk: hangs", freeze_disk, "TanjiDiskHangs"),
    Fault("clock: 5 s behind", lambda _, node: node.offset_clock(-5), "TanjiClockOff"),
    Fault("clock: an hour ahead", lambda _, node: node.offset_clock(3600), "TanjiClockOff"),
]


class Table:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.story = chaos.Story(options)
        self.cluster = self.story.cluster
        self.rows: list[tuple[str, ...]] = []

    def prepare(self) -> None:
        self.story.prepare()
        nodes = self.cluster.nodes
        status = json.loads(chaos.Client(nodes[0].admin, 10).ask("GET", "/admin/status").text)
        self.members = {each["node"]: each["member"] for each in status["nodes"]}
        self.prometheus = Prometheus(self.story.folder, nodes, self.members)
        self.clients = Clients(self.cluster, self.story.book, self.options.seed, writers=1, readers=1,
                               pace_s=0.5)

    def watch_quiet(self) -> None:
        minutes = self.options.quiet_minutes
        end = time.monotonic() + 60 * minutes
        while time.monotonic() < end:
            rings = self.prometheus.ringing()
            check(not rings, f"nothing is wrong, and this rings: {json.dumps(rings, indent=1)}")
            time.sleep(EVERY_S)
        print(f"{minutes:g} quiet minutes: no alarm", flush=True)
        self.prometheus.check_dashboard()

    def pick(self, fault: Fault) -> Node:
        leader = self.cluster.leader_or_any()
        return leader if fault.leader else others(self.cluster, leader)[-1]

    def await_alarm(self, fault: Fault, node: Node) -> None:
        begun = time.monotonic()
        wanted = {"alertname": fault.alarm, fault.about: self.members[node.number]}
        while True:
            rings = self.prometheus.ringing()
            for each in rings:
                if wanted.items() <= each["labels"].items():
                    seconds = f"{time.monotonic() - begun:.0f}"
                    also = sorted({every["labels"]["alertname"] for every in rings} - {fault.alarm})
                    self.rows.append((fault.title, fault.alarm, seconds, ", ".join(also) or "–",
                                      each["annotations"]["description"]))
                    print(" | ".join(self.rows[-1]), flush=True)
                    return
            check(time.monotonic() - begun < PATIENCE_S,
                  f"{fault.title}: {wanted} does not ring: {json.dumps(rings, indent=1)}")
            keep_waiting(0.5, f"{fault.alarm} fires")

    def thaw_disks(self) -> None:
        for node in self.cluster.mounted:
            subprocess.run(["fsfreeze", "--unfreeze", node.folder], stderr=subprocess.DEVNULL,
                           check=False)  # it refuses those that are not frozen

    def await_silence(self) -> None:
        self.thaw_disks()
        self.story.heal(chaos.random.Random(self.options.seed))
        deadline = time.monotonic() + PATIENCE_S
        while rings := self.prometheus.ringing():
            check(time.monotonic() < deadline,
                  f"all is well again, and this rings: {json.dumps(rings, indent=1)}")
            time.sleep(1)

    def run(self) -> None:
        self.prepare()
        self.watch_quiet()
        for fault in FAULTS:
            is_possible = self.cluster.mounted or not fault.title.startswith("disk")
            if self.options.only in fault.title and is_possible:
                node = self.pick(fault)
                fault.act(self.cluster, node)
                self.await_alarm(fault, node)
                self.await_silence()
        print("\n| fault | alarm | seconds | rings, too | what it says to do |\n|---|---|---|---|---|")
        for row in self.rows:
            print("| " + " | ".join(each.replace("|", r"\|") for each in row) + " |")

    def close(self) -> None:
        if hasattr(self, "clients"):
            self.clients.over.set()
        if hasattr(self, "prometheus"):
            self.prometheus.stop()
        self.thaw_disks()
        self.cluster.close()


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("build")
    parser.add_argument("--quiet-minutes", type=float, default=5)
    parser.add_argument("--only", default="", help="only faults with this word in their title")
    parser.add_argument("--seed", type=int, default=int(time.time()))
    options = parser.parse_args(namespace=argparse.Namespace(
        nodes=4, known=None, folder=None, kinds=list(chaos.KINDS), pace=0.5))
    if not shutil.which("prometheus"):
        print("alarm_table: no prometheus here (Debian: prometheus), skipped")
        sys.exit(77)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("asked to end"))  # and clean up
    table = Table(options)
    try:
        table.run()
    except Failed as failed:
        raise SystemExit(f"alarm_table: FAILED: {failed}: {table.story.folder}") from failed
    finally:
        table.close()
    shutil.rmtree(table.story.folder, ignore_errors=True)


if __name__ == "__main__":
    main()
