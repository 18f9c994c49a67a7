#!/usr/bin/env node
// A browser before and after the loss of a ledger's last entries (tests/end_to_end/successor_pages.sh).
//
//     node test/successor.mjs URL FOLDER before ACCOUNT
//     node test/successor.mjs URL FOLDER after LEDGER
//     node test/successor.mjs URL FOLDER other LEDGER     an unrelated ledger has the address now
//
// The browser keeps its storage and its cache between the runs. It asks through a proxy, three ports above the node.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { failures, marked, openProfile, settled, show } from './browser.mjs';

const [node, folder, when, id] = process.argv.slice(2);
const port = Number(new URL(node).port) + 3;
const url = `http://127.0.0.1:${port}`;
const lostLeaf = 3;

/** Lets the browser keep tiles, entries and blocks for a year, as earlier releases did. */
const proxy = createServer((asked, answer) => {
  const passed = request(node + asked.url, { method: asked.method, headers: asked.headers }, (reply) => {
    const isFixed = reply.statusCode === 200 && /^\/(log\/tile\/.*|v1\/(leaves|blocks)\/\d+)$/.test(asked.url);
    const kept = isFixed && when === 'before' ? { 'cache-control': 'public, max-age=31536000, immutable' } : {};
    reply.pipe(answer.writeHead(reply.statusCode, { ...reply.headers, ...kept }));
  });
  asked.pipe(passed.on('error', () => answer.destroy()));
});

/** The pages that read tiles, single entries and blocks. */
async function readLog(window) {
  for (const hash of ['#/log', '#/supply', '#/leaf/1', `#/leaf/${lostLeaf}`]) {
    await show(window, hash);
    assert.deepEqual(await failures(window), [], hash);
    assert.deepEqual(await marked(window, 'wrong'), [], hash);
  }
  for (const { index } of (await (await fetch(`${node}/v1/blocks?limit=4`)).json()).data) {
    await show(window, `#/blocks/${index}`);
    // A successor does not keep the blocks of its predecessor.
    const { hash } = await (await fetch(`${node}/v1/blocks/${index}`)).json();
    assert.match(await window.page.textContent('main'), new RegExp(hash ?? 'no longer keeps details that old'));
  }
}

/** Reads the log, and keeps a wallet. */
async function before(window) {
  const { page } = window;
  await readLog(window);
  await show(window, '#/wallet/key');
  await page.fill('[data-open=key] [name=account]', id);
  await page.setInputFiles('[data-open=key] [name=file]', join(folder, 'holder.key'));
  await page.check('[data-open=key] [name=keep]');
  await page.click('[data-open=key] button');
  await page.locator('[data-verification=verified]').waitFor();
}

/** Answers the alarm with its button. The page loads again, and shows the ledger that is there now. */
async function accept({ page }, kind, sentence) {
  const alarm = page.locator(`[data-failed=${kind}]`).first();
  assert.match(await alarm.innerText(), sentence);
  await Promise.all([page.waitForEvent('load'), alarm.getByRole('button').click()]);
  await page.locator('.trust details').waitFor();
  assert.ok((await page.textContent('.trust')).includes(id), 'the page shows the id of another ledger');
}

async function after(window) {
  await accept(window, 'lost', /You have seen \d+ entries.*began again with the first \d+/s);
  await readLog(window);
  await show(window, '#/leaf/1'); // from before the loss
  assert.notEqual((await marked(window, 'checked')).length, 0);
  await show(window, '#/wallet');
  await window.page.locator('[data-verification=verified]').waitFor();
}

async function other(window) {
  await accept(window, 'replaced', new RegExp(`Now it has ${id.slice(0, 16)}`));
}

await new Promise((done) => proxy.listen(port, '127.0.0.1', done));
const window = await openProfile(join(folder, 'profile'), url, { locale: 'en' });
try {
  await window.page.goto(`${url}/#/log`);
  if (when === 'before') await settled(window);
  await { before, after, other }[when](window);
  assert.deepEqual(window.faults, []);
  console.log(`successor: ${when} ok`);
} finally {
  await window.context.close();
  proxy.close().closeAllConnections();
}
