// A payer's own list of its payees' bank and tax details, from CSV or XLSX. The file is read in this browser, and is
// neither sent nor stored. A payee gets the details of exactly one line, or none and the reason. The rules are those
// of tools/cmd/tanji/month/bank_list.cpp, and both pass tests/table/shared/bank_lists.json.
import { sheetsOf, unwrapped } from '../parts/table_file.js';
import type { TableRow } from '../parts/workbook.js';
import { say } from '../text.js';

export interface BankDetails {
  /** Account name, account number, bank and taxpayer number. Empty if there is a problem. */
  cells: string[];
  /** Under `otherColumns`. */
  others: string[];
  /** Why there are no details, or why one of `others` is empty. */
  problem: string;
}

export interface BankList {
  /** Without those that the payment table has itself. */
  otherColumns: string[];
  detailsOf: (member: string) => BankDetails;
}

interface Layout {
  header: TableRow;
  /** In the order of `headings`; -1 for an absent one. */
  columns: number[];
  /** The sheet's column for each of `otherColumns`, or -1. */
  others: number[];
  isCsv: boolean;
}

/** Of member, account name, account number, bank and taxpayer number. */
const headings = [
  'member, 成员, member id, 成员编号, 成员标识, 商户编号',
  'account name, 户名, account holder, 账户名称, 开户名称, 收款户名, 收款人名称, 收款方户名',
  'account number, 账号, account no, account no., iban, 帐号, 银行账号, 银行帐号, 收款账号, 收款人账号, 收款方账号',
  'bank, 开户行, bank name, 银行, 开户银行, 开户行名称, 收款银行, 收款方开户行, 收款方开户行名称',
  'taxpayer number, 纳税人识别号, taxpayer id, tax id, tax number, 税号, 统一社会信用代码',
].map((line) => line.split(', '));

