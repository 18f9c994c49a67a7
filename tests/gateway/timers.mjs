// Prints the CPU time of every job of the gateways, of what open pages repeat, and of idle servers: in a city that is
// one day old, and a year later.
//
//     TANJI_PROGRAMS=build/release node tests/gateway/timers.mjs [BATCHES_A_DAY]
//
// The batches are the café's grants, sent straight to the node, and every fourth is followed by a sale. The café has a
// new offer each week. The gateways send only two batches in four weeks, so their databases stay small.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { root, stopAll } from './machine.mjs';
import * as world from './recovery/world.mjs';

const { DAY, advance, cafe, certco, city, dayOf, fresh, gateways, memberKey, now, ok, send, sha256, wallet } = world;
const batchesADay = Number(process.argv[2] ?? 30);
assert.ok(Number.isInteger(batchesADay) && batchesADay > 0, 'usage: timers.mjs [BATCHES_A_DAY]');
const [clients, rounds, idleSeconds] = [12, 3, 10];

/** @typedef {typeof wallet} Gateway */
/** @typedef {Map<string, number[]>} Costs By timer, the milliseconds of gateway and node. */

/** From the sources, so that no new job is missed. @returns {{name: string, isDaily: boolean}[]} */
function findJobs() {
  const files = fs.readdirSync(`${root}/tools/gateway`, { recursive: true }).filter((file) => file.endsWith('.cpp'));
  const source = files.sort().map((file) => fs.readFileSync(`${root}/tools/gateway/${file}`, 'utf8')).join('');
  const calls = source.matchAll(/\b(daily|every_round|every)\(\s*(?:gateway,\s*\w+,\s*)?"(\w+)"/g);
  return [...calls].map(([, kind, name]) => ({ name, isDaily: kind === 'daily' }));
}

// Node.js cannot read another process's CPU clock. The number is what clock_getcpuclockid() returns on Linux.
const readClocks = 'import sys, time\nfor pid in sys.stdin: print(1000 * time.clock_gettime(~int(pid) << 3 | 2))';
const clockReader = spawn('python3', ['-uc', readClocks]);
const readings = createInterface(clockReader.stdout)[Symbol.asyncIterator]();

/** @type {(child: {pid: number}) => Promise<number>} */
async function cpuMs({ pid }) {
  clockReader.stdin.write(`${pid}\n`);
  return Number((await readings.next()).value);
}

// --- the city ---

function configure() {
  for (const gateway of gateways) gateway.set({ daily_at: 'never', round_ms: 3_600_000, webhook: undefined });
  cafe.edit((text) => text.replace(/^\[grants][^[]*/m, '').replace('"grants",', ''));
  wallet.edit((text) => text.replace('[grants]', '$&\nsingle_seconds = 0\nlist_seconds = 0'));
}

/** @type {(offer: string, more?: object) => Promise<{offer: string}>} */
const publish = async (offer, more) => ok(await cafe.call('/v1/offers', { offer, title: { en: offer }, price: 1, pickup: false, ...more }));

/** @type {(header: {period_start: number, region: string}) => Promise<void>} */
async function issueGrant(header) {
  const { period_start: start, region } = header;
  const record = JSON.stringify({
    ...{ record: 1, account: me.account, source: 'event', tag: sha256(fresh()), start, end: start + 1, region },
    ...{ quality: 'A', inputs: ['1'], keys: [0], readings: null, evidence: null, salt: fresh() },
  });
  const envelope = world.command(cafeKey, 'activity.submit', { corrects: null, ...header, provider: 'cafe', records_root: sha256(`\0${record}`) }, { v: 2 });
  const upload = { headers: { 'content-type': 'application/x-ndjson' }, body: `${JSON.stringify(envelope)}\n${record}` };
  const reply = await world.request(`${world.node}/v1/activities`, upload);
  assert.equal(reply.body.outcome, 'applied', reply.text);
  const batch = reply.body.command;
  const verdict = { batch, verdict: 'accept', except: [], method: 'all', draw: null, level: 'limited', statement: 'SYNTHETIC', report: sha256(batch) };
  ok(await send(cafeKey, 'activity.attest', verdict, { v: 3 }));
}

/** @param {string} offer */
async function sell(offer) {
  const { id } = await me.reserve(1, { offer, points: '1', pickup: null });
  const sale = { redemption: id, points: '1', pickup: null, voucher: null, sealed: null, invoice: null };
  ok(await send(cafeKey, 'redemption.confirm', sale, { v: 2 }));
}

/** The clock jumps only once, because gateways reconcile after each jump. @param {number} days */
async function live(days) {
  await advance(days * DAY);
  const offers = [];
  while (offers.length < days / 7) offers.push(await publish(`week-${fresh().slice(0, 8)}`, { closes_at: Math.round((now() + DAY) / 1000) }));
  await world.report(world.ride(me, 10, now() - 60_000));
  await world.give(world.grant(me, fresh(), 1));
  await catchUp();
  const { header } = ok(await world.request(`${world.node}/v1/activities/${(await world.batches('city')).at(-1).id}`));
  const numbers = Array(days * batchesADay).keys();
  const work = async () => {
    for (const n of numbers) {
      await issueGrant(header);
      if (n % 4 === 0) await sell(offers[0].offer);
    }
  };
  await Promise.all(Array.from({ length: clients }, work));
  console.error(`reached ${dayOf(now())}`);
}

/** Runs all jobs, and reports the samples without which the verifier would stop. */
async function catchUp() {
  for (const gateway of gateways) assert.deepEqual(await gateway.jobs(), [], gateway.member);
  const present = dayOf(now()).slice(0, 7);
  for (const month of ok(await certco.call(`/v1/samples/${present}`)).open_months.filter((each) => each < present)) {
    ok(await certco.call(`/v1/samples/${month}`, { wrong: [], unchecked: [], report: sha256(month) }));
  }
}

// --- measuring ---

/** @type {Set<string>} */
const absentJobs = new Set();

/** @type {(costs: Costs, name: string, gateway: Gateway, work: () => Promise<{status: number} | void>) => Promise<void>} */
async function keepLowestCost(costs, name, gateway, work) {
  if (absentJobs.has(name)) return;
  const servers = [gateway.instances[0].process, city.node];
  const before = await Promise.all(servers.map(cpuMs));
  const reply = await work();
  if (reply?.body.code === 'job_unknown') return void absentJobs.add(name);
  if (reply) assert.deepEqual(ok(reply).failed ?? [], []);
  const after = await Promise.all(servers.map(cpuMs));
  costs.set(name, after.map((ms, n) => Math.min(ms - before[n], costs.get(name)?.[n] ?? Infinity)));
}

/** @type {(costs: Costs, areDaily: boolean) => Promise<void>} */
async function measureJobs(costs, areDaily) {
  for (const gateway of gateways) {
    for (const { name } of jobs.filter(({ isDaily }) => isDaily === areDaily)) {
      await keepLowestCost(costs, `${gateway.member}: ${name}${areDaily ? ', daily' : ''}`, gateway, () => gateway.call('/v1/jobs', { jobs: [name] }));
    }
  }
}

/** @type {(costs: Costs, token: string) => Promise<void>} */
async function measureRequests(costs, token) {
  const today = `merchant=cafe&from=${dayOf(now())}&to=${dayOf(now())}`;
  const pages = {
    'till: key': `keys/${cafeKey.id}`,
    'till: sums': `sales/days?${today}`,
    'till: sales': `sales?${today}`,
    'till: offers': 'offers?merchant=cafe&limit=500',
    'till: months': 'clearing/months?member=cafe',
    'console: waiting': 'activities?state=submitted',
    'console: objections': 'declarations?kind=objection&state=current',
    'console: signed': `keys/${memberKey('certco').id}/commands?limit=100`,
  };
  for (const [name, path] of Object.entries(pages)) {
    await keepLowestCost(costs, name, cafe, () => world.request(`${world.node}/v1/${path}`, { headers: { authorization: `Bearer ${token}` } }));
  }
  for (const [gateway, path] of [[wallet, '/v1/today'], [cafe, '/v1/coupons']]) {
    ok(await managers.get(gateway).logIn());
    await keepLowestCost(costs, `office: ${path}`, gateway, () => managers.get(gateway).call(path));
  }
  for (const gateway of gateways) await keepLowestCost(costs, `${gateway.member}: /metrics`, gateway, () => gateway.call('/metrics'));
}

/** Each round is another day, because some daily jobs skip a second run. @returns {Promise<Costs>} */
async function measure() {
  const costs = new Map();
  const coupon = `coupon-${dayOf(now())}`;
  await publish(coupon, { stock: 0, quantity_max: 1 });
  ok(await cafe.call(`/v1/offers/${coupon}/codes`, { codes: Array.from({ length: rounds }, fresh) }));
  const token = await world.addToken('cafe', 'read');
  await catchUp();
  for (let round = 0; round < rounds; round += 1) {
    await advance(DAY);
    await measureJobs(new Map(), false); // gateways reconcile after the clock's jump
    await world.report(world.ride(me, 10, now() - 60_000));
    await measureJobs(costs, true);
    await advance(301_000); // the longest pause within a job
    await me.reserve(1, { offer: `cafe.${coupon}`, points: '1', pickup: null, box: randomBytes(32).toString('base64') });
    await measureJobs(costs, false);
    await measureRequests(costs, token);
  }
  await Promise.all(gateways.map((each) => keepLowestCost(costs, `${each.member}: ${idleSeconds} s without jobs`, each, () => sleep(1000 * idleSeconds))));
  return costs;
}

await world.found({ before: configure });
const [jobs, me, cafeKey] = [findJobs(), await world.person(), memberKey('cafe')];
const managers = new Map([[wallet, await world.hire(wallet, 'manager')], [cafe, await world.hire(cafe, 'manager')]]);
await live(1);
const young = await measure();
for (let day = 1; day < 365; day += 28) await live(28);
const old = await measure();

console.log(`CPU time in ms after ${batchesADay} and ${365 * batchesADay} batches. A job includes the request that starts it.\n`);
console.log('| timer | gateway, day | gateway, year | node, day | node, year |\n|---|--:|--:|--:|--:|');
for (const [name, [gateway, node]] of young) {
  console.log(`| ${name} | ${[gateway, old.get(name)[0], node, old.get(name)[1]].map((ms) => ms.toFixed(1)).join(' | ')} |`);
}
await stopAll();
process.exit();
