#!/usr/bin/env python3
"""Measures what anchoring costs of a node's CPU time under full load. Run it by hand.

    anchor_cost.py FOLDER_OF_THE_PROGRAMS ANVIL [SECONDS [RECORDS]]

A node gets anchors of one kind at a time, first at the default interval and then every 10 seconds,
while `tanji-bench submit` sends batches. In the last row, the chain's node accepts connections and
never answers, and the other outsiders are asked every 10 seconds. The threads that get anchors are
called `anchors`, so the kernel counts their time separately. Status 1 if a row needs 1 % or more,
or if the silent chain stops the other anchors."""

import json
import pathlib
import re
import signal
import socket
import subprocess
import sys
import tempfile
import urllib.request

from alliance import Alliance
from local_chain import CHAIN, Chain
from ports import free_ports
from story import check, until

HERE = pathlib.Path(__file__).resolve().parent
Settings = dict[str, object]
DEFAULT_S = {"witness": 600, "timestamp": 3_600, "chain": 3_600}
SHORT_S = 10
SECTIONS = {"witness": "witnesses", "timestamp": "timestamps", "chain": "chain"}


def words_of(settings: Settings) -> list[str]:
    return [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]


def cpu_seconds(pid: int) -> tuple[float, float]:
    """Of all threads, and of those that get anchors."""
    whole = anchoring = 0.0
    for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
        used = int((task / "schedstat").read_text().split()[0]) / 1e9
        whole += used
        anchoring += used if (task / "comm").read_text() == "anchors\n" else 0
    return whole, anchoring


def is_ready(port: int) -> bool:
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/readyz"):
            return True
    except OSError:  # refused, or 503
        return False


