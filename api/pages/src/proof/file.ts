// Receipts and certificates as files, checked without a node.
import { type CompactVerdict, isCompact, verifyCompact } from '../../../js/src/compact.js';
import { toHex } from '../../../js/src/bytes.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { policyOfGenesis } from '../../../js/src/proof/pin.js';
import { leafHash } from '../../../js/src/proof/tree.js';
import { type Check, type Verdict, verifyFile } from '../../../js/src/proof/verify.js';
import { recall, remember } from '../memory.js';
import { askText, nodeAddress } from '../node.js';
import { setZone } from '../zone.js';
import { withSignatures } from './signature.js';
import { hashAt } from './tile.js';
import { type Genesis, recallLedger, trust } from './trust.js';

/** Keeps what somebody has chosen to believe: a policy, or a genesis file. Returns false for others. */
export function pin(text: string): boolean {
  try {
    const isGenesis = text.includes('"tanji":"genesis/1"') || text.includes('"tanji": "genesis/1"');
    const isPolicy = /^quorum \S+$/m.test(text) && /^log \S+$/m.test(text);
    if (!isGenesis && !isPolicy) return false;
    remember('policy', isGenesis ? policyOfGenesis(text) : text);
    remember('policy ledger', isGenesis ? sha256Hex(text) : null);
    if (isGenesis) setZone((JSON.parse(text) as Genesis).utc_offset_minutes);
    return true;
  } catch {
    return false;
  }
}

interface Known {
  policy: string;
  isPinned: boolean;
  /** The id of the policy's ledger. Empty for a policy that somebody wrote. */
  ledger: string;
}

/** What files are checked against: a pinned policy, else that of the ledger that was last seen. */
export async function policyForFiles(): Promise<Known | null> {
  const pinned = recall('policy');
  if (pinned) return { policy: pinned, isPinned: true, ledger: recall('policy ledger') ?? '' };
  if (!nodeAddress()) return null;
  const last = recallLedger();
  const seen = last ? { ...last, ...last.proven } : await trust().catch(() => null);
  return seen && { policy: seen.policy, isPinned: false, ledger: seen.ledger };
}

const patienceMs = 5_000;

/** What the node says, if it does so soon. */
function soon<T>(answer: Promise<T>): Promise<T | null> {
  const tooLate = new Promise<null>((resolve) => setTimeout(() => resolve(null), patienceMs));
  return Promise.race([answer.catch(() => null), tooLate]);
}

const otherHistory: Check = {
  kind: 'history',
  name: '',
  ok: false,
  why: 'the members have signed this file, but the node of this page has another entry in its place',
};

/** The hash that the node has in the place of an entry. Null if it has none, or does not say it soon. */
async function hashOfNode(index: number): Promise<string | null> {
  const size = Number((await soon(askText('log/checkpoint')))?.split('\n')[1]);
  return index < size ? soon(hashAt(index, size)) : null;
}

/** The members may have signed two histories. A file is not genuine if this node has something else in its place. */
async function compareWithNode<T extends Verdict>(verdict: T): Promise<T> {
  if (!verdict.ok || !nodeAddress()) return verdict;
  const theirs = await hashOfNode(verdict.index);
  const isSame = theirs === null || theirs === toHex(leafHash(JSON.stringify(verdict.leaf)));
  return isSame
    ? verdict
    : { ...verdict, ok: false, standing: 'invalid', checks: [otherHistory, ...verdict.checks] };
}

/** A person's entry does not name its ledger, so the ID in its certificate is compared with the known one. */
async function checkUnder(
  text: string,
  { policy, ledger }: Pick<Known, 'policy' | 'ledger'>,
): Promise<Verdict | CompactVerdict> {
  const verdict = await checkFile(text, policy);
  const isOpen = ledger && verdict.unproven.includes('/ledger');
  return compareWithNode(
    isOpen ? await checkFile(text, `${policy}\n# ledger ${ledger}\n`) : verdict,
  );
}

/** Checks what somebody has chosen. Null if nobody has said whose signatures count. */
export async function checkChosen(text: string): Promise<Verdict | CompactVerdict | null> {
  const known = await policyForFiles();
  if (!known) return null;
  const verdict = await checkUnder(text, known);
  const isDecided = verdict.standing !== 'invalid' || verdict.checks.includes(otherHistory);
  if (isDecided || known.isPinned || !nodeAddress()) return verdict;
  // Other members may have signed it than those that this browser remembers.
  const newest = await soon(trust());
  return newest && newest.policy !== known.policy ? checkUnder(text, newest) : verdict;
}

/** Also takes the text in the code of a printed certificate. */
export const checkFile = (text: string, policy: string): Promise<Verdict | CompactVerdict> =>
  withSignatures((isSigned) =>
    (isCompact(text) ? verifyCompact : verifyFile)(text, policy, isSigned),
  );
