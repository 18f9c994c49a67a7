"""What the figures depend on: the machine, its disk, and the versions."""

import datetime
import os
import pathlib
import platform
import shutil
import subprocess


def said(*words: str | pathlib.Path) -> str:
    """The first line that a command prints. Empty if it is not there."""
    if not shutil.which(words[0]):
        return ""
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    return " ".join(next(iter(done.stdout.splitlines()), "").split())


def value(path: str, name: str, mark: str) -> str:
    """What follows this name in a file of lines."""
    for line in pathlib.Path(path).read_text().splitlines():
        key, _, rest = line.partition(mark)
        if key.strip() == name:
            return rest.strip(' \t"')
    return ""


def facts(folder: pathlib.Path, programs: pathlib.Path) -> dict[str, str]:
    memory = int(value("/proc/meminfo", "MemTotal", ":").split()[0]) / (1 << 20)
    found = {
        "cores": str(len(os.sched_getaffinity(0))),
        "processor": value("/proc/cpuinfo", "model name", ":"),
        "memory": f"{memory:.0f} GiB",
        "disk": said("findmnt", "--nofsroot", "-no", "FSTYPE,SOURCE", "-T", folder),
        "system": f"{value('/etc/os-release', 'PRETTY_NAME', '=')}, Linux {platform.release().split('-')[0]}",
        "Tanji": said(programs / "tanjid", "--version"),
        "etcd": said("etcd", "--version").removeprefix("etcd Version: "),
        "day": datetime.date.today().isoformat(),
    }
    return {name: fact for name, fact in found.items() if fact}
