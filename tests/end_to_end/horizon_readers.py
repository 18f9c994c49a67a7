"""Steps of horizon.py for those who read old history: signed sums, feeds, report, importer, audit, mirror and
SQL replica. tests/gateway/wallet_app.test.mjs takes wallet and gateway across a horizon."""

import base64
import dataclasses
import glob
import json
import os
import signal
import subprocess
import tempfile

from alliance import Api
from ed25519 import SigningKey
from rules_4 import NODES, ROOT, YEAR, ask, grams_of
from story import until


def signed_sums(story, url=""):
    """Version 2 of the sums, once all nodes have signed the same ones for the whole log."""
    size = story.get("/v1/ledger")["size"]
    found = {}

    def is_signed():
        status, text = ask((url or story.url_of("registry")) + "/log/savings/2")
        found.update(json.loads(text) if status == 200 else {})
        if status == 200 and json.loads(found["savings"])["size"] == size and len(found["signatures"]) >= len(NODES):
            return True
        story.clock.shift(story.clock.ahead + 1)  # nodes sign every 20 seconds
        return False
    story.clock.shift(story.clock.ahead + 31)
    until(is_signed, "all nodes sign the same sums")
    return json.loads(found["savings"])


def report(story, period):
    def is_current():
        found = story.get(path, "registry")
        return not found["refreshing"] and found["as_of"]["size"] == story.get("/v1/ledger")["size"]
    path = f"/v1/report?period={period}"
    until(is_current, "the report is current")
    return story.get(path, "registry")


def of_rider(story, what):
    return story.get(f"/v1/accounts/{story.account(story.old_rides[0].card)}/{what}", "wallet")


def before_sweep(story):
    story.sell(story.old_rides[5].card)  # the sums have the time of the last leaf, which will be pruned
    story.sums = signed_sums(story)
    story.annual = report(story, YEAR)
    assert story.annual["accounts"]["active"] == 20 and "pruned_until" not in of_rider(story, "history")


def after_sweep(story):
    story.kill("registry")  # its archive is empty, and adds up the leaves that are left
    story.launch("registry")
    until(story.is_ready, "the nodes are ready")
    sums = signed_sums(story)
    assert sums["months"] == story.sums["months"] != []
    joiner = f"http://127.0.0.1:{story.port + 40}"  # horizon_store.py started it from a pruned snapshot
    assert signed_sums(story, joiner) == sums

    horizon = story.get("/v1/ledger")["history"]
    story.refused(f"/v1/events?after={story.old_leaf}.0", "", 410, "pruned")
    assert all(each["leaf_index"] >= horizon["leaf"] for each in story.get("/v1/events")["events"])
    assert of_rider(story, "history")["pruned_until"] == of_rider(story, "orders")["pruned_until"] == horizon["time"]

    # A pruned ID can be signed anew, so the audit meets it twice.
    old = json.loads(base64.b64decode(json.loads(story.old_sale)["payload"]))
    _, again = story.signer.sign(old["type"], old["body"], SigningKey.read_pem(story.key_file("wallet")),
                                 until=story.clock.now() + 3_600, command_id=old["id"])
    status, text = Api(story.port).ask("POST", "/v1/commands", again)
    assert json.loads(text)["leaf_index"] >= horizon["leaf"], (status, text)

    # One row that is too old costs neither an import nor its correction the other rows.
    late, recent = story.rides(f"{YEAR + 1}-01-20", 1), story.rides(f"{YEAR + 1}-05-30", 2)
    for name, rides, words in (("mixed.csv", recent[:1], ()), ("mended.csv", recent, ("--corrects", "mixed.csv"))):
        (batch,), said = story.report(name, late + rides, *words, status=8)
        assert "period_too_old" in said, said
        story.attest(batch)
        story.expect_points(rides)

    changed = [*story.old_rides[:-1], dataclasses.replace(story.old_rides[-1], metres=1_234)]
    batches, said = story.report("last-year.csv", changed, "--corrects", "first.csv", status=8)
    assert not batches and "too old to be sent" in said and "will be replaced" not in said, said
    said = story.report("short.csv", changed[:-1], "--corrects", "last-year.csv", "--dry-run")[1]
    assert "may not bring their points back" in said, said


def at_end(story):
    annual = report(story, YEAR)
    for part in ("accounts", "records"):
        assert annual[part] == story.annual[part], annual
    assert annual["points"][0]["period"] == story.annual["points"][0]["period"]
    assert report(story, f"{YEAR}-12")["accounts"] == {**annual["accounts"], "active": None, "pruned": True}
    earned = of_rider(story, "earned")
    assert (earned["months"], int(earned["pruned"]["grams"])) == ([], grams_of(story.old_rides[:1]))

    sums = signed_sums(story)
    audit = json.loads(story.tanji("--quiet", "--json", "audit", story.url, "--token-file", "certco.token"))
    assert audit["pruned_until"] and audit["records_recomputed"] == 20, audit
    said = story.tanji("audit", story.url, "--debts", "green-points", by="wallet")
    assert "1 debts of green-points" in said and "were not audited" in said, said
    bare = story.url_of("registry")
    for words in (("audit", bare), ("mirror", bare, "mirror")):
        assert "behind the history horizon" in story.tanji(*words, status=3)
    story.tanji("mirror", story.url, "mirror")
    assert "audit: ok" in story.tanji("audit", "mirror")
    if glob.glob("/usr/lib/postgresql/*/bin/initdb"):
        load_replica(story, bare, sums)
    else:
        print("skipped: no PostgreSQL server (apt install postgresql)")


def load_replica(story, bare, sums):
    port = story.port + 6
    database = f"postgresql://tanji@127.0.0.1:{port}/postgres"

    def sql(query):
        return subprocess.run(["psql", "-XAt", database, "-c", query], capture_output=True, text=True).stdout.split()
    with tempfile.TemporaryDirectory() as folder:
        story.spawn("postgres", [ROOT / "tests/end_to_end/postgresql_server", folder, str(port)], os.environ)
        try:
            until(lambda: sql("SELECT 1"), "PostgreSQL starts")
            assert "behind the history horizon" in story.tanji("replica", bare, database, "--follow", status=3)
            story.tanji("replica", story.url, database)
            assert sql("SELECT count(*) FROM tanji.leaves") == [str(sums["size"])]
            months = sql("SELECT month, sum(grams) FROM tanji.reductions WHERE month IS NOT NULL GROUP BY 1 ORDER BY 1")
            assert months == [f"{each['month']}|{each['grams']}" for each in sums["months"]]
        finally:
            story.processes["postgres"].send_signal(signal.SIGINT)
            story.processes.pop("postgres").wait()
