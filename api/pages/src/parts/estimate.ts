// What an activity of today saves by a methodology, with the newest factors that the ledger has for it.
import type { Document } from '../../../js/src/contract.js';
import type { FactorSet, Methodology } from '../formula.js';
import { readAll } from '../node.js';
import { proveLeaf } from '../proof/leaf.js';
import { unitOf } from '../units.js';
import { digestIn, readDocument } from './documents.js';
import { type Given, compute, factorsFor, localText } from './evaluate.js';

export interface Factors {
  ref: string;
  set: FactorSet;
  isProven: boolean;
}

/** One record of today. Keys without a choice have their first value. */
export function today(
  method: Methodology,
  inputs: Given['inputs'],
  chosen: Given['keys'] = {},
): Given {
  const keys = Object.fromEntries(
    method.keys.map(({ key, values }) => [key, chosen[key] ?? values[0] ?? '']),
  );
  return { inputs, keys, quality: method.quality[0]?.quality ?? '' };
}

export function micrograms(method: Methodology, given: Given, set: FactorSet): bigint {
  const day = localText(Date.now() / 1000, method).slice(0, 10);
  const rows = Object.entries(factorsFor(method, given, day, set));
  return compute(method, given, Object.fromEntries(rows.map(([name, { value }]) => [name, value])))
    .micrograms;
}

function hasFactors(method: Methodology, set: FactorSet): boolean {
  try {
    micrograms(
      method,
      today(method, Object.fromEntries(method.inputs.map(({ input, min }) => [input, min]))),
      set,
    );
    return true;
  } catch {
    return false;
  }
}

/** The digest with which the ledger has published a document. */
export type DigestOf = (document: Document) => Promise<string>;

/** From the entry that published it. */
export const provenDigest: DigestOf = async ({ ref, leaf_index: leaf }) =>
  digestIn(await proveLeaf(leaf), ref);

/** The newest factor set with a value for each factor of the methodology. */
export async function newestFactors(
  method: Methodology,
  digestOf = provenDigest,
): Promise<Factors | null> {
  const data = await readAll<Document>('v1/factors');
  for (const document of data.sort((a, b) => b.leaf_index - a.leaf_index)) {
    const { ref } = document;
    const digest = await digestOf(document);
    const { json: set } = await readDocument<FactorSet>('factors', ref, digest);
    if (hasFactors(method, set)) return { ref, set, isProven: Boolean(digest) };
  }
  return null;
}

/** For a kilometre or a kWh. Null if the result does not simply grow with one input. */
export function microgramsPerUnit(method: Methodology, set: FactorSet): bigint | null {
  const [only] = method.inputs;
  if (!only || method.inputs.length > 1 || method.keys.length) return null;
  const { digits } = unitOf(only.unit);
  const savedBy = (units: number): bigint =>
    micrograms(method, today(method, { [only.input]: `${units * 10 ** digits}` }), set);
  const [ten, hundred] = [savedBy(10), savedBy(100)];
  const difference = ten * 10n - hundred;
  const isEven = hundred > 0n && (difference < 0n ? -difference : difference) * 1000n <= hundred;
  return isEven ? hundred / 100n : null;
}
