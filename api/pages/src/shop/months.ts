// What other companies owe for points, month by month: the balance, statements, closing and payment.
import type { ClearingMonth, Member, ProgrammeView } from '../../../js/src/contract.js';
import { read } from '../parts/client.js';
import { Problems, Waiting } from '../parts/marks.js';
import { moneyText, payable, payableText } from '../parts/money.js';
import { useMembers } from '../parts/names.js';
import { useWork } from '../parts/work.js';
import { monthName, say, sum, titleOf } from '../text.js';
import { type View, html, useAll, useAnswer, useLast, useState } from '../view.js';
import { Close, type Closing, HandOver, Pay, signedHere } from './closing.js';
import { readMonth } from './month_rows.js';
import { type Names, companyName, dueOn, stateText } from './month_words.js';
import { PaymentTable } from './payment_table.js';
import { Reimbursements } from './reimbursements.js';
import { Statement } from './statement.js';
import { type Till, readList } from './till.js';
import { type Batch, SignBatch, closeAll, confirmAll, countersignAll } from './whole_month.js';
import { saveStatement } from './workbooks.js';

function Opened({ programme, ...closing }: Closing & { programme: string }): View {
  const { till, month, names, done } = closing;
  const [isClosing, setClosing] = useState(false);
  const { value, problem } = useAnswer(`rows ${month.digest}`, () => readMonth(till, month));
  if (problem) return html`<${Problems} problem=${problem} />`;
  if (!value) return Waiting();
  const closed = (): void => {
    setClosing(false);
    done();
  };
  const signed = till.mayManage && signedHere(till, month);
  const mayClose = month.state === 'over' && till.mayManage && !signed;
  return html`<div class="change">
    ${signed && html`<${HandOver} ...${closing} signed=${signed} />`}
    ${mayClose && !isClosing && html`<p>
      <button class="primary" data-close onClick=${() => setClosing(true)}>
        ${say('核对并签署', 'Check and sign')}
      </button>
    </p>`}
    ${mayClose && isClosing && html`<${Close} ...${closing} done=${closed} />`}
    ${month.state === 'closed' && till.mayManage && html`<${Pay} ...${closing} />`}
    <${Statement}
      member=${till.shop}
      month=${month}
      programme=${programme}
      names=${names}
      ...${value}
    />
  </div>`;
}

function amountText({ payer, value, currency, state }: ClearingMonth, { shop }: Till): string {
  if (!payer) return say('收支相抵', 'even');
  const [open, paid] =
    payer === shop
      ? [say('应付', 'payable'), say('已付', 'paid')]
      : [say('应收', 'receivable'), say('已收', 'received')];
  return `${state === 'paid' ? paid : open} ${payableText(value, currency)}`;
}

/** What remains due over all months. A debt to one member does not offset a claim on another. */
function Balance({ shop, months }: { shop: string; months: ClearingMonth[] }): View {
  const currencies = [...new Set(months.map(({ currency }) => currency))];
  const restsIn = (some: ClearingMonth[], currency: string): bigint[] =>
    some
      .filter((month) => month.currency === currency)
      .map(({ value, paid }) => BigInt(value) - BigInt(paid));
  const due = (some: ClearingMonth[]): string =>
    currencies
      .map((currency) => moneyText(sum(restsIn(some, currency).map(payable)), currency))
      .join(' + ');
  const unpaid = months.filter(({ state }) => state !== 'paid');
  const claims = unpaid.filter(({ payee }) => payee === shop);
  const debts = unpaid.filter(({ payer }) => payer === shop);
  // A sponsor only pays, so its debt is the headline.
  const isPayer = !claims.some(dueOn) && debts.some(dueOn);
  const headline = isPayer ? debts : claims;
  const running = headline.filter(({ state }) => state === 'open');
  const exact = currencies
    .map((currency) => moneyText(sum(restsIn(headline, currency)), currency))
    .join(' + ');
  return html`<p class="owed">
    ${isPayer ? say('待付款合计', 'Total that you owe') : say('待收款合计', 'Total owed to you')}
    <b data-owed>${due(headline)}</b>
    ${running.length > 0 && html`<small>
      ${say(`其中本月未出账 ${due(running)}`, `Including ${due(running)} for this month so far`)}
    </small>`}
    ${exact !== due(headline) && html`<small data-exact>
      ${say(
        `合计的精确值为 ${exact}，每份账单不足一分的部分不付`,
        `The exact total is ${exact}; each statement is rounded down to the cent`,
      )}
    </small>`}
    ${!isPayer && debts.length > 0 && html`<span>
      ${say(`待付款合计 ${due(debts)}`, `You owe ${due(debts)}`)}
    </span>`}
  </p>`;
}

interface Payouts {
  till: Till;
  version: number;
  done: () => void;
}

interface Reviewing {
  till: Till;
  names: Names;
  review: (batch: Batch) => void;
}

function Period(of: Reviewing & { period: string; all: ClearingMonth[] }): View {
  const { till, names, review, period, all } = of;
  const months = all.filter(({ month }) => month === period);
  const { isBusy, run, fault } = useWork();
  const unclosed = months.filter(({ state }) => state === 'over');
  const claims = months.filter((month) => month.payee === till.shop && dueOn(month));
  return html`<div class="period">
    <h3>${monthName(period)}</h3>
    ${till.mayManage && unclosed.length > 0 && html`<button
      data-close-all=${period}
      onClick=${() => review(closeAll(till, period, unclosed, names))}
    >
      ${say('全部关账', 'Close all')}
      <span class="unseen"> ${monthName(period)}</span>
    </button>`}
    ${till.mayManage && claims.some(({ closing }) => closing) && html`<button
      data-confirm-all=${period}
      onClick=${() => review(confirmAll(till, claims, all, names))}
    >
      ${say('确认收款', 'Confirm payments')}
      <span class="unseen"> ${monthName(period)}</span>
    </button>`}
    <button
      data-xlsx=${period}
      disabled=${isBusy}
      onClick=${() => run(() => saveStatement(till, period, names))}
    >
      ${isBusy ? say('正在导出…', 'Exporting…') : say('导出 Excel', 'Export XLSX')}
      <span class="unseen"> ${monthName(period)}</span>
    </button>
    ${fault}
  </div>`;
}

