// Proposes which rows and columns of a table of bills start unticked, and says why.
import { say, sum } from '../text.js';
import { type Span, unitsIn } from './quantities.js';
import {
  type Choices,
  type Table,
  type ValueOf,
  amountName,
  groupsOf,
  isNumber,
  money,
  reading,
} from './table.js';
import type { Column, Part, Row } from './table_parts.js';

const never: [RegExp, zh: string, en: string][] = [
  [/无功|reactive|kvar/i, '无功电量', 'reactive energy'],
  [
    /反向|上网|光伏|发电(?!机)|售电|feed.?in|export|solar|generated/i,
    '上网或自发电量',
    'fed in or generated',
  ],
  [/供热量|售热|外供/, '可能是对外供出的量', 'may have been supplied to others'],
  [/累计|cumulat|running|to.date|\bytd\b/i, '累计数', 'a running total'],
  [/其中|分表|of which|thereof|sub.?meter/i, '已含在其他数里', 'part of another amount'],
  [
    /[平日月人]均|最[大小高低]|需量|average|\b(mean|max|min|demand)\b/i,
    '平均值或极值',
    'an average or an extreme',
  ],
  [
    /去年|上[年月期]|同期|同比|环比|计划|预算|定额|last year|previous|budget|\bplan(ned)?\b/i,
    '不是本期实际用量',
    'not the use of this period',
  ],
];
export const totalWords =
  /[合总小共] ?计|总($|[ )表量用电和])|季度|[全半]年|\b((sub)?total|sum|q[1-4])\b/i;
export const byWords = ({ name }: Part): string =>
  never.flatMap(([words, zh, en]) => (words.test(name) ? say(zh, en) : []))[0] ?? '';

/** A span between two readings may begin or end a day outside. */
function byDates({ span }: Part, [from, to]: Span): string {
  if (span && (span[1] < from || span[0] > to)) return say('不在清单时段内', 'outside the period');
  return span && (span[0] < from - 1 || span[1] > to + 1)
    ? say('有一部分不在清单时段内', 'partly outside the period')
    : '';
}

/**
 * The parts that equal the sum of a run beside them, or of all others. March is not the sum of January and February.
 * Totals stand either above or below their parts: the side that explains more wins, so a coincidence within a run does not.
 */
function sumsAmong<T extends Part>(parts: T[], valueOf: (part: T) => bigint): T[] {
  const covers = ({ span }: T, other?: T): boolean =>
    !span || !other?.span || (span[0] <= other.span[0] && span[1] >= other.span[1]);
  const positive = parts.filter((part) => valueOf(part) > 0n);
  const [below = [], above = []] = [positive, [...positive].reverse()].map((inOrder) => {
    const [found, kept, starts] = [[] as T[], [] as T[], new Map([[0n, 0]])];
    let total = 0n;
    for (const part of inOrder) {
      const start = starts.get(total - valueOf(part)) ?? kept.length;
      if (kept.length - start > 1 && covers(part, kept[start]) && covers(part, kept.at(-1)))
        found.push(part);
      else starts.set((total += valueOf(part)), kept.push(part));
    }
    return [
      ...found,
      ...kept.filter(
        (part) =>
          kept.length > 2 &&
          valueOf(part) * 2n === total &&
          covers(part, kept[0]) &&
          covers(part, kept.at(-1)),
      ),
    ];
  });
  return sum(above.map(valueOf)) > sum(below.map(valueOf)) ? above : below;
}

const unnamed = (): string => say('未识别出排放源', 'names no known source');
const isSum = (): string => say('等于其他几项之和', 'equals the sum of others');
const isRead = (): string => say('表的读数', 'meter readings');
const noAmount = (): string => say('不是用量', 'not an amount');

/** The reasons found so far. A part keeps its first one. */
function openReasons(valueOf: ValueOf) {
  const why = new Map<Part, string>();
  const leave = <T extends Part>(parts: T[], reason: (part: T) => string | false): void =>
    parts.forEach((part) => why.get(part) || why.set(part, reason(part) || ''));
  const left = <T extends Part>(parts: T[]): T[] => parts.filter((part) => !why.get(part));
  const sumOf = (some: Row[], of: Column[]): bigint =>
    sum(of.map((column) => sum(some.map((row) => valueOf(row, column)))));
  return { why, leave, left, sumOf, valueOf };
}
type Reasons = ReturnType<typeof openReasons>;

/** Returns whether the columns name the sources. */
function leaveColumns({ leave, left }: Reasons, { columns, rows }: Table, period: Span): boolean {
  leave(columns, ({ role }) =>
    /opening|reading/.test(role) ? isRead() : /text|aside/.test(role) && noAmount(),
  );
  const [byColumn, hasAmounts] = [
    left(columns).some(({ sources }) => sources.length),
    left(columns).some(({ name }) => amountName.test(name)),
  ];
  leave(
    columns,
    (column) =>
      byWords(column) ||
      byDates(column, period) ||
      (rows.every((row) => /^0?$/.test(row.cells[column.at] ?? '')) && say('全是 0', 'only zeros')),
  );
  leave(
    columns,
    ({ sources, name, role, span }) =>
      (byColumn
        ? !sources.length
        : hasAmounts && role === 'amount' && !span && !amountName.test(name)) && unnamed(),
  );
  return byColumn;
}

