#!/usr/bin/env node
// "Delete my activity data" in Chromium, without a gateway: the first answer is no, the second is yes. Then the
// history is empty, and the points and the coffee that waits are still there.
//
//     node test/erase.mjs PROGRAMS FOLDER
import assert from 'node:assert/strict';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openPages } from './browser.mjs';
import { checked, openWithKey, redeemCoffee, shows, visit } from './in_wallet.mjs';
import { tooWide } from './narrow.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url, facts } = alliance;

const browser = await openBrowser();
try {
  const window = await openPages(browser, url, { locale: 'en', width: 360 });
  const { page, faults } = window;
  await openWithKey(page, url, facts.accounts[0]);
  await shows(page, checked);
  const code = await redeemCoffee(page);
  await visit(page, 'rewards');
  await page.getByText('200 points reserved').waitFor();
  const points = await page.innerText('[data-balance=green-points]');

  await visit(page, 'me');
  await page.click('[data-erase]');
  await page.getByText('Your total starts again').waitFor();
  await page.getByRole('button', { name: 'Keep my data' }).click();
  await visit(page, 'history/all');
  await page.getByText('See the batch').first().waitFor();

  await visit(page, 'me');
  await page.click('[data-erase]');
  await page.click('[data-erase-now]');
  await shows(page, '[data-erased]', /The last copies on the nodes go by \d+ \w+ \d{4}/);
  await visit(page, 'history/all');
  await page.getByText('Nothing here yet').waitFor();
  await visit(page, '');
  assert.equal(await page.innerText('[data-balance=green-points]'), points);
  await page.click('[data-pickup]');
  assert.equal(await page.textContent('[data-code]'), code);
  assert.deepEqual(await tooWide(window, 'after the erasure'), []);
  assert.deepEqual(faults, []);
  console.log('wallet page: erased what a holder did, and kept its points and what it has to collect');
} finally {
  await browser.close();
  await alliance.stop();
}
