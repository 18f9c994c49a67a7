#!/usr/bin/env node
// The pages on a ledger that an earlier release founded on rules 2, before a demo of one node:
//
//     node test/older_rules.mjs PROGRAMS FOLDER
//
// They show its data, and say "vote first" in place of their forms. After the votes the till sells, and the verifier
// decides a batch that was submitted before them.
/* global console, fetch, process */
import assert from 'node:assert/strict';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { until } from '../../../tests/end_to_end/story.mjs';
import { look, openDesk } from './at_desk.mjs';
import { failures, openBrowser, openPages, show } from './browser.mjs';
import { openWithKey, visit } from './in_wallet.mjs';
import { Shop, outcomeAt, scan } from './tills.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1', '--rules', '2');
const { url, facts } = alliance;
const shop = new Shop(programs, folder, alliance);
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

async function voteUpToRules4() {
  const others = ['ev', 'wallet', 'registry', 'shop'].flatMap((name) => ['--also-key', shop.keyFile(name)]);
  for (const rules of [3, 4]) {
    await shop.tanji(shop.keyFile('metro'), 'rules', 'activate', `${rules}`, ...others, '--yes');
    await until(async () => (await answer('ledger')).rules === rules, `the ledger has rules ${rules}`);
  }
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

const browser = await openBrowser();
try {
  const [{ id: batch }] = (await answer('activities?state=submitted')).data;
  const openBatch = () => openDesk(browser, alliance, shop.keyFile('verico'), `#/verifier/${batch}`);
  const till = await readsButDoesNotWrite(browser);
  const early = await openBatch();
  await saysVoteFirst(early);
  await look(early, 'vote-first-console');
  await show(early, '#/verifier');
  await refusesAnotherSample(early, batch);
  await voteUpToRules4();
  await sells(till);
  const later = await openBatch();
  await accepts(later, batch);
  assert.deepEqual([...till.faults, ...early.faults, ...later.faults], []);
  console.log('older rules: the pages asked for the vote, and worked after it');
} finally {
  await browser.close();
  await alliance.stop();
}
