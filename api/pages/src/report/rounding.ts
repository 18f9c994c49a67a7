// How the report shows money that the node has rounded down for privacy: without digits that look exact, and with
// its step.
import { moneyText, payableText } from '../parts/money.js';
import { type Amount, count, say } from '../text.js';

const unit = 1_000_000n;

/** Whether an amount with this step is shown in whole units of its currency. Both are in millionths. */
export const hidesCents = (step: Amount): boolean => BigInt(step) >= unit;

export const withoutCents = (value: Amount, step: Amount): bigint =>
  hidesCents(step) ? BigInt(value) - (BigInt(value) % unit) : BigInt(value);

/** `¥51`, for results of `withoutCents` and their sums. */
export const roundedMoneyText = (value: Amount, currency: string): string =>
  payableText(value, currency).replace(/\.00(?!\d)/, '');

export const debtRounding = (step: Amount, currency: string): string =>
  say(
    `按 ${moneyText(step, currency)} 向下取整${hidesCents(step) ? '，略去角分' : ''}`,
    `Rounded down to a multiple of ${moneyText(step, currency)}${hidesCents(step) ? ', without cents' : ''}`,
  );

/** `isDerived`: a difference of rounded figures, which can be too high or too low. */
export const pointsRounding = (step: Amount, isDerived: boolean): string =>
  isDerived
    ? say(
        `由按 ${count(step)} 积分取整的数字推算`,
        `Derived from figures rounded to ${count(step)} points`,
      )
    : say(`按 ${count(step)} 积分向下取整`, `Rounded down to a multiple of ${count(step)} points`);
