// Reads tables that people have as files, line by line, because they can be larger than the memory.
import Papa from 'papaparse';
import { count, say } from '../text.js';
import { encodingOf } from './encoding.js';
import { type Sheet, type TableRow, countIn, linesOf, workbookSheets } from './workbook.js';

const formulaGuard = /^'?=\s*"([^"]*)"$|^=(?:T|TRIM|CONCAT|CONCATENATE)\("([^"]*)"\)$/i;
/** Quotes of any kind before or after a cell. */
const quoteGuard = /^['`"‘’“＇｀]+|['`"’”＇｀]$/g;
const blank = /[\s\p{Cf}]/u;

/** Like `trim`, but also for characters without width. */
function trimmed(text: string): string {
  let [start, end] = [0, text.length];
  while (start < end && blank.test(text.charAt(start))) start += 1;
  while (start < end && blank.test(text.charAt(end - 1))) end -= 1;
  return text.slice(start, end);
}

/** Exports guard a number against rounding. This removes the guards that are never data: blanks and formulas. */
export const shownText = (cell: string): string =>
  trimmed(trimmed(cell).replace(formulaGuard, '$1$2'));

/** Also without the apostrophe or backtick that marks a cell as text, like `unwrapped` in tools/lib/table/cells.h. */
export const unwrapped = (cell: string): string => trimmed(shownText(cell).replace(/^['`]/, ''));

/** An identifier without any guard. */
export const unguarded = (cell: string): string => trimmed(shownText(cell).replace(quoteGuard, ''));

/** A tab that guards a cell stands beside the real separator, or at an end of its line. */
function areTabsGuards(start: string): boolean {
  const text = start.replace(/[" ]/g, '').replace(/\t+/g, '\t');
  const guards = text.match(/[,;|，]\t|\t[,;|，]/g) ?? [];
  const separators = text.match(/[^,;|，\r\n]\t(?=[^,;|，\r\n])/g) ?? [];
  return !separators.length || guards.length > separators.length;
}

/** The separator that cuts the most rows into the same number of cells. */
function separatorOf(start: string): string {
  const candidates = [...(areTabsGuards(start) ? [] : ['\t']), ';', ',', '|', '，'];
  const scores = candidates.map((delimiter) => {
    const widths = Papa.parse<string[]>(start, { delimiter, preview: 100 }).data.map(
      ({ length }) => length,
    );
    return {
      delimiter,
      rows: Math.max(
        0,
        ...widths.map((width) => widths.filter((each) => each === width && each > 1).length),
      ),
    };
  });
  return scores.reduce((best, each) => (each.rows > best.rows ? each : best)).delimiter;
}

const startOf = async (file: Blob, encoding: string): Promise<string> =>
  new TextDecoder(encoding).decode(await file.slice(0, 1 << 16).arrayBuffer());

/** A quote that is still open after so many lines is text. */
const quotedLinesMax = 50;

/** The wanted rows of a text table. A row has the number of its first line, as in `tanji import`. */
export async function* rowsOf(
  file: Blob,
  encoding: string,
  isWanted: (line: number, text: string) => boolean,
): AsyncGenerator<TableRow> {
  const start = await startOf(file, encoding);
  const delimiter = separatorOf(start);
  const parser = new Papa.Parser({ delimiter, newline: '\n' });
  const isTabbed = delimiter === '\t';
  const beforeQuote = RegExp(`(^|[${delimiter}])[ =${isTabbed ? '' : '\t'}]+"`, 'g');
  const parse = (text: string): Papa.ParseResult<string[]> =>
    parser.parse((isTabbed ? text : text.trimEnd()).replace(beforeQuote, '$1"'), 0, false);
  let [line, held] = [1, [] as string[]];
  function* release(texts: string[]): Generator<TableRow> {
    for (const text of texts) {
      const read = isWanted(line, text) && text ? parse(text) : null;
      if (read) {
        const written = (!read.errors.length && read.data[0]) || text.split(delimiter);
        yield { line, cells: written.map(shownText), stored: written.map((cell) => cell.trim()) };
      }
      line += text.split('\n').length;
    }
    held = [];
  }
  const endsWithCr = start.split(/\r(?!\n)/).length > start.split('\n').length;
  for await (const text of linesOf(file.stream(), endsWithCr ? /\r/ : /\r?\n/, encoding)) {
    held.push(text);
    const row = held.join('\n');
    const [error] = row.includes('"') ? parse(row).errors : [];
    if (error?.code !== 'MissingQuotes' || held.length >= quotedLinesMax)
      yield* release(error ? held : [row]);
  }
  yield* release(held);
}

/** Refuses other formats, because many systems export HTML or XML under the name `.xls`. */
async function textEncodingOf(file: Blob): Promise<string> {
  const start = new Uint8Array(await file.slice(0, 4).arrayBuffer());
  if ([0xd0, 0xcf, 0x11, 0xe0].every((byte, at) => start[at] === byte))
    throw new Error(
      say(
        '这是旧版 .xls 文件或加密的工作簿。请另存为不带密码的 .xlsx 文件。',
        'This is a workbook of the old format .xls, or one with a password; save it as .xlsx.',
      ),
    );
  const encoding = await encodingOf(file);
  if (/^\s*<[!?a-z]/i.test(await startOf(file, encoding)))
    throw new Error(
      say(
        '这是网页或 XML 文件。请用 Excel 或 WPS 打开，另存为 .xlsx 文件。',
        'This is a web page or XML; open it in a spreadsheet and save it as .xlsx.',
      ),
    );
  return encoding;
}

/** Line numbers, with consecutive ones joined: `3, 7–9`. */
export function linesText(lines: number[]): string {
  const starts = lines.filter((line, n) => lines[n - 1] !== line - 1);
  const ends = lines.filter((line, n) => lines[n + 1] !== line + 1);
  return starts
    .map((start, n) => (start === ends[n] ? `${start}` : `${start}–${ends[n]}`))
    .join(say('、', ', '));
}

export const hiddenRowsText = (rows: number): string =>
  say(
    `已略去 ${count(rows)} 个被隐藏或筛选掉的行。如需包含，请取消隐藏或筛选后重新选择文件。`,
    `Hidden or filtered rows are left out (${count(rows)}). To include them, show them and choose the file again.`,
  );

/** The visible sheets of a workbook. A text table is one sheet without a name. */
export async function sheetsOf(file: Blob, unpackedMax = Infinity): Promise<Sheet[]> {
  if ((await file.slice(0, 4).text()) === 'PK\x03\x04') return workbookSheets(file, unpackedMax);
  const encoding = await textEncodingOf(file);
  return [
    {
      name: '',
      encoding,
      estimateRows: (max) => countIn(file.stream(), /[\r\n][^\r\n]/, max, encoding),
      rows: (isWanted) => rowsOf(file, encoding, isWanted),
    },
  ];
}

/** The filled rows that a person sees in all sheets, and how many others are hidden. */
export async function shownRowsOf(
  file: Blob,
  unpackedMax?: number,
): Promise<{ rows: TableRow[]; hiddenRows: number }> {
  const all: TableRow[] = [];
  for (const sheet of await sheetsOf(file, unpackedMax))
    for await (const row of sheet.rows(() => true)) if (row.cells.some(Boolean)) all.push(row);
  const rows = all.filter(({ isHidden }) => !isHidden);
  return { rows, hiddenRows: all.length - rows.length };
}
