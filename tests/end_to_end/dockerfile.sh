#!/usr/bin/env bash
# buildah builds both targets of the Dockerfile, on a base from mmdebstrap. A stand-in for tools/package checks
# the toolchain and copies packages of the given build, so nothing is compiled. The image then runs in its own network
# namespace, and a browser in another one plays all roles through the published ports.
#
#     tests/end_to_end/dockerfile.sh BUILD_DIR
# shellcheck disable=SC2016  # for other shells and tools
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" root buildah micromamba mmdebstrap chromium "$root/api/pages"
unset LD_PRELOAD  # apt and the container have the real date
buildah=(buildah --root "$TANJI_STORY/images" --runroot "$TANJI_STORY/run" --storage-driver vfs)
export BUILDAH_ISOLATION=chroot

if [ "${2:-}" != offline ]; then
    "$root/tools/package" --from "$programs" --out context/made --fast archive
    printf '%s\n' '#!/bin/sh -e' 'g++ -dumpversion | grep ^16' 'cpack --version | grep " 4\.4"' 'cp -r /src/made "$2"' |
        install -D /dev/stdin context/tools/package
    cp "$root/tools/toolchain" context/tools
    cp "$root"/{Dockerfile,.dockerignore} context
    base=$("${buildah[@]}" from scratch)
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' 'Origin: Debian' |
        mmdebstrap --quiet --variant=essential --include=passwd "" "$("${buildah[@]}" mount "$base")" -
    ln -s true "$("${buildah[@]}" mount "$base")/usr/bin/apt-get"  # this base is current, and has no apt
    "${buildah[@]}" copy --quiet "$base" "$(type -P micromamba)" /bin/micromamba
    "${buildah[@]}" copy --quiet "$base" /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
    "${buildah[@]}" commit --quiet --rm "$base" base
    bud=("${buildah[@]}" bud --pull-never --build-arg BASE=localhost/base --build-arg MICROMAMBA=localhost/base)
    "${bud[@]}" --target packages --output exported context
    diff -r context/made exported
    "${bud[@]}" -t tanji context
    exec unshare --net "$here/dockerfile.sh" "$programs" offline
fi

unshare --net sleep infinity &
network=$!
await test ! "/proc/$network/ns/net" -ef /proc/self/ns/net
printf '%s\n' 'link set lo up' "link add host type veth peer guest netns $network" 'address add 192.0.2.1/24 dev host' \
    'link set host up' | ip -batch -
printf '%s\n' 'link set lo up' 'address add 192.0.2.2/24 dev guest' 'link set guest up' | nsenter -n -t $network ip -batch -
mapfile -t entrypoint < <("${buildah[@]}" inspect tanji | jq -r '.OCIv1.config.Entrypoint[]')
nsenter --net --target $network "${buildah[@]}" run "$("${buildah[@]}" from --pull-never tanji)" -- "${entrypoint[@]}" >demo.log 2>&1 &
pid_of[demo]=$!
await grep 'Tanji demo:' demo.log
node "$root/api/pages/test/published_ports.mjs" 192.0.2.2 "$(grep -oP ' -p 127.0.0.1:\K[0-9-]+' "$root/Dockerfile")"
echo "dockerfile: ok"
