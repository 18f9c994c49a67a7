// What the ledger did with a command, from its certified receipt and never from the reply around it. The ledger's ID
// determines the founding voters, and their hand-over certificates all later ones (proof/pin.ts).
import { toHex } from './bytes.js';
import { connect } from './client.js';
import type { Outcome, Problem } from './contract.js';
import { sha256Hex } from './hash.js';
import { verifySignature } from './keys.js';
import { type AskText, type Pin, followsFrom, pinOfFile, pinOfGenesis } from './proof/pin.js';
import { type VerifySignature, verifyOutcome } from './proof/verify.js';
import { type Refusal, refuse } from './refusal.js';
import type { Request } from './transport.js';
import type { Surroundings } from './types.js';

export interface PinOptions extends Pick<Surroundings, 'nodes' | 'request' | 'verifySignature'> {
  /** The id of the ledger, from somebody whom you trust and not from the node. */
  ledger: string;
  /** The file that `tanji trust update` saves. Only needed if voters have changed without a hand-over certificate. */
  policy?: string;
}

const otherLedger = {
  code: 'wrong_ledger',
  detail: 'The node or the policy belongs to another ledger',
  detail_zh: '节点或策略文件属于另一个账本',
} as const;
const otherVoters = {
  code: 'wrong_ledger',
  detail:
    'The voters that the node names do not follow from the ledger. If the members have replaced their nodes, pass the file that tanji trust update saves as policy',
  detail_zh:
    '节点提供的投票节点无法由账本证实。如成员单位确已更换节点，请将 tanji trust update 保存的文件作为 policy 传入',
} as const;
/** Each caller adds its own advice. */
const unproven = { code: 'outcome_unknown', retryable: true } as const;

const signaturesKept = 1000;

/** Receipts share their checkpoint, whose signatures cost far more than their Merkle paths. */
function memoised(verify: VerifySignature): VerifySignature {
  const known = new Map<string, boolean>();
  return (...parts) => {
    const key = parts.map(toHex).join();
    if (known.size >= signaturesKept) known.clear();
    if (!known.has(key)) known.set(key, verify(...parts));
    return known.get(key) === true;
  };
}

/** A client parses every answer, so this one gets each body as a JSON string. */
function textClient(
  { nodes, request }: Pick<PinOptions, 'nodes' | 'request'>,
  patienceMs: number,
): AskText {
  const quoting: Request = async (...asked) => {
    const answer = await request(...asked);
    return answer.status < 400 ? { ...answer, body: JSON.stringify(answer.body) } : answer;
  };
  const client = connect(nodes, quoting, patienceMs);
  return (path) => client.call(`/${path}`);
}

/** Resolves only if the outcome's receipt proves that the ledger applied this envelope's command. */
export type RequireApplied = (envelope: string, outcome: Outcome) => Promise<void>;

/** Whether the problem's receipt proves that the ledger refused this envelope's command for that reason. */
export const isProvenRefusal = async (
  requireApplied: RequireApplied,
  envelope: string,
  { code, outcome }: Partial<Problem>,
): Promise<boolean> =>
  !!outcome?.receipt &&
  requireApplied(envelope, outcome).then(
    () => false,
    (proven: Refusal) => proven.code === code && !proven.isPending,
  );

/** Moves the pin to the node's voters. False if those do not follow from it. */
async function advance(pin: Pin, ask: AskText, isSigned: VerifySignature): Promise<boolean> {
  const policy = await ask('log/policy');
  const follows = await followsFrom(pin, policy, ask, (check) => check(isSigned));
  if (follows) pin.policy = policy;
  return follows;
}

/** Asks the nodes nothing until a receipt lacks the quorum of the pin. */
export function receiptCheck(
  pin: Pin,
  options: Omit<PinOptions, 'ledger'>,
  patienceMs: number,
): RequireApplied {
  const ask = textClient(options, patienceMs);
  const isSigned = memoised(options.verifySignature || verifySignature);
  /** The commands of a group share one attempt. */
  let advancing: Promise<unknown> | null = null;

  return async (envelope, outcome) => {
    const { command, receipt, result } = { ...outcome }; // a node can also answer null
    const verify = () =>
      verifyOutcome(envelope, JSON.stringify(receipt || {}), pin.policy, isSigned);
    let verdict = verify();
    if (!verdict.ok) {
      // The members may have changed their nodes.
      await (advancing ||= advance(pin, ask, isSigned)
        .catch(() => null)
        .then(() => (advancing = null)));
      verdict = verify();
    }
    if (!verdict.ok || !verdict.leaf || verdict.leaf.id !== command) throw refuse(unproven, true);
    const { redemption } = verdict.leaf.effects;
    if (result?.hold_until && result.hold_until !== redemption?.until) throw refuse(unproven, true);
    if (verdict.leaf.outcome === 'applied') return;
    const code = verdict.leaf.code as Problem['code'];
    throw refuse({
      code,
      outcome,
      detail: 'the ledger refused this',
      detail_zh: '账本已拒绝该操作',
    });
  };
}

/** Refuses a node with another ledger, or with voters that do not follow from it. */
export async function pinLedger(options: PinOptions, patienceMs: number): Promise<RequireApplied> {
  const ask = textClient(options, patienceMs);
  const genesis = await ask('v1/genesis');
  if (sha256Hex(genesis) !== options.ledger) throw refuse(otherLedger);
  const pin = options.policy ? pinOfFile(options.policy) : pinOfGenesis(genesis);
  if (pin?.ledger !== options.ledger) throw refuse(otherLedger);
  if (!(await advance(pin, ask, options.verifySignature || verifySignature)))
    throw refuse(otherVoters);
  return receiptCheck(pin, options, patienceMs);
}
