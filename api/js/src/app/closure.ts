// Closes an account (注销账号). The ledger closes only an empty account, which fixes the order of the steps. The history
// is erased before the closure, because a phone that is cut off may never return, and again after it, which reaches the
// forfeited points. Each attempt starts from the account's state, so a repeat finishes an interrupted one.
import type { Bilingual, Home, Ledger } from '../contract.js';
import { refuseAgain } from '../outbox.js';
import { refuse } from '../refusal.js';
import { voteFirst } from '../rules.js';
import { type Context, nullIf } from './context.js';
import { standingOf } from './standing.js';

/** When the pending closure takes effect, in Unix milliseconds. */
export const closesAt = (home?: Home): number | null =>
  home?.warnings.find(({ kind }) => kind === 'closing')?.until ?? null;

const rulesOf = async ({ wallet }: Context): Promise<number> =>
  (await wallet.internal.call<Ledger>('/v1/ledger')).rules;

export const rulesObstacle = async (context: Context): Promise<Bilingual | null> =>
  voteFirst('erasure', await rulesOf(context));

/** Why the ledger would refuse the last step. It is checked first, because the others cannot be undone. */
export function obstacleOf(home: Home): Bilingual | null {
  const { close = null } = standingOf(home).obstacles;
  if (close || home.credits.every(({ locked, frozen }) => locked === '0' && frozen === '0'))
    return close;
  return {
    zh: '部分减排量已冻结，暂时无法注销。如有疑问，请联系客服。',
    en: 'You cannot close the account while some of its credits are frozen. Customer service can help.',
  };
}

type Erase = () => Promise<number>;

/** Returns the last step, for when the closure is pending. Concurrent calls share one erasure. */
export function lastClosureStep(context: Context, erase: Erase): () => Promise<void> {
  let running: Promise<void> | null = null;
  async function finish(): Promise<void> {
    if (!context.stored().isLeaving) return;
    // Older rules erase nothing while a closure is pending.
    if ((await rulesOf(context)) >= 7) await erase();
    await context.save(() => ({ isLeaving: false }));
  }
  return () => (running ||= finish().finally(() => (running = null)));
}

export function closureCalls(context: Context, erase: Erase, finish: () => Promise<void>) {
  const { wallet, save } = context;

  async function emptyAndClose(home: Home): Promise<void> {
    const obstacle = (await rulesObstacle(context)) || obstacleOf(home);
    if (obstacle) throw refuse({ code: 'forbidden', detail: obstacle.en, detail_zh: obstacle.zh });
    await save(() => ({ isLeaving: true }));
    for (const { redemption } of home.holds) {
      await wallet.cancel(redemption).catch(nullIf('redemption_state', 'reservation_expired'));
    }
    for (const credit of home.credits.filter(({ held }) => held !== '0')) {
      await wallet.retire(credit.held, { class: credit.class });
    }
    await erase();
    await wallet.close({ forfeit: true });
  }

  return {
    /** Cancels open orders, retires all credits, forfeits all points, erases and closes. If it throws, call it again. */
    async closeAccount(): Promise<void> {
      const home = await wallet.home();
      if (!closesAt(home)) await emptyAndClose(home);
      await finish();
      await wallet.home();
    },

    /** Abandons an interrupted closure, or cancels a pending one. What it has deleted does not return. */
    async keepAccount(): Promise<void> {
      // A read resends an unanswered step, which could close the account after this call.
      const isSending = wallet.unanswered();
      const home = await wallet.home();
      if (isSending) refuseAgain();
      if (closesAt(home)) await wallet.object();
      await wallet.home();
      await save(() => ({ isLeaving: false }));
    },

    /** After `grant_invalid`: whether the cause is a closure that this phone has seen. */
    isClosed: (): boolean => (closesAt(wallet.last()) ?? Infinity) <= wallet.now(),
  };
}
