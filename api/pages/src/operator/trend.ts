// What the history of a node says about tomorrow.
import { dayMs } from '../zone.js';
import type { Moment } from './node_state.js';

/** A shorter history says nothing about days. */
const leastMs = 3_600_000;

/** How many bytes of the disk are used up in a day. Null if the history is too short. */
export function bytesADay(history: Moment[]): number | null {
  const [first] = history;
  const last = history.at(-1);
  if (!first || !last || last.time - first.time < leastMs) return null;
  return ((first.free_bytes - last.free_bytes) * dayMs) / (last.time - first.time);
}

/** Days until less than `limit` is free. Null if the disk does not fill, or nobody knows yet. */
export function daysLeft(history: Moment[], limit: number): number | null {
  const used = bytesADay(history);
  const free = history.at(-1)?.free_bytes ?? 0;
  return used && used > 0 && free > limit ? (free - limit) / used : null;
}
