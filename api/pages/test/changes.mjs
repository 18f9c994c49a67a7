#!/usr/bin/env node
// The page of a proposal lists the values that a new factor set changes, escapes marks of direction, and warns of
// what a new programme does to saved points and announced rates:
//
//     node test/changes.mjs PROGRAMS FOLDER
/* global URL, console, fetch, localStorage, process */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { failures, openBrowser, openPages, settled } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;
const get = async (path) => (await fetch(`${url}/v1/${path}`)).json();

async function propose(kind, document) {
  await writeFile(`${folder}/next.json`, JSON.stringify(document));
  const env = { ...process.env, HOME: folder, XDG_STATE_HOME: `${folder}/state`, TANJI_NODE: url, LC_ALL: 'C.UTF-8' };
  const words = ['publish', kind, 'next.json', '--propose', '--yes', '--until', 'certified'];
  words.push('--key', `${alliance.folder}/keys/metro.key`);
  const { stderr } = await promisify(execFile)(`${programs}/tanji`, words, { env, cwd: folder });
  return /proposal vote (\w+)/.exec(stderr)[1];
}

async function proposeFactors() {
  const { data } = await get('factors');
  const { ref } = data.findLast((each) => each.ref.startsWith('public-factors-core@'));
  const set = await get(`factors/${ref}`);
  set.set = ref.replace(/\d+$/, (version) => Number(version) + 1);
  Object.assign(set.rows.find(({ row }) => row === 'sz-metro'), { value: '40000', published: '\u202e40' });
  return propose('factors', set);
}

const dayIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

async function proposeProgramme(now, changes) {
  const fields = Object.keys(JSON.parse(await readFile(new URL('../../../packs/green-points.json', import.meta.url))));
  const body = Object.fromEntries(fields.map((name) => [name, now[name]]));
  return propose('programme', { ...body, budgets: now.budgets ?? [], ...changes });
}

const browser = await openBrowser();
try {
  const proposal = await proposeFactors();
  const window = await openPages(browser, url, { locale: 'en', serviceWorkers: 'block' });
  await window.page.goto(`${url}/#/proposals/${proposal}`);
  await settled(window);
  const changes = window.page.locator('[data-changes]');
  const text = (await changes.innerText()).replace(/\s+/g, ' ');
  assert.match(text, /Travel savings: Shenzhen, metro 46\.7 g per km → 40 g per km/);
  assert.match(text, /\\u202e40/);
  assert.equal(await changes.locator(':scope > dl dt').count(), 1);

  const programme = await get('programmes/green-points');
  const { version } = programme;
  for (const [n, days] of [3, 9].entries()) await proposeProgramme(programme, { version: version + 1 + n, earns_from: dayIn(days) });
  const clearing = { currency: 'CNY', micro_per_point: '70000' };
  const last = await proposeProgramme(programme, { version: version + 3, clearing, earns_from: dayIn(5) });
  // The node's first two checkpoints lack the proposal, as when its cosignatures are late.
  const { size } = await window.page.evaluate((name) => JSON.parse(localStorage.getItem(name)), `tanji.ledger ${url}/`);
  await window.page.route('**/log/consistency?*', (route) => route.continue({ url: `${url}/log/consistency?from=${size}&to=${size}` }), { times: 2 });
  await window.page.goto(`${url}/#/proposals/${last}`);
  await window.page.locator('[data-changes] .note, [data-failed]').first().waitFor();
  assert.deepEqual(await failures(window), []);
  const [highToday, highLater, price, waiting, ...cancelled] = await changes.locator('.note:not([data-rest])').allInnerTexts();
  assert.match(await changes.locator('[data-effects]').innerText(), /A tonne costs\s+¥10,000\.00 → ¥70,000\.00\s+from today/);
  for (const high of [highToday, highLater]) assert.match(high, /A tonne costs over ¥2000/);
  assert.match(price, /All saved points change their value at once, from [\d.]+ CNY to 0\.07 CNY/);
  assert.match(waiting, new RegExp(`Only the rate, .* wait until ${dayIn(5)}`));
  assert.deepEqual(cancelled, [`This cancels the rate that version ${version + 2} sets from ${dayIn(9)} on.`]);
  assert.match(await changes.locator('[data-rest]').innerText(), new RegExp(`does not show version ${version + 2} as published.*Life of points: 365 days`, 's'));
  assert.deepEqual(window.faults, []);
  console.log('changes: a proposal shows the old and the new values');
} finally {
  await browser.close();
  await alliance.stop();
}
