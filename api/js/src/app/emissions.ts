// What household electricity and charging emitted, by month: each record by its methodology's `project` formula and its
// batch's factors. The history lists only batches that issued something, so the others come from the account's records.
import type { AccountBatch, Activity, Bilingual, FactorSet, Methodology } from '../contract.js';
import { rowOf } from '../factors.js';
import type { Page } from '../types.js';
import { type Context, chunksOf, sum } from './context.js';
import { type Values, evaluator } from './estimate.js';
import { dayText, monthName } from './points.js';
import type { RideDay } from './ride_days.js';
import { type Ride, readBatch } from './rides.js';
import { both, decimal } from './texts.js';

export interface MonthEmissions {
  /** The day above which a wallet shows this: the newest of a month in the history, if possible of its own. */
  day: string;
  title: Bilingual;
  /** `usage` has the number of records and their kWh. */
  rows: { title: Bilingual; usage: Bilingual; emittedGrams: number; savedGrams: number }[];
  /** What the sums leave out. Always show it. */
  coverage: Bilingual;
}

const parallelRequests = 4;
/** The node loads every batch that it lists, and meters report once a day. */
const unpaidKeptMs = 600_000;

const sources = [
  { title: both('家庭用电', 'Household electricity'), has: ({ energy }: Ride) => Boolean(energy) },
  { title: both('汽车充电', 'Charging'), has: ({ mode }: Ride) => mode === 'charging' },
];

/** A record that earned nothing has still emitted, unless it was false or a duplicate. */
const hasEmitted = ({ usage, status }: Ride): boolean =>
  Boolean(usage) && !['conflict', 'excluded', 'revoked', 'replaced'].includes(status);

async function emittedBy({ cached }: Context, { batch, day, usage }: Ride): Promise<number> {
  const { methodology, factors } = await cached<Activity>(`/v1/activities/${batch}`);
  const method = await cached<Methodology>(`/v1/methodologies/${methodology}`);
  const { rows } = await cached<FactorSet>(`/v1/factors/${factors}`);
  const key: { [name: string]: string } = {};
  const values: Values = { input: {}, factor: {}, key };
  method.inputs.forEach(({ input }, n) => (values.input[input] = usage?.inputs[n]));
  method.keys.forEach((each, n) => (key[each.key] = `${each.values[usage?.keys[n] || 0]}`));
  for (const use of method.factors) values.factor[use.factor] = rowOf(use, key, day, rows)?.value;
  return evaluator(method, values)(method.project) / 1e6;
}

async function addUp(context: Context, rides: Ride[]) {
  let emitted = 0;
  for (const chunk of chunksOf(rides, parallelRequests))
    emitted += sum(await Promise.all(chunk.map((ride) => emittedBy(context, ride))));
  const kwh = decimal(sum(rides.map(({ usage }) => usage?.wh || 0)) / 1000, 1);
  const count = rides.length;
  return {
    usage: both(`${count} 条记录，${kwh} 度`, `${count} record${count > 1 ? 's' : ''}, ${kwh} kWh`),
    emittedGrams: Math.round(emitted),
    savedGrams: sum(rides.map(({ grams }) => grams)),
  };
}

const joined = <Item>(lists: Item[][]): Item[] => ([] as Item[]).concat(...lists);

/** The account's records of electricity in this batch, unless all of them are before `from`. */
async function recordsIn(context: Context, batch: string, from: string): Promise<Ride[]> {
  const { provider, methodology, header } = await context.cached<Activity>(
    `/v1/activities/${batch}`,
  );
  const { inputs } = await context.methodOf(methodology);
  const isEarlier = header && context.dayOf(header.period_end * 1000) < from;
  if (isEarlier || !inputs.some(({ input }) => input === 'energy_wh')) return [];
  return (await readBatch(context, batch, provider, methodology)).rides;
}

/** Those of all batches that issued nothing, such as a day above the baseline. */
async function readUnpaid(context: Context, from: string): Promise<Ride[]> {
  const rides: Ride[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const path = `/records?limit=100${cursor && `&cursor=${cursor}`}`;
    const page: Page<AccountBatch> = await context.wallet.internal.mine(path);
    const unpaid = page.data.filter(({ grams, records }) => grams === '0' && records?.length);
    for (const chunk of chunksOf(unpaid, parallelRequests))
      rides.push(
        ...joined(await Promise.all(chunk.map(({ batch }) => recordsIn(context, batch, from)))),
      );
    cursor = page.next;
  }
  return rides;
}

/** `readFrom` is set if the month's earlier days are not loaded. */
function coverageOf(readFrom: string | false): Bilingual {
  const from = readFrom && dayText(readFrom);
  return from
    ? both(
        `仅统计${from.zh}起已加载的记录。`,
        `Covers only the records loaded so far, from ${from.en}.`,
      )
    : both(
        '统计已核证且仍在保留期内的记录，含没有减排的日子。',
        'Covers the verified records that the ledger still keeps, also of days that saved nothing.',
      );
}

async function monthOf(context: Context, month: string, rides: Ride[], from: string) {
  const rows = [];
  for (const { title, has } of sources)
    if (rides.some(has)) rows.push({ title, ...(await addUp(context, rides.filter(has))) });
  const { zh, en } = monthName(month);
  const isPart = from > `${month}-01`;
  const title = isPart
    ? both(`${zh}用电碳排放（部分）`, `Electricity emissions in part of ${en}`)
    : both(`${zh}用电碳排放`, `Electricity emissions in ${en}`);
  return { title, rows, coverage: coverageOf(isPart && from) };
}

export function emissionCalls(context: Context) {
  let kept: { key: string; until: number; rides: Promise<Ride[]> } | null = null;

  function unpaidSince(month: string): Promise<Ride[]> {
    const [key, now] = [`${context.wallet.account()} ${month}`, context.wallet.now()];
    if (kept?.key !== key || kept.until < now) {
      kept = { key, until: now + unpaidKeptMs, rides: readUnpaid(context, month) };
      kept.rides.catch(() => (kept = null));
    }
    return kept.rides;
  }

  return {
    /** For the days of all pages of `app.rides` so far. Leaves out months without such records. */
    async emissions(days: RideDay[], hasMore: boolean): Promise<MonthEmissions[]> {
      const [listed, oldest] = [joined(days.map(({ rides }) => rides)), days[days.length - 1]?.day];
      const hasMeter = context.stored().me?.links.some(({ kind }) => kind === 'meter');
      if (!oldest || !(hasMeter || listed.some(({ usage }) => usage))) return [];
      const from = hasMore ? oldest : '';
      const all = [...(await unpaidSince(from.slice(0, 7))), ...listed];
      const distinct = new Map(all.map((ride) => [`${ride.batch}/${ride.index}`, ride]));
      const rides = [...distinct.values()].filter((ride) => hasEmitted(ride) && ride.day >= from);
      const months: MonthEmissions[] = [];
      for (const month of [...new Set(rides.map(({ day }) => day.slice(0, 7)))].sort().reverse()) {
        const own = rides.filter(({ day }) => day.startsWith(month));
        const shownIn = month < oldest ? oldest.slice(0, 7) : month;
        const day = days.find((each) => each.day.slice(0, 7) <= shownIn)?.day || oldest;
        const figures = await monthOf(context, month, own, from);
        if (figures.rows.length) months.push({ day, ...figures });
      }
      return months;
    },
  };
}
