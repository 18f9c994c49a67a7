#!/usr/bin/env python3
"""Measures the CPU time of the worst bodies that a caller without credentials can send. Exits with 1 if one costs
more than 100 ms.

It starts the node and the gateways of a demo as separate processes with the default rate limits, and tries every
route with a body in both OpenAPI specifications. Each request comes from a new address, so it finds full buckets.
"""

import argparse
import contextlib
import dataclasses
import http.client
import itertools
import json
import pathlib
import re
import signal
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

from costly_bodies import Body, Commands, for_gateway, for_node
from place import PATIENCE_S, Failed, Place, Process, Word, free_ports, get, until
from programs import ROOT

CPU_MS_MAX = 100
GATEWAYS = ("wallet", "metro", "verico", "shop")  # one of each part
ADDRESSES = (f"2001:db8:{n >> 16:x}:{n & 0xffff:x}::1" for n in itertools.count())


@dataclasses.dataclass
class Server:
    process: Process
    port: int

    def cpu_ms(self) -> float:
        """Of all its threads. The clock's number is that of clock_getcpuclockid(3)."""
        return 1000 * time.clock_gettime(~self.process.pid << 3 | 2)

    def send(self, method: str, path: str, body: Body) -> tuple[str, float]:
        """The reply's status, and the CPU time."""
        before = self.cpu_ms()
        headers = {"Content-Type": body.media_type, "X-Forwarded-For": next(ADDRESSES), **body.headers}
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_S)) as connection:
            try:
                with contextlib.suppress(ConnectionError):  # it may answer before it has read the body
                    connection.request(method, re.sub("{.*?}", "1" * 32, path) + body.query, body.content, headers)
                reply = connection.getresponse()
                status = "no route" if b'"unknown_endpoint"' in reply.read() else str(reply.status)
            except ConnectionError:
                status = "closed"
        time.sleep(0.01)  # it frees the body after the reply
        if self.process.poll() is not None:
            raise Failed(f"the server ended at {path}: {body.name}")
        return status, self.cpu_ms() - before


def start_server(place: Place, port: int, probe: str, words: list[Word]) -> Server:
    process = place.start(f"{port}.log", words)
    until(lambda: process.poll() is not None or bool(get(port, probe)), f"{words[0]} does not start")
    if process.poll() is not None:
        raise Failed((place.folder / f"{port}.log").read_text())
    return Server(process, port)


def start_servers(place: Place, programs: pathlib.Path) -> tuple[Server, list[Server]]:
    port = free_ports(10)
    with place.servers():
        demo = place.start("demo.log", [programs / "tanjid", "demo", "--city", "--nodes", 1, "--port", port,
                                        "--keep", "demo", "--json", "--no-input"], ending=signal.SIGTERM)
        log = place.folder / "demo.log"
        until(lambda: demo.poll() is not None or "{" in log.read_text(), "the demo does not start")
        if demo.poll() is not None:
            raise Failed(log.read_text())
    settings = place.folder / "demo/node-1/node.toml"
    settings.write_text(re.sub(r"(?m)^\w+ = \[0, 0\]$", "", settings.read_text()))  # the demo has no rate limits
    node = start_server(place, port, "/readyz", [
        programs / "tanjid", "start", "-c", settings, "--set", 'api.trusted_proxies=["127.0.0.1"]'])
    gateways = []
    for member in GATEWAYS:
        settings = place.folder / f"demo/gateway-{member}/gateway.toml"
        text = settings.read_text().replace('daily_at = "always"', 'daily_at = "never"')
        settings.write_text(text.replace("round_ms = 1000", "round_ms = 3600000").replace("demo = true", ""))
        gateways.append(start_server(place, int(re.findall(r'listen = ".*:(\d+)"', text)[0]), "/v1/gateway",
                                     [programs / "tanji-gateway", "run", "-c", settings]))
    return node, gateways


def routes_with_body(specification: str) -> Iterator[tuple[str, str, dict[str, Any]]]:
    for path, operations in json.loads((ROOT / specification).read_text())["paths"].items():
        for method, operation in operations.items():
            if "requestBody" in operation:
                yield method.upper(), path, operation


def requests(node: Server, gateways: list[Server], only: str) -> Iterator[tuple[str, Server, str, str, Body]]:
    """Each with the name of its route, its server, method and path."""
    commands = Commands(lambda path: json.loads(get(node.port, path)))
    for method, path, operation in routes_with_body("api/openapi.json"):
        for media_type in operation["requestBody"]["content"]:
            if re.search(only, route := f"node {path} {media_type.split('/')[1].removeprefix('vnd.tanji.')}"):
                for body in for_node(path, media_type, commands, get(node.port, "/log/checkpoint")):
                    yield route, node, method, path, body
    for method, path, operation in routes_with_body("tools/gateway/openapi.json"):
        if re.search(only, route := f"gateway {path}"):
            serving = [each for each in gateways if each.send(method, path, Body("", b"{}"))[0] != "no route"]
            if not serving:
                raise Failed(f"no gateway has {path}")
            for body in for_gateway(is_open=not operation["security"]):
                yield route, serving[0], method, path, body


def measure(place: Place, options: argparse.Namespace) -> bool:
    node, gateways = start_servers(place, options.programs.resolve())
    costs: dict[tuple[str, str], tuple[float, str, int]] = {}
    for _ in range(options.runs):
        for route, server, method, path, body in requests(node, gateways, options.only):
            status, cpu_ms = server.send(method, path, body)
            cost = cpu_ms, status, len(body.content)
            costs[route, body.name] = min(cost, costs.get((route, body.name), cost))
    if not costs:
        raise Failed("no route matches --only")
    shown = set()
    print(f"{'CPU ms':>7} {'status':>6} {'KiB':>6}  route: body")
    for (route, name), (cpu_ms, status, size) in sorted(costs.items(), key=lambda each: each[1], reverse=True):
        if options.all or route not in shown:
            print(f"{cpu_ms:7.1f} {status:>6} {size // 1024:6}  {route}: {name}")
        shown.add(route)
    over = sum(cost[0] > CPU_MS_MAX for cost in costs.values())
    print(f"{over} of {len(costs)} requests cost more than {CPU_MS_MAX} ms")
    return over == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path, help="the folder with tanjid, tanjid-demo and tanji-gateway")
    parser.add_argument("--only", default="", metavar="REGEX", help="the routes to try, as the table names them")
    parser.add_argument("--runs", type=int, default=2, help="of each request; the cheapest counts")
    parser.add_argument("--all", action="store_true", help="list every body, not only the worst of each route")
    options = parser.parse_args()
    with contextlib.closing(Place(pathlib.Path(tempfile.gettempdir()))) as place:
        try:
            return 0 if measure(place, options) else 1
        except Failed as failure:
            print(failure, file=sys.stderr)
            return 2


if __name__ == "__main__":
    sys.exit(main())
