// The sample that a verifier draws with its own key, from rules 3 on, and what its errors say about the batch
// (docs/formats.md, "Sampling seed").
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 as hashFunction } from '@noble/hashes/sha2.js';
import { fromBase64, fromHex, join, toBase64, toHex, utf8 } from '../../../js/src/bytes.js';
import { sha256 } from '../../../js/src/hash.js';
import { outputIn, prove } from '../proof/vrf.js';

/** What a verifier's key and a batch give. Nobody can choose it. */
export interface Seed {
  seed: Uint8Array;
  /** In hex, as the verdict has it. Null if the ledger has another key for this batch, or none: it can only be rejected. */
  proof: string | null;
  /** The draw key, in base64. */
  key: string;
}

export interface Draw extends Seed {
  /** The records that were drawn, some of them more than once. */
  drawn: number[];
  /** Records from the sample of an earlier batch, which need another look. */
  earlier: number[];
}

export const drawsMost = 182;
const wrongMost = 2;

/** Accept after so many draws if at most so many were wrong. Otherwise go on. */
const plan = [
  { draws: 73, wrong: 0 },
  { draws: 98, wrong: 1 },
  { draws: drawsMost, wrong: wrongMost },
];

const hex = (text: string): Uint8Array => fromHex(text) ?? new Uint8Array();

const drawText = (ledger: string, batch: string, recordsRoot: string): Uint8Array =>
  join('tanji/draw@v1\n', hex(ledger), hex(batch), hex(recordsRoot));
const seedOf = (output: Uint8Array): Uint8Array => sha256('tanji/sample@v2\n', output);

/** `secret` is that of the key with which the draw key was added. */
export function drawFrom(
  secret: Uint8Array,
  ledger: string,
  batch: string,
  recordsRoot: string,
): Seed {
  const seed = hmac(hashFunction, secret, utf8('tanji/draw-key@v1\n'));
  const { key, proof, output } = prove(seed, drawText(ledger, batch, recordsRoot));
  return { seed: seedOf(output), proof: toHex(proof), key: toBase64(key) };
}

/** The draw that a colleague has proven. Null if it was not made with this draw key for this batch. */
export function drawIn(
  proof: string,
  key: string,
  ledger: string,
  batch: string,
  recordsRoot: string,
): Seed | null {
  const output = outputIn(
    hex(proof),
    fromBase64(key) ?? new Uint8Array(),
    drawText(ledger, batch, recordsRoot),
  );
  return output && { seed: seedOf(output), proof, key };
}

/** The records in which the drawn grams are. `weights` has the micrograms of each record. */
export function drawGrams(seed: Uint8Array, weights: bigint[]): number[] {
  let total = 0n;
  const ends = weights.map((each) => (total += each));
  if (!total) return [];
  return Array.from({ length: drawsMost }, (_, n) => {
    const number = [24, 16, 8, 0].map((bits) => (n >>> bits) & 255);
    const place = BigInt(`0x${toHex(sha256(seed, number).subarray(0, 16))}`) % total;
    return ends.findIndex((end) => place < end);
  });
}

export type Found = 'fine' | 'except' | '';

export interface Judged {
  says: 'accept' | 'look further' | 'reject';
  /** Records that need a finding, in the order of the draw. */
  sample: number[];
  /** So many of these draws were wrong. */
  wrong: number;
  draws: number;
}

/** What the plan says about the batch, with these findings. */
export function judge(draw: Draw, weights: bigint[], foundIn: (record: number) => Found): Judged {
  const earlier = draw.earlier.filter((record) => weights[record]);
  const isDone = weights.every((each, record) => !each || foundIn(record));
  const judged = plan.map(({ draws, wrong: allowed }) => {
    const first = draw.drawn.slice(0, draws);
    const sample = [...new Set([...earlier, ...first])];
    const wrong = first.filter((record) => foundIn(record) === 'except').length;
    const isOpen = sample.some((record) => !foundIn(record));
    return { draws, sample, wrong, isOpen, isDecided: wrong <= allowed || wrong > wrongMost };
  });
  const { isOpen, wrong, sample, draws } =
    judged.find(({ isDecided }) => isDecided) ?? (judged[0] as (typeof judged)[0]);
  const says = isDone
    ? 'accept'
    : wrong > wrongMost
      ? 'reject'
      : isOpen
        ? 'look further'
        : 'accept';
  return { says, sample, wrong, draws };
}
