// Merkle trees of RFC 6962. Sizes and positions fit a double.
import { isEqual } from '../bytes.js';
import { sha256 } from '../hash.js';
import { must } from './check.js';

const half = (n: number): number => Math.floor(n / 2);
const isOdd = (n: number): boolean => n % 2 === 1;

export const leafHash = (entry: string | Uint8Array): Uint8Array => sha256([0], entry);
const nodeHash = (left: Uint8Array, right: Uint8Array): Uint8Array => sha256([1], left, right);

/** The leaf hash of a command in the tree of its group. */
export const groupLeaf = (payload: string | Uint8Array): Uint8Array =>
  sha256('\0tanji/group@v1\n', payload);

/** The root over one or more leaf hashes. */
export function treeRoot(hashes: Uint8Array[]): Uint8Array {
  if (hashes.length < 2) return hashes[0] as Uint8Array;
  const left = 2 ** (31 - Math.clz32(hashes.length - 1));
  return nodeHash(treeRoot(hashes.slice(0, left)), treeRoot(hashes.slice(left)));
}

/** The root to which a leaf hash and its path lead (RFC 9162 §2.1.3.2). */
export function rootOf(
  index: number,
  size: number,
  hash: Uint8Array,
  path: Uint8Array[],
): Uint8Array {
  must(index >= 0 && index < size, 'it is not in the tree');
  let at = index;
  let last = size - 1;
  for (const sibling of path) {
    must(last > 0, 'the path is too long');
    if (isOdd(at) || at === last) {
      hash = nodeHash(sibling, hash);
      while (!isOdd(at) && at > 0) [at, last] = [half(at), half(last)];
    } else {
      hash = nodeHash(hash, sibling);
    }
    [at, last] = [half(at), half(last)];
  }
  must(last === 0, 'the path is too short');
  return hash;
}

/** The size and root of a tree, as a checkpoint states them. */
export interface Tree {
  size: number;
  root: Uint8Array;
}

/** Whether the older tree is the beginning of the newer one (RFC 9162 §2.1.4.2). */
export function verifyConsistency(older: Tree, newer: Tree, proof: Uint8Array[]): boolean {
  if (older.size === newer.size) return !proof.length && isEqual(older.root, newer.root);
  if (!older.size) return !proof.length && isEqual(older.root, sha256());
  if (older.size > newer.size) return false;
  let at = older.size - 1;
  let last = newer.size - 1;
  while (isOdd(at)) [at, last] = [half(at), half(last)];
  // A complete older tree is a node of the newer one, and its root begins the path.
  const [first, ...path] = at ? proof : [older.root, ...proof];
  if (!first || !proof.length) return false;
  let [oldRoot, newRoot] = [first, first];
  for (const sibling of path) {
    if (!last) return false;
    if (isOdd(at) || at === last) {
      oldRoot = nodeHash(sibling, oldRoot);
      newRoot = nodeHash(sibling, newRoot);
      while (!isOdd(at) && at > 0) [at, last] = [half(at), half(last)];
    } else {
      newRoot = nodeHash(newRoot, sibling);
    }
    [at, last] = [half(at), half(last)];
  }
  return !last && isEqual(oldRoot, older.root) && isEqual(newRoot, newer.root);
}
