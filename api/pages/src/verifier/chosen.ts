// Which records of an issued batch still count, and which of them somebody chooses.
import type { ActivityAttest } from '../../../js/src/contract.js';
import { takenBackIn } from '../parts/taken_back.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import { say } from '../text.js';
import { rangesOf } from './notes.js';
import type { Review } from './review.js';
import { rangeText } from './verdict.js';

/** The ledger takes so many ranges of records at once. */
const rangesMost = 1000;

/**
 * The records that can still be taken back: they counted, and were not left out, taken back or replaced. Only the
 * ledger knows whether an erased one counted, and it refuses the preview if not.
 */
export function countingIn({ batch, records, erased }: Review, leaves: ProvenLeaf[]): Set<number> {
  const counted = records.filter(({ outcome }) => outcome === 'counted' || outcome === 'cut');
  const left = [...counted, ...erased].filter(({ isGone }) => !isGone);
  const counting = new Set(left.map(({ index }) => index));
  const verdict = leaves.find(
    ({ leaf }) => leaf.type === 'activity.attest' && leaf.outcome === 'applied',
  );
  const { except = [] } = (verdict?.body ?? {}) as Partial<ActivityAttest>;
  const gone = [except, ...takenBackIn(leaves, batch.id).map((each) => each.records)];
  for (const ranges of gone) {
    if (!ranges) return new Set();
    for (const [first, last] of ranges) {
      for (let record = first; record <= last; record += 1) counting.delete(record);
    }
  }
  return counting;
}

/** How many records a revocation of the whole batch takes back. */
export const numberCounting = ({ batch, erased }: Review, counting: Set<number>): number =>
  erased.length ? (batch.corrections?.live ?? counting.size) : counting.size;

/** `3, 10-14` as numbers in ascending order. Null for another text, and for numbers above `last`. */
export function recordsIn(text: string, last: number): number[] | null {
  const found = new Set<number>();
  for (const part of text.split(/[\s,，、;；]+/).filter(Boolean)) {
    const [, from = '', to = from] = /^(\d{1,5})(?:[-–—](\d{1,5}))?$/.exec(part) ?? [];
    if (!from || Number(to) < Number(from) || Number(to) > last) return null;
    for (let record = Number(from); record <= Number(to); record += 1) found.add(record);
  }
  return [...found].sort((a, b) => a - b);
}

export const textOfRecords = (records: number[]): string =>
  rangesOf(records).map(rangeText).join(', ');

/** Why these records cannot be taken back. Empty if they can. */
export function faultIn(chosen: number[] | null, last: number, counting: Set<number>): string {
  if (!chosen) {
    return say(
      `请填写 0 到 ${last} 之间的记录编号，例如 3, 10-14。`,
      `Enter the numbers of records from 0 to ${last}, such as 3, 10-14.`,
    );
  }
  const gone = chosen.filter((record) => !counting.has(record));
  if (gone.length) {
    const records = textOfRecords(gone);
    return say(
      `记录 ${records} 已经不计入，不能撤销。`,
      `Record ${records} no longer counts, so it cannot be revoked.`,
    );
  }
  return rangesOf(chosen).length > rangesMost
    ? say(
        `一次最多 ${rangesMost} 段编号，请分几次撤销。`,
        `At most ${rangesMost} ranges at once: revoke them in several steps.`,
      )
    : '';
}
