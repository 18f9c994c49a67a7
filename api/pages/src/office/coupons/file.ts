// Finds the coupon codes in a text, CSV or Excel file. Whatever it leaves out is shown.
import { utf8 } from '../../../../js/src/bytes.js';
import { linesText, sheetsOf, shownText, unguarded } from '../../parts/table_file.js';
import type { TableRow } from '../../parts/workbook.js';
import { say } from '../../text.js';
import { dayMs, localTime, startOfDay } from '../../zone.js';

export interface Cell {
  line: number;
  text: string;
  /** Other texts that the file has for this code: as stored, and with or without its PIN. */
  aliases: string[];
}

export interface CodeColumn {
  /** The column's letter, after the sheet's name if the workbook has several. */
  place: string;
  sheet: string;
  isHidden: boolean;
  heading: string | null;
  codes: Cell[];
  /** Cells that look unlike the others: titles, totals, or codes without their leading zeros. */
  unusual: Cell[];
  hiddenRows: number;
  /** The columns that say whether a code is still valid. */
  statuses: SideColumn[];
  expiries: SideColumn[];
  /** The last day on which its codes would be sold. */
  lastDay: string;
  /** The other half of a card number and its PIN. */
  partner?: SideColumn & { isPin: boolean; isGuess?: boolean };
}

interface SideColumn {
  heading: string;
  byLine: Map<number, Cell>;
}

const codeHeading =
  /^(.{0,4}(券码|兑换码|优惠码|激活码|卡密)|((coupon|voucher|promo|redeem)[ _-]?)?codes?|coupons?|vouchers?)$/i;
