#!/usr/bin/env python3
"""Measures a daily file of rides through tanji-gateway beside `tanji import --only-cards`.

A tenth of the rides belong to linked cards, each of which rides twice, in ten districts. Each size gets a fresh demo
ledger and SQLite database. Accounts and links exist before the clock starts, and it stops when the ledger has all
batches. The gateway's time includes its start and all its other jobs.
"""

import argparse
import contextlib
import dataclasses
import datetime
import hashlib
import hmac
import json
import os
import pathlib
import secrets
import sqlite3
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Sequence

sys.dont_write_bytecode = True
from place import Failed, Place, Word, free_ports, get  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[3]
LINKED_ONE_IN = 10
RIDES_A_CARD = 2
SECRET = secrets.token_bytes(32)
MAP = """methodology = "metro-shenzhen@1"
region = "440300"
operator = "SZMC"
zone = "Asia/Shanghai"
[columns]
account = "card"
number = "number"
start = "start"
end = "end"
region = "district"
[inputs.distance_m]
column = "metres"
unit = "m"
"""


@dataclasses.dataclass
class Cost:
    seconds: float
    megabytes: float


def card_of(rider: int) -> str:
    return str(6_880_000_000 + rider * 7_919 % 1_000_000_007)


def account_of(rider: int) -> str:
    return hashlib.sha256(b"account %d" % rider).hexdigest()[:32]


def card_digest(card: str) -> str:
    """As the gateway's table `links` has it."""
    message = b"".join(len(word).to_bytes(8, "big") + word for word in (b"card", card.encode()))
    return hmac.digest(SECRET, message, "sha256").hex()


