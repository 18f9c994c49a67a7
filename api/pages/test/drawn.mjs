#!/usr/bin/env node
// A verdict from the desk in Chromium, before a demo of one node:
//
//     node test/drawn.mjs PROGRAMS FOLDER
//
// The browser draws the sample with the verifier's key. As long as five records are marked as wrong, the desk takes
// no acceptance. Then all are fine, the verifier signs, and everybody can read what was done.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openWindow, settled, usePages } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;
const statement = 'Every trip was compared with its ticket.\n每次出行都与票据核对。';

const answer = async (path) => (await fetch(`${url}/v1/${path}`)).json();

async function openBatch(browser, batch) {
  const window = await openWindow(browser, url, { locale: 'en' });
  await usePages(window.context, url);
  const { page } = window;
  await page.goto(`${url}/#/verifier/${batch}`);
  const files = page.locator('[data-open=verifier] [name=file]');
  await files.nth(0).setInputFiles(`${alliance.folder}/keys/verico.key`);
  await files.nth(1).setInputFiles(`${alliance.folder}/keys/verico.token`);
  await page.click('[data-open=verifier] button');
  await page.locator('.record').first().waitFor();
  return window;
}

/** Gives each record that is shown this finding, and returns their numbers. */
async function mark({ page }, finding, most = Infinity) {
  const records = page.locator('.record');
  const numbers = [];
  for (let i = 0; i < Math.min(most, await records.count()); i += 1) {
    const record = records.nth(i);
    const choice = record.getByLabel(finding);
    if (!(await choice.isVisible())) await record.locator('> summary').click();
    await choice.check();
    numbers.push(Number(await record.getAttribute('data-record')));
  }
  return numbers;
}

async function sign({ page }) {
  writeFileSync(`${folder}/report.pdf`, 'findings');
  await page.selectOption('[name=level]', 'reasonable');
  await page.fill('textarea[name=reason]', statement);
  await page.setInputFiles('input[name=report]', `${folder}/report.pdf`);
  await page.getByRole('button', { name: 'Review and sign' }).click();
  await page.click('[data-sign]');
  await page.waitForSelector('[data-verdict=accept]');
}

const browser = await openBrowser();
try {
  const { data } = await answer('activities?state=submitted');
  const batch = data[0].id;
  const window = await openBatch(browser, batch);
  await window.page.getByText('The key of your organisation drew the sample').waitFor();
  await mark(window, 'Exclude', 5);
  await window.page.getByText('draws were wrong, so more of the batch may be wrong').waitFor();
  const looked = await mark(window, 'Accept');
  await sign(window);

  const { state, leaves } = await answer(`activities/${batch}`);
  assert.equal(state, 'issued');
  const { value } = await answer(`leaves/${leaves[1]}`);
  const { v, body } = JSON.parse(value.payload);
  assert.deepEqual([v, body.level, body.statement, body.except], [3, 'reasonable', statement, []]);
  assert.equal(body.method, looked.length < data[0].count ? 'sample' : 'all');

  await window.page.goto(`${url}/#/batches/${batch}`);
  await settled(window);
  await window.page.locator('pre', { hasText: 'compared with its ticket' }).waitFor({ state: 'attached' });
  assert.deepEqual(window.faults, []);
  console.log(`drawn: ${looked.length} records were drawn by the verifier's key, looked at and signed for`);
} finally {
  await browser.close();
  await alliance.stop();
}
