// A verifier at the desk in Chromium, for tests.
import assert from 'node:assert/strict';
import { violationsOf } from './accessibility.mjs';
import { openWindow, settled, usePages } from './browser.mjs';

const pictures = process.env.PICTURES; // a folder for screenshots

/** Opens the desk at `hash` with this key file and the token of verico. */
export async function openDesk(browser, { url, folder }, keyFile, hash = '#/verifier', options = { locale: 'en' }) {
  const window = await openWindow(browser, url, options);
  await usePages(window.context, url);
  const { page } = window;
  await page.goto(`${url}/${hash}`);
  const files = page.locator('[data-open=verifier] [name=file]');
  await files.nth(0).setInputFiles(keyFile);
  await files.nth(1).setInputFiles(`${folder}/keys/verico.token`);
  await page.click('[data-open=verifier] button');
  await page.locator('[data-open=verifier]').waitFor({ state: 'detached' });
  return window;
}

/** The records of a batch with their results, as the node serves them to verico. */
export async function servedRecords(alliance, batch) {
  const headers = { Accept: 'application/x-ndjson', Authorization: `Bearer ${alliance.token('verico')}`, 'Tanji-Purpose': 'test' };
  const text = await (await fetch(`${alliance.url}/v1/activities/${batch}/records`, { headers })).text();
  return text.trim().split('\n').map((line) => JSON.parse(line));
}

/** One of the demo's holders with a counted ride among these records erases. Returns the numbers of its records. */
export async function eraseOneRider(shop, records) {
  const ridesOf = ({ account }) => records.filter(({ record }) => record.account === account);
  const holder = shop.alliance.facts.accounts.find((each) => ridesOf(each).some(({ result }) => result.outcome === 'counted'));
  await shop.tanji(holder.key, 'account', 'erase', holder.account, '--yes');
  return ridesOf(holder).map(({ index }) => index);
}

/** What every page has to keep to, and a picture of it. */
export async function look(window, name) {
  await settled(window);
  const { page } = window;
  if (pictures) await page.screenshot({ path: `${pictures}/${name}.png`, fullPage: true });
  assert.ok(!(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)), `${name} is too wide`);
  const violations = await violationsOf(page);
  assert.deepEqual(violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`), [], name);
}
