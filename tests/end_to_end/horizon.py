"""The story of horizon.sh.

The nodes of metro and wallet archive into one bucket, that of certco has no setting and archives on its own disk, and
that of registry cannot write its folder.
Rides, a sale, a closed month and a yearly reading fall behind the horizon. They never count
again, and years later they are proven from the object store. The modules horizon_*.py add their own steps.
"""

import calendar
import hashlib
import importlib
import json
import os
import pathlib
import shlex
import shutil
import string
import subprocess
import sys
import tempfile
import time

from alliance import Alliance, Api
from ed25519 import SigningKey
from ports import free_ports
from rules_4 import DIGEST, NODES, ROOT, UG_PER_KWH, YEAR, City, ask, ask_with_retries
from story import PATIENCE_S, start, until

GOVERNORS = " ".join((*NODES, "grid"))
ARCHIVING = ("metro", "wallet")
MODULES = [importlib.import_module(path.stem) for path in sorted(pathlib.Path(__file__).parent.glob("horizon_*.py"))]


class ObjectStore:
    """An S3 server, and the commands of the shipped units. rclone inherits no environment."""

    def __init__(self, story, client, server):
        self.story, self.client = story, client
        self.bucket = story.folder / "s3/history"
        self.bucket.mkdir(parents=True)
        self.url = f"http://127.0.0.1:{story.port + 4}"
        endpoint = f"127.0.0.1:{story.port + 5}"
        story.save("rclone.conf", "[store]", "type = s3", "provider = Other", f"endpoint = http://{endpoint}",
                   "region = local", "access_key_id = test", "secret_access_key = secret", "no_check_bucket = true",
                   "[archive]", "type = alias", f"remote = {'store:history' if server else self.bucket}")
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(story.folder), "RCLONE_DIR_CACHE_TIME": "100ms",
                            "RCLONE_CONFIG": str(story.folder / "rclone.conf"), "AWS_EC2_METADATA_DISABLED": "true"}
        if server:
            story.spawn("s3", [server, "serve", "s3", "s3", "--addr", endpoint, "--auth-key", "test,secret"],
                        self.environment)
            until(lambda: ask(f"http://{endpoint}")[0] != 0, "the S3 server listens")

    def command(self, unit, **values):
        path = ROOT / f"docs/systemd/{unit}.service"
        line = path.read_text().split("\nExecStart=")[1].split("\n")[0].replace("/usr/bin/rclone", self.client)
        return [ROOT / "tests/end_to_end/under_unit.py", path, *shlex.split(string.Template(line).substitute(values))]

    def start_reader(self):
        self.story.spawn("reader", self.command("tanji-archive-reader", LISTEN=self.url.removeprefix("http://"),
                                                PASSWORD="city/metro/data/archive-password"), self.environment)
        until(lambda: ask(self.url)[0] == 401, "the reader asks for its password")

    def upload(self):
        for member in ARCHIVING:
            subprocess.run(self.command("tanji-archive", ARCHIVE=self.story.spool(member)), env=self.environment,
                           check=True, timeout=PATIENCE_S)

    def file(self, pattern):
        found, = (path for path in self.bucket.rglob(pattern) if path.is_file())
        return found


