"""The story of rules_4.sh: a city from 28 December to 10 January.

A metro corrects December in January and reports twelve rides late, a library has twelve readers, one roof
reports alone, and a newcomer retires grams on 2 January. After each verdict, the story compares the people's
points with its own sums, and an observer without a token reads the log and every public route. In the end, no
amount that the observer saw, and no sum or difference of two, is an amount of fewer than 20 people.
"""

import collections
import csv
import dataclasses
import datetime
import glob
import itertools
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/released"))
from programs import Json, Release, ask, ask_with_retries, signed_by  # noqa: E402

from ed25519 import SigningKey  # noqa: E402
from ports import free_ports  # noqa: E402
from story import PATIENCE_S, start_node, until  # noqa: E402

SEED = 54
ZONE = datetime.timezone(datetime.timedelta(hours=8))
YEAR = datetime.date.today().year + 1
NODES = ("metro", "wallet", "registry", "certco")
GUESTS = ("library", "grid")
DIGEST = "11" * 32
UG_PER_M = 46_700
UG_PER_KWH = 404_200_000
GRAMS_PER_BOOK = 20  # as for a returned cup, whose methodology the library copies
AMOUNT = re.compile(r'"(-?\d{3,18})\\*"')  # also inside the text of a leaf
ROUTES = [path for path, methods in json.loads((ROOT / "api/openapi.json").read_text())["paths"].items()
          if "get" in methods and path.startswith(("/v1/", "/log/savings")) and path != "/v1/openapi.json"]


@dataclasses.dataclass
class Ride:
    card: str
    day: str
    metres: int

    def row(self) -> str:
        return f"Metro,{self.card},R{self.card},{self.day} 08:00:00,{self.day} 09:00:00,{self.metres / 1000:.3f}"

    def grams(self) -> int:
        return self.metres * UG_PER_M // 10**6


def grams_of(rides: list[Ride]) -> int:
    return sum(ride.grams() for ride in rides)


