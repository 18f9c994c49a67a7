// Fields that say beside them what is wrong.
import { type View, html } from '../view.js';
import type { Faults } from './draft.js';

export interface Form {
  faults: Faults;
  /** From then on, empty fields are wrong too. */
  isTried: boolean;
}

interface Field extends Form {
  name: string;
  label: string;
  value: string;
  take: (value: string) => void;
  hint?: string;
  /** Attributes of the input. */
  as?: { [attribute: string]: unknown };
  /** For a choice instead of a text. */
  options?: [value: string, name: string, isOff?: boolean][];
}

export const Fault = ({
  name,
  value,
  faults,
  isTried,
}: Form & { name: string; value: string }): View => {
  const fault = value || isTried ? faults.get(name) : undefined;
  return fault
    ? html`<small class="wrong" id="fault-${name}" data-fault=${name}>${fault}</small>`
    : null;
};

export function Field({
  name,
  label,
  value,
  take,
  hint,
  as,
  options,
  faults,
  isTried,
}: Field): View {
  const isWrong = (value || isTried) && faults.has(name);
  const read = (event: Event): void => take((event.currentTarget as HTMLInputElement).value);
  const more = {
    ...as,
    name,
    'aria-invalid': isWrong ? 'true' : null,
    'aria-describedby': isWrong ? `fault-${name}` : null,
  };
  return html`<label>
    <span>${label}</span>
    ${options
      ? html`<select ...${more} value=${value} onChange=${read}>
          ${options.map(
            ([each, text, isOff]) => html`<option
              value=${each}
              selected=${each === value}
              disabled=${isOff}
            >
              ${text}
            </option>`,
          )}
        </select>`
      : html`<input ...${more} value=${value} onInput=${read} />`}
    ${hint && html`<small>${hint}</small>`}
    <${Fault} name=${name} value=${value} faults=${faults} isTried=${isTried} />
  </label>`;
}
