// Runs test files in one process and on one city (tests/end_to_end/gateway.sh).
//
//     node run.mjs [NAME…]       NAME.test.mjs, by default all but those of `apart`; or NAME itself if it ends in .mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { city } from './city.mjs';
import { differences, oracle } from './specification.mjs';

const names = process.argv.slice(2);
const here = new URL('.', import.meta.url);

if (names[0]?.endsWith('.mjs')) {
  await import(new URL(names[0], here));
  await city.stop();
  process.exit();
}

const { after, describe, test } = await import('node:test');
// These move the clock past the deadlines of samples and tokens, change what rides earn, or need older rules.
// gateway.sh and gateway_upgrade.sh give them cities of their own.
const apart = ['daily_run', 'documents', 'grants', 'points', 'retention', 'scenes', 'upgrade', 'wallet_app']
  .map((name) => `${name}.test.mjs`);
const all = fs.readdirSync(here).filter((file) => file.endsWith('.test.mjs') && !apart.includes(file)).sort();
const files = names.length ? names.map((name) => `${name}.test.mjs`) : all;

describe(`tanji-gateway on ${city.isPostgres ? 'PostgreSQL' : 'SQLite'}${city.isSanitized ? ', under sanitizers' : ''}`, async () => {
  after(async () => {
    if (names.length) for (const difference of differences) console.log(`differs from openapi.json: ${difference}`);
    await city.stop();
  });
  for (const file of files) await import(new URL(file, here));
  if (names.length) return;

  test('every route succeeded at least once, and every answer fits the OpenAPI specification', () => {
    assert.deepEqual([...differences], []);
    const unused = [...oracle.seen].filter(([, statuses]) => !statuses.has(200)).map(([id]) => id);
    assert.deepEqual(unused, ['getGrant', 'giveGrants']); // grants.test.mjs has these
  });

  test('the public audit of the ledger passes', () => city.tanji(`audit ${city.url} --policy ledger/genesis.json`));
});
