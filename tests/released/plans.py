"""The plans that `tanji found plan` of a release wrote, with the signed founding documents and the members' settings.

    tests/released/plans.py PROGRAMS FOLDER_OF_A_RELEASE

make.py records each plan up to the last approval. With today's programs, the last member must derive the same genesis
file as the others, all settings must open, and the launch must pass. The documents name their ports, so they are fixed.
"""

import itertools
import pathlib
import re
import sys
import tomllib

from programs import Release, ask, pack, recorded_ports, scratch_folder, signed_by, unpack, until
from story import start, start_node

FIRST_PORT = 10300  # give each release another hundred, as in consortium.py
LAST = "cafe"


def on_loopback(plan):
    """The template's examples become addresses of this machine."""
    ports = itertools.count(FIRST_PORT, 20)

    def place(member):
        port = next(ports)
        text = re.sub(r'(?m)^node = "[^"]+"', f'node = "127.0.0.1:{port + 1}"', member[0])
        return re.sub(r"(?m)^url = .*\n", "", text).replace("]\n", f"]\nport = {port}\n", 1)

    plan = re.sub(r"(?ms)^\[members\.\w+\]\n.*?(?=^\[|\Z)", place, plan)
    return plan.replace("accept_risks = []", 'accept_risks = ["example-name", "no-anchor"]')


class Founders(Release):
    def __init__(self, programs, folder):
        self.members = tomllib.loads((folder / "plan.toml").read_text())["members"]
        super().__init__(programs, folder, self.members["bureau"]["port"])

    def found(self, *words):
        return self.run("tanji", "found", *words)

    def approve(self, member):
        self.found("approve", "founding.json", "--dir", member, "--yes")

    def sign(self):
        self.found("invite")
        for member in self.members:
            self.found("join", f"{member}.invitation.json", "--member", member, "--dir", member)
        self.found("assemble", *(f"{member}.reply.json" for member in self.members))
        for member in self.members.keys() - {LAST}:
            self.approve(member)

    def launch(self):
        """Also votes for the newest rules, and audits the ledger."""
        log, options = self.folder / "node.log", {"cwd": self.folder, "env": self.environment}
        gateways = sorted(self.folder.glob("*/gateway/gateway.toml"))
        nodes = self.folder.glob("*/node.toml")
        servers = [start_node(self.programs / "tanjid", settings, log, **options) for settings in nodes]
        try:
            until(lambda: ask(self.url + "/readyz")[0] == 200, "the nodes are ready")
            self.found("launch", *(f"{member}.approval.json" for member in self.members), "--timeout", 600)
            for settings in gateways:
                servers.append(start([self.programs / "tanji-gateway", "run", "-c", settings], log, **options))
                port = self.members[settings.parents[1].name]["port"] + 10
                until(lambda: ask(f"http://127.0.0.1:{port}/readyz")[0] == 200, f"{settings} opens")
            self.vote_for_newest_rules(signed_by([f"{each}/member/{each}.key" for each in self.members]))
            self.run("tanji", "audit", self.url, "--policy", "bureau/genesis.json")
        finally:
            for each in servers:
                each.terminate()
            for each in servers:
                each.wait()
        self.run("tanjid", "fsck", "--data-dir", "bureau/data")


def record(programs, target):
    with scratch_folder() as scratch:
        folder = scratch / "plain"
        folder.mkdir()
        (folder / "node.log").touch()
        Release(programs, folder, FIRST_PORT).run("tanji", "found", "plan")
        (folder / "plan.toml").write_text(on_loopback((folder / "plan.toml").read_text()))
        founders = Founders(programs, folder)
        founders.sign()
        pack(folder, target / "plan-plain.tar.xz", founders.clock.now())


def check(programs, archive):
    with scratch_folder() as scratch:
        folder, recorded = unpack(archive, scratch)
        founders = Founders(programs, folder)
        founders.clock.shift(recorded + 60 - founders.clock.now())
        founders.approve(LAST)
        derived = (folder / LAST / "genesis.json").read_bytes()
        assert derived == (folder / "bureau/genesis.json").read_bytes(), "the document gives another genesis file"
        with recorded_ports(founders.port):
            founders.launch()

        (folder / "again").mkdir()
        plan = (folder / "plan.toml").read_text()
        if sum("node" in each for each in founders.members.values()) < 4:  # the changelog's step
            plan = plan.replace("accept_risks = [", 'accept_risks = ["few-voters", ')
        (folder / "again/plan.toml").write_text(plan)
        founders.found("invite", "--plan", "again/plan.toml")
    print(f"{archive.name}: the same genesis file, a launch, and a plan that still opens")


if __name__ == "__main__":
    for each in sorted(pathlib.Path(sys.argv[2]).resolve().glob("plan-*.tar.xz")):
        check(sys.argv[1], each)