class Story(City):
    """Node n listens at port + 10 n. The ports from port + 40 to port + 59 are free for the modules."""

    def __init__(self, programs, folder):
        super().__init__(programs, folder)
        self.port = free_ports(60)
        self.url = self.environment["TANJI_NODE"] = self.url_of("metro")
        self.processes = {}
        self.governors = GOVERNORS
        self.begun = time.monotonic()

    def hook(self, name):
        print(f"{time.monotonic() - self.begun:.0f} s: {name}", flush=True)
        for module in MODULES:
            getattr(module, name, lambda story: None)(self)

    def url_of(self, member, admin=False):
        return f"http://127.0.0.1:{self.port + 10 * NODES.index(member) + 2 * admin}"

    def spool(self, member):
        return self.folder / f"city/{member}/data/archive"

    def spawn(self, name, words, environment=None):
        self.processes[name] = start(words, self.folder / "node.log", cwd=self.folder,
                                     env=environment or self.environment)

    def kill(self, name):
        self.processes[name].kill()
        self.processes.pop(name).wait()

    def launch(self, member, *more):
        settings = ["rate.ip=[0,0]", "rate.member=[0,0]", "storage.log_keep_blocks=1", "storage.min_free_mb=64"]
        if member in ARCHIVING:
            settings += self.archive_settings(member)
        self.spawn(member, [self.programs / "tanjid", "start", "-c", f"city/{member}/node.toml",
                            *(word for each in (*settings, *more) for word in ("--set", each))])

    def archive_settings(self, member):
        return [f"storage.archive={self.spool(member)}", f"storage.archive_url={self.store.url}"]

    def is_ready(self):
        ended = [name for name, process in self.processes.items() if process.poll() is not None]
        assert not ended, f"{ended} ended"
        return all(ask(self.url_of(member) + "/readyz")[0] == 200 for member in NODES if member in self.processes)

    def go_to(self, year, month, day):
        """Months pass in two steps, so that the nodes see their newest leaves become a week old."""
        if "metro" in self.processes and calendar.timegm((year, month, day, 0, 0, 0)) > self.clock.now() + 40 * 86_400:
            last = self.get("/v1/ledger")["size"] - 1
            self.clock.shift(self.clock.ahead + 8 * 86_400)
            names = (f"public/leaves/{last // 256}/{last}", f"public/tile/entries/{last // 256:03}")
            for member in {*ARCHIVING, "certco"} & self.processes.keys():
                folders = (self.spool(member), self.store.bucket) if member in ARCHIVING else (self.spool(member),)
                paths = [folder / name for folder in folders for name in names]
                until(lambda: any(path.exists() for path in paths), f"{member} archives leaf {last}")
        super().go_to(year, month, day)

    def observe(self):
        pass

    def found(self):
        self.go_to(YEAR, 12, 28)
        (self.folder / "node.log").touch()
        roles = ["registry:registrar", "wallet:programme:green-points", "grid:merchant",
                 "metro:provider:metro-shenzhen:operator", "grid:provider:office-electricity:operator",
                 "certco:verifier:metro-shenzhen", "certco:verifier:office-electricity"]
        self.run("tanjid", "cluster", "new", "--members", ",".join(NODES), "--guests", "grid", "--out", "city",
                 "--origin", "log.example/city", "--loopback", "--port", self.port, "--scheme", "sz-ph",
                 "--snapshot-every", 16, *(word for role in roles for word in ("--role", role)))
        self.add_tokens()
        self.launch("metro")
        password = self.folder / "city/metro/data/archive-password"
        until(password.exists, "the node creates a password")
        shutil.copy(password, self.folder / "city/wallet/data")  # the two nodes share one reader
        self.store.start_reader()
        self.spool("registry").touch()
        for member in NODES[1:]:
            self.launch(member)
        until(self.is_ready, "the nodes are ready")
        self.tanji("trust", "add", "city/genesis.json")
        packs = ROOT / "packs"
        for file in ("factors.json", "factors-2.json"):
            self.tanji("publish", "factors", packs / file, by=GOVERNORS)
        for file in ("metro-shenzhen.json", "office-electricity.json"):
            # Reports may be years late, so only the horizon can refuse them.
            method = json.loads((packs / file).read_text())
            method["handling"]["report_within_days"] = 3_650
            self.tanji("publish", "methodology", self.save(file, json.dumps(method)), "--scheme", "sz-ph", by=GOVERNORS)
        self.tanji("publish", "programme", packs / "green-points.json", by=GOVERNORS)
        self.save("salt.hex", self.dice.randbytes(32).hex())
        self.signer = Alliance(self.programs, self.folder, 58)
        self.signer.facts = {"ledger": hashlib.sha256((self.folder / "city/genesis.json").read_bytes()).hexdigest()}

    def add_tokens(self):
        for member in (*NODES, "grid"):
            self.tokens[member] = self.run("tanjid", "token", "add", "--member", member, "--days", 365,
                                           "--data-dir", "city/metro/data").strip()
            self.save(f"{member}.token", self.tokens[member])

    def send(self, kind, body, member):
        """The envelope, and the node's answer."""
        key = SigningKey.read_pem(self.key_file(member))
        _, envelope = self.signer.sign(kind, body, key, until=self.clock.now() + 3_600)
        status, text = Api(self.port).ask("POST", "/v1/commands", envelope)
        assert status < 300, text
        return envelope, json.loads(text)

    def sell(self, card):
        """The envelope that took the points, and its leaf."""
        offer = f"grid.lamp-{self.signer.draw(4).hex()}"
        self.tanji("offer", "publish", offer, "--title", "Lamp", "--price", 100, "--no-pickup", by="grid")
        body = self.signer.reserve({"account": self.account(card)}, offer, 100, hold_s=600)
        envelope, made = self.send("redemption.reserve", {**body, "instruction": DIGEST}, "wallet")
        self.tanji("confirm", made["result"]["id"], by="grid")
        return envelope, made["receipt"]["leaf_index"]

    def resubmit_old_batch(self):
        """The importer would leave these rides out itself, so this signs the archived header anew."""
        file = self.store.file(self.old_batch).read_bytes().decode("latin-1")
        header, _ = json.JSONDecoder().raw_decode(file, file.index('{"', 40))
        _, envelope = self.signer.sign(header["type"], header["body"], SigningKey.read_pem(self.key_file("metro")),
                                       version=header["v"], until=self.clock.now() + 3_600)
        lines = [envelope, *(json.dumps(each["record"], separators=(",", ":")) for each in self.records), ""]
        text = Api(self.port).ask("POST", "/v1/activities", "\n".join(lines), "application/x-ndjson")[1]
        assert json.loads(text)["code"] == "period_too_old", text

    def await_sweep(self):
        def is_done():
            ledger = self.get("/v1/ledger")
            cursor = ledger["history"]["leaf"]
            if cursor == ledger["size"]:
                return True
            status, text = ask(f"{self.url}/v1/leaves/{cursor}")
            return status == 200 and json.loads(text)["value"]["time"] / 1000 > self.clock.now() - 90 * 86_400
        until(lambda: self.is_ready() and is_done(), "the sweep")

    def alarm(self, member):
        warnings = json.loads(ask_with_retries(self.url_of(member, admin=True) + "/admin/status")[1])["warnings"]
        return "".join(each for each in warnings if "archiv" in each)

    def await_alarm(self, member, words):
        until(lambda: words in self.alarm(member), f"the alarm `{words}` of {member}")
        assert "\ntanji_archive_at_risk 1" in ask(self.url_of(member, admin=True) + "/metrics")[1]

    def await_archived(self):
        def is_done():
            self.store.upload()
            self.clock.shift(self.clock.ahead + 61)  # a node looks for a missing file once a minute
            time.sleep(1.2)
            return not any(self.alarm(member) or any(self.spool(member).iterdir()) for member in ARCHIVING)
        until(is_done, "the spools are empty, and the alarms end")

    def refused(self, path, member, status, words):
        answer = (ask if status == 503 else ask_with_retries)(self.url + path, self.tokens.get(member, ""))
        assert answer[0] == status and words in answer[1], f"{path}: {answer}"

    def verify(self, path, member="", status=0):
        return self.tanji("verify", self.save("proof.json", json.dumps(self.get(path, member))), status=status)


