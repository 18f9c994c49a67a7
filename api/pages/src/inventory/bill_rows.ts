// A table of bills, a page at a time, with a tick for each row and column.
import { count, say } from '../text.js';
import { type View, html, useState } from '../view.js';
import type { Proposal } from './bills.js';
import type { Choices, Table } from './table.js';
import type { Column, Part, Row } from './table_parts.js';

/** A table, what is proposed for it, and what the person has chosen. */
export interface Review {
  table: Table;
  proposal: Proposal;
  choices: Choices;
  choose: (more: Choices) => void;
}

export const pageRows = 50;

export const columnName = ({ name, at }: Column): string =>
  name || say(`第 ${at + 1} 列`, `Column ${at + 1}`);

function tick({ proposal, choose }: Review, key: string, part: Part, label: string): View {
  const { why, isOn } = proposal;
  return html`
    <label>
      <input
        type="checkbox"
        name=${key}
        checked=${isOn(key, part)}
        onChange=${() => choose({ [key]: isOn(key, part) ? 'off' : 'on' })}
      /> ${label}
    </label>
    ${why.get(part) && html`<small>${why.get(part)}</small>`}
  `;
}

function TickedTable({ review, rows }: { review: Review; rows: Row[] }): View {
  const { columns } = review.table;
  const { isOn } = review.proposal;
  const heading = (column: Column): View =>
    column.role === 'text'
      ? columnName(column)
      : tick(review, `column ${column.at}`, column, columnName(column));
  const row = (it: Row): View => html`<tr
    key=${it.line}
    class=${isOn(`row ${it.line}`, it) ? '' : 'off'}
  >
    <th scope="row">${tick(review, `row ${it.line}`, it, `${it.line}`)}</th>
    ${columns.map(
      (column) => html`<td class=${isOn(`column ${column.at}`, column) ? 'counted' : ''}>
        ${it.cells[column.at]}
      </td>`,
    )}
  </tr>`;
  return html`<table>
    <thead>
      <tr>
        <th scope="col">${say('行', 'Row')}</th>
        ${columns.map((column) => html`<th scope="col">${heading(column)}</th>`)}
      </tr>
    </thead>
    <tbody>${rows.map(row)}</tbody>
  </table>`;
}

const button = (text: string, onClick: () => void): View => html`<button
  type="button"
  class="plain"
  onClick=${onClick}
>
  ${text}
</button>`;

export function BillRows(review: Review): View {
  const { table, proposal, choose } = review;
  const { why, ticked } = proposal;
  const [{ page, isFiltered }, setShown] = useState({ page: 0, isFiltered: false });
  const listed = isFiltered ? table.rows.filter((row) => why.get(row)) : table.rows;
  const rows = listed.slice(page * pageRows, (page + 1) * pageRows);
  const [all, on] = [count(table.rows.length), count(ticked.length)];
  return html`
    <p class="soft">
      ${say(
        `共 ${all} 行，已勾选 ${on} 行。勾选是建议，只计入行和列都勾选的数。宽表可以左右滑动。`,
        `${on} of ${all} rows are ticked. The ticks are proposals. A number counts if its row and its column are ticked. Wide tables scroll sideways.`,
      )}
    </p>
    <div class="scroll" tabindex="0"><${TickedTable} review=${review} rows=${rows} /></div>
    <p class="below">
      ${page > 0 &&
        button(say('上一页', 'Previous rows'), () => setShown({ page: page - 1, isFiltered }))}
      ${(page + 1) * pageRows < listed.length &&
        button(say('下一页', 'Next rows'), () => setShown({ page: page + 1, isFiltered }))}
      ${table.rows.length > pageRows &&
        button(
          isFiltered
            ? say('显示所有行', 'Show all rows')
            : say('只看建议不计入的行', 'Show the rows proposed to leave out'),
          () => setShown({ page: 0, isFiltered: !isFiltered }),
        )}
      ${ticked.length < table.rows.length &&
        button(say('勾选列出的所有行', 'Tick all listed rows'), () =>
          choose(Object.fromEntries(listed.map(({ line }) => [`row ${line}`, 'on']))),
        )}
    </p>
  `;
}
