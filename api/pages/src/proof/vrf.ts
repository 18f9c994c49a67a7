// The random function with which a verifier draws a sample and proves it: ECVRF-EDWARDS25519-SHA512-TAI of
// RFC 9381. The names are those of its section 5.
import { Point, hashes, utils } from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { join, toHex } from '../../../js/src/bytes.js';

hashes.sha512 = sha512;

export interface Proven {
  /** The public key. */
  key: Uint8Array;
  proof: Uint8Array;
  /** The random bytes, which nobody can choose. */
  output: Uint8Array;
}

const order = Point.CURVE().n;
const suite = 3;
const hash = (...parts: ArrayLike<number>[]): Uint8Array => sha512(join(...parts));

const numberIn = (bytes: Uint8Array): bigint => BigInt(`0x${toHex(bytes.slice().reverse())}`);
const bytesOf = (number: bigint, length: number): Uint8Array =>
  Uint8Array.from({ length }, (_, i) => Number((number >> BigInt(8 * i)) & 255n));

/** Half of all hashes are a point. */
function pointFor(key: Uint8Array, text: Uint8Array): Point {
  for (let tries = 0; ; tries += 1) {
    try {
      const point = Point.fromBytes(
        hash([suite, 1], key, text, [tries, 0]).subarray(0, 32),
      ).clearCofactor();
      if (!point.is0()) return point;
    } catch {
      // not on the curve
    }
  }
}

const challenge = (key: Uint8Array, points: Uint8Array[]): Uint8Array =>
  hash([suite, 2], key, ...points, [0]).slice(0, 16);
const outputOf = (gamma: Point): Uint8Array =>
  hash([suite, 3], gamma.clearCofactor().toBytes(), [0]);

export function prove(seed: Uint8Array, text: Uint8Array): Proven {
  const { scalar, prefix, pointBytes } = utils.getExtendedPublicKey(seed);
  const h = pointFor(pointBytes, text);
  const gamma = h.multiply(scalar);
  const k = numberIn(hash(prefix, h.toBytes())) % order;
  const points = [h, gamma, Point.BASE.multiply(k), h.multiply(k)].map((point) => point.toBytes());
  const c = challenge(pointBytes, points);
  const s = (k + numberIn(c) * scalar) % order;
  return {
    key: pointBytes,
    proof: join(gamma.toBytes(), c, bytesOf(s, 32)),
    output: outputOf(gamma),
  };
}

/** What the owner of this key has drawn. Null if the proof is not of this key and text. */
export function outputIn(proof: Uint8Array, key: Uint8Array, text: Uint8Array): Uint8Array | null {
  const [c, s] = [proof.slice(32, 48), numberIn(proof.slice(48))];
  if (proof.length !== 80 || s >= order) return null;
  try {
    const [gamma, owner] = [Point.fromBytes(proof.slice(0, 32)), Point.fromBytes(key)];
    if (owner.isSmallOrder()) return null;
    const h = pointFor(key, text);
    const without = (whole: Point, part: Point): Uint8Array =>
      whole
        .multiply(s, false)
        .subtract(part.multiply(numberIn(c), false))
        .toBytes();
    const points = [h.toBytes(), gamma.toBytes(), without(Point.BASE, owner), without(h, gamma)];
    return toHex(challenge(key, points)) === toHex(c) ? outputOf(gamma) : null;
  } catch {
    return null; // not on the curve
  }
}
