#!/usr/bin/env bash
# RPM and archive on a system with glibc 2.28 and no network. Each is installed, upgraded and removed, and leaves the
# data. The installed manual's founding ends with a sale. The programs use the host's DNS server, certificates,
# signers and PostgreSQL. An upgraded archive executes a block that ended the old one.
#
#     tests/end_to_end/other_linux.sh BUILD_DIR
# shellcheck disable=SC2016  # for other shells and tools
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" root micromamba busybox rpm dnsmasq postgresql
PATH=$PATH:/usr/sbin
unset LD_PRELOAD  # the story's clock needs Debian's glibc
system=$TANJI_STORY/system

# Both packages once more, with a higher version and a tanjid that is one byte longer.
make_upgrade() (
    export version=99 machine=x86_64 level=1 sysroot="" out=$TANJI_STORY/new
    # shellcheck source=/dev/null
    work=$TANJI_STORY . "$root/tools/dev/portable/portable.sh"
    cp -a "$TANJI_STORY"/old/tanji*/ "${folder:?}"
    mkdir "$out"
    cd "$folder"
    echo >>libexec/tanji/tanjid
    bundle_program libexec/tanji/tanjid
    make_rpm
)

if [ "${2:-}" != offline ]; then
    "$root/tools/package" --from "$programs" --out ../old --fast archive rpm
    tar -xzf ../old/*.tar.gz -C ../old
    make_upgrade
    HOME=$TANJI_USER_HOME "$root/tests/portable/make_root" "$system" --old
    exec unshare --net "$here/other_linux.sh" "$programs" offline
fi
busybox ip link set lo up
enter=("$root/tests/portable/enter" "$system")
as_root() { "${enter[@]}" 0 "$@"; }
as_user() { "${enter[@]}" 1000 "$@"; }
run_rpm() { "$root/tests/portable/rpm" "$system" "$@"; }
check_installed() {
    as_root bash -ec 'id -Gn tanji | grep tanji; id tanji-gateway; id tanji-pool; ls -L /usr/lib/systemd/system/tanjid.service /usr/share/doc/tanjid/packs/factors.json'
    as_user tanji-gateway --version
}
check_removed() {
    [ -z "$(find "$system"/{opt,usr} -name '*tanji*')" ] || fail "files were left"
    ls "$system"/{etc/tanji/node.toml,var/lib/tanji/keys/log.key}
}

echo "== the RPM"
! rpm -qp --provides --requires ../old/*.rpm | grep '\.so' || fail "it offers or needs libraries"
echo 'tanji-gateway:x:700:visitor' >>"$system/etc/group"  # made beforehand, for the user who fills the inbox
echo 'tanji:x:701:1000::/var/lib/tanji:/bin/sh' >>"$system/etc/passwd"  # made beforehand, without its group
run_rpm --install ../old/*.rpm
check_installed
as_user sh -c 'cd /opt/tanji && sha256sum --check --quiet SHA256SUMS'

echo "== users through NSS's compat module"
as_root install -d -o tanji-gateway of-gateway
sed -i 's/sss files/compat/' "$system/etc/nsswitch.conf"
as_root tanji-gateway check -c of-gateway/gateway.toml >said 2>&1 || true
has 'checking as tanji-gateway'
sed -i 's/compat/sss files/' "$system/etc/nsswitch.conf"

echo "== the manual's rehearsal, with a plan in GB18030"
sed -n '/^## Rehearse/,$p' "$system/usr/share/doc/tanji/docs/founding.md" >page
sed -n '/^```toml plan.toml/,/^```$/{/^```/!p}' page | iconv -t GB18030 | install /dev/stdin "$system/tmp/plan.toml"
as_user bash -ec "$(sed -n 's/^[$>] //p' page)"'; kill $(jobs -p)' >said 2>&1 || fail "the rehearsal failed"
has '深圳试点' && has '^sold: 1'

echo "== DNS, and HTTPS with only /etc/pki"
dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --listen-address=127.0.0.1 --host-record=city.test,127.0.0.1 2>dns.log &
pid_of[dns]=$!
echo 'nameserver 127.0.0.1' >"$system/etc/resolv.conf"
cd "$system/tmp"
openssl req -x509 -newkey ed25519 -nodes -subj /CN=city.test -addext subjectAltName=DNS:city.test -keyout api.key -out api.pem
as_root tanjid init --member metro --data-dir /var/lib/tanji --out /etc/tanji --origin log.example/metro
"${enter[@]}" 0 tanjid start -c /etc/tanji/node.toml --set api.tls.certificate=/tmp/api.pem --set api.tls.key=/tmp/api.key \
    --set drain.delay_s=0 2>"$work/node.log" &
pid_of[node]=$!
await as_root tanjid status --ready
grep -x tanjid "/proc/${pid_of[node]}/comm"
node=https://city.test:8460
tanji() { as_root HOME=/root "TANJI_NODE=$node" tanji "$@"; }
said 0 trust add /etc/tanji/genesis.json
! tanji list batch || fail "an unknown authority is trusted"
cp api.pem "$system/etc/pki/tls/certs/ca-bundle.crt"
said 0 list batch
! as_root HOME=/root SSL_CERT_FILE=/dev/null tanji list batch --node $node || fail "SSL_CERT_FILE does not win"

echo "== a seal, signed by the host's OpenSSL"
openssl genpkey -algorithm SM2 -out seal.key
openssl pkey -in seal.key -pubout -out seal.pem
printf '%s\n' '[[seal]]' 'name = "bureau"' 'key_file = "/tmp/seal.pem"' >"$system/root/.config/tanji/anchors.toml"
tanji mirror $node site --seal bureau --sign 'openssl dgst -sm3 -sign /tmp/seal.key -sigopt distid:1234567812345678'

echo "== PostgreSQL"
"$here/postgresql_server" "$TANJI_STORY/postgresql" 5432 >"$work/postgresql.log" 2>&1 &
pid_of[postgresql]=$!
await pg_isready -h 127.0.0.1
tanji replica $node postgresql://tanji@city.test/postgres
stop postgresql
cd "$work"

echo "== upgrade and removal"
run_rpm --upgrade ../new/*.rpm
cmp ../tanji-99-*/libexec/tanji/tanjid "$system/opt/tanji/libexec/tanji/tanjid"
check_installed
as_root tanjid status --ready
stop node
run_rpm --erase tanji
check_removed

echo "== the archive's setup"
cp -r ../old/tanji*/ "$system/root/碳迹 1"
chmod -R go= "$system/root"
as_root '/root/碳迹 1/setup' install
as_root /opt/tanji/setup install
check_installed
as_root tanjid fsck --data-dir /var/lib/tanji
echo >>"$system/root/碳迹 1/lib/tanji/libc.so.6"
! as_root '/root/碳迹 1/setup' install || fail "a damaged archive was installed"
as_root /opt/tanji/setup remove
check_removed

echo "== a poison block"
"$here/../story" "$here/poison.sh" ../old/tanji*/bin "$TANJI_STORY"/tanji-99-*/bin/tanjid >poison.log 2>&1 || fail "it stays"
echo "other_linux: ok"
