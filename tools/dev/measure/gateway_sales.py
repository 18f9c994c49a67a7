#!/usr/bin/env python3
"""Measures sales through tanji-gateway beside the same sales sent straight to a node.

Each round reserves purchases on a demo ledger, and then sells them by pickup code in three ways. Every answer
waits until the sale is certified. The clients' requests are signed before the clock starts.

    gateway     POST /v1/redemptions/confirm with an API key
    same work   what a till does by itself: it reads the purchase, makes a dry run and sends the command
    one command only the signed command
"""

import argparse
import asyncio
import base64
import contextlib
import ctypes
import ctypes.util
import datetime
import hashlib
import hmac
import json
import pathlib
import secrets
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

sys.dont_write_bytecode = True
from node_cost import cpu_seconds  # noqa: E402
from place import Failed, Place, Word, free_ports, get, until  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[3]
ACCOUNTS = 100
METRES = 100_000  # 4,670 points for each account
COMMAND = "application/vnd.tanji.command+json"
CERTIFIED = "/v1/commands?until=certified"
API_KEY = secrets.token_hex(32)
SODIUM = ctypes.CDLL(ctypes.util.find_library("sodium"))
Json = dict[str, Any]
Requests = Sequence[bytes]  # of one sale, in order


class Key:
    def __init__(self, source: pathlib.Path | bytes) -> None:
        """From a key file or a seed."""
        seed = source if isinstance(source, bytes) else base64.b64decode("".join(source.read_text().splitlines()[1:-1]))
        public, self.secret = ctypes.create_string_buffer(32), ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_seed_keypair(public, self.secret, seed[-32:])
        self.public = public.raw
        self.id = hashlib.sha256(b"tanji/key@v1\n\x01" + self.public).hexdigest()[:32]

    def sign(self, kind: str, payload: bytes) -> bytes:
        message = b"DSSEv1 %d %s %d %s" % (len(kind), kind.encode(), len(payload), payload)
        signature = ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_detached(signature, None, message, ctypes.c_ulonglong(len(message)), self.secret)
        return signature.raw

    def envelope(self, command: Json, kind: str = COMMAND) -> Json:
        payload = json.dumps(command).encode()
        signature = {"keyid": self.id, "sig": base64.b64encode(self.sign(kind, payload)).decode()}
        return {"payloadType": kind, "payload": base64.b64encode(payload).decode(), "signatures": [signature]}

    def grant(self, ledger: str, account: str, not_after_ms: int) -> str:
        payload = json.dumps({"ledger": ledger, "account": account, "scope": ["account", "history", "records"],
                              "not_after": not_after_ms}).encode()
        signature = self.sign("application/vnd.tanji.read-grant+json", payload)
        text, proof = (base64.urlsafe_b64encode(each).decode().rstrip("=") for each in (payload, signature))
        return f"tg1.{text}.{self.id}.{proof}"


def imported_account(salt: bytes, card: str) -> str:
    return hmac.digest(salt, b"tanji/import-account@v1\n" + card.encode(), "sha256")[:16].hex()


def request(path: str, body: Json | None = None, bearer: str = "") -> bytes:
    text = json.dumps(body) if body else ""
    lines = [f"{'POST' if body else 'GET'} {path} HTTP/1.1", "Host: 127.0.0.1"]
    lines += [f"Authorization: Bearer {bearer}"] * bool(bearer)
    lines += [f"Idempotency-Key: {secrets.token_hex(16)}"] * (bearer == API_KEY)
    lines += ["Content-Type: application/json", f"Content-Length: {len(text)}"] * bool(body)
    return "\r\n".join([*lines, "", text]).encode()


class Client:
    """One connection, which it reopens when the server closes it."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.streams: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None

    async def ask(self, sent: bytes) -> bytes:
        """The answer's body. Fails if it is a refusal."""
        reader, writer = self.streams = self.streams or await asyncio.open_connection("127.0.0.1", self.port)
        writer.write(sent)
        try:
            head = (await reader.readuntil(b"\r\n\r\n")).lower()
            body = await reader.readexactly(int(head.partition(b"content-length:")[2].split()[0]))
        except asyncio.IncompleteReadError as cut:
            raise Failed(f"{sent.split()[1].decode()}: the server closed the connection") from cut
        if not head.startswith(b"http/1.1 2"):
            raise Failed(f"{sent.split()[1].decode()}: {body.decode(errors='replace')}")
        if b"connection: close" in head:
            self.close()
        return body

    def close(self) -> None:
        if self.streams:
            self.streams[1].close()
        self.streams = None


