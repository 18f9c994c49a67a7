// Today's sales with their sums, and the file of a month.
import type { Sale, SalesDay } from '../../../js/src/contract.js';
import { client } from '../parts/client.js';
import { Problems, Waiting } from '../parts/marks.js';
import { centsText, money } from '../parts/money.js';
import { useKept } from '../parts/position.js';
import { saveCsv } from '../parts/tables.js';
import { type Amount, clock, count, monthName, say, sum, titleOf } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { localTime } from '../zone.js';
import { useLate } from './late.js';
import { Refund, mayRefund } from './refund.js';
import { type Till, readList } from './till.js';
import { goods, pointsText } from './words.js';
import { saveSales } from './workbooks.js';

const shownFirst = 10;

const today = (): string => localTime(client.now()).slice(0, 10);

/** A till may read only what it has sold itself. */
const path = (till: Till, list: string, from: string, to: string): string =>
  `/v1/${list}?merchant=${till.shop}&from=${from}&to=${to}${till.seesAll ? '' : `&key=${till.key}`}`;

type Kind = 'sold' | 'refunded' | 'unpaid';

function sumText(days: SalesDay[], kind: Kind, name: string): string {
  const parts = days.map((day) => day[kind]);
  const number = parts.reduce((all, part) => all + part.count, 0);
  if (!number && kind !== 'sold') return '';
  // An unpaid handover moves no money, and "¥0.00" would read as no loss.
  const currencies = kind === 'unpaid' ? [] : [...new Set(days.map(({ currency }) => currency))];
  const values = currencies.map((currency) => {
    const its = days.filter((day) => day.currency === currency);
    return ` · ${centsText(sum(its.map((day) => day[kind].value)), currency)}`;
  });
  // Points of different programmes differ in worth, so only their money adds up.
  const isOfOne =
    new Set(days.filter((day) => day[kind].count).map(({ programme }) => programme)).size < 2;
  const points = isOfOne ? ` · ${pointsText(sum(parts.map((part) => part.points)))}` : '';
  return `${count(number)} ${name}${points}${values.join('')}`;
}

export function Sums({ till, version }: { till: Till; version: number }): View {
  const day = today();
  const { value: days } = useAnswer(
    `sums ${till.key} ${day}`,
    () => readList<SalesDay>(till, path(till, 'sales/days', day, day)),
    version,
  );
  if (!days) return html`<p class="sums"> </p>`;
  return html`<p class="sums">
    <b>${say('今日核销 ', 'Today ')}${sumText(days, 'sold', say('笔', 'sold'))}</b>
    <span>${sumText(days, 'refunded', say('笔退款', 'refunded'))}</span>
    <span class="no">${sumText(days, 'unpaid', say('笔未付款', 'NOT PAID'))}</span>
  </p>`;
}

function fateOf({ kind, state }: Sale): string {
  if (kind === 'refund') return say('退款', 'refund');
  if (kind === 'unpaid') return say('未付款', 'NOT PAID');
  if (state === 'refunded') return say('已退款', 'refunded');
  return state === 'partly_refunded' ? say('部分退款', 'partly refunded') : say('已核销', 'sold');
}

interface Row {
  till: Till;
  sale: Sale;
  /** Without it, the line offers no refund. */
  sent?: (id: string) => void;
}

export function SaleLine({ till, sale, sent }: Row): View {
  const [isRefund, setRefund] = useState(false);
  const sign = sale.kind === 'refund' ? '−' : '';
  const hasButton = sent && sale.kind === 'sale' && mayRefund(till, sale.state) && !isRefund;
  return html`<li data-sale=${sale.kind}>
    <time>${clock(sale.handed_over_at ?? sale.time)}</time>
    <span>
      <b>${sign ? titleOf(sale.title) : goods(sale.title, sale.quantity)}</b>
      <small>
        ${fateOf(sale)}
        ${sale.till ? ` · ${say(`${sale.till} 号收银台`, `till ${sale.till}`)}` : ''}
      </small>
    </span>
    <span class="amount">
      ${sign}
      ${pointsText(sale.points)}
      ${hasButton && html`<button class="plain" onClick=${() => setRefund(true)}>
        ${say('退款', 'Refund')}
      </button>`}
    </span>
    ${isRefund && html`<${Refund}
      till=${till}
      redemption=${sale.redemption}
      sent=${sent}
      close=${() => setRefund(false)}
    />`}
  </li>`;
}

interface Listed {
  till: Till;
  version: number;
  /** The id of a refund that was sent. */
  sent: (id: string) => void;
}

