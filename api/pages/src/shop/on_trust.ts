// Selling without a line: the shop decides how much, the cashier takes a code on trust, and the list says what became
// of it.
import { clock, say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';
import { Screen, stopWord } from './screen.js';
import type { Till } from './till.js';
import { type Fate, forget, limitOf, setLimit, settleAll, trusted } from './trusted.js';
import { pointsText } from './words.js';

/** Below the words that there is no line. `take` gets the points. */
export function AskForTrust({ take }: { take: (points: string) => void }): View {
  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    take(String(new FormData(event.currentTarget as HTMLFormElement).get('points')));
  };
  return html`<form data-trust onSubmit=${send}>
    <label>
      ${say('如需离线核销，请输入所需积分', 'To sell offline, enter the price in points')}
      <input
        name="points"
        required
        inputmode="numeric"
        pattern="[1-9][0-9]{0,8}"
        autocomplete="off"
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

function Limit({ till }: { till: Till }): View {
  const [limit, change] = useState(limitOf(till));
  const save = (event: SubmitEvent): void => {
    event.preventDefault();
    setLimit(till, Number(new FormData(event.currentTarget as HTMLFormElement).get('trust')));
    change(limitOf(till)); // some browsers store nothing
  };
  return html`<details class="opens">
    <summary>
      ${say('离线模式', 'Offline mode')}
      ${limit > 0 && say(`：额度 ${pointsText(limit)}`, `: up to ${pointsText(limit)}`)}
    </summary>
    <form onSubmit=${save}>
      <label>
        ${say(
          '离线额度（积分），由店主决定，0 表示关闭',
          'Offline limit in points, set by the owner (0 turns it off)',
        )}
        <input
          name="trust"
          required
          inputmode="numeric"
          pattern="[0-9]{1,9}"
          title="0–999999999"
          autocomplete="off"
          defaultValue=${limit}
        />
      </label>
      <p><button>${say('保存', 'Save')}</button></p>
    </form>
    <p class="soft">
      ${say(
        '离线时无法验证取货码，订单将在联网后自动补传。取货码系伪造、已核销或补传时已过期的，损失由本店承担。取货时限默认为 15 分钟。',
        'The till cannot verify codes offline, and uploads the sales when it reconnects. The shop is not paid for codes that are forged, used or expired by then. The default pickup window is 15 minutes.',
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

const fateText = (fate: Fate): string =>
  ({
    waits: say('待补传', 'awaiting upload'),
    other: say('本店查无此订单', 'Order not found at this shop'),
    doubt: say(
      '节点称已登记为未付款（未经验证）',
      'Already reported as unpaid, says the node (unverified)',
    ),
    wrong: say('取货码与订单不符', 'The pickup code does not match the order'),
    spent: say('取货码已核销或已过期', 'The code was used or had expired'),
    short: say('订单积分少于输入的积分', 'The order is for fewer points'),
  })[fate];

/** What waits for the line, what the shop gets nothing for, and how much may wait. */
export function OnTrust({ till }: { till: Till }): View {
  const [, setLooks] = useState(0);
  if (!till.maySell) return null;
  const all = trusted(till);
  return html`<section>
    ${all.length > 0 && html`
      <h2>${say('离线订单', 'Offline sales')}</h2>
      <ul class="rows">
        ${all.map((each) => {
          const isLost = each.fate !== 'waits';
          const see = (): void => {
            forget(till, each);
            setLooks((n) => n + 1);
          };
          return html`<li key=${each.command} data-trusted=${isLost ? 'lost' : 'waits'}>
            <time>${clock(each.at)}</time>
            <span><b>${pointsText(each.points)}</b><small>${fateText(each.fate)}</small></span>
            ${isLost && html`
              <b class="no">${say('未付款', 'NOT PAID')}</b>
              <button onClick=${see}>${say('知道了', 'Dismiss')}</button>
            `}
          </li>`;
        })}
      </ul>
    `}
    <${Limit} till=${till} />
  </section>`;
}
