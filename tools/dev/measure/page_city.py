"""Builds the city of page_visits.py, and saves its folder twice. In `before`, holders have a linked card and a month of
rides, and the shop has 300 offers. `after` adds five times as many rides, among which each holder's two new ones are
evenly spread, and then two check-ins of each holder."""

import asyncio
import base64
import contextlib
import hashlib
import json
import os
import pathlib
import secrets
import shutil
import time
from collections.abc import Sequence

from gate_files import DISTANCES, MAP
from gateway_sales import ROOT, Client, Json, Key, imported_account, request, send
from node_cost import SETTINGS, Cluster
from place import Place, Process, get, until
from simulated_city import MEMBERS, City
from wallet_ledger import NEW_BATCHES, Sizes, full_batch, opening

OFFERS, CHECK_INS = 300, 2
CACHES = 5  # a month of --batches fills the node's record cache once
LAST_DAY = 26  # with rides. The check-ins and visits follow in the same month
FILLER_RIDES = 100  # of one account in a batch that no holder reads, because the ledger's work is by account
GATEWAYS = {"wallet": 4, "metro": 5}  # their ports, after the node's
LOGIN = "application/vnd.tanji.login+json"
TERMS = "SYNTHETIC terms\n"


def copy_city(source: pathlib.Path, target: pathlib.Path) -> None:
    """Within one file system. RocksDB never changes a table file, so the copies share them."""
    def copy(old: str, new: str) -> None:
        if old.endswith(".sst"):
            os.link(old, new)
        else:
            shutil.copy2(old, new)

    shutil.copytree(source, target, dirs_exist_ok=True, ignore=shutil.ignore_patterns("*.sock"), copy_function=copy)


def start_gateways(place: Place, programs: pathlib.Path, port: int, environment: Sequence[str]) -> list[Process]:
    started = [place.start("gateway.log", [*environment, programs / "tanji-gateway", "run", "-c", f"{member}.toml"])
               for member in GATEWAYS]
    until(lambda: all(get(port + each, "/v1/gateway") for each in GATEWAYS.values()), "the gateways do not start")
    return started


