// Signed commands. Each is stored before it is sent, and sent again with the same bytes until there is an
// answer. The ledger executes it once, so neither a reload nor a bad line sells twice. The answer is
// stored too, until somebody has seen it.
import type { Refusal } from '../../../js/src/client.js';
import type { CommandStatus, Outcome, Problem } from '../../../js/src/contract.js';
import { recallJson, remember } from '../memory.js';
import { nodeAddress } from '../node.js';
import { client } from '../parts/client.js';
import { type Bilingual, say } from '../text.js';
import { useEffect, useState } from '../view.js';

/** What a command does, for people. */
export interface About {
  act: 'sale' | 'refund';
  title: Bilingual;
  quantity: number;
  points: string;
  redemption: string;
}

export interface Answer {
  time: number;
  /** The entry of the log, which enough members have signed. Null for a refusal. */
  leaf: number | null;
  /** Null if the command was executed. */
  problem: Partial<Problem> | null;
  /** Points of a refund that had expired, so that the customer did not get them. */
  expired?: string | undefined;
}

export interface Sent {
  id: string;
  path: string;
  body: string;
  signed: number;
  not_after: number;
  about: About;
  answer: Answer | null;
  /** The ledger has executed it, and too few members have signed that so far. */
  isTaken?: boolean;
}

const againMs = 3_000;
const prefix = `tanji.sent ${nodeAddress()} `;
const listeners = new Set<() => void>();
const onTheWay = new Set<string>();
let unstored: Sent[] = [];
let answers = 0;

const tell = (): void => listeners.forEach((listener) => listener());

/** How many answers have come since the page was opened: what the lists show may be old then. */
export const answersSoFar = (): number => answers;

// Earlier pages also kept changes of offers here. Their time is over.
const acts = ['sale', 'refund'];

function stored(): Sent[] {
  try {
    const names = Object.keys(localStorage).filter((name) => name.startsWith(prefix));
    const all = names.map(
      (name) => JSON.parse(localStorage.getItem(name) ?? 'null') as Sent | null,
    );
    return all.filter((sent): sent is Sent => sent !== null && acts.includes(sent.about.act));
  } catch {
    return [];
  }
}

/** The newest first. */
export const kept = (): Sent[] => [...unstored, ...stored()].sort((a, b) => b.signed - a.signed);

/** What has no answer yet. Until then, nobody signs for this purchase again. */
export const onItsWay = (redemption: string): Sent | undefined =>
  kept().find(({ about, answer }) => !answer && about.redemption === redemption);

/** A refund of this purchase that was or may be executed, and whose answer the cashier has not seen. */
export const unseenRefund = (redemption: string): Sent | undefined =>
  kept().find(
    ({ about, answer }) =>
      about.act === 'refund' && about.redemption === redemption && !answer?.problem,
  );

const store = (sent: Sent): void => localStorage.setItem(prefix + sent.id, JSON.stringify(sent));

const soldName = 'sold';
const soldKept = 500;
const soldBefore = (): string[] => recallJson<string[]>(soldName) ?? [];

/** Whether this browser has seen the sale of a purchase. Without a line, nobody else can say that it is over. */
export const wasSoldHere = (redemption: string): boolean => soldBefore().includes(redemption);

/** After somebody has seen the answer. */
export function forget({ id, about, answer }: Sent): void {
  if (about.act === 'sale' && answer && !answer.problem) {
    remember(soldName, JSON.stringify([...soldBefore(), about.redemption].slice(-soldKept)));
  }
  unstored = unstored.filter((each) => each.id !== id);
  localStorage.removeItem(prefix + id);
  tell();
}

const json = { 'Content-Type': 'application/json' };
const certificateWaitS = 3;

type Reply = Answer | 'taken' | null;

/** Only what enough members have signed is an answer. */
const replyOf = (
  time: number,
  leaf: number | undefined,
  isCertified: boolean,
  expired?: string,
): Reply => (isCertified && leaf !== undefined ? { time, leaf, problem: null, expired } : 'taken');

/** What became of a command whose time is over. An earlier attempt may have been executed. */
async function lateAnswer(sent: Sent, problem: Partial<Problem>): Promise<Reply> {
  const path = `/v1/commands/${sent.id}?not_after=${sent.not_after}`;
  const {
    status,
    time = client.now(),
    leaf_index,
    certified,
  } = await client.call<CommandStatus>(path);
  return status === 'applied'
    ? replyOf(time, leaf_index, certified)
    : { time, leaf: null, problem };
}

async function answerTo(sent: Sent): Promise<Reply> {
  try {
    const path = `${sent.path}?until=certified&wait=${certificateWaitS}`;
    const { time, leaf_index, certified, result } = await client.call<Outcome>(
      path,
      json,
      sent.body,
    );
    return replyOf(time, leaf_index, certified, result?.expired);
  } catch (fault) {
    const { problem } = fault as Refusal;
    if (problem.retryable) throw fault;
    if (problem.code === 'command_expired') return lateAnswer(sent, problem);
    return { time: client.now(), leaf: null, problem };
  }
}

async function send(sent: Sent): Promise<void> {
  if (onTheWay.has(sent.id)) return;
  onTheWay.add(sent.id);
  const answer = await answerTo(sent).catch(() => null);
  onTheWay.delete(sent.id);
  // Another window may have got the answer, and somebody has seen it there.
  if (!answer || localStorage.getItem(prefix + sent.id) === null) return;
  if (answer === 'taken') {
    if (!sent.isTaken) store({ ...sent, isTaken: true });
  } else {
    answers += 1;
    store({ ...sent, answer });
  }
  tell();
}

const sendAll = (): void =>
  stored()
    .filter(({ answer }) => !answer)
    .forEach((sent) => void send(sent));

/** Sends nothing that this browser cannot store. */
export function deliver(sent: Sent): void {
  try {
    store(sent);
    void send(sent);
  } catch {
    const detail = say(
      '此浏览器不允许保存数据，因此没有发送。请允许本页保存数据。',
      'This browser stores nothing, so nothing was sent. Allow this page to store data.',
    );
    unstored.push({ ...sent, answer: { time: sent.signed, leaf: null, problem: { detail } } });
  }
  tell();
}

/** What waits for an answer, or for somebody to see it. */
export function useKept(): Sent[] {
  const [list, setList] = useState(kept);
  useEffect(() => {
    const look = (): void => setList(kept());
    const timer = setInterval(sendAll, againMs);
    listeners.add(look);
    addEventListener('storage', look);
    addEventListener('online', sendAll);
    sendAll();
    return () => {
      clearInterval(timer);
      listeners.delete(look);
      removeEventListener('storage', look);
      removeEventListener('online', sendAll);
    };
  }, []);
  return list;
}
