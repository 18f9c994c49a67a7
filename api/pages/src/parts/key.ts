// A member's or a till's key. It signs in this browser, and never leaves it.
import { getPublicKey, hashes, sign } from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { fromBase64, hasLength, toHex } from '../../../js/src/bytes.js';
import { keyId, signedBytes } from '../../../js/src/hash.js';
import { say } from '../text.js';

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

const keyFileMax = 10_000;

export async function keyIn(file: File): Promise<Key> {
  const secret = file.size < keyFileMax ? readKeyFile(await file.text()) : null;
  if (!secret) throw new Error(say('这不是密钥文件。', 'This is not a key file.'));
  return keyOf(secret);
}
