"""A city's daily work on one node: rides from a CSV file to issued credits and points, and reads of the riders'
accounts. Tanji does it with `tanji import` and `tanji attest`, PostgreSQL with rides.sql. Both begin with the
accounts and one issued day, and both results are checked against the files."""

import concurrent.futures
import contextlib
import datetime
import functools
import json
import os
import pathlib
import random
import re
import secrets
import shutil
import time
from collections.abc import Iterator

from figures import Line, Measured, Work
from gateway_sales import imported_account
from node_cost import Cluster
from place import Failed, Kept, Missing, Place, Word, free_ports, get
from postgresql import PostgreSQL
from programs import HERE, ROOT
from tanji import Version

HEADER = "operator,rider,ride,start,end,km\n"
METHODOLOGY, MICROGRAMS_PER_M = "metro-shenzhen", 46_700
MOST_DAYS = 25  # the methodology refuses rides that are older than a month
MEMBERS = ("wallet", "metro", "verico")
ROLES = ("wallet:registrar", "wallet:programme:green-points", f"metro:provider:{METHODOLOGY}:operator",
         "metro:operator", f"verico:verifier:{METHODOLOGY}")
READERS = 16
RANDOM_ACCOUNT = """
local requests = {}
function init()
    for account in io.lines("accounts.txt") do
        requests[#requests + 1] = wrk.format("GET", "/v1/accounts/" .. account .. "?consistency=linearizable")
    end
end
function request() return requests[math.random(#requests)] end
"""


class RideLedger:
    """A ledger with one node, a provider and a verifier. Its folder is also the home of their `tanji`."""

    def __init__(self, place: Place, rules: int) -> None:
        self.place, self.rules, self.port = place, rules, free_ports(10)
        self.folder = place.folder / f"rides-{rules}"

    def start(self, programs: pathlib.Path) -> Cluster:
        self.programs = programs
        return Cluster(self.place, programs, [self.folder / "wallet/node.toml"], self.port)

    def create(self, programs: pathlib.Path, salt: bytes) -> Cluster:
        shutil.rmtree(self.folder, ignore_errors=True)  # of an earlier attempt
        self.place.run([programs / "tanjid", "cluster", "new", "--members", "wallet", "--guests", "metro,verico",
                        "--origin", "log.example/rides", "--out", self.folder, "--loopback", "--port", self.port,
                        "--rules", self.rules, "--scheme", "sz-ph", *(f"--role={role}" for role in ROLES)])
        cluster = self.start(programs)
        self.tanji("wallet", "trust", "add", self.folder / "genesis.json")
        for kind, pack, *more in (["factors", "factors"], ["methodology", METHODOLOGY, "--scheme=sz-ph"],
                                  ["programme", "green-points"]):
            self.tanji("wallet", "publish", kind, ROOT / f"packs/{pack}.json", *more,
                       *(f"--also-key={self.folder}/{member}/{member}.key" for member in MEMBERS[1:]))
        self.tanji("verico", "key", "draw")
        files = {f"{member}.token": self.place.run([programs / "tanjid", "token", "add", "--member", member,
                                                    "--data-dir", self.folder / "wallet/data"]) for member in MEMBERS}
        for name, secret in {**files, "salt.hex": salt.hex()}.items():
            (self.folder / name).touch(mode=0o600)
            (self.folder / name).write_text(secret)
        return cluster

    def tanji(self, member: str, *words: Word) -> str:
        return self.place.run(
            [self.programs / "tanji", *words, "--yes", "--node", f"http://127.0.0.1:{self.port}", "--key",
             self.folder / member / f"{member}.key"],
            env=dict.fromkeys(("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME"), str(self.folder)))

    def submit(self, day: pathlib.Path, *words: Word) -> None:
        self.tanji(
            "metro", "import", day, "--methodology", f"{METHODOLOGY}@1", "--region", "440300", "--programme",
            "green-points", "--account-salt", self.folder / "salt.hex", "--event-key",
            self.folder / f"event-{day.name[:4]}.hex", "--out", self.folder / day.stem, "--json", *words)

    def attest(self) -> None:
        self.tanji("verico", "attest", "--all", "--accept", "--method=all", "--token-file",
                   self.folder / "verico.token")

    def disk_bytes(self) -> int:
        """Of the node's files. A file with several names counts once."""
        return int(self.place.run(["du", "-sb", self.folder / "wallet/data"]).split()[0])

    def batches(self, query: str = "") -> Iterator[dict[str, str]]:
        page = json.loads(get(self.port, f"/v1/activities?limit=500{query}"))
        yield from page["data"]
        if page["next"]:
            yield from self.batches(f"&cursor={page['next']}")


