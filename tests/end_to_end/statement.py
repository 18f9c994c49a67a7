"""The story of statement.sh.

The same year is played twice: with the template's retention, and with a plan that deletes history. It has a
correction, revocations, erasures, a loss under a `net` methodology, a sale and a refund. The story keeps its own
books, and every statement must equal them.
"""

import collections
import contextlib
import hashlib
import http.server
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import urllib.error
import urllib.request

from rules_4 import DIGEST, ROOT, UG_PER_KWH, YEAR, City, grams_of
from story import until

MEMBERS = ("city", "metro", "grid", "certco", "cafe")
GOVERNORS = "city metro grid certco"
METRO = f"sz-ph:metro-shenzhen@2:440300:{YEAR}"
OFFICE = f"sz-ph:office-electricity@1:440300:{YEAR}"
FILE = f"statement-{YEAR}.html"
MICRO_PER_POINT = 100
PLAN = """name_en = "Trial"
name_zh = "试点"
origin = "log.example/trial"
city = "深圳市"
scheme = "sz-ph"
factors = ["factors", "factors-2", "factors-3", "factors-4"]
methodologies = ["metro-shenzhen", "metro-shenzhen-2", "office-electricity"]
yuan_per_tonne = 100
accept_risks = ["few-voters", "no-anchor", "no-caps", "demo-methodology"]
{retention}
[members]
certco = {{ name_en = "Certco <i>", name_zh = "核查中心", roles = ["verifier"], port = {ports[0]} }}
cafe = {{ name_en = "Cafe", name_zh = "咖啡馆", roles = ["merchant"] }}
[members.city]
name_en = "City"
name_zh = "市平台"
roles = ["registrar", "programme", "operator"]
node = "127.0.0.1:{peer}"
port = {port}
grant_yuan_day = 1
grant_yuan_month = 1
[members.metro]
name_en = "Metro"
name_zh = "地铁"
roles = ["provider"]
carrier = "Metro"
methodology = "metro-shenzhen"
port = {ports[1]}
[members.grid]
name_en = "Grid"
name_zh = "电网"
roles = ["provider"]
carrier = "Grid"
methodology = "metro-shenzhen"
port = {ports[2]}
"""


def fetch(url, headers):
    try:
        with urllib.request.urlopen(urllib.request.Request(url, headers=headers)) as reply:
            return reply.status, reply.read()
    except urllib.error.HTTPError as error:
        return error.code, error.read()


