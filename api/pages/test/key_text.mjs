#!/usr/bin/env node
// A wallet's key as text signs in after chat or mail has changed it, but not if a part is missing.
//
//     node test/key_text.mjs FOLDER
/* global console, process */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { loadParts } from './parts.mjs';

const { accountIn, keyTextOf, seedIn } = await loadParts("export * from './src/wallet/key_file.ts';", join(process.argv[2], 'key_file.mjs'));
const [account, seed] = ['0f'.repeat(16), 'fbff'.repeat(16)];
const text = keyTextOf(account, seed);

const changes = [['\n', '\r\n'], ['\n', ''], [' ', '\u00a0'], ['--', '—'], [/^/gm, '> '], ['\n', '\u200b\n'], [/.{40}/g, '$&\n> ']];
for (const change of changes) {
  const changed = `My key: ${text.replaceAll(...change)} Sent from my phone`;
  assert.deepEqual([accountIn(changed), seedIn(changed)], [account, seed], changed);
}
assert.equal(seedIn(text.split('\n')[2]), seed);
assert.equal(seedIn(text.replace(/.\n-----END/, '\n-----END')), null);
console.log(`key_text: ${changes.length} changed texts give the same account and key`);
