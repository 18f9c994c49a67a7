#!/usr/bin/env python3
"""month.py BUILD [--sales N] [--shops N]: what month.sh does, with any number of sales, refunds and shops.

200,000 take some minutes. It prints how much memory a statement needed; that does not grow with N."""

import argparse
import base64
import csv
import ctypes
import ctypes.util
import datetime
import decimal
import json
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import time

from alliance import Api, SigningKey, version_of
from cluster import Client, Cluster
from kill_desk import Desk
from month_books import CHINA, Books, read_statement
from month_sitting import Sitting
from story import command_envelope

SEED, PROGRAMME, MEMORY_MB = 16, "green-points", 100
METRES = 190_000  # of one ride: 8,873 points
TITLE = "=1+1"
SHOPS = {"shop": 2, "ev": 3}  # the price of a latte at each
ONE_REQUEST = 250


class FastKey:
    """A key whose signatures libsodium makes, if it is here: a hundred times as fast."""

    library = ctypes.util.find_library("sodium")
    sodium = ctypes.CDLL(library) if library else None

    def __init__(self, seed):
        self.slow = SigningKey(seed)
        self.id, self.public = self.slow.id, self.slow.public
        self.secret = seed + self.public

    def sign(self, message):
        if not self.sodium:
            return self.slow.sign(message)
        signature = ctypes.create_string_buffer(64)
        self.sodium.crypto_sign_detached(
            signature, None, message, ctypes.c_ulonglong(len(message)), self.secret)
        return signature.raw


def read_key(path):
    lines = [line for line in path.read_text().splitlines() if not line.startswith("-")]
    return FastKey(base64.b64decode("".join(lines))[-32:])


