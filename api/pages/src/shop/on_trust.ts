// Selling without a line: the shop decides how much, the cashier takes a code on trust, and the list says what became
// of it.
import { fieldsOf } from '../parts/work.js';
import { clock, say, titleOf } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { Screen, stopWord } from './screen.js';
import type { Till } from './till.js';
import {
  type Handed,
  type Trusted,
  forget,
  limitOf,
  setLimit,
  settleAll,
  trusted,
} from './trusted.js';
import { WholeNumber } from './whole_number.js';
import { pointsText } from './words.js';

/** Below the words that there is no line. The code does not say what was ordered, so the cashier does. */
export function AskForTrust({ take }: { take: (handed: Handed) => void }): View {
  const send = (event: SubmitEvent): void => {
    const field = fieldsOf(event);
    const quantity = Number(field('quantity'));
    take({ quantity, points: `${BigInt(field('points')) * BigInt(quantity)}` });
  };
  return html`<form data-trust onSubmit=${send}>
    <label>
      ${say('单价（积分）', 'Points per item')} <${WholeNumber} name="points" required />
    </label>
    <label>
      ${say('数量', 'Quantity')} <${WholeNumber}
        name="quantity"
        required
        digits=${3}
        defaultValue="1"
      />
    </label>
    <button class="key primary">${say('离线核销', 'Sell offline')}</button>
  </form>`;
}

/** `why`: the reason for which it may not be handed over. Empty if it may. */
export const TakenOnTrust = ({
  points,
  why,
  next,
}: {
  points: string;
  why: string;
  next: () => void;
}): View => html`<${Screen}
  look=${why ? 'bad' : 'good'}
  word=${why ? stopWord() : say('离线交付', 'GIVE')}
>
  <p>
    ${why ||
      say(
        `${pointsText(points)}，联网后自动补传。请勿关闭本页。`,
        `Offline sale of ${pointsText(points)}. Keep this page open until it reconnects.`,
      )}
  </p>
  <button class="key primary" data-next onClick=${next}>${say('下一位', 'Next customer')}</button>
<//>`;

export function OfflineLimit({ till }: { till: Till }): View {
  const [limit, change] = useState(limitOf(till));
  const save = (event: SubmitEvent): void => {
    event.preventDefault();
    setLimit(till, Number(new FormData(event.currentTarget as HTMLFormElement).get('trust')));
    change(limitOf(till)); // some browsers store nothing
  };
  if (!till.maySell) return null;
  return html`<details class="opens">
    <summary>
      ${say('离线模式', 'Offline mode')}
      ${limit > 0 && say(`：额度 ${pointsText(limit)}`, `: up to ${pointsText(limit)}`)}
    </summary>
    <form onSubmit=${save}>
      <label>
        ${say(
          '本机离线额度（积分），0 表示关闭',
          'Offline limit of this device in points (0 turns it off)',
        )}
        <${WholeNumber} name="trust" required mayBeZero defaultValue=${limit} />
      </label>
      <p><button>${say('保存', 'Save')}</button></p>
    </form>
    <p class="soft">
      ${say(
        '使用本机的人都可以修改此额度。离线时无法验证取货码，订单将在联网后自动补传。取货码系伪造、已核销或补传时已过期的，损失由本店承担。取货时限默认为 15 分钟。',
        'Anyone at this till can change the limit. The till cannot verify codes offline, and uploads the sales when it reconnects. The shop is not paid for codes that are forged, used or expired by then. The default pickup window is 15 minutes.',
      )}
    </p>
  </details>`;
}

const lookAgainMs = 5_000;

/** Sells what waits as soon as there is a line, whatever the page shows. */
export function useSettling(till: Till, done: () => void): void {
  useEffect(() => {
    const settle = async (): Promise<void> => {
      if (await settleAll(till)) done();
    };
    void settle();
    const timer = setInterval(() => void settle(), lookAgainMs);
    return () => clearInterval(timer);
  }, [till]);
}

/** For whoever opens the next till here: a key that has ended cannot sell them any more. */
export function Unsold(): View {
  const waiting = trusted(null).filter(({ fate }) => fate === 'waits').length;
  if (!waiting) return null;
  return html`<p data-unsold>
    ${say(
      `还有 ${waiting} 笔离线订单未补传，请尽快在本机用本店的密钥登录。`,
      `Offline sales awaiting upload: ${waiting}. Sign in on this device soon, with an owner or till key.`,
    )}
  </p>`;
}

function mismatchText({ points, quantity = 1, order }: Trusted): string {
  const [ordered, entered] = [pointsText(order?.points ?? 0), pointsText(points)];
  return say(
    `订单为 ${order?.quantity} 份、${ordered}，离线时输入的是 ${quantity} 份、${entered}，已按输入的积分扣款。请核对库存。`,
    `The order was for ${order?.quantity} at ${ordered} in all. The till had ${quantity} at ${entered}, and charged that. Check the stock.`,
  );
}

function excessText({ points, order }: Trusted): string {
  const [excess, paid] = [pointsText(points), order ? pointsText(order.points) : ''];
  return (
    say(
      `离线时比订单多输入了 ${excess}，只有这部分未付款。`,
      `The till had ${excess} more than the order, and only that is unpaid. `,
    ) +
    (order
      ? say(
          `订单的 ${order.quantity} 份、${paid}已付。`,
          `The order, for ${order.quantity} at ${paid} in all, is paid.`,
        )
      : '')
  );
}

const fateText = (each: Trusted): string =>
  ({
    amiss: mismatchText(each),
    waits: say('待补传', 'awaiting upload'),
    other: say('本店查无此订单', 'Order not found at this shop'),
    doubt: say(
      '节点称已登记为未付款（未经验证）',
      'Already reported as unpaid, says the node (unverified)',
    ),
    wrong: say('取货码与订单不符', 'The pickup code does not match the order'),
    spent: say('取货码已核销或已过期', 'The code was used or had expired'),
    short: excessText(each),
  })[each.fate];

/** Without the order, the cashier's own quantity is all that the till knows of the goods. */
function rowTitle({ title, quantity, points }: Trusted): string {
  const items = quantity && say(`${quantity} 份`, quantity === 1 ? '1 item' : `${quantity} items`);
  return [title ? titleOf(title) : items, pointsText(points)].filter(Boolean).join(' · ');
}

/** What waits for the line, and what did not end as the cashier entered it. */
export function OnTrust({ till }: { till: Till }): View {
  const [, setLooks] = useState(0);
  const all = trusted(till);
  if (!till.maySell || !all.length) return null;
  return html`<section>
    <h2>${say('离线订单', 'Offline sales')}</h2>
    <ul class="rows">
      ${all.map((each) => {
        const state = each.fate === 'waits' || each.fate === 'amiss' ? each.fate : 'lost';
        const see = (): void => {
          forget(till, each);
          setLooks((n) => n + 1);
        };
        return html`<li key=${each.command} data-trusted=${state}>
          <time>${clock(each.at)}</time>
          <span><b>${rowTitle(each)}</b><small>${fateText(each)}</small></span>
          ${state !== 'waits' && html`
            <b class="no">
              ${state === 'lost' ? say('未付款', 'NOT PAID') : say('与订单不符', 'MISMATCH')}
            </b>
            <button onClick=${see}>${say('知道了', 'Dismiss')}</button>
          `}
        </li>`;
      })}
    </ul>
  </section>`;
}
