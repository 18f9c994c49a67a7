#!/usr/bin/env node
// The page of a proposal lists the values that a new factor set changes, and escapes marks of direction:
//
//     node test/changes.mjs PROGRAMS FOLDER
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openPages, settled } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--rules', 'latest', '--nodes', '1');
const { url } = alliance;
const get = async (path) => (await fetch(`${url}/v1/${path}`)).json();

async function proposeFactors() {
  const { data } = await get('factors');
  const { ref } = data.findLast((each) => each.ref.startsWith('public-factors-core@'));
  const set = await get(`factors/${ref}`);
  set.set = ref.replace(/\d+$/, (version) => Number(version) + 1);
  Object.assign(set.rows.find(({ row }) => row === 'sz-metro'), { value: '40000', published: '\u202e40' });
  await writeFile(`${folder}/next.json`, JSON.stringify(set));
  const env = { ...process.env, HOME: folder, XDG_STATE_HOME: `${folder}/state`, TANJI_NODE: url, LC_ALL: 'C.UTF-8' };
  const words = ['publish', 'factors', 'next.json', '--propose', '--key', `${alliance.folder}/keys/metro.key`];
  const { stderr } = await promisify(execFile)(`${programs}/tanji`, words, { env, cwd: folder });
  return /proposal vote (\w+)/.exec(stderr)[1];
}

const browser = await openBrowser();
try {
  const proposal = await proposeFactors();
  const window = await openPages(browser, url, { locale: 'en' });
  await window.page.goto(`${url}/#/proposals/${proposal}`);
  await settled(window);
  const changes = window.page.locator('[data-changes]');
  const text = (await changes.innerText()).replace(/\s+/g, ' ');
  assert.match(text, /document\.rows\[sz-metro\]\.value "46700" → "40000"/);
  assert.match(text, /→ "\\u202e40"/);
  assert.equal(await changes.locator('dt').count(), 3);
  assert.deepEqual(window.faults, []);
  console.log('changes: a proposal shows the old and the new values');
} finally {
  await browser.close();
  await alliance.stop();
}
