#!/usr/bin/env node
// Taking records back at the verifier's desk in Chromium, before a demo of one node:
//
//     node test/taken_back.mjs PROGRAMS FOLDER
//
// The verifier finds a batch that it accepted earlier, and chooses rides by their numbers and by a file. Nothing is
// signed before the number of rides is typed. Then a rider erases. The rest of the batch still goes, and everybody
// can see it.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Alliance, sha256 } from '../../../tests/contract/alliance.mjs';
import { eraseOneRider, look, openDesk, servedRecords } from './at_desk.mjs';
import { openBrowser } from './browser.mjs';
import { Shop } from './tills.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;
const keyFile = `${alliance.folder}/keys/verico.key`;
const answer = async (path) => (await fetch(`${url}/v1/${path}`)).json();

/** A batch with rides that this verifier accepted, and its records as the node has them. */
async function issuedBatch() {
  const { data } = await answer('activities?state=issued&limit=500');
  const batch = data.find(({ verifier, methodology }) => verifier === 'verico' && methodology.startsWith('metro'));
  return { batch, records: await servedRecords(alliance, batch.id) };
}

const localText = (seconds) => new Date((seconds + 8 * 3600) * 1000).toISOString().slice(0, 19).replace('T', ' ');

/** By the day of its rides, as somebody knows it who has only a complaint. */
async function find({ page }, batch) {
  await page.fill('[name=day]', localText(batch.header.period_start).slice(0, 10));
  await page.click('[data-find] button');
  await page.click('[data-find-later]'); // a month of rides is reported after its end
  await page.click(`[data-found-batches] a[href="#/verifier/${batch.id}"]`);
  await page.click('[data-open-revoke]');
}

const chosen = ({ page }) => page.inputValue('[name=records]');

/** Numbers that do not count are named, and a file leads to the same rides. */
async function choose({ page }, { batch, records }) {
  const button = page.getByRole('button', { name: 'Preview' });
  assert.ok(await button.isDisabled(), 'something is chosen in advance');
  await page.getByLabel('Some records').check();
  await page.fill('[name=records]', `${records.length}`);
  await page.getByText(`from 0 to ${records.length - 1}`).waitFor();
  assert.ok(await button.isDisabled(), 'a record that does not exist can be chosen');

  const counted = records.filter(({ result }) => result.outcome === 'counted').slice(0, 3);
  const indexes = counted.map(({ index }) => index);
  const named = [['batch', 'record'], ...indexes.map((index) => [batch.id, index]), ['0'.repeat(32), 5]];
  writeFileSync(`${folder}/named.csv`, named.map((row) => row.join()).join('\n'));
  await page.setInputFiles('[name=rides]', `${folder}/named.csv`);
  await page.getByText('named.csv: 3 records found').waitFor();
  const byName = await chosen({ page });

  const rows = counted.map(({ record }) => [localText(record.start), localText(record.end), ...record.inputs]);
  const other = ['2001-01-01 08:00:00', '2001-01-01 09:00:00', '1'];
  const table = [['开始', '结束', '米'], ...rows, other];
  writeFileSync(`${folder}/complaint.csv`, table.map((row) => row.join()).join('\n'));
  await page.fill('[name=records]', '');
  await page.setInputFiles('[name=rides]', `${folder}/complaint.csv`);
  await page.getByText('complaint.csv: 3 records found. Line 5 is not a ride of this batch.').waitFor();
  assert.equal(await chosen({ page }), byName, 'the same rides have other numbers');
  return indexes;
}