class Measurement:
    def __init__(self, programs: pathlib.Path, anvil: str, folder: pathlib.Path) -> None:
        self.programs = programs
        self.folder = folder
        self.processes: list[subprocess.Popen[bytes]] = []
        self.chain = Chain(anvil, folder)
        self.alliance = Alliance(programs, folder, seed=5)
        self.node = self.alliance.data / "node-1"

    def start_outsiders(self) -> dict[str, Settings]:
        self.alliance.start_demo()
        self.alliance.stop_demo()
        return {"witness": self.witness(), "timestamp": self.authority(), "chain": self.contract()}

    def run(self, *words: object) -> str:
        done = subprocess.run([str(word) for word in words], capture_output=True, text=True,
                              check=False)
        check(done.returncode == 0, f"{words}: {done.stderr}")
        return done.stdout

    def launch(self, log: str, *words: object) -> subprocess.Popen[bytes]:
        with open(self.folder / log, "ab") as output:
            process = subprocess.Popen([str(word) for word in words], stdout=output, stderr=output)
        self.processes.append(process)
        return process

    def witness(self) -> Settings:
        """A node of another ledger that cosigns the checkpoints of this one."""
        port, folder = free_ports(), self.folder / "witness"
        self.run(self.programs / "tanjid", "init", "--member", "ann", "--data-dir", folder / "data",
                 "--out", folder, "--origin", "log.example/witness", "--listen",
                 f"127.0.0.1:{port}", "--admin", f"127.0.0.1:{port + 2}")
        policy = pathlib.Path(self.alliance.facts["policy"]).read_text()
        log_key = re.findall(r"^log (\S+)", policy, re.MULTILINE)[0]
        words = ["-c", folder / "node.toml", *words_of({
            "witnesses.name": "outside.example/witness", "witnesses.cosigns": f'["{log_key}"]'})]
        key = self.run(self.programs / "tanjid", "witness", "key", *words).strip()
        self.launch("witness.log", self.programs / "tanjid", "start", *words)
        until(lambda: is_ready(port), "the witness does not start")
        return {"witnesses.ask": f'["{key} http://127.0.0.1:{port}/witness"]'}

    def authority(self) -> Settings:
        folder = self.folder / "stamps"
        folder.mkdir()
        self.launch("stamps.log", sys.executable, HERE / "stamp_server.py", folder)
        until((folder / "url").exists, "the time stamp authority does not start")
        return {"timestamps.urls": f'["{(folder / "url").read_text()}"]',
                "timestamps.ca_file": folder / "root.pem"}

    def contract(self) -> Settings:
        settings: Settings = {"chain.url": f"http://127.0.0.1:{self.chain.port}", "chain.id": CHAIN,
                              "chain.final_blocks": 4}
        words = ["-c", self.node / "node.toml", *words_of(settings)]
        address = self.run(self.programs / "tanjid", "chain", "key", *words).strip()
        self.chain.call("anvil_setBalance", address, hex(10**19))
        made = self.run(self.programs / "tanjid", "chain", "deploy", address, *words)
        contract = re.findall(r'contract = "(0x[0-9a-f]{40})"', made)[0]
        return {**settings, "chain.contract": contract}

    def anchors(self) -> dict[str, int]:
        return {kind: len(list(self.node.rglob(f"anchors/*-{kind}-*.json"))) for kind in DEFAULT_S}

    def measure(self, name: str, settings: Settings, seconds: int, records: int) -> dict[str, int]:
        """Prints a row. Returns how many anchors of each kind came meanwhile."""
        node = self.launch("node.log", self.programs / "tanjid", "start", "-c",
                           self.node / "node.toml", *words_of({"drain.delay_s": 0, **settings}))
        until(lambda: is_ready(self.alliance.port), "the node does not start")
        bench = [self.programs / "tanji-bench", "submit", "--node",
                 f"http://127.0.0.1:{self.alliance.port}", "--key",
                 self.alliance.data / "keys/metro.key", "--methodology", "metro-shenzhen@1"]
        load = self.folder / "load"
        self.run(*bench, "--records", records, "--prepare", load)
        kept, before = self.anchors(), cpu_seconds(node.pid)
        done = json.loads(self.run(*bench, "--load", load, "--seconds", seconds, "--json"))
        after = cpu_seconds(node.pid)
        came = {kind: count - kept[kind] for kind, count in self.anchors().items()}
        whole, anchoring = after[0] - before[0], after[1] - before[1]
        share = 100 * anchoring / whole
        shown = ", ".join(f"{count} {kind}" for kind, count in came.items() if count)
        print(f"{name:26} {done['records_per_s']:8} {done['p50_ms']:8.1f} {done['p99_ms']:8.1f} "
              f"{whole:8.2f} {anchoring:9.3f} {share:6.2f}  {shown}", flush=True)
        node.send_signal(signal.SIGTERM)
        node.wait()
        check(share < 1, f"{name}: anchoring needs {share:.2f} % of the CPU time")
        return came

    def close(self) -> None:
        self.alliance.stop_demo()
        self.chain.close()
        for process in self.processes:
            process.kill()
            process.wait()


def main() -> None:
    programs = pathlib.Path(sys.argv[1]).resolve()
    seconds = int(sys.argv[3]) if len(sys.argv) > 3 else 2 * SHORT_S
    records = int(sys.argv[4]) if len(sys.argv) > 4 else 50_000 * seconds
    with tempfile.TemporaryDirectory() as name, socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        silent.listen(1_024)  # the kernel accepts connections, and nobody reads from them
        measurement = Measurement(programs, sys.argv[2], pathlib.Path(name))
        try:
            outsiders = measurement.start_outsiders()
            print(f"{'anchors':26} records/s   p50 ms   p99 ms    CPU s anchors s      %  made")
            measurement.measure("none", {}, seconds, records)
            all_often: Settings = {}
            for kind, settings in outsiders.items():
                interval = f"{SECTIONS[kind]}.every_s"
                measurement.measure(f"{kind}, {DEFAULT_S[kind]} s", settings, seconds, records)
                measurement.measure(f"{kind}, {SHORT_S} s", {**settings, interval: SHORT_S},
                                    seconds, records)
                all_often = {**all_often, **settings, interval: SHORT_S}
            all_often["chain.url"] = f"http://127.0.0.1:{silent.getsockname()[1]}"
            came = measurement.measure(f"all, {SHORT_S} s, silent chain", all_often,
                                       seconds, records)
            check(came["witness"] > 0 and came["timestamp"] > 0, "the silent chain stops others")
        finally:
            measurement.close()
    print("anchor_cost: ok")


if __name__ == "__main__":
    main()