class City(Release):
    def __init__(self, programs: str, folder: pathlib.Path) -> None:
        super().__init__(programs, folder)
        self.port = free_ports(40)
        self.url = f"http://127.0.0.1:{self.port}"
        self.environment.update(TANJI_NODE=self.url, TANJI_TEST_TIME_PASSES="1",
                                ASAN_OPTIONS="verify_asan_link_order=0")
        self.nodes: list[subprocess.Popen[bytes]] = []
        self.dice = random.Random(SEED)
        self.cards = (f"88{n:06}" for n in itertools.count())
        self.tokens: dict[str, str] = {}
        self.accounts: dict[str, str] = {}
        self.secrets: dict[int, str] = {}  # amounts of few people, with what they are
        self.seen: set[int] = set()  # by the observer

    def go_to(self, year: int, month: int, day: int) -> None:
        noon = datetime.datetime(year, month, day, 12, tzinfo=ZONE).timestamp()
        self.clock.shift(self.clock.ahead + noon - self.clock.now())

    def key_file(self, name: str) -> str:
        return next(glob.iglob(f"{self.folder}/**/{name}.key", recursive=True))  # nodes delete folders meanwhile

    def tanji(self, *words: object, by: str = "", status: int = 0) -> str:
        keys = signed_by([self.key_file(each) for each in by.split()]) if by else []
        done = subprocess.run([self.programs / "tanji", "--yes", *map(str, words), *keys], cwd=self.folder,
                              env=self.environment, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=PATIENCE_S, check=False)
        assert done.returncode == status, f"{words}: status {done.returncode}\n{done.stdout}"
        return done.stdout

    def get(self, path: str, member: str = "") -> Json:
        status, text = ask_with_retries(self.url + path, self.tokens.get(member, ""))
        assert status == 200, f"{path}: {status} {text}"
        answer: Json = json.loads(text)
        return answer

    def save(self, name: str, *lines: str) -> str:
        (self.folder / name).write_text("".join(line + "\n" for line in lines))
        return name

    def found(self) -> None:
        self.go_to(YEAR, 12, 28)
        (self.folder / "node.log").touch()
        reporters = {"metro": "metro-shenzhen", "library": "book-loan", "grid": "office-electricity"}
        roles = ["registry:registrar", "wallet:programme:green-points", "grid:merchant",
                 *(f"{member}:provider:{slug}:operator" for member, slug in reporters.items()),
                 *(f"certco:verifier:{slug}" for slug in reporters.values())]
        self.run("tanjid", "cluster", "new", "--members", ",".join(NODES), "--guests", ",".join(GUESTS), "--out",
                 "city", "--origin", "log.example/city", "--loopback", "--port", self.port,
                 "--scheme", "sz-ph", *(word for role in roles for word in ("--role", role)))
        self.nodes += [start_node(self.programs / "tanjid", f"city/{member}/node.toml", self.folder / "node.log",
                                  cwd=self.folder, env=self.environment) for member in NODES]
        until(self.is_ready, "the nodes are ready")
        self.tanji("trust", "add", "city/genesis.json")
        packs, everyone = ROOT / "packs", " ".join(NODES + GUESTS)
        books = json.loads((packs / "cup-return.json").read_text().replace('"cups"', '"books"'))
        books.update(methodology="book-loan@1", title={"en": "Borrowed books", "zh": "借阅图书"})
        books["event"]["kind"] = "book.loan"
        for file in ("factors.json", "factors-2.json"):
            self.tanji("publish", "factors", packs / file, by=everyone)
        for file in (packs / "metro-shenzhen.json", packs / "office-electricity.json",
                     self.save("books.json", json.dumps(books))):
            self.tanji("publish", "methodology", file, "--scheme", "sz-ph", by=everyone)
        self.tanji("publish", "programme", packs / "green-points.json", by=everyone)
        self.tanji("offer", "publish", "grid.lamp", "--title", "Lamp", "--price", 400, "--no-pickup", by="grid")
        for member in NODES:
            self.tokens[member] = self.run("tanjid", "token", "add", "--member", member, "--days", 365,
                                           "--data-dir", "city/metro/data").strip()
            self.save(f"{member}.token", self.tokens[member])
        self.save("salt.hex", self.dice.randbytes(32).hex())

    def is_ready(self) -> bool:
        assert all(node.poll() is None for node in self.nodes), (self.folder / "node.log").read_text()[-2000:]
        return all(ask(f"http://127.0.0.1:{self.port + 10 * n}/readyz")[0] == 200 for n in range(len(NODES)))

    # --- providers and the verifier ---

    def rides(self, day: str, count: int) -> list[Ride]:
        return [Ride(next(self.cards), day, self.dice.randrange(15_000, 60_000)) for _ in range(count)]

    def import_file(self, name: str, *words: object, by: str, status: int = 0) -> tuple[list[str], str]:
        """The batches that it sent, and what it printed."""
        before = {each["id"] for each in self.rows("/v1/activities")}
        keys = [word for each in self.folder.glob("city/event-*.hex") for word in ("--event-key", each)]
        programme = () if "--corrects" in words else ("--programme", "green-points")
        said = self.tanji("import", name, *words, *programme, "--region", "440300", "--account-salt", "salt.hex", *keys,
                          "--open-accounts", "--operator-key", self.key_file("wallet"), by=by, status=status)
        assert not re.search("crowd|enough people|in full", said), said
        return [each["id"] for each in self.rows("/v1/activities") if each["id"] not in before], said

    def report(self, name: str, rides: list[Ride], *words: object, status: int = 0) -> tuple[list[str], str]:
        self.save(name, "operator,rider,ride,start,end,km", *(ride.row() for ride in rides))
        return self.import_file(name, "--methodology", "metro-shenzhen@1", *words, by="metro", status=status)

    def attest(self, batch: str, *words: object) -> None:
        self.tanji("attest", batch, *(words or ("--accept", "--method", "all")), "--token-file", "certco.token",
                   "--until", "certified", by="certco")
        self.observe()

    def account(self, card: str) -> str:
        if card not in self.accounts:
            self.accounts[card] = self.tanji("account", "of", card, "--account-salt", "salt.hex").split()[0]
        return self.accounts[card]

    def points(self, card: str) -> int:
        purses = self.get(f"/v1/accounts/{self.account(card)}", "wallet")["points"]
        return sum(int(purse["available"]) for purse in purses)

    def expect_points(self, rides: list[Ride]) -> None:
        found = [self.points(ride.card) for ride in rides]
        assert found == [ride.grams() for ride in rides], f"{found} points for {rides}"

    # --- the observer ---

    def log(self) -> list[Json]:
        size = int(ask(self.url + "/log/checkpoint")[1].split("\n")[1])
        leaves = []
        for first in range(0, size, 256):
            part = "" if size - first >= 256 else f".p/{size - first}"
            with urllib.request.urlopen(f"{self.url}/log/tile/entries/{first // 256:03}{part}") as reply:
                bundle = reply.read()
            while bundle:
                end = 2 + int.from_bytes(bundle[:2], "big")
                leaves.append(json.loads(bundle[2:end]))
                bundle = bundle[end:]
        return leaves

    def observe(self) -> None:
        batches = self.rows("/v1/activities")
        values = {"batch": [each["id"] for each in batches], "credit_class": {each["class"] for each in batches},
                  "programme": ["green-points"], "ref": ["green-points"], "member": NODES + GUESTS}
        for route in ROUTES:
            names = re.findall(r"\{(\w+)\}", route)
            for chosen in itertools.product(*(values.get(name, ()) for name in names)):
                status, text = ask(self.url + route.format(**dict(zip(names, chosen))))
                assert status < 500, f"{route}: {status} {text}"
                self.seen.update(abs(int(each)) for each in AMOUNT.findall(text))

    def hide(self, what: str, *amounts: int) -> None:
        self.secrets.update({abs(amount): what for amount in amounts})