def send(port: int, sales: Sequence[Requests], clients: int) -> float:
    """Returns sales a second. Each client has one connection and waits for each answer."""
    async def client(waiting: Iterator[Requests]) -> None:
        with contextlib.closing(Client(port)) as own:
            for sale in waiting:
                for each in sale:
                    await own.ask(each)

    async def all_clients() -> None:
        waiting = iter(sales)
        await asyncio.gather(*(client(waiting) for _ in range(clients)))

    begin = time.monotonic()
    asyncio.run(all_clients())
    return len(sales) / (time.monotonic() - begin)


class Market:
    """A demo ledger with customers who have points, an offer for one point, and the shop's gateway."""

    def __init__(self, place: Place, options: argparse.Namespace) -> None:
        self.place, self.options = place, options
        self.port = free_ports(10 * options.nodes + 1)
        self.gateway_port = self.port + 10 * options.nodes
        self.demo = demo = place.start("demo.log", [
            options.programs / "tanjid", "demo", "--keep", "demo", "--nodes", options.nodes,
            "--port", self.port, "--rules", "latest", "--json"], stdout=subprocess.PIPE)
        if demo.stdout is None or not demo.stdout.readline():
            raise Failed(f"tanjid demo does not start: {(place.folder / 'demo.log').read_text()[-500:]}")
        self.ledger: str = json.loads(get(self.port, "/v1/ledger"))["ledger"]
        self.operator = Key(place.folder / "demo/keys/wallet.key")
        self.accounts = self.fund_accounts()
        self.tanji("shop", "offer", "publish", "shop.sweet", "--title", "Sweet", "--price", 1, "--hold", "1h",
                   "--programme", "green-points")
        self.start_gateway()
        self.shop = Key(place.folder / "gateway.key")

    def tanji(self, member: str, *words: Word) -> str:
        key = ["--key", f"demo/keys/{member}.key"] if member else []
        home = {name: str(self.place.folder) for name in ("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME")}
        return self.place.run([self.options.programs / "tanji", "--yes", *words, *key],
                              env={**home, "TANJI_NODE": f"http://127.0.0.1:{self.port}"})

    def command(self, key: Key, kind: str, version: int, body: Json, command_id: str = "") -> Json:
        return key.envelope({
            "type": kind, "v": version, "ledger": self.ledger, "id": command_id or secrets.token_hex(16),
            "not_after": int(time.time() + 3_600) * 1_000, "salt": secrets.token_hex(16), "body": body})

    def fund_accounts(self) -> list[str]:
        """Returns the accounts, which have no keys."""
        cards = [f"8800{n:06}" for n in range(ACCOUNTS)]
        salt = secrets.token_bytes(32)
        (self.place.folder / "salt.hex").touch(mode=0o600)
        (self.place.folder / "salt.hex").write_text(salt.hex())
        end = datetime.datetime.now(datetime.UTC).replace(microsecond=0) - datetime.timedelta(minutes=1)
        times = f"{(end - datetime.timedelta(hours=2)).isoformat()},{end.isoformat()}"
        rows = [f"Metro,{card},R{card},{times},{METRES / 1_000}" for card in cards]
        (self.place.folder / "rides.csv").write_text("\n".join(["operator,rider,ride,start,end,km", *rows, ""]))
        after = json.loads(get(self.port, "/v1/events?after=now"))["next"]
        keys = [word for file in self.place.folder.glob("demo/keys/event-*.hex") for word in ("--event-key", str(file))]
        self.tanji("metro", "import", "rides.csv", "--methodology", "metro-shenzhen@1", "--programme", "green-points",
                   "--region", "440300", "--account-salt", "salt.hex", *keys, "--open-accounts", "--operator-key",
                   "demo/keys/wallet.key")
        for event in json.loads(get(self.port, f"/v1/events?types=activity.submit&after={after}"))["events"]:
            self.tanji("verico", "attest", event["command"], "--accept", "--method", "all", "--until", "certified",
                       "--token-file", "demo/keys/verico.token")
        return [imported_account(salt, card) for card in cards]

    def start_gateway(self) -> None:
        kinds = "offer.close offer.publish offer.restock offer.revise redemption.confirm redemption.refund " \
                "redemption.release"
        self.tanji("", "key", "new", "--out", "gateway.key")
        self.tanji("", "key", "request", "gateway.key", "--member", "shop", "--purpose", "service",
                   *(word for kind in kinds.split() for word in ("--type", kind)))
        self.tanji("shop", "key", "add", "gateway.request.json")
        settings = f"""listen = "127.0.0.1:{self.gateway_port}"
            nodes = ["http://127.0.0.1:{self.port}"]
            key = "gateway.key"
            secret = "gateway.secret"
            database = {json.dumps(self.options.database)}
            shop = {{ programme = "green-points" }}
            [[api_key]]
            name = "till"
            sha256 = "{hashlib.sha256(API_KEY.encode()).hexdigest()}"
            scopes = ["sell"]
            """
        for name, text in (("gateway.toml", settings), ("gateway.secret", secrets.token_hex(32))):
            (self.place.folder / name).touch(mode=0o600)
            (self.place.folder / name).write_text(text)
        program = self.options.gateway or self.options.programs / "tanji-gateway"
        self.gateway = gateway = self.place.start("gateway.log", [program, "run", "-c", "gateway.toml"])
        until(lambda: gateway.poll() is not None or bool(get(self.gateway_port, "/v1/gateway")), "no gateway")
        if gateway.poll() is not None:
            raise Failed(f"tanji-gateway does not start: {(self.place.folder / 'gateway.log').read_text()[-500:]}")

    def reserve(self, count: int) -> list[tuple[bytes, bytes]]:
        """The id and the pickup secret of each new purchase."""
        purchases = [(secrets.token_bytes(16), secrets.token_bytes(10)) for _ in range(count)]
        send(self.port, [[request(CERTIFIED, self.command(self.operator, "redemption.reserve", 2, {
            "account": self.accounts[n % ACCOUNTS], "offer": "shop.sweet", "quantity": 1, "points": "1",
            "hold_s": 3_600, "instruction": "11" * 32, "box": None,
            "pickup": hashlib.sha256(b"tanji/commit@v1\npickup\n" + purchase + secret).hexdigest(),
        }, purchase.hex()))] for n, (purchase, secret) in enumerate(purchases)], self.options.clients)
        return purchases

    def confirm(self, way: str, purchases: Sequence[tuple[bytes, bytes]]) -> float:
        """Returns sales a second."""
        grant = self.shop.grant(self.ledger, "shop", int(time.time() + 800) * 1_000)

        def through_gateway(purchase: bytes, secret: bytes) -> Requests:
            code = "TJ" + base64.b32encode(purchase + secret).decode().rstrip("=")
            return [request("/v1/redemptions/confirm", {"code": code}, API_KEY)]

        def straight(purchase: bytes, secret: bytes) -> Requests:
            command = self.command(self.shop, "redemption.confirm", 2, {
                "redemption": purchase.hex(), "points": "1", "pickup": secret.hex(), "voucher": None, "sealed": None,
                "invoice": None})
            checks = [request(f"/v1/redemptions/{purchase.hex()}", bearer=grant),
                      request("/v1/commands?dry_run=true", command, grant)]
            return [*checks * (way == "same work"), request(CERTIFIED, command, grant)]

        make: Callable[[bytes, bytes], Requests] = through_gateway if way == "gateway" else straight
        port = self.gateway_port if way == "gateway" else self.port
        return send(port, [make(*each) for each in purchases], self.options.clients)


