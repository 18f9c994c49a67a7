// Rides that the ledger may count twice, because they were reported under another number, operator or
// date. Nobody can ride twice at the same time, and hardly anybody begins and ends on two days in the
// same seconds after the same way.
import { count, say } from '../text.js';
import { type View, html } from '../view.js';
import type { Reviewed } from './review.js';

const daySeconds = 86_400;

const shownMost = 5;

/** For each such record the earlier one that it looks like. */
export function doublesIn(records: Reviewed[]): Map<number, number> {
  const doubles = new Map<number, number>();
  const rides = records
    .filter(({ record }) => record.source === 'event')
    .sort((a, b) =>
      a.record.account < b.record.account
        ? -1
        : a.record.account > b.record.account
          ? 1
          : a.record.start - b.record.start,
    );
  const clocks = new Map<string, number>();
  let before = null as Reviewed | null;
  for (const ride of rides) {
    const { account, start, end, inputs } = ride.record;
    const clock = [account, start % daySeconds, end - start, ...inputs].join(' ');
    const same = start % 60 && end % 60 ? clocks.get(clock) : undefined;
    if (before?.record.account === account && start < before.record.end)
      doubles.set(ride.index, before.index);
    else if (same !== undefined) doubles.set(ride.index, same);
    clocks.set(clock, same ?? ride.index);
    if (before?.record.account !== account || end > before.record.end) before = ride;
  }
  return doubles;
}

/** Only the verifier can find out, so the page names them. */
export function Doubles({ doubles }: { doubles: [number, number][] }): View {
  if (!doubles.length) return null;
  const pairs = doubles
    .slice(0, shownMost)
    .map((pair) => pair.join(say(' 和 ', ' and ')))
    .join(say('、', ', '));
  return html`<p class="alarm" data-doubles=${doubles.length}>
    ${say(
      `${count(doubles.length)} 条记录可能是重复报送：同一账户同时有两次行程，或两天的行程分秒不差。可在下面查看记录：${pairs}。`,
      `${count(doubles.length)} ${doubles.length === 1 ? 'record' : 'records'} could be reported twice: one account has two rides at once, or the same ride to the second on two days. You can look at them below: ${pairs}.`,
    )}
  </p>`;
}
