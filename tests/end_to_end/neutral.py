"""What neutral.sh does: one node, whose custodian opens the accounts of 1,000 readers."""

import datetime
import http.client
import json
import os
import pathlib
import secrets
import shutil
import subprocess
import sys
import tempfile
import time

from ed25519 import SigningKey
from ports import free_ports
from story import command_envelope, start_node

PACKS = pathlib.Path(__file__).resolve().parents[2] / "packs"
READERS = 1_000
GAS = {"source": "fuel", "what": "gas", "unit": "kBtu", "amount": "5000", "factor": "53110000",
       "from": "the supplier"}
# The factor is that of the published set.
POWER = {"source": "power", "what": "grid", "unit": "Wh", "amount": "100000", "factor": "530600",
         "from": "public-factors-core@1/grid-cn-2023"}
EMITTED = 265_550 + 53_060


class Library:
    def __init__(self, programs: str) -> None:
        self.programs = pathlib.Path(programs).resolve()
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-neutral-"))
        self.port = free_ports(10)
        self.node: subprocess.Popen | None = None
        self.environment = {**os.environ, "HOME": str(self.folder), "TANJI_NODE": f"http://127.0.0.1:{self.port}"}

    # --- tools ---

    def run(self, expected: int, program: str, *words: object) -> str:
        done = subprocess.run([self.programs / program, *map(str, words)], capture_output=True, text=True,
                              env=self.environment, cwd=self.folder, stdin=subprocess.DEVNULL, check=False)
        said = done.stdout + done.stderr
        assert done.returncode == expected, f"{program} {words}: {done.returncode}, not {expected}\n{said}"
        return said

    def tanji(self, *words: object) -> str:
        return self.run(0, "tanji", "--yes", *words)

    def sent(self, *words: object) -> dict:
        """The answer to a command that was applied."""
        said = self.tanji(*words, "--json")
        return json.loads(next(line for line in said.splitlines() if line.startswith("{")))

    def refused(self, code: str, *words: object) -> None:
        said = self.run(1, "tanji", "--yes", *words)
        assert code in said, f"{words}: no {code}\n{said}"

    def ask(self, target: str) -> dict:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        connection.request("GET", target, headers={"Authorization": f"Bearer {self.token}"})
        reply = connection.getresponse()
        text = reply.read().decode()
        assert reply.status == 200, f"{target}: {reply.status} {text}"
        return json.loads(text)

    def key(self, member: str) -> pathlib.Path:
        return self.folder / f"city/{member}/{member}.key"

    # --- the story ---

    def found(self) -> None:
        self.run(0, "tanjid", "cluster", "new", "--members", "metro", "--guests", "certco", "--origin",
                 "log.example/library", "--out", "city", "--loopback", "--port", self.port,
                 "--scheme", "city-ph", "--role", "metro:registrar", "--role", "metro:verifier:inventory",
                 "--role", "metro:provider:metro-shenzhen:operator",
                 "--role", "certco:verifier:metro-shenzhen,inventory")
        self.node = start_node(self.programs / "tanjid", "city/metro/node.toml", self.folder / "node.log",
                               cwd=self.folder, env=self.environment)
        ready = [self.programs / "tanjid", "status", "--ready", "--admin", f"http://127.0.0.1:{self.port + 2}"]
        while subprocess.run(ready, capture_output=True, env=self.environment, check=False).returncode:
            assert self.node.poll() is None, (self.folder / "node.log").read_text()
            time.sleep(0.2)
        self.environment["TANJI_KEY"] = str(self.key("metro"))
        governors = ("--also-key", self.key("certco"))
        self.tanji("publish", "factors", PACKS / "factors.json", *governors)
        self.tanji("publish", "methodology", PACKS / "metro-shenzhen.json", "--scheme", "city-ph", *governors)
        self.tanji("key", "draw", "--key", self.key("certco"))
        for name in ("metro", "certco"):
            token = self.run(0, "tanjid", "token", "add", "--member", name, "--scope", "read", "--data-dir",
                             "city/metro/data").split()
            (self.folder / name).touch(0o600)
            (self.folder / name).write_text(next(word for word in token if len(word) > 30))
        self.token = (self.folder / "metro").read_text()

    def ride(self) -> None:
        """Each reader takes the metro."""
        day = datetime.date.today() - datetime.timedelta(days=2)
        rows = [f"SZMC,reader-{i},{i},{day} 08:{i % 50:02}:00,{day} 09:{i % 50:02}:00,7.5\n"
                for i in range(READERS)]
        (self.folder / "rides.csv").write_text("operator,rider,ride,start,end,km\n" + "".join(rows))
        (self.folder / "salt.hex").touch(0o600)
        (self.folder / "salt.hex").write_text(secrets.token_hex(32))
        keys = [word for key in self.folder.glob("city/event-*.hex") for word in ("--event-key", key)]
        self.tanji("import", "rides.csv", "--methodology", "metro-shenzhen@1", "--region", "440305", *keys,
                   "--account-salt", "salt.hex", "--open-accounts")
        certco = ("--key", self.key("certco"))
        self.batch = next(word for word in self.tanji("waiting", *certco).split() if len(word) == 32)
        self.tanji("attest", self.batch, "--accept", "--method", "all", "--token-file", "certco", *certco)

    def give(self) -> int:
        """Each gives all it got. Their custodian signs, on their orders. Returns the grams."""
        self.tanji("key", "new", "--out", "library.pem")
        self.library = self.sent("open", "--venue", "--keys", "library.pem")["result"]["account"]
        shares = self.ask(f"/v1/activities/{self.batch}/allocations?limit=500")
        given = shares["data"]
        while shares["next"]:
            shares = self.ask(f"/v1/activities/{self.batch}/allocations?limit=500&cursor={shares['next']}")
            given += shares["data"]
        self.credit_class = self.ask(f"/v1/activities/{self.batch}")["class"]
        assert len(given) == READERS, len(given)
        key, ledger = SigningKey.read_pem(self.key("metro")), self.ask("/v1/ledger")["ledger"]
        for start in range(0, READERS, 500):
            self.send_all([self.gift(key, ledger, each) for each in given[start:start + 500]])
        return sum(int(each["held"]) for each in given)

    def gift(self, key: SigningKey, ledger: str, share: dict) -> str:
        payload = json.dumps({
            "type": "credit.assign", "v": 1, "ledger": ledger, "id": secrets.token_hex(16),
            "not_after": int(time.time() * 1000) + 3_600_000, "salt": secrets.token_hex(16),
            "body": {"account": share["account"], "to": self.library, "class": self.credit_class,
                     "amount": share["held"], "purpose": "donate", "consent": None, "consideration": None,
                     "instruction": secrets.token_hex(32)}}).encode()
        return command_envelope(payload, key)

    def send_all(self, envelopes: list[str]) -> None:
        """What the node wants later is sent again."""
        while envelopes:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=600)
            connection.request("POST", "/v1/commands", "\n".join(envelopes) + "\n",
                               {"Content-Type": "application/x-ndjson"})
            reply = connection.getresponse()
            text = reply.read().decode()
            statuses = [json.loads(line)["status"] for line in text.splitlines()]
            assert reply.status != 200 or all(each in (200, 201, 429, 503) for each in statuses), text[:600]
            envelopes = [envelope for envelope, status in zip(envelopes, statuses) if status in (429, 503)]
            time.sleep(0.2 if envelopes else 0)

    def inventory(self, **changed: object) -> pathlib.Path:
        year = datetime.date.today().year - 1
        body = {"account": self.library, "title": "Ballard branch", "kind": "place", "region": "440300",
                "from": f"{year}-01-01", "to": f"{year}-12-31", "boundary": "the building",
                "left_out": None, "lines": [GAS, POWER], "cuts": [], "verifier": "certco", "report": None,
                "replaces": None, "instruction": None, **changed}
        file = self.folder / "inventory.json"
        file.write_text(json.dumps(body))
        return file

    def become_neutral(self, given: int) -> str:
        own = ("--key", "library.pem")
        both = (*own, "--also-key", self.key("certco"))
        wrong = {**POWER, "factor": "500000"}
        self.refused("inventory_invalid", "inventory", "file", self.inventory(lines=[GAS, wrong]), *both)
        self.refused("verifier_not_independent", "inventory", "file", self.inventory(verifier="metro"), *own,
                     "--also-key", self.key("metro"))
        inventory = self.sent("inventory", "file", self.inventory(), *both)["command"]

        retire = ("retire", "--account", self.library, "--class", self.credit_class, "--purpose", "neutrality", *own)
        self.refused("inventory_unknown", *retire, "--amount", "1g", "--inventory", "a" * 32)
        self.refused("inventory_exceeded", *retire, "--amount", f"{EMITTED * 101 // 100}g", "--inventory", inventory)
        retired = self.sent(*retire, "--amount", f"{EMITTED}g", "--inventory", inventory, "--until", "certified")
        self.tanji("certificate", retired["command"], "--key", "library.pem", "--save", "certificate.json")
        self.run(0, "tanji", "verify", "certificate.json", "--policy", "city/metro/genesis.json")
        self.refused("inventory_state", *retire, "--amount", "1g", "--inventory", inventory)
        shown = self.ask(f"/v1/inventories/{inventory}")
        assert (shown["state"], shown["uncovered"], shown["retired"]) == ("neutral", "0", str(EMITTED)), shown
        covering = self.ask(f"/v1/inventories/{inventory}/retirements")["data"]
        assert [each["grams"] for each in covering] == [str(EMITTED)], covering
        held = self.ask(f"/v1/accounts/{self.library}")
        assert str(given - EMITTED) in json.dumps(held), held
        return inventory

    def count_givers(self) -> None:
        """They gave this month, so the inventory of that time says how many they were."""
        zone_of_ledger = datetime.timezone(datetime.timedelta(hours=8))
        today = datetime.datetime.now(zone_of_ledger).date()
        file = self.inventory(title="this month", verifier=None, to=str(today),
                              **{"from": str(today - datetime.timedelta(days=30))})
        inventory = self.sent("inventory", "file", file, "--key", "library.pem")["command"]
        givers = self.ask(f"/v1/inventories/{inventory}")["givers"]
        assert givers == READERS, givers

    def claim_certificates(self) -> None:
        """Of a company with more power: each code once."""
        office = {**POWER, "amount": "2000000"}
        claims = []
        for title in ("office", "workshop"):
            file = self.inventory(title=title, lines=[office], verifier=None)
            claims.append(self.sent("inventory", "file", file, "--key", "library.pem")["command"])
        month = f"{datetime.date.today().year - 1}-05"
        (self.folder / "codes.csv").write_text("code,month\r\n" + "7" * 32 + f",{month}\r\n")
        green = ("--month", month, "--codes", "codes.csv", "--proof", "codes.csv", "--key", "library.pem")
        self.tanji("inventory", "green", claims[0], *green)
        self.refused("code_claimed", "inventory", "green", claims[1], *green)
        (self.folder / "codes.csv").write_text("code\n7.77778E+31\n")
        assert "spreadsheet" in self.run(2, "tanji", "--yes", "inventory", "green", claims[1], *green)

        # The second month ends after the period, so the first is not claimed either.
        late = f"{datetime.date.today().year}-01"
        (self.folder / "codes.csv").write_text(f"生产年月,绿证编码\n{month},{'8' * 32}\n{late},{'9' * 32}\n")
        self.refused("time_invalid", "inventory", "green", claims[1], *green[2:])
        assert self.ask(f"/v1/inventories/{claims[1]}")["certificates"] == 0
        said = self.tanji("inventory", "green", claims[1], *green)
        assert f"left out: power of {late}" in said and f"{month}: 1 from {'8' * 32}" in said, said
        assert self.ask(f"/v1/inventories/{claims[1]}")["certificates"] == 1

    def verify_offline(self, code: str) -> None:
        """The node is gone. The genesis file says whose signatures count."""
        policy = ("--policy", "city/metro/genesis.json")
        (self.folder / "door.txt").write_text(code)
        said = self.run(0, "tanji", "verify", "door.txt", *policy)
        assert "Ballard branch" in said and "all covered" in said, said
        for place in (40, len(code) // 2, len(code) - 30):
            other = "7" if code[place] != "7" else "8"
            (self.folder / "changed.txt").write_text(code[:place] + other + code[place + 1:])
            done = subprocess.run([self.programs / "tanji", "verify", "changed.txt", *policy], capture_output=True,
                                  env=self.environment, cwd=self.folder, check=False)
            assert done.returncode != 0, f"digit {place} was changed, and nobody noticed"

    def tell(self) -> None:
        self.found()
        self.ride()
        given = self.give()
        inventory = self.become_neutral(given)
        self.count_givers()
        self.claim_certificates()
        code = self.tanji("inventory", "code", inventory)
        self.end()
        self.verify_offline(code)
        print(f"neutral: ok, {READERS} readers gave {given} g, the code has {len(code.strip())} characters")

    def end(self) -> None:
        if self.node:
            self.node.terminate()
            self.node.wait(600)
            self.node = None


def main() -> None:
    library = Library(sys.argv[1])
    try:
        library.tell()
    finally:
        library.end()
        shutil.rmtree(library.folder, ignore_errors=True)


if __name__ == "__main__":
    main()
