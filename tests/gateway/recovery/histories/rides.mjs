// What the provider and the verifier do with rides. Each action changes the books and tells the city, if it has something to act on.
import fs from 'node:fs';
import { DAY, HOUR, certco, dayOf, drop, jobs, metro, now, revoke, ride, taps, until } from '../world.mjs';
import { Trip, books, rideText } from './books.mjs';
import { oneIn, pick, pickRecent, random, shuffled } from './chance.mjs';
import { note, perform, succeeded } from './journal.mjs';
import { paymentOf } from './payments.mjs';

const firstMidnight = Date.parse(`${dayOf(now())}T00:00:00+08:00`);
/** All links cover the rides from this day on. */
export const firstDay = dayOf(firstMidnight - 14 * DAY);
/** The people whose rides get corrected, and move between their cards. */
export const regulars = [];
const stranger = { name: 'nobody', card: '6800000000001' };
const files = [];

const isFree = (end) => books.trips.every((trip) => trip.end !== end);
const someKm = () => 10 * (1 + random(7));
const regularTrips = () => books.trips.filter(({ statements }) => regulars.includes(statements[0]?.who));
const numberedTrips = () => regularTrips().filter(({ number }) => number);

/** No two trips end in the same hour, so none overlap. Few days make the daily cap matter. */
function freeEnd() {
  for (;;) {
    const end = firstMidnight - (2 + random(11)) * DAY + (1 + random(23)) * HOUR;
    if (isFree(end)) return end;
  }
}

function addTrip({ end = freeEnd(), atGates = false } = {}) {
  books.trips.push(new Trip(end, atGates ? undefined : `R${books.trips.length}`));
  return books.trips.at(-1);
}

function state(trip, statement) {
  trip.statements.push({ ...statement, trip });
  return trip.statements.at(-1);
}

/** States values that this trip never had, so that no row is `stale`. Returns one statement or none. */
function restate(trip) {
  const last = trip.statements.at(-1)?.who;
  const mayLeave = trip.due && trip.statements.every(({ who }) => who !== stranger);
  const moves = oneIn(4) || !regulars.includes(last);
  const who = moves ? pick(mayLeave ? [...regulars, stranger] : regulars) : last;
  const km = someKm();
  return trip.statements.some((each) => each.who === who && each.km === km) ? [] : [state(trip, { who, km })];
}

function someNumberedRides() {
  const known = [pickRecent(numberedTrips()), pickRecent(numberedTrips())].filter((trip) => trip && !trip.isCancelled);
  return [addTrip(), ...new Set(known)].flatMap(restate);
}

/** A lone entry and another trip's lone exit would make a ride, so a person's lone taps lie far apart. */
const mayBeLone = (who, end) =>
  books.trips.every((trip) => Math.abs(trip.end - end) > 7 * HOUR || !trip.statements.some((each) => each.side && each.who === who));

/** A whole ride, and perhaps a lone tap, the partner of an earlier one, and a ride that another file has too. */
function someTaps() {
  const known = regularTrips().filter(({ number }) => !number);
  const lone = pickRecent(known.filter(({ statements }) => statements.length === 1 && statements[0].side))?.statements[0];
  const repeated = pickRecent(known.filter(({ statements }) => !statements[0].side))?.statements[0];
  const said = [state(addTrip({ atGates: true }), { who: pick(regulars), km: someKm() })];
  const [who, end] = [pick(regulars), freeEnd()];
  if (mayBeLone(who, end)) said.push(state(addTrip({ end, atGates: true }), { who, km: someKm(), side: pick([undefined, 'entry', 'exit']) }));
  if (lone && oneIn(2)) said.push(state(lone.trip, { ...lone, side: lone.side === 'entry' ? 'exit' : 'entry' }));
  if (repeated && oneIn(4)) said.push(state(repeated.trip, repeated));
  return said;
}

function rowsOf({ trip, who, km, side }) {
  if (trip.number) return [{ ...ride(who, km, trip.end), number: trip.number }];
  const [entry, exit] = taps(who, km, trip.end);
  return side ? [{ entry, exit }[side]] : [entry, exit];
}

const textOf = (statements) => statements.map((each) => `${each.trip.number ?? each.side ?? 'taps'} ${rideText(each.trip.end, each)}`).join(', ');

