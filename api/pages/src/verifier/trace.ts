// Finds the recorded values in a row of the provider's own table, in whatever unit and form they stand there.

// A cell times the first and divided by the second: as it is, km, thousandths, and miles in metres.
const units: [bigint, bigint][] = [
  [1n, 1n],
  [1000n, 1n],
  [1n, 1000n],
  [1_609_344n, 1000n],
];
const decimals = 9;

/** A number with nine decimals. Null for another text. */
function numberIn(cell: string): bigint | null {
  const [, whole = '', rest = ''] = /^\s*(\d[\d,]*)(?:\.(\d+))?\s*$/.exec(cell) ?? [];
  return whole
    ? BigInt(whole.replace(/,/g, '') + rest.slice(0, decimals).padEnd(decimals, '0'))
    : null;
}

function isAmount(cell: string, value: string): boolean {
  const number = numberIn(cell);
  if (number === null || !/^\d+$/.test(value)) return cell === value;
  return units.some(
    ([times, over]) => (number * times) / over / 10n ** BigInt(decimals) === BigInt(value),
  );
}

const twoDigits = (text = ''): string => text.padStart(2, '0');

/** A time that says its zone, or a Unix time. */
const isInstant = (cell: string, seconds: number): boolean =>
  (/:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)$/.test(cell) &&
    Math.floor(Date.parse(cell) / 1000) === seconds) ||
  (/^\d{10}(\d{3})?$/.test(cell) && Number(cell.slice(0, 10)) === seconds);

/** Whether the cell has this time, or its date, or its time of day. `moment` is `2026-12-07 08:22:30`. */
function isTime(cell: string, moment: string): 'all' | 'date' | 'clock' | null {
  const [date, y, m, d] = /(\d{4})\D?(\d{1,2})\D?(\d{1,2})(?!\d)/.exec(cell) ?? [];
  const clock = /(\d{1,2}):(\d{2})(?::(\d{2}))?/.exec(cell);
  const hasDate = Boolean(date) && `${y}-${twoDigits(m)}-${twoDigits(d)}` === moment.slice(0, 10);
  const [, h, min, s] = clock ?? [];
  const hasClock =
    clock !== null && `${twoDigits(h)}:${min}:${s ?? moment.slice(17)}` === moment.slice(11);
  if (hasDate && hasClock) return 'all';
  if (hasDate && !clock) return 'date';
  return hasClock && !date ? 'clock' : null;
}

/** The columns in which a moment stands: one, or one for the date and one for the time of day. */
export function columnsOfTime(cells: string[], moment: string, seconds: number): number[] {
  const found = cells.map((cell) => (isInstant(cell, seconds) ? 'all' : isTime(cell, moment)));
  const whole = found.indexOf('all');
  const parts = [found.indexOf('date'), found.indexOf('clock')];
  return whole >= 0 ? [whole] : parts.includes(-1) ? [] : parts;
}

export function columnsOfAmount(cells: string[], value: string): number[] {
  const column = cells.findIndex((cell) => isAmount(cell, value));
  return column < 0 ? [] : [column];
}
