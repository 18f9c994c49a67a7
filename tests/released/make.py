#!/usr/bin/env python3
"""Makes the data that a release leaves behind, with the programs of that release.

    tests/released/make.py FOLDER_OF_ITS_PROGRAMS COMMIT

tests/released/COMMIT/ gets two packed data directories and a backup, what the node said at many addresses, all
names that programs and scripts use, and for the unit tests the blocks of the first ledger with the
roots and manifests that it had. archive.py and consortium.py add an archive, a founding in progress, gateways'
databases with their offices, a meter, an open recovery and backups, and a replica. local_files.py adds what
importers, tills, browsers and the access log keep, and plans.py the founding plans.
The data is synthetic. What a release wrote is never made again: it has to
open as it is. Only the newest release keeps its interface.txt, and breaks.txt begins anew with it.
"""

import base64
import json
import lzma
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE))
import archive  # noqa: E402
import consortium  # noqa: E402
import local_files  # noqa: E402
import plans  # noqa: E402
from answers import routes, saved  # noqa: E402
from city import City  # noqa: E402
from interface import everything  # noqa: E402
from programs import Json, Release, ask, pack, scratch_folder, until  # noqa: E402

SNAPSHOT_EVERY = 8
KEEP_BLOCKS = 12
LOG_PAGE = 32_768  # of a write-ahead log of RocksDB
BLOCK_HEADER = 272


class Recorded:
    """Blocks, roots and manifests of an unpruned ledger, for tests/ledger/released_test.cpp."""

    def __init__(self, data: pathlib.Path) -> None:
        self.data = data
        self.blocks: dict[int, bytes] = {}
        self.manifests: dict[str, str] = {}

    def look(self) -> None:
        """To be called before each start: a node that starts moves its blocks into tables."""
        self.blocks |= blocks_of(self.data / "log")
        self.manifests |= {str(int(each.parent.name)): each.read_bytes().hex()
                           for each in sorted(self.data.glob("snapshots/*/manifest"))}

    def facts(self, rows: list[Json]) -> Json:
        roots = {row["index"]: [row["size"], row["root"]] for row in rows}
        numbers = range(1, len(roots) + 1)
        return {"blocks": [base64.b64encode(self.blocks[number]).decode() for number in numbers],
                "roots": [roots[number] for number in numbers], "manifests": self.manifests}


def filing_routes(release: Release) -> list[tuple[str, str]]:
    inventory, declaration = (release.rows(path)[0]["id"] for path in ("/v1/inventories", "/v1/declarations"))
    paths = [f"/v1/inventories/{inventory}{tail}" for tail in ("", "/retirements", "/code")]
    paths += [f"/v1/declarations/{declaration}{tail}" for tail in ("", "/code")]
    return [(path, "") for path in ("/v1/inventories", "/v1/declarations", *paths)]


def live_in_a_city(release: Release, target: pathlib.Path) -> None:
    city = City(release)
    recorded = Recorded(release.folder / "city/metro/data")
    city.live()
    release.stop()
    recorded.look()
    city.go_on_today()
    rows = release.rows("/v1/blocks")
    release.stop()
    recorded.look()
    (target / "blocks.json").write_text(json.dumps(recorded.facts(rows), indent=0) + "\n")
    release.start("start", "-c", "city/metro/node.toml")
    city.erase()
    tokens = {path.stem: path.read_text().strip()
              for path in sorted((release.folder / "city/keys").glob("*.token"))}
    paths = routes(release.url, tokens, list(city.accounts.values())) + filing_routes(release)
    paths += [(f"/v1/accounts/{each}/earned", "wallet") for each in city.accounts.values()]
    answers = saved(release.url, paths, tokens)
    with lzma.open(target / "answers.xz", "wt", encoding="utf-8", preset=9) as file:
        file.writelines(json.dumps(each, ensure_ascii=False) + "\n" for each in answers)
    names = everything(release.programs, release.url, f"http://127.0.0.1:{release.port + 2}")
    for earlier in HERE.glob("*/interface.txt"):
        earlier.unlink()
    (target / "interface.txt").write_text("\n".join(sorted(names)) + "\n")
    release.run("tanjid", "backup", "--data-dir", "city/metro/data", "--to", "backup")
    release.stop()


def live_with_snapshots(release: Release) -> None:
    """One node whose first blocks are pruned."""
    release.run("tanjid", "cluster", "new", "--members", "metro", "--origin", "log.example/released",
                "--out", "pruned", "--loopback", "--port", release.port, "--snapshot-every",
                SNAPSHOT_EVERY)
    release.start("start", "-c", "pruned/metro/node.toml", "--set",
                  f"storage.log_keep_blocks={KEEP_BLOCKS}", "--set", "storage.flush_s=1")
    for number in range(4 * SNAPSHOT_EVERY):
        release.run("tanji", "open", f"{number + 1:032x}", "--key", "pruned/metro/metro.key")
    metrics = f"http://127.0.0.1:{release.port + 2}/metrics"
    until(lambda: any(line.startswith("tanji_log_first_block ") and float(line.split()[1]) > SNAPSHOT_EVERY
                      for line in ask(metrics)[1].splitlines()), "blocks are pruned")
    release.stop()


def blocks_of(log: pathlib.Path) -> dict[int, bytes]:
    """The blocks out of the write-ahead log of the log store, pruned ones too."""
    blocks: dict[int, bytes] = {}
    for file in sorted(log.glob("*.log")):
        raw, text, at = file.read_bytes(), b"", 0
        while at + 7 <= len(raw):
            if LOG_PAGE - at % LOG_PAGE < 7:
                at += LOG_PAGE - at % LOG_PAGE
                continue
            size, kind = int.from_bytes(raw[at + 4:at + 6], "little"), raw[at + 6]
            recycled = 4 if kind >= 5 else 0
            text += raw[at + 7 + recycled:at + 7 + recycled + size]
            at += 7 + recycled + size
        at = text.find(b"TJBK\0\1")
        while at >= 0:
            # A log that was pruned also keeps the header before its first block: seen later.
            size = BLOCK_HEADER + int.from_bytes(text[at + 92:at + 96], "big")
            blocks.setdefault(int.from_bytes(text[at + 48:at + 56], "big"), text[at:at + size])
            at = text.find(b"TJBK\0\1", at + 6)
    return blocks


def main() -> int:
    programs, commit = sys.argv[1:3]
    target = HERE / commit
    target.mkdir()
    with scratch_folder() as folder:
        live_in_a_city(Release(programs, folder), target)
        pack(folder / "city", target / "city.tar.xz")
        pack(folder / "backup", target / "backup.tar.xz")
        live_with_snapshots(Release(programs, folder))
        pack(folder / "pruned", target / "pruned.tar.xz")
        archive.record(programs, folder, target)
    consortium.record(programs, target)
    local_files.record(programs, target)
    plans.record(programs, target)
    return 0


if __name__ == "__main__":
    sys.exit(main())
