// Requests to the node that the page shows.
import { fetchDespiteHalt } from './halt.js';
import { recall, remember } from './memory.js';
import { reasonText } from './parts/refusals.js';
import { setZone } from './zone.js';

/** True in the file that people save and open from a disk. It has no node of its own. */
declare const SAVED: boolean;
export const isSaved = SAVED;

/**
 * What the browser asks for before any script has run (build.mjs). It gives such an answer only to a
 * request with the same fields, so with none.
 */
declare const EARLY: string[];

export interface Problem {
  status: number;
  code: string;
  detail: string;
  detail_zh?: string;
  /** Names the cause more exactly than `code`. */
  sentence?: string;
  /** It may have been done, so nobody should do it again. */
  isPending?: boolean;
}

/** The node refused, or does not answer (status 0). Its message is for people. */
export class Refused extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(reasonText(problem));
    this.problem = problem;
  }
}

/** The node is away, busy, or waits for the others. So the same question may get an answer later. */
export const isOutage = (problem?: Problem | null): boolean =>
  [0, 429, 502, 503, 504].includes(problem?.status ?? -1);

export const isWithheld = (fault: unknown): boolean =>
  fault instanceof Refused && fault.problem.status === 451;

/** Where the node is: an address that ends with a slash. Empty if nobody has named one yet. */
export const nodeAddress = (): string =>
  isSaved ? (recall('node') ?? '') : new URL('.', document.baseURI).href;

/** Remembers the node of a saved page. Returns false for what is not an address. */
export function chooseNode(text: string): boolean {
  const address = text.trim().replace(/\/*$/, '/');
  if (!/^https?:\/\/[^/]/.test(address)) return false;
  try {
    new URL(address);
  } catch {
    return false;
  }
  remember('node', address);
  return true;
}

const attemptsMax = 4;
const patienceMs = 300_000;
export const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

async function read(response: Response): Promise<Problem> {
  const { status } = response;
  try {
    return { ...((await response.json()) as Problem), status };
  } catch {
    return { status, code: 'unknown', detail: `HTTP ${status}` };
  }
}

/**
 * A successor or another ledger at the same address uses the same paths for other entries, and a browser may hold
 * the earlier answers for a year. The tag of a tile is the digest of its content, so the node can confirm a tile.
 * Other tags may be only the number of an entry.
 */
function cacheOf(path: string): RequestCache {
  if (EARLY.includes(path)) return 'default'; // none of them is kept
  return path.startsWith('log/tile/') ? 'no-cache' : 'no-store';
}

/** A request whose answer never begins would hold up all that wait for it. */
async function fetchInTime(path: string, headers: HeadersInit): Promise<Response> {
  const ending = new AbortController();
  const timer = setTimeout(() => ending.abort(), patienceMs);
  try {
    return await fetchDespiteHalt(nodeAddress(), nodeAddress() + path, {
      headers,
      cache: cacheOf(path),
      signal: ending.signal,
    });
  } finally {
    clearTimeout(timer);
  }
}

/** Gets `path`, such as `v1/ledger`. A busy node is asked again after the time that it names. */
export async function ask(path: string, accept = 'application/json', more = {}): Promise<Response> {
  const headers = accept === '*/*' || EARLY.includes(path) ? more : { Accept: accept, ...more };
  for (let attempt = 1; ; attempt += 1) {
    let response: Response;
    try {
      response = await fetchInTime(path, headers);
    } catch {
      throw new Refused({
        status: 0,
        code: 'no_answer',
        detail: 'the node does not answer',
        detail_zh: '节点没有响应',
      });
    }
    setZone(response.headers.get('Tanji-Utc-Offset'));
    if (response.ok) return response;
    const isBusy = response.status === 429 || response.status === 503;
    if (!isBusy || attempt === attemptsMax) throw new Refused(await read(response));
    void response.body?.cancel().catch(() => undefined); // an unread answer holds its connection
    await pause(1000 * Math.min(Number(response.headers.get('Retry-After')) || 1, 10));
  }
}

export const askText = async (path: string): Promise<string> => (await ask(path, '*/*')).text();

export async function askJson<T>(path: string): Promise<T> {
  const response = await ask(path);
  try {
    return (await response.json()) as T;
  } catch {
    const detail = 'the answer of the node cannot be read';
    throw new Refused({
      status: response.status,
      code: 'unreadable',
      detail,
      detail_zh: '无法读取节点的响应',
    });
  }
}

let root: Promise<unknown> | null = null;

/** The node's `/v1`. It is requested once per page load, and again only after a failure. */
export function askRoot<T>(): Promise<T> {
  root ??= askJson('v1');
  root.catch(() => (root = null));
  return root as Promise<T>;
}

export const askBytes = async (path: string): Promise<Uint8Array> =>
  new Uint8Array(await (await ask(path, '*/*')).arrayBuffer());

export interface Page<T> {
  data: T[];
  next: string | null;
}

type Filters = { [name: string]: string | number | null };

/** Adds filters to the path of a list. Filters without a value are left out. */
export function listPath(path: string, filters: Filters): string {
  const given = Object.entries(filters).filter(([, value]) => value !== null && value !== '');
  const query = new URLSearchParams(given.map(([name, value]) => [name, `${value}`]));
  return given.length ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
}

/** The most rows that a node returns for one request. */
export const pageRowsMax = 500;

/**
 * The pages of a list of a node, a gateway or the SDK. `read` gets an empty cursor for the first page, and is not
 * called again once the caller leaves its loop. Only `next` ends a list: a filter can leave a page empty.
 */
export async function* followCursor<P extends Page<unknown>>(
  read: (cursor: string) => Promise<P>,
): AsyncGenerator<P> {
  let cursor: string | null = '';
  do {
    const page: P = await read(cursor);
    yield page;
    cursor = page.next;
  } while (cursor);
}

/** Requests one page. Lists that need a credential pass their own function. */
type GetPage<T> = (path: string) => Promise<Page<T>>;

/** The pages of a node's list, until they contain `most` rows. `path` may have filters, but no limit. */
export async function* readPages<T>(
  path: string,
  most = Infinity,
  get: GetPage<T> = askJson,
): AsyncGenerator<Page<T>> {
  let left = most;
  const read = (cursor: string): Promise<Page<T>> =>
    get(listPath(path, { limit: Math.min(left, pageRowsMax), cursor }));
  for await (const page of followCursor(read)) {
    yield page;
    left -= page.data.length;
    if (left <= 0) return;
  }
}

/** The first `most` rows of a node's list. If `next` is set, the view must offer the rest, or say that it is missing. */
export async function readUpTo<T>(path: string, most: number, get?: GetPage<T>): Promise<Page<T>> {
  const all: Page<T> = { data: [], next: null };
  for await (const { data, next } of readPages(path, most, get)) {
    all.data.push(...data);
    all.next = next;
  }
  return all;
}

/** Every row of a node's list. For a list that grows without bound, use `readUpTo` or `useList`. */
export const readAll = async <T>(
  path: string,
  filters: Filters = {},
  get?: GetPage<T>,
): Promise<T[]> => (await readUpTo(listPath(path, filters), Infinity, get)).data;