/** Leaves out columns that follow from others. Returns groups that may still count something twice. */
function leaveDerivedColumns(
  { leave, left, sumOf }: Reasons,
  { columns, rows }: Table,
): Column[][] {
  return groupsOf(left(columns), ({ sources }) => sources.join()).flatMap((group) => {
    leave(
      group,
      ({ role }) =>
        role === 'computed' &&
        group.some((other) => other.role === 'amount') &&
        say('表里已有用量', 'the table states the amount'),
    );
    const sums = sumsAmong(left(group), (column) => sumOf(rows, [column]));
    leave(sums, isSum);
    const rest = left(group);
    return rest.length > 1 &&
      !sums.some((whole) => sumOf(rows, [whole]) === sumOf(rows, rest)) &&
      new Set(rest.flatMap(({ span }) => span?.[1] ?? [])).size < rest.length
      ? [rest]
      : [];
  });
}

/** Returns whether the rows name the sources. */
function leaveRows({ leave }: Reasons, rows: Row[], counted: Column[], byColumn: boolean): boolean {
  const second = rows.findIndex(
    ({ cells }) =>
      !cells.some(isNumber) &&
      counted.some(
        ({ at }) =>
          amountName.test(cells[at] ?? '') ||
          unitsIn(cells[at] ?? '').length ||
          (byColumn && unitsIn(cells[0] ?? '').length),
      ),
  );
  leave(second < 0 ? [] : rows.slice(second), () => say('属于另一个表头', 'under another heading'));
  const byRow = !byColumn && rows.some(({ sources }) => sources.length);
  leave(
    rows,
    (row) =>
      byWords(row) || (byRow && !row.sources.length && !totalWords.test(row.name) && unnamed()),
  );
  if (!counted.some(({ role }) => role === 'computed'))
    leave(rows, ({ name }) =>
      reading.test(name) ? isRead() : byRow && money.test(name) && noAmount(),
    );
  return byRow;
}

/**
 * A negative row reverses a bill. It is left out if that bill is, or the amount would be subtracted twice. Otherwise
 * it stays and gets a warning, whatever its status: 红冲 marks both bills and their reversals.
 */
function leaveVoided({ leave, sumOf }: Reasons, rows: Row[], counted: Column[]): void {
  const amountOf = (row: Row): bigint => sumOf([row], counted);
  const sizeOf = (row: Row): string => `${row.sources} ${amountOf(row) ** 2n}`;
  for (const same of groupsOf(rows, sizeOf)) {
    const voided = same.filter((row) => row.isVoided && amountOf(row) >= 0n);
    const reversals = same.filter((row) => amountOf(row) < 0n).slice(0, voided.length);
    leave(voided, () => say('已作废', 'voided'));
    leave(reversals, () => say('冲销已作废的行', 'reverses a voided row'));
  }
}

function leaveTotals(
  { leave, left, sumOf, valueOf }: Reasons,
  { columns, rows }: Table,
  counted: Column[],
  byRow: boolean,
): void {
  for (const group of groupsOf(left(rows), ({ sources }) => (byRow ? sources.join() : ''))) {
    const [totals, parts] = [
      group.filter(({ name }) => totalWords.test(name)),
      group.filter(({ name }) => !totalWords.test(name)),
    ];
    if (sumOf(parts, counted) || (byRow && !group[0]?.sources.length))
      leave(totals, () => say('合计行', 'a total'));
    // Parts that add up to a named total have no other sum among them.
    const isWhole = (column: Column, all = sumOf(parts, [column])): boolean =>
      all > 0n && column.role === 'amount' && totals.some((row) => valueOf(row, column) === all);
    if (!totals.length || !columns.some((column) => isWhole(column)))
      leave(
        counted.flatMap((column) => sumsAmong(left(group), (row) => valueOf(row, column))),
        isSum,
      );
  }
}

function leaveByDates(
  { leave }: Reasons,
  { title, rows }: Table,
  counted: Column[],
  period: Span,
): void {
  const isDated = rows.filter(({ span }) => span).length * 2 > rows.length;
  const byTitle = !isDated && !counted.some(({ span }) => span) ? byDates(title, period) : '';
  leave(rows, (row) =>
    row.span
      ? byDates(row, period)
      : isDated
        ? say('其他行有日期，这一行没有', 'has no date, unlike the other rows')
        : byTitle,
  );
  leave(
    groupsOf(rows, ({ cells }) => cells.join()).flatMap((same) => same.slice(1)),
    ({ span }) => span !== null && say('与前面的行重复', 'repeats an earlier row'),
  );
}

/** Why rows and columns start unticked. `rivals` are columns that may count the same thing twice. */
export function reasonsIn(table: Table, period: Span, choices: Choices, valueOf: ValueOf) {
  const { columns, rows } = table;
  const reasons = openReasons(valueOf);
  const { why, leave } = reasons;
  const byColumn = leaveColumns(reasons, table, period);
  const rivals = leaveDerivedColumns(reasons, table);
  const counted = columns.filter(
    (column) => (choices[`column ${column.at}`] ?? (why.get(column) ? 'off' : 'on')) === 'on',
  );
  leave(rivals.flat(), () => say('可能与另一列重复', 'may overlap another column'));
  const byRow = leaveRows(reasons, rows, counted, byColumn);
  leaveVoided(reasons, rows, counted);
  leaveTotals(reasons, table, counted, byRow);
  leaveByDates(reasons, table, counted, period);
  leave(rows, ({ isHidden = false }) => isHidden && say('在表格中被隐藏', 'hidden in the sheet'));
  return {
    why,
    byRow,
    rivals: rivals.filter((group) => !group.some(({ at }) => choices[`column ${at}`])),
  };
}
