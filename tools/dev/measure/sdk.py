"""The requests that a version of the SDK makes, recorded by wallet_requests.mjs, and the same for other holders."""

import dataclasses
import json
import pathlib
import secrets
import shutil
from collections.abc import Sequence

from gateway_sales import Json
from place import Missing, Place
from programs import HERE, ROOT

LIBRARIES = ROOT / "api/js/node_modules"


@dataclasses.dataclass(frozen=True)
class Recording:
    account: str
    opening: list[Json]  # each with `path` and `headers`
    refresh: list[Json]
    receipts: int  # that the opening got
    poll: str
    store: str  # the phone's, afterwards

    def repeat(self, requests: Sequence[Json], account: str, grant: str) -> list[bytes]:
        """These requests as the browser of another account's holder sends them."""
        def written(path: str, headers: dict[str, str]) -> bytes:
            fields = {"Host": "127.0.0.1", "Accept-Encoding": "gzip", **headers}
            if "Authorization" in fields:
                fields["Authorization"] = f"Bearer {grant}"
            return "\r\n".join([f"GET {path.replace(self.account, account)} HTTP/1.1",
                                *map(": ".join, fields.items()), "", ""]).encode()
        return [written(**each) for each in requests]


class Sdk:
    def __init__(self, place: Place, sources: pathlib.Path) -> None:
        """`sources` is the folder api/js of a checkout. Nothing is written there."""
        self.place, self.sources = place, sources
        self.bundle = place.folder / f"sdk-{secrets.token_hex(4)}.mjs"

    def build(self) -> None:
        if self.bundle.exists():
            return
        if not shutil.which("node") or not (LIBRARIES / ".package-lock.json").exists():  # npm writes it last
            raise Missing("Node.js, or what `npm ci` installs in api/js, is not installed")
        if not (self.sources / "src/app.ts").exists():
            raise Missing(f"there is no SDK in {self.sources}")
        entry = self.bundle.with_suffix(".ts")
        entry.write_text("".join(f"export * from {json.dumps(str(self.sources / 'src' / name))};\n"
                                 for name in ("index.ts", "app.ts")))
        self.place.run([LIBRARIES / ".bin/esbuild", entry, "--bundle", "--format=esm",
                        f"--outfile={self.bundle}"], env={"NODE_PATH": str(LIBRARIES)})

    def record(self, port: int, clock_offset_s: float, store: str) -> Recording:
        """Opens the wallet of a phone that has stored this text. `build` comes first."""
        file = self.place.folder / "phone.json"
        file.write_text(store)
        said = self.place.run(["node", HERE / "wallet_requests.mjs", self.bundle, f"http://127.0.0.1:{port}",
                               round(1_000 * clock_offset_s), file])
        return Recording(json.loads(store)["account"], **json.loads(said))
