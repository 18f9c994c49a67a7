#!/usr/bin/env bash
# Installed programs need no file of the repository. Both Debian packages are made, checked and installed
# into a folder; a clone of the repository is installed into another, with the programs that are built
# already. From each, the demo's whole story runs in an empty folder.
#
#     tests/end_to_end/installed.sh BUILD_DIR
set -euo pipefail
build=$(cd "$1" 2>/dev/null && pwd) || build=$1
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
"$(dirname "$0")/../needs" "$build/tanjid" "$build/tanji" "$build/CPackConfig.cmake"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export LC_ALL=C.UTF-8

fail() {
    echo "installed.sh: $*" >&2
    exit 1
}

# quietly COMMAND…: what it says is shown only when it fails.
quietly() { "$@" >"$folder/said" 2>&1 || { cat "$folder/said" >&2 && fail "failed: $*"; }; }

# package FOLDER: with gzip, as xz, which packages have otherwise, takes much longer.
package() {
    quietly cpack --config "$build/CPackConfig.cmake" -D CPACK_DEBIAN_COMPRESSION_TYPE=gzip -B "$1"
    rm -r "$1/_CPack_Packages"
}

# Hides the repository behind an empty folder, where the system lets us.
hidden=(unshare --map-root-user --mount sh -c 'mount -t tmpfs none "$0" && exec "$@"' "$root")
"${hidden[@]}" true 2>/dev/null || hidden=()

# works PREFIX: the programs there do their work, with nothing else on the PATH.
works() {
    local prefix=$1 home
    home=$(mktemp -d -p "$folder")
    cd "$home"
    local alone=("${hidden[@]}" env -i "PATH=$prefix/bin" "HOME=$home" LC_ALL=C.UTF-8)
    quietly "${alone[@]}" tanjid demo --check --no-input --port "$(python3 "$root/tests/end_to_end/ports.py" 33)"
    tail -n 1 "$folder/said" | grep -x 'demo: ok' || fail "the demo did not end well"
    quietly "${alone[@]}" tanji check "$prefix/share/doc/tanji/packs/factors.json"
    cat "$folder/said"
    quietly "${alone[@]}" tanji-gateway api-key till --scope sell
    [ -s "$prefix/share/man/man1/tanji-gateway.1.gz" ] || fail "the gateway has no man page"
    cd "$folder"
}

# dpkg runs the packages' scripts too, and changes nothing outside of the folder.
into_folder=(dpkg "--root=$folder/debian" "--log=$folder/dpkg.log" --force-not-root
    --force-script-chrootless --force-depends --force-bad-path)
mkdir -p "$folder/debian/var/lib/dpkg"
touch "$folder/debian/var/lib/dpkg/status"
package "$folder/packages"
quietly "${into_folder[@]}" --install "$folder"/packages/*.deb

installed=$folder/debian/usr
TZ=Asia/Shanghai LC_ALL=C package "$folder/again"
quietly diff -r "$folder/packages" "$folder/again"
quietly lintian --allow-root --fail-on error,warning "$folder"/packages/*.deb
for program in tanjid tanji; do
    version=$(dpkg-deb -f "$folder/packages/${program}_"*.deb Version)
    [ "$("$installed/bin/$program" --version)" = "$program $version" ] ||
        fail "$program has another version than its package"
    dpkg --compare-versions "$version" gt 0.1.0 || fail "for apt, $version is not newer than the first release"
    ! grep -qaF "$root/" "$installed/bin/$program" || fail "$program names the folder in which it was built"
    quietly "$root/tests/pages.py" "$installed/share/doc/$program"
    [ ! -e "$installed/share/doc/$program/docs/rationale.md" ] || fail "the manual has pages for developers"
done
works "$installed"

echo mine >"$folder/debian/etc/tanji/node.toml"
quietly "${into_folder[@]}" --purge tanjid tanji
[ ! -e "$folder/debian/usr/bin/tanjid" ] || fail "a removed package left its program"
grep -qx mine "$folder/debian/etc/tanji/node.toml" || fail "removing the package removed settings"
echo "packages: ok"

# Whoever owns the checkout, git reads it.
mkdir "$folder/git"
git config --file "$folder/git/.gitconfig" safe.directory '*'
HOME=$folder/git quietly git clone "file://$root" "$folder/clone"
quietly cmake -S "$folder/clone" --preset release -DTANJI_TESTS=OFF
cp "$build"/{tanjid,tanjid-demo,tanji-gateway,tanji} "$folder/clone/build/release"
DESTDIR="$folder/tree" quietly cmake --install "$folder/clone/build/release" --prefix /opt/tanji
rm -rf "$folder/clone"
works "$folder/tree/opt/tanji"
for program in tanjid tanji-gateway; do
    grep -q "^ExecStart=/opt/tanji/bin/$program " "$folder/tree/opt/tanji/lib/systemd/system/$program.service" ||
        fail "the unit does not start the installed $program"
done
echo "installed: ok"
