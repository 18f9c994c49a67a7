// In a demo with gateways, the shop's owner edits what wallets show beside an offer.
/* global fetch */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { look } from './at_desk.mjs';
import { openPages } from './browser.mjs';

export async function editOfferDetails(browser, url) {
  const get = async (path) => (await fetch(url + path)).json();
  const stored = async () => (await get('/gateways/wallet/v1/offer-details?offers=shop.coffee')).data[0];
  const before = await stored();
  const window = await openPages(browser, url, { width: 360, locale: 'zh-CN' });
  const { page } = window;
  await page.goto(`${url}/#/shop/offers`);
  await page.click('[data-demo-till]');
  await page.click('[data-offer="shop.coffee"] button');
  await page.click('[data-details] summary');
  await page.selectOption('[name=icon]', 'gift');
  await page.fill('[name=terms_zh]', '请自带杯。\n<b>限堂食</b>');
  await page.fill('[name=terms_en]', '');
  await page.fill('[name=address_zh]', '路'.repeat(86));
  await page.click('[data-details] button');
  await page.getByText('门店地址过长').waitFor();
  await page.fill('[name=address_zh]', '示例路 8 号');
  await look(window, 'offer-details');
  await page.click('[data-details] button');
  await page.waitForSelector('[data-details]', { state: 'detached' });
  const { icon, address, hours, terms } = await stored();
  assert.deepEqual([icon, address.zh, hours, terms], ['gift', '示例路 8 号', before.hours, { zh: '请自带杯。\n<b>限堂食</b>' }]);
  assert.equal((await get('/v1/offers/shop.coffee')).terms, createHash('sha256').update(terms.zh).digest('hex'));
  assert.deepEqual(window.faults, []);
  await window.context.close();
}
