// Adds up every entry of the log, so that totals do not depend on what the node says. The sums are
// remembered, and the next visit reads only what is new.
import { fromBase64, toBase64, toHex } from '../../../js/src/bytes.js';
import type { Figure } from '../../../js/src/contract.js';
import { leafHash } from '../../../js/src/proof/tree.js';
import { recallJson, remember } from '../memory.js';
import { askBytes, isWithheld } from '../node.js';
import type { Bilingual } from '../text.js';
import { proveOrder } from './leaf.js';
import { append, rootOf } from './root.js';
import type { Cell } from './savings.js';
import { tileName, tileWidth as bundleSize } from './tile.js';
import { type Trust, fail } from './trust.js';

/** Where the units of a class or programme are: `{ held: '12', retired: '3' }`. */
export type Places = { [place: string]: string };

export interface Books {
  ledger: string;
  /** So many entries are added up. */
  size: number;
  /** The roots of the complete subtrees of those entries, the largest first, in base64. */
  peaks: string[];
  credits: { [unit: string]: Places };
  points: { [unit: string]: Places };
  /**
   * Grams by local month and class, and by local day. What was taken back is subtracted in the month
   * of its revocation. From rules 4 on, only figures count, on the day of their entry and in their district.
   */
  months: { [month: string]: { [unit: string]: string } };
  days: { [day: string]: string };
  /** Grams that providers owe for revoked batches, by provider and scheme. */
  owed: { [providerAndScheme: string]: string };
  /** Titles of methodologies, from the published documents. */
  titles: { [ref: string]: Bilingual };
  /** Digests of all published documents. */
  documents: { [ref: string]: string };
  /**
   * The grams that were taken back from batches, also where the provider owes them. Without those that were published
   * together with other batches: such a batch has 0.
   */
  taken: { [batch: string]: string };
  /** The batches of each class: the last digits of their ids, one behind the other. */
  batches: { [unit: string]: string };
  /** The amounts of version 2 of the signed sums, by `month:region:scheme:methodology:year`. */
  cells: { [cell: string]: string };
  /** So many entries are in `cells`. It lags if older pages have continued these books. */
  cellsSize: number;
  /** Like `batches`, by `month:region` of their activities. Only before rules 4. */
  extents: { [extent: string]: string };
  /** The extents of the batches that have no verdict. */
  submitted: { [batch: string]: string };
  /** The time zones of methodologies, in minutes. */
  offsets: { [ref: string]: number };
}

interface Move {
  unit: string;
  from: string;
  to: string;
  amount: string;
}
interface Header {
  methodology: string;
  region: string;
  period_start: number;
  period_end: number;
}
interface Entry {
  time: number;
  type: string;
  outcome: string;
  payload?: string;
  public?: Header;
  effects: {
    credits?: Move[];
    points?: Move[];
    obligation?: { member: string; scheme: string; owed: string; rounded?: boolean };
    document?: { ref: string; digest: string };
    batch?: { id: string };
    booked?: { batches: number };
    figures?: Figure[];
    replaced?: { batch: string; records: number };
  };
}

const digitsKept = 8;
/** Enough for a million batches without a collision. */
const extentDigits = 14;
const dayS = 86_400;
const bundlesAhead = 4;
const daysKept = 62;

const add = (to: { [name: string]: string }, name: string, amount: bigint): void => {
  to[name] = String(BigInt(to[name] ?? 0) + amount);
};

// Units begin in `issued` or `awarded`. These two count everything that ever left them.
function move(books: { [unit: string]: Places }, { unit, from, to, amount }: Move): void {
  const places = (books[unit] ??= {});
  const isNew = from === 'issued' || from === 'awarded';
  add(places, from, isNew ? BigInt(amount) : -BigInt(amount));
  add(places, to, BigInt(amount));
}

function readMethodology(books: Books, payload: string): void {
  const { document } = (JSON.parse(payload) as { body: { document: string } }).body;
  const read = JSON.parse(document) as {
    methodology: string;
    title: Bilingual;
    utc_offset_minutes: number;
  };
  books.titles[read.methodology] = read.title;
  books.offsets[read.methodology] = read.utc_offset_minutes;
}

/** By how much the entry raised what a provider owes. The rounded debts of rules 4 are part of figures. */
function newDebt(books: Books, { obligation }: Entry['effects']): bigint {
  if (!obligation || obligation.rounded) return 0n;
  const name = `${obligation.member} ${obligation.scheme}`;
  const before = BigInt(books.owed[name] ?? 0);
  books.owed[name] = obligation.owed;
  return BigInt(obligation.owed) - before;
}

/** The name of the list that has the last digits of this id. Empty if none has. */
function listWith(lists: { [name: string]: string }, digits: number, id = ''): string {
  const end = id.slice(-digits);
  const has = (ids: string): boolean => {
    let at = ids.indexOf(end);
    while (at % digits > 0) at = ids.indexOf(end, at + 1);
    return at >= 0;
  };
  return Object.keys(lists).find((name) => has(lists[name] ?? '')) ?? '';
}

