#!/usr/bin/env node
// A certificate is printed. An ordinary scanner finds an address in its code, which opens the page that checks
// it. A phone in flight mode verifies the code from a photo, from the camera and as text. One changed
// character is found.
//
//     node test/certificate.mjs PROGRAMS FOLDER
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import decodeQR from 'qr/decode.js';
import { openBrowser, openPages, openWindow, usePages } from './browser.mjs';
import { comparePaper } from './papers.mjs';

const [programs, folder] = process.argv.slice(2);
const at = (name) => join(folder, name);
const a4 = { width: 794, height: 1123 };
const publicUrl = 'https://carbon.example:8443';

const alliance = await Alliance.start(programs, folder);
const { url, facts } = alliance;
const env = { ...process.env, XDG_STATE_HOME: at('state'), XDG_CONFIG_HOME: at('config'), TZ: 'America/New_York' };
const tanji = (...words) =>
  execFileSync(join(programs, 'tanji'), [...words, '--node', url], { env, encoding: 'utf8' });

function retire() {
  const [{ account, key, class: unit }] = facts.accounts;
  const receipt = at('receipt.json');
  tanji('retire', '--account', account, '--class', unit, '--amount', '180g', '--purpose', 'voluntary',
    '--person', '王小明', '--key', key, '--until', 'certified', '--save', receipt, '-y');
  return JSON.parse(JSON.parse(readFileSync(receipt, 'utf8')).leaf);
}

/** The day of the ledger, which is in Shenzhen. This terminal and all browsers are in New York. */
function dayOf({ time }) {
  const form = { dateStyle: 'long', timeZone: 'Asia/Shanghai' };
  return new Intl.DateTimeFormat('en-GB', form).format(time);
}

