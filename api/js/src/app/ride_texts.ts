// One ride or other record in words: its status, arithmetic, settlement and proof.
import type { Bilingual } from '../contract.js';
import { untranslated } from './context.js';
import { number, rateText, settledText } from './points.js';
import type { Ride, RideDetail } from './rides.js';
import { type Paragraph, both, decimal, gramsText } from './texts.js';

export interface Figure {
  title: Bilingual;
  value: Bilingual;
  notes: Bilingual[];
}

const present = <Item>(...items: (Item | false | null | undefined)[]): Item[] =>
  items.filter(Boolean) as Item[];
const figure = (title: Bilingual, value: Bilingual, notes: Bilingual[] = []): Figure => ({
  title,
  value,
  notes,
});

function carriedText(carriedGrams: number): Bilingual {
  const { zh, en } = gramsText(Math.abs(carriedGrams));
  return carriedGrams < 0
    ? both(`已抵减其他日期超出基准的 ${zh}`, `${en} deducted for days above the baseline`)
    : both(`高于基准，${zh}由其他日期抵减`, `Above the baseline: ${en} offset on other days`);
}

/** Null if the record simply counts. */
export function rideStatus({ status, grams, carriedGrams }: Ride): Bilingual | null {
  if (carriedGrams) return carriedText(carriedGrams);
  return {
    counted: grams < 0 ? both('高于基准，抵减同期减排量', 'Above the baseline') : null,
    cut: both('超出上限，部分计入', 'Partly counted: limit reached'),
    capped: both('已达上限，未计入', 'Not counted: limit reached'),
    zero: both('未产生减排', 'No saving'),
    ineligible: both('不符合计入条件', 'Not eligible'),
    conflict: both('重复报送，未计入', 'Not counted: reported twice'),
    excluded: both('核证未通过', 'Excluded by the verifier'),
    revoked: both('已撤销', 'Revoked'),
    replaced: both('已更正', 'Replaced by a correction'),
  }[status];
}

/** A household's consumption, or what a car was charged with. */
export const usedWh = ({ energy, mode, usage }: Ride): number | null =>
  (energy || (mode === 'charging' ? usage : null))?.wh ?? null;

function emissionsOf(ride: RideDetail): Figure[] {
  const { energy, explanation } = ride;
  const used = usedWh(ride);
  if (!explanation) return [];
  const { baseline, project, leakage, discount_ppm: ppm, micrograms } = explanation;
  const grams = (ug: string) => gramsText(Number(ug) / 1e6);
  const kwh = (wh: number) => both(`${decimal(wh / 1000, 2)} 度`, `${decimal(wh / 1000, 2)} kWh`);
  return present(
    energy && figure(both('平时用电', 'Usual electricity use'), kwh(energy.usualWh)),
    used !== null && figure(both('实际用电', 'Electricity used'), kwh(used)),
    figure(both('基准排放', 'Baseline emissions'), grams(baseline)),
    figure(both('实际排放', 'Actual emissions'), grams(project)),
    leakage !== '0' && figure(both('泄漏排放', 'Leakage'), grams(leakage)),
    ppm > 0 && figure(both('保守折减', 'Discount'), untranslated(`${decimal(ppm / 1e4, 2)}%`)),
    figure(both('减排量', 'Saving'), grams(micrograms)),
  );
}

function capOf({ status, grams }: Ride): Bilingual | null {
  if (status !== 'cut' && status !== 'capped') return null;
  return both(
    `方法学对每天或每月可计入的减排设有上限。您已达到上限，本次计入 ${number(grams)} 克。`,
    `The methodology limits what counts in a day or month. You reached that limit, so this record counts ${number(grams)} g.`,
  );
}

