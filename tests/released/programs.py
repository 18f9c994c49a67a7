"""The programs of one release, in the folder where its story takes place."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from typing import Any

STORIES = pathlib.Path(__file__).resolve().parents[1] / "end_to_end"
sys.path.append(str(STORIES))
from alliance import NEWEST_RULES  # noqa: E402
from ports import free_ports  # noqa: E402
from story import PATIENCE_S, clock_environment, set_clock, start, until  # noqa: E402

Json = dict[str, Any]


def ask(url: str, token: str = "") -> tuple[int, str]:
    headers = {"Tanji-Purpose": "release check"}
    if token:
        headers["Authorization"] = "Bearer " + token
    try:
        with urllib.request.urlopen(urllib.request.Request(url, headers=headers), timeout=PATIENCE_S) as got:
            return got.status, got.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()
    except OSError:
        return 0, ""


def ask_with_retries(url: str, token: str = "") -> tuple[int, str]:
    deadline = time.monotonic() + PATIENCE_S
    while (answer := ask(url, token))[0] in (0, 429, 503) and time.monotonic() < deadline:
        time.sleep(0.1)
    return answer


@contextlib.contextmanager
def scratch_folder() -> Iterator[pathlib.Path]:
    """It stays after a failure, with the programs' logs."""
    folder = pathlib.Path(tempfile.mkdtemp(prefix="tanji-release-"))
    yield folder
    shutil.rmtree(folder)


@contextlib.contextmanager
def recorded_ports(first: int) -> Iterator[None]:
    """Waits until no other run on this machine uses the ports that a founding document names."""
    with socket.socket(socket.AF_UNIX) as lock:
        def is_locked() -> bool:
            with contextlib.suppress(OSError):
                lock.bind(f"\0tanji-story-ports-{first}")
            return bool(lock.getsockname())

        until(is_locked, f"another run frees the ports from {first}")
        yield


class Clock:
    """What the programs take for the time of day, as seconds before or after this script's."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.file = folder / "clock"
        self.shift(0)

    def shift(self, seconds: float) -> None:
        self.ahead = seconds
        set_clock(seconds, self.file)

    def now(self) -> float:
        return time.time() + self.ahead


class Release:
    def __init__(self, programs: str, folder: pathlib.Path, port: int = 0) -> None:
        self.programs = pathlib.Path(programs).resolve()
        self.folder = folder
        self.port = port or free_ports()
        self.url = f"http://127.0.0.1:{self.port}"
        self.clock = Clock(folder)
        home = folder / "home"
        home.mkdir(exist_ok=True)
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(home), "LC_ALL": "C.UTF-8",
                            "NO_COLOR": "1", "TANJI_NODE": self.url, **clock_environment(self.clock.file)}
        self.node: subprocess.Popen[bytes] | None = None

    def run(self, *words: object, refused: str = "") -> str:
        """A command that is applied, or refused with that code."""
        done = subprocess.run([str(word) for word in (self.programs / str(words[0]), *words[1:])],
                              cwd=self.folder, env=self.environment, capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, timeout=PATIENCE_S, check=False)
        said = done.stdout + done.stderr
        if (refused not in said or done.returncode == 0) if refused else done.returncode != 0:
            log = (self.folder / "node.log").read_text()[-1000:]
            sys.exit(f"{words}: status {done.returncode}\n{said}{log}")
        return done.stdout

    def json(self, *words: object) -> Json:
        """The last line that a command prints with --json."""
        last: Json = json.loads(self.run(*words, "--json").splitlines()[-1])
        return last

    def rows(self, path: str, token: str = "") -> list[Json]:
        """A list of the API, all pages."""
        found: list[Json] = []
        cursor = ""
        while True:
            status, text = ask_with_retries(f"{self.url}{path}?limit=50{cursor}", token)
            if status != 200:
                sys.exit(f"{path}: {status} {text}")
            page = json.loads(text)
            found += page["data"]
            if not page.get("next"):
                return found
            cursor = f"&cursor={page['next']}"

    def start(self, *words: object) -> None:
        self.node = start([self.programs / "tanjid", *words], self.folder / "node.log", cwd=self.folder,
                          env=self.environment)
        until(lambda: ask(self.url + "/readyz")[0] == 200, "the node is ready")

    def stop(self) -> None:
        assert self.node
        self.node.send_signal(signal.SIGTERM)
        if status := self.node.wait(PATIENCE_S):
            sys.exit(f"the node ended with {status}:\n{(self.folder / 'node.log').read_text()[-3000:]}")

    def kill(self) -> None:
        """Returns when the node's ports are free, and it writes no more files."""
        if self.node:
            self.node.kill()
            self.node.wait()

    def rules(self) -> int:
        return int(json.loads(ask_with_retries(self.url + "/v1/ledger")[1])["rules"])

    def vote_for_newest_rules(self, governors: list[str]) -> None:
        """One version after the other, as the changelog says."""
        while (rules := self.rules()) < NEWEST_RULES:
            self.run("tanji", "rules", "activate", "latest", "--yes", *governors)
            until(lambda: self.rules() > rules, f"rules {rules + 1} are active")

    def audit_and_fsck(self, genesis: object, data: object) -> None:
        """Leaves the node stopped."""
        print(self.run("tanji", "audit", self.url, "--policy", genesis))
        self.stop()
        print(self.run("tanjid", "fsck", "--data-dir", data))

    def submit(self, kind: str, body: Json, keys: list[str], refused: str = "") -> None:
        """Any command, also one that no subcommand would send."""
        (self.folder / "command.json").write_text(json.dumps({"type": kind, "body": body}))
        self.run("tanji", "submit", "command.json", *signed_by(keys), refused=refused)

    def change_membership(self, genesis: str, member: str, keys: list[str]) -> None:
        """A learner joins and goes again."""
        learner = f"learner-{member}"
        self.run("tanjid", "init", "--genesis", genesis, "--member", member, "--join", 2, "--learner",
                 "--data-dir", f"{learner}/data", "--out", learner)
        for change in (("--add", f"{learner}/node-2.json"), ("--remove", 2)):
            self.run("tanji", "membership", "decide", *change, *signed_by(keys))
            until(lambda: self.learners() == (change[0] == "--add"), f"membership {change}")

    def learners(self) -> bool:
        newest = json.loads(self.run("tanji", "membership", "list", "--json").splitlines()[-1])
        return newest["phase"] == "final" and bool(newest["learners"])


