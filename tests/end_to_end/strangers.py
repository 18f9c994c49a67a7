"""The differential test of strangers.sh. Routes and command types come from api/openapi.json.

Each private fact has a pair of people. The first ledger applies it to one of them and the second ledger to the
other, so the two logs differ only in hashes and times. The ledgers also differ in the amounts of a small batch, a
correction, a revocation and an obligation, in the size of a shortfall, and in a grant's account, points and reason.
"""

import base64
import collections
import datetime
import hashlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.parse

from alliance import READY_WAIT_S
from ed25519 import SigningKey
from ports import free_ports
from story import COMMAND_TYPE, check, signature, start_node

SEED = 50
ROOT = pathlib.Path(__file__).resolve().parents[2]
CONTRACT = json.loads((ROOT / "api/openapi.json").read_text())
RIDERS = 25
DIGEST = "ab" * 32
FACTS = ("frozen", "erased", "closed", "keyed")
OFFERS = ("bar.beer", "pharmacy.pregnancy-test")
STATEMENTS = ("for my daughter Mei", "hello")
JSON, NDJSON = "application/json", "application/x-ndjson"
# Hashes, signatures and times. Their lengths still count.
VOLATILE = re.compile(rb"\b[0-9a-f]{64}\b|[A-Za-z0-9+/]{42,}={0,2}|\b1\d{9}(?:\d{3})?\b|\d\d:\d\d:\d\d"
                      rb'|(?<="trace_id":")\w+')
SIZE = re.compile(rb'size\\":(\d+)')
# These take no command and read no account: a calculator, and the endpoint for other logs.
STATELESS = {"/v1/estimate", "/witness/add-checkpoint"}


def compact(value):
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def masked(text):
    return VOLATILE.sub(lambda found: b"#" * len(found[0]), text)


def b64(data):
    return base64.b64encode(data).decode()


def envelope(payload, *keys):
    return compact({"payloadType": COMMAND_TYPE, "payload": b64(payload),
                    "signatures": [signature(key, COMMAND_TYPE, payload) for key in keys]})


def tree_root(entries):
    if len(entries) == 1:
        return hashlib.sha256(b"\0" + entries[0]).digest()
    half = 1 << (len(entries) - 1).bit_length() - 1
    return hashlib.sha256(b"\1" + tree_root(entries[:half]) + tree_root(entries[half:])).digest()


def group(payloads, key):
    root = tree_root([b"tanji/group@v1\n" + each for each in payloads])
    head = compact({"count": len(payloads), "root": root.hex()})
    return compact({"signatures": [signature(key, "application/vnd.tanji.command-group+json", head)],
                    "commands": [{"payload": b64(each)} for each in payloads]})


def sample_bodies():
    """(type, version, valid body) for each version of each command of the contract."""
    lines = (ROOT / "tests/ledger/bodies.txt").read_text().splitlines()
    known = {(kind, int(version)): json.loads(body)
             for kind, version, body in (line.split(" ", 2) for line in lines if line and line[0] != "#")}
    schemas = CONTRACT["components"]["schemas"]
    for each in schemas["Command"]["oneOf"]:
        fields = schemas[each["$ref"].rpartition("/")[2]]["properties"]
        for version in fields["v"].get("enum") or [fields["v"]["const"]]:
            yield fields["type"]["const"], version, known[fields["type"]["const"], version]


class Node:
    def __init__(self, programs, folder, port):
        self.url = f"http://127.0.0.1:{port}"
        settings = {"api.listen": f"127.0.0.1:{port}", "peers.listen": f"127.0.0.1:{port + 1}",
                    "admin.listen": f"127.0.0.1:{port + 2}", "storage.min_free_mb": 16}
        self.process = start_node(programs / "tanjid", folder / "metro/node.toml", folder / "node.log", settings)
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=READY_WAIT_S)

    def await_ready(self):
        deadline = time.monotonic() + READY_WAIT_S
        while True:
            check(self.process.poll() is None and time.monotonic() < deadline, "a node does not start")
            try:
                if self.ask("/readyz")[0] == 200:
                    return
            except OSError:
                self.connection.close()
            time.sleep(0.05)

    def stop(self):
        self.connection.close()
        self.process.terminate()
        self.process.wait(READY_WAIT_S)

    def ask(self, target, bearer=None, body=None, media=JSON):
        headers = {**({"Content-Type": media} if body else {}), "Tanji-Purpose": "audit",
                   "Accept": f"{JSON}, */*;q=0.5",
                   **({"Authorization": f"Bearer {bearer}"} if bearer else {})}
        self.connection.request("POST" if body else "GET", target, body, headers)
        reply = self.connection.getresponse()
        return reply.status, reply.read()

    def json(self, target, bearer=None, body=None, media=JSON):
        status, text = self.ask(target, bearer, body, media)
        check(status in (200, 201), f"{target}: {status} {text.decode()}")
        return json.loads(text)


