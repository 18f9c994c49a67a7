#!/usr/bin/env node
// Two people sign a verdict at the desk in Chromium, before a demo of one node under the latest rules:
//
//     node test/two_people.mjs PROGRAMS FOLDER
//
// The governors want a second person. The colleague's own key draws other records than the ones that count, so the
// desk stops. The first person signs and saves a file. A changed file is refused, and the right one leads the
// colleague to the batch, where her signature completes the verdict.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { look, openDesk } from './at_desk.mjs';
import { openBrowser } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;
const keyFile = (name) => `${alliance.folder}/keys/${name}.key`;
const answer = async (path) => (await fetch(`${url}/v1/${path}`)).json();

async function tanji(...words) {
  const state = { HOME: folder, XDG_STATE_HOME: `${folder}/state`, XDG_CONFIG_HOME: `${folder}/config` };
  const env = { ...process.env, ...state, TANJI_NODE: url, LC_ALL: 'C.UTF-8' };
  return promisify(execFile)(`${programs}/tanji`, [...words, '--no-input'], { env, cwd: folder });
}

/** A colleague gets a key, and the governors want two signatures. */
async function wantTwo() {
  const governors = ['--key', keyFile('metro')];
  for (const member of ['ev', 'wallet', 'registry', 'shop']) governors.push('--also-key', keyFile(member));
  await tanji('key', 'new', '--out', 'colleague.key');
  await tanji('key', 'request', 'colleague.key', '--member', 'verico', '--purpose', 'command');
  await tanji('key', 'add', 'colleague.request.json', ...governors, '--yes');
  await tanji('scheme', 'review', 'sz-ph', '--people', '2', ...governors, '--yes');
}

/** Another key of the same verifier would look at records that do not count. */
async function wrongDrawKey(browser, batch) {
  const window = await openDesk(browser, alliance, `${folder}/colleague.key`, `#/verifier/${batch}`);
  const { page } = window;
  await page.locator('[data-draw-key]').getByText('draws another sample').waitFor();
  assert.equal(await page.locator('.record').count(), 0, 'records are shown that do not count');
  await look(window, 'wrong-draw-key');
  await page.setInputFiles('[name=draw-key]', `${folder}/colleague.key`);
  await page.getByText('colleague.key is not the right one either').waitFor();
  await page.setInputFiles('[name=draw-key]', keyFile('verico'));
  await page.locator('.record').first().waitFor();
  return window;
}

async function markAllFine({ page }) {
  await page.getByRole('button', { name: 'Expand all' }).click();
  const records = page.locator('.record');
  for (let i = 0; i < (await records.count()); i += 1) {
    await records.nth(i).getByLabel('Accept').check();
  }
}

/** Returns the file for the colleague. */
async function signFirst(window, batch) {
  const { page } = window;
  await markAllFine(window);
  writeFileSync(`${folder}/report.pdf`, 'findings');
  await page.fill('textarea[name=reason]', 'Every trip was compared with its ticket.');
  await page.setInputFiles('input[name=report]', `${folder}/report.pdf`);
  await page.getByRole('button', { name: 'Review and sign' }).click();
  await page.getByText('This scheme requires 2 signatures').waitFor();
  await page.click('[data-sign]');
  await page.locator('[data-handed]').waitFor();
  await look(window, 'handed-over');
  assert.equal((await answer(`activities/${batch}`)).state, 'submitted', 'one signature was enough');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('[data-save-verdict]')]);
  return readFileSync(await download.path(), 'utf8');
}

async function signSecond(window, verdict) {
  const { page } = window;
  await page.evaluate(() => (location.hash = '#/verifier'));
  const { payload, ...rest } = JSON.parse(verdict);
  const changed = Buffer.from(payload, 'base64').toString().replace('Every trip', 'Some trips');
  const forged = JSON.stringify({ ...rest, payload: Buffer.from(changed).toString('base64') });
  const choose = (text) => page.setInputFiles('[name=verdict]', { name: 'verdict.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await choose('{}');
  await page.getByText('not the file of a verdict').waitFor();
  await choose(forged);
  await page.getByText('was changed after it was signed').waitFor();
  await choose(verdict);
  await page.getByText('Your colleague has signed this verdict').waitFor();
  await page.setInputFiles('.preview [name=report]', `${folder}/report.pdf`);
  await page.getByText('report.pdf is the report of this verdict').waitFor();
  assert.ok(await page.locator('.record[data-finding=fine]').count(), 'the findings of the first person are missing');
  await look(window, 'second-signature');
  await page.click('[data-sign]');
  await page.waitForSelector('[data-verdict=accept]');
  await page.waitForSelector('[data-recorded]');
  assert.equal(await page.locator('.checks [data-mark=wrong]').count(), 0);
}

async function showsMethod({ page }, batch, words) {
  await page.evaluate((id) => (location.hash = `#/batches/${id}`), batch);
  await page.locator('p', { hasText: words }).waitFor();
}

const browser = await openBrowser();
try {
  await wantTwo();
  const { data } = await answer('activities?state=submitted');
  const batch = data[0].id;
  const second = await wrongDrawKey(browser, batch);
  const first = await openDesk(browser, alliance, keyFile('verico'), `#/verifier/${batch}`);
  await first.page.locator('.record').first().waitFor();
  await second.context.close();
  const colleague = await openDesk(browser, alliance, `${folder}/colleague.key`, '#/verifier'); // without the draw key
  await signSecond(colleague, await signFirst(first, batch));
  const { state, leaves } = await answer(`activities/${batch}`);
  assert.equal(state, 'issued');
  const { value } = await answer(`leaves/${leaves[1]}`);
  assert.equal(value.signers.length, 2);
  const { v, body } = JSON.parse(value.payload);
  assert.deepEqual([v, body.method, 'looked' in body], [3, 'sample', false]);
  await showsMethod(colleague, batch, 'People checked a random sample');
  const issued = (await answer('activities?state=issued&provider=ev')).data[0].id;
  const { method } = await answer(`activities/${issued}`);
  await showsMethod(colleague, issued, { program: 'no person checked one', all: 'People checked every record' }[method]);
  assert.deepEqual([...first.faults, ...second.faults, ...colleague.faults], []);
  console.log('two people: the desk stopped at a wrong key, and a second signature completed the verdict');
} finally {
  await browser.close();
  await alliance.stop();
}
