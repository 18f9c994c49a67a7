// How much CO₂ a kilowatt-hour causes, from the factor sets that the ledger has published.
import type { Document } from '../../../js/src/contract.js';
import type { FactorRow, FactorSet } from '../formula.js';
import { readAll } from '../node.js';
import type { Books } from '../proof/books.js';
import { proveLeaf } from '../proof/leaf.js';
import { fail } from '../proof/trust.js';
import { useAnswer, useLast } from '../view.js';
import { digestIn, readDocument } from './documents.js';
import type { Standing } from './marks.js';

export interface Power {
  gramsPerKwh: number;
  /** The year that the figure describes. */
  year: number | null;
  /** Who published it. */
  source: string;
  /** The factor set that has it. */
  set: string;
  is: Standing;
}

interface Found {
  power: Omit<Power, 'is'>;
  leaf: number;
  digest: string;
}

/** Factor sets name countries: `cn` for every city of China, `gb` for London. */
const countryOf = (region: string): string =>
  /^(CN|\d{6})$/.test(region) ? 'cn' : region.slice(0, 2).toLowerCase();

function newestRow({ rows }: FactorSet, country: string): FactorRow | undefined {
  const fitting = rows.filter(
    ({ quantity, unit, where }) =>
      quantity === 'grid.electricity' && unit === 'ug/Wh' && where.region === country,
  );
  return fitting.sort((a, b) => (b.year ?? 0) - (a.year ?? 0))[0];
}

/** In an object, because nothing found is another thing than no answer yet. */
async function find(country: string): Promise<{ found: Found | null }> {
  const data = await readAll<Document>('v1/factors');
  const current = data
    .filter(({ superseded }) => !superseded)
    .sort((a, b) => b.leaf_index - a.leaf_index);
  for (const { ref, leaf_index: leaf } of current) {
    const { json, digest } = await readDocument<FactorSet>('factors', ref);
    const row = newestRow(json, country);
    if (row) {
      const source = json.sources.find((each) => each.source === row.source)?.title ?? row.source;
      const power = { gramsPerKwh: Number(row.value) / 1000, year: row.year, source, set: ref };
      return { found: { power, leaf, digest } };
    }
  }
  return { found: null };
}

/** Rejects with Distrust if the ledger has published another text. */
async function prove({ power, leaf, digest }: Found): Promise<boolean> {
  if (digestIn(await proveLeaf(leaf), power.set) !== digest) {
    fail('document', `${power.set} is not the text that was published`);
  }
  return true;
}

interface Known {
  version?: number;
  /**
   * Digests of published documents, from the sums over the log. Null while they are added up. Without this, the
   * entry that published the factors is asked for.
   */
  documents?: Books['documents'] | null;
}

/** Undefined until the node has answered. Null if no factor set has the country of this region. */
export function usePower(
  region: string,
  { version = 0, documents }: Known = {},
): Power | null | undefined {
  const country = countryOf(region);
  const { value, check, problem } = useAnswer(`power ${country}`, () => find(country), version);
  const newest = useLast(country, value);
  const found = newest?.found ?? null;
  const isAlone = documents === undefined;
  const proof = useAnswer(
    `power ${country} ${found?.digest} ${isAlone}`,
    async () => isAlone && found && prove(found),
    version,
  );
  if (!newest && !check && !problem) return undefined;
  if (!found) return null;
  if (documents)
    return {
      ...found.power,
      is: documents[found.power.set] === found.digest ? 'checked' : 'wrong',
    };
  const is = proof.check ? 'wrong' : proof.value ? 'checked' : proof.problem ? 'told' : 'waiting';
  return { ...found.power, is };
}
