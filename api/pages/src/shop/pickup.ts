// What a customer shows: a pickup code (docs/formats.md §18), or the id of the purchase alone.
import { fromHex } from '../../../js/src/bytes.js';
import type { Redemption } from '../../../js/src/contract.js';
import { commit } from '../../../js/src/hash.js';

export interface Shown {
  redemption: string;
  /** The secret in the code, in hexadecimal digits. Null for an id. */
  secret: string | null;
}

const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Null for another text. Small letters and spaces do not matter. */
export function readShown(text: string): Shown | null {
  const code = text.replace(/\s+/g, '').toUpperCase();
  if (/^[0-9A-F]{32}$/.test(code)) return { redemption: code.toLowerCase(), secret: null };
  if (!/^TJ[A-Z2-7]{42}$/.test(code)) return null;
  const fives = Array.from(code.slice(2), (digit) =>
    digits.indexOf(digit).toString(2).padStart(5, '0'),
  );
  const [, bits = '', rest] = /^(.{208})(..)$/.exec(fives.join('')) ?? [];
  const hex = bits.replace(/.{4}/g, (four) => parseInt(four, 2).toString(16));
  return rest === '00' ? { redemption: hex.slice(0, 32), secret: hex.slice(32) } : null;
}

export type Proof = 'right' | 'wrong' | 'missing' | 'none';

/** Whether the code proves that the customer is who reserved. 'none': the offer demands no proof. */
export function proofIn({ redemption, secret }: Shown, { pickup }: Redemption): Proof {
  if (secret === null || !pickup.commitment) return pickup.demanded ? 'missing' : 'none';
  const isRight = commit('pickup', redemption, fromHex(secret) ?? []) === pickup.commitment;
  return isRight ? 'right' : 'wrong';
}