def december(city: City) -> list[Ride]:
    """The verifier draws a sample, and excludes one ride. Returns the rides, the excluded one last."""
    rides = city.rides(f"{YEAR}-12-26", 200)
    rides[0].metres = 2_713  # so short that the sampling plan fails it in fewer than one of 10,000 draws
    (batch,), _ = city.report("december.csv", rides)
    assert city.report("december.csv", rides, status=8)[0] == [], "a second run sends nothing"
    with open(city.folder / "december.csv.tanji/rows.csv") as listed:
        ride_of = {int(row["record"]): rides[int(row["line"]) - 2] for row in csv.DictReader(listed)}
    wrong = next(record for record, ride in ride_of.items() if ride is rides[0])
    city.attest(batch, "--except", wrong, "--method", "sample")
    excluded = ride_of[wrong]
    rides.remove(excluded)
    assert city.points(excluded.card) == 0
    city.expect_points(rides[::20])
    metres = sum(ride.metres for ride in ride_of.values())
    city.hide("the excluded ride", excluded.grams(), excluded.metres, excluded.metres * UG_PER_M)
    city.hide("the total behind the draw", metres, metres * UG_PER_M, metres * UG_PER_M // 10**6,
              grams_of(rides) + excluded.grams())
    # The total follows from the proof and the places of the drawn records, so the leaf must not list them.
    body = json.loads(next(leaf for leaf in city.log() if leaf["type"] == "activity.attest")["payload"])["body"]
    assert body["draw"] and {name: value for name, value in body.items() if isinstance(value, list)} == {
        "except": [[wrong, wrong]]}, body
    assert ask(f"{city.url}/v1/activities/{batch}/sample")[0] == 401
    return [*rides, excluded]


