// What a case is about, and what staff can do with it, by its source.
import { count, say, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { post, send } from './api.js';
import { alarmAdvice } from './cases_alarms.js';
import { type CaseProps, type Purchase, nameOfDay } from './cases_words.js';
import { Answer } from './goodwill.js';
import { Action, Form, facts, field, textOf } from './parts.js';
import { Rebinding } from './rebinding.js';
import { requestKinds } from './requests.js';

const textField = (label: string, maxlength: number, required = true): View => html`<label
  class="field"
>
  <span>${label}</span>
  <textarea name="text" rows="3" maxlength=${maxlength} required=${required} />
</label>`;

const sendText =
  ({ one, changed }: CaseProps, action: string) =>
  (data: FormData): Promise<void> =>
    post(`v1/cases/${one.case}/${action}`, { text: textOf(data, 'text') || null }).then(changed);

function purchaseFacts(order: Purchase, { desk }: CaseProps): [string, View][] {
  const states: Record<string, string | undefined> = {
    reserved: say('已下单，未核销', 'Reserved, not collected'),
    released: say('已取消，积分已退回', 'Cancelled; the points are back'),
    expired: say('已过期，积分已退回', 'Expired; the points are back'),
  };
  const sold = order.confirmed_on && nameOfDay(order.confirmed_on);
  const pairs: [string, View][] = [
    [
      say('订单', 'Order'),
      `${titleOf(order.title)} · ${count(order.confirmed || order.points)} ${say('积分', 'points')}`,
    ],
    [say('商户', 'Shop'), desk.memberName(order.merchant)],
    [
      say('账本记录', 'On the ledger'),
      states[order.state] ?? say(`${sold}已核销`, `Sold on ${sold}`),
    ],
  ];
  if (order.refunded)
    pairs.push([say('已退款', 'Refunded'), `${count(order.refunded)} ${say('积分', 'points')}`]);
  if (order.last_refund_day && order.refunded < order.confirmed) {
    const last = nameOfDay(order.last_refund_day);
    const over = html`<span class="red">${last}${say('，已过期', ', passed')}</span>`;
    pairs.push([say('商户可退款至', 'The shop can refund until'), order.refundable ? last : over]);
  }
  return pairs;
}

export function subjectOf(props: CaseProps): View {
  const { one, desk } = props;
  const pairs = one.purchase ? purchaseFacts(one.purchase, props) : [];
  if (one.order) pairs.push([say('订单号', 'Order number'), html`<code>${one.order}</code>`]);
  if (one.card) {
    if (!one.peer) pairs.push([say('报送方', 'Provider'), desk.memberName(one.card.peer)]);
    pairs.push([say('卡号尾号', 'Card ends in'), one.card.hint]);
  }
  if (one.day) pairs.push([say('日期', 'Day'), nameOfDay(one.day)]);
  return pairs.length ? html`<div class="panel subject">${facts(pairs)}</div>` : null;
}

function forwardButton({ one, desk, changed }: CaseProps): View {
  const member = one.card?.peer ?? one.purchase?.merchant;
  if (one.source !== 'citizen' || one.outcome || one.closed || !member) return null;
  const name = desk.memberName(member);
  return html`<${Action}
    label=${say(`转给${name}`, `Forward to ${name}`)}
    button=${say('转出', 'Forward')}
    act=${() => post(`v1/cases/${one.case}/forward`).then(changed)}
  >
    <p>
      ${say(
        '对方只会收到问题类别，以及订单或卡和日期，看不到用户的留言。对方回复后，仍由您答复用户。',
        'They get the kind of problem and the order, or card and day, but not the user’s text. After their reply, you answer the user.',
      )}
    </p>
  <//>`;
}

export const caseButtons = (props: CaseProps): View => html`<div class="row">
  ${forwardButton(props)}
  ${props.one.account && props.desk.may('clerk', 'manager') && html`<a
    class="button small"
    href="#/support/${props.one.account}"
  >
    ${say('查看用户', 'View the user')}
  </a>`}
  <${Action}
    label=${say('添加备注', 'Add a note')}
    button=${say('保存', 'Save')}
    act=${sendText(props, 'notes')}
  >
    ${textField(say('内部备注，只有本单位员工可见', 'Note, which only your own staff see'), 1000)}
  <//>
</div>`;

export function Request(props: CaseProps): View {
  const { one, desk, changed } = props;
  const [result, setResult] = useState<unknown>(null);
  const kind = requestKinds()[one.kind];
  const approve = async (): Promise<void> => {
    const body = { digest: one.request?.digest };
    const answer = await post<{ result: unknown }>(`v1/cases/${one.case}/approve`, body).finally(
      changed,
    );
    setResult(answer.result);
  };
  const isOwn = one.author?.staff === desk.me.staff;
  const label = isOwn ? say('撤回申请', 'Withdraw the request') : say('驳回', 'Reject');
  const dismiss = html`<${Action}
    label=${label}
    button=${label}
    isDangerous
    act=${sendText(props, 'close')}
  >
    ${textField(say('原因（选填）', 'Reason (optional)'), 1000, false)}
  <//>`;
  const choices = isOwn
    ? html`
        <p class="soft">
          ${say(
            '须由另一位主管批准后才会生效。',
            'It takes effect only when another manager approves.',
          )}
        </p>
        ${dismiss}
      `
    : html`<div class="row decide">
        <${Form} button=${say('批准', 'Approve')} act=${approve} />
        ${dismiss}
      </div>`;
  return html`
    <div class="panel">${one.request && kind?.preview(one.request.preview, desk)}</div>
    ${!one.closed && choices}
    ${result && kind?.result?.(result as never)}
  `;
}

export function alarmSteps(props: CaseProps): View {
  const { one, desk } = props;
  const [, next, name] = alarmAdvice(one.kind);
  const section = desk.sections.find((each) => each.name === name && desk.may(...each.roles));
  const done = say('办结', 'Close the case');
  return html`<div class="panel">
    <h2>${say('怎么处理', 'What to do')}</h2>
    <p>${next}</p>
    <div class="row">
      ${section && html`<a class="button small" href="#/${section.name}">
        ${say(`前往${section.title}`, `Go to ${section.title}`)}
      </a>`}
      ${!one.closed && html`<${Action} label=${done} button=${done} act=${sendText(props, 'close')}>
        <p>${say('如果再次发生，会生成新的工单。', 'If it happens again, a new case opens.')}</p>
        ${textField(say('处理情况（选填）', 'What was done (optional)'), 1000, false)}
      <//>`}
    </div>
  </div>`;
}

function refundButton({ one, changed }: CaseProps, order: Purchase): View {
  const rest = order.confirmed - order.refunded;
  if (!rest) return null;
  if (!order.refundable) {
    return html`<p class="soft">
      ${say(
        '已过退款期。如情况属实，请在回复中说明，钱包方可以补偿。',
        'The time for a refund has passed. If the user is right, say so in your reply: the wallet can compensate.',
      )}
    </p>`;
  }
  const refund = (data: FormData): Promise<void> => {
    const points = Number(textOf(data, 'points'));
    const once = { 'Idempotency-Key': `${one.order}-${order.refunded}-${points}` };
    return send('POST', `v1/redemptions/${one.order}/refund`, { points }, once).then(changed);
  };
  return html`<${Action}
    label=${say('退回积分', 'Refund the points')}
    button=${say('退款', 'Refund')}
    act=${refund}
  >
    <p>
      ${say(
        '积分立即退给用户，并从贵方的结算中扣除，不能撤销。',
        'The user gets the points at once, and they are deducted from your payout. This cannot be undone.',
      )}
    </p>
    ${field(say('积分', 'Points'), 'points', {
      type: 'number',
      min: 1,
      max: rest,
      defaultValue: rest,
    })}
  <//>`;
}

/** What closes a citizen's or a peer's open case. */
export function nextStep(props: CaseProps): View {
  const { one, desk, changed } = props;
  if (one.closed || one.outcome) return null;
  if (one.source === 'citizen') {
    return html`
      ${one.kind === 'rebind' && html`<${Rebinding}
        id=${one.case}
        account=${one.account}
        changed=${changed}
      />`}
      <${Answer} ...${props} />
    `;
  }
  if (one.source !== 'peer') return null;
  const wallet = desk.memberName(one.peer ?? '');
  return html`<section>
    ${one.purchase && refundButton(props, one.purchase)}
    <${Form} button=${say('回复并办结', 'Reply and close')} act=${sendText(props, 'reply')}>
      ${textField(
        say(`回复${wallet}（200 字以内）`, `Reply to ${wallet} (up to 200 characters)`),
        200,
      )}
      <p class="soft">
        ${say(
          '只有对方的客服能看到，由他们答复用户。请勿写入站点、时间或卡号。',
          'Only their clerks see it, and they answer the user. Write no stations, times or card numbers.',
        )}
      </p>
    <//>
  </section>`;
}