class PageCity(City):
    def __init__(self, place: Place, programs: pathlib.Path, sizes: Sizes) -> None:
        super().__init__(place, programs, settings=SETTINGS)
        self.sizes, self.api_key = sizes, secrets.token_hex(32)
        self.holders = {imported_account(self.salt, f"C{n}"): key for n, key in enumerate(sizes.keys)}
        self.batches: list[str] = []  # of rides

    def build(self, folder: pathlib.Path) -> None:
        self.advance(LAST_DAY - self.today.day)
        config = self.data.with_name("node.toml")
        config.write_text(config.read_text().replace(f"{self.place.folder}/", ""))  # copies run in other folders
        self.allow_grants()
        self.configure_gateways()
        send(self.port, [[self.offer(f"shop.reward-{n}", 300 + 100 * n)] for n in range(1, OFFERS)], clients=16)
        self.nodes += start_gateways(self.place, self.programs, self.port, self.environment)
        for account, key in self.holders.items():
            self.sign_up(account, key)
        for batch in range(self.sizes.batches - NEW_BATCHES):
            self.batches.append(self.issue(full_batch(self, self.sizes, batch), open_accounts=batch == 0))
        self.save(folder / "before")

        node = Cluster(self.place, self.programs, [config], self.port, 0, self.environment)
        self.nodes = [*node.nodes.values(), *start_gateways(self.place, self.programs, self.port, self.environment)]
        for holder in range(self.sizes.holders):
            self.issue_news(holder)
        for _ in range(CHECK_INS):
            self.advance()
            self.check_in()
        self.save(folder / "after")

    def post(self, member: str, path: str, body: Json, token: str = "") -> Json:
        async def ask() -> bytes:
            with contextlib.closing(Client(self.port + GATEWAYS[member])) as client:
                return await client.ask(request(path, body, token or self.api_key))
        return dict(json.loads(asyncio.run(ask())))

    def allow_grants(self) -> None:
        def decide(kind: str, version: int, /, **body: object) -> None:
            command = {"type": kind, "v": version, "body": body}
            self.tanji(MEMBERS, "submit", self.write("decision.json", json.dumps(command)))

        decide("scheme.publish", 2, scheme="bonus", title={"zh": "赠送积分", "en": "Bonus points"}, authority="SYNTHETIC",
               issues="grants", accepts=["platform-rule"], reserve_ppm=0, correction_days=90, obligation_days=90,
               registrar=None, recovery_days=7)
        decide("scheme.review", 1, scheme="bonus", people=0)
        self.tanji(MEMBERS, "publish", "methodology", ROOT / "packs/grant.json", "--scheme", "bonus")
        decide("role.grant", 1, member="wallet", role="provider", scope=["grant"], rank="app", until=None)
        terms = json.loads((ROOT / "packs/green-points.json").read_text())
        decide("programme.publish", 2, **{**terms, "version": 2, "schemes": ["bonus", "sz-ph"]}, earns_from=None,
               budgets=[{"member": "wallet", "day": "100000", "month": "100000"}])

    def configure_gateways(self) -> None:
        def address(after: int) -> str:
            return f"127.0.0.1:{self.port + after}"

        sections = {
            "wallet": f"""peers.metro = "http://{address(GATEWAYS['metro'])}"
                wallet = {{ policy = "terms.txt", login = {{ origins = ["http://{address(0)}"], phone = false }} }}
                grants = {{ programme = "green-points", secret = "salt.hex", single_seconds = 0, list_seconds = 0 }}
                office = {{ listen = "{address(6)}", origin = "http://{address(6)}", node = "http://{address(0)}" }}""",
            "metro": f"""peers.wallet = "http://{address(GATEWAYS['wallet'])}"
                rides = {{ map = "map.toml", programme = "green-points", event_keys = "city", terms = "terms.txt" }}"""}
        for name, text in (("terms.txt", TERMS), ("map.toml", MAP), ("distances.csv", DISTANCES)):
            self.write(name, text)
        for member, scope in (("wallet", "grants"), ("metro", "links")):
            self.run("tanji-gateway", "init", "--member", member, "--out", member)
            self.tanji(MEMBERS, "role", "limit", member, "--all-points", "10000000", "--all-grams", "150000000")
            self.tanji([member], "key", "add", f"{member}/gateway.request.json")
            digest = hashlib.sha256(self.api_key.encode()).hexdigest()
            self.write(f"{member}.toml", f"""listen = "{address(GATEWAYS[member])}"
                nodes = ["http://{address(0)}"]
                key = "{member}/gateway.key"
                secret = "{member}/gateway.secret"
                database = "{member}/gateway.sqlite"
                daily_at = "never"
                requests_a_second = 0
                api_key = [{{ name = "benchmark", sha256 = "{digest}", scopes = ["{scope}"] }}]
                {sections[member]}""")

    def sign_up(self, account: str, key: Key) -> None:
        send(self.port, [[opening(self, account, key)]], clients=1)
        signer = {"ledger": self.ledger, "account": account, "key": base64.b64encode(key.public).decode()}
        challenge = self.post("wallet", "/v1/logins/begin", {"login": "key"})["challenge"]
        proof = key.envelope({**signer, "gateway": "wallet", "challenge": challenge}, LOGIN)
        token = self.post("wallet", "/v1/logins", {"login": "key", "envelope": proof})["token"]
        self.post("wallet", "/v1/me", {"policy": hashlib.sha256(TERMS.encode()).hexdigest()}, token)
        ticket = self.post("metro", "/v1/link-tickets", {"card": account})["ticket"]
        shown = self.post("wallet", "/v1/me/links/preview", {"ticket": ticket}, token)
        consent = {**signer, "do": "link", "to": "metro", "ticket": ticket, "terms": shown["terms"],
                   "first_day": shown["first_day"]}
        self.post("wallet", "/v1/me/links", key.envelope(consent, "application/vnd.tanji.link+json"), token)

    def issue_news(self, holder: int) -> None:
        """This holder's share of the new batches. Its own are in the middle."""
        sizes, day = self.sizes, self.today.date()
        count = max(NEW_BATCHES, CACHES * sizes.batches // sizes.holders)
        for batch in range(count):
            riders = [sizes.holders + n // FILLER_RIDES for n in range(sizes.riders)]
            if 0 <= count // 2 - batch < NEW_BATCHES:
                riders = [n if n == holder else max(n, sizes.holders) for n in range(sizes.riders)]
            rows = [f"Metro,C{rider},N{holder}-{batch}-{n},{day} 19:{n % 60:02}:{n // 60 % 60:02},{day} 20:20,8"
                    for n, rider in enumerate(riders)]
            self.batches.append(self.issue(rows, open_accounts=False))

    def check_in(self) -> None:
        self.post("wallet", "/v1/grants", {"grants": [
            {"id": secrets.token_hex(16), "account": account, "points": 5, "reason": "check-in",
             "time": self.today.isoformat()} for account in self.holders]})
        self.run("tanji-gateway", "jobs", "-c", "wallet.toml", "grants")

    def save(self, folder: pathlib.Path) -> None:
        self.run("tanji-gateway", "jobs", "-c", "wallet.toml", "notices", "users")
        said = self.run("tanjid", "token", "add", "--member", "verico", "--days", 30, "--data-dir", self.data)
        self.write("city.json", json.dumps({
            "port": self.port, "ledger": self.ledger, "time": time.time() + self.offset_s, "batches": self.batches,
            "accounts": list(self.holders), "token": next(word for word in said.split() if word.startswith("tm1."))}))
        self.stop()
        copy_city(self.place.folder, folder)
