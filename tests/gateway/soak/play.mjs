// The days and the report of tools/soak. Days differ only in erasures, and backups are measured between days.
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { sum } from '../books.mjs';
import { shiftClock, stopAll } from '../machine.mjs';
import { DAY, addToken, advance, at, certco, cafe, dayOf, drop, folder, gateways, metro, node, now, ok, request, sha256, wallet } from '../recovery/world.mjs';
import { assertNodesRun, backUp, foundCity, persist, runJobs, stalls } from './city.mjs';
import { cpuSeconds, diskMb, peakMib, saveStatements } from './meters.mjs';
import { Rider } from './rider.mjs';

// From `riding` on, these count people a day. Those who open `wallets` ride daily, and the others take turns.
const defaults = { riders: 50_000, days: 60, offers: 300, riding: 2500, wallets: 10, checkins: 100, sales: 30, erasures: 2 };
const options = Object.fromEntries(Object.entries(defaults).map(([name, value]) => [name, { type: 'string', default: `${value}` }]));
const sizes = Object.fromEntries(Object.entries(parseArgs({ options }).values).map(([name, text]) => [name, Number(text)]));
const [growthGoal, memoryGoalMib] = [1.25, 1024];
// After an erasure, each node rewrites its whole state. Two periods without any show how the other costs grow.
const hasErasures = (day) => !(day >= 13 && day <= 18) && !(day >= 47 && day <= 52);
let failedActions = 0;

/**
 * Returns the riders for whom `act` succeeded. A failure does not end the run.
 * @type {(some: Rider[], act: (rider: Rider) => Promise<unknown>, atOnce?: number) => Promise<Rider[]>}
 */
async function forEach(some, act, atOnce = 24) {
  const [queue, failed] = [some.values(), new Set()];
  async function work() {
    for (const rider of queue) {
      await act(rider).catch((error) => {
        failed.add(rider);
        if (++failedActions <= 20) console.log(`FAILED for rider ${rider.number}, account ${rider.account}: ${error.stack.split('\n    at ', 3).join(' at ')}`);
      });
    }
  }
  await Promise.all(Array.from({ length: atOnce }, work));
  return some.filter((rider) => !failed.has(rider));
}

const columns = (byName, digits = 0) => Object.values(byName).map((value) => value.toFixed(digits).padStart(4)).join(' ');

/** Prints a line, and returns the CPU seconds. @type {(name: string, work: () => Promise<unknown>) => Promise<Record<string, number>>} */
async function measure(name, work) {
  const [before, start] = [cpuSeconds(), performance.now()];
  await work();
  assertNodesRun();
  const used = Object.fromEntries(Object.entries(cpuSeconds()).map(([each, seconds]) => [each, seconds - before[each]]));
  used.servers = sum(Object.values(used)) - used.driver;
  const seconds = columns([(performance.now() - start) / 1000]);
  console.log(`${name.padEnd(7)} ${seconds} s, load ${loadavg()[0].toFixed()} | CPU s ${columns(used, 1)} | peak MiB ${columns(peakMib())} | disk MB ${columns(await diskMb())}`);
  await saveStatements(`statements-${name.replace(' ', '-')}.txt`);
  return used;
}

/** Lets the intervals of grants and verdicts pass, until nothing waits. */
const settle = () =>
  persist('grants and verdicts', async () => {
    shiftClock(301_000);
    await runJobs(metro, 'rides_verdicts');
    await runJobs(wallet, 'grants', 'notices', 'reviews');
    return wallet.sql("SELECT state FROM grants WHERE state = 'waiting' LIMIT 1");
  }, (waiting) => !waiting.length);

/** From 04:00 to 04:00, when the day's file arrives and the visits happen. @param {number} day */
async function playDay(day) {
  const [regulars, others] = [riders.slice(0, sizes.wallets), riders.slice(sizes.wallets)];
  const count = Math.min(sizes.riding - sizes.wallets, others.length);
  const riding = [...regulars, ...Array.from({ length: count }, (_, n) => others[(day * count + n) % others.length])];
  const date = dayOf(now());
  await at(4);
  drop(`${date}.csv`, riding.flatMap((rider) => rider.commute(date)).sort((a, b) => a.deal_date.localeCompare(b.deal_date)));
  await runJobs(metro);
  await runJobs(certco);
  await runJobs(wallet);
  await runJobs(cafe);

  const withKeys = riding.filter(({ kind }) => kind !== 'counter');
  await forEach(regulars, (rider) => rider.openWallet(policy), 4);
  await forEach(withKeys.slice(0, sizes.checkins), (rider) => rider.checkIn());
  await forEach(withKeys.slice(0, sizes.sales), (rider) => rider.buyCoffee());
  await forEach(withKeys.slice(sizes.wallets).reverse().slice(0, hasErasures(day) ? sizes.erasures : 0), (rider) => rider.erase());
  await settle();
  if (date.endsWith('-02')) {
    const month = dayOf(now() - 10 * DAY).slice(0, 7);
    ok(await certco.call(`/v1/samples/${month}`, { wrong: [], unchecked: [], report: sha256(month) }));
  }
}

