// The lifetime total and its verification. The node lists the attestations that make up each month. For each,
// the phone verifies once that a certified leaf allocated at least these grams to this account, and counts no
// leaf twice. No proof shows that the list is complete, or what later corrections took back. That, and the
// month of a batch, is the node's word. Behind the history horizon, only proofs from before remain.
import { sleep } from '../client.js';
import type { Earned } from '../contract.js';
import type { Link, Me } from '../gateway.js';
import { Fault, must } from '../proof/check.js';
import { type Context, chunksOf, entryOf, nullIf, sum } from './context.js';
import type { Months, ProvenMonth, ProvenMonths, Stored } from './stored.js';

export interface Verification {
  state: 'pending' | 'verified' | 'partial' | 'failed';
  provenGrams: number;
  /** Why a part of the total has no proof. */
  unproven: 'erased' | 'pruned' | null;
  /** Why it failed, in English. `inChinese` translates it. */
  reason: string | null;
}

export interface MonthCheck {
  month: string;
  grams: number;
  /** `partial`: the rest was pruned before this phone verified it. */
  state: 'pending' | 'verified' | 'partial';
  provenGrams: number;
}

/** An answer that lists the batches of the months from `from` on. */
type Listing = Earned & { from: string };

type Summand = NonNullable<Earned['batches']>[0];

const parallelReceipts = 4;
const certificationPolls = 10;
const monthMs = 31 * 86_400_000;

export const totalOf = (months: Months = {}): number => sum(Object.values(months));

function monthsOf({ months }: Earned | Me): Months {
  const all: Months = {};
  for (const { month, grams } of months) all[month] = Number(grams);
  return all;
}

const keptBy = (me: Me): number =>
  me.lifetime_grams - totalOf(monthsOf(me)) - (me.undated_grams || 0);

/** Reads the months from node and gateway, and stores them beside their proofs. */
function openMonths({ wallet, stored, save, dayOf, policy, opening }: Context) {
  const { mine } = wallet.internal;
  const proven = (): ProvenMonths => (stored().policy === policy && stored().proven) || {};

  /** The answer for the current overview. Its steps and the next `verify` of the newest month share it. */
  let shared: Promise<Listing> | null = null;

  const listFrom = async (from: string): Promise<Listing> => ({
    ...(await mine<Earned>(`/earned?batches_from=${from}`)),
    from,
  });

  /** Without a known month it begins a month ago, so that the newest is nearly always among them. */
  function newestMonth(): string {
    const { me, months = me ? monthsOf(me) : {} } = stored();
    return Object.keys(months).sort().pop() || dayOf(wallet.now() - monthMs).slice(0, 7);
  }

  function listNewest(): Promise<Listing> {
    shared ||= listFrom(newestMonth());
    shared.catch(() => (shared = null));
    return shared;
  }

  /** Also deletes the proofs of months that were erased. */
  const saveMonths = (
    months: Months,
    rest: Pick<Stored, 'keptGrams' | 'undatedGrams' | 'prunedThrough'>,
  ) =>
    save(() => {
      const left: ProvenMonths = {};
      for (const [month, proof] of Object.entries(proven()))
        if (month in months) left[month] = proof;
      return { ...rest, months, policy, proven: left };
    });

  /** The months behind the history horizon: the gateway's or this phone's, if they add up to the node's sum. */
  function prunedMonths(through: string, grams: number): Months {
    const { me, months = {}, undatedGrams = 0 } = stored();
    const matching = (all: Months, undated = 0): Months | null => {
      const old: Months = {};
      for (const [month, each] of Object.entries(all)) if (month <= through) old[month] = each;
      return totalOf(old) + undated === grams ? old : null;
    };
    return (
      matching(months) ||
      (me && matching(monthsOf(me), me.undated_grams)) ||
      matching(months, undatedGrams) ||
      {}
    );
  }

  /** Takes the node's total. The gateway can add to it only after an erasure. */
  async function readNode(answer: Promise<Listing>): Promise<Listing> {
    const earned = await answer;
    const { through = '', grams = 0 } = { ...earned.pruned };
    const { me } = stored();
    const old = prunedMonths(through, Number(grams));
    const months = { ...old, ...monthsOf(earned) };
    const undatedGrams = Number(grams) - totalOf(old);
    // The gateway may not have seen the newest ride or erasure yet.
    const kept = me ? Math.max(keptBy(me), me.lifetime_grams - totalOf(months) - undatedGrams) : 0;
    const keptGrams = kept > 0 && (await wallet.erasure()) ? kept : 0;
    await saveMonths(months, { keptGrams, undatedGrams, prunedThrough: through });
    return earned;
  }

  return {
    proven,
    listFrom,
    listNewest,
    readNode,

    /** Call it when the account may have changed, so that the node is asked again. */
    forget: (): void => void (shared = null),

    /** Has `begin` start an opening with the query for what is not verified yet, and takes the months from it. */
    listIn<Reply>(begin: (query: string) => Promise<Reply>): Promise<Reply> {
      const from = newestMonth();
      const after = Math.max(0, ...Object.keys(proven()[from]?.issued || {}).map(Number));
      const begun = begin(`&batches_from=${from}&receipts_after=${after}`);
      shared = Promise.all([opening.parts(), begun]).then(([{ earned }]) =>
        earned ? { ...earned, from } : listFrom(from),
      );
      shared.catch(() => (shared = null));
      return begun;
    },

    /** The node's months, or null if only the gateway knows all: after an erasure or pruning. Stores nothing. */
    async peek(): Promise<Months | null> {
      const [earned, erasure] = await Promise.all([listNewest(), wallet.erasure()]);
      return erasure || earned.pruned ? null : monthsOf(earned);
    },

    /** Takes the gateway's months. The node decides if they differ from the stored ones, which may be newer. */
    async refresh(me: Me | null): Promise<unknown> {
      if (me)
        await save((before) => ({
          me,
          meReadAt: wallet.now(),
          vanishedLinks: vanishedLinksOf(before, me),
        }));
      if (!me || me.counting) return readNode(listNewest());
      const months = monthsOf(me);
      const isUnchanged =
        JSON.stringify(stored().months || months) === JSON.stringify(months) &&
        (stored().undatedGrams || 0) === (me.undated_grams || 0);
      return isUnchanged ? saveMonths(months, { keptGrams: keptBy(me) }) : readNode(listNewest());
    },
  };
}

