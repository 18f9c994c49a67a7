#!/usr/bin/env bash
# A wallet of a few lines of JavaScript, written from openapi.json and the README alone, against a
# demo: it opens an account, sees points arrive, redeems them, and verifies its receipts offline. All
# its screens together take at most 8 requests.
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$(cd "$here/../contract" && pwd)
"$here/../needs" "$contract"

port=$(free_ports)
url=http://127.0.0.1:$port
demo=$work/demo
start_demo "$demo" "$port"

# What the wallet says in a step, as soon as it has taken it.
told() {
    await grep -q "^{\"$1\":" "$work/steps"
    sed -n "s/^{\"$1\":\"\([0-9a-f]*\)\".*/\1/p" "$work/steps"
}

: >"$work/steps"
node "$contract/wallet.mjs" "$url" "$demo/keys/wallet.key" "$demo/policy.txt" shop.coffee \
    >"$work/steps" 2>"$work/wallet.log" &
pid_of[client]=$!
account=$(told opened)
batch=$(node "$contract/ride.mjs" "$demo" "$account" 12340)
"$programs/tanji" attest "$batch" --node "$url" --accept --key "$demo/keys/verico.key" \
    --token-file "$demo/keys/verico.token" -y >"$work/attested" 2>&1 ||
    { cat "$work/attested" >&2; exit 1; }
redemption=$(told reserved)
"$programs/tanji" confirm "$redemption" --node "$url" --key "$demo/keys/shop.key" \
    --points 200 --voucher-file "$work/voucher.json" -y >"$work/confirmed" 2>&1 ||
    { cat "$work/confirmed" >&2; exit 1; }
wait "${pid_of[client]}" || { cat "$work/steps" "$work/wallet.log" >&2; exit 1; }
client=
cut -c 1-160 "$work/steps"

# The certificate shows a name that the ledger does not have.
node -e 'const lines = require("fs").readFileSync(0, "utf8").trim().split("\n").map(JSON.parse);
    console.log(JSON.stringify(lines.find((line) => line.certificate).certificate));' \
    <"$work/steps" >"$work/certificate.json"
"$programs/tanji" verify "$work/certificate.json" --policy "$demo/policy.txt" >"$work/verified"
grep -q 王小明 "$work/verified" || { cat "$work/verified" >&2; exit 1; }
sed 's/王小明/王大明/' "$work/certificate.json" >"$work/other.json"
if "$programs/tanji" verify "$work/other.json" --policy "$demo/policy.txt" 2>"$work/fault"; then
    echo "wallet: another name was taken for good" >&2
    exit 1
fi

# The same receipt by our own verifier, and a forged one by the wallet's.
node -e 'const lines = require("fs").readFileSync(0, "utf8").trim().split("\n");
    console.log(JSON.stringify(JSON.parse(lines.at(-1)).receipt));' <"$work/steps" >"$work/receipt.json"
"$programs/tanji" verify "$work/receipt.json" --policy "$demo/policy.txt"
sed 's/applied/refused/' "$work/receipt.json" >"$work/forged.json"
cat >"$work/forged.mjs" <<EOF
import { readFileSync } from 'node:fs';
import { verify } from '$contract/receipt.mjs';
verify(JSON.parse(readFileSync('$work/forged.json', 'utf8')), readFileSync('$demo/policy.txt', 'utf8'));
EOF
if node "$work/forged.mjs" 2>"$work/fault"; then
    echo "wallet: a forged receipt was taken for good" >&2
    exit 1
fi
grep -q 'the path does not lead to the root' "$work/fault"
echo "wallet: ok"
