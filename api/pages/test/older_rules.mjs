#!/usr/bin/env node
// The pages on a ledger that an earlier release founded on rules 2, before a demo of one node:
//
//     node test/older_rules.mjs PROGRAMS FOLDER
//
// They show its data, and say "vote first" in place of their forms. After the votes the till sells, and the verifier
// decides a batch that was submitted before them. A till says if it had to take its voters on the node's word.
/* global console, fetch, process */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { Alliance, sha256 } from '../../../tests/contract/alliance.mjs';
import { freePorts, until } from '../../../tests/end_to_end/story.mjs';
import { eraseOneRider, look, openDesk, servedRecords } from './at_desk.mjs';
import { failures, openBrowser, openPages, show } from './browser.mjs';
import { openWithKey, visit } from './in_wallet.mjs';
import { Shop, openTill, outcomeAt, scan } from './tills.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1', '--rules', '2');
const { url, facts } = alliance;
const shop = new Shop(programs, folder, alliance);
const otherGovernors = ['ev', 'wallet', 'registry', 'shop'].flatMap((name) => ['--also-key', shop.keyFile(name)]);
const answer = async (path) => (await fetch(`${url}/v1/${path}`)).json();

async function saysVoteFirst({ page }, selector = '[data-old-rules]') {
  assert.match(await page.innerText(selector), /tanji rules activate latest/);
}

async function readsButDoesNotWrite(browser) {
  const window = await openPages(browser, url, { locale: 'zh-CN', width: 360 });
  const { page } = window;
  await openWithKey(page, url, facts.accounts[0], 'me');
  await page.click('[data-erase]');
  await saysVoteFirst(window, '[data-cannot-erase]');
  await page.keyboard.press('Escape');
  await visit(page, '');
  for (const hash of ['#/supply', `#/batches/${facts.batches[0]}`, '#/inventories/new']) {
    await show(window, hash);
    assert.deepEqual(await failures(window), [], hash);
  }
  await saysVoteFirst(window);
  await show(window, '#/shop');
  await page.setInputFiles('input[name=file]', shop.keyFile('shop'));
  await page.check('input[name=keep]');
  await page.click('.key-file .key');
  await saysVoteFirst(window);
  assert.equal(await page.locator('#scan').count(), 0);
  await look(window, 'vote-first-till');
  return window;
}

async function voteFor(rules) {
  await shop.tanji(shop.keyFile('metro'), 'rules', 'activate', `${rules}`, ...otherGovernors, '--yes');
  await until(async () => (await answer('ledger')).rules === rules, `the ledger has rules ${rules}`);
}

async function offersErasure(browser) {
  const { page, context } = await openPages(browser, url, { locale: 'en' });
  await openWithKey(page, url, facts.accounts[1], 'me');
  await page.click('[data-erase]');
  await page.waitForSelector('[data-erase-now]');
  await context.close();
}

/** The node shows no certificates, as for a change of voters before they existed. */
async function pinsUnconfirmedVoters(browser, locale) {
  const till = await openPages(browser, url, { locale, width: 360 });
  const { page } = till;
  await page.route('**/v1/memberships?*', (route) => route.fulfill({ json: { data: [], next: null } }));
  await page.goto(`${url}/#/shop`);
  await page.setInputFiles('input[name=file]', shop.keyFile('shop'));
  await page.click('.key-file .key');
  const digest = sha256(await (await fetch(`${url}/log/policy`)).text()).toString('hex');
  assert.equal((await page.innerText('[data-unconfirmed] code')).replace(/\s/g, ''), digest);
  await look(till, `unconfirmed-${locale}`);
  await till.context.close();
}

