// Orders, and everything that changed the account, with where it came from.
import { type App, balanceNote, pointsOfOrder } from '../../../js/src/app.js';
import type { HistoryLine, Order } from '../../../js/src/contract.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { useWork } from '../parts/work.js';
import { expiredIn, proveLeaf } from '../proof/leaf.js';
import { to } from '../route.js';
import { count, say, sum, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useJson, useState } from '../view.js';
import { causeName } from './demo.js';
import { Row, Screen, more, stacked } from './layout.js';
import { Lines, type Read } from './lists.js';
import { obstacleTo } from './obstacle.js';
import { Rides } from './rides.js';
import type { Shown } from './session.js';
import { changeOf, originOf, programmeName, stateName } from './words.js';

/** What the shop has committed to. A code that is another one is not shown. */
function codeOf(wallet: Wallet, order: Order): string | null {
  try {
    return wallet.voucher(order);
  } catch {
    return say('商户发来的券码不正确', 'the shop has sent a wrong code');
  }
}

export function Voucher({ wallet, order }: { wallet: Wallet; order: Order }): View {
  const { isBusy, fault, run } = useWork();
  const [isCopied, setCopied] = useState(false);
  const code = codeOf(wallet, order);
  const { remaining: quantity, voucher } = order;
  if (voucher?.used_at) {
    const used = time(voucher.used_at);
    return html`<small data-voucher="used">
      ${say('券码', 'Voucher')} ${code && html`<code>${code}</code> · `}
      ${say(`已于 ${used} 使用`, `used at ${used}`)}
    </small>`;
  }
  if (code) {
    const all = say(
      `一码含 ${quantity} 份，须一次用完`,
      `one code for all ${quantity}, used at once`,
    );
    return html`<small data-voucher="open">
      ${say('券码', 'Voucher')} <code>${code}</code>
      ${quantity > 1 && ` · ${all}`}
      ${navigator.clipboard && html`<button
        class="quiet"
        onClick=${() => run(() => navigator.clipboard.writeText(code).then(() => setCopied(true)))}
      >
        ${isCopied ? say('已复制', 'Copied') : say('复制券码', 'Copy the code')}
      </button>`}
      ${fault}
    </small>`;
  }
  return html`<small>
    <button
      class="quiet"
      disabled=${isBusy}
      onClick=${() => run(() => wallet.askVoucher(order.redemption))}
    >
      ${say('请商户把券码发到这里', 'Ask the shop to send the voucher here')}
    </button>
    ${fault}
  </small>`;
}

/** How many of the points that an order returned made up for a shortfall. */
export function Settled({
  app,
  wallet,
  order: { redemption, refunded },
}: {
  app: App;
  wallet: Wallet;
  order: Pick<Order, 'redemption' | 'refunded'>;
}): View {
  const { value: settled } = useAnswer(`settled ${redemption} ${refunded}`, async () => {
    const { steps } = await wallet.redemption(redemption);
    return app.settledBy(steps.filter(({ type }) => /refund|release|expire/.test(type)));
  });
  if (!settled) return null;
  return html`<small data-settled>
    ${say(
      `退回的积分中，${count(settled)} 积分补足了此前扣回的积分`,
      `Of the returned points, ${count(settled)} made up for points taken back earlier`,
    )}
  </small>`;
}

/** Points that had expired change no balance, so the history has no line for them. The log entries of the refunds do. */
export function Refunded({
  wallet,
  order: { redemption, refunded },
}: {
  wallet: Wallet;
  order: Pick<Order, 'redemption' | 'refunded'>;
}): View {
  const { value: expired } = useAnswer(`expired ${redemption} ${refunded}`, async () => {
    const refunds = (await wallet.redemption(redemption)).steps.filter(
      ({ type }) => type === 'redemption.refund',
    );
    return sum(
      (await Promise.all(refunds.map(({ leaf_index }) => proveLeaf(leaf_index)))).map(expiredIn),
    );
  });
  if (expired === null) return null;
  const [lost, returned] = [count(expired), count(BigInt(refunded) - expired)];
  return html`<small data-refunded>
    ${expired
      ? say(
          `退回 ${returned} 积分；另有 ${lost} 积分退款时已过期，无法退回`,
          `${returned} points came back. ${lost} had expired before the refund`,
        )
      : say(`退回 ${returned} 积分`, `${returned} points came back`)}
  </small>`;
}

export function Orders({ app, wallet, overview: { home }, version }: Shown): View {
  const row = (order: Order): View => html`
    <a href=${to('wallet', 'order', order.redemption)}>
      ${titleOf(order.title, order.offer)}
      ${order.quantity > 1 && ` × ${order.quantity}`}
    </a>
    <span class="amount">
      ${count(pointsOfOrder(order))} ${programmeName(home, order.programme)}
    </span>
    <small>
      <span data-order=${order.state}>${stateName(order)}</span>
      ${' '}· ${titleOf(order.merchant_name, order.merchant)} · ${time(
        order.confirmed_at ?? order.reserved_at,
      )}
    </small>
    ${order.refunded !== '0' && html`
      <${Refunded} wallet=${wallet} order=${order} />
      <${Settled} app=${app} wallet=${wallet} order=${order} />
    `}
    ${order.voucher && html`<${Voucher} wallet=${wallet} order=${order} />`}
  `;
  return html`<${Screen} back="rewards" heading=${say('我的兑换', 'My orders')}>
    <${Lines}
      name="wallet orders"
      read=${wallet.orders}
      version=${version}
      rows=${(orders: Order[]) => orders.map(row)}
      empty=${say('暂无兑换记录', 'No orders yet')}
    />
  <//>`;
}

