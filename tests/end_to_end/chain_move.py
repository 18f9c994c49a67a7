#!/usr/bin/env python3
"""Four nodes move from a contract TanjiAnchors, to which they do not write, to a TanjiAnchors2.

    chain_move.py BUILD_DIR ANVIL [--seed S]

Each member runs the command that the one before it printed. No anchor is lost on the way, and a node
that still has the old address names the new one. Then the members replace a signer."""

import argparse
import hashlib
import pathlib
import random
import re
import time

from alliance import Api
from anchor_chaos import Story
from cluster import Node
from kill_watch import size_and_root
from local_chain import CHAIN
from story import check, until

CODE = pathlib.Path(__file__).resolve().parents[1] / "chain/TanjiAnchors.bin"
THRESHOLD = 3
# Of the curve secp256k1: the order of its generator, and the generator's x. Its y is even.
ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141
GENERATOR_X = 0x79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798


def chain_signature(secret: int, digest: bytes) -> bytes:
    """In the form of EIP-2098. The nonce is 1, which gives the key away and needs no library."""
    s = (int.from_bytes(digest) + GENERATOR_X * secret) % ORDER
    s_and_parity = s if s <= ORDER // 2 else (ORDER - s) | 1 << 255
    return GENERATOR_X.to_bytes(32) + s_and_parity.to_bytes(32)


