#!/usr/bin/env python3
"""Rolling upgrades of an alliance under load: how long did clients wait, and was anything lost?

    upgrades.py NEW_PROGRAMS OLD_PROGRAMS [--times 10] [--nodes 4] [--seed S] [--vote]

Both are folders with `tanjid` and `tanji`. The old programs found an alliance once. Each upgrade
begins with a copy of it: clients write and read at all nodes, and the nodes get the new programs one
after the other, the leader last, as docs/upgrading.md says. Then cluster_check.py compares every
answer with the tree, `tanji audit` and `tanji verify` check the history, and `tanjid fsck` the folders.

The old programs are those of the last release, and found the alliance under their latest rules. With --vote, they
found it under the rules before the newest. After the upgrade, the governors activate the newest, which must change no
balance, and the load goes on.

A pause is the longest time without an answer to any writer. For comparison, the leader is killed
afterwards, and an election has to find another one."""

import argparse
import dataclasses
import itertools
import multiprocessing
import multiprocessing.connection
import os
import pathlib
import random
import shutil
import tempfile
import time
import traceback
from typing import Any

from alliance import NEWEST_RULES, Api
from cluster import Client, Cluster
from cluster_check import Checker
from cluster_load import Book, Clients, Teller
from kill_desk import ANY
from story import Failed, check

QUIET_S = 1.0  # load before the first node stops, between two nodes, and after the last one


@dataclasses.dataclass
class Row:
    """What one upgrade came to."""
    answered: int
    lost: int
    pause_s: float
    election_s: float
    receipts: int
    took_s: float

    def text(self, number: int) -> str:
        return (f"{number:>7}{self.answered:>10}{self.lost:>6}{self.pause_s:>9.2f}{self.election_s:>12.2f}"
                f"{self.receipts:>10}{self.took_s:>8.0f}")


HEADING = "UPGRADE  ANSWERED  LOST  PAUSE S  ELECTION S  RECEIPTS  TOOK S"


class TimedBook(Book):  # type: ignore[misc]
    """Knows when each command was answered first."""

    def __init__(self, desk: Teller) -> None:
        super().__init__(desk)
        self.answers: list[float] = []

    def keep(self, command: Any, reply: Any) -> bool:
        before = command.id in self.outcomes
        kept = bool(super().keep(command, reply))
        if kept and not before:
            self.answers.append(time.monotonic())
        return kept

    def longest_pause(self, begun: float, ended: float) -> float:
        times = [begun, *sorted(each for each in self.answers if begun < each < ended), ended]
        return max(after - before for before, after in itertools.pairwise(times))