function Countersign({ till, sides, names, review }: Reviewing & { sides: string[] }): View {
  const choose = (event: Event): void => {
    const input = event.currentTarget as HTMLInputElement;
    const files = [...(input.files ?? [])];
    if (files.length) void countersignAll(till, sides, files, names).then(review);
    input.value = '';
  };
  return html`<label class="button">
    ${say('会签对方的关账文件', 'Countersign closing files')}
    <input
      class="unseen"
      name="proposal"
      type="file"
      multiple
      accept=".json,application/json"
      onChange=${choose}
    />
  </label>`;
}

function Statements({ till, version, done, names, review }: Payouts & Reviewing): View {
  const { value: listed } = useAll<ProgrammeView>('v1/programmes');
  const programmes = new Map(listed?.map(({ slug, title }) => [slug, title]));
  const [open, setOpen] = useState('');
  const { value: newest, problem } = useAnswer(
    `months ${till.shop}`,
    async () => ({
      months: await readList<ClearingMonth>(till, `/v1/clearing/months?member=${till.shop}`),
      member: await read<Member>(`/v1/members/${till.shop}`),
    }),
    version,
  );
  const value = useLast(`months ${till.shop}`, newest); // or what is about to be signed would be gone
  if (!value) return problem ? html`<${Problems} problem=${problem} />` : Waiting();
  const { acquirer } = value.member;
  const { months } = value;
  const periods = [...new Set(months.map(({ month }) => month))].sort().reverse();
  const line = (month: ClearingMonth): View => {
    const key = `${month.month} ${month.programme} ${month.members.join()}`;
    const other = month.members.find((member) => member !== till.shop) ?? '';
    const programme = titleOf(programmes.get(month.programme), month.programme);
    const signed = say(
      '已在本机签署，待对方会签',
      'signed on this device, awaiting their signature',
    );
    return html`<li key=${key} data-month=${month.month} data-state=${month.state}>
      <span>
        <button
          class="plain"
          aria-expanded=${open === key}
          onClick=${() => setOpen(open === key ? '' : key)}
        >
          <b>${companyName(names, other)}</b>
          <span class="unseen"> ${monthName(month.month)}</span>
        </button>
        <small>${programme}</small>
        <small>${signedHere(till, month) ? signed : stateText(month)}</small>
      </span>
      <span class="amount">${amountText(month, till)}</span>
      ${open === key && html`<${Opened}
        till=${till}
        month=${month}
        programme=${programme}
        names=${names}
        done=${done}
      />`}
    </li>`;
  };
  return html`<div>
    ${months.length > 0 && html`<${Balance} shop=${till.shop} months=${months} />`}
    ${problem && html`<${Problems} problem=${problem} />`}
    ${acquirer && html`<p class="note">
      ${say(
        `本店款项由${companyName(names, acquirer)}代为结算。`,
        `${companyName(names, acquirer)} settles with other companies for this shop.`,
      )}
    </p>`}
    ${!months.length && !acquirer && html`<p class="empty">
      ${say('暂无账单。', 'No statements yet.')}
    </p>`}
    ${!acquirer && html`<${PaymentTable} till=${till} periods=${periods} />`}
    ${periods.map((period) => {
      const its = months.filter(({ month }) => month === period);
      return html`<div key=${period}>
        <${Period} ...${{ till, names, review, period }} all=${months} />
        <ul class="rows">${its.map(line)}</ul>
      </div>`;
    })}
    ${!acquirer && html`<${Reimbursements} till=${till} names=${names} />`}
  </div>`;
}

/** The member, and the removed members for which it signs, also through a removed successor. */
function sidesOf(shop: string, members: Member[]): string[] {
  const sides = new Set([shop]);
  for (const side of sides)
    for (const { member, successor } of members) if (successor === side) sides.add(member);
  return [...sides];
}

export function Months(payouts: Payouts): View {
  const { till, done } = payouts;
  const names = useMembers();
  const sides = sidesOf(till.shop, useAll<Member>('v1/members').value ?? []);
  const [batch, review] = useState<Batch | null>(null);
  const shown = { ...payouts, names, review };
  const close = (): void => {
    review(null);
    done();
  };
  if (batch) return html`<${SignBatch} batch=${batch} close=${close} />`;
  const inherited = (shop: string): View => html`<section key=${shop} data-inherited=${shop}>
    <h2>
      ${say(`代${companyName(names, shop)}结算`, `As the successor of ${companyName(names, shop)}`)}
    </h2>
    <${Statements} ...${shown} till=${{ ...till, shop }} />
  </section>`;
  return html`<section>
    <h2 class=${sides.length > 1 ? '' : 'unseen'}>
      ${sides.length > 1 ? companyName(names, till.shop) : say('对账结算', 'Payouts')}
    </h2>
    ${till.mayManage && html`<p><${Countersign} ...${shown} sides=${sides} /></p>`}
    <${Statements} ...${shown} />
    ${sides.slice(1).map(inherited)}
  </section>`;
}
