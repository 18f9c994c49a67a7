#!/usr/bin/env bash
# Where the compiler, CMake or apt will not do, tools/demo says why, and prints the README's Docker command.
#
#     tests/end_to_end/first_run.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
mkdir bin tools
cp "$root"/tools/{demo,packages.sh} tools
for name in bash cat dirname env grep id mkdir mktemp rm sort tail uname; do ln -s "$(type -P $name)" bin; done

explains() {
    ! PATH=$work/bin tools/demo --city >said 2>&1 || fail "it claims success"
    has "$1"
    has 'docker build'
    for file in README.md Dockerfile; do
        grep -qF "$(grep -o 'docker build.*' said)" "$root/$file" || fail "$file has another command"
    done
}

# stand_in PROGRAM FIRST_LINE_OF_ITS_VERSION: it fails at everything else.
stand_in() {
    printf '#!/bin/sh\n[ "$*" = --version ] && echo "%s"\n' "$2" | install /dev/stdin "bin/$1"
}

explains '16 or newer on the PATH, and found none'
stand_in g++ 'g++ (Debian 14.2.0-19) 14.2.0'
explains 'found 14.2.0'
has tools/toolchain
stand_in g++ 'g++ (GCC) 16.1.0'
stand_in cmake 'cmake version 3.31.6'
explains 'needs cmake 4.4'
stand_in cmake 'cmake version 4.4.0'
explains 'has no apt'
printf '#!/bin/sh\necho "E: librocksdb-dev is not installable"; exit 100\n' | install /dev/stdin bin/apt-get
ln -s env bin/sudo
explains 'librocksdb-dev is not installable'
