#!/usr/bin/env python3
"""Finds the missing includes that a unity build hides:

    tests/includes.py BUILD_FOLDER [TARGET…]

It parses the folder's unity files, with each source and header as a submodule of one clang module. Clang then reads a
header once for a whole library, but shows each file only the declarations that it includes. That takes a fraction of
the time of the preset `includes`, which compiles each file alone. Only that preset finds an incomplete type in a
template that another file also instantiates.
"""
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# Several headers of a library include these, and `#pragma once` would hide them from all but the first.
SHARED_HEADERS = ["boost/config.hpp", "openssl/*.h", "rocksdb/*.h"]
# These fail as submodules, so they count as part of the file that includes them.
TEXTUAL_HEADERS = ("boost/beast", "prometheus/", "spdlog/")
# These contain anonymous namespaces, as ours do.
LIBRARY_NAMESPACES = ["boost::asio", "boost::asio::execution"]


def system_headers(compiler: str, text: str) -> list[Path]:
    """The paths of SHARED_HEADERS, and of the headers that the text includes with angle brackets."""
    printed = subprocess.check_output([compiler, "-xc++", "-E", "-v", os.devnull], stderr=subprocess.STDOUT, text=True)
    folders = [Path(folder) for folder in re.findall(r"^ (/\S+)$", printed, re.MULTILINE)]
    included = {name for name in re.findall(r"#include <(.+?)>", text) if not name.startswith(TEXTUAL_HEADERS)}
    patterns = included.union(SHARED_HEADERS)
    return sorted({header for folder in folders for pattern in patterns for header in folder.glob(pattern)})


def write_module(build: Path, compiler: str) -> list[str]:
    """Returns the compiler options that use it."""
    names = subprocess.check_output(["git", "ls-files", "*.h", "*.cpp"], cwd=ROOT, text=True).splitlines()
    files = [ROOT / name for name in names]
    text = "".join(file.read_text() for file in files)
    files += system_headers(compiler, text)
    submodules = "".join(f'module "{file}" {{ header "{file}" export * }}\n' for file in files)
    (build / "includes.modulemap").write_text(f"module tanji {{\n{submodules}}}\n")

    # Clang would show an anonymous namespace only to the first submodule that opens it.
    namespaces = sorted(set(re.findall(r"^namespace (tanji[\w:]*) \{", text, re.MULTILINE)))
    opened = "".join(f"namespace {name} {{ namespace {{}} }}\n" for name in namespaces + LIBRARY_NAMESPACES)
    (build / "namespaces.h").write_text("namespace {}\n" + opened)
    return ["-fmodule-name=tanji", f"-fmodule-map-file={build}/includes.modulemap",
            "-Xclang", "-fmodules-local-submodule-visibility", "-include", f"{build}/namespaces.h"]


def is_wanted(unit: dict[str, str], targets: list[str]) -> bool:
    """Leaves out what a build compiles alone anyway. The preset `fuzz` does so with the sources of fuzz_replay."""
    found = re.search(r"/([^/]+)\.dir/Unity/", unit["file"])
    if not found or found[1] == "fuzz_replay" or Path(unit["file"]).read_text().count("#include") == 1:
        return False
    return not targets or found[1] in targets


def passes(unit: dict[str, str], options: list[str]) -> bool:
    command = [*shlex.split(unit["command"]), *options, "-fsyntax-only", "-w", "-ferror-limit=0"]
    result = subprocess.run(command, cwd=unit["directory"], stderr=subprocess.PIPE, text=True)
    print(f"{result.stderr}{os.path.relpath(unit['file'])}: {'FAILED' if result.returncode else 'ok'}", flush=True)
    return result.returncode == 0


def main(build: Path, targets: list[str]) -> int:
    units = [unit for unit in json.loads((build / "compile_commands.json").read_text()) if is_wanted(unit, targets)]
    if not units:
        sys.exit(f"tests/includes.py: {build} has no unity file of these targets")
    options = write_module(build, shlex.split(units[0]["command"])[0])
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda unit: passes(unit, options), units))
    return 0 if all(results) else 1


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1]).resolve(), sys.argv[2:]))
