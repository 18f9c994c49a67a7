"""A ledger with months of rides in full batches, on the simulated calendar, for wallets.py. Every batch has one ride
of each rider. The last riders are holders, whose accounts have keys."""

import asyncio
import base64
import contextlib
import dataclasses
import datetime
import functools
import hashlib
import json
import pathlib
import secrets
import time
from collections.abc import Iterator

from gateway_sales import Client, Key, imported_account, request, send
from node_cost import SETTINGS, Cluster
from place import Failed, Kept, Place
from sdk import Sdk
from simulated_city import City

LAST_DAY = 28  # with rides, in every month
NEW_BATCHES = 2  # since the phone was last opened


def seed_of(holder: int) -> bytes:
    return hashlib.sha256(b"holder %d" % holder).digest()


@dataclasses.dataclass(frozen=True)
class Sizes:
    riders: int
    batches: int  # in a month
    holders: int

    @functools.cached_property
    def keys(self) -> list[Key]:
        return [Key(seed_of(holder)) for holder in range(self.holders)]


def soon_ms(city: City) -> int:
    return int(time.time() + city.offset_s + 600) * 1_000


def opening(city: City, account: str, key: Key) -> bytes:
    command = {"type": "account.open", "v": 1, "ledger": city.ledger, "id": secrets.token_hex(16),
               "not_after": soon_ms(city), "salt": secrets.token_hex(16),
               "body": {"account": account, "kind": "user", "keys": [base64.b64encode(key.public).decode()],
                        "owner": None}}
    envelope = key.envelope(command)
    envelope["signatures"] += city.keys["wallet"].envelope(command)["signatures"]
    return request("/v1/commands", envelope)


def full_batch(city: City, sizes: Sizes, batch: int) -> list[str]:
    day = city.today.date().replace(day=1 + batch * city.today.day // sizes.batches)
    hour = 7 + batch % 12
    return [f"Metro,C{rider},{day}-{batch}-{rider},{day} {hour:02}:{minute:02},{day} {hour:02}:{minute + 20},"
            f"{city.random.uniform(4, 13):.2f}"
            for rider in range(sizes.riders) for minute in [city.random.randrange(40)]]


class WalletLedger:
    """`stores` has the first holder's phone for each SDK, which opened it before the last two batches."""

    def __init__(self, parent: Place, programs: pathlib.Path, sdks: set[Sdk], sizes: Sizes, months: int) -> None:
        self.place, self.sizes, self.months = Place(parent.folder), sizes, months
        with self.place.servers():
            self.city = city = City(self.place, programs, settings=SETTINGS)
            accounts = [imported_account(city.salt, f"C{rider}") for rider in range(sizes.riders)]
            self.holders = dict(zip(accounts[-sizes.holders:], sizes.keys))
            send(city.port, [[opening(city, *holder)] for holder in self.holders.items()], clients=16)
            new = json.dumps({"seed": seed_of(0).hex(), "account": next(iter(self.holders)), "ledger": "",
                              "outbox": []})
            for month in range(1, months + 1):
                city.advance((city.today.replace(month=month, day=LAST_DAY) - city.today).days)
                for batch in range(sizes.batches):
                    if (month, batch) == (months, sizes.batches - NEW_BATCHES):
                        self.stores = {sdk: sdk.record(city.port, city.offset_s, new).store for sdk in sdks}
                    city.issue(full_batch(city, sizes, batch), open_accounts=(month, batch) == (1, 0))
            self.attestations = asyncio.run(self.leaves_of(accounts[-1]))
            city.stop()
        city.today += datetime.timedelta(hours=1)  # later than the last block
        self.kept = Kept(self.place, self.place.folder / "city")

    async def leaves_of(self, account: str) -> list[int]:
        """Of the attestations of a holder's rides, oldest first."""
        path = f"/v1/accounts/{account}/earned?batches_from={self.city.today.year}-01"
        with contextlib.closing(Client(self.city.port)) as client:
            batches = json.loads(await client.ask(request(path, bearer=self.grants()[account])))["batches"]
        if len(batches) != self.months * self.sizes.batches:
            raise Failed(f"a holder has rides in {len(batches)} batches, not in {self.months * self.sizes.batches}")
        return sorted(batch["leaf_index"] for batch in batches)

    def grants(self) -> dict[str, str]:
        """By account."""
        return {account: key.grant(self.city.ledger, account, soon_ms(self.city))
                for account, key in self.holders.items()}

    @contextlib.contextmanager
    def running(self, programs: pathlib.Path) -> Iterator[Cluster]:
        self.city.set_clock()
        with self.kept.restored(), self.place.servers():
            yield Cluster(self.place, programs, [self.place.folder / "city/metro/node.toml"], self.city.port,
                          environment=self.city.environment)
