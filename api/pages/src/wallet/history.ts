// Orders, and everything that changed the account, with where it came from.
import type { HistoryLine, Home, Order } from '../../../js/src/contract.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { expiredIn, proveLeaf } from '../proof/leaf.js';
import { count, say, sum, time, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { Lines } from './lists.js';
import { changeOf, originOf, programmeName, stateName } from './words.js';
import { useWork } from './work.js';

interface Shown {
  wallet: Wallet;
  home: Home;
  version: number;
}

/** What the shop has committed to. A code that is another one is not shown. */
function codeOf(wallet: Wallet, order: Order): string | null {
  try {
    return wallet.voucher(order);
  } catch {
    return say('商户发来的券码不正确', 'the shop has sent a wrong code');
  }
}

function Voucher({ wallet, order }: { wallet: Wallet; order: Order }): View {
  const { isBusy, fault, run } = useWork();
  const code = codeOf(wallet, order);
  const { remaining: quantity, voucher } = order;
  if (voucher?.used_at) {
    const used = time(voucher.used_at);
    return html`<small data-voucher="used">${say('券码', 'Voucher')} ${code && html`<code>${code}</code> · `}${say(`已于 ${used} 使用`, `used at ${used}`)}</small>`;
  }
  if (code) {
    const all = say(`一码含 ${quantity} 份，须一次用完`, `one code for all ${quantity}, used at once`);
    return html`<small data-voucher="open">${say('券码', 'Voucher')} <code>${code}</code>${quantity > 1 && ` · ${all}`}</small>`;
  }
  return html`<small>
    <button class="quiet" disabled=${isBusy} onClick=${() => run(() => wallet.askVoucher(order.redemption))}>
      ${say('请商户把券码发到这里', 'Ask the shop to send the voucher here')}
    </button>
    ${fault}
  </small>`;
}

/** Points that had expired change no balance, so the history has no line for them. The log entries of the refunds do. */
function Refunded({ wallet, order: { redemption, refunded } }: { wallet: Wallet; order: Order }): View {
  const { value: expired } = useAnswer(`expired ${redemption} ${refunded}`, async () => {
    const refunds = (await wallet.redemption(redemption)).steps.filter(({ type }) => type === 'redemption.refund');
    return sum((await Promise.all(refunds.map(({ leaf_index }) => proveLeaf(leaf_index)))).map(expiredIn));
  });
  if (expired === null) return null;
  const [lost, returned] = [count(expired), count(BigInt(refunded) - expired)];
  return html`<small data-refunded>
    ${expired
      ? say(`退回 ${returned} 积分；另有 ${lost} 积分退款时已过期，无法退回`, `${returned} points came back. ${lost} had expired before the refund`)
      : say(`退回 ${returned} 积分`, `${returned} points came back`)}
  </small>`;
}

export function Orders({ wallet, home, version }: Shown): View {
  const row = (order: Order): View => html`
    <span>${titleOf(order.title, order.offer)}${order.quantity > 1 && ` × ${order.quantity}`}</span>
    <span class="amount">${count(order.points)} ${programmeName(home, order.programme)}</span>
    <small>
      <span data-order=${order.state}>${stateName(order)}</span>
      ${' '}· ${titleOf(order.merchant_name, order.merchant)} · ${time(order.confirmed_at ?? order.reserved_at)}
    </small>
    ${order.refunded !== '0' && html`<${Refunded} wallet=${wallet} order=${order} />`}
    ${order.voucher && html`<${Voucher} wallet=${wallet} order=${order} />`}
  `;
  return html`<section>
    <h2>${say('订单', 'Orders')}</h2>
    <${Lines} name="wallet orders" read=${wallet.orders} version=${version} rows=${(orders: Order[]) => orders.map(row)} />
  </section>`;
}

/** One row for each entry of the log: a ride brings grams and points. */
function byEntry(lines: HistoryLine[]): [HistoryLine, ...HistoryLine[]][] {
  const entries = new Map<number, [HistoryLine, ...HistoryLine[]]>();
  for (const line of lines) {
    const entry = entries.get(line.leaf_index);
    if (entry) entry.push(line);
    else entries.set(line.leaf_index, [line]);
  }
  // What was reserved before changes nothing when it is collected.
  return [...entries.values()].filter((entry) => entry.some(({ amount }) => amount !== '0'));
}

export function History({ wallet, home, version }: Shown): View {
  const row = (lines: [HistoryLine, ...HistoryLine[]]): View => {
    const { title, detail, day, link } = originOf(lines[0], wallet);
    const changes = lines.filter(({ amount }) => amount !== '0');
    return html`
      <span>${title}</span>
      <span class="amount">${changes.map((line) => html`<span>${changeOf(line, home)}</span>`)}</span>
      <small>
        ${detail && `${detail} · `}${day || time(lines[0].time)}
        ${link && html` · <a href=${link.to}>${link.words}</a>`}
      </small>
    `;
  };
  return html`<section>
    <h2>${say('明细', 'History')}</h2>
    <${Lines} name="wallet history" read=${wallet.history} version=${version} rows=${(lines: HistoryLine[]) => byEntry(lines).map(row)} />
  </section>`;
}
