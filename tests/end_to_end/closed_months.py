"""The story of closed_months.sh. One rule holds for all pages: a movement counts in the month in which it is booked, a
sale and its refund have the price of the sale, and all else has the month's last price.

`bikes` is only a sponsor, and `wallet` only a merchant. `shop` is both, and `patron` becomes both in the last month.
"""

import collections
import csv
import dataclasses
import datetime
import glob
import json
import os
import pathlib
import random
import signal
import subprocess
import sys
import tempfile

from money import GOVERNORS, HOUR_S, Story, same
from rules_4 import DIGEST, ROOT, YEAR, ZONE, ask
from story import read_grant, start, until

SEED, MONTHS, STEPS = (int(os.environ.get(f"TANJI_{name}", default))
                       for name, default in (("SEED", 1), ("MONTHS", 6), ("STEPS", 16)))
SPONSORS, MERCHANTS = ("bikes", "patron", "shop"), ("patron", "shop", "wallet")
SIGNS = {"awarded": 1, "granted": 1, "spent": -1, "refunded": 1, "expired": -1, "taken": -1}
VALIDITY_DAYS, DAY_S, PEOPLE = 45, 86_400, 5

Entry = collections.namedtuple("Entry", "month sponsor kind points price merchant", defaults=(None, None))


@dataclasses.dataclass
class Purse:
    lots: collections.Counter = dataclasses.field(default_factory=collections.Counter)  # by last day and sponsor
    shortfall: int = 0
    lapsed: int = 0


@dataclasses.dataclass
class Sale:
    id: str
    purse: Purse
    merchant: str
    parts: collections.Counter
    price: int = 0
    day: int = 0


def take(lots, points, newest_first=False):
    """Removes up to so many points, in the order of spending or its reverse."""
    parts = collections.Counter()
    for lot in sorted(lots, reverse=newest_first):
        parts[lot] = min(lots[lot], points - parts.total())
    lots.subtract(parts)
    return +parts


def pair(figure):
    return figure and (int(figure["points"]), int(figure["value"]))


