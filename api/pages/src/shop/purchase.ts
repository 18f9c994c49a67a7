// What the customer has reserved, and whether it can be handed over.
import type { Redemption } from '../../../js/src/contract.js';
import { isOutage } from '../node.js';
import { client } from '../parts/client.js';
import { reasonText } from '../parts/refusals.js';
import { checkReason } from '../proof/checks.js';
import { say } from '../text.js';
import { isUnprovenId } from '../unproven.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';
import { useLate } from './late.js';
import { AskForTrust, TakenOnTrust } from './on_trust.js';
import { type Order, readOrder } from './order.js';
import { type Proof, type Shown, proofIn } from './pickup.js';
import { Refund, mayRefund } from './refund.js';
import { Screen, stopWord } from './screen.js';
import type { Till } from './till.js';
import { type Handed, accept, maySellOffline, wasTrusted } from './trusted.js';
import { goods, pointsText, whyNot } from './words.js';

interface Scanned {
  till: Till;
  shown: Shown;
  /** The id of what was sent. */
  sold: (id: string) => void;
  next: () => void;
}

const againMs = 1_500;

function proofText(proof: Proof): string {
  if (proof === 'right') return '';
  if (proof === 'wrong') return say('取货码与订单不符', 'The pickup code does not match the order');
  return proof === 'missing'
    ? say('不能仅凭兑换编号核销，请扫描取货码', 'The order ID is not enough. Scan the pickup code')
    : say(
        '此权益未启用取货码，无法核验顾客身份',
        'Customer not verified: this offer requires no pickup code',
      );
}

function handOver(
  { till, shown: { redemption, secret }, sold }: Scanned,
  bought: Redemption,
): void {
  const { title, quantity, points, pickup } = bought;
  const shown = pickup.commitment ? secret : null;
  const body = { redemption, points, pickup: shown, voucher: null, sealed: null, invoice: null };
  const about = { act: 'sale' as const, title, quantity, points, redemption, secret };
  sold(till.send(`/v1/redemptions/${redemption}/confirm`, 'redemption.confirm', body, about));
}

const Back = ({ next }: { next: () => void }): View => html`<button
  class="key"
  data-next
  onClick=${next}
>
  ${say('返回', 'Back')}
</button>`;

function Found({ bought, isChecked, isPaidElsewhere, ...scanned }: Scanned & Order): View {
  const { till, shown, sold, next } = scanned;
  const [isRefund, setRefund] = useState(false);
  const title = goods(bought.title, bought.quantity);
  if (isRefund) {
    return html`<${Screen} look="ask">
      <${Refund} till=${till} redemption=${bought.id} sent=${sold} close=${next} />
    <//>`;
  }
  const proof = proofIn(shown, bought);
  // This till showed STOP or CHECK for a sale that the ledger has. Confirming again brings its receipt.
  const isOwnSale =
    isPaidElsewhere && bought.steps.some(({ command }) => isUnprovenId(command ?? ''));
  const obstacle = isOwnSale ? '' : whyNot(bought, till, client.now());
  const why = obstacle || (proof === 'none' ? '' : proofText(proof));
  if (why) {
    const isPaid = isPaidElsewhere && !['wrong', 'missing'].includes(proof);
    const word = isPaid ? say('已付积分', 'PAID') : stopWord();
    return html`<${Screen} look=${isPaid ? 'ask' : 'bad'} word=${word} title=${title}>
      <p>${why}</p>
      ${isPaid && html`<p data-paid>
        ${say(
          '仅当原收银台对这笔订单仍显示“请稍候”时交付，且只交付一次。',
          'Hand over only if the first till still shows WAIT for this order, and only once.',
        )}
      </p>`}
      ${mayRefund(till, bought.state) && html`<button
        class="key"
        data-refund
        onClick=${() => setRefund(true)}
      >
        ${say('退款', 'Refund')}
      </button>`}
      <button class="key primary" data-next onClick=${next}>
        ${say('下一位', 'Next customer')}
      </button>
    <//>`;
  }
  return html`<${Screen} look="ask" title=${title}>
    <p class="price">${pointsText(bought.points)}</p>
    <p>${proofText(proof)}</p>
    ${!isChecked && html`<p data-unchecked>
      ${say(
        '商品和数量未经验证，请核对积分与标价是否一致',
        'Offer and quantity are not verified. Check the points against your price',
      )}
    </p>`}
    ${till.maySell && html`<button
      class="key primary"
      data-sell
      onClick=${() => handOver(scanned, bought)}
    >
      ${say('确认核销', 'Confirm sale')}
    </button>`}
    <${Back} next=${next} />
  <//>`;
}