def read_options() -> argparse.Namespace:
    def path(text: str) -> pathlib.Path:
        return pathlib.Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=path, default=ROOT / "build/release", help="default: build/release")
    parser.add_argument("--gateway", type=path, help="another tanji-gateway than the one among the programs")
    parser.add_argument("--database", default="gateway.sqlite", help="an empty postgresql:// database; default: SQLite")
    parser.add_argument("--folder", type=path, default="/var/tmp", help="for the data; default: /var/tmp")
    for name, usual, about in (("sales", 1_000, "of each way in each round"), ("rounds", 3, "the median counts"),
                               ("clients", 16, "at once"), ("nodes", 3, "of the demo")):
        parser.add_argument(f"--{name}", type=int, default=usual, help=f"{about}; default: {usual}")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    rates: dict[str, list[float]] = {"gateway": [], "same work": [], "one command": []}
    cpu_us: list[float] = []
    place = Place(options.folder)
    try:
        market = Market(place, options)
        for number in range(options.rounds):
            for way in reversed(rates) if number % 2 else rates:
                purchases = market.reserve(options.sales)
                before = cpu_seconds(market.gateway)
                rates[way].append(market.confirm(way, purchases))
                if way == "gateway":
                    cpu_us.append(1e6 * (cpu_seconds(market.gateway) - before) / options.sales)
    except (Failed, OSError) as failure:
        print(f"gateway_sales: {failure}", file=sys.stderr)
        return 1
    finally:
        place.close()
    gateway = statistics.median(rates["gateway"])
    print(f"{options.nodes} nodes, {options.clients} clients, {options.rounds} rounds of {options.sales:,} sales")
    for way, values in rates.items():
        rate = statistics.median(values)
        print(f"{way:12} {rate:7,.0f} sales a second ({min(values):,.0f} to {max(values):,.0f}); "
              f"the gateway has {gateway / rate:.0%} of it")
    print(f"the gateway's process needs {statistics.median(cpu_us):,.0f} µs of CPU for a sale")
    return 0


if __name__ == "__main__":
    sys.exit(main())
