#!/usr/bin/env node
// Every page in a real browser, before a demo of four nodes:
//
//     node test/story.mjs PROGRAMS FOLDER
//
// Nothing is wider than a phone, axe finds nothing, no other host is asked, and a node that changes one
// byte never gets a tick for it. What is taken back leaves the sums, and refused commands show no text.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { violationsOf } from './accessibility.mjs';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { readAnchors } from './anchors.mjs';
import { failures, marked, openBrowser, openPages, openWindow, settled, show } from './browser.mjs';
import { readLog } from './explorer.mjs';
import { readFirstPage, readNewLedger } from './first_page.mjs';
import { LyingProxy, flip, kindOf } from './lying_proxy.mjs';
import { tooWide } from './narrow.mjs';
import { visitFirst } from './newcomer.mjs';
import { readReference } from './reference.mjs';
import { doSixTasks } from './six_tasks.mjs';
import { watchWall } from './wall.mjs';

const [programs, folder] = process.argv.slice(2);
// The same in every run, so that a failure comes from the change.
const seed = Number(process.env.TANJI_SEED ?? 410_372);
const complaints = [];
const must = (holds, what) => holds || complaints.push(what);
const phoneWidth = 360;

// A small generator (Park and Miller), so that the seed repeats a run.
let state = (seed % 2_147_483_646) + 1;
const random = (below) => {
  state = (state * 48_271) % 2_147_483_647;
  return state % below;
};

const readJson = async (url) => (await fetch(url)).json();

/** The first batch of the demo: what it issued, and the entries that submitted and attested it. */
const readBatch = ({ facts, url }) => readJson(`${url}/v1/activities/${facts.batches[0]}`);

async function pagesOf({ facts, url }, { leaves }) {
  const events = await (await fetch(`${url}/v1/events?after=0.0&types=credit.retire`)).json();
  return [
    '#/',
    '#/batches',
    `#/batches/${facts.batches[0]}`,
    '#/methodologies',
    '#/methodologies/metro-shenzhen@1',
    '#/factors/public-factors-core@1',
    '#/offers',
    '#/offers/shop.metro-card',
    '#/retirements',
    `#/retirements/${events.events[0].command}`,
    '#/supply',
    '#/members',
    '#/members/metro',
    '#/proposals',
    `#/batches/${'f'.repeat(32)}`,
    `#/leaf/${leaves[1]}`,
    '#/blocks',
    '#/blocks/5',
    '#/verify',
    '#/figures',
    '#/work',
    '#/wall',
    '#/search/metro',
    `#/search/${facts.batches[0]}`,
    `#/search/${facts.ledger}`,
    `#/certificate/${events.events[0].command}`,
    `#/batches/${facts.batches[3]}`,
    '#/methodologies/household-electricity@1',
    '#/log', // last, because it moves the window to a newer checkpoint
  ];
}

/** Pages that anybody may look for. Each has to be two taps away. */
const inMenu = [
  ...['#/batches', '#/methodologies', '#/offers', '#/retirements', '#/supply', '#/members', '#/proposals'],
  ...['#/log', '#/blocks', '#/verify', '#/wallet', '#/shop', '#/verifier', '#/figures', '#/work', '#/wall'],
];

/**
 * A Chinese page has English words only where they are names: in code, in a field, on a paper that has both
 * languages, or marked as English. A code such as `redemption.unpaid` is no name for anything.
 */
async function readsChinese({ page }, hash) {
  const found = await page.evaluate(() => {
    const isName = 'code, pre, bdi, option, [lang=en], .sheet, .checks';
    const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    const english = [];
    while (texts.nextNode()) {
      const { data, parentElement } = texts.currentNode;
      if (parentElement.closest(isName)) continue;
      const words = data.match(/[a-z]+\.[a-z_]+\b|[A-Za-z]{3,}( [a-z]{2,})+/g) ?? [];
      english.push(...words);
    }
    return english;
  });
  must(!found.length, `${hash} has English on a Chinese page: ${found.slice(0, 3).join(' | ')}`);
}

/** Looks at one page. `withAxe` also looks for what keeps people out. */
async function lookAt(window, hash, withAxe) {
  await show(window, hash);
  const { page } = window;
  const isPhone = page.viewportSize().width === phoneWidth;
  if (isPhone) complaints.push(...(await tooWide(window, hash)));
  if (isPhone) await readsChinese(window, hash);
  const heading = await page.$eval('main h1', (found) => found.textContent.trim()).catch(() => '');
  must(heading, `${hash} has no heading`);
  const violations = withAxe ? await violationsOf(page) : [];
  for (const { id, nodes } of violations) {
    complaints.push(`${hash}: axe: ${id}: ${nodes[0].html.slice(0, 160)}`);
  }
  return ticked(window);
}

