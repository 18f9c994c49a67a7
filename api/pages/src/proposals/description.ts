// What an action changes. Each changed value is either a row in words or a raw change: none is left out.
import { type Fields, canonical, changesOf } from '../parts/changes.js';
import type { Standing } from '../parts/marks.js';
import { bothNames, versionOf } from '../parts/proposal_words.js';
import { say } from '../text.js';

export interface Row {
  name: string;
  before?: string;
  after: string;
  /** Such as the source. */
  below?: string;
}

export interface Description {
  rows: Row[];
  /** Path, old value and new value. */
  raw: string[][];
  /** What follows from the changes: the price of a tonne or a factor, by day. */
  effects?: Row[];
  warnings?: string[];
  /** What is in order, and whether that is proven. */
  assurances?: [Standing, string][];
  /** The document or programme, as `slug@version`. */
  ref?: string;
  /** The proven version that `before` comes from. */
  basis?: number;
  /** The values that equal those of `basis`, if a version lies in between. */
  rest?: Description;
}

/** Speaks the language of the moment in which it is called. */
export type Describe = () => Description;

/** A field's name, and how its value reads. */
export type Labels = Record<string, [name: string, text: (value: never) => string]>;

export const titleLabels = (): Labels => ({ title: [say('名称', 'Name'), bothNames] });

/**
 * A node can withhold published versions. So only the version just before `ref` proves that a value stays: with an
 * older `base`, the rest of the `whole` is listed too.
 */
export function versioned(
  ref: string,
  base: string | undefined,
  changes: Description,
  whole: () => Description,
): Description {
  const found = { ...changes, ref, basis: base ? versionOf(base) : undefined };
  if (!found.basis || found.basis === versionOf(ref) - 1) return found;
  const { rows, raw } = whole();
  const isShown = (row: Row): boolean =>
    changes.rows.some(({ name, after }) => name === row.name && after === row.after);
  return { ...found, rest: { rows: rows.filter((row) => !isShown(row)), raw } };
}

/** The fields that differ. Those without a label are raw. */
export function fieldsOf(labels: Labels, before: Fields, after: Fields, path = ''): Description {
  const found: Description = { rows: [], raw: [] };
  for (const field of new Set([...Object.keys(after), ...Object.keys(before)])) {
    const [old, next, label] = [before[field], after[field], labels[field]];
    if (canonical(old) === canonical(next)) continue;
    if (!Array.isArray(label) || next === undefined) {
      found.raw.push(...changesOf(path, { [field]: old }, { [field]: next }));
      continue;
    }
    const [name, text] = label as [string, (value: unknown) => string];
    found.rows.push({ name, before: old === undefined ? old : text(old), after: text(next) });
  }
  return found;
}
