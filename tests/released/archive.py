"""A release's ledger whose history is only in the archive.

    tests/released/archive.py PROGRAMS FOLDER_OF_A_RELEASE

make.py records the node, its archive and its answers. With today's programs, the node must give the same answers
from those files, ask to delete those that name people, and still prove a record afterwards. The audit must pass under
the newest rules.
"""

import json
import pathlib
import shutil
import sys
import time

from answers import batch_routes, body, missing, saved
from horizon import Copy
from programs import ask, ask_with_retries, pack, scratch_folder, unpack, until


def record(programs, work, target):
    """`work` has the stopped city."""
    copy = Copy(programs, work, "archived")
    copy.open()
    copy.run("tanji", "send", "history.set", "days=90", *copy.governors)
    size = copy.get("/v1/ledger")["size"]
    batch = copy.rows("/v1/activities")[0]["id"]
    copy.sweep(archived_on=10, swept_on=800)
    until(lambda: not any(copy.get(f"/v1/accounts/{each}/earned")["months"] for each in copy.accounts_of([batch])),
          "the allocations are deleted")
    paths = [(f"/v1/leaves/{leaf}{tail}", "") for leaf in range(0, size, 7) for tail in ("", "/receipt")]
    answers = saved(copy.url, paths + batch_routes(batch), copy.tokens)
    copy.stop()
    (copy.folder / "answers.json").write_text(json.dumps(answers))
    pack(copy.folder, target / "archive.tar.xz", copy.clock.now())


def delete_whole_batches(copy, answers):
    def has_alarm():
        copy.ahead += 61  # the node looks once a minute
        copy.clock.shift(copy.ahead)
        return "purge archive:private/batches/" in ask(f"http://127.0.0.1:{copy.port + 2}/admin/status")[1]
    until(has_alarm, "the node asks to delete the whole batches")
    shutil.rmtree(copy.archive / "private/batches")
    until(lambda: not has_alarm(), "the alarm ends")
    proof, = (each for each in answers if each["path"].endswith("/0/proof"))
    status, text = ask_with_retries(copy.url + proof["path"])
    assert status == 200 and body(text)["parts"] == proof["body"]["parts"], text
    assert ask_with_retries(copy.url + proof["path"].removesuffix("/proof"), copy.tokens["metro"])[0] == 410


def check(programs, release):
    with scratch_folder() as scratch:
        folder, recorded = unpack(release / "archive.tar.xz", scratch)
        copy = Copy(programs, folder, "today", recorded + 60 - time.time())
        copy.archive = folder / "archive"
        try:
            copy.open()
            answers = json.loads((folder / "answers.json").read_text())
            for each in answers:
                status, text = ask_with_retries(copy.url + each["path"], copy.tokens.get(each["member"], ""))
                assert status == 200, f"{each['path']}: {text}"
                lost = missing(each["body"], body(text), each["path"], fixed="/receipt" not in each["path"])
                assert not lost, lost
            delete_whole_batches(copy, answers)
            copy.vote_for_newest_rules(copy.governors)
            copy.audit_and_fsck("city/genesis.json", copy.data)
        finally:
            copy.kill()
    print(f"{len(answers)} answers from the archive are equal")


if __name__ == "__main__":
    check(sys.argv[1], pathlib.Path(sys.argv[2]).resolve())