def report_reading(story, name, status=0):
    story.save(name, "单位名称,电表号,上次抄表时间,本次抄表时间,上年同月用电量(千瓦时),本月用电量(千瓦时),区域电网",
               f"{name},M1,{YEAR + 1}-01-01 00:00:00,{YEAR + 1}-12-31 00:00:00,1000,900,南方")
    return story.import_file(name, "--map", "office-meters", "--operator", "Grid", by="grid", status=status)


def first_weeks(story):
    story.old_rides = story.rides(f"{YEAR}-12-26", 30)
    (story.old_batch,), _ = story.report("first.csv", story.old_rides)
    story.attest(story.old_batch)
    story.old_sale, story.old_leaf = story.sell(story.old_rides[0].card)
    story.records = [story.get(f"/v1/records/{story.old_batch}/{n}", "metro") for n in range(30)]
    assert not story.alarm("registry") and not story.spool("certco").exists()
    story.tanji("rules", "history", "--keep-days", 90, by=GOVERNORS)
    story.await_alarm("registry", "data/archive")

    story.go_to(YEAR + 1, 2, 2)
    story.add_tokens()
    story.await_alarm("metro", "has not reached the object store")
    story.tanji("clearing", "close", f"{YEAR}-12", "--with", "metro", by="grid")
    story.month = f"/v1/clearing/rows?programme=green-points&month={YEAR}-12&first=grid&second=metro"
    story.month_rows = [row["row"] for row in story.get(story.month, "grid")["data"]]
    story.await_archived()

    # The batch changes after its file has left the node.
    accounts = [each["record"]["account"] for each in story.records]
    story.kept, story.revoked = (accounts.index(story.account(ride.card)) for ride in story.old_rides[:2])
    story.tanji("revoke", story.old_batch, "--records", story.revoked, "--reason", "false_data",
                "--token-file", "certco.token", by="certco")

    story.kill("certco")
    too_much = shutil.disk_usage(story.folder).free >> 20
    shutil.rmtree(story.spool("certco"))
    story.launch("certco", f"storage.min_free_mb={min(too_much * 3 // 4, 2**20)}")
    until(lambda: ask(story.url_of("certco", admin=True) + "/admin/status")[0] == 200, "the node starts")
    if too_much < 2**20:  # the setting's limit
        story.await_alarm("certco", "archiving has stopped")
    story.kill("certco")
    story.launch("certco")
    until(story.is_ready, "the nodes are ready")


