"""A consortium of `tanji found`: its founding in progress, its gateways' databases and its SQL replica.

    tests/released/consortium.py PROGRAMS FOLDER_OF_A_RELEASE

make.py records them with the programs of a release. This script continues each with today's programs, on the day
of the recording, because approvals and stored responses expire. The signed founding document names its ports, so
they are fixed, and lie below those of other tests. Since 0.4.0 the gateways have offices: see office.py.
"""

import contextlib
import datetime
import hashlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import tomllib
import urllib.error
import urllib.request

from answers import missing
from office import Office
from programs import STORIES, Release, ask, free_ports, pack, unpack, until

# Give each release other ports, so that their checks can run at the same time.
PORTS = {"city": 10900, "metro": 10920, "certco": 10940}  # a member's gateway listens ten ports higher
DATABASE_PORT = free_ports(1)
CHINA = datetime.timezone(datetime.timedelta(hours=8))
GRAMS_OF_A_RIDE = 560
PLAN = """name_en = "Released"
name_zh = "已发布"
origin = "log.example/released"
city = "深圳市"
scheme = "sz-ph"
factors = ["factors"]
methodologies = ["metro-shenzhen"]
yuan_per_tonne = 100
issuance = "immediate"
accept_risks = ["few-voters", "no-anchor", "no-caps"]

[members]
metro = {{ name_en = "Metro", name_zh = "地铁", roles = ["provider"], carrier = "SZMC", port = {metro} }}
certco = {{ name_en = "Certco", name_zh = "核查中心", roles = ["verifier"], port = {certco} }}

[members.city]
name_en = "City"
name_zh = "市平台"
roles = ["registrar", "programme", "operator", "merchant"]
node = "127.0.0.1:{peers}"
port = {city}
grant_yuan_day = 5
grant_yuan_month = 50
""".format(**PORTS, peers=PORTS["city"] + 1)


def database_url(name):
    return f"postgresql://tanji@127.0.0.1:{DATABASE_PORT}/{name}"


def psql(name, *words):
    return subprocess.run(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", database_url(name), *words], check=True,
                          stdout=subprocess.PIPE, text=True).stdout


