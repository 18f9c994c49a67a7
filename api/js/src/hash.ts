// The hashes and signed texts of docs/formats.md §2.
import { sha256 as hash } from '@noble/hashes/sha2.js';
import { fromHex, join, toHex } from './bytes.js';

type Part = string | ArrayLike<number>;

/** SHA-256 over the parts, one behind the other. Texts count as UTF-8. */
export const sha256 = (...parts: Part[]): Uint8Array => hash(join(...parts));
export const sha256Hex = (...parts: Part[]): string => toHex(sha256(...parts));

/** The commitment to a value, in hex. `salt` has 32 hexadecimal digits. */
export const commit = (kind: string, salt: string, value: Part): string =>
  sha256Hex(`tanji/commit@v1\n${kind}\n`, fromHex(salt) || [], value);

/** The id under which the ledger knows an Ed25519 key. */
export const keyId = (publicKey: Uint8Array): string =>
  sha256Hex('tanji/key@v1\n', [1], publicKey).slice(0, 32);

/** What a signature covers: the DSSE encoding of a payload and its type. */
export function signedBytes(type: string, payload: Part): Uint8Array {
  const body = join(payload);
  return join(`DSSEv1 ${type.length} ${type} ${body.length} `, body);
}
export const commandType = 'application/vnd.tanji.command+json';

/** The type and the text that the signature of a group of commands covers. */
export const groupType = 'application/vnd.tanji.command-group+json';
export const groupText = (count: number, root: Uint8Array): string =>
  JSON.stringify({ count, root: toHex(root) });