async function takeBack(window, { batch }, indexes) {
  const { page } = window;
  await page.selectOption('[name=reason]', 'false_data');
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.locator('.preview').getByText('cannot be undone').waitFor();
  await look(window, 'take-back-preview');
  const sign = page.locator('[data-revoke]');
  assert.ok(await sign.isDisabled(), 'nobody has to confirm');
  await page.fill('[name=confirm]', '2');
  assert.ok(await sign.isDisabled(), 'another number confirms');
  assert.equal((await answer(`activities/${batch.id}`)).leaves.length, 2, 'something was sent without a signature');
  await page.fill('[name=confirm]', '3');
  await sign.click();
  await page.locator('[data-revoked]').getByText('Revoked: 3').waitFor();
  await page.locator('[data-taken-back]').first().getByText('the data was false').waitFor();
  await look(window, 'taken-back');

  const { state, corrections, leaves } = await answer(`activities/${batch.id}`);
  const { value } = await answer(`leaves/${leaves[2]}`);
  const { body } = JSON.parse(value.payload);
  assert.deepEqual(body.records.flatMap(([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i)), indexes);
  assert.deepEqual([body.reason, body.free, state], ['false_data', false, 'issued']);
  return corrections.live;
}

/** Opens the batch while the node's records are changed by `change`. Returns the check that fails. */
async function failedCheck(batch, change) {
  const { page, context } = await openDesk(browser, alliance, keyFile);
  const body = (await servedRecords(alliance, batch)).map((entry) => JSON.stringify(change(entry))).join('\n');
  await page.route(`**/v1/activities/${batch}/records`, (route) => route.fulfill({ body }));
  await page.evaluate((id) => (location.hash = `#/verifier/${id}`), batch);
  const failed = await page.getAttribute('[data-failed]', 'data-failed');
  await context.close();
  return failed;
}

/** Erasure excuses no other record or result, and hides nothing before the verdict. */
async function stillProves({ batch }) {
  const changed = (part, changes) => (entry) => (entry.record.erased ? entry : { ...entry, [part]: { ...entry[part], ...changes } });
  assert.equal(await failedCheck(batch.id, changed('record', { quality: 'Z' })), 'records');
  assert.equal(await failedCheck(batch.id, changed('result', { ug: '1' })), 'results');
  const [waiting] = (await answer('activities?state=submitted')).data;
  const erased = (part) => ({ erased: sha256(Buffer.from([0]), JSON.stringify(part)).toString('hex') });
  const hidden = (entry) => (entry.index ? entry : { ...entry, record: erased(entry.record), result: erased(entry.result) });
  assert.equal(await failedCheck(waiting.id, hidden), 'records');
}

/** The batch still opens, and an erased ride can be revoked by its number. */
async function takeBackErased({ batch, records }, gone) {
  const erased = await eraseOneRider(new Shop(programs, folder, alliance), records);
  const ride = erased.find((index) => records[index].result.outcome === 'counted' && !gone.includes(index));
  const window = await openDesk(browser, alliance, keyFile, `#/verifier/${batch.id}`);
  const { page } = window;
  assert.equal(await page.getAttribute('[data-erased]', 'data-erased'), `${erased.length}`);
  assert.equal(await page.locator('.checks [data-mark=wrong], [data-erased] [data-mark=told]').count(), 0);
  await page.click('[data-open-revoke]');
  await page.getByLabel('Some records').check();
  await page.fill('[name=records]', `${ride}`);
  await page.getByText('without the 1 erased').waitFor();
  await look(window, 'take-back-erased');
  await page.selectOption('[name=reason]', 'false_data');
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.fill('[name=confirm]', '1');
  await page.click('[data-revoke]');
  await page.locator('[data-revoked]').getByText('Revoked: 1').waitFor();
  await page.getByText(`: record ${ride}, `).first().waitFor();
  assert.equal((await servedRecords(alliance, batch.id))[ride].later, 'revoked');
  return window;
}

/** What is gone cannot be chosen again. The rest goes only after its whole number was typed. */
async function takeRest({ page }, { batch }, [first], live) {
  await page.click('[data-open-revoke]');
  await page.getByLabel('Some records').check();
  await page.fill('[name=records]', `${first}`);
  await page.getByText(`Record ${first} no longer counts`).waitFor();
  await page.getByLabel(`All ${live} records`).check();
  await page.selectOption('[name=reason]', 'wrong_method');
  await page.getByText('may report these rides again').click();
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.getByRole('heading', { name: 'Revoke the whole batch' }).waitFor();
  await page.fill('[name=confirm]', `${live}`);
  await page.click('[data-revoke]');
  await page.locator('[data-taken-back]').first().getByText('All of it was revoked').waitFor();
  assert.equal(await page.locator('[data-open-revoke]').count(), 0, 'there is still something to take back');
  assert.equal((await answer(`activities/${batch.id}`)).state, 'revoked');
}

/** The verifier of another batch reads who may take it back. */
async function notItsOwn({ page }) {
  const { data } = await answer('activities?state=issued&limit=500');
  const other = data.find(({ verifier }) => verifier && verifier !== 'verico');
  if (!other) return;
  await page.evaluate((id) => (location.hash = `#/verifier/${id}`), other.id);
  await page.getByText('can revoke this batch').waitFor();
  assert.equal(await page.locator('[data-open-revoke]').count(), 0);
}

const browser = await openBrowser();
try {
  const window = await openDesk(browser, alliance, keyFile);
  await look(window, 'take-back-home');
  const issued = await issuedBatch();
  await find(window, issued.batch);
  const indexes = await choose(window, issued);
  await look(window, 'take-back-form');
  const live = await takeBack(window, issued, indexes);
  const later = await takeBackErased(issued, indexes);
  await stillProves(issued);
  await takeRest(later, issued, indexes, live - 1);
  await notItsOwn(window);
  const phone = await openDesk(browser, alliance, keyFile, '#/verifier', { locale: 'zh-CN', colorScheme: 'dark', width: 390 });
  await look(phone, 'take-back-home-phone');
  assert.deepEqual([...window.faults, ...later.faults, ...phone.faults], []);
  console.log(`taken back: 3 rides, an erased one, and then the other ${live - 1}`);
} finally {
  await browser.close();
  await alliance.stop();
}
