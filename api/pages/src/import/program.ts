// The program behind this page. It runs on the same machine, and its sentences come in both languages.
import { toHex } from '../../../js/src/bytes.js';
import { languageNow, say } from '../text.js';

/** Why the program did not do it. */
export interface Fault {
  sentence: string;
  chinese: string;
}

export class Refusal extends Error {
  readonly fault: Fault;
  constructor(fault: Fault) {
    super(fault.sentence);
    this.fault = fault;
  }
}

const chinese = new Map<string, string>();

/** A sentence of the program in the language of the reader. */
export const told = (sentence: string): string =>
  (languageNow() === 'zh' && chinese.get(sentence)) || sentence;

/** Keeps other windows out. A page that is loaded again is still this window. */
function windowName(): string {
  const name =
    sessionStorage.getItem('window') ?? toHex(crypto.getRandomValues(new Uint8Array(16)));
  sessionStorage.setItem('window', name);
  return name;
}
const headers = { 'Tanji-Window': windowName() };

const hasEnded = (): Refusal =>
  new Refusal({
    sentence: 'The program has ended. Start it again: tanji import --page',
    chinese: '程序已经结束，请重新运行 tanji import --page',
  });

/** The file was saved again while it was read, or the program has ended. */
const notRead = (): Refusal =>
  new Refusal({
    sentence:
      'The file was not read to its end. Choose it again. If that does not help, start the program again: tanji import --page',
    chinese: '文件没有读完，请重新选择。如果还是不行，请重新运行 tanji import --page',
  });

const inChinese: { [status: number]: string } = {
  400: '文件名太长，请改短一些',
  507: '磁盘空间不足，放不下这份文件',
};

function refusedWith(status: number, text: string): Refusal {
  if (status !== 409) return new Refusal({ sentence: text, chinese: inChinese[status] ?? '' });
  return new Refusal({
    sentence: 'Another window has this page. Go on there, or start the program again.',
    chinese: '这个页面已经在另一个窗口打开。请回到那个窗口，或者重新运行程序。',
  });
}

export async function ask<T>(question: string, asked: object = {}): Promise<T> {
  const reply = await fetch(question, {
    method: 'POST',
    headers: { ...headers, 'Content-Type': 'application/json' },
    body: JSON.stringify(asked),
  }).catch(() => null);
  if (!reply) throw hasEnded();
  const text = await reply.text();
  if (reply.headers.get('Content-Type') !== 'application/json')
    throw refusedWith(reply.status, text);
  const { answer, chinese: more = {} } = JSON.parse(text) as {
    answer: T & Fault;
    chinese?: { [sentence: string]: string };
  };
  Object.entries(more).forEach(([english, translated]) => chinese.set(english, translated));
  if (!reply.ok)
    throw new Refusal({ ...answer, chinese: answer.chinese || (more[answer.sentence] ?? '') });
  return answer;
}

/** How many rows the program has read by now. Empty if it does not say. */
export async function rowsRead(): Promise<string> {
  const reply = await fetch('progress', { method: 'POST', headers }).catch(() => null);
  const { line = '' } = reply?.ok ? ((await reply.json()) as { line: string }) : {};
  return /([\d.]+ ?[kM]?) rows/.exec(line)?.[1] ?? '';
}

const partBytes = 16 * 1024 * 1024; // the longest part that the program accepts

/** Copies a file to the program. `show` gets the part that is there, from 0 to 1. */
export async function upload(file: File, show: (part: number) => void): Promise<void> {
  const name = encodeURIComponent(file.name);
  for (let offset = 0, isLast = false; !isLast; offset += partBytes) {
    isLast = offset + partBytes >= file.size;
    const query = `name=${name}&offset=${offset}&last=${isLast}`;
    const body = file.slice(offset, offset + partBytes);
    const reply = await fetch(`file?${query}`, { method: 'PUT', headers, body }).catch(() => null);
    if (!reply) throw notRead();
    const text = await reply.text();
    if (!reply.ok) throw refusedWith(reply.status, text);
    show(isLast ? 1 : (offset + partBytes) / file.size);
  }
}

/** Tells the program that the page is open, and ends when one of them does. */
export async function stayOpen(): Promise<void> {
  const reply = await fetch('open', { headers }).catch(() => null);
  const reader = reply?.body?.getReader();
  while (reader && !(await reader.read().catch(() => ({ done: true }))).done);
}

export const textOf = ({ sentence, chinese: own }: Fault): string =>
  say(own || told(sentence), sentence);
