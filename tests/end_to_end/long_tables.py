#!/usr/bin/env python3
"""Imports long tables and broken ones: how fast, with how much memory, and with which answer.

    long_tables.py FOLDER_OF_THE_PROGRAMS [MILLIONS_OF_ROWS]

Prints a line for each file. Fails if one has another answer, or needs more memory than it may. With
ten million rows, which is usual, it takes some minutes and 15 GB of disk. So it is run by hand.
"""

import collections.abc
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import typing
import zipfile

import make_table

PACKS = pathlib.Path(__file__).resolve().parents[2] / "packs"
MEGABYTE = 1_000_000
BROKEN_MB = 100  # what a file may need that cannot be imported
DONE, USAGE, PARTLY = 0, 2, 8


class Run(typing.NamedTuple):
    seconds: float  # of the processor: other programs may run
    megabytes: int
    status: int
    said: str


def run(command: list[str]) -> Run:
    with tempfile.TemporaryFile() as output:
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output) as child:
            _, status, used = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        said = output.read().decode()
    return Run(used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 // MEGABYTE, child.returncode, said)


class Importer:
    def __init__(self, programs: pathlib.Path, folder: pathlib.Path) -> None:
        self.program = programs / "tanji"
        self.folder = folder
        self.failed = False
        for name, number in (("salt", 1), ("event", 2)):
            path = folder / f"{name}.hex"
            path.write_text(f"{number:064}\n")
            path.chmod(0o600)

    def dry_run(self, *arguments: str) -> Run:
        options = {
            "methodology": PACKS / "bike-demo.json",
            "factors": PACKS / "factors.json",
            "region": 440300,
            "account-salt": "salt.hex",
            "event-key": "event.hex",
            "out": "out",
        }
        given = [text for name, value in options.items() for text in (f"--{name}", str(value))]
        return run([str(self.program), "import", *arguments, *given, "--dry-run"])

    def check(self, name: str, done: Run, status: int, answer: str, most_mb: int) -> None:
        found = re.search(answer, done.said)
        sentence = found.group() if found else done.said[-300:]
        print(f"{done.seconds:8.2f} s {done.megabytes:5} MB  exit {done.status}  {name}: {sentence}")
        if done.status != status or not found or done.megabytes > most_mb:
            print(f"expected exit {status}, up to {most_mb} MB, and: {answer}")
            self.failed = True

    def count(self, rows: int, name: str, most_mb: int, *arguments: str) -> None:
        done = self.dry_run(*arguments)
        grouped = f"{rows:,}".replace(",", "\u202f")
        self.check(name, done, DONE, f"records +{grouped}", most_mb)
        print(f"{'':20}{rows / done.seconds * 60 / 1e6:.1f} million rows a minute")


def make(kind: str, size: int, path: str) -> None:
    """In a process of its own: the memory of this one would count as that of its children."""
    subprocess.run([sys.executable, make_table.__file__, kind, str(size), path], check=True)


def cut(path: str, target: str, size: int, tail: bytes = b"") -> None:
    with open(path, "rb") as whole, open(target, "wb") as file:
        for at in range(0, size, make_table.PIECE):
            file.write(whole.read(min(make_table.PIECE, size - at)))
        file.write(tail)


def write_zip(path: str, target: str) -> None:
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        archive.write(path)


def write_bomb(target: str) -> None:
    """A workbook whose only sheet is 4 GB of blanks."""
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, part in make_table.PARTS.items():
            archive.writestr(name, part)
        with archive.open("xl/worksheets/sheet1.xml", "w", force_zip64=True) as sheet:
            sheet.writelines(make_table.pieces(4_000 * MEGABYTE, b" " * make_table.PIECE))


def write_after_header(line: str, target: str) -> None:
    with open(line, "rb") as long, open(target, "wb") as file:
        file.write(",".join(make_table.HEADER).encode() + b"\n")
        while piece := long.read(make_table.PIECE):
            file.write(piece)


def write_broken(table: str, workbook: str) -> None:
    write_zip(table, "whole.zip")
    cut("whole.zip", "cut.zip", 10 * MEGABYTE)
    cut(workbook, "cut.xlsx", 30 * MEGABYTE)
    row_end = 33 + 100_000 * 75
    cut(table, "cut.csv", row_end + 50)
    cut(table, "cut-in-quotes.csv", row_end, b'HELLO,R1,"u0000')
    pathlib.Path("empty.csv").touch()
    pathlib.Path("folder.csv").mkdir()
    make("line", 1_000 * MEGABYTE, "line.csv")
    write_after_header("line.csv", "long-row.csv")
    make("zeros", 4_000 * MEGABYTE, "zeros.zip")
    write_bomb("blanks.xlsx")


BROKEN = (
    ("cut.csv", PARTLY, "line 100002: .* the file is cut off here"),
    ("cut-in-quotes.csv", PARTLY, "line 100002: a quote is never closed"),
    ("cut.zip", USAGE, "the file is cut off or damaged.*"),
    ("cut.xlsx", USAGE, "the file is cut off or damaged.*"),
    ("empty.csv", USAGE, "the file is empty"),
    ("folder.csv", USAGE, "this is a folder.*"),
    ("line.csv", USAGE, "the first line is longer than a megabyte.*"),
    ("long-row.csv", PARTLY, "line 2: the row has too many fields"),
    ("zeros.zip", USAGE, "would unpack to 4000 MB.*"),
    ("blanks.xlsx", USAGE, "would unpack to 4000 MB.*"),
)


def long_tables(importer: Importer, millions: int) -> None:
    for rows in dict.fromkeys((MEGABYTE, millions * MEGABYTE)):
        name = f"{rows // MEGABYTE}m.csv"
        make("rides", rows, name)
        importer.count(rows, f"import {name}", 400, name, "--map", "rides")
        subprocess.run(["rm", "-r", "out"], check=True)
    rows = 1_048_575  # and the header
    make("workbook", rows, "full.xlsx")
    importer.count(rows, "import full.xlsx", 200, "full.xlsx", "--map", "rides")


def main(arguments: collections.abc.Sequence[str]) -> int:
    if len(arguments) not in (2, 3):
        sys.exit(__doc__)
    programs = pathlib.Path(arguments[1]).resolve()
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        importer = Importer(programs, pathlib.Path(folder))
        long_tables(importer, int(arguments[2]) if len(arguments) == 3 else 10)
        write_broken("1m.csv", "full.xlsx")
        for name, status, answer in BROKEN:
            importer.check(name, importer.dry_run(name, "--map", "rides"), status, answer, BROKEN_MB)
        os.chdir("/")
    return 1 if importer.failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv))
