// Key files as `tanji key new` writes them, and the seed in hexadecimal that the kit wants.
import { fromHex, join, toBase64, toHex } from '../../../js/src/bytes.js';
import { fileHead, readKeyFile } from '../parts/key.js';

/** Null if the text contains no key file. */
export function seedIn(text: string): string | null {
  const seed = readKeyFile(text);
  return seed && toHex(seed);
}

export function keyFileOf(seed: string): string {
  const bytes = join(fromHex(fileHead + seed) ?? []);
  return `-----BEGIN PRIVATE KEY-----\n${toBase64(bytes)}\n-----END PRIVATE KEY-----\n`;
}

/** All that a sign-in needs, to be copied. */
export const keyTextOf = (account: string, seed: string): string =>
  `${account}\n${keyFileOf(seed)}`;

export const accountIn = (text: string): string | undefined =>
  /\b([0-9a-f]{32})\W+BEGIN/.exec(text)?.[1];
