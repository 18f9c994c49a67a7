// What the first page and the wall tell: one month, the months around it, and where and how it was saved.
// The figures are those that this browser has added up, or those that the members have signed. Until then they
// are those of the node.
import type { Savings } from '../../../js/src/contract.js';
import type { Check } from '../../../js/src/proof/verify.js';
import { type Problem, askJson, listPath } from '../node.js';
import type { Standing } from '../parts/marks.js';
import { type Sums, useSums } from '../parts/sums.js';
import { regionOver } from '../regions.js';
import { type SignedSums, signedSums } from '../proof/savings.js';
import { trust } from '../proof/trust.js';
import { type Bilingual, sum } from '../text.js';
import { useAnswer, useJson, useLast } from '../view.js';
import { localTime } from '../zone.js';

export interface Month {
  /** Such as `2026-12`. */
  name: string;
  grams: bigint;
}
export type Part = [name: string, grams: bigint];

export interface Story {
  is: Standing;
  /** From the first month in which something was saved to the last one, without gaps. */
  months: Month[];
  /** The month that is told. Null as long as nothing was saved. */
  month: Month | null;
  /** The month that is not over yet, in the ledger's time zone. */
  now: string;
  /** Parts of the month, the largest first: by methodology, and by region. */
  ways: Part[];
  regions: Part[];
  /** The region that has all of it, such as that of Shenzhen. Empty if there is none. */
  place: string;
  titles: { [methodology: string]: Bilingual | null };
  /** Set if the figures are sums that the members have signed, and not those of this browser. */
  signed: SignedSums | null;
}

type Classes = { [unit: string]: string };

type Known = Pick<Story, 'ways' | 'regions' | 'titles' | 'signed'>;

const after = (month: string): string => {
  const [year = 0, number = 0] = month.split('-').map(Number);
  return number < 12 ? `${year}-${String(number + 1).padStart(2, '0')}` : `${year + 1}-01`;
};

/** A hundred years. A node could name any month. */
const monthsMost = 1200;

/** Months without savings are shown, too, or the others would stand too close together. */
function withoutGaps(months: Month[]): Month[] {
  const [first, last] = [months[0], months.at(-1)];
  const all: Month[] = [];
  for (let name = first?.name ?? ''; last && name <= last.name && all.length < monthsMost; name = after(name)) {
    all.push(months.find((each) => each.name === name) ?? { name, grams: 0n });
  }
  return all;
}

const largestFirst = (parts: Part[]): Part[] => parts.sort(([, a], [, b]) => (b > a ? 1 : -1));

/** Adds up the classes by a part of their names. */
function partsBy(part: number, classes: Classes): Part[] {
  const sums = new Map<string, bigint>();
  for (const [unit, grams] of Object.entries(classes)) {
    const name = unit.split(':')[part] ?? '';
    sums.set(name, (sums.get(name) ?? 0n) + BigInt(grams));
  }
  return largestFirst([...sums]);
}

const partsOf = (classes: Classes): Pick<Known, 'ways' | 'regions'> => ({
  ways: partsBy(1, classes),
  regions: partsBy(2, classes),
});

/** What the members have signed about this month. */
function knownBy(signed: SignedSums, month: Month | null): Known {
  const parts = signed.parts?.month === month?.name ? signed.parts : null;
  return {
    ways: largestFirst((parts?.methodologies ?? []).map(({ methodology, grams }) => [methodology, BigInt(grams)])),
    regions: largestFirst((parts?.regions ?? []).map(({ region, grams }) => [region, BigInt(grams)])),
    titles: Object.fromEntries(signed.methodologies.map(({ methodology, title }) => [methodology, title])),
    signed,
  };
}

const monthsTold = ({ months }: Pick<Savings, 'months'>): Month[] =>
  months.map(({ month, grams }) => ({ name: month, grams: BigInt(grams) }));

function monthsAdded({ books }: Sums): Month[] {
  const all = Object.entries(books?.months ?? {}).map(([name, classes]) => ({ name, grams: sum(Object.values(classes)) }));
  return all.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The month that was asked for if it is one of these, else the newest. */
const choose = (months: Month[], wanted: string | null): Month | null =>
  months.find(({ name }) => name === wanted) ?? months.at(-1) ?? null;

interface Members {
  signed: SignedSums | null;
  failed: Check | null;
  isAsking: boolean;
}

/** The sums that the members have signed, if the log is too long to be added up at once. */
function useSigned({ left, books }: Sums, wanted: string | null, version: number): Members {
  const isLong = useLast('long', left > 0 || null) !== null && !books;
  const { value, check, problem } = useAnswer(
    `signed ${isLong} ${wanted}`,
    async () => ({ signed: isLong ? await signedSums(await trust(), wanted) : null }),
    version,
  );
  // What was proven stays so while the node gives no answer.
  const newest = useLast(`signed ${wanted}`, value?.signed ?? null);
  return { signed: isLong && !check ? newest : null, failed: check, isAsking: isLong && !value && !problem };
}

function standingOf({ books, failed, problem, left }: Sums, { signed, isAsking }: Members): Standing {
  if (failed) return 'wrong';
  if (books || signed) return 'checked';
  return problem || (left && !isAsking) ? 'told' : 'waiting';
}

export interface Told {
  /** Null until the node has answered. */
  story: Story | null;
  sums: Sums;
  /** What the node has said last. Null while it gives no answer. */
  answer: Savings | null;
  problem: Problem | null;
}

export function useStory(wanted: string | null, version: number): Told {
  const own = useSums(version);
  const members = useSigned(own, wanted, version);
  const sums = { ...own, failed: own.failed ?? members.failed };
  // By the clock of this device, because a node could name any month.
  const current = localTime(Date.now()).slice(0, 7);
  const { value: now, problem } = useJson<Savings>('v1/savings', version);
  const { books } = sums;
  const { signed } = members;
  const months = withoutGaps(books ? monthsAdded(sums) : monthsTold(signed ?? now ?? { months: [] }));
  const month = choose(months, wanted);
  // The node has told the parts of its newest month. Those of another one are asked for only without the sums.
  const other = !books && !signed && now && month && month.name !== now.month ? month.name : null;
  const { value: more } = useAnswer(`savings of ${other}`, async () =>
    other ? askJson<Savings>(listPath('v1/savings', { month: other })) : null,
  );
  const tell = (known: Known): Told => {
    const place = regionOver(known.regions.map(([code]) => code));
    const story = { ...known, is: standingOf(sums, members), months, month, now: current, place };
    return { story, sums, answer: now, problem: null };
  };
  if (books) {
    const classes = (month && books.months[month.name]) ?? {};
    return tell({ ...partsOf(classes), titles: books.titles, signed });
  }
  if (signed) return tell(knownBy(signed, month));
  // Earlier releases do not know this path, but their entries can be added up.
  if (!now) return { story: null, sums, answer: now, problem: problem?.status === 404 && !sums.problem ? null : problem };
  const data = (other ? more : now)?.data ?? [];
  const classes = Object.fromEntries(data.map((each) => [each.class, each.grams]));
  const titles = Object.fromEntries(data.map((each) => [each.class.split(':')[1], each.title]));
  return tell({ ...partsOf(classes), titles, signed });
}
