// Verifies what a Tanji ledger says, offline. The reader needs a policy file, which
// names the keys that count. He gets it from somebody he trusts, and not from the node that he checks.
import { fromBase64, hasLength, toHex } from '../bytes.js';
import { commandType, sha256Hex, signedBytes } from '../hash.js';
import { checkDocuments, checkPair, checkRetirement, checkRevocation } from './certificate.js';
import { type Check, Report, must } from './check.js';
import { type Checkpoint, type VerifySignature, checkNote } from './checkpoint.js';
import { ledgerOf, readPolicies } from './policy.js';
import {
  type Json,
  type Leaf,
  type Proven,
  type Receipt,
  keysById,
  readSavedProof,
  verifyReceipt,
} from './receipt.js';
import { type Tree, verifyConsistency } from './tree.js';

export { inChinese } from './chinese.js';
export { verifyConsistency };
export type { Check, Checkpoint, Json, Leaf, Proven, Tree, VerifySignature };

export interface Verdict {
  /** Whether every check holds, so that also a quorum of the policy has signed. */
  ok: boolean;
  /**
   * 'committed': everything holds, but the quorum has not signed yet. That is normal in the first
   * second of a new leaf. A lying node could still take it back.
   */
  standing: 'certified' | 'committed' | 'invalid';
  /** Each step and each signature, also the good ones, in the order of the proof. */
  checks: Check[];
  /** The content of the (first) leaf, read from the proven bytes. Null if it is not proven. */
  leaf: Leaf | null;
  /** The leaf's place, and the checkpoint that proves it: leaves, root in base64, time. */
  index: number;
  size: number;
  root: string;
  time: string;
  /** Whose signatures under the checkpoint are valid, named as in the policy. */
  cosigners: string[];
  /** Each receipt of the file with its proven parts. */
  receipts: Proven[];
  /** JSON pointers of what a certificate shows and no receipt proves. */
  unproven: string[];
}

export interface CheckpointVerdict extends Checkpoint {
  ok: boolean;
  standing: Verdict['standing'];
  checks: Check[];
}

type Members = { [name: string]: Json };

/** The receipts in a file, and what it says beside them. */
interface Content {
  receipts: Receipt[];
  revocations: Receipt[];
  documents: string[];
  /** The whole file, if it is the certificate of a retirement. */
  retirement: Members | null;
}

const fileBytesMax = 1 << 20;

function standingOf(checks: Check[]): Verdict['standing'] {
  const failed = checks.filter((check) => !check.ok);
  if (!failed.length) return 'certified';
  return failed.every(({ kind }) => kind === 'quorum') ? 'committed' : 'invalid';
}

function readFile(text: string): Content {
  must(text.length <= fileBytesMax, 'the file is too large');
  const nothingElse = { revocations: [], documents: [], retirement: null };
  if (text.startsWith('c2sp.org/')) return { receipts: [readSavedProof(text)], ...nothingElse };
  const file = JSON.parse(text) as Members;
  const {
    certificate,
    receipt,
    attestation,
    receipts = [],
    revocations = [],
    documents = [],
  } = file;
  must(certificate === undefined || certificate === 1, 'its version is unknown');
  const lists = [receipts, revocations, documents] as unknown as [Receipt[], Receipt[], string[]];
  must(
    lists.every((list) => Array.isArray(list) && list.length <= 16),
    'a list cannot be read',
  );
  const [all, later, texts] = lists;
  if (!all.length) {
    // Certificates of retirements and saved answers of the API have their receipt in a member.
    const single = typeof receipt === 'object' ? receipt : file;
    all.push(single as unknown as Receipt);
    if (attestation) all.push(attestation as unknown as Receipt);
  }
  must(all.length < 3, 'it has more than two receipts');
  const isRetirement = certificate && typeof receipt === 'object';
  return {
    receipts: all,
    revocations: later,
    documents: texts,
    retirement: isRetirement ? file : null,
  };
}

/**
 * Verifies a receipt or a whole certificate. Never throws for bad input: the verdict says what
 * failed. Signatures on commands are checked for the public keys in `keys`; those of the log and its
 * cosigners always are.
 */
