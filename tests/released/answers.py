#!/usr/bin/env python3
"""What a release answered has to stay answerable.

    tests/released/answers.py URL FOLDER_OF_TOKENS ANSWERS

Asks a node the same again, and ends with 1 where something is missing. Leaves have
to be equal; everything else needs the same fields with values of the same kind. New fields are fine.
"""

import json
import lzma
import pathlib
import sys
import urllib.error
import urllib.request

FIXED = ("/v1/leaves/", "/v1/genesis", "/v1/blocks/", "/v1/records/", "/v1/retirements/", "/v1/sales?",
         "/v1/clearing/rows")
MOVES = {"as_of", "certified", "proof", "receipt", "certificate", "time", "index", "size", "links"}
OPEN = ("/v1", "/v1/ledger", "/v1/summary", "/v1/cluster", "/v1/evidence", "/livez", "/readyz",
        "/version", "/v1/activities", "/v1/schemes", "/v1/classes", "/v1/retirements",
        "/v1/obligations", "/v1/methodologies", "/v1/factors", "/v1/members", "/v1/memberships",
        "/log/checkpoint", "/log/policy", "/log/vkeys", "/v1/blocks", "/v1/checkpoints",
        "/v1/offers", "/v1/programmes", "/v1/problems/not_found", "/v1/genesis", "/v1/savings",
        "/v1/proposals", "/v1/decisions", "/v1/event-keys", "/v1/anchors", "/v1/problems",
        "/v1/events?after=0.0&limit=50")


def ask(url: str, path: str, token: str | None) -> tuple[int, str]:
    headers = {"Tanji-Purpose": "release check"}
    if token:
        headers["Authorization"] = "Bearer " + token
    try:
        request = urllib.request.Request(url + path, headers=headers)
        with urllib.request.urlopen(request) as answer:
            return answer.status, answer.read().decode("utf-8", "replace")
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode("utf-8", "replace")


def rows(url: str, path: str, token: str | None = None) -> list[dict]:
    status, text = ask(url, path, token)
    return json.loads(text).get("data", []) if status == 200 else []


def one_of_each(found: list[dict], field: str) -> list[dict]:
    return list({row[field]: row for row in found}.values())


def public_routes(url: str) -> list[str]:
    leaves = rows(url, "/v1/leaves?limit=500")
    texts = [json.loads(leaf["text"]) for leaf in leaves]
    last = max(leaf["leaf_index"] for leaf in leaves)
    of_type = {text["type"]: leaf["leaf_index"] for leaf, text in zip(leaves, texts)}
    found = [f"/v1/leaves/{number}" for number in of_type.values()]
    found += [f"/v1/leaves/{last}/receipt", "/v1/blocks/2", "/log/checkpoint/tip", f"/log/proof/{last}",
              f"/log/consistency?from=2&to={last}", f"/log/tile/0/000.p/{last}", f"/log/tile/entries/000.p/{last}"]
    found += [f"/v1/commands/{texts[-1]['id']}{tail}" for tail in ("", "/receipt")]
    for kind, name in (("classes", "class"), ("members", "member"), ("offers", "offer"), ("factors", "ref"),
                       ("programmes", "ref"),
                       ("methodologies", "ref"), ("memberships", "number"), ("proposals", "id"),
                       ("retirements", "id"), ("checkpoints", "size")):
        found += [f"/v1/{kind}/{row[name]}" for row in rows(url, f"/v1/{kind}")[:2]]
    found += [f"/v1/retirements/{row['id']}/certificate" for row in rows(url, "/v1/retirements")]
    found += [f"/v1/programmes/{row['slug']}/months" for row in rows(url, "/v1/programmes")]
    for member in rows(url, "/v1/members")[:1]:
        found += [f"/v1/keys/{key['keyid']}{tail}" for key in member["keys"] for tail in ("", "/commands")]
    return found


def batch_routes(batch: str) -> list[tuple[str, str]]:
    found = [(f"/v1/activities/{batch}{tail}", member) for member in ("", "metro", "certco")
             for tail in ("", "/conflicts", "/records", "/allocations", "/sample")]
    return found + [(f"/v1/records/{batch}/0{tail}", "metro") for tail in ("", "/proof", "/result-proof")]