class Upgrades:
    def __init__(self, options: argparse.Namespace, folder: pathlib.Path) -> None:
        self.new: pathlib.Path = options.new
        self.seed: int = options.seed
        self.votes: bool = options.vote
        self.cluster = Cluster(options.old, folder, options.seed, options.nodes)
        self.founded = folder / "founded"

    def found(self) -> None:
        """The old programs found the alliance. Its folders are kept as they are then."""
        alliance = self.cluster.alliance
        alliance.options = ("--rules", str(NEWEST_RULES - 1) if self.votes else "latest")
        alliance.start_demo()
        self.desk = Teller(alliance, random.Random(f"{self.seed}/desk"))
        api = Api(alliance.port)
        self.desk.prologue(api)
        self.desk.open_counters(api)
        alliance.stop_demo()
        shutil.copytree(alliance.data, self.founded)

    def upgrade(self, number: int) -> Row:
        """In a process of its own, because the desk remembers what it has sent."""
        begun = time.monotonic()
        cluster = self.cluster
        shutil.rmtree(cluster.alliance.data)
        shutil.copytree(self.founded, cluster.alliance.data)
        book = TimedBook(self.desk)
        checker = Checker(cluster, book, random.Random(f"{self.seed}/{number}/checker"))
        for node in cluster.nodes:
            node.launch()
        cluster.await_ready()
        self.desk.zero(Client(cluster.nodes[-1].port, 15))
        checker.adopt()
        clients = Clients(cluster, book, f"{self.seed}/{number}")
        try:
            time.sleep(QUIET_S)
            rolling = time.monotonic()
            self.roll()
            pause = book.longest_pause(rolling, time.monotonic())
            election = self.lose_leader(book)
        finally:
            clients.over.set()
        clients.stop()
        checker.quiet()  # fails if a command was lost or done twice
        if self.votes:
            self.vote(book, checker, number)
        cluster.build = self.new
        checker.verify_receipts()
        checker.audit()
        for node in cluster.nodes:
            node.stop()
        checker.fsck()
        return Row(len(book.outcomes), len(book.open), pause, election, checker.verified,
                   time.monotonic() - begun)

    def roll(self) -> None:
        """One node after the other, each when the one before is ready again, and the leader last."""
        waiting = set(self.cluster.nodes)
        while waiting:
            leader = self.cluster.leader()
            node = min(waiting - {leader} or waiting, key=lambda each: each.number)
            node.stop()
            node.build = self.new
            node.launch()
            self.cluster.await_ready()
            waiting.remove(node)
            time.sleep(QUIET_S)

    def balances(self) -> list[tuple[Any, Any]]:
        """The points and credits of all riders, as each node shows them."""
        alliance = self.cluster.alliance
        token = (alliance.data / "keys/wallet.token").read_text().strip()
        accounts = [each["account"] for each, _ in alliance.holders] + [each for each, _ in self.desk.riders]
        replies = [Client(node.port, 15).ask("GET", f"/v1/accounts/{account}", Authorization=f"Bearer {token}").json()
                   for node in self.cluster.nodes for account in accounts]
        return [(each["points"], each["credits"]) for each in replies]

    def vote(self, book: TimedBook, checker: Checker, number: int) -> None:
        """The governors activate the next rules, and clients go on under them."""
        nodes = self.cluster.nodes
        before, rules = self.balances(), nodes[0].ledger()["rules"] + 1
        check(any(points for points, _ in before), "nobody has points")
        command = self.desk.signed(ANY, "rules.activate", None, {"rules": rules, "block": None}, self.desk.governors)
        reply = Client(nodes[0].port, 15).ask("POST", command.path, command.text, command.media)
        check(reply.status < 300, f"rules {rules} are not activated: {reply.text}")
        book.note_sent(command)
        book.keep(command, reply)
        checker.quiet()
        check(all(node.ledger()["rules"] == rules for node in nodes), f"a node lacks rules {rules}")
        check(self.balances() == before, f"rules {rules} have changed a balance")
        clients = Clients(self.cluster, book, f"{self.seed}/{number}/voted")
        time.sleep(3 * QUIET_S)
        clients.over.set()
        clients.stop()
        checker.quiet()

    def lose_leader(self, book: TimedBook) -> float:
        """The pause when a leader dies."""
        leader = self.cluster.leader_or_any()
        killed, answered = time.monotonic(), len(book.answers)
        leader.kill()
        while len(book.answers) < answered + 20:  # more than could be under way
            time.sleep(0.05)
        pause = book.longest_pause(killed, time.monotonic())
        leader.launch()
        self.cluster.await_ready()
        return pause

    def run_apart(self, number: int) -> Row:
        """upgrade() in a child, so that each one begins with what this process knows."""
        ours, theirs = multiprocessing.Pipe()
        child = multiprocessing.get_context("fork").Process(target=self.report, args=(number, theirs))
        child.start()
        theirs.close()
        try:
            told = ours.recv()
        except EOFError:
            told = "its process ended"
        child.join()
        if not isinstance(told, Row):
            raise Failed(f"upgrade {number}: {told}")
        return told

    def report(self, number: int, reader: multiprocessing.connection.Connection) -> None:
        # `tanji audit` remembers the last history, and each upgrade makes another one.
        os.environ["XDG_STATE_HOME"] = str(self.founded.parent / f"state-{number}")
        try:
            reader.send(self.upgrade(number))
        except Failed as failed:
            reader.send(str(failed))
        except Exception:  # told by the parent
            reader.send(traceback.format_exc())
        finally:
            self.cluster.close()


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("new", type=pathlib.Path)
    parser.add_argument("old", type=pathlib.Path)
    parser.add_argument("--times", type=int, default=10)
    parser.add_argument("--nodes", type=int, default=4)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    parser.add_argument("--vote", action="store_true")
    options = parser.parse_args()
    folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-upgrades-"))
    upgrades = Upgrades(options, folder)
    print(f"upgrades: seed {options.seed}, {options.nodes} nodes, from {options.old}: {folder}", flush=True)
    try:
        upgrades.found()
        print(HEADING, flush=True)
        rows = []
        for number in range(1, options.times + 1):
            rows.append(upgrades.run_apart(number))
            print(rows[-1].text(number), flush=True)
    except Failed as failed:
        raise SystemExit(f"upgrades: FAILED: {failed}\nupgrades: the folder is kept: {folder}") from failed
    finally:
        upgrades.cluster.close()
    check(all(row.lost == 0 for row in rows), "commands were lost")
    shutil.rmtree(folder)
    print(f"upgrades: ok, {len(rows)} upgrades, {sum(row.answered for row in rows)} commands answered, 0 lost, "
          f"longest pause {max(row.pause_s for row in rows):.2f} s, "
          f"longest election {max(row.election_s for row in rows):.2f} s")


if __name__ == "__main__":
    main()
