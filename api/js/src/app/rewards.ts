// Rewards: offers with their shops' details, pickup codes that work offline, and an order's state. An order is
// `certified` only after this phone has verified the receipt of its sale.
import { sleep } from '../client.js';
import type { Bilingual, Offer, Redemption } from '../contract.js';
import type { ShopDetails } from '../gateway.js';
import { sha256Hex } from '../hash.js';
import type { PickupCode } from '../types.js';
import { type Context, type Proof, chunksOf, nullIf, untranslated } from './context.js';

export interface OfferDetails {
  icon: string | null;
  address: Bilingual | null;
  hours: Bilingual | null;
  terms: Bilingual | null;
}

export interface Shop {
  merchantName: Bilingual;
  holdSeconds: number;
  details: OfferDetails | null;
}

export interface Reward extends Shop {
  offer: Offer;
  title: Bilingual;
  price: number;
  /** 0 if the balance covers one. */
  missingPoints: number;
  pointsAfter: number;
  stock: number | null;
}

export interface Pickup {
  redemption: string;
  offer: string;
  code: string;
  title: Bilingual;
  quantity: number;
  points: number;
  /** Unix milliseconds. 0 until the reservation is answered. */
  until: number;
  isAnswered: boolean;
  holdSeconds: number | null;
  merchantName: Bilingual | null;
  details: OfferDetails | null;
}

export interface OrderState {
  /** `sold` has no certified receipt, and `failed` a wrong one. */
  state: 'reserved' | 'sold' | 'certified' | 'failed' | 'refunded' | 'released' | 'expired';
  redemption: Redemption;
  proof: Proof | null;
}

const offersPerRequest = 25;

const inBoth = (text: Partial<Bilingual> | null): Bilingual | null =>
  text && { zh: text.zh || text.en || '', en: text.en || text.zh || '' };

/** Hides terms that differ from those whose digest the offer has on the ledger. */
function detailsOf(offer: Offer, { icon, address, hours, terms }: ShopDetails): OfferDetails {
  const text = [terms?.zh, terms?.en].filter(Boolean).join('\n\n');
  const isCurrent = offer.terms === sha256Hex(text) || offer.terms === sha256Hex('');
  return {
    icon,
    address: inBoth(address),
    hours: inBoth(hours),
    terms: isCurrent ? inBoth(terms) : null,
  };
}

export function rewardCalls({ wallet, stored, save, fromGateway, memberName, prove }: Context) {
  const { read, eventsAfter } = wallet.internal;
  const purseFor = (offer: Offer) =>
    wallet.last()?.points.find(({ programme }) => programme === offer.programme);

  async function cheapestFirst(): Promise<Offer[]> {
    const [offers] = await Promise.all([
      wallet.offers(),
      wallet.last() || (wallet.account() && wallet.home()),
    ]);
    return offers.sort((a, b) => Number(a.price) - Number(b.price));
  }

  function rewardsOf(offers: Offer[]): Promise<Reward[]> {
    const chunks = chunksOf(
      offers.map(({ offer }) => offer),
      offersPerRequest,
    );
    const replies = chunks.map((ids) => fromGateway((gateway) => gateway.offerDetails(ids)));
    const rewardOf = async (offer: Offer, n: number): Promise<Reward> => {
      const merchantName = await memberName(offer.merchant);
      const found = (await replies[Math.floor(n / offersPerRequest)])?.data.find(
        (each) => each.offer === offer.offer,
      );
      const price = Number(offer.price);
      const left = Number(purseFor(offer)?.available || 0) - price;
      return {
        ...{ offer, title: offer.title, merchantName, price },
        missingPoints: Math.max(0, -left),
        pointsAfter: Math.max(0, left),
        stock: offer.stock && Number(offer.stock.remaining),
        holdSeconds: offer.hold_s_max,
        details: found ? detailsOf(offer, found) : null,
      };
    };
    return Promise.all(offers.map(rewardOf));
  }

  const pickupOf = ({
    redemption,
    offer,
    code,
    title,
    quantity,
    points,
    hold_until,
    isAnswered,
  }: PickupCode): Pickup => ({
    ...{ redemption, offer, code, quantity, isAnswered },
    title: title || untranslated(offer),
    points: Number(points),
    until: hold_until,
    ...(stored().shops?.[offer] || { holdSeconds: null, merchantName: null, details: null }),
  });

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
    /** Cheapest first, against the balances of the last overview. */
    rewards: (): Promise<Reward[]> => cheapestFirst().then(rewardsOf),

    /** The reward last redeemed, else the cheapest in stock, preferably for points that the account earns. */
    async featured(): Promise<Reward | null> {
      const [all, orders] = await Promise.all([
        cheapestFirst(),
        wallet.orders({ limit: 5 }).catch(nullIf('pruned')),
      ]);
      const offers = all.filter(({ stock }) => stock?.remaining !== '0');
      const last = orders?.data.find(({ confirmed_at }) => confirmed_at);
      const chosen =
        offers.find(({ offer }) => offer === last?.offer) || offers.find(purseFor) || offers[0];
      return (chosen && (await rewardsOf([chosen]))[0]) || null;
    },

    /** Reserves for as long as the offer allows. */
    async redeem(
      { offer, title, price, merchantName, holdSeconds, details }: Reward,
      quantity = 1,
    ): Promise<Pickup> {
      const shop = { merchantName, holdSeconds, details };
      await save((before) => {
        const shops: { [offer: string]: Shop } = {};
        const open = wallet.codes().map((each) => each.offer);
        for (const [id, each] of Object.entries(before.shops || {}))
          if (open.includes(id)) shops[id] = each;
        return { shops: { ...shops, [offer.offer]: shop } };
      });
      const { redemption, code, until } = await wallet.buy(offer, quantity, holdSeconds);
      return {
        redemption,
        offer: offer.offer,
        code,
        title,
        quantity,
        points: price * quantity,
        until,
        isAnswered: true,
        ...shop,
      };
    },

    /** This phone's open reservations, also offline. */
    pickups: (): Pickup[] => wallet.codes().map(pickupOf),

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
