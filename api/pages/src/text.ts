// Texts in Chinese and English, and numbers and times as people read them.
import { recall, remember } from './memory.js';
import { formatted, localTime, mediumDate, shortTime } from './zone.js';

export interface Bilingual {
  zh: string;
  en: string;
}
export type Language = keyof Bilingual;

const wanted = recall('language') ?? navigator.language;
let language: Language = wanted.startsWith('zh') ? 'zh' : 'en';

export const languageNow = (): Language => language;

export function setLanguage(chosen: Language): void {
  language = chosen;
  remember('language', chosen);
}

export const say = (zh: string, en: string): string => (language === 'zh' ? zh : en);

/** What `make` says in this language, for papers that have both. */
export function inLanguage<T>(chosen: Language, make: () => T): T {
  const before = language;
  language = chosen;
  try {
    return make();
  } finally {
    language = before;
  }
}

/** For a wall that everybody can read. */
export const inOtherLanguage = (make: () => string): string =>
  inLanguage(language === 'zh' ? 'en' : 'zh', make);

/** A name that the ledger has in both languages. */
export const titleOf = (title: Bilingual | null | undefined, otherwise = ''): string =>
  title?.[language] || title?.en || title?.zh || otherwise;

// --- Numbers: amounts of the ledger are texts, because they can be larger than a double ---

export type Amount = string | number | bigint;

export function count(value: Amount): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** A whole number divided by a power of ten, rounded down to `shown` decimals. */
export function decimal(value: Amount, digits: number, shown: number): string {
  const sign = String(value).startsWith('-') ? '−' : '';
  const text = String(value)
    .replace('-', '')
    .padStart(digits + 1, '0');
  const whole = text.slice(0, text.length - digits);
  const rest = text.slice(text.length - digits, text.length - digits + shown).replace(/0+$/, '');
  return `${sign}${count(whole)}${rest ? `.${rest}` : ''}`;
}

/** The unit that makes an amount easy to read: how many digits it is larger than a gram, decimals, and its name. */
function unitFor(grams: Amount): [digits: number, shown: number, name: string] {
  const { length } = String(grams).replace('-', '');
  if (length > 10 && language === 'zh') return [10, Math.max(0, 13 - length), '万吨'];
  if (length > 6) return [6, length > 8 ? 0 : 2, say('吨', 't')];
  return length > 3 ? [3, length > 5 ? 1 : 2, say('公斤', 'kg')] : [0, 0, say('克', 'g')];
}

/** Rounds to a multiple of `step`, halves away from zero. */
export function roundTo(value: Amount, step: bigint): bigint {
  const exact = BigInt(value);
  return ((exact + (exact < 0n ? -step : step) / 2n) / step) * step;
}

/** Rounds parts to multiples of `step` that add up to their rounded sum, by the largest remainder method. */
export function roundParts(parts: Amount[], step: bigint): bigint[] {
  const split = parts.map((part) => {
    const remainder = ((BigInt(part) % step) + step) % step;
    return { remainder, rounded: BigInt(part) - remainder };
  });
  const missing = (roundTo(sum(parts), step) - sum(split.map(({ rounded }) => rounded))) / step;
  const largestFirst = [...split].sort((a, b) => Number(b.remainder - a.remainder));
  for (const part of largestFirst.slice(0, Number(missing))) part.rounded += step;
  return split.map(({ rounded }) => rounded);
}

/** The grams that the last digit of `mass(grams)` stands for. */
export function massStep(grams: Amount): bigint {
  const [digits, shown] = unitFor(grams);
  return 10n ** BigInt(digits - shown);
}

export function mass(grams: Amount): [string, string] {
  const [digits, shown, name] = unitFor(grams);
  return [decimal(roundTo(grams, massStep(grams)), digits, shown), name];
}

/** An amount in the unit of a larger one, with as many decimals for all parts of it. */
export function massWithin(grams: Amount, whole: Amount): string {
  const [digits, shown] = unitFor(whole);
  const [front = '', rest = ''] = decimal(roundTo(grams, massStep(whole)), digits, shown).split(
    '.',
  );
  return shown ? `${front}.${rest.padEnd(shown, '0')}` : front;
}

export const massText = (grams: Amount): string => mass(grams).join(' ');

/** What part of the whole this is, in percent with one decimal. 0 if it is negative. */
export function share(part: Amount, whole: Amount): number {
  const [top, bottom] = [BigInt(part), BigInt(whole)];
  return bottom > 0n && top > 0n ? Number((top * 1000n) / bottom) / 10 : 0;
}

export const sum = (amounts: Amount[]): bigint =>
  amounts.reduce<bigint>((total, amount) => total + BigInt(amount), 0n);

// --- Times, all in the zone of the ledger ---

const locale = (): string => (language === 'zh' ? 'zh-CN' : 'en-GB');

export function time(ms: number | null): string {
  if (!ms) return '–';
  return formatted(locale(), { ...mediumDate, ...shortTime }, ms);
}

/** With seconds, for lists in which the order matters. */
export function moment(ms: number | null): string {
  if (!ms) return '–';
  return formatted(locale(), { ...mediumDate, ...shortTime, second: '2-digit' }, ms);
}

export function day(ms: number): string {
  return formatted(locale(), mediumDate, ms);
}

/** `6月4日` or `4 June`, with the year if it is another one than now. */
export const dayName = (ms: number): string => formatted(locale(), dayForm(ms), ms);

function dayForm(ms: number): Intl.DateTimeFormatOptions {
  const isNow = localTime(ms).slice(0, 4) === localTime(Date.now()).slice(0, 4);
  return { month: 'long', day: 'numeric', ...(isNow ? {} : { year: 'numeric' as const }) };
}

/** `6月4日至6日` or `4–6 June`. A single day stands once, and a whole month has its name. */
export function dayNames(first: number, last: number): string {
  const [from, to] = [localTime(first), localTime(last)];
  if (from.slice(0, 10) === to.slice(0, 10)) return dayName(first);
  if (from.slice(0, 7) !== to.slice(0, 7))
    return say(`${dayName(first)}至${dayName(last)}`, `${dayName(first)} – ${dayName(last)}`);
  const [start, end] = [Number(from.slice(8, 10)), Number(to.slice(8, 10))];
  const [year, month] = to.split('-').map(Number);
  const isWhole = start === 1 && end === new Date(Date.UTC(year ?? 0, month ?? 0, 0)).getUTCDate();
  if (isWhole)
    return say(
      dayName(first).replace(/1日$/, ''),
      formatted('en-GB', { ...dayForm(first), day: undefined }, first),
    );
  return say(`${dayName(first)}至${end}日`, `${start}–${dayName(last)}`);
}

/** `2026-12` as a month with its year. */
export function monthName(month: string): string {
  const form = { month: 'long', year: 'numeric', timeZone: 'UTC' } as const;
  return new Intl.DateTimeFormat(locale(), form).format(Date.parse(`${month}-01`));
}

export const short = (id: string): string => (id.length > 20 ? `${id.slice(0, 8)}…` : id);

/** `10:42`, and the day if it is not today. */
export function clock(ms: number): string {
  const text = localTime(ms);
  const isToday = text.slice(0, 10) === localTime(Date.now()).slice(0, 10);
  return isToday ? text.slice(11, 16) : time(ms);
}
