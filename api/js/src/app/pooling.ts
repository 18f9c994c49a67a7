// Pooling (平台归集): under a standing consent, the phone assigns its credits to the wallet operator once a month.
// The phone signs only if it stored the consent itself and the gateway still has it. So no server can start a
// consent or change its terms, and any phone of the account can end it.
import type { Bilingual } from '../contract.js';
import { sha256Hex } from '../hash.js';
import type { Refusal } from '../refusal.js';
import type { Context } from './context.js';
import type { StoredConsent } from './stored.js';

export interface PoolingOffer {
  /** The member that gets the credits. */
  to: string;
  reward: Bilingual;
  text: string;
}

export interface Pooling {
  /** Null if the operator does not pool, or the user is a child. */
  offer: PoolingOffer | null;
  /** Unix seconds of the consent. Null without one, or after the terms have changed. */
  since: number | null;
  /** False if only another phone has the consent. */
  signsHere: boolean;
  /** Signed, but still in the account. */
  waitingGrams: number;
  pooledGrams: number;
}

interface Reply extends Pick<Pooling, 'offer' | 'since'> {
  due: boolean;
  waiting_grams: number;
  pooled_grams: number;
}

/** The ledger accepts seven days at most. */
const validMs = (7 * 24 - 1) * 3_600_000;
const assignmentsMax = 16;
const notOffered: Reply = {
  offer: null,
  since: null,
  due: false,
  waiting_grams: 0,
  pooled_grams: 0,
};
const digestOf = ({ reward, text }: PoolingOffer): string =>
  sha256Hex(`${reward.zh}\n${reward.en}\n${text}`);

export function poolingCalls({ wallet, gateway, stored, save }: Context) {
  const ask = async (path = '', body?: object) =>
    gateway ? gateway.ask<Reply>(`/pooling${path}`, body) : notOffered;
  const store = (pooling: StoredConsent) => save(() => ({ pooling }));

  function signsHere({ offer, since }: Reply): boolean {
    const { pooling } = stored();
    return (
      !!offer &&
      !!since &&
      pooling !== 'ending' &&
      pooling?.to === offer.to &&
      pooling.terms === digestOf(offer)
    );
  }

  function shown(reply: Reply): Pooling {
    const { offer, since, waiting_grams: waitingGrams, pooled_grams: pooledGrams } = reply;
    return { offer, since, signsHere: signsHere(reply), waitingGrams, pooledGrams };
  }

  /** A freeze refuses it for long, during which the holder must still see the consent. */
  const withdraw = () =>
    ask('/end', {}).catch(async (refusal: Refusal) => {
      if (refusal.code === 'account_frozen') await store(null);
      throw refusal;
    });

  /** Also delivers a withdrawal, and forgets a consent that has ended elsewhere. */
  async function read(): Promise<Reply> {
    const before = JSON.stringify(stored().pooling);
    const reply = await (stored().pooling === 'ending' ? withdraw() : ask());
    const { pooling } = stored();
    if (pooling && JSON.stringify(pooling) === before && !signsHere(reply)) await store(null);
    return reply;
  }

  async function sign(reply: Reply): Promise<Reply> {
    const { offer, due } = reply;
    if (!offer || !due) return reply;
    const credits = (await wallet.home()).credits.filter(({ held }) => held !== '0');
    const terms = {
      to: offer.to,
      purpose: 'assign',
      consent: digestOf(offer),
      consideration: offer.reward.zh,
    };
    const assignments = [];
    for (const each of credits
      .sort((a, b) => Number(b.held) - Number(a.held))
      .slice(0, assignmentsMax)) {
      const body = {
        account: wallet.account(),
        class: each.class,
        amount: each.held,
        ...terms,
        instruction: null,
      };
      assignments.push({
        envelope: JSON.parse(await wallet.internal.sign('credit.assign', body, validMs)) as object,
      });
    }
    return assignments.length && signsHere(reply) ? ask('/assignments', { assignments }) : reply;
  }

  return {
    pooling: async (): Promise<Pooling> => shown(await read()),

    /** Consents to the offer that the user has seen, and signs this month's assignments. */
    async startPooling(offer: PoolingOffer): Promise<Pooling> {
      const terms = digestOf(offer);
      const reply = await ask('', { terms });
      await store({ to: offer.to, terms });
      return shown(await sign(reply).catch(() => reply));
    },

    /** This phone stops signing at once. If it throws, `pooling` and `signPooling` tell the gateway later. */
    async stopPooling(): Promise<Pooling> {
      await store('ending');
      return shown(await read());
    },

    /** Call it when the wallet opens. Without a consent it makes no request. */
    async signPooling(): Promise<void> {
      if (stored().pooling) await sign(await read());
    },
  };
}
