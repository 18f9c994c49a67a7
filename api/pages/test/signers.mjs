#!/usr/bin/env node
// The pages decide whose signatures count as the programs do, for each case of tests/vectors/signers.json.
//
//     node test/signers.mjs FOLDER
/* global console, process, URL */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { readPolicies, vouchFor, withSignatures } = await loadParts(
  `export * from '../js/src/proof/signers.ts'; export * from './src/proof/signature.ts'; export * from '../js/src/proof/policy.ts';`,
  resolve(process.argv[2], 'signers.mjs'),
);
const { policies, handovers, cases } = JSON.parse(readFileSync(new URL('../../../tests/vectors/signers.json', import.meta.url)));
for (const each of cases) {
  const [pinned] = readPolicies(policies[each.pin]);
  const shown = each.handovers.map((name) => handovers[name]);
  const verdict = await withSignatures((isSigned) => vouchFor(pinned, each.min_cosigners, shown, each.note, isSigned));
  assert.equal(verdict, each.expect, each.name);
}
console.log(`signers: ${cases.length} cases`);
