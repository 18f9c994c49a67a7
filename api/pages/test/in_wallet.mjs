// A citizen in the wallet page, for tests and screenshots. `see(name)` is called on each screen that is reached.
/* global document, Event, location */
import assert from 'node:assert/strict';
import { look } from './at_desk.mjs';

export const phone = { width: 390, height: 844, isMobile: true, hasTouch: true };

/** The wallet's long poll never ends, so `look` cannot wait for a quiet network. */
export const lookAt = (window, name) => look({ ...window, isQuiet: () => true }, `wallet-${name}`);

export const visit = (page, screen) => page.evaluate((hash) => void (location.hash = hash), `#/wallet/${screen}`);
export const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
export const tap = (page, screen) => page.locator(`a[href="#/wallet/${screen}"]:visible`).first().click();

/** The total has its tick: for all months, or for the newest. */
export const checked = ':is([data-verification=verified], [data-verification=recent])';

/** Submits the form at `#/wallet/key`. */
export async function submitKey(page, { account, key }) {
  await page.fill('[data-open=key] [name=account]', account);
  await page.setInputFiles('[data-open=key] [name=file]', key);
  await page.click('[data-open=key] button');
}

export async function openWithKey(page, url, holder, screen = '') {
  await page.goto(`${url}/#/wallet/key`);
  await submitKey(page, holder);
  await shows(page, '[data-verification]');
  await visit(page, screen);
}

export async function acceptAndSignUp(page) {
  await page.check('[name=age][value=over]');
  await page.check('[name=policy]');
  await page.click('[data-sign-up]');
}

/** Returns the pickup code. */
export async function redeemCoffee(page, see = () => {}) {
  await tap(page, 'rewards');
  await shows(page, '[data-buy]');
  await see('rewards');
  await page.click('[data-buy="shop.coffee"]');
  await shows(page, 'dialog', /24\s*(小时|hours)/);
  await see('terms');
  await page.click('[data-redeem]');
  await shows(page, '[role=timer]', /^2[34]:/);
  return page.textContent('[data-code]');
}

/** The arrow returns from a record to the same rows and position. Needs a history of two pages, in English. */
export async function keepsPosition(page) {
  const rows = page.locator('[data-trip]');
  await visit(page, 'history');
  await rows.first().waitFor();
  const older = rows.nth(await rows.count());
  await page.getByText('Load more').click();
  await older.scrollIntoViewIfNeeded();
  await older.dispatchEvent('click');
  await shows(page, '.w-trip');
  await page.click('.w-back');
  await older.waitFor();
  await page.waitForFunction(() => globalThis.scrollY > 0);
}

/** A hidden tab gives up its long poll, and takes it up again when it is shown. */
async function hideAndShow(page) {
  for (const [hidden, poll] of [[true, /\/v1\/events\?.*wait=0/], [false, /\/v1\/events\?.*wait=25/]]) {
    const change = (value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    };
    await Promise.all([page.waitForRequest(poll), page.evaluate(change, hidden)]);
  }
}

/** From the first page of `tanjid demo --city`, by taps alone: account, card, ride, bonus, coffee, till and gift. */
export async function firstDay({ page, context }, see) {
  await page.click('[data-roles] a[href="?demo=citizen"]');
  await shows(page, '.w-slogan');
  await see('open');
  await tap(page, 'signup');
  await shows(page, '[data-sign-up]');
  await see('number');
  await page.check('[name=age][value=under]');
  await shows(page, '[data-sign-up]:disabled');
  await acceptAndSignUp(page);
  await shows(page, '[data-link]');
  await see('link');
  await page.click('[data-link]');
  await shows(page, 'dialog', /\d{4}.*(乘车时间和里程|times and distances)/s);
  await see('consent');
  await page.click('[data-agree]');
  await shows(page, '[data-ride]');
  await see('first');
  await page.click('[data-ride]');
  await shows(page, '[data-verification=verified] [data-total]', /^560 /);
  await shows(page, '[data-balance=city-points]', /^20,560$/);
  await shows(page, '[data-about]', /已点亮 1 扇|1 window/);
  await see('first-ride');

  await redeemCoffee(page, see);
  await shows(page, '[data-till]');
  await see('code');
  await hideAndShow(page);
  const [till] = await Promise.all([context.waitForEvent('page'), page.click('[data-till]')]);
  await till.click('[data-sell]');
  await shows(till, '[data-ticket=good]');
  assert.doesNotMatch(till.url(), /PRIVATE/);
  await till.close();
  await shows(page, '[data-ended=certified]');
  await shows(page, '[data-balance=city-points]', /^560$/);
  await see('done');
  await page.click('[data-done]');

  await tap(page, 'give');
  await shows(page, '[data-give]', '500');
  await see('give');
  await page.click('[data-give]');
  await page.fill('[name=name]', '<b>小林');
  await see('sure');
  await page.click('[data-give-now]');
  assert.match(await page.getAttribute('[data-picture]', 'alt'), /^(合成数据|Synthetic data).*<b>小林.*500/s);
  await see('thanks');
  await tap(page, '');
  await shows(page, '[data-balance=grams]', /^48 /);
  await shows(page, '[data-verification=verified] [data-total]', /^560 /);
}

/** After `firstDay`: the ride and its proof, the gift, a group, unlinking, and an erasure that keeps the total. */
export async function ownData({ page }, see) {
  await page.click('[data-last-ride]');
  await shows(page, '.w-times', /12.*46\.7.*560\.4/);
  await shows(page, '[data-settlement]', /2%.*12 .*\+548/);
  await see('ride');
  await page.click('[data-proof]');
  await see('proof');
  await page.keyboard.press('Escape');
  await visit(page, 'history/all');
  await shows(page, '.w-entries li', /(捐给|Gift to).*−500/);
  await see('transactions');

  await visit(page, 'groups');
  await page.fill('[name=name]', '<i>三年二班');
  await page.check('[name=share]');
  await page.click('form button');
  await shows(page, '[data-group]', '<i>三年二班');
  await see('groups');
  await tap(page, 'me');
  await see('me');
  await page.click('[data-card=metro]');
  await page.locator('dialog .w-terms').waitFor();
  assert.equal(await page.locator('[data-without-points]').count(), 0, 'a credited ride is listed as faulty');
  await see('unlink');
  await page.click('[data-unlink]');
  await page.locator('[data-card]').waitFor({ state: 'detached' });
  await tap(page, 'readers');
  await shows(page, '[data-read=purchase]');
  await see('readers');
  await tap(page, 'me');
  await page.click('[data-erase]');
  await shows(page, 'dialog', /只保留一个数|keeps one number/);
  await see('erase');
  await page.click('[data-erase-now]');
  await shows(page, '[data-erased]');
  await visit(page, '');
  await shows(page, '[data-verification=partial] [data-total]', /^560 /);
  await shows(page, '[data-unlinked]');
  await see('erased');
}
