// The rule that decides whose signatures count: only a quorum of the newest known voters can name new ones.
// ledger/verify/audit/signers.h has the same rule, and both are tested with tests/vectors/signers.json.
import { fromBase64, toBase64, toHex, utf8 } from '../bytes.js';
import { type VerifySignature, readNote, readText } from './checkpoint.js';
import { type Policy, isMet, readPolicies } from './policy.js';
import { splitProof } from './receipt.js';
import { leafHash, rootOf } from './tree.js';

export interface Voter {
  member: string;
  log: string;
  cosign: string;
}

/** A genesis file or a successor's file. */
export interface Founding {
  nodes?: (Voter & { voter: boolean })[];
  consensus?: { min_cosigners: number | null };
  /** Only in the file of a successor, all of whose nodes vote. */
  plan?: { nodes: Voter[] };
  before?: Founding;
}

export const minCosigners = ({ consensus, plan, before }: Founding): number =>
  plan && before
    ? Math.min(minCosigners(before), plan.nodes.length)
    : (consensus?.min_cosigners ?? 0);

/** The policy of one list of voters, without its first line. */
export function policyOfVoters(list: Voter[], least: number): string {
  const voters = [...list].sort((a, b) => (a.member < b.member ? -1 : 1));
  const faulty = Math.floor((voters.length - 1) / 3);
  const quorum = Math.ceil((voters.length + faulty + 1) / 2);
  return [
    ...voters.map(({ log }) => `log ${log}`),
    ...voters.map(({ member, cosign }) => `witness ${member} ${cosign}`),
    `group alliance ${Math.max(quorum, least)} ${voters.map(({ member }) => member).join(' ')}`,
    'quorum alliance\n',
  ].join('\n');
}

/** A leaf with its tlog-proof, as in a hand-over certificate or a receipt. */
export interface LeafProof {
  leaf: string;
  proof: string;
}

/** Malformed input proves nothing. */
function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}

/** The leaf's place, if it is in the tree of its checkpoint and not older than these voters. Checks no signature. */
export const placeOf = (
  { leaf, proof }: LeafProof,
  voters: Policy,
): { index: number; note: string } | null =>
  orNull(() => {
    const [[first = '', ...hashes], note] = splitProof(proof);
    const index = Number(/^index (0|[1-9]\d*)$/.exec(first)?.[1]);
    const [{ size, root }] = readText(readNote(note)[0], [voters]);
    const path = hashes.map((hash) => fromBase64(hash) as Uint8Array);
    const isInTree =
      path.every(({ length }) => length === 32) &&
      toBase64(rootOf(index, size, leafHash(leaf), path)) === root;
    return isInTree && index + 1 >= voters.from ? { index, note } : null;
  });

/** It needs no known log signature, which a large certificate may have dropped. */
const haveCosigned = (voters: Policy, note: string, isSigned: VerifySignature): boolean =>
  orNull(() => {
    const [text, lines] = readNote(note);
    const [{ size }] = readText(text, [voters]);
    const cosigners = voters.keys.filter(({ line, witness, key }) =>
      lines.some(({ name, id, signature }) => {
        if (!witness || line !== `${name} ${id}` || signature.length !== 72) return false;
        const time = parseInt(toHex(signature.subarray(0, 8)), 16);
        return isSigned(utf8(`cosignature/v1\ntime ${time}\n${text}`), signature.subarray(8), key);
      }),
    );
    return size >= voters.from && isMet(voters, new Set(cosigners.map(({ witness }) => witness)));
  }) ?? false;

/** The voters that the leaf names, which for a joint phase are the new ones. */
const advance = (
  voters: Policy,
  least: number,
  handover: LeafProof,
  isSigned: VerifySignature,
): Policy | null =>
  orNull(() => {
    const place = placeOf(handover, voters);
    if (!place || !haveCosigned(voters, place.note, isSigned)) return null;
    const leaf = JSON.parse(handover.leaf) as {
      class: string;
      type: string;
      public: { voters: Voter[] };
    };
    if (leaf.class !== 'system' || leaf.type !== 'membership.change') return null;
    const [next] = readPolicies(policyOfVoters(leaf.public.voters, least));
    // A successor's tree also has the changes of the ledgers before.
    return next?.origin === voters.origin ? { ...next, from: place.index + 1 } : null;
  });

/** Whether these voters have cosigned the checkpoint, or any to whom the certificates lead. `least` is minCosigners(). */
export function vouchFor(
  pinned: Policy,
  least: number,
  handovers: LeafProof[],
  note: string,
  isSigned: VerifySignature,
): boolean {
  let voters = pinned;
  for (const handover of handovers) {
    if (haveCosigned(voters, note, isSigned)) return true;
    voters = advance(voters, least, handover, isSigned) ?? voters;
  }
  return haveCosigned(voters, note, isSigned);
}
