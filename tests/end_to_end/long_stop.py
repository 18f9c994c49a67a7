"""The story of long_stop.sh, in the city of report.py."""

import email.utils
import json
import os
import pathlib
import sys
import tempfile
import urllib.request

from report import DAY_S, GOVERNORS, History, day_of
from rules_4 import YEAR, ask
from story import until


class LongStop(History):
    def sql(self, query):
        """This story has no SQL replica."""

    def restart(self, days, *settings):
        self.stop()
        self.wait(days * DAY_S)
        self.start("start", "-c", "city/wallet/node.toml",
                   *(word for each in ("drain.delay_s=0", "rate.ip=[0,0]", *settings) for word in ("--set", each)))

    def days_behind(self):
        with urllib.request.urlopen(self.url + "/livez") as reply:
            date = email.utils.parsedate_to_datetime(reply.headers["Date"])
        return round((self.clock.now() - date.timestamp()) / DAY_S)

    def clock_alarm(self):
        status = json.loads(ask(f"http://127.0.0.1:{self.port + 2}/admin/status")[1])
        return " ".join(each["detail"] for each in status["alarms"] if each["code"] == "clock")

    def confirm(self, date, refused=""):
        self.run("tanjid", "clock", "confirm", date, "--data-dir", "city/wallet/data", refused=refused)

    def debts(self):
        report = self.report(YEAR, "clerk")
        return [(each["month"], each["state"]) for each in report["debts"]], report["debts_omitted"]

    def use_vouchers(self):
        """Those of the last sales. The horizon keeps a sale whose voucher is unused."""
        sales = map(json.loads, (self.folder / "commands.ndjson").read_text().splitlines())
        uses = (json.dumps({"type": "voucher.use", "body": {"voucher": each["body"]["voucher"]}}) for each in sales)
        self.tanji("submit", self.save("uses.ndjson", *uses), by="shop")

    def sell_in_two_months(self):
        """Both debts exceed a step, but January's has one customer. Nobody reads the report."""
        for month, choose in ((12, lambda accounts: accounts[:27]), (1, lambda accounts: accounts[:1] * 27)):
            self.go_to(YEAR + (month == 1), month, 23)
            self.large_file()
            self.give_verdicts()
            self.sell(choose([record[2] for record in self.live_records(list(self.batches)[-1])]), 1)
            self.use_vouchers()
        self.tanji("rules", "history", "--keep-days", 90, by=GOVERNORS)

    def wrong_clock(self):
        before = self.get("/v1/ledger")
        for days in (730, 0):
            self.restart(days)
            assert self.days_behind() == 730 and "tanjid clock confirm" in self.clock_alarm()
        self.confirm(day_of(self.clock.now() - 730 * DAY_S), refused="repair time synchronisation")
        self.confirm("tomorrow", refused="DATE must be")
        after = self.get("/v1/ledger")
        assert (after["size"], after["history"]) == (before["size"], before["history"]), after
        self.wait(-727 * DAY_S)
        until(lambda: self.days_behind() == 0 and not self.clock_alarm(), "the node follows the corrected clock")

    def idle_ledger(self):
        """The stored time counts, although the last block is older than 45 days."""
        for _ in range(2):
            self.restart(40, "consensus.hold_time=true")
            assert self.days_behind() == 0 and not self.clock_alarm()
        assert self.clock.now() - self.get("/v1/ledger")["time"] / 1_000 > 80 * DAY_S

    def right_clock(self):
        sales = [each["value"]["effects"].get("redemption") for each in self.rows("/v1/leaves")]
        sale = "/v1/redemptions/" + [each for each in sales if each][-1]["id"]
        self.get(sale, "wallet")
        self.restart(46)
        assert self.days_behind() == 46
        self.confirm(day_of(self.clock.now()))
        until(lambda: self.days_behind() == 0 and not self.clock_alarm(), "the node follows the confirmed clock")

        def is_pruned():
            self.wait(DAY_S)  # a used voucher delays it by a day
            return ask(self.url + sale, self.tokens["wallet"])[0] == 404

        until(is_pruned, "the newest sale is pruned")

    def debts_stay(self):
        listed = [(f"{YEAR}-12", "open")], 1
        assert self.debts() == listed, self.debts()
        self.run("tanjid", "backup", "--data-dir", "city/wallet/data", "--to", "backup")
        self.restart(0)
        assert self.debts() == listed
        remembered = self.folder / "city/wallet/data/report/debts.json"
        assert (self.folder / "backup/report/debts.json").read_text() == remembered.read_text()
        remembered.unlink()
        self.restart(0)
        assert self.debts() == ([], 2), "the state alone cannot tell"

    def without_the_setting(self):
        assert "clock.unguarded" not in (self.folder / "node.log").read_text()
        self.restart(50, "clock.confirm_after_days=0")
        assert self.days_behind() == 0 and "clock.unguarded" in (self.folder / "node.log").read_text()


def main():
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder:
        story = LongStop(sys.argv[1], pathlib.Path(folder), "", seed=1, attempt=0)
        try:
            story.found()
            story.tanji("key", "draw", by="certco")
            for step in (story.sell_in_two_months, story.wrong_clock, story.idle_ledger, story.right_clock,
                         story.debts_stay, story.without_the_setting):
                step()
                print(f"{step.__name__}: ok", flush=True)
        finally:
            if story.node:
                story.node.kill()
                story.node.wait()


if __name__ == "__main__":
    main()
