#!/usr/bin/env node
// The first visit on a slow phone: 1.6 Mbit/s, 150 ms for each answer, a processor four times slower.
//
//     node test/slow_phone.mjs PROGRAMS FOLDER     before a demo of one node
//     node test/slow_phone.mjs http://127.0.0.1:8460
//
// Prints when the figure stands and when it has its tick, and what was loaded until then. Seconds depend
// on the machine, so only bytes and the number of requests have limits.
import assert from 'node:assert/strict';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { openBrowser, openWindow, patienceMs } from './browser.mjs';
import { serveBefore } from './front.mjs';

const bytesMax = 320_000;
const requestsMax = 21;

/** Notes when the figure can be read, and when it is checked. */
function watch() {
  globalThis.seen = {};
  const look = () => {
    const figure = document.querySelector('.finding[data-mark]');
    if (!/\d/.test(figure?.textContent)) return;
    globalThis.seen.figure ??= performance.now();
    if (figure.dataset.mark === 'checked') globalThis.seen.tick ??= performance.now();
  };
  const all = { subtree: true, childList: true, attributes: true, characterData: true };
  new MutationObserver(look).observe(document, all);
}

/** The requests that began before the tick. The page goes on loading until the browser has closed it. */
async function visit(browser, url) {
  const { page, context } = await openWindow(browser, url, { width: 360, locale: 'zh-CN' });
  const phone = await context.newCDPSession(page);
  await phone.send('Network.enable');
  const speed = { latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };
  await phone.send('Network.emulateNetworkConditions', { offline: false, ...speed });
  await phone.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const loaded = new Map();
  phone.on('Network.requestWillBeSent', ({ requestId, request, timestamp, wallTime }) =>
    loaded.set(requestId, { path: request.url.replace(url, ''), from: timestamp, wallTime, bytes: 0 }));
  phone.on('Network.loadingFinished', ({ requestId, timestamp, encodedDataLength }) =>
    Object.assign(loaded.get(requestId) ?? {}, { bytes: encodedDataLength, to: timestamp }));
  await page.addInitScript(watch);
  await page.goto(`${url}/`);
  await page.waitForFunction(() => globalThis.seen.tick, null, { timeout: patienceMs });
  const seen = await page.evaluate(() => globalThis.seen);
  const tickMs = seen.tick + (await page.evaluate(() => performance.timeOrigin));
  await context.close();
  const isCounted = ({ path, wallTime }) => wallTime * 1000 <= tickMs && !path.startsWith('data:');
  return { ...seen, loaded: [...loaded.values()].filter(isCounted) };
}

const [place, folder] = process.argv.slice(2);
const alliance = folder && (await Alliance.start(place, folder, '--nodes', '1'));
const front = await serveBefore(alliance?.url ?? place);
const browser = await openBrowser();
try {
  const { figure, tick, loaded } = await visit(browser, front.url);
  const begin = loaded[0].from;
  for (const { path, from, to, bytes } of loaded) {
    const span = [from, to ?? from].map((at) => (at - begin).toFixed(2)).join(' to ');
    console.log(`${span} s  ${String(bytes).padStart(7)}  ${path.slice(0, 90)}`);
  }
  const bytes = loaded.reduce((sum, each) => sum + each.bytes, 0);
  const seconds = (ms) => (ms / 1000).toFixed(1);
  console.log(`slow phone: figure after ${seconds(figure)} s, tick after ${seconds(tick)} s, ` +
    `${loaded.length} requests, ${Math.round(bytes / 1000)} kB`);
  assert.ok(bytes <= bytesMax, `${bytes} bytes, ${bytesMax} at most`);
  assert.ok(loaded.length <= requestsMax, `${loaded.length} requests, ${requestsMax} at most`);
} finally {
  await browser.close();
  front.server.closeAllConnections();
  front.server.close();
  await alliance?.stop();
}
