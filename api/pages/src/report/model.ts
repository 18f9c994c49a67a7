// The arithmetic of the report, shared by page and workbook. Tonnes come only from the signed sums. Nothing after the
// period's end counts, and each amount is rounded by itself, so that neither the day nor the view changes a figure.
import type { Report } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { addMonths, daysIn, monthsBetween, monthsOf } from '../parts/period.js';
import type { Cell, SignedCells } from '../proof/savings.js';
import { regionName, regionOver } from '../regions.js';
import { decimal, roundTo, say, sum } from '../text.js';

/** Activities beyond this many share the last column. */
const columnsMax = 5;
const gramsPerTonne = 1_000_000n;

export interface Part {
  /** A month, the name of an activity, or a district code. Empty for amounts without one. */
  key: string;
  grams: bigint;
}

export interface Compared extends Part {
  /** Against the previous period, in percent. Null if they are not comparable. */
  change: number | null;
  /** The same in grams. */
  difference: bigint;
}

export interface District extends Compared {
  byActivity: Part[];
}

export interface Model {
  report: Report;
  sums: SignedCells;
  city: string;
  isRunning: boolean;
  /** Those of the period. */
  cells: Cell[];
  total: Compared;
  districts: District[];
  activities: Compared[];
  /** Every month from the first reduction to the period's end. */
  history: Part[];
  /** Grams without a month: in `cumulative`, in the period, and those that wait for the end of their year. */
  undated: { all: bigint; own: bigint; later: bigint };
  cumulative: bigint;
  /** By how many grams the period's true total can differ from the published one. */
  margin: bigint;
  /** The period's finished months, and those they are compared with. `before` is empty if there is no comparison. */
  finished: string[];
  before: string[];
  /** Grams. Null while they cannot be computed. */
  perDay: bigint | null;
  perAccount: bigint | null;
  /** The grams to which displayed tonnes are rounded. */
  step: bigint;
  /** Formats grams as tonnes, all with the same decimals. */
  tonnes: (grams: bigint) => string;
}

export const gramsOf = (all: { grams: string | bigint }[]): bigint =>
  sum(all.map(({ grams }) => grams));
const partOf = (key: string, cells: Cell[]): Part => ({ key, grams: gramsOf(cells) });
const largestFirst = (a: Part, b: Part): number =>
  Number(!a.key) - Number(!b.key) || Number(b.grams - a.grams);

export const changeOf = (now: number, before: number): number | null =>
  before > 0 ? (now / before - 1) * 100 : null;

/** A city or a province is no district. */
export const districtOf = ({ region }: Cell): string =>
  !region || /^(CN|\d{4}00)$/.test(region) ? '' : region;
export const districtName = (code: string): string =>
  code ? regionName(code) : say('未分区', 'No district');
export const activityName = (key: string): string => key || say('其他场景', 'Other activity');

export const activityOf = ({ methodology }: Cell, sums: SignedCells): string =>
  wayOf(methodology, sums.methodologies.find((each) => each.methodology === methodology)?.title);

export function groupBy<T>(all: T[], keyOf: (each: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const each of all) {
    const key = keyOf(each);
    if (!groups.get(key)?.push(each)) groups.set(key, [each]);
  }
  return groups;
}

type Periods = [own: Cell[], finished: Cell[], before: Cell[]];

function compare(key: string, [own, finished, before]: Periods): Compared {
  const [now, then] = [gramsOf(finished), gramsOf(before)];
  return {
    ...partOf(key, own),
    change: changeOf(Number(now), Number(then)),
    difference: now - then,
  };
}

/** Also lists what has fallen to zero. */
function compareBy(periods: Periods, keyOf: (cell: Cell) => string): Compared[] {
  const groups = periods.map((cells) => groupBy(cells, keyOf));
  const keys = new Set(groups.flatMap((group) => [...group.keys()]));
  return [...keys]
    .map((key) => compare(key, groups.map((group) => group.get(key) ?? []) as Periods))
    .sort(largestFirst);
}

