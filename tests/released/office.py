"""The back offices of consortium.py: staff, cases, campaigns, grants, coupons and deliveries.

record() finishes some work of each kind, and leaves some open. check() expects the same lists from today's programs,
repeats the finished work, which must pay nothing, and finishes the rest.
"""

import datetime
import hashlib
import hmac
import json
import re

from programs import ask_with_retries, until

PASSWORD = "a synthetic password"
STAFF = {"admin": "city", "manager": "city", "auditor": "city", "clerk": "city", "dispatcher": "metro"}
CODES = ["RELEASED-01", "RELEASED-02", "RELEASED-03"]
CASES = ["/v1/cases?state=open", "/v1/cases?state=closed"]
LISTS = {"manager": ["/v1/staff", *CASES, "/v1/campaigns", "/v1/coupons", "/v1/coupons/sent"],
         "dispatcher": ["/v1/staff", *CASES, "/v1/deliveries"]}
# Points
RIDE, GRANT, GOODWILL, LIST, SIGN_UP, COUPON = 560, 1000, 30, 70, 200, 11


def secret_of(login):
    return hashlib.sha1(login.encode()).digest()


def without_new_fields(new, old):
    if isinstance(old, dict) and isinstance(new, dict):
        return {key: without_new_fields(new[key], old[key]) for key in old if key in new}
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return list(map(without_new_fields, new, old))
    return new


