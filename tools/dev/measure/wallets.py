"""What wallets cost a node: opening them, their receipts, and their long polls while others buy. The version's own SDK
opens one wallet, and its requests are then repeated for all holders."""

import asyncio
import contextlib
import json
import pathlib
import re
import time
from collections.abc import Mapping, Sequence
from typing import NoReturn

from application import LEDGER, Application
from figures import A_YEAR, Line, Measured, Work
from gateway_sales import Client, request, send
from node_cost import Cluster
from place import Failed, Place, until
from programs import built
from sdk import Recording, Sdk
from tanji import Version
from wallet_ledger import NEW_BATCHES, Sizes, WalletLedger

CLIENTS = 8
RECEIPT_BATCHES = 10
SALES_PER_S = 5
OPENED_PER_S = 300  # of the idle wallets. A node refuses a burst of all
LONGEST_POLL_S = 25
WOKEN_WALLETS = 10  # if every block wakes them. More would only queue at the node
GRAMS = 467  # of each ride in PostgreSQL


async def poll(port: int, path: str, grant: str, number: int) -> NoReturn:
    """Follows an account's events for ever, as the SDK does. The first waits differ, so that polls expire at a steady
    rate from the start."""
    await asyncio.sleep(number / OPENED_PER_S)
    with contextlib.closing(Client(port)) as client:
        asked = re.sub(r"wait=\d+", f"wait={1 + number % LONGEST_POLL_S}", path)
        while True:
            if after := json.loads(await client.ask(request(asked, bearer=grant)))["next"]:
                path = re.sub(r"after=[^&]*", f"after={after}", path)
            asked = path


async def share_during_sales(cluster: Cluster, polls: Mapping[str, str], sales: Sequence[Sequence[bytes]]) -> float:
    """The node's share of a core. `polls` has the grant for each path."""
    async def sell(sale: Sequence[bytes], after_s: float) -> None:
        await asyncio.sleep(after_s)
        with contextlib.closing(Client(cluster.leader)) as client:
            for each in sale:
                await client.ask(each)

    async def measure() -> float:
        await asyncio.sleep(len(polls) / OPENED_PER_S)
        await asyncio.to_thread(until, is_calm, "the wallets do not come to rest")
        before, begin = cluster.total_cpu(), time.monotonic()
        await asyncio.gather(asyncio.sleep(len(sales) / SALES_PER_S),
                             *(sell(sale, n / SALES_PER_S) for n, sale in enumerate(sales)))
        return (cluster.total_cpu() - before) / (time.monotonic() - begin)

    def is_calm() -> bool:
        """Not idle, because polls keep expiring."""
        before = cluster.total_cpu()
        time.sleep(0.5)
        return cluster.total_cpu() - before < 0.25

    waiting = [asyncio.create_task(poll(cluster.leader, path, grant, n))
               for n, (path, grant) in enumerate(polls.items())]
    done, _ = await asyncio.wait([asyncio.create_task(measure()), *waiting], return_when=asyncio.FIRST_COMPLETED)
    return done.pop().result()  # a poll ends only by raising its failure


