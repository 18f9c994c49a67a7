#!/usr/bin/env python3
"""Two releases answer alike: equal_answers.py OLD_PROGRAMS NEW_PROGRAMS

Four nodes hold one ledger of SYNTHETIC rides. After each step of the story, holders, members and a stranger send the
same reads to an old node and to a new one, in a random order. Every read is repeated after all later steps, and a
node installs its snapshot without exiting, so a stale cache shows. `comparable` lists all that may differ.
"""

import calendar
import collections
import hashlib
import hmac
import json
import os
import pathlib
import re
import signal
import sys
import tempfile
import time
import urllib.parse

import horizon
from alliance import Alliance, Api
from cluster import Client
from ed25519 import SigningKey
from horizon import GOVERNORS
from rules_4 import DIGEST, NODES, ROOT, YEAR, ask_with_retries
from story import PATIENCE_S, read_grant, until

OLD, NEW, PEERS = "wallet", "registry", ("metro", "certco")  # the members that run these nodes
PROVIDER, VERIFIER, CUSTODIAN, MERCHANT, STRANGER = "metro", "certco", "wallet", "grid", ""
RIDERS = 600
ORDERS = 510  # of one holder; a node lists more than 500 in another way
PAGES_MAX = 6
ANSWERED_MIN = 800  # after each step
TRACE = f"00-{'1' * 32}-{'1' * 16}-00"  # problems repeat it
SIGNATURES = re.compile(r"(?<=\\n\\n)(— [^\\]+\\n)+")


def without(value, *names):
    return {name: each for name, each in value.items() if name not in names}


def route_of(path):
    return re.sub(r"/([0-9a-f]{32}|\d+)\b", "/*", path.partition("?")[0])


def next_page(first, text):
    """The path of the page after this answer, or nothing."""
    page = json.loads(text) if '"next":"' in text else None
    if not page or page.get("caught_up"):
        return ""
    route, _, query = first.partition("?")
    name = "after" if "caught_up" in page else "cursor"
    return f"{route}?{urllib.parse.urlencode({**dict(urllib.parse.parse_qsl(query)), name: page['next']})}"


def difference(old, new, where=""):
    """The first difference in words, or nothing."""
    if isinstance(old, dict) and isinstance(new, dict) and old.keys() == new.keys():
        pairs = [(old[name], new[name], f"{where}.{name}") for name in old]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        pairs = [(*pair, f"{where}[{n}]") for n, pair in enumerate(zip(old, new))]
    else:
        return "" if old == new else f"at `{where}`\n    old {str(old)[:400]}\n    new {str(new)[:400]}"
    return next((difference(*pair) for pair in pairs if pair[0] != pair[1]), "")


