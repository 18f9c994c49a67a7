// People read all times in the zone in which the days of the ledger begin. So a page, a paper and a terminal
// name the same day, wherever they are.
import { recall, remember } from './memory.js';

export const dayMs = 86_400_000;
const minuteMs = 60_000;
const ofChina = 480;
const easternmost = 840;

const isZone = (minutes: number): boolean =>
  Number.isInteger(minutes) && minutes >= 0 && minutes <= easternmost;

const kept = Number(recall('zone') ?? ofChina);
let zone = isZone(kept) ? kept : ofChina;

/** How many minutes the days of the ledger begin before those of UTC. Every answer of a node says it. */
export function setZone(minutes: unknown): void {
  if (!isZone(Number(minutes ?? NaN)) || Number(minutes) === zone) return;
  zone = Number(minutes);
  remember('zone', `${zone}`);
}

/** `UTC+8` */
export function zoneName(): string {
  const rest = zone % 60;
  return `UTC+${Math.floor(zone / 60)}${rest ? `:${String(rest).padStart(2, '0')}` : ''}`;
}

// To make one takes a phone as long as to draw a page.
const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(locale: string, form: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const name = locale + JSON.stringify(form);
  const format = formats.get(name) ?? new Intl.DateTimeFormat(locale, { ...form, timeZone: 'UTC' });
  formats.set(name, format);
  return format;
}

// Not every browser knows a zone such as `+08:00`, so the time is moved instead.
export const formatted = (locale: string, form: Intl.DateTimeFormatOptions, ms: number): string =>
  formatOf(locale, form).format(ms + zone * minuteMs);

/** `2026-12-20T10:42:08` */
export const localTime = (ms: number): string =>
  new Date(ms + zone * minuteMs).toISOString().slice(0, 19);

/** `2026-12-20T10:42:08.000+08:00`, for exports: people read the local day, and programs the exact instant. */
export const isoTime = (ms: number): string =>
  new Date(ms + zone * minuteMs).toISOString().replace('Z', `+${localTime(0).slice(11, 16)}`);

/** When a local day such as `2026-12-20` begins. */
export const startOfDay = (date: string): number =>
  Date.parse(`${date}T00:00:00Z`) - zone * minuteMs;

// What `dateStyle` and `timeStyle` give. iOS before 14.5 ignores those, and would leave out the time.
export const mediumDate = { year: 'numeric', month: 'short', day: 'numeric' } as const;
export const longDate = { ...mediumDate, month: 'long' } as const;
export const shortTime = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;
