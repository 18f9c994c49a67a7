// What the operator's back office offers a holder: why a day has no points, cases, the support code, the list of
// staff's reads, and the check-in.
import type { Bilingual } from '../contract.js';
import type { Gateway, Link, LinkStatus } from '../gateway.js';
import { refuse } from '../refusal.js';
import type { Page } from '../types.js';
import type { Context } from './context.js';
import { type CheckIn, checkIn, checkInOf } from './daily.js';
import { earningDaysOf } from './earning.js';
import { type StaffMessage, pageAt, staffWording } from './messages.js';
import { type DayOutcome, explainDay, explainedDays, linkDays } from './outcomes.js';
import { dayText } from './points.js';
import { type StaffRead, groupReads } from './staff_reads.js';

export interface Help {
  /** Cards and meters, the live ones first. */
  links: (Link & { name: Bilingual })[];
  /** Those that providers can explain, from today backwards. */
  days: { day: string; name: Bilingual }[];
  hotline: string | null;
}

/** The first three kinds need `link` and `day`, the next two `order`, and the last one `text`. */
export interface Complaint {
  kind: 'no_points' | 'wrong_points' | 'not_mine' | 'no_goods' | 'code_invalid' | 'other';
  link?: string;
  day?: string;
  order?: string;
  /** At most `textLengthMax` characters. */
  text?: string;
}

/** Times are Unix seconds. */
interface OwnCase {
  case: number;
  kind: string;
  state: 'open' | 'waiting' | 'closed';
  link: string | null;
  day: string | null;
  order: string | null;
  text: string | null;
  opened: number;
  due: number | null;
}

export interface Case extends OwnCase {
  title: Bilingual;
  status: Bilingual;
  /** Oldest first. */
  answers: { text: Bilingual; points: number }[];
}

export interface SupportCode {
  /** Eight digits, with a blank in the middle. */
  code: string;
  /** Unix milliseconds. */
  until: number;
}

/** The gateway takes 1,000 bytes. */
export const textLengthMax = 300;

export const caseTitles: { [kind in Complaint['kind'] | 'rebind']: Bilingual } = {
  no_points: { zh: '没有积分', en: 'No points' },
  wrong_points: { zh: '积分不对', en: 'Wrong points' },
  not_mine: { zh: '不是我的记录', en: 'Not mine' },
  no_goods: { zh: '没有拿到礼品', en: 'I did not get it' },
  code_invalid: { zh: '券码不能用', en: 'The code does not work' },
  other: { zh: '其他问题', en: 'Something else' },
  rebind: { zh: '换绑', en: 'Change of login' },
};

const recentDays: Bilingual[] = [
  { zh: '今天', en: 'Today' },
  { zh: '昨天', en: 'Yesterday' },
];

export const linkStatus = (gateway: Gateway, id: string): Promise<LinkStatus> =>
  gateway.ask(`/links/${id}?days=true`);

function caseOf({ dayOf }: Context, own: OwnCase, messages: StaffMessage[]): Case {
  const { zh, en } = caseTitles[own.kind as Complaint['kind']] || caseTitles.other;
  const [on, due] = [own.day && dayText(own.day), own.due && dayText(dayOf(own.due * 1000))];
  const answers = messages.filter((each) => each.case === own.case).map(staffWording);
  const closed = answers.length ? { zh: '已答复', en: 'Answered' } : { zh: '已结束', en: 'Closed' };
  const open = due
    ? { zh: `处理中，${due.zh}前答复`, en: `In progress, answer due by ${due.en}` }
    : { zh: '处理中', en: 'In progress' };
  return {
    ...own,
    title: on ? { zh: `${zh}（${on.zh}）`, en: `${en} (${on.en})` } : { zh, en },
    status: own.state === 'closed' ? closed : open,
    answers: answers.map(({ text, points }) => ({ text, points })).reverse(),
  };
}

async function readCases(context: Context, before: string): Promise<Page<Case>> {
  const [{ data, next }] = await Promise.all([
    pageAt<OwnCase>(context, '/cases', before),
    context.loadTimeZone(),
  ]);
  const since = Math.min(...data.map(({ opened }) => opened));
  const messages: StaffMessage[] = [];
  for (let after: string | null = ''; data.length && after !== null;) {
    const page: Page<StaffMessage> = await pageAt(context, '/messages', after);
    messages.push(...page.data);
    after = page.data.some(({ time }) => time < since) ? null : page.next;
  }
  return { data: data.map((own) => caseOf(context, own, messages)), next };
}

