#!/usr/bin/env node
// The manual's pictures, for tools/pictures:
//
//     node test/pictures.mjs PROGRAMS FOLDER [NAME…]
//
// No scene finishes its role's task, so both languages show the same waiting work.
/* global Buffer, URL, console, fetch, process */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { freePorts, stopProgram } from '../../../tests/end_to_end/story.mjs';
import { openBrowser, openWindow, patienceMs } from './browser.mjs';
import { checked, phone, shows, visit } from './in_wallet.mjs';

const [programs, folder, ...names] = process.argv.slice(2);
const inRepository = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const pictures = inRepository('docs/pictures');
const bytesMax = 2_500_000; // the packages contain them
const desktop = { width: 1200, height: 760 };
const locales = { en: 'en-GB', zh: 'zh-CN' };

/** Long polls keep the network busy, so this waits until the text has stopped changing. Returns WebP in base64. */
async function capture(page) {
  const textNow = async () => (await page.innerText('body')).replace(/\d+/g, '0'); // clocks run on
  for (let last; last !== (last = await textNow()) || (await page.locator('.waiting').count()); ) await sleep(1_000);
  // The demo's bar is not part of the product.
  await page.locator('aside[data-role]').evaluateAll((bars) => bars.forEach((bar) => (bar.style.display = 'none')));
  await page.mouse.move(0, 0);
  const session = await page.context().newCDPSession(page);
  return (await session.send('Page.captureScreenshot', { format: 'webp', quality: 85 })).data;
}

/** What a scene works with, in one language. */
function stageOf(browser, { url, facts }, language) {
  const say = (zh, en) => (language === 'zh' ? zh : en);
  const open = async (address, screen = desktop) => {
    const { page, context } = await openWindow(browser, url, { ...screen, locale: locales[language], reducedMotion: 'reduce' });
    context.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS ?? patienceMs));
    await page.goto(address);
    return page;
  };
  const press = (page, zh, en) => page.getByRole('button', { name: say(zh, en), exact: true }).click();
  const office = async (member, section) => {
    const page = await open(facts.gateways[member].office);
    await press(page, '主管', 'Manager');
    await page.click(`nav a[href="#/${section}"]`);
    return page;
  };
  return { url, facts, say, open, press, office };
}

async function openRider({ url, open }) {
  const page = await open(`${url}/?demo=rider`, phone);
  await shows(page, checked);
  return page;
}

function ridesFile(say) {
  const day = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10);
  const row = (_, n) => `T${1001 + n},8800${1100 + (n % 40)},${day} ${10 + Math.floor(n / 40) * 4}:05:00,` +
    `${day} ${10 + Math.floor(n / 40) * 4}:35:10,${4 + (n % 11)}.5`;
  const lines = ['流水号,卡号,进站时间,出站时间,里程（公里）', ...Array.from({ length: 120 }, row)];
  return { name: say('地铁行程.csv', 'metro-rides.csv'), mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
}

