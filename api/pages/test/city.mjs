#!/usr/bin/env node
// A newcomer in `tanjid demo --city`, with its real gateways:
//
//     node test/city.mjs PROGRAMS FOLDER
//
// On a phone in Chinese and on a large screen in English: opens an account, links a card, rides, and gets 560 points
// within a minute. They buy a coffee, which the banner's API key sells. The gateways end with the demo.
import assert from 'node:assert/strict';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { axe, look } from './at_desk.mjs';
import { openBrowser, openPages, settled } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--city', '--nodes', '1');
const { url } = alliance;
const { gateways } = alliance.facts;

// The wallet's long poll never ends, so `look` cannot wait for a quiet network.
const lookAt = (window, name) => look({ ...window, isQuiet: () => true }, name);

async function earn(window, [open, link, agree, ride], consent, name) {
  const { page } = window;
  const button = (title) => page.getByRole('button', { name: title });
  await page.addInitScript(axe);
  await page.goto(`${url}/`);
  await settled(window);
  await look(window, `${name}-start`);
  assert.ok(await button(ride).isDisabled());
  await page.click('.newcomer summary');
  await page.getByText(/本账户仅供演示|for the demo only/).waitFor();
  let ms = 0;
  const timed = async (steps) => {
    ms -= Date.now();
    await steps();
    ms += Date.now();
  };
  await timed(async () => {
    await button(open).click();
    await button(link).click();
    await button(agree).waitFor();
  });
  assert.match(await page.locator('dialog').innerText(), consent);
  await lookAt(window, `${name}-consent`);
  await timed(async () => {
    await button(agree).click();
    await button(ride).click();
    await page.locator('[data-points]').waitFor();
  });
  assert.equal(await page.locator('[data-points]').innerText(), '560');
  assert.ok(ms < 60_000, `the points took ${ms} ms`);
  console.log(`city: ${name} has points after ${ms} ms`);
  await lookAt(window, `${name}-points`);
}

async function buyCoffee({ page }) {
  await page.reload(); // the token is gone, and the stored key logs in
  await page.click('.newcomer a');
  await page.click('[data-buy="shop.coffee"]');
  const sold = await fetch(`${gateways.shop.url}/v1/redemptions/confirm`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${gateways.shop.api_key}`, 'Idempotency-Key': 'order-1', 'Content-Type': 'application/json' },
    body: JSON.stringify({ code: await page.locator('li:not(:has([data-sending])) > figure [data-code]').innerText() }),
  });
  assert.ok(sold.ok, await sold.text());
  await page.locator('[data-ended=confirmed]').waitFor();
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie]));
  assert.doesNotMatch(stored, /tw1\./);
}

const browser = await openBrowser();
try {
  const phone = await openPages(browser, url, { width: 390, height: 844, isMobile: true, hasTouch: true, locale: 'zh-CN' });
  await earn(phone, ['开通碳账户', '绑定乘车码', '同意并绑定', '坐一次地铁'], /\d{4}[^a-z]*乘车时间和里程[^a-z]*$/, 'phone');
  await buyCoffee(phone);
  const desktop = await openPages(browser, url, { width: 1440, height: 900, locale: 'en' });
  await earn(desktop, ['Open an account', 'Link a metro card', 'Agree and link', 'Ride the metro'], /\d{4}\s+I agree.*times and distances/, 'desktop');
  await desktop.page.getByRole('button', { name: 'Unlink the card' }).click();
  await desktop.page.getByText('Link a metro card to earn points').waitFor();
  // The demo's routes do not reach the card whose number is in the path.
  await desktop.page.route('**/demo/metro/*/ticket', (route) => route.continue({ url: `${url}/demo/metro/6880012345/ticket` }));
  await desktop.page.getByRole('button', { name: 'Link a metro card' }).click();
  assert.match(await desktop.page.locator('dialog h2').innerText(), /ending in (?!2345)\d{4}/);
  assert.deepEqual([...phone.faults, ...desktop.faults], []);
  assert.equal((await fetch(`${url}/gateways/wallet/metrics`)).status, 404);
  assert.equal((await fetch(`${url}/gateways/wallet/v1/me`)).status, 401);
} finally {
  await browser.close();
  await alliance.stop();
}
for (const [member, gateway] of Object.entries(gateways)) {
  await assert.rejects(fetch(`${gateway.url}/readyz`), `the gateway of ${member} outlives the demo`);
}
console.log('city: ok');
