// A code reader types what it sees and then the enter key. Its codes are taken wherever the focus is, except in
// a field. So the next customer's code removes the last result, and never presses a button.
import { useEffect, useRef } from '../view.js';

const shortest = 6;
const longest = 2_000;
const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLInputElement ||
  target instanceof HTMLTextAreaElement ||
  target instanceof HTMLSelectElement;

export function useReader(take: (text: string) => void): void {
  const newest = useRef(take);
  newest.current = take;
  useEffect(() => {
    let typed = '';
    const press = (event: KeyboardEvent): void => {
      if (isField(event.target) || event.ctrlKey || event.altKey || event.metaKey) return;
      if (event.key.length === 1) typed = (typed + event.key).slice(-longest);
      if (event.key !== 'Enter') return;
      const text = typed;
      typed = '';
      if (text.length < shortest) return;
      event.preventDefault();
      event.stopPropagation();
      newest.current(text);
    };
    addEventListener('keydown', press, true);
    return () => removeEventListener('keydown', press, true);
  }, []);
}
