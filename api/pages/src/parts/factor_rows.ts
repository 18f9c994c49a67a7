// Which row of a factor set applies on a day, and on which days none does (docs/rules.md, "What a record gives").
import { type FactorRow, type FactorSet, type Methodology, rowsFor } from '../formula.js';
import { canonical } from './changes.js';
import { daysAfter } from './proposal_words.js';

/** How long the ledger accepts a replaced set. */
export const graceDays = 30;

/** Rows of one series give the same factor for different years. */
export const seriesOf = ({ quantity, where, unit, year }: FactorRow): string =>
  canonical([quantity, where, unit, year === null]);

export const rowOn = (rows: FactorRow[], series: string, date: string): FactorRow | undefined =>
  rows
    .filter(
      (row) =>
        (row.valid_from ?? '') <= date &&
        (!row.valid_to || date < row.valid_to) &&
        (row.year ?? 0) <= Number(date.slice(0, 4)) &&
        seriesOf(row) === series,
    )
    .sort((a, b) => (b.year ?? 0) - (a.year ?? 0))[0];

/** Empty if the row has always applied. */
export const firstDayOf = ({ year, valid_from: from }: FactorRow): string =>
  [from ?? '', year ? `${year}-01-01` : ''].sort()[1] ?? '';

/**
 * Lets a value apply from its `valid_from` until the next one begins. Earlier days of a yearly factor keep theirs.
 * A set has one row for each year, and the latest valid one applies. So a year's further value takes the latest free
 * year, and the rows that would hide it end when it begins.
 */
export function withValue(
  rows: FactorRow[],
  added: FactorRow & { valid_from: string },
): FactorRow[] {
  const from = added.valid_from;
  const series = rows.filter((row) => seriesOf(row) === seriesOf(added));
  const same = series.find((row) => row.year === null || firstDayOf(row) === from);
  const [next = null] = series
    .map(firstDayOf)
    .filter((day) => day > from)
    .sort();
  let year = same?.year ?? Number(from.slice(0, 4));
  while (series.some((row) => row !== same && row.year === year)) year -= 1;
  const hidesNext = series.some((row) => firstDayOf(row) > from && (row.year ?? year) < year);
  const placed = { ...added, year: added.year && year, valid_to: hidesNext ? next : null };
  const changed = rows.map((row) => {
    if (row === same) return { ...placed, row: row.row };
    const hides = series.includes(row) && (row.year ?? 0) > year && firstDayOf(row) < from;
    return hides && (!row.valid_to || row.valid_to > from) ? { ...row, valid_to: from } : row;
  });
  return same ? changed : [...changed, placed];
}

/** Whether withValue() has filed the row under a year that it does not describe. */
export const isFurtherValue = (row: FactorRow, rows: FactorRow[]): boolean =>
  rows.some(
    (other) =>
      row.valid_from &&
      (other.year ?? 0) > (row.year ?? 0) &&
      firstDayOf(other).slice(0, 4) === row.valid_from.slice(0, 4) &&
      seriesOf(other) === seriesOf(row),
  );

/** Days on which each of two sets keeps one row, or none. `first` is empty for the earliest span. */
export interface Span {
  first: string;
  /** The day after the last. */
  end?: string;
  before?: FactorRow;
  after?: FactorRow;
}

/** Covers all days, in their order. */
export function spansOf(series: string, old: FactorRow[], next: FactorRow[]): Span[] {
  const both = [old, next].map((rows) => rows.filter((row) => seriesOf(row) === series));
  const starts = both.flat().flatMap((row) => [firstDayOf(row), row.valid_to ?? '']);
  const spans: Span[] = [];
  for (const first of ['', ...starts].sort()) {
    const [before, after] = both.map((rows) => rowOn(rows, series, first));
    const open = spans.at(-1);
    if (open && open.before === before && open.after === after) continue;
    if (open) open.end = first;
    spans.push({ first, before, after });
  }
  return spans;
}

/** One row of each series that the methodology reads, with the largest value that it accepts. */
export function rowsUsed(method: Methodology, set: FactorSet): (FactorRow & { max: string })[] {
  const rows = method.factors.flatMap((use) =>
    rowsFor(use, set, method)
      .filter(({ unit, year }) => unit === use.unit && (year === null) === (use.year === 'none'))
      .map((row) => ({ ...row, max: (use as typeof use & { max: string }).max })),
  );
  return [...new Map(rows.map((row) => [seriesOf(row), row])).values()];
}

export interface Gap {
  row: FactorRow;
  first: string;
  last: string;
}

/** The spans of these days for which the old set has a factor of the methodology, and the new one has none. */
export function gapsOf(method: Methodology, sets: FactorSet[], days: string[]): Gap[] {
  const gaps: Gap[] = [];
  for (const row of sets[0] ? rowsUsed(method, sets[0]) : []) {
    const series = seriesOf(row);
    const both = sets.map(({ rows }) => rows.filter((each) => seriesOf(each) === series));
    for (const date of days) {
      const [had, has] = both.map((rows) => {
        const found = rowOn(rows, series, date);
        return found && BigInt(found.value) <= BigInt(row.max);
      });
      if (!had || has) continue;
      const open = gaps.at(-1);
      if (open?.row === row && daysAfter(open.last, 1) === date) open.last = date;
      else gaps.push({ row, first: date, last: date });
    }
  }
  return gaps;
}
