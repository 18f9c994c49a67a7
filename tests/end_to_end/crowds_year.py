#!/usr/bin/env python3
"""A year of real rides in a ledger under rules 3, and an observer who looks for single people in it.

    crowds_year.py FOLDER_OF_THE_PROGRAMS FOLDER_OF_THE_RIDES [--observer ledger_tests] [--weeks N]

The rides are monthly files of Citi Bike from 2016 or before (https://citibikenyc.com/system-data). They
name no riders, so each bicycle stands for one. The ledger lives through the same weeks as the files. The
least used stations are a village, and three bicycles belong to a provider of their own. Each week a
verifier accepts what was reported, and some of what was issued before is corrected.
"""

import argparse
import collections
import contextlib
import csv
import datetime
import json
import math
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import time
import typing
import urllib.request

from ports import free_ports
from story import clock_environment, set_clock, start_node

HERE = pathlib.Path(__file__).resolve().parent
CHINA = datetime.timezone(datetime.timedelta(hours=8))
RADIUS_M = 6_371_009
VILLAGE_RIDES = 12  # a day
LONGEST = datetime.timedelta(hours=3)  # longer ones were not given back
GRAMS_PER_METRE = 10  # so no amount is rounded, and the observer can name a length
PARTLY = 8  # exit status of tanji
HEADER = ("operator", "rider", "ride", "start", "end", "km")
Row = tuple[str, ...]


class Ride(typing.NamedTuple):
    bicycle: str
    start: datetime.datetime
    end: datetime.datetime
    station: str
    metres: int

    def row(self, operator: str, metres: int | None = None) -> Row:
        return (operator, self.bicycle, f"{self.bicycle}-{self.start:%Y%m%d%H%M}", f"{self.start:%F %T}",
                f"{self.end:%F %T}", f"{(metres or self.metres) / 1_000:.3f}")


def read_time(text: str) -> datetime.datetime:
    """4/1/2016 0:16, also with seconds, or 2016-04-01 00:16:05."""
    if "/" not in text:
        return datetime.datetime.fromisoformat(text[:19])
    return datetime.datetime.strptime(text, "%m/%d/%Y %H:%M:%S" if text.count(":") == 2 else "%m/%d/%Y %H:%M")


def distance(row: list[str]) -> int:
    """In metres, between the two stations."""
    south, west, north, east = (math.radians(float(row[at])) for at in (5, 6, 9, 10))
    chord = math.sin((north - south) / 2) ** 2
    chord += math.cos(south) * math.cos(north) * math.sin((east - west) / 2) ** 2
    return round(2 * RADIUS_M * math.asin(math.sqrt(chord)))


def read_rides(folder: pathlib.Path) -> list[Ride]:
    rides: dict[tuple[str, datetime.datetime], Ride] = {}
    for path in folder.glob("*.csv"):
        with open(path, encoding="utf-8", newline="") as file:
            for row in csv.reader(file):
                if not row[0].isdigit() or row[3] == row[7]:
                    continue  # the header, and rides back to the same station
                ride = Ride(row[11], read_time(row[1]), read_time(row[2]), row[4], distance(row))
                if ride.start < ride.end < ride.start + LONGEST and ride.metres > 0:
                    rides[ride.bicycle, ride.start] = ride
    return sorted(rides.values(), key=lambda ride: ride.start)


def find_village(rides: list[Ride]) -> set[str]:
    """The least used stations, which together have a dozen rides a day."""
    room = VILLAGE_RIDES * len({ride.start.date() for ride in rides})
    stations = set()
    for station, count in reversed(collections.Counter(ride.station for ride in rides).most_common()):
        room -= count
        if room < 0:
            break
        stations.add(station)
    return stations


