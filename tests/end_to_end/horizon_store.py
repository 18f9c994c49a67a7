"""Steps of horizon.py for a node's disk: a crash and a join during the sweep, equal snapshots, backup, fsck
and a successor. By hand, it runs them on a backlog that keeps the sweep busy for many blocks:

    horizon_store.py FOLDER_OF_THE_PROGRAMS RCLONE RCLONE_THAT_SERVES_S3
"""

import hashlib
import json
import os
import struct
import subprocess

from alliance import Api
from rules_4 import NODES, YEAR, ask
from story import until

HORIZON_KEY = b"7horizon\0"


def cursor_at(url):
    status, text = ask(url + "/v1/ledger")
    return json.loads(text).get("history", {}).get("leaf", 0) if status == 200 else 0


def newest_snapshot(story, name):
    """Its manifest and rows. Both are empty if there is none, or if it was deleted meanwhile."""
    try:
        folder = max((story.folder / f"city/{name}/data/snapshots").glob("0*"))
        frames = b"".join(chunk.read_bytes() for chunk in sorted(folder.glob("chunk-*.zst")))
        manifest = (folder / "manifest").read_bytes()
    except (ValueError, FileNotFoundError):
        return b"", {}
    state, rows, at = subprocess.check_output(["zstd", "-d"], input=frames), {}, 0
    while at < len(state):
        key, value = struct.unpack_from(">II", state, at)
        at += 8 + key + value
        rows[state[at - value - key:at - value]] = state[at - value:at]
    return manifest, rows


def metric(story, member, name):
    return int(float(ask(story.url_of(member, admin=True) + "/metrics")[1].split(f"\ntanji_{name} ")[1].split()[0]))


def next_snapshot(story):
    """Adds blocks until a snapshot is due, and waits for it."""
    due = metric(story, "metro", "raft_applied_index") // 16 * 16 + 16
    while metric(story, "metro", "raft_applied_index") < due:
        now = int(story.clock.now() * 1000)
        offer = {**story.signer.offer("", 1, None), "offer": f"grid.f{now}", "opens_at": now, "closes_at": now + 10**6}
        story.send("offer.publish", offer, "grid")
    until(lambda: all(metric(story, member, "snapshot_block") >= due for member in NODES), "the snapshot is written")


def init(story, name, port, *words):
    story.run("tanjid", "init", "--data-dir", f"city/{name}/data", "--out", f"city/{name}",
              "--listen", f"127.0.0.1:{port}", "--peers", f"127.0.0.1:{port + 1}", "--admin", f"127.0.0.1:{port + 2}",
              *words)


def init_learner(story, name, number, *words):
    init(story, name, story.port + 40, "--address", f"127.0.0.1:{story.port + 41}", "--genesis", "city/genesis.json",
         "--member", "grid", "--join", number, "--learner", *words)


def before_sweep(story):
    """The horizon passes December, but not February yet."""
    init_learner(story, "joiner", 5)
    story.tanji("membership", "decide", "--add", "city/joiner/node-5.json", by=story.governors)
    next_snapshot(story)
    assert sum(key[:1] == b"e" for key in newest_snapshot(story, "metro")[1]) >= len(story.old_rides)
    story.go_to(YEAR + 1, 4, 15)
    until(lambda: cursor_at(story.url_of("certco")) > story.old_leaf, "the sweep begins")
    story.kill("certco")
    story.killed_at = cursor_at(story.url)
    story.launch("certco")
    until(story.is_ready, "the nodes are ready")
    next_snapshot(story)
    until(lambda: all(metric(story, member, "log_first_block") > 2 for member in NODES), "the logs are pruned")
    story.launch("joiner")
    until(lambda: newest_snapshot(story, "joiner")[0], "the new node installs a snapshot")
    rows = newest_snapshot(story, "joiner")[1]
    story.joined_at = int.from_bytes(rows[HORIZON_KEY][:8], "big")
    assert b"l" + story.old_leaf.to_bytes(8, "big") not in rows and b"l" + bytes(8) in rows


def after_sweep(story):
    joiner = f"http://127.0.0.1:{story.port + 40}"
    until(lambda: ask(joiner + "/readyz")[0] == 200 and cursor_at(joiner) == cursor_at(story.url), "it catches up")
    cursor = cursor_at(joiner)
    print(f"killed at leaf {story.killed_at} and joined at leaf {story.joined_at} of {cursor}")
    assert max(story.killed_at, story.joined_at) < cursor
    next_snapshot(story)
    until(lambda: len({newest_snapshot(story, name)[0] for name in (*NODES, "joiner")}) == 1, "equal snapshots")
    tags = [value for key, value in newest_snapshot(story, "joiner")[1].items() if key[:1] == b"e"]
    assert all(cursor <= int.from_bytes(value[:8], "big") < 2**63 for value in tags), tags
    until(lambda: min(each["size"] for each in story.rows("/v1/checkpoints")) > story.old_leaf, "checkpoints go")
    story.run("tanjid", "backup", "--data-dir", "city/certco/data", "--to", "backup")
    story.kill("joiner")
    story.tanji("membership", "decide", "--remove", 5, by=story.governors)


