"""A city's ledger on real nodes with a simulated calendar, for the measurements in this folder.

A metro imports SYNTHETIC rides, a verifier attests them, and a shop sells for points. A preloaded library moves
the clock of all programs, so that a day takes only as long as its work.
"""

import contextlib
import datetime
import hashlib
import json
import os
import pathlib
import random
import secrets
import shutil
import sys
import time
from collections.abc import Iterator, Sequence

from gateway_sales import ROOT, Json, Key, imported_account, request, send
from place import Failed, Place, Word, free_ports, get, until

MEMBERS = ("metro", "wallet", "registry", "verico", "shop")
ROLES = ("metro:provider:metro-shenzhen:operator", "wallet:programme:green-points", "registry:registrar",
         "verico:verifier:metro-shenzhen", "shop:merchant")
RETENTION_DAYS = 90  # the horizon, and the time for corrections
CUSTOMERS = 50
DAY = datetime.timedelta(days=1)
ZONE = datetime.timezone(datetime.timedelta(hours=8))


@contextlib.contextmanager
def workspace(parent: pathlib.Path) -> Iterator[Place]:
    """After a failure, prints the servers' exit statuses and the end of their logs before deleting them."""
    with contextlib.closing(Place(parent.resolve())) as place:
        try:
            yield place
        except Exception:
            print("exit statuses:", [process.poll() for process, _ in place.running],
                  *(log.read_text(errors="replace")[-3_000:] for log in place.folder.glob("*.log")),
                  sep="\n", file=sys.stderr)
            raise


