// Activities that another batch had counted before.
import { fromBase64, toHex } from '../../../js/src/bytes.js';
import type { ConflictProof } from '../../../js/src/contract.js';
import { leafHash, rootOf } from '../../../js/src/proof/tree.js';
import { FailedCheck, Mark, Problems } from '../parts/marks.js';
import { fail } from '../proof/trust.js';
import { to } from '../route.js';
import { count, say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import type { Review } from './review.js';
import type { Verifier } from './session.js';

const shownFirst = 20;

/** The conflicts of a batch. Each has to be in the tree whose root the submission states. */
async function readConflicts(
  verifier: Verifier,
  { batch, submission }: Review,
): Promise<ConflictProof[]> {
  const { data } = await verifier.readBatch<{ data: ConflictProof[] }>(batch.id, 'conflicts');
  const { count: all = 0, root = '' } = submission.leaf.effects.conflicts ?? {};
  const holds = ({ conflict, siblings }: ConflictProof, n: number): boolean => {
    const path = siblings.map((hash) => fromBase64(hash) ?? new Uint8Array());
    return toHex(rootOf(n, all, leafHash(JSON.stringify(conflict)), path)) === root;
  };
  if (data.length !== all || !data.every(holds))
    fail('conflicts', 'the conflicts are not those of the submission');
  return data;
}

export function Conflicts({ verifier, review }: { verifier: Verifier; review: Review }): View {
  const { value, check, problem } = useAnswer(`conflicts ${review.batch.id}`, () =>
    readConflicts(verifier, review),
  );
  return html`<section data-conflicts=${value?.length}>
    <h2>${say('冲突', 'Conflicts')}</h2>
    ${check && html`<${FailedCheck} check=${check} />`}
    ${problem && html`<${Problems} problem=${problem} />`}
    ${value && html`<p data-fact data-mark="checked">
      ${value.length
        ? say(
            `${count(value.length)} 条记录的活动在别处已经计入，这里不再计算。`,
            `${count(value.length)} records were counted elsewhere before. They count nothing here.`,
          )
        : say('没有活动在别处计入过。', 'Nothing was counted elsewhere before.')}
      ${' '}
      <${Mark} is="checked" />
    </p>`}
    <ul>
      ${value?.slice(0, shownFirst).map(
        ({ conflict: { record, leaf, first } }) => html`<li>
          ${say(`记录 ${record}：已由 `, `record ${record}: counted by `)}
          <a href=${to('leaf', `${leaf}`)}>${say(`日志条目 ${leaf}`, `entry ${leaf}`)}</a>
          ${say(` 的记录 ${first} 计入`, `, record ${first}`)}
        </li>`,
      )}
    </ul>
  </section>`;
}