def rows_of(riders: Sequence[int], rounds: int, prefix: str) -> Iterator[str]:
    """Yesterday's rides, in the order of their ends."""
    yesterday = datetime.datetime.now(datetime.UTC).replace(tzinfo=None) - datetime.timedelta(hours=16)
    morning, count = yesterday.replace(hour=6, minute=0, second=0, microsecond=0), rounds * len(riders)
    yield "card,number,start,end,metres,district"
    for n in range(count):
        rider, end = riders[n % len(riders)], morning + datetime.timedelta(seconds=n * 17 * 3_600 // count)
        start = end - datetime.timedelta(minutes=25)
        yield f"{card_of(rider)},{prefix}{n},{start},{end},{2_000 + n * 37 % 20_000},{440_303 + n // 7 % 10}"


class Provider:
    """A demo ledger, and a metro company with linked cards and a gateway that is not running."""

    def __init__(self, place: Place, options: argparse.Namespace, rides: int) -> None:
        self.place, self.options, self.port = place, options, free_ports(10)
        self.riders = range(rides // RIDES_A_CARD)
        self.linked = self.riders[::LINKED_ONE_IN]
        demo = place.start("demo.log", [options.programs / "tanjid", "demo", "--keep", "demo", "--rules", "latest",
                                        "--nodes", 1, "--port", self.port, "--json"], stdout=subprocess.PIPE)
        if demo.stdout is None or not demo.stdout.readline():
            raise Failed(f"tanjid demo does not start: {(place.folder / 'demo.log').read_text()[-500:]}")
        homes = (f"{name}={place.folder}" for name in ("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME"))
        self.tanji: list[Word] = ["env", *homes, f"TANJI_NODE=http://127.0.0.1:{self.port}", options.programs / "tanji",
                                  "--yes"]
        self.jobs: list[Word] = [options.gateway or options.programs / "tanji-gateway", "jobs", "-c", "gateway.toml"]
        self.write("map.toml", [MAP])
        self.write("salt.hex", [secrets.token_hex(32)])
        self.write("cards.csv", ["card,account", *(f"{card_of(each)},{account_of(each)}" for each in self.linked)])
        self.write("first.csv", rows_of(self.linked, 1, "F"))
        place.run([*self.importing("first.csv"), "--open-accounts", "--operator-key", "demo/keys/wallet.key"])
        self.set_up_gateway()

    def write(self, name: str, lines: Iterable[str]) -> None:
        (self.place.folder / name).touch(mode=0o600)
        with open(self.place.folder / name, "w") as file:
            file.writelines(f"{line}\n" for line in lines)

    def importing(self, file: str) -> list[Word]:
        keys = [word for key in self.place.folder.glob("demo/keys/event-*.hex") for word in ("--event-key", str(key))]
        return [*self.tanji, "import", file, "--map", "map.toml", "--only-cards", "cards.csv", *keys,
                "--account-salt", "salt.hex", "--programme", "green-points", "--key", "demo/keys/metro.key"]

    def set_up_gateway(self) -> None:
        self.place.run([*self.tanji, "key", "new", "--out", "gateway.key"])
        self.place.run([*self.tanji, "key", "request", "gateway.key", "--member", "metro", "--purpose", "service",
                        "--type", "activity.revoke", "--type", "activity.submit"])
        self.place.run([*self.tanji, "key", "add", "gateway.request.json", "--key", "demo/keys/metro.key"])
        self.write("gateway.secret", [SECRET.hex()])
        self.write("consent.txt", ["I agree."])
        self.write("gateway.toml", [
            f'nodes = ["http://127.0.0.1:{self.port}"]', 'key = "gateway.key"', 'secret = "gateway.secret"', "[rides]",
            'map = "map.toml"', 'programme = "green-points"', 'event_keys = "demo/keys"', 'terms = "consent.txt"',
            'inbox = "inbox"', "inbox_quiet_s = 0"])
        self.place.run(self.jobs)
        with contextlib.closing(sqlite3.connect(self.place.folder / "gateway.sqlite")) as database, database:
            database.executemany(
                "INSERT INTO links (id, peer, account, card, hint, since, terms, consent) "
                "VALUES (?, 'wallet', ?, ?, '', 0, '', ?)",
                ((secrets.token_hex(16), account_of(each), card_digest(card_of(each)), "c" * 800)
                 for each in self.linked))

    def records(self) -> int:
        count, cursor = 0, ""
        while True:
            page = json.loads(get(self.port, f"/v1/activities?provider=metro&limit=100{cursor}"))
            count += sum(batch["counts"]["counted"] for batch in page["data"])
            if not page["next"]:
                return count
            cursor = f"&cursor={page['next']}"

    def measure(self, file: str, prefix: str, words: Sequence[Word]) -> Cost:
        self.write(file, rows_of(self.riders, RIDES_A_CARD, prefix))
        os.sync()
        before, begin = self.records(), time.monotonic()
        _, status, usage = os.wait4(self.place.start("run.log", words).pid, 0)
        cost = Cost(time.monotonic() - begin, usage.ru_maxrss * 1_024 / 1e6)
        counted = self.records() - before
        if status != 0 or counted != RIDES_A_CARD * len(self.linked):
            raise Failed(f"{counted} rides were counted: {(self.place.folder / 'run.log').read_text()[-500:]}")
        return cost


def read_options() -> argparse.Namespace:
    def path(text: str) -> pathlib.Path:
        return pathlib.Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=path, default=ROOT / "build/release", help="default: build/release")
    parser.add_argument("--gateway", type=path, help="another tanji-gateway than the one among the programs")
    parser.add_argument("--folder", type=path, default="/var/tmp", help="for the data; default: /var/tmp")
    parser.add_argument("--sizes", type=lambda text: [int(float(each)) for each in text.split(",")], default="1e6,1e7",
                        help="rides in the file; default: 1e6,1e7")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    first: float | None = None
    print("rides        tanji import        gateway             of the import  of the first size")
    for rides in options.sizes:
        place = Place(options.folder)
        try:
            provider = Provider(place, options, rides)
            plain = provider.measure("rides.csv", "I", provider.importing("rides.csv"))
            (place.folder / "rides.csv").unlink()
            gateway = provider.measure("inbox/rides.csv", "G", provider.jobs)
        except (Failed, OSError) as failure:
            print(f"gateway_rides: {failure}", file=sys.stderr)
            return 1
        finally:
            place.close()
        first = first or gateway.seconds
        costs = "".join(f"{each.seconds:6.1f} s {each.megabytes:5.0f} MB   " for each in (plain, gateway))
        ratios = f"{gateway.seconds / plain.seconds:5.2f} times    {gateway.seconds / first:5.2f} times"
        print(f"{rides:<12,} {costs}{ratios}", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
