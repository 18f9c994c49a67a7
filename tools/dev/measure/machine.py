"""The machine, and what it allows to a service that does next to nothing."""

import os
import statistics
import time

from figures import COMMAND_BYTES, COMMAND_CLIENTS, Line, Measured, Work, percentile
from place import Place
from programs import built

DISK = "the disk alone"
STORING = "storing alone"


class Machine:
    name = "machine"

    def __init__(self, place: Place, seconds: float) -> None:
        self.place, self.seconds = place, seconds

    def measure(self, lone: bool, nodes: int) -> Measured:
        if lone:
            took = self.syncs()
            yield Line(DISK, 1, Work.MEDIAN, 0, "4 KiB and a sync"), statistics.median(took)
            yield Line(DISK, 1, Work.SLOWEST, 0, "4 KiB and a sync"), percentile(took, 99)
            return
        setup = f"{COMMAND_CLIENTS} clients, {COMMAND_BYTES} bytes each"
        yield (Line(STORING, nodes, Work.COMMANDS, 0, setup),
               self.skeleton(nodes, COMMAND_BYTES, COMMAND_CLIENTS))

    def syncs(self) -> list[float]:
        """How long each took, in milliseconds."""
        path = self.place.folder / "sync"
        took = []
        with open(path, "wb", buffering=0) as file:
            end = time.perf_counter() + self.seconds
            while (begin := time.perf_counter()) < end:
                file.write(bytes(4_096))
                os.fdatasync(file.fileno())
                took.append(1_000 * (time.perf_counter() - begin))
        path.unlink()
        return took

    def skeleton(self, nodes: int, size: int, clients: int) -> float:
        """Requests per second that only have to be stored."""
        folder = self.place.folder / "skeleton-logs"
        folder.mkdir(exist_ok=True)
        said = self.place.run([built(self.place, "skeleton"), folder, nodes, size, clients, self.seconds])
        for log in folder.iterdir():
            log.unlink()
        return float(said)
