// Codes that a shop took on trust in this browser while it had no line, up to a sum that it allows. Each is kept until
// the ledger has sold it, whichever key of the shop is open then. What the shop gets nothing for stays until somebody
// has seen it.
import type { Refusal } from '../../../js/src/client.js';
import type { Redemption } from '../../../js/src/contract.js';
import { type Command, compose, envelopeOf, fresh } from '../command.js';
import { recall, remember } from '../memory.js';
import type { Refused } from '../node.js';
import { client } from '../parts/client.js';
import { sendSigned } from '../parts/signing.js';
import { pointsTo } from '../proof/leaf.js';
import { say, sum } from '../text.js';
import { type Sent, forget as forgetSent, hasUnseenSale, noteSold, wasSoldHere } from './outbox.js';
import { type Shown, proofIn } from './pickup.js';
import type { Till } from './till.js';

/**
 * Words of one length, so that a full store can take the change. `amiss`: it is paid as entered, but the order was for
 * more points or another quantity. After the others but the first, the shop gets nothing.
 */
export type Fate = 'waits' | 'amiss' | 'other' | 'doubt' | 'wrong' | 'spent' | 'short';

/** What the cashier has entered. The points are for all items. */
export type Handed = Pick<Redemption, 'points' | 'quantity'>;

export interface Trusted extends Shown {
  /** What the shop gets nothing for, once that is known. */
  points: string;
  /** Absent in what 0.7.0 stored. */
  quantity?: number;
  /** Only if it is `amiss` or `short`. */
  order?: Handed;
  /** What was ordered. The code does not say, so it is absent until a node has shown the order. */
  title?: Redemption['title'];
  /** When it was handed over. */
  at: number;
  /** The id of the command that sells it. Windows and attempts share it, so only one of them can sell. */
  command: string;
  fate: Fate;
}

const validMs = 120_000;
const prefix = 'tanji.trusted ';
const nameOf = ({ shop }: Till, { redemption, secret }: Shown): string =>
  `${prefix}${shop} ${redemption} ${secret}`;
const limitName = ({ key }: Till): string => `trust ${key}`;

/** How many points may wait. 0 turns offline sales off, as does a stored limit over nine digits, which came from a scan. */
export const limitOf = (till: Till): number =>
  Number(/^\d{1,9}$/.exec(recall(limitName(till)) ?? '')?.[0] ?? 0);
export const setLimit = (till: Till, points: number): void =>
  remember(limitName(till), points ? `${points}` : null);

export const maySellOffline = (till: Till, secret?: string | null): boolean =>
  till.maySell && Boolean(secret) && limitOf(till) > 0;

/** The oldest first. Those of all shops if no till is open. */
export function trusted(till: Till | null): Trusted[] {
  try {
    const names = Object.keys(localStorage).filter((name) =>
      name.startsWith(till ? `${prefix}${till.shop} ` : prefix),
    );
    const all = names.map(
      (name) => JSON.parse(localStorage.getItem(name) ?? 'null') as Trusted | null,
    );
    return all.filter((each) => each !== null).sort((a, b) => a.at - b.at);
  } catch {
    return []; // this browser stores nothing
  }
}

const keep = (till: Till, each: Trusted): void =>
  localStorage.setItem(nameOf(till, each), JSON.stringify(each));
export const forget = (till: Till, each: Trusted): void =>
  localStorage.removeItem(nameOf(till, each));

/** Whether something was handed over for this purchase on trust. Nobody gets it twice, but a forged code takes it from nobody. */
export const wasTrusted = (till: Till, { redemption, secret }: Shown): boolean =>
  trusted(till).some(
    (each) => each.redemption === redemption && (each.secret === secret || each.fate !== 'wrong'),
  );

/** Keeps a code for which something is handed over now. Returns why it may not be, or nothing. */
export function accept(till: Till, shown: Shown, handed: Handed): string {
  if (wasTrusted(till, shown) || wasSoldHere(shown.redemption)) {
    return say('该取货码已核销', 'This code was already used');
  }
  if (hasUnseenSale(shown.redemption)) {
    return say(
      '该订单已提交核销，请在“待处理订单”中查看结果',
      'This order was already sent. See its result under “Pending orders”',
    );
  }
  return keepWithinLimit(till, { ...shown, ...handed, command: fresh() });
}

/**
 * Turns a sale that has no answer into an offline one. That keeps the id of its command, so the ledger executes
 * only one of the two. Returns why it may not be, or nothing.
 */
export function acceptSent(till: Till, sent: Sent): string {
  const { redemption, secret = null, points, quantity, title } = sent.about;
  const why = keepWithinLimit(till, {
    redemption,
    secret,
    points,
    quantity,
    title,
    command: sent.id,
  });
  if (!why) forgetSent(sent);
  return why;
}

