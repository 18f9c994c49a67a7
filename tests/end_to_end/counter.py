#!/usr/bin/env python3
"""A day at the counter of a shop with two tills, over HTTP on four nodes.

    counter.py BUILD_DIR

A stranger cannot collect what somebody else reserved. Two tills that scan one code sell once. A lost
answer is no second sale. The leader is killed, and a till without a connection accepts on trust. At
the end all sums add up. Everything is done with `tanji`, as people at a counter would."""

import base64
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

from alliance import Api
from cluster import Cluster
from ed25519 import SigningKey
from story import read_grant

WAIT_S = 600  # ends a test that hangs
UNCERTIFIED = 7


def check(holds, sentence):
    if not holds:
        raise SystemExit(f"counter: FAILED: {sentence}")


class Counter:
    def __init__(self, build, folder):
        self.build = pathlib.Path(build).resolve()
        self.folder = folder
        self.cluster = Cluster(self.build, folder, 16, 4)
        self.alliance = self.cluster.alliance
        self.refused = 0

    def prepare(self):
        self.alliance.start_demo()
        self.alliance.stop_demo()
        for node in self.cluster.nodes:
            node.launch()
        self.cluster.await_ready()
        self.shop = self.alliance.data / "keys/shop.key"
        self.alice, self.bob = (each for each, _ in self.alliance.holders[:2])
        for name, purpose in (("till-1", "till"), ("till-2", "till"), ("reader", "reader")):
            key = self.folder / f"{name}.key"
            self.tanji("key", "new", "--out", key)
            self.tanji("key", "request", key, "--member", "shop", "--purpose", purpose)
            self.tanji("key", "add", self.folder / f"{name}.request.json", key=self.shop)
        self.tills = [self.folder / f"till-{number}.key" for number in (1, 2)]

    # --- programs ---

    def start(self, *words, key=None, node=None, home="home"):
        """Each home is a machine of its own."""
        node = node or self.cluster.running()[0]
        place = self.folder / home
        environment = {
            **os.environ, "HOME": str(place), "XDG_CONFIG_HOME": str(place / "config"),
            "XDG_STATE_HOME": str(place / "state"), "LC_ALL": "C.UTF-8",
            "TANJI_NODE": f"http://127.0.0.1:{node.port}"}
        more = ["--key", key] if key else []
        return subprocess.Popen(
            [self.build / "tanji", *words, *more, "--no-input"], env=environment, text=True,
            cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def tanji(self, *words, refused=None, **where):
        """What it prints. With `refused` it has to fail and say that."""
        process = self.start(*words, **where)
        said = process.communicate(timeout=WAIT_S)[0]
        words = " ".join(map(str, words))
        if refused is None:
            is_pending = process.returncode == UNCERTIFIED and "NOT YET" in said
            check(process.returncode == 0 or is_pending,
                  f"{words} gave {process.returncode}: {said}")
        else:
            self.refused += 1
            check(process.returncode != 0 and refused in said, f"{words} said: {said}")
        return said

    def reserve(self, offer, holder=None, *words):
        """(redemption, pickup code) of a reservation."""
        holder = holder or self.alice
        said = self.tanji("redeem", offer, "--account", holder["account"], *words, "--json",
                          key=holder["key"])
        reply = json.loads(next(line for line in said.splitlines() if line.startswith("{")))
        return reply["result"]["id"], reply["pickup_code"]

    def sell(self, code, till, *words, **where):
        """Scans the code again while the members still have to sign, as the till says."""
        while True:
            said = self.tanji("confirm", code, *words, key=self.tills[till - 1],
                              home=f"till-{till}", **where)
            if "NOT YET" not in said:
                return said

    def sales(self, node=None):
        """Rows of today, and of the day before if midnight is near."""
        days = sorted({time.strftime("%Y-%m-%d", time.gmtime(moment + 8 * 3600))
                       for moment in (self.begun, time.time())}, reverse=True)
        return [json.loads(line) for day in days
                for line in self.tanji("sales", "--day", day, "--json", node=node,
                                       key=self.folder / "reader.key").splitlines()]

    # --- the day ---

    def open_shop(self):
        self.begun = time.time()
        self.first_leaf = self.cluster.nodes[0].ledger()["size"]  # the demo has sold before
        said = self.tanji("offer", "publish", "shop.latte", "--title", "拿铁", "--price", "20",
                          "--stock", "20", "--programme", "green-points", key=self.shop)
        check("published: 拿铁, 20 points, 20 in stock" in said, said)

    def stop_a_thief(self):
        """He reads the public events, where ids are, and shows them at the counter."""
        redemption, code = self.reserve("shop.latte")
        events = Api(self.cluster.nodes[1].port).json("/v1/events?types=redemption.reserve&limit=500")
        check(any(each["command"] == redemption for each in events["events"]), "the id is not public")
        self.sell(redemption, 1, refused="pickup_missing")
        forged = code[:35] + ("A" if code[35] != "A" else "B") + code[36:]
        self.sell(forged, 1, refused="pickup_wrong")
        # A till that has been changed gets no further, whichever body it sends.
        key = SigningKey.read_pem(self.tills[0])
        for version, body, expected in (
                (1, {"redemption": redemption, "points": "20", "voucher": "00" * 32}, "pickup_missing"),
                (2, self.confirmation(redemption, 20, "00" * 10), "pickup_wrong")):
            _, envelope = self.alliance.sign("redemption.confirm", body, key, version=version)
            _, text = Api(self.cluster.nodes[2].port).ask("POST", "/v1/commands", envelope)
            check(json.loads(text).get("code") == expected, f"the thief got {text}")
        check("sold: 1 × 拿铁, 20 points" in self.sell(code.lower(), 1), "the holder cannot collect")
        print("counter: a stranger cannot collect, the holder can")

    @staticmethod
    def confirmation(redemption, points, secret):
        return {"redemption": redemption, "points": str(points), "pickup": secret, "voucher": None,
                "sealed": None, "invoice": None}

    def scan_twice_at_once(self):
        _, code = self.reserve("shop.latte", self.bob)
        tills = [self.start("confirm", code, key=key, home=f"till-{number}", node=node)
                 for number, key, node in zip((1, 2), self.tills, self.cluster.nodes)]
        said = [till.communicate(timeout=WAIT_S)[0] for till in tills]
        sold = [till.returncode in (0, UNCERTIFIED) for till in tills]
        check(sorted(sold) == [False, True], f"two tills sold {sum(sold)} times: {said}")
        winner = sold.index(True) + 1
        loser = said[sold.index(False)]
        check(f"by till {winner}" in loser, f"the slower till said: {loser}")
        self.screenshot = code
        self.sell(code, 2, refused=f"by till {winner}")
        print("counter: two tills scanned one code and sold it once")

    def lose_an_answer(self):
        """The line breaks after the confirmation. The same bytes again are one sale."""
        redemption, code = self.reserve("shop.latte")
        secret = base64.b32decode(code[2:] + "=" * 6)[16:].hex()
        key = SigningKey.read_pem(self.tills[1])
        _, envelope = self.alliance.sign(
            "redemption.confirm", self.confirmation(redemption, 20, secret), key, version=2)
        lost = Api(self.cluster.nodes[1].port)
        lost.begin("POST", "/v1/commands", envelope)
        lost.connection.close()
        status, text = Api(self.cluster.nodes[3].port).ask("POST", "/v1/commands", envelope)
        check(status == 200 and json.loads(text)["outcome"] == "applied", f"{status}: {text}")
        rows = [row for row in self.sales() if row["redemption"] == redemption]
        check(len(rows) == 1 and rows[0]["till"] == 2, f"one purchase has the rows {rows}")
        print("counter: a lost answer is no second sale")

    def change_the_price(self):
        _, code = self.reserve("shop.latte")
        self.tanji("offer", "revise", "shop.latte", "--price", "25", key=self.shop)
        self.tanji("redeem", "shop.latte", "--points", "20", "--account", self.alice["account"],
                   key=self.alice["key"], refused="price_changed")
        check("20 points" in self.sell(code, 1), "the reserved price does not hold")
        print("counter: who had reserved pays the old price")

    def lose_the_leader(self):
        """A till of the dead node accepts on trust, up to its limit; another one goes on selling."""
        codes = [self.reserve("shop.latte", holder)[1] for holder in (self.alice, self.bob)]
        _, good = self.reserve("shop.latte", self.bob)
        leader = self.cluster.leader()
        leader.kill()
        trust = ("--points", "25", "--offline-points", "60")
        for code in (good, self.screenshot):
            check("ON TRUST" in self.sell(code, 2, *trust, node=leader), "nothing is on trust")
        self.sell(good, 2, *trust, node=leader, refused="accepted the same code")
        self.sell(codes[0], 2, *trust, node=leader, refused="the shop allows 60")
        for code in codes:
            check("sold: 1 × 拿铁, 25 points" in self.sell(code, 1), "no sale without the leader")
        said = self.tanji("till", "send", key=self.tills[1], home="till-2")
        check("confirmed: 25 points" in said and "not paid: 25 points" in said, said)
        check("nothing waits" in self.tanji("till", "send", key=self.tills[1], home="till-2"), said)
        forged = good[:8] + ("2" if good[8] != "2" else "3") + good[9:]
        self.sell(forged, 2, *trust, node=leader)
        self.tanji("till", "send", key=self.tills[1], home="till-2")
        self.sell(forged, 2, *trust, node=leader, refused="never sold the code")
        leader.launch()
        self.cluster.await_ready()
        print("counter: the leader was killed, one till went on selling, the other one on trust")

    def give_a_voucher(self):
        """Both tills know its code. The customer reads it, also with a new phone."""
        self.tanji("offer", "publish", "shop.ticket", "--title", "电影票", "--title-en", "Cinema",
                   "--price", "10", "--programme", "green-points", key=self.shop)
        redemption, code = self.reserve("shop.ticket")
        self.tanji("voucher", "secret", home="till-1")
        secret = self.folder / "till-1/config/tanji/voucher.secret"
        other = self.folder / "till-2/config/tanji" / secret.name
        other.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(secret, other)
        self.sell(code, 1, "--voucher")
        holder = {"key": self.alice["key"]}
        voucher = self.voucher_code(redemption, self.alice["key"])
        phone = self.folder / "phone.key"
        self.tanji("key", "new", "--out", phone)
        self.tanji("account", "add-key", phone, "--account", self.alice["account"], **holder)
        self.tanji("redeem", "shop.ticket", "--account", self.alice["account"], key=phone)
        self.tanji("voucher", "show", redemption, key=phone, refused="tanji voucher ask")
        self.tanji("voucher", "ask", redemption, key=phone)
        self.tanji("voucher", "send", key=self.tills[1], home="till-2")
        again = self.voucher_code(redemption, phone)
        check(again == voucher, f"the new phone got {again}, not {voucher}")
        typed = voucher.lower().replace("-", "")
        check("good: Cinema" in self.tanji("voucher", "check", typed, home="till-2"), "not good")
        self.tanji("voucher", "use", typed, key=self.tills[1], home="till-2")
        self.tanji("voucher", "use", voucher, key=self.tills[0], home="till-1", refused="by till 2")
        print("counter: a voucher reached its holder twice and was used once")

    def voucher_code(self, redemption, key):
        said = self.tanji("voucher", "show", redemption, "--json", key=key)
        return json.loads(next(line for line in said.splitlines() if line.startswith("{")))["code"]

    # --- the sums ---

    def grant(self):
        """Lets the shop's reader read at any node."""
        key = SigningKey.read_pem(self.folder / "reader.key")
        return read_grant(key, self.alliance.facts["ledger"], "shop", time.time() + 600)

    def check_sums(self):
        self.cluster.await_same()
        rows = self.sales()
        for node in self.cluster.nodes:
            check(self.sales(node) == rows, f"node {node.number} shows other sales")
        kinds = [row["kind"] for row in rows if row["leaf_index"] >= self.first_leaf]
        check(kinds.count("sale") == 8 and kinds.count("unpaid") == 1, f"rows: {kinds}")
        days = self.cluster.nodes[0].ask(
            "/v1/sales/days?merchant=shop", Authorization=f"Bearer {self.grant()}").json()["data"]
        for kind, name in (("sale", "sold"), ("unpaid", "unpaid")):
            by_row = sum(int(row["points"]) for row in rows if row["kind"] == kind)
            shown = {row["day"] for row in rows}
            by_day = sum(int(day[name]["points"]) for day in days if day["day"] in shown)
            check(by_day == by_row, f"{name}: {by_day} by day, {by_row} by row")
        owner = (self.alliance.data / "keys/wallet.token").read_text().strip()  # only it reads the supply
        supply = self.cluster.nodes[0].ask(
            "/v1/programmes/green-points", WAIT_S, Authorization=f"Bearer {owner}").json()["supply"]
        rest = sum(int(supply[bucket]) for bucket in (
            "pending", "available", "held", "frozen", "redeemed", "expired", "revoked"))
        check(rest == int(supply["awarded"]) and supply["conserved"], f"points are lost: {supply}")
        print(self.tanji("sales", key=self.folder / "reader.key"), end="")


def main():
    folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-counter-"))
    counter = Counter(sys.argv[1], folder)
    try:
        counter.prepare()
        counter.open_shop()
        counter.stop_a_thief()
        counter.scan_twice_at_once()
        counter.lose_an_answer()
        counter.change_the_price()
        counter.lose_the_leader()
        counter.give_a_voucher()
        counter.check_sums()
        print("counter: ok")
    finally:
        counter.cluster.close()
        shutil.rmtree(folder, ignore_errors=True)


if __name__ == "__main__":
    main()
