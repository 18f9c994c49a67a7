#!/usr/bin/env node
// The merchant's desk in two browsers, before a demo of four nodes:
//
//     node test/desk.mjs PROGRAMS FOLDER
//
// Two tills scan one code, and one hands over. A new code removes the last result. A lost answer, a broken line and
// a reload sell once. What a key may not do has no button, and what the ledger refuses says why.
import { readFileSync, writeFileSync } from 'node:fs';
import { encodeQR } from 'qr';
import { violationsOf } from './accessibility.mjs';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, settled, show } from './browser.mjs';
import { scanAtRandom } from './scanners.mjs';
import { Shop, must, next, openTill, outcomeAt, scan, type } from './tills.mjs';

const [programs, folder] = process.argv.slice(2);
const pictures = process.env.PICTURES; // a folder for screenshots
const title = '<b>拿铁</b>=1+1'; // stays text

const alliance = await Alliance.start(programs, folder);
const { url } = alliance;
const shop = new Shop(programs, folder, alliance);

/** The text of the answer to what was sent last. */
async function answered(till, expected) {
  const { look: found, text } = await outcomeAt(till);
  must(found === expected, `the till says: ${text}`);
  return text;
}

async function look(window, name) {
  await settled(window);
  const { page } = window;
  if (pictures) await page.screenshot({ path: `${pictures}/${name}.png`, fullPage: true });
  must(!(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)), `${name} is too wide`);
  const violations = await violationsOf(page);
  must(!violations.length, `${name}: axe: ${violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`)}`);
}

// --- the story ---

async function twoTills(tills) {
  const code = await shop.reserve();
  for (const till of tills) await scan(till, code);
  await look(tills[0], 'scanned');
  must((await tills[0].page.innerText('[data-screen]')).includes(title), 'the title is not shown as text');
  await Promise.all(tills.map(({ page }) => page.dblclick('[data-sell]')));
  const looks = await Promise.all(
    tills.map(async ({ page }) => {
      await page.waitForSelector('[data-ticket=good], [data-ticket=bad]');
      return page.$$eval('[data-ticket]', (all) => all.map((each) => each.dataset.ticket).join());
    }),
  );
  must([...looks].sort().join(' ') === 'bad good', `two tills scanned one code: ${looks}`);
  const winner = looks.indexOf('good');
  const loser = tills[1 - winner];
  await loser.page.getByText(new RegExp(`${winner + 1} 号收银台|by till ${winner + 1}`)).first().waitFor();
  await tills[winner].page.waitForSelector('[data-ticket] .mark.checked');
  await look(tills[winner], 'sold');
  await look(loser, 'refused');
  await next(loser);
  must((await scan(loser, code.toLowerCase())) === 'bad', 'a code that was used can be sold again');
  await next(loser);
  return tills[winner];
}

/** The next customer's code removes the last result at once, also a false one, and presses no button. */
async function queue(till) {
  const { page } = till;
  const shown = () => page.$$eval('[data-screen]', (all) => all.map((each) => each.dataset.screen).join());
  const good = await shop.reserve();
  must((await shown()) === 'good', 'the last sale is not on the screen');
  const forged = good.slice(0, 35) + (good[35] === 'A' ? 'B' : 'A') + good.slice(36);
  must((await type(till, forged)) === 'bad' && (await shown()) === 'bad', 'the last result stays above a false code');
  await look(till, 'false-code');
  must((await type(till, 'https://pay.example/1')) === 'bad', 'a payment code is no pickup code');
  must((await type(till, good)) === 'ask' && (await shown()) === 'ask', 'a good code is not asked about');
  must((await type(till, forged)) === 'bad', 'the enter key of a code reader has sold something');
  await next(till);
  await page.waitForSelector('#scan');
}

/** Without a line the till says what to do, and goes on by itself. */
async function withoutLine(till) {
  const { page } = till;
  const code = await shop.reserve();
  await page.route('**/v1/**', (route) => route.abort());
  await page.fill('input[name=code]', code);
  await page.press('input[name=code]', 'Enter');
  await page.getByText(/网络异常/).waitFor();
  await look(till, 'no-line');
  await page.unroute('**/v1/**');
  await page.click('[data-sell]');
  await answered(till, 'good');
  await next(till);
}

/** Up to the sum that the shop allows, a till hands goods over without a line, and sells them when it is back. */
async function onTrust(till) {
  const { page } = till;
  const [good, late] = [await shop.reserve(), await shop.reserve(1)];
  await page.getByText('离线模式').click();
  must(!(await page.innerText('form:has([name=trust])')).includes('店主'), 'a cashier sets what the label calls the owner’s');
  await page.fill('input[name=trust]', '30');
  await page.getByRole('button', { name: '保存', exact: true }).click();
  const before = (await shop.sales()).length;
  await page.route('**/v1/**', (route) => route.abort());
  const take = async (code, points, quantity = '1') => {
    await page.fill('input[name=code]', code);
    await page.press('input[name=code]', 'Enter');
    await page.fill('[data-trust] [name=points]', points);
    await page.fill('[data-trust] [name=quantity]', quantity);
    if (quantity !== '1') await look(till, 'offline-form');
    await page.click('[data-trust] .key');
    return page.innerText('[data-screen=good], [data-screen=bad]');
  };
  must((await take(good, '20')).includes('联网后自动补传'), 'nothing is handed over on trust');
  await look(till, 'on-trust');
  must((await type(till, good)) === 'bad', 'the same code gets a second one');
  await next(till);
  must((await take(late, '10', '2')).includes('最多 30'), 'more is handed over than the shop allows');
  await next(till);
  must((await take(late, '10')).includes('联网后自动补传'), 'nothing more is handed over on trust');
  await next(till);
  must((await page.locator('[data-trusted=waits]').count()) === 2, 'the till forgets what it has handed over');
  // Another till sells the second one before the line is back.
  await shop.tanji(shop.keyFile('shop'), 'confirm', late, '--points', '20', '-y');
  await page.unroute('**/v1/**');
  await page.locator('[data-trusted=lost]').waitFor();
  await page.locator('[data-trusted=waits]').waitFor({ state: 'detached' }); // it may take another round
  await look(till, 'not-paid');
  must((await page.locator('[data-trusted]').count()) === 1, 'what was sold is still listed');
  const kinds = (await shop.sales()).map(({ kind }) => kind);
  must(kinds.length === before + 3 && kinds.includes('unpaid'), `the list of sales has ${kinds}`);
  await page.getByRole('button', { name: '知道了' }).click();
  must((await page.locator('[data-trusted]').count()) === 0, 'what was seen stays');
}

const isSettled = () => !Object.keys(localStorage).some((name) => name.startsWith('tanji.trusted'));

async function trustOne({ page }, code) {
  await page.route('**/v1/**', (route) => route.abort());
  await page.fill('input[name=code]', code);
  await page.press('input[name=code]', 'Enter');
  await page.fill('[data-trust] input', '20');
  await page.click('[data-trust] .key');
  await page.locator('[data-screen=good]').waitFor();
}

/** The cashier leaves the screen as it is, and the till sells all the same. An odd answer loses nothing. */
async function sellBehindTheScreen(till) {
  const { page } = till;
  const before = await shop.sales();
  await trustOne(till, await shop.reserve());
  let sent = 0;
  const spoil = async (route) => {
    const response = await route.fetch();
    sent += 1;
    if (sent > 1) return route.fulfill({ response });
    return route.fulfill({ status: 500, json: { status: 500, code: 'internal', detail: 'odd', retryable: false } });
  };
  await page.route('**/v1/commands?until*', spoil);
  await page.unroute('**/v1/**');
  await page.waitForFunction(isSettled);
  must(await page.isVisible('[data-screen=good]'), 'the screen of the last customer is gone');
  const kinds = (await shop.sales()).map(({ kind }) => kind);
  must(sent === 1 && kinds.length === before.length + 1, `one customer gave ${sent} commands, and the sales ${kinds}`);
  await page.unroute('**/v1/commands?until*', spoil);
  await next(till);
  // The phone loads the page again before the line is back, and can go on selling.
  await trustOne(till, await shop.reserve());
  await page.reload();
  await page.locator('#scan').waitFor();
  await page.locator('[data-trusted=waits]').waitFor();
  const warning = page.locator('main > .note[role=status]');
  await warning.waitFor();
  await page.unroute('**/v1/**');
  await warning.waitFor({ state: 'detached' });
  await page.waitForFunction(isSettled);
  must((await shop.sales()).length === before.length + 2, 'a reload has lost a sale');
}

/** The owner ends a till before its line is back. Another key of the shop sells what it has handed over. */
async function endTill(till, other) {
  const { page } = till;
  const before = (await shop.sales()).length;
  await trustOne(till, await shop.reserve());
  await shop.tanji(shop.keyFile('shop'), 'key', 'revoke', `${folder}/till-1.request.json`, '--reason', 'stolen');
  await page.unroute('**/v1/**');
  await page.reload();
  await page.locator('[data-screen=bad] [data-unsold]').waitFor();
  await look(till, 'ended');
  await page.click('[data-screen=bad] .key');
  await page.setInputFiles('input[name=file]', other);
  await page.click('.key-file .key');
  await page.waitForSelector('#scan');
  await page.waitForFunction(isSettled);
  must((await shop.sales()).length === before + 1, 'what an ended till has handed over was not sold');
}

/** The node sells, the answer is lost, and the page is loaded again. */
async function reloadInSale(till) {
  const { page } = till;
  const bodies = [];
  let isLost = true;
  const lose = async (route) => {
    bodies.push(route.request().postData());
    if (!isLost) return route.continue();
    if (bodies.length === 1) await route.fetch();
    return route.abort();
  };
  await page.route('**/confirm?*', lose);
  await scan(till, await shop.reserve());
  await page.click('[data-sell]');
  await page.waitForSelector('[data-ticket=wait]');
  await look(till, 'waiting');
  await page.reload();
  isLost = false;
  await answered(till, 'good');
  must(bodies.length > 1 && new Set(bodies).size === 1, 'the command was not sent again with the same bytes');
  await page.reload();
  await answered(till, 'good'); // until somebody has seen it
  await page.evaluate(() => {
    const name = Object.keys(localStorage).find((each) => each.startsWith('tanji.sent'));
    const sent = JSON.parse(localStorage[name]);
    localStorage[name] = JSON.stringify({ ...sent, signed: sent.signed - 3_600_000 });
    // What an earlier release has left: the change of an offer.
    const old = { ...sent, id: 'old', about: { ...sent.about, act: 'offer' } };
    localStorage[name.replace(sent.id, old.id)] = JSON.stringify(old);
  });
  await page.reload();
  await page.waitForSelector('#scan');
  must(!(await page.$('[data-screen]')), 'an old result fills the screen');
  must((await page.locator('[data-earlier]').count()) === 1, 'another number of earlier customers');
  await page.click('[data-earlier=good] .stamp');
  await answered(till, 'good');
  await refundedMeanwhile(till);
  await page.unroute('**/confirm?*', lose);
}

/** The owner has refunded the earlier sale before the cashier sees its answer. */
async function refundedMeanwhile(till) {
  const { page } = till;
  await page.route('**/v1/redemptions/*', async (route) => {
    const bought = await (await route.fetch()).json();
    await route.fulfill({ json: { ...bought, state: 'refunded', refunded: bought.confirmed } });
  });
  await page.reload();
  await page.click('[data-earlier=bad] .stamp');
  await page.locator('[data-ticket=bad]').getByText('并已退款').waitFor();
  await next(till);
  await page.unroute('**/v1/redemptions/*');
}

/** Scans a photo of the code. */
async function sell(till, code) {
  const buffer = Buffer.from(encodeQR(code, 'gif', { scale: 6 }));
  await till.page.setInputFiles('.scan input[type=file]', { name: 'code.gif', mimeType: 'image/gif', buffer });
  await till.page.click('[data-sell]');
  await answered(till, 'good');
  await next(till);
}

/** It has another word and colour, and a new tab without a key does not show it by itself. */
async function refundIsNoSale(till, text) {
  must(/退款：/.test(text) && (await till.page.getAttribute('[data-ticket]', 'data-screen')) === 'back', text);
  await look(till, 'refunded');
  const tab = await till.context.newPage();
  await tab.route('**/v1/keys/*', (route) => route.fulfill({ status: 404, json: { status: 404, code: 'key_unknown', retryable: false } }));
  await tab.goto(`${url}/#/shop`);
  await tab.locator('h1 ~ .note[role=status]').waitFor();
  must((await tab.locator('[data-ticket]').count()) === 0, 'the refund fills a new tab');
  await tab.close();
}

