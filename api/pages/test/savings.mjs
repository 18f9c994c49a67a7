#!/usr/bin/env node
// Which sums a browser believes without adding them up: only those that enough members of this ledger have signed
// lately (docs/formats.md §21).
//
//     node test/savings.mjs FOLDER
import assert from 'node:assert/strict';
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { join, resolve } from 'node:path';
import { pae } from '../../../tests/end_to_end/story.mjs';
import { loadParts } from './parts.mjs';

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest('hex');

function newKey(name, type) {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const typed = Buffer.concat([Buffer.from([type]), Buffer.from(publicKey.export({ format: 'jwk' }).x, 'base64url')]);
  return { privateKey, vkey: `${name}+${sha256(`${name}\n`, typed).slice(0, 8)}+${typed.toString('base64')}` };
}

// Metro changes its node, so it has two keys.
const members = ['bank', 'metro', 'metro.leaving', 'shop'];
const keys = new Map(members.map((member) => [member, newKey(`log.example/${member}`, 4)]));
const policy = [
  '# tanji policy 2 from size 50',
  `log ${newKey('log.example', 1).vkey}`,
  ...members.map((member) => `witness ${member} ${keys.get(member).vkey}`),
  `group alliance 3 ${members.join(' ')}`,
  'quorum alliance\n',
].join('\n');

const hourMs = 3_600_000;
const now = Date.UTC(2026, 11, 22, 5);
const ledger = 'a'.repeat(64);
const known = { ledger, policy, checkpoint: { size: 100, time: new Date(now).toISOString() } };
// More than a double can hold.
const december = JSON.stringify({ month: '2026-12', grams: '9007199254740993', methodologies: [], regions: [], days: [] });

/** What a node answers. `more` changes the sums before they are signed. */
function answer(signers, more = {}, month = december) {
  const months = [{ month: '2026-12', grams: '9007199254740993', digest: sha256(december) }];
  const savings = JSON.stringify({ savings: 1, ledger, size: 90, time: now - 30_000, methodologies: [], months, ...more });
  const type = 'application/vnd.tanji.savings+json';
  const signed = pae(type, savings);
  const signatures = signers.map((cosigner) => ({
    cosigner,
    signature: sign(null, signed, keys.get(cosigner).privateKey).toString('base64'),
  }));
  return { savings, signatures, month };
}

let reply;
globalThis.fetch = async () => Response.json(reply);
const { signedCells, signedSums } = await loadParts(
  `export * from './src/proof/savings.ts';`,
  resolve(join(process.argv[2], 'savings.mjs')),
);
const read = (said) => {
  reply = said;
  return signedSums(known, null);
};

const enough = ['bank', 'metro', 'metro.leaving'];
const good = await read(answer(enough));
assert.deepEqual(good.signers, ['bank', 'metro'], 'a member with two keys is two organisations');
assert.equal(good.months[0].grams, '9007199254740993');
assert.equal(good.parts.month, '2026-12');

for (const [why, said] of [
  ['too few have signed', answer(['bank', 'shop'])],
  ['one has signed three times', answer(['bank', 'bank', 'bank'])],
  ['another ledger', answer(enough, { ledger: 'b'.repeat(64) })],
  ['sums of yesterday', answer(enough, { time: now - 24 * hourMs })],
  ['a changed figure', { ...answer(enough), savings: answer(enough).savings.replace('0993', '0994') }],
]) {
  assert.equal(await read(said), null, why);
}
// On a quiet ledger, the last entry may be old.
assert.ok(await read(answer(enough, { size: 100, time: now - 24 * hourMs })));
await assert.rejects(read(answer(enough, {}, december.replace('0993', '0994'))), /not those that the members signed/);
await assert.rejects(read(answer(enough, {}, december.replace('2026-12', '2026-11'))), /not those that the members signed/);

const cell = { scheme: 's', methodology: 'm@1', year: '2026', region: '440305', grams: '5' };
const parts = ['2026-11', '2026-12'].map((month) => JSON.stringify({ month, cells: [cell] }));
const months = parts.map((text) => ({ month: JSON.parse(text).month, grams: '5', digest: sha256(text) }));
const second = { savings: 2, months, undated: [cell] };
const readCells = (signers, shown, more = {}) => {
  reply = { ...answer(signers, { ...second, ...more }), parts: shown };
  return signedCells(known, '2026-10', null);
};
const { isSigned, cells } = await readCells(enough, parts);
assert.ok(isSigned);
assert.deepEqual(cells, ['2026-11', '2026-12', null].map((month) => ({ ...cell, month })));
assert.equal((await readCells(['bank'], parts)).isSigned, false);
assert.equal((await readCells(enough, parts, { time: now - 24 * hourMs })).isSigned, false);
for (const shown of [[parts[1]], [...parts, parts[1]], [parts[0], parts[1].replace('440305', '440304')]]) {
  await assert.rejects(readCells(enough, shown), /not those that the members signed/);
}
// Both versions have the same signers, so neither may pass for the other.
await assert.rejects(readCells(enough, parts, { savings: 1 }), /not those that the members signed/);
assert.equal(await read(answer(enough, second, null)), null);
console.log('savings: ok');
