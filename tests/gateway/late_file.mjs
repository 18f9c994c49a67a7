// Measures how much a late file delays sales: their 99th percentile without it, and while provider and verifier take
// its rides to issued points. Sales start at a fixed rate, so a stall delays all that fall into it. Fails above three
// times the usual value.
//
//     tests/end_to_end/gateway.sh PROGRAMS late_file.mjs [RIDES] [SECONDS WITHOUT THE FILE] [SALES A SECOND]
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { city, metro, verifier } from './city.mjs';
import { crowd, till } from './crowds.mjs';
import { ride } from './people.mjs';
import { csvOf, daysAgo, deliver, waitingBatches } from './providing.mjs';

const [rides = 50_000, seconds = 60, salesASecond = 20] = process.argv.slice(3).map(Number);

const sell = await till(50_000);
// The tests' proxy would run in the process that times the sales.
for (const gateway of [metro, verifier]) await gateway.restart({ nodes: [city.url] });
const all = await crowd(Math.ceil(rides / 2));
const file = csvOf([1.1, 1].flatMap((ago) => all.map(({ card }) => ride(card, 10_000, daysAgo(ago)))));

async function salesDuring(name, work) {
  const [sales, began] = [[], performance.now()];
  const timer = setInterval(() => {
    const start = performance.now();
    sales.push(sell().then(() => performance.now() - start));
  }, 1000 / salesASecond);
  await work().finally(() => clearInterval(timer));
  const lasted = (performance.now() - began) / 1000;
  const times = (await Promise.all(sales)).sort((a, b) => a - b);
  const [median, p99, longest] = [0.5, 0.99, 1].map((share) => times[Math.ceil(share * times.length) - 1]);
  console.log(`${name}: ${times.length} sales in ${lasted.toFixed(0)} s; median ${median.toFixed(0)} ms, p99 ${p99.toFixed(0)} ms, longest ${longest.toFixed(0)} ms`);
  return p99;
}

await sell();
const usual = await salesDuring('without a file', () => sleep(seconds * 1000));
const during = await salesDuring(`during ${2 * all.length} rides`, async () => {
  deliver(file);
  assert.deepEqual(await metro.runJobs('rides_inbox', 'rides_send'), []);
  assert.deepEqual(await verifier.runJobs('verdicts'), []);
  assert.deepEqual(await metro.runJobs('rides_send'), []);
});
assert.deepEqual(await waitingBatches(), []);
const [{ n, batches }] = await metro.sql("SELECT COUNT(*) AS n, COUNT(DISTINCT batch) AS batches FROM rides WHERE state = 'issued'");
assert.equal(Number(n), 2 * all.length);
console.log(`${batches} batches; the 99th percentile is ${(during / usual).toFixed(2)} times its usual value`);
if (during > 3 * usual) process.exitCode = 1;
