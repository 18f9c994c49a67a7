// What the first page and the wall tell: one month, the months around it, and where and how it was saved.
// The figures are those that this browser has added up, or those that the members have signed. Until then they
// are those of the node. They count by month of activity, or by month of publication if only that is available.
import type { Savings } from '../../../js/src/contract.js';
import type { Check } from '../../../js/src/proof/verify.js';
import { type Problem, askJson, listPath } from '../node.js';
import type { Standing } from '../parts/marks.js';
import { type Sums, useSums } from '../parts/sums.js';
import { regionOver } from '../regions.js';
import { type Books, cellsOf } from '../proof/books.js';
import {
  type Cell,
  type Cells,
  type SignedCells,
  type SignedSums,
  signedCells,
  signedSums,
  unverifiedCells,
} from '../proof/savings.js';
import { trust } from '../proof/trust.js';
import { type Bilingual, sum } from '../text.js';
import { useAnswer, useLast } from '../view.js';
import { localTime } from '../zone.js';

export interface Month {
  /** Such as `2026-12`. */
  name: string;
  grams: bigint;
}
export type Part = [name: string, grams: bigint];

export type Signers = Pick<SignedSums, 'size' | 'signers'>;

export interface Story {
  is: Standing;
  /** What decides the month of an amount. */
  basis: 'activity' | 'publication';
  /** Grams that belong to none of the months. */
  undated: bigint;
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
  signed: Signers | null;
}

/** The figures of one source. `parts` is empty for a month that the source was not asked for. */
interface Source extends Pick<Story, 'basis' | 'undated' | 'titles' | 'signed' | 'months'> {
  parts: (month: string) => Pick<Story, 'ways' | 'regions'>;
}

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
  for (
    let name = first?.name ?? '';
    last && name <= last.name && all.length < monthsMost;
    name = after(name)
  ) {
    all.push(months.find((each) => each.name === name) ?? { name, grams: 0n });
  }
  return all;
}

/** The sums by name, the largest first. */
function sumsBy<T extends { grams: string }>(
  rows: T[],
  nameOf: (row: T) => string | null | undefined,
): Part[] {
  const sums = new Map<string, bigint>();
  for (const row of rows) {
    const name = nameOf(row) ?? '';
    sums.set(name, (sums.get(name) ?? 0n) + BigInt(row.grams));
  }
  return [...sums].sort(([, a], [, b]) => (b > a ? 1 : -1));
}

