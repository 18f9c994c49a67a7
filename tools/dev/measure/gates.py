"""Daily files of gate rows up to issued points: through three gateways and a node, and with gates.sql on PostgreSQL.
Both results are checked against the files."""

import argparse
import datetime
import json
import os
import pathlib
import shutil
import signal
import sys
import time
from collections.abc import Sequence

from figures import Line, Measured, Work
from gate_city import CONSENT_BYTES, FIRST_POINTS, City
from gate_files import HOP_M, STATIONS, GateFiles, card_of
from node_cost import Cluster, cpu_seconds
from place import Failed, Place, free_ports
from postgresql import PostgreSQL
from programs import HERE
from tanji import Version

STAGES = {  # a day's jobs, with the member whose gateway runs them
    "inbox": ("metro", ["rides_inbox"]),
    "derive": ("metro", ["rides_derive"]),
    "send": ("metro", ["rides_send"]),
    "attest": ("verico", ["verdicts", "old_totals"]),
    "verdicts": ("metro", ["rides_verdicts"]),
    "notices": ("wallet", ["notices"]),
    "upkeep": ("metro", ["rides_tidy", "rides_retry", "rides_retention", "rides_check", "rides_old_files"]),
}
NEWER_JOBS = ("rides_derive", "rides_tidy", "rides_retry")  # than 0.3.0
RUNS_MAX = 20  # of one stage