class Wallets:
    def __init__(self, place: Place, seconds: float, sizes: Sizes) -> None:
        self.place, self.seconds, self.sizes = place, seconds, sizes
        self.ledgers: dict[int, WalletLedger] = {}  # by months

    def ledger(self, programs: pathlib.Path, sdks: set[Sdk], months: int) -> WalletLedger:
        """Built once, by these programs and these SDKs."""
        if months not in self.ledgers:
            self.ledgers[months] = WalletLedger(self.place, programs, sdks, self.sizes, months)
        return self.ledgers[months]

    def history(self, months: int) -> str:
        return f"{months * self.sizes.batches} batches of {self.sizes.riders:,} rides"

    def replay(self, port: int, visits: Sequence[Sequence[bytes]], seconds: float) -> tuple[int, float]:
        """Returns how many visits were answered, and how many a second."""
        file = self.place.folder / "visits.json"
        file.write_text(json.dumps([[each.decode() for each in visit] for visit in visits]))
        count, took = self.place.run([built(self.place, "replay"), f"127.0.0.1:{port}", file, CLIENTS, seconds]).split()
        return int(count), int(count) / float(took)

    def openings(self, ledger: WalletLedger, version: Version, sdk: Sdk) -> Measured:
        name = version.name + A_YEAR * (ledger.months > 1)
        with ledger.running(version.programs) as cluster:
            def cost(visits: Sequence[Sequence[bytes]], seconds: float) -> tuple[float, float]:
                """Milliseconds of the node for a visit, and visits a second."""
                before = cluster.settled_cpu()
                count, rate = self.replay(cluster.leader, visits, seconds)
                return 1_000 * (cluster.settled_cpu() - before) / count, rate

            recorded, grants = self.record(ledger, sdk), ledger.grants()
            if any("cursor=" in each["path"] for each in recorded.opening):  # it is valid for one account
                grants = {recorded.account: grants[recorded.account]}
            opening_ms, rate = cost([recorded.repeat(recorded.opening, *each) for each in grants.items()], self.seconds)
            refresh_ms, _ = cost([recorded.repeat(recorded.refresh, *each) for each in grants.items()],
                                 self.seconds / 4)

            # The oldest batches, of which this node has not made a receipt since its start.
            older = [{"path": f"/v1/leaves/{leaf}/receipt", "headers": {"Authorization": ""}}
                     for leaf in ledger.attestations[:-NEW_BATCHES][:RECEIPT_BATCHES]]
            before = cluster.settled_cpu()
            send(cluster.leader, [recorded.repeat(older, recorded.account, grants[recorded.account])], clients=1)
            first_ms = 1_000 * (cluster.settled_cpu() - before) / len(older)
            receipt_ms, _ = cost([recorded.repeat([receipt], *each) for each in grants.items() for receipt in older],
                                 self.seconds / 4)
            peak_mib = cluster.stop().peak_mib
        setup = f"{self.history(ledger.months)}, {CLIENTS} clients, {len(recorded.opening)} requests"
        for work, value in ((Work.OPENINGS, rate), (Work.OPENING_CPU, opening_ms), (Work.REFRESH_CPU, refresh_ms),
                            (Work.RECEIPT_CPU, receipt_ms), (Work.FIRST_RECEIPT_CPU, first_ms),
                            (Work.WALLET_MEMORY, peak_mib)):
            yield Line(name, 1, work, 0, setup), value

    def idle(self, ledger: WalletLedger, version: Version, sdk: Sdk) -> Measured:
        with ledger.running(version.programs) as cluster:
            recorded = self.record(ledger, sdk)
            grants = list(ledger.grants().items())[:None if "checkpoints=false" in recorded.poll else WOKEN_WALLETS]
            polls = {recorded.poll.replace(recorded.account, account): grant for account, grant in grants}
            sales = [ledger.city.sale("certified") for _ in range(max(1, round(2 * self.seconds * SALES_PER_S)))]
            share = asyncio.run(share_during_sales(cluster, polls, sales))
        setup = f"{len(polls)} wallets, {len(sales)} sales, {self.history(ledger.months)}"
        yield Line(version.name, 1, Work.IDLE_SHARE, 0, setup), 100 * share

    def record(self, ledger: WalletLedger, sdk: Sdk) -> Recording:
        recorded = sdk.record(ledger.city.port, ledger.city.offset_s, ledger.stores[sdk])
        if recorded.receipts != NEW_BATCHES:
            raise Failed(f"the SDK got {recorded.receipts} receipts, but {NEW_BATCHES} batches are new")
        return recorded

    def on_application(self, application: Application) -> Measured:
        """The database has to be running."""
        def opening(account: str, grant: str) -> list[bytes]:
            return [request(f"/v1/accounts/{account}/{query}", bearer=grant) for query in ("home", "earned", "history")]

        async def check(port: int) -> None:
            with contextlib.closing(Client(port)) as client:
                home, months, rides = [json.loads(await client.ask(each)) for each in visits[0]]
            issued = GRAMS * self.sizes.batches
            if (home["points"], months[0]["grams"], rides[0]["batch"]) != (issued, issued, self.sizes.batches):
                raise Failed(f"the application server answers {home}, {months} and {rides}")

        end_ms = int(time.time() + 3_600 + self.seconds) * 1_000
        visits = [opening(key.id, key.grant(LEDGER, key.id, end_ms)) for key in self.sizes.keys]
        with self.place.servers():
            port = application.serve_history(self.sizes.keys, self.sizes.riders, self.sizes.batches, GRAMS)
            asyncio.run(check(port))
            self.replay(port, visits, self.seconds / 4)  # opens its connections, and plans the statements
            _, rate = self.replay(port, visits, self.seconds)
        setup = f"{self.history(1)}, {CLIENTS} clients, {len(visits[0])} requests, no proofs"
        yield Line(application.name, 1, Work.OPENINGS, 0, setup), rate
