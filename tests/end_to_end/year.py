#!/usr/bin/env python3
"""The year of year.sh: each month changes the alliance while clients write and read."""

import base64
import contextlib
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import zlib

from alliance import NEWEST_RULES, Api, SigningKey
from cluster import RECOVERY_S, Client, Cluster, Node
from cluster_check import Checker
from cluster_load import Book, Clients, Teller
from kill_desk import ANY, PICKUP
from story import Failed, check, keep_waiting, sign, until

NODES, SEED, SHOPS = 4, 15, 10
PROOF_TYPE = "application/vnd.tanji.key-proof+json"


class Desk(Teller):
    """What the story itself does leads to nothing that the clients go on with."""

    def __init__(self, *parts):
        super().__init__(*parts)
        self.of_story = set()

    def learn(self, command):
        if command.id not in self.of_story:
            super().learn(command)


class Year:
    def __init__(self, build):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-year-"))
        self.cluster = Cluster(build, self.folder, SEED, NODES, places=NODES + 2)
        self.alliance = self.cluster.alliance
        self.alliance.options = ("--rules", str(NEWEST_RULES - 1))
        self.dice = random.Random(SEED)
        self.receipts = []  # (month, file)
        self.newest = NODES  # number of the newest node
        self.done = {}      # id → leaf of what the story itself sent

    def prepare(self):
        self.alliance.start_demo()
        self.desk = Desk(self.alliance, random.Random(f"{SEED}/desk"))
        api = Api(self.alliance.port)
        self.desk.prologue(api)
        self.desk.open_counters(api)
        self.alliance.stop_demo()
        self.book = Book(self.desk)
        self.checker = Checker(self.cluster, self.book, random.Random(f"{SEED}/checker"))
        for node in self.cluster.nodes:
            node.launch()
        self.cluster.await_ready()
        self.desk.zero(Client(self.cluster.nodes[-1].port, 15))
        self.checker.adopt()

    # --- sending ---

    def send(self, kind, body, keys):
        """One command, until any node has applied it."""
        with self.book.lock:
            command = self.desk.signed(ANY, kind, None, body, keys)
            self.desk.of_story.add(command.id)
            self.book.note_sent(command)
        deadline = time.monotonic() + RECOVERY_S
        while True:
            check(time.monotonic() < deadline, f"{kind} has no outcome")
            with contextlib.suppress(OSError):
                port = self.dice.choice(self.cluster.running()).port
                reply = Client(port, 20).ask("POST", command.path, command.text, command.media)
                if self.book.keep(command, reply):
                    break
            keep_waiting(0.05, f"{kind} has an outcome")
        check(reply.status < 300, f"{kind} {body} gave {reply.text[:400]}")
        self.done[command.id] = self.book.outcomes[command.id][0]
        return command

    def attempt(self, kind, body, key, node):
        """A command whose key may be dead. Returns its leaf, or None if it was turned away, and its code."""
        with self.book.lock:
            command = self.desk.signed(ANY, kind, None, body, [key])
            self.desk.of_story.add(command.id)
        status, text = Api(node.port).ask("POST", command.path, command.text, command.media)
        answer = json.loads(text)
        if status >= 300 and not answer["recorded"]:
            return None, answer["code"]
        self.book.note_sent(command)
        check(self.book.keep(command, Client(node.port, 20).ask("POST", command.path, command.text, command.media)),
              f"{command.id} has no second answer")
        return self.book.outcomes[command.id][0], answer.get("code")

    def decide(self, kind, body, by_votes=True):
        """The governors agree: in one envelope, or each with a vote at a node of its own."""
        governors = self.desk.governors
        if not by_votes:
            return self.send(kind, body, governors)
        opened = self.send("proposal.open", {
            "action": {"type": kind, "v": 1, "body": body},
            "expires_at": int(time.time() * 1000) + 86_400_000}, governors[:1])
        digest = self.leaf(opened.id)["digest"]
        for governor in governors[1:]:
            last = self.send("proposal.vote", {
                "proposal": opened.id, "digest": digest, "approve": True}, [governor])
            effect = self.leaf(last.id)["effects"]["proposal"]
            if effect["state"] != "open":
                break
        check(effect["state"] == "executed", f"{kind} was {effect}")
        return last

    def ask(self, target, node=None):
        """What a node answers. One that is busy or behind is asked again, like any other."""
        deadline = time.monotonic() + RECOVERY_S
        while True:
            reply = (node or self.dice.choice(self.cluster.running())).ask(target, 15)
            if reply and reply.status == 200:
                return reply.json()
            check((reply is None or reply.status == 503) and time.monotonic() < deadline,
                  f"{target} gave {reply and reply.text[:300]}")
            keep_waiting(0.1, f"a node answers {target}")

    def leaf(self, command):
        return self.ask(f"/v1/leaves/{self.done[command]}")["value"]

    def new_key(self, member, purposes, refund_limit=None):
        """(key, its entry in a command) with the proof that it belongs to the member."""
        key = SigningKey(self.alliance.draw(32))
        public = base64.b64encode(key.public).decode()
        claim = json.dumps({"ledger": self.alliance.facts["ledger"], "member": member,
                            "purpose": "member", "public": public}, separators=(",", ":")).encode()
        proof = sign(key, PROOF_TYPE, claim)
        return key, {"public": public, "purposes": purposes, "until": None,
                     "refund_limit": refund_limit, "proof": base64.b64encode(proof).decode()}

    @contextlib.contextmanager
    def month(self, name):
        """Clients write and read meanwhile. Afterwards all nodes show one certified history, in
        which each answer has its place."""
        begun, answered = time.monotonic(), len(self.book.outcomes)
        clients = Clients(self.cluster, self.book, f"{SEED}/{name}", nodes=self.cluster.running())
        try:
            yield
            time.sleep(0.3)
        finally:
            clients.over.set()
        clients.stop()
        self.checker.quiet()
        self.keep_receipt(name)
        print(f"year: {name}: {len(self.book.outcomes) - answered} commands, "
              f"{time.monotonic() - begun:.0f} s", flush=True)

    def keep_receipt(self, name):
        with self.book.lock:
            kept, self.book.certified = self.book.certified, []
        for number, packed in kept[-2:]:
            file = self.folder / f"{len(self.receipts)}-{number}.json"
            file.write_bytes(zlib.decompress(packed))
            self.receipts.append((name, file))

    # --- the months ---

    def new_rules(self):
        self.decide("rules.activate", {"rules": NEWEST_RULES, "block": None}, by_votes=False)
        for node in self.cluster.nodes:
            until(lambda node=node: node.ledger()["rules"] == NEWEST_RULES, f"node {node.number}: rules")

    def shops(self):
        """The wallet enrols ten shops. One of them sells a coffee with its till."""
        self.decide("role.grant", {"member": "wallet", "role": "acquirer", "scope": [],
                                   "rank": None, "until": None})
        self.shop_keys = {}
        for number in range(SHOPS):
            shop = f"cafe-{number}"
            key, entry = self.new_key(shop, ["command"])
            self.send("shop.enrol", {"shop": shop, "name": {"en": shop, "zh": "咖啡"},
                                     "region": "440300", "keys": [entry]},
                      [self.desk.keys["wallet"]])
            self.shop_keys[shop] = key
        till, entry = self.new_key("cafe-0", ["till"], "100")
        self.send("key.add", {"member": "cafe-0", "key": entry}, [self.shop_keys["cafe-0"]])
        offer = {**self.alliance.offer("latte", 5, 10, pickup=True), "offer": "cafe-0.latte"}
        self.send("offer.publish", offer, [self.shop_keys["cafe-0"]])
        holder, key = self.alliance.holders[0]
        bought = self.send("redemption.reserve",
                           self.alliance.reserve(holder, "cafe-0.latte", 5), [key])
        self.send("redemption.confirm", self.alliance.confirm(bought.id, 5, PICKUP.hex()), [till])

    def verifier(self):
        """A new verifier joins and attests a ride."""
        key, entry = self.new_key("verify-c", ["command"])
        self.decide("member.admit", {
            "member": "verify-c", "name": {"en": "Verifier C", "zh": "核查丙"}, "region": "440300",
            "keys": [entry], "roles": [{"role": "verifier", "scope": ["metro-shenzhen"],
                                        "rank": None, "until": None}]})
        holder, _ = self.alliance.holders[0]
        body, keys, record = self.desk.ride(holder["account"], 5_000)
        with self.book.lock:
            ride = self.desk.signed("activity.submit", "activity.submit", None, body, keys, record)
            self.desk.of_story.add(ride.id)
            self.book.note_sent(ride)
        reply = Client(self.cluster.nodes[0].port, 20).ask(
            "POST", ride.path, ride.text, ride.media)
        check(self.book.keep(ride, reply), f"the ride gave {reply.text[:300]}")
        self.send("activity.attest", self.desk.attest(ride.id)[0], [key])

    def suspended(self):
        member = SigningKey.read_pem(self.alliance.data / "keys/verify-b.key")
        self.decide("member.suspend", {"member": "verify-b", "reason": "contract under review"})
        body = {"key": member.id, "reason": "lost"}
        self.ask("/v1/members/verify-b", self.cluster.nodes[0])  # it has the suspension now
        found = self.attempt("key.revoke", body, member, self.cluster.nodes[0])
        check(found == (None, "member_suspended"), f"a suspended member got {found}")
        self.decide("member.restore", {"member": "verify-b"}, by_votes=False)
        check(self.ask("/v1/members/verify-b")["status"] == "active", "it was not restored")

    def removed(self):
        self.decide("member.remove",
                    {"member": "verify-b", "successor": None, "reason": "contract ended"})

    def stolen_key(self):
        """Somebody signs with the key of a shop until it is dead."""
        shop, thief = "cafe-1", self.shop_keys["cafe-1"]
        own, entry = self.new_key(shop, ["command"])
        self.send("key.add", {"member": shop, "key": entry}, [self.desk.keys["wallet"]])
        loot, over = [], threading.Event()

        def steal():
            number = 0
            while not over.is_set():
                number += 1
                offer = {**self.alliance.offer("x", 1, 1), "offer": f"{shop}.loot-{number}"}
                loot.append(self.attempt("offer.publish", offer, thief, self.cluster.nodes[number % NODES]))
        thread = threading.Thread(target=steal)
        thread.start()
        until(lambda: len(loot) >= 5, "the thief publishes offers")
        begun = time.monotonic()
        revoked = self.send("key.revoke", {"key": thief.id, "reason": "stolen"},
                            [self.desk.keys["wallet"]])
        took = time.monotonic() - begun
        dead = self.done[revoked.id]

        def late():
            return [code for leaf, code in list(loot) if leaf is None or leaf > dead]
        until(late, "the thief tries again")
        over.set()
        thread.join()
        check(set(late()) == {"key_revoked"}, f"after the revocation: {late()}")
        self.send("offer.publish", {**self.alliance.offer("x", 5, 1), "offer": f"{shop}.tea"},
                  [own])
        print(f"year: a stolen key was dead after {took * 1000:.0f} ms, "
              f"{len(late())} later attempts refused", flush=True)

    def replaced(self, old, member):
        """Another node takes the place of the member's node."""
        self.newest += 1
        number = self.newest
        node = Node(self.cluster, number)
        self.run("tanjid", "init", "--genesis", self.alliance.data / "genesis.json",
                 "--member", member, "--join", number, "--data-dir", node.folder,
                 "--out", node.folder, "--listen", f"127.0.0.1:{node.port}",
                 "--admin", f"127.0.0.1:{node.admin}", "--peers", f"127.0.0.1:{node.peers_port()}",
                 "--address", f"127.0.0.1:{node.peers_port()}")
        entry = json.loads((node.folder / f"node-{number}.json").read_text())
        base = self.ask("/v1/memberships?limit=500")["data"][-1]["number"]
        self.decide("membership.decide",
                    {"base": base, "nodes": [entry], "promote": [], "remove": [old.number]})
        node.launch()
        self.cluster.nodes.append(node)
        until(lambda: self.votes(number), f"node {number} votes")
        old.stop()
        self.cluster.nodes.remove(old)

    def votes(self, number):
        newest = self.ask("/v1/memberships?limit=500")["data"][-1]
        voters = [each["node"] for each in newest["voters"]]
        return newest["phase"] == "final" and number in voters and len(voters) == NODES

    def moved(self):
        """A node gets another port, and the others find it there."""
        node = next(each for each in self.cluster.nodes if each.number == 2)
        node.peers_port = lambda: node.port + 7
        self.send("node.move", {"node": 2, "address": f"127.0.0.1:{node.peers_port()}"},
                  [self.desk.keys["ev"]])
        node.stop()
        node.launch()
        self.cluster.await_ready()

    def terms(self):
        """A higher reserve, and event keys for two more years."""
        scheme = next(each for each in self.ask("/v1/schemes")["data"] if each["scheme"] == "sz-ph")
        fields = ("scheme", "title", "authority", "issues", "accepts", "correction_days",
                  "obligation_days", "registrar")
        self.decide("scheme.publish", {**{name: scheme[name] for name in fields},
                                       "reserve_ppm": 50_000, "recovery_days": 14})
        year = time.gmtime(time.time() + 8 * 3600).tm_year  # the genesis file has the keys of this year and the next
        for coming in (year + 2, year + 3):
            self.decide("event_key.add", {"year": coming, "from": None,
                                          "digest": self.alliance.draw(32).hex()}, by_votes=False)

    # --- the end ---

    def run(self, program, *words):
        home = self.folder / "home"
        home.mkdir(exist_ok=True)
        environment = {**os.environ, "HOME": str(home), "XDG_STATE_HOME": str(home / "state"),
                       "XDG_CONFIG_HOME": str(home / "config")}
        done = subprocess.run([self.cluster.build / program, *map(str, words)], env=environment,
                              capture_output=True, text=True, check=False)
        check(done.returncode == 0,
              f"{program} {words}: {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def look_back(self):
        """An auditor who knows genesis alone, and all receipts of the year."""
        node = f"http://127.0.0.1:{self.cluster.nodes[0].port}"
        self.run("tanji", "trust", "add", self.alliance.data / "genesis.json")
        audited = self.run("tanji", "audit", node)
        check("audit: ok" in audited, audited)
        for _, file in self.receipts:
            self.run("tanji", "verify", file)
        print(f"year: audit: ok, {len(self.receipts)} receipts of "
              f"{len({name for name, _ in self.receipts})} months verified", flush=True)

    def play(self):
        begun = time.monotonic()
        self.prepare()
        first, *_, last = self.cluster.nodes
        for name, act in (
                ("new rules", self.new_rules), ("ten shops", self.shops),
                ("a verifier comes", self.verifier), ("a member rests", self.suspended),
                ("a member leaves", self.removed), ("a stolen key", self.stolen_key),
                ("a node is replaced", lambda: self.replaced(last, "registry")),
                ("the first node too", lambda: self.replaced(first, "metro")),
                ("a node moves", self.moved), ("new terms", self.terms)):
            with self.month(name):
                act()
        self.look_back()
        for node in self.cluster.nodes:
            node.stop()
        self.checker.fsck()
        print(f"year: ok, {len(self.book.outcomes)} commands acknowledged, 0 lost, "
              f"{time.monotonic() - begun:.0f} s")


def main():
    story = Year(sys.argv[1])
    kept = True
    try:
        story.play()
        kept = False
    except Failed as failed:
        raise SystemExit(f"year: FAILED: {failed}") from failed
    finally:
        story.cluster.close()
        if kept:
            print(f"year: the folder is kept: {story.folder}", file=sys.stderr)
        else:
            shutil.rmtree(story.folder, ignore_errors=True)


if __name__ == "__main__":
    main()