class Office:
    def __init__(self, consortium):
        self.consortium = consortium
        self.file = consortium.folder / "office.json"
        self.sessions = {}
        self.wang = consortium.call("city", "/v1/users/wang")["account"]

    # --- staff ---

    def call(self, login, path, body=None):
        port = self.consortium.ports[STAFF[login]] + 11
        return self.consortium.request(port, self.sessions.get(login, ""), path, body, "office")

    def log_in(self, login, path="/v1/session", **fields):
        """With the code of RFC 6238."""
        mac = hmac.digest(secret_of(login), int(self.consortium.clock.now() // 30).to_bytes(8, "big"), "sha1")
        code = (int.from_bytes(mac[mac[-1] & 15:][:4], "big") & 0x7fffffff) % 1_000_000
        body = {"password": PASSWORD, "code": f"{code:06}", **(fields or {"login": login})}
        self.sessions[login] = self.call(login, path, body)["token"]

    def enrol(self, login, link, **fields):
        token = re.search(r"token=(\w+)", link)[1]
        self.log_in(login, "/v1/session/enrol", token=token, secret=secret_of(login).hex(), **fields)

    def approve(self, request):
        path = f"/v1/cases/{request['approval']}"
        digest = self.call("manager", path)["request"]["digest"]
        return self.call("manager", f"{path}/approve", {"digest": digest})["result"]

    def hire(self):
        roles = {"admin": "administrator", "manager": "manager", "auditor": "auditor", "dispatcher": "manager"}
        for login, role in roles.items():
            self.enrol(login, self.consortium.run("tanji-gateway", "staff", "invite", login, "--name", login,
                                                  "--role", role, "-c", f"{STAFF[login]}/gateway/gateway.toml"))
        clerk = {"login": "clerk", "name": "小陈", "roles": ["clerk", "data", "finance"]}
        link = self.approve(self.call("admin", "/v1/staff", clerk))["link"]
        invited, = (each for each in self.call("admin", "/v1/staff")["data"] if each["login"] == "clerk")
        self.enrol("clerk", link, invitation_code=invited["invitation_code"])

    # --- their work, all for the user wang ---

    def points(self):
        """After all that is due was sent and attested."""
        self.consortium.run_jobs()
        token = (self.consortium.folder / "city.token").read_text().strip()
        account = json.loads(ask_with_retries(f"{self.consortium.url}/v1/accounts/{self.wang}", token)[1])
        return sum(int(each["available"]) for each in account["points"])

    def expect_points(self, points):
        until(lambda: self.points() >= points, f"wang has {points} points")
        assert (found := self.points()) == points, f"wang has {found} points, not {points}"

    def grant(self, name, **fields):
        fields = fields or {"points": GRANT, "reason": "repair", "time": f"{self.consortium.ride_day()}T12:00:00+08:00"}
        grants = [{"id": name, "account": self.wang, **fields}]
        return self.consortium.call("city", "/v1/grants", {"grants": grants})["results"][0]

    def dispute(self, note):
        link = self.consortium.call("city", "/v1/users/wang")["links"][0]["id"]
        body = {"day": self.consortium.ride_day(), "note": note}
        self.consortium.call("city", f"/v1/users/wang/links/{link}/dispute", body, note)
        case, = self.call("clerk", "/v1/cases?source=citizen&state=open")["data"]
        self.call("clerk", f"/v1/cases/{case['case']}/notes", {"text": "已电话回访"})
        return case["case"]

    def apologise(self, case):
        self.call("clerk", f"/v1/cases/{case}/answer", {"text": "很抱歉。", "points": GOODWILL})

    def request_campaign(self, name, trigger, points, **fields):
        return self.call("clerk", "/v1/campaigns", {"name": name, "trigger": trigger, "points": points, **fields})

    def buy_coupon(self):
        """The code that the customer reads."""
        key = ("--key", "city/member/city.key")
        order = self.consortium.json("tanji", "redeem", "city.pass", "--account", self.wang, "--instruction",
                                     "plan.toml", "--until", "committed", *key)["result"]["id"]

        def is_served():
            self.consortium.call("city", "/v1/jobs", {"jobs": ["coupons"]})
            return self.consortium.call("city", f"/v1/redemptions/{order}")["state"] != "reserved"

        until(is_served, "the order is served")
        return self.consortium.json("tanji", "voucher", "show", order, "--token-file", "city.token", *key)["code"]

    def upload(self, hour, hold=False):
        """A file with a ride of wang, and one of an unlinked card."""
        text = self.consortium.file_of([("880012", hour), ("880013", hour + 1)]).encode()
        digest = hashlib.sha256(text).hexdigest()
        path = f"/v1/uploads/{hour:031}{hold:d}"
        self.call("dispatcher", f"{path}?offset=0", text)
        delivery, = self.call("dispatcher", path, {"name": f"at-{hour}.csv", "sha256": digest, "hold": hold})["data"]
        return delivery["delivery"]

    def decide(self, delivery, verb):
        path = f"/v1/deliveries/{delivery}/{verb}"
        digest = self.call("dispatcher", f"{path}?dry_run=true", {})["preview"]["digest"]
        self.call("dispatcher", path, {"digest": digest})

    # --- what they see ---

    def lists(self):
        found = {}
        for login, paths in LISTS.items():
            for path in paths:
                rows = found[f"{login} {path}"] = self.call(login, path)["data"]
                details = [f"/v1/cases/{row['case']}" for row in rows if "case" in row]
                details += [f"/v1/deliveries/{row['delivery']}/rows" for row in rows if "delivery" in row]
                found |= {f"{login} {each}": self.call(login, each) for each in details}
        for name in ("paid", "revoking"):
            found[f"grant {name}"] = self.consortium.call("city", f"/v1/grants?id={name}&account={self.wang}")
        return found

    def audit_trail(self):
        """The oldest first."""
        pages = [self.call("auditor", "/v1/audit")]
        while pages[-1]["next"]:
            pages.append(self.call("auditor", f"/v1/audit?after={pages[-1]['next']}"))
        return sorted((row for page in pages for row in page["data"]), key=lambda row: row["id"])

    def record(self):
        self.hire()
        assert [self.grant("paid"), self.grant("revoking")] == ["accepted", "accepted"]
        self.apologise(self.dispute("Not my ride"))
        self.approve(self.request_campaign("志愿者", "list", LIST, entries=[self.wang]))
        self.expect_points(2 * GRANT + GOODWILL + LIST)
        self.grant("revoking", revoked=True)  # a registrar's gateway leaves that to a person, and raises an alarm

        today = datetime.date.fromisoformat(self.consortium.ride_day()) + datetime.timedelta(days=2)
        self.approve(self.request_campaign("新人礼", "sign-up", SIGN_UP, budget=10 * SIGN_UP, first_day=str(today),
                                           last_day=str(today + datetime.timedelta(days=7))))
        self.decide(self.upload(14, hold=True), "withdraw")
        self.call("clerk", "/v1/offers", {"offer": "pass", "title": {"zh": "周卡", "en": "Pass"}, "price": COUPON,
                                          "stock": 0, "pickup": False, "quantity_max": 1})
        self.call("clerk", "/v1/offers/city.pass/codes", {"codes": CODES})
        self.consortium.run_jobs()
        assert self.buy_coupon() == CODES[0]

        left_open = {"case": self.dispute("Nor this one"), "delivery": self.upload(16, hold=True),
                     "request": self.request_campaign("植树", "list", LIST, entries=[self.wang])}
        self.file.write_text(json.dumps({**left_open, "points": self.points(), "sessions": self.sessions,
                                         "lists": self.lists(), "audit": self.audit_trail()}))

    def check(self):
        recorded = json.loads(self.file.read_text())
        self.sessions = recorded["sessions"]
        self.consortium.run_jobs()  # they also run in the background, and must not change the lists
        found = {**self.lists(), "audit": self.audit_trail()[:len(recorded["audit"])]}
        for name, old in {**recorded["lists"], "audit": recorded["audit"]}.items():
            assert without_new_fields(found.get(name), old) == old, f"{name}\nwas {old}\nis  {found.get(name)}"
        self.sessions = {}
        for login in STAFF:
            self.log_in(login)

        assert [self.grant("paid"), self.grant("revoking")] == ["known", "revoked"]
        assert self.call("clerk", "/v1/offers/city.pass/codes", {"codes": CODES})["known"] == len(CODES)
        self.upload(14)  # it stays withdrawn
        self.expect_points(recorded["points"])

        assert [self.buy_coupon(), self.buy_coupon()] == CODES[1:]
        assert self.grant("new") == "accepted"
        self.apologise(recorded["case"])
        self.approve(recorded["request"])
        self.decide(recorded["delivery"], "accept")
        self.expect_points(recorded["points"] - 2 * COUPON + GRANT + GOODWILL + LIST + RIDE + SIGN_UP)
        print(f"the offices give {len(found)} equal answers, and their open work is finished")
