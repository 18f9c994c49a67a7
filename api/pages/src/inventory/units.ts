// Units of inventories: what people write on bills, and the smaller ones in which the ledger counts.
import { type Amount, decimal, say } from '../text.js';

interface Unit {
  name: string;
  /** Of a single one, if that differs. */
  one?: string;
  /** How many digits it is larger than the unit of the ledger. */
  digits: number;
}

export function unitOf(unit: string): Unit {
  const known: { [unit: string]: Unit } = {
    Wh: { name: say('度', 'kWh'), digits: 3 },
    L: { name: say('立方米', 'm³'), digits: 3 },
    mL: { name: say('升', 'L'), digits: 3 },
    g: { name: say('千克', 'kg'), digits: 3 },
    m: { name: say('公里', 'km'), digits: 3 },
    'passenger-m': { name: say('人公里', 'passenger-km'), digits: 3 },
    'vehicle-m': { name: say('车公里', 'km driven'), one: say('车公里', 'km driven'), digits: 3 },
    kJ: { name: say('吉焦', 'GJ'), digits: 6 },
    'room-night': { name: say('间夜', 'room nights'), one: say('间夜', 'room night'), digits: 0 },
    piece: { name: say('个', 'pieces'), one: say('个', 'piece'), digits: 0 },
  };
  return Object.hasOwn(known, unit) ? (known[unit] as Unit) : { name: unit, digits: 0 };
}

export const unitsKnown = [
  'Wh',
  'L',
  'mL',
  'g',
  'm',
  'passenger-m',
  'vehicle-m',
  'kJ',
  'room-night',
  'piece',
];

const microPerKilo = 9;

/** `272578410 Wh` as `272,578.41 kWh` */
export function amountShown(amount: Amount, unit: string): string {
  const { name, digits } = unitOf(unit);
  return `${decimal(amount, digits, digits)} ${name}`;
}

/** A whole number divided by a power of ten, as people type it. */
export const typed = (amount: Amount, digits: number): string =>
  decimal(amount, digits, digits).replace(/,/g, '').replace('−', '-');

/** `530600` micrograms for a watt hour as `0.5306`: kilograms for a kilowatt hour. */
export const kilosFor = (factor: Amount, unit: string): string =>
  typed(factor, microPerKilo - unitOf(unit).digits);

export function factorShown(factor: Amount, unit: string): string {
  const { name, one = name } = unitOf(unit);
  return `${kilosFor(factor, unit)} kg/${one}`;
}

/** A decimal number that somebody has typed, times a power of ten. Null if it is none, or has more digits than that. */
export function scaled(text: string, digits: number): string | null {
  // `0,500` is no thousands: a comma there is a decimal point.
  const plain = text
    .normalize('NFKC')
    .replace('。', '.')
    .trim()
    .replace(/[1-9]\d*(?:,\d{3}(?!\d))*/g, (number) => number.replaceAll(',', ''));
  const [, whole = '', rest = ''] = /^(\d*)(?:\.(\d*))?$/.exec(plain) ?? [];
  const kept = rest.replace(/0+$/, '');
  if (!whole && !rest) return null;
  const value = BigInt((whole || '0') + kept.padEnd(digits, '0'));
  return kept.length <= digits && value < 10n ** 18n ? `${value}` : null;
}

export const amountTyped = (text: string, unit: string): string | null =>
  scaled(text, unitOf(unit).digits);
export const factorTyped = (text: string, unit: string): string | null =>
  scaled(text, microPerKilo - unitOf(unit).digits);
