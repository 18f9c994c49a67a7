// What the browser believes: the ledger's newest checkpoint, signed by enough members, which has to
// contain everything that this browser has seen before. Nothing is marked as checked without it.
// Its signers must follow from the pin, or without one from those of the last visit.
import { sha256Hex } from '../../../js/src/hash.js';
import { type Pin, followsFrom, originOf } from '../../../js/src/proof/pin.js';
import {
  type Check,
  type CheckpointVerdict,
  type Leaf,
  type Verdict,
  verifyFile,
  verifyGrowth,
} from '../../../js/src/proof/verify.js';
import { recallJson, remember } from '../memory.js';
import { Refused, askJson, askText, nodeAddress } from '../node.js';
import { count, say } from '../text.js';
import { setZone } from '../zone.js';
import { keepPin, membersOf, recallPin, versionOf } from './pin.js';
import { withSignatures } from './signature.js';

/** The file with which a ledger begins. Its SHA-256 is the ledger's id. */
export interface Genesis {
  name: { zh: string; en: string };
  origin: string;
  utc_offset_minutes: number;
  members: { member: string; name: { zh: string; en: string }; region: string }[];
  /** Only in the file of a successor: the file of the ledger before. It has the other members. */
  before?: Genesis;
}

/** What this browser remembers of a ledger. */
export interface Memory {
  /** The id of the first ledger. Successors go on with its log. */
  ledger: string;
  policy: string;
  size: number;
  root: string;
  time: string;
  seen: number;
  /** What the log's entries have proven under this policy. */
  proven?: Pick<Trust, 'ledger' | 'genesis' | 'isFounding'>;
}

export interface Trust {
  /** The id that people compare. A successor has its own. */
  ledger: string;
  /** The id of the ledger with which the log began. */
  first: string;
  genesis: Genesis;
  policy: string;
  /**
   * Whether the members that sign follow from the ledger's id. If nodes were exchanged later, this
   * browser knows them only from the node.
   */
  isFounding: boolean;
  /** Signed, and a continuation of what was remembered. */
  checkpoint: CheckpointVerdict;
  /** What was remembered when the page was opened. Null on the first visit. */
  before: Memory | null;
}

/** A check has failed, so nothing that the node says can be proven. */
export class Distrust extends Error {
  readonly check: Check;

  constructor(check: Check) {
    super(check.why);
    this.check = check;
  }
}

/** The check that an error stands for. Null if the node only gave no answer. */
export function checkOf(error: unknown): Check | null {
  if (error instanceof Refused) return null;
  if (error instanceof Distrust) return error.check;
  return { kind: 'receipt', name: '', ok: false, why: `the answer cannot be read: ${error}` };
}

export const fail = (kind: string, why: string): never => {
  throw new Distrust({ kind, name: '', ok: false, why });
};

/** Throws the first check that failed. */
export function mustHold(verdict: { ok: boolean; checks: Check[] }): void {
  const failed = verdict.checks.find(({ ok }) => !ok);
  if (failed) throw new Distrust(failed);
  if (!verdict.ok) fail('quorum', 'the proof is not complete');
}

const memoryName = (): string => `ledger ${nodeAddress()}`;
export const recallLedger = (): Memory | null => recallJson<Memory>(memoryName());

type Earlier = Pick<Memory, 'size' | 'root'>;

/** The newest checkpoint. The earlier one has to be a part of it. */
async function readGrowth(
  known: Earlier,
  policy: Promise<string> | string,
): Promise<CheckpointVerdict> {
  const [answer, keys] = await Promise.all([askText(`log/consistency?from=${known.size}`), policy]);
  const verdict = await withSignatures((isSigned) => verifyGrowth(known, answer, keys, isSigned));
  mustHold(verdict);
  return { ...verdict, cosigners: membersOf(verdict.cosigners) };
}

const leafOfMembership = async (number: number): Promise<number> =>
  (await askJson<{ leaf_index: number }>(`v1/memberships/${number}`)).leaf_index;

/**
 * The alliance may have lost its last entries and begun again before them. Nothing in this browser can prove
 * that, so the reader decides.
 */
