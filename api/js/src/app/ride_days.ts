// The history of rides by day, newest day first, and the newest ride. The node lists an account's batches in the order
// of their attestation, which late files, corrections and several providers separate from the order of the days. So
// each listed batch waits in a queue with the last day that it can have, and a batch that is not listed yet has no day
// after its attestation. A page has only days that are newer than both bounds, and thus complete.
// The history has no line for a batch that issued nothing to the account, so its records are in no day. They change no
// total: a loss among them appears in the `carriedGrams` of the later ride that offsets it.
import type { AccountBatch, HistoryLine, LineSource } from '../contract.js';
import type { Page } from '../types.js';
import { type Context, nullIf } from './context.js';
import { type Ride, readBatch } from './rides.js';

export interface RideDay {
  day: string;
  /** Show it as the day's total only if `isComplete`. */
  grams: number;
  rides: Ride[];
  /** False if the node has pruned a batch that may have rides of this day, and in `lastRides`. */
  isComplete: boolean;
}

type Source = Pick<LineSource, 'batch' | 'provider' | 'provider_name' | 'methodology'>;

/** The part `last_batch`. `isSettled`: the phone has looked for a trip on the day of its newest record. */
type LastBatch = Source & { page?: Page<AccountBatch>; isSettled?: boolean };

interface Queued extends Source {
  /** None of its rides that are left to show is later. */
  day: string;
}

/** What a page hands to the next, as the JSON in `next`. Each day is an upper bound, and '' means none. */
interface Walk {
  /** The node's cursor, and the leaf of the last line that it listed. */
  cursor: string;
  leaf: number;
  /** Newest day first. */
  queue: Queued[];
  /** Of the batches that the node has not listed yet. */
  unlistedDay: string;
  /** Of the rides that no earlier page has. */
  unshownDay: string;
  /** Of the rides that the node has pruned. */
  prunedDay: string;
  prunedUntil?: number;
}

const anyDay = '9999-12-31';
const linesPerRequest = 48;
/** Check-ins lie between the batches, so a page that has a ride to show lists no further after so many requests. */
const listRequestsMax = 2;
/** The node loads a whole batch to show one ride. */
const batchesPerRound = 6;
const daysPerPage = 5;
/** A page without a day ends after so many rounds, because the records of all further batches may be pruned. */
const emptyRoundsMax = 2;
/** A record can end so long after its submission. */
const clockToleranceMs = 300_000;

const laterOf = (a: string, b = ''): string => (a > b ? a : b);
const stillCounts = ({ status }: Ride): boolean => status !== 'revoked' && status !== 'excluded';
const ridesOf = (days: RideDay[]): Ride[] =>
  ([] as Ride[]).concat(...days.map(({ rides }) => rides));

function byDay(rides: Ride[], isComplete: (day: string) => boolean): RideDay[] {
  const days = new Map<string, RideDay>();
  const distinct = new Map(rides.map((ride) => [`${ride.batch}/${ride.index}`, ride]));
  for (const ride of [...distinct.values()].sort((a, b) => b.end - a.end || b.start - a.start)) {
    const { day } = ride;
    const group = days.get(day) || { day, grams: 0, rides: [], isComplete: isComplete(day) };
    group.grams += ride.grams;
    group.rides.push(ride);
    days.set(day, group);
  }
  return [...days.values()];
}

/** Merges pages, and keeps each ride once. */
export function joinDays(shown: RideDay[], more: RideDay[]): RideDay[] {
  const days = [...shown, ...more];
  const complete = new Set(days.filter(({ isComplete }) => isComplete).map(({ day }) => day));
  return byDay(ridesOf(days), (day) => complete.has(day));
}

/**
 * The newest ride of these days that was neither revoked nor excluded. A meter's day ends at midnight, so among the
 * records of one day those with a distance come first.
 */
export function newestRide(days: RideDay[]): Ride | undefined {
  const rides = ridesOf(days).filter(stillCounts);
  return rides.find(({ day, metres }) => day === rides[0]?.day && metres !== null) || rides[0];
}

