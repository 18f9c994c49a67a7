// Proposes which rows and columns of a table count, and adds them up. What the person chose overrides each proposal.
import { say, sum } from '../text.js';
import { kindsOf } from './named.js';
import {
  type DecimalMark,
  type Span,
  type Unit,
  decimals,
  one,
  quantityIn,
  unitsIn,
  unitsOf,
} from './quantities.js';
import {
  type Choices,
  type Column,
  type Part,
  type Row,
  type Table,
  amountName,
  isBlank,
  isNumber,
  money,
  opening,
  reading,
} from './table.js';
import { typed, unitOf } from './units.js';
import { usualSources } from './usual.js';

/** `row` is a source of packs/inventories. `amount` is in the unit of the form. */
export type Used = { row: string; amount: string };

/** The ticked cells that have one source and one unit. `source` and `unit` are empty while they are a question. */
export type Item = {
  key: string;
  name: string;
  total: string;
  written: string;
  source: string;
  unit: string;
  units: Unit[];
};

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
const totalWords =
  /[合总小共] ?计|总($|[ )表量用电和])|季度|[全半]年|\b((sub)?total|sum|q[1-4])\b/i;
const byWords = ({ name }: Part): string =>
  never.flatMap(([words, zh, en]) => (words.test(name) ? say(zh, en) : []))[0] ?? '';

/** A span between two readings may begin or end a day outside. */
function byDates({ span }: Part, [from, to]: Span): string {
  if (span && (span[1] < from || span[0] > to)) return say('不在清单时段内', 'outside the period');
  return span && (span[0] < from - 1 || span[1] > to + 1)
    ? say('有一部分不在清单时段内', 'partly outside the period')
    : '';
}