/** Without a checkpoint's age, which grows during the story. */
const ticked = async (window) => (await marked(window, 'checked')).map((text) => text.replace(/ ?\([^(]* ago\)$/, ''));

/** Reads every page once. Returns what each of them marks as checked. */
async function readAll(browser, url, pages, options) {
  const window = await openPages(browser, url, options);
  await window.page.goto(`${url}/`);
  await settled(window);
  const truth = new Map();
  for (const [i, hash] of pages.entries()) {
    // Each page once, by turns on a phone and on a desk: axe takes longer than the rest together.
    const withAxe = i === 0 || (i % 2 === 1) === (options.width === phoneWidth);
    truth.set(hash, new Set(await lookAt(window, hash, withAxe)));
  }
  must((await failures(window)).length === 0, 'a check fails although nobody lies');
  complaints.push(...window.faults.map((fault) => `${options.locale}: ${fault}`));
  await window.context.close();
  return truth;
}

/** If a node hides the metro's methodology, the first page shows the bicycle's figure. That figure is true. */
const isOfBicycle = (text) => text === 'A kilometre by bicycle saves 95.3 g';

/** Opens a page of a lying node in a browser that has never seen the ledger. */
async function believe(browser, proxy, hash, truth, what) {
  const window = await openPages(browser, proxy.url, { locale: 'en' });
  // Some browsers cannot check signatures themselves, so the page does it.
  if (random(2)) await window.page.addInitScript(() => delete Crypto.prototype.subtle);
  await window.page.goto(`${proxy.url}/${hash}`);
  await settled(window).catch((error) => complaints.push(`${what}: ${error.message}`));
  const claims = truth.get(hash);
  for (const text of await ticked(window)) {
    must(claims.has(text) || isOfBicycle(text), `${what}: ${hash} has a tick at: ${text}`);
  }
  const failed = await failures(window);
  await window.context.close();
  return failed;
}

/** Changes a digit or letter behind this text into another one, in answers that have the text. */
const after = (text, shift = 0) => (bytes) => {
  if (!bytes.includes(text)) return bytes;
  let at = bytes.indexOf(text) + text.length + shift;
  while (!/[0-9b-yB-Y]/.test(String.fromCharCode(bytes[at]))) at += 1;
  return flip(bytes, at);
};

// Where one changed byte has to be noticed, and the check that the page has to name.
const noticed = (batch, retirement, [submitted]) => [
  ['/v1/leaves/{}/receipt', after('tanji.example/demo\\n', 8), '#/', 'log'],
  ['/log/policy', after('quorum alliance', -1), '#/', 'policy'],
  ['/log/tile/entries', after('"amount":"'), '#/', 'total'],
  ['/v1/leaves', after('\\"time\\":', 9), '#/log', 'path'],
  ['/v1/leaves/{}/receipt', after(`"proof":"c2sp.org/tlog-proof@v1\\nindex ${submitted}\\n`), batch, 'path'],
  ['/v1/leaves/{}/receipt', after('records_root'), batch, 'path'],
  ['/v1/activities/{}', after('"methodology":"'), batch, 'answer'],
  ['/v1/activities/{}', after('"grams":"'), batch, 'answer'],
  ['/v1/methodologies/{}', after('"unit":"'), batch, 'document'],
  ['/v1/factors/{}', after('"value":"'), batch, 'document'],
  ['/v1/retirements/{}/certificate', after('"grams":"'), retirement, 'figure'],
];

/** A page that cannot read an answer says so, and does not wait for ever. */
async function sendUnreadable(browser, proxy, batch, truth) {
  const unreadable = (bytes) => flip(bytes, 0);
  proxy.lies = new Map(['/log/tile/entries', '/v1/savings', kindOf('/log/savings/2')].map((kind) => [kind, unreadable]));
  await believe(browser, proxy, '#/wall', truth, 'no figures can be read');
  const failed = await believe(browser, proxy, batch, truth, 'the entries cannot be read');
  must(failed.length > 0, `${batch} does not say that the entries cannot be read`);
}

async function lieToBrowser(browser, proxy, pages, truth, leaves) {
  const [batch, retirement] = [pages[2], pages[9]];
  for (const [kind, lie, hash, check] of noticed(batch, retirement, leaves)) {
    proxy.lies = new Map([[kind, lie]]);
    const failed = await believe(browser, proxy, hash, truth, `a lie in ${kind}`);
    must(failed.includes(check), `a lie in ${kind}: ${hash} names ${failed}, not ${check}`);
  }
  // A list with a class that does not exist, in place of one that does.
  proxy.lies = new Map([['/v1/classes', after(':4403')]]);
  await believe(browser, proxy, '#/supply', truth, 'a lie in /v1/classes');
  const revoked = (bytes) => JSON.stringify({ ...JSON.parse(bytes), state: 'revoked', live_grams: '0' });
  proxy.lies = new Map([['/v1/activities/{}', revoked]]);
  await believe(browser, proxy, batch, truth, 'a revocation that never was');
  // One byte anywhere in an answer: whatever the page makes of it, nothing false gets a tick.
  const anywhere = () => {
    const at = random(1_000_000);
    return (bytes) => flip(bytes, at % bytes.length);
  };
  const proofs = new Map(noticed(batch, retirement, leaves).map(([kind, , hash]) => [kind, hash]));
  for (const [kind, hash] of proofs) {
    proxy.lies = new Map([[kind, anywhere()]]);
    await believe(browser, proxy, hash, truth, `a byte of ${kind}`);
  }
  // The other kinds prove nothing, so all of them lie at once.
  const kinds = new Set([...proxy.answers.keys()].map(kindOf));
  const others = [...kinds].filter((kind) => /^\/(v1|log)\b/.test(kind) && !proofs.has(kind));
  for (const hash of ['#/', batch, pages[random(pages.length)]]) {
    proxy.lies = new Map(others.map((kind) => [kind, anywhere()]));
    await believe(browser, proxy, hash, truth, 'a byte of every other kind');
  }
  await sendUnreadable(browser, proxy, batch, truth);
  proxy.lies = new Map();
}

/** A receipt is checked without a network, and a changed one is not believed. */
async function verifyOffline(browser, url, alliance, { grams, leaves }) {
  const window = await openPages(browser, url, { locale: 'en' });
  const { page, context } = window;
  await page.goto(`${url}/#/verify`);
  await settled(window);
  const receipt = await (await fetch(`${url}/v1/leaves/${leaves[1]}/receipt`)).text();
  const verdictOn = async (name, text) => {
    const before = await page.$$eval('[data-verdict]', (all) => all.length);
    const file = { name, mimeType: 'application/json', buffer: Buffer.from(text) };
    await page.setInputFiles('input[type=file]', file);
    await page.waitForFunction(
      (count) => document.querySelectorAll('[data-verdict]').length > count,
      before,
    );
    return page.$eval('[data-verdict]', (first) => first.dataset.verdict);
  };
  must((await verdictOn('online.json', receipt)) === 'certified', 'a genuine receipt is not believed');
  // All members have signed another past, and this node tells it.
  await page.route('**/log/tile/0/**', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: Buffer.alloc((await response.body()).length, 7) });
  });
  must((await verdictOn('other.json', receipt)) === 'invalid', 'the receipt of another history is called genuine');
  await page.getByText('history differs').waitFor();
  await page.unroute('**/log/tile/0/**');
  await context.setOffline(true);
  const isGenuine = (await verdictOn('receipt.json', receipt)) === 'certified';
  must(isGenuine, 'a genuine receipt is not believed offline');
  await page.setInputFiles('input[type=file]', alliance.facts.genesis);
  await page.getByText('genesis file that you gave').waitFor();
  must((await verdictOn('again.json', receipt)) === 'certified', 'the genesis file gives another policy');
  const changed = receipt.replace(grams, `${Number(grams) + 1}`);
  must((await verdictOn('changed.json', changed)) === 'invalid', 'a changed receipt is believed');
  await context.close();
}

