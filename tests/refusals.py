#!/usr/bin/env python3
"""ledger/base/*.inc describe each refusal. docs/errors.md and api/openapi.json say the same, and so does the code.

    tests/refusals.py             names the differences
    tests/refusals.py --write     writes the page and the contract again
"""
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from format_openapi import formatted

root = Path(__file__).resolve().parent.parent
values = root / "ledger/base"
page = root / "docs/errors.md"
contract = root / "api/openapi.json"

literal = r'"(?:[^"\\\n]|\\.)*"'
# Adjacent literals are one text.
text = rf"{literal}(?:\s+{literal})*"


def read_text(literals: str) -> str:
    return re.sub(r"\\(.)", r"\1", "".join(each[1:-1] for each in re.findall(literal, literals)))


class Code(NamedTuple):
    name: str
    status: int
    after: str
    zh: str
    en: str
    advice: str


def codes() -> list[Code]:
    row = rf"^TANJI_CODE\((\w+), (\d+), (\w+),\s*({text}),\s*({text}),\s*({text})\)$"
    found = re.findall(row, (values / "http_refusals.inc").read_text(), re.M)
    return [Code(name, int(status), after, *map(read_text, texts)) for name, status, after, *texts in found]


def sentences(*files: str) -> dict[str, str]:
    """The English texts by name."""
    rows = "".join((root / "ledger" / file).read_text() for file in files)
    return {name: read_text(english) for name, english in re.findall(rf'^\{{"(\w+)",\s*({text})', rows, re.M)}


english = sentences("base/sentences.inc", "base/sentences_of_json.inc")
stored = sentences("older_rules/stored_sentences.inc")


# --- The page and the contract. -------------------------------------------------------------------

def written_page() -> str:
    def yes(is_so: bool) -> str:
        return "yes" if is_so else "no"

    rows = "".join(
        f"| `{name}` | {status} | {yes(after == 'again')} | {yes(after == 'leaf')} | {advice} |\n"
        for name, status, after, _, _, advice in codes()
    )
    return re.sub(r"(?:^\| `\w+` \| \d{3} \|.*\n)+", lambda _: rows, page.read_text(), flags=re.M)


def write_example(problem: dict[str, Any], code: Code) -> None:
    problem |= {"title": code.en, "status": code.status, "retryable": code.after == "again"}
    params = problem.get("params", {})
    if "sentence" in problem and "time" not in params:  # the example has the local time
        told = problem["detail"]
        problem["detail"] = english[problem["sentence"]].format(**params)
        for error in problem["errors"]:
            error["detail"] = error["detail"].replace(told, problem["detail"])


def written_contract() -> str:
    whole = json.loads(contract.read_text())
    known = {f"/v1/problems/{code.name}": code for code in codes()}
    whole["components"]["schemas"]["ProblemCode"]["enum"] = [code.name for code in codes()]
    for response in whole["components"]["responses"].values():
        example = response["content"]["application/problem+json"]["example"]
        write_example(example, known[example["type"]])
    return formatted(whole)


# --- The code. ------------------------------------------------------------------------------------

# What refuses a command, and the folders and files that do. The others refuse key files and blocks.
refuses = re.compile(r"\b(?:refuse\w*|reject_number|not_empty|invalid|error|add|fail)\(")
folders = ("base", "carbon/parties", "carbon/methodology", "carbon/credits", "carbon/points", "carbon/activities",
           "declarations", "erasure", "governance", "history", "inventories")
files = ("state/execution/block_run.cpp", "state/execution/parsed_command.cpp", "base/json.h")
others = re.compile(r"crypto|genesis|successor.*|membership")


def arguments(code: str, begin: int) -> str:
    depth = 1
    for token in re.finditer(rf"{literal}|[()]", code[begin:]):
        depth += {"(": 1, ")": -1}.get(token[0], 0)
        if depth == 0:
            return code[begin:begin + token.start()]
    return ""


def said() -> set[str]:
    """The sentences in the code, with {} for each gap."""
    found = set()
    sources = [file for each in folders for file in (root / "ledger" / each).glob("*.cpp")]
    sources = [file for file in sources if not others.fullmatch(file.stem)]
    for file in [*sources, *(root / "ledger" / each for each in files)]:
        code = file.read_text()
        for call in refuses.finditer(code):
            about = "{} " if call[0] == "error(" else ""  # begins with the name of the field
            texts = map(read_text, re.findall(text, arguments(code, call.end())))
            found |= {about + each for each in texts if " " in each and each != ", "}
        found |= set(re.findall('"(not JSON: [^"]*)"', code))
    return found


def wrong_sentences() -> Iterator[str]:
    patterns = {re.sub(r"(?<!\{)\{\w+\}", "{}", sentence): name for name, sentence in english.items()}
    names = {pattern: patterns.get(pattern) or patterns.get(pattern + " (at byte {})") for pattern in said()}
    yield from (f"ledger/base/sentences.inc lacks: {pattern}" for pattern, name in names.items() if not name)
    # Ledgers under rules 1 store the released texts, and later ones the names.
    for line in (root / "tests/golden/sentences.txt").read_text().splitlines():
        name, released = line.split("\t")
        if stored.get(name, english.get(name)) != released:
            yield f"ledger/older_rules/stored_sentences.inc has to keep the released text of {name}: {released}"
        if name not in names.values():
            yield f"the code does not say {name} any more, which was released"
    # Later rules added these. Ledgers store the name and the values in this order, so only the wording may change.
    for line in "".join(file.read_text() for file in root.glob("tests/golden/sentences-*.txt")).splitlines():
        name, *gaps = line.split()
        if name not in english or re.findall(r"(?<!\{)\{(\w+)\}", english[name]) != gaps:
            yield f"closed rules store this sentence with these values: {line}"


def differences(write: bool = False) -> Iterator[str]:
    for file, written in ((page, written_page()), (contract, written_contract())):
        if write:
            file.write_text(written)
        elif file.read_text() != written:
            yield f"{file.relative_to(root)} differs from ledger/base/http_refusals.inc: run tests/refusals.py --write"
    yield from wrong_sentences()


if __name__ == "__main__":
    faults = list(differences(write=sys.argv[1:] == ["--write"]))
    print("\n".join(faults), end="\n" * bool(faults))
    sys.exit(bool(faults))
