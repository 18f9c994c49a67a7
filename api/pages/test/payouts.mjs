// In the demo city, a point is worth less than a cent. Payouts shows whole cents, and the ledger's exact total.
import assert from 'node:assert/strict';
import { openPages } from './browser.mjs';

export async function readPayouts(browser, url) {
  const { page, context } = await openPages(browser, url, { locale: 'en' });
  await page.goto(`${url}/#/shop/month`);
  const [answer] = await Promise.all([page.waitForResponse(/clearing\/months\?member=shop/), page.click('[data-demo-till]')]);
  const claims = (await answer.json()).data.filter(({ payee, state }) => payee === 'shop' && state !== 'paid');
  const exact = claims.reduce((sum, { value, paid }) => sum + (value - paid), 0);
  await page.click('[data-month] button');
  const total = await page.locator('[data-owed], [data-exact]').last().innerText();
  assert.equal(Math.round(/¥([\d,.]+)/.exec(total)[1].replaceAll(',', '') * 1e6), exact);
  assert.doesNotMatch(await page.innerText('.statement'), /\d\.\d{3}/);
  await context.close();
}
