// The ledger has no pause, so a paused offer opens only just before it closes. The rule and its reasons are in
// tools/lib/client/offer_pause.h.
import type { Offer } from '../../../js/src/contract.js';

type Period = Pick<Offer, 'opens_at' | 'closes_at'>;
type Pause = 'none' | 'by_shop' | 'for_codes';

const forCodesMs = 998;

export function pauseOf({ opens_at, closes_at }: Period, now: number): Pause {
  if (opens_at === closes_at - 1) return 'by_shop';
  if (opens_at <= now) return 'none';
  if (opens_at % 1000 === forCodesMs) return 'for_codes';
  return closes_at - opens_at < 2000 ? 'by_shop' : 'none';
}

export const isPausedForCodes = (offer: Period): boolean =>
  pauseOf(offer, Date.now()) === 'for_codes';

export const pausedOpening = (closesAt: number, pause: Exclude<Pause, 'none'>): number =>
  pause === 'by_shop' ? closesAt - 1 : (Math.floor(closesAt / 1000) - 1) * 1000 + forCodesMs;

/** The opening after the end has moved. A paused offer stays paused. */
export function openingFor(closesAt: number, old: Period, now: number): number {
  const pause = pauseOf(old, now);
  return pause === 'none' ? old.opens_at : pausedOpening(closesAt, pause);
}
