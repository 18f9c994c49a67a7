// Rewards: offers with their shops' details, and pickup codes that work offline.
import type { Bilingual, Declaration, Offer } from '../contract.js';
import type { ShopDetails } from '../gateway.js';
import { sha256Hex } from '../hash.js';
import { unitsLeft } from '../stock.js';
import type { PickupCode } from '../types.js';
import { type Context, chunksOf, untranslated } from './context.js';
import type { OfferDetails, Shop } from './stored.js';

export interface Reward extends Shop {
  offer: Offer;
  title: Bilingual;
  price: number;
  /** 0 if the balance covers one. Includes a shortfall. */
  missingPoints: number;
  pointsAfter: number;
  /** Null if it is unlimited, or of coupon codes, whose number only the shop knows. */
  stock: number | null;
  /** Show this before a purchase. If the offer has terms that this wallet lacks, it says so. */
  terms: Bilingual | null;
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

const offersPerRequest = 25;
const termsMissing = { zh: '暂无法显示，请向商户咨询', en: 'Not available here: ask the shop' };

export const inBoth = (text: Partial<Bilingual> | null): Bilingual | null =>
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

export function rewardCalls(context: Context) {
  const { wallet, stored, save, fromGateway, memberName, list, opening } = context;
  const purseFor = (offer: Offer) =>
    wallet.last()?.points.find(({ programme }) => programme === offer.programme);

  async function cheapestFirst(): Promise<Offer[]> {
    const [offers] = await Promise.all([
      wallet.offers(),
      wallet.last() || (wallet.account() && wallet.home()),
    ]);
    return offers.sort((a, b) => Number(a.price) - Number(b.price));
  }

  function rewardOf(offer: Offer, merchantName: Bilingual, details: OfferDetails | null): Reward {
    const price = Number(offer.price);
    const { available = 0, shortfall = 0 } = { ...purseFor(offer) };
    const left = Number(available) - Number(shortfall) - price;
    return {
      ...{ offer, title: offer.title, merchantName, price },
      missingPoints: Math.max(0, -left),
      pointsAfter: Math.max(0, left),
      stock: unitsLeft(offer),
      holdSeconds: offer.hold_s_max,
      details,
      terms: details?.terms || (offer.terms === sha256Hex('') ? null : termsMissing),
    };
  }

  const versionOf = ({ offer, revision }: Offer): string =>
    `${context.policy} ${offer} ${revision}`;

  /** In the order of the offers. Also stores those of the featured one. */
  async function readDetails(offers: Offer[], version = stored().featured?.version) {
    const reply = await fromGateway((gateway) =>
      gateway.offerDetails(offers.map(({ offer }) => offer)),
    );
    const all = offers.map((offer) => {
      const found = reply?.data.find((each) => each.offer === offer.offer);
      const photo = found?.photo && context.gateway?.imageUrl(found.photo);
      return found ? { ...detailsOf(offer, found), ...(photo && { photo }) } : null;
    });
    const details = all[offers.findIndex((offer) => versionOf(offer) === version)];
    if (reply && version && details !== undefined)
      await save(() => ({ featured: { version, details } }));
    return all;
  }

  function rewardsOf(offers: Offer[]): Promise<Reward[]> {
    const replies = chunksOf(offers, offersPerRequest).map((chunk) => readDetails(chunk));
    const read = async (offer: Offer, n: number): Promise<Reward> => {
      const merchantName = await memberName(offer.merchant);
      const details = await replies[Math.floor(n / offersPerRequest)];
      return rewardOf(offer, merchantName, details?.[n % offersPerRequest] || null);
    };
    return Promise.all(offers.map(read));
  }

  async function chooseFeatured() {
    const { featured } = await opening.parts();
    return featured === undefined ? (await opening.expand(['featured'])).parts.featured : featured;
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

  return {
    /** Cheapest first, against the balances of the last overview. */
    rewards: (): Promise<Reward[]> => cheapestFirst().then(rewardsOf),

    /** The merchants whose label `low-carbon-place` is valid today. Anybody can declare one, so a registrar must have signed. */
    async lowCarbonShops(): Promise<string[]> {
      const labels = await list<Declaration>('/v1/declarations?kind=low-carbon-place&state=valid');
      return labels
        .filter(({ signers }) => signers.some(({ role }) => role === 'registrar'))
        .map(({ owner }) => owner);
    },

    /**
     * The reward last redeemed, else the cheapest in stock, preferably for points that the account earns. With
     * `storedDetails`, the shop's details are those last read for this revision: enough for a picture, not for `redeem`.
     */
    async featured({ storedDetails = false } = {}): Promise<Reward | null> {
      const { offer, merchant_name: name } = { ...(await chooseFeatured()) };
      if (!offer) return null;
      const [{ featured }, version] = [stored(), versionOf(offer)];
      const [details = null] =
        storedDetails && featured?.version === version
          ? [featured.details]
          : await readDetails([offer], version);
      return rewardOf(offer, name || untranslated(offer.merchant), details);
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
  };
}
