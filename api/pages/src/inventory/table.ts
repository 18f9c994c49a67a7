// A table of bills as it was read: its title, columns and rows, with what their words and dates suggest.
import { type TableRow, dateText } from '../parts/workbook.js';
import { say } from '../text.js';
import { dayMs } from '../zone.js';
import { isStatusColumn, isVoided } from './bill_status.js';
import { sourcesIn } from './named.js';
import {
  type DecimalMark,
  type Span,
  decimals,
  doubtful,
  hull,
  isUnit,
  one,
  quantityIn,
  spanIn,
  unitsIn,
} from './quantities.js';
import type { Column, Part, Row } from './table_parts.js';
import { typed } from './units.js';

/** By `row LINE`, `column AT`, `role AT`, `cell LINE AT`, `source ITEM`, `unit ITEM` and `mark`. A tick is `on` or `off`. */
export type Choices = { [what: string]: string | undefined };
export type Bill = { name: string; rows: TableRow[] };
/** The number in a cell, or 0. */
export type ValueOf = (row: Row, column: Column) => bigint;
/** `unclear` is a number whose decimal mark the table leaves open. */
export type Table = { title: Part; columns: Column[]; rows: Row[]; unclear?: string };

export const amountName = /用量|数量|消耗|消费量|电量|气量|amount|usage|quantity|consum|\bused\b/i;
const dates =
  /^(年|月|日|年度|年份|月份|年月|期间|账期|year|month|day|period)$|(日期|时间|年月|月份|周期)$|\b(date|time)$/i;
