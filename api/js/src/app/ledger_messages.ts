// Words for what the ledger did to an account. The phone derives them from the node's history, so that the gateway
// keeps no second travel diary.
import type { Bilingual, HistoryLine, LineSource } from '../contract.js';
import { type Context, type Mode, gramsOf, modeOf, nullIf, sum, untranslated } from './context.js';
import {
  balanceNote,
  bonusText,
  dayOfRecord,
  dayText,
  number,
  ofPoints,
  pointsText,
  shortfallChange,
  shortfallText,
} from './points.js';
import { massText } from './texts.js';
import { isNews, type reminders } from './unread.js';

/** The lines of one log entry, or of one day's rides. */
type Lines = [HistoryLine, ...HistoryLine[]];
export interface Wording {
  /** Chooses the icon. */
  kind:
    | ('trips' | 'bike' | 'records' | 'bonus' | 'goodwill' | 'corrected' | 'points')
    | ('expiring' | 'shortfall' | 'answer' | 'staff' | 'read');
  title: Bilingual;
  /** May be what staff wrote: show it as plain text. */
  text: Bilingual;
  /** The change of the available points. */
  points: number;
  /** Of a cancelled or corrected record, for a question about it. */
  about?: { provider: string; day: string | null };
}

const modeNames: { [mode in Mode]?: Bilingual } = {
  metro: { zh: '地铁', en: 'Metro' },
  bus: { zh: '公交', en: 'Bus' },
  bike: { zh: '骑行', en: 'Bike' },
  walk: { zh: '步行', en: 'Walk' },
};

const reasons: { [reason: string]: Bilingual } = {
  false_data: { zh: '原因：数据有误', en: 'Reason: the data was wrong' },
  double_counted: { zh: '原因：重复计算', en: 'Reason: it was counted twice' },
  wrong_method: { zh: '原因：方法学适用错误', en: 'Reason: the wrong method was used' },
  consent: { zh: '原因：缺少您的授权', en: 'Reason: your consent was missing' },
  other: {
    zh: '常见原因是退款或报送方更正了数据',
    en: 'The usual reason is a refund, or that the provider corrected its data',
  },
};

function sentences(...parts: (Bilingual | false | null | undefined)[]): Bilingual {
  const all = parts.filter(Boolean) as Bilingual[];
  return {
    zh: all.map(({ zh }) => `${zh}。`).join(''),
    en: all.map(({ en }) => `${en}.`).join(' '),
  };
}

const pointsIn = (lines: HistoryLine[]): number =>
  sum(ofPoints(lines).map(({ amount }) => Number(amount)));

const modeIn = ({ methodology = '' }: Partial<LineSource> = {}): Mode => modeOf(methodology);
const isTrip = (source?: LineSource): boolean => modeIn(source) in modeNames;
const providerOf = ({ provider = '', provider_name: name }: Partial<LineSource> = {}): Bilingual =>
  name || untranslated(provider);

/** What the lines did to a shortfall. */
function noteOf(lines: HistoryLine[]): (Bilingual | false | null)[] {
  const isRaised = sum(ofPoints(lines).map(shortfallChange)) > 0;
  return [balanceNote(lines), isRaised && { zh: '您无需支付任何费用', en: 'You owe no money' }];
}

const countedIn = (source?: LineSource | null): number => source?.counted ?? source?.records ?? 0;

/** All trips, or all other records, that were credited on one day. The node counts only those of the newest batches. */
function credited(lines: Lines): Wording {
  const { source } = lines[0];
  const batches = [...new Map(lines.map((line) => [line.leaf_index, line.source])).values()];
  const ways = new Map<string, Bilingual & { count: number }>();
  for (const batch of batches) {
    const name = modeNames[modeIn(batch)] || batch?.title || providerOf(batch);
    ways.set(name.en, { ...name, count: (ways.get(name.en)?.count || 0) + countedIn(batch) });
  }
  const all = [...ways.values()];
  const count = batches.every(countedIn) ? sum(all.map((way) => way.count)) : 0;
  const [unit, zh, en] = isTrip(source) ? ['次', '出行', 'trip'] : ['条', '减排记录', 'record'];
  const last = dayText(
    `${batches
      .map((batch) => batch?.day)
      .sort()
      .pop()}`,
  );
  const grams = batches.map((batch) => (batch?.ug ? gramsOf(batch.ug) : Number(batch?.grams || 0)));
  const saved = massText(Math.max(0, sum(grams)));
  const isPending = lines.some(({ to }) => to === 'pending');
  return {
    kind: modeIn(source) === 'bike' ? 'bike' : isTrip(source) ? 'trips' : 'records',
    points: pointsIn(lines),
    title: count
      ? {
          zh: `${count} ${unit}${zh}已${isPending ? '核证' : '到账'}`,
          en: `${count} ${en}${count > 1 ? 's' : ''} ${isPending ? 'verified' : 'credited'}`,
        }
      : { zh: `${zh}已到账`, en: `Your ${en}s were credited` },
    text: sentences(
      count > 0 && {
        zh: `${count > 1 ? '截至' : ''}${last.zh}，${all.map((way) => `${way.zh} ${way.count} ${unit}`).join('，')}，减排 ${saved.zh}`,
        en: `${count > 1 ? 'Up to' : 'On'} ${last.en}: ${all.map((way) => `${way.en} × ${way.count}`).join(', ')}; ${saved.en} saved`,
      },
      !count &&
        grams.every(Boolean) && {
          zh: `${all.map((way) => way.zh).join('、')}，减排 ${saved.zh}`,
          en: `${all.map((way) => way.en).join(', ')}; ${saved.en} saved`,
        },
      isPending && { zh: '积分稍后到账', en: 'The points follow later' },
      ...noteOf(lines),
    ),
  };
}

