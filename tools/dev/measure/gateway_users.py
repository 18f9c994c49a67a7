#!/usr/bin/env python3
"""Compares GET /v1/me at two gateways, with 2,000 and with 2,000,000 users. Exits with 1 if the larger
takes more than twice as long.

Both belong to the operator of one demo. Their synthetic users are written straight into the databases: each
has three months of grams and a group of 30. Requests alternate between the two, as 200 different users.
"""

import argparse
import base64
import contextlib
import datetime
import http.client
import json
import pathlib
import re
import shutil
import sqlite3
import statistics
import sys
import tempfile
import time
from typing import Any

from place import Failed, Place, free_ports, get, until

CALLERS = 200
GROUP_SIZE = 30
RATIO_MAX = 2


def months_until_now(count: int) -> list[str]:
    today = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8)))
    numbers = range(today.year * 12 + today.month - count, today.year * 12 + today.month)
    return [f"{number // 12}-{number % 12 + 1:02}" for number in numbers]


def account_of(number: str) -> str:
    """An SQL expression with 32 digits."""
    return f"'{'0' * 22}' || CAST(1000000000 + {number} AS TEXT)"


class Operator:
    """One gateway, with a database of its own."""

    def __init__(self, place: Place, programs: pathlib.Path, users: int, postgresql: str | None) -> None:
        self.place, self.users, self.postgresql = place, users, postgresql
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=place.folder))
        for name in ("gateway.key", "gateway.secret", "terms.txt"):
            shutil.copy(place.folder / "demo/gateway-wallet" / name, self.folder)
        port = free_ports(1)
        nodes = re.findall(r"^nodes = .*", (place.folder / "demo/gateway-wallet/gateway.toml").read_text(), re.M)
        settings = self.folder / "gateway.toml"
        settings.touch(0o600)
        settings.write_text(
            f'listen = "127.0.0.1:{port}"\n{nodes[0]}\nkey = "gateway.key"\nsecret = "gateway.secret"\n'
            f'database = "{postgresql or "gateway.sqlite"}"\ndaily_at = "never"\nround_ms = 3600000\n'
            'requests_a_second = 0\n[wallet]\npolicy = "terms.txt"\nlogin = { demo = true, phone = false }\n')
        place.start(f"gateway-{port}.log", [programs / "tanji-gateway", "run", "-c", settings])
        until(lambda: bool(get(port, "/v1/gateway")), "the gateway does not start")
        self.connection = http.client.HTTPConnection("127.0.0.1", port)
        self.tokens = [self.ask("/v1/logins", body={"login": "demo"})["token"] for _ in range(CALLERS)]
        self.connection.close()  # it would be idle for too long
        self.fill()
        began = time.monotonic()
        place.run([programs / "tanji-gateway", "jobs", "ranks", "users", "-c", settings])
        self.nightly_s = time.monotonic() - began
        self.times_ms: list[float] = []

    def ask(self, path: str, token: str = "", body: dict[str, str] | None = None) -> Any:
        fields = {"Content-Type": "application/json"} if body else {"Authorization": f"Bearer {token}"}
        self.connection.request("POST" if body else "GET", path, body and json.dumps(body) or None, fields)
        reply = self.connection.getresponse()
        text = reply.read().decode()
        if reply.status != 200:
            raise Failed(f"{path}: {text}")
        return json.loads(text)

    def fill(self) -> None:
        numbers = ("WITH RECURSIVE n(i) AS "
                   f"(SELECT CAST(0 AS BIGINT) UNION ALL SELECT i + 1 FROM n WHERE i < {self.users - 1})")
        account, group = account_of("i"), account_of(f"i / {GROUP_SIZE}")
        statements = [
            f"{numbers} INSERT INTO users (account, login, joined, counted_to) "
            f"SELECT {account}, 'wechat app ' || CAST(i AS TEXT), 1, 0 FROM n",
            f"{numbers} INSERT INTO group_members SELECT {account}, {group} FROM n",
            "INSERT INTO user_groups (id, name, kind, people) "
            "SELECT group_id, 'Class', 'class', COUNT(*) FROM group_members GROUP BY group_id",
        ]
        for month in months_until_now(3):
            statements.append(f"{numbers} INSERT INTO earned SELECT {account}, '{month}', 1 + i * 7919 % 20000 FROM n")
        for caller, token in enumerate(self.tokens):
            login = base64.urlsafe_b64decode(token.split(".")[1] + "==").decode()
            statements.append(
                f"UPDATE users SET login = '{login}' WHERE account = {account_of(str(caller * self.users // CALLERS))}")
        script = self.folder / "fill.sql"
        script.write_text(";\n".join(["BEGIN", *statements, "COMMIT;"]))
        if self.postgresql:
            self.place.run(["psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-f", script, "-c", "ANALYZE", self.postgresql])
            return
        with contextlib.closing(sqlite3.connect(self.folder / "gateway.sqlite", timeout=60)) as database:
            database.executescript("PRAGMA cache_size = -200000;" + script.read_text())

    def time_request(self, number: int) -> None:
        began = time.perf_counter()
        me = self.ask("/v1/me", self.tokens[number % CALLERS])
        self.times_ms.append(1000 * (time.perf_counter() - began))
        if len(me["months"]) != 3 or me["ahead_of_percent"] is None or not me["groups"][0]["grams"]:
            raise Failed(f"the answer is incomplete: {me}")


def compare(place: Place, options: argparse.Namespace) -> bool:
    programs = options.programs.resolve()
    demo = place.start("demo.log", [
        programs / "tanjid", "demo", "--city", "--nodes", 1, "--port", free_ports(10),
        "--keep", "demo", "--json", "--no-input"])
    log = place.folder / "demo.log"
    until(lambda: demo.poll() is not None or "{" in log.read_text(), "the demo does not start")
    if demo.poll() is not None:
        raise Failed(log.read_text())
    operators = [Operator(place, programs, users, url) for users, url in zip(options.users, options.postgresql)]
    demo.kill()  # /v1/me needs no node, and the demo would only add noise
    for number in range(options.requests):
        for operator in operators:
            operator.time_request(number)
    medians = [statistics.median(operator.times_ms) for operator in operators]
    for operator, median in zip(operators, medians):
        slow = statistics.quantiles(operator.times_ms, n=100)[-1]
        print(f"{operator.users:>10,} users: median {median:.3f} ms, 99th percentile {slow:.3f} ms, "
              f"nightly jobs {operator.nightly_s:.1f} s")
    print(f"ratio of the medians: {medians[1] / medians[0]:.2f}, allowed: {RATIO_MAX}")
    return medians[1] <= RATIO_MAX * medians[0]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path, help="the folder with tanjid, tanjid-demo and tanji-gateway")
    parser.add_argument("--users", type=int, nargs=2, default=[2_000, 2_000_000], metavar=("FEW", "MANY"))
    parser.add_argument("--requests", type=int, default=5_000, help="to each gateway")
    parser.add_argument("--postgresql", nargs=2, default=[None, None], metavar="URL",
                        help="two empty databases, not SQLite")
    options = parser.parse_args()
    if min(options.users) < CALLERS or options.requests < 2:
        parser.error(f"it needs {CALLERS} users and 2 requests at least")
    with contextlib.closing(Place(pathlib.Path(tempfile.gettempdir()))) as place:
        try:
            return 0 if compare(place, options) else 1
        except Failed as failure:
            print(failure, file=sys.stderr)
            return 2


if __name__ == "__main__":
    sys.exit(main())
