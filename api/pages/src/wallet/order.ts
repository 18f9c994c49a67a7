// One order: its pickup code with a countdown, which needs no network, and then its outcome. It says "Redeemed" only
// after the SDK has verified the certified sale.
import type { OrderState, Pickup } from '../../../js/src/app.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { AnchorNote } from '../parts/anchor.js';
import { Code } from '../parts/code.js';
import { icon, picture, pictureFor } from '../parts/icons.js';
import { Waiting, troubleOf } from '../parts/marks.js';
import { saveProof } from '../parts/save.js';
import { told, useWork } from '../parts/work.js';
import { to } from '../route.js';
import { count, massText, say, time, titleOf } from '../text.js';
import { type View, html, useAnswer, useEffect, useLast, useState } from '../view.js';
import { DemoTill, isDemoCity } from './demo.js';
import { sayPlainly } from './elder.js';
import { AskAboutOrder } from './help.js';
import { Refunded, Settled, Voucher } from './history.js';
import { failedProof } from './home.js';
import { Row, Screen, fact, meter, stacked, ticked, useInterval } from './layout.js';
import { withPhoto } from './look.js';
import { Shortfalls } from './points.js';
import { type Shown, isAccountFrozen } from './session.js';
import { parts, pointsText } from './words.js';

/** In groups, to read out: customer service finds the account by it. */
const orderNumber = (id: string): View => html`<${Row}
  title=${say('订单号', 'Order number')}
  detail=${html`<code data-order-number>${id.replace(/.{4}(?!$)/g, '$& ')}</code>`}
/>`;

function Countdown({
  wallet,
  pickup: { until, holdSeconds },
}: {
  wallet: Wallet;
  pickup: Pickup;
}): View {
  const [now, setNow] = useState(wallet.now());
  useInterval(() => setNow(wallet.now()), 1000);
  const left = Math.min(Math.floor((until - now) / 1000), holdSeconds ?? Infinity);
  if (left <= 0)
    return html`<p class="fault">
      ${say('兑换已过期，积分将自动退回', 'This code has expired. Your points will be returned')}
    </p>`;
  const clock = [left / 3600, (left / 60) % 60, left % 60]
    .map((part) => `${Math.floor(part)}`.padStart(2, '0'))
    .join(':');
  return html`
    <small>${say('剩余领取时间', 'Time left')}</small>
    <b class="w-clock" role="timer">${clock}</b>
    ${holdSeconds && meter(left, holdSeconds)}
    <small>
      ${say(`${time(until)} 过期，未领取自动退回积分`, `Points return after ${time(until)}`)}
    </small>
  `;
}

/** Any of an account's apps can cancel its order, unless the account is frozen. */
function Cancel(shown: Shown & { id: string; isSending?: boolean }): View {
  const { wallet, refresh, id, isSending } = shown;
  const { isBusy, fault, run } = useWork();
  return html`
    ${fault}
    ${!shown.overview.obstacles.spend && html`<button
      class="quiet"
      data-cancel
      disabled=${isBusy || isSending}
      onClick=${() => run(() => wallet.cancel(id).then(refresh))}
    >
      ${say('取消兑换，退回积分', 'Cancel and get the points back')}
    </button>`}
  `;
}

function PickupCode(shown: Shown & { pickup: Pickup; order: OrderState | null }): View {
  const { wallet, site, pickup, order } = shown;
  const { code, title, details, merchantName, isAnswered } = pickup;
  // The ledger does not say that a shop sends a code by itself, so the pickup code stays within reach.
  const isCoupon = order?.redemption.pickup.demanded === false && details?.icon === 'voucher';
  // The code stays, because an offline phone may not know that the freeze has ended.
  const isFrozen = isAccountFrozen(shown);
  const heading = isCoupon
    ? say('正在发放券码，请稍候', 'Your code is on its way')
    : say('请向店员出示', 'Show this to the staff');
  const forTill = html`
    <${Code} text=${code} title=${say('取货码', 'Pickup code')} />
    <code class="w-digits" data-code>
      ${code.match(/.{1,4}/g)?.map((group) => html`<span>${group}</span>`)}
    </code>
  `;
  const foot = html`
    <small>
      ${say('没有网络也能出示，请勿截图转发', 'Works offline. Do not pass on a screenshot')}
    </small>
    <${Cancel} ...${shown} id=${pickup.redemption} isSending=${!isAnswered} />
  `;
  return html`<${Screen} back="rewards" title=${say('待领取', 'To collect')} foot=${foot}>
    <div class="w-center">
      <h1>
        ${isFrozen
          ? say('冻结或封禁期间不能领取', 'A frozen or suspended account cannot collect this')
          : heading}
      </h1>
      <p class="soft">
        ${parts(
          titleOf(title) + (pickup.quantity > 1 ? ` × ${pickup.quantity}` : ''),
          pointsText(pickup.points),
        )}
      </p>
      ${isCoupon
        ? html`<details>
            <summary>${say('店员需要扫码？', 'Do staff ask for a code?')}</summary>
            ${forTill}
          </details>`
        : forTill}
      ${isAnswered
        ? html`<${Countdown} wallet=${wallet} pickup=${pickup} />`
        : html`<p class="fault" data-sending>
            ${say('正在提交，请勿重复兑换', 'Being sent: do not redeem it again')}
          </p>`}
    </div>
    ${merchantName && html`<${Row}
      lead=${withPhoto(picture(pictureFor(title, details?.icon)), details?.photo)}
      title=${titleOf(merchantName)}
      detail=${stacked(titleOf(details?.address), titleOf(details?.hours))}
    />`}
    ${orderNumber(pickup.redemption)}
    ${order && isDemoCity(site) && html`<${DemoTill}
      merchant=${order.redemption.merchant}
      code=${code}
    />`}
  <//>`;
}

