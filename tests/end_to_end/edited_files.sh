#!/usr/bin/env bash
# Settings, maps, invitations and secrets, saved again as Windows, mail and editors save them, give the same
# result or a message with the cause.
#
#     tests/end_to_end/edited_files.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
prepare_one_node "$@"
umask 077

forms=(bom crlf utf-16 gbk)
zero_width=$'\u200b'

# resave FILE FORM: writes FILE from its first content. Any other FORM is a script for sed.
resave() {
    [ -e "$work/first/$1" ] || install -D -m 600 "$1" "$work/first/$1"
    case $2 in
        bom) printf '\xef\xbb\xbf' && cat ;;
        crlf) sed 's/$/\r/' ;;
        utf-16) iconv -f UTF-8 -t UTF-16 ;;
        gbk) iconv -f UTF-8 -t GBK ;;
        *) sed "$2" ;;
    esac <"$work/first/$1" >"$1"
}
restore() { resave "$1" ''; }
# fails PATTERN COMMAND…
fails() {
    ! "${@:2}" >said 2>&1 || { cat said; echo "succeeded: ${*:2}"; exit 1; }
    has "$1"
}

cat >plan.toml <<END
name_en = "Trial"
name_zh = "试点"
origin = "log.example/trial"
city = "深圳市"
scheme = "sz-ph"
factors = ["factors"]
methodologies = ["metro-shenzhen"]
programme = "green-points"
accept_risks = ["few-voters", "no-anchor", "high-price"]
[members.city]
name_en = "City"
name_zh = "市平台"
roles = ["registrar", "programme", "operator"]
node = "127.0.0.1:$((port + 1))"
port = $port
[members]
metro = { name_en = "Metro", name_zh = "地铁", roles = ["provider"], carrier = "SZMC", port = $((port + 3)) }
certco = { name_en = "Certco", name_zh = "核查中心", roles = ["verifier"], port = $((port + 5)) }
END

# Permanent identifiers.
resave plan.toml "s|/trial|&$zero_width|"
fails 'origin: character 18 is an invisible character \(U\+200B\)' tanji found invite
resave plan.toml "s|SZMC|SZ${zero_width}MC|"
fails 'members.metro.carrier: character 3' tanji found invite
resave plan.toml "s|sz-ph|&$zero_width|"
fails 'line 5, column 16 has an invisible character' tanji found invite
resave plan.toml 's/"试点"/"试点”/'
fails 'line 2, column 14 has a Chinese or curly quotation mark' tanji found invite
fails 'U\+200B' tanjid cluster new --members metro --origin "log.example/$zero_width" --out new --loopback
fails 'U\+200B' tanjid init --member metro --origin "log.example/$zero_width" --out new --data-dir new/data
fails 'U\+200B' tanjid successor plan --from new --origin "log.example/$zero_width"
[ ! -e new ]

