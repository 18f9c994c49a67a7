"""A demo alliance driven over HTTP with nothing but the standard library: what the stories share."""

import http.client
import json
import pathlib
import random
import re
import signal
import time

from ed25519 import SigningKey
from ports import free_ports
from story import TESTS, check, command_envelope, start, until

READY_WAIT_S = 600  # ends a test that hangs
FORMS = json.loads((TESTS / "ledger/command_fields.json").read_text())
NEWEST_RULES = int(re.search(r"newest_rules = (\d+)", (TESTS / "../ledger/base/rules.h").read_text())[1])


def version_of(kind, body):
    """The first version of the command that has the body's fields."""
    return min(form["v"] for form in FORMS
               if form["type"] == kind and {field["name"] for field in form["fields"]} == set(body))


class Api:
    """One connection; ask() gives (status, text), or raises OSError or HTTPException. What a busy
    node answers with 503 is asked again, as the contract says: ids make that safe."""

    def __init__(self, port):
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=READY_WAIT_S)

    def ask(self, method, target, body=None, media="application/json"):
        deadline = time.monotonic() + READY_WAIT_S
        while True:
            self.begin(method, target, body, media)
            status, text = self.end()
            busy = status == 503 and '"retryable":true' in text
            if not busy or time.monotonic() > deadline:
                return status, text
            time.sleep(0.1)

    def begin(self, method, target, body=None, media="application/json"):
        """The first half of ask(): sends, and waits for nothing."""
        headers = {"Content-Type": media} if body else {}
        self.connection.request(method, target, body=body, headers=headers)

    def end(self):
        """The second half, once: what the node answered, busy or not."""
        reply = self.connection.getresponse()
        return reply.status, reply.read().decode()

    def json(self, target):
        status, text = self.ask("GET", target)
        if status != 200:
            raise AssertionError(f"GET {target} gave {status}: {text}")
        return json.loads(text)


class Alliance:
    """The folder of a demo, its keys, and signed commands of its members and holders."""

    def __init__(self, build, folder, seed, nodes=1, port=None):
        self.build = pathlib.Path(build)
        self.data = pathlib.Path(folder) / "demo"
        self.dice = random.Random(seed)
        self.nodes = nodes
        self.port = port or free_ports()
        self.demo = None
        self.options = ()  # more for `tanjid demo`

    def start_demo(self):
        """Starts the demo and waits until it has seeded its ledger."""
        log = self.data.parent / "demo.log"
        log.write_bytes(b"")
        self.demo = start([self.build / "tanjid", "demo", "--keep", self.data, "--no-input", "--port", self.port,
                           "--nodes", self.nodes, *self.options], log)
        until(lambda: self.demo.poll() is not None or b"Tanji demo:" in log.read_bytes(), "the demo has started")
        check(self.demo.poll() is None, f"the demo does not start: {log}")
        self.facts = json.loads((self.data / "demo.json").read_text())
        self.holders = [(each, SigningKey.read_pem(each["key"])) for each in self.facts["accounts"]]

    def stop_demo(self):
        if self.demo:
            self.demo.send_signal(signal.SIGTERM)
            self.demo.wait(READY_WAIT_S)
            self.demo = None

    def key(self, member):
        return SigningKey.read_pem(self.data / f"keys/{member}.key")

    def draw(self, size):
        return self.dice.getrandbits(8 * size).to_bytes(size, "big")

    def sign(self, kind, body, *keys, version=None, until=None, command_id=""):
        """(id, DSSE envelope) of a command; `version` is that of its body, and follows from the fields
        by default. It is valid until then, or for an hour."""
        number = bytes.fromhex(command_id) or self.draw(16)
        payload = json.dumps({
            "type": kind, "v": version or version_of(kind, body), "ledger": self.facts["ledger"],
            "id": number.hex(), "not_after": int((until or time.time() + 3_600) * 1000),
            "salt": self.draw(16).hex(), "body": body,
        }, separators=(",", ":")).encode()
        return number.hex(), command_envelope(payload, *keys)

    def offer(self, name, price, stock, pickup=False):
        """Body of an offer of the shop, open for a day."""
        now = int(time.time() * 1000)
        return {
            "offer": f"shop.{name}", "title": {"zh": "合成", "en": "SYNTHETIC"},
            "programme": "green-points", "price": str(price),
            "stock": None if stock is None else str(stock), "opens_at": now - 60_000,
            "closes_at": now + 86_400_000, "limit": None, "cooldown_s": 0, "quantity_max": 100,
            "hold_s_max": 86_400, "refund_days": 14, "terms": self.draw(32).hex(), "pickup": pickup,
        }

    def reserve(self, holder, offer, points, quantity=1, hold_s=3_600):
        return {"account": holder["account"], "offer": offer, "quantity": quantity,
                "points": str(points), "hold_s": hold_s, "instruction": None, "pickup": None, "box": None}

    def confirm(self, redemption, points, pickup=None):
        return {"redemption": redemption, "points": str(points), "pickup": pickup, "sealed": None,
                "invoice": None, "voucher": self.draw(32).hex()}
