// What inventories are about, in words.
import type { Inventory, InventoryFile } from '../../../js/src/contract.js';
import { type Amount, type Bilingual, languageNow, massText, say, sum, titleOf } from '../text.js';
import { localTime, longDate } from '../zone.js';
import { type Source, gramsOf, percent, tonnesText } from './sums.js';

export const sourceName = (source: Source): string =>
  ({
    fuel: say('燃料', 'Fuel'),
    power: say('用电', 'Electricity'),
    heat: say('供热', 'Heat'),
    travel: say('交通', 'Travel'),
    stay: say('住宿餐饮', 'Lodging and meals'),
    goods: say('物料', 'Goods'),
    waste: say('废弃物', 'Waste'),
  })[source];

export const kindName = (kind: Inventory['kind']): string =>
  ({ place: say('场所', 'Venue'), event: say('活动', 'Event'), company: say('企业', 'Company') })[
    kind
  ];

const formOf = (form: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat(languageNow() === 'zh' ? 'zh-CN' : 'en-GB', { ...form, timeZone: 'UTC' });

/** `2027-12-31` as `31 December 2027` */
export const dateName = (date: string): string => formOf(longDate).format(Date.parse(date));

/** `2026年11月7日至8日`: what both days have in common stands once. */
function chineseRange(from: string, to: string): string {
  const [first, last] = [dateName(from), dateName(to)];
  const common =
    from.slice(0, 7) === to.slice(0, 7)
      ? /^.*月/
      : from.slice(0, 4) === to.slice(0, 4)
        ? /^.*年/
        : /^/;
  return from === to ? first : `${first}至${last.replace(common, '')}`;
}

/** Both days belong to it. A whole year is `2016`. */
export function periodName(from: string, to: string): string {
  const year = from.slice(0, 4);
  if (from === `${year}-01-01` && to === `${year}-12-31`) return say(`${year} 年`, year);
  if (languageNow() === 'zh') return chineseRange(from, to);
  return (
    formOf(longDate).formatRange?.(Date.parse(from), Date.parse(to)) ??
    `${dateName(from)} – ${dateName(to)}`
  );
}

/** What nobody has checked is the holder's own statement. */
export const verifiedBy = (
  verifier: string | null | undefined,
  names?: Map<string, Bilingual>,
): string => {
  if (!verifier) return say('自行声明，未经核查', 'Self-declared, not verified');
  const name = titleOf(names?.get(verifier), verifier);
  return say(`由${name}核查`, `Verified by ${name}`);
};

interface Covered {
  emitted: Amount;
  green: Amount;
  outside?: Amount;
  retired: Amount;
}

const coveredGrams = ({ green, outside = '0', retired }: Covered): bigint =>
  BigInt(green) + BigInt(outside) + BigInt(retired);

export const coveredPercent = (covered: Covered): number =>
  percent(coveredGrams(covered), covered.emitted);

/** `已抵消 61%`. A little is not nothing. */
export function coveredText(covered: Covered): string {
  const share = coveredPercent(covered);
  const isLittle = share === 0 && coveredGrams(covered) > 0n;
  return isLittle
    ? say('已抵消不到 1%', 'less than 1 % offset')
    : say(`已抵消 ${share}%`, `${share} % offset`);
}

/** Goes with every claim of cover for which the node reports `own_saving`. */
export const ownSavingText = (grams: Amount): string =>
  say(
    `抵消量中有 ${massText(grams)}可能是本单位同期的减排，或被重复计算`,
    `${massText(grams)} of the offsets may be the owner’s own saving, counted twice`,
  );

export const isLate = (due: string, at: number): boolean => localTime(at).slice(0, 10) > due;

/** How it stands today: `61 % covered, due by 31 December 2027`. */
export function standing(inventory: Pick<Inventory, 'state' | 'due' | keyof Covered>): string {
  const { state, due } = inventory;
  if (state === 'neutral') return say('已全部抵消，实现碳中和', 'Fully offset: carbon neutral');
  const part = coveredText(inventory);
  if (state === 'replaced') return say('已被更正后的清单取代', 'Replaced by a corrected inventory');
  return isLate(due, Date.now())
    ? say(
        `${part}，已逾期：应于${dateName(due)}前完成`,
        `${part}, late: it was due by ${dateName(due)}`,
      )
    : say(`${part}，应于${dateName(due)}前完成`, `${part}, due by ${dateName(due)}`);
}

/** `人均 5.4 公斤`: a sum that is much too large shows here first. */
export const eachText = (grams: bigint, people: number | null): string => {
  if (!people) return '';
  const each = tonnesText((grams + BigInt(people) / 2n) / BigInt(people));
  return say(`人均 ${each}`, `${each} per person`);
};

/** What somebody signs who files it. */
export const saysOf = ({ title, from, to, lines, people }: InventoryFile): string[] => {
  const grams = sum(lines.map(gramsOf));
  const [period, emitted, each] = [
    periodName(from, to),
    tonnesText(grams),
    eachText(grams, people),
  ];
  return [
    say(
      `${title}，${period}：排放 ${emitted}${each && `，${each}`}。`,
      `${title}, ${period}: ${emitted} emitted${each && `, ${each}`}.`,
    ),
    say(
      '清单提交后将永久公开。如有错误，可另行提交更正。',
      'The inventory will be permanently public. You can file a correction later.',
    ),
  ];
};
