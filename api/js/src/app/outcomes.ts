// Why a day of a linked card has points or none, in sentences that a clerk and the holder both see. They say whether
// points will still come, and repeat no text of the provider, so they cannot name a station or a time.
import type { Bilingual } from '../contract.js';
import type { LinkStatus } from '../gateway.js';

/** A link's status in local days, such as `2026-12-20`. */
export interface LinkDays {
  today: string;
  first_day: string;
  /** The last one that an ended link covers. */
  last_day: string | null;
  /** Null if the provider does not answer, or the link covers no ride any more. */
  rides: {
    /** When the provider last received anybody's rides. */
    delivered: string | null;
    days: { day: string; outcome: string; count: number }[];
  } | null;
}

/** `coming` needs nobody's help, and `possible` does. */
export type Prospect = 'counted' | 'coming' | 'possible' | 'none' | 'unknown';

export interface DayOutcome {
  /** The provider's, or one of the keys of `withoutRides`. */
  outcome: string;
  /** 0 for a day without rides. */
  count: number;
  prospect: Prospect;
  /** The prospect in a word or two. */
  label: string;
  text: string;
}

type Sentence = [prospect: Prospect, zh: string, en: string];

/** How far back a provider reports. */
export const explainedDays = 31;

const labels: Record<Prospect, Bilingual> = {
  counted: { zh: '已核证', en: 'Verified' },
  coming: { zh: '处理中', en: 'In progress' },
  possible: { zh: '暂未计入', en: 'Not counted yet' },
  none: { zh: '不计积分', en: 'No points' },
  unknown: { zh: '无法查询', en: 'Unknown' },
};

const repairable = (zh: string, en: string): Sentence => [
  'possible',
  `${zh}。报送方在报送期限内修正后，积分会自动补发。`,
  `${en}. Points follow automatically if the provider corrects this before the reporting deadline.`,
];
const final = (zh: string, en: string): Sentence => [
  'none',
  `${zh}，不会发放积分。`,
  `${en}, so no points will come.`,
];

const faulty = repairable('记录有误，未能计入', 'The record has an error');
const notSetUp = repairable('报送方的设置不完整', "The provider's settings are incomplete");
const noMethodology = final(
  '计分规则不适用于这一天',
  'The rules for points do not apply to this day',
);
const corrected: Sentence = [
  'none',
  '这条记录已被更正，只按更正后的记录计分。',
  'This record was corrected. Only the corrected one earns points.',
];

const ofRides: Record<string, Sentence> = {
  unsent: [
    'coming',
    '报送方已收到，下一次报送并通过核证后，积分自动到账。',
    'The provider has it. Its points arrive automatically once it is reported and verified.',
  ],
  blocked: [
    'possible',
    '报送方已收到，但目前无法入账。只有在报送期限内排除原因，才会发放积分。',
    'The provider has it, but the ledger does not accept it. Points come only if that changes before the reporting deadline.',
  ],
  unverified: [
    'coming',
    '已报送，正在等待核证，通过后积分自动到账。',
    'It is reported and waits for the verifier. Its points then arrive automatically.',
  ],
  issued: ['counted', '已通过核证，积分见明细。', 'Verified. The history shows its points.'],
  capped: [
    'counted',
    '已通过核证，但达到了积分上限，超出的部分不计积分。',
    'Verified, but a cap was reached. What exceeds the cap earns no points.',
  ],
  refused: repairable('未通过核证', 'It did not pass verification'),
  too_late: final('超过了报送期限', 'It missed the reporting deadline'),
  conflict: final('这条记录此前已计分', 'It had already been counted'),
  ride: [
    'counted',
    '已处理完毕，报送方不再保留核证结果。积分见明细。',
    'Processed; the provider no longer keeps its verdict. The history shows any points.',
  ],
  distance_unknown: repairable(
    '站名或里程未能识别',
    'A station or its distance was not recognised',
  ),
  entry_missing: repairable('缺少进站记录', 'The tap at the entry is missing'),
  exit_missing: repairable('缺少出站记录', 'The tap at the exit is missing'),
  too_fast: repairable('记录的速度快得不合常理', 'The recorded speed is implausibly high'),
  input_out_of_range: repairable(
    '记录的数值超出了可计分的范围',
    'A recorded value is outside the range that earns points',
  ),
  same_times: [
    'none',
    '与另一次出行的时间重叠，只计其中一次，不会另发积分。',
    'It overlaps another ride. Only one of them earns points.',
  ],
  factor_missing: [
    'possible',
    '这一天的排放因子尚未发布。在报送期限内发布后，积分会自动补发。',
    "This day's emission factors are not published yet. Points follow automatically if they are before the reporting deadline.",
  ],
  same_station: final('同站进出', 'It began and ended at the same station'),
  region_not_covered: final('不在本项目覆盖的地区内', 'It lies outside the area of the scheme'),
  methodology_not_valid: noMethodology,
  crosses_year: final('这条记录跨越了年度', 'The record spans two years'),
  readings_missing: repairable('当天的电表读数不全', 'Meter readings of this day are missing'),
  meter_silent: repairable('当天电量为零', 'The meter counted nothing'),
  day_incomplete: faulty,
  usual_unknown: final(
    '此前的用量数据不足，算不出节省了多少',
    'Too few earlier days are known to compute a saving',
  ),
  cancelled: [
    'none',
    '报送方已取消这条记录（如退票），不计积分；已发放的会被扣回。',
    'The provider cancelled it, as after a refund. It earns no points, and any it earned are taken back.',
  ],
  moved: [
    'none',
    '报送方更正后，这条记录属于另一张卡，不计积分；已发放的会被扣回。',
    'The provider found that it belongs to another card. It earns no points, and any it earned are taken back.',
  ],
  lowered: [
    'none',
    '解绑后报送方调低了这条记录，不再计分；已发放的会被扣回。',
    'The provider lowered it after the link had ended. It earns no points, and any it earned are taken back.',
  ],
  superseded: corrected,
  stale: corrected,
  scene_unknown: notSetUp,
  event_key_missing: notSetUp,
  in_future: faulty,
  input_malformed: faulty,
  key_unknown: faulty,
  key_value: faulty,
  malformed: faulty,
  time_invalid: faulty,
};

