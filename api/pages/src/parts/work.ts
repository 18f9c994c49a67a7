// Calls of the kit, with their refusals as people read them.
import { Refusal } from '../../../js/src/client.js';
import { Refused } from '../node.js';
import { type View, html, useRef, useState } from '../view.js';
import { reasonText } from './refusals.js';

/** Turns refusals of the kit into those that the pages show. */
export async function told<T>(asked: Promise<T>): Promise<T> {
  try {
    return await asked;
  } catch (fault) {
    if (!(fault instanceof Refusal)) throw fault;
    const { code, problem, isPending } = fault;
    const { status = 0, sentence } = problem;
    const detail = reasonText(problem);
    throw new Refused({ status, code, sentence, detail, isPending });
  }
}

export interface Work {
  isBusy: boolean;
  /** The last one may still be executed, so it must not be repeated. */
  isPending: boolean;
  /** Why the last one failed. */
  fault: View;
  run: (work: () => Promise<unknown>) => void;
}

/** What a button starts. A second click does nothing until the first has ended. */
export function useWork(): Work {
  const [{ isBusy, isPending, why }, setState] = useState({
    isBusy: false,
    isPending: false,
    why: '',
  });
  const isRunning = useRef(false); // at once, also before the button is drawn anew
  const run = (work: () => Promise<unknown>): void => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true, isPending: false, why: '' });
    const end = (fault?: Partial<Refused>): void => {
      isRunning.current = false;
      setState({
        isBusy: false,
        isPending: fault?.problem?.isPending ?? false,
        why: fault?.problem ? reasonText(fault.problem) : (fault?.message ?? ''),
      });
    };
    told(work()).then(() => end(), end);
  };
  return { isBusy, isPending, run, fault: html`<p class="fault" role="alert">${why}</p>` };
}

/** The fields of a form that is submitted, without surrounding blanks. */
export function fieldsOf(event: SubmitEvent): (name: string) => string {
  event.preventDefault();
  const fields = new FormData(event.currentTarget as HTMLFormElement);
  return (name) => String(fields.get(name) ?? '').trim();
}
