// A month across New Year in which the gateways run by their own schedules, and the company only delivers its
// nightly file. It has late, changed and cancelled rides, a missing file and two days of downtime. A person acts
// once: the alarm asks for next year's event key. A year later the rides are deleted. Not part of CI:
//
//     tests/end_to_end/gateway.sh PROGRAMS month.mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { chat, city, metro, until, verifier, wallet } from './city.mjs';
import { longRideMs, people, report, ride } from './people.mjs';

const [hourMs, dayMs] = [3_600_000, 86_400_000];
const year = new Date().getUTCFullYear();
const firstDay = Date.parse(`${year}-12-15T00:00:00+08:00`);
const dateOf = (ms) => new Date(ms + 8 * hourMs).toISOString().slice(0, 10);
const moveTo = (ms) => city.advance((ms - Date.now()) / 1000);
const alarms = (member) => chat.of(member).filter((line) => line.includes('⚠'));
const dailyLine = (member, ms = Date.now()) => until(() => chat.of(member).find((line) => line.includes(`: ${dateOf(ms)}, `)), `${member}'s line`);

const keys = `${metro.folder}/event-keys`;
const copyKey = (of) => fs.cpSync(`${city.eventKeys}/event-${of}.hex`, `${keys}/event-${of}.hex`);
copyKey(year);
fs.appendFileSync(`${metro.folder}/map.toml`, '[except]\nstatus = ["cancelled"]\n');
await moveTo(firstDay + 5.5 * hourMs);
await wallet.restart({ daily_at: '03:00' });
await metro.restart({ daily_at: '04:00', rides: { event_keys: keys } });
await verifier.restart({ daily_at: '05:00' });
const riders = await people(24);
await dailyLine('metro');
await dailyLine('verifier');
assert.match(alarms('metro').join('\n'), new RegExp(`event key for ${year + 1}`));
copyKey(year + 1);

/** What the company has said of each ride, by its number. */
const said = new Map();
const expectedPoints = (me) => [...said.values()]
  .filter((trip) => trip.card === me.cards.metro && trip.status === 'done')
  .reduce((sum, trip) => sum + trip.distance_m * 467 / 10_000, 0);

let [undelivered, late, yesterday] = [[], [], []];
for (let day = 0; day < 32; day++) {
  const midnight = firstDay + (day + 1) * dayMs;
  const trip = (card, n, end) => ({ ...ride(card, 10_000 * (1 + (day + n) % 3), end, longRideMs), status: 'done' });
  const cards = [...riders.map((me) => me.cards.metro), ...Array.from({ length: 200 }, (_, n) => `9900${day}7${n}1`)];
  const today = cards.map((card, n) => trip(card, n, midnight - 15 * hourMs + n * 60_000));
  const changed = yesterday.slice(0, 2).map((each) => ({ ...each, distance_m: 40_000 }));
  const cancelled = yesterday.slice(2, 3).map((each) => ({ ...each, status: 'cancelled' }));
  // The first rider's last train arrives after midnight, also at New Year.
  undelivered.push([...late, ...changed, ...cancelled, ...today.slice(1), trip(cards[0], 0, midnight + 600_000)]);
  [late, yesterday] = [today.slice(0, 1), today.slice(1 + day % 20)];

  await moveTo(midnight + 2 * hourMs);
  const [isFileMissing, isDown] = [day === 5, day === 22 || day === 23];
  if (day === 22) await metro.kill();
  for (const [n, rides] of (isFileMissing ? [] : undelivered).entries()) {
    const lines = [Object.keys(rides[0]), ...rides.map((each) => Object.values(each))];
    fs.writeFileSync(`${metro.folder}/inbox/${dateOf(midnight)}-${n}.csv`, lines.join('\n'));
    for (const each of rides) said.set(each.number, each);
  }
  if (!isFileMissing) undelivered = [];
  if (isDown) continue;
  if (day === 24) {
    await metro.start();
    await dailyLine('metro', midnight - dayMs);
  }
  await until(() => fs.readdirSync(`${metro.folder}/inbox`).length === 0, 'the inbox is empty');
  await moveTo(midnight + 4.1 * hourMs);
  const line = await dailyLine('metro');
  await moveTo(midnight + 5.1 * hourMs);
  await dailyLine('verifier');
  assert.deepEqual(await Promise.all(riders.map((me) => me.points())), riders.map(expectedPoints), line);
  console.log(line);
}

const others = ['metro', 'verifier', 'wallet'].flatMap(alarms).filter((line) => !line.includes('event key for'));
console.log(others.join('\n'));
assert.deepEqual(others, ['Tanji metro: ⚠ no rides have arrived for more than 24 hours']);
assert.deepEqual(new Set((await city.get('/v1/activities?limit=500')).data.map((batch) => batch.class.slice(-4))), new Set([`${year}`, `${year + 1}`]));
await city.tanji(`audit ${city.url} --policy ledger/genesis.json`);
const points = riders.map(expectedPoints).reduce((a, b) => a + b);

await Promise.all([metro.restart({ rides: { event_keys: keys } }), verifier.stop()]);
const rideCount = async () => (await metro.sql('SELECT COUNT(*) AS n FROM rides'))[0].n;
const stored = await rideCount();
await city.advance(300 * 86_400);
await metro.runJobs();
assert.equal(await rideCount(), stored);
await city.advance(67 * 86_400);
const [old] = yesterday;
assert.deepEqual((await report('metro', [{ ...old, status: undefined, distance_m: 50_000 }])).results, ['corrected']);
const leaves = await city.leaves();
assert.deepEqual(await metro.runJobs(), []);
await until(() => alarms('metro').some((line) => line.includes('the deadline has passed')));
assert.deepEqual([await rideCount(), await city.leaves()], [0, leaves]);
console.log(`month: ${stored} rides gave ${points} points as expected, and were deleted after the correction period`);