const meter = /^([电水气]表|meter)$|[表户房铺室]号|表计|示数类型|\bmeter (no\.?|number|id|name)/i;
const multiplier = /倍率|multipl/i;
const unitColumn = /^(计量)?单位$|^units?$/i;
const remark = /备注|说明|\b(notes?|remarks?|comments?)\b/i;
const aside =
  /^(序号|no\.?|#|id)$|编号|电话|手机|phone|人数|面积|天数|[率比%]\)?$|因[数子]|\b(people|area|days|factor)\b/i;
export const reading = /读数|示数|表底|抄表(?!电量)|止码|起码|reading/i;
export const opening = /上[期月次]|起|期初|previous|start|last|opening/i;
export const money =
  /(^|[^消耗])费用?(合计|总计)?($| ?\()|[价款额税]($| ?\()|[元¥$£€]\/|支出|成本|\b(cost|price|charge|tax|paid)/i;

export const isBlank = (cell = ''): boolean => /^([-–—/]*|无|n\/?a)$/i.test(cell);
export const isNumber = (cell = ''): boolean =>
  Boolean(quantityIn(cell, '.') ?? quantityIn(cell, ','));
export const filled = (cells: string[] = []): number => cells.filter(Boolean).length;

export function groupsOf<T>(all: T[], keyOf: (each: T) => string): T[][] {
  const groups = new Map<string, T[]>();
  for (const each of all) if (!groups.get(keyOf(each))?.push(each)) groups.set(keyOf(each), [each]);
  return [...groups.values()];
}

/** A heading has no numbers, except a run of years or months. */
function isWords(cells: string[]): boolean {
  const numbers = cells.filter(isNumber).map(Number);
  const isRun = numbers.every((each, n) => !n || Math.abs(each - (numbers[n - 1] ?? 0)) === 1);
  const areYears =
    numbers.every((each) => each > 2000 && each < 2100) &&
    (numbers.length > 1 || cells.some((cell) => unitColumn.test(cell)));
  return !numbers.length || (isRun && (areYears || numbers.length > 5) && !cells.some(isUnit));
}

/** The rows `[from, to)` of the heading: the widest row of words above the amounts, and rows that continue it. */
function headingIn(rows: string[][]): [from: number, to: number] {
  const widest = Math.max(0, ...rows.filter((cells) => !isWords(cells)).map(filled));
  const first = rows.findIndex(
    (cells) =>
      !isWords(cells) &&
      (filled(cells) > 2 || !/([户编账表]号|\b(no\.?|number|id)|:)$/i.test(cells[0] ?? '')),
  );
  const widths = rows
    .slice(0, Math.max(first, 0))
    .map((cells) =>
      isWords(cells) && !cells.some((cell) => /^[^(]*:|^n\/?a$/i.test(cell))
        ? filled(cells) + Number(amountName.test(cells.join())) / 2
        : 0,
    );
  const width = Math.max(0, ...widths);
  if (width < Math.min(widest, 2) || !width) return [0, 0];
  const continues = (n: number): boolean =>
    n < first &&
    (widths[n - 1] ?? 0) >= 2 &&
    (rows[n] ?? []).every(
      (cell, at) =>
        at > (rows[n - 1] ?? []).findIndex(Boolean) ||
        !cell ||
        cell === rows[n - 1]?.[at] ||
        unitColumn.test(cell),
    );
  let [from, to] = [widths.indexOf(width), widths.indexOf(width) + 1];
  while (continues(from)) from -= 1;
  while (continues(to)) to += 1;
  return [from, to];
}

const yearAt = (day: number): number => new Date(day * dayMs).getUTCFullYear();

/** What a month without a year means. */
interface Calendar {
  period: Span;
  /** The year that the table named last. It holds for the months below it. */
  year: number;
}

const spanOf = (text: string, { period, year }: Calendar): Span | null =>
  spanIn(
    text,
    (month) => year || yearAt(period[month > new Date(period[0] * dayMs).getUTCMonth() ? 0 : 1]),
  );

const partOf = (name: string, calendar: Calendar): Part => ({
  name,
  sources: sourcesIn(name),
  units: unitsIn(name),
  span: spanOf(name.replace(/^(1[0-2]|\d)$/, '$1月'), calendar),
});

const named = (columns: Column[], pattern: RegExp): Column[] =>
  columns.filter(({ name }) => pattern.test(name));

/** Sets the calendar's year if the title names one. */
function titleIn(words: string[], calendar: Calendar): Part {
  const title = partOf(words.filter(Boolean).join(' '), calendar);
  if (title.span?.[0] === title.span?.[1]) title.span = null; // a single day is that of the export
  if (
    title.span &&
    yearAt(title.span[0]) === yearAt(title.span[1]) &&
    /20\d\d(年|\b(?![-/.]))/.test(title.name)
  )
    calendar.year = yearAt(title.span[0]);
  return title;
}

/** `values` are the column's cells below the heading. */
function roleOf({ name, units }: Part, values: (string | undefined)[]): Column['role'] {
  const isId =
    values.length > 2 &&
    /^\d{8,}$/.test(values[0] ?? '') &&
    values.every((cell) => cell === values[0]);
  const isAside =
    isId ||
    isStatusColumn(name) ||
    [dates, meter, multiplier, aside, money].some((each) => each.test(name)) ||
    units[0]?.kind === 'money';
  const isText =
    !values.some(isNumber) &&
    (isAside ||
      !(amountName.test(name) || units.length) ||
      !values.some((cell) => /\d/.test(cell ?? '')));
  if (isText) return 'text';
  if (isAside) return 'aside';
  if (!reading.test(name)) return 'amount';
  return opening.test(name) ? 'opening' : 'reading';
}

function columnsIn(
  heading: string[][],
  body: TableRow[],
  calendar: Calendar,
  choices: Choices,
): Column[] {
  const length = body.reduce(
    (width, { cells }) => Math.max(width, cells.findLastIndex(Boolean) + 1),
    heading[0]?.length ?? 0,
  );
  return Array.from({ length }, (_, at): Column => {
    // A merged cell has its text in its first column.
    const words = heading.map(
      (names, n) => names[at] || (heading[n + 1]?.[at] && names.slice(0, at).findLast(Boolean)),
    );
    const part = partOf([...new Set(words)].filter(Boolean).join(' '), calendar);
    const values = body.map(({ cells }) => cells[at]);
    return { ...part, at, role: (choices[`role ${at}`] ?? roleOf(part, values)) as Column['role'] };
  });
}

/** A row that names a year sets the calendar's. */
function rowsIn(body: TableRow[], columns: Column[], calendar: Calendar): Row[] {
  const dated = named(columns, dates);
  const [unitAt] = named(columns, unitColumn);
  const remarks = named(columns, remark).map(({ at }) => at);
  return body.map(({ line, cells, isHidden }): Row => {
    const words = cells.filter(
      (cell, at) =>
        cell &&
        !isNumber(cell) &&
        at !== unitAt?.at &&
        (!remarks.includes(at) || /^([合总小]计|(sub)?total)$/i.test(cell)),
    );
    const written = dated.map(({ at, name }) =>
      (cells[at] ?? '')
        .replace(/^4\d{4}$/, (days) => dateText(Number(days)))
        .replace(/^\d\d?$/, /月|month/i.test(name) ? '$&月' : ''),
    );
    const texts = dated.length ? written : words;
    calendar.year = Number(/^20\d\d(?=年|$)/.exec(texts.find(Boolean) ?? '')?.[0] ?? calendar.year);
    const spans = texts.flatMap((text) => [spanOf(text, calendar)].filter((span) => span !== null));
    const [name, unit] = [words.join(' '), cells[unitAt?.at ?? -1] ?? ''];
    const units = [
      ...unitsIn(name.replace(/(^| )M3\b/, '')),
      ...(isBlank(unit) ? [] : isUnit(unit) ? unitsIn(unit) : [doubtful(unit)]),
    ]; // M3 names a meter
    return {
      line,
      isHidden,
      isVoided: isVoided(cells, columns),
      cells: [...cells],
      name,
      sources: sourcesIn(name),
      units,
      span: spans.find(([first, last]) => last - first > 26 && last - first < 32) ?? hull(spans),
    };
  });
}

/** A number whose decimal mark the other numbers leave open. */
function unclearNumberIn(rows: Row[], columns: Column[]): string | undefined {
  const numbers = rows.flatMap(({ cells }) =>
    columns.flatMap(({ at, role }) =>
      /[.,]/.test(cells[at] ?? '') && /amount|opening|reading/.test(role) ? (cells[at] ?? '') : [],
    ),
  );
  const onlyWith = (it: DecimalMark, other: DecimalMark): string | undefined =>
    numbers.find((cell) => quantityIn(cell, it) && !quantityIn(cell, other));
  const ambiguous = numbers.find((cell) => quantityIn(cell, '.') && quantityIn(cell, ','));
  const comma = onlyWith(',', '.');
  return comma || !onlyWith('.', ',') ? (ambiguous ?? comma) : undefined;
}

/** `1,200` without quotes in a file with commas is two cells. The amounts of such a row become questions. */
function markSplitNumbers(rows: Row[], columns: Column[], heading: string[][]): void {
  const isLong = ({ cells }: Row): boolean =>
    heading.length > 0 &&
    heading.every((names) => filled(cells.slice(names.length)) > 0) &&
    /(^|\t)\d{1,3}\t\d+(\.\d+)?(\t|$)/.test(cells.join('\t'));
  for (const row of rows.filter(isLong))
    row.cells = row.cells.map((cell, at) =>
      columns[at]?.role === 'amount' ? `${row.cells.slice(at).join()} ?` : cell,
    );
}

export function tableIn(bill: Bill, period: Span, choices: Choices): Table {
  const mark = (choices.mark ?? '.') as DecimalMark;
  // One cell with spaces in it was typed: `外购电 310 度`.
  const all = bill.rows.every(({ cells }) => filled(cells) < 2)
    ? bill.rows.map((row) => ({ ...row, cells: row.cells.join('').split(' ') }))
    : bill.rows;
  const [from, to] = headingIn(all.slice(0, 100).map(({ cells }) => cells));
  const heading = all.slice(from, to).map(({ cells }) => cells);
  const body = all
    .slice(to)
    .filter(({ cells }) => !heading.some((names) => names.join() === cells.join()));
  const calendar = { period, year: 0 };
  const title = titleIn([bill.name, ...all.slice(0, from).flatMap(({ cells }) => cells)], calendar);
  const columns = columnsIn(heading, body, calendar, choices);
  const rows = rowsIn(body, columns, calendar);
  const unclear = unclearNumberIn(rows, columns);
  markSplitNumbers(rows, columns, heading);
  addUsed({ title, columns, rows }, named(columns, meter), named(columns, multiplier), mark);
  return { title, columns, rows, unclear };
}

/** Adds a column with what was used between readings: those in one row, or a meter's reading and its last one. */
function addUsed(
  { columns, rows }: Table,
  meters: Column[],
  multipliers: Column[],
  mark: DecimalMark,
): void {
  const [width, starts, readings] = [
    columns.length,
    columns.filter(({ role }) => role === 'opening'),
    columns.filter(({ role }) => role === 'reading'),
  ];
  const inOrder = rows.every(({ span }) => span)
    ? [...rows].sort((a, b) => (a.span?.[1] ?? 0) - (b.span?.[1] ?? 0))
    : rows;
  const ends = new Map(rows.map((row) => [row, row.span?.[1]]));
  for (const [n, end] of readings.entries()) {
    const own = (all: Column[]): Column | undefined =>
      all.length === readings.length ? all[n] : (all.findLast(({ at }) => at < end.at) ?? all[0]);
    const [start, times, at] = [own(starts), own(multipliers), width + end.at];
    columns.push({
      ...end,
      at,
      role: 'computed',
      name: say(`${end.name}之差`, `Difference of ${end.name}`),
    });
    const last = new Map<string, Row>();
    for (const row of inOrder.filter(({ cells }) => !isBlank(cells[end.at]))) {
      const key = [row.sources, ...meters.map((each) => row.cells[each.at])].join();
      const before = start ? row : last.get(key);
      if (!row.isVoided) last.set(key, row);
      const texts = [
        before?.cells[(start ?? end).at] ?? '',
        row.cells[end.at] ?? '',
        times ? (row.cells[times.at] ?? '') : '1',
      ];
      const [first, second, factor] = texts.map((text) => quantityIn(text, mark)?.value);
      const isClear = first !== undefined && second !== undefined && factor && second >= first;
      row.cells[at] = !before
        ? '0'
        : isClear
          ? typed(((second - first) * factor) / one, decimals).replace('.', mark)
          : `${texts[0]} → ${texts[1]}${times ? ` × ${texts[2]}` : ''}`;
      if (!start && before && row.span) row.span = [ends.get(before) ?? row.span[0], row.span[1]];
    }
  }
}
