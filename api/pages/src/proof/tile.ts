// Tiles: the files in which a node publishes its log (docs/formats.md §6).
import { toHex } from '../../../js/src/bytes.js';
import { askBytes } from '../node.js';

export const tileWidth = 256;
const hashLength = 32;

/** `1234067` is `x001/x234/067` in the address of a tile. The last tile may have fewer entries. */
export function tileName(n: number, width = tileWidth): string {
  const groups = String(n)
    .padStart(3, '0')
    .replace(/\B(?=(\d{3})+$)/g, ' ')
    .split(' ');
  const name = groups
    .map((group, i) => (i < groups.length - 1 ? 'x' : '') + group.padStart(3, '0'))
    .join('/');
  return width < tileWidth ? `${name}.p/${width}` : name;
}

/** The hash of an entry, in hex. The node learns only that it is one of 256. REQUIRES: index < size. */
export async function hashAt(index: number, size: number): Promise<string> {
  const n = Math.floor(index / tileWidth);
  const width = Math.min(tileWidth, size - n * tileWidth);
  const at = (index % tileWidth) * hashLength;
  return toHex((await askBytes(`log/tile/0/${tileName(n, width)}`)).subarray(at, at + hashLength));
}