def documents(grams_per_metre: int = GRAMS_PER_METRE) -> tuple[dict[str, typing.Any], dict[str, typing.Any]]:
    """A factor set and a methodology that gives so many grams for each metre. SYNTHETIC."""
    source = [{"source": "story", "title": "SYNTHETIC", "locator": "crowds_year.py", "status": "platform-rule"}]
    title = {"en": f"SYNTHETIC: {grams_per_metre} g a metre", "zh": f"合成：每米{grams_per_metre}克"}
    rate = str(grams_per_metre * 1_000_000)
    factors = {"tanji": "factors/1", "set": "story-factors@1", "title": title, "sources": source, "rows": [{
        "row": "rate", "quantity": "story.rate", "where": {"mode": "bike"}, "year": None, "unit": "ug/m",
        "value": rate, "rounded": "exact", "gas": "CO2", "published": "SYNTHETIC", "valid_from": None,
        "valid_to": None, "source": "story", "status": "platform-rule"}]}
    method = json.loads((HERE / "../../packs/bike-demo.json").read_text())
    method |= {
        "title": title, "note": "SYNTHETIC", "sources": source, "project": None, "factors": [{
            "factor": "rate", "quantity": "story.rate", "where": {"mode": "bike"}, "year": "none",
            "unit": "ug/m", "max": rate}],
        "baseline": {"product": [{"input": "distance_m"}, {"factor": "rate"}]},
        "vectors": [{"vector": f"{metres} m", "factors": {"rate": rate}, "records": [{
            "account": "a", "subject": None, "day": "2016-05-18", "inputs": {"distance_m": str(metres)},
            "keys": {}, "quality": "A", "outcome": "counted",
            "micrograms": str(metres * grams_per_metre * 1_000_000)}],
            "grams": {"a": str(metres * grams_per_metre)}} for metres in (1, 3_429, 50_000)]}
    return factors, method


