"""A local EVM chain, and doors to it that may lie. Standard library only."""

import contextlib
import http.client
import http.server
import json
import pathlib
import random
import re
import threading
import time
from typing import Any

from story import check, start, until


CHAIN = 31337  # the id that anvil uses
BLOCKS_A_SECOND = 5


class Chain:
    """A local chain that makes a block five times a second."""

    def __init__(self, program: str, folder: pathlib.Path) -> None:
        self.log = folder / "anvil.log"
        self.process = start([program, "--port", 0, "--no-mining", "--chain-id", CHAIN], self.log)
        found = until(lambda: re.search(r"Listening on 127\.0\.0\.1:(\d+)", self.log.read_text()),
                      "the chain does not start")
        self.port = int(found[1])
        # If anvil's own timer mines during `anvil_reorg`, contracts see wrong block numbers from then on.
        self.calling = threading.Lock()
        threading.Thread(target=self.mine, daemon=True).start()

    def mine(self) -> None:
        while self.process.poll() is None:
            time.sleep(1 / BLOCKS_A_SECOND)
            with contextlib.suppress(OSError, http.client.HTTPException):  # it was closed, or is busy
                self.call("evm_mine")

    def ask(self, body: bytes) -> bytes:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)
        connection.request("POST", "/", body, {"Content-Type": "application/json"})
        reply = connection.getresponse().read()
        connection.close()
        return reply

    def call(self, method: str, *parameters: Any) -> Any:
        asked = {"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters}
        with self.calling:
            answer = json.loads(self.ask(json.dumps(asked).encode()))
        check("error" not in answer, f"{method}: {answer.get('error')}")
        return answer["result"]

    def newest(self) -> int:
        return int(self.call("eth_blockNumber"), 16)

    def anchors(self, contract: str) -> list[tuple[int, bytes, int, str]]:
        """(size, root, block, hash of the transaction) of each, the oldest first."""
        found = self.call("eth_getLogs", {"fromBlock": "0x0", "toBlock": "latest",
                                          "address": contract})
        return [(int(entry["topics"][1], 16), bytes.fromhex(entry["data"][2:66]),
                 int(entry["blockNumber"], 16), entry["transactionHash"])
                for entry in found
                if len(entry["topics"]) == 2 and len(entry["data"]) == 2 + 3 * 64]

    def transactions(self, contract: str) -> set[tuple[int, str]]:
        """(block, hash) of all that the contract got, in the blocks that the chain still shows."""
        shown = [self.call("eth_getBlockByNumber", hex(number), True)
                 for number in range(self.newest() + 1)]
        return {(int(block["number"], 16), sent["hash"])
                for block in shown if block
                for sent in block["transactions"] if sent["to"] == contract}

    def close(self) -> None:
        self.process.kill()
        self.process.wait()


class Door:
    """The chain as one node sees it, by a proxy that may lie."""

    MOODS = ("silent", "garbage", "lies", "swallows")

    def __init__(self, chain: Chain, dice: random.Random) -> None:
        self.mood = "honest"
        self.until = 0.0  # when it is honest again
        self.dice = dice
        door = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                try:
                    answer = door.answer(chain, body)
                except (OSError, http.client.HTTPException):
                    answer = None
                if answer is None:
                    self.close_connection = True
                    return
                self.send_response(200)
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            def log_message(self, format: str, *args: Any) -> None:
                pass

        class Server(http.server.ThreadingHTTPServer):
            def handle_error(self, request: Any, client_address: Any) -> None:
                pass  # a node was killed

        self.server = Server(("127.0.0.1", 0), Handler)
        self.server.daemon_threads = True
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server.server_address[1]}/secret"

    def answer(self, chain: Chain, body: bytes) -> bytes | None:
        asked = json.loads(body)
        if time.monotonic() > self.until:
            self.mood = "honest"
        if self.mood == "silent":
            if self.dice.random() < 0.2:
                time.sleep(6)  # longer than a node waits
            return None
        if self.mood == "garbage" and self.dice.random() < 0.5:
            return self.dice.randbytes(self.dice.randrange(200))
        if self.mood == "swallows" and asked["method"] == "eth_sendRawTransaction":
            return self.says(asked, "0x" + self.dice.randbytes(32).hex())
        answer = chain.ask(body)
        if self.mood == "lies" and self.dice.random() < 0.3:
            return self.says(asked, self.lie(asked["method"], json.loads(answer).get("result")))
        return answer

    def lie(self, method: str, truth: Any) -> Any:
        if method == "eth_getTransactionReceipt":
            return {"status": "0x1", "blockNumber": "0x1"} if truth is None else None
        if method == "eth_getTransactionCount":
            return hex(max(0, int(truth, 16) + self.dice.choice((-1, 1))))
        if method == "eth_getStorageAt":
            return "0x" + self.dice.randbytes(32).hex()
        if method == "eth_getLogs":
            return []
        if method == "eth_getProof" and truth:
            truth["storageProof"] = truth["storageProof"][1:]
        return truth

    @staticmethod
    def says(asked: dict[str, Any], result: Any) -> bytes:
        return json.dumps({"jsonrpc": "2.0", "id": asked["id"], "result": result}).encode()