class Strangers:
    def __init__(self, programs):
        self.programs = pathlib.Path(programs).resolve()
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-strangers-"))
        self.dice = random.Random(SEED)
        self.port = free_ports(6)
        self.nodes = []
        self.commands = []  # the ids of the commands that differ
        self.small_batches = []
        self.grant_batches = []
        self.debtors = []  # people with a shortfall
        self.compared = 0
        self.leaks = collections.defaultdict(list)

    # --- commands ---

    def run(self, program, *words):
        environment = {**os.environ, "HOME": str(self.folder), "TANJI_NODE": f"http://127.0.0.1:{self.port}"}
        done = subprocess.run([self.programs / program, *map(str, words)], capture_output=True, text=True,
                              env=environment, cwd=self.folder, stdin=subprocess.DEVNULL, check=False)
        check(done.returncode == 0, f"{program} {words}: {done.stdout}{done.stderr}")
        return done.stdout

    def tanji(self, *words, by):
        files = [self.key_file(each) for each in by.split()]
        others = [word for each in files[1:] for word in ("--also-key", each)]
        return self.run("tanji", "--no-input", "--yes", *words, "--key", files[0], *others)

    def key_file(self, member):
        return next((self.folder / "first").rglob(f"{member}.key"))

    def payload(self, kind, body, version=1, number=None):
        number = number or self.new_id()
        return compact({"type": kind, "v": version, "ledger": self.ledger, "id": number,
                        "not_after": int(time.time() + 3_600) * 1000, "salt": number[::-1], "body": body})

    def new_id(self):
        return self.dice.randbytes(16).hex()

    def apply(self, kind, bodies, *signers, version=1):
        """One body for each node, under the same id. A signer is a key, or a list with one for each node."""
        number = self.new_id()
        for side, (node, body) in enumerate(zip(self.nodes, bodies)):
            keys = [each[side] if isinstance(each, list) else each for each in signers]
            node.json("/v1/commands?until=certified", body=envelope(self.payload(kind, body, version, number), *keys))
        self.commands.append(number)
        return number

    def upload(self, records, number, *keys, corrects=None, **fields):
        texts = [compact(each) for each in records]
        header = {**self.header, "count": len(texts), "records_root": tree_root(texts).hex(), "corrects": corrects,
                  **fields}
        payload = self.payload("activity.submit", header, 3 if corrects else 2, number)
        return b"\n".join([envelope(payload, *keys), *texts, b""])

    def other_rides(self):
        return [{**each, "tag": self.dice.randbytes(32).hex()} for each in self.records]

    # --- the two ledgers ---

    def found(self):
        members = ("metro", "wallet", "certco", "bar", "pharmacy", "rival")
        roles = ("wallet:registrar", "wallet:programme:green-points", "metro:provider:metro-shenzhen:operator",
                 "certco:verifier:metro-shenzhen", "bar:merchant", "pharmacy:merchant", "rival:merchant",
                 "pharmacy:provider:grant:operator")
        self.run("tanjid", "cluster", "new", "--members", members[0], "--guests", ",".join(members[1:]), "--origin",
                 "log.example/city", "--out", "first", "--loopback", "--port", self.port, "--scheme", "sz-ph",
                 *(word for each in roles for word in ("--role", each)))
        self.keys = {each: SigningKey.read_pem(self.key_file(each)) for each in members}
        self.tokens = {each: self.run("tanjid", "token", "add", "--member", each, "--scope", "read", "money",
                                      "--data-dir", "first/metro/data").strip() for each in members}
        self.start("first")
        self.ledger = self.nodes[0].json("/v1/ledger")["ledger"]
        self.run("tanji", "trust", "add", "first/genesis.json")
        governors = " ".join(members)
        self.tanji("publish", "factors", ROOT / "packs/factors.json", by=governors)
        self.tanji("publish", "methodology", ROOT / "packs/metro-shenzhen.json", "--scheme", "sz-ph", by=governors)
        self.tanji("publish", "programme", ROOT / "packs/green-points.json", by=governors)
        self.allow_grants()
        self.tanji("key", "draw", by="certco")
        for offer in OFFERS:
            self.apply("offer.publish", [{
                "offer": offer, "programme": "green-points", "title": {"zh": offer, "en": offer}, "price": "50",
                "opens_at": 1, "closes_at": int(time.time() + 86_400) * 1000, "limit": None, "cooldown_s": 0,
                "quantity_max": 1, "hold_s_max": 3_600, "refund_days": 0, "terms": DIGEST, "stock": None,
            }], self.keys[offer.partition(".")[0]])

    def allow_grants(self):
        scheme = next(body for kind, version, body in sample_bodies() if (kind, version) == ("scheme.publish", 2))
        self.apply("scheme.publish", [{**scheme, "scheme": "bonus", "accepts": ["platform-rule"], "reserve_ppm": 0}],
                   *self.keys.values(), version=2)
        self.tanji("publish", "methodology", ROOT / "packs/grant.json", "--scheme", "bonus", by=" ".join(self.keys))
        programme = {**json.loads((ROOT / "packs/green-points.json").read_text()), "version": 2, "earns_from": None,
                     "schemes": ["bonus", "sz-ph"], "budgets": [{"member": "pharmacy", "day": "9000", "month": "9000"}]}
        self.apply("programme.publish", [programme], *self.keys.values(), version=2)

    def start(self, *names):
        self.nodes = [Node(self.programs, self.folder / name, self.port + 3 * side) for side, name in enumerate(names)]
        for node in self.nodes:
            node.await_ready()

    def earn(self):
        """Every rider gets the same grams. The last one is Eve, the customer who will ask."""
        day = datetime.date.today() - datetime.timedelta(days=3)
        rows = [f"Metro,88{n:06},{n},{day} 08:{n:02}:00,{day} 09:{n:02}:00,20.000" for n in range(RIDERS)]
        (self.folder / "rides.csv").write_text("\n".join(["operator,rider,ride,start,end,km", *rows, ""]))
        for name, text in (("salt.hex", self.dice.randbytes(32).hex()), ("certco.token", self.tokens["certco"])):
            (self.folder / name).write_text(text + "\n")
            (self.folder / name).chmod(0o600)
        event_keys = [word for each in self.folder.glob("first/event-*.hex") for word in ("--event-key", each)]
        self.tanji("import", "rides.csv", "--methodology", "metro-shenzhen@1", "--region", "440300", "--programme",
                   "green-points", "--account-salt", "salt.hex", *event_keys, "--open-accounts", "--operator-key",
                   self.key_file("wallet"), "--scheme", "sz-ph", by="metro")
        node = self.nodes[0]
        batch, = node.json("/v1/activities")["data"]
        self.batch, self.credit_class = batch["id"], batch["class"]
        self.tanji("attest", self.batch, "--accept", "--method", "all", "--token-file", "certco.token", by="certco")
        leaf = node.json(f"/v1/leaves/{node.json(f'/v1/commands/{self.batch}')['leaf_index']}")["value"]
        self.header = json.loads(leaf["payload"])["body"]
        self.records = [each["record"] for each in
                        node.json(f"/v1/activities/{self.batch}/records", self.tokens["metro"])["data"]]
        accounts = [each["account"] for each in self.records]
        self.pairs = {fact: accounts[2 * n:2 * n + 2] for n, fact in enumerate(FACTS)}
        self.eve, self.eve_key = accounts[-1], SigningKey(self.dice.randbytes(32))
        self.add_key([self.eve], self.eve_key)

    def add_key(self, accounts, key):
        self.apply("account.rekey", [{"account": each, "add": [b64(key.public)], "remove": [], "instruction": DIGEST}
                                     for each in accounts], self.keys["wallet"], key)

    def fork(self):
        self.nodes.pop().stop()
        shutil.copytree(self.folder / "first", self.folder / "second")
        settings = self.folder / "second/metro/node.toml"
        settings.write_text(settings.read_text().replace("/first/", "/second/"))
        self.start("first", "second")
        self.commands.clear()

    def for_holders(self, kind, accounts, *more, **fields):
        """The custodian signs. A field that is a tuple has a value for each ledger."""
        return self.apply(kind, [{"account": account, "instruction": DIGEST,
                                  **{name: value[side] if isinstance(value, tuple) else value
                                     for name, value in fields.items()}}
                                 for side, account in enumerate(accounts)], self.keys["wallet"], *more)

    def buy(self, account, is_sold=True):
        redemption = self.for_holders("redemption.reserve", [account] * 2, offer=OFFERS, quantity=1, points="50",
                                      hold_s=3_600)
        if is_sold:
            self.vouchers.append(self.dice.randbytes(32).hex())
            self.apply("redemption.confirm",
                       [{"redemption": redemption, "points": "50", "voucher": self.vouchers[-1]}] * 2,
                       [self.keys[each.partition(".")[0]] for each in OFFERS])
        return redemption

    def give(self, accounts, amount):
        self.for_holders("credit.assign", accounts, self.keys["metro"], to="metro", amount=amount, purpose="assign",
                         consent=None, consideration=None, **{"class": self.credit_class})

    def issue(self, records, metres, corrects=None):
        """A batch below the k-anonymity threshold. `metres` has the distances of its rides for each ledger."""
        batch = self.new_id()
        for node, distances in zip(self.nodes, metres):
            rides = [{**each, "inputs": [str(distance)]} for each, distance in zip(records, distances)]
            node.json("/v1/activities?until=certified", media=NDJSON,
                      body=self.upload(rides, batch, self.keys["metro"], corrects=corrects))
        self.commands.append(batch)
        self.small_batches.append(batch)
        self.attest(batch, "certco")
        return batch

    def attest(self, batch, by):
        verdict = {"batch": batch, "verdict": "accept", "except": [], "method": "all", "draw": None,
                   "level": "reasonable", "statement": "All rides are right.", "report": DIGEST}
        self.apply("activity.attest", [verdict] * 2, self.keys[by], version=3)

    def change_amounts(self):
        """A ride is revoked after its grams were given away, so that its provider owes less than a tonne."""
        rides = self.other_rides()[10:12]
        small = self.issue(rides, [(30_000, 900), (45_000, 12_000)])
        self.issue(self.records[12:13], [(21_000,), (38_000,)], corrects=self.batch)
        self.issue(rides[1:], [(400,), (7_000,)], corrects=small)
        giver = rides[0]["account"]
        held = [node.json(f"/v1/accounts/{giver}/home", self.tokens["wallet"])["grams"] for node in self.nodes]
        self.give([giver] * 2, tuple(held))
        revocation = {"batch": small, "records": [[0, 0]], "reason": "false_data", "free": False, "evidence": None}
        self.revocation = self.apply("activity.revoke", [revocation] * 2, self.keys["metro"])

    def leave_shortfall(self):
        """Two people spend 50 points and lose their ride. One of them has 4 or 32 points of another ride left."""
        ride = self.other_rides()[14]
        self.debtors = [each["account"] for each in self.records[14:16]]
        self.issue([ride], [(100,), (700,)])
        for account in self.debtors:
            self.buy(account)
        revocation = {"batch": self.batch, "reason": "false_data", "free": False, "evidence": None}
        self.apply("activity.revoke", [{**revocation, "records": [[14, 15]]}] * 2, self.keys["metro"])

    def give_grant(self):
        """It settles a part of the shortfall in the first ledger, and goes to an account without one in the second."""
        ride, batch = self.other_rides()[16], self.new_id()
        digest = next(each["digest"] for each in self.nodes[0].json("/v1/methodologies")["data"]
                      if each["ref"] == "grant@1")
        for node, account, points, reason in zip(self.nodes, (self.debtors[0], ride["account"]), ("7", "3000"),
                                                 (4, 2)):
            record = {**ride, "account": account, "inputs": [points], "keys": [reason]}
            sent = self.upload([record], batch, self.keys["pharmacy"], provider="pharmacy", scheme="bonus",
                               methodology="grant@1", methodology_digest=digest)
            node.json("/v1/activities?until=certified", media=NDJSON, body=sent)
        self.commands.append(batch)
        self.grant_batches.append(batch)
        self.attest(batch, "pharmacy")

    def diverge(self):
        pairs, self.vouchers = self.pairs, []
        self.change_amounts()
        self.leave_shortfall()
        self.give_grant()
        self.redemptions = [self.buy(pair[0]) for pair in pairs.values()] + [self.buy(pairs["frozen"][0], False)]
        self.retirements = [
            self.for_holders("credit.retire", [pairs[fact][0]] * 2, amount="100", purpose="voluntary", beneficiary=None,
                             commitment=DIGEST, statement=STATEMENTS, inventory=None, **{"class": self.credit_class})
            for fact in ("frozen", "erased")]
        self.give(pairs["keyed"], ("7", "300"))
        held = self.nodes[0].json(f"/v1/accounts/{pairs['closed'][0]}/home", self.tokens["wallet"])["credits"][0]
        self.give(pairs["closed"], held["held"])
        self.for_holders("account.close", pairs["closed"], forfeit=True)
        self.for_holders("account.freeze", pairs["frozen"])
        self.add_key(pairs["keyed"], SigningKey(self.dice.randbytes(32)))
        self.for_holders("account.erase", pairs["erased"])
        for side, node in enumerate(self.nodes):
            deadline = time.monotonic() + READY_WAIT_S
            while node.ask(f"/v1/records/{self.batch}/{2 + side}", self.tokens["metro"])[0] != 410:
                check(time.monotonic() < deadline, "the node does not erase")
                time.sleep(0.05)
        self.opened = [self.new_id(), self.new_id()]
        self.apply("account.open", [{"account": each, "kind": "user", "keys": [], "owner": None}
                                    for each in self.opened], self.keys["wallet"])
        # A batch that waits for its verdict. One person made the last ride, and also ride 20 or 21.
        self.waiting, rides = self.new_id(), self.other_rides()
        for side, node in enumerate(self.nodes):
            twice = [{**each, "account": self.eve} if n == 20 + side else each for n, each in enumerate(rides)]
            node.json("/v1/activities?until=certified", body=self.upload(twice, self.waiting, self.keys["metro"]),
                      media=NDJSON)
        self.people = [pair[0] for pair in pairs.values()] + self.debtors[:1]

    # --- the questions ---

    def compare(self, topic, target, bearer=None, body=None, media=JSON):
        answers = [node.ask(target, bearer, body, media) for node in self.nodes]
        deadline = time.monotonic() + READY_WAIT_S
        # Each node signs its sums on its own timer.
        while target.startswith("/log/savings") and len({tuple(SIZE.findall(text)) for _, text in answers}) > 1:
            check(time.monotonic() < deadline, "the nodes sign the sums of different sizes")
            time.sleep(0.2)
            answers = [node.ask(target, bearer) for node in self.nodes]
        self.compared += 1
        is_binary = re.match(r"/log/tile/\d", target)
        first, second = ((status, b"#" * len(text) if is_binary else masked(text))
                         for status, text in answers)
        if first != second:
            texts = [f"{status} {text.decode(errors='replace')}" for status, text in (first, second)]
            at = max(0, len(os.path.commonprefix(texts)) - 30)
            self.leaks[topic].append(f"{target}: …{texts[0][at:at + 80]} | …{texts[1][at:at + 80]}")
        check(all(status < 500 for status, _ in answers), f"{target}: {answers}")
        return answers[0]

    def grant(self):
        claim = compact({"ledger": self.ledger, "account": self.eve, "scope": ["account", "history", "records"],
                         "not_after": int(time.time() + 840) * 1000})
        signed = base64.b64decode(signature(self.eve_key, "application/vnd.tanji.read-grant+json", claim)["sig"])
        claim_text, signed_text = (base64.urlsafe_b64encode(each).decode().rstrip("=") for each in (claim, signed))
        grant = f"tg1.{claim_text}.{self.eve_key.id}.{signed_text}"
        self.nodes[0].json(f"/v1/accounts/{self.eve}", grant)
        return grant

    def values_of(self, path, parameter):
        """What a stranger puts in. It knows every account and id, but no voucher code."""
        head = self.nodes[0].json("/v1/ledger")
        leaves = range(head["size"] - len(self.commands) - 1, head["size"])
        known = {
            "account": [*self.people, self.opened[0], "metro"],
            "batch": [self.batch, self.waiting, *self.small_batches, *self.grant_batches],
            "id": self.commands, "index": range(head["index"] - len(self.commands) - 2, head["index"] + 1),
            "n": range(2 * len(FACTS)) if "{batch}" in path else leaves, "leaf": leaves[-1:],
            "merchant": ["bar"], "member": ["bar"], "offer": OFFERS, "first": ["bar"], "second": ["metro"],
            "programme": ["green-points"], "ref": ["green-points"], "credit_class": [self.credit_class],
            "key": [self.keys[each].id for each in ("bar", "wallet")], "size": [head["size"]],
            "month": [f"{datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8))):%Y-%m}"],
            "tile": [f"{level}/000.p/{head['size']}" for level in ("0", "entries")], "limit": [500],
            "from": [2] if path == "/log/consistency" else [],
        }
        name = parameter["name"]
        return known.get(name) or ([parameter["example"]] if parameter.get("required") else [])

    def targets_of(self, path, operation):
        """All combinations of the required parameters, and with the first one each optional filter."""
        choices = [(each, self.values_of(path, each)) for each in operation.get("parameters", [])
                   if each["in"] != "header"]
        needed = [[(each, value) for value in values] for each, values in choices if each.get("required")]
        combinations = list(itertools.product(*needed))
        combinations += [(*combinations[0], (each, value)) for each, values in choices if not each.get("required")
                         for value in values]
        for chosen in combinations:
            query = urllib.parse.urlencode([(each["name"], value) for each, value in chosen if each["in"] == "query"])
            yield path.format(**{each["name"]: value for each, value in chosen}) + ("?" + query if query else "")

    def read(self, bearers):
        for path, methods in CONTRACT["paths"].items():
            if "get" in methods and path not in ("/", "/v1/openapi.json", "/pages/{file}"):  # files of the program
                for target, bearer in itertools.product(self.targets_of(path, methods["get"]), bearers):
                    self.compare(f"GET {path}", target, bearer)

    def probes(self):
        """(type, version, body): each command, aimed at each private object that it can name."""
        aims = {"account": [*self.people, self.opened[0], "metro"], "redemption": self.redemptions,
                "batch": [self.batch, self.waiting, *self.grant_batches], "voucher": self.vouchers}
        fitting = {"class": self.credit_class, "offer": OFFERS[0], "points": "50", "amount": "900", "draw": None,
                   "looked": [[0, RIDERS - 1]], "except": [[0, 2], [21, 21]], "records": [[2, 2]]}
        for kind, version, sample in sample_bodies():
            body = {name: fitting.get(name, value) for name, value in sample.items()}
            field = next((name for name in aims if name in body), None)
            for aim in aims.get(field, [None]):
                # docs/trust.md: account.open tells whether an account exists.
                if (kind, aim) != ("account.open", self.opened[0]):
                    yield kind, version, {**body, field: aim} if field else body, field is not None
        yield "credit.transfer", 1, {"account": "metro", "to": "bar", "class": self.credit_class, "amount": "99999",
                                     "memo": None, "instruction": None}, True

    def try_commands(self, callers):
        probes = [(kind, body, self.payload(kind, body, version), is_aimed)
                  for kind, version, body, is_aimed in self.probes()]
        posts = {path: methods["post"] for path, methods in CONTRACT["paths"].items() if "post" in methods}
        asked = set(STATELESS)

        def compare(path, topic, bearer, body, media=JSON, **values):
            asked.add(path)
            query = "" if path == "/v1/recompute" else "?dry_run=true"
            return self.compare(f"dry run of {topic}", path.format(**values) + query, bearer, body, media)

        for bearer, keys in callers:
            signed = [envelope(payload, *keys) for _, _, payload, _ in probes]
            for (kind, body, _, _), sent in zip(probes, signed):
                compare("/v1/commands", kind, bearer, sent)
                for path in (path for path, operation in posts.items() if operation["summary"] == kind):
                    if kind != "activity.submit":
                        compare(path, kind, bearer, sent, id=body.get("redemption", body.get("proposal")),
                                batch=body.get("batch"), offer=body.get("offer"))
            aimed = [n for n, (*_, is_aimed) in enumerate(probes) if is_aimed]
            compare("/v1/commands", "lines", bearer, b"\n".join(signed[n] for n in aimed), NDJSON)
            for key in keys:
                status, _ = compare("/v1/groups", "a group", bearer, group([probes[n][2] for n in aimed], key))
                check(status == 200, "the group cannot be read")
            rides = self.other_rides()
            for account in (self.pairs["closed"][0], self.opened[0]):
                crowd = [{**rides[0], "account": account}, *rides[-19:]]
                compare("/v1/activities", "an upload", bearer, self.upload(crowd, None, *keys), NDJSON)
            sent = self.upload(self.records[2:3], None, *keys, corrects=self.batch)  # one ledger has erased it
            compare("/v1/activities", "a correction", bearer, sent, NDJSON)
            compare("/v1/recompute", "a batch", bearer, compact({"batch": self.batch, "records": [2]}))
        check(asked == set(posts), f"nothing is sent to {set(posts) - asked}")

    def submit(self, grant):
        """Eve really sends what names a private object, and then again in the name of a shop."""
        for kind, version, body, is_aimed in self.probes():
            # docs/trust.md: the code of a recorded refusal tells whether an account exists.
            if is_aimed and body.get("account") != self.opened[0]:
                sent = envelope(self.payload(kind, body, version), self.eve_key)
                self.compare(f"submitted {kind}", "/v1/commands?until=certified", grant, sent)
                forged = sent.replace(self.eve_key.id.encode(), self.keys["bar"].id.encode())
                self.compare(f"repeated {kind}", "/v1/commands", grant, forged)

    def check_differences(self):
        """The ledgers do differ for a caller with the right, and in the documented exception."""
        def codes(kind, bearer, /, **body):
            sent = envelope(self.payload(kind, body))
            return [json.loads(node.ask("/v1/commands?dry_run=true", bearer, sent)[1]).get("code")
                    for node in self.nodes]

        custodian = self.tokens["wallet"]
        for fact in ("frozen", "closed"):
            found = codes("account.freeze", custodian, account=self.pairs[fact][0], instruction=DIGEST)
            check(found == [f"account_{fact}", None], f"the custodian gets {found} for {fact}")
        found = [node.json(f"/v1/redemptions/{self.redemptions[0]}", custodian)["offer"] for node in self.nodes]
        check(found == list(OFFERS), f"the custodian reads {found}")
        for tail in ("", "/certificate"):
            found = [node.json(f"/v1/retirements/{self.retirements[0]}{tail}", custodian)["statement"]
                     for node in self.nodes]
            check(found == list(STATEMENTS), f"the custodian reads {found}")
        found = [node.json(f"/v1/activities/{self.batch}", self.tokens["metro"]).get("erased") for node in self.nodes]
        check(found == [[2], [3]], f"the provider reads {found} as erased")
        block = self.nodes[0].json(f"/v1/commands/{self.redemptions[0]}")["index"]
        sizes = {node.json(f"/v1/blocks/{block}", self.tokens["metro"])["header"]["body_bytes"] for node in self.nodes}
        check(len(sizes) == 2, f"the operator of the node reads the sizes {sizes}")
        found = codes("account.open", None, account=self.opened[0], kind="user", keys=[], owner=None)
        check(found == ["account_exists", None], f"account.open gets {found}")

    def check_amounts(self):
        """Each private amount differs for the member that may read it, and for no other."""
        for target, reader in (("/v1/classes", "wallet"), ("/v1/programmes/green-points", "wallet"),
                               ("/v1/programmes/green-points/report", "wallet"), ("/v1/obligations", "metro")):
            first, second = (masked(compact(node.json(target, self.tokens[reader]))) for node in self.nodes)
            check(first != second, f"{reader} reads the same in both ledgers: {target} {first}")
            for other in sorted({"metro", "wallet", "certco"} - {reader}):
                self.compare(f"GET {target} by {other}", target, self.tokens[other])
        for batch in self.small_batches:
            grams = {node.json(f"/v1/activities/{batch}", self.tokens["metro"])["grams"] for node in self.nodes}
            check(len(grams) == 2, f"the provider reads {grams}")
        # The log has the whole command, so any caller can repeat it and read its result.
        results = []
        for node in self.nodes:
            leaf = node.json(f"/v1/leaves/{node.json(f'/v1/commands/{self.revocation}')['leaf_index']}")["value"]
            results.append(node.json("/v1/commands", body=envelope(leaf["payload"].encode(), self.keys["metro"])))
        check(results[0]["replayed"] and results[0]["result"] == results[1]["result"], f"a retry gets {results}")

    def check_money(self):
        """The owner reads different books. The grantor's differ only in its own, and a verifier has none."""
        def books(member):
            return [node.json("/v1/money", self.tokens[member])["programmes"][0] for node in self.nodes]

        first, second = (each["all"] for each in books("wallet"))
        check(first != second, f"the owner reads the same books in both ledgers: {first}")
        check(self.compare("GET /v1/money by certco", "/v1/money", self.tokens["certco"])[0] == 403, "certco reads it")
        shortfalls = [int(each["shortfall"]["points"]) for each in (first, second)]
        check(shortfalls == [100 - 4 - 7, 100 - 32], f"the shortfalls are {shortfalls}")
        own = [[(book["sponsor"], book["total"]["granted"]["points"], book["total"]["taken"])
                for book in each["sponsors"] if not each["all"]] for each in books("pharmacy")]
        check(own == [[("pharmacy", points, None)] for points in ("7", "3000")], f"the grantor reads {own}")

    def check_log(self):
        """A wallet's key puts no text into the log, alone or in a group."""
        node = self.nodes[0]
        size = node.json("/v1/ledger")["size"]
        node.ask("/v1/commands", body=envelope(self.payload("factors.publish", {"document": "A name"}), self.eve_key))
        closing = self.payload("offer.close", {"offer": "bar.a-name"})
        node.json("/v1/groups", body=group([closing], self.eve_key))
        if node.json("/v1/ledger")["size"] != size:
            self.leaks["public text"].append("the log has an open command that only a wallet signed")

    def check_shop(self):
        """A shop reads a redemption and tries a command for it, until it is suspended."""
        node, token, path = self.nodes[0], self.tokens["bar"], f"/v1/redemptions/{self.redemptions[-1]}"
        release = envelope(self.payload("redemption.release", {"redemption": self.redemptions[-1], "reason": "late",
                                                               "instruction": None}))

        def statuses():
            return [node.ask(path, token)[0], node.ask(path + "/release?dry_run=true", token, release)[0],
                    node.ask("/v1/redemptions?merchant=bar", token)[0], node.ask("/v1/sales?merchant=bar", token)[0]]

        check(statuses() == [200] * 4, f"the shop gets {statuses()}")
        self.tanji("member", "suspend", "bar", "--reason", "fraud", by=" ".join(self.keys))
        if statuses() != [403, 403, 403, 200]:
            self.leaks["a suspended shop"].append(str(statuses()))

    def tell(self):
        try:
            self.found()
            self.earn()
            self.fork()
            self.diverge()
            self.check_differences()
            self.check_amounts()
            self.check_money()
            grant, rival = self.grant(), self.tokens["rival"]
            self.read([None, grant, rival])
            self.try_commands([(None, []), (grant, []), (grant, [self.eve_key]), (rival, [self.keys["rival"]])])
            self.submit(grant)
            self.check_log()
            self.check_shop()
        finally:
            for node in self.nodes:
                node.stop()
        for topic, found in self.leaks.items():
            print(f"{topic}: {len(found)} answers differ, such as {found[0]}")
        print(f"seed {SEED}: {self.compared} requests to both ledgers, "
              f"{sum(map(len, self.leaks.values()))} answers differ")
        check(not self.leaks, f"strangers can tell the ledgers apart; they are in {self.folder}")
        shutil.rmtree(self.folder)


if __name__ == "__main__":
    Strangers(sys.argv[1]).tell()
    print("strangers: ok")
