// Validates the Kubernetes example. Then writes each container's command to CONTAINER.sh, and its mounts to
// CONTAINER.mounts, in the current folder, which stands in for the root of the volumes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { StatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import { Service } from 'kubernetes-models/v1/Service';
import { parseAllDocuments } from 'yaml';

const text = fs.readFileSync(new URL('../../docs/kubernetes/member.yaml', import.meta.url), 'utf8');
const documents = parseAllDocuments(text, { version: '1.1' }); // as kubectl reads it: 0440 is octal
assert.deepEqual(documents.map(({ errors }) => errors), [[], []]);
const [service, set] = documents.map((document) => document.toJS());
new Service(service).validate();
new StatefulSet(set).validate();
assert.throws(() => new StatefulSet({ ...set, spec: { ...set.spec, replicas: 'one' } }).validate());

const { metadata, spec: pod } = set.spec.template;
assert.deepEqual(service.spec.selector, metadata.labels);
assert.ok(service.spec.publishNotReadyAddresses);
const volumes = [...pod.volumes, ...set.spec.volumeClaimTemplates.map((claim) => claim.metadata)].map(({ name }) => name);
for (const { name, command, env = [], volumeMounts } of [...pod.initContainers, ...pod.containers]) {
  for (const mount of volumeMounts) assert.ok(volumes.includes(mount.name), `${name} mounts ${mount.name}`);
  const mounts = volumeMounts.map((mount) => `${mount.name}/${mount.subPath ?? ''} ${mount.mountPath}\n`);
  fs.writeFileSync(`${name}.mounts`, mounts.join(''));
  const words = [...env.map((each) => `${each.name}=${each.value}`), ...command].map((word) => `'${word}'`);
  fs.writeFileSync(`${name}.sh`, `exec env ${words.join(' ').replace(/\/(member|backups)\b/g, `${process.cwd()}$&`)}\n`);
}
