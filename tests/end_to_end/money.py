"""The story of money.sh: two providers and a grantor sponsor points from December to January. Each step enters what
it must cause into the test's own books, and GET /v1/money is compared with them for every kind of reader.
"""

import collections
import json
import os
import pathlib
import sys
import tempfile
import urllib.error
import urllib.request

from ed25519 import SigningKey
from rides import gram_a_metre
from rules_4 import DIGEST, ROOT, YEAR, City, ask
from story import until
from strangers import JSON, NDJSON, compact, envelope, tree_root

MEMBERS = ("wallet", "bikes", "shop", "patron", "bureau", "certco")
GOVERNORS = " ".join(MEMBERS)
FIGURES = ("awarded", "granted", "spent", "expired", "revoked", "taken", "carried", "outstanding")
FOR_ENDED_MONTHS = ("expired", "taken", "carried", "outstanding")
DECEMBER, JANUARY = f"{YEAR}-12", f"{YEAR + 1}-01"
K, RIDE, STEP, HOUR_S = 20, 20_000, 200_000, 3_601
BUDGET = {"day": 900_000, "month": 2_000_000}


def same(what, found, expected):
    assert found == expected, f"{what}:\n{found}, not\n{expected}"


class Story(City):
    more_roles = more_tokens = ()
    terms = {"validity_days": 15, "expiry": "day"}

    def __init__(self, programs, folder, is_current=True):
        """A ledger that is not current has rules 4, which store neither grants, shortfalls nor the sponsors' books."""
        super().__init__(programs, folder)
        self.is_current, self.price, self.months = is_current, 10_000, [DECEMBER]
        self.books = collections.Counter()  # by sponsor, month and figure
        self.debts = collections.Counter()  # to the shop, by month and sponsor: points, and micro-units
        self.lost = self.granted_today = 0

    # --- commands ---

    def post(self, path, kind, body, by, version=1, records=()):
        number = self.dice.randbytes(16).hex()
        payload = compact({"type": kind, "v": version, "ledger": self.ledger, "id": number,
                           "not_after": int(self.clock.now() + 600) * 1000, "salt": number[::-1], "body": body})
        sent = b"\n".join([envelope(payload, *(self.keys[each] for each in by.split())), *records])
        request = urllib.request.Request(self.url + path, sent, {"Content-Type": NDJSON if records else JSON})
        try:
            urllib.request.urlopen(request).close()
        except urllib.error.HTTPError as error:
            sys.exit(f"{kind}: {json.load(error)['detail']}")
        return number

    def command(self, kind, by, version=1, /, **body):
        return self.post("/v1/commands", kind, body, by, version)

    def publish_programme(self, version):
        programme = json.loads((ROOT / "packs/green-points.json").read_text())
        programme.update(version=version, cap_month=None, schemes=["sz-ph"], **self.terms,
                         clearing={"currency": "CNY", "micro_per_point": str(self.price)})
        if self.is_current:
            budget = {"member": "patron", **{name: str(points) for name, points in BUDGET.items()}}
            programme.update(schemes=["bonus", "sz-ph"], earns_from=None, budgets=[budget])
        self.command("programme.publish", GOVERNORS, 2 if self.is_current else 1, **programme)

    def start_with_tokens(self):
        for name, member, *scopes in (*((each, each, "money") for each in MEMBERS), ("reader", "wallet", "read"),
                                      ("clerk", "bureau", "report"), *self.more_tokens):
            self.tokens[name] = self.run("tanjid", "token", "add", "--member", member, "--days", 365, "--data-dir",
                                         "city/wallet/data", *(f"--scope={each}" for each in scopes)).strip()
        self.start("start", "-c", "city/wallet/node.toml", "--set", "drain.delay_s=0",
                   *(word for each in ("ip", "member", "signer") for word in ("--set", f"rate.{each}=[0,0]")))

    def found(self):
        self.go_to(YEAR, 12, 22)
        (self.folder / "node.log").touch()
        roles = ("bureau:registrar", "wallet:programme:green-points", "bikes:provider:bike-demo:operator",
                 "shop:provider:bike-demo:operator", "patron:provider:grant:operator", "certco:verifier:bike-demo",
                 "shop:merchant", *self.more_roles)
        self.run("tanjid", "cluster", "new", "--members", "wallet", "--guests", ",".join(MEMBERS[1:]), "--out", "city",
                 "--origin", "log.example/money", "--loopback", "--port", self.port, "--scheme", "sz-ph",
                 *(() if self.is_current else ("--rules", 4)), *(word for role in roles for word in ("--role", role)))
        self.start_with_tokens()
        self.keys = {each: SigningKey.read_pem(pathlib.Path(self.key_file(each))) for each in MEMBERS}
        self.ledger = self.get("/v1/ledger")["ledger"]
        self.tanji("trust", "add", "city/genesis.json")
        factors, methodology = gram_a_metre()
        self.tanji("publish", "factors", self.save("factors.json", json.dumps(factors)), by=GOVERNORS)
        self.tanji("publish", "methodology", self.save("bike.json", json.dumps(methodology)), "--scheme", "sz-ph",
                   by=GOVERNORS)
        if self.is_current:
            self.command("scheme.publish", GOVERNORS, 2, scheme="bonus", title={"zh": "赠送积分", "en": "Grants"},
                         authority="SYNTHETIC", issues="grants", accepts=["platform-rule"], reserve_ppm=0,
                         correction_days=365, obligation_days=90, registrar=None, recovery_days=7)
            self.tanji("publish", "methodology", ROOT / "packs/grant.json", "--scheme", "bonus", by=GOVERNORS)
        self.publish_programme(1)
        self.command("offer.publish", "shop", offer="shop.tea", programme="green-points",
                     title={"zh": "茶", "en": "Tea"}, price="1000", opens_at=1,
                     closes_at=int(self.clock.now() + 60 * 86_400) * 1000, limit=None, cooldown_s=0, quantity_max=20,
                     hold_s_max=86_400, refund_days=30, terms=DIGEST, stock=None)
        self.people = [f"{n + 1:032x}" for n in range(K + 2)]
        for account in self.people:
            self.command("account.open", "wallet", account=account, kind="user", keys=[], owner=None)

    def digest(self, path):
        with urllib.request.urlopen(self.url + path) as reply:
            return reply.headers["Tanji-Digest"]

    def issue(self, provider, amounts, corrects=None):
        """A batch of rides, or the patron's grants. `amounts` has each person's metres or points."""
        is_grant = provider == "patron"
        if not corrects:
            self.tags = [self.dice.randbytes(32).hex() for _ in amounts]
            self.end = int(self.clock.now()) - 60
        start = self.end - 9_000
        records = [compact({"record": 1, "account": self.people[person], "source": "event", "tag": tag, "start": start,
                            "end": self.end, "region": "440305", "quality": "A", "inputs": [str(amount)],
                            "keys": [0] if is_grant else [], "readings": None, "evidence": None,
                            "salt": self.dice.randbytes(16).hex()})
                   for tag, (person, amount) in zip(self.tags, amounts.items())]
        methodology, factors = "grant@1" if is_grant else "bike-demo@1", self.rows("/v1/factors")[0]["ref"]
        midnight = self.end - (self.end + 8 * 3_600) % 86_400
        header = {"provider": provider, "scheme": "bonus" if is_grant else "sz-ph", "methodology": methodology,
                  "methodology_digest": self.digest(f"/v1/methodologies/{methodology}"), "factors": factors,
                  "factors_digest": self.digest(f"/v1/factors/{factors}"), "programme": "green-points",
                  "rank": "operator", "region": "440305", "period_start": midnight, "period_end": midnight + 86_399,
                  "count": len(records), "records_root": tree_root(records).hex(), "evidence_count": 0,
                  "evidence_root": "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                  "corrects": corrects}
        batch = self.post("/v1/activities", "activity.submit", header, provider, 3 if corrects else 2, records)
        self.command("activity.attest", provider if is_grant else "certco", 3, batch=batch, verdict="accept",
                     method="all", draw=None, level="reasonable", statement="All right.", report=DIGEST,
                     **{"except": []})
        if not corrects:
            self.enter(provider, **{"granted" if is_grant else "awarded": sum(amounts.values())})
        self.granted_today += is_grant * sum(amounts.values())
        return batch

    def reserve(self, person, points):
        return self.command("redemption.reserve", "wallet", account=self.people[person], instruction=DIGEST,
                            offer="shop.tea", quantity=points // 1_000, points=str(points), hold_s=86_400)

    def sell(self, person, points, sponsor):
        redemption = self.reserve(person, points)
        self.command("redemption.confirm", "shop", 2, redemption=redemption, points=str(points), pickup=None,
                     voucher=None, sealed=None, invoice=None)
        self.enter_sale(sponsor, points)
        return redemption

    def revoke(self, batch, index):
        self.command("activity.revoke", "bikes", batch=batch, records=[[index, index]], reason="false_data",
                     free=False, evidence=None)

    # --- the independent books ---

    def enter(self, sponsor, **figures):
        self.books.update({(sponsor, self.months[-1], name): points for name, points in figures.items()})

    def enter_sale(self, sponsor, points):
        self.enter(sponsor, spent=points, spent_value=points * self.price)
        if sponsor != "shop":
            self.debts.update({(self.months[-1], sponsor, "points"): points,
                               (self.months[-1], sponsor, "value"): points * self.price})

    def figure(self, points):
        return {"points": str(points), "value": str(points * self.price)}

    def figures(self, sponsor, months):
        """Of all sponsors if `sponsor` is None."""
        def add(name, wanted=months):
            return sum(points for (who, month, what), points in self.books.items()
                       if sponsor in (None, who) and month in wanted and what == name)

        so_far = [month for month in self.months if months and month <= months[-1]]
        points = {name: add(name) for name in FIGURES}
        points["carried"] = add("revoked") - add("taken")
        points["outstanding"] = (sum(add(name, so_far) for name in ("awarded", "granted"))
                                 - sum(add(name, so_far) for name in ("spent", "expired", "taken")))
        found = {name: self.figure(each) for name, each in points.items()}
        found["spent"]["value"] = str(add("spent_value"))
        return found

    def book(self, sponsor, is_own=False):
        total = self.figures(sponsor, self.months)
        months = [{"month": month, **self.figures(sponsor, [month])} for month in self.months]
        if is_own:
            for figures in (total, months[-1]):
                figures.update(dict.fromkeys(FOR_ENDED_MONTHS))
        if sponsor and not self.is_current:
            for figures in (total, *months):
                figures.update(dict.fromkeys(("expired", "revoked", "taken")))
            for figures in (total, *months) if is_own else months[:-1]:
                figures["outstanding"] = None
        return {"total": total, "months": months}

    def budget(self, sponsor):
        used = self.books["patron", self.months[-1], "granted"]
        points = {**BUDGET, "day_used": self.granted_today, "month_used": used}
        return {name: self.figure(each) for name, each in points.items()} if sponsor == "patron" else None

    # --- checks ---

    def fresh(self, path, member=""):
        until(lambda: not self.get(path, member).get("refreshing"), f"{path} is counted")
        return self.get(path, member)

    def check_money(self):
        self.clock.shift(self.clock.ahead + HOUR_S)
        sponsors = sorted({sponsor for sponsor, _, _ in self.books})
        for reader in ("wallet", "bureau", *sponsors):
            programme, = self.fresh("/v1/money", reader)["programmes"]
            is_own = reader in sponsors
            shortfall = self.figures(None, self.months)["carried"]
            if programme["all"]:
                del programme["all"]["booked"]  # closed_months.py checks it
            same(f"all books for {reader}", programme["all"], None if is_own else {
                **self.book(None), "shortfall": shortfall, "lost_shortfall": self.figure(self.lost)})
            same(f"sponsors for {reader}", [each["sponsor"] for each in programme["sponsors"]],
                 [reader] if is_own else sponsors)
            for each in programme["sponsors"]:
                same(f"{each['sponsor']} for {reader}", {name: each[name] for name in ("total", "months", "budget")},
                     {**self.book(each["sponsor"], is_own), "budget": self.budget(each["sponsor"])})
            for book in programme["sponsors"]:
                same(f"booked sales of {book['sponsor']} for {reader}",
                     [int(each["figures"]["spent"]["value"]) - int(each["figures"]["refunded"]["value"])
                      for each in book["booked"]["months"]],
                     [self.books[book["sponsor"], month, "spent_value"] for month in self.months])
            same(f"debts for {reader}",
                 {(each["month"], each["debtor"], name): int(each[name]) for each in programme["debts"]
                  for name in ("points", "value") if each["creditor"] == "shop"},
                 {key: amount for key, amount in self.debts.items() if not is_own or reader in (key[1], "shop")})

    def counts(self):
        """The rounded report, and the public totals that count records or batches."""
        self.clock.shift(self.clock.ahead + 600)
        answers = [self.fresh("/v1/report", "clerk"), self.get("/v1/summary"), self.get("/v1/savings")]
        earners = [row["earners"] for row in self.rows("/v1/programmes/green-points/report", self.tokens["reader"])]
        return [{**each, "as_of": None} for each in answers] + [earners]

    def check_grants(self):
        before = self.counts()
        assert [each["methodology"] for each in before[0]["deliveries"]] == ["bike-demo"] * 2, before[0]
        self.issue("patron", {4: 500_000})
        same("after a single grant of more than two steps", self.counts(), before)
        self.issue("patron", dict.fromkeys(range(3, K + 1), 10))  # the twentieth grant
        after = self.counts()
        points, = after[0]["points"]
        same("rounded points", {name: int(points["total"][name]) for name in ("awarded", "granted", "outstanding")},
             {"awarded": 4 * STEP, "granted": 2 * STEP, "outstanding": 4 * STEP - int(points["total"]["redeemed"])})
        after[0]["points"] = before[0]["points"]
        same("after a group of grants", after, before)

    def check_access(self):
        for path, member, status in (("/v1/money", "", 401), ("/v1/money", "reader", 403), ("/v1/money", "clerk", 403),
                                     ("/v1/money", "certco", 403), ("/v1/money", "bikes", 200),
                                     ("/v1/report", "bureau", 403),
                                     ("/v1/programmes/green-points/report", "wallet", 403),
                                     ("/v1/clearing", "bikes", 403), (f"/v1/accounts/{self.people[0]}", "wallet", 403)):
            same(f"{path} for {member}", ask(self.url + path, self.tokens.get(member, ""))[0], status)
        same("a programme for a money token", self.get("/v1/programmes/green-points", "wallet"),
             self.get("/v1/programmes/green-points"))
        self.tanji("member", "suspend", "bikes", "--reason", "fraud", by=GOVERNORS)
        same("a suspended sponsor, within the hour", ask(self.url + "/v1/money", self.tokens["bikes"])[0], 403)
        self.stop()
        lines = next(self.folder.rglob("access.log")).read_text().splitlines()
        logged = {line.get("member") for line in map(json.loads, lines) if line["route"] == "getMoney"}
        same("today's readers in the access log", logged, {"bureau", "bikes"})

    # --- the story ---

    def december(self):
        rides = self.issue("bikes", dict.fromkeys(range(K + 1), RIDE))
        self.issue("shop", {K + 1: 5_000})
        self.sell(K + 1, 1_000, "shop")  # for its own points, so nobody owes it anything
        refunded = self.sell(0, 10_000, "bikes")
        self.command("redemption.refund", "shop", 2, redemption=refunded, points="1000", units=1, reason="cold")
        self.enter_sale("bikes", -1_000)
        for person, spent in ((1, RIDE), (2, 4_000)):
            self.sell(person, spent, "bikes")
            self.revoke(rides, person)
            self.enter("bikes", revoked=RIDE if self.is_current else RIDE - spent, taken=RIDE - spent)
        self.command("account.close", "wallet", account=self.people[2], instruction=DIGEST, forfeit=True)
        self.reserve(3, 2_000)
        if self.is_current:
            self.lost = 4_000
            self.issue("patron", {1: 3_000})
            self.enter("patron", taken=3_000)
            self.check_grants()
        self.check_money()
        before = self.get("/v1/money", "wallet")
        self.sell(5, 1_000, "bikes")
        self.clock.shift(self.clock.ahead + HOUR_S - 600)
        same("within the hour", self.get("/v1/money", "wallet"), before)
        self.check_money()

    def january(self):
        """December's points expire, and the price doubles."""
        left = {each: int(self.figures(each, self.months)["outstanding"]["points"])
                for each in {sponsor for sponsor, _, _ in self.books}}
        self.go_to(YEAR + 1, 1, 3)
        self.months.append(JANUARY)
        self.granted_today = 0
        self.check_money()  # without a block in this month
        self.go_to(YEAR + 1, 1, 10)
        self.price *= 2
        self.publish_programme(2)
        for sponsor, points in left.items():
            self.enter(sponsor, expired=points)
        self.issue("shop", {1: 6_000, 6: 7_000})
        self.enter("shop", taken=6_000 * self.is_current)
        self.issue("bikes", {7: 8_000})
        self.sell(7, 2_000, "bikes")
        self.check_money()

    def check_correction(self):
        """Rules 4 do not store what a correction awarded for its sponsor."""
        self.issue("bikes", {8: 9_000}, corrects=self.issue("bikes", {8: 8_000}))
        self.enter("bikes", awarded=1_000)
        self.clock.shift(self.clock.ahead + HOUR_S)
        programme, = self.fresh("/v1/money", "bureau")["programmes"]
        same("all awards", programme["all"]["total"]["awarded"], self.figures(None, self.months)["awarded"])
        same("corrected awards", [month["awarded"] for month in programme["sponsors"][0]["months"]],
             [self.figures("bikes", [DECEMBER])["awarded"],
              self.figures("bikes", [JANUARY])["awarded"] if self.is_current else None])

    def check_pruned_sales(self):
        """In April, December is behind the horizon. Its sales then count only in the totals."""
        self.command("history.set", GOVERNORS, days=90)
        self.go_to(YEAR + 1, 4, 1)
        self.command("offer.close", "shop", offer="shop.tea")
        until(lambda: not self.get(f"/v1/redemptions?account={self.people[5]}", "reader")["data"], "sales are pruned")
        programme, = self.fresh("/v1/money", "bureau")["programmes"]
        for sponsor, book in ((None, programme["all"]), ("bikes", programme["sponsors"][0])):
            same(f"spent by {sponsor}", [each["spent"] for each in (book["total"], *book["months"][:2])],
                 [self.figures(sponsor, self.months)["spent"], None, self.figures(sponsor, [JANUARY])["spent"]])


def main():
    os.umask(0o077)
    for is_current in (True, False):
        with tempfile.TemporaryDirectory() as folder:
            story = Story(sys.argv[1], pathlib.Path(folder), is_current)
            try:
                story.found()
                story.december()
                story.january()
                story.check_correction()
                story.check_pruned_sales()
                story.check_access()
            finally:
                if story.node:
                    story.node.kill()
                    story.node.wait()
    print("money: ok")


if __name__ == "__main__":
    main()
