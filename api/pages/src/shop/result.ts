// What became of a sale or refund. It fills the screen until the next customer comes, also after a reload.
import type { Redemption } from '../../../js/src/contract.js';
import { detailOf } from '../parts/client.js';
import { checkName } from '../proof/checks.js';
import { expiredIn } from '../proof/leaf.js';
import { useProof } from '../parts/facts.js';
import { Mark } from '../parts/marks.js';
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
}

export function wordOf({ about: { act }, answer }: Sent, look: Look): string {
  if (answer?.problem?.code === 'command_too_old') return say('结果未知', 'CHECK');
  if (look === 'wait') return say('请稍候', 'WAIT');
  if (act === 'refund')
    return look === 'good' ? say('已退款', 'REFUNDED') : say('退款失败', 'FAIL');
  return look === 'good' ? say('核销成功', 'SOLD') : stopWord();
}

export const describe = ({ about: { act, title, quantity } }: Sent): string =>
  (act === 'refund' ? say('退款：', 'Refund: ') : '') +
  (quantity ? goods(title, quantity) : titleOf(title));

const detailsOf = ({ about: { points } }: Sent, time: number): string =>
  `${points ? `${pointsText(points)} · ` : ''}${clock(time)}`;

/** Another till may have been faster: then this says which one, and when. */
function Reason({ sent, till, answer }: { sent: Sent; till: Till | null; answer: Answer }): View {
  const { code, ...problem } = answer.problem ?? {};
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
  return bought?.sold_at && till ? soldText(bought, till) : detailOf(problem);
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

/** Why there is no tick yet. */
const toldText = (isDone: boolean): string =>
  isDone
    ? say(
        '节点已入账，未经验证：暂时无法验证签名。',
        'Reported by the node. Its signatures cannot be verified now.',
      )
    : say(
        '节点已入账，未经验证：正在验证签名。',
        'Reported by the node. Its signatures are still being verified.',
      );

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

/** The browser checks the signatures by itself. What is false is not sold. */
function Done({ sent, next, answer, leaf }: Ticket & { answer: Answer; leaf: number }): View {
  const proof = useProof([leaf]);
  const isLate = useLate(`proof ${sent.id}`); // the proof is lost on a bad line: then the node's word has to do
  const [entry] = proof.leaves;
  // A busy node may not have shown the newest signatures yet. That is no lie.
  const isFalse = proof.failed && proof.failed.kind !== 'quorum';
  const isOther = entry && (entry.leaf.id !== sent.id || entry.leaf.outcome !== 'applied');
  if (isFalse || isOther) {
    return html`<${Screen}
      look="bad"
      word=${wordOf(sent, 'bad')}
      title=${describe(sent)}
      ticket="bad"
    >
      <p>
        ${say(
          '节点返回的凭证未通过验证，请改用其他成员单位的节点。',
          'The node’s receipt failed verification. Use another member’s node.',
        )}
        ${proof.failed && ` ${checkName(proof.failed)}`}
      </p>
      <${Next} next=${next} />
    <//>`;
  }
  if (!proof.isDone && !isLate) {
    return html`<${Screen}
      look="wait"
      word=${wordOf(sent, 'wait')}
      title=${describe(sent)}
      ticket="wait"
    >
      <p>${say('正在验证签名', 'Checking the signatures')}</p>
    <//>`;
  }
  return html`<${Screen}
    look=${sent.about.act === 'refund' ? 'back' : 'good'}
    word=${wordOf(sent, 'good')}
    title=${describe(sent)}
    ticket="good"
  >
    <p>${detailsOf(sent, answer.time)} ${entry && html`<${Mark} is="checked" />`}</p>
    ${sent.about.act === 'refund' && html`<${Expired}
      points=${sent.about.points}
      expired=${entry ? expiredIn(entry) : BigInt(answer.expired ?? 0)}
    />`}
    ${!entry && html`<p data-told>${toldText(proof.isDone)}</p>`}
    <${Next} next=${next} />
  <//>`;
}

function waitingText({ about, isTaken }: Sent, isLate: boolean): string {
  if (about.act === 'refund') {
    return say(
      '正在退款，请勿重复操作。有结果后这里会自动显示，断网也不会重复退款。',
      'The refund is being sent. Do not enter it again: the result appears here, also after a lost connection.',
    );
  }
  if (isTaken) {
    return say(
      '积分已扣除，正在等待成员单位联署。请在显示“核销成功”后交付。',
      'The points are deducted, and the sale awaits certification. Keep the goods until this says SOLD.',
    );
  }
  if (!isLate) return say('正在核销，请暂勿交付', 'Processing. Keep the goods for now');
  return say(
    '网络异常，请暂勿交付。恢复后将自动显示结果，不会重复扣分。可先接待下一位，本单保留在“待处理订单”中。',
    'No connection. Keep the goods: the till retries, and never charges twice. You can serve the next customer meanwhile.',
  );
}

function Pending({ sent, next }: Ticket): View {
  const isLate = useLate(sent.id);
  return html`<${Screen}
    look="wait"
    word=${wordOf(sent, 'wait')}
    title=${describe(sent)}
    ticket="wait"
  >
    <p>${waitingText(sent, isLate)}</p>
    ${(isLate || sent.isTaken) && html`<${Next} next=${next} />`}
  <//>`;
}

export function Result(ticket: Ticket): View {
  const { answer } = ticket.sent;
  if (!answer) return html`<${Pending} ...${ticket} />`;
  if (answer.problem) return html`<${Refused} ...${ticket} answer=${answer} />`;
  return html`<${Done} ...${ticket} answer=${answer} leaf=${answer.leaf} />`;
}
