# Read by tools/package with `.`: cross-builds for ARM64 in build/arm64. Debian's cross compiler, qemu and the ARM64
# libraries are only unpacked there, so this machine gains no dpkg architecture and no binfmt handler.
cross=$root/build/arm64
sysroot=$cross/root

# cross_apt ARCHITECTURE PROGRAM ARGUMENT…: apt with this machine's sources, and a state in which nothing is installed.
cross_apt() {
    local state=$cross/apt/$1
    mkdir -p "$state/lists/partial" "$state/archives/partial"
    "$2" -qq -o "APT::Architecture=$1" -o "APT::Architectures=$1" -o "Dir::State=$state" -o "Dir::Cache=$state" \
        -o Dir::State::status=/dev/null -o APT::Install-Recommends=false -o "APT::Sandbox::User=$(id -un)" "${@:3}"
}

download_for_sysroot() {
    local host package libraries="libc6-dev, libstdc++-$(g++ -dumpversion)-dev" tools
    for package in "${build_packages[@]}"; do
        if [[ $package == *-dev* ]]; then libraries+=", $package"; fi
    done
    cross_apt arm64 apt-get update
    cross_apt arm64 apt-get -y --download-only satisfy "$libraries"

    # The compiler takes its other libraries from this machine, and the C library from the sysroot.
    host=$(dpkg --print-architecture)
    cross_apt "$host" apt-get update
    tools=$(cross_apt "$host" apt-cache depends --recurse --important g++-aarch64-linux-gnu qemu-user-static |
        grep -E '^([a-z].*-(aarch64-linux-gnu|arm64-cross)|qemu-user|qemu-user-static)$' | grep -vE '^(libc6|linux-libc)')
    cd "$cross/apt/$host/archives"
    # shellcheck disable=SC2086
    cross_apt "$host" apt-get download $tools
}

# register_in_sysroot DEB: lets dpkg-query find its version and files, for the bills of materials.
register_in_sysroot() {
    local database=$sysroot/var/lib/dpkg
    mkdir -p "$database/info"
    dpkg-deb --field "$1" Package Version Architecture Source Maintainer Description >>"$database/status"
    printf 'Status: install ok installed\n\n' >>"$database/status"
    dpkg-deb --fsys-tarfile "$1" | tar -t | sed '/\/$/d; s/^\.//' >"$database/info/$(dpkg-deb --field "$1" Package).list"
}

# Remove build/arm64 to get newer libraries.
make_sysroot() {
    local wanted="${build_packages[*]}" package file link
    if [ "$(cat "$cross/unpacked" 2>/dev/null)" = "$wanted" ] && [ -d "$sysroot/var/lib/dpkg/info" ]; then return; fi
    rm -rf "$cross"
    download_for_sysroot
    mkdir -p "$sysroot/usr/lib" "$sysroot/DEBIAN"
    ln -s usr/lib "$sysroot/lib"
    for package in "$cross"/apt/*/archives/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$sysroot"
    done
    # dpkg-shlibdeps reads these to name the package of each library.
    for package in "$cross"/apt/arm64/archives/*.deb; do
        for file in symbols shlibs; do
            if [[ $(dpkg-deb --ctrl-tarfile "$package" | tar -t) == *"./$file"* ]]; then
                dpkg-deb --info "$package" "$file" >>"$sysroot/DEBIAN/$file"
            fi
        done
        register_in_sysroot "$package"
    done
    # Links and CMake files name absolute paths.
    find "$sysroot" -type l -lname '/*' | while read -r link; do
        ln -sfnr "$sysroot$(readlink "$link")" "$link"
    done
    find "$sysroot" -type f -name '*.cmake' -exec sed -i -E "s#([\";])/usr([/\"])#\\1$sysroot/usr\\2#g" {} +
    mkdir "$cross/tools"
    ln -s "$sysroot"/usr/bin/aarch64-linux-gnu-* "$cross/tools"
    rm -r "$cross/apt"
    echo "$wanted" >"$cross/unpacked"
}

# The cross binutils need their own shared libraries.
use_cross_tools() {
    PATH=$cross/tools:$PATH
    LD_LIBRARY_PATH=$sysroot/usr/lib/$(g++ -print-multiarch)
    export LD_LIBRARY_PATH DEB_HOST_ARCH=arm64
}

build_for_arm64() {
    cd "$root"
    cmake --preset gcc -B "$cross/release" --toolchain "$root/tools/dev/debian/arm64.cmake" \
        -DCMAKE_CXX_COMPILER="$cross/tools/aarch64-linux-gnu-g++" -DCMAKE_COMPILE_WARNING_AS_ERROR=OFF >/dev/null
    cmake --build "$cross/release" --target tanjid tanjid-demo tanji-gateway tanji
}

# build/arm64/programs: scripts that run the programs of the packages under qemu, for the end-to-end tests.
write_emulated_programs() {
    local package program
    rm -rf "$cross/installed" "$cross/programs"
    mkdir "$cross/programs"
    for package in "$out"/*_"$version"_arm64.deb; do
        dpkg-deb --extract "$package" "$cross/installed"
    done
    for program in tanji tanjid tanji-gateway; do
        cat >"$cross/programs/$program" <<END
#!/bin/sh
# Without binfmt, tanjid cannot start tanjid-demo itself.
program=bin/$program
if [ "$program \${1:-}" = "tanjid demo" ]; then program=libexec/tanji/tanjid-demo && shift; fi
exec "$sysroot/usr/bin/qemu-aarch64-static" -L "$sysroot" "$cross/installed/usr/\$program" "\$@"
END
    done
    chmod +x "$cross"/programs/*
}
