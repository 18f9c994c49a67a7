# Read by tools/package with `.`: cross-builds for ARM64 in build/arm64. The cross compiler, qemu and the ARM64
# libraries are only unpacked there, so this machine gains no dpkg architecture and no binfmt handler.
cross=$root/build/arm64
sysroot=$cross/root
arm64_libraries=$sysroot/usr/lib/aarch64-linux-gnu
gcc_version=16

# cross_apt ARCHITECTURE PROGRAM ARGUMENT…: apt with this machine's sources, and a state in which nothing is installed.
cross_apt() {
    local state=$cross/apt/$1
    mkdir -p "$state/lists/partial" "$state/archives/partial"
    "$2" -qq -o "APT::Architecture=$1" -o "APT::Architectures=$1" -o "Dir::State=$state" -o "Dir::Cache=$state" \
        -o Dir::State::status=/dev/null -o APT::Install-Recommends=false -o "APT::Sandbox::User=$(id -un)" "${@:3}"
}

download_for_sysroot() {
    local host package libraries=libc6-dev emulator
    for package in "${build_packages[@]}"; do
        if [[ $package == *-dev* ]]; then libraries+=", $package"; fi
    done
    cross_apt arm64 apt-get update
    cross_apt arm64 apt-get -y --download-only satisfy "$libraries"

    host=$(dpkg --print-architecture)
    cross_apt "$host" apt-get update
    emulator=$(cross_apt "$host" apt-cache depends --recurse --important qemu-user-static | grep -xE 'qemu-user(-static)?')
    cd "$cross/apt/$host/archives"
    # shellcheck disable=SC2086
    cross_apt "$host" apt-get download $emulator
}

# Debian's cross compiler is too old. conda-forge's has to be told Debian's folders.
install_cross_compiler() {
    local tools=$cross/gcc/bin/aarch64-conda-linux-gnu program
    if ! micromamba create --quiet --yes --override-channels --channel conda-forge --prefix "$cross/gcc" \
        "gxx_impl_linux-aarch64=$gcc_version"; then
        echo "Cross-building needs micromamba, and conda-forge's GCC $gcc_version for ARM64. Or run tools/package on an ARM64 machine." >&2
        return 1
    fi
    mkdir "$cross/tools"
    for program in ar objdump ranlib strip; do
        ln -s "$tools-$program" "$cross/tools/aarch64-linux-gnu-$program"
    done
    cat >"$cross/tools/aarch64-linux-gnu-g++" <<END
#!/bin/sh
exec "$tools-g++" "-B$arm64_libraries" "-Wl,-rpath-link,$arm64_libraries" \\
    -idirafter "$sysroot/usr/include/aarch64-linux-gnu" "\$@"
END
    chmod +x "$cross/tools/aarch64-linux-gnu-g++"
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
    local wanted="gcc-$gcc_version ${build_packages[*]}" package file link
    if [ "$(cat "$cross/unpacked" 2>/dev/null)" = "$wanted" ] && [ -d "$sysroot/var/lib/dpkg/info" ]; then return; fi
    rm -rf "$cross"
    install_cross_compiler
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
    # The linker and qemu look here first.
    cp --remove-destination "$cross"/gcc/lib/gcc/aarch64-*/*/{libstdc++.so.6,libgcc_s.so.1} "$arm64_libraries"
    rm -r "$cross/apt"
    echo "$wanted" >"$cross/unpacked"
}

use_cross_tools() {
    PATH=$cross/tools:$PATH
    export DEB_HOST_ARCH=arm64
}

build_for_arm64() {
    cd "$root"
    cmake --preset release -B "$cross/release" --toolchain "$root/tools/dev/debian/arm64.cmake" -DTANJI_TESTS=OFF \
        -DCMAKE_CXX_COMPILER="$cross/tools/aarch64-linux-gnu-g++" -DCMAKE_COMPILE_WARNING_AS_ERROR=OFF >/dev/null
    cmake --build "$cross/release" --parallel "$(build_jobs)" --target tanjid tanjid-demo tanji-gateway tanji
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
