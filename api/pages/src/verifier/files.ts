// What the provider has handed over: the list that `tanji import` wrote, the table that was imported, and
// evidence. The files stay in this browser. They are recognised by their content.
import type { Record } from '../../../js/src/contract.js';
import { encodingOf } from '../parts/encoding.js';
import { rowsOf } from '../parts/table_file.js';

/** A row of `rows.csv`: which line of the table gave this record. */
export interface ListedRow {
  line: number;
  tag: string;
  account: string;
  start: string;
  end: string;
  /** Numbers, then the positions of keys, with blanks between them. */
  inputs: string;
  file: string;
}

export interface Digested {
  name: string;
  digest: string;
  /** The record for whose evidence somebody chose it. Null if it was dropped with others. */
  chosenFor: number | null;
}

const heading = [
  'line',
  'batch',
  'record',
  'leaf',
  'tag',
  'account',
  'start',
  'end',
  'inputs',
  'file',
];

/** The rows of this batch by record. Null if the file is not such a list. */
export async function readRowList(
  file: Blob,
  batch: string,
): Promise<{ [record: number]: ListedRow } | null> {
  const found: { [record: number]: ListedRow } = {};
  const isWanted = (line: number, text: string): boolean => line === 1 || text.includes(batch);
  const encoding = await encodingOf(file, 'gb18030'); // if a spreadsheet has saved it again
  for await (const { line: number, cells } of rowsOf(file, encoding, isWanted)) {
    if (number === 1) {
      if (heading.some((name, i) => cells[i]?.replace('\uFEFF', '') !== name)) return null;
      continue;
    }
    const [
      line,
      of,
      record,
      ,
      tag = '',
      account = '',
      start = '',
      end = '',
      inputs = '',
      name = '',
    ] = cells;
    if (of === batch)
      found[Number(record)] = { line: Number(line), tag, account, start, end, inputs, file: name };
  }
  return found;
}

/** The name of a file without its folder. */
export const baseName = (path: string): string => path.replace(/^.*[/\\]/, '');

export type EvidenceIs = 'none' | 'missing' | 'checked' | 'wrong';

export interface Compared {
  is: EvidenceIs;
  /** Of the file that was compared. */
  name: string;
}

/** Compares the evidence of a record with the files at hand. `cells` are those of its row. */
export function compareEvidence(
  { evidence }: Record,
  index: number,
  files: Digested[],
  cells: string[],
): Compared {
  if (!evidence) return { is: 'none', name: '' };
  const same = files.find(({ digest }) => digest === evidence);
  if (same) return { is: 'checked', name: same.name };
  const named = cells.map(baseName);
  const other = files.find(({ name, chosenFor }) => chosenFor === index || named.includes(name));
  return other ? { is: 'wrong', name: other.name } : { is: 'missing', name: '' };
}