class City:
    def __init__(self, place: Place, programs: pathlib.Path, *, nodes: int = 1, archives: bool = False,
                 settings: Sequence[str] = ()) -> None:
        self.place, self.programs, self.port = place, programs.resolve(), free_ports(10 * nodes)
        self.data = place.folder / "city/metro/data"
        self.random = random.Random(1)
        self.salt = secrets.token_bytes(32)
        self.customers = [imported_account(self.salt, f"C{n}") for n in range(CUSTOMERS)]
        self.block_before_erasure = 0
        self.methodology = "metro-shenzhen@1"
        self.environment = ["env", "-i", f"HOME={place.folder}", f"TANJI_NODE=http://127.0.0.1:{self.port}",
                            f"LD_PRELOAD={place.folder}/clock.so", "TANJI_TEST_CLOCK=clock", "TANJI_TEST_TIME_PASSES=1",
                            "TANJI_TEST_DATE_SHIFT_S=" + os.environ.get("TANJI_TEST_DATE_SHIFT_S", "0")]
        place.run(["cc", "-shared", "-fPIC", "-O1", "-o", "clock.so", ROOT / "tests/end_to_end/chaos_clock.c", "-ldl"])
        self.write("clock", "")
        self.write("salt.hex", self.salt.hex())
        self.today = datetime.datetime(datetime.date.today().year + 1, 1, 15, 21, tzinfo=ZONE)
        self.set_clock()
        self.run("tanjid", "cluster", "new", "--members", ",".join(MEMBERS[:nodes]), "--guests",
                 ",".join(MEMBERS[nodes:]), "--out", "city", "--origin", "log.example/city", "--loopback", "--port",
                 self.port, "--rules", "latest", "--scheme", "sz-ph", *(f"--role={role}" for role in ROLES))
        self.key_files = {member: next(place.folder.rglob(f"{member}.key")) for member in MEMBERS}
        self.keys = {member: Key(file) for member, file in self.key_files.items()}
        if archives:  # nothing uploads the files, so the folder's size is the archive's
            archive, port = self.data / "archive", self.port + 3
            place.start("archive.log", [sys.executable, "-m", "http.server", "-b", "127.0.0.1", "-d", archive, port])
            settings = [f"storage.archive={archive}", f"storage.archive_url=http://127.0.0.1:{port}", *settings]
        self.nodes = [place.start("tanjid.log", [
            *self.environment, self.programs / "tanjid", "start", "-c", f"city/{member}/node.toml",
            *(f"--set={each}" for each in ("rate.ip=[0,0]", "rate.member=[0,0]", *settings))])
            for member in MEMBERS[:nodes]]
        until(lambda: bool(get(self.port, "/readyz")), "the node is not ready")
        self.ledger: str = self.get("/v1/ledger")["ledger"]
        self.publish_terms()

    def stop(self) -> None:
        for node in self.nodes:
            node.terminate()
            node.wait()

    def write(self, name: str, text: str) -> str:
        (self.place.folder / name).touch(mode=0o600)
        (self.place.folder / name).write_text(text)
        return name

    def run(self, program: str, *words: Word) -> str:
        return self.place.run([*self.environment, self.programs / program, *words])

    def tanji(self, signers: Sequence[str], *words: Word) -> str:
        keys = [f"--{'also-' * (n > 0)}key={self.key_files[member]}" for n, member in enumerate(signers)]
        return self.run("tanji", "--yes", *words, *keys)

    def get(self, path: str) -> Json:
        if not (text := get(self.port, path)):
            raise Failed(f"GET {path} failed")
        return dict(json.loads(text))

    def publish_terms(self) -> None:
        self.tanji([], "trust", "add", "city/genesis.json")
        scheme = json.loads((self.place.folder / "city/genesis.json").read_text())["schemes"][0]
        command = {"type": "scheme.publish", "body": {**scheme, "correction_days": RETENTION_DAYS, "recovery_days": 7}}
        self.tanji(MEMBERS, "submit", self.write("scheme.json", json.dumps(command)))
        self.tanji(MEMBERS, "publish", "factors", ROOT / "packs/factors.json")
        self.tanji(MEMBERS, "publish", "factors", ROOT / "packs/factors-2.json")
        self.tanji(MEMBERS, "publish", "methodology", ROOT / "packs/metro-shenzhen.json", "--scheme", "sz-ph")
        self.tanji(MEMBERS, "publish", "programme", ROOT / "packs/green-points.json")
        send(self.port, [[self.offer("shop.sweet", 1)]], clients=1)

    def offer(self, name: str, price: int) -> bytes:
        now_ms = int(self.today.timestamp()) * 1_000
        return self.command("shop", "offer.publish", {
            "offer": name, "programme": "green-points", "title": {"zh": "糖果", "en": "Sweet"}, "price": str(price),
            "opens_at": now_ms, "closes_at": now_ms + 3_650 * 86_400_000, "limit": None, "cooldown_s": 0,
            "quantity_max": 1, "hold_s_max": 3_600, "refund_days": 14, "terms": "11" * 32, "stock": None,
            "pickup": True})

    def add_caps(self) -> None:
        """Later rides have the founding template's methodology, with caps by day and month."""
        for version in (3, 4):
            self.tanji(MEMBERS, "publish", "factors", ROOT / f"packs/factors-{version}.json")
        self.tanji(MEMBERS, "publish", "methodology", ROOT / "packs/metro-shenzhen-2.json", "--scheme", "sz-ph")
        self.methodology = "metro-shenzhen@2"

    def set_horizon(self) -> None:
        self.tanji(MEMBERS, "send", "history.set", f"days={RETENTION_DAYS}")

    def set_clock(self) -> None:
        self.offset_s = self.today.timestamp() - time.time()
        with open(self.place.folder / "clock", "r+b") as file:  # running programs have mapped it
            file.write(int(self.offset_s * 1e9).to_bytes(8, sys.byteorder, signed=True))

    def advance(self, days: int = 1) -> None:
        self.today += days * DAY
        self.set_clock()
        next_key = self.place.folder / f"city/event-{self.today.year + 1}.hex"
        if not next_key.exists():
            self.tanji(MEMBERS, "event-key", "add", "--year", self.today.year + 1, "--file", next_key)

    def issue_rides(self, riders: int, *, open_accounts: bool) -> str:
        """Imports and attests today's two rides of each rider. Returns the ID of the last batch."""
        day = self.today.date().isoformat()
        rows = []
        for rider in range(riders):
            for hour in (10, 18):
                minute = f"{self.random.randrange(60):02}:{self.random.randrange(60):02}"
                rows.append(f"Metro,C{rider},{day}-{rider}-{hour},{day} {hour}:{minute},{day} {hour + 1}:{minute},"
                            f"{self.random.uniform(8, 25):.3f}")
        return self.issue(rows, open_accounts=open_accounts)

    def issue(self, rows: Sequence[str], *, open_accounts: bool) -> str:
        file = self.write("rides.csv", "\n".join(["operator,rider,ride,start,end,km", *rows, ""]))
        self.tanji(["metro"], "import", file, "--methodology",
                   self.methodology, "--programme", "green-points", "--region", "440300", "--account-salt",
                   "salt.hex", "--event-key", f"city/event-{self.today.year}.hex", "--until", "certified",
                   *["--open-accounts", f"--operator-key={self.key_files['wallet']}"] * open_accounts)
        shutil.rmtree(self.place.folder / "rides.csv.tanji")
        batches = self.get("/v1/activities?state=submitted&limit=500")["data"]
        if sum(batch["count"] for batch in batches) != len(rows):
            raise Failed(f"the ledger did not get all rides of {self.today.date()}")
        send(self.port, [[self.command("verico", "activity.attest", {
            "batch": batch["id"], "verdict": "accept", "except": [], "method": "all", "draw": None, "level": "limited",
            "statement": "SYNTHETIC " * 20, "report": secrets.token_hex(32)}) for batch in batches]], clients=1)
        return str(max(batches, key=lambda batch: int(batch["index"]))["id"])

    def command(self, member: str, kind: str, body: Json, command_id: str = "", level: str = "committed") -> bytes:
        version = 3 if kind == "activity.attest" else 2
        return request(f"/v1/commands?until={level}", self.keys[member].envelope({
            "type": kind, "v": version, "ledger": self.ledger, "id": command_id or secrets.token_hex(16),
            "not_after": int((self.today + DAY).timestamp()) * 1_000, "salt": secrets.token_hex(16), "body": body}))

    def sale(self, level: str = "committed") -> list[bytes]:
        """The signed requests that reserve and confirm a purchase by one of the first riders."""
        order, secret = secrets.token_bytes(16), secrets.token_bytes(10)
        reserve = {"account": self.random.choice(self.customers), "offer": "shop.sweet", "quantity": 1, "points": "1",
                   "hold_s": 3_600, "instruction": secrets.token_hex(32), "box": None,
                   "pickup": hashlib.sha256(b"tanji/commit@v1\npickup\n" + order + secret).hexdigest()}
        confirm = {"redemption": order.hex(), "points": "1", "pickup": secret.hex(), "voucher": None, "sealed": None,
                   "invoice": None}
        return [self.command("wallet", "redemption.reserve", reserve, order.hex(), level),
                self.command("shop", "redemption.confirm", confirm, level=level)]

    def sell(self, count: int) -> None:
        send(self.port, [self.sale() for _ in range(count)], clients=20)

    def close_last_month(self) -> None:
        month = f"{self.today.replace(day=1) - DAY:%Y-%m}"
        self.tanji(["shop", "metro"], "clearing", "close", month, "--with", "metro", "--envelope", f"{month}.json")
        self.tanji([], "submit", f"{month}.json")

    def erase_new_account(self) -> None:
        account = secrets.token_hex(16)
        self.tanji(["wallet"], "open", account)
        self.block_before_erasure = self.get("/v1/ledger")["index"]
        self.tanji(["wallet"], "account", "erase", account, "--instruction", "11" * 32)

    def is_erasure_done(self) -> bool:
        return bool(json.loads(get(self.port + 2, "/admin/status"))["erasure"]["until"] > self.block_before_erasure)

    def await_idle(self) -> None:
        """Waits until the sweep makes no more blocks."""
        previous = None
        while (block := self.get("/v1/ledger")["index"]) != previous:
            previous = block
            time.sleep(0.5)
