// What a version of a factor set changes, and the days that it leaves without a factor.
import type { Document } from '../../../js/src/contract.js';
import type { FactorRow, FactorSet, Methodology, Source } from '../formula.js';
import { readAll } from '../node.js';
import { changesOf, without } from '../parts/changes.js';
import { statusName } from '../parts/documents.js';
import {
  type Gap,
  type Span,
  firstDayOf,
  gapsOf,
  graceDays,
  rowOn,
  seriesOf,
  spansOf,
} from '../parts/factor_rows.js';
import { colon, dateText, daysAfter, factorName, fromDay } from '../parts/proposal_words.js';
import { say, titleOf } from '../text.js';
import { translated } from '../translations.js';
import { rateText } from '../units.js';
import { localTime } from '../zone.js';
import {
  type Describe,
  type Description,
  type Row,
  fieldsOf,
  titleLabels,
  versioned,
} from './description.js';
import { type Setting, documentBefore, proveDocument } from './proven.js';

const daysAhead = 366;

function spanText(start: string, to?: string | null): string {
  const end = to && dateText(daysAfter(to, -1));
  return [start && fromDay(start), end && say(`至 ${end}`, `until ${end}`)]
    .filter(Boolean)
    .join(' ');
}

const valueText = (row: FactorRow): string =>
  [rateText(row.value, row.unit), spanText(firstDayOf(row), row.valid_to)]
    .filter(Boolean)
    .join(say('，', ', '));

function percentText(before: FactorRow | undefined, after: FactorRow): string {
  const [old, next] = [Number(before?.value), Number(after.value)];
  if (!old || old === next) return '';
  return `${next > old ? '+' : '−'}${((Math.abs(next - old) / old) * 100).toFixed(1)}%`;
}

const sourceText = ({ title, locator, status }: Source): string =>
  `${translated(title)} (${translated(locator)}; ${statusName(status)})`;

/** The fields that a row in words shows, also when they change. */
const worded = ['value', 'valid_from', 'valid_to', 'published', 'source', 'status'];

/** Those that it shows of a new row. */
const naming = ['row', 'quantity', 'where', 'year', 'unit', 'gas', 'rounded'];

/** What the name and the value of a new row leave out. A known series vouches for the names of its dimensions. */
function detailsOf(row: FactorRow & { rounded?: string }, isKnown: boolean): string[] {
  return [
    row.year === null
      ? say('不分年份', 'not yearly')
      : say(`登记年份 ${row.year}`, `filed under ${row.year}`),
    row.rounded === 'exact' ? '' : colon(say('取整', 'rounded'), `${row.rounded}`),
    isKnown ? '' : JSON.stringify(row.where),
    row.row,
  ];
}

function rowChanges(old: FactorRow[], next: FactorSet): Description {
  const raw: string[][] = [];
  const rows = next.rows.flatMap((row): Row[] => {
    const same = old.find((each) => each.row === row.row);
    if (same && !changesOf('', same, row).length) return [];
    const unworded = (each: object) => without(each, ...worded, ...(same ? [] : naming));
    raw.push(...changesOf(`rows[${row.row}]`, unworded(same ?? {}), unworded(row)));
    const before = same ?? rowOn(old, seriesOf(row), row.valid_from ?? `${row.year ?? 9999}-01-01`);
    const source = next.sources.find((each) => each.source === row.source)?.title ?? row.source;
    const facts = [
      percentText(before, row),
      translated(row.published),
      row.gas,
      translated(source),
      statusName(row.status),
      ...(same ? [] : detailsOf(row, Boolean(before))),
    ];
    return [
      {
        name: factorName(row),
        before: before && (same ? valueText(same) : rateText(before.value, before.unit)),
        after: valueText(row),
        below: facts.filter(Boolean).join(' · '),
      },
    ];
  });
  const removed = old
    .filter(({ row }) => !next.rows.some((each) => each.row === row))
    .map((row) => ({
      name: factorName(row),
      before: valueText(row),
      after: say('删除', 'removed'),
    }));
  return { rows: [...rows, ...removed], raw };
}

function sourceRows(old: Source[], next: Source[]): Row[] {
  return [...new Set([...next, ...old].map(({ source }) => source))].flatMap((name) => {
    const [before, after] = [old, next].map((list) => list.find(({ source }) => source === name));
    if (!changesOf('', before, after).length) return [];
    const text = after ? sourceText(after) : say('删除', 'removed');
    return [{ name: say('数据来源', 'Source'), before: before && sourceText(before), after: text }];
  });
}

