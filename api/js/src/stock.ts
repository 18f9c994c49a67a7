// What the ledger's stock of an offer means.
import type { Offer } from './contract.js';

/** Whether the shop's gateway can sell coupon codes for it. Its stock then also counts withdrawn and refunded codes. */
export const suitsCoupons = ({ stock, pickup, quantity_max }: Offer): boolean =>
  stock !== null && !pickup && quantity_max === 1;

/** Null if there is no limit, or only the shop knows the number. */
export function unitsLeft(offer: Offer): number | null {
  const units = offer.stock && Number(offer.stock.remaining);
  return units && suitsCoupons(offer) ? null : units;
}
