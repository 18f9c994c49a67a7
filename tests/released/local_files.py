"""What a release keeps beside the ledger: the importer's folders, a till's outbox, offline sale and voucher file, a
browser's storage, and the access log.

    tests/released/local_files.py PROGRAMS FOLDER_OF_A_RELEASE

make.py records them on a small ledger. This script uses each with today's programs, on the day of the recording.
"""

import datetime
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from city import CHINA, PACKS
from programs import STORIES, Release, ask_with_retries, pack, scratch_folder, signed_by, unpack, until
from proxy import Proxy

HERE = pathlib.Path(__file__).resolve().parent
DAY_S = 86_400
MEMBERS = ("metro", "certco", "shop", "wallet")
GOVERNORS = signed_by([f"ledger/{member}/{member}.key" for member in MEMBERS])
ROLES = ("wallet:registrar", "metro:provider:bike-demo:operator", "certco:verifier:bike-demo", "shop:merchant",
         "metro:merchant", "wallet:programme:green-points")
RIDERS = ("alice", "bob", "carol")
PACKAGES = ("api/js", "api/pages")
STOCK, RESTOCK, PRICE = 50, 5, 20
# `columns.order` gives the same rides other tags than `columns.number`. 0.7.0 sent its file with `import csv`.
IMPORTS = {"numbered": "number", "ordered": "order"}
MAP = """operator = "Bikes"
zone = "Asia/Shanghai"
[columns]
account = "rider"
{} = "ride"
start = "start"
end = "end"
[inputs.distance_m]
column = "km"
times = "1000"
"""


def key_of(member):
    return f"ledger/{member}/{member}.key"


class Machine(Release):
    """One node, whose machine also has the importer, the till and the browser."""

    def open(self):
        listen = [f"{name}.listen=127.0.0.1:{self.port + n}" for n, name in enumerate(("api", "peers", "admin"))]
        words = [f"--set={each}" for each in (*listen, "drain.delay_s=0")]
        self.start("start", "-c", "ledger/metro/node.toml", *words)

    def stop(self):
        """The node takes the access log's day from the file's time, which the shifted clock does not set."""
        super().stop()
        os.utime(self.folder / "ledger/metro/data/access.log", (self.clock.now(),) * 2)

    def tanji(self, *words, by, refused=""):
        return self.run("tanji", *words, "--key", key_of(by) if by in MEMBERS else f"{by}.key", "-y", refused=refused)

    def get(self, path, member):
        status, text = ask_with_retries(self.url + path, (self.folder / f"{member}.token").read_text().strip())
        assert status == 200, f"{path}: {text}"
        return json.loads(text)

    def write_secret(self, name, text):
        (self.folder / name).touch(mode=0o600)
        (self.folder / name).write_text(text)

    def account_of(self, rider):
        return self.run("tanji", "account", "of", rider, "--account-salt", "salt.hex").split()[0]

    def found(self):
        (self.folder / "node.log").touch()
        self.run("tanjid", "cluster", "new", "--members", "metro", "--guests", ",".join(MEMBERS[1:]), "--origin",
                 "log.example/local", "--out", "ledger", "--loopback", "--port", self.port, "--scheme", "sz-ph",
                 *(word for role in ROLES for word in ("--role", role)))
        self.open()
        for member in MEMBERS:
            self.write_secret(f"{member}.token", self.run("tanjid", "token", "add", "--member", member, "--scope",
                                                          "read", "--data-dir", "ledger/metro/data"))
        self.write_secret("salt.hex", "5a" * 32)
        self.run("tanji", "publish", "factors", PACKS / "factors.json", *GOVERNORS)
        self.run("tanji", "publish", "methodology", PACKS / "bike-demo.json", "--scheme", "sz-ph", *GOVERNORS)
        self.run("tanji", "publish", "programme", PACKS / "green-points.json", *GOVERNORS)
        self.tanji("key", "draw", by="certco")

    def restart_a_day_later(self):
        self.stop()
        self.clock.shift(self.clock.ahead + DAY_S)
        self.open()
        self.tanji("open", "--until", "certified", by="wallet")


