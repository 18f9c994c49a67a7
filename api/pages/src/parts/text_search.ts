// Finds the entries to withhold, as `tanji withhold` does. The node has no index of texts, so this reads its log.
import type { Leaf as Listed, Ledger } from '../../../js/src/contract.js';
import { type Leaf, bodyOf } from '../../../js/src/proof/receipt.js';
import { askJson, readPages } from '../node.js';
import { type Masked, maskEntry } from '../proof/mask.js';

export interface Found {
  index: number;
  leaf: Leaf;
  /** Null if it cannot be withheld. */
  masked: Masked | null;
  isWithheld: boolean;
  /** It repeats a text of an earlier one, for the same object. */
  isCopy: boolean;
}

/** Equal for texts that differ only in case, width, blanks, `_` and `-`. */
export const searchKey = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_-]/g, '');

/** `wanted` is a search key. A payload is JSON in a text, and may spell its characters with escapes. */
export function mentions(value: unknown, wanted: string): boolean {
  if (typeof value !== 'string')
    return Object.values(value ?? {}).some((each) => mentions(each, wanted));
  if (searchKey(value).includes(wanted)) return true;
  try {
    return value.startsWith('{') && mentions(JSON.parse(value), wanted);
  } catch {
    return false;
  }
}

/** The offer, inventory or declaration whose texts it has. A replacement belongs to its predecessor too. */
function objectsOf(leaf: Leaf): unknown[] {
  const { offer, replaces } = leaf.payload ? bodyOf(leaf) : { offer: null, replaces: null };
  const { id } = { ...leaf.effects.inventory } as { id?: string };
  return [leaf.id, id, offer, replaces].filter(Boolean);
}

/** The objects and texts of the entries to withhold. A copy repeats one of these texts, for one of these objects. */
export class Originals {
  private readonly objects = new Set<unknown>();
  private readonly texts = new Set<string>();

  add({ leaf, hidden }: Masked): void {
    for (const id of objectsOf(leaf)) this.objects.add(id);
    for (const text of hidden) this.texts.add(text);
  }

  haveCopy({ leaf, hidden }: Masked): boolean {
    const isSameObject = objectsOf(leaf).some((id) => this.objects.has(id));
    return isSameObject && [...hidden].some((text) => this.texts.has(text));
  }
}

/** The entries from `first` on that are named, and their later copies. `progress` gets the share that is read. */
export async function findEntries(
  first: number,
  isNamed: (index: number, leaf: Leaf) => boolean,
  progress?: (share: number) => void,
): Promise<Found[]> {
  const { history, size } = await askJson<Ledger>('v1/ledger');
  const from = Math.max(first, history?.leaf ?? 0);
  const found: Found[] = [];
  const originals = new Originals();
  for await (const { data } of readPages<Listed>(`v1/leaves?from=${from}`)) {
    for (const { leaf_index: index, text, withheld_by: order } of data) {
      const [leaf, masked] = [JSON.parse(text) as Leaf, maskEntry(text)];
      const isCopy = masked !== null && originals.haveCopy(masked);
      if (!isCopy && !isNamed(index, leaf)) continue;
      found.push({ index, leaf, masked, isCopy, isWithheld: order !== undefined });
      if (masked) originals.add(masked);
    }
    progress?.(Math.min(1, (data.at(-1)?.leaf_index ?? size) / size));
  }
  return found;
}

/** One entry and its copies. Those of a revision can be earlier, so they need the whole log. */
export async function findEntry(
  named: number,
  progress: (share: number) => void,
): Promise<Found[]> {
  const found = await findEntries(named, (index) => index === named, progress);
  const masked = found[0]?.masked;
  if (!masked?.leaf.payload) return found;
  const { offer, replaces } = bodyOf(masked.leaf);
  const revised = masked.leaf.type === 'offer.revise' ? offer : replaces;
  const isEarlierCopy = (leaf: Leaf): boolean =>
    objectsOf(leaf).includes(revised) &&
    [...masked.hidden].some((text) => mentions(leaf, searchKey(text)));
  return revised
    ? findEntries(0, (index, leaf) => index === named || isEarlierCopy(leaf), progress)
    : found;
}
