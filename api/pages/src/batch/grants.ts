// The public page of a batch of grants. It has no grams and no verifier, and its amounts are private.
import type { Activity } from '../../../js/src/contract.js';
import { aboutGrants, bonusesText, daysOf, grantState } from '../parts/batch_words.js';
import { Sources, type Proof } from '../parts/facts.js';
import { FailedCheck } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { say, titleOf } from '../text.js';
import { type View, html } from '../view.js';

export function Grants({
  batch,
  proof,
  entries,
}: {
  batch: Activity;
  proof: Proof;
  entries: number[];
}): View {
  const grantor = titleOf(useMembers().get(batch.provider), batch.provider);
  return html`<article data-grants>
    ${proof.failed && html`<${FailedCheck} check=${proof.failed} />`}
    <h1 data-fact data-mark="told">
      ${say(
        `${daysOf(batch)}，${grantor}的 ${bonusesText(batch)}：${grantState(batch)}`,
        `${daysOf(batch)}: ${bonusesText(batch)} from ${grantor}, ${grantState(batch)}`,
      )}
    </h1>
    <p>${aboutGrants()}</p>
    <details class="opens">
      <summary>${say('签名信息', 'Signatures')}</summary>
      <${Sources} proof=${proof} indexes=${entries} />
    </details>
    <p class="soft">${say('编号', 'ID')} <code>${batch.id}</code></p>
  </article>`;
}
