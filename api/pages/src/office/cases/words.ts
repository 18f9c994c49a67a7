// A case as the gateway has it, and its state and history in words.
import type { Page } from '../../node.js';
import { count, dayName, say, time } from '../../text.js';
import { type View, html } from '../../view.js';
import { startOfDay } from '../../zone.js';
import type { Staff } from '../api.js';
import { type OfficeContext, staffName, tag } from '../parts.js';

export type Source = 'citizen' | 'peer' | 'alarm' | 'request';

export interface Case {
  case: number;
  source: Source;
  kind: string;
  state: 'open' | 'waiting' | 'closed';
  times: number;
  peer: string | null;
  holder: string | null;
  author: Staff | null;
  opened: number;
  due: number | null;
  closed: number | null;
  closer: Staff | null;
  outcome: string | null;
}

export interface CaseMessage {
  time: number;
  kind: string;
  author: Staff | null;
  peer: string | null;
  text: string | null;
  text_zh: string | null;
  points: number | null;
}

export interface Purchase {
  merchant: string;
  title: { zh: string; en: string };
  state: string;
  points: number;
  confirmed: number;
  refunded: number;
  confirmed_on: string | null;
  last_refund_day: string | null;
  refundable: boolean;
}

export interface PointValue {
  micro_per_point: number;
  currency: string;
}

export interface Goodwill extends PointValue {
  /** Why none can be given. */
  flaw: string | null;
  flaw_zh: string | null;
  flaw_code: string | null;
  approval: number | null;
}

export interface WholeCase extends Case {
  account: string | null;
  link: string | null;
  order: string | null;
  day: string | null;
  card: { peer: string; hint: string } | null;
  purchase: Purchase | null;
  goodwill: Goodwill | null;
  request: { preview: never; digest: string } | null;
  messages: Page<CaseMessage>;
}

export interface CaseProps {
  theCase: WholeCase;
  context: OfficeContext;
  changed: () => void;
}

export const sourceNames = (): Record<Source, string> => ({
  citizen: say('用户反馈', 'From users'),
  peer: say('成员转来', 'From members'),
  alarm: say('异常', 'Alarms'),
  request: say('复核', 'Approvals'),
});

const outcomeNames = (): Record<string, string | undefined> => ({
  answered: say('已答复', 'Answered'),
  compensated: say('已补偿', 'Compensated'),
  replied: say('已回复', 'Replied'),
  approved: say('已批准', 'Approved'),
  rejected: say('已驳回', 'Rejected'),
  withdrawn: say('已撤回', 'Withdrawn'),
  cancelled: say('已取消', 'Cancelled'),
  obsolete: say('无需处理', 'No longer needed'),
});

export function stateTag(theCase: Case, { memberName }: OfficeContext): View {
  if (theCase.state === 'closed') {
    const isRefused = ['rejected', 'withdrawn', 'cancelled', 'obsolete'].includes(
      theCase.outcome ?? '',
    );
    return tag(
      outcomeNames()[theCase.outcome ?? ''] ?? say('已办结', 'Closed'),
      isRefused ? '' : 'good',
    );
  }
  if (theCase.outcome === 'paying') return tag(say('等补偿到账', 'Paying'));
  if (theCase.holder)
    return tag(say(`等${memberName(theCase.holder)}`, `With ${memberName(theCase.holder)}`));
  return tag(
    theCase.source === 'request' ? say('待复核', 'To review') : say('待处理', 'Open'),
    'lit',
  );
}

export const nameOfDay = (date: string): string => dayName(startOfDay(date));

/** The day on which an open case is due. Other cases show the day on which they were closed or opened. */
export function deadlineOf({ due, closed, opened }: Case): View {
  if (closed || !due) return dayName((closed ?? opened) * 1000);
  const day = dayName(due * 1000);
  if (due * 1000 < Date.now()) return html`<span class="red">${say('已逾期', 'Overdue')}</span>`;
  if (day === dayName(Date.now()))
    return html`<span class="red">${say('今天到期', 'Due today')}</span>`;
  return say(`${day}到期`, `Due ${day}`);
}

