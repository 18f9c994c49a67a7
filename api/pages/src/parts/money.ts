// Amounts of money, which the ledger counts in millionths.
import { type Amount, decimal, roundTo, say } from '../text.js';

/** `76.00` or `0.0001`, from millionths. */
export function money(value: Amount): string {
  const [whole, rest = ''] = decimal(value, 6, 6).split('.');
  return `${whole}.${rest.padEnd(2, '0')}`;
}

/** `¥26.40`, `−¥0.1525` or `26.40 HKD`, from millionths. Exact, for prices and for what members sign. */
export const moneyText = (value: Amount, currency: string): string =>
  currency === 'CNY' ? money(value).replace(/^−?/, '$&¥') : `${money(value)} ${currency}`;

export const cent = 10_000n;

/** For reading: to the nearest cent, but `< ¥0.01` rather than a false zero. */
export function centsText(value: Amount, currency: string): string {
  const rounded = roundTo(value, cent);
  return !rounded && BigInt(value) > 0n
    ? `<\u00a0${moneyText(cent, currency)}`
    : moneyText(rounded, currency);
}

/** The whole cents of a debt. The ledger refuses more than the debt, and a rest below a cent counts as paid. */
export const payable = (debt: Amount): bigint => BigInt(debt) - (BigInt(debt) % cent);

export const payableText = (debt: Amount, currency: string): string =>
  moneyText(payable(debt), currency);

export const centsNote = (): string =>
  say(
    '金额四舍五入到分，合计可能有尾差。',
    'Amounts are rounded to the cent, so a total can differ slightly from its parts.',
  );
