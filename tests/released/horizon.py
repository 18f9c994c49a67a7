"""A release's ledger is voted up to the newest rules, and a history horizon sweeps it.

    tests/released/horizon.py PROGRAMS FOLDER SECONDS_AHEAD

FOLDER/city is stopped, and its clock is so far ahead of the real one. The votes must change no balance. Two copies live
through the same dates, one with a horizon. Their balances and totals must be equal while the points are still valid,
and again when no batch can be corrected.
"""

import functools
import http.server
import json
import pathlib
import shutil
import sys
import threading
import time

from programs import PATIENCE_S, Release, ask, ask_with_retries, signed_by, until

TOTALS = ("/v1/classes", "/v1/programmes", "/v1/obligations", "/v1/retirements", "/v1/clearing", "/v1/offers")


class ArchiveReader(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Copy(Release):
    def __init__(self, programs, work, name, ahead=0):
        shutil.copytree(work / "city", work / name / "city")
        super().__init__(programs, work / name)
        self.ahead = ahead
        self.clock.shift(ahead)
        self.environment.update(TANJI_TEST_TIME_PASSES="1", ASAN_OPTIONS="verify_asan_link_order=0")
        self.config, = self.folder.glob("city/*/node.toml")
        self.config.write_text(self.config.read_text().replace(f"{work}/city", f"{self.folder}/city"))
        self.data = next(self.folder.rglob("mark")).parent
        self.archive = self.folder / "archive"
        members = json.loads((self.folder / "city/genesis.json").read_text())["members"]
        self.governors = signed_by([f"city/keys/{each['member']}.key" for each in members])

    def open(self):
        reader = http.server.HTTPServer(("127.0.0.1", self.port + 3),
                                        functools.partial(ArchiveReader, directory=self.archive))
        threading.Thread(target=reader.serve_forever, daemon=True).start()
        settings = [f"{name}.listen=127.0.0.1:{self.port + n}" for n, name in enumerate(("api", "peers", "admin"))]
        settings += ["drain.delay_s=0", "rate.ip=[0,0]", "rate.member=[0,0]", "storage.min_free_mb=64",
                     f"storage.archive={self.archive}", f"storage.archive_url=http://127.0.0.1:{self.port + 3}"]
        self.start("start", "-c", self.config, *(f"--set={each}" for each in settings))
        self.go_to(0)

    def go_to(self, day):
        self.clock.shift(self.ahead + day * 86_400)
        self.tokens = {member: self.run("tanjid", "token", "add", "--member", member, "--data-dir", self.data).strip()
                       for member in ("wallet", "metro", "registry")}
        until(lambda: ask(self.url + "/v1/clearing", self.tokens["registry"])[0] == 200, "the node knows the tokens")
        self.run("tanji", "open", "--key", "city/keys/metro.key", "--until", "certified")

    def get(self, path):
        """As the first member that may read it."""
        for token in self.tokens.values():
            status, text = ask_with_retries(self.url + path, token)
            if status == 200:
                return json.loads(text)
        raise AssertionError(f"{path}: {text}")

    def sweep(self, archived_on, swept_on):
        """Lets the node archive its log on one day, and delete it on the other."""
        size = self.get("/v1/ledger")["size"]
        self.go_to(archived_on)
        files = (f"leaves/{(size - 1) // 256}/{size - 1}", f"tile/entries/{(size - 1) // 256:03}")
        until(lambda: any((self.archive / "public" / each).exists() for each in files), "the log is archived")
        self.go_to(swept_on)
        until(lambda: self.get("/v1/ledger")["history"]["leaf"] >= size, "the horizon passes the release's leaves")

    def accounts_of(self, batches):
        pages = [self.get(f"/v1/activities/{batch}/allocations?limit=500")["data"] for batch in batches]
        return sorted({each["account"] for page in pages for each in page if each.get("account")})

    def balances(self, accounts):
        found = {}
        for account in accounts:
            now, earned = (self.get(f"/v1/accounts/{account}{tail}") for tail in ("", "/earned"))
            lifetime = sum(int(each["grams"]) for each in (*earned["months"], earned.get("pruned", {"grams": 0})))
            found[account] = now["points"], now["credits"], lifetime
        return found

    def figures(self, accounts):
        return {**self.balances(accounts), **{path: {**self.get(path), "as_of": None} for path in TOTALS}}


def await_equal(swept, kept, accounts):
    """Timers, such as the expiry of points, may still be running on either."""
    deadline = time.monotonic() + PATIENCE_S
    while (ours := swept.figures(accounts)) != (theirs := kept.figures(accounts)):
        assert time.monotonic() < deadline, [(key, ours[key], theirs[key]) for key in ours if ours[key] != theirs[key]]
        time.sleep(0.2)


def play(swept, kept):
    accounts = kept.accounts_of(each["id"] for each in kept.rows("/v1/activities") if each["state"] == "issued")
    before = swept.balances(accounts)
    assert any(all(each) for each in before.values()), "nobody has points, credits and a lifetime total"
    for copy in (swept, kept):
        copy.vote_for_newest_rules(copy.governors)
    assert swept.balances(accounts) == before, "newer rules changed a balance"
    swept.run("tanji", "send", "history.set", "days=90", *swept.governors)

    for archived_on, swept_on in ((10, 110), (120, 800)):
        swept.sweep(archived_on, swept_on)
        for day in (archived_on, swept_on):
            kept.go_to(day)
        await_equal(swept, kept, accounts)
    for account in accounts:
        until(lambda: not swept.get(f"/v1/accounts/{account}/earned")["months"], "the allocations are deleted")
    await_equal(swept, kept, accounts)
    for copy in (swept, kept):
        copy.audit_and_fsck("city/genesis.json", copy.data)
    print(f"{len(accounts)} accounts are equal with and without a horizon")


def main():
    copies = []
    try:
        for name in ("swept", "kept"):
            copies.append(Copy(sys.argv[1], pathlib.Path(sys.argv[2]), name, int(sys.argv[3])))
            copies[-1].open()
        play(*copies)
    finally:
        for copy in copies:
            copy.kill()
    for copy in copies:
        shutil.rmtree(copy.folder)


if __name__ == "__main__":
    main()