const pinHeading =
  /^.{0,4}(密码|卡密|验证码|校验码)([(（].*)?$|^(card[ _-]?)?(pin([ _-]?code)?|password)$/i;
const cardHeading = /^.{0,4}(卡号|券号)$|^card[ _-]?(number|no\.?)?$/i;
const statusHeading =
  /^.{0,6}状态$|^是否.{1,4}$|^(使用|核销)情况$|^(\w+[ _-])?(status|state|used|redeemed)$/i;
const useTimeHeading =
  /^(使用|核销|兑换|领取)(时间|日期)$|^(used|redeemed)[ _-]?(at|on|date|time)$/i;
const expiryHeading =
  /^.{0,4}(有效期|到期|过期|失效|截止).{0,4}$|^(expir|valid[ _-]?(until|to|thr))/i;
const spentStatus = /^已(使用|核销|兑换|过期|作废|失效)$|^(expired|void)$/i;
export const unusedStatus =
  /^([未待](使用|核销|兑换|领取)|可用|有效|正常|unused|available|active|valid)$/i;
const bareCode = (text: string): string => unguarded(text).replace(/^(\d+)\.0+$/, '$1');
const isMarked = ({ text }: Cell): boolean => bareCode(text) !== text;
/** A formula, an escape, or a number with thousands points, or with a sign at an end. Staff decide whether that is the code. */
const unknownGuard =
  /^=|_x00[01][\dA-F]_|^\d{1,3}(\.\d{3})+$|^(\W+|_|\\t|&#?\w+;)\d+\W*$|^\d+(\W+|_|\\t|&#?\w+;)$/;
const hasDigit = ({ text }: Cell): boolean => /\d/.test(text);
const mayBeCode = ({ text }: Cell): boolean => /^[ -~]{4,}$/.test(text);

/** The length that most cells share, or null. Issuers often fix the length, so other cells are probably no codes. */
function usualLength(cells: Cell[]): number | null {
  const lengths = cells.map(({ text }) => text.length).sort((a, b) => a - b);
  const median = lengths[lengths.length >> 1] ?? 0;
  return lengths.filter((each) => each === median).length > 0.6 * lengths.length ? median : null;
}

/**
 * A column's filled cells. Exports guard numbers against rounding with quotes, or append `.0`.
 * These marks are removed from numbers, and from other cells if most have them. So are thousands separators.
 */
function cellsOf(rows: TableRow[], index: number): Cell[] {
  const all = rows.flatMap(({ line, cells, stored = cells }) => {
    const text = shownText(cells[index] ?? '');
    return text ? [{ line, text, aliases: [(stored[index] ?? text).trim()] }] : [];
  });
  const areMarked = all.filter(isMarked).length > all.filter(hasDigit).length / 2;
  for (const cell of all)
    if (areMarked || /^[\d.]+$/.test(bareCode(cell.text))) cell.text = bareCode(cell.text);
  for (const cell of all)
    if (/^\d{1,3}(,\d{3})+$/.test(cell.text)) cell.text = cell.text.replace(/,/g, '');
  return all.filter(({ text }) => text);
}

/** The forms that exports and spreadsheets give to a code. */
function exportedForms(code: string): string[] {
  // A card and its PIN each have the guard. A comma is what remains of a tab that was read as the separator.
  const guarded = ['$&', "'$&", '`$&', '="$&"', ',$&', '$&,'].map((form) =>
    code
      .split(' / ')
      .map((half) => half.replace(/.+/, form))
      .join(' / '),
  );
  if (!/^\d+$/.test(code)) return guarded;
  const digits = code.replace(/^0+(?=.)/, '');
  const power = `${digits[0]}.${digits.slice(1).replace(/0+$/, '') || 0}E${digits.length - 1}`;
  return [...guarded, digits, `${digits}.0`, power];
}

/**
 * Each distinct code, with the other texts under which an earlier import may have stored it. The gateway compares
 * digests, so it cannot find these itself.
 */
export function spellingsOf(cells: Cell[]): { code: string; others: string[] }[] {
  const byCode = new Map(cells.map(({ text, aliases }) => [text, aliases]));
  const isOther = (text: string): boolean =>
    !byCode.has(text) && /^(?! )[ -~]{0,160}[!-~]$/.test(text);
  return [...byCode].map(([code, aliases]) => ({
    code,
    others: [...new Set([code, ...aliases].flatMap(exportedForms))].filter(isOther),
  }));
}

const headingAt = (cells: Cell[], ...patterns: RegExp[]): number =>
  cells.slice(0, 10).findIndex(({ text }) => patterns.some((pattern) => pattern.test(text)));

const sideColumn = (cells: Cell[], ...patterns: RegExp[]): SideColumn => ({
  heading: (cells[headingAt(cells, ...patterns)] ?? cells[0])?.text ?? '',
  byLine: new Map(cells.map((cell) => [cell.line, cell])),
});

function partnerOf(own: Cell[], others: Cell[][]): CodeColumn['partner'] {
  const isPin = headingAt(own, pinHeading) < 0;
  const pattern = isPin ? pinHeading : cardHeading;
  const cells = others.find((each) => headingAt(each, pattern) >= 0);
  if (cells) return { ...sideColumn(cells, pattern), isPin };
  // Without headings, any second column of distinct codes may be the PINs.
  const guess = others.find(
    (each) =>
      each.every(({ text }) => /^\w{4,}$/.test(text)) &&
      /\d/.test(each[0]?.text ?? '') &&
      new Set(each.map(({ text }) => text)).size > own.length / 2,
  );
  return guess && { ...sideColumn(guess), isPin: true, isGuess: true };
}

const today = (): string => localTime(Date.now()).slice(0, 10);

function lastDateIn(text = ''): string | undefined {
  const [, year, month = '', day = ''] =
    [...text.matchAll(/(20\d\d)[-/.年]?(\d\d?)[-/.月]?(\d\d?)/g)].pop() ?? [];
  return year && `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
}

const isBefore = (text: string, limit: string): boolean => (lastDateIn(text) ?? limit) < limit;

/** When the first of these codes expires, in seconds. A date before the last day is one that staff have overruled. */
export function expiryOf({ expiries, lastDay }: CodeColumn, cells: Cell[]): number | undefined {
  const [first] = expiries
    .flatMap(({ byLine }) => cells.map(({ line }) => lastDateIn(byLine.get(line)?.text) ?? ''))
    .filter((day) => day >= lastDay && Date.parse(day))
    .sort();
  return first ? (startOfDay(first) + dayMs) / 1000 : undefined;
}

const isStatusColumn = (cells: Cell[], lastDay: string): boolean =>
  headingAt(cells, statusHeading, useTimeHeading) >= 0 ||
  (headingAt(cells, expiryHeading) >= 0 && cells.some(({ text }) => isBefore(text, lastDay))) ||
  cells.some(({ text }) => spentStatus.test(text));

function statusIn({ heading, byLine }: SideColumn, line: number, lastDay: string): string {
  const text = byLine.get(line)?.text;
  if (!text) return say('（空）', '(empty)');
  if (expiryHeading.test(heading) && /20\d\d/.test(text)) {
    if (isBefore(text, today())) return say('已过期', 'expired');
    return isBefore(text, lastDay)
      ? say('在最后兑换日之前过期', 'expires before the last day')
      : say('有效', 'valid');
  }
  return useTimeHeading.test(heading) && /\d/.test(text) ? say('（有日期）', '(a date)') : text;
}

export const statusOf = ({ statuses, lastDay }: CodeColumn, { line }: Cell): string =>
  statuses.map((column) => statusIn(column, line, lastDay)).join(' / ');

/** A shorter PIN could equal an unrelated code. */
const distinctPinLength = 8;

/** With `joins`, each card number and its PIN become one code. The forms that are not chosen become aliases. */
export function withPartner(
  chosen: Cell[],
  { heading, byLine, isPin }: NonNullable<CodeColumn['partner']>,
  joins: boolean,
): { cells: Cell[]; fault: string | null } {
  const cells = chosen.map((own) => {
    const other = byLine.get(own.line);
    if (!other) return own;
    const both = isPin ? `${own.text} / ${other.text}` : `${other.text} / ${own.text}`;
    const halves = isPin && other.text.length < distinctPinLength ? [own] : [own, other];
    const aliases = [both, ...halves.flatMap((half) => [half.text, ...half.aliases])];
    return { line: own.line, text: joins ? both : own.text, aliases };
  });
  if (!joins) return { cells, fault: null };
  const lines = chosen.map(({ line }) => line);
  const missing = linesText(lines.filter((line) => !byLine.has(line)));
  const fault = missing
    ? say(`第 ${missing} 行缺少「${heading}」。`, `“${heading}” is missing in line ${missing}.`)
    : faultOf(
        cells,
        lines.flatMap((line) => byLine.get(line) ?? []),
      );
  return { cells, fault };
}

function columnOf(
  where: Pick<CodeColumn, 'place' | 'sheet' | 'isHidden' | 'hiddenRows' | 'lastDay'>,
  all: Cell[],
  others: Cell[][],
): CodeColumn {
  const at = headingAt(all, codeHeading, cardHeading);
  const cells = all.slice(at + 1);
  const length = usualLength(cells.filter(mayBeCode));
  const haveDigits = cells.filter(hasDigit).length > cells.length / 2;
  const partner = partnerOf(all, others);
  const halfOf = ({ line }: Cell): Cell[] => {
    const half = partner?.byLine.get(line);
    return half && !partner?.isGuess ? [half] : [];
  };
  const halfLength = usualLength(cells.flatMap(halfOf)) ?? 0;
  const isUsual = (cell: Cell, n: number): boolean =>
    mayBeCode(cell) &&
    halfOf(cell).every(({ text }) => text.length >= halfLength) &&
    !isMarked(cell) &&
    ![cell, ...halfOf(cell)].some(({ text }) => unknownGuard.test(text)) &&
    (length === null || cell.text.length === length) &&
    (n > 0 || at >= 0 || !haveDigits || hasDigit(cell)); // a first cell without digits is probably a heading
  return {
    ...where,
    heading: all[at]?.text ?? null,
    codes: cells.filter(isUsual),
    unusual: cells.filter((cell, n) => !isUsual(cell, n)),
    statuses: others
      .filter((each) => isStatusColumn(each, where.lastDay))
      .map((each) => sideColumn(each, statusHeading, useTimeHeading, expiryHeading)),
    expiries: others
      .filter((each) => headingAt(each, expiryHeading) >= 0)
      .map((each) => sideColumn(each, expiryHeading)),
    partner,
  };
}

/** The file's columns, starting with the one that most likely contains the codes. */
export async function columnsIn(file: Blob, lastDay = today()): Promise<CodeColumn[]> {
  const columns: CodeColumn[] = [];
  const sheets = await sheetsOf(file);
  for (const sheet of sheets) {
    const rows: TableRow[] = [];
    for await (const row of sheet.rows(() => true)) rows.push(row);
    const shown = rows.filter(({ isHidden }) => !isHidden);
    const table = Array.from({ length: 26 }, (_, n) => cellsOf(shown, n));
    for (const [n, cells] of table.entries()) {
      const letter = String.fromCharCode(65 + n);
      const others = table.filter((each) => each !== cells);
      const place = sheets.length > 1 ? `${sheet.name} ${letter}` : letter;
      const isHidden = rows[0]?.hidesColumn?.(n) ?? false;
      const hiddenRows = rows.length - shown.length;
      const where = { place, sheet: sheet.name, isHidden, hiddenRows, lastDay };
      if (cells.length) columns.push(columnOf(where, cells, others));
    }
  }
  const weight = ({ heading, codes, unusual }: CodeColumn): number => {
    const cells = codes.length ? codes : unusual.filter(mayBeCode);
    const distinct = new Set(cells.map(({ text }) => text)).size;
    return codeHeading.test(heading ?? '') ? 1e12 : distinct * (cells[0]?.text.length ?? 0);
  };
  return columns.sort((a, b) => Number(a.isHidden) - Number(b.isHidden) || weight(b) - weight(a));
}

/**
 * Why the chosen cells cannot be imported, or null. Excel keeps only 15 digits of a number, and 6 in a CSV file,
 * so long numeric codes that all end in zeros have probably been rounded.
 */
export function faultOf(chosen: Cell[], all: Cell[]): string | null {
  const long = all.filter(({ text }) => /^\d{12,}$/.test(text));
  const areRounded = long.length > 2 && long.every(({ text }) => /^(\d{6}|\d{15})0+$/.test(text));
  const damaged =
    all.find(({ text }) => /^\d(\.\d+)?E\+\d+$|^\d\.\d+E\d\d?$/i.test(text)) ??
    (areRounded ? long[0] : undefined);
  if (damaged)
    return say(
      `第 ${damaged.line} 行的 ${damaged.text} 像是被表格软件舍入的数字。请把券码按“文本”格式重新导出。`,
      `${damaged.text} in line ${damaged.line} looks like a number that a spreadsheet has rounded. Export the codes again, as text.`,
    );
  const overlong = linesText(
    chosen.filter(({ text }) => utf8(text).length > 161).map(({ line }) => line),
  );
  if (overlong)
    return say(
      `第 ${overlong} 行过长：券码至多 161 字节。`,
      `Line ${overlong} is too long: a code has at most 161 bytes.`,
    );
  return chosen.length ? null : say('没有可导入的券码。', 'There are no codes to import.');
}