@contextlib.contextmanager
def postgresql():
    """A server with an empty database for each gateway and for the replica."""
    with tempfile.TemporaryDirectory() as folder:
        server = subprocess.Popen([STORIES / "postgresql_server", folder, str(DATABASE_PORT)],
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            until(lambda: subprocess.call(["pg_isready", "-qd", database_url("postgres")]) == 0, "PostgreSQL is ready")
            for name in (*PORTS, "replica"):
                psql("postgres", "-c", f"CREATE DATABASE {name}")
            yield
        finally:
            server.send_signal(signal.SIGINT)
            server.wait()


class Consortium(Release):
    def __init__(self, programs, folder):
        members = tomllib.loads((folder / "plan.toml").read_text())["members"]
        self.ports = {name: member["port"] for name, member in members.items()}
        super().__init__(programs, folder, self.ports["city"])

    # --- founding ---

    def begin_founding(self):
        """All have joined, and one member has approved."""
        (self.folder / "node.log").touch()
        self.run("tanji", "found", "invite")
        for member in PORTS:
            self.run("tanji", "found", "join", f"{member}.invitation.json", "--member", member, "--dir", member)
        self.run("tanji", "found", "assemble", *(f"{member}.reply.json" for member in PORTS))
        self.run("tanji", "found", "approve", "founding.json", "--dir", "city", "--yes")

    def finish_founding(self):
        for member in ("metro", "certco"):
            self.run("tanji", "found", "approve", "founding.json", "--dir", member, "--yes")
        self.start("start", "-c", "city/node.toml", "--set", "drain.delay_s=0")
        self.run("tanji", "found", "launch", *(f"{member}.approval.json" for member in PORTS), "--timeout", 600)
        self.stop()

    # --- running ---

    def change_settings(self, member, change):
        file = self.folder / member / "gateway/gateway.toml"
        file.write_text(change(file.read_text()))

    @contextlib.contextmanager
    def running(self):
        self.start("start", "-c", "city/node.toml", "--set", "drain.delay_s=0")
        with open(self.folder / "node.log", "ab") as log:
            gateways = [subprocess.Popen([self.programs / "tanji-gateway", "run", "-c", f"{each}/gateway/gateway.toml"],
                                         cwd=self.folder, env=self.environment, stderr=log) for each in PORTS]

        def are_ready():
            assert all(each.poll() is None for each in gateways), (self.folder / "node.log").read_text()[-2000:]
            return all(ask(f"http://127.0.0.1:{port + 10}/readyz")[0] == 200 for port in self.ports.values())

        try:
            until(are_ready, "the gateways are ready")
            yield
        finally:
            for each in gateways:
                each.terminate()
            for each in gateways:
                each.wait()
            self.stop()

    def call(self, member, path, body=None, key="-"):
        api_key = (self.folder / member / "member/api-key").read_text().strip()
        return self.request(self.ports[member] + 10, api_key, path, body, key)

    def request(self, port, token, path, body, key):
        """A GET, a POST of JSON, or a PUT of bytes."""
        request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", headers={"Idempotency-Key": key})
        if token:
            request.add_header("Authorization", f"Bearer {token}")
        if isinstance(body, bytes):
            request.method, request.data = "PUT", body
            request.add_header("Content-Type", "application/octet-stream")
        elif body is not None:
            request.data = json.dumps(body).encode()
            request.add_header("Content-Type", "application/json")
        try:
            with urllib.request.urlopen(request) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{path}: {error.read().decode()}") from None

    def run_jobs(self):
        for member in ("metro", "certco", "city"):
            self.call(member, "/v1/jobs", {})

    def digest(self, file):
        return hashlib.sha256((self.folder / file).read_bytes()).hexdigest()

    def ride_day(self):
        recorded = json.loads((self.folder / "recorded.json").read_text())["time"]
        return f"{datetime.datetime.fromtimestamp(recorded - 2 * 86_400, CHINA):%Y-%m-%d}"

    def sign_up(self, user, card):
        person = {"user": user, "over_14": True, "policy": self.digest("city/gateway/privacy-policy.txt")}
        self.call("city", "/v1/users", person, user)
        ticket = self.call("metro", "/v1/link-tickets", {"card": card, "first_day": self.ride_day()}, user)["ticket"]
        consent = {"ticket": ticket, "first_day": self.ride_day(), "terms": self.digest("metro/gateway/consent.txt"),
                   "paper": self.digest("plan.toml")}
        self.call("city", f"/v1/users/{user}/links", consent, f"link-{user}")

    def file_of(self, rides):
        day = self.ride_day()
        rows = "".join(f"{card},A{hour},{day} {hour}:00,{day} {hour}:30,12000\n" for card, hour in rides)
        return "card,number,start,end,distance_m\n" + rows

    def ride(self, hours):
        """Delivers a ride of `li` at each hour, and waits until exactly these are paid."""
        (self.folder / "rides.csv").write_text(self.file_of(("880011", hour) for hour in hours))
        os.utime(self.folder / "rides.csv", (self.clock.now(),) * 2)
        (self.folder / "rides.csv").rename(self.folder / f"metro/inbox/rides-{len(hours)}.csv")

        def grams():
            self.run_jobs()
            return int(self.call("city", "/v1/users/li")["lifetime_grams"])

        until(lambda: grams() >= GRAMS_OF_A_RIDE * len(hours), "the rides are issued")
        assert grams() == GRAMS_OF_A_RIDE * len(hours), "a ride was paid twice"

    def reserve(self):
        account = self.call("city", "/v1/users/li")["account"]
        return self.json("tanji", "redeem", "city.coffee", "--account", account, "--instruction", "plan.toml",
                         "--key", "city/member/city.key")["pickup_code"]

    def sell(self, order, code):
        return self.call("city", "/v1/redemptions/confirm", {"code": code}, order)

    def live_a_day(self):
        self.sign_up("li", "880011")
        self.sign_up("wang", "880012")
        self.ride([10])
        coffee = {"offer": "coffee", "title": {"zh": "咖啡", "en": "Coffee"}, "price": 200}
        self.call("city", "/v1/offers", coffee, "offer")
        code = self.reserve()
        sale = self.sell("order-1", code)
        Office(self).record()
        return {"code": code, "sale": sale,
                "users": [self.call("city", f"/v1/users/{user}") for user in ("li", "wang")]}

    def continue_after(self, day):
        """Users, links and the sale are as they were. The link takes a new ride, and the old one counts once."""
        users = [self.call("city", f"/v1/users/{user}") for user in ("li", "wang")]
        lost = missing(day["users"], users, "users", fixed=True)
        assert not lost, lost
        assert self.sell("order-1", day["code"]) == day["sale"], "the stored response is lost"
        if (self.folder / "office.json").exists():
            Office(self).check()
        self.ride([10])
        self.ride([10, 11])
        assert self.sell("order-2", self.reserve())["state"] == "confirmed"

    def load_replica(self):
        """The number of leaves and the grams that the replica then has."""
        self.run("tanji", "trust", "add", "city/genesis.json")
        self.run("tanji", "replica", self.url, database_url("replica"))
        leaves, grams = psql("replica", "-c", "SELECT count(*) FROM tanji.leaves",
                             "-c", "SELECT coalesce(sum(grams), 0) FROM tanji.reductions").split()
        return int(leaves), int(grams)


@contextlib.contextmanager
def unpacked(programs, archive):
    with tempfile.TemporaryDirectory(prefix="tanji-release-") as scratch:
        folder, time = unpack(archive, pathlib.Path(scratch))
        consortium = Consortium(programs, folder)
        consortium.clock.shift(time + 60 - consortium.clock.now())
        try:
            yield consortium
        finally:
            if consortium.node:
                consortium.node.kill()


def record_a_day(programs, target, database):
    with unpacked(programs, target / "founding.tar.xz") as consortium:
        folder = consortium.folder
        consortium.finish_founding()
        for member in PORTS:
            setting = f'database = "{database_url(member)}"\n' if database == "postgresql" else ""
            consortium.change_settings(
                member, lambda text: setting + text.replace("inbox_quiet_s = ", "inbox_quiet_s = 0  # was "))
        consortium.change_settings(
            "city", lambda text: text.replace("[grants]", "[grants]\nsingle_seconds = 0\nlist_seconds = 0"))
        token = consortium.run("tanjid", "token", "add", "--member", "city", "--data-dir", "city/data")
        (folder / "city.token").touch(mode=0o600)
        (folder / "city.token").write_text(token)
        with consortium.running():
            day = consortium.live_a_day()
            if database == "postgresql":
                day["leaves"], _ = consortium.load_replica()
        for name in (*PORTS, "replica") if database == "postgresql" else ():
            subprocess.run(["pg_dump", "--format=custom", "--compress=0", "--file", folder / f"{name}.dump",
                            database_url(name)], check=True)
        (folder / "day.json").write_text(json.dumps(day))
        pack(folder, target / f"{database}.tar.xz", consortium.clock.now())


def record(programs, target):
    with tempfile.TemporaryDirectory(prefix="tanji-release-") as scratch:
        folder = pathlib.Path(scratch, "consortium")
        folder.mkdir()
        (folder / "plan.toml").write_text(PLAN)
        consortium = Consortium(programs, folder)
        consortium.begin_founding()
        pack(folder, target / "founding.tar.xz", consortium.clock.now())
    record_a_day(programs, target, "sqlite")
    with postgresql():
        record_a_day(programs, target, "postgresql")


def check(programs, release):
    with unpacked(programs, release / "founding.tar.xz") as consortium:
        consortium.finish_founding()
        with consortium.running():
            consortium.sign_up("li", "880011")
    print("the founding in progress is launched")
    with unpacked(programs, release / "sqlite.tar.xz") as consortium:
        print(consortium.run("tanjid", "fsck", "--data-dir", "city/data"))
        with consortium.running():
            consortium.continue_after(json.loads((consortium.folder / "day.json").read_text()))
    print("the gateways continue on SQLite")
    if not shutil.which("pg_restore"):
        print("skipped: no PostgreSQL server (apt install postgresql)")
        return
    with postgresql(), unpacked(programs, release / "postgresql.tar.xz") as consortium:
        for name in (*PORTS, "replica"):
            subprocess.run(["pg_restore", "--exit-on-error", "--dbname", database_url(name),
                            consortium.folder / f"{name}.dump"], check=True)
        for member in PORTS:
            consortium.change_settings(member, lambda text: re.sub('postgresql://[^"]+', database_url(member), text))
        day = json.loads((consortium.folder / "day.json").read_text())
        with consortium.running():
            consortium.continue_after(day)
            assert consortium.load_replica()[0] > day["leaves"], "the replica loads no new leaves"
    print("the gateways and the replica continue on PostgreSQL")


if __name__ == "__main__":
    check(sys.argv[1], pathlib.Path(sys.argv[2]).resolve())
