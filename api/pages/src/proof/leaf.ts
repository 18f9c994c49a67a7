// Proofs of single entries of the log.
import { fromBase64, fromHex, toBase64 } from '../../../js/src/bytes.js';
import type { Leaf as Listed } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { rootOf } from '../../../js/src/proof/tree.js';
import { type Check, type Leaf, verifyFile } from '../../../js/src/proof/verify.js';
import { askJson, askText, isWithheld, pause } from '../node.js';
import { sum } from '../text.js';
import { maskEntry, orderIn } from './mask.js';
import { withSignatures } from './signature.js';
import { type Trust, fail, mustHold, renewTrust, trust } from './trust.js';

export interface ProvenLeaf {
  index: number;
  leaf: Leaf;
  /** The body of the signed command. Empty if the command is not public. */
  body: { [name: string]: unknown };
  checks: Check[];
  /** The ID of the order, if a registrar has withheld the entry. Then `leaf` is its masked form. */
  order?: string;
}

const attemptsMax = 8;
const known = new Map<number, Promise<ProvenLeaf>>();

/** A node names an entry once it is committed. The cosignatures arrive a moment later. */
async function trustWith(index: number): Promise<Trust> {
  let at = await trust();
  for (let attempt = 0; index >= at.checkpoint.size; attempt += 1) {
    if (attempt === attemptsMax) fail('quorum', 'too few members have signed this entry yet');
    await pause(attempt * 300);
    at = await renewTrust();
  }
  return at;
}

function provenOf(index: number, leaf: Leaf, checks: Check[]): ProvenLeaf {
  const { body } = JSON.parse(leaf.payload ?? '{"body":{}}') as { body: ProvenLeaf['body'] };
  return { index, leaf, body, checks };
}

async function proveByReceipt(index: number): Promise<ProvenLeaf> {
  const at = await trustWith(index);
  const receipt = await askText(`v1/leaves/${index}/receipt?size=${at.checkpoint.size}`);
  const verdict = await withSignatures((isSigned) => verifyFile(receipt, at.policy, isSigned));
  mustHold(verdict);
  if (verdict.index !== index || verdict.root !== at.checkpoint.root) {
    fail('path', 'the receipt is for another entry');
  }
  return provenOf(index, verdict.leaf as Leaf, verdict.checks);
}

/** The order at `orderIndex`, if it names this masked entry, and the hash that the entry must have in the tree. */
export async function proveOrder(orderIndex: number, index: number, masked: string) {
  const { leaf, checks } = await proveByReceipt(orderIndex);
  const order = orderIn(leaf);
  if (
    order?.about !== index ||
    order.digest !== sha256Hex(masked) ||
    maskEntry(masked)?.text !== masked
  )
    return fail('order', 'no order names this masked entry');
  return { id: leaf.id, checks, hash: fromHex(order.subject) ?? new Uint8Array() };
}

/** The hashes of an inclusion or consistency proof (docs/formats.md §7.1 and §8). */
export async function readHashes(path: string): Promise<Uint8Array[]> {
  const [proof = ''] = (await askText(path)).split('\n\n');
  return (proof.match(/^\S{43}=$/gm) ?? []).map((hash) => fromBase64(hash) ?? new Uint8Array());
}

async function proveMasked(index: number): Promise<ProvenLeaf> {
  const { text, withheld_by: orderIndex } = await askJson<Listed>(`v1/leaves/${index}`);
  if (orderIndex === undefined) return proveByReceipt(index); // the order was just lifted
  const { id, hash, checks } = await proveOrder(orderIndex, index, text);
  const { size, root } = (await trustWith(index)).checkpoint;
  const path = await readHashes(`log/proof/${index}?size=${size}`);
  if (toBase64(rootOf(index, size, hash, path)) !== root)
    fail('path', 'the entries are not those that the members signed');
  const named = { kind: 'order', name: '', ok: true, why: '' };
  return { ...provenOf(index, JSON.parse(text) as Leaf, [...checks, named]), order: id };
}

/** The entry, if the signed checkpoint contains it. Rejects with Distrust or Refused. */
export function proveLeaf(index: number): Promise<ProvenLeaf> {
  let proven = known.get(index);
  if (!proven) {
    proven = proveByReceipt(index).catch((fault: unknown) =>
      isWithheld(fault) ? proveMasked(index) : Promise.reject(fault),
    );
    proven.catch(() => known.delete(index)); // another attempt may succeed
    known.set(index, proven);
  }
  return proven;
}

/** An order to withhold, or its lifting, changes what the node shows of entries that were proven before. */
export const forgetLeaves = (): void => known.clear();

/** The points that an entry moves to this bucket. */
export const pointsTo = (bucket: 'redeemed' | 'expired', { effects }: Leaf): bigint =>
  sum((effects.points ?? []).filter(({ to }) => to === bucket).map(({ amount }) => amount));

/** How many points of a refund had expired. The shop pays them back, but the customer does not get them. */
export const expiredIn = ({ leaf }: { leaf: Leaf }): bigint => pointsTo('expired', leaf);
