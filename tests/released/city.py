"""Two months of a city on one node.

Riders earn points and spend them at tills, members come and go, keys are replaced, records are revoked,
a library files an inventory, a shop declares a target, a rider is erased, and a month is closed.
Each command is of another kind, so that the data stays small.
"""

import datetime
import json
import pathlib
import shutil

from programs import Release, ask, signed_by, until

PACKS = pathlib.Path(__file__).resolve().parents[2] / "packs"
CHINA = datetime.timezone(datetime.timedelta(hours=8))
MEMBERS = ("certco", "metro", "registry", "shop", "wallet")
RIDERS = ("alice", "bob", "carol", "dora")
OTHERS = 40  # riders without keys, for k-anonymity
ROLES = ("registry:registrar", "metro:provider:bike-demo:operator", "certco:verifier:bike-demo,inventory",
         "shop:merchant", "metro:merchant", "wallet:programme:green-points")
SNAPSHOT_EVERY = 64
DAY = datetime.timedelta(days=1)
ERASURE_DAYS = 3  # before today, a rider asks to be erased
CLOSED_DAYS = 10  # before the end of last month, the city begins

# Boost.JSON had its own words for this one, and a later version of it takes it for a number.
BAD_DOCUMENT = '{"tanji":"methodology/1","status":1e99999999999}'


