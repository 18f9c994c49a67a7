// Signatures, checked by the browser itself and beside the page, which stays quick.
import { toHex } from '../../../js/src/bytes.js';
import type { VerifySignature } from '../../../js/src/proof/verify.js';

type Asked = Parameters<VerifySignature>;

// Receipts of one checkpoint have the same signatures.
const known = new Map<string, boolean>();
const knownMost = 1000;

async function isValid([message, signature, publicKey]: Asked): Promise<boolean> {
  try {
    const [text, key, sign] = [message, publicKey, signature].map((bytes) => new Uint8Array(bytes));
    const imported = await crypto.subtle.importKey('raw', key as BufferSource, 'Ed25519', false, [
      'verify',
    ]);
    return await crypto.subtle.verify(
      'Ed25519',
      imported,
      sign as BufferSource,
      text as BufferSource,
    );
  } catch {
    // Older browsers do not know this signature, and pages without HTTPS may not use it.
    const { verifySignature } = await import('./ed25519.js');
    return verifySignature(message, signature, publicKey);
  }
}

/**
 * The result of `verify`, which gets a function for signatures. It first runs to find out which
 * signatures it needs, and again when they are checked.
 */
export async function withSignatures<T>(verify: (isSigned: VerifySignature) => T): Promise<T> {
  if (known.size >= knownMost) known.clear(); // a wall is open for weeks
  for (;;) {
    const asked = new Map<string, Asked>();
    const result = verify((...words) => {
      const name = words.map(toHex).join();
      if (!known.has(name)) asked.set(name, words);
      return known.get(name) ?? true;
    });
    if (!asked.size) return result;
    await Promise.all(
      [...asked].map(async ([name, words]) => known.set(name, await isValid(words))),
    );
  }
}
