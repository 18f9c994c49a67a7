"""The load generators: `tanji-bench`, and the small Go programs beside this file, built when they are needed."""

import os
import pathlib
import shutil
import subprocess
from collections.abc import Mapping

from place import Failed, Missing, Place, Word

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
LIBRARIES = pathlib.Path("/usr/share/gocode")  # where Debian's packages of Go libraries are


def bench_of(programs: pathlib.Path) -> list[Word]:
    """The command that loads these programs' nodes. Release 0.7.0 has it as a subcommand of `tanji`."""
    if (programs / "tanji-bench").exists():
        return [programs / "tanji-bench"]
    if subprocess.run([programs / "tanji", "bench"], capture_output=True).stderr.count(b"a subcommand is required"):
        return [programs / "tanji", "bench"]
    raise Failed(f"there is no tanji-bench in {programs}: build that target")


def built(place: Place, name: str) -> pathlib.Path:
    """The program of this name, from one file or from a folder."""
    program = place.folder / name
    if not program.exists():
        if not shutil.which("go"):
            raise Missing("the package golang-go is not installed")
        # Kept for the next time in a checkout of one's own, because the libraries take a while.
        cache = ROOT / "build" if os.access(ROOT, os.W_OK) else place.folder
        sources = sorted((HERE / name).glob("*.go")) or [HERE / f"{name}.go"]
        place.run(["go", "build", "-o", program, *sources],
                  env={"GO111MODULE": "off", "GOPATH": str(LIBRARIES), "GOFLAGS": "",
                       "GOCACHE": str(cache / "go-cache")})
    return program


def delayed(place: Place, milliseconds: int, ports: Mapping[int, int]) -> None:
    """Carries each of these ports to another one. Every byte arrives later by the delay."""
    process = place.start("delay.log", [
        built(place, "delay"), milliseconds, *(f"{near}:{far}" for near, far in ports.items())],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    if process.stdout is None or process.stdout.readline() != b"ready\n":
        raise Failed("the delay between the nodes does not start")
