#!/usr/bin/env python3
"""Batches as releases sent them to ledgers of rules 1 to 3, which today's importer refuses to do.

    old_batches.py FOLDER SCHEME PROGRAMME DAYS_AGO ACCOUNT…

submits a metro ride of 350 g for each account at TANJI_NODE, and prints the batch's ID. FOLDER is that of
`tanjid cluster new`, and PROGRAMME may be empty. As the importer did, it opens the accounts and keeps ID.container.
"""

import base64
import json
import os
import pathlib
import struct
import sys
import time
import urllib.parse

from alliance import Alliance, Api
from ed25519 import SigningKey
from rides import DAY_S, batch_of, metro_header, metro_ride, midnight_before, year_of
from story import check

METRES, UG_PER_M = 7_500, 46_700


def with_sums(body, records, ug_per_m):
    """Version 1 of the body, which has the exact period and sums."""
    metres = sum(int(each["inputs"][0]) for each in records)
    return {**body, "period_start": min(each["start"] for each in records),
            "period_end": max(each["end"] for each in records),
            "inputs": [{"name": "distance_m", "sum": str(metres)}], "reduction_ug": str(metres * ug_per_m)}


def wire_form(ride):
    """docs/formats.md, section 3.3."""
    account, tag, salt = (bytes.fromhex(ride[name]) for name in ("account", "tag", "salt"))
    return struct.pack(">16sB32sQQB6scBQB68x16s", account, 1, tag, ride["start"], ride["end"], 6,
                       ride["region"].encode(), b"A", 1, int(ride["inputs"][0]), 0, salt)


def container(envelope, records):
    def with_length(content):
        return struct.pack(">I", len(content)) + content

    return b"".join([with_length(base64.b64decode(json.loads(envelope)["payload"])), struct.pack(">I", len(records)),
                     *(with_length(wire_form(each)) for each in records)])


class OldImporter:
    def __init__(self, port, provider_key, operator_key, clock=time.time):
        self.port, self.clock = port, clock
        self.provider, self.operator = (SigningKey.read_pem(each) for each in (provider_key, operator_key))
        self.signer = Alliance(".", ".", seed=None, port=port)
        self.signer.facts = {"ledger": Api(port).json("/v1/ledger")["ledger"]}

    def sign(self, kind, body, key):
        return self.signer.sign(kind, body, key, until=self.clock() + 3_600)

    def post(self, *request):
        status, text = Api(self.port).ask("POST", *request)
        check(status < 300, f"{request[0]} gave {status}: {text}")

    def open_account(self, account):
        body = {"account": account, "kind": "user", "keys": [], "owner": None}
        _, envelope = self.sign("account.open", body, self.operator)
        if "account_exists" not in Api(self.port).ask("POST", "/v1/commands?dry_run=true", envelope)[1]:
            self.post("/v1/commands", envelope)

    def submit(self, header, records, ug_per_m):
        """Returns the batch's ID and its envelope."""
        for each in records:
            self.open_account(each["account"])
        body, lines = batch_of(header, records)
        batch, envelope = self.sign("activity.submit", with_sums(body, records, ug_per_m), self.provider)
        self.post("/v1/activities?until=certified", f"{envelope}\n{lines}\n", "application/x-ndjson")
        return batch, envelope


def main(folder, scheme, programme, days_ago, *accounts):
    key = pathlib.Path(folder, "metro/metro.key")
    importer = OldImporter(urllib.parse.urlsplit(os.environ["TANJI_NODE"]).port, key, key)
    end = midnight_before(int(time.time())) - int(days_ago) * DAY_S + 9 * 3_600
    event_key = pathlib.Path(folder, f"event-{year_of(end)}.hex")
    records = [metro_ride(each, METRES, end, event_key, os.urandom) for each in accounts]
    batch, envelope = importer.submit(metro_header(scheme, programme or None), records, UG_PER_M)
    pathlib.Path(f"{batch}.container").write_bytes(container(envelope, records))
    print(batch)


if __name__ == "__main__":
    main(*sys.argv[1:])
