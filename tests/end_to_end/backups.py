#!/usr/bin/env python3
"""Backups of four nodes under load, while they delete old blocks and snapshots. Each backup is checked, and a
new node is made from it and checked, too. At the end, a node whose disk is lost is replaced by one that begins
with its backup.

    python3 tests/end_to_end/backups.py FOLDER_OF_THE_PROGRAMS --rounds 50
"""

import argparse
import datetime
import hashlib
import json
import os
import pathlib
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import typing

from alliance import Alliance
from cluster import Client, UNREACHABLE
from cluster_check import Tree
from ed25519 import SigningKey
from ports import free_ports
from snapshot import Node
from story import Failed, check, start_node, until

PACKS = pathlib.Path(__file__).resolve().parents[2] / "packs"
MEMBERS = ("metro", "wallet", "registry", "certco")
EVERY = 16  # blocks between two snapshots
KEEP = 300  # blocks that stay: mostly more than between two backups of a node
WRITERS = 3
PAGE = 500  # leaves in an answer


class Place(Node):
    """A node, and the folder of its backups."""

    def __init__(self, folder: pathlib.Path, member: str, number: int, port: int) -> None:
        super().__init__(folder, 1, port)
        self.member = member
        self.number = number
        self.folder = folder / "alliance" / (member if number <= len(MEMBERS) else f"{member}-{number}")
        self.data = self.folder / "data"
        self.log = folder / f"node-{number}.log"
        self.backup = folder / "backups" / member

    def url(self, offset: int = 0) -> str:
        return f"http://127.0.0.1:{self.port + offset}"

    def cosigned(self) -> int:
        """The leaves that this node has signed for."""
        status = self.ask("/admin/status", self.port + 2).json()
        return next(each["cosigned_size"] for each in status["nodes"] if each["node"] == self.number) or 0