const ownHeading = /^(company|单位名称|amount|金额|currency|币种|reference|附言)$/;
const noteHeading = /^(note|备注)$/;
const closingsHeading = /^(closings|关账编号)$/;
const nothing = /^(none|[(<]?null[)>]?|nan|nil|#?n\/a|#[a-z/0]+[!?]|\\n|undefined|[/—无空])$/i;

const bytesMax = 20_000_000;

const folded = (text: string): string => text.normalize('NFKC').toLowerCase();
const keyOf = (heading: string): string => folded(heading).replace(/[\s_-]/g, '');

const textIn = ({ cells }: TableRow, column: number): string => unwrapped(cells[column] ?? '');

/** The five columns, if the row is a header. */
function columnsIn({ cells }: TableRow): number[] | null {
  const keys = cells.map(keyOf);
  const found = headings.map((names) =>
    keys.flatMap((key, column) => (names.some((name) => keyOf(name) === key) ? [column] : [])),
  );
  if (!found[0]?.length || !found[2]?.length) return null;
  return found.map(([column = -1, ...more], n) => {
    if (!more.length) return column;
    const [en, zh] = headings[n] ?? [];
    throw new Error(say(`须有且只有一列“${zh}”。`, `The list needs exactly one column “${en}”.`));
  });
}

/** Finds a header's other columns, and adds those to `known` that no earlier sheet had. */
function otherColumnsIn({ cells }: TableRow, columns: number[], known: string[]): number[] {
  // The notes of an exported payment table concern its month, and not the accounts.
  const isExport = cells.some((heading) => closingsHeading.test(keyOf(heading)));
  const skipped = [/^$/, ownHeading, closingsHeading, ...(isExport ? [noteHeading] : [])];
  const [counts, found] = [new Map<string, number>(), new Map(known.map((name) => [name, -1]))];
  cells.forEach((heading, column) => {
    const key = keyOf(heading);
    if (columns.includes(column) || skipped.some((each) => each.test(key))) return;
    const name = noteHeading.test(key) ? say('账户备注', 'Account note') : heading.trim();
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    const unique = count > 1 ? `${name} (${count})` : name;
    if (!found.has(unique)) known.push(unique);
    found.set(unique, column);
  });
  return [...found.values()];
}

/** A spreadsheet shows a code of 10 to 15 digits as 308,584,001,016 or 308584001016.0. */
function withoutNumberFormat(text: string): string {
  const found = /^([1-9]\d{0,2}(?:[,. ']?\d{3}){3,4})(?:[.,]0{1,2})?$/.exec(text.normalize('NFKC'));
  return found?.[1]?.replace(/\D/g, '') ?? text;
}

function detailsIn(row: TableRow, { header, columns, others, isCsv }: Layout): BankDetails {
  const [, name = 0, number = 0, bank = 0, taxpayer = 0] = columns;
  const { line } = row;
  const checked = (column: number, text: string, pattern: RegExp): string => {
    const heading = header.cells[column];
    if (column < 0 || pattern.test(text)) return text;
    throw new Error(
      say(
        `第 ${line} 行：“${heading}”为空或无法识别。`,
        `Line ${line}: “${heading}” is empty or unreadable.`,
      ),
    );
  };
  // No control characters, and no `?` or U+FFFD, which replace the characters that an encoding lacks.
  const nameIn = (column: number): string =>
    checked(column, textIn(row, column), /^[ ->@-\ufffc]+$/);
  // A workbook's reader gives a rounded number an exponent. In CSV only zeros after 15 digits may show it.
  const mayBeRounded = (column: number): boolean =>
    /^[\d.,]*e\+\d*$/.test(folded(textIn(row, column))) ||
    (isCsv && /^[1-9]\d{14}0+$/.test((row.stored ?? row.cells)[column] ?? ''));
  const roundingNote = (column: number): string => {
    const heading = header.cells[column];
    return say(
      `第 ${line} 行：“${heading}”可能已被表格软件舍入。请按文本格式重新填写，CSV 中请在前面加单引号。`,
      `Line ${line}: a spreadsheet may have rounded “${heading}”. Enter it again as text, in CSV after an apostrophe.`,
    );
  };
  const identifierIn = (column: number, pattern: RegExp): string => {
    if (mayBeRounded(column)) throw new Error(roundingNote(column));
    const text = textIn(row, column).normalize('NFKC').replace(nothing, '');
    return checked(column, text.replace(/[ '`"‘’“”-]/g, ''), pattern);
  };
  if (isCsv && row.cells.slice(header.cells.length).some(Boolean))
    throw new Error(
      say(`第 ${line} 行的列数多于表头。`, `Line ${line} has more columns than the header.`),
    );
  if (isCsv && row.cells.length < header.cells.length)
    throw new Error(
      say(`第 ${line} 行的列数少于表头。`, `Line ${line} has fewer columns than the header.`),
    );
  // Only an IBAN or a prefix such as NRA has letters, and begins with them.
  const account = identifierIn(number, /^(?=.{5})(\d+|[a-z]+\d[a-z\d]*)$/i);
  return {
    cells: [nameIn(name), account, nameIn(bank), identifierIn(taxpayer, /^[a-z\d]*$/i)],
    others: others.map((column) =>
      mayBeRounded(column) ? '' : withoutNumberFormat(textIn(row, column)),
    ),
    problem: others.filter(mayBeRounded).map(roundingNote).pop() ?? '',
  };
}

export const noDetails = (problem = ''): BankDetails => ({ cells: [], others: [], problem });

/** Throws if the list has no column for member or account number, or has a detail in two columns. */
export async function readBankList(file: Blob): Promise<BankList> {
  if (file.size > bytesMax) throw new Error(say('文件超过 20 MB。', 'The file exceeds 20 MB.'));
  const members = new Map<string, BankDetails & { line: number }>();
  const otherColumns: string[] = [];
  let hasHeader = false;
  for (const sheet of await sheetsOf(file, 5 * bytesMax)) {
    let table: Layout | null = null;
    for await (const row of sheet.rows(() => true)) {
      const columns = columnsIn(row);
      if (columns) {
        const others = otherColumnsIn(row, columns, otherColumns);
        [table, hasHeader] = [{ header: row, columns, others, isCsv: !sheet.name }, true];
      }
      if (columns || !table) continue;
      const member = folded(textIn(row, table.columns[0] ?? 0));
      const first = members.get(member)?.line;
      const details = { line: first ?? row.line, ...noDetails() };
      members.set(member, details);
      try {
        if (first)
          details.problem = say(
            `第 ${first} 行和第 ${row.line} 行重复列出了该成员。`,
            `Listed twice, in lines ${first} and ${row.line}.`,
          );
        else Object.assign(details, detailsIn(row, table));
      } catch (fault) {
        details.problem = (fault as Error).message;
      }
    }
  }
  if (!hasHeader)
    throw new Error(
      say(
        '未找到表头。须有“成员”和“账号”两列。',
        'The list has no header with member and account number.',
      ),
    );
  const problem = say('收款账户表中没有该成员。', 'Not in your list of bank details.');
  return { otherColumns, detailsOf: (member) => members.get(member) ?? noDetails(problem) };
}
