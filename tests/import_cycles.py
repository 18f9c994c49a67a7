#!/usr/bin/env python3
"""Fails if modules of the pages or the SDK import each other in a cycle.

Types and `import()` count too: no module of a cycle can be read or moved without the others.

    import_cycles.py [ROOT]
"""
import graphlib
import os
import re
import sys
from pathlib import Path


def imports_of(module: Path) -> set[Path]:
    names = re.findall(r"\b(?:from |import |import\()'(\.[^']*)\.js'", module.read_text())
    return {Path(os.path.normpath(module.parent / f"{name}.ts")) for name in names}


if __name__ == "__main__":
    os.chdir(sys.argv[1] if len(sys.argv) > 1 else Path(__file__).resolve().parent.parent)
    modules = sorted(Path().glob("api/*/src/**/*.ts"))
    try:
        graphlib.TopologicalSorter({module: imports_of(module) for module in modules}).prepare()
    except graphlib.CycleError as error:
        cycle = "\n  imports ".join(map(str, reversed(error.args[1])))
        sys.exit(f"{cycle}\nMove what these modules share into one that imports none of them.")
