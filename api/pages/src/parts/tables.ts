// Lists of the ledger: page by page, as short rows that fit a phone, and as a CSV file.
import { csvCell } from '../../../js/src/csv.js';
import { type Page, askJson, followCursor, listPath, readPages } from '../node.js';
import { count, say } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { Waiting, troubleOf } from './marks.js';
import { useKept } from './position.js';
import { save } from './save.js';

export { save };

const exportRowsMax = 100_000;
const exportRequestsMax = 2_000;

/** A column of a CSV file. Programs rely on its name and position, so new columns go last. */
export interface Field<T> {
  name: string;
  plain: (row: T) => string | number | null;
}

export interface Rows<T> {
  rows: T[];
  isDone: boolean;
  more: (() => void) | null;
  /** Reads every row, also those that are not shown yet. */
  all: () => Promise<T[]>;
  problem: View;
}

/** The elements of a list. `more` reads the next page, of `limit` rows or the node's default. */
export function useList<T>(path: string, limit: number | null = null): Rows<T> {
  const [shown, setShown] = useKept(path, { path, pages: 1 });
  const pages = shown.path === path ? shown.pages : 1;
  const { value, check, problem } = useAnswer(
    path,
    () => readFirstPages<T>(path, pages, limit),
    pages,
  );
  return {
    rows: value?.data ?? [],
    isDone: value !== null,
    more: value?.next ? () => setShown({ path, pages: pages + 1 }) : null,
    all: () => readForExport<T>(path),
    problem: troubleOf({ check, problem }),
  };
}

/** All rows of a list that `keep` accepts. Past the limit it throws, so that no export is ever partial. */
export async function readForExport<T>(
  path: string,
  keep: (row: T) => boolean = () => true,
): Promise<T[]> {
  const rows: T[] = [];
  let requests = 0;
  for await (const page of readPages<T>(path)) {
    if (rows.push(...page.data.filter(keep)) > exportRowsMax) break;
    if (page.next === null) return rows;
    if (++requests === exportRequestsMax) break;
  }
  const most = count(exportRowsMax);
  throw new Error(
    say(
      `列表过长（上限 ${most} 行），请缩小筛选范围或使用 API。`,
      `The list is too long (${most} rows at most). Narrow the filter, or use the API.`,
    ),
  );
}

async function readFirstPages<T>(
  path: string,
  pages: number,
  limit: number | null,
): Promise<Page<T>> {
  const all: Page<T> = { data: [], next: null };
  let left = pages;
  const read = (cursor: string): Promise<Page<T>> => askJson(listPath(path, { limit, cursor }));
  for await (const page of followCursor(read)) {
    all.data.push(...page.data);
    all.next = page.next;
    if (--left === 0) break;
  }
  return all;
}

/** The rows as a file for spreadsheets. Its first character tells them that this is UTF-8. */
export function csvText<T>(columns: Field<T>[], rows: T[]): string {
  const lines = [columns.map((column) => column.name)].concat(
    rows.map((row) => columns.map(({ plain }) => plain(row) as string)),
  );
  return `\uFEFF${lines.map((line) => line.map(csvCell).join()).join('\r\n')}`;
}

export const saveCsv = <T>(name: string, columns: Field<T>[], rows: T[]): void =>
  save(`${name}.csv`, 'text/csv', csvText(columns, rows));

/** What a row says: the subject, an amount beside it, and the rest below in small letters. */
export interface Row {
  /** The page that opens when somebody taps the row. */
  link: string;
  title: unknown;
  amount?: unknown;
  below?: unknown;
  /** It does not count, or not yet. */
  isOff?: boolean;
}

export const Entry = ({ link, title, amount, below, isOff }: Row): View => html`<li
  class=${isOff ? 'off' : ''}
>
  <a href=${link}>${title}</a>
  ${amount && html`<b class="amount">${amount}</b>`}
  ${below && html`<p>${below}</p>`}
</li>`;

export const Nothing = ({ children }: { children?: View }): View => html`<p class="empty">
  ${children ?? say('暂无内容。', 'Nothing here yet.')}
</p>`;

interface Shown<T> {
  /** Of the CSV file. Empty for a list without one. */
  name: string;
  fields: Field<T>[];
  list: Rows<T>;
  row: (row: T) => Row;
}

export function ExportCsv<T>({ name, fields, list }: Omit<Shown<T>, 'row'>): View {
  const [{ isBusy, status }, setState] = useState({ isBusy: false, status: '' });
  const start = async (): Promise<void> => {
    setState({ isBusy: true, status: say('正在导出…', 'Exporting…') });
    try {
      const rows = await list.all();
      saveCsv(name, fields, rows);
      setState({
        isBusy: false,
        status: say(`已导出 ${count(rows.length)} 行`, `Rows exported: ${count(rows.length)}`),
      });
    } catch (fault) {
      setState({
        isBusy: false,
        status: say('导出失败：', 'Nothing was exported: ') + (fault as Error).message,
      });
    }
  };
  return html`
    <button class="plain" disabled=${isBusy} onClick=${start}>
      ${say('导出表格', 'Export CSV')}
    </button>
    <small aria-live="polite">${status}</small>
  `;
}

/** A whole list with what can be done with it. */
export function List<T>({ name, fields, list, row }: Shown<T>): View {
  if (list.problem) return list.problem;
  if (!list.isDone) return Waiting();
  if (!list.rows.length && !list.more) return html`<${Nothing} />`;
  return html`<div>
    <ol class="entries">${list.rows.map((each) => html`<${Entry} ...${row(each)} />`)}</ol>
    ${(list.more || name) && html`<p class="below">
      ${list.more && html`<button class="quiet" onClick=${list.more}>
        ${say('更多', 'More')}
      </button>`}
      ${name && html`<${ExportCsv} name=${name} fields=${fields} list=${list} />`}
    </p>`}
  </div>`;
}