def at_end(story):
    """All nodes crash. One member goes on from the backup."""
    card = story.old_rides[0].card
    points, cursor = story.points(card), cursor_at(story.url)
    story.tanji("open", "--until", "certified", by="wallet")
    size = story.get("/v1/ledger")["size"]
    until(lambda: metric(story, "certco", "ledger_size") >= size, "certco has all blocks")
    story.run("tanjid", "backup", "--data-dir", "city/certco/data", "--to", "backup")
    for member in NODES:
        story.kill(member)
    story.run("tanjid", "backup", "check", "backup")
    init_learner(story, "restored", 6, "--from", "backup")
    assert any(story.spool("restored").glob(f"private/hashes/*/*/*/{story.old_batch}"))
    for name in ("certco", "joiner", "restored"):
        story.run("tanjid", "fsck", "--data-dir", f"city/{name}/data")
    archived = next(story.spool("restored").glob(f"private/hashes/*/*/*/{story.old_batch}"))
    archived.write_bytes(archived.read_bytes()[:-1])
    story.run("tanjid", "fsck", "--data-dir", "city/restored/data", refused="does not match the ledger")

    story.run("tanjid", "init", "--keys-only", "--member", "metro", "--address", f"127.0.0.1:{story.port + 1}",
              "--data-dir", "city/successor/data", "--out", "city/metro")
    story.run("tanjid", "successor", "plan", "--from", "backup", "--origin", "log.example/city-2", "--reason", "a fire",
              "--out", "successor.json", "city/metro/metro.member.json")
    for member in NODES:
        story.run("tanjid", "successor", "sign", "successor.json", "--key", story.key_file(member), "--disk-lost")
    init(story, "successor", story.port, "--member", "metro", "--genesis", "successor.json", "--from", "backup")
    story.tokens["wallet"] = story.run("tanjid", "token", "add", "--member", "wallet",
                                       "--data-dir", "city/successor/data").strip()
    story.launch("successor")
    until(lambda: story.is_ready() and ask(story.url + "/readyz")[0] == 200, "the successor is ready")
    story.tanji("trust", "add", "successor.json")
    assert cursor_at(story.url) >= cursor
    story.get(f"/v1/leaves/{story.old_leaf}")  # from certco's archive, which its backup has
    status, text = Api(story.port).ask("POST", "/v1/commands", story.old_sale)
    assert status == 410 and "command_too_old" in text, text
    story.signer.facts["ledger"] = hashlib.sha256((story.folder / "successor.json").read_bytes()).hexdigest()
    story.resubmit_old_batch()
    assert story.points(card) == points
    story.hook("on_successor")


def play_with_backlog(story):
    """The clock jumps only once, so the crash and the join both fall into one run of the sweep."""
    story.found()
    story.old_rides = story.rides(f"{YEAR}-12-26", 30)
    (story.old_batch,), _ = story.report("first.csv", story.old_rides)
    story.attest(story.old_batch)
    story.old_sale, story.old_leaf = story.sell(story.old_rides[0].card)
    story.records = [story.get(f"/v1/records/{story.old_batch}/{n}", "metro") for n in range(30)]
    rides = story.rides(f"{YEAR}-12-26", int(os.environ.get("TANJI_ACCOUNTS", 5_000)))
    for day in range(1, 26):
        rows = [ride.row().replace("-12-26", f"-12-{day:02}").replace(",R", f",R{day}-") for ride in rides]
        name = story.save(f"{day}.csv", "operator,rider,ride,start,end,km", *rows)
        story.attest(*story.import_file(name, "--methodology", "metro-shenzhen@1", by="metro")[0])
    story.tanji("send", "history.set", "days=90", by=story.governors)
    story.go_to(YEAR + 1, 2, 2)
    story.await_alarm("metro", "has not reached the object store")
    story.await_archived()
    before_sweep(story)
    story.await_sweep()
    after_sweep(story)
    assert "audit: ok" in story.tanji("audit", story.url)
    at_end(story)


if __name__ == "__main__":
    import horizon
    horizon.play = play_with_backlog
    horizon.main()