/** A learner changes the policy. Its voters still follow from the ID. */
async function changeThePolicy() {
  const port = freePorts(3);
  const local = (offset) => `127.0.0.1:${port + offset}`;
  const places = ['--data-dir', 'learner/data', '--out', 'learner', '--listen', local(0), '--peers', local(1), '--admin', local(2), '--address', local(1)];
  execFileSync(`${programs}/tanjid`, ['init', '--member', 'registry', '--join', '2', '--learner', '--genesis', facts.genesis, ...places], { cwd: folder });
  await shop.tanji(shop.keyFile('metro'), 'membership', 'decide', '--add', 'learner/node-2.json', ...otherGovernors);
  await until(async () => /^# tanji policy [^1]/.test(await (await fetch(`${url}/log/policy`)).text()), 'the policy has changed');
}

async function sells(till) {
  await shop.publish('Latte');
  await till.page.reload();
  assert.equal(await scan(till, await shop.reserve()), 'ask');
  await till.page.click('[data-sell]');
  assert.equal((await outcomeAt(till)).look, 'good');
}

/** The log drew this batch's sample, so a node could try to choose another one. */
async function refusesAnotherSample({ page }, batch) {
  const path = `**/v1/activities/${batch}/sample`;
  await page.route(path, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/("root":"[0-9a-f]{63})(.)/, (_, before, digit) => before + (digit === '0' ? '1' : '0'));
    await route.fulfill({ response, body });
  });
  await page.evaluate((hash) => (globalThis.location.hash = hash), `#/verifier/${batch}`);
  await page.waitForSelector('[data-failed=consistency]');
}

/** Such a batch takes version 1 of the verdict under all rules. */
async function accepts({ page }, batch) {
  await page.getByRole('button', { name: 'Expand all' }).click();
  for (const record of await page.locator('.record').all()) await record.getByLabel('Accept').check();
  await page.click('[data-report=papers]');
  await page.getByRole('button', { name: 'Review and sign' }).click();
  await page.click('[data-sign]');
  await page.waitForSelector('[data-verdict=accept] .mark.checked');
  const { state, leaves } = await answer(`activities/${batch}`);
  const { value } = await answer(`leaves/${leaves[1]}`);
  assert.deepEqual([state, JSON.parse(value.payload).v], ['issued', 1]);
}

/** Its results have no salts, so the erased ones keep no hash. */
async function opensAfterAnErasure({ page }, batch) {
  const erased = await eraseOneRider(shop, await servedRecords(alliance, batch));
  await page.evaluate(() => (globalThis.location.hash = '#/verifier'));
  await page.locator('.batch').waitFor({ state: 'detached' });
  await page.evaluate((hash) => (globalThis.location.hash = hash), `#/verifier/${batch}`);
  await page.waitForSelector(`[data-erased="${erased.length}"] [data-mark=told]`);
  await page.waitForSelector('[data-open-revoke]');
  assert.equal(await page.locator('[data-failed], .checks [data-mark=wrong]').count(), 0);
}

const browser = await openBrowser();
try {
  const [{ id: batch }] = (await answer('activities?state=submitted')).data;
  const openBatch = () => openDesk(browser, alliance, shop.keyFile('verico'), `#/verifier/${batch}`);
  const till = await readsButDoesNotWrite(browser);
  const early = await openBatch();
  await early.page.waitForSelector('.record');
  await show(early, '#/verifier');
  await refusesAnotherSample(early, batch);
  await voteFor(3);
  await offersErasure(browser);
  await voteFor(4);
  await sells(till);
  const later = await openBatch();
  await accepts(later, batch);
  await opensAfterAnErasure(later, batch);
  await changeThePolicy();
  const confirmed = await openTill(browser, url, shop.keyFile('shop'));
  assert.equal(await confirmed.page.locator('[data-unconfirmed]').count(), 0);
  for (const locale of ['zh-CN', 'en']) await pinsUnconfirmedVoters(browser, locale);
  assert.deepEqual([...till.faults, ...early.faults, ...later.faults], []);
  console.log('older rules: the pages asked for the vote, and worked after it');
} finally {
  await browser.close();
  await alliance.stop();
}
