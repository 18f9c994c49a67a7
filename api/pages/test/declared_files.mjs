#!/usr/bin/env node
// The browser's comparison makes the findings of `tanji verify` in the files of tests/end_to_end/declared_files.json.
// Its heading calls no file invalid that a newer page or another policy could prove.
//
//     node test/declared_files.mjs FOLDER
/* global Blob, Buffer, URL, console, process */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadParts } from './parts.mjs';

const parts = "export * from './src/declaration/kinds.ts'; export * from './src/parts/reasons.ts'; export * from '../js/src/compact.ts';";
const { compareFile, verifyCompact, wrongness } = await loadParts(parts, join(process.argv[2], 'kinds.mjs'));
const read = (path) => JSON.parse(readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8'));
const { defaults, documents, cases } = read('tests/end_to_end/declared_files.json');

for (const each of cases) {
  const { name, kind, figure, value, until, media_type, text, replace, around, mark, encoding } = { ...defaults, ...documents[each.document], ...each };
  const whole = (mark ? '\uFEFF' : '') + around.replace('%', text.replace(...replace));
  const bytes =
    encoding === 'GBK' ? Buffer.from(whole.replace('合页', '\xBA\xCF\xD2\xB3'), 'latin1') : Buffer.from(whole, encoding === 'UTF-8' ? 'utf8' : 'utf16le');
  if (encoding === 'UTF-16BE') bytes.swap16();
  const figures = [{ name: figure, value, unit: 'kgCO2e' }, { name: 'per', value: '1', unit: 'piece' }];
  const body = { subject: 'Hinge', digest: createHash('sha256').update(bytes).digest('hex'), media_type, until, figures };
  const served = { ...read(`packs/declarations/${kind}.json`), format: undefined };
  const { result, warnings, isRefuted = false } = await compareFile(new Blob([bytes]), body, served);
  const isConflict = result === 'differs' || result === 'outlasts';
  const unread = result === 'malformed' ? 2 : 0;
  const found = { result, filing: isConflict ? 2 : unread, verify: isRefuted ? 4 : unread, warns: warnings.length > 0 || (isConflict && !isRefuted) };
  assert.deepEqual(found, { result: each.browser, filing: each.filing, verify: each.verify, warns: each.warns }, name);
}

const { policy, good } = read('tests/golden/proof/compact.json');
const heading = (text, trusted) => wrongness(verifyCompact(text, trusted, () => true));
const otherPolicy = readFileSync(new URL('../../../tests/tools/golden/policy.txt', import.meta.url), 'utf8');
assert.match(heading(good[0].text.replace('TJC1', 'TJC3'), policy), /not refuted/);
assert.match(heading(good[0].text, otherPolicy), /not refuted/);
assert.match(wrongness(verifyCompact(good[0].text, policy, () => false)), /has not signed it/);
console.log(`declared_files: ${cases.length} files give the findings of the command line`);
