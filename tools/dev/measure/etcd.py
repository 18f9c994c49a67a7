"""etcd with the same work: a key for each tag that has to be new, and one for each balance."""

import shutil

from figures import COMMAND_BYTES, COMMAND_CLIENTS, Line, Measured, Work
from place import Missing, Place, Word, free_ports, get, until
from programs import built, delayed

LIMITS: list[Word] = ["--quota-backend-bytes", 8 << 30]


class Etcd:
    name = "etcd"

    def __init__(self, place: Place, seconds: float) -> None:
        self.place, self.seconds = place, seconds
        if not shutil.which("etcd"):
            raise Missing("the package etcd-server is not installed")

    def measure(self, lone: bool, nodes: int, delay_ms: int) -> Measured:
        folder = self.place.folder / "etcd"
        try:
            with self.place.servers():
                clients = self.start(nodes, delay_ms)
                leader = next(port for port in clients if leads(port))
                yield from self.loads(lone, nodes, delay_ms, leader)
        finally:
            shutil.rmtree(folder, ignore_errors=True)

    def start(self, nodes: int, delay_ms: int) -> list[int]:
        """The ports for clients."""
        first = free_ports(3 * nodes)
        clients, peers, shown = (range(first + part * nodes, first + (part + 1) * nodes)
                                 for part in range(3))
        if delay_ms:
            delayed(self.place, delay_ms, dict(zip(shown, peers)))
        else:
            shown = peers
        cluster = ",".join(f"node-{port}=http://127.0.0.1:{port}" for port in shown)
        for client, peer, port in zip(clients, peers, shown):
            self.place.start("etcd.log", [
                "etcd", "--name", f"node-{port}", "--data-dir", self.place.folder / f"etcd/{port}",
                "--listen-client-urls", f"http://127.0.0.1:{client}",
                "--advertise-client-urls", f"http://127.0.0.1:{client}",
                "--listen-peer-urls", f"http://127.0.0.1:{peer}",
                "--initial-advertise-peer-urls", f"http://127.0.0.1:{port}",
                "--initial-cluster", cluster, "--logger", "zap", "--log-level", "error", *LIMITS])
        until(lambda: all('"true"' in get(port, "/health") for port in clients), "etcd does not start")
        return list(clients)

    def loads(self, lone: bool, nodes: int, delay_ms: int, leader: int) -> Measured:
        def load(clients: int) -> list[float]:
            said = self.place.run([built(self.place, "etcd_load"), 1, COMMAND_BYTES, clients, self.seconds,
                                   f"127.0.0.1:{leader}"])
            return [float(word) for word in said.split()]

        def line(work: Work, setup: str) -> Line:
            return Line(self.name, nodes, work, delay_ms, setup)

        if lone:
            _, median, slowest = load(1)
            yield line(Work.MEDIAN, "one client"), median
            yield line(Work.SLOWEST, "one client"), slowest
        else:
            yield line(Work.COMMANDS, f"{COMMAND_CLIENTS} clients, a transaction each"), load(COMMAND_CLIENTS)[0]


def leads(port: int) -> bool:
    return "\netcd_server_is_leader 1\n" in get(port, "/metrics")