class Move(Story):
    def make_contract(self, signers: list[str]) -> str:
        """The old one, as an earlier version made it."""
        genesis = (self.cluster.alliance.data / "genesis.json").read_bytes()
        addresses = sorted(signer[2:].rjust(64, "0") for signer in signers)
        words = [hashlib.sha256(genesis).hexdigest(), f"{96:064x}", f"{THRESHOLD:064x}",
                 f"{len(addresses):064x}", *addresses]
        return self.transact({"data": "0x" + CODE.read_text().strip() + "".join(words)})

    def transact(self, fields: dict[str, str]) -> str:
        """Returns the address of the contract that the transaction has made, if any."""
        sent = self.chain.call("eth_sendTransaction", {
            "from": self.chain.call("eth_accounts")[0], "gas": hex(3_000_000), **fields})
        receipt = until(lambda: self.chain.call("eth_getTransactionReceipt", sent),
                        "the chain does not execute the transaction")
        check(receipt["status"] == "0x1", "the chain refuses the transaction")
        return receipt["contractAddress"] or ""

    def keccak(self, data: bytes) -> bytes:
        return bytes.fromhex(self.chain.call("web3_sha3", "0x" + data.hex())[2:])

    def anchor_in_old_contract(self) -> None:
        """Writes the newest certificate there, as the nodes of an earlier release did."""
        until(self.grow, "the ledger does not grow")
        self.cluster.await_same()
        note = Api(self.cluster.nodes[0].port).ask("GET", "/log/checkpoint")[1]
        size, root = size_and_root(note)
        hashes = root + hashlib.sha256(note.encode()).digest()
        place = CHAIN.to_bytes(8) + bytes.fromhex(self.contract[2:])
        digest = self.keccak(b"tanji/anchor@v1\n" + place + size.to_bytes(8) + hashes)
        signers = sorted(self.cluster.nodes, key=lambda node: self.tanjid(node, "key"))[:THRESHOLD]
        keys = [int(next(node.folder.rglob("chain.key")).read_text(), 16) for node in signers]
        signatures = b"".join(chain_signature(key, digest) for key in keys)
        data = self.keccak(b"anchor(uint64,bytes32,bytes32,bytes)")[:4] + size.to_bytes(32) + hashes
        data += (4 * 32).to_bytes(32) + len(signatures).to_bytes(32) + signatures
        self.transact({"to": self.contract, "data": "0x" + data.hex()})

    def await_alarm(self) -> None:
        step = "`tanjid chain move --begin`"
        until(lambda: all(step in self.read_failure(node) for node in self.cluster.nodes),
              f"not every node asks for the move: {self.folder}")
        check(step in self.tanjid(self.cluster.nodes[0], "status"), "the status has no alarm")
        check(not self.chain.anchors(self.contract), "a node has written to the old contract")

    def await_anchors(self, contract: str, count: int) -> None:
        def has_them() -> bool:
            self.grow()
            return len(self.chain.anchors(contract)) >= count
        until(has_them, f"{contract} gets no {count} anchors: {self.folder}")

    def move(self) -> str:
        """Returns the new contract."""
        said = self.tanjid(self.cluster.nodes[0], "move", "--begin")
        print(said, flush=True)
        new = re.findall(r"^new +(0x[0-9a-f]{40})", said, re.MULTILINE)[0]
        for node in self.cluster.nodes[1:THRESHOLD]:
            command = re.findall(r"^tanjid chain (move .*)$", said, re.MULTILINE)[-1]
            if node is self.cluster.nodes[THRESHOLD - 1]:
                self.set_contract(node, new)  # too early, but that does not stop the move
            said = self.tanjid(node, *command.split())
            print(said, flush=True)
        check(f'contract = "{new}"' in said, "the move does not end")
        # Whoever runs it again learns that it is done.
        check(f'contract = "{new}"' in self.tanjid(self.cluster.nodes[3], "move", new),
              "the last member does not see the move")
        return new

    def set_contract(self, node: Node, new: str) -> None:
        file = node.folder / "node.toml"
        file.write_text(file.read_text().replace(self.contract, new))

    def read_failure(self, node: Node) -> str:
        return "\n".join(line for line in node.log.read_text().splitlines()
                         if "anchor.failed" in line)

    def follow(self, new: str) -> None:
        """The nodes say where the members went, and get the new setting one by one."""
        old = self.contract

        def name_successor() -> bool:
            self.grow()
            return any(f"left the contract {old} to {new}" in self.read_failure(node)
                       for node in self.cluster.nodes)
        until(name_successor, f"no node names the successor: {self.folder}")
        for node in self.cluster.nodes:
            node.stop()
            self.set_contract(node, new)
            node.launch()
            self.cluster.await_ready()

    def replace_signer(self) -> None:
        """The fourth member leaves. Two of the others are enough from now on."""
        keys = [self.tanjid(node, "key").strip() for node in self.cluster.nodes[:3]]
        said = self.tanjid(self.cluster.nodes[0], "signers", *keys, "--threshold", "2")
        for node in self.cluster.nodes[1:THRESHOLD]:
            command = re.findall(r"^tanjid chain (signers .*)$", said, re.MULTILINE)[-1]
            said = self.tanjid(node, *command.split())
        print(said, flush=True)
        shown = self.tanjid(self.cluster.nodes[3], "signers")
        check("2 of 3 have to sign" in shown and "this node" not in shown, shown)

    def tell(self) -> None:
        self.prepare()
        self.await_alarm()
        self.anchor_in_old_contract()
        self.anchor_in_old_contract()
        old, new = self.contract, self.move()
        last = self.chain.anchors(old)
        self.follow(new)
        self.await_anchors(new, 2)
        check(self.chain.anchors(old) == last, "the old contract took an anchor after the move")
        self.replace_signer()
        self.await_anchors(new, len(self.chain.anchors(new)) + 2)
        self.contract = new
        self.compare()
        # An auditor who knows only the new address compares both.
        compared = [one["contract"] for one in self.audit()["contracts"] if one["compared"]]
        check(compared == [old, new], f"the audit has compared {compared}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("anvil")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    options = parser.parse_args()
    options.nodes = 4
    print(f"chain_move: seed {options.seed}", flush=True)
    begun = time.monotonic()
    story = Move(options)
    try:
        story.tell()
    finally:
        story.close()
    print(f"chain_move: ok after {time.monotonic() - begun:.0f} s")


if __name__ == "__main__":
    main()
