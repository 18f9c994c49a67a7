#!/usr/bin/env bash
# A founded member runs with the commands of the Kubernetes example, and the modes that a pod gives its files. Its
# counter may reserve. The network log is rotated in the pod, and by logrotate. Then root administers a gateway, which
# the service's user can still run.
#
#     tests/end_to_end/deployment.sh FOLDER_OF_THE_PROGRAMS
set -euo pipefail
. "$(dirname "$0")/helpers"
begin_story "$@"
"$here/../needs" nginx logrotate "$root/tests/kubernetes"
node "$root/tests/kubernetes/example.mjs"
port=$(free_ports 20)
export TANJI_NODE=http://127.0.0.1:$port TANJI_DRAIN_DELAY_S=0
gateway=http://127.0.0.1:$((port + 10))

# The manual's rehearsal. `city` becomes `member`, the folder of the example.
sed -e '1,/^...toml plan.toml/d' -e '/^cafe/,$d' "$root/docs/founding.md" |
    sed -e 's/^city = {/member = { counter_reserves = true,/; s/"city"/"member"/' \
        -e "s/:8401/:$((port + 1))/; s/= 8400/= $port/; s/= 8420/= $((port + 3))/" \
        -e "s|= 8440|= $((port + 5)), url = \"https://127.0.0.1:$((port + 7))\"|" >plan.toml
said 0 found invite
for each in member metro certco; do said 0 found join "$each.invitation.json" --member "$each" --dir "$each"; done
said 0 found assemble ./*.reply.json
for each in member metro certco; do said 0 found approve founding.json --dir "$each" --yes; done
has 'spends the points of citizens without keys'
has 'systemctl enable nginx'
grep -q "location = /readyz .*:$((port + 15));" certco/nginx.conf || fail "a member without a node lacks /readyz"
grep -q 'location / { return 404; }' certco/nginx.conf || fail "a member without a node serves nginx's files"

# container NAME
container() {
    sh "$1.sh" >"$1.log" 2>&1 &
    pid_of[$1]=$!
}
touch member/start
sh setup.sh
chmod -R g+rwX member  # as fsGroup does
container node
container gateway
said 0 found launch ./*.approval.json --timeout 600
await curl -sf "$gateway/readyz"
container node-backup
container gateway-backup
await grep -q 'backup: ok' node-backup.log
await grep -q 'backups/tanji-gateway/.*sqlite' gateway-backup.log
# The gateway would not have started with this scope, if its key could not reserve.
curl -s "$gateway/v1/redemptions" -H "Authorization: Bearer $(cat member/member/api-key)" -H 'Idempotency-Key: 1' \
    -H 'Content-Type: application/json' -d '{}' >said
has '"status":400'
stop gateway

# certco has the only `url`. Links in `pod` stand in for the mounts of its nginx container, where an hour is short.
touch certco/start
sed "s|$work/member|$work/certco|g" setup.sh | sh
mkdir tls pod bin
openssl req -x509 -newkey ed25519 -nodes -subj /CN=certco -keyout tls/api.key -out tls/api.pem 2>said
sed -i "s|$work/certco|$work/pod/member|; /listen \[::\]/d; s/^ *listen /&127.0.0.1:/" certco/{nginx,logrotate}.conf
while read -r volume path; do
    mkdir -p "pod${path%/*}"
    ln -s "$work/${volume/#member/certco}" "pod$path"
done <nginx.mounts
printf 'pid pid; events {} http { access_log off; %s include pod/etc/nginx/conf.d/*.conf; }\n' \
    "$(printf '%s_temp_path temp; ' client_body proxy fastcgi uwsgi scgi)" >main.conf
[ "$(id -u)" -ne 0 ] || echo 'user root;' >>main.conf
PATH=$PATH:/usr/sbin
printf '#!/bin/sh\nexec %s -p %s -e stderr -c main.conf "$@"\n' "$(command -v nginx)" "$work" >bin/nginx
chmod +x bin/nginx
sed -i "s|$work/member|$work/pod/member|; s|sleep 3600|sleep 0.2 \&\& until [ -e $work/hour ]; do sleep 0.2; done|" nginx.sh
PATH=$work/bin:$PATH container nginx
log=certco/network-log/tanji-network
# is_logged NAME FILE
is_logged() {
    curl -sk -d '{}' "https://127.0.0.1:$((port + 7))/v1/$1" && grep -q "/v1/$1 " "$2"
}
await is_logged first $log
touch -d '189 days ago' $log-kept
touch -d '192 days ago' $log-expired
touch hour
await test ! -e $log-expired
rm hour certco/network-log/logrotate.conf  # which ends the loop
await is_logged second $log
grep -q /v1/first $log-2* || fail "the pod has not rotated the network log"
[ -e $log-kept ] || fail "the pod deletes the network log too soon"

# The running nginx does not notice that its settings have become invalid.
rm tls/api.pem
sed -i "s|/run/nginx.pid|$work/pid|; /dateext/d" certco/logrotate.conf
chmod go-w certco/logrotate.conf certco/network-log
PATH=$work/bin:$PATH logrotate --force --state rotated certco/logrotate.conf
await is_logged third $log
grep -q /v1/second $log.1 || fail "logrotate has not rotated the network log"
stop nginx

# refuses PATTERN COMMAND…
refuses() {
    if "${@:2}" >said 2>&1; then fail "${*:2} succeeded"; fi
    has "$1"
}
# Each program accepts its group only among the credentials, and other users nowhere.
for command in "tanjid config check -c member/node.toml" "tanji-gateway check -c member/gateway/gateway.toml" \
    "tanji open --key member/member/member.key"; do
    refuses 'run chmod 600' sh -c "$command"
    chmod -R o+r member
    refuses 'run chmod 600' env CREDENTIALS_DIRECTORY="$work/member" sh -c "$command"
    chmod -R o= member
done
CREDENTIALS_DIRECTORY=$work/member said 0 open --key member/member/member.key

if [ "$(id -u)" -ne 0 ]; then
    echo "skipped: the checks that change the owners of files (run them as root)"
    exit
fi
umask 077
chmod 711 "$work"
own=$work/metro/gateway
settings=(-c "$own/gateway.toml")
chown -R nobody: "$own" metro/inbox
tanji-gateway init --member metro --key second.key --out "$own"
said 0 key add "$own/second.request.json" --key metro/member/metro.key --yes
sed -i 's/"gateway.key"/"second.key"/' "$own/gateway.toml"
tanji-gateway staff invite li --name Li --role manager "${settings[@]}" >/dev/null  # creates the database
mkdir of-root
tanji-gateway backup --to of-root "${settings[@]}"
tanji-gateway backup --to of-service "${settings[@]}"
tanji-gateway jobs "${settings[@]}"
rm -r "$own/event-keys"
said 0 found approve founding.json --dir metro --yes
strangers=$(find "$own" metro/inbox of-service ! -user nobody && find of-root metro/member ! -user root)
[ -z "$strangers" ] || fail "these files have the wrong owner: $strangers"

tar -cPf secrets.tar "$own"  # only root can read it
tanji-gateway check --secrets secrets.tar "${settings[@]}" >said 2>&1 || fail "the check failed"
has 'checking as nobody'
chown root "$own/second.key"
refuses 'second.key: Permission denied' tanji-gateway check "${settings[@]}"
echo "deployment: ok"
