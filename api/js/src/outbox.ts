// What a wallet stores, and the commands that it sends. Each is stored before it is sent, and sent again
// with the same bytes until it is refused, or a receipt proves it. The ledger executes it once.
import type { RequireApplied } from './applied.js';
import type { Client } from './client.js';
import type { Outcome } from './contract.js';
import { type Refusal, refuse } from './refusal.js';
import type { Sent, State, Surroundings } from './types.js';

/** Nobody should do again what may have been done. */
export function refuseAgain(problem?: object): never {
  const detail = 'Being sent: do not repeat it';
  throw refuse({ ...problem, detail, detail_zh: '正在发送，请勿重复' }, true);
}

const actOf = ({ path, hold }: Sent): string => path + { ...hold }.offer;

export interface Outbox {
  /** Changes what is stored, one change after the other. Another window may have changed it, too. */
  update(change: () => void): Promise<unknown>;
  deliver(sent: Sent): Promise<Outcome>;
  /** Sends again what has no answer. */
  resend(): void;
}

export function openOutbox(
  state: State,
  store: Surroundings['store'],
  client: Client,
  requireApplied: RequireApplied,
): Outbox {
  let updates: Promise<unknown> = Promise.resolve();
  let unanswered = [...state.outbox];

  function update(change: () => void): Promise<unknown> {
    const updated = updates.then(async () => {
      Object.assign(state, JSON.parse((await store.get()) || '{}'));
      change();
      await store.set(JSON.stringify(state));
    });
    updates = updated.catch(() => null);
    return updated;
  }

  const settle = ({ body, account, hold }: Sent, outcome?: Outcome): Promise<unknown> =>
    update(() => {
      state.outbox = state.outbox.filter((other) => other.body !== body);
      if (!outcome && account) state.account = '';
      if (!outcome || !hold) return;
      const { index = 0, result } = outcome;
      const until = result?.hold_until || 0;
      state.bought = (state.bought || []).concat({ ...hold, hold_until: until, index });
    });

  async function prove({ path, body }: Sent): Promise<Outcome> {
    const json = { 'Content-Type': 'application/json' };
    const outcome = await client.call<Outcome>(`${path}?until=certified`, json, body);
    await requireApplied(body, outcome);
    return outcome;
  }

  async function post(sent: Sent): Promise<Outcome> {
    const outcome = await prove(sent).catch(async (refused: Refusal) => {
      if (!refused.problem.retryable) {
        await settle(sent);
        throw refused;
      }
      unanswered.push(sent);
      return refuseAgain(refused.problem);
    });
    await settle(sent, outcome);
    return outcome;
  }

  return {
    update,
    resend() {
      const again = unanswered;
      unanswered = [];
      for (const sent of again) post(sent).catch(() => null); // a refusal shows in the history
    },
    async deliver(sent) {
      await update(() => {
        const { account, path } = sent;
        // A second tap, or a second try after a lost answer. Changes of phones differ in their commands.
        if (path !== '/v1/commands' && state.outbox.some((other) => actOf(other) === actOf(sent)))
          refuseAgain();
        if (account) state.account = account;
        state.outbox.push(sent);
      });
      return post(sent);
    },
  };
}
