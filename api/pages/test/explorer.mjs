// The live ledger and the desktop's navigation. story.mjs and killed_leader.mjs run these.
/* global Event, URL, console, document, fetch */
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { violationsOf } from './accessibility.mjs';
import { failures, openPages, settled, show } from './browser.mjs';

const numbersOf = async (page) => (await page.locator('.log > li code').allInnerTexts()).map(Number);
const sizeOf = async (page) => Number((await page.innerText('[data-size]')).replaceAll(',', ''));

/** Ranges of every alignment are proven, signers are named or explained, and search and tabs need no menu. */
export async function readLog(browser, url) {
  const window = await openPages(browser, url, { locale: 'en' });
  const { page } = window;
  await page.goto(`${url}/`);
  await page.click('.tabs a:text("Live ledger")');
  const size = await sizeOf(page);
  const note = await (await fetch(`${url}/log/consistency?from=${size}&to=${size}`)).text();
  assert.ok(note.includes(Buffer.from(await page.innerText('[data-root]'), 'hex').toString('base64')));
  /** The first row of the page that begins at this entry. */
  const rowAt = async (from) => {
    await show(window, `#/log?from=${from}`);
    const row = page.locator('.log > li:last-child', { has: page.locator(`[href="#/leaf/${from}"]`) });
    await row.or(page.locator('[data-failed]')).waitFor();
    assert.deepEqual(await failures(window), [], `from ${from}`);
    const numbers = (await numbersOf(page)).reverse();
    assert.deepEqual(numbers, numbers.map((_, n) => from + n));
    return row.innerText();
  };
  for (const from of [1, 12, 31, 32, size - 21, size - 1]) await rowAt(from);
  const eventsOf = async (type) => (await (await fetch(`${url}/v1/events?after=0.0&types=${type}`)).json()).events;
  const [submitted] = await eventsOf('activity.submit');
  const retired = (await eventsOf('credit.retire')).find((event) => event.public?.account);
  assert.match(await rowAt(0), /Ledger created\s+Signer: nobody/);
  assert.match(await rowAt(submitted.leaf_index), /Batch submitted\s+[\d,]+ records\s+Signer: Demo \w+\n/);
  assert.match(await rowAt(retired.leaf_index), /Signer: a person \(not public, for privacy\)/);
  await page.fill('header [type=search]', 'metro');
  await page.keyboard.press('Enter');
  await page.locator('main a[href="#/members/metro"]').waitFor();
  assert.deepEqual(window.faults, []);
  await window.context.close();
}

/** The page's timers run for a minute while it is hidden, and it does not poll. */
async function hide(window) {
  const { page } = window;
  const setHidden = (value) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    }, value);
  await setHidden(true);
  await page.clock.runFor(1_000);
  await settled(window);
  let polls = 0;
  page.on('request', (request) => (polls += Number(request.url().includes('/log/consistency'))));
  await page.clock.runFor(60_000);
  await settled(window);
  assert.equal(polls, 0);
  await Promise.all([page.waitForRequest('**/log/consistency?*'), setHidden(false)]);
}

/** A new visitor gets the last certified state with its age, until the ledger resumes. */
async function readDuringHalt(browser, url, resume) {
  const { page, context } = await openPages(browser, url, { locale: 'en' });
  for (const [name, part] of [['log', '[data-root]'], ['offers', '.shelf li'], ['members', '.entries li']]) {
    await page.goto(`${url}/#/${name}`);
    await page.waitForSelector(part);
    await page.locator('.halted', { hasText: /Last certified on .* ago/ }).waitFor();
  }
  assert.deepEqual(await violationsOf(page), []);
  await resume();
  await page.locator('.halted').waitFor({ state: 'detached' });
  await context.close();
}

/** A browser does not reopen an event stream that a proxy has answered with an error. */
async function followAfterProxyError(browser, url) {
  const { page, context } = await openPages(browser, url, { locale: 'en' });
  const isStream = ({ search }) => search.includes('after=now');
  await page.route(isStream, (route) => route.fulfill({ status: 502 }), { times: 1 });
  await Promise.all([page.waitForResponse((answer) => isStream(new URL(answer.url())) && answer.ok()), page.goto(`${url}/`)]);
  await context.close();
}

/** One of four nodes dies: without a reload, the page shows that three cosign, and that the log grows. */
export async function watchOutage(browser, url, { write, killOther, halt, killOwn }) {
  await followAfterProxyError(browser, url);
  const window = await openPages(browser, url, { locale: 'en' });
  const { page } = window;
  await page.clock.install();
  await write();
  await page.goto(`${url}/#/log`);
  await page.getByText('4 of 4 node operators cosigned').waitFor();
  const { member: own } = await (await fetch(`${url}/v1/ledger`)).json();
  await killOther();
  await write();
  const reserved = page.locator('.log > .new', { hasText: 'Reward reserved' }).first();
  await reserved.waitFor();
  await page.getByText('3 of 4 node operators cosigned').waitFor();
  assert.equal(await page.locator('.cosigners .lit').count(), 3);
  assert.notEqual(await page.getAttribute('.cosigners > :not(.lit)', 'data-member'), own);
  assert.match(await reserved.innerText(), /Signer: not public, to hide who buys where/);
  await hide(window);
  await readDuringHalt(browser, url, await halt());
  await killOwn();
  await page.getByText('This node does not answer').waitFor();
  assert.equal((await numbersOf(page))[0], (await sizeOf(page)) - 1, 'what was verified stays');
  assert.deepEqual(window.faults, []);
  await window.context.close();
  console.log('live ledger: three of four carry on');
}
