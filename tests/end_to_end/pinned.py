#!/usr/bin/env python3
"""A characterisation test of the command line: runs it and compares the transcripts with tests/pinned/.

`help` walks all subcommands. `commands` and `imports` run the lines of tests/pinned/NAME.in in English and
in Chinese, each against its own node. The node opens the ledger of a release under a clock that starts at
a fixed time, so only new IDs, times of that day and ports have to be masked. Its governors first vote for
the newest rules.
"""

import argparse
import base64
import difflib
import hashlib
import json
import lzma
import os
import pathlib
import pty
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/released"))
from ports import free_ports  # noqa: E402
from programs import Release, ask, signed_by  # noqa: E402
from story import PATIENCE_S, until  # noqa: E402

PINNED = ROOT / "tests/pinned"
RELEASE = ROOT / "tests/released/97ec1ead"
START = 1798336800  # 2026-12-27 10:00 in China, some hours after that ledger's last block
HEX = re.compile(r"(?<![0-9a-f])[0-9a-f]{32,}")
MASKS = [(re.compile(pattern), mask) for pattern, mask in (
    (r"(2026-1[12]-27|2026-12-28|2027-01-03)([ T])(0[23]|1[01]):\d\d(:\d\d(\.\d+)?)?", r"\1\2<time>"),
    (r"\b(12-27 |until |at )1[01]:\d\d(:\d\d)?", r"\1<time>"),
    (r"\b1798[3-9]\d{8}\b", "<ms>"),
    (r"batch-[0-9a-f]{16}", "batch-<random>"),
)]


class Terminal:
    """Runs command lines in one folder and returns what they printed, masked."""

    def __init__(self, release: Release) -> None:
        self.release = release
        self.fixed: set[str] = set()  # hexadecimal values that are the same in every run

    def mask(self, text: str) -> str:
        text = text.replace(str(self.release.folder), "<folder>")
        for offset in range(3):
            text = text.replace(f"127.0.0.1:{self.release.port + offset}", f"<address{offset}>")
        text = HEX.sub(lambda found: found[0] if found[0] in self.fixed else f"<hex{len(found[0])}>", text)
        for pattern, mask in MASKS:
            text = pattern.sub(mask, text)
        return text

    def run(self, words: list[str], typed: list[str] | None = None) -> str:
        """With `typed`, standard input is a terminal that gives these lines and then ends."""
        keyboard, stdin = pty.openpty()
        os.write(keyboard, "".join(line + "\n" for line in typed or []).encode() + b"\x04" * 50)
        done = subprocess.run([words[0], *words[1:]], executable=self.release.programs / words[0],
                              cwd=self.release.folder, env=self.release.environment, capture_output=True,
                              stdin=subprocess.DEVNULL if typed is None else stdin, timeout=PATIENCE_S, check=False)
        os.close(keyboard)
        os.close(stdin)
        errors = "".join(f"! {line}\n" for line in done.stderr.decode(errors="backslashreplace").splitlines())
        status = f"exit {done.returncode}\n" if done.returncode else ""
        return self.mask(done.stdout.decode(errors="backslashreplace") + errors + status + self.written())

    def written(self) -> str:
        """The files that a command left in out/, which is then emptied. Of an envelope, the payload."""
        text = ""
        out = self.release.folder / "out"
        for file in sorted(out.rglob("*")):
            if file.suffix == ".envelope":
                payload = base64.b64decode(json.loads(file.read_text())["payload"]).decode()
                text += f"> {file.name}: {payload}\n"
            elif file.suffix in (".csv", ".toml", ".txt") and file.name != "rows.csv":
                text += "".join(f"> {file.name}: {line}\n" for line in file.read_text(errors="replace").splitlines())
        shutil.rmtree(out, ignore_errors=True)
        out.mkdir()
        return text

    def in_both_languages(self, words: list[str], typed: list[str] | None = None) -> str:
        english = self.run(words, typed)
        chinese = self.run([words[0], "--lang", "zh", *words[1:]], typed)
        return english if chinese == english else f"{english}-- zh\n{chinese}"


def helps(terminal: Terminal, words: list[str]) -> Iterator[tuple[list[str], str]]:
    text = terminal.run([*words, "--help"])
    yield words, text
    for name in re.findall(r"^  ([a-z][a-z-]*)(?:  +\S|$)", text.partition("\nUsage: ")[2], re.MULTILINE):
        yield from helps(terminal, [*words, name])


def help_transcript(terminal: Terminal) -> Iterator[str]:
    """Each help, and the usage error of each subcommand that requires an argument."""
    for program in ("tanji", "tanjid"):
        for words, text in helps(terminal, [program]):
            yield f"$ {shlex.join(words)} --help\n{text}"
            if " REQUIRED" in text:
                yield f"$ {shlex.join(words)}\n{terminal.run(words)}"


