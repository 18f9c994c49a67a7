// In a demo with gateways, the shop's owner edits what wallets show beside an offer.
/* global Buffer, document, fetch */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { look } from './at_desk.mjs';
import { openPages } from './browser.mjs';

/** A camera's file: larger than a gateway accepts, and with a location. */
async function cameraFile(page) {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1500, height: 2000 });
    const paper = canvas.getContext('2d');
    for (let n = 0; n < 7500; n += 1) {
      paper.fillStyle = `hsl(${(n * n) % 359}, 60%, ${20 + (n % 61)}%)`;
      paper.fillRect((n % 75) * 20, Math.floor(n / 75) * 20, 20, 20);
    }
    return canvas.toDataURL('image/jpeg');
  });
  return Buffer.concat([Buffer.from('\xff\xd8\xff\xe1\0\x0aGPS 22.5', 'latin1'), Buffer.from(url.split(',')[1], 'base64').subarray(2)]);
}

export async function editOfferDetails(browser, url) {
  const get = async (path) => (await fetch(url + path)).json();
  const stored = async (id = 'shop.coffee') => (await get(`/gateways/wallet/v1/offer-details?offers=${id}`)).data[0];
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
  const review = () => page.getByRole('button', { name: /^预览/ }).click();
  await review();
  await page.getByText('门店地址过长').waitFor();
  await page.fill('[name=address_zh]', '示例路 8 号');
  const choose = (buffer, mimeType = 'image/jpeg') => page.setInputFiles('.photo-field [type=file]', { name: 'photo', mimeType, buffer });
  await choose(Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>'), 'image/svg+xml');
  await page.getByText('无法识别这张照片').waitFor();
  const photo = await cameraFile(page);
  await choose(photo);
  await page.getByAltText('照片预览').waitFor();
  await look(window, 'offer-details');
  // One signature saves the ledger's part and the gateway's. If the gateway refuses, the page says which is missing.
  await page.fill('[name=price]', '1,550');
  await review();
  assert.match(await page.innerText('.preview'), /1,550 积分[^]*示例路 8 号[^]*照片：更新/);
  await page.route(/offer-details$/, (route) => route.fulfill({ status: 409, json: { status: 409, code: 'details_outdated', retryable: false } }), { times: 1 });
  await page.click('[data-sign]');
  await page.getByText('价格等已保存，但照片').waitFor();
  const [sent] = await Promise.all([page.waitForRequest(/offer-details$/), page.click('[data-sign]')]);
  assert.ok(!Buffer.from(sent.postDataJSON().image, 'base64').includes('GPS 22.5'));
  await page.getByText('✓ 已保存').waitFor();
  const { icon, address, hours, terms } = await stored();
  assert.deepEqual([icon, address.zh, hours, terms], ['gift', '示例路 8 号', before.hours, { zh: '请自带杯。\n<b>限堂食</b>' }]);
  const offer = await get('/v1/offers/shop.coffee');
  assert.deepEqual([offer.price, offer.terms], ['1550', createHash('sha256').update(terms.zh).digest('hex')]);
  await page.click('[data-offer="shop.coffee"] button');
  await page.click('[data-details] summary');
  await page.getByAltText('照片预览').evaluate((image) => image.decode()); // the gateway's copy
  await page.click('[data-offer="shop.coffee"] button');
  await page.click('[data-add]');
  await page.fill('[name=title]', 'Matcha');
  await page.fill('[name=price]', '900');
  await page.click('[data-details] summary');
  await choose(photo);
  await page.getByAltText('照片预览').waitFor();
  await review();
  await page.click('[data-sign]');
  await page.locator('[data-add]').waitFor();
  assert.equal((await stored('shop.matcha')).photo, (await stored()).photo);
  assert.deepEqual(window.faults, []);
  await window.context.close();
}
