// What places and events usually emit, with published factors: from packs/inventories, and for power from the
// newest factor set of the ledger.
import type { Document } from '../../../js/src/contract.js';
import usual from '../../../../packs/inventories/usual-sources.json';
import type { FactorRow, FactorSet } from '../formula.js';
import { askJson, readAll } from '../node.js';
import { isFurtherValue } from '../parts/factor_rows.js';
import { type Bilingual, titleOf } from '../text.js';
import type { DraftLine } from './draft.js';
import type { Source } from './sums.js';
import { factorTyped, kilosFor } from './units.js';

interface Usual {
  row: string;
  source: Source;
  what: Bilingual;
  unit: string;
  factor: string | null;
  from: string | null;
}

export const usualSources = usual.rows as Usual[];

const titles = new Map(usual.sources.map(({ source, title }) => [source, title]));

/** A row that the ledger compares with the line. */
export interface GridFactor {
  from: string;
  factor: string;
  year: number;
  region: string;
  published: string;
  /** It leaves out the non-fossil power that was traded, so it is for those who claim green certificates. */
  isResidual: boolean;
}

const gridsIn = (ref: string, rows: FactorRow[]): GridFactor[] =>
  rows
    .filter(
      ({ quantity, unit }) =>
        ['grid.electricity', 'grid.residual'].includes(quantity) && unit === 'ug/Wh',
    )
    .map(({ row, quantity, value, year, where, published }) => ({
      from: `${ref}/${row}`,
      factor: value,
      year: year ?? 0,
      region: where.region ?? '',
      published,
      isResidual: quantity === 'grid.residual',
    }));

/** Factors for power in the newest version of each published set. */
export async function readGrids(): Promise<GridFactor[]> {
  const data = await readAll<Document>('v1/factors');
  const newest = new Map<string, [version: number, ref: string]>();
  for (const { ref } of data) {
    const [slug = '', version = ''] = ref.split('@');
    if (Number(version) > (newest.get(slug)?.[0] ?? 0)) newest.set(slug, [Number(version), ref]);
  }
  const sets = await Promise.all(
    [...newest.values()].map(([, ref]) =>
      askJson<FactorSet>(`v1/factors/${encodeURIComponent(ref)}`),
    ),
  );
  return sets.flatMap(({ set, rows }) =>
    gridsIn(
      set,
      rows.filter((row) => !isFurtherValue(row, rows)),
    ),
  );
}

/** The national grid in the year of the inventory, or in the last year before that is published. */
export function gridFor(grids: GridFactor[], until: string, residual = false): GridFactor | null {
  const national = grids
    .filter(({ region, isResidual }) => region === 'cn' && isResidual === residual)
    .sort((a, b) => b.year - a.year);
  return national.find(({ year }) => year <= Number(until.slice(0, 4))) ?? national.at(-1) ?? null;
}

/** A line for this source. Only the amount is missing. */
export function usualLine(row: string, grid: GridFactor | null, amount = ''): DraftLine {
  const found = usualSources.find((each) => each.row === row) ?? (usualSources[0] as Usual);
  const { source, what, unit } = found;
  const factor = found.factor ?? (source === 'power' ? grid?.factor : null);
  const from = found.from
    ? titleOf(titles.get(found.from))
    : source === 'power'
      ? (grid?.from ?? '')
      : '';
  return {
    source,
    what: titleOf(what),
    unit,
    amount,
    factor: factor ? kilosFor(factor, unit) : '',
    from,
  };
}

/** A row of a factor set in the ledger. */
export const isRow = (from: string): boolean => /^[a-z][a-z0-9-]*@\d+\//.test(from);

const isPublished = (from: string): boolean =>
  isRow(from) || [...titles.values()].some(({ zh, en }) => from === zh || from === en);

/** A publication stands only beside its own number: another factor needs another source. */
export function withFactor(
  { unit, factor: before, from }: DraftLine,
  factor: string,
): Partial<DraftLine> {
  const isSame = factorTyped(factor, unit) === factorTyped(before, unit);
  return isPublished(from) && !isSame ? { factor, from: '' } : { factor };
}

/** A published factor is for its own unit only. */
export const withUnit = ({ unit: before, from }: DraftLine, unit: string): Partial<DraftLine> =>
  isPublished(from) && unit !== before ? { unit, factor: '', from: '' } : { unit };