# GBK may have rare characters.
sed 's/试点/下埗庙试点/; s/核查中心/喆啡核查/' first/plan.toml | iconv -f UTF-8 -t GBK >plan.toml
said 0 found invite
resave metro.invitation.json $'s/^  /\u00a0 /'
fails 'line 2, column 1 has a no-break space .* attachment' tanji found join metro.invitation.json --member metro --dir metro
resave metro.invitation.json utf-16
for member in city metro certco; do said 0 found join $member.invitation.json --member $member --dir $member; done
said 0 found assemble ./*.reply.json
for member in city metro certco; do said 0 found approve founding.json --dir $member --yes; done

# The node starts with settings in GBK and a key in UTF-16.
echo '# 市平台的节点' >>city/node.toml
tanjid config show -c city/node.toml >settings
resave city/node.toml 's/^member = /member＝/'
fails 'line 3, column 7 has a full-width sign' tanjid config show -c city/node.toml
resave city/node.toml "s/^member = \"city/&$zero_width/"
fails 'line 3, column 15 has an invisible character' tanjid config show -c city/node.toml
for form in "${forms[@]}"; do
    resave city/node.toml "$form"
    tanjid config show -c city/node.toml | cmp - settings
done
resave city/data/keys/log.key utf-16
start_one_node -c city/node.toml --set drain.delay_s=0
said 0 found launch ./*.approval.json --timeout 600

# The gateway's settings, and secrets on which its database depends.
gateway=metro/gateway
check() { tanji-gateway check -c $gateway/gateway.toml >said 2>&1 || { cat said; return 1; }; }
token_mark() {
    python3 - $gateway/gateway.sqlite "$1" <<'PYTHON'
import sqlite3, sys
with sqlite3.connect(sys.argv[1]) as database:
    print(database.execute(f"{sys.argv[2]} FROM marks WHERE name = 'token_secret'").fetchall())
PYTHON
}
hex_of() { od -An -v -tx1 | tr -d ' \n'; }
cp $gateway/gateway.toml founded.toml
iconv -f UTF-8 -t GBK founded.toml >$gateway/gateway.toml
check
{ cat founded.toml && echo '# 地铁网关'; } >$gateway/gateway.toml
check
mark=$(token_mark 'SELECT value')
resave $gateway/gateway.toml "s/^listen = \"/&$zero_width/"
fails 'line 2, column 11 has an invisible character' check
for form in "${forms[@]}"; do
    for file in gateway.toml gateway.key gateway.secret token.secret rides.toml; do resave $gateway/$file "$form"; done
    check
    [ "$(token_mark 'SELECT value')" = "$mark" ]
done
resave $gateway/gateway.secret bom
check
has 'gateway.secret seems to have been saved again.*byte-order mark'

# A database as older releases made it: from the raw bytes, and without a mark for the token secret.
rm $gateway/gateway.sqlite*
for file in gateway.secret token.secret; do
    resave $gateway/$file bom
    digits=$(hex_of <$gateway/$file)
    echo "$digits" >$gateway/$file
done
check
mark=$(token_mark 'SELECT value')
token_mark DELETE >/dev/null
for file in gateway.secret token.secret; do resave $gateway/$file bom; done
check
has 'gateway.secret is read as raw bytes'
has 'token.secret is read as raw bytes'
[ "$(token_mark 'SELECT value')" = "$mark" ]

# From here on, the provider imports without its gateway.
said 0 key revoke $gateway/gateway.key --reason rotated --key metro/member/metro.key --yes

# import STATUS CARD SALT OPTION…: a new ride of that card.
day=$(date -d '2 days ago' +%F)
event_key=$(find $gateway/event-keys -name "*${day%%-*}*")
rides=0
import() {
    rides=$((rides + 1))
    printf 'card,number,start,end,distance_m\n%s,r%d,%s 08:%02d:00,%s 08:%02d:50,500\n' \
        "$2" $rides "$day" $rides "$day" $rides >$rides.csv
    said "$1" import $rides.csv --map $gateway/rides.toml --methodology metro-shenzhen@1 --operator SZMC \
        --region 440300 --no-programme --event-key "$event_key" --key metro/member/metro.key --open-accounts \
        --operator-key city/member/city.key --yes --account-salt "${@:3}"
}
last_account() { tail -1 $rides.csv.tanji/rows.csv | cut -d, -f6; }

openssl rand -hex 32 >salt.hex
account=$(tanji account of 880011 --account-salt salt.hex -q)
resave salt.hex crlf
for form in "${forms[@]}"; do
    for file in "$event_key" $gateway/rides.toml metro/member/metro.key; do resave "$file" "$form"; done
    import 0 880011 salt.hex
    [ "$(last_account)" = "$account" ]
done
resave salt.hex bom
fails 'saved again since.*byte-order mark' tanji account of 880011 --account-salt salt.hex
rm -r .local/state/tanji/salts
for form in bom utf-16 's/$/ /' 's/.*/\U&/' 's/.$//' 's/.\{40\}/&\n/' "s/^/$zero_width/" 's/.*/"&"/'; do
    resave salt.hex "$form"
    fails 'saved again.*--raw-salt' tanji account of 880011 --account-salt salt.hex
done
resave salt.hex bom
import 2 880011 salt.hex
has 'line 1, column 1 has a byte-order mark'

# A salt whose raw bytes an older release used, which left lists but no digest of the salt.
import 0 880022 salt.hex --raw-salt
account=$(last_account)
[ "$account" = "$(tanji account of 880022 --account-salt <(hex_of <salt.hex) -q)" ]
rm -r .local/state/tanji/salts
import 0 880033 salt.hex
has 'warning: salt.hex is read as raw bytes'
said 0 account of 880022 --account-salt salt.hex
has "$account"
restore salt.hex
import 2 880022 salt.hex
has 'saved again since an import used it'

# Such a salt, saved again as plain digits. An empty record accepts that.
for form in bom utf-16 's/$/ /' 's/.*/\U&/'; do
    salt=cleaned-$rides.hex
    openssl rand -hex 32 >$salt
    resave $salt "$form"
    import 0 880055 $salt --raw-salt
    rm -r .local/state/tanji/salts
    restore $salt
    import 2 880066 $salt
    has 'saved again since an import used it'
done
truncate -s 0 .local/state/tanji/salts/*
import 0 880066 $salt

# Without the export, lists show no reading. Upper case is no editor's work, and an older file is unchanged.
for form in 's/.*/\U&/' bom; do
    salt=kept-$rides.hex
    openssl rand -hex 32 >$salt
    resave $salt "$form"
    import 0 88$rides $salt --raw-salt
    rm -r .local/state/tanji/salts $rides.csv
    touch -r said -d '1 hour' $salt  # by the file system's clock, which is the real one
    if [ "$form" = bom ]; then
        import 2 880077 $salt
        has 'no earlier import shows'
        touch -r said -d '1 hour ago' $salt
    fi
    import 0 880077 $salt
    has 'is read as raw bytes'
done

# Binary secrets and passphrases need no option, and a passphrase keeps its line end.
printf '\xff%031d' 7 >binary
echo 'correct horse battery staple, and some more' >phrase
for salt in binary phrase; do
    import 0 880044 $salt
    lacks 'raw bytes'
    [ "$(last_account)" = "$(tanji account of 880044 --account-salt <(hex_of <$salt) -q)" ]
done
resave phrase crlf
fails 'saved again since' tanji account of 880044 --account-salt phrase
rm -r .local/state/tanji/salts
fails 'saved again.*Windows line ends' tanji account of 880044 --account-salt phrase
echo 'a passphrase that had a space at its end ' >spaced
import 0 880088 spaced
rm -r .local/state/tanji/salts
resave spaced 's/ $//'
import 2 880088 spaced

tanjid token add --member city --data-dir city/data >bearer 2>/dev/null
for form in "${forms[@]}"; do
    resave bearer "$form"
    said 0 show account "$account" --token-file bearer
done
