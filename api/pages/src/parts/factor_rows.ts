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
