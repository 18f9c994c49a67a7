"""Builds the request bodies that cost a server the most, for anonymous_cost.py. None needs a registered key."""

import base64
import dataclasses
import hashlib
import itertools
import json
import os
import string
import struct
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

KIB, MIB = 1 << 10, 1 << 20
JSON, NDJSON, CONTAINER = "application/json", "application/x-ndjson", "application/vnd.tanji.batch+cereal"
COMMAND = "application/vnd.tanji.command+json"
COMMANDS_MAX, SIGNATURES_MAX, PAYLOAD_MAX, RECORDS_MAX = 500, 16, 38_000, 10_000
NAMES = ["".join(pair) for pair in itertools.product(string.ascii_letters + string.digits + "_-", repeat=2)]


@dataclasses.dataclass
class Body:
    name: str
    content: bytes
    media_type: str = JSON
    query: str = ""
    headers: Mapping[str, str] = dataclasses.field(default_factory=dict)


def compact(value: Any) -> bytes:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def b64(raw: bytes) -> str:
    return base64.b64encode(raw).decode()


def wide_object(names: Iterable[str]) -> bytes:
    return compact(dict.fromkeys(names, 0))


def shapes(size: int) -> Iterator[tuple[str, bytes]]:
    """JSON objects of at most this size that are slow to parse."""
    members = min(len(NAMES), size // 8)
    for name, element in (
            ("wide objects", wide_object(NAMES[:members])),
            ("long names", wide_object("x" * 200 + each for each in NAMES[:min(members, size // 210)])),
            ("objects of 32", wide_object(NAMES[:32])),
            ("nested arrays", b"[" * 12 + b"]" * 12),
            ("numbers", compact([0] * 500)),
            ("escapes", b'"' + b"\\n" * 500 + b'"')):
        yield name, b'{"a":[' + b",".join([element] * ((size - 8) // (len(element) + 1))) + b"]}"


def at_most(size: int, count: int, make: Callable[[], bytes]) -> list[bytes]:
    """As many as fit, each with one separator."""
    first = make()
    return [first, *(make() for _ in range(min(count, size // (len(first) + 1)) - 1))]


def in_tiny_chunks(size: int) -> bytes:
    return b"1\r\n \r\n" * size + b"0\r\n\r\n"


class Key:
    def __init__(self) -> None:
        self.secret = Ed25519PrivateKey.generate()
        self.public = self.secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self.id = hashlib.sha256(b"tanji/key@v1\n\x01" + self.public).hexdigest()[:32]

    def sign(self, payload: bytes, media_type: str = COMMAND) -> dict[str, str]:
        message = f"DSSEv1 {len(media_type)} {media_type} {len(payload)} ".encode() + payload
        return {"keyid": self.id, "sig": b64(self.secret.sign(message))}


def envelope(payload: bytes, signatures: Iterable[Any] = (), media_type: str = COMMAND) -> bytes:
    return compact({"payloadType": media_type, "payload": b64(payload), "signatures": list(signatures)})


def group_root(payloads: list[bytes]) -> bytes:
    if len(payloads) == 1:
        return hashlib.sha256(b"\0tanji/group@v1\n" + payloads[0]).digest()
    half = 1 << (len(payloads) - 1).bit_length() - 1
    return hashlib.sha256(b"\x01" + group_root(payloads[:half]) + group_root(payloads[half:])).digest()


class Commands:
    """Commands for one ledger. `get` reads a public route of its node."""

    def __init__(self, get: Callable[[str], Any]) -> None:
        self.ledger = get("/v1/ledger")["ledger"]
        self.methodology = get("/v1/methodologies/metro-shenzhen@1")
        self.factors = get("/v1/factors/public-factors-core@1")
        self.keys = [Key() for _ in range(SIGNATURES_MAX)]

    def payload(self, kind: str, body: bytes) -> bytes:
        head = {"type": kind, "v": 1, "ledger": self.ledger, "id": os.urandom(16).hex(),
                "not_after": int(time.time() * 1000) + 600_000, "salt": os.urandom(16).hex()}
        return compact(head)[:-1] + b',"body":' + body + b"}"

    def opening(self, keys: int) -> bytes:
        """It brings its own keys, so the node verifies their signatures."""
        return self.payload("account.open", compact({
            "account": os.urandom(16).hex(), "kind": "user", "owner": None,
            "keys": [b64(key.public) for key in self.keys[:keys]]}))

    def own_signatures(self, payload: bytes, keys: slice, are_valid: bool) -> list[dict[str, str]]:
        return [key.sign(payload if are_valid else os.urandom(8)) for key in self.keys[keys]]

    def signed_opening(self, keys: int, are_valid: bool) -> bytes:
        payload = self.opening(keys)
        return envelope(payload, self.own_signatures(payload, slice(keys), are_valid))

    def slow_payloads(self) -> Iterator[tuple[str, str, bytes]]:
        """Each with its name, type and body."""
        for name, shape in shapes(PAYLOAD_MAX - 300):
            yield f"proposal of {name}", "proposal.open", b'{"action":' + shape + b',"expires_at":0}'
            # The node reads an invalid body again under each version of the rules.
            yield f"invalid proposal of {name}", "proposal.open", b'{"action":' + shape + b"}"
        scope = [f"a{n * 7919 % 1000:03}" for n in range(330)]
        yield "long scopes", "member.admit", compact({
            "member": "new", "name": {"en": "a", "zh": "a"}, "region": "CN", "keys": [],
            "roles": [{"role": "provider", "scope": scope, "rank": None, "until": None}] * 16})
        for count in (1, 25):
            document = {**self.methodology, "methodology": "new@1", "vectors": self.methodology["vectors"] * count}
            yield f"methodology, vectors × {count}", "methodology.publish", compact(
                {"scheme": "sz-ph", "document": compact(document).decode()})
        yield "factors", "factors.publish", compact({"document": compact(self.factors).decode()})

    def envelopes(self, size: int, count: int) -> Iterator[tuple[str, list[bytes]]]:
        for keys, are_valid in itertools.product((1, 2, SIGNATURES_MAX), (True, False)):
            name = f"{keys} {'valid' if are_valid else 'invalid'} own signatures"
            yield name, at_most(size, count, lambda: self.signed_opening(keys, are_valid))
        for name, kind, body in self.slow_payloads():
            yield name, at_most(size, count, lambda: envelope(self.payload(kind, body)))

    def groups(self) -> Iterator[tuple[str, bytes]]:
        def group(payloads: list[bytes], keys: int, are_valid: bool) -> bytes:
            root = compact({"count": len(payloads), "root": group_root(payloads).hex()})
            shared = self.keys[0].sign(root if are_valid else b"", "application/vnd.tanji.command-group+json")
            return compact({"signatures": [shared], "commands": [
                {"payload": b64(each), "signatures": self.own_signatures(each, slice(1, keys), are_valid)}
                for each in payloads]})

        for keys, are_valid in itertools.product((1, 2, SIGNATURES_MAX), (True, False)):
            count = min(COMMANDS_MAX, MIB // len(self.signed_opening(keys, True)))
            name = f"{keys} {'valid' if are_valid else 'invalid'} own signatures"
            yield name, group([self.opening(keys) for _ in range(count)], keys, are_valid)
        for name, kind, body in self.slow_payloads():
            yield name, group(at_most(MIB * 7 // 10, COMMANDS_MAX, lambda: self.payload(kind, body)), 1, True)

    def records(self, count: int) -> list[dict[str, Any]]:
        now = int(time.time())
        return [{"record": 1, "account": os.urandom(16).hex(), "source": "event", "tag": os.urandom(32).hex(),
                 "start": now - 7200, "end": now - 3600, "region": "440305", "quality": "A", "inputs": ["8600"],
                 "keys": [], "readings": None, "evidence": None, "salt": os.urandom(16).hex()} for _ in range(count)]

    def batch(self) -> bytes:
        """A dry run of it needs no signature."""
        zero = "0" * 64
        header = self.payload("activity.submit", compact({
            "provider": "metro", "scheme": "sz-ph", "methodology": "metro-shenzhen@1", "methodology_digest": zero,
            "factors": "public-factors-core@1", "factors_digest": zero, "programme": None, "rank": "operator",
            "region": "440305", "period_start": 0, "period_end": 1, "count": RECORDS_MAX, "records_root": zero,
            "evidence_count": 0, "evidence_root": hashlib.sha256().hexdigest(), "corrects": None}))
        return b"\n".join([envelope(header.replace(b'"v":1', b'"v":2')), *map(compact, self.records(RECORDS_MAX))])

    def container(self) -> Body:
        """The node should refuse its header before it reads the records."""
        header = self.opening(1)
        record = (os.urandom(16) + b"\x01" + os.urandom(32) + struct.pack(">QQ", 1, 2) + b"\x06440305A\x08" +
                  bytes(64 + 1 + 4 + 64) + os.urandom(16))
        content = (struct.pack(">I", len(header)) + header + struct.pack(">I", RECORDS_MAX) +
                   (struct.pack(">I", len(record)) + record) * RECORDS_MAX)
        signature = "keyid={keyid}; sig={sig}".format(**self.keys[0].sign(header))
        return Body("10,000 records", content, CONTAINER, headers={"Tanji-Signature": signature})


def with_dry_runs(bodies: Iterable[Body]) -> Iterator[Body]:
    for body in bodies:
        yield body
        yield dataclasses.replace(body, name=body.name + ", dry run", query="?dry_run=true")


def any_json(size: int) -> Iterator[Body]:
    for name, shape in shapes(size):
        yield Body(name, shape)


def for_node(path: str, media_type: str, commands: Commands, checkpoint: str) -> Iterator[Body]:
    """`checkpoint` is the node's newest one."""
    if media_type == CONTAINER:
        yield commands.container()
    elif path == "/v1/activities":
        yield Body("10,000 records, dry run", commands.batch(), NDJSON, "?dry_run=true")
        yield from (Body(name, shape + b"\n", NDJSON) for name, shape in shapes(4 * MIB - 1))
    elif media_type == NDJSON:
        yield from with_dry_runs(Body(name, b"\n".join(lines), NDJSON)
                                 for name, lines in commands.envelopes(4 * MIB, COMMANDS_MAX))
        for size in (2 * KIB - 1, 4 * KIB - 1, 64 * KIB, 400 * KIB, 4 * MIB - 1):
            for name, shape in shapes(size):
                lines = at_most(4 * MIB, COMMANDS_MAX, lambda: shape)
                yield Body(f"{len(lines)} lines of {name}", b"\n".join(lines), NDJSON)
        yield Body("empty lines", b"\n" * (4 * MIB), NDJSON)
        yield Body("chunks of one byte", in_tiny_chunks(4 * MIB), NDJSON, headers={"Transfer-Encoding": "chunked"})
    elif path == "/v1/groups":
        yield from any_json(MIB)
        yield from with_dry_runs(Body(name, group) for name, group in commands.groups())
    elif path in ("/v1/recompute", "/v1/estimate"):
        yield from any_json(MIB)
        yield Body("1,000 records", compact({
            "methodology": "metro-shenzhen@1", "factors": "public-factors-core@1", "records": commands.records(1000)}))
    elif path == "/witness/add-checkpoint":
        text, signatures = checkpoint.split("\n\n")
        repeated = f"old 0\n\n{text}\n\n" + signatures.splitlines(keepends=True)[0] * 64
        yield Body("64 valid signatures", repeated.encode(), media_type)
    elif media_type == COMMAND:
        signature = "keyid={keyid}; sig={sig}".format(**commands.keys[0].sign(b""))
        for name, kind, body in commands.slow_payloads():
            yield Body(name, commands.payload(kind, body), COMMAND, headers={"Tanji-Signature": signature})
    else:
        yield from any_json(64 * KIB)
        yield from with_dry_runs(Body(name, lines[0]) for name, lines in commands.envelopes(64 * KIB, 1))


def for_gateway(is_open: bool) -> Iterator[Body]:
    """`is_open`: the route asks for no credential, so its handler reads the body."""
    yield from any_json(MIB)
    if is_open:
        yield Body("chunks of one byte", in_tiny_chunks(MIB), headers={"Transfer-Encoding": "chunked"})
        for kind, (name, shape) in itertools.product(("peer", "offer-details"), shapes(MIB * 74 // 100)):
            signed = envelope(shape, [Key().sign(b"")], f"application/vnd.tanji.{kind}+json")
            yield Body(f"{kind} envelope of {name}", signed)
