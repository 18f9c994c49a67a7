// The first page as a citizen reads it on a phone: the figure and what it is like, why to believe it, what is new,
// and the way to every other page. Figures are held against what the node answers to programs.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { openPages, patienceMs, settled, show } from './browser.mjs';

const phone = { width: 320, height: 664, isMobile: true, hasTouch: true };
const yearHours = 8760;
const spans = { 'a year': yearHours, 'a month': 720, 'a week': 168, 'a day': 24, 'an hour': 1 };

const textOf = async (page, selector) => (await page.innerText(selector)).replace(/\s+/g, ' ').trim();

/** How many windows the houses in this place have. */
const windowsIn = (page, selector) =>
  page.$$eval(`${selector} .house .lamps`, (all) =>
    all.reduce((sum, { attributes }) => sum + attributes.d.value.split('M').length - 1, 0),
  );

const sumOf = (parts) => parts.reduce((sum, { grams }) => sum + Number(grams), 0);

/** The figure, rounded to its last digit. */
async function readFigure(page, grams) {
  const shown = await textOf(page, '.finding b');
  const [, digits, unit] = /^([\d.,]+) ?(t|kg|g)$/.exec(shown);
  const [, decimals = ''] = digits.split('.');
  const cut = 10 ** decimals.length;
  const amount = Number(grams) / { t: 1e6, kg: 1e3, g: 1 }[unit];
  assert.equal(Number(digits.replaceAll(',', '')), Math.round(amount * cut) / cut, shown);
}

/** The comparison follows from the factor that the ledger has published, and the windows have the stated scale. */
async function countLamps(page, url) {
  const { savings, parts: [text] } = await (await fetch(`${url}/log/savings/2`)).json();
  const [{ months }, { cells }] = [savings, text].map((each) => JSON.parse(each));
  const grams = sumOf(cells);
  await readFigure(page, grams);
  const [, lamps, span] = /^Equal to the emissions of (\d+) lamps in (.*)\.$/.exec(await textOf(page, '.big'));
  const set = await (await fetch(`${url}/v1/factors/public-factors-core@1`)).json();
  const newest = set.rows.filter(({ quantity }) => quantity === 'grid.electricity').sort((a, b) => b.year - a.year)[0];
  const gramsPerLamp = (newest.value / 1e6) * 10 * spans[span];
  assert.equal(Number(lamps), Math.floor(grams / gramsPerLamp));
  const [, size, unit] = /One window is ([125]0*) (g|kg|t)\./.exec(await textOf(page, '.top'));
  const window = size * { t: 1e6, kg: 1e3, g: 1 }[unit];
  assert.equal(await windowsIn(page, '.months .lit'), Math.floor(grams / window));
  assert.equal(await page.locator('.months li').count(), Math.min(months.length, 7));
  // Each part is rounded by itself, as in the report.
  const shown = await textOf(page, '.finding b');
  const step = { t: 1e4, kg: grams < 1e5 ? 10 : 100 }[shown.replace(/[^a-z]/g, '')];
  const ways = new Set(cells.map(({ methodology }) => methodology));
  assert.deepEqual(
    (await page.locator('.ways b').allInnerTexts()).map((text) => Number(text.replace(/\D/g, ''))),
    [...ways].map((way) => Math.round(sumOf(cells.filter(({ methodology }) => methodology === way)) / step)).sort((a, b) => b - a),
  );
  // Each part has whole windows, and together they are as many.
  assert.equal(await windowsIn(page, '.ways'), Math.floor(grams / window));
  // A city does not stand beside its districts as if it were one of them.
  const inDistricts = cells.filter(({ region }) => !region.endsWith('00'));
  if (inDistricts.length) {
    assert.equal(await windowsIn(page, '.places'), Math.floor(sumOf(inDistricts) / window));
    assert.doesNotMatch(await textOf(page, '.places'), /Shenzhen/);
  }
}

/** One tap on the tick says in plain words what it means. Hashes are one step behind. */
async function openProof(page) {
  assert.match(await textOf(page, '.proof summary'), /Signed by \d organisations, checked by your device/);
  await page.locator('.proof summary').first().tap();
  const proof = await textOf(page, '.proof');
  for (const part of [
    /added up all \d+ entries of the ledger itself/,
    /3 of them sign false books together/,
  ]) {
    assert.match(proof, part);
  }
  const [, many, names] = /(\d) organisations have computed it, too, and signed it: ([^.]*)\./.exec(proof);
  assert.ok(many >= 3 && names.split(', ').length === Number(many), names); // three of four are enough
  assert.doesNotMatch(proof, /[0-9a-f]{16}/);
  await page.getByText('Signatures and hashes').tap();
  assert.match(await textOf(page, '.proof .details'), /[0-9a-f]{64}/);
}

