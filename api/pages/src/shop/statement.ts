// The sales and refunds of a month on paper: one page wide, with company, month and page numbers.
import type { ClearingMonth } from '../../../js/src/contract.js';
import { cent, money, moneyText, payable } from '../parts/money.js';
import { count, monthName, roundTo, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { localTime } from '../zone.js';
import type { MonthRow, MonthRows } from './month_rows.js';
import { type Names, companyName, netText } from './month_words.js';
import { tillText } from './words.js';

interface Printed extends MonthRows {
  member: string;
  month: ClearingMonth;
  /** Its title. */
  programme: string;
  names: Names;
}

/** A customer's points can come from several sponsors, and each has its own row. */
function shareText({ points, otherPoints, isRefund }: MonthRow): string {
  const [whole, rest] = [count((isRefund ? -points : points) + otherPoints), count(otherPoints)];
  return say(
    `本单共 ${whole} 积分，其余 ${rest} 与其他出资方结算`,
    `${whole} points in total; ${rest} are settled with other sponsors`,
  );
}

const sumOf = (rows: MonthRow[], amount: (row: MonthRow) => bigint): bigint =>
  rows.reduce((sum, row) => sum + amount(row), 0n);

export function Statement({ member, month, programme, rows, names, tillOf }: Printed): View {
  const { currency } = month;
  const isPaying = ({ payer }: MonthRow): boolean => payer === member;
  const lines = (isPayable: boolean): bigint =>
    sumOf(rows, (row) => (isPaying(row) === isPayable ? roundTo(row.value, cent) : 0n));
  // A rounding line in the larger column makes the totals differ by exactly the amount to pay.
  const isPayer = month.payer === member;
  const rounding = payable(month.value) - (lines(isPayer) - lines(!isPayer));
  const received = lines(false) + (isPayer ? 0n : rounding);
  const paid = lines(true) + (isPayer ? rounding : 0n);
  const till = (row: MonthRow): string => {
    const number = tillOf(row);
    return number ? tillText(number) : '';
  };
  return html`<article class="statement">
    <table>
      <thead>
        <tr class="heading">
          <th colspan="7">
            ${companyName(names, member)} · ${monthName(month.month)} <small>${programme}</small>
          </th>
        </tr>
        <tr>
          <th>${say('时间', 'Time')}</th>
          <th>${say('权益', 'Offer')}</th>
          <th class="number">${say('积分', 'Points')}</th>
          <th class="number">${say('应收', 'Receivable')}</th>
          <th class="number">${say('应付', 'Payable')}</th>
          <th class="wide">${say('收银台', 'Till')}</th>
          <th class="wide">${say('发票号码', 'Invoice')}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row) => html`
            <tr>
              <td>${localTime(row.time).slice(5, 16).replace('T', ' ')}</td>
              <td>
                ${titleOf(row.title, row.offer)}
                ${row.quantity > 1 && !row.isRefund ? ` × ${row.quantity}` : ''}
                ${row.isRefund ? ` · ${say('退款', 'refund')}` : ''}
              </td>
              <td class="number">${count(row.points).replace('-', '−')}</td>
              <td class="number">${isPaying(row) ? '' : money(roundTo(row.value, cent))}</td>
              <td class="number">${isPaying(row) ? money(roundTo(row.value, cent)) : ''}</td>
              <td class="wide">${till(row)}</td>
              <td class="wide">${row.invoice}</td>
            </tr>
            ${row.otherPoints > 0n && html`<tr class="split">
              <td></td>
              <td colspan="4"><small>${shareText(row)}</small></td>
            </tr>`}
          `,
        )}
        ${rounding !== 0n && html`<tr>
          <td colspan="3">${say('尾差调整', 'Rounding')}</td>
          <td class="number">${isPayer ? '' : money(rounding)}</td>
          <td class="number">${isPayer ? money(rounding) : ''}</td>
          <td class="wide" colspan="2"></td>
        </tr>`}
      </tbody>
      <tfoot>
        <tr>
          <th colspan="2">
            ${say(`合计 ${count(rows.length)} 笔`, `Total (${count(rows.length)})`)}
          </th>
          <th class="number">${count(sumOf(rows, ({ points }) => points)).replace('-', '−')}</th>
          <th class="number">${moneyText(received, currency)}</th>
          <th class="number">${moneyText(paid, currency)}</th>
          <th class="wide" colspan="2"></th>
        </tr>
      </tfoot>
    </table>
    ${rows.some(({ value }) => value % cent) && html`<small>
      ${say(
        '明细四舍五入到分，结算金额按精确净额舍去不足一分的部分。导出的 Excel 为精确值。',
        'Lines are rounded to the cent, and the exact balance is rounded down once. The XLSX export is exact.',
      )}
    </small>`}
    <p class="big">${netText(month, currency, names)}</p>
    <button class="noprint" data-print onClick=${() => print()}>${say('打印', 'Print')}</button>
  </article>`;
}