const otherOutcome = repairable('报送方未能计入这条记录', 'The provider could not count it');

const sentenceOf = (outcome: string): Sentence =>
  new Map(Object.entries(ofRides)).get(outcome) || otherOutcome;

/** Null for records that have their points, or will get them without anybody's help. */
export function whyNoPoints(outcome: string): Bilingual | null {
  const [prospect, zh, en] = sentenceOf(outcome);
  return prospect === 'none' || prospect === 'possible' ? { zh, en } : null;
}

const withoutRides = {
  future: ['unknown', '这一天还没有到。', 'This day has not come yet.'],
  before_link: final('这一天还没有绑定', 'This day is before the link began'),
  after_link: final('这一天已经解绑', 'This day is after the link ended'),
  link_ended: [
    'unknown',
    '已解绑，报送方不再提供每天的情况。解绑时尚未报送的记录不会再有积分。',
    'The link has ended, so the provider no longer reports its days. What was not reported by then earns no points.',
  ],
  too_old: [
    'unknown',
    `只能查询最近 ${explainedDays} 天，无法判断是否还会有积分。`,
    `Only the last ${explainedDays} days can be looked up, so it is unknown whether points will come.`,
  ],
  no_answer: [
    'unknown',
    '报送方暂时没有应答，请稍后再查。这不影响积分发放。',
    'The provider does not answer just now. Look again later; no points are lost by this.',
  ],
  not_delivered: [
    'coming',
    '这一天的数据还没有送齐，通常次日送达。符合条件的记录届时会自动获得积分。',
    "This day's data has not all arrived; it usually does the next day. What qualifies then earns points automatically.",
  ],
  not_seen: [
    'possible',
    '报送方的数据中没有这一天的记录，请核对绑定的尾号。只有报送方补报后才会有积分。',
    "The provider's data has no record for this day: check the linked number's last digits. Points come only if the provider reports one later.",
  ],
  not_seen_since_link: [
    'possible',
    '这是绑定当天，绑定之前的记录不计积分，之后的记录报送方也没有。只有报送方补报后才会有积分。',
    'The link began on this day. Earlier records earn no points, and the provider has no later one. Points come only if it reports one.',
  ],
} satisfies Record<string, Sentence>;

/** `dayOf` gives the ledger's local day of Unix milliseconds. */
export function linkDays(
  { since, ended, rides }: LinkStatus,
  dayOf: (ms: number) => string,
  nowMs: number,
): LinkDays {
  const dayAt = (seconds: number | null) => (seconds ? dayOf(seconds * 1000) : null);
  return {
    today: dayOf(nowMs),
    first_day: dayOf(since * 1000),
    last_day: dayAt(rides?.covers_until || ended),
    rides: rides && {
      delivered: dayAt(rides.last_delivery),
      days: rides.days || [],
    },
  };
}

function whyNoRide(link: LinkDays, day: string): keyof typeof withoutRides {
  const { today, first_day, last_day, rides } = link;
  if (day > today) return 'future';
  if (day < first_day) return 'before_link';
  if (last_day && day > last_day) return 'after_link';
  if (Date.parse(today) - Date.parse(day) > explainedDays * 86_400_000) return 'too_old';
  if (!rides) return last_day ? 'link_ended' : 'no_answer';
  if (!rides.delivered || rides.delivered <= day) return 'not_delivered';
  return day === first_day ? 'not_seen_since_link' : 'not_seen';
}

/**
 * One element for each outcome of the day's rides, or one that says why it has none. `earns` is false if no
 * methodology is in force on that day.
 */
export function explainDay(
  link: LinkDays,
  day: string,
  language: keyof Bilingual,
  earns = true,
): DayOutcome[] {
  const explain = (outcome: string, count: number, sentence: Sentence): DayOutcome => {
    const isDecided = ['counted', 'none'].includes(sentence[0]) || outcome === 'unverified';
    const [prospect, zh, en] = earns || isDecided ? sentence : noMethodology;
    return {
      outcome,
      count,
      prospect,
      label: labels[prospect][language],
      text: { zh, en }[language],
    };
  };
  const found = (link.rides?.days || []).filter((each) => each.day === day);
  if (!found.length) {
    const why = whyNoRide(link, day);
    return [explain(why, 0, withoutRides[why])];
  }
  return found.map(({ outcome, count }) => explain(outcome, count, sentenceOf(outcome)));
}
