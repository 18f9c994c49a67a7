// Records whose holders have had them erased. Only their hashes are left (docs/formats.md, "Erased entries").
import { Mark } from '../parts/marks.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';
import { textOfRecords } from './chosen.js';
import type { Review } from './review.js';

/** What the page can no longer show or prove. */
export function ErasedRecords({ erased, draw, areResultsProven }: Review): View {
  if (!erased.length) return null;
  const records = textOfRecords(erased.map(({ index }) => index));
  return html`<div data-erased=${erased.length}>
    <p>
      ${say(
        `据节点称，记录 ${records} 已应本人要求清除。这些记录无法再查看，但仍可撤销。`,
        `The node says that record ${records} was erased at its holder's request. You can no longer see it, but you can revoke it.`,
      )}
      ${draw &&
        say(
          '样本无法重新抽取，请查阅工作底稿。',
          ' The sample cannot be drawn again: see your working papers.',
        )}
    </p>
    ${!areResultsProven && html`<p data-fact data-mark="told">
      ${say(
        '本批次早于第 3 版规则，清除之后无法再证明其余记录在账本中的结果。',
        "This batch is older than rules 3, so the ledger's results for the other records can no longer be proven.",
      )} <${Mark} is="told" />
    </p>`}
  </div>`;
}
