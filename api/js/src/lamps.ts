// Grams of CO₂ as something that a child can count: lamps of 10 watts that burn day and night.
import type { Bilingual } from './contract.js';

const kilowatts = 0.01;
const lampsLeast = 10;
const spans: [number, string, string][] = [
  [8760, '一整年', 'a whole year'],
  [720, '一个月', 'a month'],
  [168, '一星期', 'a week'],
  [24, '一天', 'a day'],
  [1, '一小时', 'an hour'],
];

export interface Lamps {
  count: number;
  text: Bilingual;
}

/**
 * The longest time for which the grams still are some lamps. `gramsPerKwh` is what a kilowatt-hour
 * causes where the user lives, from the factor set of the ledger.
 */
export function lampsOf(grams: string, gramsPerKwh: number): Lamps {
  const hourly = gramsPerKwh * kilowatts;
  const lampsFor = ([hours]: [number, string, string]) =>
    Math.floor(Number(grams) / hours / hourly);
  const span = spans.find((each) => lampsFor(each) >= lampsLeast) || [1, '一小时', 'an hour'];
  const count = lampsFor(span);
  const [, zh, en] = span;
  return {
    count,
    text: {
      zh: `${count} 盏灯亮${zh}，也就排这么多。`,
      en:
        count === 1
          ? `One lamp causes as much in ${en}.`
          : `${count} lamps cause as much in ${en}.`,
    },
  };
}
