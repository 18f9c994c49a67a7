"""Model test of gate corrections. gates.sh runs it with the importer's options.

Each step rewrites one of three files, and adds, removes or changes each card's entry and exit at random.
A card must then have the points of its ride exactly if the files together have both rows.
TANJI_GATE_STEPS sets the length of the run.
"""
import datetime
import json
import os
import random
import subprocess
import sys
import urllib.error
import urllib.request
from pathlib import Path

POINTS = {"B": 467, "C": 934}
DAY = datetime.date.today() - datetime.timedelta(days=3)
VERIFIER = ["--key", "city/certco/certco.key"]


def tanji(*words):
    done = subprocess.run(["tanji", *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)
    assert done.returncode in (0, 8), done.stdout + done.stderr
    return done


def points(account):
    request = urllib.request.Request(f"{os.environ['TANJI_NODE']}/v1/accounts/{account}")
    request.add_header("Authorization", "Bearer " + Path("metro.token").read_text().strip())
    try:
        with urllib.request.urlopen(request) as reply:
            return sum(int(purse["available"]) for purse in json.load(reply)["points"])
    except urllib.error.HTTPError as error:
        assert error.code in (403, 404)  # the first ride opens the account
        return 0


def send(path, *words):
    if "To restore them" in tanji("import", path, *words, *sys.argv[1:], "--programme", "green-points", "--yes").stderr:
        send(path, "--corrects", path)


def attest():
    for batch in map(json.loads, tanji("waiting", *VERIFIER, "--json").stdout.splitlines()):
        tanji("attest", batch.get("id") or batch["batch"], "--accept", "--method", "all", *VERIFIER,
              "--token-file", "token", "--yes")


dice = random.Random(1)
accounts = {f"MODEL{n}": tanji("account", "of", f"MODEL{n}").stdout.strip() for n in range(60)}
files = {name: {} for name in "abc"}
newest = {}
trace = []
for step in range(int(os.environ.get("TANJI_GATE_STEPS", 12))):
    name = dice.choice("abc")
    files[name] = {}
    others = files["a"] | files["b"] | files["c"]
    for card in accounts:
        for gate, row in ("entry", f"08:0{dice.randrange(2)}:00,地铁入站,A"), \
                         ("exit", f"08:4{dice.randrange(2)}:00,地铁出站,{dice.choice('BC')}"):
            if dice.random() < 0.45:
                files[name][card, gate] = others.get((card, gate), row)
    trace.append((name, files[name]))
    path = f"model-{name}{step}.csv"
    lines = [f"{card},{DAY} {row}\n" for (card, _), row in files[name].items()]
    Path(path).write_text("card_no,deal_date,deal_type,station\n" + "".join(lines))
    for _ in range(dice.randint(1, 2)):  # a retry changes nothing
        send(path, *(["--corrects", newest[name], "--revoke-missing"] if name in newest else []))
    newest[name] = path
    attest()
    rows = others | files[name]
    for card, account in accounts.items():
        expected = POINTS[rows[card, "exit"][-1]] if (card, "entry") in rows and (card, "exit") in rows else 0
        history = [f"{name}: {file.get((card, 'entry'))} {file.get((card, 'exit'))}" for name, file in trace]
        assert points(account) == expected, "\n".join([f"{card}: {points(account)}, not {expected}", *history])
