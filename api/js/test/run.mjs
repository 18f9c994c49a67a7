#!/usr/bin/env node
// Runs test/kit.js in Node.js, in Chromium and in a sandbox like that of a mini-program, against a demo.
//     run.mjs DEMO_FOLDER BUILD SURROUNDING
import { execFile, spawn } from 'node:child_process';
import { createPublicKey, randomBytes, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import vm from 'node:vm';
import { testVectors } from './vectors.mjs';

const [demo, build, surrounding] = process.argv.slice(2);
const here = import.meta.dirname;
const text = (path) => readFileSync(path, 'utf8');
const golden = (name) => text(join(here, '../../../tests/golden/proof', name));
const { api, accounts, batches } = JSON.parse(text(join(demo, 'demo.json')));
const seedOf = (pem) =>
  Buffer.from(pem.replace(/-----.*-----/g, ''), 'base64').subarray(-32).toString('hex');

// --- what every surrounding gets ---

const holderOf = (n) => ({ account: accounts[n].account, seed: seedOf(text(accounts[n].key)) });
const goldenFile = (name) => ({ name, text: golden(name), policy: golden('policy.txt') });
const common = {
  nodes: [api],
  policy: text(join(demo, 'policy.txt')),
  files: [
    ...['record_receipt.json', 'record_without_sums.json', 'record_of_sealed_batch.json'],
    ...['reservation_receipt.json', 'certificate.json', 'saved.tlog-proof'],
  ].map(goldenFile),
};

const backend = spawn(process.execPath, [join(here, '../sample/backend.mjs'), join(demo, 'keys/wallet.key')]);
backend.stderr.pipe(process.stderr);
const [port] = await new Promise((done) => backend.stdout.once('data', (data) => done(`${data}`.split('\n'))));
const cosign = async (body) =>
  (await fetch(`http://127.0.0.1:${port}`, { method: 'POST', body })).text();

const run = promisify(execFile);
const shop = ['--key', join(demo, 'keys/shop.key'), '--node', api, '-y'];
const till = async (code) =>
  void (await run(join(build, 'tanji'), ['confirm', code, '--voucher', ...shop]));
const sendVoucher = async (redemption) =>
  void (await run(join(build, 'tanji'), ['voucher', 'send', redemption, ...shop]));
const say = (chapter) => console.log(`kit: ${surrounding}: ${chapter}`);

// --- the samples ---

async function balance() {
  const sample = join(here, '../sample/balance.mjs');
  const lines = text(sample).trimEnd().split('\n').length;
  if (lines > 30) throw new Error(`the first balance takes ${lines} lines`);
  const file = join(demo, 'sample-wallet.json');
  const words = [sample, api, join(demo, 'policy.txt'), file, `http://127.0.0.1:${port}`];
  for (const time of ['first', 'second']) {
    const { stdout } = await run(process.execPath, words);
    if (stdout !== '0 g\n') throw new Error(`the ${time} balance of a new account is ${stdout}`);
  }
  say('balance');
}

/** The sample for WeChat: opens an account, and shows the screen of somebody who has points. */
async function miniProgram(kits, host) {
  const folder = join(here, '../sample/wechat');
  const storage = new Map();
  let drawn = 0;
  const context = { fillRect: () => (drawn += 1) };
  const canvas = { node: { getContext: () => context }, width: 240 };
  const query = { select: () => query, fields: () => query, exec: (then) => then([canvas]) };
  const wx = {
    ...host,
    getStorageSync: (name) => storage.get(name) ?? '',
    setStorageSync: (name, value) => storage.set(name, value),
    createSelectorQuery: () => query,
    showModal: async () => ({ confirm: true }),
    reLaunch: ({ url }) => (opened = url),
    navigateTo: ({ url }) => (opened = url),
  };
  let opened;
  let page;
  const config = { nodes: [api], policy: common.policy, backend: `http://127.0.0.1:${port}`, gramsPerKwh: 530.6 };
  const { load } = sandbox({});
  const modules = new Map();
  function setData(data, then) {
    Object.assign(this.data, data);
    if (then) then();
  }
  const loadIn = (path) => {
    const require = (name) =>
      kits[name] ?? (name.endsWith('config') ? config : loadIn(join(dirname(path), `${name}.js`)));
    if (!modules.has(path)) modules.set(path, load(path, { require, wx, Page: (made) => (page = { ...made, setData }) }));
    return modules.get(path);
  };
  const show = async (name, query = {}) => {
    page?.onUnload();
    loadIn(join(folder, `pages/${name}/${name}.js`));
    page.onLoad?.(query);
    await page.onShow();
    if (page.data.fault) throw new Error(`${name}: ${page.data.fault}`);
    return page.data;
  };
  await show('home');
  if (opened !== '/pages/welcome/welcome') throw new Error('there is an account before one was opened');
  await show('welcome');
  await page.begin();
  if (opened !== '/pages/home/home') throw new Error(`no account: ${page.data.fault}`);
  const { account, seed } = holderOf(3);
  storage.set('tanji', JSON.stringify({ account, seed, ledger: '', outbox: [] }));
  modules.clear();
  const { lines } = await show('history');
  if (!lines.some(({ changes }) => changes.some((change) => /^\+[\d.]+ (克|公斤|绿色积分)$/.test(change)))) {
    throw new Error(`no units in ${JSON.stringify(lines)}`);
  }
  await show('rewards');
  await page.choose({ currentTarget: { dataset: { offer: 'shop.coffee' } } });
  while (page.data.busy) await sleep(50);
  await Promise.all([page.redeem(), page.redeem()]);
  const { pickups } = page.data;
  if (pickups.length !== 1) throw new Error(`${pickups.length} purchases after two taps`);
  const { pickup } = await show('pickup', pickups[0]);
  if (pickup.code !== pickups[0].code || drawn < 100) throw new Error('the code is not shown');
  await page.cancel();
  if (page.data.hasCode) throw new Error('a cancelled purchase is still shown');
  page.onUnload();
  say('mini-program');
}

// --- the surroundings ---

const keys = new Map();
function fastVerify(message, signature, publicKey) {
  const x = Buffer.from(publicKey).toString('base64url');
  const jwk = { key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' };
  if (!keys.has(x)) keys.set(x, createPublicKey(jwk));
  return verify(null, message, keys.get(x), signature);
}

/** What `tanji receipt` saves of a ride: two receipts, and the documents that they name. */
async function ride() {
  const file = join(demo, 'ride.json');
  const token = join(demo, 'keys/metro.token');
  const record = ['receipt', batches[0], '--record', '0', '--token-file', token, '--save', file];
  await run(join(build, 'tanji'), [...record, '--node', api]);
  return { name: 'a ride of the demo', text: text(file), policy: common.policy };
}

async function inNode() {
  const kit = await import('tanji-kit');
  const { inChinese } = await import('tanji-kit/proof');
  const { vouchers } = await import('tanji-kit/vouchers');
  const { testKit } = await import('./kit.js');
  await balance();
  testVectors(fastVerify);
  say('vectors');
  await onOtherHost(kit);
  common.files.push(await ride());
  await testKit(kit, {
    ...{ ...common, holder: holderOf(0), vouchers, cosign, till, sendVoucher, say, sleep, flips: 1000 },
    ...{ verifySignature: fastVerify, request: kit.overFetch(fetch), random: randomBytes },
    ...{ clockOffMs: 11 * 60_000, inChinese },
  });
}

// A host like WeChat: its own functions with callbacks, and hardly anything of a browser.
const host = {
  request({ url, method, header, data, success, fail }) {
    fetch(url, { method, headers: header, body: data }).then(
      async (answer) =>
        success({
          statusCode: answer.status,
          header: { Date: answer.headers.get('date') },
          data: await answer.text(),
        }),
      (fault) => fail({ errMsg: `request:fail ${fault.message}` }),
    );
  },
  getRandomValues({ length, success }) {
    const bytes = new Uint8Array(randomBytes(length));
    setTimeout(() => success({ randomValues: bytes.buffer }), 0);
  },
};

// A host like Alipay: other names, and every status but 200 is a failure.
const otherHost = {
  request({ url, method, headers, data, success, fail }) {
    fetch(url, { method, headers, body: data }).then(
      async (answer) => {
        const said = { headers: { date: answer.headers.get('date') }, data: await answer.text() };
        if (answer.ok) success({ ...said, status: answer.status });
        else fail({ ...said, error: 19 });
      },
      () => fail({ error: 12 }),
    );
  },
};

async function onOtherHost(kit) {
  const store = { get: () => null, set: () => null };
  const around = { nodes: [api], policy: common.policy, random: randomBytes, store };
  const wallet = await kit.open({ ...around, request: kit.overHost(otherHost.request) });
  if (!(await wallet.offers()).length) throw new Error('no offers on the other host');
  const refusal = await wallet.certificate('1'.repeat(32)).catch((fault) => fault);
  if (refusal.problem?.status !== 404) throw new Error(`refused as ${refusal.code} on the other host`);
  say('other host');
}

const missing = ['BigInt', 'fetch', 'crypto', 'TextEncoder', 'TextDecoder', 'URL', 'Buffer', 'atob'];

function sandbox(globals) {
  const context = vm.createContext({ setTimeout, clearTimeout, ...globals });
  vm.runInContext('delete globalThis.BigInt;', context);
  const found = missing.filter((name) => vm.runInContext(`typeof ${name}`, context) !== 'undefined');
  if (found.length) throw new Error(`the sandbox has ${found}`);
  const load = (path, names = {}) => {
    const module = { exports: {} };
    const parameters = ['module', 'exports', ...Object.keys(names)];
    const body = vm.runInContext(`(function (${parameters}) {${text(path)}\n})`, context);
    body(module, module.exports, ...Object.values(names));
    return module.exports;
  };
  return { context, load };
}

async function inSandbox() {
  const { context, load } = sandbox({ wx: host });
  const kit = load(join(here, '../dist/cjs/index.js'));
  const { vouchers } = load(join(here, '../dist/cjs/vouchers.js'));
  vm.runInContext(text(join(here, 'kit.js')).replace('export async', 'async'), context);
  const random = (length) =>
    new Promise((done) => {
      host.getRandomValues({ length, success: ({ randomValues }) => done(new Uint8Array(randomValues)) });
    });
  const parts = ['app', 'service', 'vouchers', 'picture', 'proof'].map((name) => [`tanji-kit/${name}`, load(join(here, `../dist/cjs/${name}.js`))]);
  await miniProgram({ 'tanji-kit': kit, ...Object.fromEntries(parts) }, host);
  await vm.runInContext('testKit', context)(kit, {
    ...{ ...common, holder: holderOf(1), vouchers, cosign, till, sendVoucher, say, sleep, flips: 20 },
    ...{ verifySignature: fastVerify, request: kit.overHost(host.request), random },
    clockOffMs: 6 * 60_000,
  });
}

async function inChromium() {
  const { chromium } = createRequire(import.meta.url)('playwright-core');
  const files = { '/index.js': '../dist/index.js', '/vouchers.js': '../dist/vouchers.js', '/kit.js': 'kit.js' };
  const server = createServer(({ url }, response) => {
    response.setHeader('Content-Type', files[url] ? 'text/javascript' : 'text/html');
    response.end(files[url] ? text(join(here, files[url])) : '<!doctype html><title>kit</title>');
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  const quiet = ['background-networking', 'component-update', 'sync'].map((each) => `--disable-${each}`);
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM,
    args: [...quiet, '--no-first-run', '--disable-quic'],
  });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(600_000); // ends only what hangs
    await page.goto(`http://127.0.0.1:${server.address().port}/`);
    for (const [name, work] of Object.entries({ cosign, till, sendVoucher, say })) await page.exposeFunction(name, work);
    await page.evaluate(async (given) => {
      const [kit, { vouchers }, { testKit }] = await Promise.all(
        ['/index.js', '/vouchers.js', '/kit.js'].map((file) => import(file)),
      );
      const { cosign, till, sendVoucher, say } = globalThis;
      await testKit(kit, {
        ...{ ...given, vouchers, cosign, till, sendVoucher, say },
        verifySignature: kit.verifySignature,
        request: kit.overFetch((...how) => fetch(...how)),
        random: (count) => crypto.getRandomValues(new Uint8Array(count)),
        sleep: (ms) => new Promise((done) => setTimeout(done, ms)),
      });
    }, { ...common, holder: holderOf(2), flips: 3, clockOffMs: -11 * 60_000 });
  } finally {
    await browser.close();
    server.close();
  }
}

try {
  await { node: inNode, sandbox: inSandbox, chromium: inChromium }[surrounding]();
} catch (fault) {
  console.error(fault);
  process.exitCode = 1;
}
backend.kill();
process.exit();