/** The grams that a leaf allocated to this account. Null if the node no longer has the proof. */
async function issuedBy(
  { wallet, prove, opening }: Context,
  leaf: number,
  size: number,
): Promise<number | null> {
  const { read } = wallet.internal;
  const receiptAt = (query: string) => read<object>(`/v1/leaves/${leaf}/receipt${query}`);
  const included = (await opening.parts()).receipts?.find(({ leaf_index }) => leaf_index === leaf);
  // After a failover, the node may lack the checkpoint of this size.
  const receipt =
    included ||
    (await receiptAt(`?size=${size}`)
      .catch(nullIf('not_found'))
      .then((found) => found || receiptAt(''))
      .catch(nullIf('pruned')));
  if (!receipt) return null;
  const { reason, verdict } = prove(receipt, ({ index }) =>
    index === leaf ? null : 'the proof is for another leaf',
  );
  must(!reason, `${reason}`);
  const allocation = entryOf(verdict.receipts[0], 'allocation');
  must(!allocation || allocation.account === wallet.account(), 'the account does not match');
  return allocation && Number(allocation.grams);
}

async function proveMonth(
  context: Context,
  known: ProvenMonth['issued'],
  grams: number,
  batches: Summand[],
  size: number,
): Promise<ProvenMonth> {
  const result: ProvenMonth = { grams, provenGrams: 0, issued: {} };
  const add = async ({ leaf_index: leaf, grams: counted }: Summand) => {
    const issued = known[leaf] ?? (await issuedBy(context, leaf, size));
    if (issued === null) return;
    must(Number(counted) <= issued, 'the total does not match its proofs');
    result.issued[leaf] = issued;
    result.provenGrams += Number(counted);
  };
  must(
    sum(batches.map((each) => Number(each.grams))) === grams,
    'the total does not match its proofs',
  );
  for (const chunk of chunksOf(batches, parallelReceipts)) await Promise.all(chunk.map(add));
  return result;
}

function vanishedLinksOf({ me: before, vanishedLinks = [] }: Stored, me: Me): Link[] {
  const live = me.restored_at ? (before?.links || []).filter(({ ended }) => !ended) : [];
  return [...vanishedLinks, ...live].filter(({ id }) => !me.links.some((each) => each.id === id));
}