class City:
    def __init__(self, build: str, folder: str, seed: int) -> None:
        self.build = pathlib.Path(build).resolve()
        self.folder = pathlib.Path(folder)
        self.port = free_ports(10 * (len(MEMBERS) + 1))
        self.nodes = [Place(self.folder, member, number, self.port + 10 * (number - 1))
                      for number, member in enumerate(MEMBERS, 1)]
        self.desk = Alliance(build, folder, seed)
        self.over = threading.Event()
        self.writers: list[threading.Thread] = []
        self.faults: list[Exception] = []
        self.written = 0

    def run(self, program: str, *words: object) -> str:
        environment = {**os.environ, "HOME": str(self.folder), "LC_ALL": "C.UTF-8", "TANJI_NODE": self.nodes[0].url()}
        done = subprocess.run([self.build / program, *map(str, words)], capture_output=True, text=True, check=False,
                              env=environment, cwd=self.folder, stdin=subprocess.DEVNULL)
        check(done.returncode == 0, f"{program} {words}: {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def key(self, member: str) -> pathlib.Path:
        return self.folder / f"alliance/{member}/{member}.key"

    def governors(self) -> list[object]:
        return ["--key", self.key("metro"), "--also-key", self.key("wallet"), "--also-key", self.key("registry")]

    def found(self) -> None:
        self.run("tanjid", "cluster", "new", "--members", ",".join(MEMBERS), "--origin", "log.example/backups",
                 "--out", self.folder / "alliance", "--loopback", "--port", self.port, "--snapshot-every", EVERY,
                 "--scheme", "city-ph", "--role", "registry:registrar", "--role",
                 "metro:provider:metro-shenzhen:operator", "--role", "certco:verifier:metro-shenzhen")
        genesis = (self.folder / "alliance/genesis.json").read_bytes()
        self.desk.facts = {"ledger": hashlib.sha256(genesis).hexdigest()}
        for node in self.nodes:
            self.launch(node)
        self.await_ready()
        self.run("tanji", "publish", "factors", PACKS / "factors.json", *self.governors())
        self.run("tanji", "publish", "methodology", PACKS / "metro-shenzhen.json", "--scheme", "city-ph",
                 *self.governors())

    def launch(self, node: Place) -> None:
        node.program = self.build / "tanjid"
        settings = {"storage.log_keep_blocks": KEEP, "storage.flush_s": 1, "storage.min_free_mb": 64,
                    "storage.cache_mb": 64, "log.format": "json"}
        node.process = start_node(node.program, node.folder / "node.toml", node.log, settings)

    def await_ready(self) -> None:
        until(lambda: all(node.is_ready() for node in self.nodes), "the nodes do not get ready")

    # --- load ---

    def ride(self) -> str:
        """A batch that the verifier can still attest, so its records are needed. Returns its id."""
        day = datetime.date.today() - datetime.timedelta(days=1)
        table = self.folder / f"rides-{secrets.token_hex(4)}.csv"
        table.write_text("operator,rider,ride,start,end,km\n" + "".join(
            f"SZMC,c{i},{table.stem}-{i},{day} 08:00,{day} 08:31,12.34\n" for i in range(20)))
        salt = self.folder / "salt.hex"
        if not salt.exists():
            salt.touch(0o600)
            salt.write_text(secrets.token_hex(32) + "\n")
        self.run("tanji", "import", table, "--methodology", "metro-shenzhen@1", "--region", "440300", "--key",
                 self.key("metro"), "--account-salt", salt, "--event-key",
                 self.folder / f"alliance/event-{day.year}.hex", "--open-accounts", "--yes")
        return self.run("tanji", "waiting", "--key", self.key("certco")).splitlines()[-1][:32]

    def begin_load(self) -> None:
        self.writers = [threading.Thread(target=self.write, daemon=True) for _ in range(WRITERS)]
        for writer in self.writers:
            writer.start()

    def write(self) -> None:
        key = SigningKey.read_pem(self.key("wallet"))
        try:
            while not self.over.is_set():
                _, envelope = self.desk.sign("account.open", {
                    "account": self.desk.draw(16).hex(), "kind": "user", "owner": None, "keys": []}, key)
                while not self.over.is_set() and not self.sent(envelope):
                    time.sleep(0.02)
        except Exception as fault:  # told by end_load()
            self.faults.append(fault)

    def sent(self, envelope: str) -> bool:
        try:
            reply = Client(self.desk.dice.choice(self.nodes).port, 30).ask("POST", "/v1/accounts", envelope)
        except UNREACHABLE:
            return False
        check(reply.status in (200, 201, 429, 503), f"{reply.status}: {reply.text}")
        self.written += reply.status < 300
        return reply.status < 300

    def end_load(self) -> None:
        self.over.set()
        for writer in self.writers:
            writer.join()
        if self.faults:
            raise self.faults[0]

    # --- what backups are compared with ---

    def leaves(self, size: int) -> Tree:
        tree, client = Tree(), Client(self.nodes[0].port, 60)
        while len(tree) < size:
            page = client.ask("GET", f"/v1/leaves?from={len(tree)}&limit={min(PAGE, size - len(tree))}")
            check(page.status == 200, page.text)
            for leaf in page.json()["data"]:
                tree.add(hashlib.sha256(b"\0" + leaf["text"].encode()).digest())
        return tree

    def close(self) -> None:
        self.over.set()
        for node in self.nodes:
            if node.process:
                node.process.kill()
                node.process.wait()


Checked = dict[str, typing.Any]


def run_backup(city: City, node: Place) -> Checked:
    done: Checked = json.loads(city.run("tanjid", "backup", "--data-dir", node.data, "--to", node.backup, "--json"))
    return done


def interrupt_backup(city: City, node: Place) -> None:
    """A run that is killed anywhere."""
    words = [city.build / "tanjid", "backup", "--data-dir", node.data, "--to", node.backup]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as killed:
        time.sleep(city.desk.dice.uniform(0, 0.3))
        killed.kill()


def back_up(city: City, number: int) -> Checked:
    """One backup, whose copy is checked and restored. Some runs before it are killed, and some nodes hang."""
    node = city.nodes[number % len(city.nodes)]
    if number % 3 == 1:
        interrupt_backup(city, node)
    signed, begun = node.cosigned(), time.monotonic()
    if number % 5 == 4:
        node.process.send_signal(signal.SIGSTOP)
    done = run_backup(city, node)
    took = time.monotonic() - begun
    node.process.send_signal(signal.SIGCONT)
    copy, new = city.folder / "copy", city.folder / "new"
    shutil.copytree(node.backup, copy)
    found: Checked = json.loads(city.run("tanjid", "backup", "check", copy, "--json"))
    check(found["faults"] == [] and found["block"] == done["block"], f"{node.member}: {done}, {found}")
    check(found["leaves"] >= signed, f"{node.member} had signed for {signed} leaves: {found}")
    city.run("tanjid", "init", "--join", 9, "--member", node.member, "--from", copy, "--data-dir", new / "data",
             "--out", new)
    restored = json.loads(city.run("tanjid", "fsck", "--data-dir", new / "data", "--json"))
    check((restored["blocks"], restored["leaves"], restored["root"]) ==
          (found["block"], found["leaves"], found["root"]), f"{node.member}: {found}, {restored}")
    for folder in (copy, new):
        shutil.rmtree(folder)
    print(f"{number + 1:5}  {node.member:8}  {found['block']:6}  {found['leaves']:6}  {found['certified']:9}  "
          f"{done['new_blocks']:10}  {done['new_snapshot'] or '':>8}  {done['ms']:4}  {took * 1000:7.0f}", flush=True)
    return found


def voters(city: City, node: Place) -> list[int]:
    """Those of the newest membership that the node knows. None while it changes."""
    newest = json.loads(city.run("tanji", "membership", "list", "--node", node.url(), "--json").splitlines()[-1])
    return [each["node"] for each in newest["voters"]] if newest["phase"] == "final" else []


def replace_lost_node(city: City) -> None:
    """The last node loses its disk. What is left is its backup."""
    lost = city.nodes[-1]
    lost.end(signal.SIGKILL)
    run_backup(city, lost)  # its disk still works
    shutil.rmtree(lost.folder / "data")
    for _ in range(5):
        city.run("tanji", "open", "--key", city.key("wallet"))
    number = len(MEMBERS) + 1
    new = Place(city.folder, lost.member, number, city.port + 10 * (number - 1))
    city.run("tanjid", "init", "--join", number, "--member", new.member, "--from", lost.backup, "--data-dir", new.data,
             "--out", new.folder, "--listen", f"127.0.0.1:{new.port}", "--admin", f"127.0.0.1:{new.port + 2}",
             "--address", f"127.0.0.1:{new.port + 1}", "--peers", f"127.0.0.1:{new.port + 1}")
    city.run("tanji", "membership", "decide", "--add", new.folder / f"node-{number}.json", "--remove", lost.number,
             *city.governors())
    city.nodes[-1] = new
    city.launch(new)
    city.await_ready()
    check(not new.events("snapshot.whole"), f"it fetched a snapshot: {new.log}")
    until(lambda: voters(city, new) == [1, 2, 3, number], "the new node does not vote")
    print(f"replaced: node {lost.number} is lost, node {number} began with its backup")


def story(city: City, rounds: int) -> None:
    city.found()
    batch = city.ride()
    city.begin_load()
    print("round  node      block   leaves  certified  new blocks  snapshot    ms  process", flush=True)
    found = [back_up(city, number) for number in range(rounds)]
    city.end_load()
    tree = city.leaves(max(each["leaves"] for each in found))
    for each in found:
        check(tree.root(each["leaves"]).hex() == each["root"], f"this is not what the alliance has: {each}")
    print(f"all {rounds} backups are beginnings of the ledger, {city.written} accounts were opened meanwhile")
    replace_lost_node(city)
    shown = city.run("tanji", "show", "batch", batch, "--node", city.nodes[-1].url())
    check("submitted" in shown, f"the new node says of the batch: {shown}")
    for node in city.nodes:
        node.end(signal.SIGTERM)
        city.run("tanjid", "fsck", "--data-dir", node.data)


def main() -> int:
    words = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    words.add_argument("build")
    words.add_argument("--rounds", type=int, default=50)
    words.add_argument("--seed", type=int, default=secrets.randbelow(1_000_000))
    options = words.parse_args()
    print(f"seed {options.seed}")
    folder = tempfile.mkdtemp(prefix="tanji-backups-")
    city = City(options.build, folder, options.seed)
    try:
        story(city, options.rounds)
    except (Failed, AssertionError) as fault:
        print(f"FAILED: {fault}\nkept: {folder}")
        return 1
    finally:
        city.close()
    shutil.rmtree(folder)
    return 0


if __name__ == "__main__":
    sys.exit(main())
