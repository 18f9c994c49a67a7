# shellcheck shell=bash disable=SC2016,SC2154  # formats of dpkg and apt; variables of tools/package
# Read by tools/package with `.`: turns a build into a folder that runs on other Linux systems, and packs that folder.
# Each program starts through Debian's loader, with Debian's libraries. Static programs are no alternative, as Debian
# has several of the libraries only as shared ones.
# REQUIRES: `from`, `out`, `work`, `machine`, `version`, `level`, and `sysroot`, which is empty in a native build.
templates=$root/tools/dev/portable
folder=$work/tanji-$version-linux-$machine
manual=$folder/share/doc/tanji
bundled_packages=$folder/share/licences/packages.tsv

query_packages() { dpkg-query "--admindir=$sysroot/var/lib/dpkg" "$@"; }

# system_library NAME: its real path. Without a merged /usr, some are in /lib.
system_library() {
    realpath -eq "$sysroot/usr/lib/$machine-linux-gnu/$1" || realpath -e "$sysroot/lib/$machine-linux-gnu/$1"
}

# bundle_libraries_of ELF_FILE: also the indirect ones. Unlike ldd, readelf reads any architecture.
bundle_libraries_of() {
    local library
    for library in $(readelf --dynamic "$1" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
        if [ ! -e "$folder/lib/tanji/$library" ]; then
            cp "$(system_library "$library")" "$folder/lib/tanji/$library"
            bundle_libraries_of "$folder/lib/tanji/$library"
        fi
    done
}

# bundle_program PATH. /proc/self/exe will be the loader. So each program has its own in bin/, where the programs look
# for each other. It ends with the program's digest, because the crash marker recognises an upgrade by that file.
bundle_program() {
    local loader=$folder/bin/.${1##*/} interpreter
    bundle_libraries_of "$1"
    interpreter=$(readelf --segments "$1" | sed -n 's/.*interpreter: .*\/\(.*\)\]/\1/p')
    cp "$(system_library "$interpreter")" "$loader"
    sha256sum <"$1" >>"$loader"
    cp "$templates/launcher" "$folder/bin/${1##*/}"
}

licence_of() {
    local pattern licence
    while IFS='=' read -r pattern licence; do
        if [[ $pattern != \#* && $1 =~ ^($pattern) ]]; then echo "$licence" && return; fi
    done <"$root/tools/dev/debian/licences.txt"
}

# Prints a row for each of Debian's libraries: package, version, SOURCE=VERSION, package URL and licence.
describe_libraries() {
    local library files=() file owner package release architecture source source_release system
    for library in "$folder"/lib/tanji/*.so*; do
        [[ ${library##*/} != lib@(stdc++|gcc_s).so.* ]] || continue  # the compiler's: see gcc_runtime.cmake
        file=$(system_library "${library##*/}")
        files+=("/lib/$machine-linux-gnu/${file##*/}")
    done
    # dpkg knows each file under only one of its two paths. One query for all is much faster than one for each.
    query_packages --search "${files[@]}" "${files[@]/#//usr}" >"$work/owners" 2>/dev/null || [ $? -eq 1 ]
    query_packages --show >"$work/installed" \
        -f '${binary:Package}: ${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}\n'
    system=$(. /etc/os-release && echo "$ID-${VERSION_ID:-unstable}")
    for file in "${files[@]}"; do
        owner=$(awk -v file="$file" '$2 == file || $2 == "/usr" file { print $1; exit }' "$work/owners")
        [ -n "$owner" ] || { echo "$file belongs to no package, so its licence is unknown" >&2 && return 1; }
        read -r _ package release architecture source source_release < <(awk -v owner="$owner" '$1 == owner' "$work/installed")
        local purl="pkg:deb/${system%-*}/$package@$release?arch=$architecture&distro=$system&upstream=$source"
        printf '%s\t%s\t%s\t%s\t%s\n' "$package" "$release" "$source=$source_release" "${purl//+/%2B}" \
            "$(licence_of "${file##*/}")"
    done
}

write_licences() {
    local package
    cp -rL /usr/share/common-licenses "$folder/share/licences"  # the notices refer to these
    describe_libraries | sort -u >"$bundled_packages"
    while read -r package _; do
        cp "$sysroot/usr/share/doc/$package/copyright" "$folder/share/licences/copyright.$package"
    done <"$bundled_packages"
    # Debian's notice omits ICU's dictionaries. Only Debian 12 also installs ICU's own file.
    cp "$sysroot"/usr/share/icu/*/LICENSE "$folder/share/licences/LICENSE.icu" 2>/dev/null ||
        echo "warning: this system lacks ICU's LICENSE file: if you pass the packages on, add the one of ICU's source" >&2
    jq --slurp --rawfile packages "$bundled_packages" --from-file "$templates/sbom.jq" \
        "$folder"/share/doc/{tanji,tanjid}/sbom.cdx.json >"$work/sbom"
    mv "$work/sbom" "$manual/sbom.cdx.json"
}

# A cross build's libraries are not those that this machine's apt upgrades.
warn_of_outdated_libraries() {
    [ -z "$sysroot" ] || return 0
    local upgrades outdated
    upgrades=$(apt-get --simulate upgrade) || echo "warning: apt cannot tell whether the bundled libraries lack updates" >&2
    outdated=$(awk 'NR == FNR { bundled[$1]; next } $1 == "Inst" && $2 in bundled { print $2 }' "$bundled_packages" - <<<"$upgrades" | xargs)
    [ -z "$outdated" ] || echo "warning: these bundled libraries lack Debian's updates, so run apt upgrade and package again: $outdated" >&2
}

make_folder() {
    local library program stub
    DESTDIR=$work cmake --install "$from" --prefix /opt/tanji --strip >/dev/null
    mv "$work/opt/tanji" "$folder"
    cd "$folder" || return
    mkdir -p lib/tanji share/licences
    mv bin/* libexec/tanji
    mv lib/tanji/gcc/* lib/tanji
    rm -r lib/tanji/gcc lib/tanjid  # the other package's copy
    for library in lib/tanji/*.so*; do bundle_libraries_of "$library"; done
    for program in libexec/tanji/*; do bundle_program "$program"; done
    # The loader obeys the host's /etc/ld.so.preload. Libraries built before glibc 2.34 need these stubs.
    for stub in libdl.so.2 libpthread.so.0 librt.so.1 libutil.so.1; do cp "$(system_library $stub)" lib/tanji/$stub; done
    # Unlike `files` and `dns`, this is not part of libc. Some systems' nsswitch.conf reads /etc/passwd only through it.
    cp "$(system_library libnss_compat.so.2)" lib/tanji/libnss_compat.so.2
    write_licences
    warn_of_outdated_libraries
    rm -r share/doc/tanjid share/lintian lib/sysusers.d
    ln -s tanji share/doc/tanjid
    cp "$templates"/{setup,README.txt} .
    chmod -R u=rwX,go=rX .
    find . -type f -print0 | sort -z | xargs -0 sha256sum >"$work/sums"
    mv "$work/sums" SHA256SUMS
}

# Equal files give equal bytes.
write_tar() { tar --create --sort=name --owner=0 --group=0 --numeric-owner "--mtime=@$SOURCE_DATE_EPOCH" -C "$work" "${1##*/}"; }

# Every server reads gzip.
make_archive() { write_tar "$folder" | gzip "-$level" >"$out/${folder##*/}.tar.gz"; }

make_rpm() {
    local licences
    licences=$(jq -r '[.components[].licenses[] | "(\(.expression))"] | unique | join(" AND ")' "$manual/sbom.cdx.json")
    TANJI_FOLDER=$folder rpmbuild -bb --target "$machine-linux" --define "_topdir $work/rpm" --define "_dbpath $work/rpm" \
        --define "tanji_version $version" --define "tanji_licences $licences" --define "_binary_payload w$level.gzdio" \
        "$templates/tanji.spec" >"$work/log" 2>&1 || { cat "$work/log" && return 1; }
    mv "$work"/rpm/RPMS/*/*.rpm "$out"
}

# Uses apt's mirrors with a private state, so it needs no deb-src line and no root.
make_sources() {
    local apt=(apt-get -qq -o "Dir::State=$work" -o "Dir::Cache=$work" -o "Dir::Etc::SourceList=$work/sources.list"
        -o Dir::Etc::SourceParts=/dev/null -o "APT::Sandbox::User=$(id -un)")
    mkdir -p "$work/lists/partial" "$folder-sources"
    apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' 'Origin: Debian' |
        sort -u >"$work/sources.list"
    "${apt[@]}" update
    cd "$folder-sources" || return
    # Debian's notice for libcom_err has only the GPL of its source package.
    awk -F '\t' '$5 ~ /GPL|MPL|^$/ || $1 ~ /^libcom-err/ { print $3 }' "$bundled_packages" | sort -u |
        xargs "${apt[@]}" source --download-only --only-source ||
        { echo "If the mirror no longer has a version, run apt upgrade, delete build/arm64, and package again." && return 1; }
    write_tar "$folder-sources" >"$out/${folder##*/}-sources.tar"
}
