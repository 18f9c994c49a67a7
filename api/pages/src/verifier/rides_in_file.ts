// Finds the records whose rides stand in a file that somebody has sent: a list with the numbers of records, or
// rows of the provider's own table.
import { localText } from '../parts/evaluate.js';
import { shownRowsOf } from '../parts/table_file.js';
import type { TableRow } from '../parts/workbook.js';
import { type Review, type Reviewed, givenBy } from './review.js';
import { columnsOfAmount, columnsOfTime } from './trace.js';

export interface FoundRides {
  records: number[];
  /** Lines that fit several records. Nobody can tell which one is meant. */
  unclear: number[];
  /** Lines that fit none. */
  unknown: number[];
  hiddenRows?: number;
}

/**
 * The records that a list names, such as part of `rows.csv`. Working papers have rows for all that was looked at,
 * so only those count that were to be left out. Null if it is no such list.
 */
function namedIn([heading, ...rows]: TableRow[], { batch }: Review): FoundRides | null {
  const column = (name: string): number =>
    heading?.cells.findIndex((cell) => cell.replace('\uFEFF', '') === name) ?? -1;
  const [of, record, finding] = [column('batch'), column('record'), column('finding')];
  if (of < 0 || record < 0) return null;
  const own = rows.filter(
    ({ cells }) => cells[of] === batch.id && (finding < 0 || cells[finding] === 'except'),
  );
  const isRecord = ({ cells }: TableRow): boolean =>
    /^\d+$/.test(cells[record] ?? '') && Number(cells[record]) < batch.count;
  return {
    records: [...new Set(own.filter(isRecord).map(({ cells }) => Number(cells[record])))].sort(
      (a, b) => a - b,
    ),
    unclear: [],
    unknown: own.filter((row) => !isRecord(row)).map(({ line }) => line),
  };
}

/** The times of day in a row, as `08:07`, in the zone of the methodology. */
function clocksIn(cells: string[], { method }: Review): Set<string> {
  const clocks = new Set<string>();
  for (const cell of cells) {
    const isUnix = /^\d{10}(\d{3})?$/.test(cell);
    const hasZone = /:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)$/.test(cell);
    const seconds = isUnix
      ? Number(cell.slice(0, 10))
      : hasZone
        ? Math.floor(Date.parse(cell) / 1000)
        : NaN;
    const [, hour = '', minute = ''] = /(\d{1,2}):(\d{2})/.exec(cell) ?? [];
    if (seconds) clocks.add(localText(seconds, method).slice(11, 16));
    else if (hour) clocks.add(`${hour.padStart(2, '0')}:${minute}`);
  }
  return clocks;
}

/** Whether both times and all amounts of the ride stand in the row. */
function isIn(cells: string[], { record }: Reviewed, { method }: Review): boolean {
  const has = (seconds: number): boolean =>
    columnsOfTime(cells, localText(seconds, method), seconds).length > 0;
  const { inputs } = givenBy(method, record);
  return (
    has(record.start) &&
    has(record.end) &&
    Object.values(inputs).every((value) => columnsOfAmount(cells, value).length > 0)
  );
}

/** The records whose times and amounts stand in rows of a table. */
function describedIn(rows: TableRow[], review: Review): FoundRides {
  const byClock = new Map<string, Reviewed[]>();
  for (const reviewed of review.records) {
    const clock = localText(reviewed.record.start, review.method).slice(11, 16);
    byClock.set(clock, [...(byClock.get(clock) ?? []), reviewed]);
  }
  const found: FoundRides = { records: [], unclear: [], unknown: [] };
  for (const { line, cells } of rows) {
    const clocks = clocksIn(cells, review);
    const possible = [...clocks].flatMap((clock) => byClock.get(clock) ?? []);
    const fitting = possible.filter((reviewed) => isIn(cells, reviewed, review));
    const [only] = fitting;
    if (fitting.length === 1 && only) found.records.push(only.index);
    else if (fitting.length) found.unclear.push(line);
    else if (clocks.size) found.unknown.push(line); // others are headings
  }
  found.records = [...new Set(found.records)].sort((a, b) => a - b);
  return found;
}

export async function findRides(file: File, review: Review): Promise<FoundRides> {
  const { rows, hiddenRows } = await shownRowsOf(file);
  return { ...(namedIn(rows, review) ?? describedIn(rows, review)), hiddenRows };
}
