// A field for points or units. People type "1,500", and Chinese input methods give full-width digits.
import { say } from '../text.js';
import { type View, html } from '../view.js';

/** A comma counts only between thousands, because "1,5" may mean a fraction. */
function plain(typed: string): string {
  const text = typed.normalize('NFKC').trim();
  return /^\d{1,3}([, ]\d{3})+$/.test(text) ? text.replace(/\D/g, '') : text;
}

interface Field {
  digits?: number;
  mayBeZero?: boolean;
  /** Follows what is typed. */
  take?: (text: string) => void;
}

/** Its form gets plain digits. Other properties go to the input. */
export function WholeNumber({ digits = 9, mayBeZero, take, ...input }: Field): View {
  const range = `${mayBeZero ? 0 : 1}–${'9'.repeat(digits)}`;
  const fieldOf = (event: Event) => event.currentTarget as HTMLInputElement;
  return html`<input
    inputmode="numeric"
    autocomplete="off"
    pattern="${mayBeZero ? '[0-9]' : '[1-9]'}[0-9]{0,${digits - 1}}"
    title=${say(`请输入整数（${range}）`, `Enter a whole number (${range})`)}
    onInput=${(event: Event) => take?.(plain(fieldOf(event).value))}
    onChange=${(event: Event) => (fieldOf(event).value = plain(fieldOf(event).value))}
    ...${input}
  />`;
}