def shop_routes(url: str, token: str | None) -> list[str]:
    """What a shop reads about its sales, with days and months that stay."""
    found = [f"/v1/{each}?merchant=shop&from=2020-01-01&to=2100-01-01" for each in ("sales", "sales/days")]
    sales = rows(url, found[0], token)
    found += ["/v1/vouchers?merchant=shop", "/v1/redemptions?merchant=shop", "/v1/clearing/months"]
    found += [f"/v1/redemptions/{sale['redemption']}" for sale in one_of_each(sales, "kind")]
    found += [f"/v1/leaves/{sale['leaf_index']}/debts" for sale in one_of_each(sales, "kind")]
    found += [f"/v1/vouchers/{each['commitment']}" for each in rows(url, "/v1/vouchers?merchant=shop", token)]
    for month in rows(url, "/v1/clearing/months", token)[:1]:
        first, second = month["members"]
        found.append(f"/v1/clearing/rows?programme={month['programme']}&month={month['month']}"
                     f"&first={first}&second={second}")
    return found


def routes(url: str, tokens: dict[str, str], accounts: list[str]) -> list[tuple[str, str]]:
    """Paths, each with the member whose token reads it ('' for none)."""
    found = [(path, "") for path in (*OPEN, *public_routes(url))]
    for row in rows(url, "/v1/activities")[:1]:
        found += batch_routes(row["id"])
    for account in accounts:
        found += [(f"/v1/accounts/{account}{tail}", "wallet")
                  for tail in ("", "/home", "/orders", "/history", "/lots", "/holds", "/records")]
    found += [(path, "shop") for path in shop_routes(url, tokens.get("shop"))]
    found += [("/v1/debts", "wallet")] + [("/v1/clearing", member) for member in tokens]
    return list(dict.fromkeys(found))


def body(text: str) -> object:
    try:
        return json.loads(text)
    except ValueError:
        return text


def saved(url: str, paths: list[tuple[str, str]], tokens: dict[str, str]) -> list[dict]:
    """What was found at them."""
    answers = []
    for path, member in paths:
        status, text = ask(url, path, tokens.get(member))
        if status == 200:
            answers.append({"path": path, "member": member, "body": body(text)})
    return answers


def kind(value: object) -> str:
    is_number = isinstance(value, (int, float)) and not isinstance(value, bool)
    return "number" if is_number else type(value).__name__


def missing(old: object, new: object, where: str, fixed: bool) -> list[str]:
    """What of `old` a client no longer finds in `new`."""
    if isinstance(old, dict) and isinstance(new, dict):
        lost = [f"{where}/{key}: gone" for key in old if key not in new]
        return lost + [each for key, value in old.items() if key in new
                       for each in missing(value, new[key], f"{where}/{key}", fixed and key not in MOVES)]
    if isinstance(old, list) and isinstance(new, list):
        lost = [f"{where}: {len(old)} entries, now {len(new)}"] if fixed and len(new) < len(old) else []
        return lost + [each for place, (one, other) in enumerate(zip(old, new))
                       for each in missing(one, other, f"{where}/{place}", fixed)]
    if fixed and old != new:
        return [f"{where}: was {str(old)[:60]!r}, is {str(new)[:60]!r}"]
    if old is not None and new is not None and kind(old) != kind(new):
        return [f"{where}: was a {kind(old)}, is a {kind(new)}"]
    return []


def main() -> int:
    url, folder, file = sys.argv[1:4]
    tokens = {path.stem: path.read_text().strip() for path in pathlib.Path(folder).glob("*.token")}
    with lzma.open(file, "rt", encoding="utf-8") as packed:
        answers = [json.loads(line) for line in packed]
    lost = []
    for each in answers:
        status, text = ask(url, each["path"], tokens.get(each["member"]))
        where = each["path"] + (f" ({each['member']})" if each["member"] else "")
        if status != 200:
            lost.append(f"{where}: was 200, is {status}")
        elif isinstance(each["body"], (dict, list)):
            lost += missing(each["body"], body(text), where, each["path"].startswith(FIXED))
    print("\n".join(lost[:40]))
    print(f"{len(answers)} answers checked, {len(lost)} things missing")
    return 1 if lost else 0


if __name__ == "__main__":
    sys.exit(main())
