# Read by the scripts of this folder with `.`: steps that print their name and time, Debian packages that are
# installed only when one of them is missing, and builds.

# Written like dependencies of a Debian package: of several alternatives, the first that the system offers
# is taken.
build_packages=(
    ninja-build ccache pkg-config git libgtest-dev libgmock-dev
    'libboost-dev (>= 1.81) | libboost1.83-dev | libboost1.81-dev'
    'libboost-json-dev | libboost-json1.83-dev | libboost-json1.81-dev'
    'libboost-url-dev | libboost-url1.83-dev | libboost-url1.81-dev'
    libsodium-dev libssl-dev libcurl4-openssl-dev zlib1g-dev libzstd-dev
    'lib25519-dev | libc-bin (<< 2.41)'  # optional: Debian 12 does not have it
    librocksdb-dev libcereal-dev libfmt-dev libspdlog-dev libcli11-dev libtomlplusplus-dev
    prometheus-cpp-dev libsystemd-dev libsecp256k1-dev libcrypto++-dev
    libicu-dev libuchardet-dev libpugixml-dev libzip-dev libqrencode-dev libjemalloc-dev
    libxlsxwriter-dev libminizip-dev libsqlite3-dev libpq-dev
)
deb_packages=(dpkg-dev file)
test_packages=(
    "${deb_packages[@]}" clang-format-19 shellcheck
    python3 python3-cryptography python3-seccomp systemd jq curl openssl flake8 mypy gettext zstd
)
tidy_packages=(clang-22 clang-tidy-22)
clang_packages=(clang-22 libclang-rt-22-dev llvm-22)
# What no step before the tests needs.
story_packages=(
    golang-go golang-golang-x-mod-dev nginx haproxy prometheus 'chromium | chromium-browser' fonts-noto-cjk
    'chromium-headless-shell | chromium-browser' rclone
    lintian man-db zsh 'default-jdk-headless | openjdk-17-jdk-headless' postgresql pgbouncer
    dbconfig-sqlite3 glewlwyd softhsm2 opensc openssh-client busybox-static logrotate
)
# What tools/benchmark measures beside Tanji, what its Go programs are compiled with, and its browser.
peer_packages=(
    postgresql etcd-server golang-go golang-golang-x-net-dev golang-github-jackc-pgx-v4-dev wrk
    'chromium | chromium-browser' 'chromium-headless-shell | chromium-browser'
)
# Packages that are wanted for their programs, and the service of each. Installing them starts no server,
# neither now nor at the next boot.
declare -A services=(
    [nginx]=nginx [haproxy]=haproxy [prometheus]=prometheus [postgresql]=postgresql [etcd-server]=etcd
    [pgbouncer]=pgbouncer [glewlwyd]=glewlwyd
)

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        echo "packages are missing and this is neither root nor is sudo here: $missing" >&2
        return 1
    fi
}

# without_servers COMMAND…: packages that the command installs start nothing. `servers`: their services.
without_servers() {
    local policy=/usr/sbin/policy-rc.d
    if [ ! -e "$policy" ]; then
        trap "as_root rm -f $policy" EXIT
        printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null
        as_root chmod 755 "$policy"
    fi
    "$@" || return
    if command -v systemctl >/dev/null; then
        as_root systemctl --quiet disable "${servers[@]}" || echo "warning: these may start at boot: ${servers[*]}" >&2
    fi
}

# is_installed DEPENDENCY: one of its alternatives is, in the right version.
is_installed() {
    local package relation version found
    while read -r package relation version; do
        found=$(dpkg-query -W -f='${db:Status-Status} ${Version}' "$package" 2>/dev/null) || continue
        if [[ $found == installed* ]] &&
            { [ -z "$relation" ] || dpkg --compare-versions "${found#* }" "${relation#(}" "${version%)}"; }; then
            return
        fi
    done <<<"${1//|/$'\n'}"
    return 1
}

# apt_get COMMAND…: while another program holds the lock of the packages, such as a new machine's automatic
# updates, it says so and waits.
apt_get() {
    local said holder="" repaired=no
    said=$(mktemp)
    until as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends \
        -o Dpkg::Use-Pty=0 "$@" >"$said" 2>&1; do
        if [ "$repaired" = no ] && grep -qE 'dpkg was interrupted|--fix-broken' "$said"; then
            echo "completing an interrupted installation"
            repaired=yes
            # dpkg fails on a package that was only half unpacked, which apt then installs again.
            as_root env DEBIAN_FRONTEND=noninteractive dpkg --configure -a >/dev/null 2>&1 || true
            as_root env DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends --no-remove \
                --fix-broken install >/dev/null || true
            continue
        fi
        if ! grep -q 'Could not get lock' "$said"; then
            cat "$said" >&2
            rm "$said"
            return 1
        fi
        if [ -z "$holder" ]; then
            holder=$(grep -om 1 'process .*' "$said" || echo 'another program')
            echo "waiting: $holder is installing packages"
        fi
        sleep 2
    done
    rm "$said"
}

