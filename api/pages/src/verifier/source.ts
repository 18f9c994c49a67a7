// The rows of the table that the provider imported, for the records that are looked at.
import { sheetsOf } from '../parts/table_file.js';
import type { TableRow } from '../parts/workbook.js';
import { type ListedRow, baseName } from './files.js';

const headingMax = 20; // titles may stand above it

export interface Source {
  heading: string[];
  rows: { [record: number]: string[] };
  /** Of a text table. */
  encoding?: string;
  /** Why the table cannot be read. */
  fault?: string;
}

const filled = (cells: string[]): number => cells.filter(Boolean).length;

/** Whether these rows come from a file of this name. */
export const isTableOf = (name: string, rows: { [record: number]: ListedRow }): boolean =>
  Object.values(rows).some(({ file }) => baseName(file) === name);

/** Reads the rows of these records, from the sheet that has most of them. The heading is the first row that is as wide as they are. */
export async function readSource(
  file: File,
  listed: { [record: number]: ListedRow },
  records: number[],
): Promise<Source> {
  const its = records.filter((record) => baseName(listed[record]?.file ?? '') === file.name);
  const byLine = new Map(its.map((record) => [listed[record]?.line ?? 0, record]));
  let best: TableRow[] = [];
  const hits = (rows: TableRow[]): number => rows.filter(({ line }) => byLine.has(line)).length;
  const sheets = await sheetsOf(file);
  for (const sheet of sheets) {
    const rows: TableRow[] = [];
    for await (const row of sheet.rows((line) => line <= headingMax || byLine.has(line)))
      rows.push(row);
    if (hits(rows) > hits(best)) best = rows;
  }
  const rows: Source['rows'] = Object.fromEntries(
    best.flatMap(({ line, cells }) => (byLine.has(line) ? [[byLine.get(line), cells]] : [])),
  );
  const width = Object.values(rows)[0]?.length ?? 0;
  const wide = best
    .filter(({ line, cells }) => !byLine.has(line) && cells.length === width)
    .map(({ cells }) => cells);
  const heading = wide.find((cells) => filled(cells) === width) ?? wide[0] ?? [];
  return { heading, rows, encoding: sheets[0]?.encoding };
}
