// What a browser stores for the page's till, and the SDK for a wallet. local_files.py runs it in its folder:
//
//     node browser.mjs record|check URL
//
// `record` leaves a sale and a purchase whose answers were lost, and an offline sale. `check` finishes them.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import { openBrowser, openPages } from '../../api/pages/test/browser.mjs';
import { loadParts } from '../../api/pages/test/parts.mjs';
import { openTill, scan } from '../../api/pages/test/tills.mjs';
import { until } from '../end_to_end/story.mjs';

const [step, url] = process.argv.slice(2);
const read = (file) => fs.readFileSync(file, 'utf8');
const orders = JSON.parse(read('orders.json'));
const sdk = await loadParts("export * from '../js/src/index.ts';", `${os.tmpdir()}/sdk.mjs`);

// --- the wallet ---

/** @param {typeof fetch} send */
async function openWallet(send) {
  const store = { get: () => read('wallet.json'), set: (text) => fs.writeFileSync('wallet.json', text) };
  return sdk.open({ nodes: [url], policy: read('policy.txt'), request: sdk.overFetch(send), random: randomBytes, store });
}

async function recordWallet() {
  const seed = Buffer.from(read('bob.key').replace(/-----.*-----/g, ''), 'base64').subarray(-32).toString('hex');
  fs.writeFileSync('wallet.json', JSON.stringify({ seed, account: orders.bob, ledger: '', outbox: [] }));
  fs.writeFileSync('policy.txt', await (await fetch(`${url}/log/policy`)).text());
  let lostStatus = 0;
  const wallet = await openWallet(async (target, options) => {
    const response = await fetch(target, options);
    if (!target.includes('/v1/redemptions?')) return response;
    lostStatus = response.status;
    return new Promise(() => {});
  });
  await wallet.home();
  void wallet.buy((await wallet.offers())[0], 1, 3600).catch(() => null);
  assert.equal(await until(() => lostStatus), 201);
}

async function checkWallet() {
  assert.equal(JSON.parse(read('wallet.json')).outbox.length, 1);
  const wallet = await openWallet(fetch);
  const [{ code }] = wallet.codes();
  await until(() => wallet.unanswered() === 0, 'the purchase has its answer');
  assert.deepEqual(wallet.codes().map((each) => [each.code, each.isAnswered]), [[code, true]]);
  assert.equal((await wallet.home()).holds.length, 1, 'the purchase was made twice');
}

// --- the till ---

const storageOf = ({ page }) => page.evaluate(() => ({ ...localStorage }));

/** @param {import('playwright-core').Browser} browser */
async function recordTill(browser) {
  const till = await openTill(browser, url, 'ledger/shop/shop.key', { keep: true, locale: 'en' });
  const { page } = till;
  await page.getByText('Offline mode').click();
  await page.fill('input[name=trust]', '100');
  await page.getByRole('button', { name: 'Save', exact: true }).click();

  let isExecuted = false;
  assert.equal(await scan(till, orders.page_unanswered.code), 'ask');
  await page.route('**/v1/**', async (route) => {
    if (route.request().method() === 'POST' && !route.request().url().includes('dry_run')) isExecuted = (await route.fetch()).ok();
    await (isExecuted ? route.abort() : route.continue());
  });
  await page.click('[data-sell]');
  await until(() => isExecuted, 'the node has the sale');

  await page.keyboard.type(orders.page_offline.code);
  await page.keyboard.press('Enter');
  await page.fill('[data-trust] input', '20');
  await page.click('[data-trust] .key');
  await page.locator('[data-screen=good]').waitFor();
  fs.writeFileSync('storage.json', JSON.stringify({ url, items: await storageOf(till) }));
}

/** @param {import('playwright-core').Browser} browser */
async function checkTill(browser) {
  const text = read('storage.json');
  const { items } = JSON.parse(text.replaceAll(JSON.parse(text).url, url));
  const origins = [{ origin: url, localStorage: Object.entries(items).map(([name, value]) => ({ name, value })) }];
  const till = await openPages(browser, url, { locale: 'en', storageState: { cookies: [], origins } });
  await till.page.goto(`${url}/#/shop`);
  const stored = async (prefix) => Object.entries(await storageOf(till)).filter(([name]) => name.startsWith(prefix));
  const answer = await until(async () => JSON.parse((await stored('tanji.sent'))[0][1]).answer, 'the sale has its answer');
  assert.deepEqual([answer.isProven, answer.problem], [true, null]);
  await until(async () => !(await stored('tanji.trusted')).length, 'the offline sale is settled');
  assert.deepEqual(till.faults, []);
}

const browser = await openBrowser();
try {
  await (step === 'record' ? recordTill(browser) : checkTill(browser));
} finally {
  await browser.close();
}
await (step === 'record' ? recordWallet() : checkWallet());
process.exit(); // the recorded wallet still waits for its answer