/** What is new is told in grams, and entries that were seen are still there. */
async function comeBack(window, url) {
  const { page } = window;
  assert.match(await textOf(page, '.since summary'), /[\d.]+ kg published since yesterday/);
  await page.evaluate(() => {
    const name = Object.keys(localStorage).find((each) => each.startsWith('tanji.visits'));
    const visits = JSON.parse(localStorage[name]);
    visits.now.at -= 7 * 86_400_000;
    visits.now.size -= 3;
    visits.now.ways['metro-shenzhen@1'] = String(visits.now.ways['metro-shenzhen@1'] - 1500);
    localStorage[name] = JSON.stringify(visits);
  });
  await page.goto('about:blank');
  await page.goto(`${url}/`);
  await settled(window);
  assert.match(await textOf(page, '.since summary'), /1\.5 kg more since your visit on \d/);
  await page.locator('.since summary').tap();
  assert.match(await textOf(page, '.since'), /Metro \+1\.5 kg.*entries that you saw then are unchanged.*3 are new/);
}

/** Every page that has a place of its own is two taps away, and nothing of the menu is out of sight. */
async function openMenu(page, pages) {
  await page.locator('#open-menu').tap();
  const links = await page.$$eval('#menu a', (all) =>
    all.map((each) => ({ hash: each.hash, right: each.getBoundingClientRect().right })),
  );
  const found = links.map(({ hash }) => hash);
  for (const hash of pages) assert.ok(found.includes(hash), `${hash} is not in the menu`);
  for (const { hash, right } of links) assert.ok(right <= phone.width, `${hash} is out of sight`);
  // The menu listens for keys from its first frame on.
  await page.evaluate(() => new Promise((resolve) => globalThis.requestAnimationFrame(() => setTimeout(resolve))));
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('#menu').count(), 0);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'open-menu');
}

/** Until the entries are added up, the figure is grey and no lamp is lit. */
async function waitForProof(browser, url) {
  const window = await openPages(browser, url, { locale: 'en', ...phone });
  const { page } = window;
  const { promise: isReleased, resolve: release } = Promise.withResolvers();
  await page.route(/log\/tile/, async (route) => {
    await isReleased;
    await route.continue();
  });
  await page.goto(`${url}/`);
  await page.getByText('Your device is checking this figure').waitFor();
  await page.locator('.finding[data-mark=waiting]').waitFor();
  assert.equal(await page.locator('.lit').count(), 0);
  release();
  await page.locator('.finding[data-mark=checked]').waitFor();
  assert.ok((await windowsIn(page, '.lit')) > 0);
  await window.context.close();
}

/** A node that changes an amount: the figure is struck out, and all lamps are off. */
async function seeThrough(browser, url) {
  const window = await openPages(browser, url, { locale: 'en', ...phone });
  const { page } = window;
  await page.route(/log\/tile/, async (route) => {
    const response = await route.fetch();
    const body = await response.body();
    const at = body.indexOf('"amount":"');
    if (at >= 0) body[at + 10] ^= 1;
    await route.fulfill({ response, body });
  });
  await page.goto(`${url}/`);
  await page.locator('[data-failed=total]').waitFor();
  assert.equal(await page.$eval('.finding b', (figure) => getComputedStyle(figure).textDecorationLine), 'line-through');
  assert.equal(await page.locator('.lit').count(), 0);
  assert.match(await textOf(page, '.proof summary'), /The check failed. Do not rely on this figure/);
  await window.context.close();
}

/** A page for which the log is too long. `change` may lie about the sums that the members have signed. */
async function openLongLog(browser, url, change = (text) => text) {
  const window = await openPages(browser, url, { locale: 'en', ...phone });
  const { page } = window;
  const scripts = new URL('../dist/', import.meta.url);
  await page.route(/pages\/part-[^/]*\.js$/, (route) => {
    const [, name, version] = /([^/]*)(-\w+\.js)$/.exec(route.request().url());
    const script = readFileSync(new URL(`${name}-VERSION.js`, scripts), 'utf8').replaceAll('-VERSION.js', version);
    return route.fulfill({ body: script.replace(/\b4096\b/g, '9'), contentType: 'text/javascript' });
  });
  await page.route(/log\/savings/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: change(await response.text()) });
  });
  const entries = [];
  page.on('request', (request) => request.url().includes('tile/entries') && entries.push(request.url()));
  await page.goto(`${url}/`);
  await settled(window);
  return { ...window, entries };
}