/** One row for each entry of the log: a ride brings grams and points. */
function byEntry(lines: HistoryLine[], hasMore: boolean): [HistoryLine, ...HistoryLine[]][] {
  const entries = new Map<number, [HistoryLine, ...HistoryLine[]]>();
  for (const line of lines) {
    const entry = entries.get(line.leaf_index);
    if (entry) entry.push(line);
    else entries.set(line.leaf_index, [line]);
  }
  // A page can end inside an entry, which then waits for the next page.
  const complete = [...entries.values()].slice(0, hasMore ? -1 : undefined);
  // What was reserved before changes nothing when it is collected.
  // A pending bonus has no other line that names it.
  return complete.filter((entry) =>
    entry.some(({ amount, source }) => amount !== '0' || source?.grant),
  );
}

/** One change per unit: a correction takes back the old grams and issues the new ones. */
function netChanges(lines: HistoryLine[]): HistoryLine[] {
  const net = new Map<string, HistoryLine>();
  for (const line of lines)
    net.set(line.unit, {
      ...line,
      amount: `${sum([line.amount, net.get(line.unit)?.amount ?? 0])}`,
    });
  return [...net.values()].filter(({ amount }) => amount !== '0');
}

function CauseTitle({ inventory }: { inventory: string }): View {
  const { value } = useJson<{ title: string }>(`v1/inventories/${inventory}`);
  return value
    ? say(`捐给「${causeName(value)}」`, `Gift to ${causeName(value)}`)
    : say('公益捐赠', 'Gift');
}

function RetirementTitle({ index, otherwise }: { index: number; otherwise: string }): View {
  const { value } = useAnswer(`leaf ${index}`, () => proveLeaf(index));
  const inventory =
    value?.body.inventory ??
    (value?.leaf as { public?: { inventory?: string } } | undefined)?.public?.inventory;
  if (!value) return say('捐赠或抵消', 'Gift or offset');
  return inventory ? html`<${CauseTitle} inventory=${inventory} />` : otherwise;
}

function Entries({ app, overview: { home }, version, type }: Shown & { type: string }): View {
  const row = (lines: [HistoryLine, ...HistoryLine[]]): View => {
    const { title, detail, link } = originOf(lines[0], app);
    const retirement = lines[0].source?.retirement;
    return html`<${Row}
      title=${retirement
        ? html`<${RetirementTitle} index=${lines[0].leaf_index} otherwise=${title} />`
        : title}
      detail=${stacked(
        detail,
        html`<time>${time(lines[0].time)}</time>`,
        titleOf(balanceNote(lines)),
        link && html`<a href=${link.to}>${link.words}</a>`,
      )}
      end=${netChanges(lines).map(
        (line, n) => html`<${n ? 'small' : 'b'}>${changeOf(line, home)}<//>`,
      )}
    />`;
  };
  const read: Read<HistoryLine> = (page) => app.history({ ...page, type });
  const rows = (lines: HistoryLine[], hasMore: boolean): View[] => byEntry(lines, hasMore).map(row);
  return html`<${Lines}
    name="wallet history"
    read=${read}
    version=${version}
    rows=${rows}
    empty=${say('暂无记录', 'Nothing here yet')}
  />`;
}

export function History(shown: Shown): View {
  const [list = ''] = shown.rest;
  const chip = (name: string, title: string): View => html`<a
    href=${to('wallet', 'history', name)}
    aria-current=${name === list ? 'page' : null}
    data-advanced=${name === 'gifts' || null}
  >
    ${title}
  </a>`;
  return html`<${Screen} back="" heading=${say('明细', 'Activity')}>
    <p class="w-chips">
      ${chip('', say('减排', 'Savings'))}
      ${chip('all', say('收支', 'Transactions'))}
      ${chip('gifts', say('捐赠与证书', 'Gifts'))}
    </p>
    ${list === 'all' && html`<p class="w-aside" data-advanced>
      ${say(
        '这里的克数是可捐减排量，已扣除缓冲储备。',
        'Grams here are savings to give, net of the buffer.',
      )}
    </p>`}
    ${list
      ? html`<${Entries} ...${shown} type=${list === 'gifts' ? 'credit.retire' : ''} />`
      : (obstacleTo('records', shown) ?? html`<${Rides} ...${shown} />`)}
    ${list === 'gifts' &&
      !shown.overview.obstacles.spend &&
      more(
        say('抵消排放，领取证书', 'Offset emissions and get a certificate'),
        to('wallet', 'offset'),
      )}
  <//>`;
}
