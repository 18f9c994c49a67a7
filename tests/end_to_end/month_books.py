"""The same statements as those of `tanji`, made by other means: from the leaves of the log and the
debts behind them, with nothing but the standard library."""

import csv
import datetime
import decimal
import hashlib
import json

from story import read_grant

CHINA = datetime.timezone(datetime.timedelta(hours=8))


def tree_root(entries):
    """RFC 9162: the root over these texts."""
    if len(entries) == 1:
        return hashlib.sha256(b"\0" + entries[0].encode()).digest()
    half = 1 << (len(entries) - 1).bit_length() - 1
    return hashlib.sha256(b"\1" + tree_root(entries[:half]) + tree_root(entries[half:])).digest()


def yuan(micro):
    """Exact, with at least two decimals."""
    whole = decimal.Decimal(micro).scaleb(-6).normalize()
    return f"{whole:f}" if whole.as_tuple().exponent < -2 else f"{whole:.2f}"


class Books:
    """Rows by (month, first member, second member), in the order of the log."""

    def __init__(self, client, ledger, owner, key, clock):
        self.client, self.ledger, self.owner, self.key, self.clock = client, ledger, owner, key, clock
        self.rows = {}
        self.nets = {}

    def pages(self, target, private=False):
        cursor = ""
        while cursor is not None:
            headers = {}
            if private:
                headers["Authorization"] = \
                    "Bearer " + read_grant(self.key, self.ledger, self.owner, self.clock() + 800)
            reply = self.client.ask("GET", f"{target}?limit=500{cursor}", **headers)
            assert reply.status == 200, (target, reply.text[:300])
            page = reply.json()
            yield from page["data"]
            cursor = f"&cursor={page['next']}" if page["next"] else None

    def read(self, programme):
        debts = self.pages("/v1/debts", private=True)
        for shown in self.pages("/v1/leaves"):
            leaf = json.loads(shown["text"])
            stated = leaf.get("effects", {}).get("debts")
            if not stated or leaf["effects"]["points"][0]["unit"] != programme:
                continue
            entry = next(each for each in debts if each["leaf_index"] >= shown["leaf_index"])
            assert entry["leaf_index"] == shown["leaf_index"], "debts of a leaf are missing"
            texts = [each["debt"] for each in entry["debts"]]
            assert len(texts) == stated["count"]
            assert tree_root(texts).hex() == stated["root"], "the debts are not those of the leaf"
            for text in texts:
                self.take(shown["leaf_index"], leaf, json.loads(text))

    def take(self, index, leaf, debt):
        at = datetime.datetime.fromtimestamp(leaf["time"] // 1000, CHINA)
        pair = tuple(sorted((debt["debtor"], debt["creditor"])))
        value = int(debt["value"])
        self.rows.setdefault((f"{at:%Y-%m}", *pair), []).append({
            "time": f"{at:%Y-%m-%d %H:%M:%S}", "leaf": index, "points": int(debt["points"]),
            "value": value, "debtor": debt["debtor"],
            "type": "refund" if leaf["type"] == "redemption.refund" else "sale",
            "redemption": leaf["effects"]["redemption"]["id"]})
        self.nets[debt["debtor"]] = self.nets.get(debt["debtor"], 0) - value
        self.nets[debt["creditor"]] = self.nets.get(debt["creditor"], 0) + value

    def statement(self, month, member):
        """The columns of a statement that follow from the log, and the totals."""
        lines, points, receivable, payable = [], 0, 0, 0
        for key in sorted(each for each in self.rows if each[0] == month and member in each[1:]):
            for row in self.rows[key]:
                pays = row["debtor"] == member
                moved = -row["points"] if row["type"] == "refund" else row["points"]
                lines.append((row["time"], row["type"], str(moved),
                              "" if pays else yuan(row["value"]),
                              yuan(row["value"]) if pays else "", row["redemption"],
                              str(row["leaf"])))
                points += moved
                receivable += 0 if pays else row["value"]
                payable += row["value"] if pays else 0
        return lines, (str(points), yuan(receivable), yuan(payable))


def read_statement(path):
    """(lines, total) of a file that `tanji statement --csv` has written, in the same form."""
    with open(path, encoding="utf-8-sig", newline="") as file:
        rows = list(csv.DictReader(file))
    total = rows.pop()
    assert total["Time"] == "Total", total
    lines = [(row["Time"], row["Type"], row["Points"], row["Receivable"], row["Payable"],
              row["Redemption"].lstrip("'"), row["Leaf"]) for row in rows]
    return lines, (total["Points"], total["Receivable"], total["Payable"])