class Imports:
    """One file for each kind of map. Each rider has one ride in each."""

    def __init__(self, machine):
        self.machine = machine

    def send(self, file, name, *words, refused=""):
        return self.machine.tanji("import", file, "--map", f"imports/{name}.toml", "--region", "440300",
                                  "--methodology", "bike-demo@1", "--programme", "green-points", "--account-salt",
                                  "salt.hex", "--event-key", "event.hex", *words, by="metro", refused=refused)

    def attest_all(self):
        for batch in self.machine.rows("/v1/activities"):
            if batch["state"] == "submitted":
                self.machine.tanji("attest", batch["id"], "--accept", "--method", "all", "--token-file",
                                   "certco.token", by="certco")

    def grams(self):
        self.attest_all()
        months = [self.machine.get(f"/v1/accounts/{self.machine.account_of(rider)}/earned", "wallet")["months"]
                  for rider in RIDERS]
        return [sum(int(month["grams"]) for month in each) for each in months]

    def record(self):
        folder = self.machine.folder
        day = datetime.datetime.fromtimestamp(self.machine.clock.now() - DAY_S, CHINA)
        shutil.copy(folder / f"ledger/event-{day:%Y}.hex", folder / "event.hex")
        (folder / "imports").mkdir()
        for hour, (name, column) in enumerate(IMPORTS.items(), 10):
            rides = [f"{rider},{name}-{n},{day:%Y-%m-%d} {hour}:00,{day:%Y-%m-%d} {hour}:50,10\n"
                     for n, rider in enumerate(RIDERS)]
            (folder / f"imports/{name}.csv").write_text("rider,ride,start,end,km\n" + "".join(rides))
            (folder / f"imports/{name}.toml").write_text(MAP.format(column))
            self.send(f"imports/{name}.csv", name, "--open-accounts", "--operator-key", key_of("wallet"))
        assert self.grams() == [2 * 953] * 3, self.grams()

    def check(self):
        folder, before = self.machine.folder, self.grams()
        for name in IMPORTS:
            self.send(f"imports/{name}.csv", name, refused="nothing was counted")
            (folder / f"elsewhere-{name}").mkdir()
            shutil.copy(folder / f"imports/{name}.csv", folder / f"elsewhere-{name}")
            self.send(f"elsewhere-{name}/{name}.csv", name, "--waiting-folder", f"elsewhere-{name}/waiting",
                      refused="nothing was counted")
            assert self.grams() == before, f"the rides of {name}.csv count twice"
        shorter = (folder / "imports/numbered.csv").read_text().replace(",10\n", ",5\n", 1)
        (folder / "imports/shorter.csv").write_text(shorter)
        self.send("imports/shorter.csv", "numbered", "--corrects", "imports/numbered.csv")
        assert (found := self.grams()) == [before[0] - 477, *before[1:]], f"{before} became {found}"
        (folder / "imports/last.csv").write_text("".join(shorter.splitlines(keepends=True)[::3]))
        self.send("imports/last.csv", "numbered", refused="nothing was counted")
        (folder / "imports/empty.csv").write_text("rider,ride,start,end,km\n")
        self.send("imports/empty.csv", "numbered", "--corrects", "imports/shorter.csv", "--revoke-missing")
        assert (found := self.grams()) == [before[0] - 953, before[1] - 953, before[2]], f"{before} became {found}"
        self.send("imports/empty.csv", "numbered", "--corrects", "imports/last.csv", "--revoke-missing")
        assert (found := self.grams()) == [each - 953 for each in before], f"{before} became {found}"
        print("imported rides count once, also from another folder, and can be corrected, moved and withdrawn")


class Tills:
    """`alice` buys at the command line's till and at the page's. `bob` has the SDK."""

    def __init__(self, machine):
        self.machine = machine
        self.file = machine.folder / "orders.json"

    def reserve(self):
        reply = self.machine.json("tanji", "redeem", "shop.tea", "--hold", "1h", "--account",
                                  self.machine.account_of("alice"), "--key", "alice.key")
        return {"id": reply["result"]["id"], "code": reply["pickup_code"]}

    def state_of(self, order):
        return self.machine.get(f"/v1/redemptions/{order['id']}", "shop")["state"]

    def stock(self):
        return int(self.machine.get("/v1/offers/shop.tea", "shop")["stock"]["supplied"])

    def in_browser(self, step):
        with tempfile.TemporaryDirectory() as home:
            subprocess.run(["node", HERE / "browser.mjs", step, self.machine.url], check=True, cwd=self.machine.folder,
                           env={**self.machine.environment, "HOME": home, "TMPDIR": home})

    def record(self):
        """Leaves the node stopped."""
        machine = self.machine
        machine.tanji("offer", "publish", "shop.tea", "--title", "茶", "--title-en", "Tea", "--price", PRICE,
                      "--stock", STOCK, "--hold", "1h", by="shop")
        orders = {name: self.reserve() for name in ("voucher", "offline", "page_unanswered", "page_offline")}
        self.file.write_text(json.dumps({**orders, "bob": machine.account_of("bob")}))
        machine.tanji("confirm", orders["voucher"]["code"], "--voucher-file", "voucher.json", by="shop")
        machine.tanji("offer", "restock", "shop.tea", RESTOCK, "--envelope", "restock.json", by="shop")
        proxy = Proxy(machine.port + 3, machine.port, loses=lambda verb, path: verb == "POST" and "dry_run" not in path)
        machine.run("tanji", "submit", "restock.json", "--node", proxy.url, "--timeout", 3, refused="tanji resume")
        self.in_browser("record")
        machine.stop()
        machine.tanji("confirm", orders["offline"]["code"], "--points", PRICE, "--offline-points", 100, by="shop")

    def check(self):
        machine, orders, stock = self.machine, json.loads(self.file.read_text()), self.stock()
        outbox = machine.folder / "home/.local/state/tanji/outbox"
        assert len(list(outbox.iterdir())) == 1
        machine.run("tanji", "resume")
        assert self.stock() == stock + RESTOCK, "the pending command is lost"
        assert not list(outbox.iterdir()), "the command stays in the outbox"
        machine.run("tanji", "submit", "restock.json")
        assert self.stock() == stock + RESTOCK, "the saved envelope counts again"

        assert self.state_of(orders["offline"]) == "reserved"
        machine.tanji("till", "send", by="shop")
        assert self.state_of(orders["offline"]) == "confirmed", "the offline sale is lost"

        code = json.loads((machine.folder / "voucher.json").read_text())["code"]
        machine.tanji("voucher", "ask", orders["voucher"]["id"], by="alice")
        machine.tanji("voucher", "send", orders["voucher"]["id"], "--voucher-file", "voucher.json", by="shop")
        assert machine.json("tanji", "voucher", "show", orders["voucher"]["id"], "--key", "alice.key")["code"] == code
        print("the pending command runs once, the offline sale settles, and the voucher file has its code")
        self.check_browser(orders)

    def check_browser(self, orders):
        if subprocess.call([STORIES / "../needs", "chromium", *map(HERE.parents[1].joinpath, PACKAGES)]):
            return
        assert self.state_of(orders["page_offline"]) == "reserved"
        self.in_browser("check")
        sales = self.machine.get("/v1/sales?merchant=shop&from=2020-01-01&to=2100-01-01", "shop")["data"]
        sold = [orders[name]["id"] for name in ("voucher", "offline", "page_unanswered", "page_offline")]
        assert sorted(each["redemption"] for each in sales) == sorted(sold), sales
        print("the page's till and the SDK finish what they had stored")


