// The sums over all entries of the log, added up in this browser.
import type { Check } from '../../../js/src/proof/verify.js';
import type { Problem } from '../node.js';
import { type Books, addUp, recallBooks } from '../proof/books.js';
import { type Trust, renewTrust, trust } from '../proof/trust.js';
import { count, say } from '../text.js';
import { type View, html, useAnswer, useLast, useState } from '../view.js';
import { FailedCheck } from './marks.js';

// More entries than this are read only if the reader wants it.
const entriesUnasked = 4096;

export interface Sums {
  books: Books | null;
  failed: Check | null;
  problem: Problem | null;
  /** How many entries are added up so far. */
  done: number;
  /** How many entries are left, if they are so many that the reader decides whether to begin. */
  left: number;
  begin: () => void;
  /** The node has deleted entries, so only the members' signed sums can be checked. */
  isPruned: boolean;
  /** Says how far it is, or asks whether to begin. Null when there is nothing to say. */
  hint: View;
}

export const prunedText = (): string =>
  say(
    '较早的记录已超出保留期，无法在本机逐条复算。',
    'Older entries are past the retention period, so this browser cannot add them up.',
  );

let adding: Promise<unknown> = Promise.resolve();

/** One run at a time, so that each goes on from the sums of the one before. A long log takes many minutes. */
function addUpInTurn(known: Trust, progress: (size: number) => void): Promise<Books> {
  const run = adding.then(() => addUp(known, progress));
  adding = run.catch(() => null);
  return run;
}

export function useSums(version = 0): Sums {
  const [isWanted, setWanted] = useState(false);
  const [done, setDone] = useState(0);
  const answer = useAnswer(
    `sums ${isWanted}`,
    async () => {
      let known = await (version ? renewTrust() : trust());
      // Another window may have read newer entries.
      if (recallBooks(known.ledger).size > known.checkpoint.size) known = await renewTrust();
      const { size } = known.checkpoint;
      const left = size - recallBooks(known.ledger).size;
      if (left > entriesUnasked && !isWanted) return { left, size, books: null };
      return { left: 0, size, books: await addUpInTurn(known, setDone) };
    },
    version,
  );
  const { value, check, problem } = answer;
  // What was proven stays so while the node gives no answer.
  const newest = useLast('books', value?.books ?? null);
  const books = check ? null : newest;
  const [left, begin] = [value?.left ?? 0, () => setWanted(true)];
  const isPruned = problem?.code === 'pruned';
  return { books, failed: check, problem, done, left, begin, isPruned, hint: hintOf(left) };

  function hintOf(waiting: number): View {
    if (check) return html`<${FailedCheck} check=${check} />`;
    if (isPruned) return html`<p class="note">${prunedText()}</p>`;
    if (waiting) {
      return html`<p class="note">
        ${say(
          `可在本浏览器中复算全部 ${count(waiting)} 条记录。`,
          `This browser can add up all ${count(waiting)} entries itself.`,
        )}
        ${' '}
        <button onClick=${begin}>${say('开始核对', 'Check the sums')}</button>
      </p>`;
    }
    return isWanted && !value
      ? html`<p role="status">
          ${say(`已核对 ${count(done)} 条。`, `${count(done)} entries are added up.`)}
        </p>`
      : null;
  }
}
