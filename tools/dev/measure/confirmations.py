"""What a confirmation through the shop's gateway costs the gateway and one node, in the market of gateway_sales.py."""

import argparse
import contextlib

from figures import Line, Measured, Work
from gateway_sales import Market
from node_cost import cpu_seconds
from place import Place
from tanji import Version

CLIENTS = 16
SALES = 250  # for each of --seconds


def confirmations(parent: Place, version: Version, seconds: float) -> Measured:
    count = max(CLIENTS, round(SALES * seconds))
    with contextlib.closing(Place(parent.folder)) as place:
        market = Market(place, argparse.Namespace(programs=version.programs, gateway=None, nodes=1, clients=CLIENTS,
                                                  database="gateway.sqlite"))
        market.confirm("gateway", market.reserve(CLIENTS))  # the gateway opens its connections
        purchases, servers = market.reserve(count), (market.demo, market.gateway)
        before = [cpu_seconds(server) for server in servers]
        rate = market.confirm("gateway", purchases)
        node_ms, gateway_ms = (1_000 * (cpu_seconds(server) - used) / count for server, used in zip(servers, before))
    for work, value in ((Work.CONFIRMATION_CPU, node_ms + gateway_ms), (Work.CONFIRMATION_NODE_CPU, node_ms),
                        (Work.CONFIRMATIONS, rate)):
        yield Line(version.name, 1, work, 0, f"{CLIENTS} clients, {count:,} sales, SQLite, until certified"), value