/** Points of two programmes differ in worth, so today's line adds only their money. */
async function twoProgrammes({ page }) {
  const none = { count: 0, points: '0', value: '0' };
  const day = (programme, value) => ({ programme, currency: 'CNY', sold: { count: 1, points: '100', value }, refunded: none, unpaid: none });
  await page.route('**/v1/sales/days?*', (route) => route.fulfill({ json: { data: [day('a', '1000000'), day('b', '2000000')], next: null } }));
  await page.click('nav a[href="#/shop/sales"]');
  await page.click('nav a[href="#/shop"]');
  await page.getByText('Today 2 sold · ¥3.00', { exact: true }).waitFor();
}

async function refund(till) {
  const { page } = till;
  const code = await shop.reserve(1);
  await sell(till, code);
  await refundWithoutLine(till, code);
  // The till may refund 20 points a day.
  for (const [row, points, outcome] of [[0, '15', 'good'], [1, '20', 'bad']]) {
    await page.locator('[data-sale=sale]').nth(row).getByRole('button').click();
    await page.fill('.refund input[name=points]', points);
    if (row === 0) await look(till, 'refund');
    await page.click('.refund .key.primary');
    const text = await answered(till, outcome);
    must(outcome === 'good' || text.includes('15'), `the refusal does not name the limit: ${text}`);
    if (outcome === 'good') await refundIsNoSale(till, text);
    await next(till);
    await page.locator('[data-sale=refund]').waitFor();
  }
}