def correct_december(city: City, rides: list[Ride]) -> None:
    """Five rides were longer. One rider has spent her points, and another has erased her history."""
    spender, erased, five = rides[0], rides[5], rides[:5]
    made = city.json("tanji", "redeem", "grid.lamp", "--account", city.account(spender.card), "--instruction", DIGEST,
                     "--key", city.key_file("wallet"))
    city.tanji("confirm", made["result"]["id"], by="grid")
    city.tanji("account", "erase", city.account(erased.card), "--instruction", DIGEST, by="wallet")
    original = min(city.rows("/v1/activities"), key=lambda each: each["submitted_at"])["id"]
    until(lambda: bool(city.get(f"/v1/activities/{original}", "metro")["erased"]), "the erasure")
    kept, first = dataclasses.replace(erased), [ride.grams() for ride in five]

    def expect(grams: list[int]) -> None:
        found = [city.points(ride.card) for ride in five]
        assert found == [grams[0] - 400, *grams[1:]], f"{found}, not {grams}"
        city.expect_points([kept])

    def correct(name: str, status: int = 0) -> tuple[list[str], str]:
        before = f"december-{int(name[-5]) - 1}.csv".replace("-1", "")
        return city.report(name, rides, "--corrects", before, status=status)

    for ride in [*five, erased]:
        ride.metres += city.dice.randrange(3_000, 9_000)
    second = [ride.grams() for ride in five]
    (rejected,), said = correct("december-2.csv")
    assert "5 records will be replaced" in said and "revoked" not in said and "1 rows are skipped" in said, said
    assert re.search(r"of these replacements +5\n", said), said
    assert correct("december-2.csv")[0] == [], "a second run sends nothing"
    expect(first)
    city.attest(rejected, "--reject")
    expect(first)
    assert f"correction {rejected} was rejected" in city.report("empty.csv", [], "--dry-run", status=8)[1]

    (accepted,), _ = correct("december-2.csv")
    five[0].metres -= 11_000
    five[1].metres += 7_000
    sent, said = correct("december-3.csv", status=1)
    assert sent == [] and "2 records are left out until" in said, said
    city.attest(accepted)
    expect(second)

    # The second correction replaces records of the first. An excluded record leaves its old one.
    (batch,), _ = correct("december-3.csv")
    assert city.get(f"/v1/activities/{batch}")["corrects"] == accepted
    city.attest(batch, "--except", 0, "--method", "all")
    assert sum(city.points(ride.card) + 400 * (ride is spender) == ride.grams() for ride in five) == 4
    (batch,), said = correct("december-3.csv")
    assert re.search(r"of these replacements +1\n", said), said
    city.attest(batch)
    expect([ride.grams() for ride in five])
    assert correct("december-3.csv")[0] == []
    city.hide("a correction", sum(second), sum(second) - sum(first), grams_of(five) - sum(second), *first, *second,
              five[0].grams(), five[1].grams())

    # Only a removed row is revoked, and it can be restored.
    gone = rides.pop(1)
    sent, said = correct("december-4.csv")
    assert sent == [] and f"takenback:{gone.grams()}g" in "".join(said.split()), said
    assert city.points(gone.card) == 0
    city.observe()
    rides.insert(1, gone)
    city.attest(*correct("december-5.csv")[0])
    expect([ride.grams() for ride in five])
    erased.metres = kept.metres


