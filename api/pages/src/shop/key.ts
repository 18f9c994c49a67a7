// The till's key in the browser's storage.
import { fromHex, hasLength, toHex } from '../../../js/src/bytes.js';
import { recall, remember } from '../memory.js';

/** `new till key`: the owner of the shop has not accepted it yet. */
type Place = 'till key' | 'new till key';

/** The secret that this browser was asked to keep. */
export function keptSecret(place: Place = 'till key'): Uint8Array | null {
  const secret = fromHex(recall(place) ?? '');
  return hasLength(secret, 32) ? secret : null;
}

export const keepSecret = (secret: Uint8Array, place: Place = 'till key'): void =>
  remember(place, toHex(secret));
export const forgetSecret = (place: Place = 'till key'): void => remember(place, null);