class AccessLog:
    """Each day's file names `carol`, who erases her data, and `alice`, who does not."""

    def __init__(self, machine):
        self.machine = machine
        self.erased, self.other = machine.account_of("carol"), machine.account_of("alice")

    def texts(self):
        return {file.name: subprocess.check_output(["zstd", "-dcf", file], text=True)
                for file in (self.machine.folder / "ledger/metro/data").glob("access.log*")}

    def read_accounts(self):
        for account in (self.erased, self.other):
            self.machine.get(f"/v1/accounts/{account}", "wallet")

    def record(self):
        """Leaves a compressed day, a plain one that the node has yet to compress, and today."""
        machine = self.machine
        self.read_accounts()
        machine.restart_a_day_later()
        self.read_accounts()
        machine.stop()
        machine.open()
        until(lambda: [name.endswith(".zst") for name in sorted(self.texts())] == [False, True], "a day is compressed")
        machine.restart_a_day_later()
        self.read_accounts()

    def check(self, before):
        """`before` is from before the node's start, which compresses the plain day."""
        machine = self.machine
        assert len(before) == 3 and all(self.erased in text for text in before.values()), before
        machine.tanji("account", "erase", "--account", self.erased, by="carol")

        def is_done():
            return "erasure.done" in (machine.folder / "node.log").read_text()

        def snapshots():
            return set(machine.folder.glob("ledger/metro/data/snapshots/*/manifest"))

        for _ in range(3):
            earlier = snapshots()
            machine.restart_a_day_later()
            until(lambda: is_done() or snapshots() - earlier, "a snapshot")
        until(is_done, "the erasure is done")
        machine.stop()  # so that no file is being compressed
        after = "".join(self.texts().values())
        machine.open()
        assert self.erased not in after, "the access log still names the erased account"
        kept = [line for text in before.values() for line in text.splitlines() if self.other in line]
        assert all(line in after for line in kept), "the access log has lost reads of another account"
        print("the erasure masks the plain and the compressed access log")


def record(programs, target):
    with scratch_folder() as scratch:
        folder = scratch / "machine"
        folder.mkdir()
        machine = Machine(programs, folder)
        machine.found()
        Imports(machine).record()
        (folder / "order.txt").write_text("the owner showed the card")
        for rider in RIDERS:
            machine.run("tanji", "key", "new", "--out", f"{rider}.key")
            machine.tanji("account", "add-key", f"{rider}.key", "--account", machine.account_of(rider),
                          "--instruction", "order.txt", by="wallet")
        AccessLog(machine).record()
        Tills(machine).record()
        pack(folder, target / "local_files.tar.xz", machine.clock.now(), access_log=True)


def check(programs, release):
    with scratch_folder() as scratch:
        folder, recorded = unpack(release / "local_files.tar.xz", scratch)
        machine = Machine(programs, folder)
        machine.clock.shift(recorded + 60 - machine.clock.now())
        try:
            access_log = AccessLog(machine)
            recorded_lines = access_log.texts()
            machine.open()
            Tills(machine).check()
            Imports(machine).check()
            machine.vote_for_newest_rules(GOVERNORS)
            access_log.check(recorded_lines)
            machine.audit_and_fsck("ledger/genesis.json", "ledger/metro/data")
        finally:
            machine.kill()


if __name__ == "__main__":
    check(sys.argv[1], pathlib.Path(sys.argv[2]).resolve())