async function explain(fault: unknown, policy: string, known: Memory): Promise<never> {
  const isOther = originOf(known.policy) !== originOf(policy);
  const kept = isOther ? await leafOfMembership(1).catch(() => 0) : 0;
  if (!kept || known.size <= kept) throw fault;
  const [all, left] = [count(known.size), count(kept)];
  return fail(
    'lost',
    say(
      `您上次看到 ${all} 条。本节点说，成员丢失了数据，账本保留前 ${left} 条重新开始，之后的内容不再有效。`,
      `You have seen ${all} entries. This node says that the members lost data and began again with the first ${left}. What came after them no longer counts.`,
    ),
  );
}

/** A new demo or test ledger at an address that was used before. A forged ledger would look the same. */
function failAsOther(before: string, now: string): never {
  const [earlier, later] = [before, now].map((id) => `${id.slice(0, 16)}…`);
  return fail(
    'replaced',
    say(
      `您上次在这个网址看到的账本编号是 ${earlier}，现在是 ${later}。`,
      `At your last visit, this address had the ledger ${earlier} Now it has ${later}`,
    ),
  );
}

const demoOrigin = 'tanji.example/demo';

/** Begins as on the first visit. Keys stay, and so does their pin, unless it is that of a throw-away demo. */
export function forgetLedger(): void {
  if (originOf(recallPin()?.policy ?? '') === demoOrigin) keepPin(null);
  remember(memoryName(), null);
  location.reload();
}

interface Begun {
  public: { ledger: string; genesis: string };
}

async function proveEntry(index: number, receipt: string, policy: string): Promise<Verdict> {
  const verdict = await withSignatures((isSigned) => verifyFile(receipt, policy, isSigned));
  mustHold(verdict);
  if (verdict.index !== index) fail('leaf', 'the receipt is for another entry');
  return verdict;
}

async function readLeaf(index: number, size: number, policy: string): Promise<Leaf> {
  const receipt = await askText(`v1/leaves/${index}/receipt?size=${size}`);
  return (await proveEntry(index, receipt, policy)).leaf as Leaf;
}

const states = (leaf: Leaf, policy: string): boolean =>
  sha256Hex(policy) === leaf.effects.policy?.digest;

/**
 * The first leaf of the ledger that the members keep now, and the one that states the digest of this policy.
 * Both are that of genesis until nodes have changed, or until a successor goes on with the log.
 */
async function readStating(policy: string, size: number, founding: Leaf): Promise<[Leaf, Leaf]> {
  if (states(founding, policy)) return [founding, founding];
  const number = versionOf(policy);
  const index = await leafOfMembership(1);
  const begin = index ? await readLeaf(index, size, policy) : founding;
  return [
    begin,
    number === 1 ? begin : await readLeaf(await leafOfMembership(number), size, policy),
  ];
}

const signatureChecks = new Set(['policy', 'log', 'cosignature', 'quorum']);

/** The checkpoint under which an entry was proven. */
function checkpointOf({ receipts, checks, ok, standing }: Verdict): CheckpointVerdict {
  const checkpoint = receipts[0]?.checkpoint;
  if (!checkpoint) return fail('receipt', 'the receipt has no checkpoint');
  const cosigners = membersOf(checkpoint.cosigners);
  return {
    ...checkpoint,
    cosigners,
    ok,
    standing,
    checks: checks.filter(({ kind }) => signatureChecks.has(kind)),
  };
}

// Everything is asked for at once. The receipt of the first entry also brings the newest checkpoint.
// On later visits the newest one is that which contains the remembered one, and the ledger's id says
// that both begin with the same entry.
async function establish(before = recallLedger()): Promise<Trust> {
  const asked = askText('log/policy');
  const growth =
    before &&
    readGrowth(before, asked).catch(async (fault: unknown) => explain(fault, await asked, before));
  growth?.catch(() => undefined); // thrown below, unless another ledger is the cause
  // A wallet opens daily. A log that continues the remembered one still has the entries that were proven in it.
  if (before?.proven && location.hash.startsWith('#/wallet') && (await asked) === before.policy) {
    const checkpoint = await growth?.catch(() => null);
    const { proven, ledger: first, policy } = before;
    if (checkpoint) return accept({ ...proven, first, policy, checkpoint, before });
  }
  const [policy, receipt] = await Promise.all([asked, askText('v1/leaves/0/receipt')]);
  const proven = await proveEntry(0, receipt, policy);
  const founding = proven.leaf as Leaf;
  const { ledger: first, genesis } = (founding as unknown as Begun).public;
  if (before && before.ledger !== first) failAsOther(before.ledger, first);
  const checkpoint = (await growth) ?? checkpointOf(proven);
  const [begin, stating] = await readStating(policy, checkpoint.size, founding);
  if (!states(stating, policy)) {
    fail('policy', 'the policy is not the one that the ledger states');
  }
  const isFounding = stating === founding;
  const { ledger } = (begin as unknown as Begun).public;
  const found = { ledger, first, genesis: JSON.parse(genesis) as Genesis, policy, isFounding };
  return accept({ ...found, checkpoint, before });
}