/** `month:region`. A batch has no month if it ends after the first day of the next one. */
function extentOf(
  { offsets }: Books,
  { methodology, region, period_start: start, period_end: end }: Header,
): string {
  const month = (time: number): string =>
    new Date((time + (offsets[methodology] ?? 0) * 60) * 1000).toISOString().slice(0, 7);
  return `${month(end - dayS) <= month(start) ? month(start) : ''}:${region}`;
}

/** Follows a batch from its submission on. Returns its extent if the entry's moves belong to it alone. */
function trackExtent(books: Books, { type, payload, public: shown, effects }: Entry): string {
  const id = effects.batch?.id.slice(-extentDigits);
  if (!id || (effects.booked?.batches ?? 1) > 1) return '';
  if (type === 'activity.revoke') return listWith(books.extents, extentDigits, id);
  if (type === 'activity.submit') {
    books.submitted[id] = extentOf(
      books,
      shown ?? (JSON.parse(payload ?? '') as { body: Header }).body,
    );
    return '';
  }
  const extent = books.submitted[id] ?? '';
  delete books.submitted[id];
  if (effects.credits) books.extents[extent] = (books.extents[extent] ?? '') + id;
  return extent;
}

/** Sorted by month, and without those of 0 grams. */
export const cellsOf = ({ cells }: Books): Cell[] =>
  Object.entries(cells)
    .filter(([, grams]) => grams !== '0')
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, grams]) => {
      const [month = '', region = '', scheme = '', methodology = '', year = ''] = name.split(':');
      return { month: month || null, scheme, methodology, year, region: region || null, grams };
    });

/** The class of a figure, with its district in place of the city. */
const unitOf = ({ class: unit, region }: Figure): string =>
  region ? unit.replace(/[^:]+(?=:\d+$)/, region) : unit;

/** What the entry added to the savings of a class, or took from them. */
function savedBy(books: Books, { type, effects }: Entry): [string, bigint][] {
  if (effects.figures)
    return effects.figures.map((figure) => [unitOf(figure), BigInt(figure.grams)]);
  const debt = newDebt(books, effects);
  if (type !== 'activity.revoke') {
    const issued = (effects.credits ?? []).filter(({ from }) => from === 'issued');
    const [first] = issued;
    if (first)
      books.batches[first.unit] =
        (books.batches[first.unit] ?? '') + (effects.batch?.id.slice(-digitsKept) ?? '');
    return issued.map(({ unit, amount }) => [unit, BigInt(amount)]);
  }
  const taken = (effects.credits ?? []).map(({ unit, amount }): [string, bigint] => [
    unit,
    -BigInt(amount),
  ]);
  // If nothing could be taken from anybody, no move names the class.
  const unit = taken[0]?.[0] ?? listWith(books.batches, digitsKept, effects.batch?.id);
  return debt ? [...taken, [unit, -debt]] : taken;
}

function enter(books: Books, text: string, offsetMinutes: number): void {
  const entry = JSON.parse(text) as Entry;
  const { time, effects, type, outcome, payload } = entry;
  if (type === 'methodology.publish' && outcome === 'applied' && payload)
    readMethodology(books, payload);
  const day = new Date(time + offsetMinutes * 60_000).toISOString().slice(0, 10);
  const isOfOne = type === 'activity.revoke' && (effects.booked?.batches ?? 1) === 1;
  const { id } = (isOfOne && effects.batch) || {};
  const changed = effects.replaced?.records ? effects.replaced.batch : id;
  if (changed) add(books.taken, changed, 0n);
  const extent = trackExtent(books, entry);
  for (const [i, [unit, grams]] of savedBy(books, entry).entries()) {
    const figure = effects.figures?.[i];
    const [scheme, methodology, , year] = unit.split(':');
    add(
      books.cells,
      [
        figure ? [figure.month, figure.region].join(':') : extent || ':',
        scheme,
        methodology,
        year,
      ].join(':'),
      grams,
    );
    add((books.months[day.slice(0, 7)] ??= {}), unit, grams);
    add(books.days, day, grams);
    if (id && !effects.figures) add(books.taken, id, -grams);
  }
  if (effects.document) books.documents[effects.document.ref] = effects.document.digest;
  for (const { class: unit, grams } of effects.figures ?? [])
    move(books.credits, { unit, from: 'issued', to: 'held', amount: grams });
  for (const each of effects.credits ?? []) move(books.credits, each);
  for (const each of effects.points ?? []) move(books.points, each);
}

interface Bundled {
  text: string;
  /** In the tree. */
  hash: Uint8Array;
}

const decoder = new TextDecoder('utf-8', { fatal: true });