class Story(horizon.Story):
    def __init__(self, old, new, folder):
        super().__init__(old, folder)
        self.new = pathlib.Path(new).resolve()
        self.clients = {member: Client(self.port + 10 * NODES.index(member), PATIENCE_S) for member in (OLD, NEW)}
        self.holders, self.keyless, self.retirements = {}, [], []
        self.questions, self.grants, self.leaves_seen = set(), {}, 0
        self.differences = 0

    def launch(self, member, programs):
        settings = ("rate.ip=[0,0]", "rate.member=[0,0]", "storage.log_keep_blocks=0", "storage.min_free_mb=64",
                    "rate.signer=[0,0]", "drain.delay_s=0")
        self.spawn(member, [programs / "tanjid", "start", "-c", f"city/{member}/node.toml",
                            *(f"--set={each}" for each in settings)])

    def restart(self, member, programs):
        self.processes[member].terminate()
        assert self.processes[member].wait(PATIENCE_S) == 0
        self.launch(member, programs)
        until(self.is_ready, "the nodes are ready")

    def metric(self, member, name):
        text = ask_with_retries(self.url_of(member, admin=True) + "/metrics")[1]
        return int(re.search(rf"\ntanji_{name} (\d+)", text)[1])

    def go_to(self, *day):
        super(horizon.Story, self).go_to(*day)

    def found(self):
        self.go_to(YEAR, 2, 20)
        roles = ("registry:registrar", "wallet:programme:green-points", "grid:merchant",
                 "metro:provider:metro-shenzhen:operator", "certco:verifier:metro-shenzhen")
        self.run("tanjid", "cluster", "new", "--members", ",".join(NODES), "--guests", "grid", "--out", "city",
                 "--origin", "log.example/city", "--loopback", "--port", self.port, "--scheme", "sz-ph",
                 "--rules", "latest", *(f"--role={role}" for role in roles))
        self.add_tokens()
        add = ("tanjid", "token", "add", "--days", 365, "--scope", "read", "stream")
        self.tokens_at = {node: {member: self.run(*add, "--member", member, "--data-dir", f"city/{node}/data").strip()
                                 for member in (PROVIDER, VERIFIER, CUSTODIAN, MERCHANT)} for node in (OLD, NEW)}
        for member in NODES:
            self.launch(member, self.new if member == NEW else self.programs)
        until(self.is_ready, "the nodes are ready")
        self.tanji("trust", "add", "city/genesis.json")
        genesis = (self.folder / "city/genesis.json").read_bytes()
        self.signer = Alliance(self.programs, self.folder, 1)
        self.signer.facts = {"ledger": hashlib.sha256(genesis).hexdigest()}
        scheme = {**json.loads(genesis)["schemes"][0], "correction_days": 90, "recovery_days": 7}
        self.tanji("submit", self.save("scheme.json", json.dumps({"type": "scheme.publish", "body": scheme})),
                   by=GOVERNORS)
        for kind, file, *words in (("factors", "factors"), ("factors", "factors-2"), ("programme", "green-points"),
                                   ("methodology", "metro-shenzhen", "--scheme", "sz-ph")):
            self.tanji("publish", kind, ROOT / f"packs/{file}.json", *words, by=GOVERNORS)
        self.tanji("offer", "publish", "grid.lamp", "--title", "Lamp", "--price", 1, "--no-pickup", by=MERCHANT)

    def open_holders(self):
        """Batches are stored in pieces of 256 entries. The holders' allocations are at their edges."""
        salt = self.dice.randbytes(32)
        self.save("salt.hex", salt.hex())
        self.accounts = {f"C{n}": hmac.digest(salt, b"tanji/import-account@v1\nC%d" % n, "sha256")[:16].hex()
                         for n in range(RIDERS)}
        self.riders = sorted(self.accounts, key=self.accounts.get)
        for card in (self.riders[n] for n in (0, 255, 256, -1)):
            self.run("tanji", "key", "new", "--out", f"{card}.key")
            self.tanji("open", self.accounts[card], "--keys", f"{card}.key", by=CUSTODIAN)
            self.holders[self.accounts[card]] = self.folder / f"{card}.key"
        self.keyless = [self.accounts[self.riders[n]] for n in (1, 511, 512)]

    def rides_of(self, month, days, riders):
        return [f"Metro,{card},{card}-{month}-{day},{YEAR}-{month:02}-{day} 08:00:00,{YEAR}-{month:02}-{day} 09:00:00,"
                f"{self.dice.uniform(15, 40):.3f}" for day in days for card in riders]

    def submit(self, name, rows, *words):
        self.save(name, "operator,rider,ride,start,end,km", *rows)
        (batch,), _ = self.import_file(name, "--methodology", "metro-shenzhen@1", *words, by=PROVIDER)
        return batch

    def send_all(self, kind, bodies, key_file):
        """Returns the IDs."""
        key = SigningKey.read_pem(key_file)
        ids, lines = zip(*(self.signer.sign(kind, body, key, until=self.clock.now() + 3_600) for body in bodies))
        text = Api(self.port).ask("POST", "/v1/commands", "\n".join(lines), "application/x-ndjson")[1]
        assert text.count('"outcome":"applied"') == len(ids), text[-1_000:]
        return ids

    def buy(self, account, count, confirms=True):
        order = self.signer.reserve({"account": account}, "grid.lamp", 1, hold_s=600)
        ids = self.send_all("redemption.reserve", [order] * count, self.holders[account])
        if confirms:
            self.send_all("redemption.confirm", [self.signer.confirm(each, 1) for each in ids], self.key_file(MERCHANT))
        return ids

    def as_holder(self, account, *words):
        return self.json("tanji", "--yes", *words, "--account", account, "--key", self.holders[account])

    def grant(self, account):
        return read_grant(SigningKey.read_pem(self.holders[account]), self.signer.facts["ledger"], account,
                          self.clock.now() + 800, ["account", "history", "records"])

    def pass_two_days(self, members):
        """After an erasure, these nodes write a snapshot on each day, and then prune."""
        block = self.get("/v1/ledger")["index"]
        for _ in range(2):
            before = self.get("/v1/ledger")["index"]
            self.clock.shift(self.clock.ahead + 86_400)
            until(lambda: all(self.metric(each, "snapshot_block") > before for each in members), "a day's snapshot")
        until(lambda: all(self.metric(each, "log_first_block") > block for each in members), "the blocks are pruned")

    def erase(self, account):
        self.block_before_erasure = self.get("/v1/ledger")["index"]
        self.as_holder(account, "account", "erase")

    def await_erasure(self):
        """Until then, a node may still delete entries of `/reads`."""
        def is_done(member):
            status = json.loads(ask_with_retries(self.url_of(member, admin=True) + "/admin/status")[1])["erasure"]
            return status["until"] > self.block_before_erasure and not status["waits"]
        until(lambda: is_done(OLD) and is_done(NEW), "both nodes complete the erasure")

    def install_snapshot(self, member, account):
        """The node is paused, and misses sales, an erasure and the blocks that the others then prune."""
        if self.metric(member, "raft_is_leader"):
            Api(self.port + 10 * NODES.index(member) + 2).ask("POST", "/admin/transfer", json.dumps({"to": PEERS[0]}))
        installed = (self.folder / "node.log").read_text().count("snapshot.whole")
        self.processes[member].send_signal(signal.SIGSTOP)
        keeper = next(iter(self.holders))
        for _ in range(40):  # more blocks than the leader sends ahead
            self.buy(keeper, 1)
        self.erase(account)
        self.pass_two_days([each for each in NODES if each != member])
        self.processes[member].send_signal(signal.SIGCONT)
        until(lambda: (self.folder / "node.log").read_text().count("snapshot.whole") > installed, "a snapshot comes")
        self.buy(keeper, 1)
        self.await_erasure()

    # --- the reads ---

    def add(self, readers, *paths):
        self.questions.update((reader, path) for reader in readers for path in paths)

    def add_account(self, account, batches):
        own, reader = f"/v1/accounts/{account}", account if account in self.holders else CUSTODIAN
        begin, end = (calendar.timegm((YEAR, month, 1, 0, 0, 0)) * 1_000 for month in (3, 4))
        self.add([reader], own, *(f"{own}/{each}" for each in (
            "home", "lots", "holds", "earned", f"earned?batches_from={YEAR}-01", f"earned?batches_from={YEAR}-04",
            "history?limit=2", "history?limit=500&expand=source", "history?limit=1&expand=source",
            "history?limit=3&type=activity.attest&expand=source", f"history?from={begin}&to={end}",
            "orders?limit=2", "orders?limit=200", f"orders?from={YEAR}-03-01&to={YEAR}-03-31",
            "records", "records?limit=1", "reads?limit=500")),
            *(f"/v1/events?account={account}&{each}" for each in ("limit=3", "limit=500", "after={horizon}.0")))
        self.add([PROVIDER, STRANGER], *(f"{own}/{end}" for end in ("home", "earned", "history", "orders", "records")))
        for batch in batches:
            path = f"{own}/records?batch={batch['id']}"
            self.add([reader], path)
            status, text = ask_with_retries(self.url + path, self.tokens[CUSTODIAN])
            for entry in json.loads(text)["data"] if status == 200 else ():
                for record in (entry["records"] or [])[:1]:
                    self.add_record([reader, PROVIDER], batch["id"], record["index"])

    def add_record(self, readers, batch, n):
        self.add(readers, *(f"/v1/records/{batch}/{n}{each}" for each in ("", "/proof", "/result-proof")))

    def add_questions(self):
        keeper, eraser, *_ = self.holders
        everyone = [keeper, eraser, PROVIDER, VERIFIER, STRANGER]
        batches = self.rows("/v1/activities")
        for account in (*self.holders, *self.keyless):
            self.add_account(account, batches)
        for batch in batches:
            path, count = f"/v1/activities/{batch['id']}", batch["count"]
            self.add(everyone, path, f"{path}/records?limit=1", f"{path}/allocations?limit=1", f"{path}/conflicts")
            self.add([PROVIDER], f"{path}/records", f"{path}/records?limit=257", f"{path}/allocations?limit=255")
            for n in {min(n, count) for n in (0, 255, 256, 2_047, 2_048, count - 1, count)}:
                self.add_record([VERIFIER], batch["id"], n)
                status, text = ask_with_retries(f"{self.url}/v1/records/{batch['id']}/{n}", self.tokens[PROVIDER])
                if status == 200:
                    owner = json.loads(text)["record"]["account"]
                    self.add([CUSTODIAN], f"/v1/accounts/{owner}/records?batch={batch['id']}")
            self.add_record([keeper, STRANGER], batch["id"], count // 2)
        leaves = collections.defaultdict(list)
        while page := self.get(f"/v1/leaves?from={self.leaves_seen}&limit=500")["data"]:
            self.leaves_seen = page[-1]["leaf_index"] + 1
            for leaf in page:
                leaves[leaf["value"].get("type", "")].append(leaf)
        for kind, found in leaves.items():
            for leaf in found if kind.startswith(("activity.", "credit.")) else (found[0], found[-1]):
                n = leaf["leaf_index"]
                self.add([*everyone, CUSTODIAN], f"/v1/leaves/{n}/receipt")
                self.add([keeper, PROVIDER, STRANGER], f"/v1/blocks/{leaf['value']['block']}")
                self.add([STRANGER], f"/v1/leaves/{n}")
                if "id" in leaf["value"]:
                    self.add([eraser], f"/v1/commands/{leaf['value']['id']}/receipt")
        for each in self.retirements:
            self.add(everyone, f"/v1/retirements/{each}", f"/v1/retirements/{each}/certificate")
        self.add([STRANGER], "/v1/summary", "/v1/activities?limit=2", "/v1/blocks?limit=3", "/v1/figures",
                 "/v1/classes", "/v1/events?limit=300", "/v1/events?after={horizon}.0&types=activity.attest")
        self.add([MERCHANT], "/v1/sales?merchant=grid&limit=7")
        self.follow_notices()

    def follow_notices(self):
        now = json.loads(self.answer(OLD, CUSTODIAN, "/v1/notices")[1])["next"]
        self.add([CUSTODIAN, STRANGER], f"/v1/notices?after={now}&limit=500&include=earned,erased")

    def settle(self):
        """Waits until both nodes have the same certified tree, and no more blocks come."""
        def ledger():
            shown = [json.loads(ask_with_retries(self.url_of(member) + "/v1/ledger")[1]) for member in (OLD, NEW)]
            self.ledger = shown[0]
            heads = {(each["index"], each["size"], each["certified_size"], each["root"]) for each in shown}
            return heads.pop() if len(heads) == 1 and self.ledger["size"] == self.ledger["certified_size"] else None

        def is_quiet():
            before = ledger()
            time.sleep(1)
            return before and before == ledger()
        until(lambda: self.is_ready() and is_quiet(), "both nodes have the same root")
        # Only one node has these blocks, because the other has installed a later snapshot.
        self.uneven_blocks = range(*sorted(self.metric(member, "log_first_block") for member in (OLD, NEW)))
        for client in self.clients.values():
            client.connection.close()

    def answer(self, member, reader, path):
        bearer = self.grants.get(reader) or self.tokens_at[member].get(reader)
        headers = {"Authorization": f"Bearer {bearer}"} if bearer else {}
        if "limit=" in path:  # otherwise a batch's records come as NDJSON, all at once
            headers["Accept"] = "application/json"
        for _ in range(100):  # a busy machine causes elections
            reply = self.clients[member].ask("GET", path, Tanji_Purpose="support", traceparent=TRACE, **headers)
            if reply.status != 503:
                break
            time.sleep(0.1)
        assert reply.status < 500, f"{member}: {path}: {reply.text}"
        return reply.status, reply.text

    def comparable(self, path, status, text):
        """The lines of an answer, without what two correct nodes may say differently."""
        lines = [json.loads(line) for line in SIGNATURES.sub("signatures", text).split("\n") if line]
        route = route_of(path) if status == 200 else ""
        if route == "/v1/accounts/*/reads":  # each node logs by its own clock, and names itself
            reads = sorted(json.dumps(without(each, "time", "last", "token_by")) for each in lines[0]["data"])
            lines = [{**without(lines[0], "node", "node_member", "other_nodes", "since"), "data": reads}]
        elif route == "/v1/blocks":
            lines[0]["data"] = [without(each, "header") if each["index"] in self.uneven_blocks else each
                                for each in lines[0]["data"]]
        return {"status": status, "lines": lines}

    def compare(self, step):
        self.settle()
        self.add_questions()
        self.grants = {account: self.grant(account) for account in self.holders}
        questions = sorted(self.questions)
        self.dice.shuffle(questions)
        answered, wrong, count = collections.Counter(), collections.defaultdict(list), 0
        for reader, first in questions:
            path = first = first.format(horizon=self.ledger.get("history", {}).get("leaf", 0))
            if (block := re.fullmatch(r"/v1/blocks/(\d+)", path)) and int(block[1]) in self.uneven_blocks:
                continue
            for _ in range(PAGES_MAX):
                old, new = (self.answer(member, reader, path) for member in (OLD, NEW))
                count += 1
                answered[route_of(path)] += old[0] == 200
                if old != new and (said := difference(*(self.comparable(path, *each) for each in (old, new)))):
                    wrong[route_of(path)].append(f"  {reader or 'stranger'}: {path} {said}")
                if not (path := next_page(first, old[1])):
                    break
        differences = sum(map(len, wrong.values()))
        print(f"{time.monotonic() - self.begun:.0f} s, {step}: {count} answers, {answered.total()} with status 200, "
              f"{differences} differ", *(each for found in wrong.values() for each in found[:2]), sep="\n", flush=True)
        assert all(answered.values()) and answered.total() >= ANSWERED_MIN, f"too few had status 200: {answered}"
        self.differences += differences


def three_months(story):
    """Returns the large batch, one that is not attested, and the rows of March."""
    keeper, eraser, *others = story.holders
    story.follow_notices()
    large = story.submit("february.csv", story.rides_of(2, range(14, 19), story.riders))
    story.attest(large, "--except", "254,2047-2049", "--method", "all")
    for _ in range(ORDERS // 10):
        story.buy(keeper, 10)
    story.go_to(YEAR, 3, 20)
    story.follow_notices()
    march = story.rides_of(3, [18], story.riders[:513] + story.riders[-1:])
    story.attest(story.submit("march.csv", march))
    for account in (eraser, *others):
        story.buy(account, 3)
        held = story.get(f"/v1/accounts/{account}", CUSTODIAN)["credits"][0]["class"]
        made = story.as_holder(account, "retire", "--class", held, "--amount", "300g", "--purpose", "voluntary",
                               "--person", "Mei", "--statement", "SYNTHETIC")
        story.retirements.append(made["result"]["id"])
    story.go_to(YEAR, 4, 10)
    story.attest(story.submit("april.csv", story.rides_of(4, [1, 2], story.riders[:257])))
    return large, story.submit("late.csv", story.rides_of(4, [8], story.riders[-345:] + story.riders[:2])), march


def play(story):
    story.found()
    story.open_holders()
    keeper, eraser, second, third = story.holders
    large, waiting, march = three_months(story)
    sold, held = story.buy(eraser, 2), story.buy(third, 2, confirms=False)
    story.compare("at the start")

    story.attest(waiting)
    story.tanji("revoke", large, "--records", "0,255-1400", "--reason", "false_data", "--token-file", "certco.token",
                by=VERIFIER)
    march[:300] = [row[:-1] + str((int(row[-1]) + 5) % 10) for row in march[:300]]
    story.attest(story.submit("march-2.csv", march, "--corrects", "march.csv"))
    story.tanji("refund", sold[0], "--points", 1, by=MERCHANT)
    story.send("redemption.confirm", story.signer.confirm(held[0], 1), MERCHANT)
    closed = story.keyless[1]
    for credits in story.get(f"/v1/accounts/{closed}", CUSTODIAN)["credits"]:
        story.tanji("retire", "--account", closed, "--class", credits["class"], "--amount", f"{credits['held']}g",
                    "--purpose", "voluntary", "--person", "Li", "--instruction", DIGEST, by=CUSTODIAN)
    story.tanji("account", "close", closed, "--forfeit", "--instruction", DIGEST, by=CUSTODIAN)
    story.compare("after a revocation, a correction, a refund and a closure")

    story.erase(eraser)
    story.tanji("account", "erase", closed, "--instruction", DIGEST, by=CUSTODIAN)
    story.compare("after two erasures")
    story.pass_two_days(NODES)
    story.attest(story.submit("again.csv", story.rides_of(4, [11], story.riders[:300])))
    story.await_erasure()
    story.compare("after their blocks are pruned, and the erased holder rides again")
    story.install_snapshot(NEW, second)
    story.compare("after the new node installed the old ones' snapshot")

    story.tanji("rules", "history", "--keep-days", 90, by=GOVERNORS)
    story.go_to(YEAR, 6, 1)
    story.await_sweep()
    story.compare("after the horizon pruned February's history")
    for member in PEERS:
        story.restart(member, story.new)
    story.install_snapshot(OLD, third)
    story.refused(f"/v1/records/{large}/1", PROVIDER, 410, "pruned")
    story.compare("after the horizon pruned February's batch, and the old node installed the new ones' snapshot")
    story.restart(OLD, story.programs)
    story.restart(NEW, story.new)
    story.compare("after a restart")


def main():
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder:
        story = Story(*sys.argv[1:], pathlib.Path(folder))
        try:
            play(story)
        except BaseException:
            print((story.folder / "node.log").read_text()[-3000:])
            raise
        finally:
            for name in list(story.processes):
                story.kill(name)
    sys.exit(f"{story.differences} answers differ" if story.differences else 0)


if __name__ == "__main__":
    main()
