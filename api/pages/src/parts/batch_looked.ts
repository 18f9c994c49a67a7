// What a verdict says about how its batch was checked, in all of its versions. Only version 3 says whether
// people checked records, so the words for older verdicts name their sample and no more.
import type { ActivityAttest, ActivityAttest2, ActivityAttest3 } from '../../../js/src/contract.js';
import { count, say } from '../text.js';

export type AnyVerdict = ActivityAttest | ActivityAttest2 | ActivityAttest3;
/** The members that the proven entry has. */
export type SignedVerdict = Partial<ActivityAttest> &
  Partial<ActivityAttest2> &
  Partial<ActivityAttest3>;

/** In version 1 this is a number that the verifier claims. Version 2 names the records. */
function sampleSize({ sampled, looked, except }: SignedVerdict): number {
  if (!looked) return sampled ?? 0;
  const records = new Set<number>();
  for (const [first, last] of [...looked, ...(except ?? [])]) {
    for (let record = first; record <= last; record += 1) records.add(record);
  }
  return records.size;
}

/** How the verifier reached its verdict. A rejection claims no inspection. */
export function methodText(verdict: SignedVerdict): string {
  const { method } = verdict;
  if (!method) {
    const size = count(sampleSize(verdict));
    return say(`样本为 ${size} 条记录`, `The sample had ${size} records`);
  }
  if (method === 'program')
    return say(
      '程序复算，未经人工核查',
      'A program recomputed the records, and no person checked one',
    );
  if (verdict.verdict === 'reject') return say('由核查人员决定', 'The verifier’s staff decided');
  return method === 'all'
    ? say('人工核查了全部记录', 'People checked every record')
    : say('人工核查了随机样本', 'People checked a random sample');
}
