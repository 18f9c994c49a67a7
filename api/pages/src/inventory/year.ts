// A company's year, made from its inventories and what covers them.
import type { Inventory, InventoryView, Retirement } from '../../../js/src/contract.js';
import { askJson, readAll } from '../node.js';
import { sum } from '../text.js';
import { type Line, type SourceSum, bySource } from './sums.js';

export interface Year {
  inventories: InventoryView[];
  emitted: bigint;
  green: bigint;
  outside: bigint;
  retired: bigint;
  sources: SourceSum[];
  /** How many people work there or came. Null if an inventory does not say it. */
  people: number | null;
  powerWh: bigint;
  certificates: number;
  /** How many people gave grams. Null if they are too few to say. */
  givers: number | null;
}

/**
 * The inventories that make up a year: those of the whole company, if there are any. They have its places and events
 * in them already.
 */
export function countedIn<T extends Pick<Inventory, 'kind' | 'state' | 'to'>>(
  all: T[],
  year: string,
): T[] {
  const valid = all.filter(({ state, to }) => state !== 'replaced' && to.startsWith(year));
  const whole = valid.filter(({ kind }) => kind === 'company');
  return whole.length ? whole : valid;
}

export function addUp(inventories: InventoryView[]): Year {
  const lines = inventories.flatMap(({ filed }) => filed.lines);
  const people = inventories.map(({ filed }) => filed.people);
  const givers = inventories.flatMap(({ givers: each }) => each ?? []);
  return {
    inventories,
    emitted: sum(inventories.map(({ emitted }) => emitted)),
    green: sum(inventories.map(({ green }) => green)),
    outside: sum(inventories.map(({ outside }) => outside)),
    retired: sum(inventories.map(({ retired }) => retired)),
    sources: bySource(lines),
    people:
      people.every((each) => each !== null) && people.length
        ? people.reduce((total, each) => total + each, 0)
        : null,
    powerWh: sum(lines.filter(({ source }) => source === 'power').map(({ amount }) => amount)),
    certificates: inventories.reduce((total, each) => total + each.certificates, 0),
    // The same people may have given in several periods, so they are not added up.
    givers: givers.length ? Math.max(...givers) : null,
  };
}

/** Lines that stand in two inventories whose periods overlap: the same bill may be in both. */
export function repeatedIn(inventories: InventoryView[]): { line: Line; titles: string[] }[] {
  const seen = new Map<string, { line: Line; of: InventoryView[] }>();
  for (const each of inventories) {
    for (const line of each.filed.lines) {
      const key = JSON.stringify([line.source, line.unit, line.amount]);
      const of = seen.get(key)?.of ?? [];
      if (!of.includes(each)) seen.set(key, { line, of: [...of, each] });
    }
  }
  const overlap = (of: InventoryView[]): boolean =>
    of.some((a, n) => of.slice(n + 1).some((b) => a.from <= b.to && b.from <= a.to));
  return [...seen.values()]
    .filter(({ of }) => overlap(of))
    .map(({ line, of }) => ({ line, titles: of.map(({ title }) => title) }));
}

export const whPerCertificate = 1_000_000n;

/** What part of the power was green, in percent with one decimal. Null without power. */
export const greenShare = ({
  powerWh,
  certificates,
}: Pick<Year, 'powerWh' | 'certificates'>): number | null =>
  powerWh > 0n ? Number((BigInt(certificates) * whPerCertificate * 1000n) / powerWh) / 10 : null;

/** Grams for each person, rounded to whole ones. Null if nobody knows how many they are. */
export const perPerson = ({ emitted, people }: Pick<Year, 'emitted' | 'people'>): bigint | null =>
  people ? (emitted + BigInt(people) / 2n) / BigInt(people) : null;

/** How much more it was than before, in percent with one decimal. Null if nothing was emitted before. */
export const change = (now: bigint, before: bigint): number | null =>
  before > 0n ? Number(((now - before) * 1000n) / before) / 10 : null;

const togetherMost = 8;

/** The answers to all of these, a few at a time. */
async function eachOf<T, R>(all: T[], read: (one: T) => Promise<R>): Promise<R[]> {
  const answers: R[] = [];
  for (let n = 0; n < all.length; n += togetherMost) {
    answers.push(...(await Promise.all(all.slice(n, n + togetherMost).map(read))));
  }
  return answers;
}

export interface CompanyYear {
  now: Year;
  before: Year;
  retirements: { inventory: string; retirement: Retirement }[];
  /** Years with inventories, the newest first. */
  years: string[];
}

export async function readYear(account: string, year: string): Promise<CompanyYear> {
  const all = await readAll<Inventory>('v1/inventories', { account });
  const read = async (wanted: string): Promise<Year> =>
    addUp(
      await eachOf(countedIn(all, wanted), ({ id }) =>
        askJson<InventoryView>(`v1/inventories/${id}`),
      ),
    );
  const now = await read(year);
  const before = await read(`${Number(year) - 1}`);
  const retirements = await eachOf(now.inventories, async ({ id, title }) =>
    (await readAll<Retirement>(`v1/inventories/${id}/retirements`)).map((retirement) => ({
      inventory: title,
      retirement,
    })),
  );
  const years = [...new Set(all.map(({ to }) => to.slice(0, 4)))].sort().reverse();
  return { now, before, retirements: retirements.flat(), years };
}
