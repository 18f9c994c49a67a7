// A factor set: published emission factors with their sources.
import type { FactorSet } from '../formula.js';
import { Text, periodOf, statusName, useDocument, usePublication } from '../parts/documents.js';
import { Sources } from '../parts/facts.js';
import { Instead, Mark } from '../parts/marks.js';
import type { Place } from '../route.js';
import { say, titleOf } from '../text.js';
import { rateText } from '../units.js';
import { type View, html } from '../view.js';

export default function Factors({ rest: [ref = ''] }: Place): View {
  const { row, proof, digest } = usePublication('factors', ref);
  const { value, check, problem } = useDocument<FactorSet>('factors', ref, digest);
  if (!value) return Instead({ check, problem });
  const { title, rows, sources } = value.json;
  const is = digest ? 'checked' : 'told';
  const sourceOf = (name: string): string =>
    sources.find(({ source }) => source === name)?.title ?? name;
  return html`<article data-fact data-mark=${is}>
    <h1>${titleOf(title)}</h1>
    <p class="soft"><code>${ref}</code> <${Mark} is=${is} full /></p>
    <ol class="entries">
      ${rows.map(
        (each) => html`<li>
          <span>
            <${Text} of=${each.published} />
            ${periodOf(each)}
          </span>
          <b class="amount">${rateText(each.value, each.unit)}</b>
          <p><${Text} of=${sourceOf(each.source)} /> · ${statusName(each.status)}</p>
        </li>`,
      )}
    </ol>
    <details class="opens">
      <summary>${say('签名信息', 'Signatures')}</summary>
      <${Sources} proof=${proof} indexes=${row ? [row.leaf_index] : []} />
    </details>
  </article>`;
}
