#!/usr/bin/env python3
"""Times sales on one ledger before, while and after the sweep of the history horizon catches up.

A jump of the clock puts a backlog of rides and sales behind the horizon at once. A sale is a reservation and a
confirmation, each certified. Sales arrive at random, and their time includes queueing. Exits with 1 if the 99th
percentile during the sweep is more than twice that of the sales before and after it.
"""

import argparse
import concurrent.futures
import math
import pathlib
import re
import statistics
import sys
import tempfile
import time
from collections.abc import Callable

sys.dont_write_bytecode = True
from gateway_sales import send  # noqa: E402
from place import Failed, get  # noqa: E402
from simulated_city import RETENTION_DAYS, City, workspace  # noqa: E402
from tills import SALES, TILLS  # noqa: E402

BACKLOG_DAYS = 20
USUAL_S = 10
MIN_SALES = 200  # for a 99th percentile


def leader_port(city: City) -> int:
    """At a follower, the wait for the next cosigning round would hide the sweep's effect."""
    leaders = re.findall(r'"msg":"leads","peer":(\d+)', (city.place.folder / "tanjid.log").read_text())
    return city.port + 10 * (int(leaders[-1]) - 1)


def sell_until(city: City, is_done: Callable[[], bool]) -> list[float]:
    """The milliseconds of each sale."""
    port = leader_port(city)

    def sell(requests: list[bytes], arrival: float) -> float:
        send(port, [requests], clients=1)
        return (time.monotonic() - arrival) * 1_000

    sales = []
    with concurrent.futures.ThreadPoolExecutor(TILLS) as tills:
        while not is_done():
            for _ in range(10):
                requests = city.sale("certified")
                time.sleep(city.random.expovariate(SALES))
                sales.append(tills.submit(sell, requests, time.monotonic()))
    return [sale.result() for sale in sales]


def sell_as_usual(city: City) -> list[float]:
    city.await_idle()
    end = time.monotonic() + USUAL_S
    return sell_until(city, lambda: time.monotonic() > end)


def p99(values: list[float]) -> float:
    return sorted(values)[math.ceil(0.99 * len(values)) - 1]


def measure(city: City, rides: int, sales: int) -> bool:
    city.set_horizon()
    for day in range(BACKLOG_DAYS):
        city.advance()
        last_batch = city.issue_rides(rides // BACKLOG_DAYS // 2, open_accounts=day == 0)
        city.sell(sales // BACKLOG_DAYS)
    last_ride = f"/v1/records/{last_batch}/0/proof"  # the sweep deletes batches after it has passed all leaves
    city.get(last_ride)
    backlog_end = city.get("/v1/ledger")["size"]
    city.advance(10)  # the next sales stay ahead of the horizon
    before = sell_as_usual(city)

    city.advance(RETENTION_DAYS - 5)
    began = time.monotonic()
    during = sell_until(city, lambda: not get(city.port, last_ride))
    seconds = time.monotonic() - began
    if city.get("/v1/ledger")["history"]["leaf"] < backlog_end:
        raise Failed("the node stopped answering before the sweep ended")
    after = sell_as_usual(city)

    for name, times in (("before", before), ("during", during), ("after", after), ("usual", before + after)):
        print(f"{name}: {len(times):,} sales, median {statistics.median(times):.1f} ms, "
              f"99th percentile {p99(times):.1f} ms")
    print(f"sweep: {seconds:.1f} s, {rides / seconds:,.0f} rides and {sales / seconds:,.0f} sales a second")
    if len(during) < MIN_SALES:
        raise Failed("the sweep was too short for a percentile: raise --rides or --sales")
    ratio = p99(during) / p99(before + after)
    print(f"{'ok' if ratio <= 2 else 'FAILED'}: {ratio:.2f} times the usual 99th percentile (limit 2)")
    return ratio <= 2


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder of the optimised programs")
    parser.add_argument("--nodes", type=int, choices=range(1, 5), default=3, help="default: %(default)s")
    parser.add_argument("--rides", type=int, default=100_000, help="in the backlog (default: %(default)s)")
    parser.add_argument("--sales", type=int, default=4_000, help="in the backlog (default: %(default)s)")
    options = parser.parse_args()
    try:
        with workspace(pathlib.Path(tempfile.gettempdir())) as place:
            return 0 if measure(City(place, options.programs, nodes=options.nodes), options.rides, options.sales) else 1
    except (Failed, OSError) as failure:
        sys.exit(str(failure))


if __name__ == "__main__":
    sys.exit(main())