const lateText = (): string =>
  say(
    '账本暂无响应，恢复后将自动显示流水。',
    'The ledger does not answer. The sales appear as soon as it does.',
  );

export function Today({ till, version, sent }: Listed): View {
  const [most, setMost] = useKept('sales', shownFirst);
  const day = today();
  const { value, problem } = useAnswer(
    `sales ${till.key} ${day} ${most}`,
    () => readList<Sale>(till, path(till, 'sales', day, day), most),
    version,
  );
  const isLate = useLate(`sales ${most}`);
  return html`<section>
    <h2>
      ${till.seesAll
        ? say('今日流水', "Today's sales")
        : say('本机今日流水', "This till's sales today")}
    </h2>
    ${problem && html`<${Problems} problem=${problem} />`}
    ${!value &&
      !problem &&
      (isLate ? html`<p class="soft" data-no-sales>${lateText()}</p>` : Waiting())}
    ${value?.length === 0 && html`<p class="empty">
      ${say('今日暂无流水。', 'No sales yet today.')}
    </p>`}
    <ul class="rows">
      ${value?.map(
        (sale) => html`<${SaleLine}
          key=${sale.leaf_index}
          till=${till}
          sale=${sale}
          sent=${sent}
        />`,
      )}
    </ul>
    ${value?.length === most && html`<button onClick=${() => setMost(most * 10)}>
      ${say('更多', 'More')}
    </button>`}
    <${Month} till=${till} />
  </section>`;
}

// --- The month's CSV is for programs: in every language, it has the columns of `tanji sales --csv` ---

const signed = ({ kind }: Sale, amount: Amount): string =>
  kind === 'refund' ? `-${amount}` : `${amount}`;

const columns = (): { name: string; plain: (sale: Sale) => string | number | null }[] => [
  { name: 'day', plain: ({ day }) => day },
  { name: 'time', plain: ({ time }) => localTime(time).slice(11, 16) },
  { name: 'kind', plain: ({ kind }) => kind },
  { name: 'offer', plain: ({ offer }) => offer },
  { name: 'title', plain: ({ title }) => titleOf(title) },
  { name: 'quantity', plain: ({ quantity }) => quantity },
  { name: 'points', plain: (sale) => signed(sale, sale.points) },
  { name: 'money', plain: (sale) => signed(sale, money(sale.value).replace(/,/g, '')) },
  { name: 'currency', plain: ({ currency }) => currency },
  { name: 'till', plain: (sale) => sale.till },
  { name: 'invoice', plain: ({ invoice }) => invoice },
  { name: 'redemption', plain: ({ redemption }) => redemption },
];

/** This month and the eleven before it, as `2026-12`. */
export function lastMonths(): string[] {
  const [year = 0, month = 0] = today().split('-').map(Number);
  return Array.from({ length: 12 }, (_, i) =>
    new Date(Date.UTC(year, month - 1 - i)).toISOString().slice(0, 7),
  );
}

async function saveSalesCsv(till: Till, list: string, name: string): Promise<number> {
  const rows = await readList<Sale>(till, list);
  saveCsv(name, columns(), rows);
  return rows.length;
}

function Month({ till }: { till: Till }): View {
  const [hint, setHint] = useState('');
  const load =
    (save: typeof saveSales) =>
    async (event: Event): Promise<void> => {
      event.preventDefault();
      const month = String(
        new FormData((event.currentTarget as HTMLButtonElement).form ?? undefined).get('month'),
      );
      const [year = 0, number = 0] = month.split('-').map(Number);
      const last = new Date(Date.UTC(year, number, 0)).toISOString().slice(0, 10);
      setHint(say('正在读取…', 'Loading…'));
      try {
        const rows = count(
          await save(till, path(till, 'sales', `${month}-01`, last), `${till.shop}-${month}`),
        );
        setHint(say(`已导出 ${rows} 行`, `Rows exported: ${rows}`));
      } catch (fault) {
        setHint((fault as Error).message);
      }
    };
  return html`<form class="month">
    <label>
      ${say('月度流水', 'Month')}
      <select name="month">
        ${lastMonths().map((month) => html`<option value=${month}>${monthName(month)}</option>`)}
      </select>
    </label>
    <button data-xlsx onClick=${load(saveSales)}>${say('导出 Excel', 'Export XLSX')}</button>
    <button class="plain" data-csv onClick=${load(saveSalesCsv)}>
      ${say('CSV（供系统导入）', 'CSV for other software')}
    </button>
    <span role="status">${hint}</span>
  </form>`;
}
