#!/usr/bin/env python3
"""An alliance of four of which some run the released programs: mixed.sh says what happens."""

import contextlib
import json
import pathlib
import random
import re
import shutil
import sys
import tempfile
import time

from alliance import Api
from cluster import RECOVERY_S, UNREACHABLE, Client, Cluster
from cluster_check import Checker
from cluster_load import Book, Clients, Gap, Teller
from kill_desk import ANY
from story import Failed, check

NODES = 4
SEED = 5
# What a node logs when it takes something that another one says for a fault.
FAULTS = re.compile(r"frame_unknown|frame_malformed|frame_too_large|absurd_message|quarantined")


class Story:
    def __init__(self, build, released):
        self.build, self.released = pathlib.Path(build), pathlib.Path(released)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-mixed-"))
        self.cluster = Cluster(released, self.folder, SEED, NODES)
        self.loads = 0

    def prepare(self):
        """The released programs found the alliance, seed its ledger and start all nodes."""
        cluster = self.cluster
        cluster.alliance.options = ("--rules", "latest")
        cluster.alliance.start_demo()
        desk = Teller(cluster.alliance, random.Random(f"{SEED}/desk"))
        api = Api(cluster.alliance.port)
        desk.prologue(api)
        desk.open_counters(api)
        cluster.alliance.stop_demo()
        self.book = Book(desk)
        self.checker = Checker(cluster, self.book, random.Random(f"{SEED}/checker"))
        for node in cluster.nodes:
            node.launch()
        cluster.await_ready()
        self.members = {each["node"]: each["member"]
                        for each in cluster.nodes[0].ask("/v1/cluster").json()["data"]}
        desk.zero(Client(cluster.nodes[-1].port, 15))
        self.checker.adopt()

    # --- what happens ---

    @contextlib.contextmanager
    def load(self, title):
        """Clients write and read meanwhile; then all nodes show one certified history in which each
        answer has its place."""
        self.loads += 1
        answered = len(self.book.outcomes)
        clients = Clients(self.cluster, self.book, f"{SEED}/{self.loads}")
        try:
            self.await_answers(20)
            yield
            self.await_answers(20)
        finally:
            clients.over.set()
        clients.stop()
        self.checker.quiet()
        self.check_logs()
        kinds = "".join("r" if node.build == self.released else "n" for node in self.cluster.nodes)
        print(f"mixed: {kinds}: {title}: {len(self.book.outcomes) - answered} answered, "
              f"one certified tree of {len(self.checker.tree)} leaves", flush=True)

    def await_answers(self, more):
        wanted = len(self.book.outcomes) + more
        deadline = time.monotonic() + RECOVERY_S
        while len(self.book.outcomes) < wanted:
            check(time.monotonic() < deadline, f"no {more} answers in {RECOVERY_S} s")
            time.sleep(0.05)

    def upgrade(self, node, programs=None):
        node.stop()
        node.build = programs or self.build
        node.launch()
        self.cluster.await_ready()

    def lead(self, node):
        """That node leads."""
        deadline = time.monotonic() + RECOVERY_S
        while (leader := self.cluster.leader()) is not node:
            check(time.monotonic() < deadline, f"node {node.number} does not lead")
            if leader:
                with contextlib.suppress(*UNREACHABLE):
                    Client(leader.admin, 10).ask(
                        "POST", "/admin/transfer", json.dumps({"to": self.members[node.number]}))
            time.sleep(0.1)

    def lose(self, leader):
        """It leads and is killed; the others go on; it comes back."""
        self.lead(leader)
        left = [node for node in self.cluster.nodes if node is not leader]
        gap = Gap(self.cluster, self.book, left)
        leader.kill()
        gap.begin()
        seconds = gap.await_first(RECOVERY_S)
        check(seconds is not None, f"nobody is served after node {leader.number} died")
        self.await_answers(20)
        leader.launch()
        self.cluster.await_ready()
        gap.end()

    def decide(self, node, kind, body):
        """What a node answers to a command that all governors have signed."""
        desk = self.book.desk
        with self.book.lock:
            command = desk.signed(ANY, kind, None, body, desk.governors)
        reply = Client(node.port, 15).ask("POST", command.path, command.text, command.media)
        if reply.status < 300:
            self.book.note_sent(command)
            self.book.keep(command, reply)
        return reply.json()

    def suspend_and_restore(self, node):
        for kind, body in (("member.suspend", {"member": "verify-b", "reason": "story"}),
                           ("member.restore", {"member": "verify-b"})):
            done = self.decide(node, kind, body)
            check(done.get("outcome") == "applied", f"{kind}: {done}")

    def roll_back(self, *nodes):
        """Released programs open what the new ones stored, and execute blocks beside them."""
        for node in nodes:
            self.upgrade(node, self.released)
        self.lead(nodes[0])
        self.suspend_and_restore(nodes[0])
        self.checker.quiet()
        self.check_logs()
        self.check_with(self.released)
        print(f"mixed: {len(nodes)} nodes are rolled back", flush=True)

    # --- what must hold ---

    def check_logs(self):
        for node in self.cluster.nodes:
            found = FAULTS.search(node.log.read_text(errors="replace"))
            check(not found, f"node {node.number} says {found and found[0]}: {node.log}")

    def check_with(self, programs):
        """Receipts that were saved on the way, and the whole history, for the `tanji` given."""
        self.cluster.build = programs
        with self.book.lock:
            kept = list(self.book.certified)
        check(kept, "no receipt was saved")
        self.checker.verify_receipts()
        self.checker.audit()
        self.book.certified = kept

    def await_log_lines(self, wanted):
        """Each node serves a checkpoint with so many lines of log keys."""
        origin = self.cluster.nodes[0].ask("/log/checkpoint").text.splitlines()[0]
        deadline = time.monotonic() + RECOVERY_S
        while True:
            found = [node.ask("/log/checkpoint").text.count(f"\n\N{EM DASH} {origin} ")
                     for node in self.cluster.nodes]
            if found == [wanted] * NODES:
                return
            check(time.monotonic() < deadline, f"log lines at each node: {found}, not {wanted}")
            time.sleep(0.1)

    def run(self):
        begun = time.monotonic()
        self.prepare()
        first, second, third, fourth = self.cluster.nodes
        with self.load("two are upgraded"):
            self.upgrade(fourth)
            self.upgrade(third)
        with self.load("a released leader dies"):
            self.lose(first)
        with self.load("a new leader dies"):
            self.lose(third)
        self.check_with(self.released)
        with self.load("the others are upgraded"):
            self.upgrade(second)
            self.upgrade(first)
        self.await_log_lines(NODES)
        self.check_with(self.released)
        with self.load("a member rests"):
            self.suspend_and_restore(second)
        self.roll_back(first, second)
        with self.load("they are upgraded again"):
            self.upgrade(second)
            self.upgrade(first)
            self.suspend_and_restore(second)
        self.check_with(self.build)
        for node in self.cluster.nodes:
            node.stop()
        self.checker.fsck()
        print(f"mixed: ok, {len(self.book.outcomes)} commands acknowledged, 0 lost, "
              f"{len(self.book.certified)} receipts verified by either program, "
              f"{time.monotonic() - begun:.0f} s")


def main():
    story = Story(*sys.argv[1:])
    kept = True
    try:
        story.run()
        kept = False
    except Failed as failed:
        raise SystemExit(f"mixed: FAILED: {failed}") from failed
    finally:
        story.cluster.close()
        if kept:
            print(f"mixed: the folder is kept: {story.folder}", file=sys.stderr)
        else:
            shutil.rmtree(story.folder, ignore_errors=True)


if __name__ == "__main__":
    main()
