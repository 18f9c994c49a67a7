// An inventory as somebody types it, and what the ledger gets of it.
import type { InventoryFile } from '../../../js/src/contract.js';
import { codeOfRegion } from '../regions.js';
import { say, sum } from '../text.js';
import { dayMs, localTime } from '../zone.js';
import { type Line, type Source, gramsOf } from './sums.js';
import { amountTyped, factorTyped, scaled, unitOf } from './units.js';

export interface DraftLine {
  source: Source;
  what: string;
  /** Of the ledger. The amount is in the larger one that people use, and the factor in kilograms for it. */
  unit: string;
  amount: string;
  factor: string;
  from: string;
}

export interface DraftCut {
  what: string;
  kilos: string;
}

export interface Draft {
  account: string;
  title: string;
  kind: InventoryFile['kind'];
  region: string;
  from: string;
  to: string;
  people: string;
  boundary: string;
  left_out: string;
  lines: DraftLine[];
  cuts: DraftCut[];
  verifier: string;
  report: string;
  replaces: string;
  /** The holder claims green certificates. It only chooses the proposed factor, and is not filed. */
  green?: boolean;
}

export const emptyDraft = (): Draft => {
  const year = Number(localTime(Date.now()).slice(0, 4)) - 1;
  return {
    ...{
      account: '',
      title: '',
      kind: 'place',
      region: '',
      from: `${year}-01-01`,
      to: `${year}-12-31`,
      people: '',
    },
    ...{ boundary: '', left_out: '', lines: [], cuts: [], verifier: '', report: '', replaces: '' },
  };
};

/** What is wrong, by the name of the field: `title`, `lines.0.amount`. */
export type Faults = Map<string, string>;

const linesMost = 60;
const cutsMost = 8;
const daysMost = 366;
export const gramsPerKilo = 3; // digits

const bytesIn = (text: string): number => new TextEncoder().encode(text).length;
const orNull = (text: string): string | null => text.trim() || null;

/** A checked line, or null if a part of it is missing or wrong. */
export function lineOf({ source, what, unit, amount, factor, from }: DraftLine): Line | null {
  const [units, micrograms] = [amountTyped(amount, unit), factorTyped(factor, unit)];
  return units && micrograms
    ? { source, what: what.trim(), unit, amount: units, factor: micrograms, from: from.trim() }
    : null;
}

/** The sum of what can be computed so far. */
export const sumOf = (lines: DraftLine[]): bigint =>
  sum(lines.flatMap((line) => lineOf(line) ?? []).map(gramsOf));

/** Grams a day between which nearly all inventories of a kind lie. A wrong unit is a factor of 1,000 or more. */
const plausible = { place: [1e3, 2e8], event: [1e3, 1e10], company: [1e3, 1e11] } as const;

/** A warning if the sum is unusual for this kind and period. */
export function implausible({ kind, from, to, lines }: Draft): string {
  const [daily, [least, most]] = [
    Number(sumOf(lines)) / ((Date.parse(to) - Date.parse(from)) / dayMs + 1),
    plausible[kind],
  ];
  if (daily > 0 && daily < least)
    return say(
      '合计明显偏小：每天不到 1 公斤。请核对单位（度还是万度）和时段。',
      'The total is unusually small: less than 1 kg a day. Check the units (kWh or MWh) and the period.',
    );
  return daily > most
    ? say(
        `合计明显偏大：每天超过 ${most / 1e6} 吨。请核对单位，以及是否把表的读数当成了用量。`,
        `The total is unusually large: more than ${most / 1e6} t a day. Check the units, and that no meter reading counts as an amount.`,
      )
    : '';
}

const peopleMost = 999_999_999;

/** Null if nobody has said it, or if it is no number of people. */
export function peopleOf({ people }: Draft): number | null {
  const typed = Number(scaled(people, 0) ?? 0);
  return typed > 0 && typed <= peopleMost ? typed : null;
}

class Reader {
  faults: Faults = new Map();

  fault(field: string, why: string): void {
    if (!this.faults.has(field)) this.faults.set(field, why);
  }

  text(field: string, text: string, most: number, isNeeded = true): void {
    // eslint-disable-next-line no-control-regex
    if (/[\0-\x1f\x7f]/.test(text)) this.fault(field, say('请勿换行', 'Use a single line'));
    if (isNeeded && !text.trim()) this.fault(field, say('请填写', 'Required'));
    if (bytesIn(text.trim()) > most) {
      this.fault(
        field,
        say(
          `内容过长，最多约 ${Math.floor(most / 3)} 个汉字`,
          `Too long: at most ${most} characters`,
        ),
      );
    }
  }

  pattern(field: string, text: string, form: RegExp, why: string): void {
    if (text && !form.test(text)) this.fault(field, why);
  }
}

function checkPeriod(reader: Reader, { from, to }: Draft): void {
  const days = (Date.parse(to) - Date.parse(from)) / dayMs + 1;
  if (!from) reader.fault('from', say('请选择开始日期', 'Choose a start date'));
  if (!to) reader.fault('to', say('请选择结束日期', 'Choose an end date'));
  if (days < 1)
    reader.fault('to', say('结束日期不能早于开始日期', 'The end date is before the start date'));
  if (days > daysMost) reader.fault('to', say('最长一年', 'The period cannot exceed one year'));
  if (to > localTime(Date.now()).slice(0, 10))
    reader.fault('to', say('不能晚于今天', 'The date cannot be in the future'));
}

