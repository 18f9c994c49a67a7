#!/usr/bin/env bash
# What any release stored opens in this one, and each recorded ledger can be voted up to the newest rules. Of the last
# release's commands, settings and routes, only those in breaks.txt are gone. tests/released/ has the recordings.
#
#     tests/end_to_end/released.sh FOLDER_OF_THE_PROGRAMS [RELEASE…]
#
# A release is the name of a folder there; the default is all. The programs' clock shows the day of each recording,
# because points, keys and approvals expire.
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
here=$root/tests/released
shift
cd "$here"
[ $# -gt 0 ] || set -- */city.tar.xz  # the others only closed rules
export LD_PRELOAD="$LD_PRELOAD $TANJI_STORY/no_sync.so"
newest_rules=$(python3 -c 'import alliance; print(alliance.NEWEST_RULES)')
on_that_day=(env "TANJI_TEST_CLOCK=$work/clock")
tanji() { "${on_that_day[@]}" tanji "$@"; }
tanjid() { "${on_that_day[@]}" tanjid "$@"; }

# set_clock RELEASE: an hour after its answers.
set_clock() {
    recorded=$(xzcat "$1/answers.xz" | jq 'select(.path == "/v1/ledger").body.time')
    ahead=$((recorded / 1000 + 3600 - $(date +%s)))
    write_clock "$work/clock" "$ahead"
}

# open CONFIGURATION [SETTING …]: the node of that file, on ports that are free today.
open() {
    port=$(free_ports)
    export TANJI_NODE="http://127.0.0.1:$port"
    admin="http://127.0.0.1:$((port + 2))"
    "${on_that_day[@]}" tanjid start -c "$1" \
        --set "api.listen=127.0.0.1:$port" --set "peers.listen=127.0.0.1:$((port + 1))" \
        --set "admin.listen=127.0.0.1:$((port + 2))" --set drain.delay_s=0 \
        "${@:2}" >>"$work/node.log" 2>&1 &
    pid_of[node]=$!
    await curl -sf "$TANJI_NODE/readyz"
}
close() { stop node; }

# sed with the places in which the release wrote them.
here_and_now() { sed -i "s|\"/.*/$1/|\"$work/$1/|" "$2"; }
rules() { curl -sf "$TANJI_NODE/v1/ledger" | jq .rules; }
figures() { curl -sf "$TANJI_NODE/v1/activities?limit=500" | jq -c '.data[] | [.id, .state, .grams, .live_grams]'; }

for name in "${@%/*}"; do
    release=$here/$name
    [ -f "$release/city.tar.xz" ] || fail "tests/released has no data of $name"
    echo "== $name"
    set_clock "$release"
    rm -rf "${work:?}/city" "$work/pruned"
    cd "$work"
    for folder in city pruned; do tar -xJf "$release/$folder.tar.xz"; done
    config=$(echo city/*/node.toml)
    here_and_now city "$config"
    data=$(dirname "$(find city -type d -name ledger)")
    tanjid fsck --data-dir "$data"
    tanjid fsck --data-dir pruned/metro/data

    # Its tokens end after a month; the keys do not.
    for token in city/keys/*.token; do
        tanjid token add --member "$(basename "$token" .token)" --scope read --data-dir "$data" \
            >"$token" 2>>"$work/node.log"
    done
    open "$config"
    python3 "$here/answers.py" "$TANJI_NODE" city/keys "$release/answers.xz"

    # It goes on under its own rules.
    account=$(printf '%032x' 7)
    tanji open "$account" --key city/keys/metro.key
    if tanji open "$account" --key city/keys/metro.key; then fail "an account was opened twice"; fi
    began=$(jq .rules city/genesis.json)
    [ "$(rules)" -eq "$began" ] || fail "the ledger has other rules"
    tanji audit "$TANJI_NODE" --policy city/genesis.json
    if [ -f "$release/interface.txt" ]; then # here, because some metrics come with the first command
        python3 "$here/interface.py" "$programs" "$TANJI_NODE" "$admin" "$release/interface.txt"
    fi

    governors=(--key city/keys/metro.key)
    for member in $(jq -r '.members[].member' city/genesis.json); do
        [ "$member" = metro ] || governors+=(--also-key "city/keys/$member.key")
    done

    # The governors of the first release move it to rules 2, and use them.
    if [ "$began" -eq 1 ]; then
        tanji rules activate 2 "${governors[@]}"
        [ "$(rules)" -eq 2 ] || fail "the ledger has its old rules"
    fi
    echo "the phone was stolen" >call.txt
    tanji account freeze "$account" --instruction call.txt --key city/keys/metro.key

    # Rules 3 change no figure of the past, and their commands work.
    figures >before.json
    [ "$began" -ge 3 ] || tanji rules activate 3 "${governors[@]}"
    [ "$(rules)" -ge 3 ] || fail "the ledger did not go on under rules 3"
    tanji scheme review sz-ph --people 2 "${governors[@]}"
    figures | diff before.json - || fail "rules 3 changed figures of the past"
    tanji audit "$TANJI_NODE" --policy city/genesis.json
    if [ "$began" -eq 3 ]; then
        tanji import --waiting --waiting-folder city/waiting --json | jq -e '.[0].records == 1' ||
            fail "the importer has lost the corrected ride that waited"
    fi
    if [ -f "$release/backup.tar.xz" ]; then
        rm -rf backup
        tar -xJf "$release/backup.tar.xz"
        tanjid backup check backup
    fi
    close
    tanjid fsck --data-dir "$data"
    python3 -B "$here/horizon.py" "$programs" "$work" "$ahead"
    if [ -f "$release/archive.tar.xz" ]; then
        python3 -B "$here/archive.py" "$programs" "$release"
        python3 -B "$here/consortium.py" "$programs" "$release"
    fi
    if [ -f "$release/local_files.tar.xz" ]; then
        python3 -B "$here/local_files.py" "$programs" "$release"
        python3 -B "$here/plans.py" "$programs" "$release"
    fi
    [ "$name" != 5a729b68 ] || python3 -B "$here/changed_voters.py" "$programs"

    here_and_now pruned pruned/metro/node.toml
    open pruned/metro/node.toml
    tanji trust add pruned/genesis.json
    tanji open --key pruned/metro/metro.key --until certified ||
        fail "the ledger that begins with a snapshot takes no command"
    for ((next = $(rules) + 1; next <= newest_rules; next++)); do
        for key in pruned/*/*.key; do tanji rules activate "$next" --key "$key" --until certified; done
    done
    [ "$(rules)" -eq "$newest_rules" ] || fail "the ledger that begins with a snapshot has rules $(rules)"
    tanji audit "$TANJI_NODE" --policy pruned/genesis.json
    close
    tanjid fsck --data-dir pruned/metro/data
done
echo "released: ok"
