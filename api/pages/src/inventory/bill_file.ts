// Reads the sheets of a file of bills, within limits on its size.
import { sheetsOf } from '../parts/table_file.js';
import type { TableRow } from '../parts/workbook.js';
import { count, say } from '../text.js';
import { type Bill, filled } from './table.js';

const most = {
  megabytes: 20,
  unpacked: 50e6,
  sheets: 40,
  rows: 100_000,
  columns: 200,
  cells: 2_000_000,
};

function normalized(cell: string): string {
  const text = cell
    .slice(0, 200)
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .replace('−', '-')
    .replace(/(\d)。(?=\d)/, '$1.')
    .trim();
  return /^(\p{sc=Han} )+\p{sc=Han}$/u.test(text) ? text.replaceAll(' ', '') : text; // 表 号 is one word
}

/** Reads a CSV file, a workbook, or what was copied from one. */
export async function readBills(file: Blob): Promise<Bill[]> {
  const refuse = (limit: number, zh: string, en: string): never => {
    throw new Error(
      say(
        `最多 ${count(limit)} ${zh}，请分成几个文件。`,
        `A file can have ${count(limit)} ${en} at most: split it into several.`,
      ),
    );
  };
  if (file.size > most.megabytes * 1e6) refuse(most.megabytes, 'MB', 'MB');
  // PDF, HTML, PNG, JPEG, and the container of XLS and of encrypted workbooks.
  if (
    /^(%PDF|<|\x89PNG|\xff\xd8|\xd0\xcf.\xe0)/.test(
      String.fromCharCode(...new Uint8Array(await file.slice(0, 4).arrayBuffer())),
    )
  ) {
    throw new Error(
      say(
        '无法读取 PDF、图片、网页、XLS 和加密文件。请另存为 XLSX 或 CSV，或复制后粘贴。',
        'PDF, pictures, HTML, XLS and encrypted files cannot be read. Save the table as XLSX or CSV, or paste it.',
      ),
    );
  }
  const sheets = await sheetsOf(file, most.unpacked);
  if (sheets.length > most.sheets) refuse(most.sheets, '个工作表', 'sheets');
  const bills: Bill[] = [];
  let [rowsSeen, rowsRead, cellsSeen, cellsRead] = [0, 0, 0, 0];
  for (const sheet of sheets)
    if ((rowsSeen += await sheet.estimateRows(most.rows)) > most.rows)
      refuse(most.rows, '行', 'rows');
  const isWithin = (_: number, text: string): boolean =>
    ++rowsRead > most.rows
      ? refuse(most.rows, '行', 'rows')
      : (cellsSeen += text.split('<c').length) <= most.cells ||
        refuse(most.cells, '个单元格', 'cells');
  for (const sheet of sheets) {
    const rows: TableRow[] = [];
    for await (const { line, cells, isHidden } of sheet.rows(isWithin)) {
      if (cells.slice(most.columns).some(Boolean)) refuse(most.columns, '列', 'columns');
      if ((cellsRead += cells.length) > most.cells) refuse(most.cells, '个单元格', 'cells');
      rows.push({ line, isHidden, cells: cells.slice(0, most.columns).map(normalized) });
    }
    if (rows.some(({ cells }) => cells.some((cell) => /\d/.test(cell))))
      bills.push({ name: sheet.name, rows: rows.filter(({ cells }) => filled(cells)) });
  }
  if (!bills.length)
    throw new Error(
      say(
        '表里没有数字。每一项请写明内容、用量和单位，例如“外购电 310 度”。',
        'The table has no numbers. Each item needs its name, amount and unit, such as “Electricity 310 kWh”.',
      ),
    );
  return bills;
}
