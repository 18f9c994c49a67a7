// What stands in place of a form on a ledger whose rules are too old for it.
import type { Bilingual, Ledger } from '../../../js/src/contract.js';
import { type Feature, voteFirst } from '../../../js/src/rules.js';
import { say } from '../text.js';
import { type View, html, useJson } from '../view.js';

export const voteFirstNote = ({ zh, en }: Bilingual): View => html`<p
  class="note"
  role="alert"
  data-old-rules
>
  ${say(zh, en)}
</p>`;

/** The note, once the node has said that the ledger needs it. */
export function useVoteFirst(feature: Feature): View {
  const { value } = useJson<Ledger>('v1/ledger');
  const text = value && voteFirst(feature, value.rules);
  return text && voteFirstNote(text);
}
