# One member's node, gateway, backups and nginx: see docs/operating/kubernetes.md.
apiVersion: v1
kind: Service
metadata: {name: tanji}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local    # keeps the callers' addresses, by which requests are limited
  publishNotReadyAddresses: true  # a node becomes ready only after its peers have reached it
  selector: {app: tanji}
  ports:
    - {name: https, port: 443}
    - {name: peers, port: 8461}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tanji}
spec:
  serviceName: tanji
  replicas: 1  # each node needs its own keys, and the members' vote
  selector: {matchLabels: {app: tanji}}
  template:
    metadata: {labels: {app: tanji}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsUser: 8460
        runAsGroup: 8460
        fsGroup: 8460
        fsGroupChangePolicy: OnRootMismatch  # otherwise each start changes the mode of every file
        sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "443"}]
      initContainers:
        - name: setup  # waits while you run `tanji found` in it
          image: &image registry.example/tanjid:VERSION
          command:
            - sh
            - -ec
            - |
              trap "exit 1" TERM
              until [ -e /member/start ]; do sleep 1; done
              mkdir -p /member/network-log
              [ ! -e /member/logrotate.conf ] || cp /member/logrotate.conf /member/network-log
          workingDir: /member
          env: &env
            - {name: HOME, value: /member}
            - {name: CREDENTIALS_DIRECTORY, value: /member}  # fsGroup may open these secrets to the group
          volumeMounts: &volumes
            - {name: member, mountPath: /member}
            - {name: backups, mountPath: /backups}
      containers:
        - name: node
          image: *image
          command: [tanjid, start, -c, /member/node.toml]
          env: *env
          readinessProbe: {exec: {command: [tanjid, status, --ready]}, timeoutSeconds: 10}
          volumeMounts: [{name: member, mountPath: /member}]
        - name: gateway
          image: *image
          command: [tanji-gateway, run, -c, /member/gateway/gateway.toml]
          env: *env
          volumeMounts:
            - {name: member, mountPath: /member/gateway, subPath: gateway}
            - {name: member, mountPath: /member/inbox, subPath: inbox}
            - {name: pod, mountPath: /etc/machine-id, subPath: uid}
        - name: node-backup
          image: *image
          command:
            - sh
            - -c
            - |
              trap exit TERM
              while true; do
                tanjid backup --data-dir /member/data --to /backups/tanji
                sleep 60 & wait
              done
          volumeMounts: *volumes
        - name: gateway-backup
          image: *image
          command:
            - sh
            - -c
            - |
              trap exit TERM
              while true; do
                [ -e /member/gateway/awaiting-launch ] ||
                  tanji-gateway backup -c /member/gateway/gateway.toml --to /backups/tanji-gateway --paced
                sleep 3600 & wait
              done
          env: *env
          volumeMounts: *volumes
        - name: nginx
          image: nginxinc/nginx-unprivileged:stable
          command:  # the image has no logrotate, so a loop rotates the network log for as many days
            - sh
            - -c
            - |
              umask 077
              cd /member || exit
              while [ -e logrotate.conf ] && sleep 3600; do
                rotated=tanji-network-$(date +%Y%m%d)
                [ -e "$rotated" ] || { mv tanji-network "$rotated" && kill -USR1 $$; }
                find . -name "tanji-network-*" -mtime "+$(sed -n "s/^ *rotate //p" logrotate.conf)" -delete
              done &
              exec nginx -g "daemon off;"
          volumeMounts:
            - {name: member, mountPath: /etc/nginx/conf.d/default.conf, subPath: nginx.conf, readOnly: true}
            - {name: member, mountPath: /member, subPath: network-log}
            - {name: tls, mountPath: /member/api.pem, subPath: api.pem}
            - {name: tls, mountPath: /member/api.key, subPath: api.key}
      volumes:
        - name: pod  # tells a restored copy from the original, as both hosts are named tanji-0
          downwardAPI: {items: [{path: uid, fieldRef: {fieldPath: metadata.uid}}]}
        - name: tls
          secret:
            secretName: tanji-tls
            defaultMode: 0440
            items: [{key: tls.crt, path: api.pem}, {key: tls.key, path: api.key}]
  volumeClaimTemplates:
    - metadata: {name: member}  # block storage, because the stores rely on locks and fsync
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
    - metadata: {name: backups}  # add a storageClassName that does not fail with the first
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}}
