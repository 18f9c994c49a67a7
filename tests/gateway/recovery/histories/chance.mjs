// The choices of one history. Its seed does not fix keys, IDs or the timing of the gateways' own jobs.
import { sha256 } from '../../machine.mjs';

export const seed = Number(process.env.TANJI_SEED ?? 1);
let draws = 0;

/** From 0 to `count` - 1. */
export const random = (count) => parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % count;
export const oneIn = (count) => random(count) === 0;
/** Undefined for an empty list. */
export const pick = (list) => list[random(list.length || 1)];
/** Mostly one of the last few, so that several changes meet in one lost period. */
export const pickRecent = (list) => pick(oneIn(3) ? list : list.slice(-3));

export function shuffled(list) {
  const rest = [...list];
  return list.map(() => rest.splice(random(rest.length), 1)[0]);
}
