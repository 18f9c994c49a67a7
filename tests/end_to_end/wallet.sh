#!/bin/sh
# A wallet of a few lines of JavaScript, written from openapi.json and the README alone, against a
# demo: it opens an account, sees points arrive, redeems them, and verifies its receipts offline. All
# its screens together take at most 8 requests.
set -eu
contract=$(cd "$(dirname "$0")/../contract" && pwd)
build=$1
"$(dirname "$0")/../needs" "$contract"
folder=$(mktemp -d)
node=
client=
cleanup() {
    [ -z "$client" ] || kill "$client" 2>/dev/null || true
    [ -z "$node" ] || kill "$node" 2>/dev/null || true
    [ -z "$node" ] || wait "$node" 2>/dev/null || true
    rm -rf "$folder"
}
trap cleanup EXIT INT TERM
export HOME="$folder/home" LC_ALL=C.UTF-8
mkdir "$HOME"

port=$(python3 "$contract/../end_to_end/ports.py")
url=http://127.0.0.1:$port
demo=$folder/demo
"$build/tanjid" demo --nodes 1 --keep "$demo" --no-input --port "$port" >"$folder/out" 2>&1 &
node=$!
tries=0
while [ ! -f "$demo/demo.json" ]; do
    tries=$((tries + 1))
    if [ $tries -gt 6000 ] || ! kill -0 "$node" 2>/dev/null; then
        cat "$folder/out" >&2
        exit 1
    fi
    sleep 0.1
done

# What the wallet says in a step, as soon as it has taken it.
told() {
    tries=0
    while ! grep -q "^{\"$1\":" "$folder/steps"; do
        tries=$((tries + 1))
        if [ $tries -gt 6000 ] || ! kill -0 "$client" 2>/dev/null; then
            echo "wallet: no step \"$1\":" >&2
            cat "$folder/steps" "$folder/fault" >&2
            exit 1
        fi
        sleep 0.1
    done
    sed -n "s/^{\"$1\":\"\([0-9a-f]*\)\".*/\1/p" "$folder/steps"
}

: >"$folder/steps"
node "$contract/wallet.mjs" "$url" "$demo/keys/wallet.key" "$demo/policy.txt" shop.coffee \
    >"$folder/steps" 2>"$folder/fault" &
client=$!
account=$(told opened)
batch=$(node "$contract/ride.mjs" "$demo" "$account" 12340)
"$build/tanji" attest "$batch" --node "$url" --accept --key "$demo/keys/verico.key" \
    --token-file "$demo/keys/verico.token" -y >"$folder/attested" 2>&1 ||
    { cat "$folder/attested" >&2; exit 1; }
redemption=$(told reserved)
"$build/tanji" confirm "$redemption" --node "$url" --key "$demo/keys/shop.key" \
    --points 200 --voucher-file "$folder/voucher.json" -y >"$folder/confirmed" 2>&1 ||
    { cat "$folder/confirmed" >&2; exit 1; }
wait "$client" || { cat "$folder/steps" "$folder/fault" >&2; exit 1; }
client=
cut -c 1-160 "$folder/steps"

# The certificate shows a name that the ledger does not have.
node -e 'const lines = require("fs").readFileSync(0, "utf8").trim().split("\n").map(JSON.parse);
    console.log(JSON.stringify(lines.find((line) => line.certificate).certificate));' \
    <"$folder/steps" >"$folder/certificate.json"
"$build/tanji" verify "$folder/certificate.json" --policy "$demo/policy.txt" >"$folder/verified"
grep -q 王小明 "$folder/verified" || { cat "$folder/verified" >&2; exit 1; }
sed 's/王小明/王大明/' "$folder/certificate.json" >"$folder/other.json"
if "$build/tanji" verify "$folder/other.json" --policy "$demo/policy.txt" 2>"$folder/fault"; then
    echo "wallet: another name was taken for good" >&2
    exit 1
fi

# The same receipt by our own verifier, and a forged one by the wallet's.
node -e 'const lines = require("fs").readFileSync(0, "utf8").trim().split("\n");
    console.log(JSON.stringify(JSON.parse(lines.at(-1)).receipt));' <"$folder/steps" >"$folder/receipt.json"
"$build/tanji" verify "$folder/receipt.json" --policy "$demo/policy.txt"
sed 's/applied/refused/' "$folder/receipt.json" >"$folder/forged.json"
cat >"$folder/forged.mjs" <<EOF
import { readFileSync } from 'node:fs';
import { verify } from '$contract/receipt.mjs';
verify(JSON.parse(readFileSync('$folder/forged.json', 'utf8')), readFileSync('$demo/policy.txt', 'utf8'));
EOF
if node "$folder/forged.mjs" 2>"$folder/fault"; then
    echo "wallet: a forged receipt was taken for good" >&2
    exit 1
fi
grep -q 'the path does not lead to the root' "$folder/fault"
echo "wallet: ok"
