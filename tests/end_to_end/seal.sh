#!/usr/bin/env bash
# A mirror publishes SM2 seals. Receipts carry them, a library other than OpenSSL verifies one, and the audit
# recomputes them. Wrong signers publish nothing, and wrong receipts and logs are refused. A synthetic log of
# several tiles is then sealed in steps, across a kill and damaged files.
#
#     tests/end_to_end/seal.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$root/tests/needs" openssl "$root/tests/seal"
mkdir -p "$HOME/.config/tanji"

port=$(free_ports 10)
export TANJI_NODE=http://127.0.0.1:$port
web=http://127.0.0.1:$((port + 5))
tanjid cluster new --members metro --origin log.example/seal --out one --loopback --port "$port" >steps.log
tanjid start -c one/metro/node.toml >node.log 2>&1 &
pid_of[node]=$!
python3 -m http.server --bind 127.0.0.1 $((port + 5)) >web.log 2>&1 &
pid_of[web]=$!
await curl -sf "$TANJI_NODE/readyz"
await curl -sf "$web"
said 0 trust add one/genesis.json

for name in bureau other; do
    openssl genpkey -algorithm SM2 -out $name.key
    openssl pkey -in $name.key -pubout -out $name.pem
done
sign="openssl dgst -sm3 -sign bureau.key -sigopt distid:1234567812345678"
other_sign=${sign/bureau/other}

# signer NAME KEY_FILE [LINE…]: a table of anchors.toml.
signer() { printf '%s\n' '[[seal]]' "name = '$1'" "key_file = '$work/$2'" "${@:3}"; }
# seal STATUS SOURCE FOLDER [OPTION…]
seal() { said "$1" mirror "$2" "$3" --seal bureau --sign "$sign" "${@:4}"; }
# resigned SED_SCRIPT <NOTE: a changed seal with a good signature.
resigned() {
    sed -e '/^$/,$d' -e "$1" >text
    printf '%s\n\n%s\n' "$(cat text)" "$($sign <text | base64 -w0)"
}
flip() { python3 -c 'import sys; b = bytearray(open(sys.argv[1], "rb").read()); b[-2] ^= 1; open(sys.argv[1], "wb").write(b)' "$1"; }
publish() {
    jq --arg ref "seal-factors@$1" '.set = $ref' "$root/packs/factors.json" >factors.json
    said 0 publish factors factors.json --key one/metro/metro.key --until certified --yes
}
size_of() { sed -n 2p "$1/log/checkpoint"; }

echo "== wrong usage"
seal 2 "$TANJI_NODE" site && has 'no \[\[seal\]\] named bureau'
said 2 mirror "$TANJI_NODE" site --seal bureau && has 'need each other'
said 2 receipt 0 --sealed && has 'needs a \[\[seal\]\] with a url'
signer bureau bureau.key >private.toml
seal 2 "$TANJI_NODE" site --anchors private.toml && has 'line 1: key_file must name one SM2 public key'
signer bureau bureau.pem 'required = "yes"' >yes.toml
seal 2 "$TANJI_NODE" site --anchors yes.toml && has 'neither true nor false'
[ ! -e site ] || fail "wrong usage made a mirror"
signer bureau bureau.pem "url = '$web/site'" 'required = true' >"$HOME/.config/tanji/anchors.toml"
said 2 receipt 0 --sealed --save a.tlog-proof && has 'cannot hold seals'

echo "== a wrong signer publishes nothing, and the mirror goes on"
publish 1
sign=${sign/1234567812345678/ALICE123} seal 4 "$TANJI_NODE" site && has 'listed key and the ID 1234567812345678'
sign=$other_sign seal 4 "$TANJI_NODE" site
sign=true seal 4 "$TANJI_NODE" site
sign='exit 3' seal 2 "$TANJI_NODE" site && has 'exit status 3'
sign=yes seal 2 "$TANJI_NODE" site && has 'wrote more than'
sign='sleep 600' seal 2 site site --timeout 1 && has 'did not finish within 1 s'
[ -e site/log/checkpoint ] && [ -z "$(find site/log -name sm3)" ] || fail "a wrong signer published something"
said 7 receipt 0 --sealed && has 'no seal covers leaf 0 yet'
said 0 audit site && lacks 'sealed by' && has 'this source has no seal of bureau'
said 4 audit "$web/site/" && has 'mirror of bureau lacks its required seal'