/** Any other text than a `Walk` begins the list again. */
const walkAt = (position: string): Walk =>
  position.startsWith('{')
    ? (JSON.parse(position) as Walk)
    : {
        ...{ cursor: '', leaf: Number.MAX_SAFE_INTEGER, queue: [] },
        ...{ unlistedDay: anyDay, unshownDay: anyDay, prunedDay: '' },
      };

function enqueue({ queue }: Walk, batches: Queued[]): void {
  queue.push(...batches);
  queue.sort((a, b) => b.day.localeCompare(a.day));
}

/** Queues the batches of the next lines of the history. That loads none of them. */
async function listBatches({ history, dayOf }: Context, walk: Walk): Promise<void> {
  const page: Page<HistoryLine> | null = await history({
    before: walk.cursor,
    limit: linesPerRequest,
    type: 'activity.attest',
    batches: 0,
  }).catch(nullIf('pruned'));
  const { data = [], next, pruned_until: prunedUntil } = { ...page };
  const listed: Queued[] = [];
  for (const { source, leaf_index: leaf, time } of data) {
    const latest = time + clockToleranceMs;
    const { batch, provider, provider_name, methodology, period_end = latest } = { ...source };
    const day = dayOf(Math.min(period_end, latest) - 1);
    if (batch && leaf < walk.leaf)
      listed.push({ batch, provider, provider_name, methodology, day });
    walk.leaf = leaf;
    walk.unlistedDay = dayOf(latest - 1);
  }
  enqueue(walk, listed);
  if (!page) walk.prunedDay = laterOf(walk.prunedDay, walk.unlistedDay);
  if (next) walk.cursor = next;
  else walk.unlistedDay = '';
  if (prunedUntil) {
    walk.prunedUntil = prunedUntil;
    walk.prunedDay = laterOf(walk.prunedDay, dayOf(prunedUntil + clockToleranceMs));
  }
}

/** Leaves out rides that a correction has replaced. `isPruned`: it lacks rides that still count. */
async function ridesIn(context: Context, source: LastBatch) {
  const { batch = '', provider = '', methodology = '' } = source;
  const { allocation, rides } = await readBatch(context, batch, provider, methodology, source);
  return {
    page: { data: allocation ? [allocation] : [], next: null },
    rides: rides.filter(({ status }) => status !== 'replaced'),
    isPruned: !allocation?.records && allocation?.grams !== '0',
  };
}

/** Whether so many queued batches are newer than all unlisted ones, or none is unlisted. */
const canRead = ({ queue, unlistedDay }: Walk, batches: number): boolean =>
  !unlistedDay || (queue[batches - 1]?.day || '') > unlistedDay;

/** Reads the queue's newest batches. Returns their rides that no earlier page has. */
function readRound(context: Context, walk: Walk): Promise<[Queued, Ride[]][]> {
  return Promise.all(
    walk.queue.splice(0, batchesPerRound).map(async (batch): Promise<[Queued, Ride[]]> => {
      const { rides, isPruned } = await ridesIn(context, batch);
      if (isPruned) walk.prunedDay = laterOf(walk.prunedDay, batch.day);
      return [batch, rides.filter(({ day }) => day <= walk.unshownDay)];
    }),
  );
}

/** Reads rounds of batches until the complete days are enough. */
async function readDays(
  context: Context,
  position: string,
  isEnough: (days: RideDay[]) => boolean,
): Promise<Page<RideDay>> {
  await context.loadTimeZone();
  const walk = walkAt(position);
  const read: [Queued, Ride[]][] = [];
  let [data, unreadDay, emptyRounds, requests] = [[] as RideDay[], anyDay, 0, 0];
  while (unreadDay && !isEnough(data) && emptyRounds < emptyRoundsMax) {
    const hasListedEnough = requests >= listRequestsMax;
    if (canRead(walk, hasListedEnough ? 1 : batchesPerRound)) {
      const round = await readRound(context, walk);
      if (!round.some(([, rides]) => rides.length)) emptyRounds++;
      read.push(...round);
    } else if (hasListedEnough && newestRide(data)) {
      break;
    } else {
      await listBatches(context, walk);
      requests++;
    }
    unreadDay = laterOf(walk.unlistedDay, walk.queue[0]?.day);
    const all = ([] as Ride[]).concat(...read.map(([, rides]) => rides));
    data = byDay(all, (day) => day > walk.prunedDay).filter(({ day }) => day > unreadDay);
  }
  // The cursor carries no rides, so a later page reads these batches again.
  for (const [batch, rides] of read) {
    const left = rides.map(({ day }) => day).filter((day) => day <= unreadDay);
    if (left.length) enqueue(walk, [{ ...batch, day: left.reduce((a, b) => laterOf(a, b)) }]);
  }
  return {
    data,
    next: unreadDay ? JSON.stringify({ ...walk, unshownDay: unreadDay }) : null,
    ...(walk.prunedUntil && { pruned_until: walk.prunedUntil }),
  };
}

