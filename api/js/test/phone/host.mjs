// Serves the sample mini-program with phone.js, and opens it on phones in Chromium. For tests/gateway too.
// TANJI_PICTURES names a folder for screenshots.
import { once } from 'node:events';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { build } from 'esbuild';
import { chromium } from 'playwright-core';
import decodeQR from 'qr/decode.js';

const here = import.meta.dirname;
const read = (...path) => readFileSync(join(...path), 'utf8');

/** Builds the SDK for `hostSample` below this folder, because another test may be rebuilding dist/. */
export async function buildKit(folder) {
  const outdir = join(folder, 'kit');
  const entryPoints = ['index.ts', 'app.ts', 'service.ts', 'vouchers.ts', 'picture.ts', { in: 'proof/verify.ts', out: 'proof' }];
  await build({ absWorkingDir: join(here, '../../src'), entryPoints, outdir, bundle: true, format: 'cjs' });
  return outdir;
}

/** `kit` is a folder with the SDK as CommonJS, and `config` replaces config.js. */
export async function hostSample(kit, config, executablePath, port = 0) {
  const sample = join(here, '../../sample/wechat');
  const paths = readdirSync(sample, { recursive: true }).filter((path) => statSync(join(sample, path)).isFile());
  const files = Object.fromEntries([
    ...paths.map((path) => [path, read(sample, path)]),
    ...['app', 'service', 'vouchers', 'picture', 'proof'].map((name) => [`tanji-kit/${name}.js`, read(kit, `${name}.js`)]),
    ['tanji-kit.js', read(kit, 'index.js')],
    ['config.js', `module.exports = ${JSON.stringify({ gramsPerKwh: 530.6, ...config })};`],
  ]);
  const html = read(here, 'index.html').replace('FILES', () => JSON.stringify(files).replace(/</g, '\\u003c'));
  const server = createServer(({ url }, response) => {
    const isScript = url.endsWith('.js');
    response.setHeader('Content-Type', `text/${isScript ? 'javascript' : 'html'}; charset=utf-8`);
    response.end(isScript ? read(here, 'phone.js') : html);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${server.address().port}`;
  const quiet = ['background-networking', 'component-update', 'sync', 'quic'].map((each) => `--disable-${each}`);
  const browser = await chromium.launch({ executablePath, args: [...quiet, '--no-first-run'] });
  const faults = [];

  /** `stored` is the wallet's storage, `loginCode` answers wx.login, and `start` is the first page. */
  async function openPhone({ stored, loginCode, start = '', ...options } = {}) {
    const context = await browser.newContext({ viewport: { width: 390, height: 844 }, locale: 'zh-CN', ...options });
    context.setDefaultTimeout(600_000); // ends only what hangs
    const store = (state) => localStorage.getItem('tanji') ?? localStorage.setItem('tanji', state);
    if (stored) await context.addInitScript(store, JSON.stringify(stored));
    if (loginCode) await context.exposeFunction('loginCode', loginCode);
    const page = await context.newPage();
    page.on('pageerror', (fault) => faults.push(fault.stack));
    await page.goto(`${origin}/#${start}`);
    return page;
  }
  return { origin, faults, openPhone, close: () => browser.close().then(() => server.close()) };
}

export const dataOf = (page) => page.evaluate(() => globalThis.pageNow().data);
export const idle = (page) => page.waitForFunction(() => !globalThis.pageNow().data.busy);
export const sees = (page, text) => page.getByText(text).first().waitFor();
export const tap = (page, text) => page.getByText(text, { exact: true }).last().click();

export async function picture(page, name) {
  if (!process.env.TANJI_PICTURES) return;
  await idle(page);
  await page.screenshot({ path: join(process.env.TANJI_PICTURES, `wechat-${name}.png`) });
}

/** What a camera reads in a canvas, or in the square of this size at its lower right. */
export async function scan(page, id, [side, margin = 0] = []) {
  const drawn = await page.waitForFunction(
    ([found, size, edge]) => {
      const canvas = document.getElementById(found);
      if (!canvas?.hasAttribute('width')) return null;
      const square = size ?? canvas.width;
      const small = new OffscreenCanvas(360, 360).getContext('2d');
      small.drawImage(canvas, canvas.width - square - edge, canvas.height - square - edge, square, square, 0, 0, 360, 360);
      return small.getImageData(0, 0, 360, 360).data.join();
    },
    [id, side, margin],
  );
  return decodeQR({ data: Uint8ClampedArray.from((await drawn.jsonValue()).split(',')), width: 360, height: 360 });
}
