// Explains points that rides alone do not explain: shortfalls, bonuses and changes of the rate. The
// texts are made here, so that the web wallet and the mini-program say the same.
import type {
  AccountBatch,
  Bilingual,
  HistoryLine,
  LineSource,
  ProgrammeView,
} from '../contract.js';
import type { Page } from '../types.js';
import { type Context, modeOf, sum } from './context.js';

export interface Points {
  programme: string;
  title: Bilingual;
  available: number;
  pending: number;
  held: number;
  /** Points that were taken back after they were used. Later points settle it first. */
  shortfall: number;
  /** The next points to expire. `on` is the last day on which they can be spent. */
  expiring: { on: string; points: number } | null;
}

export type Rate = ProgrammeView['rate'];

/** A log entry. */
export interface Step {
  leaf_index: number;
  time: number;
}

const linesPerCause = 50;
const linesPerEntry = 500;
const announcedMs = 31 * 86_400_000;
const months =
  'January February March April May June July August September October November December';

export const number = (value: number | string): string =>
  `${value}`.replace(/\B(?=(\d{3})+$)/g, ',');
export const pointsText = (points: number | string): string =>
  `${number(points)} ${Number(points) === 1 ? 'point' : 'points'}`;

/** Of a month or day, without the year. */
export function monthName(date: string): Bilingual {
  const month = Number(date.split('-')[1]);
  return { zh: `${month}月`, en: `${months.split(' ')[month - 1]}` };
}

export function dayText(day: string): Bilingual {
  const [{ zh, en }, date] = [monthName(day), Number(day.split('-')[2])];
  return { zh: `${zh}${date}日`, en: `${date} ${en}` };
}

/** By how much the line raised the shortfall. Negative if it settled some. */
export function shortfallChange({ amount, balance }: HistoryLine): number {
  const after = Number(balance);
  return Math.max(0, -after) - Math.max(0, Number(amount) - after);
}

/** The names of credits have colons, those of points have none. */
export const ofPoints = (lines: HistoryLine[]): HistoryLine[] =>
  lines.filter(({ unit }) => !unit.includes(':'));

/** `2 points per gram`. */
export const rateText = ({ points, grams }: Rate): Bilingual => ({
  zh: `每${grams === '1' ? '' : ` ${number(grams)} `}克 ${number(points)} 积分`,
  en: `${pointsText(points)} per ${grams === '1' ? 'gram' : `${number(grams)} g`}`,
});

/** How `points` that arrived were used, of which `settled` made up for a shortfall. */
export function settledText(points: number, settled: number): Bilingual {
  const [part, rest] = [number(settled), number(points - settled)];
  return points > settled
    ? {
        zh: `其中 ${part} 积分补足了此前扣回的积分，其余 ${rest} 积分归您使用`,
        en: `${part} made up for points taken back earlier, which left you ${rest}`,
      }
    : {
        zh: '已全部用于补足此前扣回的积分',
        en: 'All of it made up for points taken back earlier',
      };
}

/** Why the available points changed by another amount than the lines of one entry show, or else null. */
export function balanceNote(entry: HistoryLine[]): Bilingual | null {
  const lines = ofPoints(entry);
  const change = sum(lines.map(({ amount }) => Number(amount)));
  const raised = sum(lines.map(shortfallChange));
  if (raised < 0) return settledText(change, -raised);
  if (raised > 0) {
    const [now, later] = [-change - raised, number(raised)];
    return {
      zh: `${now ? `已扣回 ${number(now)} 积分，其余 ` : '这 '}${later} 积分由之后获得的积分补足`,
      en: `${now ? `${number(now)} came off your balance. ` : ''}Later points make up for ${now ? 'the other' : 'these'} ${later}`,
    };
  }
  const bonus = Number(lines[0]?.source?.grant?.points);
  const pending = lines.find(({ from, to }) => from === 'pending' || to === 'pending');
  if (!bonus || !pending) return null;
  return pending.to === 'pending'
    ? { zh: `${number(bonus)} 积分即将到账`, en: `${pointsText(bonus)} pending` }
    : {
        zh: `共扣回 ${number(bonus)} 积分，含尚未到账的积分`,
        en: `${pointsText(bonus)} in all, pending ones included`,
      };
}