/** The batch with the day's newest record that has a distance. Loads only batches that can have one. */
async function batchOfTripOn(context: Context, day: string): Promise<LastBatch | undefined> {
  const walk = walkAt('');
  for (let n = 0; n < listRequestsMax && walk.unlistedDay >= day; n++)
    await listBatches(context, walk);
  const read = await Promise.all(
    walk.queue
      .filter((source) => source.day >= day)
      .map(async (source) => {
        const { inputs } = await context.methodOf(source.methodology || '');
        if (!inputs.some(({ unit }) => unit === 'm')) return [];
        const { page, rides } = await ridesIn(context, source);
        const trips = rides.filter((ride) => ride.day === day && stillCounts(ride));
        return trips.map(({ end }) => ({ end, batch: { ...source, page } }));
      }),
  );
  const trips = ([] as (typeof read)[0]).concat(...read);
  return trips.sort((a, b) => b.end - a.end)[0]?.batch;
}

/** The rides of the batch that the node names as `last_batch`. Null if that does not settle which is the newest. */
async function ridesOfLastBatch(context: Context): Promise<Ride[] | null> {
  let parts = await context.opening.parts();
  if (parts.earned && !parts.earned.months.length && !parts.earned.pruned) return [];
  const from = Object.keys(context.stored().months || {})
    .sort()
    .pop();
  if (parts.last_batch === undefined && from) {
    const answer = await context.opening.expand(['earned', 'last_batch'], `&batches_from=${from}`);
    parts = answer.parts;
  }
  const { tag = '', value }: { tag?: string; value?: LastBatch | null } = { ...parts.last_batch };
  const batch = value?.page?.data[0]?.batch;
  if (!batch) return null;
  const { rides } = await ridesIn(context, { ...value, batch });
  const newest = newestRide(byDay(rides, () => false));
  // The node compares the batches of one month, whose periods can begin in the month before.
  const month = parts.earned?.months.slice(-1)[0]?.month || '';
  if (!newest || newest.day < month) return null;
  if (newest.metres !== null || value.isSettled) return rides;
  // The node compares only times. The phone stores its own choice, so that a visit without news asks nothing.
  const trip = await batchOfTripOn(context, newest.day);
  await context.opening.refine('last_batch', tag, { ...(trip || value), isSettled: true });
  return trip ? (await ridesIn(context, trip)).rides : rides;
}

export const rideDayCalls = (context: Context) => ({
  /** Attested rides in whole days, newest first. A corrected ride appears once, with its new values. */
  rides: ({ before = '' } = {}): Promise<Page<RideDay>> =>
    readDays(context, before, ({ length }) => length >= daysPerPage),

  /** The rides of the batch with the newest one; see `newestRide`. Its `next` begins the list of `rides`. */
  async lastRides(): Promise<Page<RideDay>> {
    const pageOf = (rides: Ride[]) => ({
      data: byDay(rides, () => false),
      next: rides.length ? 'start' : null,
    });
    const named = await ridesOfLastBatch(context);
    if (named) return pageOf(named);
    const page = await readDays(context, '', (days) => Boolean(newestRide(days)));
    const newest = newestRide(page.data);
    return newest ? pageOf(ridesOf(page.data).filter(({ batch }) => batch === newest.batch)) : page;
  },
});