def open_ledger(terminal: Terminal) -> None:
    release, folder = terminal.release, terminal.release.folder
    with tarfile.open(RELEASE / "city.tar.xz") as city:
        city.extractall(folder)
    shutil.copytree(folder / "city/keys", folder, dirs_exist_ok=True)
    shutil.copytree(ROOT / "packs", folder / "packs")
    for samples in ("tools/maps", "tools/samples", "tools/golden", "pinned/files"):
        shutil.copytree(ROOT / "tests" / samples, folder / pathlib.Path(samples).name)
    (folder / "salt.hex").touch(mode=0o600)
    (folder / "salt.hex").write_text("5a" * 32)
    known = lzma.decompress((RELEASE / "answers.xz").read_bytes()).decode() + (RELEASE / "blocks.json").read_text()
    for file in [*folder.glob("files/*"), *folder.glob("packs/*.json"), *folder.glob("golden/*.json")]:
        known += f" {file.read_text(errors='replace')} {hashlib.sha256(file.read_bytes()).hexdigest()}"
    terminal.fixed.update(HEX.findall(known))

    config = folder / "city/metro/node.toml"
    config.write_text(re.sub(r'"/.*/city/', f'"{folder}/city/', config.read_text()))
    settings = [f"{name}.listen=127.0.0.1:{release.port + offset}"
                for offset, name in enumerate(("api", "peers", "admin"))]
    settings += ["drain.delay_s=0", "rate.ip=[100000,100000]"]  # an idle machine exceeds the default rate
    release.clock.shift(START - time.time())
    release.start("start", "-c", config, *[word for setting in settings for word in ("--set", setting)])
    # The ledger first releases a hold that has expired.
    until(lambda: ask(release.url + "/v1/leaves/138")[0] == 200, "the hold is released")


def vote_for_newest_rules(terminal: Terminal) -> None:
    governors = signed_by([f"{member}.key" for member in ("metro", "shop", "wallet", "certco")])
    while "come first" in (said := terminal.run(["tanji", "rules", "activate", "latest", "--yes", *governors])):
        assert re.search(r"rules \d+ are in force", said), said
    assert "are in force" in said, said


def script_transcript(terminal: Terminal, script: pathlib.Path) -> Iterator[str]:
    """A line is `NAME=words`, or a command with `$NAME` and perhaps `<<< typed,lines`. `once` keeps to one run."""
    open_ledger(terminal)
    vote_for_newest_rules(terminal)
    names = {"NODE": terminal.release.url, "ADMIN": f"127.0.0.1:{terminal.release.port + 2}",
             "NOWHERE": f"http://127.0.0.1:{free_ports()}"}
    for line in script.read_text().splitlines():
        full = re.sub(r"\$([A-Z]+)", lambda found: names[found[1]], line)
        terminal.fixed.update(HEX.findall(full))
        if definition := re.fullmatch(r"([A-Z]+)=(.*)", full):
            names[definition[1]] = definition[2]
        elif line and not line.startswith("#"):
            command, asks, answers = full.partition(" <<< ")
            words, typed = shlex.split(command.removeprefix("once ")), answers.split(",") if asks else None
            run = terminal.run if line.startswith(("once ", "tanjid ")) else terminal.in_both_languages
            yield f"$ {line}\n{run(words, typed)}"


def transcript(programs: str, part: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        terminal = Terminal(Release(programs, pathlib.Path(folder).resolve()))
        try:
            return "\n".join(help_transcript(terminal) if part == "help" else
                             script_transcript(terminal, PINNED / f"{part}.in"))
        finally:
            if terminal.release.node:
                terminal.release.stop()


def has_recorded_layout(programs: str) -> bool:
    """Debian 12's CLI11 prints a default as TEXT=value, and Debian 13's as TEXT [value]."""
    used = subprocess.check_output([f"{programs}/tanjid", "start", "--help"])
    return (b"--config TEXT=" in used) == (b"--config TEXT=" in (PINNED / "help.out").read_bytes())


def without_layout(text: str, part: str) -> str:
    """Removes what differs between versions of CLI11."""
    if part == "help":
        return "\n".join(re.findall(r"[^\s=\[\]]+", text))
    return re.sub(r"not in range \[(\S+) - (\S+)\]", r"not in range \1 to \2", text)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", help="the folder with tanji and tanjid")
    parser.add_argument("parts", nargs="*", default=["help", "commands", "imports"])
    parser.add_argument("--record", action="store_true", help="write the transcripts instead of comparing them")
    options = parser.parse_args()
    differences: list[str] = []
    for part in options.parts:
        file, now = PINNED / f"{part}.out", transcript(options.programs, part)
        if options.record:
            file.write_bytes(now.encode())
        recorded = file.read_bytes().decode()
        if not has_recorded_layout(options.programs):
            recorded, now = without_layout(recorded, part), without_layout(now, part)
        differences += difflib.unified_diff(recorded.split("\n"), now.split("\n"),
                                            f"tests/pinned/{file.name}", "now", lineterm="")
    print("\n".join(differences) + "\nIf this change is intended, add --record." if differences else "pinned: ok")
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main())
