#!/usr/bin/env node
// Checks that several builds of the pages look the same, on a Chinese phone and an English desktop.
//
//     node test/same_pictures.mjs DEMO OUT BUILD BUILD…
//
// DEMO is the folder of a running `tanjid demo --city --keep DEMO`, and `node build.mjs BUILD` makes
// a build. The clock stands still, and all builds get the same answers. The pictures stay in OUT.
/* global Buffer, console, fetch, process */
import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openWindow, settled, usePages } from './browser.mjs';
import { checked, openWithKey, phone, shows, visit } from './in_wallet.mjs';

const [demo, out, ...builds] = process.argv.slice(2);
assert.ok(builds.length > 1, 'name two builds or more');
const alliance = new Alliance(demo);
const { url, facts } = alliance;
const now = Date.now();
const get = async (path) => (await fetch(`${url}/v1/${path}`)).json();
const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const [{ id: batch }] = (await get('activities')).data;
const receipt = JSON.stringify(await get('leaves/1/receipt'));
const bill =
  '表,上期,本期,用电量,天然气 (m3)\nA,1200,1250,"1,020",约 7\nB,3400,3470,980,9\n合计,,,2000,16';

/** Each step starts where the one before has ended. */
const steps = {
  overview: (page) => page.goto(`${url}/#/`),
  members: (page) => page.goto(`${url}/#/members`),
  batch: (page) => page.goto(`${url}/#/batches/${batch}`),
  methodology: (page) => page.goto(`${url}/#/methodologies/metro-shenzhen@1`),
  report: (page) => page.goto(`${url}/#/report`).then(() => shows(page, '[data-period]')),
  async 'full-report'(page) {
    await page.click('.r-access summary');
    await page.fill('[name=token]', alliance.token('registry'));
    await page.click('.r-access button');
    await shows(page, 'p.r-access');
  },
  async verify(page) {
    await page.goto(`${url}/#/verify`);
    await page.setInputFiles('.drop input', file('receipt.json', receipt));
    await shows(page, '[data-verdict]');
  },
  async bill(page) {
    await page.goto(`${url}/#/inventories/new`);
    await page.setInputFiles('[name=table]', file('bill.csv', bill));
    await page.selectOption('[name=mark]', '.');
  },
  async offer(page) {
    await page.goto(`${url}/#/shop/offers`);
    await page.setInputFiles('[name=file]', `${demo}/keys/shop.key`);
    await page.click('.key-file .key');
    await page.click('[data-add]');
    await page.click('[data-new] summary');
  },
  signup: (page) => page.goto(`${url}/#/wallet/signup`).then(() => page.check('[value=under]')),
  home: (page) => openWithKey(page, url, facts.accounts[0]).then(() => shows(page, checked)),
  rewards: (page) => visit(page, 'rewards').then(() => shows(page, '[data-buy]')),
  async ride(page) {
    await visit(page, 'history');
    await page.locator('a[href^="#/wallet/ride/"]').first().click();
    await shows(page, '[data-proof]');
  },
};

/** Repeats the first answer to each GET, and never answers a long poll. Returns whether all is quiet. */
async function replay(context, answers) {
  let pending = 0;
  await context.route('**', async (route) => {
    const request = route.request();
    if (/[?&](wait=|after=now)/.test(request.url())) return;
    pending += 1;
    const key = `${request.url()} ${'authorization' in request.headers()}`;
    const read = async (response) => ({
      status: response.status(),
      headers: response.headers(),
      body: await response.body(),
    });
    if (request.method() !== 'GET' || !answers.has(key)) answers.set(key, route.fetch().then(read));
    await route.fulfill(await answers.get(key));
    pending -= 1;
  });
  return () => pending === 0;
}

async function picturesOf(browser, build, options, answers) {
  const window = await openWindow(browser, url, { ...options, serviceWorkers: 'block' });
  const { page, context } = window;
  const isQuiet = await replay(context, answers);
  await usePages(context, url, 'index.html', pathToFileURL(builds[build]));
  await page.clock.setFixedTime(now);
  const pictures = {};
  for (const [name, step] of Object.entries(steps)) {
    await step(page);
    const path = `${out}/${name}-${options.locale}-${build}.png`;
    for (let last; !last?.equals(pictures[name]);) {
      last = pictures[name];
      await settled({ page, isQuiet });
      pictures[name] = await page.screenshot({ path, fullPage: true, animations: 'disabled' });
    }
  }
  await context.unrouteAll({ behavior: 'ignoreErrors' });
  await context.close();
  return pictures;
}

// Otherwise the shade of a rounded corner depends on the order in which parts were painted.
const browser = await openBrowser(['--disable-partial-raster']);
const different = [];
try {
  for (const options of [{ ...phone, locale: 'zh-CN' }, { locale: 'en' }]) {
    const answers = new Map();
    let first;
    for (const build of builds.keys()) {
      const pictures = await picturesOf(browser, build, options, answers);
      first ??= pictures;
      for (const name of Object.keys(steps))
        if (!pictures[name].equals(first[name]))
          different.push(`${name}-${options.locale}-${build}`);
    }
  }
} finally {
  await browser.close();
}
assert.deepEqual(different, []);
console.log(
  `${Object.keys(steps).length} pages on two screens are equal in ${builds.length} builds`,
);