/** The reason that the revocation states, unless the node has pruned it. */
async function reasonOf({ cached }: Context, { leaf_index: index }: HistoryLine) {
  const leaf = await cached<{ value: { payload?: string } }>(`/v1/leaves/${index}`).catch(
    nullIf('pruned'),
  );
  const { body } = JSON.parse(leaf?.value.payload || '{}') as { body?: { reason?: string } };
  return reasons[body?.reason || ''];
}

async function corrected(context: Context, lines: Lines): Promise<Wording> {
  const [line] = lines;
  const isRevoked = line.type === 'activity.revoke';
  const [day, reason] = await Promise.all([
    dayOfRecord(context, line).catch(nullIf('pruned')),
    isRevoked && reasonOf(context, line),
  ]);
  const [name, on] = [providerOf(line.source), day && dayText(day)];
  const [zh, en] = isTrip(line.source) ? ['行程', 'trip'] : ['记录', 'record'];
  const [didZh, didEn] = isRevoked ? ['撤销', 'cancelled'] : ['更正', 'corrected'];
  return {
    kind: 'corrected',
    points: pointsIn(lines),
    about: { provider: line.source?.provider || '', day: day || null },
    title: on
      ? { zh: `${on.zh}的${zh}已${didZh}`, en: `A ${en} of ${on.en} was ${didEn}` }
      : { zh: `有${zh}已${didZh}`, en: `Some ${en}s were ${didEn}` },
    text: sentences(
      { zh: `由${name.zh}报送`, en: `Reported by ${name.en}` },
      reason,
      ...noteOf(lines),
    ),
  };
}

function other(lines: Lines): Wording {
  const [{ type, source }] = lines;
  const [points, title] = [pointsIn(lines), source?.title || untranslated(type)];
  if (source?.grant) {
    const isGiven = type === 'activity.attest';
    const text = sentences(
      bonusText(source.grant),
      isGiven && { zh: '不计入减排量', en: 'It counts as no CO₂ saved' },
      ...noteOf(lines),
    );
    const isGoodwill = source.grant.reasons.join() === 'goodwill' && !balanceNote(lines);
    return {
      kind: !isGiven ? 'corrected' : isGoodwill ? 'goodwill' : 'bonus',
      points,
      title,
      text,
    };
  }
  return source?.kind === 'refund'
    ? {
        ...{ kind: 'points', points, text: sentences(source.title, ...noteOf(lines)) },
        title: { zh: '商户已退还积分', en: 'The shop refunded points' },
      }
    : { kind: 'points', points, title, text: sentences(...noteOf(lines)) };
}

/** One message for a day's trips, one for its other records, and one for each other entry. Newest first. */
export function ledgerMessages(context: Context, history: HistoryLine[]) {
  const groups = new Map<string | number, Lines>();
  for (const line of history.filter(isNews)) {
    const { source, time, leaf_index: leaf } = line;
    const key = source?.kind === 'ride' ? `${context.dayOf(time)} ${isTrip(source)}` : leaf;
    groups.set(key, [...(groups.get(key) || []), line] as Lines);
  }
  const wordingOf = (lines: Lines) => {
    const kind = lines[0].source?.kind;
    if (kind === 'correction') return corrected(context, lines);
    return kind === 'ride' ? credited(lines) : other(lines);
  };
  return Promise.all(
    [...groups.values()].map(async (lines) => ({
      ...(await wordingOf(lines)),
      ...{ time: lines[0].time, leaf: lines[0].leaf_index },
    })),
  );
}

export function reminderWording({ kind, points }: ReturnType<typeof reminders>[0]): Wording {
  const { expiring, shortfall, title } = points;
  if (kind === 'shortfall' || !expiring) {
    return {
      ...{ kind, points: 0, text: shortfallText(points) },
      title: { zh: `${number(shortfall)} 积分待补足`, en: `${pointsText(shortfall)} to make up` },
    };
  }
  const last = dayText(expiring.on);
  return {
    ...{ kind, points: 0 },
    title: {
      zh: `${number(expiring.points)} 积分${last.zh}到期`,
      en: `Use ${pointsText(expiring.points)} by ${last.en}`,
    },
    text: sentences({ zh: `${title.zh}到期后失效`, en: `${title.en} expire after that day` }),
  };
}
