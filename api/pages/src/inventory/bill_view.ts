// Shows a table of bills as it was read. The form gets its amounts only after the person has confirmed them.
import { useMemo } from 'preact/hooks';
import { chosen } from '../parts/files.js';
import { useWork } from '../parts/work.js';
import { say, titleOf } from '../text.js';
import { type View, html, useState } from '../view.js';
import { dayMs } from '../zone.js';
import { readBills } from './bill_file.js';
import { ItemQuestions, TableQuestions } from './bill_questions.js';
import { BillRows, type Review, pageRows } from './bill_rows.js';
import { type Used, propose } from './bills.js';
import type { Draft } from './draft.js';
import type { Span } from './quantities.js';
import { type Bill, type Choices, tableIn } from './table.js';
import { unitOf } from './units.js';
import { usualSources } from './usual.js';

type Adding = { draft: Draft; add: (used: Used[]) => void };

const usualOf = (source: string) => usualSources.find(({ row }) => row === source);
const usedText = (used: Used[]): string =>
  used
    .map(
      ({ row, amount }) =>
        `${titleOf(usualOf(row)?.what)} ${amount} ${unitOf(usualOf(row)?.unit ?? '').name}`,
    )
    .join(say('、', ', '));

function useReview(bill: Bill, draft: Draft): Review {
  const [choices, setChoices] = useState<Choices>({});
  const period = [draft.from, draft.to].map((day) => Date.parse(day) / dayMs) as Span;
  const layout = Object.entries(choices)
    .filter(([key]) => /^(mark|role)/.test(key))
    .join();
  const table = useMemo(
    () => tableIn(bill, period, choices),
    [bill, ...period, layout, say('zh', 'en')],
  );
  const proposal = useMemo(() => propose(table, period, choices), [table, choices]);
  const choose = (more: Choices): void => setChoices((now) => ({ ...now, ...more }));
  return { table, proposal, choices, choose };
}

function repeatNotes(used: Used[], draft: Draft): string[] {
  const isListed = ({ row }: Used): boolean =>
    draft.lines.some(({ what }) => Object.values(usualOf(row)?.what ?? {}).includes(what));
  const note = say(
    '清单里已有同一种排放源，请确认没有重复计算。',
    'The inventory has this source already. Check that nothing counts twice.',
  );
  return used.some(isListed) ? [note] : [];
}

function confirmText(used: Used[] | null): string {
  if (!used) return say('请先回答上面的问题', 'Answer the questions above first');
  if (!used.length) return say('请勾选要计入的行和列', 'Tick the rows and columns that count');
  return say(`确认加入：${usedText(used)}`, `Confirm and add: ${usedText(used)}`);
}

function OneBill({ bill, draft, add }: Adding & { bill: Bill }): View {
  const review = useReview(bill, draft);
  const { used, ...proposal } = review.proposal;
  const items = proposal.items.slice(0, pageRows);
  const notes = [...proposal.notes.slice(0, pageRows), ...repeatNotes(used ?? [], draft)];
  return html`<div class="bill">
    <h3><bdi>${review.table.title.name || say('表格预览', 'Table preview')}</bdi></h3>
    <${BillRows} ...${review} />
    <${TableQuestions} ...${review} />
    ${items.map((item) => html`<${ItemQuestions} key=${item.key} review=${review} item=${item} />`)}
    ${notes.map((note) => html`<p class="note">${note}</p>`)}
    <p>
      <button
        type="button"
        data-confirm
        disabled=${!used?.length}
        onClick=${() => used && add(used)}
      >
        ${confirmText(used)}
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
