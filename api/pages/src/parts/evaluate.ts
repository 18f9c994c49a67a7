// Computes records by a methodology, exactly as the ledger does (docs/rules.md, "What a record gives").
import { rowOf } from '../../../js/src/factors.js';
import {
  type Expression,
  type FactorRow,
  type FactorSet,
  type Methodology,
  formula,
} from '../formula.js';

/** What a methodology reads of a record, by name. */
export interface Given {
  inputs: { [name: string]: string };
  keys: { [name: string]: string };
  quality: string;
}

/** A part of the formula with its value. Conditions are 1 or 0. */
export interface Step {
  text: string;
  value: bigint;
}

export interface Computed {
  /** False if the record does not meet the condition of the methodology. */
  required: boolean;
  micrograms: bigint;
}

type Values = { [operation: string]: { [name: string]: string } };

const lesser = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const greater = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Rounded down, also below zero. */
function divide(whole: bigint, by: bigint): bigint {
  const cut = whole / by;
  return whole % by !== 0n && whole < 0n !== by < 0n ? cut - 1n : cut;
}

const all =
  (step: (a: bigint, b: bigint) => bigint) =>
  (parts: bigint[]): bigint =>
    parts.reduce(step);

const operations: { [operation: string]: (parts: bigint[]) => bigint } = {
  sum: all((a, b) => a + b),
  difference: all((a, b) => a - b),
  product: all((a, b) => a * b),
  min: all(lesser),
  max: all(greater),
  clamp: ([of = 0n, low = 0n, high = 0n]) => greater(low, lesser(of, high)),
  if: ([when, then = 0n, otherwise = 0n]) => (when ? then : otherwise),
  less: ([a = 0n, b = 0n]) => BigInt(a < b),
  at_least: ([a = 0n, b = 0n]) => BigInt(a >= b),
  all: all(lesser),
  any: all(greater),
  not: ([of]) => BigInt(!of),
};

function partsOf(operation: string, value: unknown): Expression[] {
  if (operation === 'not') return [value as Expression];
  const named = value as { [name: string]: Expression };
  if (operation === 'if') return [named.when, named.then, named.else] as Expression[];
  if (operation === 'ratio') return [named.of, named.times, named.over] as Expression[];
  return value as Expression[];
}

function ratio([of = 0n, times = 0n, over = 1n]: bigint[], isUp: boolean): bigint {
  return isUp ? -divide(-of * times, over) : divide(of * times, over);
}

function valueOf(expression: Expression, values: Values, steps: Step[] | null): bigint {
  const [[operation, value] = ['', null]] = Object.entries(expression);
  const named = values[operation];
  if (named) return BigInt(named[value as string] as string);
  if (operation === 'is') {
    const [key = '', wanted] = value as string[];
    return BigInt(values.key?.[key] === wanted);
  }
  const parts = partsOf(operation, value).map((part) => valueOf(part, values, steps));
  const compute = operations[operation];
  // An unknown operation throws, so that nothing is marked as computed.
  if (!compute && operation !== 'ratio') throw new Error(`${operation} is not known to this page`);
  const made = compute ? compute(parts) : ratio(parts, (value as { round: string }).round === 'up');
  steps?.push({ text: formula(expression), value: made });
  return made;
}

/** The moment in the time zone of the methodology: `2026-12-07 08:22:30`. */
export const localText = (seconds: number, { utc_offset_minutes }: Methodology): string =>
  new Date((seconds + 60 * utc_offset_minutes) * 1000).toISOString().slice(0, 19).replace('T', ' ');

/** The day that decides which factors apply: the one of the end, but not after the year of the start. */
export function countedDay(start: number, end: number, method: Methodology): string {
  const [first = '', last = ''] = [start, end].map((at) => localText(at, method).slice(0, 10));
  const yearEnd = `${first.slice(0, 4)}-12-31`;
  return last < yearEnd ? last : yearEnd;
}

/** The row behind each factor of the methodology, by the name of the factor. */
export function factorsFor(
  method: Methodology,
  given: Given,
  day: string,
  set: FactorSet,
): { [factor: string]: FactorRow } {
  return Object.fromEntries(
    method.factors.map((use) => {
      const row = rowOf(use, given.keys, day, set.rows);
      if (!row) throw new Error(`${set.set} has no row for ${use.factor} on ${day}`);
      return [use.factor, row];
    }),
  );
}

/** What one record gives before conflicts and caps. `steps` gets every part of the formula. */
export function compute(
  method: Methodology,
  given: Given,
  factors: { [factor: string]: string },
  steps: Step[] | null = null,
): Computed {
  const parameter = Object.fromEntries(
    method.parameters.map((each) => [each.parameter, each.value]),
  );
  const values = { input: given.inputs, factor: factors, parameter, key: given.keys };
  const amount = (part: Expression | null): bigint => (part ? valueOf(part, values, steps) : 0n);
  if (method.require && !amount(method.require)) return { required: false, micrograms: 0n };
  const reduction = amount(method.baseline) - amount(method.project) - amount(method.leakage);
  if (reduction <= 0n)
    return { required: true, micrograms: method.negative === 'net' ? reduction : 0n };
  const quality = method.quality.find((each) => each.quality === given.quality);
  if (!quality) throw new Error(`the methodology knows no quality ${given.quality}`);
  const kept = BigInt(1_000_000 - quality.discount_ppm);
  return { required: true, micrograms: divide(reduction * kept, 1_000_000n) };
}

/**
 * Whether the ledger's result is possible for this record. Conflicts and caps depend on other batches,
 * but they can only make it less.
 */
export function isPossible(
  outcome: string,
  ug: bigint,
  { required, micrograms }: Computed,
): boolean {
  if (outcome === 'counted') return required && ug === micrograms;
  if (outcome === 'cut') return ug > 0n && ug < micrograms;
  const fits: { [outcome: string]: boolean } = {
    ineligible: !required,
    zero: required && micrograms === 0n,
    capped: micrograms > 0n,
    conflict: true,
  };
  return ug === 0n && Boolean(fits[outcome]);
}

/** Tries the examples that the methodology itself contains. Returns the names of those that fail. */
export function failedExamples(method: Methodology): string[] {
  const holds = ({ factors, records }: Methodology['vectors'][number]): boolean =>
    records.every((record, n) => {
      const own = method.factors.map(({ factor }) => [
        factor,
        factors[`${factor}#${n}`] ?? factors[factor],
      ]);
      const made = compute(method, record, Object.fromEntries(own));
      return isPossible(record.outcome, BigInt(record.micrograms), made);
    });
  return method.vectors.filter((vector) => !holds(vector)).map(({ vector }) => vector);
}
