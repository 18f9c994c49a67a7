// What was taken back from a batch after it was issued. Everybody can read which records and why. How many grams
// that was is not always public, so nothing here says it.
import type { Activity, ActivityRevoke } from '../../../js/src/contract.js';
import { countOf } from '../activities.js';
import type { ProvenLeaf } from '../proof/leaf.js';
import { dayName, say } from '../text.js';
import { type View, html } from '../view.js';

export type Reason = ActivityRevoke['reason'];

export interface TakenBack {
  time: number;
  reason: Reason;
  /** Ranges of records. Null for all that were left. */
  records: [number, number][] | null;
  /** The entry of the log. */
  index: number;
}

/** The corrections in the proven entries of a batch, the oldest first. */
export function takenBackIn(leaves: ProvenLeaf[], batch: string): TakenBack[] {
  return leaves.flatMap(({ index, leaf, body }) => {
    const { batch: of, records, reason } = body as unknown as ActivityRevoke;
    const isIts = leaf.type === 'activity.revoke' && leaf.outcome === 'applied' && of === batch;
    return isIts ? [{ time: leaf.time, reason, records, index }] : [];
  });
}

const reasons: { [reason in Reason]: [string, string] } = {
  false_data: ['数据有误', 'the data was false'],
  double_counted: ['重复计算', 'counted twice'],
  wrong_method: ['方法学适用错误', 'the wrong method was used'],
  consent: ['未经本人同意', 'consent was missing'],
  other: ['其他原因', 'another reason'],
};

export const reasonNames = Object.keys(reasons) as Reason[];
export const reasonText = (reason: Reason): string => say(...(reasons[reason] ?? [reason, reason]));

const numberIn = (ranges: [number, number][]): number =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);

/** `7 of 24 metro rides were taken back on 3 December: the data was false.` Empty if nothing was. */
export function takenBackText({ methodology, count, state }: Activity, taken: TakenBack[]): string {
  const last = taken.at(-1);
  if (!last) return '';
  const day = dayName(last.time);
  const why = [...new Set(taken.map(({ reason }) => reasonText(reason)))].join(say('、', ', '));
  if (state === 'revoked' || taken.some(({ records }) => !records)) {
    return say(`${day}全部撤销：${why}。`, `All of it was revoked, on ${day}: ${why}.`);
  }
  const number = taken.reduce((sum, { records }) => sum + numberIn(records ?? []), 0);
  const when = taken.length > 1 ? say(`截至${day}，`, `by ${day}`) : say(day, `on ${day}`);
  return say(
    `${when}撤销了 ${countOf(methodology, number)}（本批次共 ${count} 条记录）：${why}。`,
    `${number} of ${countOf(methodology, count)} ${number === 1 ? 'was' : 'were'} revoked ${when}: ${why}.`,
  );
}

/** One line for any page that shows a batch. `leaves` are its proven entries. */
export function TakenBackLine({ batch, leaves }: { batch: Activity; leaves: ProvenLeaf[] }): View {
  const text = takenBackText(batch, takenBackIn(leaves, batch.id));
  return text ? html`<p data-taken-back>${text}</p>` : null;
}
