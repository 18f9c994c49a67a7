"""The losses in consortium.py: a household's meter, whose gateway is in an open recovery, a closed account, and a
backup of each gateway.

record() leaves them so. check() expects today's programs to keep the account closed, to finish the recovery and pay
nothing twice, and to take a baseline from the stored readings. check_backups() then restores every gateway.
"""

import json
import shutil

from programs import ask_with_retries, until

METER = "4400112233"
# Kilowatt-hours a day. After a usual week, each day earns against the mean of the seven before.
READINGS = [14] * 7 + [7, 7, 7]
GRAMS_AFTER = {8: 3714, 9: 6897, 10: 9550}
FIRST_DAY = 12  # days before the recording


class Restores:
    def __init__(self, consortium):
        self.consortium = consortium
        self.file = consortium.folder / "restores.json"

    def gateway(self, member, *words):
        return self.consortium.run("tanji-gateway", *words, "-c", f"{member}/gateway/gateway.toml")

    def is_recovering(self, member):
        return "No recovery is open" not in self.gateway(member, "recover")

    def finish(self, member):
        until(lambda: self.is_recovering(member), f"{member} is in a recovery")
        self.consortium.run_jobs()
        self.gateway(member, "recover", "--finish", "--yes")
        assert not self.is_recovering(member), f"the recovery of {member} stays open"

    def restore(self, member, backup):
        """REQUIRES: the gateway is stopped."""
        if self.consortium.has_postgresql():
            self.consortium.replace_database(member, self.consortium.folder / backup)
            return
        for file in (self.consortium.folder / member).rglob("gateway.sqlite*"):
            file.unlink()
        shutil.copy(self.consortium.folder / backup, self.consortium.folder / member / "gateway/gateway.sqlite")

    # --- the meter ---

    def deliver(self, days):
        rows = "".join(f"{METER},{self.consortium.day(FIRST_DAY - day)},{READINGS[day]}\n" for day in days)
        self.consortium.deliver("grid", f"days-{days[0]}.csv", "consNo,day,dayElePq\n" + rows)

    def expect_paid(self, days):
        self.consortium.expect_grams("sun", GRAMS_AFTER[days])

    # --- the closed account ---

    def close_account(self):
        self.consortium.sign_up("zhao", "880014")
        account = self.consortium.call("city", "/v1/users/zhao")["account"]
        self.consortium.run("tanji", "account", "close", account, "--forfeit", "--instruction", "plan.toml",
                            "--key", "city/member/city.key")
        until(lambda: self.consortium.run_jobs() or self.status_of("zhao") == 404, "the closed account is deleted")
        return account

    def status_of(self, user):
        url = f"http://127.0.0.1:{self.consortium.ports['city'] + 10}/v1/users/{user}"
        return ask_with_retries(url, self.consortium.api_key("city"))[0]

    # --- recording and checking ---

    def record_before_the_loss(self):
        self.file.write_text(json.dumps({"closed": self.close_account()}))
        self.consortium.sign_up("sun", METER, "grid", "meter", FIRST_DAY)
        self.deliver(range(8))
        self.expect_paid(8)
        self.gateway("grid", "backup", "early.backup")
        self.deliver([8])
        self.expect_paid(9)

    def lose_a_day(self):
        self.restore("grid", "early.backup")
        (self.consortium.folder / "early.backup").unlink()

    def record_after_the_loss(self):
        until(lambda: self.is_recovering("grid"), "the gateway notices its loss")
        self.deliver([8])
        self.expect_paid(9)
        for member in self.consortium.ports:
            self.gateway(member, "backup", f"{member}.backup")

    def check(self):
        assert self.status_of("zhao") == 404, "the closed account is back"
        self.consortium.sign_up("zhao", "880015", key="again")
        account = self.consortium.call("city", "/v1/users/zhao")["account"]
        assert account != json.loads(self.file.read_text())["closed"], "the login has its closed account"

        assert self.is_recovering("grid"), "the open recovery is lost"
        self.finish("grid")
        self.expect_paid(9)
        self.deliver([9])
        self.expect_paid(10)
        print("the account stays closed, the recovery is finished, and the meter keeps its baseline")

    def check_backups(self):
        """REQUIRES: all programs are stopped, and `li` was paid for rides at 10 and 11."""
        for member in self.consortium.ports:
            self.restore(member, f"{member}.backup")
        with self.consortium.running():
            for member in self.consortium.ports:  # the backups start in another folder than that of their recording
                self.gateway(member, "recover", "--begin", "--yes")
            for member in self.consortium.ports:
                self.finish(member)
            self.consortium.ride([10, 11, 12])
            self.deliver([9])
            self.expect_paid(10)
        print("each gateway continues from its backup")
