// What happened to a batch, in sentences.
import type { Activity, Counts } from '../../../js/src/contract.js';
import { countOf } from '../activities.js';
import { count, dayNames, massText, say } from '../text.js';
import { methodText } from './batch_looked.js';
import { type Revocation, type Signed, lessCounted } from './batch_steps.js';

const joined = (parts: string[]): string => parts.join(say('', ' '));

/** The day or days on which people did it. */
export function daysOf({ header }: Activity): string {
  if (!header) return '';
  return dayNames(header.period_start * 1000, header.period_end * 1000);
}

const reasons: { [outcome in keyof Counts]: [string, string] } = {
  counted: ['', ''],
  cut: ['超过上限，部分计入。', 'went over a cap and count in part.'],
  capped: ['超过上限，未计入。', 'were above a cap and do not count.'],
  zero: ['未产生减排。', 'saved nothing.'],
  ineligible: ['不符合条件，未计入。', 'do not meet the conditions and do not count.'],
  conflict: ['已在别处报送，不重复计入。', 'had been reported elsewhere. They do not count twice.'],
};

export function computedText({ methodology, counts }: Activity): string {
  const less = lessCounted(counts).map(([outcome, records]) => {
    const [zh, en] = reasons[outcome];
    const which = countOf(methodology, records);
    return say(`其中 ${which}${zh}`, `${which} ${en}`);
  });
  if (less.length) return joined(less);
  return say(
    '账本已按公开的方法学逐条计算。',
    'The ledger calculated each record with the published methodology.',
  );
}

export function checkedText(
  { state, methodology }: Activity,
  { verdict }: Signed,
  verifier: string,
  isRead: boolean,
): string {
  if (state === 'lapsed')
    return say('逾期未核查，不予发放。', 'It was not verified in time, so no credits were issued.');
  if (state === 'rejected')
    return say(
      `未通过${verifier}的核查，不予发放。`,
      `${verifier} rejected it, so no credits were issued.`,
    );
  if (!verdict.verdict)
    return isRead
      ? say(`未能读取${verifier}的核查结论。`, `The findings of ${verifier} could not be read.`)
      : say('正在读取核查结论…', 'Loading the findings…');
  const excluded = (verdict.except ?? []).reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const found = excluded
    ? say(
        `${verifier}剔除了 ${countOf(methodology, excluded)}。`,
        `${verifier} excluded ${countOf(methodology, excluded)}.`,
      )
    : say(`${verifier}核查无误。`, `${verifier} found no errors.`);
  return joined([found, methodText(verdict) + say('。', '.')]);
}

/** `31 人`, or `31 people`. One person can have several accounts, but nobody sees that. */
export const peopleText = (people: number): string =>
  say(`${count(people)} 人`, people === 1 ? '1 person' : `${count(people)} people`);

export function issuedText({ people }: Signed): string {
  const who = people ? say(`发放给 ${peopleText(people)}，`, `To ${peopleText(people)}. `) : '';
  return who + say('每人不满一克的零头舍去。', 'Each amount is rounded down to whole grams.');
}

/** Why people receive less than was issued. Empty if the batch has no buffer. */
export function bufferText({ grams, reserved }: Activity): string {
  if (reserved === '0') return '';
  if (grams === null || reserved === null) {
    return say(
      '如设有缓冲储备，将先按比例留存，用于日后更正。',
      'Any buffer for later corrections is set aside first.',
    );
  }
  const [buffer, net] = [count(reserved), count(BigInt(grams) - BigInt(reserved))];
  return say(
    `其中 ${net} 克计入账户，${buffer} 克留作缓冲储备，用于日后更正。`,
    `Accounts received ${net} g, and ${buffer} g went to the buffer for later corrections.`,
  );
}

/** Why a batch shows no amount. */
export function unpublishedText({ figure }: Signed): string {
  return figure
    ? say(
        `核查时公布了该区该月的 ${massText(figure.grams)}，其中可能含此前批次的数量。`,
        `The verdict published ${massText(figure.grams)} for its district and month, which can include earlier batches.`,
      )
    : say(
        '为保护个人隐私，这一批的减排量不单独公布，人数足够时再合并公布。',
        'For privacy, its amount is published only together with other batches, once they cover enough people.',
      );
}

/** An amount, or that it is not public. The view must give the reason, such as `whyNotPublic`. */
export const publicMass = (grams: bigint | string | null): string =>
  grams === null ? say('不单独公布', 'not public') : massText(grams);

/** For a list. A batch with public grams hides what is left of them after a correction. */
export const whyNotPublic = ({ grams }: Activity): string =>
  grams === null
    ? say('为保护隐私，与其他批次合并公布', 'pooled with other batches for privacy')
    : say('为保护隐私，更正与其他批次合并公布', 'correction pooled with others for privacy');

const causes: { [reason: string]: [string, string] } = {
  false_data: ['数据有误', 'the data was wrong'],
  double_counted: ['重复计算', 'they were counted twice'],
  wrong_method: ['方法学适用错误', 'the wrong method was used'],
  consent: ['未经本人同意', 'consent was missing'],
  other: ['其他原因', 'for another reason'],
};

export function correctedText(
  { methodology }: Activity,
  { records, reason, replacedBy }: Revocation,
  who: string,
): string {
  if (replacedBy) {
    const replaced = countOf(methodology, records ?? 0);
    return say(
      `一批更正通过了核查，替换了 ${replaced}。`,
      `A verified correction replaced ${replaced}.`,
    );
  }
  const [zh, en] = causes[reason] ?? [reason, reason];
  const what =
    records === null ? say('全部剩余记录', 'all remaining records') : countOf(methodology, records);
  return say(`${who}撤销了${what}：${zh}。`, `${who} revoked ${what}: ${en}.`);
}

export const bonusesText = ({ count: records }: Activity): string =>
  say(`${count(records)} 笔赠送积分`, `${count(records)} ${records === 1 ? 'bonus' : 'bonuses'}`);

export const aboutGrants = (): string =>
  say(
    '赠送积分由赠送方出资，不产生减排量，也不计入任何减排统计。数额和原因不公开。',
    'The grantor pays for bonus points. They save no CO₂, and count in no total of savings. Amounts and reasons are private.',
  );

export function grantState({ state, count: records, corrections }: Activity): string {
  const isPartial = corrections && corrections.live < records;
  const names = {
    submitted: say('待发放', 'not yet given'),
    issued: isPartial ? say('部分有效', 'partly valid') : say('已发放', 'given'),
    rejected: say('已取消', 'cancelled'),
    lapsed: say('逾期未发放', 'lapsed'),
    revoked: say('已撤销', 'revoked'),
  };
  return names[state];
}