class Year(City):
    def __init__(self, programs, folder):
        super().__init__(programs, folder)
        self.environment["TANJI_DRAIN_DELAY_S"] = "0"
        self.issued, self.reversed = collections.Counter(), collections.Counter()  # by class and month

    def observe(self):
        pass

    def key_file(self, name):
        return f"{name}/member/{name}.key"

    def start_node(self):
        self.start("start", "-c", "city/node.toml", "--set=rate.ip=[0,0]", "--set=rate.member=[0,0]")

    def found_with(self, retention):
        """Returns what `invite` and `approve` said."""
        self.go_to(YEAR, 1, 10)
        ports = [self.port + step for step in (4, 8, 20)]
        self.save("plan.toml", PLAN.format(retention=retention, port=self.port, peer=self.port + 1, ports=ports))
        said = self.tanji("found", "invite")
        for member in MEMBERS:
            self.tanji("found", "join", f"{member}.invitation.json", "--member", member, "--dir", member)
        self.tanji("found", "assemble", *self.folder.glob("*.reply.json"))
        for member in MEMBERS:
            said += self.tanji("found", "approve", "founding.json", "--dir", member)
        self.start_node()
        self.tanji("found", "launch", *self.folder.glob("*.approval.json"))
        self.tanji("trust", "add", next(self.folder.glob("city/**/genesis.json")))
        self.tanji("role", "grant", "grid", "provider:office-electricity:operator", by=GOVERNORS)
        for provider in ("metro", "grid"):  # they import without a gateway
            self.tanji("key", "revoke", f"{provider}/gateway/gateway.key", "--reason", "rotated", "--yes", by=provider)
        self.save("salt.hex", self.dice.randbytes(32).hex())
        self.visit(YEAR, 1, 11)
        return said

    def visit(self, *day):
        self.go_to(*day)
        for member in MEMBERS:
            self.tokens[member] = self.run("tanjid", "token", "add", "--member", member, "--days", 365,
                                           "--data-dir", "city/data").strip()
            self.save(f"{member}.token", self.tokens[member])

    def submit_file(self, name, *words, by):
        key = next(self.folder.glob(f"{by}/**/*{YEAR}.hex"))
        programme = () if "--corrects" in words else ("--programme", "city-points")
        self.tanji("import", name, *words, *programme, "--region", "440300", "--account-salt", "salt.hex",
                   "--event-key", key, "--open-accounts", "--operator-key", self.key_file("city"), by=by)
        return max(self.rows("/v1/activities"), key=lambda each: each["leaves"][0])["id"]

    def submit_rides(self, name, rides, *words):
        self.save(name, "operator,rider,ride,start,end,km", *(ride.row() for ride in rides))
        return self.submit_file(name, "--methodology", "metro-shenzhen@2", *words, by="metro")

    def issue_rides(self, month, count, method, *words):
        self.go_to(YEAR, month, 20)
        rides = self.rides(f"{YEAR}-{month:02}-18", count)
        batch = self.submit_rides(f"{month}.csv", rides)
        self.attest(batch, "--accept", "--method", method, *words)
        self.issued[METRO, month] += grams_of(rides)
        records = [self.get(f"/v1/records/{batch}/{n}", "metro")["record"] for n in range(count)]
        by_account = {self.account(ride.card): ride for ride in rides}
        return batch, [by_account[record["account"]] for record in records]

    def issue_readings(self, month, saved_kwh):
        self.go_to(YEAR, month, 25)
        name = self.save(f"meters-{month}.csv",
                         "单位名称,电表号,上次抄表时间,本次抄表时间,上年同月用电量(千瓦时),本月用电量(千瓦时),区域电网",
                         *(f"office{n},M{n},{YEAR}-{month:02}-01 00:00:00,{YEAR}-{month:02}-24 00:00:00,9000,"
                           f"{9000 - saved},南方" for n, saved in enumerate(saved_kwh)))
        self.attest(self.submit_file(name, "--map", "office-meters", "--operator", "Grid", by="grid"))

    def revoke(self, batch, rides, index):
        self.tanji("revoke", batch, "--records", index, "--reason", "false_data", "--until", "certified", by="certco")
        self.reversed[METRO, int(rides[index].day[5:7])] += rides[index].grams()

    def erase(self, batch, rides, index):
        self.tanji("account", "erase", self.account(rides[index].card), "--instruction", DIGEST, by="city")
        until(lambda: index in self.get(f"/v1/activities/{batch}", "metro")["erased"], "the erasure")

    def audit(self, member, *words, url="", status=0):
        (self.folder / FILE).unlink(missing_ok=True)
        said = self.tanji("audit", url or self.url, "--token-file", f"{member}.token", *words, status=status)
        assert (self.folder / FILE).exists() == (status == 0 and "--statement" in words), said
        return said

    def statement(self, member, *words, url=""):
        said = self.audit(member, "--statement", YEAR, "--json", "-q", *words, url=url)
        return json.loads(said)["statement"]

    def as_auditor(self, path, member):
        headers = {"Authorization": "Bearer " + self.tokens[member]} if member else {}
        status, body = fetch(self.url + path, {"Tanji-Purpose": "audit", **headers})
        return status, json.loads(body)

    def warnings(self):
        said = self.tanji("doctor", "--json", "--timeout", 1, status=3)
        return {each["code"]: each for each in json.loads(said.splitlines()[0])["findings"]}

    @contextlib.contextmanager
    def proxy(self, before=lambda path: None, change=lambda body: body):
        """The URL of a proxy for the node."""
        node = self.url

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                before(self.path)
                status, body = fetch(node + self.path, dict(self.headers))
                body = change(body) if self.path.startswith("/v1/activities") else body
                self.send_response_only(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
            threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
            yield f"http://127.0.0.1:{server.server_port}"
            server.shutdown()


def play_year(city):
    city.january = batch, rides = city.issue_rides(1, 24, "program")
    city.reversed[METRO, 1] += rides[0].grams()
    rides[0].metres += 4_000
    city.issued[METRO, 1] += rides[0].grams()
    city.attest(city.submit_rides("corrected.csv", rides, "--corrects", "1.csv"))
    city.erase(batch, rides, 1)
    city.revoke(batch, rides, 1)

    holder = ("--account", city.account(rides[2].card), "--instruction", DIGEST)
    city.tanji("offer", "publish", "cafe.tea", "--title", "Tea", "--price", 600, "--no-pickup", by="cafe")
    sale = city.json("tanji", "redeem", "cafe.tea", *holder, "--key", city.key_file("city"))["result"]["id"]
    city.tanji("confirm", sale, by="cafe")
    city.tanji("refund", sale, "--points", 100, "--stock", "write_off", "--reason", "cold", by="cafe")
    city.tanji("retire", *holder, "--class", METRO, "--amount", "300g", "--purpose", "voluntary", "--person", "Rider",
               by="city")

    city.issue_readings(2, [3000, -100])
    city.issued[OFFICE, 2] = 3000 * UG_PER_KWH // 10**6
    city.go_to(YEAR, 3, 15)
    city.tanji("clearing", "close", f"{YEAR}-01", "--with", "metro", by="cafe")
    closing = city.get("/v1/clearing/months", "city")["data"][0]["closing"]
    city.tanji("clearing", "paid", closing, "--value", "0.03", "--reference", "bank", by="cafe")

    city.june = city.issue_rides(6, 22, "sample", "--draw-key", next(city.folder.glob("certco/**/*sampling*")))
    city.attest(city.submit_rides("false.csv", city.rides(f"{YEAR}-06-19", 2)), "--reject", "--method", "all")
    city.issue_readings(11, [0, 250])
    city.issued[OFFICE, 11] = (250 - 100) * UG_PER_KWH // 10**6
    words = city.save("verdict.txt", f"Last sample by people: {YEAR}-01, 24 records checked, 0 wrong.")
    city.december = city.issue_rides(12, 6, "program", "--statement", words)
    city.erase(*city.december, 0)


def expect_books(city, statement, **gaps):
    months = {(each["class"], int(row["month"][5:])): row for each in statement["classes"] for row in each["months"]}
    assert {key: (int(row["issued"]), int(row["reversed"])) for key, row in months.items()} == {
        key: (grams, city.reversed[key]) for key, grams in city.issued.items()}, (months, city.issued, city.reversed)
    net = city.issued.total() - city.reversed.total()
    assert int(statement["grams"]["net"]) == net
    money, = statement["money"]
    assert [int(money[name]) for name in ("awarded_value", "spent", "refunded", "spent_value")] == [
        net * MICRO_PER_POINT, 600, 100, 500 * MICRO_PER_POINT], (net, money)
    assert statement["retired"] == [{"class": METRO, "month": f"{YEAR}-01", "grams": "300"}]
    coverage = statement["coverage"]
    assert (coverage["records"], coverage["not_issued"]) == (59, 2), coverage
    for row in (coverage, *coverage["months"]):
        skipped = sum(gap["records"] for gap in row["gaps"])
        assert row["in_full"] + row["in_part"] + skipped + row["not_issued"] == row["records"], row
    assert {gap["cause"]: gap["records"] for gap in coverage["gaps"]} == gaps, coverage
    assert {row["method"]: row["records"] for row in statement["verdicts"]} == {"program": 30, "sample": 22, "all": 5}
    print(f"{statement['made'][:10]}: {net} g and {money['awarded_value']} µCNY equal the books; gaps {gaps}")


def expect_false_total_fails(city, batch, more, words):
    grams = int(city.as_auditor(f"/v1/activities/{batch}", "certco")[1]["grams"])
    with city.proxy(change=lambda body: body.replace(b'"%d"' % grams, b'"%d"' % (grams + more))) as url:
        said = city.audit("certco", "--statement", YEAR, url=url, status=4)
    assert words in said, said


def once_before(prefix, action):
    actions = [action]
    return lambda path: path.startswith(prefix) and actions and actions.pop()()


def sign(city, statement):
    page = (city.folder / FILE).read_text()
    assert hashlib.sha256(page.encode()).hexdigest() == statement["sha256"]
    assert not any(account in page for account in city.accounts.values())
    assert "Certco &lt;i&gt;" in page and "24 records checked" in page and "no sample on the ledger" in page
    assert page.count(f"<b>{int(statement['grams']['net']):,} ") == 2, "once in each language"
    assert "may be signed" in city.tanji("audit", city.url, "--token-file", "certco.token", "--statement", YEAR,
                                         status=2)
    city.tanji("declaration", "file", "verification", FILE, "--subject", YEAR, "--note", "No misstatement",
               "--owner", "city", "--signer", "certco:verifier", "--envelope", "to-sign.json", by="city")
    city.tanji("cosign", "to-sign.json", by="certco")
    city.tanji("submit", "to-sign.json", "--until", "certified")
    leaf = city.log()[-1]
    assert statement["sha256"] in leaf["payload"] and not json.loads(leaf["payload"])["body"]["figures"]
    umask = os.umask(0o022)
    city.tanji("dossier", leaf["id"], "--add", FILE, "--to", "signed")
    os.umask(umask)
    assert (city.folder / "signed/files" / FILE).stat().st_mode & 0o777 == 0o600
    assert (city.folder / "signed/README.html").read_text().count("“No misstatement”") == 2
    city.stop()
    city.tanji("verify", "signed")
    (city.folder / "signed/files" / FILE).write_text(page.replace("600", "601"))
    city.tanji("verify", "signed", status=4)
    city.start_node()


def check_dossier(city):
    batch, rides = city.june
    city.tanji("dossier", batch, "--token-file", "certco.token", "--to", "june")
    page = (city.folder / "june/README.html").read_text()
    assert f"{grams_of(rides):,} g issued" in page and "people checked a random sample" in page
    city.tanji("dossier", city.december[0], "--to", "public")
    page = (city.folder / "public/README.html").read_text()
    assert "Not public for this batch" in page and "revoked 1 of these records" in page


def with_template(city):
    template = (ROOT / "tools/cmd/tanji/founding/templates/plan.toml").read_text()
    said = city.found_with("\n".join(re.findall(r"^\w*(?:correction|history)_days.*", template, re.MULTILINE)))
    assert "account number and grams until 550 days" in said and "records close after" not in said, said
    assert [each["correction_days"] for each in city.rows("/v1/schemes")] == [550, 90]
    play_year(city)
    assert city.statement("certco")["provisional"]

    city.visit(YEAR + 1, 4, 15)
    assert "short_corrections" not in city.warnings()
    assert city.get(f"/v1/report?period={YEAR}")["attested"] == {"by_people": 4, "by_program": 2}
    assert [city.get(f"/v1/report?period={YEAR}-{month}")["unpublished"] for month in ("06", "12")] == [[], [METRO]]
    city.revoke(*city.january, 3)
    # The statement includes a revocation before it reads the totals, and omits a later one.
    with city.proxy(once_before("/v1/activities?", lambda: city.revoke(*city.december, 1))) as url:
        before = city.statement("certco", url=url)
    expect_books(city, before, erased=2)
    with city.proxy(once_before(f"/v1/activities/{city.june[0]}/", lambda: city.revoke(*city.december, 2))) as url:
        assert city.statement("certco", url=url)["classes"] == before["classes"]
    allocations = f"/v1/activities/{city.december[0]}/allocations"
    with city.proxy(once_before(allocations, lambda: city.erase(*city.december, 3))) as url:
        assert "audit: ok" in city.audit("certco", "--jobs", 1, url=url)
    expect_false_total_fails(city, city.june[0], 1, "contradicts its records")
    assert "only city, who owns city-points" in city.audit("certco", "--debts", "city-points", status=1)
    assert "expected a year" in city.audit("certco", "--statement", "last", status=2)
    assert "no activities of" in city.audit("certco", "--statement", YEAR - 1, status=3)
    assert [each["methodology"] for each in city.statement("metro")["unstated"]] == ["office-electricity@1"]
    assert "(incomplete)</h1>" in (city.folder / FILE).read_text()
    assert "the log has only" in city.audit("certco", "--statement", YEAR, "--from", 10**6, status=2)

    limited = subprocess.run(["prlimit", f"--fsize={110 * city.get('/v1/ledger')['size'] + 800}",
                              city.programs / "tanji", "audit", city.url, "--token-file", "certco.token"],
                             cwd=city.folder, env=city.environment, text=True, capture_output=True, check=True)
    first = re.search(r"MB of scratch space.* --from (\d+)", limited.stderr)[1]
    expect_books(city, city.statement("certco", "--from", first), erased=2, skipped=49)

    statement = city.statement("certco", "--debts", "city-points", "--key", city.key_file("city"))
    expect_books(city, statement, erased=3)
    assert not statement["provisional"]
    assert [row["basis"] for row in statement["classes"][0]["months"]] == ["node", "recomputed", "node"]
    assert statement["debts"]["months"] == [
        {"month": f"{YEAR}-01", "currency": "CNY", "owed": "50000", "closed": "50000", "paid": "30000"}]
    if "STATEMENTS" in os.environ:
        shutil.copy(city.folder / FILE, os.environ["STATEMENTS"])
    sign(city, statement)
    check_dossier(city)

    allocations = f"/v1/activities/{city.january[0]}/allocations"
    with city.proxy(once_before(allocations, lambda: city.go_to(YEAR + 1, 8, 1))) as url:
        assert "closed, erased or pruned during" in city.audit("certco", "--jobs", 1, url=url, status=5)

    city.visit(YEAR + 2, 4, 15)
    expect_books(city, city.statement("city"), closed=49, erased=2)
    city.erase(*city.december, 4)

    def is_pruned():
        city.clock.shift(city.clock.ahead + 3_600)
        return city.as_auditor(f"/v1/records/{city.june[0]}/0", "metro")[0] == 410
    until(is_pruned, "the erasure prunes closed batches")
    said = city.audit("metro")
    assert f"? {YEAR}-01-18 to {YEAR}-06-19: 49 records were not recomputed, because they can no longer" in said, said
    assert re.search("^audit: ok .*; 56 of 59 records not recomputed$", said, re.MULTILINE), said
    expect_books(city, city.statement("certco"), closed=49, erased=3)


def with_short_retention(city):
    said = city.found_with("correction_days = 90\nhistory_days = 400")
    assert "records close after 90 days" in said and "delete history after 400" in said, said
    play_year(city)

    city.visit(YEAR + 1, 1, 1)
    city.tanji("rules", "history", "--keep-days", 36_500, by=GOVERNORS)
    city.tanji(*city.warnings()["short_corrections"]["commands"][0].split(" --key")[0].split()[1:], by=GOVERNORS)
    assert "short_corrections" not in city.warnings()

    city.visit(YEAR + 1, 4, 15)
    statement = city.statement("certco")
    expect_books(city, statement, closed=57)
    assert [row["basis"] for row in statement["classes"][0]["months"]] == ["node", "published", "node"]
    expect_false_total_fails(city, city.june[0], 1, f"totals of {METRO} {YEAR}-06 are")
    expect_false_total_fails(city, city.december[0], 2 * 10**6, f"totals of {METRO} are")

    batch = f"/v1/activities/{city.december[0]}"
    assert city.as_auditor(batch, "certco")[1]["exact"] and not city.get(batch, "certco")["exact"]
    for part in ("records", "allocations"):
        status, problem = city.as_auditor(f"{batch}/{part}", "certco")
        assert (status, problem["reason"]) == (403, "task_ended")
    access_log = next(city.folder.glob("city/**/access.log"))
    until(lambda: any(all(f'"{word}"' in line for word in ("listActivities", "certco", "batches", "audit"))
                      for line in access_log.read_text().splitlines()), "the access log has the read")
    city.audit("certco", "--save", "older")
    city.tanji("member", "suspend", "certco", "--reason", "test", by=GOVERNORS)
    for member in ("", "cafe", "grid", "certco"):
        assert city.as_auditor(batch, member)[1] == city.get(batch), member
    for member in ("cafe", "certco"):
        assert "gets no exact totals" in city.audit(member, "--statement", YEAR, status=1)
    city.audit("city")
    assert "your last audit saw" in city.audit("city", "--statement", YEAR, url="older", status=5)


def main():
    os.umask(0o077)
    for story in (with_template, with_short_retention):
        with tempfile.TemporaryDirectory() as folder:
            city = Year(sys.argv[1], pathlib.Path(folder))
            try:
                story(city)
            finally:
                if city.node:
                    city.node.kill()
                    city.node.wait()
    print("ok")


if __name__ == "__main__":
    main()
