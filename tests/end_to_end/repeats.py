"""Plays repeats.txt, which explains its lines, through a proxy that can lose the node's answer to a command.

The ledger is that of pinned.py. Fails also if the help of `tanji` has a subcommand for which the table has no row.
"""

import contextlib
import http.client
import json
import pathlib
import re
import shlex
import sys
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest.mock import patch

from pinned import Release, Terminal, free_ports, helps, open_ledger, vote_for_newest_rules

TABLE = pathlib.Path(__file__).with_suffix(".txt").read_text().replace("\\\n", "").splitlines()
WRITING = ("/v1/commands", "/v1/activities", "/v1/groups")
NO_ANSWER = 504, [("Retry-After", "600")], b""  # so that the program gives up at once
LIE = 403, [], b'{"code":"key_unknown","detail":"a lie","retryable":false}'
RETRY = 502, [("Retry-After", "0")], b""


class LosingProxy(ThreadingHTTPServer):
    def __init__(self, node_port: int) -> None:
        super().__init__(("127.0.0.1", 0), Forwarder)
        self.node_port = node_port
        self.leaves: set[int] = set()  # of all commands that the ledger has recorded, also refused ones
        self.loses_at: int | None = None  # answers are lost once there are this many leaves
        self.drops = False  # commands do not reach the node
        self.lies: list[tuple[int, list[tuple[str, str]], bytes]] = []  # replace the next answers to commands
        self.hides = False  # it says that every command has expired without running

    def is_lost(self, answer: bytes) -> bool:
        replies = [json.loads(line) for line in answer.splitlines()]
        replies += [each["body"] for group in replies for each in group.get("answers", [])]
        for reply in replies:
            outcome = reply["outcome"] if isinstance(reply.get("outcome"), dict) else reply
            if outcome.get("leaf_index") is not None:
                self.leaves.add(outcome["leaf_index"])
        return self.loses_at is not None and len(self.leaves) >= self.loses_at


