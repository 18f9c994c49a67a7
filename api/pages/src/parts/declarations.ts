// Declarations as the node lists them, and their states. The signed body decides between pending, valid and expired.
// Only a node knows whether a later command replaced or withdrew it.
import type { BodyOf, Declaration } from '../../../js/src/contract.js';
import { type Page, Refused, listPath, readUpTo } from '../node.js';
import { count, day, say } from '../text.js';
import { type Answer, useAnswer } from '../view.js';
import { localTime, startOfDay } from '../zone.js';

export type { Declaration };
export type Body = BodyOf<'declaration.file'>;
export type Figure = Body['figures'][number];
export type State = Declaration['state'];
type Query = Parameters<typeof listPath>[1];

const rowsMax = 10_000;

export const pathOf = (id: string): string => `v1/declarations/${encodeURIComponent(id)}`;

/** The newest `most` matches. */
export async function readDeclarations(query: Query, most: number): Promise<Page<Declaration>> {
  try {
    return await readUpTo(listPath('v1/declarations', query), most);
  } catch (fault) {
    const isOlderNode = fault instanceof Refused && fault.problem.status === 404;
    if (!isOlderNode) throw fault;
    return { data: [], next: null };
  }
}

/** Every match, or an error: a partial list could hide an objection. */
export async function readAllDeclarations(query: Query): Promise<Declaration[]> {
  const { data, next } = await readDeclarations(query, rowsMax);
  if (!next) return data;
  const most = count(rowsMax);
  throw new Refused({
    status: 413,
    code: 'too_many',
    detail: `more than ${most} declarations match`,
    detail_zh: `符合条件的声明超过 ${most} 条`,
  });
}

export const useDeclarations = (query: Query, version = 0): Answer<Declaration[]> =>
  useAnswer(JSON.stringify(query), () => readAllDeclarations(query), version);

export const today = (): string => localTime(Date.now()).slice(0, 10);
export const isCurrent = (state: State): boolean => state !== 'replaced' && state !== 'withdrawn';

/** By this device's date. The node's answer `told` can end a declaration, but never revive it. */
export function stateOf({ withdrawn, from, until }: Body, told: State = 'valid'): State {
  if (withdrawn) return 'withdrawn';
  if (!isCurrent(told) || told === 'expired') return told;
  if (until && today() > until) return 'expired';
  return today() < from ? 'pending' : 'valid';
}

export const stateNames = (): Record<State, string> => ({
  valid: say('有效', 'Valid'),
  pending: say('尚未生效', 'Not yet valid'),
  expired: say('已过期', 'Expired'),
  replaced: say('已被替代', 'Replaced'),
  withdrawn: say('已撤回', 'Withdrawn'),
});

export function validity({ from, until }: Pick<Body, 'from' | 'until'>): string {
  const first = day(startOfDay(from));
  return until
    ? `${first} – ${day(startOfDay(until))}`
    : say(`${first}起长期有效`, `from ${first}, no expiry`);
}

/** `-1,234.5678`, with every digit. */
export const grouped = (value: string): string => value.replace(/\d+/, count);

export const figureOf = ({ figures }: Pick<Body, 'figures'>, name: string): string | undefined =>
  figures.find((figure) => figure.name === name)?.value;
