"""Synthetic rides for stories that need no importer: their records, a batch's header, and a methodology."""

import calendar
import hashlib
import hmac
import json
import pathlib
import time

from month_books import tree_root

PACKS = pathlib.Path(__file__).resolve().parents[2] / "packs"
CHINA_S, DAY_S = 8 * 3_600, 86_400


def digest_of(pack):
    return hashlib.sha256((PACKS / f"{pack}.json").read_bytes()).hexdigest()


def year_of(seconds):
    return time.gmtime(seconds + CHINA_S).tm_year


def midnight_before(seconds):
    return seconds - (seconds + CHINA_S) % DAY_S


def metro_ride(account, metres, end, event_key, draw):
    """A record. `event_key` is the file of the year's key, and `draw` gives so many random bytes."""
    new_year = calendar.timegm((year_of(end), 1, 1, 0, 0, 0)) - CHINA_S
    event = f"tanji/nullifier@v1\nmetro.exit\nSYNTHETIC/{draw(8).hex()}"
    return {"record": 1, "account": account, "source": "event",
            "tag": hmac.digest(bytes.fromhex(event_key.read_text()), event.encode(), "sha256").hex(),
            "start": max(end - 1_200, new_year), "end": end, "region": "440305", "quality": "A",
            "inputs": [str(metres)], "keys": [], "readings": None, "evidence": None, "salt": draw(16).hex()}


def metro_header(scheme="sz-ph", programme="green-points"):
    return {"provider": "metro", "scheme": scheme, "programme": programme, "rank": "operator", "region": "440300",
            "methodology": "metro-shenzhen@1", "methodology_digest": digest_of("metro-shenzhen"),
            "factors": "public-factors-core@1", "factors_digest": digest_of("factors")}


def batch_of(header, records):
    """The body of activity.submit, and the lines that follow its envelope."""
    lines = [json.dumps(each, separators=(",", ":")) for each in records]
    return {
        **header,
        "period_start": midnight_before(min(each["start"] for each in records)),
        "period_end": midnight_before(max(each["end"] for each in records)) + DAY_S - 1,
        "count": len(lines), "records_root": tree_root(lines).hex(),
        "evidence_count": 0, "evidence_root": hashlib.sha256(b"").hexdigest(), "corrects": None,
    }, "\n".join(lines)


def gram_a_metre():
    """A factor set, and a version of bike-demo under which no amount is rounded."""
    source = [{"source": "story", "title": "SYNTHETIC", "locator": "rides.py", "status": "platform-rule"}]
    title = {"en": "SYNTHETIC: 1 g a metre", "zh": "合成：每米1克"}
    rate = "1000000"
    factors = {"tanji": "factors/1", "set": "story-factors@1", "title": title, "sources": source, "rows": [{
        "row": "rate", "quantity": "story.rate", "where": {"mode": "bike"}, "year": None, "unit": "ug/m",
        "value": rate, "rounded": "exact", "gas": "CO2", "published": "SYNTHETIC", "valid_from": None,
        "valid_to": None, "source": "story", "status": "platform-rule"}]}
    methodology = json.loads((PACKS / "bike-demo.json").read_text()) | {
        "title": title, "note": "SYNTHETIC", "sources": source, "project": None, "factors": [{
            "factor": "rate", "quantity": "story.rate", "where": {"mode": "bike"}, "year": "none",
            "unit": "ug/m", "max": rate}],
        "baseline": {"product": [{"input": "distance_m"}, {"factor": "rate"}]},
        "vectors": [{"vector": f"{metres} m", "factors": {"rate": rate}, "records": [{
            "account": "a", "subject": None, "day": "2016-05-18", "inputs": {"distance_m": str(metres)},
            "keys": {}, "quality": "A", "outcome": "counted", "micrograms": str(metres * 1_000_000)}],
            "grams": {"a": str(metres)}} for metres in (1, 3_429, 50_000)]}
    return factors, methodology
