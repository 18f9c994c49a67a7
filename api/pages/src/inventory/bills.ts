// Adds up the ticked cells of a table of bills. What the person chose overrides each proposal.
import { say, sum } from '../text.js';
import { type Selection, amountNotes, doubtsIn, gapNotes, totalNotes } from './bill_doubts.js';
import { statusNote } from './bill_status.js';
import { reasonsIn } from './bill_ticks.js';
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
import { type Choices, type Table, groupsOf, isBlank } from './table.js';
import type { Column, Part, Row } from './table_parts.js';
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

/** A cell whose row and column are ticked. */
export interface Cell {
  row: Row;
  column: Column;
  key: string;
  text: string;
  quantity: ReturnType<typeof quantityIn>;
}

function itemsIn(cells: Cell[], title: Part, byRow: boolean, choices: Choices): Item[] {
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
  return groupsOf(amounts, ({ key }) => key).map((group) => {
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
}

/** Adds up the items of each source, in the unit of the form. */
function usedIn(items: Item[]): Used[] {
  return groupsOf(items, ({ source }) => source).flatMap((group): Used[] => {
    const parts = group.map(
      ({ total, unit }) => (quantityIn(total, '.')?.value ?? 0n) * BigInt(unit),
    );
    const amount = (sum(parts) + one / 2n) / one;
    const usual = usualSources.find(({ row }) => row === group[0]?.source);
    return usual && amount > 0n
      ? [{ row: usual.row, amount: typed(amount, unitOf(usual.unit).digits) }]
      : [];
  });
}

/** Reads cells with the person's corrections and decimal mark. */
function cellReader(rows: Row[], choices: Choices) {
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
  return { read, valueOf };
}

export type Proposal = ReturnType<typeof propose>;

/** `used` is null while a question is open. */
export function propose(table: Table, period: Span, choices: Choices) {
  const { title, columns, rows, unclear } = table;
  const { read, valueOf } = cellReader(rows, choices);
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
  const selection: Selection = { table, ticked, counted, valueOf };
  const items = itemsIn(cells, title, byRow, choices);
  const doubts = doubtsIn(selection);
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
  const notes = [
    rows.some(({ isHidden }) => isHidden) &&
      say(
        '表格中有隐藏或筛选掉的行，勾选后才会计入。',
        'The sheet has hidden or filtered rows. They count only if you tick them.',
      ),
    statusNote(ticked, columns),
    ...amountNotes(selection),
    ...gapNotes(selection, period),
    ...items.map(
      ({ name, total }) =>
        !isOpen &&
        Number(total) <= 0 &&
        say(`“${name}”的用量不大于零。`, `The amount of “${name}” is not above zero.`),
    ),
    ...(byRow || isMarkOpen ? [] : totalNotes(selection, why)),
  ].filter((note) => note !== false);
  const used = isOpen ? null : usedIn(taken);
  return { why, isOn, ticked, items, doubts, rivals, unread, notes, used };
}
