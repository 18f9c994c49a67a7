// Opens the node's own wallet page in Chromium, once for each phone, and prints what reached node and gateway.
// It fails unless the page shows a verified total, a last ride and a reward, and on a returning phone a bonus.
//
//     node page_requests.mjs NODE_URL GATEWAY_URL CLOCK_OFFSET_MS PHONES_FILE
//
// The file lists each phone's localStorage. The output lists its `requests`, and its `storage` afterwards.
// Scripts and styles, which browsers keep until an upgrade, and CORS preflights are left out.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { openBrowser } from '../../../api/pages/test/browser.mjs';

const [node, gateway, offsetMs, phonesFile] = process.argv.slice(2);
const quietMs = 200;
let requests = [];

/** A long poll is sent without its wait, and never returns to the page. */
async function forward(asked, answer) {
  const { origin, port, pathname, search } = new URL(asked.url);
  if (origin !== node && origin !== gateway) return answer.destroy();
  const { method, headers } = asked;
  const path = pathname + search.replace(/\bwait=\d+/, 'wait=0');
  const sent = { port: Number(port), method, path, headers, body: `${Buffer.concat(await asked.toArray())}` };
  const isCounted = method !== 'OPTIONS' && !path.startsWith('/pages/');
  if (isCounted) requests.push(sent);
  const [reply] = await once(http.request(origin + path, { method, headers, agent: false }).end(sent.body), 'response');
  sent.status = reply.statusCode;
  if (path !== pathname + search) return reply.resume();
  // Hours pass between two visits, but not for the browser's cache.
  if (isCounted) reply.headers['cache-control'] &&= reply.headers['cache-control'].replace(/max-age=\d+/, 'max-age=0');
  reply.pipe(answer.writeHead(reply.statusCode, reply.headers));
}

async function visit(page, storage) {
  await page.evaluate((items) => {
    localStorage.clear();
    Object.assign(localStorage, items);
  }, storage);
  requests = [];
  await page.goto(`${node}/#/wallet`);
  const isReturning = Object.keys(storage).length > 1;
  const parts = ['[data-last-ride]', '[href*="rewards/shop."]', '[data-verification=verified]'];
  for (const shown of isReturning ? [...parts, '[data-bonus]'] : parts) {
    await page.waitForSelector(shown).catch(async () => {
      throw new Error(`the page lacks ${shown}: ${await page.innerText('body')}`);
    });
  }
  for (let known = 0; known < requests.length; await sleep(quietMs)) {
    known = requests.filter(({ status }) => status).length;
    await page.evaluate(() => new Promise(window.requestIdleCallback));
  }
  const sent = requests.splice(0);
  await page.goto(`${node}/readyz`);
  return { requests: sent, storage: await page.evaluate(() => ({ ...localStorage })) };
}

const proxy = http.createServer(forward).listen(0, '127.0.0.1');
const browser = await openBrowser();
const page = await browser.newPage({ locale: 'zh-CN', proxy: { server: `127.0.0.1:${proxy.address().port}` } });
page.setDefaultTimeout(60_000);
await page.addInitScript((ahead) => {
  const { now } = Date;
  Date.now = () => now() + ahead;
}, Number(offsetMs));
await page.goto(`${node}/readyz`); // has the wallet's storage, and runs no script
const visits = [];
for (const storage of JSON.parse(readFileSync(phonesFile, 'utf8'))) visits.push(await visit(page, storage));
await browser.close();
process.stdout.write(JSON.stringify(visits), () => process.exit(0));
