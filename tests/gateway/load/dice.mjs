// Draws from TANJI_SEED. Timing decides who gets which, so a seed repeats a run only roughly.
import { sha256 } from '../machine.mjs';

export const seed = process.env.TANJI_SEED ?? '1';
let draws = 0;

/** From 0 to `count` - 1. */
export const draw = (count) => parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % count;
export const chance = (share) => draw(1000) < 1000 * share;
export const pick = (list) => list[draw(list.length)];