function post(statements, more = {}) {
  const rides = statements.flatMap(rowsOf).map((row) => ({ ...row, ...more }));
  return perform([metro, ...statements.map(({ who }) => who)], `request ${textOf(statements)} ${Object.entries(more)}`, async () => {
    note(`  ${(await succeeded(() => metro.call('/v1/rides', { rides }))).results}`);
  });
}

async function putIntoInbox({ name, statements }) {
  const path = drop(name, statements.flatMap(rowsOf));
  await until(async () => !(await metro.jobs('rides_inbox')).length && !fs.existsSync(path), `${name} is read`);
}

/** Reports a ride that is never corrected. */
export function rideOnce(who) {
  const statements = [state(addTrip({ atGates: oneIn(2) }), { who, km: 10 })];
  if (statements[0].trip.number) return post(statements);
  const name = `single-${books.trips.length}.csv`;
  return perform([metro, who], `${name}: ${textOf(statements)}`, () => putIntoInbox({ name, statements }));
}

async function addFile(statements, name = `f${files.length}.csv`) {
  const file = { label: `file ${files.length}`, name, statements, isLive: true };
  files.push(file);
  for (const statement of statements) statement.file = file;
  await perform([metro], `${file.label} as ${name}: ${textOf(statements)}`, async () => {
    await putIntoInbox(file);
    const { data } = await succeeded(() => metro.call('/v1/deliveries'));
    file.delivery = data.find((each) => each.name === name && each.state !== 'reading').delivery;
    note(`  delivery ${file.delivery}`);
  });
  return file;
}

/** A repeat after a restore uses the deliveries' new numbers. */
function decide(verb, file, replaced) {
  file.isLive = verb === 'accept';
  if (replaced) replaced.isLive = false;
  const ask = () => metro.call(`/v1/deliveries/${file.delivery}/${verb}`, { replaces: replaced?.delivery });
  return perform([metro], `${verb} ${file.label}${replaced ? ` in place of ${replaced.label}` : ''}`, () => succeeded(ask));
}

const liveFiles = ({ atGates }) => files.filter(({ isLive, statements }) => isLive && atGates === !statements[0].trip.number);

export const providerActions = {
  request: () => post(someNumberedRides()),
  file: () => addFile(someNumberedRides()),
  gateFile: () => addFile(someTaps()),

  repeatFile() {
    const file = pickRecent(files);
    if (!file) return;
    return perform([metro], `${file.label} again`, () => putIntoInbox(file));
  },

  withdrawOrAccept() {
    const file = pickRecent(files);
    if (!file) return;
    return decide(file.isLive ? 'withdraw' : 'accept', file);
  },

  async replaceFile() {
    const old = pickRecent(liveFiles({ atGates: false }));
    if (!old) return;
    await decide('accept', await addFile(someNumberedRides()), old);
  },

  /** A gate file was exported with a wrong time zone or date. */
  async shiftFile() {
    const old = pickRecent(liveFiles({ atGates: true }));
    if (!old) return;
    const fits = ({ who, side }, end) =>
      isFree(end) && dayOf(end) > firstDay && end < firstMidnight && (end - firstMidnight) % DAY !== 0 && (!side || mayBeLone(who, end));
    const shifts = shuffled([-24, -8, -1, 1, 8, 24]).map((hours) => hours * HOUR);
    const shift = shifts.find((ms) => old.statements.every((each) => fits(each, each.trip.end + ms)));
    if (!shift) return;
    const shifted = old.statements.map((each) => state(addTrip({ end: each.trip.end + shift, atGates: true }), each));
    await decide('accept', await addFile(shifted, oneIn(2) ? old.name : undefined), old);
  },

  cancelOrReinstate() {
    const trip = pickRecent(numberedTrips().filter(({ newest }) => newest?.who.account));
    if (!trip) return;
    const statements = trip.isCancelled ? restate(trip) : [trip.newest];
    if (!statements.length) return;
    trip.isCancelled = !trip.isCancelled;
    return post(statements, { cancelled: trip.isCancelled });
  },
};

/** The verifier's staff revoke a ride as false. Nobody repeats that. */
export async function revokeRide() {
  const trip = pickRecent(regularTrips().filter(({ due, refused }) => due && !refused));
  if (!trip) return;
  note('provider and verifier run their jobs');
  await jobs(metro, certco);
  const record = await paymentOf(rideText(trip.end, trip.due));
  if (!record?.isIssued || record.isCapped) return;
  note(`the verifier revokes ${textOf([trip.due])}`);
  await revoke(record);
  trip.refused = trip.due;
}
