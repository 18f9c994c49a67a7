"""Gateways of 0.6.0 have stored no pin, and the changes of voters on their ledger may lack hand-over certificates.

    tests/released/changed_voters.py PROGRAMS

In that release's consortium, a node with new keys replaces the founding one while the gateways are stopped. A proxy
at the old address leaves out the certificates. Today's gateways must go on without a person's confirmation, and so must
a till without a pin. A till with a stored pin must wait for that confirmation. No till may pin the former voters
because the change is not certified yet.
"""

import contextlib
import json
import pathlib
import sqlite3
import sys

from apps import GOVERNORS, SHOP
from consortium import GRAMS_OF_A_RIDE, unpacked
from programs import ask, ask_with_retries, free_ports, until
from proxy import Proxy
from story import start_node

RELEASE = pathlib.Path(__file__).resolve().parent / "5a729b68"


def without_handovers(path, content):
    if not path.startswith("/v1/memberships"):
        return content
    return json.dumps(json.loads(content, object_hook=lambda each: {
        name: value for name, value in each.items() if name != "handover"})).encode()


def read_checkpoint(url):
    status, note = ask_with_retries(url + "/log/checkpoint")
    assert status == 200, note
    return note


def replace_the_node(consortium):
    """Returns the port of the new node's API, when the change is certified."""
    port = free_ports(3)
    api, peers, admin = (f"127.0.0.1:{port + offset}" for offset in range(3))

    def is_replaced():
        status, text = ask(f"http://{api}/v1/memberships")
        newest = status == 200 and json.loads(text)["data"][-1]
        if not newest or newest["phase"] != "final" or [each["node"] for each in newest["voters"]] != [3]:
            return False
        return int(read_checkpoint(f"http://{api}").splitlines()[1]) > newest["leaf_index"]

    consortium.run("tanjid", "init", "--genesis", "city/genesis.json", "--member", "city", "--join", 3, "--data-dir",
                   "new/data", "--out", "new", "--listen", api, "--address", peers, "--peers", peers, "--admin", admin)
    consortium.run("tanji", "membership", "decide", "--add", "new/node-3.json", "--remove", 1, "--yes",
                   "--until", "committed", *GOVERNORS)
    node = start_node(consortium.programs / "tanjid", "new/node.toml", consortium.folder / "node.log",
                      cwd=consortium.folder, env=consortium.environment)
    consortium.node.may_end = lambda: True
    until(is_replaced, "the new node is the only voter")
    consortium.kill()
    consortium.node = node
    return port


def has_pin(consortium, member):
    with contextlib.closing(sqlite3.connect(consortium.folder / member / "gateway/gateway.sqlite", timeout=60)) as db:
        return db.execute("SELECT 1 FROM marks WHERE name LIKE 'ledger.pin %'").fetchone()


def sell_at_gateway(consortium):
    # A gateway whose node answers slowly at the start pins at its next check.
    until(lambda: all(has_pin(consortium, member) for member in consortium.ports), "the gateways have pinned")
    day = json.loads((consortium.folder / "day.json").read_text())
    assert consortium.sell("order-1", day["code"]) == day["sale"], "the stored response is lost"
    consortium.expect_grams("li", GRAMS_OF_A_RIDE)
    consortium.sign_up("qian", "880017")
    consortium.ride([10, 11])
    assert consortium.sell("order-2", consortium.reserve())["state"] == "confirmed"


def confirm(consortium, code, refused=""):
    return consortium.run("tanji", "confirm", code, "--yes", "--until", "certified", *SHOP, refused=refused)


def sell_at_pinned_till(consortium):
    code = consortium.reserve()
    confirm(consortium, code, refused="--confirmed-policy")
    consortium.confirm_voters()
    assert "sold: " in confirm(consortium, code)


def sell_at_new_till(consortium, code, proxy, former_checkpoint):
    """REQUIRES: the gateways are stopped, because they would take the former checkpoint for a loss."""
    (consortium.folder / "new-till").mkdir()
    consortium.environment["HOME"] = str(consortium.folder / "new-till")
    proxy.change = lambda path, content: former_checkpoint.encode() if path == "/log/checkpoint" else content
    confirm(consortium, code, refused="the change of voters is not certified yet")
    proxy.change = without_handovers
    assert "sold: " in confirm(consortium, code)


def check(programs):
    with unpacked(programs, RELEASE / "sqlite.tar.xz") as consortium:
        consortium.start_node()
        former_checkpoint = read_checkpoint(consortium.url)
        with Proxy(consortium.port, replace_the_node(consortium), change=without_handovers) as proxy:
            with consortium.running_gateways():
                sell_at_gateway(consortium)
                sell_at_pinned_till(consortium)
                code = consortium.reserve()
            sell_at_new_till(consortium, code, proxy, former_checkpoint)
    print("gateways and tills of 0.6.0 go on after a change of voters without a certificate")


if __name__ == "__main__":
    check(sys.argv[1])