function Outcome(shown: Shown & { pickup: Pickup | null; order: OrderState }): View {
  const { app, wallet, overview, version, pickup } = shown;
  const { state, redemption, proof } = shown.order;
  const {
    id,
    title,
    quantity,
    confirmed,
    refunded,
    confirmed_at: collected,
    programme,
  } = redemption;
  const { value: newest } = useAnswer('newest orders', () => wallet.orders({ limit: 10 }), version);
  const withVoucher = newest?.data.find((each) => each.redemption === id && each.voucher);
  const headings = {
    reserved: say('请在下单的应用中出示取货码', 'The code is in the app that ordered this'),
    sold: sayPlainly('已核销，正在确认…', 'Collected; confirming…'),
    certified: say('兑换成功', 'Redeemed'),
    failed: say('凭证异常，请联系商户', 'The receipt is invalid: ask the shop'),
    refunded: say('商户已退款', 'Refunded'),
    released: say('兑换已取消', 'Order cancelled'),
    expired: say('兑换已过期', 'Order expired'),
  };
  const foot = html`
    ${state === 'reserved' && html`<${Cancel} ...${shown} id=${id} />`}
    <div class="w-actions">
      <a class="button quiet" href=${to('wallet', 'rewards')}>${say('再逛逛', 'Browse more')}</a>
      <a class="button" data-done href=${to('wallet')}>${say('完成', 'Done')}</a>
    </div>
    ${proof?.ok && html`<div data-advanced>
      <${AnchorNote} look="w-aside" entry=${proof.verdict.index} />
    </div>`}
  `;
  const total = massText(overview.totalGrams);
  return html`<${Screen} back="orders" foot=${foot}>
    <div class="w-done">
      ${picture(pictureFor(title, pickup?.details?.icon))}
      ${state === 'certified' && icon('tick')}
    </div>
    <div class="w-center" role="alert"><h1 data-ended=${state}>${headings[state]}</h1></div>
    <${Row}
      title=${html`<b>${titleOf(title)}${quantity > 1 && ` × ${quantity}`}</b>`}
      detail=${titleOf(pickup?.merchantName)}
      end=${collected && html`<b>−${pointsText(confirmed)}</b>`}
    />
    ${refunded !== '0' && html`<${Refunded}
      wallet=${wallet}
      order=${{ redemption: id, refunded }}
    />`}
    ${(refunded !== '0' || state === 'released' || state === 'expired') && html`<${Settled}
      app=${app}
      wallet=${wallet}
      order=${{ redemption: id, refunded }}
    />`}
    ${withVoucher && html`<div class="w-voucher">
      <${Voucher} wallet=${wallet} order=${withVoucher} />
    </div>`}
    <dl class="w-sum">
      ${collected && fact(say('领取时间', 'Collected'), time(collected))}
      ${fact(
        say('剩余积分', 'Points left'),
        html`<span data-balance=${programme}>
          ${count(overview.points.find((each) => each.programme === programme)?.available ?? 0)}
        </span>`,
      )}
      ${fact(
        say('累计减排', 'Saved so far'),
        say(`${total}，兑换不扣减`, `${total}, not deducted`),
      )}
      ${proof?.ok &&
        fact(
          say('兑换凭证', 'Receipt'),
          html`<button class="w-more" onClick=${() => saveProof(`receipt-${id}`, proof.file)}>
            ${ticked(sayPlainly('已在本机验真 · 保存', 'Checked on this phone · Save'))}
            ${icon('next')}
          </button>`,
        )}
    </dl>
    ${orderNumber(id)}
    <${Shortfalls} ...${shown} />
    ${state === 'failed' && failedProof(proof?.reason)}
    ${/sold|certified|failed/.test(state) && html`<${AskAboutOrder}
      ...${shown}
      id=${id}
      subject=${titleOf(title)}
      hasCode=${Boolean(withVoucher)}
    />`}
  <//>`;
}

export function Order(shown: Shown): View {
  const {
    app,
    rest: [id = ''],
  } = shown;
  const [order, setOrder] = useState<OrderState | null>(null);
  useEffect(() => app.watchOrder(id, setOrder), [id]);
  const pickup = useLast(id, app.pickups().find(({ redemption }) => redemption === id) ?? null);
  const lookup = useAnswer(id, async () => pickup ?? told(app.order(id))); // only to report an unknown order
  const isOpen = pickup && (!order || order.state === 'reserved');
  if (isOpen || order)
    return html`<${isOpen ? PickupCode : Outcome} ...${shown} pickup=${pickup} order=${order} />`;
  return html`<${Screen} back="orders" heading=${say('我的兑换', 'My orders')}>
    ${troubleOf(lookup) ?? Waiting()}
  <//>`;
}