const monthsOf = (rows: Pick<Cell, 'month' | 'grams'>[]): Month[] =>
  sumsBy(
    rows.filter(({ month }) => month),
    ({ month }) => month,
  )
    .map(([name, grams]) => ({ name, grams }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

const titlesOf = ({ methodologies }: Cells | SignedSums): Story['titles'] =>
  Object.fromEntries(methodologies.map(({ methodology, title }) => [methodology, title]));

function cellOf(month: string, unit: string, grams: string): Cell {
  const [scheme = '', methodology = '', region = '', year = ''] = unit.split(':');
  return { month, scheme, methodology, year, region, grams };
}

/** The browser's sums by month of publication. */
export const publishedCells = ({ months }: Books): Cell[] =>
  Object.entries(months).flatMap(([month, classes]) =>
    Object.entries(classes).map(([unit, grams]) => cellOf(month, unit, grams)),
  );

function fromCells(
  basis: Story['basis'],
  cells: Cell[],
  titles: Story['titles'],
  months = monthsOf(cells),
): Source {
  const of = (name: string | null): Cell[] => cells.filter(({ month }) => month === name);
  return {
    ...{ basis, titles, months, signed: null },
    undated: sum(of(null).map(({ grams }) => grams)),
    parts: (name) => ({
      ways: sumsBy(of(name), (cell) => cell.methodology),
      regions: sumsBy(of(name), (cell) => cell.region),
    }),
  };
}

function fromBooks(books: Books): Source {
  const source = fromCells('activity', cellsOf(books), books.titles);
  return source.months.length
    ? source
    : fromCells('publication', publishedCells(books), books.titles);
}

const fromVersion2 = (sums: Cells): Source =>
  fromCells('activity', sums.cells, titlesOf(sums), monthsOf(sums.months));

const fromVersion1 = (signed: SignedSums): Source => ({
  ...{
    basis: 'publication',
    undated: 0n,
    titles: titlesOf(signed),
    months: monthsOf(signed.months),
    signed,
  },
  parts(name) {
    const { methodologies = [], regions = [] } = signed.parts?.month === name ? signed.parts : {};
    return {
      ways: sumsBy(methodologies, (part) => part.methodology),
      regions: sumsBy(regions, (part) => part.region),
    };
  },
});

function fromNode(answer: Cells | Savings): Source {
  if ('cells' in answer) return fromVersion2(answer);
  const cells = answer.data.map((each) => cellOf(answer.month, each.class, each.grams));
  const titles = Object.fromEntries(
    answer.data.map((each) => [each.class.split(':')[1] ?? '', each.title]),
  );
  return fromCells('publication', cells, titles, monthsOf(answer.months));
}

/** In its first seconds, a node has only the sums by month of publication. */
async function askNode(wanted: string | null): Promise<Cells | Savings> {
  const cells = await unverifiedCells(wanted).catch(() => null);
  if (cells?.months.length) return cells;
  const now = await askJson<Savings>('v1/savings');
  const month = wanted ?? now.months.at(-1)?.month ?? now.month;
  return month === now.month ? now : askJson<Savings>(listPath('v1/savings', { month }));
}

interface Members {
  source: Source | null;
  published: SignedSums | null;
  failed: Check | null;
  isAsking: boolean;
}

async function askMembers(wanted: string | null): Promise<[SignedSums | null, SignedCells | null]> {
  const known = await trust();
  return Promise.all([signedSums(known, wanted), signedCells(known, wanted, wanted)]);
}

/** The sums that the members have signed, if the log is pruned, or too long to be added up at once. */
function useSigned(
  { left, books, isPruned }: Sums,
  wanted: string | null,
  version: number,
): Members {
  const isLong = useLast('long', left > 0 || isPruned || null) !== null && !books;
  const { value, check, problem } = useAnswer(
    `signed ${isLong} ${wanted}`,
    async () => (isLong ? askMembers(wanted) : null),
    version,
  );
  const [published = null, cells] = value ?? [];
  const source =
    cells?.isSigned && cells.months.length
      ? { ...fromVersion2(cells), signed: cells }
      : published && fromVersion1(published);
  // What was proven stays so while the node gives no answer.
  const newest = useLast(`signed ${wanted}`, source && { source, published });
  return {
    source: null,
    published: null,
    ...(isLong && !check && newest),
    failed: check,
    isAsking: isLong && !value && !problem,
  };
}

function standingOf(
  { books, failed, problem, left }: Sums,
  { source, isAsking }: Members,
): Standing {
  if (failed) return 'wrong';
  if (books || source) return 'checked';
  return (problem || left) && !isAsking ? 'told' : 'waiting';
}

export interface Told {
  /** Null until the node has answered. */
  story: Story | null;
  sums: Sums;
  /** Version 1 of the signed sums, for what is new since yesterday. Only for a long log. */
  published: SignedSums | null;
  /** What the node has said last. Null while it gives no answer. */
  answer: Cells | Savings | null;
  problem: Problem | null;
}

/** Tells the month `asked` if it lies among those with savings, else the newest. */
export function useStory(asked: string | null, version: number): Told {
  const wanted = /^2\d{3}-(0[1-9]|1[0-2])$/.test(asked ?? '') ? asked : null;
  const own = useSums(version);
  const members = useSigned(own, wanted, version);
  const sums = { ...own, failed: own.failed ?? members.failed };
  const { value: answer, problem } = useAnswer(`savings ${wanted}`, () => askNode(wanted), version);
  const told = { sums, published: members.published, answer };
  const source = sums.books
    ? fromBooks(sums.books)
    : (members.source ?? (answer && fromNode(answer)));
  if (!source) return { ...told, story: null, problem };
  const months = withoutGaps(source.months);
  const month = months.find(({ name }) => name === wanted) ?? months.at(-1) ?? null;
  const parts = source.parts(month?.name ?? '');
  const place = regionOver(parts.regions.map(([code]) => code));
  // By the clock of this device, because a node could name any month.
  const now = localTime(Date.now()).slice(0, 7);
  return {
    ...told,
    story: { ...source, ...parts, is: standingOf(sums, members), months, month, now, place },
    problem: null,
  };
}
