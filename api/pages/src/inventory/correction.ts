// An inventory that was filed, as a draft for the one that corrects it.
import type { InventoryFile } from '../../../js/src/contract.js';
import { type Draft, gramsPerKilo } from './draft.js';
import { kilosFor, typed, unitOf } from './units.js';

/** The report is left out: it was about the wrong inventory. */
export const correctionOf = (id: string, filed: InventoryFile): Draft => ({
  account: filed.account,
  title: filed.title,
  kind: filed.kind,
  region: filed.region,
  from: filed.from,
  to: filed.to,
  people: filed.people === null ? '' : `${filed.people}`,
  boundary: filed.boundary,
  left_out: filed.left_out ?? '',
  lines: filed.lines.map((line) => ({
    ...line,
    amount: typed(line.amount, unitOf(line.unit).digits),
    factor: kilosFor(line.factor, line.unit),
  })),
  cuts: filed.cuts.map(({ what, grams }) => ({ what, kilos: typed(grams, gramsPerKilo) })),
  verifier: filed.verifier ?? '',
  report: '',
  replaces: id,
});