/** A log that is too long for a phone: the members have signed its sums, and the phone checks them. */
async function readLongLog(browser, url) {
  const window = await openLongLog(browser, url);
  const { page, entries } = window;
  await page.locator('.finding[data-mark=checked]').waitFor();
  assert.deepEqual(entries, [], 'the phone has read the log');
  await countLamps(page, url);
  await page.getByText(/Signed by [34] organisations, checked by your device/).tap();
  assert.match(await textOf(page, '.proof'), /[34] organisations have each added up \d+ entries of the ledger and signed the sums: Demo/);
  await page.getByText(/^Add up \d+ entries here, too$/).tap();
  await page.getByText(/has added up all \d+ entries of the ledger itself/).waitFor();
  assert.ok(entries.length > 0);
  assert.deepEqual(window.faults, []);
  await window.context.close();
  // While version 2 has no quorum, the page shows version 1 and says what that counts.
  const mixed = await openLongLog(browser, url, (text) => text.replace('"savings\\":2,', '$& '));
  assert.match(await textOf(mixed.page, '.finding[data-mark=checked]'), /the ledger published savings of/);
  await mixed.page.getByText('By month of publication').waitFor();
  await mixed.context.close();
  // Nobody has signed another sum, so the figure has no tick.
  const unsigned = await openLongLog(browser, url, (text) => text.replace(/"savings\\":\d,/, '$& '));
  await unsigned.page.getByText('Your device has not checked this figure yet').waitFor();
  assert.equal(await unsigned.page.locator('.months .lit').count(), 0);
  await unsigned.context.close();
  const parts = /("parts":.*?grams\\":\\"-?)(\d)/;
  const swapped = await openLongLog(browser, url, (text) => text.replace(parts, (_, before, digit) => before + (digit ^ 1)));
  await swapped.page.locator('[data-failed=total]').waitFor();
  await swapped.context.close();
}

/** A Chinese page is Chinese, also where it shows published documents. */
async function readInChinese(browser, url) {
  const window = await openPages(browser, url, { locale: 'zh-CN', ...phone });
  await window.page.goto(`${url}/`);
  await settled(window);
  const text = await textOf(window.page, 'main');
  assert.match(text, /坐地铁一公里少排 46\.7 克/);
  assert.doesNotMatch(text, /[a-z]{3}/i);
  await window.page.setViewportSize({ width: 390, height: 844 });
  await window.page.evaluate(() => (document.documentElement.style.fontSize = '34px'));
  assert.equal(await window.page.evaluate(() => document.documentElement.scrollWidth), 390, 'at double font size');
  for (const selector of ['.brand', '.newcomer']) {
    const { height } = await window.page.locator(selector).boundingBox();
    assert.ok(height < 8 * 34, `${selector} breaks into single characters at double font size`);
  }
  await show(window, '#/offers');
  assert.equal(await window.page.locator('.shelf .w-picture').count(), await window.page.locator('.shelf > li').count());
  await window.context.close();
}

export async function readFirstPage(browser, url, pages) {
  for (const end = Date.now() + patienceMs; !(await fetch(`${url}/log/savings`)).ok; ) {
    assert.ok(Date.now() < end, 'the members have not signed the sums');
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
  const window = await openPages(browser, url, { locale: 'en', ...phone });
  const { page } = window;
  await page.goto(`${url}/`);
  await settled(window);
  await countLamps(page, url);
  await openProof(page);
  await openMenu(page, pages);
  const ride = page.locator('.own-ride');
  assert.match(await ride.innerText(), /A kilometre by metro saves 46\.7 g/);
  await ride.locator('input').fill('１０');
  await ride.getByText('467 g').waitFor();
  await comeBack(window, url);
  assert.deepEqual(window.faults, []);
  await window.context.close();
  await readInChinese(browser, url);
  await readLongLog(browser, url);
  await waitForProof(browser, url);
  await seeThrough(browser, url);
}

/** A ledger without savings shows no empty chart and no zero. */
export async function readNewLedger(browser, url) {
  const window = await openPages(browser, url, { locale: 'en', ...phone });
  await window.page.goto(`${url}/`);
  await settled(window);
  const text = await textOf(window.page, 'main');
  assert.match(text, /Its first lamp is still dark.*Signed by one organisation, checked by your device/);
  assert.doesNotMatch(text, /\b0 (g|kg|t)\b|undefined|null|NaN/);
  assert.deepEqual(window.faults, []);
  await window.context.close();
}
