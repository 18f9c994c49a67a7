// Amounts, months, causes and the terms of pooling in words, so that all wallets say the same.
import type { Bilingual } from '../contract.js';
import type { Cause } from './giving.js';
import { number } from './points.js';
import type { PoolingOffer } from './pooling.js';
import type { MonthCheck } from './total.js';

export interface Paragraph {
  title: Bilingual;
  text: Bilingual;
}

export const both = (zh: string, en: string): Bilingual => ({ zh, en });

/** With at most so many digits after the point. */
export const decimal = (value: number, digits: number): string =>
  `${Math.round(value * 10 ** digits) / 10 ** digits}`.replace(/\d+/, number).replace('-', '−');

export const gramsText = (grams: number): Bilingual =>
  both(`${decimal(grams, 1)} 克`, `${decimal(grams, 1)} g`);

export function massText(grams: number): Bilingual {
  const kg = number(Math.round(grams / 10) / 100);
  return grams < 1000 ? gramsText(grams) : both(`${kg} 公斤`, `${kg} kg`);
}

/** Formats grams as the wallet's other screens do. */
type Mass = (grams: number) => string;

export function monthText({ state, provenGrams }: MonthCheck, mass: Mass): Bilingual {
  if (state === 'verified') return both('已在本机验真', 'Checked on this phone');
  if (state === 'pending')
    return both('尚未验真，点按即可验真', 'Not checked yet: tap to check it');
  const rest = both(
    '超出保留期的记录无法验真',
    'Records past the retention period cannot be checked',
  );
  const part = mass(provenGrams);
  return provenGrams
    ? both(`其中 ${part}已验真，${rest.zh}`, `${part} of it checked. ${rest.en}`)
    : rest;
}

export function causeText({ missingGrams, ownSavingGrams }: Cause, mass: Mass): Bilingual {
  if (missingGrams) return both(`还差 ${mass(missingGrams)}`, `${mass(missingGrams)} to go`);
  return ownSavingGrams
    ? both('已全部抵消，可能含自身减排', 'Fully offset, possibly with its own saving')
    : both('已实现碳中和', 'Carbon neutral');
}

/** What to show before `startPooling`, above the offer's own text. `held` is the balance as shown. */
export const poolingTerms = (
  { reward }: PoolingOffer,
  operator: string,
  held: string,
): (Paragraph & { icon: 'out' | 'gift' | 'home' | 'stop' })[] => [
  {
    icon: 'out',
    title: both('您转让的', 'You give up'),
    text: both(
      `现有的 ${held}和今后的减排量归${operator}所有，可由其出售。转让后不能撤回，也不能再用于捐赠或抵消。`,
      `Your ${held} and future savings go to ${operator}, which may sell them. You cannot take them back, give them, or offset with them.`,
    ),
  },
  {
    icon: 'gift',
    title: both(`您得到的（由${operator}发放）`, `You get, from ${operator}`),
    text: reward,
  },
  {
    icon: 'home',
    title: both('保持不变的', 'You keep'),
    text: both(
      '累计减排、已点亮的窗和全部积分。',
      'Your lifetime total, your street and all your points.',
    ),
  },
  {
    icon: 'stop',
    title: both('随时可以停止', 'Stop at any time'),
    text: both(
      '打开碳账户时，本机每月自动签署一次。停止后，平台尚未提交的部分仍归您所有。',
      'This phone signs once a month, when you open the wallet. If you stop, you keep what the operator has not submitted.',
    ),
  },
];

/** What to say if `stopPooling` throws. */
export const poolingStopPending: Bilingual = {
  zh: '本机已停止签署，但暂时无法通知平台，已签署的部分仍可能被归集。请联网后重试。',
  en: 'This phone has stopped signing, but cannot reach the operator, who may still pool what was signed. Try again online.',
};