/** The page as one file shows a node from a disk, and remembers what it has seen. */
async function openSavedPage(browser, url) {
  const file = `${folder}/tanji.html`;
  copyFileSync(new URL('../dist/tanji.html', import.meta.url), file);
  const window = await openWindow(browser, url, { locale: 'en' });
  const { page } = window;
  await page.goto(`file://${file}`);
  await page.fill('input[name=address]', url);
  await page.click('.ask button');
  await page.waitForSelector('.finding[data-mark=checked]');
  await page.goto(`file://${file}#/members`);
  await page.reload();
  await page.getByText('Unchanged since your last visit').waitFor();
  complaints.push(...window.faults.map((fault) => `tanji.html: ${fault}`));
  await window.context.close();
}

/** A batch is taken back, and a retirement for a false name is refused. */
async function takeBack(browser, { url, facts }) {
  const ask = async (path) => (await fetch(`${url}/v1/${path}`)).json();
  const tanji = (...words) =>
    spawnSync(`${programs}/tanji`, [...words, '--node', url, '-y'], { encoding: 'utf8' });
  const before = await ask('savings');
  const signed = ['--reason', 'false_data', '--key', `${facts.folder}/keys/metro.key`];
  const revoked = tanji('revoke', facts.batches[0], ...signed);
  must(revoked.status === 0, `revoke: ${revoked.stderr}`);
  const wanted = ['--account', 'metro', '--class', facts.accounts[0].class, '--amount', '999999999g'];
  tanji('retire', ...wanted, '--purpose', 'voluntary', '--beneficiary', 'Nobody Ltd', '--key', `${facts.folder}/keys/metro.key`);
  const refused = (await ask('events?types=credit.retire&limit=500')).events.at(-1);
  must(refused.outcome === 'refused', 'the ledger retires what nobody has');
  let told = before; // sums are some seconds old
  while (told.as_of.index < refused.index) told = await ask('savings');

  const window = await openPages(browser, url, { locale: 'en' });
  await window.page.goto(`${url}/#/`);
  await window.page.waitForSelector('.finding[data-mark=checked]');
  const own = await window.page.evaluate(() => {
    const name = Object.keys(localStorage).find((each) => each.startsWith('tanji.books'));
    return JSON.parse(localStorage.getItem(name)).months;
  });
  const sumOf = (classes) => Object.values(classes).reduce((sum, grams) => sum + BigInt(grams), 0n);
  for (const { month, grams } of told.months) {
    must(String(sumOf(own[month])) === grams, `${month}: the browser has ${sumOf(own[month])} g, the node ${grams}`);
  }
  must(BigInt(told.grams) < BigInt(before.grams), 'the sum still has what was taken back');
  for (const hash of ['#/retirements', `#/leaf/${refused.leaf_index}`]) {
    await show(window, hash);
    const text = await window.page.textContent('main');
    must(!text.includes('Nobody Ltd'), `${hash} shows a name that the ledger refused`);
    must(!text.includes('Credits retired'), `${hash} says that a refused command happened`);
  }
  await window.context.close();
}