/** Each returns its picture. */
const scenes = {
  async wallet(stage) {
    const page = await openRider(stage);
    const screens = [await capture(page)];
    await visit(page, 'history');
    await page.locator('a[href^="#/wallet/ride/"]', { hasText: /地铁|metro/i }).first().click();
    screens.push(await capture(page));
    for (const screen of ['rewards', 'give']) {
      await visit(page, screen);
      screens.push(await capture(page));
    }
    const gap = 20;
    const sheet = await stage.open('about:blank', { width: screens.length * (phone.width + gap) + gap, height: phone.height + 2 * gap });
    const images = screens.map((data) => `<img style="border-radius: 22px" src="data:image/webp;base64,${data}">`);
    await sheet.setContent(`<body style="margin: ${gap}px; display: flex; gap: ${gap}px; background: #5c7065">${images.join('')}`);
    return capture(sheet);
  },
  async today({ office }) {
    const page = await office('wallet', 'today');
    await shows(page, '.tasks li');
    return capture(page);
  },
  async support(stage) {
    const rider = await openRider(stage);
    await visit(rider, 'help');
    await stage.press(rider, '获取服务码', 'Get a code');
    const page = await stage.office('wallet', 'support');
    await page.fill('[name=query]', await rider.textContent('[data-support-code]'));
    await stage.press(page, '查找', 'Find');
    await shows(page, '.days tbody tr');
    return capture(page);
  },
  async cases({ office }) {
    const page = await office('wallet', 'cases');
    await page.locator('.list .item').first().click();
    await shows(page, '.case', 'I took the metro');
    return capture(page);
  },
  async deliveries({ office }) {
    const page = await office('metro', 'deliveries');
    await shows(page, '.reject');
    return capture(page);
  },
  async coupons({ office, press, say }) {
    const page = await office('shop', 'coupons');
    const [zh, en] = ['单车 7 天卡', 'Seven-day bicycle pass'];
    await capture(page); // the list has loaded
    if (await page.getByText(say(zh, en)).count()) {
      await press(page, zh, en);
    } else {
      await press(page, '新建券码权益', 'New coupon offer');
      const closes = new Date(Date.now() + 90 * 86_400_000).toISOString().slice(0, 10);
      const fields = { title: zh, english: en, use: '在 App「卡券」中输入', price: '30000', closes_at: closes };
      for (const [name, value] of Object.entries(fields)) await page.fill(`[name=${name}]`, value);
      await press(page, '创建', 'Create');
    }
    const codes = Array.from({ length: 1000 }, (_, n) => `BK7-${481_516 + n * 37}`);
    await page.setInputFiles('[type=file]:not([accept*=image])', { name: 'passes.txt', mimeType: 'text/plain', buffer: Buffer.from(codes.join('\n')) });
    await shows(page, '.counts');
    return capture(page);
  },
  async budget({ office }) {
    const page = await office('wallet', 'budget');
    await shows(page, '[data-issued]');
    return capture(page);
  },
  async decisions({ office }) {
    const page = await office('wallet', 'decisions');
    await shows(page, '.proposals');
    return capture(page);
  },
  async vote({ url, open }) {
    const page = await open(`${url}/?demo=official`, { ...desktop, height: 920 });
    await shows(page, '[data-signer] button');
    return capture(page);
  },
  // The demo's accounts have no phone numbers, so the test of rebinding supplies this screen.
  async rebinding({ open, say }) {
    const name = new RegExp(`^rebinding-case-${say('zh', 'en')}.*-1024`);
    const saved = () => readdirSync(folder).find((file) => name.test(file));
    const env = { ...process.env, PICTURES: folder, TANJI_ONLY: 'rebound by clicks' };
    if (!saved()) execFileSync(inRepository('tests/end_to_end/gateway.sh'), [programs, 'office/rebinding'], { env, stdio: 'inherit' });
    const sheet = await open('about:blank', { width: 1024, height: 512 });
    await sheet.setContent(`<body style="margin: 0"><img src="data:image/png;base64,${readFileSync(`${folder}/${saved()}`, 'base64')}">`);
    return capture(sheet);
  },
  async staff({ office }) {
    return capture(await office('wallet', 'staff'));
  },
  async till({ url, open }) {
    const page = await open(`${url}/?demo=cashier`);
    await page.click('[data-demo-scan]');
    await shows(page, '[data-sell]');
    return capture(page);
  },
  async verifier({ url, open, press }) {
    const page = await open(`${url}/?demo=verifier`, { ...desktop, height: 920 });
    await page.locator('.due li a').first().click();
    await press(page, '全部展开', 'Expand all');
    return capture(page);
  },
  async report({ url, open }) {
    const page = await open(`${url}/#/report`);
    await shows(page, 'table');
    return capture(page);
  },
  async import({ url, open, say }) {
    const env = { PATH: process.env.PATH, HOME: folder, TMPDIR: folder, TANJI_NODE: url };
    const words = ['import', '--page', '--lang', say('zh', 'en')];
    const program = spawn(`${programs}/tanji`, words, { cwd: folder, env, stdio: ['ignore', 'pipe', 'ignore'] });
    try {
      const page = await open((await once(createInterface({ input: program.stdout }), 'line'))[0]);
      await page.setInputFiles('input[type=file] >> nth=0', ridesFile(say));
      await shows(page, '[data-question=operator]');
      await page.keyboard.type('SZMC');
      await page.keyboard.press('Enter');
      await shows(page, '[data-act=keys]');
      return await capture(page);
    } finally {
      await stopProgram(program);
    }
  },
  // The demo's nodes share a process, so one of them cannot hang alone.
  async operator({ open, say }) {
    const [members, port, out] = [['metro', 'ev', 'wallet', 'registry'], freePorts(33), `${folder}/four-${say('zh', 'en')}`];
    const words = ['--members', members.join(), '--origin', 'log.example/try', '--out', out, '--loopback', '--port', `${port}`];
    execFileSync(`${programs}/tanjid`, ['cluster', 'new', ...words], { stdio: 'pipe' });
    const start = (member) => spawn(`${programs}/tanjid`, ['start', '-c', `${out}/${member}/node.toml`], { stdio: 'ignore' });
    const nodes = members.map(start);
    try {
      const admin = `http://127.0.0.1:${port + 2}/`;
      while (!(await fetch(admin).catch(() => null))) {
        assert.equal(nodes[0].exitCode, null, `the node of ${out}/metro does not start`);
        await sleep(200);
      }
      const page = await open(admin, { ...desktop, height: 550 });
      await shows(page, '[data-standing=well]');
      nodes.at(-1).kill('SIGSTOP');
      await shows(page, '[data-standing=attention] [data-alarm=hangs]');
      await shows(page, '[data-standing=attention] [data-alarm=voters]');
      return await capture(page);
    } finally {
      for (const node of nodes) node.kill('SIGKILL');
    }
  },
};

for (const name of names) assert.ok(Object.hasOwn(scenes, name), `no picture ${name}: choose from ${Object.keys(scenes).join(', ')}`);
const anvil = inRepository('tests/chain/node_modules/@foundry-rs/anvil-linux-amd64/bin/anvil');
const alliance = await Alliance.start(programs, folder, '--city', '--chain', anvil);
let browser;
try {
  browser = await openBrowser();
  for (const name of names.length ? names : Object.keys(scenes)) {
    for (const language of Object.keys(locales)) {
      const file = `${pictures}/${name}.${language}.webp`;
      writeFileSync(file, await scenes[name](stageOf(browser, alliance, language)), 'base64');
      for (const context of browser.contexts()) await context.close();
      console.log(file);
    }
  }
} finally {
  await browser?.close();
  await alliance.stop();
}
const bytes = readdirSync(pictures).reduce((sum, file) => sum + statSync(`${pictures}/${file}`).size, 0);
assert.ok(bytes <= bytesMax, `docs/pictures has ${bytes} bytes, ${bytesMax} at most: drop a picture, or lower the quality`);
