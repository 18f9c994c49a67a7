"""Steps of horizon.py for withheld entries: their orders hold in the archive, after a join by snapshot, and on a
successor ledger. withholding.sh has the rest."""

from typing import Any

from rules_4 import DIGEST, YEAR, ask, ask_with_retries
from story import until

MARKER = "13900000042"
OFFER = "/v1/offers/grid.marked"


def before_sweep(story: Any) -> None:
    """A sealed and an open entry, in a bundle whose other leaves the sweep partly deletes."""
    lines = [{"source": "power", "what": "lamps", "unit": "Wh", "amount": "9000000", "factor": "530600",
              "from": "a bill"}]
    scope = {"kind": "place", "region": "440300", "from": f"{YEAR}-01-01", "to": f"{YEAR}-12-31", "boundary": "all"}
    unset = dict.fromkeys(("people", "left_out", "verifier", "report", "replaces", "instruction"))
    body = {"account": "grid", "title": MARKER, "lines": lines, "cuts": [], **scope, **unset}
    first = story.get("/v1/ledger")["size"]
    inventory = story.send("inventory.file", body, "grid")[1]["command"]
    # A person publishes no text, but the leaf repeats the inventory's title.
    story.tanji("retire", "--account", story.account(story.old_rides[9].card), "--amount", "100g", "--inventory",
                inventory, "--class", f"sz-ph:metro-shenzhen@1:440300:{YEAR}", "--purpose", "neutrality",
                "--instruction", DIGEST, by="wallet")
    story.tanji("offer", "publish", "grid.marked", "--title", MARKER, "--price", 100, "--until", "certified", by="grid")
    leaves = story.get(f"/v1/leaves?from={first}")["data"]
    filing, *story.withheld = (each["leaf_index"] for each in leaves if MARKER in each["text"])
    story.tanji("withhold", filing, *story.withheld, by="registry")


def check_masked(url: str, *paths: str) -> None:
    for path in paths:
        status, text = ask_with_retries(url + path)
        assert status == 200 and MARKER not in text, text


def after_sweep(story: Any) -> None:
    sealed, offer = (f"/v1/leaves/{leaf}" for leaf in story.withheld)
    joiner = f"http://127.0.0.1:{story.port + 40}"  # horizon_store.py started it from a snapshot
    until(lambda: ask(joiner + "/readyz")[0] == 200, "the new node is ready")
    check_masked(joiner, OFFER, offer, sealed)
    check_masked(story.url, OFFER, offer, sealed)
    story.refused(f"{sealed}/receipt", "", 451, "withheld")
    assert MARKER in story.get(f"{sealed}/original", "certco")["leaf"]


def at_end(story: Any) -> None:
    """The archive now has the whole bundle."""
    check_masked(story.url, f"/v1/leaves/{story.withheld[0]}")
    story.refused("/log/tile/entries/000", "", 451, "withheld")
    story.tanji("mirror", story.url, "masked")
    assert MARKER.encode() not in (story.folder / "masked/log/tile/masked-entries/000").read_bytes()


def on_successor(story: Any) -> None:
    check_masked(story.url, OFFER, f"/v1/leaves/{story.withheld[1]}")
