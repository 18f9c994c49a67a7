// A question before something is done.
import type { Refused } from '../node.js';
import { showModal } from '../polyfills/elements.js';
import { say } from '../text.js';
import { type View, html, useState } from '../view.js';

export interface Question {
  title: string;
  /** What will happen. */
  text: string;
  button: string;
  /** Does it, and returns what became of it. Throws the reason if it was refused. */
  act: () => Promise<string>;
}

/** `end` gets what became of it, or nothing if it is not wanted. */
export function Asked({
  question,
  end,
}: {
  question: Question;
  end: (result: string) => void;
}): View {
  const [state, setState] = useState({ isBusy: false, isPending: false, refusal: '' });
  const open = (dialog: HTMLDialogElement | null): void => {
    if (dialog) showModal(dialog);
  };
  const act = async (): Promise<void> => {
    setState({ isBusy: true, isPending: false, refusal: '' });
    try {
      end(await question.act());
    } catch (error) {
      const { message, problem } = error as Refused;
      setState({ isBusy: false, isPending: problem?.isPending ?? false, refusal: message });
    }
  };
  return html`<dialog ref=${open} aria-labelledby="question" onClose=${() => end('')}>
    <h2 id="question">${question.title}</h2>
    <p>${question.text}</p>
    ${state.refusal && html`<p class="alarm" role="alert">${state.refusal}</p>`}
    <div class="below">
      ${!state.isPending && html`<button data-act="yes" disabled=${state.isBusy} onClick=${act}>
        ${question.button}
      </button>`}
      <button class="quiet" disabled=${state.isBusy} onClick=${() => end('')}>
        ${state.isPending ? say('关闭', 'Close') : say('取消', 'Cancel')}
      </button>
    </div>
  </dialog>`;
}

/** What a button asks, one question at a time. */
export function useQuestion(): { ask: (question: Question) => void; asked: View } {
  const [question, setQuestion] = useState<Question | null>(null);
  const asked = question && html`<${Asked} question=${question} end=${() => setQuestion(null)} />`;
  return { ask: setQuestion, asked };
}
