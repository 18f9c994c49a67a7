// A record beside the row of the provider's list.
import { localText } from '../parts/evaluate.js';
import { count, say } from '../text.js';
import { namedInWords } from '../translations.js';
import type { ListedRow } from './files.js';
import { type Documents, type Review, type Reviewed, givenBy } from './review.js';
import { columnsOfAmount, columnsOfTime } from './trace.js';

export interface Line {
  name: string;
  recorded: string;
  /** Null without a row. */
  listed: string | null;
  isSame: boolean;
  /** Where the value stands in the provider's table. Null if it is not looked for there. */
  columns: number[] | null;
}

/** Times of the list are in UTC. What is no time stays as it is. */
function timeIn(text: string, { method }: Documents): string {
  const ms = Date.parse(text);
  return Number.isNaN(ms) ? text : localText(ms / 1000, method);
}

/** The numbers and keys of a row by name. */
function listedInputs({ inputs }: ListedRow, { method }: Documents): string[] {
  const cells = inputs.split(' ');
  return [
    ...method.inputs.map((_, i) => cells[i] ?? ''),
    ...method.keys.map(({ values }, i) => values[Number(cells[method.inputs.length + i])] ?? ''),
  ];
}

const grouped = (text: string): string => (/^\d+$/.test(text) ? count(text) : text);

/** Every part of a record that the list has, too. `cells` are those of its row in the table. */
export function linesOf(
  review: Documents,
  { record }: Pick<Reviewed, 'record'>,
  row: ListedRow | undefined,
  cells: string[] | undefined,
): Line[] {
  const { method } = review;
  const { inputs, keys } = givenBy(method, record);
  const listed = row ? listedInputs(row, review) : [];
  const line = (
    name: string,
    recorded: string,
    other: string | undefined,
    columns: Line['columns'] = null,
  ): Line => ({
    ...{ name, recorded: grouped(recorded), listed: other === undefined ? null : grouped(other) },
    ...{ isSame: recorded === other, columns },
  });
  const time = (name: string, seconds: number, other: string | undefined): Line => {
    const moment = localText(seconds, method);
    return line(
      name,
      moment,
      other && timeIn(other, review),
      cells && columnsOfTime(cells, moment, seconds),
    );
  };
  return [
    time(say('开始', 'From'), record.start, row?.start),
    time(say('结束', 'To'), record.end, row?.end),
    ...method.inputs.map(({ input, unit }, i) => {
      const value = inputs[input] ?? '';
      return line(
        `${namedInWords(input)} (${unit})`,
        value,
        row && listed[i],
        cells && columnsOfAmount(cells, value),
      );
    }),
    ...method.keys.map(({ key }, i) =>
      line(namedInWords(key), keys[key] ?? '', row && listed[method.inputs.length + i]),
    ),
    line(say('账户', 'Account'), record.account, row?.account),
    line(say('去重标签', 'Deduplication tag'), record.tag, row?.tag),
  ];
}

/**
 * `listed`: as in the list, and its table is not at hand. `unfound`: a time or an input does not stand in
 * its row of the table. `checked`: all of them do.
 */
export type RowIs = 'missing' | 'wrong' | 'listed' | 'unfound' | 'checked';

export function compareRow(
  review: Review,
  reviewed: Reviewed,
  row: ListedRow | undefined,
  cells: string[] | undefined,
): RowIs {
  if (!row) return 'missing';
  const lines = linesOf(review, reviewed, row, cells);
  if (!lines.every(({ isSame }) => isSame)) return 'wrong';
  if (!cells) return 'listed';
  return lines.some(({ columns }) => columns?.length === 0) ? 'unfound' : 'checked';
}
