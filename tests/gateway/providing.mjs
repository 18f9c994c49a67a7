// What the tests of a provider's gateway share: riders, files in the inbox, and a verifier who decides by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { chat, city, fresh, metro, sha256, until, wallet } from './city.mjs';
import { longRideMs, people, report, ride } from './people.mjs';

export const dayMs = 86_400_000;
export const localTime = (ms) => new Date(ms + 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');
export const daysAgo = (days) => Date.now() - days * dayMs;
export const inbox = `${metro.folder}/inbox`;
let cardsMade = 0;
export const newCard = () => `77${String(++cardsMade * 7919).padStart(9, '0')}`;

/** People whose cards count from `days` ago on. `trip` makes one of their rides, which overlaps no other of theirs. */
export async function riders(count, { days = 3, provider = 'metro', cards = [] } = {}) {
  const all = await people(count, { cards: [] });
  for (const [n, me] of all.entries()) {
    const reply = await me.link(provider, cards[n] ?? newCard(), { first_day: localTime(daysAgo(days)).slice(0, 10) });
    assert.equal(reply.status, 200, reply.text);
    const ends = [];
    me.trip = (km, ago = 1) => {
      let end = daysAgo(ago);
      for (const other of ends.toSorted((a, b) => b - a)) if (Math.abs(other - end) < longRideMs) end = other - longRideMs;
      ends.push(end);
      return ride(me.cards[provider], km * 1000, end, longRideMs);
    };
  }
  return all;
}

export const results = async (...rides) => (await report('metro', rides)).results;
export const withKm = (trip, km) => ({ ...trip, distance_m: km * 1000 });
export const cancelled = (trip) => ({ ...trip, cancelled: true });
export const rowsOf = async (batch, gateway = metro) => (await gateway.ok(`/v1/rows/${batch.id}`)).data;
export const statesOf = async (batch, gateway) => (await rowsOf(batch, gateway)).map((row) => row.state);
export const indexOf = async (batch, trip) => (await rowsOf(batch)).find((row) => row.number.endsWith(trip.number)).index;
export const hears = (pattern, member = 'metro') => until(() => chat.of(member).find((line) => pattern.test(line)), `${pattern}`);

export async function havePoints(all, ...km) {
  assert.deepEqual(await Promise.all(all.map((me) => me.points())), km.map((each) => each * 467 / 10));
}

export async function waitingBatches(member = 'metro') {
  return (await city.get(`/v1/activities?provider=${member}&state=submitted`)).data.sort((a, b) => a.index - b.index);
}

/** Runs the provider's jobs, and returns its batches that wait for a verdict. */
export async function send(gateway = metro) {
  assert.deepEqual(await gateway.runJobs(), [], gateway.log().slice(-2000));
  return waitingBatches(gateway.member);
}

/** A person's verdict. It leaves the verifier's gateway and its stops out of these tests. */
export function attest(batch, verdict = 'accept', wrong = []) {
  const body = { batch: batch.id, verdict, except: wrong.map((n) => [n, n]), method: 'all', draw: null, level: 'limited' };
  return city.apply('activity.attest', { ...body, statement: 'All records were checked.', report: sha256('') }, city.key('verifier'), 3);
}

export async function issue(gateway = metro) {
  const batches = await send(gateway);
  for (const batch of batches) await attest(batch);
  assert.deepEqual(await send(gateway), []);
  return batches;
}

/** Returns once the provider has erased these people's rides. */
export async function erase(...all) {
  for (const me of all) await me.wallet.erase();
  const erased = `SELECT id FROM links WHERE erased > 0 AND id IN (${all.map((me) => `'${me.links.metro}'`)})`;
  await until(async () => (await wallet.runJobs('notices'), (await metro.sql(erased)).length === all.length));
}

export const columns = ['card', 'number', 'start', 'end', 'distance_m'];
export const csvOf = (rides, names = columns) => [names, ...rides.map((each) => names.map((name) => each[name]))].join('\n') + '\n';
export const inboxFiles = () => fs.readdirSync(inbox, { recursive: true }).filter((name) => name !== 'unreadable');

/** As a careful program delivers a file. */
export function deliver(text, name = `${fresh().slice(0, 6)}.csv`) {
  fs.writeFileSync(`${inbox}/.upload`, text);
  fs.renameSync(`${inbox}/.upload`, `${inbox}/${name}`);
}

export async function useMap(edit, more = {}) {
  fs.writeFileSync(`${metro.folder}/other.toml`, edit(fs.readFileSync(`${metro.folder}/map.toml`, 'utf8')));
  await metro.restart({ rides: { map: 'other.toml', ...more } });
}

/** Gives the person's link an account of which the operator's gateway knows nothing. */
export async function relink(me, { opens = true } = {}) {
  const account = fresh();
  if (opens) await city.apply('account.open', { account, kind: 'user', keys: [], owner: null }, city.key('registry'));
  await metro.sql(`UPDATE links SET account = '${account}' WHERE id = '${me.links.metro}'`);
  return account;
}

/** The cards occur nowhere in what the provider stores, logs, says or sends to the node. */
export async function assertNoTrace(cards) {
  const files = fs.readdirSync(metro.folder).filter((name) => name.startsWith('gateway.sqlite'));
  const stored = files.map((name) => fs.readFileSync(`${metro.folder}/${name}`, 'latin1'));
  const sent = metro.node.seen.map((each) => each.path + each.text);
  const text = [...stored, await metro.dump(), metro.log(), ...chat.of('metro'), ...sent].join('\n');
  const [wanted, length] = [new Set(cards), cards[0].length];
  for (const [word] of text.matchAll(new RegExp(`[0-9A-Z]{${length},}`, 'g'))) {
    for (let at = 0; at + length <= word.length; at++) assert.ok(!wanted.has(word.slice(at, at + length)), word);
  }
  assert.deepEqual(inboxFiles(), []);
}

export async function recordsOf(batches) {
  const texts = await Promise.all(batches.map((batch) => city.get(`/v1/activities/${batch.id}/records`, 'metro')));
  return texts.flatMap((text) => (typeof text === 'string' ? text.trim().split('\n').map((line) => JSON.parse(line)) : [text]));
}
