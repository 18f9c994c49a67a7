// The course of tests/gateway/load/run.sh. Sales must resume after each fault without anybody's help, an outage gets
// one line in the chat and one for its end, and finally the ledger must agree with the books.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { until } from '../../end_to_end/story.mjs';
import { customers, factsInBooks, factsInLedger, purchases } from './books.mjs';
import { draw, pick, seed } from './dice.mjs';
import { faults } from './faults.mjs';
import { disks, foundCity, makeLeader, stopCity, world } from './servers.mjs';
import { beginWork, shops } from './work.mjs';

const options = { seconds: { type: 'string', default: '30' }, only: { type: 'string', default: '' } };
const { seconds, only } = parseArgs({ args: process.argv.slice(3), options }).values;
const faultMs = 1000 * Number(seconds);
assert.ok(faultMs > 0, '--seconds needs a positive number');
const alone = Object.values(faults).flatMap(Object.entries).filter(([name]) => name.includes(only));
const rounds = ['', 'rounds'].includes(only) ? Math.ceil(seconds / 3) : 0;
assert.ok(alone.length || rounds, `no fault is called ${only}`);

/** Alone, these faults last until the café's chat has their line. */
const incidents = {
  'PostgreSQL paused': [/⚠ the database (does not answer|cannot store data)/, /✓ the alarm database_failing has ended/],
  'quorum lost': [/⚠ .*lost its quorum, because 2 of 4 voters do not answer/, /✓ the alarm node_missing has ended/],
};

const { chat } = world;
let linesShown = 0;
function report(text) {
  console.log(`[${Math.round(process.uptime())} s] ${text}`);
  for (const line of chat.lines.slice(linesShown)) if (/[⚠✓]/.test(line.text)) console.log(`    ${line.text}`);
  linesShown = chat.lines.length;
}

/** Returns the seconds until each shop had served somebody. */
async function salesResume() {
  const from = performance.now();
  const hasServed = ({ member }) => purchases.some(({ shop, servedAt }) => shop === member && servedAt > from);
  await until(() => shops.every(hasServed), 'both shops sell');
  return Math.round((performance.now() - from) / 1000);
}

/** The shops depend most on these two nodes. */
async function chooseLeader() {
  const leader = pick(['metro', 'cafe']);
  await makeLeader(leader);
  return leader;
}

async function playAlone(name, fault) {
  const [leader, earlier] = [await chooseLeader(), chat.of('cafe').length];
  const heard = (pattern) => chat.of('cafe').slice(earlier).filter((line) => pattern.test(line)).length;
  const [alarm, allClear] = incidents[name] ?? [];
  const end = await fault(leader);
  await sleep(faultMs);
  if (alarm) await until(() => heard(alarm), `the alarm for ${name}`);
  await end();
  const waited = await salesResume();
  if (alarm) {
    await until(() => heard(allClear), `the end of the alarm for ${name}`);
    assert.deepEqual([heard(alarm), heard(allClear)], [1, 1]);
  }
  report(`${name}, with ${leader} leading: both shops sold ${waited} s after its end`);
}

/** Faults of three groups, which begin and end at different moments. */
async function playRound() {
  const [leader, groups] = [await chooseLeader(), Object.values(faults)];
  while (groups.length > 3) groups.splice(draw(groups.length), 1);
  const drawn = groups.map((group) => pick(Object.entries(group)));
  async function play([, fault]) {
    await sleep(draw(faultMs / 2));
    const end = await fault(leader);
    await sleep(faultMs);
    await end();
  }
  await Promise.all(drawn.map(play));
  report(`${drawn.map(([name]) => name).join(' + ')}: both shops sold ${await salesResume()} s after their end`);
}

console.log(`TANJI_SEED=${seed}${disks.length ? '' : '\nskipped: full disks (run as root)'}`);
await foundCity();
const endWork = await beginWork();
await salesResume();
report('the shops sell');
for (const [name, fault] of alone) await playAlone(name, fault);
for (let round = 0; round < rounds; round++) await playRound();
await endWork();

const count = (has) => purchases.filter(has).length;
report(`${customers.length} customers, ${count((each) => each.servedAt)} sales, ${count((each) => each.refunded)} refunds, ${count((each) => each.isCoupon)} coupons`);
// Rides, grants and coupons that a fault has delayed arrive with the next runs of their jobs.
const expected = factsInBooks();
let found = await factsInLedger();
for (let tries = 0; tries < 40 && !isDeepStrictEqual(found, expected); tries++) found = await sleep(10_000).then(factsInLedger);
const wrong = Object.keys({ ...found, ...expected }).filter((fact) => !isDeepStrictEqual(found[fact], expected[fact]));
assert.deepEqual(wrong.map((fact) => ({ fact, ledger: found[fact], books: expected[fact] })), []);
assert.deepEqual(chat.lines.filter(({ text }) => /the job \w+ failed/.test(text)), []);
await world.tanji(`audit ${world.node} --debts city-points --key city/member/city.key`);
report(`ledger and books agree in ${Object.keys(expected).length} facts, and the audit passes`);
await stopCity();
