// What may be wrong in the ticked part of a table of bills: columns to ask about, and warnings.
import { say, sum } from '../text.js';
import { dayMs } from '../zone.js';
import { byWords, totalWords } from './bill_ticks.js';
import type { Span } from './quantities.js';
import { type Table, type ValueOf, amountName, groupsOf, isBlank, opening } from './table.js';
import type { Column, Part, Row } from './table_parts.js';

/** The rows and columns that count, after the person's choices. */
export interface Selection {
  table: Table;
  ticked: Row[];
  counted: Column[];
  valueOf: ValueOf;
}

/** The months of the period in which none of these parts is dated. None if no part has a date. */
function monthsWithout(parts: Part[], [from, to]: Span): string[] {
  const spans = parts.map(({ span }) => span).filter((span) => span !== null);
  const monthOf = (day: number): string => new Date(day * dayMs).toISOString().slice(0, 7);
  const months = groupsOf(
    Array.from({ length: spans.length && Math.min(to - from + 1, 366) }, (_, n) => from + n),
    monthOf,
  );
  return months
    .filter(
      (days) =>
        !spans.some(([first, last]) => first <= (days.at(-1) ?? 0) && last >= (days[0] ?? 0)),
    )
    .map(([day = 0]) => monthOf(day));
}

/** Whether values move in one direction, at least `least` times. Up to three meters may take turns. */
const isMonotonic = (values: bigint[], least: number): boolean =>
  [1, 2, 3].some((step) => {
    const changes = values
      .slice(step)
      .map((value, n) => value - (values[n] ?? 0n))
      .filter(Boolean);
    return (
      changes.length >= least * step && new Set(changes.map((change) => change > 0n)).size === 1
    );
  });

/** Whether several series rise at least `least` times between them, and none falls. */
function allRise(series: bigint[][], least: number): boolean {
  const changes = series
    .flatMap((values) => values.slice(1).map((value, n) => value - (values[n] ?? 0n)))
    .filter(Boolean);
  return changes.length >= least && changes.every((change) => change > 0n);
}

/** Why the values of a column may be identifiers or readings. A heading that names an amount needs more evidence. */
function doubtAbout(column: Column, rows: Row[], valueOf: ValueOf): string | false {
  const isNamed = amountName.test(column.name);
  const isCode =
    !isNamed &&
    !column.units.length &&
    rows.every(({ cells }) => /^(\d{6,}|0\d+)$/.test(cells[column.at] ?? ''));
  if (isCode) return say('这一列像是编号。', 'These look like identifiers.');
  const seriesBy = (keyOf: (row: Row) => unknown): bigint[][] =>
    groupsOf(rows, (row) => `${keyOf(row)}`).map((same) =>
      same.map((row) => valueOf(row, column)).filter(Boolean),
    );
  // One of the first columns may name the meter, and a running total may restart each day.
  const risesInGroups = (): boolean =>
    [0, 1, 2].some((at) =>
      allRise(
        seriesBy(({ cells }) => cells[at]),
        3,
      ),
    ) ||
    allRise(
      seriesBy(({ span }) => span),
      4,
    );
  // A meter that hardly ran shows a single small step.
  const creeps = (values: bigint[], [first = 0n] = values): boolean =>
    isMonotonic(values, 1) &&
    values.every((value) => (value - first) ** 2n * 10_000n < first ** 2n);
  return (
    (seriesBy(({ sources }) => sources).some(
      (values) => isMonotonic(values, isNamed ? 4 : 2) || (!isNamed && creeps(values)),
    ) ||
      (!isNamed && risesInGroups())) &&
    say(
      '数值只增不减或只减不增，像是读数或累计数。',
      'The values move in one direction only, as readings and running totals do.',
    )
  );
}

/** Whether two columns look like the readings of a meter at the start and at the end of each row. */
function arePair(start: Column, end: Column, rows: Row[], valueOf: ValueOf): boolean {
  if (
    start === end ||
    start.span ||
    end.span ||
    !/amount|opening/.test(start.role) ||
    !/amount|reading/.test(end.role)
  )
    return false;
  const pairs = rows
    .map((row) => [valueOf(row, start), valueOf(row, end)] as const)
    .filter(([, last]) => last);
  const mostly = (all: boolean[]): boolean => all.filter(Boolean).length * 3 > all.length * 2;
  if (mostly(pairs.slice(1).map(([first, last], n) => first !== last && first === pairs[n]?.[1])))
    return true;
  const isNamed = opening.test(start.name);
  if (!isNamed && (amountName.test(start.name) || byWords(start))) return false;
  if (isNamed ? end.role === 'reading' : start.sources.join() !== end.sources.join())
    return isNamed;
  return mostly(pairs.map(([first, last]) => first < last && last < first * 2n));
}

