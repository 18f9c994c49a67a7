#!/usr/bin/env python3
"""A whole day without a fault raises no alarm: quiet_day.py BUILD_DIR [--minutes 1440]

Four nodes run with a clock that they share, and it goes on by a minute again and again. So a day takes
some minutes. After each of its minutes the metrics are read. Then promtool plays them to the shipped
rules. Accounts are opened, and a node is backed up, as on any day. In the end one reading is changed, to
show that an alarm would have been noticed. It needs promtool and a C compiler."""

import argparse
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE), str(HERE.parent)]
import alarm_rules  # noqa: E402
from cluster import Client, Cluster, Node  # noqa: E402
from story import check  # noqa: E402

SEED = 11
MINUTE_S = 60
COMMAND_EVERY = 10   # minutes
BACKUP_EVERY = 360
SETTLE_S = 0.15      # until each node has heard the clocks of the others again; at least
SAMPLE = re.compile(r"^(tanji_\w+)(?:\{(.*)\})? (\S+)$", re.MULTILINE)
AWAY = "TanjiNeighbourAway"


class QuietDay:
    def __init__(self, build: str, minutes: int) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-quiet-day-"))
        self.cluster = Cluster(pathlib.Path(build).resolve(), self.folder, SEED, 4)
        self.alliance = self.cluster.alliance
        self.minutes = minutes
        self.passed = 0
        self.wanted = alarm_rules.metrics_in(alarm_rules.RULES)
        self.readings: dict[str, dict[int, float]] = {}  # by series and minute

    def prepare(self) -> None:
        self.alliance.start_demo()
        self.alliance.stop_demo()
        self.cluster.use_clocks(time_passes=True)
        for node in self.cluster.nodes:
            node.clock = self.cluster.nodes[0].clock
        self.cluster.await_ready()
        self.begun = time.time()

    def now(self) -> float:
        return time.time() + MINUTE_S * self.passed

    # --- what happens on any day ---

    def open_account(self, node: Node) -> None:
        body = {"account": self.alliance.draw(16).hex(), "kind": "user", "owner": None, "keys": []}
        _, text = self.alliance.sign("account.open", body, self.alliance.key("wallet"),
                                     until=self.now() + 600)
        reply = Client(node.port, 60).ask("POST", "/v1/commands?until=certified&wait=30", text)
        check(reply.status in (200, 201), f"no account is opened: {reply.text[:300]}")

    def back_up(self, node: Node) -> None:
        subprocess.run([self.cluster.build / "tanjid", "backup", "--data-dir", node.folder,
                        "--to", self.folder / "backup"], env=node.environment(), check=True,
                       stdout=subprocess.DEVNULL)

    def read_metrics(self, node: Node) -> None:
        text = Client(node.admin, 60).ask("GET", "/metrics").text
        for name, labels, value in SAMPLE.findall(text):
            if name in self.wanted:
                where = f'job="tanji",instance="node-{node.number}"'
                series = f"{name}{{{labels + ',' if labels else ''}{where}}}"
                self.readings.setdefault(series, {})[self.passed] = self.on_test_time(name, float(value))
        self.readings.setdefault(f'up{{job="tanji",instance="node-{node.number}"}}', {})[self.passed] = 1

    def on_test_time(self, name: str, value: float) -> float:
        """For promtool, the day begins at second 0."""
        return value - self.begun if name.endswith("_timestamp_seconds") and value else value

    def settle(self) -> None:
        """Gives the nodes a real minute for what they do in one, such as an election on a busy machine. They
        need much less."""
        deadline = time.monotonic() + MINUTE_S
        while time.monotonic() < deadline:
            shown = [node.ledger() for node in self.cluster.nodes]
            trees = {each and (each["size"], each["certified_size"]) for each in shown}
            is_whole = len(trees) == 1 and all(each and each["size"] == each["certified_size"] for each in shown)
            if is_whole and all(node.is_ready() for node in self.cluster.nodes):
                return
            time.sleep(0.02)

    def pass_minute(self) -> None:
        self.passed += 1
        self.cluster.nodes[0].offset_clock(MINUTE_S * self.passed)
        time.sleep(SETTLE_S)
        node = self.cluster.nodes[self.passed % len(self.cluster.nodes)]
        if self.passed % COMMAND_EVERY == 0:
            self.open_account(node)
        if self.passed % BACKUP_EVERY == 1:
            self.back_up(self.cluster.nodes[0])
        self.settle()
        for each in self.cluster.nodes:
            self.read_metrics(each)

    # --- what the rules say about it ---

    def story(self, name: str, changed: dict[str, set[int]], rings: set[str]) -> dict[str, object]:
        """`changed`: the minutes in which a series has the value 0 instead."""
        def value(series: str, minute: int) -> str:
            if minute in changed.get(series, ()):
                return "0"
            found = self.readings[series].get(minute)
            return "_" if found is None else f"{found:.6f}"
        minutes = range(1, self.passed + 1)
        return {
            "name": name, "interval": f"{MINUTE_S}s",
            "input_series": [{"series": each, "values": " ".join(value(each, i) for i in minutes)}
                             for each in self.readings],
            "promql_expr_test": [{
                "eval_time": f"{self.passed}m",
                "expr": f'group by (alertname) (count_over_time(ALERTS{{alertstate="firing"}}[{self.passed}m]))',
                "exp_samples": [{"labels": f'{{alertname="{each}"}}', "value": 1} for each in rings]}]}

    def judge(self) -> None:
        alarm_rules.judge([self.story("a quiet day", {}, set())])
        peer = next(each for each in self.readings if each.startswith("tanji_raft_peer_connected"))
        middle = self.passed // 2
        alarm_rules.judge([self.story("a neighbour is away for ten minutes",
                                      {peer: set(range(middle, middle + 10))}, {AWAY})])

    def run(self) -> None:
        try:
            self.prepare()
            begun = time.monotonic()
            while self.passed < self.minutes:
                self.pass_minute()
            took = time.monotonic() - begun
            size, _ = self.cluster.await_same()
            self.judge()
            print(f"quiet_day: {self.passed} minutes in {took:.0f} s, {len(self.readings)} series of 4 nodes, "
                  f"{size} leaves: no alarm")
        finally:
            self.cluster.close()
        shutil.rmtree(self.folder)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", help="the folder of the programs")
    parser.add_argument("--minutes", type=int, default=1440)
    options = parser.parse_args()
    if not shutil.which("promtool"):
        print("quiet_day: no promtool here (Debian: prometheus), skipped")
        sys.exit(77)
    QuietDay(options.build, options.minutes).run()


if __name__ == "__main__":
    main()
