// What became of a sale or refund. It fills the screen until the next customer comes, also after a reload.
import type { Redemption } from '../../../js/src/contract.js';
import { reasonText } from '../parts/refusals.js';
import { Mark } from '../parts/marks.js';
import { checkReason } from '../proof/checks.js';
import { clock, count, say, time as dateTime, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { useLate } from './late.js';
import type { Answer, Sent } from './outbox.js';
import { type Look, Screen, stopWord } from './screen.js';
import type { Till } from './till.js';
import { goods, pointsText, soldText } from './words.js';

interface Ticket {
  sent: Sent;
  till: Till | null;
  /** The next customer. */
  next: () => void;
  /** Only for a sale that this till may hand over without an answer. */
  sellOffline?: (() => void) | null;
}

/** A receipt that only lacks cosignatures is normal for a moment. */
const isDisputed = ({ answer, doubt }: Sent): boolean =>
  !answer && doubt !== undefined && doubt.kind !== 'quorum';

export function wordOf(sent: Sent, look: Look): string {
  const {
    about: { act },
    answer,
  } = sent;
  if (
    isDisputed(sent) ||
    ['command_too_old', 'outcome_unknown'].includes(answer?.problem?.code ?? '')
  )
    return say('结果未知', 'CHECK');
  if (look === 'wait') return say('请稍候', 'WAIT');
  if (act === 'refund')
    return look === 'good' ? say('已退款', 'REFUNDED') : say('退款失败', 'FAIL');
  return look === 'good' ? say('核销成功', 'SOLD') : stopWord();
}

export const describe = ({ about: { act, title, quantity } }: Sent): string =>
  act === 'refund' ? say('退款：', 'Refund: ') + titleOf(title) : goods(title, quantity);

const detailsOf = ({ about: { points } }: Sent, time: number): string =>
  `${points ? `${pointsText(points)} · ` : ''}${clock(time)}`;

/** Another till may have been faster: then this says which one, and when. */
function Reason({ sent, till, answer }: { sent: Sent; till: Till | null; answer: Answer }): View {
  const problem = answer.problem ?? {};
  const { code } = problem;
  const { redemption } = sent.about;
  const isSold = code === 'redemption_state' && till && redemption;
  const { value: bought } = useAnswer(`reason ${sent.id} ${Boolean(till)}`, async () =>
    isSold ? till.read<Redemption>(`/v1/redemptions/${redemption}`) : null,
  );
  if (code === 'command_expired') {
    return say(
      '网络超时，本次操作未生效，请重新扫码。',
      'The request timed out and had no effect. Scan the code again.',
    );
  }
  if (code === 'command_too_old') {
    return say(
      `${dateTime(sent.signed)} 的操作已超出账本的保留期，结果未知。请勿重复操作，请核对当月对账单。`,
      `Outcome unknown: the ledger’s history no longer reaches back to ${dateTime(sent.signed)}. Do not enter this again. Check that month’s statement.`,
    );
  }
  if (code === 'outcome_unknown') {
    return say(
      '节点未能证明操作结果，本次操作可能已经生效。请先核对销售记录，不要直接重复操作。',
      'The node gave no proof, and this may have been executed. Check the list of sales before you enter it again.',
    );
  }
  return bought?.sold_at && till ? soldText(bought, till) : reasonText(problem);
}

const Next = ({ next }: { next: () => void }): View => html`<button
  class="key primary"
  data-next
  onClick=${next}
>
  ${say('下一位', 'Next customer')}
</button>`;

function Refused({ sent, till, next, answer }: Ticket & { answer: Answer }): View {
  return html`<${Screen}
    look="bad"
    word=${wordOf(sent, 'bad')}
    title=${describe(sent)}
    ticket="bad"
  >
    <p><${Reason} sent=${sent} till=${till} answer=${answer} /></p>
    <p>${detailsOf(sent, answer.time)}</p>
    <${Next} next=${next} />
  <//>`;
}

function Expired({ points, expired }: { points: string; expired: bigint }): View {
  if (!expired) return null;
  const [lost, returned] = [count(expired), count(BigInt(points) - expired)];
  return html`<p data-expired>
    <b>
      ${say(
        `其中 ${lost} 积分已过期，顾客实际收到 ${returned} 积分。`,
        `${lost} of these points had expired. The customer gets ${returned}.`,
      )}
    </b>
  </p>`;
}

/** An answer can come or be seen much later, and knows of no refund since. */
export function useRefunded({ id, about, answer }: Sent, till: Till | null): Redemption | null {
  const isSold = about.act === 'sale' && answer !== null && !answer.problem;
  const { value: bought } = useAnswer(`refunded ${id} ${isSold} ${Boolean(till)}`, async () =>
    till && isSold ? till.read<Redemption>(`/v1/redemptions/${about.redemption}`) : null,
  );
  return bought && BigInt(bought.refunded) > 0n ? bought : null;
}

function Done({ sent, till, next, answer }: Ticket & { answer: Answer }): View {
  const refunded = useRefunded(sent, till);
  if (refunded && till) {
    return html`<${Screen} look="bad" word=${stopWord()} title=${describe(sent)} ticket="bad">
      <p>${soldText(refunded, till)}</p>
      <${Next} next=${next} />
    <//>`;
  }
  return html`<${Screen}
    look=${sent.about.act === 'refund' ? 'back' : 'good'}
    word=${wordOf(sent, 'good')}
    title=${describe(sent)}
    ticket="good"
  >
    <p>${detailsOf(sent, answer.time)} <${Mark} is="checked" /></p>
    ${sent.isRepeat && sent.about.act === 'refund' && html`<p data-repeat>
      ${say(
        '这是此前提交的那笔退款，只计一次。如需再退一笔，请重新操作。',
        'This is the refund that you entered before, and it counts once. For a second one, enter it again.',
      )}
    </p>`}
    ${sent.about.act === 'refund' && html`<${Expired}
      points=${sent.about.points}
      expired=${BigInt(answer.expired ?? 0)}
    />`}
    <${Next} next=${next} />
  <//>`;
}

function waitingText(sent: Sent, isLate: boolean): string {
  const isRefund = sent.about.act === 'refund';
  if (isDisputed(sent)) {
    const [zh, en] = isRefund
      ? ['请勿重复退款', 'Do not refund again']
      : ['请勿交付', 'Do not hand over the goods'];
    return say(
      `${zh}：节点的回执未通过验证。系统将自动重试，如持续出现请联系店主。`,
      `${en}: the node’s receipt failed verification, so the outcome is unknown. The till keeps trying. Tell the owner if this lasts.`,
    );
  }
  if (isRefund) {
    return say(
      '正在退款，请勿重复操作。有结果后这里会自动显示，断网也不会重复退款。',
      'The refund is being sent. Do not enter it again: the result appears here, also after a lost connection.',
    );
  }
  if (sent.doubt) {
    return say(
      '结果尚未确定，正在等待成员单位联署。请在显示“核销成功”后交付。',
      'The outcome is not known until the members have certified it. Keep the goods until this says SOLD.',
    );
  }
  if (!isLate) return say('正在核销，请暂勿交付', 'Processing. Keep the goods for now');
  return say(
    '网络异常，请暂勿交付。恢复后将自动显示结果，不会重复扣分。可先接待下一位，本单保留在“待处理订单”中。如久未恢复，请到备用收银台（另一家成员的网址）扫描此码：若显示“已付积分”，即可交付，但只交付一次。',
    'No connection. Keep the goods: the till retries, and never charges twice. You can serve the next customer meanwhile. If this lasts, scan the code at a spare till on another member’s site. If that shows PAID, hand over the goods, but only once.',
  );
}

function Pending({ sent, next, sellOffline }: Ticket): View {
  const isLate = useLate(sent.id);
  const { doubt } = sent;
  return html`<${Screen}
    look="wait"
    word=${wordOf(sent, 'wait')}
    title=${describe(sent)}
    ticket="wait"
  >
    <p>${waitingText(sent, isLate)}</p>
    ${doubt && isDisputed(sent) && html`<p data-doubt=${doubt.kind}>(${checkReason(doubt)})</p>`}
    ${isLate && !isDisputed(sent) && sellOffline && html`<button
      class="key"
      data-sell-offline
      onClick=${sellOffline}
    >
      ${say('改为离线核销', 'Sell offline instead')}
    </button>`}
    ${(isLate || doubt) && html`<${Next} next=${next} />`}
  <//>`;
}

export function Result(ticket: Ticket): View {
  const { answer } = ticket.sent;
  if (!answer) return html`<${Pending} ...${ticket} />`;
  if (answer.problem) return html`<${Refused} ...${ticket} answer=${answer} />`;
  return html`<${Done} ...${ticket} answer=${answer} />`;
}