class Months(Story):
    more_roles = ("wallet:merchant", "patron:merchant")
    more_tokens = (("auditor", "bureau", "read", "money"), *((f"{each}-books", each, "read") for each in SPONSORS))
    terms = {"validity_days": VALIDITY_DAYS, "expiry": "day", "refund_grace_days": 0}

    def __init__(self, programs, folder):
        super().__init__(programs, folder)
        self.dice = random.Random(SEED)
        self.price, self.version, self.months = 100, 1, []
        self.prices, self.closed = {}, {}  # by month
        self.purses = [Purse() for _ in range(PEOPLE + 1)]  # the last one closes its account
        self.journal, self.sales, self.records = [], [], []
        self.merchants = ["shop", "wallet"]

    # --- the independent books ---

    def today(self):
        return datetime.datetime.fromtimestamp(self.clock.now(), ZONE).toordinal()

    def note(self, sponsor, kind, points, *sale):
        self.journal.append(Entry(self.months[-1], sponsor, kind, points, *sale))

    def credit(self, purse, parts):
        for (last_day, sponsor), points in sorted(parts.items()):
            settled = min(points, purse.shortfall)
            purse.shortfall -= settled
            self.note(sponsor, "taken", settled)
            purse.lots[last_day, sponsor] += points - settled
        self.expire(purse)

    def expire(self, purse):
        for lot in [lot for lot in purse.lots if lot[0] < self.today()]:
            purse.lapsed += purse.lots[lot]
            self.note(lot[1], "expired", purse.lots.pop(lot))

    def sum_of(self, kind, months, sponsor=None, merchant=None):
        """Points and their value."""
        entries = [each for each in self.journal if each.kind == kind and each.month in months
                   and sponsor in (None, each.sponsor) and merchant in (None, each.merchant)]
        return (sum(each.points for each in entries),
                sum(each.points * (each.price or self.prices[each.month]) for each in entries))

    def net_sales(self, months, sponsor=None, merchant=None):
        spent, refunded = (self.sum_of(kind, months, sponsor, merchant) for kind in ("spent", "refunded"))
        return spent[0] - refunded[0], spent[1] - refunded[1]

    def payable(self, months, member):
        return self.net_sales(months, sponsor=member)[1] - self.net_sales(months, merchant=member)[1]

    def until_month(self, month):
        return [each for each in self.months if each <= month]

    def due(self, month, sponsor):
        def unspent(months):
            points = sum(sign * self.sum_of(kind, months, sponsor)[0] for kind, sign in SIGNS.items())
            return points, points * self.prices[months[-1]] if months else 0

        line = {kind: self.sum_of(kind, [month], sponsor) for kind in (*SIGNS, "revoked")}
        line.update(opening=unspent(self.until_month(month)[:-1]), outstanding=unspent(self.until_month(month)))
        moved = sum(sign * line[kind][1] for kind, sign in SIGNS.items())
        return {**line, "revaluation": (0, line["outstanding"][1] - line["opening"][1] - moved)}

    # --- steps ---

    def award(self, sponsor=None, amounts=None):
        sponsor = sponsor or self.dice.choice(SPONSORS)
        amounts = amounts or {person: self.dice.randint(500, 5_000) for person in self.dice.sample(range(PEOPLE), 3)}
        batch = self.issue(sponsor, amounts)
        for index, (person, points) in enumerate(amounts.items()):
            self.note(sponsor, "granted" if sponsor == "patron" else "awarded", points)
            self.credit(self.purses[person], {(self.today() + VALIDITY_DAYS, sponsor): points})
            if sponsor != "patron":
                self.records.append((batch, index, sponsor, self.purses[person], points, self.months[-1]))

    def take_back(self, position=None):
        position = self.dice.randrange(-min(len(self.records), 9), 0) if position is None else position
        batch, index, sponsor, purse, points, month = self.records.pop(position)
        self.command("activity.revoke", sponsor, batch=batch, records=[[index, index]], reason="false_data",
                     free=False, evidence=None)
        own = take(collections.Counter({lot: left for lot, left in purse.lots.items() if lot[1] == sponsor}), points,
                   newest_first=True)
        purse.lots.subtract(own)
        covered = min(points - own.total(), purse.lapsed)
        purse.lapsed -= covered
        parts = own + take(purse.lots, points - own.total() - covered, newest_first=True)
        for (_, owner), part in parts.items():
            self.note(owner, "taken", part)
        purse.shortfall += points - parts.total() - covered
        self.note(sponsor, "revoked", points - covered)
        self.journal.append(Entry(month, sponsor, "reversed", points))  # in the month of the activity

    def hold(self, person=None, merchant=None):
        """Half of the holds take all that the person has."""
        if person is None:
            person = max(self.dice.sample(range(PEOPLE), 2), key=lambda each: self.purses[each].lots.total())
        purse, is_whole = self.purses[person], merchant or self.dice.random() < 0.5
        merchant = merchant or self.dice.choice(self.merchants)
        units = min(purse.lots.total() // 100, 100)
        if not units:
            return None
        units = units if is_whole else self.dice.randint(1, units)
        number = self.command("redemption.reserve", "wallet", account=self.people[person], instruction=DIGEST,
                              offer=f"{merchant}.snack", quantity=units, points=str(100 * units), hold_s=DAY_S)
        return Sale(number, purse, merchant, take(purse.lots, 100 * units))

    def confirm(self, sale, is_whole=False):
        if not sale:
            return
        points = sale.parts.total() - (0 if is_whole else self.dice.choice((0, self.dice.randrange(100))))
        self.command("redemption.confirm", sale.merchant, 2, redemption=sale.id, points=str(points), pickup=None,
                     voucher=None, sealed=None, invoice=None)
        sold = take(sale.parts, points)
        self.credit(sale.purse, +sale.parts)
        sale.parts, sale.price, sale.day = sold, self.price, self.today()
        for (_, sponsor), part in sold.items():
            self.note(sponsor, "spent", part, sale.price, sale.merchant)
        self.sales.append(sale)

    def buy(self):
        self.confirm(self.hold())

    def refund(self, sale=None):
        refundable = [each for each in self.sales if each.parts.total() and self.today() - each.day < 40]
        if not refundable:
            return
        sale = sale or self.dice.choice(refundable)
        points = self.dice.choice((sale.parts.total(), self.dice.randint(1, sale.parts.total())))
        self.command("redemption.refund", sale.merchant, 2, redemption=sale.id, points=str(points), units=0,
                     reason="cold")
        parts = take(sale.parts, points, newest_first=True)
        for (_, sponsor), part in parts.items():
            self.note(sponsor, "refunded", part, sale.price, sale.merchant)
        self.credit(sale.purse, parts)

    def change_price(self):
        self.price = self.prices[self.months[-1]] = self.price + 37
        self.version += 1
        self.publish_programme(self.version)

    def travel(self, number, day, hour=12):
        """To a day of the story's month with that number, where a block books what has expired."""
        year, month = divmod(12 * YEAR + 11 + number, 12)
        time = datetime.datetime(year, month + 1, 1, hour, tzinfo=ZONE) + datetime.timedelta(day - 1)
        self.clock.shift(self.clock.ahead + time.timestamp() - self.clock.now())
        if f"{time:%Y-%m}" not in self.months:
            self.months.append(f"{time:%Y-%m}")
            self.prices[self.months[-1]] = self.price
        self.command("account.open", "wallet", account=self.dice.randbytes(16).hex(), kind="user", keys=[], owner=None)
        for purse in self.purses:
            self.expire(purse)

    # --- the pages ---

    def money(self, member):
        programme, = self.fresh("/v1/money", member)["programmes"]
        return programme

    def books_in(self, programme, month):
        books = {each["sponsor"]: each for each in programme["sponsors"]}
        if programme["all"]:
            books[None] = programme["all"]
        return {sponsor: {kind: pair(figure) for kind, figure in each["figures"].items()}
                for sponsor, book in books.items() for each in book["booked"]["months"] if each["month"] == month}

    def reimbursements(self, programme, month):
        return [(each["debtor"], each["creditor"], *pair(each)) for each in programme["reimbursements"]
                if each["month"] == month]

    def statements(self, month):
        return self.get(f"/v1/clearing/months?month={month}", "reader")["data"]

    def read_month(self, programme, month):
        points, = self.fresh(f"/v1/report?period={month}", "clerk")["points"]
        return {"budget": self.books_in(programme, month), "reimbursements": self.reimbursements(programme, month),
                "payouts": [(each["payer"], each["payee"], int(each["value"])) for each in self.statements(month)],
                "report": (points["period"], points["period_price"])}

    def check_month(self, programme, month):
        """Returns what the pages show."""
        shown = self.read_month(programme, month)
        for sponsor, line in shown["budget"].items():
            same(f"Budget of {sponsor} in {month}", {**line, "shortfall": None},
                 {**self.due(month, sponsor), "shortfall": None})
        revoked, taken = (self.sum_of(kind, self.until_month(month))[0] for kind in ("revoked", "taken"))
        same(f"shortfall in {month}", shown["budget"][None]["shortfall"][0], revoked - taken)
        for member in {*SPONSORS, *MERCHANTS}:
            same(f"Payouts of {member} in {month}", self.payable([month], member),
                 sum(value * ((payer == member) - (payee == member)) for payer, payee, value in shown["payouts"]))
        period, price = shown["report"]
        same(f"report of {month}", (int(period["redeemed"]), int(price)),
             (self.net_sales([month])[0], self.prices[month]))
        for _, _, points, value in shown["reimbursements"]:
            same(f"worth of a reimbursement in {month}", value, points * self.prices[month])
        for sponsor in SPONSORS:
            self.check_sponsor(programme, month, sponsor, shown)
        return shown

    def check_sponsor(self, programme, month, sponsor, shown):
        """After reimbursements, it bears only its own valid points and its part of the shortfall."""
        so_far = self.until_month(month)
        received = sum(int(each["points"]) * ((each["creditor"] == sponsor) - (each["debtor"] == sponsor))
                       for each in programme["reimbursements"] if each["month"] <= month)
        shortfall = shown["budget"][sponsor]["shortfall"][0]
        same(f"what {sponsor} bears after {month}", received + shortfall,
             self.sum_of("revoked", so_far, sponsor)[0] - self.sum_of("taken", so_far, sponsor)[0])
        assert shortfall >= 0, shown
        own = self.money(sponsor)
        same(f"{sponsor}'s own {month}", self.books_in(own, month), {sponsor: shown["budget"][sponsor]})
        running = self.books_in(own, own["running_month"])[sponsor]
        same("withheld figures", {kind for kind, figure in running.items() if figure is None},
             {"expired", "taken", "revaluation", "outstanding", "shortfall"})
        rows = [each for each in programme["reimbursements"] if sponsor in (each["debtor"], each["creditor"])]
        same(f"{sponsor}'s reimbursements", own["reimbursements"], rows)
        grant = read_grant(self.keys[sponsor], self.ledger, sponsor, self.clock.now() + 300)
        for bearer in (grant, self.tokens[f"{sponsor}-books"], self.tokens[sponsor]):
            alone, = json.loads(ask(f"{self.url}/v1/money?only=reimbursements", bearer)[1])["programmes"]
            same("reimbursements alone", [alone[name] for name in ("reimbursements", "all", "sponsors", "debts")],
                 [rows, None, [], []])

    def check_files(self, month):
        for member in {name for each in self.statements(month) for name in each["members"]} & {"bikes", "shop"}:
            self.tanji("statement", month, "--csv", "--out", f"{member}-{month}.csv", by=member)
            with open(self.folder / f"{member}-{month}.csv", encoding="utf-8-sig") as file:
                lines = [line for line in csv.DictReader(file) if line["Type"]]
            same(f"statement of {member} in {month}", self.payable([month], member),
                 sum(round(1e6 * (float(line["Payable"] or 0) - float(line["Receivable"] or 0))) for line in lines))
        days = self.get(f"/v1/sales/days?merchant=shop&from={month}-01&to={month}-28", "shop-books")["data"]
        for kind, name in (("spent", "sold"), ("refunded", "refunded")):
            same(f"the till's {name} in {month}", self.sum_of(kind, [month], merchant="shop"),
                 tuple(sum(int(day[name][part]) for day in days) for part in ("points", "value")))

    def close_month(self, month):
        for each in self.statements(month):
            self.command("clearing.close", " ".join(each["members"]),
                         **{name: each[name] for name in ("programme", "month", "members", "owes", "rows", "digest")})
        self.closed[month] = self.check_month(self.money("wallet"), month)
        self.check_files(month)

    def check_year(self, year):
        months = [month for month in self.months if month.startswith(str(year))]
        self.save("auditor.token", self.tokens["auditor"])
        statement = self.json("tanji", "audit", self.url, "--statement", year, "--token-file", "auditor.token",
                              "--debts", "green-points", "--key", self.key_file("wallet"))["statement"]
        money, = statement["money"]
        for row in money["months"]:
            same(f"annual sales of {row['month']}", (int(row["spent"]) - int(row["refunded"]), int(row["spent_value"])),
                 self.net_sales([row["month"]]))
        for row in statement["debts"]["members"]:
            same(f"annual debts of {row['member']}", int(row["net"]), self.payable(months, row["member"]))
        awarded, revoked, reversed_ = (self.sum_of(kind, months) for kind in ("awarded", "revoked", "reversed"))
        lines = {name: int(amount) for name, amount in money["budget"].items()}
        same("the reconciliation", [lines[name] for name in ("booked_points", "booked_value", "other_points")],
             [awarded[0] - revoked[0], awarded[1] - revoked[1], revoked[0] - reversed_[0]])
        same("its sum", sum(lines[f"{name}_value"] for name in ("booked", "other", "price")),
             int(money["awarded_value"]))
        assert "{{" not in (self.folder / statement["file"]).read_text()

    def check_replica(self):
        if not glob.glob("/usr/lib/postgresql/*/bin/initdb"):
            print("skipped: no PostgreSQL server (apt install postgresql)")
            return
        database = f"postgresql://tanji@127.0.0.1:{self.port + 6}/postgres"

        def sql(query):
            done = subprocess.run(["psql", "-XAt", database, "-c", query], capture_output=True, text=True)
            return done.stdout.split()
        with tempfile.TemporaryDirectory() as folder:
            server = start([ROOT / "tests/end_to_end/postgresql_server", folder, self.port + 6], self.folder / "pg.log")
            try:
                until(lambda: sql("SELECT 1"), "PostgreSQL starts")
                self.tanji("replica", self.url, database)
                same("the replica", sql("SELECT month, redeemed, refunded FROM tanji.points ORDER BY 1"),
                     [f"{month}|{self.sum_of('spent', [month])[0]}|{self.sum_of('refunded', [month])[0]}"
                      for month in self.months])
            finally:
                server.send_signal(signal.SIGINT)
                server.wait()

    def check_unchanged(self, is_pruned=False):
        """Behind the horizon, the worth of the shop's sales for its own points can become unknown at a new price."""
        self.clock.shift(self.clock.ahead + HOUR_S)
        programme = self.money("wallet")
        for month, saved in self.closed.items():
            shown = self.read_month(programme, month)
            for sponsor in (None, "shop") if is_pruned and self.prices[month] != 100 else ():
                for kind in ("spent", "refunded", "revaluation"):
                    shown["budget"][sponsor][kind] = shown["budget"][sponsor][kind] or saved["budget"][sponsor][kind]
            same(f"{month} at the end", shown, saved)

    # --- the story ---

    def open_shops(self):
        for merchant in MERCHANTS:
            self.command("offer.publish", merchant, offer=f"{merchant}.snack", programme="green-points",
                         title={"zh": "点心", "en": "Snack"}, price="100", opens_at=1,
                         closes_at=int(self.clock.now() + 31 * (MONTHS + 9) * DAY_S) * 1000, limit=None, cooldown_s=0,
                         quantity_max=100, hold_s_max=DAY_S, refund_days=45, terms=DIGEST, stock=None)

    def first_months(self):
        """A revocation takes the shop's points, and another leaves a shortfall, which the patron settles later."""
        self.travel(0, 23)
        self.award("patron", {2: 700, PEOPLE: 900})
        self.award("bikes", {0: 3_000, 1: 2_000})
        for person in (0, 1):
            self.confirm(self.hold(person, "shop"), is_whole=True)
        self.award("shop", {0: 4_000})
        self.take_back(-2)
        self.take_back(-2)
        self.confirm(self.hold(0, "shop"), is_whole=True)
        self.travel(0, 31, hour=20)
        waiting = self.hold(2, "wallet")
        self.travel(1, 1, hour=9)
        self.confirm(waiting)
        self.refund(self.sales[2])
        self.award("patron", {1: 2_500})
        self.close_month(self.months[0])
        self.travel(2, 2)
        self.close_month(self.months[1])
        same("who owes whom", [self.closed[month]["reimbursements"] for month in self.months[:2]],
             [[("shop", "bikes", 3_000, 300_000)], [("patron", "bikes", 2_000, 200_000)]])
        same("the shortfall", [self.closed[month]["budget"]["bikes"]["shortfall"][0] for month in self.months[:2]],
             [2_000, 0])
        self.command("account.close", "wallet", account=self.people[PEOPLE], instruction=DIGEST, forfeit=True)
        self.note("patron", "expired", self.purses.pop().lots.total())

    def random_month(self, number):
        if number % 9 == 0:  # tokens last a year
            self.stop()
            self.start_with_tokens()
        if number == MONTHS - 1:
            self.merchants.append("patron")
        for day in (5, 25):
            self.travel(number, day)
            self.award("bikes")
            for _ in range(STEPS // 2):
                step = self.dice.choice((self.award, self.buy, self.buy, self.buy, self.refund, self.take_back))
                if self.records or step != self.take_back:
                    step()
            if day == 5 and number % 6 == 3:
                waiting = self.hold()
                self.change_price()
                self.confirm(waiting)
        self.travel(number + 1, 2)
        self.close_month(self.months[number])

    def check_at_the_end(self):
        self.command("account.erase", "wallet", account=self.people[3], instruction=DIGEST)
        self.change_price()
        self.check_unchanged()
        for year in range(YEAR, int(self.months[-1][:4])):
            self.check_year(year)
        self.check_replica()
        self.command("history.set", GOVERNORS, days=90)
        self.travel(MONTHS + 1, 20)  # the patron's sales stay
        until(lambda: not any(each["id"] == self.sales[2].id for each in self.get(
            f"/v1/redemptions?account={self.people[0]}&limit=200", "reader")["data"]), "sales are pruned")
        self.check_unchanged(is_pruned=True)


def main():
    os.umask(0o077)
    print(f"TANJI_SEED={SEED}")
    with tempfile.TemporaryDirectory() as folder:
        story = Months(sys.argv[1], pathlib.Path(folder))
        try:
            story.found()
            story.open_shops()
            story.first_months()
            for number in range(2, MONTHS):
                story.random_month(number)
            story.check_at_the_end()
        finally:
            if story.node:
                story.node.kill()
                story.node.wait()
    counts = collections.Counter(each.kind for each in story.journal if each.points)
    reimbursements = sum(len(each["reimbursements"]) for each in story.closed.values())
    print(f"closed_months: ok, with {dict(counts)} and {reimbursements} reimbursements")


if __name__ == "__main__":
    main()