/** Why a column may not hold amounts. */
export function doubtsIn({
  table: { columns, rows },
  ticked,
  counted,
  valueOf,
}: Selection): Map<Column, string | false> {
  const isTicked = new Set(ticked);
  const evidence = rows.filter(
    (row) => !totalWords.test(row.name) && ((row.span && !row.isVoided) || isTicked.has(row)),
  );
  const doubts = new Map(
    counted.map((column) => [
      column,
      column.role === 'amount' && evidence.length > 0 && doubtAbout(column, evidence, valueOf),
    ]),
  );
  const sample = evidence.slice(0, 50);
  for (const used of columns.filter(
    (column) => counted.includes(column) || /opening|reading/.test(column.role),
  )) {
    const others = columns.filter(
      (other) => arePair(used, other, sample, valueOf) || arePair(other, used, sample, valueOf),
    );
    for (const column of others.length ? [used, ...others] : [])
      doubts.set(
        column,
        column.role === 'amount' &&
          say(
            '这一列和另一列像是前后两次读数。',
            'This column and another look like two readings of one meter.',
          ),
      );
  }
  return doubts;
}

/** Warns of numbers that should not be added up. */
export function amountNotes({ ticked, counted, valueOf }: Selection): (string | false)[] {
  const isPower = (text: string): boolean =>
    /\b[km]w\b(?![ ·*.-]?h)|千瓦(?![ ·]?小?时)/i.test(text);
  const acrossDates = ticked
    .slice(0, 50)
    .map((row) => counted.filter(({ span }) => span).map((column) => valueOf(row, column)));
  return [
    (counted.some(({ name }) => isPower(name)) || ticked.some((row) => row.cells.some(isPower))) &&
      say(
        '表中出现功率单位（kW）。功率不能当作电量相加，请先乘以每行的小时数。',
        'The table names power (kW). Power does not add up to energy: multiply it by the hours of each row first.',
      ),
    (acrossDates.some((values) => isMonotonic(values, 4)) || allRise(acrossDates, 4)) &&
      say(
        '有的行逐列只增不减或只减不增。如果是读数或累计数，不能相加。',
        'A row moves in one direction from column to column. Readings and running totals must not be added up.',
      ),
    ticked.some((row) => counted.some((column) => valueOf(row, column) < 0n)) &&
      say(
        '有的用量是负数，已从合计中扣减。如果是上网电量，请取消勾选这些行。',
        'Some amounts are negative, and lower the total. Untick those rows if they are power fed into the grid.',
      ),
  ];
}

/** Warns of missing months, amounts and dates. */
export function gapNotes(
  { table: { title }, ticked, counted }: Selection,
  period: Span,
): (string | false)[] {
  const hasBlank = ({ cells }: Row): boolean => counted.some(({ at }) => isBlank(cells[at]));
  const empty = [...new Set(ticked.filter(hasBlank).map(({ line }) => line))];
  const lines = `${empty.slice(0, 12).join(', ')}${empty.length > 12 ? ' …' : ''}`;
  const gaps = monthsWithout([...ticked, ...counted], period).join(', ');
  return [
    gaps !== '' && say(`勾选的行里没有这些月份：${gaps}。`, `No ticked row is dated in: ${gaps}.`),
    empty.length > 0 &&
      say(`第 ${lines} 行有空缺，没有计入用量。`, `Rows with a missing amount: ${lines}.`),
    ![title, ...counted].some(({ span }) => span) &&
      ticked.some(({ span }) => !span) &&
      say(
        '有的行没有日期，请确认它们属于清单时段。',
        'Some rows have no date. Check that they belong to the period.',
      ),
  ];
}

/** Warns of columns whose ticked rows differ from the totals that are proposed to leave out. */
export function totalNotes(
  { table: { rows }, ticked, counted, valueOf }: Selection,
  why: Map<Part, string>,
): (string | false)[] {
  return counted.map((column) => {
    const totals = rows
      .filter((row) => why.get(row) && totalWords.test(row.name))
      .map((row) => valueOf(row, column))
      .filter(Boolean);
    const differs =
      totals.length > 0 && !totals.includes(sum(ticked.map((row) => valueOf(row, column))));
    return (
      differs &&
      say(
        `“${column.name}”勾选各行之和与表里的合计不同。`,
        `The ticked rows of “${column.name}” differ from the table's own total.`,
      )
    );
  });
}