echo "== an existing mirror is sealed, and every seal is kept"
seal 0 "$TANJI_NODE" site && has 'seal of bureau covers them'
cp -r site early
sign=false seal 0 "$TANJI_NODE" site # nothing is new, so the signer is not asked
publish 2
leaf=$(size_of site)
said 7 receipt "$leaf" --sealed --save plain.json && has "no seal covers leaf $leaf yet"
publish 3
seal 0 "$TANJI_NODE" site
kept=(site/log/sm3/seals/*)
[ ${#kept[@]} = 2 ] && cmp "${kept[0]}" early/log/sm3/seal && cmp "${kept[1]}" site/log/sm3/seal || fail "a seal is lost"

echo "== receipts"
said 0 receipt "$leaf" --sealed --save sealed.json
said 0 verify sealed.json && has "✓ sealed by bureau with SM2 and SM3"
said 0 verify sealed.json --json && has '"seals":\[\{"signer":"bureau","standing":"proven"'
node "$root/tests/seal/independent.cjs" sealed.json bureau.pem
# Released verifiers ignore an unknown member only if the receipt has `parts`.
jq -e 'has("parts")' sealed.json >/dev/null || fail "released verifiers would refuse the receipt"
: >nobody.toml
said 0 verify sealed.json --anchors nobody.toml && has 'seal of bureau was not checked' && lacks 'sealed by'
said 4 verify plain.json && has 'plain.json: a seal of bureau is missing'

# refused PATTERN JQ_ARGUMENT…: the changed receipt fails.
refused() {
    jq "${@:2}" sealed.json >bad.json
    said 4 verify bad.json && has "$1" && lacks ': proven'
}
said 0 receipt $((leaf - 1)) --sealed --save neighbour.json
# shellcheck disable=SC2016
{
    refused 'SM3 path does not lead' --slurpfile n neighbour.json '.seals = $n[0].seals'
    refused 'SM3 path does not lead' --slurpfile n neighbour.json '$n[0] + {seals: [.seals[0] | .leaf_index -= 1]}'
    refused 'SM3 path does not lead' '.seals[0].path |= .[1:]'
    refused 'SM3 path does not lead' '.seals[0].path |= reverse'
    refused 'SM3 path does not lead' '.seals[0].path += [1]'
    refused 'not signed by its key' '.seals[0].note |= sub("time "; "time 1")'
    refused 'damaged' '.seals[0].note += "x"'
    refused 'not a list' '.seals = 1'
    resigned "s/^ledger .*/ledger $(printf '%064d' 1)/" <site/log/sm3/seal >note
    refused 'for another ledger' --rawfile note note '.seals[0].note = $note'
    resigned 's/^signer .*/signer other/' <site/log/sm3/seal >note
    refused 'seal of bureau is missing' --rawfile note note '.seals[0].note = $note'
}
signer bureau other.pem >other.toml
said 4 verify sealed.json --anchors other.toml && has 'not signed by its key'

echo "== audits"
size=$(size_of site)
said 0 audit "$web/site" && has "✓ sealed by bureau .* among $size leaves"
said 4 audit site --anchors other.toml && has 'not signed by its key'
said 0 audit site --anchors nobody.toml --json && has '"signer":"bureau","standing":"untrusted"'
cp site/log/sm3/seal good
for line in sm3 sha256; do
    resigned "s|^$line .*|$(grep "^$line " early/log/sm3/seal)|" <good >site/log/sm3/seal
    said 4 audit site && has 'seal is of another history'
done
cp good site/log/sm3/seal
cp good early/log/sm3/seal
said 4 audit early && has "$size leaves were sealed, but the log was cut off at $leaf"
seal 4 early early && has 'shorter than'
flip "site/log/sm3/tile/0/000.p/$size"
said 4 receipt "$leaf" --sealed && has 'must repair its tiles'
stop node
kill "${pid_of[web]}"
unset "pid_of[web]"

echo "== a longer log, in steps"
grow() { python3 "$root/tools/dev/measure/synthetic_log.py" site one/metro/data/keys metro source "$@" --long-leaf 300; }
root_in() { grep '^sm3 ' "$1/log/sm3/seal"; }
for size in 200 256 600 610; do
    grow $size
    seal 0 source steps
done
[ -e steps/log/tile/long-entries/001 ] || fail "no long entry was sealed"
cp steps/log/sm3/seal good
grow 620
# shellcheck disable=SC2016
sign='kill -9 $PPID' seal 137 source steps
cmp good steps/log/sm3/seal
seal 0 source steps
cp good steps/log/sm3/seal # as after a kill before the last rename
seal 0 source steps
grep -qx 'size 620' steps/log/sm3/seal || fail "the kill lost the seal"

echo "== damage is never signed"
grow 1000
cp steps/log/sm3/seal good
flip steps/log/sm3/tile/1/000.p/2
sign='touch asked' seal 4 source steps && has 'do not match the seal.*--all'
rm steps/log/sm3/tile/1/000.p/2
sign='touch asked' seal 4 source steps && has 'sm3/tile/1/000.p/2 is missing or damaged'
said 0 mirror source whole
flip whole/log/tile/entries/002
sign='touch asked' seal 4 source whole && has 'tile/entries/002 is missing or damaged'
grow 1000 --leaf-bytes 41
said 0 mirror source forked
cp -r steps/log/sm3 forked/log
sign='touch asked' seal 4 source forked && has 'another history'
[ ! -e asked ] && cmp good steps/log/sm3/seal || fail "the signer was asked"
grow 1000
flip steps/log/sm3/tile/0/000
seal 0 source steps --all
seal 0 source whole --all
[ "$(root_in steps)" = "$(root_in whole)" ] && cmp {steps,whole}/log/sm3/tile/0/000 || fail "steps give another tree"

echo "== another key, and another signer"
grow 1001
sign=$other_sign seal 4 source steps --anchors other.toml && has 'last seal is by another key'
{ signer bureau bureau.pem && signer bureau other.pem && signer other other.pem; } >both.toml
said 4 mirror source steps --seal other --sign "$other_sign" --anchors both.toml && has 'use another folder'
sign=$other_sign seal 0 source steps --anchors both.toml
grep -qx 'size 1001' steps/log/sm3/seal || fail "the new key sealed nothing"
seal 0 source steps --anchors both.toml --all # back to the first key, although the log has not grown
seal 0 source steps
for _ in 1 2; do seal 0 source steps --all; done
kept=(steps/log/sm3/seals/*1001-*)
[ ${#kept[@]} = 4 ] || fail "a seal has replaced another of the same second"

echo "seal: ok"
