"""What a returning visit to the real wallet page costs the node and two gateways. Chromium opens the version's own page
for each holder, and those requests are then repeated, with a new read grant and login each time."""

import base64
import contextlib
import http.client
import json
import pathlib
import shutil
import statistics
import sys
import time
from collections.abc import Iterator, Sequence

from facts import said
from figures import NO_NEWS, Line, Measured, Work
from gateway_sales import Json, Key, request, send
from node_cost import Cluster, cpu_seconds
from page_city import GATEWAYS, LOGIN, OFFERS, PageCity, copy_city, start_gateways
from place import Failed, Missing, Place, get, until
from programs import HERE, ROOT
from simulated_city import workspace
from tanji import Version
from wallet_ledger import Sizes, seed_of

HOURS = {"": 11, NO_NEWS: 22}  # from the last check-in until each visit


class Servers:
    """Those of a saved city, which `place` has a copy of, so many hours later."""

    def __init__(self, place: Place, programs: pathlib.Path, hours: float) -> None:
        self.place, self.city = place, json.loads((place.folder / "city.json").read_text())
        self.port = self.city["port"]
        self.urls = [f"http://127.0.0.1:{self.port + each}" for each in (0, GATEWAYS["wallet"])]
        self.offset_s = self.city["time"] + 3_600 * hours - time.time()
        (place.folder / "clock").write_bytes(int(self.offset_s * 1e9).to_bytes(8, sys.byteorder, signed=True))
        environment = ["env", "LD_PRELOAD=./clock.so", "TANJI_TEST_CLOCK=clock", "TANJI_TEST_TIME_PASSES=1"]
        self.node = Cluster(place, programs, [place.folder / "city/metro/node.toml"], self.port, 0, environment,
                            ["storage.cache_mb=64", f"api.gateways.wallet={self.urls[1]}"])
        self.gateways = start_gateways(place, programs, self.port, environment)
        until(lambda: bool(get(self.port, "/log/savings/2")), "the node does not sign the public sums")

    def fill_cache(self, batches: int) -> None:
        """With the newest batches, as the city's other wallets would."""
        bearer = f"{self.city['token']}\r\nTanji-Purpose: sample"
        send(self.port, [[request(f"/v1/records/{batch}/0", bearer=bearer)]
                         for batch in self.city["batches"][-batches:]], clients=2)

    def cpu(self) -> tuple[float, float]:
        return self.node.settled_cpu(), sum(map(cpu_seconds, self.gateways))

    def record(self, phones: Sequence[Json]) -> list[Json]:
        (self.place.folder / "phones.json").write_text(json.dumps([each["storage"] for each in phones]))
        return list(json.loads(self.place.run(["node", HERE / "page_requests.mjs", *self.urls,
                                               round(1_000 * self.offset_s), "phones.json"])))

    def repeat(self, requests: Sequence[Json], account: str, key: Key) -> int:
        """Returns the bytes of the answers' bodies. Fails unless each status is the one that the page got."""
        grant = key.grant(self.city["ledger"], account, int(1_000 * (time.time() + self.offset_s + 600)))
        connections = {each["port"]: http.client.HTTPConnection("127.0.0.1", each["port"], 60) for each in requests}
        challenges: list[str] = []
        size = 0
        for each in requests:
            path, body, headers = each["path"], each["body"], dict(each["headers"])
            headers.pop("content-length", None)
            if headers.get("authorization", "").startswith("Bearer tg1."):
                headers["authorization"] = f"Bearer {grant}"
            if path == "/v1/logins":
                login = json.loads(body)
                signed = {**json.loads(base64.b64decode(login["envelope"]["payload"])), "challenge": challenges.pop()}
                body = json.dumps({**login, "envelope": key.envelope(signed, LOGIN)})
            connections[each["port"]].request(each["method"], path, body.encode() or None, headers)
            reply = connections[each["port"]].getresponse()
            answer = reply.read()
            if reply.status != each["status"] or reply.status >= 400:
                raise Failed(f"{path}: status {reply.status}, and {each['status']} for the page: {answer[:200]!r}")
            if path == "/v1/logins/begin":
                challenges.append(json.loads(answer)["challenge"])
            size += len(answer)
        for connection in connections.values():
            connection.close()
        return size


class PageVisits:
    def __init__(self, parent: pathlib.Path, founder: pathlib.Path, seconds: float, sizes: Sizes) -> None:
        """`founder` has the programs that build the city, unless `parent` has one of these sizes."""
        if not shutil.which("chromium") or not (ROOT / "api/pages/node_modules/.package-lock.json").exists():
            raise Missing("Chromium, or what `npm ci` installs in api/pages, is not installed")
        if said("node", "-p", "parseInt(process.versions.node) >= 26") != "true":
            raise Missing("Node.js 26 or newer is not installed")
        self.seconds, self.sizes = seconds, sizes
        self.folder = parent.resolve() / f"page-{sizes.riders}-{sizes.batches}-{sizes.holders}"
        self.recorded: dict[str, list[Json]] = {}  # by the name in the tables
        if not self.folder.exists():
            parent.mkdir(exist_ok=True)
            with workspace(parent) as place, contextlib.closing(Place(parent)) as saved:
                PageCity(place, founder, sizes).build(saved.folder / "city")
                (saved.folder / "city").rename(self.folder)

    @contextlib.contextmanager
    def running(self, state: str, version: Version, hours: float) -> Iterator[Servers]:
        with workspace(self.folder) as place:
            copy_city(self.folder / state, place.folder)
            yield Servers(place, version.programs, hours)

    def first_visits(self, version: Version) -> list[Json]:
        with self.running("before", version, 0.1) as servers:
            wallets = [{"seed": seed_of(n).hex(), "account": account, "ledger": "", "outbox": []}
                       for n, account in enumerate(servers.city["accounts"])]
            return servers.record([{"storage": {"tanji.wallet": json.dumps(each)}} for each in wallets])

    def measure(self, version: Version) -> Measured:
        phones = self.recorded.get(version.name) or self.first_visits(version)
        for variant, hours in HOURS.items():
            with self.running("after", version, hours) as servers:
                name = version.name + variant
                phones = self.recorded[name] = self.recorded.get(name) or servers.record(phones)
                servers.fill_cache(2 * self.sizes.batches)
                setup = (f"{len(servers.city['batches'])} batches of {self.sizes.riders:,} rides, {OFFERS} offers, "
                         f"{len(phones)} phones")
                for work, value in self.cost(servers, [each["requests"] for each in phones]).items():
                    yield Line(name, 1, work, 0, setup), value

    def cost(self, servers: Servers, visits: Sequence[Sequence[Json]]) -> dict[Work, float]:
        def repeat_all() -> list[int]:
            return list(map(servers.repeat, visits, servers.city["accounts"], self.sizes.keys))

        sizes = repeat_all()  # not timed, because the first receipt of a batch is rare in a city
        before, count, end = servers.cpu(), 0, time.monotonic() + self.seconds
        while not count or time.monotonic() < end:
            count += len(repeat_all())
        node_ms, gateway_ms = (1_000 * (now - used) / count for now, used in zip(servers.cpu(), before))
        return {Work.VISIT_CPU: node_ms + gateway_ms, Work.VISIT_NODE_CPU: node_ms, Work.VISIT_GATEWAY_CPU: gateway_ms,
                Work.VISIT_REQUESTS: statistics.mean(map(len, visits)), Work.VISIT_KB: statistics.mean(sizes) / 1_000}
