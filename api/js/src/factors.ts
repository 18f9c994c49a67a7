// Chooses the row of a factor set as the ledger does (docs/rules.md, "What a record gives").
import type { FactorSet, Methodology } from './contract.js';

type Validity = { valid_from: string | null; valid_to: string | null };
type Conditions = Validity & Pick<FactorSet['rows'][0], 'quantity' | 'unit' | 'where' | 'year'>;

export const isValidOn = (day: string, { valid_from: from, valid_to: to }: Validity): boolean =>
  (!from || from <= day) && (!to || day < to);

/** The row that gives a factor its value on that day, for a record with these keys. */
export function rowOf<Row extends Conditions>(
  use: Omit<Methodology['factors'][0], 'max'>,
  keys: { [name: string]: string },
  day: string,
  rows: Row[],
): Row | undefined {
  const where = Object.entries(use.where);
  const year = Number(day.slice(0, 4));
  const fitting = rows.filter(
    (row) =>
      row.quantity === use.quantity &&
      row.unit === use.unit &&
      Object.keys(row.where).length === where.length &&
      where.every(
        ([name, value]) =>
          row.where[name] === (typeof value === 'string' ? value : keys[value.key]),
      ) &&
      isValidOn(day, row) &&
      (use.year === 'none' ? row.year === null : row.year !== null && row.year <= year),
  );
  return fitting.sort((a, b) => (b.year ?? 0) - (a.year ?? 0))[0];
}