export function openTotal(context: Context) {
  const { wallet, stored, save, dayOf } = context;
  const { proven, listFrom, listNewest, readNode, ...calls } = openMonths(context);

  function unverifiedMonths(): string[] {
    const { months = {}, prunedThrough = '' } = stored();
    return Object.keys(months)
      .filter((month) => month > prunedThrough && proven()[month]?.grams !== months[month])
      .sort();
  }

  /** An erasure may have removed the month meanwhile. */
  const saveProof = (month: string, proof: ProvenMonth) =>
    save(({ months = {} }) => (month in months ? { proven: { ...proven(), [month]: proof } } : {}));

  /** One pass over the chosen months, newest first. False if it has to be repeated. */
  async function verifyPass(onProgress: () => void, only?: string): Promise<boolean> {
    const [oldest = dayOf(wallet.now()).slice(0, 7)] = unverifiedMonths();
    const answer = only === 'newest' ? listNewest() : listFrom(only || oldest);
    calls.forget();
    const {
      from,
      months,
      batches = [],
      as_of: { certified_size: size },
    } = await readNode(answer);
    const wanted = only === 'newest' ? months[months.length - 1]?.month : only;
    if (wanted && wanted < from) return false; // the next pass knows the newest month
    const chosen = months
      .filter(({ month }) => (only ? month === wanted : month >= from))
      .reverse();
    const isChosen = (month: string) => chosen.some((each) => each.month === month);
    const own = batches.filter(({ month }) => isChosen(month));
    if (own.some(({ leaf_index }) => leaf_index >= size)) return false;
    const leaves = own.map(({ leaf_index }) => `${leaf_index}`);
    for (const [month, { issued }] of Object.entries(proven()))
      if (!isChosen(month)) leaves.push(...Object.keys(issued));
    must(new Set(leaves).size === leaves.length, 'the total does not match its proofs');
    for (const { month, grams } of chosen) {
      const known = { ...proven()[month]?.issued };
      const summands = own.filter((each) => each.month === month);
      await saveProof(month, await proveMonth(context, known, Number(grams), summands, size));
      onProgress();
    }
    return Boolean(only) || !unverifiedMonths().length;
  }

  return {
    ...calls,

    /**
     * Verifies `only` that month, or the `newest`, or else all that changed, and stores the result. Only all of them
     * can clear a failure. A node that is unreachable or refuses leaves the state as it was.
     */
    async verify(onProgress: () => void, only?: string): Promise<void> {
      try {
        for (let poll = 0; poll < certificationPolls; poll++) {
          if (await verifyPass(onProgress, stored().failure ? undefined : only))
            return void (await save(() => ({ failure: null })));
          await sleep(100 * poll);
        }
      } catch (fault) {
        if (fault instanceof Fault) await save(() => ({ failure: fault.message }));
        else if ((fault as Error).name !== 'Refusal') throw fault;
      }
    },

    months(): MonthCheck[] {
      const [pending, proofs] = [unverifiedMonths(), proven()];
      const all = Object.entries(stored().months || {}).map(([month, grams]): MonthCheck => {
        const proof = proofs[month];
        const provenGrams = proof?.grams === grams ? proof.provenGrams : 0;
        return {
          month,
          grams,
          provenGrams,
          state: pending.includes(month) ? 'pending' : provenGrams < grams ? 'partial' : 'verified',
        };
      });
      return all.sort((a, b) => b.month.localeCompare(a.month));
    },

    verification(): Verification {
      const { months = {}, keptGrams, undatedGrams, failure: reason = null } = stored();
      const current = Object.entries(proven()).filter(
        ([month, { grams }]) => months[month] === grams,
      );
      const provenGrams = sum(current.map(([, each]) => each.provenGrams));
      if (reason || unverifiedMonths().length) {
        return { state: reason ? 'failed' : 'pending', provenGrams, unproven: null, reason };
      }
      const unproven = keptGrams
        ? 'erased'
        : undatedGrams || provenGrams < totalOf(months)
          ? 'pruned'
          : null;
      return { state: unproven ? 'partial' : 'verified', provenGrams, unproven, reason };
    },
  };
}
