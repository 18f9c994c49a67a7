#!/usr/bin/env node
// A phone opens the demo over HTTPS, as `tanjid demo --lan` explains it:
//
//     node test/phone.mjs PROGRAMS FOLDER
//
// The guide comes without TLS. The certificate holds for the authority that the guide offers, and for nothing
// else. Behind the warning, a wallet buys a coffee, and a till scans its code with the camera. A phone that
// trusts the certificate opens the pages also after the demo has ended.
import assert from 'node:assert/strict';
import { X509Certificate, createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { get } from 'node:https';
import { networkInterfaces } from 'node:os';
import { encodeQR } from 'qr';
import { violationsOf } from './accessibility.mjs';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openWindow, patienceMs } from './browser.mjs';
import { redeemCoffee } from './in_wallet.mjs';

const [programs, folder] = process.argv.slice(2);
const pictures = process.env.PICTURES; // a folder for screenshots
const phone = { width: 360, locale: 'zh-CN' };

/** An address of this machine. One without a network has only loopback addresses. */
const ownAddress = () => {
  const all = Object.values(networkInterfaces()).flat();
  return all.find(({ internal, family }) => !internal && family === 'IPv4')?.address ?? '127.0.0.2';
};

/** The status of an answer over HTTPS, if the certificate is good. */
const statusWith = (url, ca) =>
  new Promise((resolve, reject) => {
    get(url, { ca, agent: false }, (reply) => resolve(reply.resume().statusCode)).on('error', reject);
  });

async function look({ page }, name) {
  if (pictures) await page.screenshot({ path: `${pictures}/phone-${name}.png`, fullPage: true });
  assert.ok(!(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)), `${name} is too wide`);
  const violations = await violationsOf(page);
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), [], name);
}

async function checkCertificate(lan, guide) {
  const authority = await (await fetch(`${guide}tanji-demo.crt`)).text();
  assert.equal(authority, readFileSync(lan.authority, 'utf8'));
  assert.equal(await statusWith(`${lan.page}v1/ledger`, authority), 200);
  await assert.rejects(statusWith(`${lan.page}v1/ledger`), /certificate/);
  assert.ok((await (await fetch(guide)).text()).includes(new X509Certificate(authority).fingerprint256));
  assert.equal(statSync(`${alliance.folder}/keys/lan.key`).mode & 0o777, 0o600);
}

/** Opens the guide, and what its button leads to. */
async function follow(browser, lan, button, options = {}) {
  const window = await openWindow(browser, new URL(lan.page).origin, { ...phone, ignoreHTTPSErrors: true, ...options });
  await window.page.goto(lan.guide);
  await look(window, 'guide');
  await window.page.getByRole('link', { name: button }).click();
  return window;
}

/** Puts the code in front of the camera. */
async function show(browser, code) {
  const page = await browser.newPage({ viewport: { width: 640, height: 360 } });
  page.setDefaultTimeout(patienceMs);
  await page.setContent(`<body style="text-align: center; margin: 10px">${encodeQR(code, 'svg')}`);
  await page.addStyleTag({ content: 'svg { height: 340px }' });
  await page.screenshot({ path: camera, type: 'jpeg', quality: 95 });
  await page.close();
}

/** The digest of the certificate's key, by which Chromium can be told to trust it. */
function keyDigest() {
  const { publicKey } = new X509Certificate(readFileSync(`${alliance.folder}/lan.crt`));
  return createHash('sha256').update(publicKey.export({ type: 'spki', format: 'der' })).digest('base64');
}

async function openWithoutNode(lan) {
  const trusting = await openBrowser([`--ignore-certificate-errors-spki-list=${keyDigest()}`]);
  try {
    const { page, faults } = await openWindow(trusting, new URL(lan.page).origin, { ...phone, locale: 'en' });
    await page.goto(lan.page);
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.waitForFunction(() => Object.keys(localStorage).some((name) => name.includes('ledger http')));
    await alliance.stop();
    await page.goto(`${lan.page}#/verify`);
    await page.reload();
    await page.getByText('Checked against the ledger that this browser remembers').waitFor();
    assert.deepEqual(faults, []);
  } finally {
    await trusting.close();
  }
}

const alliance = await Alliance.start(programs, folder, '--nodes', '1', '--lan', ownAddress());
const { lan } = alliance.facts;
const camera = `${folder}/camera.mjpeg`;
const browser = await openBrowser([
  '--use-fake-ui-for-media-stream',
  '--use-fake-device-for-media-stream',
  `--use-file-for-fake-video-capture=${camera}`,
]);
try {
  await checkCertificate(lan, lan.guide);
  const careful = await openWindow(browser, new URL(lan.page).origin, phone);
  await assert.rejects(careful.page.goto(lan.page), /ERR_CERT_AUTHORITY_INVALID/);

  const wallet = await follow(browser, lan, '有积分的钱包');
  const code = await redeemCoffee(wallet.page);
  assert.ok(await wallet.page.evaluate(() => isSecureContext));
  await show(browser, code);

  const till = await follow(browser, lan, '商户收银台', { permissions: ['camera'] });
  await till.page.click('#scan');
  await till.page.click('[data-sell]');
  await till.page.waitForSelector('[data-ticket=good]');
  await wallet.page.waitForSelector('[data-ended=certified]');
  // Behind a warning, browsers keep no pages for times without a network. They give one of several reasons.
  const asked = `asks ${new URL(lan.guide).origin}`;
  const isUsual = (fault) => fault === asked || fault.endsWith('when fetching the script.');
  const faults = [...wallet.faults, ...till.faults].filter((fault) => !isUsual(fault));
  assert.deepEqual(faults, []);
  await openWithoutNode(lan);
  console.log(`phone: bought and collected over ${lan.page}, and opened without it`);
} finally {
  await browser.close();
  await alliance.stop();
}
