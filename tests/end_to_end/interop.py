#!/usr/bin/env python3
"""Stock clients read the log of four nodes, each with the one log key that it was given, or all.

    interop.py BUILD_DIR FOLDER

FOLDER holds `verify`, built from interop/verify.go."""

import pathlib
import subprocess
import sys
import time

from cluster import RECOVERY_S, Cluster
from story import check, keep_waiting

NODES = 4


class Verifier:
    """A program that knows the policy and one node."""

    def __init__(self, folder, cluster):
        self.program = folder / "verify"
        self.policy = cluster.alliance.data / "policy.txt"

    def run(self, what, node, *words):
        done = subprocess.run(
            [self.program, what, f"http://127.0.0.1:{node.port}", self.policy, *words],
            capture_output=True, text=True, check=False)
        check(done.returncode == 0, f"verify {what} at node {node.number}: {done.stderr}")
        return done.stdout

    def await_lines(self, what, node, wanted, *words):
        deadline = time.monotonic() + RECOVERY_S
        while True:
            found = set(self.run(what, node, *words).split())
            if found == wanted:
                return
            check(time.monotonic() < deadline,
                  f"verify {what} at node {node.number}: {found} after {RECOVERY_S} s, not {wanted}")
            keep_waiting(0.05, f"verify {what} finds {wanted}")


def main():
    build, folder = map(pathlib.Path, sys.argv[1:])
    cluster = Cluster(build, folder, 11, NODES, {"certify.refresh_s": 1})
    verifier = Verifier(folder, cluster)
    try:
        cluster.alliance.start_demo()
        cluster.alliance.stop_demo()
        for node in cluster.nodes:
            node.launch()
        cluster.await_ready()
        members = {each["node"]: each["member"]
                   for each in cluster.nodes[0].ask("/v1/cluster").json()["data"]}
        everybody = set(members.values())
        check(len(everybody) == NODES, f"the members are {members}")
        for node in cluster.nodes:
            verifier.await_lines("keys", node, everybody)
            verifier.await_lines("witness", node, {"cosigned"}, members[node.number])
        print(verifier.run("prove", cluster.nodes[0]), end="")
        print("interop: clients of each log key alone, and of all, accept the log at every node")

        leader = cluster.leader_or_any()
        leader.kill()
        left = [node for node in cluster.nodes if node is not leader]
        for node in left:
            verifier.await_lines("keys", node, everybody - {members[leader.number]})
        check(cluster.leader() not in (None, leader), "nobody else leads")
        print(verifier.run("prove", left[0]), end="")
        print(f"interop: without {members[leader.number]}, who led, only clients of its key wait")

        leader.launch()
        cluster.await_ready()
        for node in cluster.nodes:
            verifier.await_lines("keys", node, everybody)
        print("interop: ok")
    finally:
        cluster.close()


if __name__ == "__main__":
    main()