/** Prints the certificate as its holder does, and returns the text of its code. */
async function printCertificate(browser, id) {
  tanji('certificate', id, '--save', at('certificate.json'));
  const { opening } = JSON.parse(readFileSync(at('certificate.json'), 'utf8'));
  const { page, context, faults } = await openPages(browser, url, { locale: 'zh-CN', deviceScaleFactor: 2 });
  await page.setViewportSize(a4);
  await page.goto(`${url}/#/certificate/${id}`);
  await page.locator('.code').waitFor();
  await page.getByText('在证书上显示姓名').click();
  await page.fill('input[name=name]', opening.name);
  await page.fill('input[name=salt]', opening.salt);
  await page.click('details button');
  await page.locator('.sheet').getByText('王小明').first().waitFor();
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await page.screenshot({ path: at('print.png') });
  assert.match(await page.innerText('.sheet'), /180 g.*0\.00018 t/);
  // The pages of the print are A4, and there is one.
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  assert.equal(pdf.match(/\/Type\s*\/Page\b/g).length, 1);
  assert.match(pdf, /\/MediaBox\s*\[0 0 59[45][.\d]* 84[12]/);
  assert.deepEqual(faults, []);
  await context.close();
}

/** A person's certificate with and without the name, and a member's with its statement. */
async function compareAllKinds(browser, id) {
  const { opening } = JSON.parse(readFileSync(at('certificate.json'), 'utf8'));
  await comparePaper(browser, url, `#/certificate/${id}`, /name is withheld[^]*180 g/);
  await comparePaper(browser, url, `#/certificate/${id}?${new URLSearchParams(opening)}`, /王小明[^]*180 g/);
  const [{ account, key, class: unit }] = facts.accounts;
  const grams = ['--class', unit, '--amount', '70g', '--until', 'certified', '-y'];
  const metro = `${alliance.folder}/keys/metro.key`;
  tanji('assign', '--account', account, '--to', 'metro', '--key', key, '--also-key', metro, ...grams);
  tanji('retire', '--account', 'metro', '--purpose', 'event', '--beneficiary', 'Marathon', '--statement', 'For the race',
    '--key', metro, '--save', at('open.json'), ...grams);
  const open = JSON.parse(JSON.parse(readFileSync(at('open.json'), 'utf8')).leaf);
  await comparePaper(browser, url, `#/certificate/${open.id}`, /Marathon[^]*70 g[^]*For the race/);
}

/** A person's entry does not name its ledger, and this browser has no genesis file. */
async function alterLedger(browser) {
  const window = await openPages(browser, url, { locale: 'en' });
  await window.page.goto(`${url}/#/verify`);
  const text = readFileSync(at('certificate.json'), 'utf8');
  for (const [ledger, expected] of [[facts.ledger, 'certified'], ['0'.repeat(64), 'invalid']]) {
    const file = { name: 'file.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify({ ...JSON.parse(text), ledger })) };
    assert.equal((await verdictAfter(window, (page) => page.setInputFiles('input[type=file]', file))).standing, expected);
  }
  await window.context.close();
}

/** The node as everybody reaches it, with `api.public_url`. Nothing leaves this machine. */
async function openPublic(browser, options) {
  const window = await openWindow(browser, publicUrl, { serviceWorkers: 'block', ...options });
  await window.context.route(`${publicUrl}/**`, async (route) => {
    const response = await route.fetch({ url: route.request().url().replace(publicUrl, url) });
    const isText = response.headers()['content-type']?.includes('json');
    const body = isText ? (await response.text()).replace('"verify":"/v1', `"verify":"${publicUrl}/v1`) : await response.body();
    await route.fulfill({ response, body });
  });
  await usePages(window.context, url);
  return window;
}

/** What an ordinary scanner reads from the code on the paper. */
async function scan(page) {
  const pixels = await page.locator('.code').evaluate(async (code) => {
    const side = 1000;
    const picture = new Image();
    code.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
    code.setAttribute('width', side);
    code.setAttribute('height', side);
    code.querySelector('.paper').setAttribute('fill', '#fff');
    picture.src = `data:image/svg+xml,${encodeURIComponent(code.outerHTML)}`;
    await picture.decode();
    const context = Object.assign(document.createElement('canvas'), { width: side, height: side }).getContext('2d');
    context.drawImage(picture, 0, 0, side, side);
    return [...context.getImageData(0, 0, side, side).data.filter((_, i) => i % 4 === 0)];
  });
  const data = Uint8Array.from(pixels.flatMap((grey) => [grey, grey, grey, 255]));
  return decodeQR({ width: 1000, height: 1000, data });
}

/** Leaves the page as somebody who was there when the ledger had one member. */
async function rememberOldMembers(page) {
  await page.goto(`${publicUrl}/#/members`);
  await page.locator('.trust details').waitFor();
  await page.evaluate(() => {
    const name = Object.keys(localStorage).find((each) => each.startsWith('tanji.ledger '));
    const memory = JSON.parse(localStorage[name]);
    const [, first] = /^witness (\S+)/m.exec(memory.policy);
    const lines = memory.policy.split('\n').filter((line) => !line.startsWith('witness') || line.includes(` ${first} `));
    memory.policy = lines.join('\n').replace(/^group .*$/m, `group alliance 1 ${first}`);
    localStorage[name] = JSON.stringify(memory);
  });
  await page.goto('about:blank');
}

async function followCode(browser, id) {
  const { page, context } = await openPublic(browser, { locale: 'zh-CN' });
  await page.goto(`${publicUrl}/#/certificate/${id}`);
  await page.locator('.code').waitFor();
  assert.ok((await page.innerText('.sheet')).includes(`${publicUrl}/`), 'the paper does not name the address');
  const address = await scan(page);
  assert.ok(address.startsWith(`${publicUrl}/#/verify/TJC1:`), address);
  await context.close();
  const stranger = await openPublic(browser, { locale: 'zh-CN', width: 360 });
  await rememberOldMembers(stranger.page);
  await stranger.page.goto(address);
  const verdict = stranger.page.locator('[data-verdict=certified]');
  await verdict.getByText('180 克').first().waitFor();
  assert.match(await verdict.innerText(), /验证通过/);
  assert.deepEqual(stranger.faults, []);
  await stranger.context.close();
}

/** The saved page on a phone that never had a network. It knows the genesis file and nothing else. */
async function openPhone(browser) {
  const window = await openWindow(browser, 'file://', { locale: 'en', width: 400, permissions: ['camera'] });
  const { page, context } = window;
  await context.route(/^http/, (route) => route.abort());
  await context.setOffline(true);
  await page.goto(`file://${at('tanji.html')}`);
  await page.setInputFiles('input[type=file]', facts.genesis);
  await page.getByText('genesis file that you gave').waitFor();
  return window;
}

/** What the page says after `act`. */
async function verdictAfter({ page }, act) {
  const before = await page.locator('[data-verdict]').count();
  await act(page);
  await page.waitForFunction((n) => document.querySelectorAll('[data-verdict]').length > n, before);
  const first = page.locator('[data-verdict]').first();
  return { standing: await first.getAttribute('data-verdict'), text: await first.innerText() };
}

const isGenuine = ({ standing, text }) => {
  assert.equal(standing, 'certified', text);
  for (const fact of ['王小明', '180 g', 'metro-shenzhen@1', dayOf(leaf)]) assert.ok(text.includes(fact), fact);
  // Any three of the four members are enough.
  const members = ['ev', 'metro', 'registry', 'wallet'];
  const signed = members.map((absent) => members.filter((member) => member !== absent).join(' · '));
  assert.ok(signed.some((names) => text.includes(names)), text);
};
const paste = (text) => async (page) => {
  await page.locator('.reader details').evaluate((closed) => Object.assign(closed, { open: true }));
  await page.fill('textarea', text);
  await page.click('.reader form button');
};

const leaf = retire();
let browser = await openBrowser();
try {
  const { id } = leaf;
  await printCertificate(browser, id);
  await followCode(browser, id);
  await compareAllKinds(browser, id);
  await alterLedger(browser);
  copyFileSync(new URL('../dist/tanji.html', import.meta.url), at('tanji.html'));
  tanji('certificate', id, '--compact', '--save', at('code.txt'), '--svg', at('code.svg'));
  const { page: drawn } = await openWindow(browser, 'file://', { deviceScaleFactor: 2 });
  await drawn.setViewportSize({ width: 640, height: 360 });
  await drawn.goto(`file://${at('code.svg')}`);
  await drawn.screenshot({ path: at('svg.png') });
  await drawn.screenshot({ path: at('camera.mjpeg'), type: 'jpeg', quality: 95 });

  const phone = await openPhone(browser);
  isGenuine(await verdictAfter(phone, (page) => page.setInputFiles('input[type=file]', at('print.png'))));
  isGenuine(await verdictAfter(phone, (page) => page.setInputFiles('input[type=file]', at('svg.png'))));
  const file = await verdictAfter(phone, (page) => page.setInputFiles('input[type=file]', at('certificate.json')));
  assert.ok(file.standing === 'certified' && file.text.includes('王小明'), file.text);
  // The ledger has no statement of a person, so nobody may add one.
  const stated = { ...JSON.parse(readFileSync(at('certificate.json'), 'utf8')), statement: '代表全市人民' };
  writeFileSync(at('stated.json'), JSON.stringify(stated));
  const { text: shown } = await verdictAfter(phone, (page) => page.setInputFiles('input[type=file]', at('stated.json')));
  assert.ok(!shown.includes(stated.statement), shown);
  const text = readFileSync(at('code.txt'), 'utf8');
  isGenuine(await verdictAfter(phone, paste(text)));
  const changed = text.slice(0, 400) + (text[400] === 'A' ? 'B' : 'A') + text.slice(401);
  const { standing, text: why } = await verdictAfter(phone, paste(changed));
  assert.equal(standing, 'invalid');
  assert.ok(!why.includes('王小明') && /invalid|damaged/.test(why), why);
  assert.deepEqual(phone.faults, []);

  await browser.close();
  browser = await openBrowser([
    '--use-fake-ui-for-media-stream',
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${at('camera.mjpeg')}`,
  ]);
  isGenuine(await verdictAfter(await openPhone(browser), (page) => page.click('.reader > button')));

  tanji('trust', 'add', facts.genesis);
  const verified = tanji('verify', at('code.txt'));
  assert.ok(verified.includes('王小明') && verified.includes(`on ${dayOf(leaf)}`), verified);
  assert.throws(() => tanji('verify', changed.trim()), { status: 4 });
  console.log(`certificate: printed, and verified offline from ${text.trim().length} characters`);
} finally {
  await browser.close();
  await alliance.stop();
}
