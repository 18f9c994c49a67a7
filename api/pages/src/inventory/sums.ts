// The sums of an inventory. The ledger counts in grams, watt hours and micrograms, so nothing here is a fraction.
import type { InventoryFile } from '../../../js/src/contract.js';
import { type Amount, decimal, roundParts, say, sum } from '../text.js';

export type Line = InventoryFile['lines'][number];
export type Source = Line['source'];

const perGram = 1_000_000n;

/** What a line emits, rounded up to grams as the ledger does. */
export const gramsOf = ({ amount, factor }: Pick<Line, 'amount' | 'factor'>): bigint =>
  (BigInt(amount) * BigInt(factor) + perGram - 1n) / perGram;

export interface SourceSum {
  source: Source;
  lines: Line[];
  grams: bigint;
}

/** The sources of these lines, the largest first. */
export function bySource(lines: Line[]): SourceSum[] {
  const sources = [...new Set(lines.map(({ source }) => source))];
  return sources
    .map((source) => {
      const its = lines.filter((line) => line.source === source);
      return { source, lines: its, grams: sum(its.map(gramsOf)) };
    })
    .sort((a, b) => (a.grams === b.grams ? 0 : a.grams > b.grams ? -1 : 1));
}

/** With two decimals, rounded as people do, in a unit that is so many digits larger than a gram. */
function rounded(grams: Amount, digits: number): string {
  const step = 10n ** BigInt(digits - 2);
  const [whole = '', rest = ''] = decimal((BigInt(grams) + step / 2n) / step, 2, 2).split('.');
  return `${whole}.${rest.padEnd(2, '0')}`;
}

/** `38519928` as `38.52` */
export const tonnes = (grams: Amount): string => rounded(grams, 6);

const [perKilo, perCent, perTonne] = [1000n, 10_000n, 1_000_000n];

/** The figure and its unit. Less than a tonne is in kilograms, and so are its parts. */
export function massParts(grams: Amount, whole: Amount = grams): [figure: string, unit: string] {
  const exact = BigInt(grams);
  if (BigInt(whole) >= perTonne && (exact === 0n || exact >= perCent))
    return [tonnes(grams), say('吨', 't')];
  return exact < perKilo ? [`${exact}`, say('克', 'g')] : [rounded(grams, 3), say('公斤', 'kg')];
}

export const tonnesText = (grams: Amount, whole?: Amount): string =>
  massParts(grams, whole).join(' ');

/** The texts of all parts of a total, rounded so that they add up. A part that needs a smaller unit keeps its own digits. */
export function partTexts(parts: Amount[]): string[] {
  const whole = sum(parts);
  const [step, least] = whole >= perTonne ? [perCent, perCent] : [10n, perKilo];
  const shown = roundParts(parts, step);
  return parts.map((part, i) =>
    tonnesText(BigInt(part) < least ? part : (shown[i] ?? part), whole),
  );
}

/** Whole percents, rounded down: 100 means all of it. */
export const percent = (part: Amount, whole: Amount): number =>
  BigInt(whole) > 0n ? Number((BigInt(part) * 100n) / BigInt(whole)) : 100;