def small_batches(city: City) -> list[Ride]:
    """Returns the late rides."""
    late, (newcomer,) = city.rides(f"{YEAR}-12-30", 12), city.rides(f"{YEAR + 1}-01-01", 1)
    batches, _ = city.report("late.csv", [*late, newcomer])
    assert len(batches) == 2
    for batch in batches:
        city.attest(batch)
    city.expect_points([*late, newcomer])
    city.hide("the late rides", grams_of(late), *(ride.grams() for ride in late))
    city.hide("the newcomer's ride", newcomer.grams())
    credits, = city.get(f"/v1/accounts/{city.account(newcomer.card)}", "wallet")["credits"]
    assert credits["class"].endswith(str(YEAR + 1))
    city.tanji("retire", "--account", city.account(newcomer.card), "--class", credits["class"], "--amount", "500g",
               "--purpose", "voluntary", "--person", "Mei", "--instruction", DIGEST, by="wallet")

    loans = {next(city.cards): city.dice.randint(1, 9) for _ in range(12)}
    city.save("books.map.toml", 'methodology = "book-loan@1"', 'operator = "Library"', 'zone = "Asia/Shanghai"',
              'lasts = "1m"', "[columns]", 'account = "reader"', 'number = "loan"', 'start = "time"',
              "[inputs.books]", 'column = "books"', 'unit = "piece"')
    city.save("loans.csv", "reader,loan,time,books",
              *(f"{card},L{card},{YEAR}-12-29 10:00:00,{books}" for card, books in loans.items()))
    city.attest(*city.import_file("loans.csv", "--map", "books.map.toml", by="library")[0])
    assert {card: city.points(card) for card in loans} == {card: n * GRAMS_PER_BOOK for card, n in loans.items()}
    city.hide("the library", sum(loans.values()) * GRAMS_PER_BOOK)

    for name, saved_kwh, words in (("roof.csv", 197, ()), ("roof-2.csv", 223, ("--corrects", "roof.csv"))):
        city.save(name, "单位名称,电表号,上次抄表时间,本次抄表时间,上年同月用电量(千瓦时),本月用电量(千瓦时),区域电网",
                  f"Roof,M1,{YEAR}-12-01 00:00:00,{YEAR}-12-31 23:00:00,1000,{1000 - saved_kwh},南方")
        city.attest(*city.import_file(name, "--map", "office-meters", "--operator", "Grid", *words, by="grid")[0])
        assert city.points("Roof") == saved_kwh * UG_PER_KWH // 10**6
        city.hide("the roof", city.points("Roof"), saved_kwh * UG_PER_KWH)
    return late


def awkward_corrections(city: City) -> None:
    """A late row, an old correction sent again, a wrong day, closed cards, and a revocation before the verdict."""
    rides, (late,) = city.rides(f"{YEAR + 1}-01-01", 5), city.rides(f"{YEAR}-10-01", 1)
    said = city.report("late-row.csv", [*rides, late], "--dry-run", status=8)[1]
    assert f"expected{grams_of(rides)}g" in "".join(said.split()), said
    (first,), _ = city.report("day.csv", rides)
    city.attest(first)

    def correct(number: int, before: int, status: int = 0) -> tuple[list[str], str]:
        name = city.save(f"day{number}.csv", "operator,rider,ride,start,end,km", *rows())
        return city.import_file(name, "--corrects", f"day{before or ''}.csv", by="metro", status=status)

    def rows() -> list[str]:
        return [ride.row().replace(ride.card, cards.get(ride.card, ride.card), 1) for ride in rides]

    cards: dict[str, str] = {}
    rides[0].metres -= 1_000
    assert "add --corrects" in city.report("plain.csv", rides, status=8)[1]
    city.attest(*correct(1, 0)[0])
    rides[0].metres -= 1_000
    city.attest(*correct(2, 1)[0])
    rides[0].metres += 1_000
    sent, said = correct(1, 0, status=2)
    assert sent == [] and re.search("a later correction has changed 1 records.*day2.csv", said), said
    city.attest(*correct(1, 2)[0])
    city.expect_points(rides)

    rides[1].day = f"{YEAR}-12-31"
    sent, said = correct(3, 1)
    assert "Spent points are offset" in said, said
    assert first in json.dumps(city.log()[-1]), "the new batch does not name the old one"
    city.attest(*sent)

    # The importer learns only while it sends that the card is closed. An envelope closes it, and erases nothing.
    (closed,) = city.rides(f"{YEAR + 1}-01-01", 1)
    city.attest(*city.report("closed.csv", [closed])[0], "--reject")
    city.tanji("account", "close", city.account(closed.card), "--forfeit", "--instruction", DIGEST,
               "--envelope", "close.json", by="wallet")
    city.tanji("submit", "close.json")
    cards[rides[2].card] = closed.card
    assert "Repeat the command to revoke them" in correct(4, 3, status=8)[1]
    correct(4, 3)
    assert city.points(rides[2].card) == 0

    for ride in rides[3:]:
        ride.metres -= 1_000
    correct(5, 4)
    with open(city.folder / "day.csv.tanji/rows.csv") as listed:
        record = next(row["record"] for row in csv.DictReader(listed) if row["batch"] == first and row["line"] == "6")
    city.tanji("revoke", first, "--records", record, "--reason", "false_data", "--token-file", "certco.token",
               by="certco")
    said = city.tanji("attest", "--all", "--accept", "--method", "all", "--token-file", "certco.token", by="certco")
    assert "1 records were left out" in said, said
    assert "nothing_counted" in correct(5, 4, status=8)[1]


