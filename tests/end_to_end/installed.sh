#!/usr/bin/env bash
# Installed programs need no file of the repository. Both Debian packages are made, checked and installed
# into a folder; a clone of the repository is installed into another, with the programs that are built
# already. From each, the demo's whole story runs in an empty folder.
#
#     tests/end_to_end/installed.sh BUILD_DIR
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" "$programs/tanjid" "$programs/tanji" "$programs/CPackConfig.cmake"
# Packages have the dates of real files and commits, so only the installed programs get the story's clock.
clock=("LD_PRELOAD=$LD_PRELOAD" "TANJI_TEST_DATE_SHIFT_S=$TANJI_TEST_DATE_SHIFT_S")
HOME=$TANJI_USER_HOME
unset LD_PRELOAD

# quietly COMMAND…: what it says is shown only when it fails.
quietly() { "$@" >"$work/said" 2>&1 || { cat "$work/said" >&2 && fail "failed: $*"; }; }

# package FOLDER: with gzip, as xz, which packages have otherwise, takes much longer.
package() {
    quietly cpack --config "$programs/CPackConfig.cmake" -D CPACK_DEBIAN_COMPRESSION_TYPE=gzip -B "$1"
    rm -r "$1/_CPack_Packages"
}

# Hides the repository behind an empty folder, where the system lets us.
hidden=(unshare --map-root-user --mount sh -c 'mount -t tmpfs none "$0" && exec "$@"' "$root")
"${hidden[@]}" true 2>/dev/null || hidden=()

# works PREFIX: the programs there do their work, with nothing else on the PATH.
works() {
    local prefix=$1 home
    home=$(mktemp -d -p "$work")
    cd "$home"
    local alone=("${hidden[@]}" env -i "PATH=$prefix/bin" "HOME=$home" LC_ALL=C.UTF-8 "${clock[@]}")
    quietly "${alone[@]}" tanjid demo --check --no-input --port "$(free_ports 33)"
    tail -n 1 "$work/said" | grep -x 'demo: ok' || fail "the demo did not end well"
    quietly "${alone[@]}" tanji check "$prefix/share/doc/tanji/packs/factors.json"
    cat "$work/said"
    quietly "${alone[@]}" tanji-gateway api-key till --scope sell
    [ -s "$prefix/share/man/man1/tanji-gateway.1.gz" ] || fail "the gateway has no man page"
    cd "$work"
}

# uses_own_runtime PROGRAM FOLDER: a server's libstdc++ is too old, although this machine's may be the compiler's.
uses_own_runtime() {
    local library
    for library in libstdc++.so.6 libgcc_s.so.1; do
        [ "$(ldd "$1" | awk -v name=$library '$1 == name { print $3 }')" -ef "$2/gcc/$library" ] ||
            fail "$1 does not load $library from $2/gcc"
    done
    readelf --dynamic "$1" | grep -q 'RUNPATH.*\[[$]ORIGIN/[^:]*\]' || fail "$1 searches other folders too"
}

# dpkg runs the packages' scripts too, and changes nothing outside of the folder.
into_folder=(dpkg "--root=$work/debian" "--log=$work/dpkg.log" --force-not-root
    --force-script-chrootless --force-depends --force-bad-path)
mkdir -p "$work/debian/var/lib/dpkg"
touch "$work/debian/var/lib/dpkg/status"
package "$work/packages"
quietly "${into_folder[@]}" --install "$work"/packages/*.deb

installed=$work/debian/usr
TZ=Asia/Shanghai LC_ALL=C package "$work/again"
quietly diff -r "$work/packages" "$work/again"
quietly lintian --allow-root --fail-on error,warning "$work"/packages/*.deb
for program in tanjid tanji; do
    version=$(dpkg-deb -f "$work/packages/${program}_"*.deb Version)
    [ "$("$installed/bin/$program" --version)" = "$program $version" ] ||
        fail "$program has another version than its package"
    dpkg --compare-versions "$version" gt 0.1.0 || fail "for apt, $version is not newer than the first release"
    ! grep -qaF "$root/" "$installed/bin/$program" || fail "$program names the folder in which it was built"
    quietly "$root/tests/pages.py" "$installed/share/doc/$program"
    [ ! -e "$installed/share/doc/$program/docs/rationale.md" ] || fail "the manual has pages for developers"
    sbom=$installed/share/doc/$program/sbom.cdx.json
    quietly jq -e '[.components[].name] | contains(["cereal", "gcc", "preact", "libsodium"])' "$sbom"
    unlicensed=$(jq -r '.components[] | select(.licenses == []) | .name' "$sbom")
    [ -z "$unlicensed" ] || fail "licences.txt lacks the licence of $unlicensed"
done
grep -q libqrencode "$installed/share/doc/tanjid/sbom.cdx.json" || fail "the demo's libraries are not listed"
for program in "$installed"/bin/* "$installed"/libexec/tanji/*; do
    readelf --wide --dynamic --segments --dyn-syms "$program" >"$work/elf"
    for mark in BIND_NOW GNU_RELRO ' PIE' __stack_chk_fail '_chk@'; do
        grep -q "$mark" "$work/elf" || fail "$program is not hardened: it lacks $mark"
    done
done
uses_own_runtime "$installed/bin/tanji" "$installed/lib/tanji"
for program in bin/tanjid bin/tanji-gateway libexec/tanji/tanjid-demo; do
    uses_own_runtime "$installed/$program" "$installed/lib/tanjid"
done
compiler=$(realpath "$(g++ -print-libgcc-file-name)")
! grep -rlF "${compiler%/*}" "$installed" || fail "these files name the compiler's folder"
works "$installed"

echo mine >"$work/debian/etc/tanji/node.toml"
quietly "${into_folder[@]}" --purge tanjid tanji
[ ! -e "$work/debian/usr/bin/tanjid" ] || fail "a removed package left its program"
grep -qx mine "$work/debian/etc/tanji/node.toml" || fail "removing the package removed settings"
echo "packages: ok"

# Whoever owns the checkout, git reads it.
mkdir "$work/git"
git config --file "$work/git/.gitconfig" safe.directory '*'
HOME=$work/git quietly git clone "file://$root" "$work/clone"
quietly cmake -S "$work/clone" --preset release -DTANJI_TESTS=OFF
cp "$programs"/{tanjid,tanjid-demo,tanji-gateway,tanji} "$work/clone/build/release"
DESTDIR="$work/tree" quietly cmake --install "$work/clone/build/release" --prefix /opt/tanji
rm -rf "$work/clone"
uses_own_runtime "$work/tree/opt/tanji/bin/tanjid" "$work/tree/opt/tanji/lib/tanjid"
works "$work/tree/opt/tanji"
for program in tanjid tanji-gateway; do
    grep -q "^ExecStart=/opt/tanji/bin/$program " "$work/tree/opt/tanji/lib/systemd/system/$program.service" ||
        fail "the unit does not start the installed $program"
done
echo "installed: ok"