const follows = async (pin: Pin, { ledger, policy }: Trust): Promise<boolean> =>
  pin.ledger === ledger && followsFrom(pin, policy, askText, withSignatures);

export const failAsUnendorsed = (): never =>
  fail(
    'pin',
    say(
      '节点提供的签名密钥无法由账本证实。如成员单位确已更换节点，请在收银台或核查台锁定 tanji trust update 保存的策略文件。',
      'The keys that this node names do not follow from the ledger. If the members have replaced their nodes, pin the policy file that tanji trust update saves, at the till or the verifier console.',
    ),
  );

async function advancePin(pin: Pin, made: Trust): Promise<void> {
  if (pin.ledger !== made.ledger)
    fail(
      'pin',
      say(
        '本节点的账本不是锁定的账本。如成员单位已启用后继账本，请在收银台或核查台重新锁定。',
        'This node has another ledger than the pinned one. If the members have founded a successor, pin it at the till or the verifier console.',
      ),
    );
  if (!(await follows(pin, made))) failAsUnendorsed();
  keepPin({ ...pin, policy: made.policy });
}

/** A reader has no files to pin, and so decides with a button. */
async function checkAgainstLastVisit(before: Memory, made: Trust): Promise<void> {
  const { policy, proven, ledger: first } = before;
  if (policy === made.policy || (await follows({ ledger: proven?.ledger ?? first, policy }, made)))
    return;
  const id = `${made.ledger.slice(0, 16)}…`;
  fail(
    'signers',
    say(
      `本节点的账本编号是 ${id}，但它现在的签名方未经您上次看到的签名方认可。`,
      `This node has the ledger ${id} Those who signed at your last visit have not endorsed its present signers.`,
    ),
  );
}

async function accept(made: Trust): Promise<Trust> {
  const pin = recallPin();
  if (pin) await advancePin(pin, made);
  else if (made.before) await checkAgainstLastVisit(made.before, made);
  setZone(made.genesis.utc_offset_minutes);
  keep(made);
  return made;
}

function memoryOf({ first, policy, checkpoint, ledger, genesis, isFounding }: Trust): Memory {
  const { size, root, time } = checkpoint;
  return {
    ledger: first,
    policy,
    size,
    root,
    time,
    seen: Date.now(),
    proven: { ledger, genesis, isFounding },
  };
}

const keep = (made: Trust): void => remember(memoryName(), JSON.stringify(memoryOf(made)));

let current: Promise<Trust> | null = null;

/** After a failure, the next question begins anew. A wall goes on for weeks. */
function attempt(made: Promise<Trust>): Promise<Trust> {
  current = made;
  made.catch(() => {
    if (current === made) current = null;
  });
  return made;
}

/** The checkpoint that all proofs of this page lead to. Rejects with Distrust or Refused. */
export const trust = (): Promise<Trust> => current ?? attempt(establish());

async function renewed(known: Trust): Promise<Trust> {
  try {
    const made = { ...known, checkpoint: await readGrowth(known.checkpoint, known.policy) };
    keep(made);
    return made;
  } catch (error) {
    if (error instanceof Refused) return known; // the node is busy: what was proven stays so
    // The nodes may have changed while the page was open. Then the log states another policy.
    const policy = await askText('log/policy').catch(() => known.policy);
    if (policy === known.policy) throw error;
    return { ...(await establish(memoryOf(known))), before: known.before };
  }
}

/** Reads a newer checkpoint, because something has happened since. */
export const renewTrust = (): Promise<Trust> => attempt(trust().then(renewed));
