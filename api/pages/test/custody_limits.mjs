#!/usr/bin/env node
// The limits for custodians on the pages of the members, before a demo of one node:
//
//     node test/custody_limits.mjs PROGRAMS FOLDER
//
// Governors decide two limits, one with their signatures and one by votes, and change the first.
// Then a member enrols shops, which the list of members leaves out.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { look } from './at_desk.mjs';
import { openBrowser, openPages, settled, show } from './browser.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;
const keyFile = (name) => `${alliance.folder}/keys/${name}.key`;
const governors = ['metro', 'ev', 'wallet', 'registry', 'shop'];
const allKeys = ['--key', keyFile('metro'), ...governors.slice(1).flatMap((name) => ['--also-key', keyFile(name)])];

async function tanji(...words) {
  const state = { HOME: folder, XDG_STATE_HOME: `${folder}/state`, XDG_CONFIG_HOME: `${folder}/config` };
  const env = { ...process.env, ...state, TANJI_NODE: url, LC_ALL: 'C.UTF-8' };
  return promisify(execFile)(`${programs}/tanji`, [...words, '--no-input', '--yes'], { env, cwd: folder });
}

async function decide() {
  await tanji('role', 'limit', 'wallet', '--account-points', '1', ...allKeys);
  await tanji('role', 'limit', 'wallet', '--account-points', '5000', '--all-grams', '2000000', ...allKeys);
  const { stderr } = await tanji('role', 'limit', 'ev', '--all-points', '70000', '--propose', '--key', keyFile('metro'));
  const [, proposal] = /proposal vote (\w+)/.exec(stderr);
  for (const name of governors.slice(1)) {
    const { state } = await (await fetch(`${url}/v1/proposals/${proposal}`)).json();
    if (state === 'open') await tanji('proposal', 'vote', proposal, '--key', keyFile(name));
  }
}

/** An acquirer's page leads to all its shops, here with one to a page, and an offer has its shop's name. */
async function checkShops(window) {
  const { page } = window;
  const key = ['--key', keyFile('shop')];
  await tanji('role', 'grant', 'shop', 'acquirer', ...allKeys);
  for (const n of [1, 2]) await tanji('shop', 'enrol', `kiosk${n}`, '--name-zh', `小卖部${n}`, ...key);
  writeFileSync(`${folder}/tea.json`, JSON.stringify(alliance.offer('tea', 50, 10, { offer: 'kiosk2.tea' })));
  await tanji('offer', 'publish', 'tea.json', ...key);

  await page.route(/members\?acquirer=/, (route) => route.continue({ url: `${route.request().url()}&limit=1` }));
  await show(window, '#/members/shop');
  await page.click('[data-shops] button');
  await page.getByText('小卖部2').waitFor();
  assert.deepEqual(await page.locator('[data-shops] a').allInnerTexts(), ['小卖部1', '小卖部2']);
  await show(window, '#/offers/kiosk2.tea');
  await page.locator('.offer a', { hasText: '小卖部2' }).waitFor();
}

async function textAt(window, hash) {
  const { page } = window;
  await page.goto(`${url}/#/${hash}`);
  await settled(window);
  await page.click('[data-custody-limits] summary');
  await page.locator('[data-custody]').first().waitFor();
  await look(window, hash.replace('/', '-'));
  return (await page.locator('[data-custody-limits]').innerText()).replace(/\s+/g, ' ');
}

const browser = await openBrowser();
try {
  await decide();
  const phone = { width: 390, height: 844, isMobile: true, hasTouch: true };
  const english = await openPages(browser, url, { locale: 'en' });
  const all = await textAt(english, 'members');
  assert.match(all, /Demo wallet From one account: 5,000 points From all accounts together: 2 t /);
  assert.match(all, /Demo charging From all accounts together: 70,000 points/);
  const chinese = await openPages(browser, url, { ...phone, locale: 'zh-CN' });
  const one = await textAt(chinese, 'members/wallet');
  assert.match(one, /每个账户：5,000 积分 全部账户合计：/);
  assert.doesNotMatch(one, /70,000/);
  await checkShops(chinese);
  assert.deepEqual([...english.faults, ...chinese.faults], []);
  console.log('custody limits: the pages show those that are in force');
} finally {
  await browser.close();
  await alliance.stop();
}
