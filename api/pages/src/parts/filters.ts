// Filters of a list. They are a part of the address, so a colleague who gets it sees the same.
import { withFilter } from '../route.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';

export interface Filter {
  /** In the address and in the request. */
  name: string;
  title: string;
  options: [string, string][];
}

/** Closed until somebody wants to choose, or has chosen. */
export function Filters({ filters, query }: { filters: Filter[]; query: URLSearchParams }): View {
  const chosen = filters.flatMap(({ name, options }) =>
    options.filter(([value]) => query.get(name) === value),
  );
  const all = chosen.map(([, text]) => text).join(say('，', ', '));
  return html`<details class="opens choose" open=${chosen.length > 0}>
    <summary>${all ? say(`只看：${all}`, `Only: ${all}`) : say('筛选', 'Filter')}</summary>
    <div class="filters">
      ${filters.map(
        ({ name, title, options }) => html`<label>
          ${title}
          <select
            onChange=${(event: Event) => {
              location.hash = withFilter(name, (event.currentTarget as HTMLSelectElement).value);
            }}
          >
            <option value="">${say('全部', 'All')}</option>
            ${options.map(
              ([value, text]) => html`<option value=${value} selected=${query.get(name) === value}>
                ${text}
              </option>`,
            )}
          </select>
        </label>`,
      )}
    </div>
  </details>`;
}