def nothing_counts_twice(story):
    before = story.points(story.old_rides[0].card)
    story.resubmit_old_batch()
    status, text = Api(story.port).ask("POST", "/v1/commands", story.old_sale)
    assert status == 410 and "command_too_old" in text, text
    assert story.points(story.old_rides[0].card) == before


def three_years(story):
    """Every half year has a batch and a sale. The node without an archive keeps as many in each year."""
    paths = []
    for year in range(YEAR + 1, YEAR + 4):
        if not (story.folder / f"city/event-{year + 1}.hex").exists():
            story.tanji("event-key", "add", "--year", year + 1, "--file", f"city/event-{year + 1}.hex", by=GOVERNORS)
        for month, day in ((6, 30), (12, 31)):
            story.go_to(year, month, day)
            story.await_sweep()
            rides = story.rides(f"{year}-{month:02}-29", 20)
            (batch,), _ = story.report(f"{year}-{month}.csv", rides)
            story.attest(batch)
            paths += [f"/v1/records/{batch}/0/proof", f"/v1/leaves/{story.sell(rides[0].card)[1]}"]
        if year == YEAR + 1:
            yearly_reading(story)
        story.go_to(year + 1, 2, 15)
        story.add_tokens()
        story.await_sweep()
        expected = [410] * (len(paths) - 4) + [200, 410, 200, 200]
        until(lambda: [ask(story.url_of("registry") + path)[0] for path in paths] == expected, f"the state of {year}")


def yearly_reading(story):
    story.attest(*report_reading(story, "roof.csv")[0])
    assert story.points("roof.csv") == 100 * UG_PER_KWH // 10**6
    story.go_to(YEAR + 2, 2, 1)
    said = report_reading(story, "roof-again.csv", status=8)[1]
    assert "nothing_counted" in said, said


def complete_bundle(story):
    """The node builds the first bundle from its state and from the single leaves in the store."""
    while story.get("/v1/ledger")["size"] <= 256:
        now = int(story.clock.now() * 1000)
        offer = {"offer": f"grid.bulb-{now}", "opens_at": now, "closes_at": now + 10**6}
        story.send("offer.publish", {**story.signer.offer("", 1, None), **offer}, "grid")
    until((story.spool("metro") / "public/tile/entries/000").exists, "the bundle is written")
    story.await_archived()
    shutil.rmtree(story.store.bucket / "public/leaves/0")
    time.sleep(0.3)