/** Who did what, and the gateway's remark. */
function eventOf(
  message: CaseMessage,
  { memberName }: OfficeContext,
): [title: string, remark?: string] {
  const [who, peer] = [staffName(message.author), memberName(message.peer ?? '')];
  const points = count(message.points ?? 0);
  const failed = say(`未能转给${peer}`, `Not forwarded to ${peer}`);
  const telephone = say(
    '请电话联系对方，把结果记为备注。',
    'Telephone them, and keep what they say as a note.',
  );
  const events: Record<string, [string, string?] | undefined> = {
    complaint: [
      say('用户', 'The user'),
      message.text ? '' : say('没有留言。', 'They wrote no text.'),
    ],
    note: [say(`${who} · 内部备注`, `${who} · internal note`)],
    forwarded: [
      say(`${who} 转给${peer}`, `${who} forwarded it to ${peer}`),
      say(
        '只转去了问题类别，以及订单或卡和日期，不含留言和账户。',
        'Only the kind of problem and the order, or card and day, were sent: no text and no account.',
      ),
    ],
    notified: [
      say(`自动通知${peer}`, `Automatic notice to ${peer}`),
      say('如需对方回复，请把工单转给对方。', 'If you need their reply, forward the case.'),
    ],
    no_gateway: [
      failed,
      say('对方没有与我们相连的网关。', 'They have no gateway that is connected to ours. ') +
        telephone,
    ],
    no_office: [
      failed,
      say('对方的网关未启用运营后台。', 'Their gateway has no back office. ') + telephone,
    ],
    no_answer: [
      failed,
      say(
        '对方的网关没有应答。请一分钟后再转，或电话联系。',
        'Their gateway did not answer. Forward it again in a minute, or telephone them.',
      ),
    ],
    refused: [
      failed,
      say(
        '对方的网关拒收：不认识我们、这张卡或订单，或今日已收满。',
        'Their gateway refused: it does not know us, this card or order, or has had today’s maximum. ',
      ) + telephone,
    ],
    reply: [say(`${peer}回复 · 用户看不到`, `${peer} replied · the user does not see this`)],
    replied: [say(`${who} 回复钱包客服`, `${who} replied to the wallet’s clerks`)],
    obsolete: [
      say(`${who} 的回复未送达`, `${who}’s reply was not delivered`),
      say(
        '钱包方已不再等待回复，无需处理。',
        'The wallet no longer waits for it. Nothing is needed.',
      ),
    ],
    answer: [
      say(`${who} 答复用户`, `${who} answered the user`),
      message.points ? say(`${points} 积分已到账。`, `${points} points were paid.`) : '',
    ],
    pending: [
      say(`${who} 的答复待发送`, `${who}’s answer waits`),
      say(
        `${points} 积分到账后自动发送并办结，通常在两分钟内；赠送额度用完时会更久。`,
        `It is sent, and the case closed, when the ${points} points are paid: usually within two minutes, or later if the grant budget is used up.`,
      ),
    ],
    unpaid: [
      say(`${who} 的答复未发送`, `${who}’s answer was not sent`),
      say(
        `${points} 积分未能发放。请查看账户状态，再重新答复。`,
        `The ${points} points could not be paid. Check the account’s state, and answer again.`,
      ),
    ],
  };
  return events[message.kind] ?? [who];
}

export function historyEntry(message: CaseMessage, context: OfficeContext): View {
  const [title, remark] = eventOf(message, context);
  const { text, text_zh } = message;
  return html`<li>
    <b>${title}</b> <small>${time(message.time * 1000)}</small>
    ${text && html`<p class="written">${say(text_zh ?? text, text)}</p>`}
    ${remark && html`<p class="soft">${remark}</p>`}
  </li>`;
}