def custodians_key(city: City, ride: Ride) -> None:
    """A key that the custodian adds to a card stays under its limit, until the registrar vouches for it."""
    account = city.account(ride.card)
    city.tanji("role", "limit", "wallet", "--account-grams", 100, "--all-grams", 150, by=" ".join(NODES + GUESTS))
    city.tanji("key", "new", "--out", "own.key")
    city.tanji("account", "add-key", "own.key", "--account", account, "--instruction", DIGEST, by="wallet")
    credits, = city.get(f"/v1/accounts/{account}", "wallet")["credits"]
    take = ("assign", "--account", account, "--class", credits["class"], "--amount", "600g", "--to", "wallet")
    assert "custodian_limit_reached" in city.tanji(*take, by="own wallet", status=1)
    city.go_to(YEAR + 1, 1, 10)
    assert "custodian_limit_reached" in city.tanji(*take, by="own wallet", status=1)
    vouch = {"account": account, "key": SigningKey.read_pem(city.folder / "own.key").id, "evidence": DIGEST}
    city.submit("account.vouch", vouch, [city.key_file("wallet")], refused="signatures_insufficient")
    city.submit("account.vouch", vouch, [city.key_file("registry")])
    city.tanji(*take, by="own wallet")


def play(city: City) -> None:
    city.found()
    *rides, excluded = december(city)
    first = grams_of(rides)
    city.go_to(YEAR + 1, 1, 2)
    late = small_batches(city)
    rides.append(excluded)
    correct_december(city, rides)
    rides.remove(excluded)

    # Twenty more people publish what December's cell has gathered.
    more = city.rides(f"{YEAR}-12-31", 20)
    city.attest(*city.report("more.csv", more)[0])
    total = grams_of(rides + late + more)
    figures = [(each["basis"], each.get("month"), int(each["grams"]))
               for leaf in city.log() for each in leaf.get("effects", {}).get("figures", [])]
    assert figures == [("crowd", f"{YEAR}-12", first), ("crowd", f"{YEAR}-12", total - first)], figures
    assert json.loads(city.tanji("list", "figures", "--json"))["grams"] == str(total)
    awkward_corrections(city)
    assert "audit: ok" in city.tanji("audit", city.url, "--token-file", "registry.token")
    custodians_key(city, late[0])
    city.observe()

    city.seen.update(abs(int(each)) for each in AMOUNT.findall(json.dumps(city.log())))
    assert {first, total, 500} <= city.seen, "the observer reads amounts"
    leaks = collections.defaultdict(list)
    for one, other in itertools.combinations_with_replacement(sorted({0, *city.seen}), 2):
        for amount in {one + other, other - one} & city.secrets.keys():
            leaks[city.secrets[amount]].append((amount, one, other))
    assert not leaks, dict(leaks)
    assert "audit: ok" in city.tanji("audit", f"http://127.0.0.1:{city.port + 30}")


def main() -> None:
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder:
        city = City(sys.argv[1], pathlib.Path(folder))
        try:
            play(city)
        finally:
            for node in city.nodes:
                node.kill()
                node.wait()
    print("ok")


if __name__ == "__main__":
    main()
