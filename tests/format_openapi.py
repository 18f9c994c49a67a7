#!/usr/bin/env python3
"""The layout of api/openapi.json: an object or array that fits into 150 columns takes one line.

    tests/format_openapi.py [FILE]      rewrites the file, by default that one

Values and the order of keys stay. Every script that writes the file uses this layout, and tests/pages.py checks it.
"""
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

contract = Path(__file__).resolve().parent.parent / "api/openapi.json"
columns = 150


def laid_out(value: Any, depth: int = 0, key: str = "") -> str:
    start = " " * depth + key
    line = start + json.dumps(value, ensure_ascii=False)
    if len(line) <= columns or not value or not isinstance(value, (dict, list)):
        return line
    if isinstance(value, dict):
        parts = [laid_out(each, depth + 1, f"{json.dumps(name, ensure_ascii=False)}: ") for name, each in value.items()]
    else:
        parts = [laid_out(each, depth + 1) for each in value]
    return "\n".join([start + line[len(start)], ",\n".join(parts), " " * depth + line[-1]])


def formatted(specification: Any) -> str:
    return laid_out(specification) + "\n"


def differences() -> Iterator[str]:
    text = contract.read_text()
    if text != formatted(json.loads(text)):
        yield "api/openapi.json has another layout: run tests/format_openapi.py"


if __name__ == "__main__":
    file = Path(sys.argv[1]) if sys.argv[1:] else contract
    file.write_text(formatted(json.loads(file.read_text())))