/** Some write a decimal comma. */
const numberFault = (typed: string, digits: number): string => {
  if (/[,，]/.test(typed)) return say('小数点请写成“.”', 'Enter a decimal point, not a comma');
  return digits
    ? say(`请填数字，最多 ${digits} 位小数`, `Enter a number with at most ${digits} decimals`)
    : say('请填数字，不带小数', 'Enter a whole number');
};

function checkLine(reader: Reader, line: DraftLine, n: number): void {
  const at = (field: string): string => `lines.${n}.${field}`;
  const { name, one = name, digits } = unitOf(line.unit);
  reader.text(at('what'), line.what, 128);
  reader.text(at('unit'), line.unit, 32);
  if (line.source === 'power' && line.unit !== 'Wh')
    reader.fault(at('unit'), say('用电以度计', 'Power is in kWh'));
  reader.text(at('from'), line.from, 128);
  if (amountTyped(line.amount, line.unit) === null) {
    reader.fault(
      at('amount'),
      line.amount ? numberFault(line.amount, digits) : say('请填用量', 'Enter the amount'),
    );
  }
  if (factorTyped(line.factor, line.unit) === null) {
    reader.fault(
      at('factor'),
      line.factor
        ? numberFault(line.factor, 9 - digits)
        : say(`每${one}排放多少千克？`, `How many kilograms for each ${one}?`),
    );
  }
}

export interface Checked {
  /** Null as long as there are faults. */
  body: InventoryFile | null;
  faults: Faults;
}

export function check(draft: Draft): Checked {
  const reader = new Reader();
  const region = codeOfRegion(draft.region.trim());
  reader.text('title', draft.title, 128);
  reader.text('region', draft.region, 64);
  reader.pattern(
    'region',
    region,
    /^(\d{6}|[A-Z]{2})$/,
    say(
      '请填地名或六位代码',
      'Enter the name of a place in China, its six digits, or a code such as GB',
    ),
  );
  checkPeriod(reader, draft);
  if (draft.people.trim() && !peopleOf(draft))
    reader.fault('people', say('请填整数', 'Enter a whole number'));
  reader.text('account', draft.account, 32);
  reader.pattern(
    'account',
    draft.account.trim(),
    /^([0-9a-f]{32}|[a-z][a-z0-9-]{1,31})$/,
    say(
      '成员的简称，或场所账户的 32 位编号',
      "A member's short name, or a venue's 32-digit account ID",
    ),
  );
  reader.text('boundary', draft.boundary, 512);
  reader.text('left_out', draft.left_out, 512, false);
  reader.pattern(
    'verifier',
    draft.verifier.trim(),
    /^[a-z][a-z0-9-]{1,31}$/,
    say('核查机构的简称', 'The short name of a member'),
  );
  reader.pattern(
    'report',
    draft.report.trim(),
    /^[0-9a-f]{64}$/,
    say('64 位哈希', 'A digest has 64 digits'),
  );
  reader.pattern(
    'replaces',
    draft.replaces.trim(),
    /^[0-9a-f]{32}$/,
    say('清单编号有 32 位', 'An inventory has 32 digits'),
  );
  if (!draft.lines.length)
    reader.fault('lines', say('请至少添加一项排放', 'Add at least one source'));
  if (draft.lines.length > linesMost)
    reader.fault(
      'lines',
      say(`最多 ${linesMost} 项，请合并一些`, `At most ${linesMost} lines: please combine some`),
    );
  draft.lines.forEach((line, n) => checkLine(reader, line, n));
  if (draft.cuts.length > cutsMost)
    reader.fault('cuts', say(`最多 ${cutsMost} 项`, `There can be ${cutsMost} at most`));
  draft.cuts.forEach(({ what, kilos }, n) => {
    reader.text(`cuts.${n}.what`, what, 128);
    if (scaled(kilos, gramsPerKilo) === null)
      reader.fault(
        `cuts.${n}.kilos`,
        say('请填多少千克，最多 3 位小数', 'How many kilograms, with at most 3 decimals?'),
      );
  });
  return { body: reader.faults.size ? null : bodyOf(draft, region), faults: reader.faults };
}

/** REQUIRES: the draft has no faults. Its members have the order of the contract. */
const bodyOf = (draft: Draft, region: string): InventoryFile => ({
  account: draft.account.trim(),
  title: draft.title.trim(),
  kind: draft.kind,
  region,
  from: draft.from,
  to: draft.to,
  people: peopleOf(draft),
  boundary: draft.boundary.trim(),
  left_out: orNull(draft.left_out),
  lines: draft.lines.flatMap((line) => lineOf(line) ?? []),
  cuts: draft.cuts.map(({ what, kilos }) => ({
    what: what.trim(),
    grams: scaled(kilos, gramsPerKilo) ?? '0',
  })),
  verifier: orNull(draft.verifier),
  report: orNull(draft.report),
  replaces: orNull(draft.replaces),
  instruction: null,
});
