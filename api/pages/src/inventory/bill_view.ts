// Shows a table of bills as it was read. The form gets its amounts only after the person has confirmed them.
import { useMemo } from 'preact/hooks';
import { count, say, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { useWork } from '../wallet/work.js';
import { readBills } from './bill_file.js';
import { type Item, type Used, propose } from './bills.js';
import type { Draft } from './draft.js';
import { Field, chosen } from './fields.js';
import type { Span } from './quantities.js';
import { type Bill, type Choices, type Column, type Part, type Row, tableIn } from './table.js';
import { unitOf } from './units.js';
import { usualSources } from './usual.js';

type Adding = { draft: Draft; add: (used: Used[]) => void };

const pageRows = 50;
const usualOf = (source: string) => usualSources.find(({ row }) => row === source);
const usedText = (used: Used[]): string =>
  used
    .map(
      ({ row, amount }) =>
        `${titleOf(usualOf(row)?.what)} ${amount} ${unitOf(usualOf(row)?.unit ?? '').name}`,
    )
    .join(say('、', ', '));

function OneBill({ bill, draft, add }: Adding & { bill: Bill }): View {
  const [choices, setChoices] = useState<Choices>({});
  const [{ page, isFiltered }, setShown] = useState({ page: 0, isFiltered: false });
  const period = [draft.from, draft.to].map((day) => Date.parse(day) / 86_400_000) as Span;
  const layout = Object.entries(choices)
    .filter(([key]) => /^(mark|role)/.test(key))
    .join();
  const table = useMemo(
    () => tableIn(bill, period, choices),
    [bill, ...period, layout, say('zh', 'en')],
  );
  const { why, isOn, ticked, items, doubts, rivals, unread, notes, used } = useMemo(
    () => propose(table, period, choices),
    [table, choices],
  );
  const choose = (more: Choices): void => setChoices((now) => ({ ...now, ...more }));
  const tick = (key: string, part: Part, label: string): View => html`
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
  /** A field that shows its question while it is empty. */
  const ask = (
    key: string,
    label: string,
    value: string,
    question: string,
    options?: string[][],
    also?: (text: string) => Choices,
  ): View => html`<${Field}
    name=${key}
    label=${label}
    value=${value}
    options=${options && [['', say('请选择', 'Choose'), true], ...options]}
    hint=${options && value && !choices[key] && say('建议，请核对', 'Proposed: please check')}
    faults=${new Map(question ? [[key, question]] : [])}
    isTried
    take=${(text: string) => choose({ [key]: text, ...also?.(text) })}
  />`;
  const sources = [
    ...usualSources.map(({ row, what }) => [row, titleOf(what)]),
    ['none', say('不计入', 'Leave it out')],
  ];
  const unitQuestion = ({ written }: Item): string =>
    written
      ? say(
          `表里写的是“${written}”，不能直接使用。是什么单位？`,
          `The table says “${written}”, which is unclear or has no factor. Which unit is it?`,
        )
      : say('没有找到单位。是什么单位？', 'No unit was found. Which is it?');
  const item = (it: Item): View => html`<fieldset class="line" key=${it.key}>
    <legend><bdi>${it.name}</bdi>${say('：', ': ')}<span class="amount">${it.total}</span></legend>
    ${ask(
      `source ${it.key}`,
      say('排放源', 'Source'),
      it.source,
      it.source ? '' : say('请选择排放源', 'Which source is it?'),
      sources,
      () => ({ [`unit ${it.key}`]: undefined }),
    )}
    ${it.units.length > 0 &&
      ask(
        `unit ${it.key}`,
        say('表里的单位', 'Unit in the table'),
        it.unit,
        it.unit ? '' : unitQuestion(it),
        it.units.map(({ size, name }) => [`${size}`, name]),
      )}
  </fieldset>`;
  const nameOf = ({ name, at }: Column): string =>
    name || say(`第 ${at + 1} 列`, `Column ${at + 1}`);
  const roles = [
    ['amount', say('用量，逐行相加', 'Amounts used: add them up')],
    ['opening', say('上期读数', 'Previous readings')],
    ['reading', say('本期读数或累计数', 'Present readings or running totals')],
    ['aside', say('编号等，不计入', 'Something else: leave it out')],
  ];
  const askRole = (column: Column, key = `role ${column.at}`): View | false =>
    Boolean(choices[key] || doubts.get(column)) &&
    ask(
      key,
      say(`“${nameOf(column)}”是什么？`, `What is in “${nameOf(column)}”?`),
      choices[key] ?? '',
      (!choices[key] && doubts.get(column)) || '',
      roles,
      (role) => ({
        [`column ${column.at}`]: role === 'amount' ? choices[`column ${column.at}`] : undefined,
      }),
    );
  const listed = isFiltered ? table.rows.filter((row) => why.get(row)) : table.rows;
  const row = (it: Row): View => html`<tr
    key=${it.line}
    class=${isOn(`row ${it.line}`, it) ? '' : 'off'}
  >
    <th scope="row">${tick(`row ${it.line}`, it, `${it.line}`)}</th>
    ${table.columns.map(
      (column) => html`<td class=${isOn(`column ${column.at}`, column) ? 'counted' : ''}>
        ${it.cells[column.at]}
      </td>`,
    )}
  </tr>`;
  const button = (text: string, onClick: () => void): View => html`<button
    type="button"
    class="plain"
    onClick=${onClick}
  >
    ${text}
  </button>`;
  const again = (used ?? []).filter((each) =>
    draft.lines.some(({ what }) => Object.values(usualOf(each.row)?.what ?? {}).includes(what)),
  );
  const [all, on] = [count(table.rows.length), count(ticked.length)];
  return html`<div class="bill">
    <h3><bdi>${table.title.name || say('表格预览', 'Table preview')}</bdi></h3>
    <p class="soft">
      ${say(
        `共 ${all} 行，已勾选 ${on} 行。勾选是建议，只计入行和列都勾选的数。宽表可以左右滑动。`,
        `${on} of ${all} rows are ticked. The ticks are proposals. A number counts if its row and its column are ticked. Wide tables scroll sideways.`,
      )}
    </p>
    <div class="scroll" tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col">${say('行', 'Row')}</th>
            ${table.columns.map(
              (column) => html`<th scope="col">
                ${column.role === 'text'
                  ? nameOf(column)
                  : tick(`column ${column.at}`, column, nameOf(column))}
              </th>`,
            )}
          </tr>
        </thead>
        <tbody>${listed.slice(page * pageRows, (page + 1) * pageRows).map(row)}</tbody>
      </table>
    </div>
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
    ${rivals
      .map((group) => group.map(({ name }) => `“${name}”`).join(say('、', ', ')))
      .map(
        (names) => html`<p class="wrong" data-fault="columns">
          ${say(
            `${names}可能重复。请在表头勾选要计入的列。`,
            `${names} may overlap. Tick the columns that count.`,
          )}
        </p>`,
      )}
    <div class="fields">
      ${table.unclear &&
        ask(
          'mark',
          say('小数点', 'Decimal mark'),
          choices.mark ?? '',
          choices.mark
            ? ''
            : say(`“${table.unclear}”怎么读？`, `How is “${table.unclear}” to be read?`),
          [
            ['.', say('点：1,234.5', 'Point: 1,234.5')],
            [',', say('逗号：1.234,5', 'Comma: 1.234,5')],
          ],
        )}
      ${table.columns.map((column) => askRole(column))}
      ${unread
        .filter(({ key }, n) => key in choices || n < Object.keys(choices).length + 10)
        .map(({ key, row: { line }, column, text, quantity }) =>
          ask(
            key,
            say(`第 ${line} 行 ${column.name}：${text}`, `Row ${line}, ${column.name}: ${text}`),
            choices[key] ?? '',
            quantity
              ? ''
              : column.role === 'computed'
                ? say(
                    '读数变小或不完整。表走满归零或换过表吗？请填实际用量，或不勾选这一行。',
                    'The reading falls or is incomplete. Did the meter roll over, or was it replaced? Type the amount used, or untick the row.',
                  )
                : say(
                    '读不出数字。请填用量，或不勾选这一行。',
                    'This is not a clear number. Type the amount, or untick the row.',
                  ),
          ),
        )}
    </div>
    ${items.slice(0, pageRows).map(item)}
    ${[
      ...notes.slice(0, pageRows),
      ...(again.length
        ? [
            say(
              '清单里已有同一种排放源，请确认没有重复计算。',
              'The inventory has this source already. Check that nothing counts twice.',
            ),
          ]
        : []),
    ].map((note) => html`<p class="note">${note}</p>`)}
    <p>
      <button
        type="button"
        data-confirm
        disabled=${!used?.length}
        onClick=${() => used && add(used)}
      >
        ${used?.length
          ? say(`确认加入：${usedText(used)}`, `Confirm and add: ${usedText(used)}`)
          : used
            ? say('请勾选要计入的行和列', 'Tick the rows and columns that count')
            : say('请先回答上面的问题', 'Answer the questions above first')}
      </button>
    </p>
  </div>`;
}

export function FromTable({ draft, add }: Adding): View {
  const { isBusy, run, fault } = useWork();
  const [{ bills, added }, setRead] = useState({
    bills: [] as (Bill & { key: symbol })[],
    added: '',
  });
  const read = (file: Blob): void =>
    run(async () =>
      setRead({
        bills: (await readBills(file)).map((bill) => ({ ...bill, key: Symbol() })),
        added: '',
      }),
    );
  const paste = (event: ClipboardEvent): void => {
    event.preventDefault();
    read(new Blob([event.clipboardData?.getData('text/plain') ?? '']));
  };
  const close = (bill: Bill, used: Used[]): void => {
    add(used);
    setRead({
      bills: bills.filter((each) => each !== bill),
      added: used.length ? say(`已加入：${usedText(used)}`, `Added: ${usedText(used)}`) : '',
    });
  };
  return html`
    <div class="drop">
      <label>
        <span class="button">
          ${say('选择账单或抄表记录', 'Choose a file of bills or readings')}
        </span>
        <input
          type="file"
          name="table"
          accept=".csv,.txt,.tsv,.xlsx"
          disabled=${isBusy}
          onChange=${chosen(read)}
        />
      </label>
      <textarea
        name="paste"
        rows="1"
        aria-label=${say('粘贴表格', 'Paste a table')}
        placeholder=${say(
          '或从 Excel 复制后粘贴到这里',
          'or paste here what you copied from a spreadsheet',
        )}
        onPaste=${paste}
        value=""
      ></textarea>
      <p class="soft">
        ${say('CSV 或 XLSX。文件不会上传。', 'CSV or XLSX. It does not leave this device.')}
      </p>
      <p role="status">
        ${added} ${bills.length > 0 &&
          say(
            `有 ${bills.length} 张表等待确认，尚未计入。`,
            `Tables to confirm below, not yet counted: ${bills.length}.`,
          )}
      </p>
      ${fault}
    </div>
    ${bills.map(
      (bill) => html`<section key=${bill.key}>
        <${OneBill} bill=${bill} draft=${draft} add=${(used: Used[]) => close(bill, used)} />
        <p>
          <button type="button" class="plain" onClick=${() => close(bill, [])}>
            ${say('放弃此表', 'Discard this table')}
          </button>
        </p>
      </section>`,
    )}
  `;
}
