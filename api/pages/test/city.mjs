#!/usr/bin/env node
// A newcomer on a phone in `tanjid demo --city`, with its real gateways:
//
//     node test/city.mjs PROGRAMS FOLDER
//
// Opens an account, links a card, rides, has a coffee sold at the till and gives 500 g, and prints how long that
// took. A second coffee's code opens without the node, and the shop's API key sells it. Every other role does its
// task. The gateways end with the demo.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openPages, openWindow, settled } from './browser.mjs';
import { figuresAgree, recordsObeyRules } from './demo_figures.mjs';
import { keysStayLocal, playRoles, watchResponses } from './demo_roles.mjs';
import { firstDay, lookAt, ownData, phone, redeemCoffee, shows, tap, visit } from './in_wallet.mjs';
import { editOfferDetails } from './offer_details.mjs';
import { readPayouts } from './payouts.mjs';

const [programs, folder] = process.argv.slice(2);
const localDay = () => Math.floor((Date.now() + 8 * 3_600_000) / 86_400_000);
const dayOfStart = localDay();
const alliance = await Alliance.start(programs, folder, '--city', '--nodes', '2');
const { url } = alliance;
const { gateways } = alliance.facts;

async function sellByApi({ page }) {
  const account = await page.evaluate(() => JSON.parse(localStorage.getItem('tanji.wallet')).account);
  const granted = await fetch(`${gateways.wallet.url}/v1/grants`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${gateways.wallet.api_key}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ grants: [{ id: 'second', account, points: 20_000, reason: 'other', time: new Date(Date.now() - 1_000).toISOString().replace(/\.\d+/, '') }] }),
  });
  assert.deepEqual((await granted.json()).results, ['accepted']);
  await shows(page, '[data-balance=city-points]', /^20,560$/);
  const code = await redeemCoffee(page);
  const api = /\/(v1|log)\b/;
  await page.route(api, (route) => route.abort());
  await page.reload(); // the token is gone, and the stored key logs in
  await shows(page, '[data-code]', code);
  await shows(page, '[role=timer]', /^23:/);
  await page.unroute(api);
  await page.evaluate(() => dispatchEvent(new Event('online')));
  const sold = await fetch(`${gateways.shop.url}/v1/redemptions/confirm`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${gateways.shop.api_key}`, 'Idempotency-Key': 'order-1', 'Content-Type': 'application/json' },
    body: JSON.stringify({ code }),
  });
  assert.ok(sold.ok, await sold.text());
  await shows(page, '[data-ended=certified]');
  await page.click('[data-done]');
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie]));
  assert.doesNotMatch(stored, /tw1\./);
}

async function restoreAfterClearing(window) {
  const { page } = window;
  const total = await page.innerText('[data-total]');
  await page.click('[data-backup]');
  await page.click('[data-show-key]');
  const backup = await page.inputValue('[data-key-text]');
  await visit(page, 'signin');
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await shows(page, '[data-demo-recovery]');
  await lookAt(window, 'demo-recovery');
  await tap(page, 'key');
  await page.fill('[name=text]', backup);
  await page.check('[name=keep]');
  await page.click('[data-open=key] button');
  await shows(page, '[data-total]', total);
}

/** One click enters each role of the wallet's office, and every section of the menu opens. */
async function visitOffice(browser) {
  const window = await openWindow(browser, gateways.wallet.office, { locale: 'en' });
  const { page } = window;
  watchResponses(window);
  await page.goto(gateways.wallet.office);
  for (const role of ['Clerk', 'Data staff', 'Manager', 'Finance', 'Administrator', 'Auditor']) {
    await page.getByRole('button', { name: role, exact: true }).click();
    assert.match(await page.innerText('nav .me'), new RegExp(`^${role}.*Demo: synthetic data`, 's'));
    for (const section of await page.locator('nav > a:not(.outside)').all()) {
      await section.click();
      await settled(window);
      assert.deepEqual(await page.locator('[role=alert]').allInnerTexts(), [], `${role}: ${page.url()}`);
      if (!/today|budget/.test(page.url())) continue;
      const [exact = ''] = await page.locator('[data-payments]').allInnerTexts(); // it is compared with the statements
      assert.doesNotMatch((await page.innerText('main')).replace(exact, ''), /\d\.\d{4}(?!\d* each)/, role);
    }
    await page.getByRole('navigation').getByRole('button', { name: 'Log out' }).click();
  }
  assert.deepEqual(window.faults.filter((fault) => fault !== `asks ${url}`), []);
}

const browser = await openBrowser();
try {
  await figuresAgree(alliance, () => localDay() === dayOfStart);
  await recordsObeyRules(alliance);
  for (const [member, gateway] of Object.entries(gateways)) assert.ok((await fetch(`${gateway.url}/readyz`)).ok, `the demo did not wait for ${member}`);
  const window = await openPages(browser, url, { ...phone, locale: 'zh-CN' });
  const { page } = window;
  watchResponses(window);
  await page.goto(`${url}/`);
  await page.locator('.places.lit').waitFor();
  await lookAt(window, 'first-page');
  const street = await page.locator('.demo-street').boundingBox();
  assert.ok(street.y + street.height <= phone.height, 'the street and its button fit the first screen');
  const districts = await page.locator('.places b').allInnerTexts();
  assert.equal(districts.filter((figure) => /[1-9]/.test(figure)).length, 9, `the newest month shows ${districts}`);
  await page.goto('about:blank');
  let began = Date.now();
  const see = async (name) => {
    began -= Date.now();
    await lookAt(window, name);
    if (name === 'open') {
      const { y, height } = await page.getByRole('link', { name: '已有账户？登录' }).boundingBox();
      assert.ok(y + height <= phone.height, 'the bar pushes the link below the sign-up button off the screen');
    }
    began += Date.now();
  };
  await page.goto(`${url}/`);
  await firstDay(window, see);
  console.log(`city: from the first page to the gift in ${Date.now() - began} ms, on ${(await fetch(`${url}/v1`)).headers.get('Date')}`);
  await shows(page, '[data-role=citizen]', '已完成');
  await restoreAfterClearing(window);
  await sellByApi(window);
  await ownData(window, see);
  // The demo's routes do not reach the card whose number is in the path.
  await page.route('**/demo/metro/*/ticket', (route) => route.continue({ url: `${url}/demo/metro/6880012345/ticket` }));
  await visit(page, 'link');
  await page.click('[data-link]');
  assert.match(await page.innerText('dialog'), /尾号 (?!2345)\d{4}/);
  assert.deepEqual(window.faults, []);
  await keysStayLocal(url);
  assert.equal((await fetch(`${url}/gateways/wallet/metrics`)).status, 404);
  assert.equal((await fetch(`${url}/gateways/wallet/v1/me`)).status, 401);
  assert.equal((await fetch(`${url}/gateways/wallet/readyz`)).status, 200);
  await playRoles(browser, url);
  await editOfferDetails(browser, url);
  await readPayouts(browser, url);
  await visitOffice(browser);
} finally {
  await browser.close();
  await alliance.stop();
}
for (const [member, gateway] of Object.entries(gateways)) {
  await assert.rejects(fetch(`${gateway.url}/readyz`), `the gateway of ${member} outlives the demo`);
}
const greeting = readFileSync(`${folder}/demo.log`, 'utf8').replace(/^.*(?= {2}Tanji demo)/s, '').replaceAll(`${folder}/`, '').split('\n');
// Anchors and the keys of a terminal add four rows.
assert.ok(greeting.length <= 20 && greeting.every((row) => row.length <= 80), greeting.join('\n'));
console.log('city: ok');