function settlementOf(settlement: NonNullable<RideDetail['settlement']>) {
  const { rides, grams, points, settledPoints, rate, bufferGrams, bufferPercent } = settlement;
  const pointNotes = present(
    rate && both(`按当日标准：${rateText(rate).zh}`, `That day's rate: ${rateText(rate).en}`),
    settlement.isCapped &&
      both('已达积分上限，超出部分不计', 'Fewer, because the points limit was reached'),
    settledPoints > 0 && settledText(points, settledPoints),
  );
  const kept = both(
    `已留出 ${bufferPercent}% 缓冲储备：${number(bufferGrams)} 克`,
    `After a ${bufferPercent}% buffer of ${number(bufferGrams)} g`,
  );
  const together = both(
    `同批 ${rides} 条记录一起结算，共 ${number(grams)} 克。零头合并计入，相同的记录可能相差 1 克`,
    `Your ${rides} records in this batch are settled together: ${number(grams)} g. Fractions add up, so equal records can differ by 1 g`,
  );
  const buffer = {
    title: both(`为什么留 ${bufferPercent}%？`, `Why keep ${bufferPercent}%?`),
    text: both(
      '万一有记录出错、减排量又已捐出，就用大家留下的这一点补上。缓冲储备不退还，也不影响您的积分和累计减排。',
      'If a record turns out wrong after its grams were given away, this shared buffer covers it. It is not paid back, and it lowers neither your points nor your total.',
    ),
  };
  return {
    together: rides > 1 ? together : null,
    figures: [
      figure(both('累计减排', 'Saved so far'), gramsText(grams)),
      figure(both('积分', 'Points'), untranslated(number(points)), pointNotes),
      figure(
        both('可捐减排量', 'Savings to give'),
        gramsText(settlement.givableGrams),
        bufferGrams ? [kept] : [],
      ),
    ],
    buffer: bufferGrams ? buffer : null,
  };
}

function stepsOf(ride: RideDetail): (Paragraph & { time?: number | null })[] {
  const { proof, providerName: provider, verifierName: verifier, batchRides } = ride;
  if (!proof?.ok) return [];
  const { cosigners, index } = proof.verdict;
  const signers = new Set(cosigners.map((name) => name.replace(/\.leaving$/, ''))).size;
  const methods = {
    sample: both('抽样核查', 'a sample was checked'),
    all: both('逐条核查', 'all records were checked'),
    program: both('程序自动核查', 'checked automatically'),
  };
  return present(
    {
      title: both(`${provider.zh} 报送`, `Sent by ${provider.en}`),
      text: both(`同批共 ${number(batchRides)} 条`, `in a batch of ${number(batchRides)}`),
      time: ride.submittedAt,
    },
    verifier && {
      title: both(`${verifier.zh} 核证`, `Verified by ${verifier.en}`),
      text: ride.method ? methods[ride.method] : untranslated(''),
      time: ride.verifiedAt,
    },
    {
      title: both(
        `${signers} 家单位 签名入账`,
        `Signed by ${signers} organisation${signers === 1 ? '' : 's'}`,
      ),
      text: both(`账本第 ${index} 条`, `Ledger entry ${index}`),
    },
    {
      title: both('您的手机 刚刚验真', 'Checked by your phone just now'),
      text: both(
        '签名有效，记录和减排量与账本一致',
        'The signatures are valid and cover this record and its result',
      ),
    },
  );
}

function disputeOf({ energy, mode, providerName: { zh, en } }: Ride): Paragraph {
  const record =
    mode === 'other' || mode === 'charging'
      ? both('这不是我的记录', 'This is not my record')
      : both('这不是我的行程', 'This is not my trip');
  return {
    title: energy ? both('这不是我家的用电量', 'This is not my reading') : record,
    text: both(
      `将通知${zh}核实。如确有误，对应的减排量和积分会被扣回。`,
      `${en} will be asked to check it. If it is wrong, its savings and points are taken back.`,
    ),
  };
}

export const rideTexts = (ride: RideDetail) => ({
  /** For a record without `arithmetic`. */
  emissions: emissionsOf(ride),
  cap: capOf(ride),
  settlement: ride.settlement && settlementOf(ride.settlement),
  /** From the provider to this phone. Empty unless the proof holds. */
  steps: stepsOf(ride),
  caveat: {
    title: both('什么情况下它还会是假的？', 'When could it still be false?'),
    text: both(
      '报送方编造了记录而核证时没发现，或多数签名单位串通作假。',
      'If the provider invented the record and the verifier missed it, or most signers lied together.',
    ),
  },
  dispute: disputeOf(ride),
});