class Gates:
    def __init__(self, place: Place, options: argparse.Namespace, founder: pathlib.Path) -> None:
        """`founder` has the programs that prepare the city, unless a kept folder has one."""
        self.place, self.options, self.founder = place, options, founder
        self.folder = options.keep.resolve() if options.keep else place.folder / "gates"
        self.folder.mkdir(exist_ok=True)
        today = (datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=8)).toordinal()
        size = f"{options.gate_rows:,} rows a day, days: {options.days}"
        if not (plan := self.folder / "plan.json").exists():
            plan.write_text(json.dumps([size, today, free_ports(10)]))
        self.size, today, self.port = json.loads(plan.read_text())
        if self.size != size:
            raise Failed(f"{self.folder} was prepared for {self.size}")
        self.first_batches: set[str] = set()  # those of the set-up
        self.files = GateFiles(self.folder, options.gate_rows // 4,
                               [datetime.date.fromordinal(day) for day in range(today - options.days, today)])

    def lines(self, system: str, setup: str, days: Sequence[float], flush: float) -> Measured:
        """From the CPU seconds of each day, and of the last flush."""
        mean = (sum(days) + flush) / len(days)
        values = {Work.GATE_CPU: mean, Work.GATE_RIDE_CPU: 1e6 * mean / self.files.rides}
        if len(days) > 1 and days[0] > 0:
            values[Work.GATE_GROWTH] = days[-1] / days[0]
        yield from ((Line(system, 1, work, 0, f"{self.size}, {setup}"), value) for work, value in values.items())

    def run_jobs(self, city: City, cluster: Cluster, stage: str, jobs: Sequence[str]) -> tuple[float, float]:
        """The gateways' CPU seconds, and the job's peak memory in MB."""
        pathlib.Path("/proc/self/clear_refs").write_text("5")  # or the child inherits this script's peak
        with self.place.servers():
            peers = [city.start_operator()] if stage == "send" else []
            before = sum(map(cpu_seconds, peers))
            job = self.place.start("jobs.log", city.jobs(STAGES[stage][0], *jobs))
            if self.options.perf:
                self.place.start("perf.log", [
                    "perf", "record", "-g", "-F", 499, "-e", "cpu-clock", "-o", self.folder / f"{stage}.perf",
                    "-p", f"{job.pid},{cluster.nodes[self.port].pid}"], ending=signal.SIGINT)
            _, job.returncode, usage = os.wait4(job.pid, 0)
            used = usage.ru_utime + usage.ru_stime + sum(map(cpu_seconds, peers)) - before
        if job.returncode != 0:
            raise Failed(f"the stage {stage} failed: {self.last_words()}")
        return used, usage.ru_maxrss * 1_024 / 1e6

    def last_words(self) -> str:
        return " ".join((self.place.folder / "jobs.log").read_text(errors="replace").split())[-500:]

    def is_done(self, city: City, stage: str, day: int) -> bool:
        if stage == "send":
            sent = sum(each["counts"]["counted"] for each in city.batches() if each["id"] not in self.first_batches)
            return bool(sent == (day + 1) * self.files.rides)
        if stage == "inbox":
            return not any(city.folder.glob("gateway-metro/inbox/*.csv"))
        return stage != "attest" or all(each["state"] != "submitted" for each in city.batches())

    def copy(self, source: pathlib.Path, target: pathlib.Path) -> None:
        shutil.rmtree(target, ignore_errors=True)
        self.place.run(["cp", "-a", source, target])

    def on_tanji(self, version: Version) -> Measured:
        """With --stage, only that stage of the last day, from a copy of what the earlier steps left."""
        city, files = City(self.place, self.folder / "city", self.port, version.programs), self.files
        steps = [(day, stage) for day in range(len(files.days)) for stage in STAGES]
        only = (len(files.days) - 1, self.options.stage)
        prepared, saved = self.folder / "prepared", self.folder / f"{version.name}-before-{self.options.stage}"
        begin = time.monotonic()
        if not prepared.exists():
            shutil.rmtree(city.folder, ignore_errors=True)  # of an earlier attempt
            City(self.place, city.folder, self.port, self.founder).create(files)
            city.folder.rename(prepared)
        paths = [files.of(day) for day in files.days]
        print(f"{version.name}: the set-up took {time.monotonic() - begin:.0f} s", file=sys.stderr)
        self.copy(saved if saved.exists() else prepared, city.folder)
        self.first_batches = {row[0] for row in city.sql("metro", "SELECT id FROM ride_batches WHERE sent_at = 0")}
        days, peak = [0.0] * len(paths), 0.0
        with self.place.servers():
            cluster = city.start()
            jobs = {stage: [job for job in names if job not in NEWER_JOBS or city.knows(member, job)]
                    for stage, (member, names) in STAGES.items()}
            for stage in filter(jobs.get, [] if saved.exists() else STAGES):  # first runs do not count
                self.place.run(city.jobs(STAGES[stage][0], *jobs[stage]))
            node = cluster.settled_cpu()
            for day, stage in [only] if saved.exists() else steps:
                if (day, stage) == only and not saved.exists():
                    cluster.stop()
                    self.copy(city.folder, saved)
                    cluster = city.start()
                    node = cluster.total_cpu()
                if stage == "inbox":
                    shutil.copy(paths[day], city.folder / "gateway-metro/inbox")
                runs: list[tuple[float, float]] = []
                while jobs[stage] and not (runs and self.is_done(city, stage, day)):
                    if len(runs) == RUNS_MAX:
                        raise Failed(f"the stage {stage} does not finish: {self.last_words()}")
                    runs.append(self.run_jobs(city, cluster, stage, jobs[stage]))
                before, node = node, cluster.settled_cpu()
                own, memory = sum(cpu for cpu, _ in runs), max((each for _, each in runs), default=0)
                days[day] += own + node - before
                peak = max(peak, memory if STAGES[stage][0] == "metro" else 0)
                print(f"{version.name}, day {day + 1}, {stage:8} µs per linked ride: gateway "
                      f"{1e6 * own / files.rides:7.1f}, node {1e6 * (node - before) / files.rides:7.1f}; "
                      f"{memory:4.0f} MB, runs: {len(runs)}, the day so far: {days[day]:.2f} s", file=sys.stderr)
                if (day, stage) == only:
                    return
            self.check(city)
            setup = f"rules {city.read('/v1/ledger')['rules']}"
            cluster.cpu_before = cluster.cpu()
            flush = cluster.stop().cpu_us / 1e6
        yield from self.lines(version.name, setup, days, flush)
        yield Line(version.name, 1, Work.GATE_MEMORY, 0, setup), peak

    def check(self, city: City) -> None:
        files = self.files
        grams = sum(int(each["grams"]) for each in city.batches() if each["id"] not in self.first_batches)
        files.check("the issued grams", grams, files.linked)
        files.check("the operator's grams", city.sql("wallet", "SELECT TOTAL(grams) FROM earned")[0][0], files.linked)
        for rider in files.linked[::len(files.linked) // 20 + 1]:  # the points' total is private
            points = int(city.read(f"/v1/accounts/{city.account_of(rider)}")["points"][0]["available"])
            files.check("a rider's points", points - FIRST_POINTS, [rider])
        if city.sql("metro", "SELECT 1 FROM rides WHERE state <> 'issued' LIMIT 1"):
            raise Failed("the provider does not know that all rides are issued")

    def on_postgresql(self, database: PostgreSQL) -> Measured:
        files, days = self.files, []
        with database.running(1, 0):
            cards = "".join(f"{number}\t{card_of(rider)}\n" for number, rider in enumerate(files.linked))
            database.script(
                f"\\set accounts {len(files.linked)}\n\\set stations {STATIONS}\n\\set hop_m {HOP_M}\n"
                f"{(HERE / 'rides.sql').read_text()}{(HERE / 'gates.sql').read_text()}"
                f"create temporary table card(n int, card text);\ncopy card from stdin;\n{cards}\\.\n"
                f"insert into link select pseudonym(card), pseudonym('card' || n), repeat('c', {CONSENT_BYTES}) "
                "from card;\nvacuum analyze;\ncheckpoint;\n")
            used = database.cpu_seconds()
            for path in map(files.of, files.days):
                database.script(f"create temporary table upload (like gate_format);\ncopy upload from '{path}' "
                                "csv header;\nanalyze upload(card_no, deal_type);\n"
                                "select pair() as batch \\gset\nselect issue(:batch);\n")
                before, used = used, database.cpu_seconds()
                days.append(used - before)
            database.script("checkpoint;")
            flush = database.cpu_seconds() - used
            for table in ("account", "history"):
                points = int(database.script(f"select sum(points) from {table};"))
                files.check(f"the points in {table}", points, files.linked)
            if int(database.script("select count(*) from ride;")) != files.rides * len(days):
                raise Failed("PostgreSQL has another number of rides than the files")
        yield from self.lines(database.name, "no signatures", days, flush)
