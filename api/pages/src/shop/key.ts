// The key of a till. It signs in this browser, and never leaves it.
import { getPublicKey, hashes, sign } from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { fromBase64, fromHex, hasLength, toHex } from '../../../js/src/bytes.js';
import { keyId, signedBytes } from '../../../js/src/hash.js';
import { recall, remember } from '../memory.js';

hashes.sha512 = sha512;

export interface Key {
  id: string;
  publicKey: Uint8Array;
  sign(type: string, payload: string): Uint8Array;
}

// What stands before the 32 secret bytes in a key file (RFC 8410).
export const fileHead = '302e020100300506032b657004220420';

/**
 * The secret in a text that contains the file of an Ed25519 key, or null. Only base64 characters count, because chat
 * and mail change dashes and spaces, and add quoting.
 */
export function readKeyFile(text: string): Uint8Array | null {
  const [, base64 = ''] =
    /(?:^|PRIVATEKEY)(.{64})(?:END|$)/.exec(text.replace(/[^A-Za-z0-9+/]/g, '')) ?? [];
  const bytes = fromBase64(base64);
  return hasLength(bytes, 48) && toHex(bytes).startsWith(fileHead) ? bytes.slice(16) : null;
}

export function keyOf(secret: Uint8Array): Key {
  const publicKey = getPublicKey(secret);
  return {
    id: keyId(publicKey),
    publicKey,
    sign: (type, payload) => sign(signedBytes(type, payload), secret),
  };
}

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
