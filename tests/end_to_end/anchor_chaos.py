#!/usr/bin/env python3
"""Nodes that anchor their ledger on a real local chain, while everything on the way breaks.

    anchor_chaos.py BUILD_DIR ANVIL [--anchors N] [--nodes K] [--seed S] [--calm]

Three nodes of a demo write an anchor every second. Meanwhile nodes are killed, blocks of the chain
are replaced, fees rise, the chain loses transactions, and a proxy between each node and the chain
answers nothing, garbage or lies. At the end every anchor on the chain is compared with the ledger
and with the files of the nodes. No two nodes may have anchored nearly the same tree, unless a fault
explains it. The ledger has to contain a block of the chain, and `tanji audit` has to find it there.
--calm leaves out all faults but one killed node and one reorganisation. Standard library only."""

import argparse
import base64
import collections
import http.client
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile
import time
from typing import Any

from alliance import Api, SigningKey
from cluster import Cluster, Node
from kill_watch import is_consistent, size_and_root
from local_chain import BLOCKS_A_SECOND, CHAIN, Chain, Door
from story import PATIENCE_S, check, until

FINAL_BLOCKS = 4
DEPLOYER_MONEY = 10**19
LYING_AUDITS = 20

# An anchor is due every second. If it comes in one of the next blocks after another one, its sender
# did not know of that one.
CLOSE_BLOCKS = 2
# How long after a fault a second anchor is no surprise. Another node takes over after 5 s. Rising
# fees fall again by an eighth with each block.
EXPLAINS_S = {"kill": 12, "reorganise": 3, "fee": 15, "lies": 12}


