// An order's state. It is `certified` only after this phone has verified the receipt of its sale.
import { sleep } from '../client.js';
import type { Order, Redemption } from '../contract.js';
import { type Context, type Proof, nullIf } from './context.js';

export interface OrderState {
  /** `sold` has no certified receipt, and `failed` a wrong one. */
  state: 'reserved' | 'sold' | 'certified' | 'failed' | 'refunded' | 'released' | 'expired';
  redemption: Redemption;
  proof: Proof | null;
}

/** What the shop has charged, which can be less than was reserved. Before a sale, what is or was reserved. */
export const pointsOfOrder = ({ points, confirmed }: Order): string =>
  confirmed === '0' ? points : confirmed;

export function orderCalls({ wallet, prove }: Context) {
  const { read, eventsAfter } = wallet.internal;

  async function order(id: string): Promise<OrderState> {
    const redemption = await wallet.redemption(id);
    const { state, steps } = redemption;
    if (state !== 'confirmed' && state !== 'partly_refunded')
      return { state, redemption, proof: null };
    const sale = steps.find(({ type }) => type === 'redemption.confirm');
    const receipt =
      sale && (await read<object>(`/v1/leaves/${sale.leaf_index}/receipt`).catch(nullIf('pruned')));
    if (!receipt) return { state: 'sold', redemption, proof: null };
    const proof = prove(receipt, ({ leaf }) =>
      leaf?.type === 'redemption.confirm' && leaf.effects.redemption?.id === id
        ? null
        : 'the proof is for another leaf',
    );
    return {
      state: proof.ok ? 'certified' : proof.verdict.standing === 'committed' ? 'sold' : 'failed',
      redemption,
      proof,
    };
  }

  return {
    order,

    /** Reports the state now and after each change, until it is final. Returns the unsubscribe function. */
    watchOrder(id: string, listener: (order: OrderState) => void): () => void {
      let isStopped = false;
      const run = async () => {
        for (let reported = '', after = ''; !isStopped;) {
          const found = await order(id).catch(() => null);
          if (isStopped) return;
          if (found && found.state !== reported) listener(found);
          reported = found?.state || reported;
          if (!found) await sleep(2000);
          else if (found.state === 'sold' && found.proof) await sleep(500);
          else if (found.state !== 'reserved') return;
          else {
            after ||= `${found.redemption.steps[0]?.leaf_index}.0`;
            after =
              (await eventsAfter(after).then(
                ({ next }) => next,
                () => sleep(2000),
              )) || after;
          }
        }
      };
      void run();
      return () => {
        isStopped = true;
      };
    },
  };
}
