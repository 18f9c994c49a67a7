#!/usr/bin/env python3
"""The message catalogue of the command line, zh.po, agrees with the source.

- gettext's `msgfmt --check` accepts it.
- Each pattern of tr() and tr_in() has an entry, and so has each sentence of the importer.
- A translation has the placeholders of its pattern.
- No entry is unused, and no pattern of an entry goes to fmt::format, which would drop the Chinese.
"""
import ast
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
CATALOGUE = next((ROOT / "tools").rglob("zh.po"))
STRING = r'"(?:[^"\\\n]|\\.)*"'
TEXT = rf"{STRING}(?:\s*{STRING})*"
TOKENS = re.compile(rf"""//.*|#include.*|R"\((?s:.*?)\)"|(?<!\w)'(?:[^'\\]|\\.)+'|({TEXT})""")
NAMED = ("leaf ", "decision ", "act ", "phrase ")  # contexts of entries that the source asks for by name


def value_of(text: str) -> str:
    return "".join(ast.literal_eval(part) for part in re.findall(STRING, text))


def entries() -> dict[tuple[str, str], str]:
    """The translations, by context and pattern."""
    found = re.findall(rf"^(?:msgctxt ({TEXT})\n)?msgid ({TEXT})\nmsgstr ({TEXT})", CATALOGUE.read_text(), re.MULTILINE)
    return {(value_of(context), value_of(english)): value_of(chinese) for context, english, chinese in found[1:]}


def literals(folder: str) -> Iterator[tuple[Path, str, str]]:
    """The file, the code before it and the value of each string literal."""
    for file in sorted((ROOT / folder).rglob("*")):
        if file.suffix in (".cpp", ".h"):
            code = file.read_text()
            for token in TOKENS.finditer(code):
                if token[1]:
                    yield file, code[max(0, token.start() - 80):token.start()].rstrip(), value_of(token[1])


def placeholders(pattern: str) -> set[str]:
    """Their names, or their numbers if they have none."""
    return {name or str(index) for index, name in enumerate(re.findall(r"\{(\w*)[^{}]*\}", pattern))}


def meanings() -> set[str]:
    """What the inputs and keys of the shipped methodologies mean. The importer's questions quote it."""
    documents = [json.loads(file.read_text()) for file in (ROOT / "packs").glob("*.json")]
    return set(re.findall(r'"meaning": "([^"]+)"', json.dumps(documents, ensure_ascii=False)))


def is_importer(file: Path) -> bool:
    """The help of all commands is in English."""
    folders = ("tanji/import", "lib/table", "lib/rides")
    return file.parent.as_posix().endswith(folders) and file.name != "import_command.cpp"


def is_sentence_of_importer(file: Path, text: str) -> bool:
    """These reach tr() through fail(), fault(), reject() or a table of constants."""
    is_other = re.search(r"^[ ;.]|^tanji |= |#|january|monday", text) or not re.search("[a-z]{3}", text)
    return is_importer(file) and text.count(" ") > 3 and not is_other


def faults() -> Iterator[str]:
    catalogue = entries()
    patterns = {english for _, english in catalogue}
    used = {text for folder in ("ledger", "node/characters") for _, _, text in literals(folder)}
    used |= meanings() | {"syntax error"}  # of Boost.JSON
    yield from (f"packs: no entry for {text!r}" for text in sorted(meanings() - patterns))
    for file, before, text in literals("tools"):
        used.add(text)
        call = re.search(r'\btr(?:\(|_in\(\s*"([^"]*)",)$', before)
        has_words = re.search("[A-Za-z]", re.sub(r"\{[^}]*\}", "", text))
        if call and (has_words or call[1]) and (call[1] or "", text) not in catalogue:
            yield f"{file.relative_to(ROOT)}: no entry for {text!r}"
        elif is_sentence_of_importer(file, text) and text not in patterns:
            yield f"{file.relative_to(ROOT)}: no entry for the sentence {text!r}"
        elif is_importer(file) and has_words and text in patterns and before.endswith("fmt::format("):
            yield f"{file.relative_to(ROOT)}: fmt::format drops the translation of {text!r}"
    for (context, english), chinese in catalogue.items():
        if not chinese or placeholders(english) != placeholders(chinese):
            yield f"the translation is empty or has other placeholders: {english!r}"
        names = {context, context.split()[-1]} if context.startswith(NAMED) else {english}
        if not names & used and not context.startswith("act "):  # event kinds are data of methodologies
            yield f"unused entry: {context} {english!r}"


def main() -> int:
    found = list(faults())
    print("\n".join(found) or f"{len(entries())} entries, 0 faults")
    if status := subprocess.call([ROOT / "tests/needs", "msgfmt"]):
        return 1 if found else status
    return subprocess.run(["msgfmt", "--check", "-o", "/dev/null", CATALOGUE], check=False).returncode or bool(found)


if __name__ == "__main__":
    sys.exit(main())
