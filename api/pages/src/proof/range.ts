// Consecutive entries of the log, proven together. However many they are, the node answers three requests at most:
// the entries, the inclusion proof of the first, and the consistency proof from the last to the checkpoint. Each withheld
// entry costs one more, for its order.
import { fromBase64 } from '../../../js/src/bytes.js';
import type { Leaf as Listed } from '../../../js/src/contract.js';
import { leafHash, verifyConsistency } from '../../../js/src/proof/tree.js';
import type { Checkpoint, Leaf } from '../../../js/src/proof/verify.js';
import { type Page, askJson } from '../node.js';
import { proveOrder, readHashes } from './leaf.js';
import { append, rootOf } from './root.js';
import { fail } from './trust.js';

/** `order` is the ID of the order that withholds it. */
export type RangeLeaf = Leaf & { order?: string };

const bytesOf = (base64: string): Uint8Array => fromBase64(base64) ?? new Uint8Array();

/** The left siblings on an entry's path are the roots of the complete subtrees before it. The largest comes first. */
function peaksBefore(index: number, size: number, path: Uint8Array[]): Uint8Array[] {
  const peaks: Uint8Array[] = [];
  for (let width = 1; width <= index; width *= 2) {
    const node = Math.floor(index / width);
    if (node % 2 === 1) peaks.unshift(path.shift() ?? fail('path', 'the path is too short'));
    else if ((node + 1) * width < size) path.shift();
  }
  return peaks;
}

/**
 * The entries from `from` up to `end`, if the checkpoint contains them. Rejects with Distrust or Refused.
 * REQUIRES: from < end <= size.
 */
export async function proveRange(
  from: number,
  end: number,
  { size, root }: Checkpoint,
): Promise<RangeLeaf[]> {
  const [{ data }, path, growth] = await Promise.all([
    askJson<Page<Listed>>(`v1/leaves?from=${from}&limit=${end - from}&consistency=local`),
    readHashes(`log/proof/${from}?size=${size}`),
    end < size ? readHashes(`log/consistency?from=${end}&to=${size}`) : [],
  ]);
  if (data.length !== end - from) fail('path', 'the node left out entries');
  const peaks = peaksBefore(from, size, path);
  const orders = await Promise.all(
    data.map(({ text, withheld_by: at }, i) => (at ? proveOrder(at, from + i, text) : null)),
  );
  data.forEach(({ text }, i) => append(peaks, from + i, orders[i]?.hash ?? leafHash(text)));
  if (!verifyConsistency({ size: end, root: rootOf(peaks) }, { size, root: bytesOf(root) }, growth))
    fail('path', 'the entries are not those that the members signed');
  return data.map(({ text }, i) => ({ ...(JSON.parse(text) as Leaf), order: orders[i]?.id }));
}