class Rides:
    def __init__(self, place: Place, seconds: float, accounts: int) -> None:
        self.place, self.seconds, self.accounts = place, seconds, accounts
        self.timed_days = min(MOST_DAYS, max(1, round(seconds / 2)))
        self.count = 2 * accounts * self.timed_days
        self.salt = secrets.token_bytes(32)
        self.ledgers: dict[int, tuple[RideLedger, Kept]] = {}  # by rules version

    @functools.cached_property
    def days(self) -> dict[pathlib.Path, list[str]]:
        """Each day's file and its rows: two rides of each rider."""
        days, draw = {}, random.Random(1)
        for ago in range(self.timed_days + 2, 1, -1):
            day = datetime.date.today() - datetime.timedelta(ago)
            rows = [f"SZMC,card{rider},R{day}-{rider}-{hour},{day} {hour}:{minute:02},{day} {hour}:{minute + 20},"
                    f"{draw.uniform(4, 13):.2f}\n"
                    for rider in range(self.accounts) for hour in ("07", "18") for minute in [draw.randrange(40)]]
            file = self.place.folder / f"{day}.csv"
            file.write_text(HEADER + "".join(rows))
            days[file] = rows
        return days

    def account_of(self, rider: int) -> str:
        return imported_account(self.salt, f"card{rider}")

    def check(self, what: str, issued: int, riders: int = 0) -> None:
        """Of the first `riders`, or of all. A gram earns a point. Rounding costs a rider less than one a day."""
        riders = riders or self.accounts
        metres = sum(round(1_000 * float(row.rpartition(",")[2]))
                     for rows in self.days.values() for row in rows[:2 * riders])
        grams = metres * MICROGRAMS_PER_M // 10**6
        if not 0 <= grams - issued <= riders * len(self.days):
            raise Failed(f"the rides save {grams} g, but {what} are {issued}")

    @contextlib.contextmanager
    def running(self, version: Version) -> Iterator[tuple[RideLedger, Cluster]]:
        if version.rules not in self.ledgers:
            ledger = RideLedger(self.place, version.rules)
            with self.place.servers():
                cluster = ledger.create(version.founder, self.salt)
                ledger.submit(min(self.days), "--open-accounts")
                ledger.attest()
                cluster.stop()
            self.ledgers[version.rules] = ledger, Kept(self.place, ledger.folder)
        ledger, kept = self.ledgers[version.rules]
        with kept.restored(), self.place.servers():
            yield ledger, ledger.start(version.programs)

    def on_tanji(self, version: Version) -> Measured:
        with self.running(version) as (ledger, cluster):
            disk_before = ledger.disk_bytes()
            begin, importing = time.monotonic(), 0.0
            for day in list(self.days)[1:]:
                started = time.monotonic()
                ledger.submit(day)
                importing += time.monotonic() - started
                ledger.attest()
            took = time.monotonic() - begin
            grams = sum(int(batch["grams"]) for batch in ledger.batches())
            first = json.loads(ledger.tanji("metro", "show", "account", self.account_of(0), "--json", "--token-file",
                                            ledger.folder / "metro.token"))
            cost = cluster.stop(self.count)
            disk = (ledger.disk_bytes() - disk_before) / self.count
        self.check("the issued grams", grams)
        self.check("the first rider's points", int(first["points"][0]["available"]), riders=1)  # totals are private
        for work, value in ((Work.RIDES, self.count / took), (Work.IMPORT_SHARE, 100 * importing / took),
                            (Work.RIDE_CPU, cost.cpu_us), (Work.RIDE_MEMORY, cost.peak_mib), (Work.RIDE_DISK, disk)):
            yield Line(version.name, 1, work, 0, f"rules {version.rules}, {self.count:,} rides"), value

    def on_postgresql(self, database: PostgreSQL) -> Measured:
        """One session per core, each with riders of its own, so that none waits for another's locks."""
        sessions = min(len(os.sched_getaffinity(0)), 16, self.accounts)
        share = 2 * -(-self.accounts // sessions)
        with database.running(1, 0), concurrent.futures.ThreadPoolExecutor(sessions) as pool:
            database.script(f"\\set accounts {self.accounts}\n" + (HERE / "rides.sql").read_text())
            took: list[float] = []
            for rows in self.days.values():
                scripts = [database.folder / f"rides-{session}.sql" for session in range(sessions)]
                for session, script in enumerate(scripts):
                    script.write_text(
                        "create temporary table upload (like upload_format);\ncopy upload from stdin csv;\n"
                        + "".join(rows[session * share:][:share])
                        + "\\.\nselect submit() as batch \\gset\nselect issue(:batch);\n")
                begin = time.monotonic()
                list(pool.map(database.psql, scripts))
                took.append(time.monotonic() - begin)
                if len(took) == 1:
                    database.script("vacuum analyze;")
            for table in ("account", "history", "batch"):
                self.check(f"the points in {table}", int(database.script(f"select sum(points) from {table};")))
        setup = f"{sessions} sessions, {self.count:,} rides, no signatures"
        yield Line(database.name, 1, Work.RIDES, 0, setup), self.count / sum(took[1:])

    def reads(self, version: Version) -> Measured:
        if not shutil.which("wrk"):
            raise Missing("the package wrk is not installed")
        (self.place.folder / "reads.lua").write_text(RANDOM_ACCOUNT)
        (self.place.folder / "accounts.txt").write_text("\n".join(map(self.account_of, range(self.accounts))))
        with self.running(version) as (ledger, cluster):
            token = (ledger.folder / "metro.token").read_text().strip()  # of the accounts' custodian
            said = self.place.run(["wrk", "-t1", f"-c{READERS}", f"-d{max(1, round(self.seconds))}s", "-s", "reads.lua",
                                   "-H", f"Authorization: Bearer {token}", f"http://127.0.0.1:{ledger.port}"])
            found = re.search(r"\b([1-9]\d*) requests in.*Requests/sec: +([\d.]+)", said, re.DOTALL)
            if not found or "Non-2xx" in said:
                raise Failed(f"reads failed: {' '.join(said.split())}")
            cost = cluster.stop(int(found[1]))
        for work, value in ((Work.READS, float(found[2])), (Work.READ_CPU, cost.cpu_us),
                            (Work.READ_MEMORY, cost.peak_mib)):
            yield Line(version.name, 1, work, 0, f"rules {version.rules}, {READERS} clients, linearizable"), value
