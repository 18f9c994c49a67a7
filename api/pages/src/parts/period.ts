// Reporting periods, written as the API writes them: `2026-11`, `2026-Q4` or `2026`.
import { monthName, say } from '../text.js';
import { dayMs, formatted, localTime, startOfDay } from '../zone.js';

export const isPeriod = (text: string): boolean => /^20\d\d(-(0[1-9]|1[0-2]|Q[1-4]))?$/.test(text);

export const thisMonth = (): string => localTime(Date.now()).slice(0, 7);

export const addMonths = (month: string, n: number): string =>
  new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)) - 1 + n))
    .toISOString()
    .slice(0, 7);

export const daysIn = (months: string[]): number =>
  months.reduce(
    (days, month) => days + (Date.parse(addMonths(month, 1)) - Date.parse(month)) / dayMs,
    0,
  );

/** Including both. */
export function monthsBetween(first: string, last: string): string[] {
  const months = [];
  for (let month = first; month <= last; month = addMonths(month, 1)) months.push(month);
  return months;
}

export function monthsOf(period: string): string[] {
  const [year, part] = period.split('-');
  if (!part) return monthsBetween(`${year}-01`, `${year}-12`);
  return part[0] === 'Q'
    ? [3, 2, 1].map((n) => addMonths(`${year}-01`, 3 * Number(part[1]) - n))
    : [period];
}

/** The period of 1, 3 or 12 months that contains this month. */
export function periodWith(month: string, length: number): string {
  if (length === 1) return month;
  return month.slice(0, 4) + (length === 3 ? `-Q${Math.ceil(Number(month.slice(5)) / 3)}` : '');
}

export function previousPeriod(period: string): string {
  const months = monthsOf(period);
  return periodWith(addMonths(months[0] ?? '', -1), months.length);
}

export function periodName(period: string): string {
  const [year = '', part] = period.split('-');
  if (!part) return say(`${year}年`, year);
  return part[0] === 'Q'
    ? say(`${year}年第${'一二三四'[Number(part[1]) - 1]}季度`, `${part} ${year}`)
    : monthName(period);
}

export const shortMonth = (month: string): string =>
  formatted(say('zh-CN', 'en-US'), { month: 'short' }, startOfDay(`${month}-01`));

/** `Jul–Aug 2026`, for consecutive months of one year. */
export function spanName(months: string[]): string {
  const [first = '', last = ''] = [months[0], months.at(-1)];
  if (first === last) return monthName(first);
  return say(
    `${monthName(first)}至${shortMonth(last)}`,
    `${shortMonth(first)}–${shortMonth(last)} ${last.slice(0, 4)}`,
  );
}
