// The same random rows in several cuts and orders, with corrections, withdrawals and accepts. After each step, the
// table `rides` and all balances must be what this file computes from the rows of the live files.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, describe, test } from 'node:test';
import { city, fresh, metro, sha256 } from './city.mjs';
import { csvOf, daysAgo, deliver, localTime, newCard, riders, send, useMap } from './providing.mjs';

const seed = process.env.TANJI_SEED ?? '1';
const [minute, hour, day] = [60, 3600, 86_400];
const stations = [...'ABCDEFGHIJK'];
const layouts = `from = "from"
to = "to"
table = "line.csv"
[only]
status = ["ok"]
[otherwise.columns]
account = "card"
number = ["card", "time"]
start = "time"
end = "time"
[otherwise.gates]
column = "gate"
entry = "in"
exit = "out"
[otherwise.inputs.distance_m]
from = "station"
to = "station"
`;

function randomOf(name) {
  let calls = 0;
  const below = (end) => parseInt(sha256(`${seed} ${name} ${calls++}`).slice(0, 8), 16) % end;
  const shuffled = (list) => list.map((each) => [below(1e9), each]).sort((a, b) => a[0] - b[0]).map(([, each]) => each);
  const cut = (rows, parts) => {
    const all = shuffled(rows);
    return Array.from({ length: parts }, (_, part) => all.filter((row, n) => n % parts === part));
  };
  return { below, shuffled, cut };
}

/** Rider 0 uses gates, riders 1 and 2 have numbered rides, and 3 has no link. Times count from a midnight. */
function generate() {
  const { below, shuffled } = randomOf('rows');
  const [taps, trips] = [[], []];
  for (let midnight = 0; midnight < 3 * day; midnight += day) {
    for (const start of [7, 11, 19.75, 23.75].map((hours) => midnight + hours * hour + below(60))) {
      taps.push({ rider: 0, gate: 'in', time: start, station: below(2) });
      taps.push({ rider: 0, gate: 'out', time: start + 50 * minute, station: 2 + below(2) });
      // Each day has other minutes, so that a ride that changes its day overlaps no other.
      const own = start + (midnight / day) * 30 * minute;
      trips.push({ rider: 1 + below(2), number: trips.length, start: own, end: own + 25 * minute, station: 1 + below(9) });
    }
  }
  const changes = [
    (trip) => ({ station: trip.station + 1 }),
    (trip) => ({ rider: 3 - trip.rider }),
    (trip) => ({ start: trip.start + day, end: trip.end + day }),
    (trip) => ({ rider: 3 - trip.rider, start: trip.start - day, end: trip.end - day }),
    () => ({ rider: 3 }),
  ];
  const corrections = shuffled(trips).slice(0, 10).map((trip, n) => ({ ...trip, ...changes[n % changes.length](trip) }));
  const refunds = trips.filter((trip) => !corrections.some((each) => each.number === trip.number));
  return { taps, trips: [...trips, ...refunds.map((trip) => ({ ...trip, status: 'cancelled' }))], corrections };
}

/** `files` are in the order of their arrival. Returns the rides, and the balance of each file. */
function expected(files) {
  const rides = [];
  const outcomes = new Map();
  const live = files.filter((file) => file.isLive).flatMap((file) => file.rows);
  const taps = live.filter((row) => row.gate).sort((a, b) => a.time - b.time);
  for (const [n, tap] of taps.entries()) {
    const entry = taps[n - 1];
    outcomes.set(tap, tap.gate === 'in' ? 'exit_missing' : 'entry_missing');
    if (tap.gate === 'out' && entry?.gate === 'in' && tap.time - entry.time <= 6 * hour) {
      rides.push(`0 ${entry.time} ${tap.time} ${(tap.station - entry.station) * 1000}`);
      outcomes.set(entry, 'ride').set(tap, 'ride');
    }
  }
  // The date is part of a ride's tag, so the same number on another day is another ride.
  const tagOf = (row) => `${row.number} ${Math.floor(row.start / day)}`;
  const valueOf = (row) => `${row.rider} ${row.start} ${row.end} ${row.station * 1000}`;
  const trips = live.filter((row) => !row.gate);
  for (const tag of new Set(trips.map(tagOf))) {
    const versions = trips.filter((row) => tagOf(row) === tag);
    if (versions.some((row) => row.status)) {
      for (const row of versions) outcomes.set(row, 'cancelled');
      continue;
    }
    const values = versions.map(valueOf);
    const newest = values.indexOf([...new Set(values)].at(-1));
    const isMoved = versions[newest].rider === 3;
    if (!isMoved) rides.push(values[newest]);
    for (const [n, row] of versions.entries()) {
      const other = n > newest ? 'stale' : 'superseded';
      outcomes.set(row, values[n] !== values[newest] ? other : isMoved ? 'moved' : 'ride');
    }
  }
  const balances = files.map((file) => {
    const balance = { not_linked: 1 };
    for (const outcome of file.rows.map((row) => outcomes.get(row) ?? 'withdrawn')) balance[outcome] = (balance[outcome] ?? 0) + 1;
    return balance;
  });
  return { rides: rides.sort(), balances };
}

