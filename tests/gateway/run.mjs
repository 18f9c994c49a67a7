// Runs test files in one process and on one city (tests/end_to_end/gateway.sh).
//
//     node run.mjs [NAME…]       NAME.test.mjs, by default all but those of `apart`; all of the folder
//                                NAME/; or NAME itself if it ends in .mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { city } from './city.mjs';
import { oracle } from './specification.mjs';

const names = process.argv.slice(2);
const here = new URL('.', import.meta.url);

if (names[0]?.endsWith('.mjs')) {
  await import(new URL(names[0], here));
  await city.stop();
  process.exit();
}

const { after, describe, test } = await import('node:test');
// These move the clock past the deadlines of samples and tokens, change what rides earn or what the node admits, or need older rules.
// gateway.sh and gateway_upgrade.sh give them cities of their own. Generating clients is slow, and is done only with SQLite.
const apart = ['daily_run', 'documents', 'filing', 'generated_clients', 'grants', 'horizon', 'points', 'retention',
  'scenes', 'upgrade', 'wallet_app', 'wallet_opening', 'wallet_tasks']
  .map((name) => `${name}.test.mjs`);
const testsIn = (folder) => fs.readdirSync(new URL(folder, here)).filter((file) => file.endsWith('.test.mjs')).sort().map((file) => folder + file);
const filesOf = (name) => (name.endsWith('/') ? testsIn(name) : `${name}.test.mjs`);
const files = names.length ? names.flatMap(filesOf) : testsIn('').filter((file) => !apart.includes(file));
const isOffice = `${names}` === 'office/';
const isWhole = isOffice || !names.length;

describe(`tanji-gateway on ${city.isPostgres ? 'PostgreSQL' : 'SQLite'}${city.isSanitized ? ', under sanitizers' : ''}`, async () => {
  after(() => city.stop());
  for (const file of files) await import(new URL(file, here));
  if (!isWhole) return;

  test('every route succeeded at least once', () => {
    const isOfOffice = ({ tags, operationId }) => tags.includes('Office') || tags.includes('Help') || operationId.endsWith('Coupons');
    const hasSucceeded = ({ operationId }) => [200, 202].some((status) => oracle.seen.get(operationId).has(status));
    const unused = oracle.operations.filter((each) => isOfOffice(each) === isOffice && !hasSucceeded(each)).map((each) => each.operationId);
    // grants.test.mjs and the demo's test have these, and only a browser gets the page.
    const elsewhere = ['getGrant', 'giveGrants', 'enterDemo', 'getOfficePage'];
    assert.deepEqual(unused.filter((id) => !elsewhere.includes(id)), []);
  });

  test('the public audit of the ledger passes', () => city.tanji(`audit ${city.url} --policy ledger/genesis.json`));
});