function keepWithinLimit(till: Till, sale: Omit<Trusted, 'at' | 'fate'>): string {
  const waiting = sum(
    trusted(till)
      .filter(({ fate }) => fate === 'waits')
      .map((each) => each.points),
  );
  if (waiting + BigInt(sale.points) > limitOf(till)) {
    return say(
      `离线额度不足：已用 ${waiting} 积分，最多 ${limitOf(till)}`,
      `Over the offline limit: ${waiting} of ${limitOf(till)} points are used`,
    );
  }
  try {
    keep(till, { ...sale, at: client.now(), fate: 'waits' });
    return '';
  } catch {
    return say('此浏览器不允许保存数据', 'This browser blocks storage');
  }
}

/** Keeps what became of it, unless somebody has seen that in another window. Returns whether it is new. */
function decide(till: Till, each: Trusted, fate: Fate, points = each.points): boolean {
  if (each.fate === fate || localStorage.getItem(nameOf(till, each)) === null) return false;
  keep(till, { ...each, fate, points });
  return true;
}

/** The code waits until a receipt proves its sale. The order may differ from what was handed over. */
async function sold(till: Till, each: Trusted, { points, quantity }: Handed): Promise<boolean> {
  const leaf = await till.entryOf(each.command);
  const isIts = leaf.id === each.command && leaf.effects.redemption?.id === each.redemption;
  if (!isIts || leaf.type !== 'redemption.confirm') return false;
  noteSold(each.redemption);
  const missing = BigInt(each.points) - pointsTo('redeemed', leaf);
  if (missing > 0n)
    return decide(till, { ...each, order: { points, quantity } }, 'short', `${missing}`);
  if (points !== each.points || quantity !== (each.quantity ?? quantity))
    return decide(till, { ...each, order: { points, quantity } }, 'amiss');
  forget(till, each);
  return true;
}

/** The code of the refusal. Empty if the ledger did it. Throws if no node answers. */
async function codeOf({ signer }: Till, command: Command): Promise<string> {
  try {
    await sendSigned(envelopeOf(command, signer));
    return '';
  } catch (fault) {
    const { problem } = fault as Refusal;
    if (!problem || problem.retryable) throw fault;
    return problem.code ?? '';
  }
}

/** Refusals after which nobody can sell the code. After any other one it goes on waiting, such as for another key. */
const final = [
  'reservation_expired',
  'pickup_missing',
  'pickup_wrong',
  'account_closed',
  'account_frozen',
  'exceeds_reserved',
];

/** Returns whether something has changed. */
async function settle(till: Till, stored: Trusted): Promise<boolean> {
  const { redemption, secret, points, at, command } = stored;
  const bought = await till
    .read<Redemption>(`/v1/redemptions/${redemption}`)
    .catch((fault: Refused) => {
      if (![403, 404].includes(fault.problem.status)) throw fault;
      return null;
    });
  // A node that was away does not know it yet. So this is asked again.
  if (!bought) return decide(till, stored, 'other');
  const isWrong = proofIn(stored, bought) === 'wrong';
  // A forged code names somebody else's order.
  const each = isWrong ? stored : { ...stored, title: bought.title };
  if (bought.steps.some((step) => step.command === command)) return sold(till, each, bought);
  if (bought.state === 'reserved' && !isWrong) {
    const taken = BigInt(points) < BigInt(bought.points) ? points : bought.points;
    const pickup = bought.pickup.commitment ? secret : null;
    const body = { redemption, points: taken, pickup, voucher: null, sealed: null, invoice: null };
    const code = await codeOf(
      till,
      compose(till.ledger, 'redemption.confirm', body, validMs, command),
    );
    if (!code) return sold(till, each, bought);
    if (!final.includes(code)) return false;
  }
  // The clock of this device may have been ahead.
  const body = { redemption, points, at: Math.min(at, client.now()) };
  try {
    await till.apply(compose(till.ledger, 'redemption.unpaid', body, validMs));
  } catch (fault) {
    // No receipt proves a refusal, so the cashier sees it, and the till goes on trying to sell.
    return (fault as Refusal).problem?.code === 'already_reported' && decide(till, each, 'doubt');
  }
  return decide(till, each, isWrong ? 'wrong' : 'spent');
}

/** The fates that no receipt has proven. */
const undecided: Fate[] = ['waits', 'other', 'doubt'];
let isSettling = false;

/** Sells what waits. Without a line it goes on waiting. Returns whether something has changed. */
export async function settleAll(till: Till): Promise<boolean> {
  if (isSettling || !till.maySell) return false;
  isSettling = true;
  let hasChanged = false;
  for (const each of trusted(till).filter(({ fate }) => undecided.includes(fate))) {
    hasChanged = (await settle(till, each).catch(() => false)) || hasChanged;
  }
  isSettling = false;
  return hasChanged;
}