/** What the till says until a node has answered. */
function Asking({
  isHalted,
  trust,
  next,
}: {
  isHalted: boolean;
  trust: ((handed: Handed) => void) | null;
  next: () => void;
}): View {
  const isLate = useLate('asking');
  const why = isHalted
    ? say(
        '账本暂时无法服务，请暂勿交付，恢复后将自动重试。如果只是本节点故障，备用收银台（另一家成员的网址）仍可使用。',
        'The ledger cannot serve now. Keep the goods while the till retries. If only this node has failed, a spare till on another member’s site still works.',
      )
    : say(
        '网络异常，请暂勿交付，恢复后将自动重试。请检查网络或改用手机热点。如果其他网页能打开，请改用备用收银台（另一家成员的网址）。',
        'No connection. Keep the goods while the till retries. Check the network, or use a phone’s hotspot. If other sites load, use a spare till on another member’s site.',
      );
  return html`<${Screen} look="wait" word=${say('请稍候', 'WAIT')}>
    <p>${isLate ? why : say('正在查询', 'Looking up the order')}</p>
    ${isLate && trust && html`<${AskForTrust} take=${trust} />`}
    <${Back} next=${next} />
  <//>`;
}

const Stop = ({ why, next }: { why: string; next: () => void }): View => html`<${Screen}
  look="bad"
  word=${stopWord()}
>
  <p>${why}</p>
  <button class="key primary" data-next onClick=${next}>${say('下一位', 'Next customer')}</button>
<//>`;

export function Purchase(scanned: Scanned): View {
  const { till, shown, next } = scanned;
  const [attempt, setAttempt] = useState(0);
  const [taken, setTaken] = useState<{ points: string; why: string } | null>(() =>
    wasTrusted(till, shown)
      ? {
          points: '',
          why: say('该取货码已离线核销', 'This code was already used in an offline sale'),
        }
      : null,
  );
  const trust = (handed: Handed): void =>
    setTaken({ points: handed.points, why: accept(till, shown, handed) });
  const mayTrust = maySellOffline(till, shown.secret);
  const { value, problem, check } = useAnswer(
    `bought ${shown.redemption}`,
    () => readOrder(till, shown.redemption),
    attempt,
  );
  const isSilent = isOutage(problem) || check?.kind === 'quorum';
  useEffect(() => {
    if (!isSilent || taken) return undefined;
    const timer = setTimeout(() => setAttempt(attempt + 1), againMs);
    return () => clearTimeout(timer);
  }, [problem, check, taken]);
  if (taken) return html`<${TakenOnTrust} ...${taken} next=${next} />`;
  if (value) return html`<${Found} ...${scanned} ...${value} />`;
  if (check && !isSilent) return html`<${Stop} why=${checkReason(check)} next=${next} />`;
  if (!problem || isSilent) {
    const isHalted = problem?.status === 503;
    return html`<${Asking} isHalted=${isHalted} trust=${mayTrust ? trust : null} next=${next} />`;
  }
  const isUnknown = problem.status === 404 || problem.status === 403;
  const why = isUnknown
    ? say('本店查无此订单', 'Order not found at this shop')
    : reasonText(problem);
  return html`<${Stop} why=${why} next=${next} />`;
}

/** A partial scan, or a code of something else, such as a payment. */
export const NoCode = ({ next }: { next: () => void }): View => html`<${Stop}
  why=${say(
    '不是取货码，或未扫描完整，请重新扫码。取货码以 TJ 开头，共 44 位。',
    'This is not a pickup code, or only part of one. Scan again. A pickup code begins with TJ and has 44 letters and digits.',
  )}
  next=${next}
/>`;