class City:
    def __init__(self, release: Release) -> None:
        self.release = release
        self.governors = [f"city/keys/{member}.key" for member in MEMBERS]
        self.accounts: dict[str, str] = {}
        self.today = datetime.datetime.now(CHINA) - ERASURE_DAYS * DAY
        this_month = self.today.replace(day=1, hour=0, minute=0)
        self.begun = this_month - datetime.timedelta(days=CLOSED_DAYS)
        self.closed = f"{self.begun:%Y-%m}"

    def live(self) -> None:
        self.release.clock.shift(self.begun.timestamp() - self.release.clock.now())
        self.found()
        self.earn()
        self.sell()
        self.give_a_voucher()
        self.decide()
        self.change_keys()
        self.file_an_inventory()
        self.declare()
        self.correct()

    def go_on_today(self) -> None:
        """The month is over. What is open now stays open in the data."""
        self.release.clock.shift(-ERASURE_DAYS * DAY.total_seconds())
        self.release.start("start", "-c", "city/metro/node.toml")
        closing = self.clear_the_month()
        self.tanji("clearing", "paid", closing, "--value", "1", "--reference", "bank 1", by="shop")
        self.tanji("sales", by="shop")
        self.reserve("shop.tea", "bob")
        self.propose("member", "suspend", "rail", "--reason", "unpaid fees")
        self.make_tokens()
        self.correct_a_file()

    def erase(self) -> None:
        """The node prunes its blocks for this, so it comes after they were recorded."""
        release = self.release
        self.tanji("account", "erase", "--account", self.accounts["dora"], by="dora")
        for _ in range(ERASURE_DAYS):
            snapshots = set(release.folder.glob("city/metro/data/snapshots/*/manifest"))
            release.stop()
            release.clock.shift(release.clock.ahead + DAY.total_seconds())
            release.start("start", "-c", "city/metro/node.toml")
            self.tanji("open", "--until", "certified", by="wallet")
            until(lambda: "erasure.done" in (release.folder / "node.log").read_text()
                  or bool(set(release.folder.glob("city/metro/data/snapshots/*/manifest")) - snapshots), "a snapshot")
        until(lambda: "erasure.done" in (release.folder / "node.log").read_text(), "the erasure is done")

    # --- how people type ---

    def tanji(self, *words: object, by: str, refused: str = "") -> str:
        key = f"city/keys/{by}.key"
        return self.release.run("tanji", *words, "--key", key, "-y", refused=refused)

    def all_sign(self, *words: object) -> None:
        self.release.run("tanji", *words, *signed_by(self.governors))

    def new_key(self, name: str) -> str:
        self.release.run("tanji", "key", "new", "--out", f"city/keys/{name}.key")
        return f"city/keys/{name}.key"

    def propose(self, *words: object) -> str:
        opened = self.release.json("tanji", *words, "--propose", "--key", self.governors[0])
        return str(opened["command"])

    def vote(self, *words: object) -> None:
        """One member proposes, and the others vote until it is decided."""
        proposal = self.propose(*words)
        for governor in self.governors[1:]:
            self.release.run("tanji", "proposal", "vote", proposal, "--yes", "--key", governor)
            if self.release.json("tanji", "proposal", "show", proposal)["state"] != "open":
                return

    def make_tokens(self) -> None:
        for member in MEMBERS:
            token = self.release.run("tanjid", "token", "add", "--member", member, "--scope", "read",
                                     "--data-dir", "city/metro/data")
            self.write_secret(f"city/keys/{member}.token", token)

    def write_secret(self, name: str, text: str) -> None:
        file = self.release.folder / name
        file.touch(mode=0o600)
        file.write_text(text)

    # --- what happens ---

    def found(self) -> None:
        release = self.release
        roles = [word for role in ROLES for word in ("--role", role)]
        release.run("tanjid", "cluster", "new", "--members", "metro", "--guests",
                    ",".join(each for each in MEMBERS if each != "metro"), "--origin",
                    "log.example/city", "--out", "city", "--loopback", "--port", release.port,
                    "--snapshot-every", SNAPSHOT_EVERY, "--scheme", "sz-ph", *roles)
        keys = release.folder / "city/keys"
        keys.mkdir()
        for member in MEMBERS:
            shutil.copy(release.folder / f"city/{member}/{member}.key", keys)
        release.start("start", "-c", "city/metro/node.toml")
        self.make_tokens()

    def earn(self) -> None:
        """Rides are imported, and their accounts get owners."""
        folder, release = self.release.folder, self.release
        self.all_sign("publish", "factors", PACKS / "factors.json")
        self.all_sign("publish", "methodology", PACKS / "bike-demo.json", "--scheme", "sz-ph")
        release.submit("methodology.publish", {"scheme": "sz-ph", "document": BAD_DOCUMENT},
                       self.governors, refused="methodology_invalid")
        self.all_sign("publish", "programme", PACKS / "green-points.json")
        self.tanji("key", "draw", by="certco")
        self.write_secret("salt.hex", "5a" * 32)
        self.import_rides("rides.csv", self.begun - DAY, [*sorted(RIDERS * 3), *range(1, OTHERS + 1)])
        metrics = ask(f"http://127.0.0.1:{release.port + 2}/metrics")[1]
        assert '_count{route="submitGroup"} 1' in metrics, "the import did not open its accounts as a group"
        self.batch = release.rows("/v1/activities")[0]["id"]
        self.attest(self.batch, "sample")
        (folder / "order.txt").write_text("the owner showed the card")
        for rider in RIDERS:
            said = release.run("tanji", "account", "of", rider, "--account-salt", "salt.hex")
            self.accounts[rider] = said.split()[0]
            self.tanji("account", "add-key", self.new_key(rider), "--account", self.accounts[rider],
                       "--instruction", "order.txt", by="wallet")

    def attest(self, batch: str, method: str) -> None:
        self.tanji("attest", batch, "--accept", "--method", method, "--token-file", "city/keys/certco.token",
                   by="certco")

    def import_rides(self, file: str, day: datetime.datetime, riders: list[object], *words: str) -> None:
        rides = [f"Bikes,{rider},{day:%m%d}-{number},{day:%Y-%m-%d} 00:{number:02},"
                 f"{day:%Y-%m-%d} 00:{number + 1:02},{19 if words and number == 0 else 20}\n"
                 for number, rider in enumerate(riders)]
        (self.release.folder / file).write_text("operator,rider,ride,start,end,km\n" + "".join(rides))
        self.tanji("import", file, "--region", "440300", "--programme", "green-points", "--account-salt",
                   "salt.hex", "--event-key", f"city/event-{day:%Y}.hex", "--waiting-folder", "city/waiting",
                   "--open-accounts", "--operator-key", "city/keys/wallet.key", "--methodology", "bike-demo@1",
                   *words, by="metro")

    def correct_a_file(self) -> None:
        """The first ride was shorter. Its correction waits for the verifier."""
        day = self.today - DAY
        self.import_rides("city/today.csv", day, list(range(1, OTHERS + 1)))
        batch = self.release.json("tanji", "waiting", "--key", "city/keys/certco.key")["id"]
        self.attest(batch, "all")
        self.import_rides("city/today-2.csv", day, list(range(1, OTHERS + 1)), "--corrects", "city/today.csv")

    def file_an_inventory(self) -> None:
        """A library covers its power with a certificate and with grams that a rider gave."""
        release, year = self.release, self.begun.year - 1
        held = release.rows("/v1/classes")[0]["class"]
        library = release.json("tanji", "open", "--venue", "--keys", self.new_key("library"), "--key",
                               "city/keys/wallet.key")["result"]["account"]
        self.tanji("donate", "--account", self.accounts["dora"], "--to", library, "--class", held,
                   "--amount", "600g", by="dora")
        self.tanji("retire", "--account", self.accounts["dora"], "--class", held, "--amount", "10g",
                   "--purpose", "voluntary", "--person", "Dora", by="dora")
        self.tanji("release", self.reserve("shop.tea", "dora")[0], by="shop")
        power = {"source": "power", "what": "grid", "unit": "Wh", "amount": "1001000", "factor": "530600",
                 "from": "public-factors-core@1/grid-cn-2023"}
        (release.folder / "inventory.json").write_text(json.dumps({
            "account": library, "title": "Library", "kind": "place", "region": "440300", "from": f"{year}-01-01",
            "to": f"{year}-12-31", "people": None, "boundary": "the building", "left_out": None, "lines": [power],
            "cuts": [], "verifier": None, "report": None, "replaces": None, "instruction": None}))
        inventory = release.json("tanji", "inventory", "file", "inventory.json", "--key",
                                 "city/keys/library.key")["command"]
        (release.folder / "codes.txt").write_text("7" * 32)
        self.tanji("inventory", "green", inventory, "--month", f"{year}-05", "--codes", "codes.txt", "--proof",
                   "codes.txt", by="library")
        self.tanji("retire", "--account", library, "--class", held, "--amount", "500g", "--purpose", "neutrality",
                   "--inventory", inventory, by="library")

    def declare(self) -> None:
        """A shop replaces its target, and withdraws an objection."""
        def file(*words: object) -> str:
            return str(self.release.json("tanji", "declaration", "file", *words, "--owner", "shop", "--key",
                                         "city/keys/shop.key", "-y")["command"])

        target = ("target", "--subject", "shop", "--figure", f"year={self.begun.year + 4}", "--figure")
        file(*target, "tonnes=12.5", "--replaces", file(*target, "tonnes=15"))
        objection = file("objection", "--batch", self.batch, "--note", "The line was closed")
        self.tanji("declaration", "withdraw", objection, by="shop")

    def reserve(self, offer: str, rider: str) -> tuple[str, str]:
        """The redemption, and the code to show at the till."""
        reply = self.release.json("tanji", "redeem", offer, "--account", self.accounts[rider], "--key",
                                  f"city/keys/{rider}.key")
        return reply["result"]["id"], reply["pickup_code"]

    def add_key(self, name: str, *purpose: object) -> None:
        self.release.run("tanji", "key", "request", self.new_key(name), "--member", "shop", *purpose,
                         "--out", f"{name}.json")
        self.tanji("key", "add", f"{name}.json", by="shop")

    def sell(self) -> None:
        self.add_key("till", "--purpose", "till", "--refund-limit", 500)
        self.add_key("reader", "--purpose", "reader")
        self.add_key("service", "--purpose", "service", "--type", "offer.restock")
        self.tanji("offer", "publish", "shop.tea", "--title", "茶", "--title-en", "Tea", "--price", 90,
                   "--stock", 50, "--limit", "9/day", by="shop")
        self.tanji("offer", "revise", "shop.tea", "--price", 100, by="shop")
        self.tanji("offer", "restock", "shop.tea", 5, by="service")
        redemption, code = self.reserve("shop.tea", "alice")
        self.tanji("confirm", redemption, by="till", refused="pickup_missing")
        self.tanji("confirm", code, by="till")
        self.tanji("refund", redemption, "--points", 40, by="till")
        self.tanji("refund", redemption, "--points", 61, by="shop", refused="refund_exceeds")
        self.tanji("release", self.reserve("shop.tea", "bob")[0], by="shop")
        again = {"redemption": redemption, "points": "100", "at": int(self.release.clock.now() * 1000)}
        self.release.submit("redemption.unpaid", again, ["city/keys/till.key"])

    def give_a_voucher(self) -> None:
        self.release.run("tanji", "voucher", "secret")
        self.tanji("offer", "publish", "shop.film", "--title", "电影票", "--price", 300, by="shop")
        for rider in ("alice", "bob"):
            redemption, code = self.reserve("shop.film", rider)
            self.tanji("confirm", code, "--voucher", "--invoice", "F-1", by="till")
        voucher = self.release.json("tanji", "voucher", "show", redemption, "--key", "city/keys/bob.key")
        self.tanji("voucher", "use", voucher["code"], by="till")
        self.tanji("voucher", "ask", redemption, by="bob")
        self.tanji("voucher", "send", by="till")
        self.tanji("voucher", "ask", redemption, by="bob")
        self.tanji("offer", "close", "shop.film", by="shop")

    def decide(self) -> None:
        release = self.release
        release.run("tanji", "member", "request", "rail", "--name-en", "Rail", "--name-zh", "轨道",
                    "--region", "440300", "--key", self.new_key("rail"))
        self.vote("member", "admit", "rail.request.json", "--role", "merchant")
        self.tanji("proposal", "withdraw", self.propose("role", "grant", "rail", "acquirer"), by="certco")
        self.vote("role", "grant", "shop", "acquirer")
        for shop in ("kiosk", "cafe"):
            self.tanji("shop", "enrol", shop, "--name-zh", "小卖部", by="shop")
        self.tanji("shop", "close", "cafe", by="shop")
        self.all_sign("role", "end", "rail", "merchant")
        self.all_sign("member", "suspend", "rail", "--reason", "a test")
        self.all_sign("member", "restore", "rail")
        self.all_sign("member", "rename", "rail", "--name-en", "City Rail", "--name-zh", "城市轨道")
        self.all_sign("threshold", "set", "factors", "majority")
        self.all_sign("scheme", "publish", "sz-ph", "--set", "reserve_ppm=10000")
        year = self.begun.year + 2
        self.all_sign("event-key", "add", "--year", year, "--file", f"city/event-{year}.hex")
        self.tanji("node", "move", 1, f"127.0.0.1:{release.port + 1}", by="metro")
        release.change_membership("city/genesis.json", "shop", self.governors)

    def change_keys(self) -> None:
        account = self.accounts["carol"]
        self.tanji("account", "add-key", self.new_key("phone"), "--account", account, by="carol")
        self.tanji("account", "remove-key", "city/keys/carol.key", "--account", account, by="phone")
        self.tanji("account", "object", "--account", account, by="carol")
        self.tanji("account", "freeze", account, "--instruction", "order.txt", by="wallet")
        self.tanji("account", "recover", account, "--new-key", self.new_key("new-phone"), "--evidence",
                   "order.txt", by="wallet")
        self.tanji("account", "object", "--account", account, by="carol")
        self.tanji("account", "settle", account, "--old-keys", "--evidence", "order.txt", by="registry")
        self.tanji("account", "thaw", account, "--evidence", "order.txt", by="wallet")
        key = self.release.json("tanji", "key", "show", "city/keys/alice.key")["keyid"]
        self.tanji("account", "vouch", self.accounts["alice"], key, "--evidence", "order.txt", by="registry")
        self.tanji("account", "close", account, "--forfeit", by="carol", refused="account_not_empty")
        self.release.run("tanji", "key", "request", self.new_key("spare"), "--member", "shop",
                         "--purpose", "command", "--out", "spare.json")
        self.tanji("key", "add", "spare.json", by="shop")
        self.tanji("key", "revoke", "spare.json", "--reason", "lost", by="shop")

    def correct(self) -> None:
        release = self.release
        held = release.rows("/v1/classes")[0]["class"]
        self.tanji("retire", "--account", self.accounts["alice"], "--class", held, "--amount", "5000g",
                   "--purpose", "event", "--person", "Alice", by="alice")
        self.tanji("assign", "--account", self.accounts["bob"], "--to", "metro", "--class", held,
                   "--amount", "500g", "--consideration", "a day pass", "--also-key", "city/keys/metro.key",
                   by="bob")
        self.tanji("retire", "--account", "metro", "--class", held, "--amount", "100g", "--purpose",
                   "neutrality", "--beneficiary", "Metro", by="metro")
        self.tanji("revoke", self.batch, "--records", "0-2", "--reason", "wrong_method", by="metro")
        self.all_sign("methodology", "withdraw", "bike-demo@1", "--from", f"{self.begun.year + 2}-01-01",
                      "--reason", "a test")

    def clear_the_month(self) -> str:
        self.release.run("tanji", "clearing", "close", self.closed, "--with", "shop", "--programme",
                         "green-points", "--envelope", "month.json", "--key", "city/keys/metro.key")
        self.release.run("tanji", "cosign", "month.json", "--key", "city/keys/shop.key")
        return str(self.release.json("tanji", "submit", "month.json")["command"])