class Town:
    """A ledger with one node, and a clock that the story sets."""

    def __init__(self, programs: pathlib.Path, folder: pathlib.Path, rules: int, now: datetime.datetime) -> None:
        self.programs, self.folder, self.port = programs, folder, free_ports(10)
        folder.mkdir()
        self.url = f"http://127.0.0.1:{self.port}"
        self.admin = f"http://127.0.0.1:{self.port + 2}"
        self.clock = folder / "clock"
        self.environment = {
            **os.environ, "HOME": str(folder), "LC_ALL": "C.UTF-8", "NO_COLOR": "1", "TANJI_NODE": self.url,
            "TANJI_ACCOUNT_SALT": "salt.hex", **clock_environment(self.clock, time_passes=True)}
        for name in ("TANJI_KEY", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"):
            self.environment.pop(name, None)
        self.node: subprocess.Popen[bytes] | None = None
        self.move_to(now)
        self.found(rules)

    def move_to(self, now: datetime.datetime) -> None:
        set_clock(now.replace(tzinfo=CHINA).timestamp() - time.time(), self.clock)

    def run(self, program: str, *words: object, may_fail: tuple[int, ...] = ()) -> tuple[int, str]:
        """Its status, and what it printed."""
        done = subprocess.run([self.programs / program, *map(str, words)], env=self.environment, check=False,
                              cwd=self.folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True)
        if done.returncode not in (0, *may_fail):
            raise SystemExit(f"{program} {' '.join(map(str, words))}: {done.returncode}\n{done.stdout}")
        return done.returncode, done.stdout

    def tanji(self, *words: object, key: str = "bikes", may_fail: tuple[int, ...] = ()) -> tuple[int, str]:
        return self.run("tanji", *words, "--key", f"{key}.key", may_fail=may_fail)

    def ask(self, path: str) -> typing.Any:
        """What everybody gets who asks."""
        with urllib.request.urlopen(self.url + path, timeout=600) as answer:
            return json.load(answer)

    def pages(self, path: str) -> collections.abc.Iterator[typing.Any]:
        target = f"{path}?limit=500"
        while target:
            page = self.ask(target)
            yield from page["data"]
            target = page.get("next") and f"{path}?limit=500&cursor={page['next']}"

    def found(self, rules: int) -> None:
        self.run("tanjid", "cluster", "new", "--members", "bikes", "--origin", "log.example/year", "--out",
                 "city", "--loopback", "--port", self.port, "--rules", rules, "--scheme", "city-ph",
                 "--role", "bikes:provider:bike-demo:operator")
        shutil.copy(self.folder / "city/bikes/bikes.key", self.folder / "bikes.key")
        (self.folder / "salt.hex").write_text(f"{1:064}\n")
        (self.folder / "salt.hex").chmod(0o600)
        node = self.folder / "city/bikes/node.toml"
        self.node = start_node(self.programs / "tanjid", node, self.folder / "node.log",
                               {"storage.log_keep_blocks": 0}, env=self.environment, cwd=self.folder)
        while self.run("tanjid", "status", "--ready", "--admin", self.admin, may_fail=tuple(range(1, 99)))[0]:
            if self.node.poll() is not None:
                raise SystemExit((self.folder / "node.log").read_text())
            time.sleep(0.2)
        self.publish()

    def publish(self) -> None:
        for member, *roles in (("registry", "registrar:city-ph"), ("verico", "verifier:bike-demo"),
                               ("ferry", "provider:bike-demo:operator", "operator")):
            self.run("tanji", "key", "new", "--out", f"{member}.key")
            self.tanji("member", "request", member, "--name-en", member, "--name-zh", member, "--region",
                       "440300", "--no-vote", key=member)
            granted = [word for role in roles for word in ("--role", role)]
            self.tanji("member", "admit", f"{member}.request.json", *granted, "-y")
        self.tanji("scheme", "publish", "city-ph", "--set", "reserve_ppm=100000", "--set",
                   "registrar=registry", "-y")
        for kind, document in zip(("factors", "methodology"), documents()):
            path = self.folder / f"{kind}.json"
            path.write_text(json.dumps(document, ensure_ascii=False) + "\n")
            scheme = ("--scheme", "city-ph") if kind == "methodology" else ()
            self.tanji("publish", kind, path, *scheme, "-y")

    def add_token(self) -> None:
        """With it the verifier reads the records of a week."""
        status = 1
        while status:  # after a while, the node has told the file of members that there is a new one
            status, said = self.run("tanjid", "token", "add", "--member", "verico", "--scope", "read", "--days", 7,
                                    "--data-dir", "city/bikes/data", may_fail=(1,))
        token = self.folder / "verico.token"
        token.touch(0o600)
        token.write_text(next(word for word in said.split() if word.startswith("tm1.")) + "\n")

    def write(self, name: str, rows: collections.abc.Iterable[Row]) -> str:
        with open(self.folder / name, "w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows([HEADER, *rows])
        return name

    def report(self, *files: str, region: str, key: str = "bikes", options: tuple[str, ...] = (),
               may_fail: tuple[int, ...] = (PARTLY,)) -> int:
        keys = [word for path in sorted(self.folder.glob("city/event-*.hex")) for word in ("--event-key", path)]
        return self.tanji(
            "import", *files, "--region", region, "--methodology", "bike-demo@1", *keys,
            "--open-accounts", "-y", *options, key=key, may_fail=may_fail)[0]

    def accept_all(self) -> list[str]:
        """The batches that now count."""
        self.add_token()
        _, said = self.run("tanji", "waiting", "--verifier", "verico", "--json")
        batches = [json.loads(line)["id"] for line in said.splitlines() if line.startswith("{")]
        for batch in batches:
            self.tanji("attest", batch, "--accept", "-y", "--token-file", "verico.token", key="verico")
        return batches

    def observe(self, program: pathlib.Path) -> str:
        """What the observer finds in the log."""
        block = 0
        while block < self.ask("/v1/ledger")["index"]:  # a backup has only blocks that are certified
            _, said = self.run("tanjid", "backup", "--to", "backup", "--data-dir", "city/bikes/data", "--json")
            block = json.loads(said)["block"]
        seen = subprocess.run([program, "--gtest_brief=1", "--gtest_filter=Observer.ReadsABackup"],
                              env={**os.environ, "TANJI_BACKUP": str(self.folder / "backup")}, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if seen.returncode != 0:
            raise SystemExit(f"the observer:\n{seen.stdout}")
        return seen.stdout

    def close(self) -> None:
        if self.node:
            self.node.terminate()
            self.node.wait()


class Year:
    def __init__(self, town: Town, rides: list[Ride]) -> None:
        self.town = town
        self.dice = random.Random(2016)
        self.village = find_village(rides)
        self.three = {name for name, _ in collections.Counter(r.bicycle for r in rides).most_common()[100:103]}
        self.issued: list[str] = []
        self.weeks: list[tuple[list[str], list[Ride]]] = []  # what was reported for the city
        self.done: collections.Counter[str] = collections.Counter()

    def live(self, monday: datetime.date, rides: list[Ride]) -> None:
        """The week is over, and its rides are reported."""
        self.town.move_to(datetime.datetime.combine(monday, datetime.time(6)) + datetime.timedelta(7))
        of_village = [ride for ride in rides if ride.station in self.village]
        of_three = [ride for ride in rides if ride.bicycle in self.three and ride.station not in self.village]
        others = {*of_village, *of_three}
        of_city = [ride for ride in rides if ride not in others]
        name = f"{monday}.csv"
        files = [self.town.write(name, (ride.row("BIKES") for ride in of_city))]
        if of_three:  # it gives its file to the larger provider
            files.append(self.town.write(f"three-{name}", (ride.row("THREE") for ride in of_three)))
        self.town.report(*files, region="440304")
        if of_village:
            village = self.town.write(f"village-{name}", (ride.row("BIKES") for ride in of_village))
            self.town.report(village, region="440305")
        self.correct()
        self.issued += self.town.accept_all()
        self.weeks.append((files, of_city))

    def correct(self) -> None:
        """Some of what was issued turns out to be wrong."""
        for _ in range(min(len(self.issued), 3)):
            batch = self.dice.choice(self.issued[-60:])
            count = self.town.ask(f"/v1/activities/{batch}")["header"]["count"]
            few = sorted(self.dice.sample(range(count), self.dice.randint(1, max(1, count // 20))))
            self.revoke(batch, *self.dice.choice([
                ("consent", "bikes", few), ("other", "bikes", few), ("false_data", "registry", few),
                ("wrong_method", "bikes", few if self.dice.random() < 0.7 else None)]))
        if self.weeks and self.dice.random() < 0.3:
            (name, *others), rides = self.weeks.pop(self.dice.randrange(len(self.weeks)))
            lengths = (round(ride.metres * (0.9 if self.dice.random() < 0.05 else 1)) for ride in rides)
            again = self.town.write(f"again-{name}", (ride.row("BIKES", metres)
                                                      for ride, metres in zip(rides, lengths)))
            status = self.town.report(again, *others, region="440304", options=("--corrects", name))
            self.done["corrected file: " + ("partly taken" if status == PARTLY else "taken")] += 1

    def revoke(self, batch: str, reason: str, signer: str, records: list[int] | None) -> None:
        which = ("--records", ",".join(map(str, records))) if records else ()
        status, said = self.town.tanji("revoke", batch, *which, "--reason", reason, "-y", key=signer,
                                       may_fail=tuple(range(1, 10)))
        self.done[f"{reason}: " + ("taken back" if status == 0 else "refused")] += 1
        if status and "crowd_too_small" not in said and "record" not in said and "state" not in said:
            raise SystemExit(said)


def check_answers(town: Town) -> str:
    """Whoever asks for a batch gets sums of figures that its leaves show."""
    issued: dict[str, int] = {}
    taken: dict[str, set[int]] = {}
    for entry in town.pages("/v1/leaves"):
        effects = entry["value"]["effects"]
        batch = effects.get("batch", {})
        if "grams" in batch:
            issued[batch["id"]] = int(batch["grams"])
        if effects.get("booked", {}).get("batches") == 1:
            sums = taken.setdefault(batch["id"], {0})
            sums |= {each + int(effects["booked"]["grams"]) for each in sums}
    for each in town.pages("/v1/activities"):
        told = town.ask(f"/v1/activities/{each['id']}")
        grams, back = int(told["grams"]), int(told["corrections"]["reversed"])
        left = 0 if told["state"] == "revoked" else grams - back
        if (grams != issued.get(each["id"], 0) or back not in taken.get(each["id"], {0})
                or int(told["live_grams"]) != left or int(told["counted_ug"]) != grams * 1_000_000):
            raise SystemExit(f"the log does not show what everybody is told about a batch: {told}")
    return f"{len(issued)} batches tell nothing that the log does not"


def by_week(rides: list[Ride]) -> dict[datetime.date, list[Ride]]:
    weeks: dict[datetime.date, list[Ride]] = {}
    for ride in rides:
        day = ride.start.date()
        weeks.setdefault(day - datetime.timedelta(day.weekday()), []).append(ride)
    return weeks


def live_a_year(town: Town, rides: list[Ride], observer: pathlib.Path) -> None:
    town.tanji("key", "draw", "-y", key="verico")
    year = Year(town, rides)
    for monday, of_week in by_week(rides).items():
        begun = time.monotonic()
        year.live(monday, of_week)
        print(f"week of {monday}: {len(of_week)} rides, {len(year.issued)} batches so far, "
              f"{time.monotonic() - begun:.0f} s", flush=True)
    for what, count in sorted(year.done.items()):
        print(f"{count:6} × {what}")
    print(check_answers(town))
    print(town.observe(observer), end="", flush=True)


def report_a_ride_twice(town: Town, rides: list[Ride], observer: pathlib.Path) -> None:
    """Under rules 2, two providers report 57 and 61 rides, and one ride is in both files. It is SYNTHETIC."""
    riders = {ride.bicycle: ride for ride in rides}
    day = max(ride.start for ride in riders.values())
    both = Ride("both", day, day + datetime.timedelta(minutes=20), "", 3_429)
    some = [*riders.values()][:116]
    first = town.write("first.csv", (ride.row("BIKES") for ride in [*some[:56], both]))
    second = town.write("second.csv", (ride.row("BIKES") for ride in [*some[56:], both]))
    town.move_to(day + datetime.timedelta(1))
    town.report(first, region="440304")
    town.report(second, region="440304", key="ferry")
    said = town.observe(observer)
    print(said, end="")
    if "found: 1 people, 3429 m" not in said:
        raise SystemExit("the observer does not find the ride of 3,429 m")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path)
    parser.add_argument("rides", type=pathlib.Path)
    parser.add_argument("--observer", type=pathlib.Path, help="default: tests/ledger_tests beside the programs")
    parser.add_argument("--weeks", type=int, help="only the first ones")
    options = parser.parse_args()
    programs = options.programs.resolve()
    observer = (options.observer or programs / "tests/ledger_tests").resolve()
    rides = read_rides(options.rides)
    weeks = list(by_week(rides).values())[:options.weeks]
    rides = [ride for week in weeks for ride in week]
    print(f"{len(rides)} rides from {rides[0].start:%F} to {rides[-1].start:%F}", flush=True)
    with tempfile.TemporaryDirectory(prefix="tanji-crowds-") as folder:
        for rules, story in ((2, report_a_ride_twice), (3, live_a_year)):
            print(f"rules {rules}:", flush=True)
            town = Town(programs, pathlib.Path(folder) / f"rules-{rules}", rules, rides[0].start)
            with contextlib.closing(town):
                story(town, weeks[0] if rules == 2 else rides, observer)


if __name__ == "__main__":
    main()
