#!/usr/bin/env node
// A verifier has lost the key that draws, before a demo of one node under the latest rules:
//
//     node test/lost_draw_key.mjs PROGRAMS FOLDER
//
// It adds a new one. The desk says that the batches from before can only be rejected, and does it.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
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

/** Returns what the program says about batches that wait already. */
async function replaceKey() {
  const governors = ['--key', keyFile('metro')];
  for (const member of ['ev', 'wallet', 'registry', 'shop']) governors.push('--also-key', keyFile(member));
  await tanji('key', 'new', '--out', 'new.key');
  await tanji('key', 'request', 'new.key', '--member', 'verico', '--purpose', 'command');
  await tanji('key', 'add', 'new.request.json', ...governors, '--yes');
  return (await tanji('key', 'draw', '--key', 'new.key')).stderr;
}

async function reject({ page }) {
  writeFileSync(`${folder}/report.pdf`, 'findings');
  await page.getByText('you can only reject it').first().waitFor();
  await page.getByText('Reject: nothing is issued').click();
  await page.fill('textarea[name=reason]', 'We have lost the key that draws the sample.');
  await page.setInputFiles('input[name=report]', `${folder}/report.pdf`);
  await page.getByRole('button', { name: 'Review and sign' }).click();
  await page.click('[data-sign]');
  await page.waitForSelector('[data-verdict=reject]');
}

const browser = await openBrowser();
try {
  assert.match(await replaceKey(), /another verifier can accept them/);
  const { data } = await answer('activities?state=submitted');
  const batch = data[0].id;
  const window = await openDesk(browser, alliance, `${folder}/new.key`, `#/verifier/${batch}`);
  const { page } = window;
  await page.locator('[data-draw-key]').waitFor();
  await look(window, 'lost-draw-key');
  await page.click('[data-draw-key-lost]');
  await page.locator('[data-no-draw]').waitFor();
  await look(window, 'no-draw-key');
  await reject(window);
  const { state, leaves } = await answer(`activities/${batch}`);
  assert.equal(state, 'rejected');
  const { value } = await answer(`leaves/${leaves[1]}`);
  assert.equal(JSON.parse(value.payload).body.draw, null);
  assert.deepEqual(window.faults, []);
  console.log('lost draw key: the desk said so, and rejected the batch');
} finally {
  await browser.close();
  await alliance.stop();
}
