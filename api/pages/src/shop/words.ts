// How the counter speaks about tills and purchases.
import type { Redemption } from '../../../js/src/contract.js';
import { type Amount, type Bilingual, clock, count, say, titleOf } from '../text.js';
import type { Till } from './till.js';

export const goods = (title: Bilingual, quantity: number): string =>
  titleOf(title) + (quantity > 1 ? ` × ${quantity}` : '');

export const pointsText = (points: Amount): string => `${count(points)} ${say('积分', 'points')}`;

export const tillText = (number: number): string => say(`${number} 号收银台`, `till ${number}`);

/** `Green Cup · till 2` */
export const nameOf = ({ name, number }: Till): string =>
  titleOf(name) + (number ? ` · ${tillText(number)}` : '');

/** When a purchase was sold, and by which till. */
export function soldText(bought: Redemption, till: Till): string {
  const at = clock(bought.sold_at ?? bought.confirmed_at ?? 0);
  const isOwn = bought.sold_by === till.key;
  // An owner's key file can be open on several devices.
  const own = till.number ? say('本机', 'this till') : say('本密钥', 'this key');
  const by = isOwn ? own : bought.till ? tillText(bought.till) : '';
  const sold = by
    ? say(`已于 ${at} 核销（${by}）`, `Sold at ${at} by ${by}`)
    : say(`已于 ${at} 核销`, `Sold at ${at}`);
  return bought.state === 'refunded' ? sold + say('，并已退款', ', and refunded') : sold;
}

/** Why this purchase cannot be handed over. Empty if it waits for its customer. */
export function whyNot(bought: Redemption, till: Till, now: number): string {
  const { state, hold_until: end } = bought;
  if (state === 'released')
    return say('顾客已取消，积分已退回', 'The customer cancelled the order');
  if (state === 'expired' || (state === 'reserved' && end <= now)) {
    return say(
      `兑换已于 ${clock(end)} 过期，请顾客重新兑换`,
      `The order expired at ${clock(end)}. Ask the customer to redeem again`,
    );
  }
  return state === 'reserved' ? '' : soldText(bought, till);
}