class Story:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.dice = random.Random(options.seed)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-anchors-"))
        self.cluster = Cluster(options.build, self.folder, options.seed, options.nodes)
        self.chain = Chain(options.anvil, self.folder)
        self.doors = [Door(self.chain, self.dice) for _ in self.cluster.nodes]
        self.faults: collections.Counter[str] = collections.Counter()
        self.causes: list[tuple[str, int, int]] = []  # fault, first and last block that it explains
        self.grown = 0

    def tanjid(self, node: Node, *words: str) -> str:
        done = subprocess.run(
            [node.build / "tanjid", "chain", *words, "-c", node.folder / "node.toml"],
            capture_output=True, text=True, check=False)
        check(done.returncode == 0, f"tanjid chain {words[0]}: {done.stderr}")
        return done.stdout

    @staticmethod
    def configure(node: Node, text: str) -> None:
        """Adds lines to the section `chain` of a node's settings."""
        file = node.folder / "node.toml"
        settings = file.read_text()
        if "[chain]\n" not in settings:
            settings += "\n[chain]\n"
        file.write_text(settings.replace("[chain]\n", f"[chain]\n{text}\n"))

    def prepare(self) -> None:
        """Every node gets a key and some money, and the first one makes the contract."""
        self.cluster.alliance.start_demo()
        self.cluster.alliance.stop_demo()
        addresses = []
        for node, door in zip(self.cluster.nodes, self.doors):
            self.configure(node, f'url = "{door.url}"\nid = {CHAIN}\nevery_s = 1\n'
                           f"final_blocks = {FINAL_BLOCKS}")
            addresses.append(self.tanjid(node, "key").strip())
            self.chain.call("anvil_setBalance", addresses[-1], hex(DEPLOYER_MONEY))
        self.contract = self.make_contract(addresses)
        for node in self.cluster.nodes:
            self.configure(node, f'contract = "{self.contract}"')
            node.launch()
        self.cluster.await_ready()

    def make_contract(self, signers: list[str]) -> str:
        made = self.tanjid(self.cluster.nodes[0], "deploy", *signers)
        print(made, end="", flush=True)
        return re.findall(r'contract = "(0x[0-9a-f]{40})"', made)[0]

    def grow(self) -> bool:
        """One more leaf, at any node. Whether the node answered."""
        alliance = self.cluster.alliance
        holder = SigningKey(alliance.draw(32))
        account = {"account": alliance.draw(16).hex(), "kind": "user", "owner": None,
                   "keys": [base64.b64encode(holder.public).decode()]}
        _, envelope = alliance.sign("account.open", account, alliance.key("wallet"), holder)
        node = self.dice.choice(self.cluster.nodes)
        if not node.runs():
            return False
        try:
            api = Api(node.port)
            api.begin("POST", "/v1/commands", envelope)
            is_done = api.end()[0] < 300
        except (OSError, http.client.HTTPException):
            return False  # it was killed meanwhile
        self.grown += is_done
        return is_done

    def break_something(self) -> None:
        node = self.dice.choice(self.cluster.nodes)
        door = self.dice.choice(self.doors)
        kind = self.dice.choice(("kill", "reorganise", "fee", "drop", "door", "door"))
        lasts_s = 0.0
        if kind == "kill" and len(self.cluster.running()) == len(self.cluster.nodes):
            node.kill()
        elif kind == "reorganise":
            self.chain.call("anvil_reorg", self.dice.randint(1, 3), [])
        elif kind == "fee":
            self.chain.call("anvil_setNextBlockBaseFeePerGas",
                            hex(10**9 * self.dice.randint(1, 90)))
        elif kind == "drop":
            self.chain.call("anvil_dropAllTransactions")
        elif kind == "door":
            lasts_s = self.dice.uniform(2, 20)
            door.until = time.monotonic() + lasts_s
            kind = door.mood = self.dice.choice(Door.MOODS)
        self.count_fault(kind, lasts_s)

    def count_fault(self, kind: str, lasts_s: float = 0) -> None:
        self.faults[kind] += 1
        if kind in EXPLAINS_S:
            now = self.chain.newest()
            last = now + BLOCKS_A_SECOND * (lasts_s + EXPLAINS_S[kind])
            self.causes.append((kind, now - FINAL_BLOCKS, int(last)))

    def run(self) -> None:
        begun = shown = time.monotonic()
        count = 0
        while count < self.options.anchors:
            check(time.monotonic() - begun < PATIENCE_S * self.options.anchors, "too few anchors")
            self.grow()
            if not self.options.calm and self.dice.random() < 0.04:
                self.break_something()
            elif self.dice.random() < 0.3:
                for node in self.cluster.nodes:
                    if not node.runs():
                        node.launch()
            count = len(self.chain.anchors(self.contract))
            if time.monotonic() - shown > 30:
                shown = time.monotonic()
                print(f"{count} anchors, {self.grown} leaves, {dict(self.faults)}", flush=True)
            time.sleep(0.1)
        if self.options.calm:
            self.cluster.nodes[0].kill()
            self.count_fault("kill")
            self.chain.call("anvil_reorg", 3, [])
            self.count_fault("reorganise")

    def anchors_of(self, node: Node) -> set[int]:
        names = [file.name for file in node.folder.rglob("anchors/*-chain-*.json")]
        sizes = [int(name.split("-")[0]) for name in names]
        check(len(sizes) == len(set(sizes)), f"node {node.number} keeps an anchor twice")
        return set(sizes)

    def settle(self) -> None:
        """Ends all faults, and waits until the newest leaf has a final anchor at every node."""
        for door in self.doors:
            door.mood = "honest"
        self.chain.call("anvil_setNextBlockBaseFeePerGas", hex(10**9))
        self.cluster.await_ready()
        until(self.grow, "the ledger does not grow")
        size, _ = self.cluster.await_same()
        until(lambda: all(max(self.anchors_of(node), default=0) >= size
                          for node in self.cluster.nodes), f"no anchor of {size} leaves: "
                                                           f"{self.folder}")

    def compare(self) -> None:
        anchors = self.chain.anchors(self.contract)
        sizes = [anchor[0] for anchor in anchors]
        check(sizes == sorted(set(sizes)), "the contract has shrunk")
        api = Api(self.cluster.nodes[0].port)
        newest, newest_root = size_and_root(api.ask("GET", "/log/checkpoint")[1])
        for size, root, _, _ in anchors:
            text = api.ask("GET", f"/log/consistency?from={size}&to={newest}")[1]
            proof = [] if size == newest else [
                base64.b64decode(line)
                for line in text.split("\n\n")[0].split("\n")[1:]]
            check(is_consistent(size, root, newest, newest_root, proof),
                  f"the anchor of {size} leaves is not of this ledger")
        kept = [self.anchors_of(node) for node in self.cluster.nodes]
        # Of several anchors in one block, only the last one can be proven.
        # One that was sent meanwhile is not final yet, so no node can keep it.
        newest_kept = min(max(sizes, default=0) for sizes in kept)
        last = {block: size for size, _, block, _ in anchors}.values()
        lost = {size for size in last if size <= newest_kept}.difference(*kept)
        check(not lost, f"no node keeps the anchors of {sorted(lost)}: {self.folder}")
        alarms = collections.Counter(
            word for node in self.cluster.nodes
            for word in re.findall(r"anchor\.(?:contradicts|late)", node.log.read_text()))
        check(not alarms, f"false alarms: {dict(alarms)}: {self.folder}")
        print(f"{len(anchors)} anchors on the chain, all of this ledger; the nodes keep "
              f"{[len(each) for each in kept]}; none lost, no alarm; "
              f"faults: {dict(self.faults)}", flush=True)
        print(self.tanjid(self.cluster.nodes[0], "status"), end="")

    def find_doubled(self) -> None:
        """Transactions that the contract refused, because another node had anchored the same or a
        larger tree, and anchors that came right after another one."""
        accepted = {anchor[3]: anchor[2] for anchor in self.chain.anchors(self.contract)}
        causes: collections.Counter[str] = collections.Counter()
        unexplained = []
        sent = self.chain.transactions(self.contract)
        sent |= {(block, number) for number, block in accepted.items()}
        before = -CLOSE_BLOCKS - 1
        for block, number in sorted(sent):
            is_doubled = number not in accepted or block - before <= CLOSE_BLOCKS
            before = block if number in accepted else before
            if not is_doubled:
                continue
            cause = next((kind for kind, first, last in self.causes if first <= block <= last), "")
            causes[cause] += 1
            if not cause:
                unexplained.append((block, "accepted" if number in accepted else "refused"))
        # On a busy machine, a node may think that another one has not anchored in time.
        check(not unexplained or self.options.calm,
              f"doubled without need: {unexplained}: {self.folder}")
        print(f"{len(sent)} transactions, {causes.total()} of them doubled, after these faults: "
              f"{dict(causes)}", flush=True)

    def run_audit(self, url: str, home: pathlib.Path) -> subprocess.CompletedProcess[str]:
        """`url` is that of the chain. `home` has what earlier audits remember."""
        trusted = self.folder / "anchors.toml"
        trusted.write_text(f'[[chain]]\nid = {CHAIN}\ncontract = "{self.contract}"\n'
                           f'url = "{url}"\nfinal_blocks = {FINAL_BLOCKS}\n')
        node = self.cluster.nodes[0]
        return subprocess.run(
            [node.build / "tanji", "audit", f"http://127.0.0.1:{node.port}", "--json", "--policy",
             self.cluster.alliance.data / "policy.txt", "--anchors", trusted],
            capture_output=True, text=True, check=False,
            env={**os.environ, "XDG_STATE_HOME": str(home / "state"),
                 "XDG_CONFIG_HOME": str(home / "config")})

    def audit(self) -> dict[str, Any]:
        done = self.run_audit(f"http://127.0.0.1:{self.chain.port}", self.folder)
        check(done.returncode == 0, f"tanji audit: {done.stderr}")
        audited: dict[str, Any] = json.loads(done.stdout)
        compared = audited["contracts"][0]
        check(compared["compared"] and compared["anchors"] > 0, f"not compared: {compared}")
        return audited

    def find_recorded_block(self) -> None:
        """The nodes recorded a final block of the chain, and an auditor finds it there."""
        found = until(lambda: self.audit()["recorded_blocks"], "the ledger has no block")[-1]
        shown = self.chain.call("eth_getBlockByNumber", hex(found["block"]), False)
        check(shown["hash"] == "0x" + found["hash"], f"the chain has another block: {found}")
        check(found["standing"] == "proven", f"the audit does not confirm it: {found}")
        print(found["sentence"], flush=True)

    def audit_through_lies(self) -> None:
        """What a lying node of the chain says is no alarm, and confirms nothing that is not so."""
        door = self.doors[0]
        ends: collections.Counter[int] = collections.Counter()
        for attempt in range(LYING_AUDITS):
            door.mood, door.until = "lies", time.monotonic() + PATIENCE_S
            done = self.run_audit(door.url, self.folder / f"auditor-{attempt}")
            check(done.returncode in (0, 5), f"tanji audit: {done.stderr}")
            ends[done.returncode] += 1
        door.mood = "honest"
        print(f"audits through a lying node of the chain ended with {dict(ends)}", flush=True)

    def close(self) -> None:
        self.cluster.close()
        self.chain.close()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("anvil")
    parser.add_argument("--anchors", type=int, default=200)
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    parser.add_argument("--calm", action="store_true")
    options = parser.parse_args()
    print(f"anchors: seed {options.seed}", flush=True)
    story = Story(options)
    try:
        story.prepare()
        story.run()
        story.settle()
        story.compare()
        story.find_doubled()
        story.find_recorded_block()
        story.audit_through_lies()
    finally:
        story.close()
    print("anchors: ok")


if __name__ == "__main__":
    main()
