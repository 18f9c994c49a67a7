// Asks nodes: tries the next one, waits, and knows their time.
import type { Problem } from './contract.js';
import { refuse } from './refusal.js';
import type { Request } from './transport.js';

export { Refusal } from './refusal.js';

declare function setTimeout(work: () => void, ms: number): unknown;
declare function clearTimeout(timer: unknown): void;

export const sleep = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

const unreachable = { detail: 'no node answered', detail_zh: '没有节点应答', retryable: true };
// A page of events may take 30 seconds, and a command 10.
const answerWithinMs = 40_000;
const outcomeWithinMs = 15_000;
/** After this silence the next node is asked as well. The first request stays open, because the line may only be slow. */
const hedgeAfterMs = 3_000;

/** The result of the work, or `late` after that time. */
export function within<Value>(work: Promise<Value>, ms: number, late: Value): Promise<Value> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(late), ms);
    void work.then(resolve).then(() => clearTimeout(timer));
  });
}

/** A promise for the parameter `unwanted`, and the function that resolves it. */
export function cancellation(): [Promise<void>, () => void] {
  let cancel!: () => void;
  return [new Promise((resolve) => (cancel = resolve)), cancel];
}

/** Once an earlier request may have delivered a command, a node's word does not show that the ledger has refused it. */
export interface Doubt {
  /** A call raises it when a request brings no final answer. */
  isRaised: boolean;
  /** Asked while it is raised. After a refusal that is not proven, the call turns to the next node. */
  isProven?(problem: Partial<Problem>): Promise<boolean>;
}

/** Each caller adds its own advice. */
export const unprovenRefusal = {
  code: 'outcome_unknown',
  reason: 'unproven_refusal',
  retryable: true,
} as const;

export interface Client {
  /** Unix milliseconds by the clock of the nodes, as far as one has answered. */
  now(): number;
  hasTime(): boolean;
  /** Asks until there is an answer that is final, the patience ends or `unwanted` resolves. It leaves no request open. */
  call<Reply>(
    path: string,
    headers?: Headers,
    body?: string,
    unwanted?: Promise<unknown>,
    doubt?: Doubt,
  ): Promise<Reply>;
}

type Headers = { [name: string]: string };

/** What one request brought. */
interface Attempt {
  /** The node's place in the list. */
  from: number;
  reply?: unknown;
  problem?: Partial<Problem>;
}

/** `readWithinMs` is the timeout of one read. Each pause of a call is `backoff` times as long as the one before. */
export function connect(
  nodes: string[],
  request: Request,
  patienceMs: number,
  readWithinMs = answerWithinMs,
  backoff = 1,
): Client {
  /** Where calls begin: at the node that answered last, or behind the one that failed last. */
  let preferred = 0;
  let ahead: number | null = null;
  const now = () => Date.now() + (ahead || 0);

  async function ask(
    from: number,
    ended: Promise<void>,
    path: string,
    headers: Headers,
    body?: string,
  ): Promise<Attempt> {
    const [unwanted, cancel] = cancellation();
    void ended.then(cancel);
    const address = `${nodes[from]}`;
    const failed = (fault: unknown) => ({
      from,
      problem: { ...unreachable, reason: `${address}: ${String(fault)}` },
    });
    const answered = async (): Promise<Attempt> => {
      // Without a sentence in Chinese, a refusal has at least a title.
      const all = { 'Accept-Language': 'zh', ...headers };
      const {
        status,
        date,
        body: text,
      } = await request(body ? 'POST' : 'GET', address + path, all, body, unwanted);
      const told = Date.parse(date || '');
      // These may come from a cache, with the Date of their first answer.
      if (told && !/\/(certificate$|genesis|methodologies)/.test(path)) ahead = told - Date.now();
      const reply = JSON.parse(text) as Problem;
      if (status < 400) return { from, reply };
      return { from, problem: 'retryable' in reply ? reply : unreachable }; // of a proxy
    };
    const attempt = await within(
      answered().catch(failed),
      body ? outcomeWithinMs : readWithinMs,
      failed('timeout'),
    );
    cancel();
    return attempt;
  }

  // A command may reach two nodes. The ledger executes it once.
  async function call<Reply>(
    path: string,
    headers = {},
    body?: string,
    unwanted?: Promise<unknown>,
    doubt: Doubt = { isRaised: false },
  ): Promise<Reply> {
    const [ended, cancel] = cancellation();
    let isWanted = true;
    void unwanted?.then(() => {
      isWanted = false;
      cancel();
    });
    const end = Date.now() + patienceMs;
    // A node is rightly silent while it waits for events.
    const [, waitS = 0] = (!body && /[?&]wait=(\d+)/.exec(path)) || [];
    const open = new Map<number, Promise<Attempt>>();
    for (let node = preferred, mayAsk = true, pauseS = 0.5; isWanted;) {
      if (mayAsk) open.set(node, ask(node, ended, path, headers, body));
      const first = Promise.race(open.values());
      const mayHedge: boolean = mayAsk && open.size < nodes.length;
      const attempt: Attempt | null = await (mayHedge
        ? within(first, hedgeAfterMs + 1000 * +waitS, null)
        : first);
      let waitMs = 0;
      if (attempt) {
        const isRefusal = attempt.problem && !attempt.problem.retryable;
        if (
          isRefusal &&
          doubt.isRaised &&
          (await doubt.isProven?.({ ...attempt.problem })) === false
        )
          attempt.problem = unprovenRefusal;
        const { from, reply, problem } = attempt;
        open.delete(from);
        if (!problem || !problem.retryable) {
          preferred = from;
          cancel();
          if (problem) throw refuse(problem);
          return reply as Reply;
        }
        waitMs = (problem.retry_after_s || pauseS) * 1000;
        pauseS = Math.min(pauseS * backoff, 4);
        mayAsk &&= Date.now() + waitMs <= end;
      }
      if (!isWanted) break;
      doubt.isRaised = true;
      do node = (node + 1) % nodes.length;
      while (open.has(node));
      preferred = node;
      if (mayAsk) await sleep(waitMs);
      else if (!open.size) throw refuse(attempt?.problem || unreachable);
    }
    throw refuse({ ...unreachable, retryable: false });
  }
  return { now, hasTime: () => ahead !== null, call };
}
