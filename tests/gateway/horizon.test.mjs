// A history horizon without any setting: a large ledger asks for one, and the pages and the audit work behind it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { test } from 'node:test';
import { failures, openPages, settled, show } from '../../api/pages/test/browser.mjs';
import { chat, city, until, wallet } from './city.mjs';
import { folder } from './machine.mjs';
import { browser, look, openOffice, press, skip, textIn } from './office/browser.mjs';
import { staffOf } from './office/office.mjs';
import { attest, submit } from './people.mjs';
import { riders } from './providing.mjs';

const day = 86_400;
const ballast = `${folder}/ledger/metro/data/ledger/ballast`; // a sparse file
let batch, rider, sold;
const archivedSale = () => `${folder}/ledger/metro/data/archive/public/leaves/0/${sold}`;

async function warningsAfter(days) {
  await city.advance(days * day);
  assert.deepEqual(await wallet.runJobs('today_ledger'), []);
  const { items } = await (await staffOf(wallet, 'manager')).ok('/v1/today');
  return items.filter(({ kind }) => kind.startsWith('history_'));
}

test('`doctor`, Today and the chat ask for a horizon once the store has passed 20 GB', async (test) => {
  const advice = async () => JSON.parse(await city.tanji('doctor --json', { status: null })).findings.filter(({ code }) => code === 'history_unlimited');
  assert.deepEqual(await advice(), []);
  fs.writeFileSync(ballast, '');
  fs.truncateSync(ballast, 20e9);
  await city.advance(600);
  await until(async () => (await city.get('/v1/ledger')).needs_horizon, 'the measurement');
  assert.match(JSON.stringify(await advice()), /stores over 20 GB.*rules history --keep-days 650/);
  assert.deepEqual((await warningsAfter(0)).map((item) => [item.kind, item.count, item.for_you]), [['history_unlimited', 650, true]]);
  await until(() => chat.of('wallet').some((line) => line.includes('--keep-days 650 --propose')), 'the advice');
  if (skip) return;
  const window = await openOffice(test, await staffOf(wallet, 'manager'), '#/staff');
  await press(window, 'Today');
  assert.match(await textIn(window, '.tasks'), /needs a history horizon[^]*--keep-days 650/);
  await look(window, 'today-horizon');
});

test('a horizon ends that advice, and the node archives the log by itself', async () => {
  const people = await riders(20);
  const endMs = Date.now() - day * 1000;
  rider = people[1];
  batch = await submit(people.map(({ account }) => account), 12_000);
  await attest(batch);
  await people[0].buy(); // the horizon deletes the entries of sales
  sold = (await city.get('/v1/leaves?limit=500')).data.findLast(({ value }) => value.type === 'redemption.reserve').leaf_index;
  await city.tanji('rules history --keep-days 150', { by: 'all' });
  assert.deepEqual(await warningsAfter(1), []);
  fs.rmSync(ballast, { force: true });
  await city.advance(9 * day);
  await attest(await submit([rider.account], 1000, { endMs }));
  await until(() => fs.existsSync(archivedSale()), 'the archive');
});

test('the home screen finds the newest ride behind the horizon, despite a late batch', async () => {
  await city.advance(144 * day);
  await until(async () => (await city.get('/v1/ledger')).history.leaf > sold, 'the sweep');
  assert.equal((await city.get(`/v1/leaves/${sold}`)).value.type, 'redemption.reserve');
  const path = `/v1/accounts/${rider.account}/home?batches_from=2020-01&expand=last_batch`;
  const headers = { authorization: `Bearer ${city.token('wallet')}`, 'tanji-purpose': 'custody' };
  const { expanded } = await (await fetch(city.url + path, { headers })).json();
  assert.deepEqual(expanded.refused, {});
  assert.equal(expanded.last_batch.value.page.data[0].batch, batch);
});

test("the gateway still finds the custodian's limit behind the horizon", async () => {
  assert.deepEqual(await wallet.runJobs('votes'), []);
  assert.doesNotMatch(wallet.log(), /alarm custodian_unlimited/);
});

test('the public pages work behind the horizon, even if the archive lacks an entry', { skip }, async (test) => {
  fs.renameSync(archivedSale(), `${folder}/sale`);
  test.after(() => fs.renameSync(`${folder}/sale`, archivedSale()));
  const { size } = await city.get('/v1/ledger');
  await until(async () => JSON.parse((await city.get('/log/savings/2')).savings).size >= size, 'new signed sums');
  const window = await openPages(await browser(), city.url, { locale: 'en' });
  await window.page.goto(city.url);
  await settled(window);
  assert.match(await textIn(window), /11\.2[^]*checked by your device/);
  const lists = 'batches blocks declarations factors log members methodologies offers proposals retirements supply';
  for (const name of ['', ...lists.split(' '), `batches/${batch}`, 'report', 'wall', 'figures']) {
    await show(window, `#/${name}`);
    assert.doesNotMatch(await window.page.textContent('body'), /not responding|No answer|Past the retention/, name);
    assert.deepEqual(await failures(window), [], name);
  }
  assert.match(await textIn(window), /cannot add them up[^]*Download CSV/);
  assert.deepEqual(window.faults, []);
});
