// Files that a person chooses.
import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../../../js/src/bytes.js';

/** Handles the choice of a file. The same file can be chosen again. */
export const chosen =
  (take: (file: File) => void) =>
  (event: Event): void => {
    const input = event.currentTarget as HTMLInputElement;
    const [file] = input.files ?? [];
    if (file) take(file);
    input.value = '';
  };

/** SHA-256 of a file of any size. */
export async function digestOf(file: Blob): Promise<string> {
  const hash = sha256.create();
  const reader = file.stream().getReader();
  for (let piece = await reader.read(); !piece.done; piece = await reader.read())
    hash.update(piece.value);
  return toHex(hash.digest());
}