function judge(isMet, text) {
  console.log(`${isMet ? 'ok    ' : 'MISSED'} ${text}`);
  if (!isMet) process.exitCode = 1;
}

/** Each period is its first and last day. @type {(late: number[], early: number[]) => void} */
function compareDays(late, early) {
  const cpuOf = ([first, last], name) => sum(days.slice(first - 1, last).map((used) => used[name]));
  const ratios = Object.fromEntries(Object.keys(days[0]).map((name) => [name, cpuOf(late, name) / cpuOf(early, name)]));
  const periods = [late, early].map((period) => `day ${[...new Set(period)].join(' to ')}`).join(' ÷ ');
  judge(ratios.servers <= growthGoal, `CPU of ${periods}: ${ratios.servers.toFixed(2)}, goal ${growthGoal}; by column ${columns(ratios, 2)}`);
}

async function compareBalances() {
  const rows = await wallet.sql('SELECT account, kept_grams + COALESCE(SUM(grams), 0) AS grams FROM users LEFT JOIN earned USING (account) GROUP BY 1');
  const totals = new Map(rows.map(({ account, grams }) => [account, grams]));
  const headers = { authorization: `Bearer ${token}`, 'tanji-purpose': 'test' };
  const { length } = await forEach(riders, (rider) => rider.compareWithBooks(totals.get(rider.account), headers));
  judge(length === sizes.riders, `points, credits and lifetime grams equal the books for ${length} of ${sizes.riders} riders`);
}

console.log(`${sizes.riders} riders, a tenth with phones, ${sizes.days} days, ${sizes.offers} offers. Data, logs and SQL statistics: ${folder}
Each day ${sizes.riding} ride twice, ${sizes.wallets} open wallets, ${sizes.checkins} check in, ${sizes.sales} buy and ${sizes.erasures} erase.`);
await foundCity(sizes);
await at(0.1);
console.log(`Columns: ${Object.keys(cpuSeconds()).join(', ')}, all servers. The gateways are the operator's, provider's, verifier's and shop's.`);
const policy = (await request(`${node}/log/policy`)).text;
let riders = Array.from({ length: sizes.riders }, (_, n) => new Rider(n, n < sizes.wallets ? 'sdk' : n % 10 ? 'counter' : 'phone'));
await measure('sign-up', async () => (riders = await forEach(riders, (rider) => rider.signUp(), 64)));
await measure('linking', async () => (riders = await forEach(riders, (rider) => rider.linkCard())));
// Gateways compare each new link nightly for 30 days. That would make the early days costly, and so hide growth.
await advance(31 * DAY);
await at(4.1);
const token = await addToken('city', 'read');
const days = [];
for (let day = 1; day <= sizes.days; day += 1) {
  days.push(await measure(`day ${day}`, () => playDay(day)));
  if (day % 10 === 3) await measure('backups', () => backUp().catch(({ message }) => judge(false, message)));
}

if (sizes.days >= 12) {
  compareDays([sizes.days, sizes.days], [10, 10]);
  compareDays([sizes.days - 4, sizes.days], [8, 12]);
}
if (sizes.days >= 52) compareDays([51, 52], [17, 18]);
await measure('books', compareBalances);
const peaks = Object.entries(peakMib()).filter(([name]) => name.startsWith('node ')).map(([, mib]) => mib);
judge(Math.max(...peaks) < memoryGoalMib, `peak memory of the nodes: ${columns(peaks)} MiB, goal below ${memoryGoalMib}`);
for (const gateway of gateways) {
  const open = (await gateway.sql("SELECT kind FROM cases WHERE closed IS NULL AND topic LIKE 'alarm %'")).map(({ kind }) => kind);
  // A jump of the clock can look like a paused machine.
  judge(open.every((kind) => kind === 'gateway_was_away'), `open alarms of ${gateway.member}: ${open.join(', ') || 'none'}`);
}
judge(!failedActions && !stalls.size, `${failedActions} failed actions, ${stalls.size} stalls`);
console.log(`${(sum(Object.values(cpuSeconds())) / 60).toFixed(1)} CPU-minutes in ${(process.uptime() / 60).toFixed(1)} minutes`);
await stopAll();
process.exit();