/** The months of the period in which none of these parts is dated. None if no part has a date. */
function monthsWithout(parts: Part[], [from, to]: Span): string[] {
  const spans = parts.map(({ span }) => span).filter((span) => span !== null);
  const monthOf = (day: number): string => new Date(day * 86_400_000).toISOString().slice(0, 7);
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

function groupsOf<T>(all: T[], keyOf: (each: T) => string): T[][] {
  const groups = new Map<string, T[]>();
  for (const each of all) if (!groups.get(keyOf(each))?.push(each)) groups.set(keyOf(each), [each]);
  return [...groups.values()];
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

/** Why rows and columns start unticked. `rivals` are columns that may count the same thing twice. */
function reasonsIn(
  { title, columns, rows }: Table,
  period: Span,
  choices: Choices,
  valueOf: (row: Row, column: Column) => bigint,
) {
  const why = new Map<Part, string>();
  const leave = <T extends Part>(parts: T[], reason: (part: T) => string | false): void =>
    parts.forEach((part) => why.get(part) || why.set(part, reason(part) || ''));
  const left = <T extends Part>(parts: T[]): T[] => parts.filter((part) => !why.get(part));
  const sumOf = (some: Row[], of: Column[]): bigint =>
    sum(of.map((column) => sum(some.map((row) => valueOf(row, column)))));
  const [unnamed, isSum, isRead, noAmount] = [
    say('未识别出排放源', 'names no known source'),
    say('等于其他几项之和', 'equals the sum of others'),
    say('表的读数', 'meter readings'),
    say('不是用量', 'not an amount'),
  ];
  leave(columns, ({ role }) =>
    /opening|reading/.test(role) ? isRead : /text|aside/.test(role) && noAmount,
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
        : hasAmounts && role === 'amount' && !span && !amountName.test(name)) && unnamed,
  );
  const rivals = groupsOf(left(columns), ({ sources }) => sources.join()).flatMap((group) => {
    leave(
      group,
      ({ role }) =>
        role === 'computed' &&
        group.some((other) => other.role === 'amount') &&
        say('表里已有用量', 'the table states the amount'),
    );
    const sums = sumsAmong(left(group), (column) => sumOf(rows, [column]));
    leave(sums, () => isSum);
    const rest = left(group);
    return rest.length > 1 &&
      !sums.some((whole) => sumOf(rows, [whole]) === sumOf(rows, rest)) &&
      new Set(rest.flatMap(({ span }) => span?.[1] ?? [])).size < rest.length
      ? [rest]
      : [];
  });
  const counted = columns.filter(
    (column) => (choices[`column ${column.at}`] ?? (why.get(column) ? 'off' : 'on')) === 'on',
  );
  leave(rivals.flat(), () => say('可能与另一列重复', 'may overlap another column'));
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
      byWords(row) || (byRow && !row.sources.length && !totalWords.test(row.name) && unnamed),
  );
  if (!counted.some(({ role }) => role === 'computed'))
    leave(rows, ({ name }) =>
      reading.test(name) ? isRead : byRow && money.test(name) && noAmount,
    );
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
        () => isSum,
      );
  }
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
  return {
    why,
    byRow,
    rivals: rivals.filter((group) => !group.some(({ at }) => choices[`column ${at}`])),
  };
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
function doubtAbout(
  column: Column,
  rows: Row[],
  valueOf: (row: Row, column: Column) => bigint,
): string | false {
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
function arePair(
  start: Column,
  end: Column,
  rows: Row[],
  valueOf: (row: Row, column: Column) => bigint,
): boolean {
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

/** Proposes a source and a unit only if the table leaves one of each. The title's units count if no nearer one is written. */
function itemOf(
  key: string,
  name: string,
  total: bigint,
  named: string[],
  near: Unit[],
  far: Unit[],
  choices: Choices,
): Item {
  const fitting = (source: string): Unit[] =>
    (near.length ? near : far).filter(({ kind }) => kind && kindsOf(source).includes(kind));
  const possible = named.length > 1 ? named.filter((each) => fitting(each).length) : named;
  const source = choices[`source ${key}`] ?? (possible.length === 1 ? (possible[0] ?? '') : '');
  const [first, ...others] = fitting(source);
  const isClear =
    first &&
    others.every(({ size }) => size === first.size) &&
    others.length + 1 >= near.length &&
    far.every(({ kind }) => kind);
  const units = groupsOf(
    [...unitsOf(kindsOf(source)), ...fitting(source)],
    ({ size }) => `${size}`,
  ).flatMap((same) => same.slice(0, 1));
  const written = [...new Set((near.length ? near : far).map((unit) => unit.name))].join(', ');
  return {
    key,
    name,
    total: typed(total, decimals),
    written,
    source,
    units,
    unit: choices[`unit ${key}`] ?? (isClear ? `${first.size}` : ''),
  };
}

/** `used` is null while a question is open. */
export function propose(table: Table, period: Span, choices: Choices) {
  const { title, columns, rows, unclear } = table;
  const read = (row: Row, { at }: Column) =>
    quantityIn(
      choices[`cell ${row.line} ${at}`]?.normalize('NFKC').replace('。', '.').trim() ||
        (row.cells[at] ?? ''),
      (choices.mark ?? '.') as DecimalMark,
    );
  const values = new Map<Column, Map<Row, bigint>>();
  const valueOf = (row: Row, column: Column): bigint =>
    (
      values.get(column) ??
      values
        .set(column, new Map(rows.map((each) => [each, read(each, column)?.value ?? 0n])))
        .get(column)
    )?.get(row) ?? 0n;
  const { why, byRow, rivals } = reasonsIn(table, period, choices, valueOf);
  const isOn = (key: string, part: Part): boolean =>
    choices[key] ? choices[key] === 'on' : !why.get(part);
  const [counted, ticked] = [
    columns.filter((column) => isOn(`column ${column.at}`, column)),
    rows.filter((row) => isOn(`row ${row.line}`, row)),
  ];
  const cells = ticked.flatMap((row) =>
    counted.map((column) => ({
      row,
      column,
      key: `cell ${row.line} ${column.at}`,
      text: row.cells[column.at] ?? '',
      quantity: read(row, column),
    })),
  );
  const amounts = cells.flatMap(({ row, column, quantity }) => {
    const part = byRow && !column.sources.length ? row : column;
    const near = [...unitsIn(quantity?.unit ?? ''), ...row.units, ...column.units];
    return quantity
      ? {
          part,
          column,
          near,
          value: quantity.value,
          key: [
            part === row ? row.sources.join() || row.name : column.at,
            ...new Set(near.map(({ name }) => name)),
          ].join(' '),
        }
      : [];
  });
  const items = groupsOf(amounts, ({ key }) => key).map((group) => {
    const [{ key, part, column, near }] = group as [(typeof group)[number]];
    const names = [...new Set(group.map((each) => each.part.name))];
    const far = !near.length && /\(.*\)/.test(column.name) ? [] : title.units; // brackets may hold an unknown unit
    const sources =
      part.sources.length || byRow || choices[`column ${column.at}`] ? part.sources : title.sources;
    return itemOf(
      key,
      `${names.slice(0, 3).join(', ')}${names.length > 3 ? ' …' : ''}`,
      sum(group.map(({ value }) => value)),
      sources,
      near,
      far,
      choices,
    );
  });
  const evidence = rows.filter(
    (row) => !totalWords.test(row.name) && (row.span || isOn(`row ${row.line}`, row)),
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
  const isMarkOpen = Boolean(unclear) && !choices.mark;
  const unread = isMarkOpen
    ? []
    : cells.filter(({ key, text, quantity }) => (!quantity && !isBlank(text)) || key in choices);
  const taken = items.filter(({ source }) => source !== 'none');
  const isDoubted = columns.some((column) => doubts.get(column) && !choices[`role ${column.at}`]);
  const isOpen =
    isMarkOpen ||
    isDoubted ||
    rivals.length > 0 ||
    unread.some(({ quantity }) => !quantity) ||
    taken.some(({ source, unit }) => !source || !unit);
  const used = isOpen
    ? null
    : groupsOf(taken, ({ source }) => source).flatMap((group): Used[] => {
        const amount =
          (sum(
            group.map(({ total, unit }) => (quantityIn(total, '.')?.value ?? 0n) * BigInt(unit)),
          ) +
            one / 2n) /
          one;
        const usual = usualSources.find(({ row }) => row === group[0]?.source);
        return usual && amount > 0n
          ? [{ row: usual.row, amount: typed(amount, unitOf(usual.unit).digits) }]
          : [];
      });
  const empty = [...new Set(cells.filter(({ text }) => isBlank(text)).map(({ row }) => row.line))];
  const lines = `${empty.slice(0, 12).join(', ')}${empty.length > 12 ? ' …' : ''}`;
  const gaps = monthsWithout([...ticked, ...counted], period).join(', ');
  const isPower = (text: string): boolean =>
    /\b[km]w\b(?![ ·*.-]?h)|千瓦(?![ ·]?小?时)/i.test(text);
  const acrossDates = ticked
    .slice(0, 50)
    .map((row) => counted.filter(({ span }) => span).map((column) => valueOf(row, column)));
  const notes = [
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
    amounts.some(({ value }) => value < 0n) &&
      say(
        '有的用量是负数，已从合计中扣减。如果是上网电量，请取消勾选这些行。',
        'Some amounts are negative, and lower the total. Untick those rows if they are power fed into the grid.',
      ),
    gaps !== '' && say(`勾选的行里没有这些月份：${gaps}。`, `No ticked row is dated in: ${gaps}.`),
    empty.length > 0 &&
      say(`第 ${lines} 行有空缺，没有计入用量。`, `Rows with a missing amount: ${lines}.`),
    ![title, ...counted].some(({ span }) => span) &&
      ticked.some(({ span }) => !span) &&
      say(
        '有的行没有日期，请确认它们属于清单时段。',
        'Some rows have no date. Check that they belong to the period.',
      ),
    ...items.map(
      ({ name, total }) =>
        !isOpen &&
        Number(total) <= 0 &&
        say(`“${name}”的用量不大于零。`, `The amount of “${name}” is not above zero.`),
    ),
    ...(byRow ? [] : counted).map((column) => {
      const totals = rows
        .filter((row) => why.get(row) && totalWords.test(row.name))
        .map((row) => valueOf(row, column))
        .filter(Boolean);
      const differs =
        totals.length > 0 && !totals.includes(sum(ticked.map((row) => valueOf(row, column))));
      return (
        differs &&
        !isMarkOpen &&
        say(
          `“${column.name}”勾选各行之和与表里的合计不同。`,
          `The ticked rows of “${column.name}” differ from the table's own total.`,
        )
      );
    }),
  ].filter((note) => note !== false);
  return { why, isOn, ticked, items, doubts, rivals, unread, notes, used };
}