def signed_by(keys: list[str]) -> list[str]:
    return ["--key", keys[0], *(word for key in keys[1:] for word in ("--also-key", key))]


def pack(folder: pathlib.Path, archive: pathlib.Path, now: float | None = None, access_log: bool = False) -> None:
    """Without logs and this machine's paths. With `now`, unpack() can move it, and tells that time."""
    if now:
        (folder / "recorded.json").write_text(json.dumps({"time": now, "folder": str(folder)}))
    logs = ["node.log", "LOG*"] if access_log else ["node.log", "LOG*", "access.log*"]
    left_out = shutil.ignore_patterns(*logs, "clock", "clock.so", "reserve")
    scratch = re.compile(re.escape(tempfile.gettempdirb()) + rb"/tanji-release-\w+")
    with tempfile.TemporaryDirectory() as copy:
        for file in shutil.copytree(folder, pathlib.Path(copy, folder.name), ignore=left_out).rglob("*"):
            if file.is_file() and scratch.search(content := file.read_bytes()):
                assert b"\0" not in content, f"the binary file {file} has a path"
                file.write_bytes(scratch.sub(b"/recorded", content))
        subprocess.run(["tar", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "-cJf", archive,
                        folder.name], cwd=copy, check=True, env={**os.environ, "XZ_OPT": "-9e"})


def unpack(archive: pathlib.Path, into: pathlib.Path) -> tuple[pathlib.Path, float]:
    """The folder, with its new path in all settings, and the time at which it was packed."""
    subprocess.run(["tar", "--warning=no-timestamp", "-xJf", archive], cwd=into, check=True)
    folder, = into.iterdir()
    recorded = json.loads((folder / "recorded.json").read_text())
    for file in folder.rglob("*.toml"):
        file.write_text(file.read_text().replace(recorded["folder"], str(folder)))
    (folder / "node.log").touch()
    return folder, recorded["time"]
