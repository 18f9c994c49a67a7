// Closes an account (注销账号). The ledger closes only an empty account, and erases none that is being closed, which
// fixes the order of the steps. Each attempt starts from the account's state, so a repeat finishes an interrupted one.
import type { Bilingual, Home, Ledger } from '../contract.js';
import { refuseAgain } from '../outbox.js';
import { refuse } from '../refusal.js';
import { voteFirst } from '../rules.js';
import { type Context, nullIf } from './context.js';
import { whileSuspended } from './suspension.js';

/** When the pending closure takes effect, in Unix milliseconds. */
export const closesAt = (home?: Home): number | null =>
  home?.warnings.find(({ kind }) => kind === 'closing')?.until ?? null;

export const rulesObstacle = async ({ wallet }: Context): Promise<Bilingual | null> =>
  voteFirst('erasure', (await wallet.internal.call<Ledger>('/v1/ledger')).rules);

/** The stored profile may predate a lifting, so the ledger has to agree. */
export const suspensionObstacle = ({ stored }: Context, { warnings }: Home): Bilingual | null =>
  stored().me?.suspension && warnings.some(({ kind }) => kind === 'frozen') ? whileSuspended : null;

/** Why the ledger would refuse the last step. It is checked first, because the others cannot be undone. */
export function obstacleOf({ warnings, credits }: Home): Bilingual | null {
  if (!warnings.length && credits.every(({ locked, frozen }) => locked === '0' && frozen === '0'))
    return null;
  return {
    zh: '账户或减排量已冻结，或正在变更设备，暂时无法注销。如有疑问，请联系客服。',
    en: 'You cannot close the account while it or its credits are frozen, or its devices are changing. Customer service can help.',
  };
}

export function closureCalls(context: Context, erase: () => Promise<number>) {
  const { wallet, save, stored } = context;

  async function eraseAndClose(): Promise<void> {
    await erase();
    await wallet.close({ forfeit: true });
  }

  async function emptyAndClose(home: Home): Promise<void> {
    const obstacle =
      (await rulesObstacle(context)) || suspensionObstacle(context, home) || obstacleOf(home);
    if (obstacle) throw refuse({ code: 'forbidden', detail: obstacle.en, detail_zh: obstacle.zh });
    await save(() => ({ isLeaving: true }));
    for (const { redemption } of home.holds) {
      await wallet.cancel(redemption).catch(nullIf('redemption_state', 'reservation_expired'));
    }
    for (const credit of home.credits.filter(({ held }) => held !== '0')) {
      await wallet.retire(credit.held, { class: credit.class });
    }
    if (home.points.length) {
      // Only a closure forfeits points, and its entry can be erased only once it is cancelled.
      await eraseAndClose();
      await wallet.object();
    }
    await eraseAndClose();
  }

  /** The pending closure of an unfinished attempt may be the one that only forfeits. */
  async function resume(): Promise<void> {
    await wallet.object();
    await eraseAndClose();
  }

  return {
    /** Cancels open orders, retires all credits, forfeits all points, erases and closes. If it throws, call it again. */
    async closeAccount(): Promise<void> {
      const home = await wallet.home();
      if (!closesAt(home)) await emptyAndClose(home);
      else if (stored().isLeaving) await resume();
      await wallet.home();
      await save(() => ({ isLeaving: false }));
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