class Forwarder(BaseHTTPRequestHandler):
    server: LosingProxy

    def ask_node(self, sent: bytes) -> tuple[int, list[tuple[str, str]], bytes]:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.node_port)) as node:
            node.request(self.command, self.path, sent or None, dict(self.headers))
            reply = node.getresponse()
            return reply.status, reply.getheaders(), reply.read()

    def forward(self) -> None:
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        writes = self.command == "POST" and self.path.startswith(WRITING) and "dry_run" not in self.path
        status, headers, body = NO_ANSWER if writes and self.server.drops else self.ask_node(sent)
        if writes and self.server.is_lost(body):
            status, headers, body = NO_ANSWER
        if writes and self.server.lies:
            status, headers, body = self.server.lies.pop(0)
        if self.server.hides and re.match(r"/v1/commands/\w+(\?|$)", self.path):
            body = b'{"status":"expired"}'
        self.send_response_only(status)
        for name, value in headers:
            if name.lower() not in ("connection", "content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = forward


class UnmaskedTerminal(Terminal):
    def mask(self, text: str) -> str:
        return text


class Player:
    def __init__(self, terminal: Terminal, proxy: LosingProxy) -> None:
        self.terminal, self.proxy = terminal, proxy
        self.names = {"NOWHERE": f"http://127.0.0.1:{free_ports()}"}
        self.said = ""

    def run(self, words: list[str], status: int, leaves: int | None) -> None:
        before = len(self.proxy.leaves)
        self.said = self.terminal.run(words)
        ended = re.search(r"^exit (\d+)$", self.said, re.MULTILINE)
        assert (int(ended[1]) if ended else 0) == status, f"the exit status is not {status}:\n{self.said}"
        added = len(self.proxy.leaves) - before
        assert leaves in (None, added), f"{added} commands took effect, not {leaves}:\n{self.said}"

    def lose(self, words: list[str], leaves: int) -> None:
        self.proxy.loses_at = len(self.proxy.leaves) + leaves
        try:
            self.run(words, 5, leaves)
        finally:
            self.proxy.loses_at = None

    def play(self, line: str) -> None:
        line = re.sub(r"\$([A-Z]+)", lambda found: self.names[found[1]], line)
        release = self.terminal.release
        match shlex.split(line, comments=True):
            case [] | ["exempt", *_]:
                pass
            case ["let", name, *words]:
                self.names[name] = " ".join(words)
            case ["find", name, pattern]:
                found = re.search(pattern, self.said)
                assert found, self.said
                self.names[name] = found[1]
            case ["write", file, *lines]:
                (release.folder / file).write_text("".join(f"{each}\n" for each in lines))
            case ["delete", file]:
                (release.folder / file).unlink()
            case ["vote"]:
                vote_for_newest_rules(self.terminal)
            case ["days", days]:
                release.clock.shift(release.clock.ahead + int(days) * 86400)
            case ["tanji" | "tanjid", *_] as words:
                self.run(words, 0, None)
            case ["lose", leaves, *words]:
                self.lose(words, int(leaves))
            case ["drop", *words]:
                with patch.object(self.proxy, "drops", True):
                    self.run(words, 5, 0)
            case ["lie", answers, *rest]:
                lies = [{"refusal": LIE, "retry": RETRY}[name] for name in answers.split(",")]
                with patch.object(self.proxy, "lies", lies):
                    self.play(shlex.join(rest))
                assert not lies, self.said
            case ["hide", *rest]:
                with patch.object(self.proxy, "hides", True):
                    self.play(shlex.join(rest))
            case ["elsewhere", *words]:
                with patch.dict(release.environment, XDG_STATE_HOME=str(release.folder / "elsewhere")):
                    self.run(words, 0, 1)
            case ["run", leaves, status, *words]:
                self.run(words, int(status), int(leaves))
            case ["repeat", leaves, status, *words]:
                self.lose(words, int(leaves))
                self.run(words, int(status), 0)
            case _:
                raise ValueError(line)


def check_rows(terminal: Terminal) -> None:
    """A subcommand has a row of its own, or is exempt with a reason."""
    texts = {" ".join(words[1:]): text for words, text in helps(terminal, ["tanji"])}
    runnable = {name for name in texts if not any(other.startswith(f"{name} ") for other in texts)} - {""}
    exempt = {name for line in TABLE if (row := re.fullmatch(r"exempt (.+?): .+", line))
              for name in re.split(r", +", row[1])}
    played = {name for name in runnable for line in TABLE if re.match(rf"(repeat \d+|lose) \d+ tanji {name} ", line)}
    assert not runnable - played - exempt, f"repeats.txt has no row for {sorted(runnable - played - exempt)}"
    assert exempt <= runnable - played, f"repeats.txt need not exempt {sorted(exempt - (runnable - played))}"
    sending = sorted(name for name in exempt if "--anyway" in texts[name])
    assert not sending, f"{sending} send commands, and cannot be exempt"


def write_inputs(folder: pathlib.Path) -> None:
    rides = [f"Bikes,new-{rider},R{rider},2026-12-26 08:00,2026-12-26 08:31,9\n" for rider in range(1, 41)]
    (folder / "rides.csv").write_text("operator,rider,ride,start,end,km\n" + "".join(rides))
    programme = json.loads((folder / "packs/green-points.json").read_text())
    (folder / "programme.json").write_text(json.dumps({**programme, "version": 2}))


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        release = Release(sys.argv[1], pathlib.Path(folder).resolve())
        release.environment["TANJI_TEST_TIME_PASSES"] = "1"
        terminal, proxy = UnmaskedTerminal(release), LosingProxy(release.port)
        check_rows(terminal)
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        try:
            open_ledger(terminal)
            write_inputs(release.folder)
            release.environment["TANJI_NODE"] = f"http://127.0.0.1:{proxy.server_port}"
            player = Player(terminal, proxy)
            for line in TABLE:
                print(line, flush=True)
                player.play(line)
        finally:
            if release.node:
                release.stop()
    print("repeats: ok")


if __name__ == "__main__":
    main()