/** New riders, and the files that they have got so far. */
async function newProvider() {
  const all = await riders(3, { days: 8 });
  const cards = [...all.map((me) => me.cards.metro), newCard()];
  const midnight = Date.parse(`${localTime(daysAgo(6)).slice(0, 10)}T00:00:00+08:00`) / 1000;
  const text = (time) => localTime((midnight + time) * 1000);
  const [prefix, files] = [fresh().slice(0, 8), []];

  async function check() {
    const links = all.map((me) => `'${me.links.metro}'`).join();
    const stored = await metro.sql(`SELECT wanted FROM rides WHERE wanted IS NOT NULL AND link IN (${links})`);
    const rides = stored.map(({ wanted }) => {
      const [account, start, end, , , metres] = wanted.split(' ');
      return `${all.findIndex((me) => me.account === account)} ${start - midnight} ${end - midnight} ${metres}`;
    });
    const listed = (await metro.ok('/v1/deliveries')).data;
    const balances = files.map((file) => listed.find((each) => each.delivery === file.id).balance);
    assert.deepEqual({ rides: rides.sort(), balances }, expected(files), `TANJI_SEED=${seed}`);
    return rides;
  }

  async function add(rows) {
    const stranger = { ...rows[0], card: newCard(), number: 1000 + files.length };
    const lines = [...rows, stranger].map((row) => ({
      ...{ card: cards[row.rider], status: 'ok', ...row, number: `N${prefix}-${row.number}`, station: stations[row.station] },
      ...(row.gate ? { time: text(row.time) } : { start: text(row.start), end: text(row.end), from: 'A', to: stations[row.station] }),
    }));
    const names = rows[0].gate ? ['time', 'gate', 'station'] : ['number', 'start', 'end', 'from', 'to'];
    deliver(csvOf(lines, ['card', ...names, 'status']));
    assert.deepEqual(await metro.runJobs('rides_inbox'), []);
    const [{ delivery, reason }] = (await metro.ok('/v1/deliveries')).data;
    if (reason === 'date_changed') await metro.ok(`/v1/deliveries/${delivery}/accept`, {});
    files.push({ id: delivery, rows: structuredClone(rows), isLive: true });
    return check();
  }

  async function toggle(file) {
    file.isLive = !file.isLive;
    await metro.ok(`/v1/deliveries/${file.id}/${file.isLive ? 'accept' : 'withdraw'}`, {});
    return check();
  }
  return { files, add, toggle };
}

describe('orders of deliveries', () => {
  after(() => city.reset());

  test('any cut and order gives the same rides, and withdrawals and accepts keep every balance exact', async () => {
    fs.writeFileSync(`${metro.folder}/line.csv`, ['from,to,km', ...stations.slice(1).map((to, n) => `${stations[n]},${to},1`)].join('\n'));
    await useMap((map) => map.slice(0, map.indexOf('column = ')) + layouts);
    const { taps, trips, corrections } = generate();
    const results = [];
    for (const parts of [1, 3]) {
      const { shuffled, cut } = randomOf(parts);
      const { files, add, toggle } = await newProvider();
      for (const rows of shuffled([...cut(taps, parts), ...cut(trips, parts)])) await add(rows);
      for (const rows of cut(corrections, Math.min(parts, 2))) await add(rows);
      const rides = await add(trips);
      const some = shuffled(files).slice(0, 3);
      for (const file of some) await toggle(file);
      for (const file of shuffled(some).slice(1)) await toggle(file);
      assert.deepEqual(await toggle(files.find((file) => !file.isLive)), rides);
      results.push(rides);
      for (const file of files) await metro.ok(`/v1/deliveries/${file.id}/withdraw`, {});
    }
    assert.equal(results[0].length, 12 + 12 + 4 - 2 - 2); // four on a second day, two unlinked, two cancelled
    assert.deepEqual(results[1], results[0]);
    assert.deepEqual(await send(), []); // all are withdrawn
  });
});
