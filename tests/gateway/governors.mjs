// For the tests that change what a city's rides earn, and therefore have a city of their own: new versions of the
// programme, the factors and the methodologies, and nights in which the real gateways settle everything.
// Days are numbers, in the ledger's time zone.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { dayOf } from './books.mjs';
import { chat, city, fresh, gateways, sha256, verifier } from './city.mjs';
import { freshCard, people } from './people.mjs';

const dayMs = 86_400_000;
export const today = () => Math.floor(Date.now() / dayMs + 1 / 3);
export const dateOf = (day) => dayOf(day * dayMs);
export const pack = (name) => JSON.parse(fs.readFileSync(`${city.packs}/${name}.json`));
export const decide = (type, body, v) => city.apply(type, body, ['registry', ...Object.keys(gateways)].map(city.key), v);

export async function publish(kind, document, ...more) {
  const file = `${city.folder}/${fresh()}.json`;
  fs.writeFileSync(file, JSON.stringify(document));
  await city.tanji(['publish', kind, file, ...more], { by: 'all' });
}

/** `rate` points a gram, from the day `from` or at once. */
export async function publishRate(rate, from = null, changes = {}) {
  const version = (await city.get('/v1/programmes/green-points')).version + 1;
  const terms = { rate: { points: `${rate}`, grams: '1' }, earns_from: from && dateOf(from), cap_month: null, budgets: [] };
  await decide('programme.publish', { ...pack('green-points'), version, ...terms, ...changes }, 2);
}

/** The shipped factors as the next version, after `edit` has changed their rows. Returns its name. */
export async function publishFactors(edit = () => {}) {
  const factors = pack('factors');
  factors.set = `public-factors-core@${(await city.get('/v1/factors')).data.length + 1}`;
  edit(factors.rows, (name) => factors.rows.find(({ row }) => row === name));
  await publish('factors', factors);
  return factors.set;
}

export const capGrams = { day: 2500, month: 20_000 };

/** Publishes metro-shenzhen@2, which has those caps, unless the ledger has it. */
export async function publishCaps() {
  if ((await city.get('/v1/methodologies')).data.some(({ ref }) => ref === 'metro-shenzhen@2')) return;
  const methodology = { ...pack('metro-shenzhen'), methodology: 'metro-shenzhen@2' };
  methodology.caps = Object.entries(capGrams).map(([window, grams]) => ({ group: 'metro', per: 'account', window, records: null, micrograms: `${grams}000000` }));
  const longest = methodology.vectors.at(-1);
  Object.assign(longest.records[1], { outcome: 'cut', micrograms: `${capGrams.day}000000` });
  longest.grams.bob = `${capGrams.day}`;
  await publish('methodology', methodology, '--scheme', 'sz-ph');
}

/** Moves the clock to 10:00 of that day. People report the monthly samples that are then due. */
export async function advanceTo(day) {
  const month = dateOf(today()).slice(0, 7);
  await city.advance((day * dayMs + 2 * 3_600_000 - Date.now()) / 1000);
  if (dateOf(day).startsWith(month)) return;
  assert.deepEqual(await verifier.runJobs(), []);
  for (const open of (await verifier.ok(`/v1/samples/${dateOf(day).slice(0, 7)}`)).open_months) {
    await verifier.ok(`/v1/samples/${open}`, { wrong: [], report: sha256(open) });
  }
}

/** People whose cards count from `days` ago on. */
export async function riders(count, { days = 5, providers = ['metro'] } = {}) {
  const all = await people(count, { cards: [] });
  for (const me of all) {
    for (const provider of providers) assert.equal((await me.link(provider, freshCard(), { first_day: dateOf(today() - days) })).status, 200);
  }
  return all;
}

const tripsByDay = new Map();

/** The times of a ride on that day: the next of its first 19 half hours, so that one person's rides do not overlap. */
export function timesOn(day) {
  const [halfHourMs, made] = [1_800_000, tripsByDay.get(day) ?? 0];
  tripsByDay.set(day, made + 1);
  const end = day * dayMs - 8 * 3_600_000 + (1 + (made % 19)) * halfHourMs;
  const text = (ms) => new Date(ms).toISOString().replace('.000', '');
  return { start: text(end - halfHourMs), end: text(end) };
}

export const trip = (me, km, day = today() - 1, provider = 'metro') => ({ card: me.cards[provider], number: fresh(), ...timesOn(day), distance_m: km * 1000 });

export function deliver(provider, rides) {
  const [inbox, columns] = [`${gateways[provider].folder}/inbox`, ['card', 'number', 'start', 'end', 'distance_m']];
  fs.writeFileSync(`${inbox}/.upload`, `${[columns, ...rides.map((each) => columns.map((name) => each[name]))].join('\n')}\n`);
  fs.renameSync(`${inbox}/.upload`, `${inbox}/${fresh()}.csv`);
}

/** Runs the providers' daily jobs, and returns all batches that wait. */
export async function send(providers = ['metro']) {
  await Promise.all(providers.map(async (name) => {
    assert.deepEqual(await gateways[name].runJobs('rides_inbox', 'rides_send'), [], gateways[name].log().slice(-2000));
  }));
  return (await city.get('/v1/activities?state=submitted&limit=500')).data.filter(({ header }) => header.scheme === 'sz-ph');
}

/** Providers send and the verifier's program signs, until nothing is left. Returns the batches. */
export async function nights(providers) {
  const all = [];
  for (let night = 0, waiting; (waiting = await send(providers)).length; night++) {
    assert.ok(!waiting.some(({ id }) => all.some((each) => each.id === id)), `the program stopped: ${chat.of('verifier').at(-1)}`);
    assert.ok(night < 6, 'the providers send without end');
    all.push(...waiting);
    assert.deepEqual(await verifier.runJobs('verdicts'), [], verifier.log().slice(-2000));
  }
  return all;
}

/** The account's points by state, and their `balance`. */
export async function pointsOf(me) {
  const found = (await city.get(`/v1/accounts/${me.account}`, 'wallet')).points.find(({ programme }) => programme === 'green-points');
  const [available, pending, held, shortfall] = ['available', 'pending', 'held', 'shortfall'].map((name) => Number(found?.[name] ?? 0));
  return { available, pending, held, shortfall, balance: available + pending + held - shortfall };
}

export async function haveBalances(all, ...balances) {
  assert.deepEqual(await Promise.all(all.map(async (me) => (await pointsOf(me)).balance)), balances);
}
