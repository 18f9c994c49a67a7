"""An account in two apps, a suspect file, a paused offer, and a pin from before the last change of voters.

record() leaves them in the city of consortium.py. check() expects today's programs to open the account in both apps, to
keep the file held and the offer paused, and to verify a sale under that pin. Without a hand-over certificate, that
takes the changelog's step.
"""

import base64
import hashlib
import json
import secrets

from programs import ask_with_retries, signed_by, until
from ed25519 import SigningKey
from story import signature, start_node

GOVERNORS = signed_by([f"{each}/member/{each}.key" for each in ("city", "metro", "certco", "grid")])
SHOP = ("--key", "city/member/city.key")
KEY_FILES = ("taxi-app.key", "second-app.key")
ACCOUNT = "a9" * 16
DAY_S = 86_400


def change_voters(consortium):
    """A second node votes for a while, and the pin is updated only then. REQUIRES: all programs are stopped."""
    def has_voters(count):
        newest = consortium.json("tanji", "membership", "list")
        return newest["phase"] == "final" and len(newest["voters"]) == count

    api, peers, admin = (f"127.0.0.1:{consortium.ports['metro'] + offset}" for offset in range(3))
    consortium.start_node()
    consortium.run("tanjid", "init", "--genesis", "city/genesis.json", "--member", "metro", "--join", 2,
                   "--data-dir", "../second/data", "--out", "../second",
                   "--listen", api, "--address", peers, "--peers", peers, "--admin", admin)
    consortium.run("tanji", "membership", "decide", "--add", "../second/node-2.json", "--yes", *GOVERNORS)
    second = start_node(consortium.programs / "tanjid", "../second/node.toml", consortium.folder / "node.log",
                        cwd=consortium.folder, env=consortium.environment)
    until(lambda: has_voters(2), "the second node votes")
    consortium.run("tanji", "open", "--until", "certified", *SHOP)
    consortium.run("tanji", "trust", "update")
    consortium.run("tanji", "membership", "decide", "--remove", 2, "--yes", *GOVERNORS)
    until(lambda: has_voters(1), "the second node is removed")
    second.terminate()
    second.wait()
    consortium.stop()


def add_partner(consortium):
    """REQUIRES: the gateway is stopped."""
    digest = hashlib.sha256(b"the taxi's key").hexdigest()
    consortium.change_settings(
        "city", lambda text: f'{text}\n[[api_key]]\nname = "taxi"\nsha256 = "{digest}"\nscopes = ["logins"]\n')


class Apps:
    def __init__(self, consortium):
        self.consortium = consortium
        self.file = consortium.folder / "apps.json"
        self.ledger = self.read("/v1/ledger")["ledger"]

    def read(self, path, token=""):
        status, text = ask_with_retries(self.consortium.url + path, token)
        assert status == 200, text
        return json.loads(text)

    # --- the account ---

    def call(self, token, path, body=None):
        return self.consortium.request(self.consortium.ports["city"] + 10, token, path, body, secrets.token_hex(8))

    def log_in(self):
        ticket = self.call("the taxi's key", "/v1/login-tickets", {"subject": "rider-7", "phone": "13900000007"})
        return self.call("", "/v1/logins", {"login": "app", "ticket": ticket["ticket"]})

    def key(self, file):
        key = SigningKey.read_pem(self.consortium.folder / file)
        return key, base64.b64encode(key.public).decode()

    def envelope(self, kind, key, /, **fields):
        media, payload = f"application/vnd.tanji.{kind}+json", json.dumps({"ledger": self.ledger, **fields}).encode()
        return {"payloadType": media, "payload": base64.b64encode(payload).decode(),
                "signatures": [signature(key, media, payload)]}

    def log_in_with_key(self, file):
        key, public = self.key(file)
        begun = self.call("", "/v1/logins/begin", {"login": "key"})
        proof = self.envelope("login", key, account=ACCOUNT, gateway=begun["gateway"], challenge=begun["challenge"],
                              key=public)
        return self.call("", "/v1/logins", {"login": "key", "envelope": proof})

    def open_account(self):
        for file in KEY_FILES:
            self.consortium.run("tanji", "key", "new", "--out", file)
        key, public = self.key(KEY_FILES[0])
        opening = self.envelope("command", key, type="account.open", v=1, id=secrets.token_hex(16),
                                salt=secrets.token_hex(16), not_after=int(self.consortium.clock.now() + 300) * 1000,
                                body={"account": ACCOUNT, "kind": "user", "keys": [public], "owner": None})
        policy = self.consortium.digest("city/gateway/privacy-policy.txt")
        self.call(self.log_in()["token"], "/v1/me/cosign", {"over_14": True, "policy": policy, "envelope": opening})
        self.consortium.run("tanji", "account", "add-key", KEY_FILES[1], "--account", ACCOUNT, "--key", KEY_FILES[0])
        self.log_in_with_key(KEY_FILES[1])

    # --- recording and checking ---

    def record(self):
        self.open_account()
        self.consortium.sign_up("zhou", "880016")
        self.consortium.deliver("metro", "miscounted.csv", "共2笔记录\n" + self.consortium.file_of([("880016", 18)]))
        held, = (each for each in self.consortium.call("metro", "/v1/deliveries")["data"] if each["state"] == "held")

        end = int(self.consortium.clock.now()) + 10 * DAY_S
        tea = {"offer": "tea", "title": {"zh": "茶", "en": "Tea"}, "price": 100, "closes_at": end}
        self.consortium.call("city", "/v1/offers", tea, "tea")
        offer = self.read("/v1/offers/city.tea")
        kept = "offer title price closes_at limit cooldown_s quantity_max hold_s_max refund_days terms pickup".split()
        paused = {**{name: offer[name] for name in kept}, "opens_at": offer["closes_at"] - 1}  # as the till pauses
        (self.consortium.folder / "pause.json").write_text(json.dumps({"type": "offer.revise", "v": 2, "body": paused}))
        self.consortium.run("tanji", "submit", "pause.json", *SHOP)
        self.file.write_text(json.dumps({"delivery": held["delivery"], "end": end}))

    def check(self, grams_of_a_ride):
        recorded = json.loads(self.file.read_text())
        assert self.log_in()["account"] == ACCOUNT, "the partner's login has lost its account"
        for file in KEY_FILES:
            assert self.log_in_with_key(file)["account"] == ACCOUNT, f"{file} does not open the account"

        path = f"/v1/deliveries/{recorded['delivery']}"
        delivery = self.consortium.call("metro", path)
        assert (delivery["state"], delivery["reason"]) == ("held", "count_differs"), delivery
        self.consortium.expect_grams("zhou", 0)
        self.consortium.call("metro", f"{path}/accept", {}, "accept")
        self.consortium.expect_grams("zhou", grams_of_a_ride)

        end = recorded["end"] + DAY_S
        self.consortium.call("city", "/v1/offers/city.tea", {"closes_at": end}, "later")
        assert self.read("/v1/offers/city.tea")["opens_at"] == end * 1000 - 1, "the offer is no longer paused"

        if not any(each.get("handover") for each in self.read("/v1/memberships")["data"][-2:]):  # as 0.6.0 left it
            self.consortium.confirm_voters()
        code = self.consortium.reserve()
        sale = self.consortium.json("tanji", "confirm", code, "--yes", "--until", "certified", *SHOP)
        assert sale["certified"], sale
        self.consortium.run("tanji", "trust", "update")
        print("both apps open the account, the file was held, the offer stays paused, and the pin follows")
