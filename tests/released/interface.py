#!/usr/bin/env python3
"""Everything that a program or script can hold on to, one name a line.

    tests/released/interface.py FOLDER_OF_THE_PROGRAMS URL_OF_A_NODE URL_OF_ITS_ADMIN [EARLIER_LIST]

Command lines, settings, exit codes, routes with their parameters, fields and codes, metrics. With
the list of the last release, it ends with 1 unless breaks.txt names exactly what is gone.
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]


def command_lines(program: pathlib.Path, words: tuple[str, ...] = ()) -> set[str]:
    """Subcommands, and the options of each, out of the help."""
    text = subprocess.run([program, *words, "--help"], capture_output=True, text=True, check=False).stdout
    here = " ".join((program.name, *words))
    found = {here}
    for line in text.splitlines():
        if option := re.match(r"  ((?:-\w,)?--[\w-]+)", line):
            found |= {f"{here} {each}" for each in option[1].split(",")}
    for name in re.findall(r"^  ([a-z][\w-]*) {2,}\S", text.partition("\nOptions:")[2], re.MULTILINE):
        found |= command_lines(program, (*words, name))
    return found


def all_command_lines(programs: pathlib.Path) -> set[str]:
    return {line for name in ("tanjid", "tanji", "tanji-gateway") for line in command_lines(programs / name)}


def settings(programs: pathlib.Path) -> set[str]:
    """The keys of a fresh node.toml, which lists all of them."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([programs / "tanjid", "init", "--member", "metro", "--data-dir", f"{folder}/data",
                        "--out", folder], capture_output=True, check=True)
        section, found = "", set()
        for line in pathlib.Path(folder, "node.toml").read_text().splitlines():
            if header := re.fullmatch(r"\[([\w.]+)\]", line):
                section = header[1]
            elif key := re.match(r"(?:# )?([\w.]+) = ", line):
                found.add(f"setting {section}.{key[1]}")
        return found


def exit_codes() -> set[str]:
    """The tables of the handbook."""
    found = set()
    page = (ROOT / "docs/errors.md").read_text()
    for program in ("tanjid", "tanji"):
        text = page.partition(f"## Exit codes of `{program}`\n")[2].partition("\n## ")[0]
        found |= {f"exit {program} {code}" for code in re.findall(r"^\| (\d+) \|", text, re.MULTILINE)}
    return found


def contract(document: dict) -> set[str]:
    found = set()
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            if not isinstance(operation, dict):
                continue
            found.add(f"route {method} {path}")
            for each in operation.get("parameters", []):
                each = resolved(document, each)
                found.add(f"parameter {method} {path} {each['name']}")
    for name, schema in document["components"]["schemas"].items():
        found |= {f"field {name}.{field}" for field in schema.get("properties", {})}
        found |= {f"value {name} {value}" for value in schema.get("enum", [])}
    return found


def resolved(document: dict, part: dict) -> dict:
    for word in part.get("$ref", "#").split("/")[1:]:
        document = document[word]
    return document if "$ref" in part else part


def metrics(admin: str) -> set[str]:
    return {f"metric {name}" for name in re.findall(r"^# TYPE (\S+)", read(admin + "/metrics"), re.MULTILINE)}


def read(url: str) -> str:
    with urllib.request.urlopen(url) as answer:
        return answer.read().decode()


def everything(programs: pathlib.Path, url: str, admin: str) -> set[str]:
    gateway = json.loads((ROOT / "tools/gateway/openapi.json").read_text())
    return (all_command_lines(programs) | settings(programs)
            | exit_codes() | contract(json.loads(read(url + "/v1/openapi.json"))) | metrics(admin)
            | {f"{name} (gateway)" for name in contract(gateway)})


def on_the_wire(names: set[str]) -> set[str]:
    """Without the names of path parameters, which no request or answer contains."""
    return {re.sub(r"\{\w+\}", "{}", name) for name in names
            if not re.fullmatch(r"parameter \w+ \S*\{(\w+)\}\S* \1( \(gateway\))?", name)}


def main() -> int:
    now = everything(pathlib.Path(sys.argv[1]).resolve(), *sys.argv[2:4])
    if len(sys.argv) < 5:
        print("\n".join(sorted(now)))
        return 0
    released = set(pathlib.Path(sys.argv[4]).read_text().splitlines())
    gone = on_the_wire(released) - on_the_wire(now)
    breaks = re.findall(r"(?m)^[^#\n].*", pathlib.Path(__file__).with_name("breaks.txt").read_text())
    covered = {line: {name for name in gone if f"{name} ".startswith(f"{line} ")} for line in breaks}
    faults = [f"gone, and not in breaks.txt: {name}" for name in sorted(gone.difference(*covered.values()))]
    faults += [f"in breaks.txt, but not gone: {line}" for line, names in covered.items() if not names]
    print(*faults, f"{len(released)} released names, {len(gone)} of them gone", sep="\n")
    return 1 if faults or not released else 0


if __name__ == "__main__":
    sys.exit(main())