class Months:
    fast_key = FastKey

    def __init__(self, build, sales, shops):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-month-"))
        self.build = pathlib.Path(build).resolve()
        self.sales = sales
        self.dice = random.Random(SEED)
        no_limit = "[0,0]"
        self.cluster = Cluster(self.build, self.folder, SEED, 1, settings={
            "rate.ip": no_limit, "rate.member": no_limit, "rate.signer": no_limit})
        self.alliance = self.cluster.alliance
        self.node = self.cluster.nodes[0]
        self.ahead = 0.0  # seconds by which the node's clock is ahead
        self.sold = []    # (shop, redemption, points left)
        self.applied = 0
        self.sitting = Sitting(self, shops)

    # --- the alliance ---

    def prepare(self):
        """Holders get points from rides, and the shops publish an offer each."""
        self.alliance.start_demo()
        desk = Desk(self.alliance, random.Random(f"{SEED}/desk"))
        api = Api(self.alliance.port)
        desk.prologue(api)
        rides = 1 if self.sales < 5_000 else 11
        self.holders = []
        for _ in range(4 if self.sales < 5_000 else 14):
            account, key = self.open_account(api, desk)
            for _ in range(rides):
                self.ride(api, desk, account, PROGRAMME)
            self.holders.append((account, key))
        self.keys = {name: read_key(self.alliance.data / f"keys/{name}.key")
                     for name in ("shop", "ev", "metro", "wallet")}
        for shop, price in SHOPS.items():
            offer = self.alliance.offer("latte", price, None)
            offer |= {"offer": f"{shop}.latte", "title": {"zh": TITLE, "en": TITLE},
                      "closes_at": offer["closes_at"] + 200 * 86_400_000, "refund_days": 100}
            self.must(api, "offer.publish", offer, self.keys[shop])
        self.sitting.prepare(api, desk)
        self.alliance.stop_demo()
        self.cluster.use_clocks(time_passes=True)
        self.node.launch()
        self.cluster.await_ready()
        self.client = Client(self.node.port, 600)

    def open_account(self, api, desk):
        key, account = FastKey(self.alliance.draw(32)), self.alliance.draw(16).hex()
        self.must(api, "account.open", {
            "account": account, "kind": "user", "owner": None,
            "keys": [base64.b64encode(key.public).decode()]}, desk.keys["wallet"], key)
        return account, key

    def ride(self, api, desk, account, programme):
        body, keys, record = desk.ride(account, METRES)
        batch = self.must(api, "activity.submit", body | {"programme": programme}, *keys, record=record)
        self.must(api, "activity.attest", *self.flat(desk.attest(batch)))
        return batch

    @staticmethod
    def flat(made):
        body, keys = made
        return body, *keys

    def must(self, api, kind, body, *keys, record=None):
        number, text = self.alliance.sign(kind, body, *keys)
        target, media = "/v1/commands", "application/json"
        if record:
            target, media, text = "/v1/activities", "application/x-ndjson", f"{text}\n{record}\n"
        status, reply = api.ask("POST", target, text, media)
        assert status < 300, f"{kind} gave {status}: {reply[:300]}"
        return number

    def now(self):
        return time.time() + self.ahead

    def move_to(self, when):
        self.ahead = when.timestamp() - time.time()
        self.node.offset_clock(self.ahead)

    # --- sales ---

    def envelope(self, kind, body, *keys):
        number = self.dice.randbytes(16).hex()
        payload = json.dumps({
            "type": kind, "v": version_of(kind, body), "ledger": self.alliance.facts["ledger"], "id": number,
            "not_after": int(self.now() * 1000) + 3_600_000, "salt": self.dice.randbytes(16).hex(),
            "body": body}, separators=(",", ":")).encode()
        return number, command_envelope(payload, *keys)

    def send(self, commands):
        """Sends (what, envelope) pairs in one request. What was applied."""
        if not commands:
            return []
        body = "".join(text + "\n" for _, text in commands)
        reply = self.client.ask("POST", "/v1/commands", body, "application/x-ndjson")
        assert reply.status == 200, reply.text[:300]
        applied = []
        for (what, _), line in zip(commands, reply.text.splitlines(), strict=True):
            answer = json.loads(line)
            if answer["status"] < 300:
                applied.append(what)
            else:  # an account has spent its points
                assert answer["body"]["code"] == "insufficient_points", line[:300]
        return applied

    def sell(self, count):
        reserved = []
        for _ in range(count):
            shop = self.dice.choice(list(SHOPS))
            account, key = self.dice.choice(self.holders)
            quantity = self.dice.randint(1, 2)
            points = quantity * SHOPS[shop]
            number, text = self.envelope("redemption.reserve", {
                "account": account, "offer": f"{shop}.latte", "quantity": quantity,
                "points": str(points), "hold_s": 3_600, "instruction": None, "pickup": None, "box": None}, key)
            reserved.append(((shop, number, points), text))
        confirmed = []
        for shop, number, points in self.send(reserved):
            _, text = self.envelope("redemption.confirm", self.alliance.confirm(number, points), self.keys[shop])
            confirmed.append(((shop, number, points), text))
        done = self.send(confirmed)
        self.sold += done
        self.applied += len(done)

    def refund(self, count):
        """Of any earlier month, whole or in part."""
        refunds = []
        for _ in range(min(count, len(self.sold) // 2)):
            at = self.dice.randrange(len(self.sold))
            self.sold[at], self.sold[-1] = self.sold[-1], self.sold[at]
            shop, number, points = self.sold.pop()
            back = self.dice.randint(1, points)
            _, text = self.envelope("redemption.refund", {
                "redemption": number, "points": str(back), "units": 0, "reason": "cold"},
                self.keys[shop])
            refunds.append((number, text))
        self.applied += len(self.send(refunds))

    def trade(self, first, end, wanted):
        """Sales and refunds spread over a month."""
        self.client.connection.close()  # the node may have closed it during the statements
        before = self.applied
        days = (end - first).days - 1
        while self.applied - before < wanted:
            done = self.applied - before
            self.move_to(first + datetime.timedelta(hours=8 + 24 * days * done / wanted))
            count = min(ONE_REQUEST, wanted - done)
            self.sell(count - count // 6)
            self.refund(min(count // 6, wanted - (self.applied - before)))

    # --- the month's end ---

    def tanji(self, *words, status=0):
        """Runs the program by the node's clock. Returns its output and its memory in MB."""
        environment = {**self.node.environment(), "TANJI_NODE": f"http://127.0.0.1:{self.node.port}",
                       "HOME": str(self.folder)}
        said = self.folder / "said"
        with open(said, "wb") as file:
            process = subprocess.Popen([self.build / "tanji", "--no-input", *words],
                                       stdout=file, stderr=file, env=environment, cwd=self.folder)
            _, ended, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(ended)
        text = said.read_text()
        assert process.returncode == status, f"tanji {' '.join(map(str, words))}: {text}"
        return text, usage.ru_maxrss // 1024

    def key_of(self, member):
        return "--key", self.alliance.data / f"keys/{member}.key"

    def close(self, month):
        """Each shop signs its month with the metro, which sponsors the points."""
        for shop in SHOPS:
            file = f"{month}-{shop}.json"
            self.tanji("clearing", "close", month, "--with", "metro", "--programme", PROGRAMME,
                       "--envelope", file, *self.key_of(shop))
            self.tanji("cosign", file, *self.key_of("metro"))
            self.tanji("submit", file)

    def statement(self, month, member, kind="xlsx"):
        """The bytes of a statement, and the memory that it took."""
        file = self.folder / f"{month}-{member}.{kind}"
        _, memory = self.tanji("statement", month, "--programme", PROGRAMME, "--out", file,
                               *(["--csv"] if kind == "csv" else []), *self.key_of(member))
        return file.read_bytes(), memory

    def run(self):
        self.prepare()
        now = datetime.datetime.now(CHINA)
        starts = [datetime.datetime(now.year + (now.month + i) // 12, (now.month + i) % 12 + 1, 1,
                                    tzinfo=CHINA) for i in range(6)]
        months = [f"{start:%Y-%m}" for start in starts[:3]]
        kept, memory = {}, 0
        for month, first, end in zip(months, starts, starts[1:]):
            begun = time.monotonic()
            self.trade(first, end, self.sales // 3)
            self.move_to(end + datetime.timedelta(hours=1))
            self.close(month)
            for member in ("shop", "metro"):
                kept[month, member], used = self.statement(month, member)
                memory = max(memory, used)
            print(f"{month}: {self.applied} sales and refunds so far, "
                  f"{time.monotonic() - begun:.0f} s", flush=True)
        for (month, member), file in kept.items():
            assert self.statement(month, member)[0] == file, f"the closed {month} has changed"
        self.compare(months)
        said, _ = self.tanji("audit", f"http://127.0.0.1:{self.node.port}", "--debts", PROGRAMME,
                             *self.key_of("wallet"))
        print(next(line.strip() for line in said.splitlines() if "debts of" in line))
        assert memory < MEMORY_MB, f"a statement took {memory} MB"
        self.open_in_office(months[0])
        self.sitting.run(*starts[3:])
        self.node.stop()
        subprocess.run([self.build / "tanjid", "fsck", "--data-dir", self.node.folder], check=True,
                       stdout=subprocess.DEVNULL)
        print(f"month: ok, {self.applied} sales and refunds, {memory} MB for a statement")

    def compare(self, months):
        facts = self.alliance.facts
        client = Client(self.node.port, 600)  # the node has closed the idle one
        books = Books(client, facts["ledger"], "wallet", self.keys["wallet"], self.now)
        books.read(PROGRAMME)
        assert sum(books.nets.values()) == 0
        rows = 0
        for month in months:
            for member in ("shop", "ev", "metro"):
                self.statement(month, member, "csv")
                made = read_statement(self.folder / f"{month}-{member}.csv")
                assert made == books.statement(month, member), f"{month} of {member} differs"
                rows += len(made[0])
        assert rows == 2 * self.applied, (rows, self.applied)
        print(f"{rows} lines in {3 * len(months)} statements are those of the log")

    def open_in_office(self, month):
        """LibreOffice saves the workbook as CSV. Text is still text, and the totals are equal."""
        office = shutil.which("soffice")
        if not office:
            print("skipped: no LibreOffice (apt install libreoffice-calc)")
            return
        # All sheets, in UTF-8.
        form = "csv:Text - txt - csv (StarCalc):44,34,76,1,,0,false,true,false,false,false,-1"
        subprocess.run([office, f"-env:UserInstallation=file://{self.folder}/office", "--headless",
                        "--convert-to", form, "--outdir", self.folder / "converted",
                        self.folder / f"{month}-shop.xlsx"], check=True,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        with open(self.folder / f"converted/{month}-shop-Sales.csv", encoding="utf-8") as file:
            rows = list(csv.DictReader(file))
        total = rows.pop()
        _, expected = read_statement(self.folder / f"{month}-shop.csv")
        shown = (total["Points"], total["Receivable"], total["Payable"])
        assert [*map(decimal.Decimal, shown)] == [*map(decimal.Decimal, expected)], total
        assert {row["Offer"] for row in rows} == {TITLE}
        print("LibreOffice shows the same totals, and formula-like titles as text")


def main():
    options = argparse.ArgumentParser(description=__doc__)
    options.add_argument("build")
    options.add_argument("--sales", type=int, default=20_000)
    options.add_argument("--shops", type=int, default=3, help="3 to 80, in the month that is closed at once")
    options.add_argument("--keep", action="store_true", help="keep the folder")
    chosen = options.parse_args()
    story = Months(chosen.build, chosen.sales, chosen.shops)
    try:
        story.run()
    finally:
        story.cluster.close()
        if chosen.keep:
            print(story.folder)
        else:
            shutil.rmtree(story.folder, ignore_errors=True)


if __name__ == "__main__":
    main()
