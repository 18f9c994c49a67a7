// Offers in words: what one promises, and what a change changes.
import type { Offer } from '../../../js/src/contract.js';
import { type Bilingual, count, day, say, titleOf } from '../text.js';
import { pointsText } from './words.js';

export type Terms = Pick<
  Offer,
  | 'title'
  | 'price'
  | 'opens_at'
  | 'closes_at'
  | 'limit'
  | 'cooldown_s'
  | 'quantity_max'
  | 'hold_s_max'
  | 'refund_days'
  | 'terms'
  | 'pickup'
>;

/** The last day on which it can be reserved. */
export const lastDay = (closesAt: number): string => day(closesAt - 1);

export function limitText(limit: Terms['limit']): string {
  if (!limit) return say('每人不限量', 'no limit per customer');
  const { units, window } = limit;
  const spans = {
    day: say('每天', 'a day'),
    month: say('每月', 'a month'),
    offer: say('累计', 'in total'),
  };
  return say(`每人${spans[window]}限兑 ${units} 份`, `${units} per customer ${spans[window]}`);
}

const minutes = (seconds: number): string =>
  say(`${Math.round(seconds / 60)} 分钟`, `${Math.round(seconds / 60)} minutes`);

const refundText = (days: number): string =>
  days
    ? say(`${days} 天内可退款`, `refundable within ${days} days`)
    : say('不支持退款', 'no refunds');

const pickupText = (isDemanded: boolean): string =>
  isDemanded
    ? say('凭取货码核销', 'with a pickup code')
    : say(
        '无需取货码，任何人凭兑换编号即可领取',
        'without a pickup code: anyone with the order ID can collect',
      );

/** Everything that a customer and the shop agree on. */
export function termsText(terms: Terms, stock: string | null | undefined): string[] {
  return [
    ...(stock === undefined
      ? []
      : [
          stock === null
            ? say('不限库存', 'unlimited stock')
            : say(`库存 ${count(stock)} 份`, `${count(stock)} in stock`),
        ]),
    limitText(terms.limit),
    say(`可兑换至 ${lastDay(terms.closes_at)}`, `until ${lastDay(terms.closes_at)}`),
    say(`兑换后 ${minutes(terms.hold_s_max)}内取货`, `pickup within ${minutes(terms.hold_s_max)}`),
    refundText(terms.refund_days),
    pickupText(terms.pickup),
  ];
}

export const bothTitles = ({ zh, en }: Bilingual): string => (zh === en ? zh : `${zh} / ${en}`);

/** What a revision changes: `价格：200 积分 → 250 积分`. */
export function changesText(old: Terms, next: Terms): string[] {
  const rows: [string, string, string][] = [
    [say('名称', 'Name'), bothTitles(old.title), bothTitles(next.title)],
    [say('价格', 'Price'), pointsText(old.price), pointsText(next.price)],
    [say('限兑', 'Limit'), limitText(old.limit), limitText(next.limit)],
    [say('结束日期', 'End date'), lastDay(old.closes_at), lastDay(next.closes_at)],
    [say('取货时限', 'Pickup window'), minutes(old.hold_s_max), minutes(next.hold_s_max)],
    [say('退款', 'Refunds'), refundText(old.refund_days), refundText(next.refund_days)],
    [say('取货', 'Pickup'), pickupText(old.pickup), pickupText(next.pickup)],
  ];
  return rows
    .filter(([, before, after]) => before !== after)
    .map(([name, before, after]) => `${name}${say('：', ': ')}${before} → ${after}`);
}

export const nameOf = (offer: Offer): string => titleOf(offer.title, offer.offer);
