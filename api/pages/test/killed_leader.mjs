#!/usr/bin/env node
// Two tills sell one purchase at the same time while the leader of four nodes is killed:
//
//     node test/killed_leader.mjs PROGRAMS FOLDER [ROUNDS]
//
// One till gets its pages from the leader, the other one from a node that stays. Both tap twice, and pages are
// loaded again. One of them hands over, and the ledger has one sale for each purchase. Then a visitor watches the
// live ledger while the leader is killed once more.
import { setTimeout as sleep } from 'node:timers/promises';
import { Alliance, startProgram, stopProgram } from '../../../tests/contract/alliance.mjs';
import { openBrowser } from './browser.mjs';
import { watchOutage } from './explorer.mjs';
import { Shop, must, next, openTill, outcomeAt, scan } from './tills.mjs';

const [programs, folder, rounds = '4'] = process.argv.slice(2);
// After the tap. The command is then on its way, in the log of some nodes, or committed.
const killAfterMs = [0, 60, 150, 400];

const alliance = await Alliance.start(programs, folder);
await alliance.stop();
const nodes = alliance.facts.nodes.map(({ api, admin, folder: place }) => ({ api, admin, place, process: null }));

const answerOf = (url) =>
  fetch(url, { signal: AbortSignal.timeout(2_000) }).then(async (reply) => (reply.ok ? reply.text() : ''), () => '');

async function start(node) {
  const words = [`${programs}/tanjid`, 'start', '-c', `${node.place}/node.toml`, '--set', 'drain.delay_s=0'];
  node.process = await startProgram(words, `${node.place}.log`, () => answerOf(`${node.api}/livez`));
}

async function leader() {
  for (;;) {
    const told = await Promise.all(nodes.map(({ admin }) => answerOf(`${admin}/metrics`)));
    const found = told.findIndex((text) => text.includes('\ntanji_raft_is_leader 1\n'));
    if (found >= 0) return nodes[found];
    await sleep(50);
  }
}

async function ready() {
  while (!(await Promise.all(nodes.map(({ api }) => answerOf(`${api}/readyz`)))).every(Boolean)) await sleep(50);
}

async function kill(node) {
  const { process } = node;
  node.process = null;
  const ended = new Promise((resolve) => process.once('exit', resolve));
  process.kill('SIGKILL');
  await ended;
}

/** Which of the two handed over: 0 or 1. */
async function sellOnce(browsers, keys, shop, round) {
  const dying = await leader();
  const staying = nodes.find((node) => node !== dying);
  shop.url = staying.api;
  const tills = await Promise.all(
    [dying, staying].map(({ api }, at) => openTill(browsers[at], api, keys[at], { keep: true, locale: 'en' })),
  );
  const code = await shop.reserve(round % 2);
  for (const till of tills) await scan(till, code);
  const taps = tills.map(({ page }) => page.dblclick('[data-sell]'));
  await sleep(killAfterMs[round % killAfterMs.length]);
  await Promise.all([kill(dying), ...taps]);
  await tills[1].page.reload();
  const answers = [null, await outcomeAt(tills[1])]; // the others go on without the dead node
  await start(dying);
  await tills[0].page.reload();
  answers[0] = await outcomeAt(tills[0]);
  const looks = answers.map(({ look }) => look);
  must([...looks].sort().join() === 'bad,good', `round ${round}: ${answers.map(({ text }) => text).join(' / ')}`);
  for (const till of tills) {
    await next(till);
    await till.context.close();
  }
  return looks.indexOf('good');
}

/**
 * The form for an offline sale outlasts the node's refusal, and a reload. The cashier overlooks the order's second
 * item, and learns that once the ledger has resumed. A sale that the halt interrupts is finished offline too.
 */
async function prepareOfflineSale(browser, shop, key) {
  const { page, context } = await openTill(browser, shop.url, key, { keep: true, locale: 'en' });
  await page.getByText('Offline mode').click();
  await page.fill('[name=trust]', '1,000');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const code = await shop.reserve(1, 'shop.latte', '--quantity', '2');
  const [scanned, before] = [await shop.reserve(), (await shop.sales()).length];
  return {
    async beforeHalt() {
      await page.fill('input[name=code]', scanned);
      await page.press('input[name=code]', 'Enter');
      await page.locator('[data-sell]').waitFor();
    },
    async duringHalt() {
      await page.click('[data-sell]');
      await page.click('[data-sell-offline]');
      await page.getByText('Offline sale of').waitFor();
      await page.click('[data-next]');
      await page.reload();
      await page.fill('input[name=code]', code);
      await page.press('input[name=code]', 'Enter');
      await page.fill('[data-trust] [name=points]', '20');
      await page.getByText('The ledger cannot serve now').waitFor();
      await page.click('[data-trust] .key');
      await page.getByText('Offline sale of 20 points').waitFor();
      await page.click('[data-next]');
      await page.locator('[data-no-sales]').waitFor();
      await page.locator('[data-trusted=waits]').getByText('1 item · 20 points').waitFor();
    },
    async afterwards() {
      await page.locator('[data-trusted=amiss]').getByText(/order was for 2 at 40 points.* 1 at 20 points/).waitFor();
      await page.locator('[data-trusted=amiss]').getByText('拿铁 · 20 points').waitFor();
      await page.locator('[data-trusted=waits]').waitFor({ state: 'detached' });
      must((await page.locator('[data-trusted]').count()) === 1, 'the sale that the halt interrupted counts as unpaid');
      must((await shop.sales()).length === before + 2, 'two offline sales gave another number of sales');
      await context.close();
    },
  };
}

let browsers = [];
try {
  await Promise.all(nodes.map(start));
  await ready();
  const shop = new Shop(programs, folder, alliance);
  await shop.publish('拿铁');
  const keys = [await shop.newKey('till-1', 'till'), await shop.newKey('till-2', 'till')];
  browsers = await Promise.all([openBrowser(), openBrowser()]);
  const before = new Set((await shop.sales()).map(({ redemption }) => redemption));
  const winners = [];
  for (let round = 0; round < Number(rounds); round += 1) {
    winners.push(await sellOnce(browsers, keys, shop, round));
    await ready();
  }
  const sold = (await shop.sales()).map(({ redemption }) => redemption).filter((each) => !before.has(each));
  must(
    sold.length === winners.length && new Set(sold).size === sold.length,
    `${winners.length} purchases have ${sold.length} sales: ${sold}`,
  );
  const byDead = winners.filter((winner) => winner === 0).length;
  console.log(
    `two tills: ${sold.length} purchases, ${sold.length} sales, the leader killed in each; ` +
      `${byDead} handed over by the till of the dead node`,
  );
  const dying = await leader();
  const staying = nodes.find((node) => node !== dying);
  shop.url = staying.api;
  const sale = await prepareOfflineSale(browsers[1], shop, keys[0]);
  await watchOutage(browsers[0], staying.api, {
    write: () => shop.reserve(),
    killOther: () => kill(dying).then(leader),
    async halt() {
      const second = nodes.find((node) => node.process && node !== staying);
      await sale.beforeHalt();
      await kill(second);
      await sale.duringHalt();
      return () => start(second).then(sale.afterwards);
    },
    killOwn: () => kill(staying),
  });
} finally {
  await Promise.all(browsers.map((browser) => browser.close()));
  await Promise.all(nodes.filter((node) => node.process).map((node) => stopProgram(node.process)));
}