/** From the oldest day that can still be reported, for a year or until the methodology is withdrawn. */
function reportableDays({ handling }: Methodology, listed: Document, today: string): string[] {
  const back = handling.report_within_days;
  const end = listed.withdrawn_from ? localTime(listed.withdrawn_from - 1).slice(0, 10) : '9';
  return Array.from({ length: back + daysAhead + 1 }, (_, n) => daysAfter(today, n - back)).filter(
    (date) => date <= end,
  );
}

function gapText(method: Methodology, { row, first, last }: Gap, today: string): string {
  const days =
    last === daysAfter(today, daysAhead)
      ? fromDay(first)
      : say(
          `${dateText(first)}至${dateText(last)}`,
          `from ${dateText(first)} to ${dateText(last)}`,
        );
  const [title, end] = [titleOf(method.title), dateText(daysAfter(today, graceDays))];
  return say(
    `“${title}”在${days}缺少可用的因子（${factorName(row)}）。这些天的记录只能用旧因子集，而旧因子集在本提案通过 ${graceDays} 天后失效（今天通过则到${end}）。此后报送的这些记录得不到积分。`,
    `“${title}” would lack a factor ${days} (${factorName(row)}). Those days need the old set, which ends ${graceDays} days after this passes: on ${end} if it passes today. Reported later, they earn nothing.`,
  );
}

/** Each changed factor's values from today on, and on the earlier days that change. */
function dailyValues(
  old: FactorSet,
  next: FactorSet,
  today: string,
): { effects: Row[]; warnings: string[] } {
  const differs = ({ before, after }: Span): boolean => before?.value !== after?.value;
  const text = (row?: FactorRow): string =>
    row ? rateText(row.value, row.unit) : say('无', 'none');
  const effects: Row[] = [];
  const warnings: string[] = [];
  for (const [series, row] of new Map(old.rows.map((each) => [seriesOf(each), each]))) {
    const [name, spans] = [factorName(row), spansOf(series, old.rows, next.rows)];
    if (!spans.some(differs)) continue;
    for (const span of spans.filter((each) => differs(each) || !each.end || each.end > today))
      effects.push({
        name,
        before: differs(span) ? text(span.before) : undefined,
        after: text(span.after),
        below: spanText(span.first, span.end) || say('所有日期', 'on all days'),
      });
    if (spans.some((each) => differs(each) && each.before && each.after && each.first <= today))
      warnings.push(
        say(
          `“${name}”在今天或更早日期的数值也会改变，补报和更正将按变更后的数值计算。`,
          `“${name}” changes for days that have begun, so late files and corrections get another value.`,
        ),
      );
  }
  return { effects, warnings };
}

function setChanges(old: FactorSet | undefined, next: FactorSet): Description {
  const head = (set: object) => without(set, 'tanji', 'set', 'rows', 'sources');
  const { rows, raw } = rowChanges(old?.rows ?? [], next);
  const rest = fieldsOf(titleLabels(), head(old ?? {}), head(next));
  return {
    rows: [...rows, ...sourceRows(old?.sources ?? [], next.sources), ...rest.rows],
    raw: [...raw, ...rest.raw],
  };
}

/** Nothing proves that the node lists every methodology, so the lack of a gap is only told. */
export async function describeFactors(next: FactorSet, { today }: Setting): Promise<Describe> {
  const whole = (): Description => setChanges(undefined, next);
  const listed = await documentBefore('factors', next.set);
  if (!listed) return () => ({ ...whole(), ref: next.set });
  const old = await proveDocument<FactorSet>('factors', listed);
  const methods = await readAll<Document>('v1/methodologies');
  const gaps: [Methodology, Gap][] = [];
  for (const each of methods) {
    const method = await proveDocument<Methodology>('methodologies', each);
    for (const gap of gapsOf(method, [old, next], reportableDays(method, each, today)))
      gaps.push([method, gap]);
  }
  const kept = next.rows.filter((row) => old.rows.some((each) => !changesOf('', each, row).length));
  return () => {
    const found = versioned(next.set, listed.ref, setChanges(old, next), whole);
    const covered = say(
      `节点列出的 ${methods.length} 个方法学版本没有空档：仍可报送的日期和今后一年都不会失去因子。`,
      `No gap in the methodologies that the node lists (${methods.length}): days that can still be reported, and the coming year, keep a factor.`,
    );
    const assurances: Description['assurances'] = [];
    if (!found.rest)
      assurances.push(['checked', colon(say('不变的因子', 'Unchanged factors'), `${kept.length}`)]);
    if (!gaps.length) assurances.push(['told', covered]);
    const { effects, warnings } = dailyValues(old, next, today);
    return {
      ...found,
      assurances,
      effects,
      warnings: [...warnings, ...gaps.map(([method, gap]) => gapText(method, gap, today))],
    };
  };
}
