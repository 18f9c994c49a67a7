#!/usr/bin/env python3
"""A stand-in for the web3 RPC of FISCO BCOS 3, in front of another chain. Standard library only.

    like_fisco.py PORT URL_OF_THE_CHAIN

It differs from Ethereum as the source of FISCO BCOS 3.16 does (bcos-rpc/web3jsonrpc): there is no eth_getProof,
state is always the newest, `finalized` is `latest`, gas is free, and a block's hash is not that of its fields.
The first request for the latest block at the path /late gets block 1, as if later ones came just after it.
At the path /busy, a new block arrives before each request for the final one."""

import hashlib
import http.server
import json
import sys
import urllib.request
from typing import Any

IGNORE_THEIR_BLOCK = ("eth_getStorageAt", "eth_getCode", "eth_getTransactionCount", "eth_getBalance")


def answer(asked: dict[str, Any]) -> dict[str, Any]:
    method, head = asked["method"], {"jsonrpc": "2.0", "id": asked["id"]}
    if method == "eth_getProof":
        return {**head, "error": {"code": -32601, "message": "Method not found"}}
    if method == "eth_gasPrice":
        return {**head, "result": "0x0"}
    asked["params"] = ["latest" if each == "finalized" else each for each in asked["params"]]
    if method in IGNORE_THEIR_BLOCK:
        asked["params"][-1] = "latest"
    request = urllib.request.Request(sys.argv[2], json.dumps(asked).encode(), {"Content-Type": "application/json"})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as reply:
        told: dict[str, Any] = json.load(reply)
    if method == "eth_getBlockByNumber" and (block := told.get("result")):
        block.update(hash="0x" + hashlib.sha256(block["hash"].encode()).hexdigest(), baseFeePerGas="0x0")
    return told


class Handler(http.server.BaseHTTPRequestHandler):
    was_late = False

    def do_POST(self) -> None:
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/late" and asked["params"] == ["latest", False] and not Handler.was_late:
            Handler.was_late, asked["params"][0] = True, "0x1"
        if self.path == "/busy" and asked["params"] == ["finalized", False]:
            answer({**asked, "method": "evm_mine", "params": []})
        body = json.dumps(answer(asked)).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:
        pass


if __name__ == "__main__":
    http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