/** `u16 length ‖ text` for each entry. */
function entriesIn(bytes: Uint8Array): Bundled[] {
  const entries: Bundled[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = at + 2 + (bytes[at] ?? 0) * 256 + (bytes[at + 1] ?? 0);
    const entry = bytes.subarray(at + 2, end);
    entries.push({ text: decoder.decode(entry), hash: leafHash(entry) });
    at = end;
  }
  return entries;
}

/** `u32 length ‖ text ‖ u64 index of its order` for each entry, and unless that is 0, `u32 length ‖ order`. */
async function maskedEntriesIn(bytes: Uint8Array, first: number): Promise<Bundled[]> {
  const numbers = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const entries: Bundled[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + numbers.getUint32(at);
    const entry = bytes.subarray(at + 4, end);
    const text = decoder.decode(entry);
    const orderIndex = numbers.getUint32(end) * 2 ** 32 + numbers.getUint32(end + 4);
    const order = orderIndex ? await proveOrder(orderIndex, first + entries.length, text) : null;
    entries.push({ text, hash: order?.hash ?? leafHash(entry) });
    at = end + 8 + (order ? 4 + numbers.getUint32(end + 8) : 0);
  }
  return entries;
}

async function readBundle(n: number, width: number): Promise<Bundled[]> {
  const read = (kind: string) => askBytes(`log/tile/${kind}/${tileName(n, width)}`);
  const entries = await read('entries').then(entriesIn, async (fault: unknown) => {
    if (!isWithheld(fault)) throw fault;
    return maskedEntriesIn(await read('masked-entries'), n * bundleSize);
  });
  if (entries.length !== width) fail('total', 'the node left out entries');
  return entries;
}

/** The bundles from the one with entry `from` on. The next ones are on their way before they are needed. */
async function* readBundles(
  from: number,
  size: number,
): AsyncGenerator<{ first: number; entries: Bundled[] }> {
  const asked: { first: number; answer: Promise<Bundled[]> }[] = [];
  for (let next = from - (from % bundleSize); next < size || asked.length;) {
    for (; next < size && asked.length < bundlesAhead; next += bundleSize) {
      const answer = readBundle(next / bundleSize, Math.min(bundleSize, size - next));
      answer.catch(() => undefined); // thrown when it is its turn
      asked.push({ first: next, answer });
    }
    const [{ first, answer }] = asked.splice(0, 1) as [(typeof asked)[0]];
    yield { first, entries: await answer };
  }
}

const emptyBooks = (ledger: string): Books => ({
  ...{ ledger, size: 0, peaks: [], credits: {}, points: {} },
  ...{ months: {}, days: {}, owed: {}, titles: {}, documents: {}, taken: {}, batches: {} },
  ...{ cells: {}, cellsSize: 0, extents: {}, submitted: {}, offsets: {} },
});

const booksName = (ledger: string): string => `books ${ledger.slice(0, 16)}`;

/** What this window has added up last, for browsers that store nothing. */
let own: Books | null = null;

/** What was added up on earlier visits. */
export const recallBooks = (ledger: string): Books => {
  const kept: Partial<Books> | null = recallJson(booksName(ledger)) ?? own;
  // Earlier pages kept less. Then everything is read once more.
  return kept?.ledger === ledger && kept.cellsSize === kept.size
    ? (kept as Books)
    : emptyBooks(ledger);
};

function keepBooks(books: Books): void {
  for (const day of Object.keys(books.days).sort().slice(0, -daysKept)) delete books.days[day];
  books.cellsSize = books.size;
  own = books;
  remember(booksName(books.ledger), JSON.stringify(books));
}

/**
 * Adds up all entries up to the signed checkpoint. Rejects with Distrust if they are not those that
 * were signed. `progress` is told how many are done.
 */
export async function addUp(
  { ledger, genesis, checkpoint }: Trust,
  progress: (size: number) => void,
): Promise<Books> {
  const kept = recallBooks(ledger);
  // Another window may have added up more than this checkpoint has.
  const books =
    kept.size > checkpoint.size ? emptyBooks(ledger) : (JSON.parse(JSON.stringify(kept)) as Books);
  const peaks = books.peaks.map((peak) => fromBase64(peak) ?? new Uint8Array());
  const missing = books.size < checkpoint.size ? readBundles(books.size, checkpoint.size) : [];
  for await (const { first, entries } of missing) {
    for (const { text, hash } of entries.slice(books.size - first)) {
      append(peaks, books.size, hash);
      enter(books, text, genesis.utc_offset_minutes);
      books.size += 1;
    }
    progress(books.size);
  }
  if (toHex(rootOf(peaks)) !== toHex(fromBase64(checkpoint.root) ?? new Uint8Array())) {
    own = null;
    remember(booksName(ledger), null);
    fail('total', 'the entries are not those that the members signed');
  }
  books.peaks = peaks.map(toBase64);
  keepBooks(books);
  return books;
}
