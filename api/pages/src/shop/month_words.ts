// What two companies owe each other in a month, in words.
import type { ClearingClose, ClearingMonth } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { moneyText, payable, payableText } from '../parts/money.js';
import { type Bilingual, count, monthName, say, sum, titleOf } from '../text.js';

export type Names = Map<string, Bilingual>;
export const companyName = (names: Names, member: string): string =>
  titleOf(names.get(member), member);

type Sums = Pick<ClearingClose, 'members' | 'owes'>;

/** What is left after one debt was set off against the other. */
export function netOf({ members, owes }: Sums): { payer: string; payee: string; value: bigint } {
  const net = BigInt(owes[0].value) - BigInt(owes[1].value);
  const [payer, payee] = net < 0n ? [members[1], members[0]] : members;
  return { payer, payee, value: net < 0n ? -net : net };
}

/** `演示充电 应付 演示商户 ¥14.23` */
export function netText(sums: Sums, currency: string, names: Names): string {
  const { payer, payee, value } = netOf(sums);
  const [from, to] = [companyName(names, payer), companyName(names, payee)];
  if (!value) return say(`${from}与${to}收支相抵，无需付款。`, `${from} and ${to} are even.`);
  const amount =
    payableText(value, currency) +
    (payable(value) === value ? '' : say('（不足一分的部分不付）', ', rounded down to the cent'));
  return say(`${from}应付${to} ${amount}。`, `${from} pays ${to} ${amount}.`);
}

/** Everything that both sides sign. */
export function closingText(close: ClearingClose, currency: string, names: Names): string[] {
  const { members, owes, rows, month } = close;
  const debts = members.map((member, i) => {
    const [from, to] = [companyName(names, member), companyName(names, members[1 - i] ?? '')];
    const { points, value } = owes[i] ?? { points: '0', value: '0' };
    return say(
      `${from}欠${to} ${moneyText(value, currency)}（${count(points)} 积分）`,
      `${from} owes ${to} ${moneyText(value, currency)} (${count(points)} points)`,
    );
  });
  return [
    netText(close, currency, names),
    `${debts.join(say('，', '. '))}${say('。', '.')}`,
    say(
      `${monthName(month)}，共 ${count(rows)} 笔销售和退款。`,
      `${monthName(month)}, ${count(rows)} sales and refunds.`,
    ),
    say('关账后，该月账目不可更改。', 'Once closed, this month never changes.'),
  ];
}

/** Its order is part of a closing file's format. */
export const bodyOf = ({
  programme,
  month,
  members,
  owes,
  rows,
  digest,
}: ClearingMonth): ClearingClose => ({
  ...{ programme, month, members },
  owes: [
    { points: owes[0].points, value: owes[0].value },
    { points: owes[1].points, value: owes[1].value },
  ],
  ...{ rows, digest },
});

/** The whole cents that are still to be paid. */
export const dueOn = ({ value, paid }: ClearingMonth): bigint =>
  payable(BigInt(value) - BigInt(paid));

/** `¥26.40`, or `¥26.40 + 3.00 HKD`. */
export const totalText = (amounts: { value: bigint; currency: string }[]): string =>
  [...new Set(amounts.map(({ currency }) => currency))]
    .map((currency) => {
      const values = amounts.filter((each) => each.currency === currency).map(({ value }) => value);
      return moneyText(sum(values), currency);
    })
    .join(' + ');

/** `TJ2026127F3A09C1` for statements, or `TR…` for a reimbursement. Payer and payee compute the same. */
export function transferReference(
  prefix: 'TJ' | 'TR',
  { month, payer, payee, currency }: Pick<ClearingMonth, 'month' | 'payer' | 'payee' | 'currency'>,
): string {
  const hash = sha256Hex(`${payer} ${payee} ${currency}`);
  return prefix + month.replace('-', '') + hash.slice(0, 8).toUpperCase();
}

export function stateText(month: ClearingMonth): string {
  const { state, signatures_needed: needed, value, paid, currency } = month;
  const due = moneyText(dueOn(month), currency);
  if (state === 'open') return say('未出账', 'month in progress');
  if (state === 'over')
    return needed === 1
      ? say('待关账，单方签署即可', 'ready to close with one signature')
      : say('待双方签署关账', 'awaiting both signatures');
  if (state === 'paid') return say('已结清', 'paid');
  return paid === '0' || paid === value
    ? say('已关账，待付款', 'closed, awaiting payment')
    : say(`部分付款，尚欠 ${due}`, `partly paid, ${due} still due`);
}