def old_proofs(story):
    record = f"/v1/records/{story.old_batch}"
    ride, sale = f"{record}/{story.kept}/proof", f"/v1/leaves/{story.old_leaf}/receipt"
    story.verify(ride)
    kept = json.dumps(story.records[story.kept]["record"], separators=(",", ":")).encode()
    for url in (story.url, story.url_of("certco")):
        assert hashlib.sha256(b"\0" + kept).hexdigest() in ask_with_retries(url + ride)[1], "a kept record has no proof"
    story.tanji("receipt", story.old_leaf, "--save", "sale.json")
    story.tanji("verify", "sale.json")
    assert story.get(f"{record}/{story.revoked}/proof")["revocations"]
    assert [row["row"] for row in story.get(story.month, "grid")["data"]] == story.month_rows != []
    assert [each["leaf_index"] for each in story.rows("/v1/leaves") if each["value"]][:256] == list(range(256))
    for member in (*ARCHIVING, "certco"):
        assert "audit: ok" in story.tanji("audit", story.url_of(member))
    assert ask(story.url_of("registry") + "/log/tile/entries/000")[0] == 410
    story.tanji("trust", "update", story.url_of("registry"))  # a till needs the decisions to follow the membership

    # Nobody has asked for an erasure, so no answer may say so.
    lists = [f"/v1/activities/{story.old_batch}/{what}" for what in ("records", "allocations")]
    for path in (f"{record}/{story.kept}", f"{record}/{story.kept}/result-proof", *lists):
        story.refused(path, "metro", 410, '"pruned"')
    story.tanji("recompute", "--batch", story.old_batch, "--token-file", "metro.token", status=3)
    accounts = [each["record"]["account"] for each in story.records]
    names = [form for each in accounts for form in (each.encode(), bytes.fromhex(each))]
    for file in (*story.store.bucket.rglob("*"), *story.spool("certco").rglob("*")):
        content = file.read_bytes() if file.is_file() else b""
        assert not any(name in content for name in names), f"{file} names a rider"
    assert not story.alarm("certco")

    changed_file(story, story.store.file("000"), sale, "")
    changed_file(story, story.store.file("*-0"), story.month, "grid")
    changed_file(story, story.store.file(story.old_batch), ride, "metro", has_checksum=True)

    story.kill("reader")
    story.refused(ride, "metro", 503, "overloaded")
    story.clock.shift(story.clock.ahead + 61)
    story.await_alarm("metro", "does not answer")
    story.refused(f"{record}/{story.kept}", "grid", 403, "forbidden")
    story.refused(story.month, "certco", 403, "forbidden")
    story.store.start_reader()
    story.await_archived()


def changed_file(story, file, path, member, has_checksum=False):
    good = file.read_bytes()
    # In a batch: the header, and the hashes of the last record, of its result and of an allocation.
    allocation = good.find(b'{"erased"')
    results = allocation - 4 - 30 * 10 - 2
    places = (60, results - 70, results - 10, allocation + 20) if has_checksum else (-9,)
    for place in places:
        bad = bytearray(good)
        bad[place] ^= 1
        file.write_bytes(hashlib.sha256(bad[32:]).digest() + bad[32:] if has_checksum else bad)
        story.refused(path, member, 410, "does not match the ledger")
    story.await_alarm("metro", "does not match the ledger")
    file.unlink()
    time.sleep(0.3)  # rclone caches listings
    story.refused(path, member, 410, "does not have the file")
    file.write_bytes(good)
    time.sleep(0.3)
    (story.folder / "city/metro/data/archive-lost").unlink()
    story.get(path, member)


def play(story):
    story.found()
    first_weeks(story)
    story.hook("before_sweep")
    story.go_to(YEAR + 1, 6, 1)
    story.hook("during_sweep")
    story.await_sweep()
    sale = f"/v1/leaves/{story.old_leaf}/receipt"
    until(lambda: ask(story.url_of("registry") + sale)[0] == 410, "the sale is deleted")
    story.verify(sale)
    changed_file(story, story.store.file(f"leaves/0/{story.old_leaf}"), sale, "")
    nothing_counts_twice(story)
    story.hook("after_sweep")
    three_years(story)
    assert "too_old" in report_reading(story, "roof-late.csv", status=8)[1]
    complete_bundle(story)
    old_proofs(story)
    story.hook("at_end")


def main():
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder:
        story = Story(sys.argv[1], pathlib.Path(folder))
        try:
            story.store = ObjectStore(story, *sys.argv[2:])
            play(story)
        except BaseException:
            print((story.folder / "node.log").read_text()[-3000:])
            raise
        finally:
            for name in list(story.processes):
                story.kill(name)
    print(f"ok, {time.monotonic() - story.begun:.0f} s")


if __name__ == "__main__":
    main()