/** The line breaks as the refund opens. The cashier can leave, or try again. */
async function refundWithoutLine(till, code) {
  const { page } = till;
  await scan(till, code);
  await page.route('**/v1/redemptions/*', (route) => route.abort());
  await page.click('[data-refund]');
  await page.locator('[data-screen]').getByRole('button', { name: '取消' }).waitFor();
  await page.locator('[data-again]').waitFor();
  await look(till, 'refund-no-line');
  await page.unroute('**/v1/redemptions/*');
  await page.click('[data-again]');
  await page.fill('.refund [name=points]', '６０');
  await page.click('.refund .key.primary');
  const text = await answered(till, 'bad');
  must(text.includes('60 积分') && !text.includes('×'), `a refund of too many points: ${text}`);
  await next(till);
}

/** The owner's list of one till's sales tells an unpaid handover from a sale. */
async function salesOfTill({ page }) {
  await page.click('nav a[href="#/shop/tills"]');
  const row = page.locator('[data-key]', { hasText: 'till 1' });
  await row.getByRole('button', { name: 'View sales' }).click();
  await row.getByText('NOT PAID').waitFor();
}

/** The answer is lost, and somebody wants to give the points back again: one refund was signed. */
async function refundOnce(till) {
  const { page } = till;
  const bodies = new Set();
  const lose = async (route) => {
    bodies.add(route.request().postData());
    await route.abort();
  };
  await page.route('**/refund?*', lose);
  for (let times = 0; times < 2; times += 1) {
    await page.locator('[data-sale=sale]').first().getByRole('button').click();
    await page.fill('.refund input[name=points]', '2');
    await page.click('.refund .key.primary');
    await page.waitForSelector('[data-ticket=wait]');
    await next(till);
  }
  await page.unroute('**/refund?*', lose);
  await page.click('[data-earlier] .stamp');
  await answered(till, 'good');
  await next(till);
  must(bodies.size === 1, `${bodies.size} refunds were signed`);
}