const reasonNames = new Map<string, Bilingual>([
  ['welcome', { zh: '新人礼', en: 'welcome gift' }],
  ['check-in', { zh: '签到奖励', en: 'check-in' }],
  ['campaign', { zh: '活动奖励', en: 'campaign' }],
  ['goodwill', { zh: '一点心意', en: 'goodwill' }],
  ['repair', { zh: '补发积分', en: 'missing points made good' }],
]);

/** Who gave a bonus and why: `Metro · welcome gift`. */
export function bonusText(grant: NonNullable<LineSource['grant']>): Bilingual {
  const { grantor, grantor_name: name, reasons } = grant;
  const textIn = (language: keyof Bilingual): string =>
    [
      name?.[language] || grantor,
      ...reasons
        .filter((reason) => reason !== 'other')
        .map((reason) => reasonNames.get(reason)?.[language] || reason),
    ].join(' · ');
  return { zh: textIn('zh'), en: textIn('en') };
}

/** The lines that caused the present shortfall, newest first. Null if it began before these lines. */
function causesIn(lines: HistoryLine[]): HistoryLine[] | null {
  const first = lines.findIndex(({ amount, balance }) => Number(balance) - Number(amount) >= 0);
  return first < 0 ? null : lines.slice(0, first + 1).filter((line) => shortfallChange(line) > 0);
}

/** The day of the account's one record that the line cancelled or corrected. Null if there may be several. */
export async function dayOfRecord(context: Context, { type, source }: HistoryLine) {
  if (source?.records === 1) return source.day;
  if (type !== 'activity.revoke' || !source?.records) return null;
  const { data } = await context.wallet.internal.mine<Page<AccountBatch>>(
    `/records?batch=${source.batch}`,
  );
  const [only, second] = (data[0]?.records || []).filter(
    ({ later }) => later === 'revoked' || later === 'freed',
  );
  await context.loadTimeZone();
  return only?.record && !second ? context.dayOf(only.record.end * 1000 - 1) : null;
}

/** What happened, as the start of a sentence. Null unless one record or bonus is the whole cause. */
async function causeOf(context: Context, programme: string): Promise<Bilingual | null> {
  const read = async (query: string) =>
    (await context.wallet.internal.mine<Page<HistoryLine>>(`/history?unit=${programme}&${query}`))
      .data;
  const [cause, ...others] = causesIn(await read(`limit=${linesPerCause}`)) || [];
  if (!cause || others.some(({ leaf_index }) => leaf_index !== cause.leaf_index)) return null;
  const lines = await read(
    `expand=source&type=${cause.type}&from=${cause.time}&to=${cause.time + 1}`,
  );
  const line = lines.find(({ leaf_index }) => leaf_index === cause.leaf_index);
  if (!line) return null;
  if (line.source?.grant) return { zh: '一笔赠送积分已扣回', en: 'A bonus was taken back' };
  const day = await dayOfRecord(context, line);
  if (!day) return null;
  const { zh, en } = dayText(day);
  const isRide = /metro|bus|bike/.test(modeOf(line.source?.methodology || ''));
  const isRevoked = line.type === 'activity.revoke';
  return {
    zh: `您${zh}的${isRide ? '一次行程' : '一条记录'}已${isRevoked ? '撤销' : '更正'}`,
    en: `A ${isRide ? 'ride' : 'record'} of ${en} was ${isRevoked ? 'cancelled' : 'corrected'}`,
  };
}

