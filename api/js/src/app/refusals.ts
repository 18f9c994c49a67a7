// Every refusal of a node or gateway as a screen says it: what is wrong, and what to do.
import type { Bilingual, Problem } from '../contract.js';
import { number } from './points.js';
import table from './refusals.json';

/**
 * A row has names, a Chinese and an English text. A name is a `code`, or a `sentence` of the ledger, whose `params`
 * fill the gaps. `{detail}` is the server's own text, for staff who need its particulars.
 */
const rowOf = (name = ''): string[] | undefined =>
  table.find(([names = '']) => names.split(' ').includes(name));

/** A text that begins with a capital or in Chinese was written for people, and stays. `timeText` formats Unix milliseconds. */
export function refusalText(
  problem: Partial<Omit<Problem, 'code'>> & { code?: string },
  timeText: (ms: number) => string,
): Bilingual {
  const { code = 'unreachable', sentence, params = {}, detail = '' } = problem;
  const own = { zh: problem.detail_zh || detail, en: detail };
  const [, zh, en] = rowOf(sentence) || rowOf(code) || [];
  if (!zh || !en || /^([A-Z]|[^ -~])/.test(detail)) return own;
  const fill = (text: string, whole: string): string =>
    text.replace(/\{(\w+)\}/g, (_gap, name: string) => {
      if (name === 'detail') return whole;
      const value = Number(params[name]);
      return name === 'time' ? timeText(value) : number(value);
    });
  return { zh: fill(zh, own.zh), en: fill(en, own.en) };
}