async function saveMonth({ page }) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('[data-csv]')]);
  const lines = readFileSync(await download.path(), 'utf8').split('\r\n');
  const rows = await shop.sales(`&from=${await page.inputValue('.month select')}-01`);
  must(lines.length === rows.length + 1, `the file has ${lines.length} lines for ${rows.length} sales`);
  must(lines.some((line) => line.includes(',refund,shop.latte,') && line.includes(',-15,-0.15,')), lines[1]);
}

async function readOnly(browser, key) {
  const reader = await openTill(browser, url, key, { locale: 'en' });
  await scan(reader, await shop.reserve(1));
  must(!(await reader.page.$('[data-sell]')), 'a reader can sell');
  await next(reader);
  await scan(reader, 'https://pay.example/1');
  await reader.page.getByText('not a pickup code').waitFor();
  await reader.page.reload();
  await reader.page.waitForSelector('input[name=file]'); // it was not asked to keep the key
  await look(reader, 'key');
  writeFileSync(`${folder}/wrong.key`, 'no key');
  await reader.page.setInputFiles('input[name=file]', `${folder}/wrong.key`);
  await reader.page.click('.key-file .key');
  await reader.page.getByText('not a key file').waitFor();
  return reader;
}

/** A name without spaces fits a small till. A refund is of points, so its line names no quantity. */
async function longName(owner) {
  const { page } = owner;
  const name = 'W'.repeat(100);
  await shop.tanji(shop.keyFile('shop'), 'offer', 'publish', 'shop.long', '--title', name, '--price', '1', '--programme', 'green-points');
  await page.setViewportSize({ width: 320, height: 568 });
  const code = await shop.reserve(1, 'shop.long', '--quantity', '2');
  await show(owner, `#/shop?code=${code}`);
  await page.click('[data-sell]');
  await answered(owner, 'good');
  await settled(owner);
  must((await page.locator('.screen .said').boundingBox()).y >= 0, 'the top of the result is cut off');
  await shop.tanji(shop.keyFile('shop'), 'refund', code, '--points', '1');
  await next(owner);
  must(!(await page.locator('[data-sale=refund]', { hasText: name }).innerText()).includes('×'), 'a refund has a quantity');
  for (const room of ['offers', 'sales']) {
    await page.click(`nav a[href="#/shop/${room}"]`);
    await page.getByText(name).first().waitFor();
    await look(owner, `long-name-${room}`);
  }
}