/** Explains a shortfall. Without a `cause` it is true of any, so it also shows offline. */
export function shortfallText(
  { shortfall, held }: Points,
  cause: Bilingual | null = null,
): Bilingual {
  const [usedZh, usedEn] = held ? ['已使用或已用于兑换', 'used or reserved'] : ['已经使用', 'used'];
  const happened = cause
    ? {
        zh: `${cause.zh}，而相应的积分您${usedZh}。`,
        en: `${cause.en} after you ${usedEn} its points.`,
      }
    : {
        zh: `因记录或赠送有调整，部分积分需要扣回，而这些积分您${usedZh}。`,
        en: `Some points were taken back after you ${usedEn} them.`,
      };
  const next = shortfall === 1 ? 'point makes' : `${number(shortfall)} points make`;
  return {
    zh: `${happened.zh}接下来获得的 ${number(shortfall)} 积分会先用来补足这部分。请放心，您无需支付任何费用。`,
    en: `${happened.en} Your next ${next} up for it. You owe no money.`,
  };
}

function comingText({ rate, coming = [] }: ProgrammeView, lastDay: string): Bilingual | null {
  const valueOf = ({ points, grams }: Rate): number => Number(points) / Number(grams);
  const at = coming.findIndex((each) => valueOf(each.rate) !== valueOf(rate));
  const next = coming[at];
  if (!next || next.earns_from > lastDay) return null;
  const end = coming.slice(at).find((each) => valueOf(each.rate) !== valueOf(next.rate));
  const last = end && new Date(Date.parse(end.earns_from) - 1).toISOString().slice(0, 10);
  const [from, to] = [dayText(next.earns_from), dayText(last || next.earns_from)];
  const when = !last
    ? { zh: `${from.zh}起`, en: `From ${from.en}` }
    : last === next.earns_from
      ? { zh: `${from.zh}当天`, en: `On ${from.en}` }
      : { zh: `${from.zh}至${to.zh}`, en: `From ${from.en} to ${to.en}` };
  const [then, today] = [rateText(next.rate), rateText(rate)];
  if (valueOf(next.rate) < valueOf(rate)) {
    return {
      zh: `今天积分更高：${today.zh}。${when.zh}为${then.zh}`,
      en: `Today savings earn more: ${today.en}. ${when.en}, they earn ${then.en}`,
    };
  }
  return valueOf(next.rate) === 2 * valueOf(rate)
    ? { zh: `${when.zh}，减排可得双倍积分`, en: `${when.en}, savings earn double points` }
    : {
        zh: `${when.zh}，减排按${then.zh}计算（今天为${today.zh}）`,
        en: `${when.en}, savings earn ${then.en} (today ${today.en})`,
      };
}

/** How many points these entries settled of the account's shortfall. */
export async function settledBy({ wallet }: Context, steps: Step[]): Promise<number> {
  const read = async ({ leaf_index: leaf, time }: Step): Promise<number> => {
    const { data } = await wallet.internal.mine<Page<HistoryLine>>(
      `/history?from=${time}&to=${time + 1}&limit=${linesPerEntry}`,
    );
    const own = ofPoints(data).filter(({ leaf_index }) => leaf_index === leaf);
    return Math.max(0, -sum(own.map(shortfallChange)));
  };
  return sum(await Promise.all(steps.map(read)));
}

export const pointsCalls = (context: Context) => ({
  /** `shortfallText` with the cause, if the history still has it. REQUIRES: there is a shortfall. */
  explainShortfall: async (points: Points): Promise<Bilingual> =>
    shortfallText(points, await causeOf(context, points.programme)),

  /** The next change of the programme's rate within a month, such as a day of double points, or null. */
  async comingRate(programme: string): Promise<Bilingual | null> {
    const { wallet, dayOf } = context;
    const listed = (await context.opening.parts()).programmes?.value?.data;
    const terms =
      listed?.find(({ slug }) => slug === programme) ||
      (await wallet.internal.call<ProgrammeView>(`/v1/programmes/${programme}`));
    return comingText(terms, dayOf(wallet.now() + announcedMs));
  },

  /** The newest line of the history, with its source. */
  async newestLine(): Promise<HistoryLine | null> {
    const page = (await context.opening.parts()).newest_line?.value;
    return (page || (await context.wallet.history({ limit: 1 }))).data[0] || null;
  },

  /** How many points these steps of an order settled of a shortfall. */
  settledBy: (steps: Step[]): Promise<number> => settledBy(context, steps),
});
