#!/usr/bin/env bash
# What `man`, bash and zsh learn from tanjid and tanji themselves.
#
#     tests/end_to_end/shells.sh BUILD_DIR
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" "$programs/tanjid" "$programs/tanji"

for program in tanjid tanji; do
    "$programs/$program" man >$program.1
    man --warnings -l $program.1 >$program.txt 2>warnings
    [ ! -s warnings ] || { cat warnings >&2 && fail "man finds faults in the page of $program"; }
    "$programs/$program" completion bash >$program.bash
    "$programs/$program" completion zsh >_$program
    "$programs/$program" --help | sed -n '/^Options:/,$s/^  \([a-z][a-z-]*\)  .*/\1/p' >commands
    [ -s commands ] || fail "$program names no commands"
    while read -r command; do
        grep -qE "^ +$command( |\$)" $program.txt || fail "the page of $program does not have the command $command"
    done <commands
done
echo "man: ok"

# completed WORD…: what bash offers for the last one.
completed() {
    local program=$1
    # shellcheck disable=SC1090
    . "./$program.bash"
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMPREPLY=()
    "_$program"
    echo "${COMPREPLY[*]}"
}
# expect WORDS… -- OFFERED
expect() {
    local offered=${*: -1} found
    found=$(completed "${@:1:$#-2}")
    [ "$found" = "$offered" ] || fail "bash offers '$found' after '${*:1:$#-2}', not '$offered'"
}
expect tanji trus -- trust
expect tanji --json key re -- 'request revoke'
expect tanji --lang = z -- zh
expect tanji --key key ke -- key  # the first key is a file
expect tanji import --dates '' -- 'day-first month-first year-first swapped'
expect tanji redeem --tok -- --token-file  # an option of all commands
expect tanjid conf -- config
expect tanjid config sh -- show
expect tanjid config show --se -- --set
expect tanjid completion '' -- 'bash zsh'
echo "bash: ok"

# In a terminal, where Tab is pressed.
cat >press.zsh <<'END'
zmodload zsh/zpty
zpty shell zsh -f -i
zpty -w shell "PS1= PROMPT_EOL_MARK=; fpath=($PWD \$fpath); autoload -U compinit; compinit -u -D
    show() { print -r -- \"<\$BUFFER>\"; BUFFER= }; zle -N show; bindkey '^X' show; print rea''dy"
zpty -r shell said '*ready*'
for typed in "$@"; do
    zpty -w -n shell "$typed"$'\t\x18'
    zpty -r shell said '*<*>*'
    said=${said##*<}
    print -r -- ${said%%>*}
done
zpty -d shell
END
zsh -f press.zsh 'tanji trus' 'tanji --json key reque' 'tanji import --dates mon' 'tanji redeem --token' \
    'tanjid config sho' 'tanjid start --conf' 'tanjid completion b' >found
sed 's/ *$//' >expected <<'END'
tanji trust
tanji --json key request
tanji import --dates month-first
tanji redeem --token-file=
tanjid config show
tanjid start --config=
tanjid completion bash
END
diff expected <(sed 's/ *$//' found) || fail "zsh completes other words"
echo "zsh: ok"
