// What is new, in grams: since the reader's last visit, else since yesterday.
import { wayOf } from '../activities.js';
import { recallJson, remember } from '../memory.js';
import { BatchList } from '../parts/batch_list.js';
import type { Books } from '../proof/books.js';
import type { SignedSums } from '../proof/savings.js';
import { to } from '../route.js';
import { type Bilingual, count, dayName, massText, say, sum } from '../text.js';
import type { Activity } from '../../../js/src/contract.js';
import { type View, html, useEffect, useState } from '../view.js';
import { dayMs, localTime, startOfDay } from '../zone.js';

interface Visit {
  at: number;
  /** How many entries there were. */
  size: number;
  /** Grams by methodology, over all months. */
  ways: { [methodology: string]: string };
}
/** What was saved so far, from the sums of this browser or those that the members have signed. */
interface Saved {
  ledger: string;
  size: number;
  ways: Visit['ways'];
  /** By local day. Those of yesterday and today, if they are known. */
  days: { [day: string]: string };
  titles: { [methodology: string]: Bilingual };
}
interface Visits {
  now: Visit;
  last: Visit | null;
}

// Who comes back sooner is still on the same visit.
const visitMs = 30 * 60_000;

export function savedBy({ ledger, size, months, days, titles }: Books): Saved {
  const ways: Visit['ways'] = {};
  for (const classes of Object.values(months)) {
    for (const [unit, grams] of Object.entries(classes)) {
      const way = unit.split(':')[1] ?? '';
      ways[way] = String(BigInt(ways[way] ?? 0) + BigInt(grams));
    }
  }
  return { ledger, size, ways, days, titles };
}

export function savedAsSigned({ ledger, size, methodologies, parts }: SignedSums): Saved {
  const isFirstDay = localTime(Date.now()).slice(8, 10) === '01'; // yesterday stands in another month
  return {
    ...{ ledger, size },
    ways: Object.fromEntries(methodologies.map(({ methodology, grams }) => [methodology, grams])),
    days: isFirstDay
      ? {}
      : Object.fromEntries((parts?.days ?? []).map(({ day, grams }) => [day, grams])),
    titles: Object.fromEntries(methodologies.map(({ methodology, title }) => [methodology, title])),
  };
}

const visitOf = ({ size, ways }: Saved): Visit => ({ at: Date.now(), size, ways });

const memoryName = ({ ledger }: Saved): string => `visits ${ledger.slice(0, 16)}`;
let before: Visit | null | undefined;

/** The last visit before this one. It stays the same while the page is open. */
function lastVisit(saved: Saved): Visit | null {
  if (before === undefined) {
    const kept = recallJson<Visits>(memoryName(saved));
    before = (kept && Date.now() - kept.now.at > visitMs ? kept.now : kept?.last) ?? null;
  }
  return before;
}

/** What changed since then, by methodology. */
function changes(now: Visit, last: Visit): [string, bigint][] {
  const all = Object.entries(now.ways).map(([way, grams]): [string, bigint] => [
    way,
    BigInt(grams) - BigInt(last.ways[way] ?? 0),
  ]);
  return all.filter(([, grams]) => grams !== 0n);
}

// A verifier has weeks.
const checkedWithinMs = 60 * dayMs;

/** Opens to the newest batches that count since then, and what else there is to say. */
function New({ title, from, children }: { title: string; from: number; children?: unknown }): View {
  const [isOpen, setOpen] = useState(false);
  const isNew = ({ issued_at: at }: Activity): boolean => (at ?? 0) >= from;
  return html`<details
    class="opens since"
    onToggle=${(event: Event) => setOpen((event.currentTarget as HTMLDetailsElement).open)}
  >
    <summary data-fact data-mark="checked">
      <b aria-hidden="true">+</b> <span>${title}</span>
    </summary>
    <div>
      ${isOpen && html`<${BatchList}
        filters=${{ state: 'issued' }}
        from=${from - checkedWithinMs}
        keep=${isNew}
        least=${3}
        isPart
      />`}
      ${children}
    </div>
  </details>`;
}

const signed = (grams: bigint): string => `${grams > 0n ? '+' : ''}${massText(grams)}`;

function SinceVisit({ saved, last }: { saved: Saved; last: Visit }): View {
  const parts = changes(visitOf(saved), last);
  const more = sum(parts.map(([, grams]) => grams));
  const [when, added] = [dayName(last.at), saved.size - last.size];
  const title =
    more > 0n
      ? say(
          `自您${when}访问以来，新增 ${massText(more)}`,
          `${massText(more)} more since your visit on ${when}`,
        )
      : more < 0n
        ? say(
            `自您${when}访问以来，撤销和更正扣回 ${massText(-more)}`,
            `${massText(-more)} revoked since your visit on ${when}`,
          )
        : say(
            `自您${when}访问以来，暂无新公布的减排量`,
            `No new savings were published since your visit on ${when}`,
          );
  return html`<${New} title=${title} from=${last.at}>
    ${parts.length > 0 && html`<p>
      ${parts
        .map(
          ([way, grams]) =>
            `${way ? wayOf(way, saved.titles[way]) : say('更正', 'Corrections')} ${signed(grams)}`,
        )
        .join(say('，', ', '))}
      ${say('。', '.')}
    </p>`}
    <p>
      ${say(
        `您上次看到的 ${count(last.size)} 条记录，一条也没有改。`,
        `The ${count(last.size)} entries that you saw then are unchanged.`,
      )}
      ${added > 0 && html` <a href="${to('log')}?from=${last.size}">
          ${say(`新增 ${count(added)} 条`, `${count(added)} are new`)}
        </a>
      `}
    </p>
  <//>`;
}

function SinceYesterday({ saved }: { saved: Saved }): View {
  const [today = '', yesterday = ''] = [0, 1].map((daysAgo) =>
    localTime(Date.now() - daysAgo * dayMs).slice(0, 10),
  );
  const more = BigInt(saved.days[today] ?? 0) + BigInt(saved.days[yesterday] ?? 0);
  if (more <= 0n) return null;
  const title = say(
    `从昨天到现在，新公布 ${massText(more)}`,
    `${massText(more)} published since yesterday`,
  );
  return html`<${New} title=${title} from=${startOfDay(yesterday)}><//>`;
}

export function Since({ saved }: { saved: Saved }): View {
  const last = lastVisit(saved);
  useEffect(() => {
    remember(memoryName(saved), JSON.stringify({ now: visitOf(saved), last } satisfies Visits));
  }, [saved.size]);
  return last
    ? html`<${SinceVisit} saved=${saved} last=${last} />`
    : html`<${SinceYesterday} saved=${saved} />`;
}