let browsers = [];
try {
  await shop.publish(title);
  const limit = ['--refund-limit', '20'];
  const keys = [await shop.newKey('till-1', 'till', ...limit), await shop.newKey('till-2', 'till'), await shop.newKey('reader', 'reader')];
  browsers = await Promise.all([openBrowser(), openBrowser()]);
  const before = (await shop.sales()).length;
  const tills = [
    await openTill(browsers[0], url, keys[0], { keep: true, locale: 'zh-CN', colorScheme: 'dark' }),
    await openTill(browsers[1], url, keys[1], { locale: 'en' }),
  ];
  await queue(await twoTills(tills));
  await reloadInSale(tills[0]);
  await withoutLine(tills[0]);
  must((await shop.sales()).length === before + 3, 'three customers gave another number of sales');
  await onTrust(tills[0]);
  await sellBehindTheScreen(tills[0]);
  await refund(tills[0]);
  await refundOnce(tills[0]);
  const owner = await openTill(browsers[1], url, shop.keyFile('shop'), { locale: 'en' });
  await saveMonth(owner);
  await twoProgrammes(owner);
  await salesOfTill(owner);
  const reader = await readOnly(browsers[1], keys[2]);
  await endTill(tills[0], keys[1]);
  const scanning = await openTill(browsers[1], url, shop.keyFile('shop'), { keep: true, locale: 'en', width: 1000 });
  await scanAtRandom(shop, scanning);
  await longName(scanning);
  const faults = [...tills, owner, reader, scanning].flatMap((window) => window.faults);
  must(!faults.length, faults.join('\n'));
  console.log('desk: two tills sold one code once, a reload sold once, refunds stayed within the limit');
} finally {
  await Promise.all(browsers.map((browser) => browser.close()));
  await alliance.stop();
}
