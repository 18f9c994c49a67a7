"""What wrong_time.sh does, with four real nodes whose clocks are shifted."""

import email.utils
import json
import pathlib
import shutil
import sys
import tempfile
import time

from cluster import UNREACHABLE, Client, Cluster, Node
from story import PATIENCE_S, check, keep_waiting, until

SEED = 7
DAY_S = 86_400


class WrongTime:
    def __init__(self, build: str) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-wrong-time-"))
        self.cluster = Cluster(build, self.folder, SEED, 4)
        self.alliance = self.cluster.alliance

    def set_clocks(self, seconds: float) -> None:
        for node in self.cluster.nodes:
            node.offset_clock(seconds)

    def open_account(self, node: Node) -> dict:
        """Opens an account and waits for its certificate. The command is dated as by a wallet, which
        corrects its clock by the header Date."""
        dated = email.utils.parsedate_to_datetime(node.ask("/livez").headers["Date"]).timestamp()
        body = {"account": self.alliance.draw(16).hex(), "kind": "user", "owner": None, "keys": []}
        _, text = self.alliance.sign("account.open", body, self.alliance.key("wallet"),
                                     until=dated + 600)
        deadline = time.monotonic() + PATIENCE_S
        while True:
            try:
                reply = Client(node.port, 40).ask(
                    "POST", "/v1/commands?until=certified&wait=30", text)
                if reply.status in (200, 201) and reply.json()["certified"]:
                    return reply.json()
                said = reply.text
            except UNREACHABLE as fault:
                said = str(fault)
            check(time.monotonic() < deadline, f"not certified: {said[:300]}")
            keep_waiting(0.5, "the command is certified")

    def alarms(self, node: Node) -> str:
        status = Client(node.admin, 5).ask("GET", "/admin/status").json()
        return " ".join(each["detail"] for each in status["alarms"] if each["code"] == "clock")

    def has_logged(self, node: Node, event: str) -> bool:
        return f'"{event}"' in node.log.read_text(errors="replace")

    def ledger_ahead_s(self) -> float:
        return self.cluster.nodes[0].ledger()["time"] / 1_000 - time.time()

    # --- the story ---

    def prepare(self) -> None:
        self.alliance.start_demo()
        self.alliance.stop_demo()
        self.cluster.use_clocks()
        self.cluster.await_ready()
        self.open_account(self.cluster.nodes[0])

    def while_nodes_run(self) -> None:
        self.set_clocks(2 * DAY_S)
        for node in self.cluster.nodes:
            until(lambda: "jumped 2 days ahead" in self.alarms(node), "an alarm names the jump")
            until(lambda: self.has_logged(node, "clock.jumped"), "the log names it")
        for node in self.cluster.nodes:
            self.open_account(node)
        check(self.ledger_ahead_s() < 60, "ledger time has followed the wrong clocks")
        self.set_clocks(0)
        for node in self.cluster.nodes:
            until(lambda: not self.alarms(node), "the alarm ends")
        self.open_account(self.cluster.nodes[0])
        print("a wrong time server did not reach the ledger", flush=True)

    def while_nodes_start(self) -> None:
        self.cluster.each(lambda node: node.stop())
        self.set_clocks(2 * DAY_S)
        self.cluster.await_ready()
        self.open_account(self.cluster.nodes[0])
        check(self.ledger_ahead_s() > DAY_S, "the nodes cannot know that their clocks are wrong")
        self.set_clocks(0)
        for node in self.cluster.nodes:
            outcome = self.open_account(node)
            check(outcome["certified"], json.dumps(outcome))
        for node in self.cluster.nodes:
            until(lambda: "ledger time is" in self.alarms(node), "an alarm tells it")
            until(lambda: self.has_logged(node, "clock.behind_ledger"), "the log tells it")
        self.cluster.await_same()
        print("ledger time is two days ahead, and the alliance works", flush=True)

    def one_clock(self) -> None:
        node = self.cluster.nodes[2]
        node.offset_clock(10)
        until(lambda: self.has_logged(node, "clock.off"), "the node with a wrong clock says so")
        until(lambda: not node.is_ready(), "it is not ready")
        node.offset_clock(0)
        until(lambda: self.has_logged(node, "clock.right"), "its clock is right again")
        self.cluster.await_ready()
        print("a node whose clock is wrong has a line in its log", flush=True)

    def run(self) -> None:
        try:
            self.prepare()
            self.one_clock()
            self.while_nodes_run()
            self.while_nodes_start()
        finally:
            self.cluster.close()
        shutil.rmtree(self.folder)
        print("wrong_time: ok")


if __name__ == "__main__":
    WrongTime(sys.argv[1]).run()
