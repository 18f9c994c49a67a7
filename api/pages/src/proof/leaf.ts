// Proofs of single entries of the log.
import { type Check, type Leaf, verifyFile } from '../../../js/src/proof/verify.js';
import { askText, pause } from '../node.js';
import { sum } from '../text.js';
import { withSignatures } from './signature.js';
import { type Trust, fail, mustHold, renewTrust, trust } from './trust.js';

export interface ProvenLeaf {
  index: number;
  leaf: Leaf;
  /** The body of the signed command. Empty if the command is not public. */
  body: { [name: string]: unknown };
  checks: Check[];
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

async function prove(index: number): Promise<ProvenLeaf> {
  const at = await trustWith(index);
  const receipt = await askText(`v1/leaves/${index}/receipt?size=${at.checkpoint.size}`);
  const verdict = await withSignatures((isSigned) => verifyFile(receipt, at.policy, isSigned));
  mustHold(verdict);
  if (verdict.index !== index || verdict.root !== at.checkpoint.root) {
    fail('path', 'the receipt is for another entry');
  }
  const leaf = verdict.leaf as Leaf;
  const { body } = JSON.parse(leaf.payload ?? '{"body":{}}') as { body: ProvenLeaf['body'] };
  return { index, leaf, body, checks: verdict.checks };
}

/** The entry, if the signed checkpoint contains it. Rejects with Distrust or Refused. */
export function proveLeaf(index: number): Promise<ProvenLeaf> {
  let proven = known.get(index);
  if (!proven) {
    proven = prove(index);
    proven.catch(() => known.delete(index)); // another attempt may succeed
    known.set(index, proven);
  }
  return proven;
}

/** The points that an entry moves to this bucket. */
export const pointsTo = (bucket: 'redeemed' | 'expired', { effects }: Leaf): bigint =>
  sum((effects.points ?? []).filter(({ to }) => to === bucket).map(({ amount }) => amount));

/** How many points of a refund had expired. The shop pays them back, but the customer does not get them. */
export const expiredIn = ({ leaf }: { leaf: Leaf }): bigint => pointsTo('expired', leaf);
