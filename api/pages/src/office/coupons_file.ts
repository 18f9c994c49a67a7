// Finds the coupon codes in a text, CSV or Excel file. Whatever it leaves out is shown.
import { utf8 } from '../../../js/src/bytes.js';
import { sheetsOf } from '../parts/table_file.js';
import type { TableRow } from '../parts/workbook.js';
import { say } from '../text.js';

export interface Cell {
  line: number;
  text: string;
}

export interface CodeColumn {
  /** The column's letter, after the sheet's name if the workbook has several. */
  place: string;
  heading: string | null;
  codes: Cell[];
  /** Cells that look unlike the others: titles, totals, or codes without their leading zeros. */
  unusual: Cell[];
}

const codeHeading =
  /^(.{0,4}(券码|兑换码|优惠码|激活码|卡密)|((coupon|voucher|promo|redeem)[ _-]?)?codes?|coupons?|vouchers?)$/i;
const mayBeCode = ({ text }: Cell): boolean => /^[ -~]{4,}$/.test(text);

/** The length that most cells share, or null. Issuers often fix the length, so other cells are probably no codes. */
function usualLength(cells: Cell[]): number | null {
  const lengths = cells.map(({ text }) => text.length).sort((a, b) => a - b);
  const median = lengths[lengths.length >> 1] ?? 0;
  return lengths.filter((each) => each === median).length > 0.6 * lengths.length ? median : null;
}

function columnOf(place: string, all: Cell[]): CodeColumn {
  const at = all.slice(0, 10).findIndex(({ text }) => codeHeading.test(text));
  const cells = all.slice(at + 1);
  const length = usualLength(cells.filter(mayBeCode));
  const hasDigit = ({ text }: Cell): boolean => /\d/.test(text);
  const haveDigits = cells.filter(hasDigit).length > cells.length / 2;
  const isUsual = (cell: Cell, n: number): boolean =>
    mayBeCode(cell) &&
    (length === null || cell.text.length === length) &&
    (n > 0 || at >= 0 || !haveDigits || hasDigit(cell)); // a first cell without digits is probably a heading
  return {
    place,
    heading: all[at]?.text ?? null,
    codes: cells.filter(isUsual),
    unusual: cells.filter((cell, n) => !isUsual(cell, n)),
  };
}

/** The file's columns, starting with the one that most likely contains the codes. */
export async function columnsIn(file: Blob): Promise<CodeColumn[]> {
  const columns: CodeColumn[] = [];
  const sheets = await sheetsOf(file);
  for (const sheet of sheets) {
    const rows: TableRow[] = [];
    for await (const row of sheet.rows(() => true)) rows.push(row);
    for (const [n, letter] of [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].entries()) {
      const cells = rows
        .map(({ line, cells }) => ({ line, text: (cells[n] ?? '').trim() }))
        .filter(({ text }) => text);
      const place = sheets.length > 1 ? `${sheet.name} ${letter}` : letter;
      if (cells.length) columns.push(columnOf(place, cells));
    }
  }
  const distinct = ({ codes }: CodeColumn): number => new Set(codes.map(({ text }) => text)).size;
  const weight = (column: CodeColumn): number =>
    column.heading ? 1e12 : distinct(column) * (column.codes[0]?.text.length ?? 0);
  return columns.sort((a, b) => weight(b) - weight(a));
}

/**
 * Why the chosen cells cannot be imported, or null. Excel keeps only 15 digits of a number, so longer numeric codes
 * that all end in zeros have probably been rounded.
 */
export function faultOf(chosen: Cell[], all: Cell[]): string | null {
  const long = all.filter(({ text }) => /^\d{16,}$/.test(text));
  const areRounded = long.length > 2 && long.every(({ text }) => /^\d{15}0+$/.test(text));
  const damaged =
    all.find(({ text }) => /^\d(\.\d+)?E\+\d+$|^\d\.\d+E\d\d$/i.test(text)) ??
    (areRounded ? long[0] : undefined);
  if (damaged)
    return say(
      `第 ${damaged.line} 行的 ${damaged.text} 像是被表格软件舍入的数字。请把券码按“文本”格式重新导出。`,
      `${damaged.text} in line ${damaged.line} looks like a number that a spreadsheet has rounded. Export the codes again, as text.`,
    );
  const overlong = chosen.find(({ text }) => utf8(text).length > 161);
  if (overlong)
    return say(
      `第 ${overlong.line} 行过长：券码至多 161 字节。`,
      `Line ${overlong.line} is too long: a code has at most 161 bytes.`,
    );
  return chosen.length ? null : say('这一列中没有券码。', 'This column has no codes.');
}