async function openNewLedger() {
  mkdirSync(`${folder}/new`);
  const founded = await Alliance.start(programs, `${folder}/new`, '--nodes', '1', '--empty');
  const reader = await openBrowser();
  try {
    await readNewLedger(reader, founded.url);
  } finally {
    await reader.close();
    await founded.stop();
  }
}

const alliance = await Alliance.start(programs, folder);
const proxy = await new LyingProxy(alliance.url).start();
const browser = await openBrowser();
try {
  const batch = await readBatch(alliance);
  const pages = await pagesOf(alliance, batch);
  const phone = { locale: 'zh-CN', colorScheme: 'dark', width: phoneWidth };
  await readAll(browser, proxy.url, pages, phone);
  const truth = await readAll(browser, proxy.url, pages, { locale: 'en', colorScheme: 'light' });
  await lieToBrowser(browser, proxy, pages, truth, batch.leaves);
  await verifyOffline(browser, alliance.url, alliance, batch);
  await openSavedPage(browser, alliance.url);
  await readFirstPage(browser, alliance.url, inMenu);
  await readAnchors(browser, alliance.url);
  await readLog(browser, alliance.url);
  await doSixTasks(browser, alliance.url);
  await watchWall(browser, alliance.url);
  await visitFirst(browser, alliance.url, alliance.facts.batches);
  await readReference(browser, alliance);
  await takeBack(browser, alliance);
  const ticks = [...truth.values()].reduce((sum, texts) => sum + texts.size, 0);
  must(ticks > 100, `only ${ticks} facts are checked`);
  console.log(`pages: ${pages.length} pages, ${ticks} facts checked by the browser, seed ${seed}`);
} catch (error) {
  complaints.push(error.stack); // together with what was found before
} finally {
  await browser.close();
  await proxy.stop();
  await alliance.stop();
}
await openNewLedger();
for (const complaint of complaints) console.log(`pages: ${complaint}`);
process.exitCode = complaints.length ? 1 : 0;
