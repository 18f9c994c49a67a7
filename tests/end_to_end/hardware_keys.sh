#!/usr/bin/env bash
# A governor key in SoftHSM2 and a command key in ssh-agent, through the signers of docs/signers. Signers that fail,
# hang or sign with another key are refused, and so is a key file from somebody else.
#
#     tests/end_to_end/hardware_keys.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
"$here/../needs" softhsm2-util pkcs11-tool ssh-agent
ln -s "$here/../../docs/signers" signers
export SOFTHSM2_CONF=$work/softhsm.conf SSH_AUTH_SOCK=$work/agent
ssh-agent -D -a "$SSH_AUTH_SOCK" >/dev/null &

tanjid cluster new --members metro --guests shop --origin log.example/keys --out city --loopback --port "$port" \
    --role shop:merchant >/dev/null
start_one_node -c city/metro/node.toml --set drain.delay_s=0
metro=(--key city/metro/metro.key)
shop=(--key city/shop/shop.key)

echo "== a governor key in a token"
module=/usr/lib/softhsm/libsofthsm2.so
mkdir tokens
echo "directories.tokendir = $work/tokens" >"$SOFTHSM2_CONF"
softhsm2-util --init-token --free --label shop --pin 2468 --so-pin 13579 >/dev/null
pkcs11-tool --module $module --token-label shop --login --pin 2468 --keypairgen --key-type EC:edwards25519 \
    --usage-sign --label governor >said
has 'never extractable'
(umask 077 && echo 2468 >pin)
token="python3 signers/pkcs11.py $module shop governor"
said 0 key new --out governor.key --signer "$token --pin-file pin"
said 0 key request governor.key --member shop --purpose governor --purpose command
said 0 key add governor.request.json "${shop[@]}"
said 0 key revoke city/shop/shop.key --reason 'moved to hardware' --key governor.key

open_proposal() { tanji proposal list --json | jq -rs 'flatten | .[] | select(.state == "open") | .id'; }
said 0 role grant shop acquirer "${metro[@]}" --propose
(cd city && said 0 proposal vote "$(open_proposal)" --yes --key ../governor.key)
curl -sf "$TANJI_NODE/v1/members/shop" >said
has acquirer

# The office hands over bare commands. This one is longer than what pkcs11-tool signs.
said 0 publish factors "$packs/factors.json" "${metro[@]}" --propose --envelope draft.json
jq -c '.payload | @base64d | fromjson | {type, v, body}' draft.json >proposals.json
[ "$(wc -c <proposals.json)" -gt 2048 ]
said 0 submit proposals.json --key governor.key
said 0 proposal vote "$(open_proposal)" --yes "${metro[@]}"
[ -z "$(open_proposal)" ]

said 0 role grant metro merchant --key governor.key --envelope first.json
said 0 cosign first.json "${metro[@]}"
said 0 submit first.json
said 0 role grant metro acquirer "${metro[@]}" --envelope second.json
said 0 cosign second.json --key governor.key
said 0 submit second.json

echo "== the PIN on a terminal"
said 0 key new --out asks.key --signer "$token"
python3 - <<'END'
import os
import pty
child, terminal = pty.fork()
if child == 0:
    os.execvp("tanji", "tanji key request asks.key --member shop --purpose command".split())
shown = b""
while b"PIN of shop: " not in shown:
    shown += os.read(terminal, 1000)
os.write(terminal, b"2468\n")
while b"asks.request.json" not in shown:
    shown += os.read(terminal, 1000)
assert os.waitpid(child, 0)[1] == 0 and b"2468" not in shown, shown
END
if setsid -w tanji key request asks.key --member shop --purpose command >said 2>&1; then fail "signed without a PIN"; fi
has 'no terminal to ask for the PIN'

# Each wrong PIN counts against a real token, so the first ends the command.
echo 1111 >pin
said 2 attest "$(printf '%032x' 1)" --accept --key governor.key
[ "$(grep -c 'the PIN is wrong' said)" = 1 ]
echo 2468 >pin

echo "== halves with different labels, as in a YubiKey"
pkcs11-tool --module $module --token-label shop --login --pin 2468 --keypairgen --key-type EC:edwards25519 \
    --usage-sign --id 02 --label secret-half >said
LC_ALL=C sed -i 's/secret-half/public-half/' tokens/*/*.object  # the private half's label is encrypted
said 0 key new --out halves.key --signer "python3 signers/pkcs11.py $module shop public-half --pin-file pin"
said 0 key request halves.key --member shop --purpose command

echo "== a command key in ssh-agent"
await test -S "$SSH_AUTH_SOCK"
for name in command other; do
    ssh-keygen -q -t ed25519 -N '' -f $name
    ssh-add -q $name
    rm $name
done
said 0 key new --out command.key --signer 'python3 signers/ssh_agent.py command.pub'
said 0 key request command.key --member shop --purpose command
said 0 key add command.request.json --key governor.key
said 0 shop enrol kiosk --name-zh 小卖部 --key command.key
said 0 key history command.key  # reads with a grant that the key signs
has 'shop.enrol +applied'
lacks 'not shown'
(umask 077 && tanji grant shop --key command.key >shop.token)
said 0 show clearing --filter member=shop --token-file shop.token

echo "== what needs the secret"
said 2 key draw --key command.key
has 'has an external signer, but .* need a private key in a file'
mkdir gateway
cp -p command.key gateway/gateway.key
if tanji-gateway init --member shop --out gateway >said 2>&1; then fail "a gateway took a signer"; fi
has 'has an external signer'
cp -p command.key city/metro/data/keys/log.key
if tanjid config check -c city/metro/node.toml >said 2>&1; then fail "a node took a signer"; fi
has 'a node needs a PEM key, not a signer'

echo "== bad signers"
close=(shop close kiosk --key command.key)
cp other.pub command.pub
said 2 "${close[@]}"
has 'command.key did not sign: the signature of .* does not match the public key'
ssh-add -qD
said 2 "${close[@]}"
has 'ssh-agent refused to sign'
has 'failed with exit status 1'

said 2 key new --out none.key --signer 'echo hello'
has 'must write the 32 bytes of an Ed25519 public key'
[ ! -e none.key ]
echo 'python3 signers/ssh_agent.py other.pub' >signer.sh
said 0 key new --out bad.key --signer 'sh signer.sh'
request=(key request bad.key --member shop --purpose command)
echo 'echo hello' >signer.sh
said 2 "${request[@]}"
has 'wrote 6 bytes, but an Ed25519 signature has 64'
echo 'yes' >signer.sh
said 2 "${request[@]}"
has 'wrote more than 4096 bytes'
echo 'flock lock sleep 900; true' >signer.sh
sed -i 's/"timeout_s": 120/"timeout_s": 1/' bad.key
said 2 "${request[@]}"
has 'did not finish within 1 s'
await flock -n lock true  # its descendants are gone
sed -i 's/timeout_s/timeout/' bad.key
said 2 "${request[@]}"
has 'bad.key does not contain an Ed25519 key: .*timeout'

echo "== a key file from somebody else"
(umask 077 && jq '.signer = "touch ran"' command.key >received.key)
said 2 shop close kiosk --key received.key
has 'you have not approved its command'
said 0 key history received.key
[ ! -e ran ] || fail "a received key file ran its command"

said 0 audit "$TANJI_NODE" --policy city/genesis.json
echo "hardware_keys: ok"