function crossTable(periods: Periods, sums: SignedCells): Pick<Model, 'districts' | 'activities'> {
  const ranked = compareBy(periods, (cell) => activityOf(cell, sums)).map(({ key }) => key);
  const named = ranked.length > columnsMax ? ranked.slice(0, columnsMax - 1) : ranked;
  const columnOf = (cell: Cell): string =>
    named.includes(activityOf(cell, sums)) ? activityOf(cell, sums) : '';
  const activities = compareBy(periods, columnOf);
  const cells = groupBy(periods[0], (cell) => `${districtOf(cell)} ${columnOf(cell)}`);
  const districts = compareBy(periods, districtOf).map((row) => ({
    ...row,
    byActivity: activities.map(({ key }) => partOf(key, cells.get(`${row.key} ${key}`) ?? [])),
  }));
  return { districts, activities };
}

const tonnePerClass = ({ unpublished = [] }: Report): bigint =>
  BigInt(unpublished.length) * gramsPerTonne;

/**
 * The grams that can be missing from the period's months and districts: under a tonne for each class with
 * unpublished changes, and the whole tonnes that these classes have published without a month.
 */
export function unplacedGrams(report: Report, sums: SignedCells): bigint {
  const waits = ({ scheme, methodology, year }: Cell): boolean =>
    (report.unpublished ?? []).some(
      (name) => name.startsWith(`${scheme}:${methodology}:`) && name.endsWith(year),
    );
  const undated = sums.cells.filter((cell) => !cell.month && waits(cell));
  return tonnePerClass(report) + sum(undated.map(({ grams }) => grams.replace('-', '')));
}

export function modelOf(report: Report, sums: SignedCells): Model {
  const isRunning = report.today <= report.to;
  const end = report.to.slice(0, 7);
  const ofScheme = sums.cells.filter(({ scheme }) => !report.scheme || scheme === report.scheme);
  // An amount without a month can grow until its year ends.
  const all = ofScheme.filter(
    ({ month, year }) => (month ?? `${year}-${isRunning ? '01' : '12'}`) <= end,
  );
  const byMonth = groupBy(all, ({ month }) => month ?? '');
  const within = (months: string[]): Cell[] => months.flatMap((month) => byMonth.get(month) ?? []);
  const now = report.today.slice(0, 7);
  const known = [...byMonth.keys(), now < end ? now : end].filter(Boolean).sort();
  const [first = now, last = now] = [known[0], known.at(-1)];
  const months = monthsOf(report.period);
  const finished = months.filter((month) => month >= first && month < now);
  const earlier = finished.map((month) => addMonths(month, -months.length));
  const before = earlier.every((month) => month >= first) ? earlier : [];

  // An amount without a month counts only in its year.
  const ofYear = within(['']).filter(({ year }) => year === report.period);
  const periods: Periods = [within(months).concat(ofYear), within(finished), within(before)];
  const total = compare('', periods);
  const history = monthsBetween(first, last).map((month) => partOf(month, within([month])));
  const digits = Math.max(...[total, ...history].map(({ grams }) => `${grams}`.length));
  const decimals = Math.max(0, Math.min(3, 11 - digits));
  const step = 10n ** BigInt(6 - decimals);
  const cumulative = gramsOf(all);
  const margin = months.length === 12 ? tonnePerClass(report) : unplacedGrams(report, sums);
  const later = ofScheme.filter(
    ({ month, year }) => !month && year === end.slice(0, 4) && !isRunning && !end.endsWith('-12'),
  );
  return {
    ...{
      report,
      sums,
      step,
      isRunning,
      total,
      history,
      cumulative,
      margin,
      finished,
      before,
      cells: periods[0],
    },
    ...crossTable(periods, sums),
    city: regionOver([...new Set((all.length ? all : ofScheme).map(({ region }) => region ?? ''))]),
    undated: { all: gramsOf(within([''])), own: gramsOf(ofYear), later: gramsOf(later) },
    perDay: isRunning || !finished.length ? null : total.grams / BigInt(daysIn(finished)),
    perAccount: report.accounts.active
      ? (total.grams + margin) / BigInt(report.accounts.active)
      : null,
    tonnes: (grams) => {
      const [whole = '', rest = ''] = decimal(roundTo(grams, step), 6, decimals).split('.');
      return decimals ? `${whole}.${rest.padEnd(decimals, '0')}` : whole;
    },
  };
}