export function helpCalls(context: Context) {
  const { wallet, dayOf, stored, fromGateway } = context;

  function operator(): Gateway {
    if (context.gateway) return context.gateway;
    throw refuse({
      code: 'not_found',
      detail: 'This wallet has no customer service',
      detail_zh: '此钱包未开通客服',
    });
  }

  /** False unless staff answer at the gateway. Then offer none of the other calls here. */
  const hasOffice = async (): Promise<boolean> =>
    (await fromGateway(context.askHasOffice)) ?? Boolean(stored().hasOffice);

  return {
    hasOffice,

    /** What a holder can choose from. */
    async help(): Promise<Help> {
      const [me, { hotline = null }] = await Promise.all([
        operator().me(),
        operator().about(),
        context.loadTimeZone(),
      ]);
      const since = wallet.now() / 1000 - explainedDays * 86_400;
      const links = me.links
        .filter(({ ended }) => !ended || ended > since)
        .sort((a, b) => Number(!b.ended) - Number(!a.ended) || b.since - a.since)
        .map(async (link) => {
          const { zh, en } = await context.memberName(link.provider);
          const [what, endedZh, endedEn] = [
            link.kind === 'meter' ? '电表' : '',
            ...(link.ended ? ['（已解绑）', ' (unlinked)'] : ['', '']),
          ];
          const name = {
            zh: `${zh} · ${what}尾号 ${link.hint}${endedZh}`,
            en: `${en} · ${what ? 'meter' : 'card'} …${link.hint}${endedEn}`,
          };
          return { ...link, name };
        });
      const days = Array.from({ length: explainedDays }, (_, ago) => {
        const day = dayOf(wallet.now() - ago * 86_400_000);
        return { day, name: recentDays[ago] || dayText(day) };
      });
      return { links: await Promise.all(links), days, hotline };
    },

    /** Asks the provider once. The result explains any day, in the sentences that a clerk would read out. */
    async explainDays(link: string) {
      const [status, earnsOn] = await Promise.all([
        linkStatus(operator(), link),
        earningDaysOf(context),
        context.loadTimeZone(),
      ]);
      const days = linkDays(status, dayOf, wallet.now());
      return (day: string, language: keyof Bilingual): (DayOutcome & { title: string })[] =>
        explainDay(days, day, language, earnsOn(day)).map((each) => {
          const { count, label } = each;
          const [zh, en] = status.kind === 'meter' ? ['条', 'reading'] : ['次', 'record'];
          const found = {
            zh: `查到 ${count} ${zh}：${label}`,
            en: `${count} ${en}${count > 1 ? 's' : ''} found: ${label.toLowerCase()}`,
          };
          return { ...each, title: count ? found[language] : label };
        });
    },

    /** While the case is open, the same complaint returns it again. */
    async complain({ text, ...rest }: Complaint): Promise<Case> {
      const body = { ...rest, text: text?.trim() || null };
      const [own] = await Promise.all([
        operator().ask<OwnCase>('/cases', body),
        context.loadTimeZone(),
      ]);
      return caseOf(context, own, []);
    },

    /** With their answers, newest first. */
    cases: ({ before = '' } = {}): Promise<Page<Case>> => readCases(context, before),

    /** Lets one clerk see points, orders and daily counts. It replaces the last code. */
    async supportCode(): Promise<SupportCode> {
      const reply = await operator().ask<{ code: string; expires_at: number }>('/support-code', {});
      return { code: reply.code.replace(/.{4}/, '$& '), until: reply.expires_at * 1000 };
    },

    /** Newest first. `groupReads` puts them into words. */
    staffReads: ({ before = '' } = {}): Promise<Page<StaffRead>> =>
      pageAt(context, '/reads', before),

    /** One line for each member of staff, ground and day. Needs an earlier `overview`, for the ledger's days. */
    groupReads: (reads: StaffRead[]) => groupReads(reads, dayOf),

    /** Null unless a campaign runs. */
    todaysCheckIn: async (): Promise<CheckIn | null> =>
      (await hasOffice()) ? checkInOf(await operator().ask('/check-in')) : null,

    checkIn: async (): Promise<CheckIn | null> => checkIn(context, operator()),
  };
}