# install DEPENDENCY…: does nothing, and needs no network, when all are there.
install() {
    missing=""
    local package wanted="" servers=()
    for package in "$@"; do
        if ! is_installed "$package"; then
            missing+=" ${package%% *}"
            wanted+="${wanted:+, }$package"
            servers+=(${services[$package]:-})
        fi
    done
    if [ -z "$missing" ]; then
        echo "all $# packages are there"
        return
    fi
    if ! command -v apt-get >/dev/null; then
        echo "this system has no apt, which installs the dependencies on Debian" >&2
        return 1
    fi
    echo "installing$missing"
    apt_get update || return
    if [ "${#servers[@]}" -gt 0 ]; then
        without_servers apt_get satisfy "$wanted"
    else
        apt_get satisfy "$wanted"
    fi
}

times=""
begun=$SECONDS

# step NAME COMMAND…: the first that fails ends the run with its name. The command runs in a shell
# of its own, because `set -e` does not hold inside a condition.
step() {
    local name=$1 start=$SECONDS status=0
    shift
    printf '\n== %s\n' "$name"
    set +e
    (
        set -e
        "$@"
    )
    status=$?
    set -e
    if [ "$status" -ne 0 ]; then
        printf '\n== %s: FAILED after %d s\n' "$name" $((SECONDS - start))
        exit 1
    fi
    times+=$(printf '%-9s %4d s' "$name" $((SECONDS - start)))$'\n'
    printf '== %s: ok, %d s\n' "$name" $((SECONDS - start))
}

print_times() {
    printf '\n%sso far   %5d s\n' "$times" $((SECONDS - begun))
}

# What a build depends on, and Ninja cannot see: dpkg gives an upgraded header its package's old timestamp.
build_inputs() {
    echo "$root"
    sed '/"buildPresets"/q' "$root/CMakePresets.json" | sha256sum
    g++ --version
    dpkg-query -W -f='${db:Status-Status} ${Package} ${Version}\n' '*-dev' |
        grep -vE '^not-installed | (golang|libclang-rt|libnode|libuv)'
}

# needs_version PROGRAM VERSION: for the tools that are newer than Debian's, which the user installs.
needs_version() {
    local found
    found=$("$1" --version 2>/dev/null | grep -m 1 -oE '[0-9]+(\.[0-9]+)+' | tail -n 1)
    if ! printf '%s\n' "$2" "${found:-0}" | sort -CV; then
        echo "Tanji needs $1 $2 or newer on the PATH, and found ${found:-none}. tools/toolchain installs it." >&2
        return 1
    fi
}

# configure PRESET: starts afresh if the inputs have changed, or if the last attempt was interrupted. ccache
# then restores each object whose sources and headers are unchanged. `edited` lists the sources to compile alone.
configure() {
    local folder=$root/build/$1 setting=TANJI_EDITED:STRING=${edited:-} inputs
    inputs=$(build_inputs)
    if [ "$inputs" != "$(cat "$folder/inputs.txt" 2>/dev/null)" ] || [ ! -f "$folder/build.ninja" ]; then
        rm -rf "$folder"/{inputs.txt,CMakeCache.txt,CMakeFiles,tests/CMakeFiles}
        cmake -S "$root" --preset "$1" "-D$setting" >/dev/null && echo "$inputs" >"$folder/inputs.txt"
    elif ! grep -qxF "$setting" "$folder/CMakeCache.txt"; then
        cmake "-D$setting" "$folder" >/dev/null
    fi
}

# Allows each compiler 3 GB, because a laptop's container often has many cores and little memory.
build_jobs() {
    awk -v most=$(($(nproc) + 1)) '/^MemTotal/ { fit = int($2 / 3e6); print (fit < 1 ? 1 : fit < most ? fit : most) }' /proc/meminfo
}

# build PRESET [TARGET…]: in build/PRESET. It builds again if packages were upgraded meanwhile.
build() {
    local inputs status
    needs_version g++ 16 && needs_version cmake 4.4 || return
    while true; do
        inputs=$(build_inputs)
        status=0
        configure "$1" && ninja -C "$root/build/$1" -j "$(build_jobs)" -k 0 "${@:2}" || status=$?
        [ "$inputs" != "$(build_inputs)" ] || return "$status"
        echo "system packages changed during the build: building again"
    done
}

program_targets=(tanji tanji-gateway tanjid-demo tanjid)

build_programs() {
    build release "${program_targets[@]}"
}

build_benchmark() {
    build release "${program_targets[@]}" tanji-bench
}

build_simulator() {
    build release simulation_tests
}

# prepare programs|benchmark|simulator [DEPENDENCY…]: installs and builds what is missing or outdated. It prints only
# to stderr.
prepare() {
    step packages install "${build_packages[@]}" "${@:2}"
    step build "build_$1"
} >&2