export function verifyFile(
  text: string,
  policy: string,
  verifySignature: VerifySignature,
  keys: readonly Uint8Array[] = [],
): Verdict {
  const report = new Report();
  const { checks } = report;
  const policies = report.step('policy', '', () => readPolicies(policy));
  const content = report.step('file', '', () => readFile(text));
  const receipts: Proven[] = [];
  let unproven: string[] = [];
  if (policies && content) {
    const trust = { policies, ledger: ledgerOf(policy), keys: keysById(keys), verifySignature };
    const prove = (receipt: Receipt) => verifyReceipt(receipt, trust, checks);
    receipts.push(...content.receipts.map(prove));
    const [first, second] = receipts as [Proven, Proven?];
    if (second) checkPair(first, second, new Report(checks));
    checkDocuments(content.documents, first, new Report(checks));
    for (const revocation of content.revocations) {
      checkRevocation(first, prove(revocation), new Report(checks));
    }
    if (content.retirement) {
      unproven = checkRetirement(content.retirement, first, new Report(checks));
    }
  }
  const { checkpoint, leaf = null, index = 0 } = receipts[0] || {};
  const { size, root, time, cosigners } = checkpoint || nothing;
  const standing = standingOf(checks);
  const ok = standing === 'certified';
  return { ok, standing, checks, leaf, index, size, root, time, cosigners, receipts, unproven };
}

/**
 * Verifies the receipt of a command that you have sent as `envelope`. The verdict is `ok` only if a certified leaf has
 * exactly the signed bytes. That leaf may be a refusal, so read the outcome and its effects from `leaf`.
 */
export function verifyOutcome(
  envelope: string,
  receipt: string,
  policy: string,
  verifySignature: VerifySignature,
): Verdict {
  const verdict = verifyFile(receipt, policy, verifySignature);
  new Report(verdict.checks).step('command', '', () => {
    const payload = fromBase64((JSON.parse(envelope) as { payload: string }).payload);
    const isIts = payload && sha256Hex(signedBytes(commandType, payload)) === verdict.leaf?.digest;
    must(isIts, 'the command does not match the leaf');
  });
  const standing = standingOf(verdict.checks);
  return { ...verdict, ok: standing === 'certified', standing };
}

const nothing: Checkpoint = { origin: '', size: 0, root: '', time: '', cosigners: [] };

function verifyNote(note: string, policy: string, verify: VerifySignature, report: Report) {
  const policies = report.step('policy', '', () => readPolicies(policy));
  return policies && checkNote(note, policies, verify, report);
}

/** Verifies a signed checkpoint, such as `/log/checkpoint` answers. */
export function verifyCheckpoint(
  note: string,
  policy: string,
  verifySignature: VerifySignature,
): CheckpointVerdict {
  const report = new Report();
  const checkpoint = verifyNote(note, policy, verifySignature, report) || nothing;
  const standing = standingOf(report.checks);
  return { ...checkpoint, ok: standing === 'certified', standing, checks: report.checks };
}

/**
 * Verifies that the log still begins with what an earlier checkpoint said. `answer` is that of
 * `/log/consistency?from=…&to=…`: the proof and the newer checkpoint.
 */
export function verifyGrowth(
  earlier: { size: number; root: string },
  answer: string,
  policy: string,
  verifySignature: VerifySignature,
): CheckpointVerdict {
  const report = new Report();
  const end = answer.indexOf('\n\n');
  const checkpoint = verifyNote(answer.slice(end + 2), policy, verifySignature, report) || nothing;
  report.step('consistency', '', () => {
    const [old, ...hashes] = answer.slice(0, end).split('\n');
    must(old === `old ${earlier.size}`, 'the proof is for another size');
    const [root, newRoot, ...proof] = [earlier.root, checkpoint.root, ...hashes].map(fromBase64);
    must(root && newRoot && proof.every((hash) => hasLength(hash, 32)), 'a hash cannot be read');
    const isSame = verifyConsistency(
      { size: earlier.size, root },
      { size: checkpoint.size, root: newRoot },
      proof as Uint8Array[],
    );
    must(isSame, 'the log no longer begins with what it said before');
  });
  const standing = standingOf(report.checks);
  return { ...checkpoint, ok: standing === 'certified', standing, checks: report.checks };
}

/** Hex of a base64 text, as people compare roots. */
export const hexOf = (base64: string): string => toHex(fromBase64(base64) || new Uint8Array());
