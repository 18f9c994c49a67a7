// One inventory: what was emitted, what covers it, and who says so.
import type { InventoryView } from '../../../js/src/contract.js';
import { Contradiction, Sources as Entries, standingOf, useProof } from '../parts/facts.js';
import { Instead, Mark } from '../parts/marks.js';
import { isMember, linkTo, useMembers } from '../parts/names.js';
import { withheldIn } from '../parts/withheld.js';
import { regionName } from '../regions.js';
import { to } from '../route.js';
import { type Bilingual, count, massText, say } from '../text.js';
import { type View, html, useJson } from '../view.js';
import { SourceBars } from './bars.js';
import { CorrectedBy } from './corrected.js';
import { Cover } from './cover.js';
import { entriesOf, factsOf } from './proven.js';
import { bySource, massParts, tonnesText } from './sums.js';
import { dateName, isLate, kindName, periodName, standing, verifiedBy } from './words.js';

type Names = Map<string, Bilingual>;

/** What the holder says beside the figures. */
function Said({ inventory: { id, state, filed } }: { inventory: InventoryView }): View {
  return html`<section>
    <h2>${say('核算说明', 'Scope')}</h2>
    <dl class="facts">
      <div><dt>${say('核算边界', 'Boundary')}</dt><dd><bdi>${filed.boundary || '–'}</bdi></dd></div>
      <div>
        <dt>${say('排除项', 'Exclusions')}</dt>
        <dd><bdi>${filed.left_out ?? say('未说明', 'Not stated')}</bdi></dd>
      </div>
      ${filed.people !== null && html`<div>
        <dt>${say('人数', 'People')}</dt>
        <dd>${count(filed.people)}</dd>
      </div>`}
      ${filed.report && html`<div>
        <dt>${say('核查报告的哈希', 'Digest of the report')}</dt>
        <dd><code>${filed.report}</code></dd>
      </div>`}
      <div><dt>${say('编号', 'ID')}</dt><dd><code>${id}</code></dd></div>
    </dl>
    ${filed.cuts.length > 0 && html`
      <h3>${say('减排措施', 'Reduction measures')}</h3>
      <ol class="entries">
        ${filed.cuts.map(
          ({ what, grams }) => html`<li>
            <span><bdi>${what}</bdi></span>
            <b class="amount">${tonnesText(grams)}</b>
          </li>`,
        )}
      </ol>
      <p class="soft">
        ${say(
          '已避免的排放不再从清单中扣除。',
          'Avoided emissions are not deducted from the inventory.',
        )}
      </p>
    `}
    ${state !== 'replaced' && html`<p class="below">
      <a href=${to('inventories', 'new', id)} data-correct>
        ${say('更正这份清单', 'Correct this inventory')}
      </a>
    </p>`}
  </section>`;
}

function Versions({
  inventory: { replaces, replaced_by: next, emitted, uncovered },
}: {
  inventory: InventoryView;
}): View {
  const took =
    uncovered === emitted
      ? say('。', '.')
      : say('，原有抵消量已转入本清单。', '. Its offsets carry over.');
  return html`
    ${next && html`<${CorrectedBy} id=${next} />`}
    ${replaces && html`<p>
      ${say('本清单更正了', 'It corrects ')}
      <a href=${to('inventory', replaces)}>${say('以前的清单', 'an earlier inventory')}</a>
      ${took}
    </p>`}
  `;
}

export function OneInventory({ id }: { id: string }): View {
  const names = useMembers();
  const { value, check, problem } = useJson<InventoryView>(
    `v1/inventories/${encodeURIComponent(id)}`,
  );
  return value
    ? html`<${Proven} inventory=${value} names=${names} />`
    : Instead({ check, problem });
}

function Proven({ inventory, names }: { inventory: InventoryView; names: Names }): View {
  const {
    id,
    account,
    title,
    kind,
    region,
    from,
    to: last,
    state,
    emitted,
    verifier,
    due,
  } = inventory;
  const indexes = entriesOf([inventory]);
  const proof = useProof(indexes);
  const [filed, covered] = factsOf(inventory, proof.leaves);
  const [isFiled, isCovered] = [standingOf(filed, proof), standingOf(covered, proof)];
  const [figure, unit] = massParts(emitted);
  const coveredAt = proof.leaves.at(-1)?.leaf.time;
  const wasLate = state === 'neutral' && coveredAt !== undefined && isLate(due, coveredAt);
  return html`<article class="inventory">
    <${Contradiction} facts=${[filed, covered]} proof=${proof} />
    ${withheldIn(proof)}
    <section>
      <h1><bdi>${title}</bdi></h1>
      <p class="soft">
        ${[periodName(from, last), kindName(kind), regionName(region)].join(' · ')}
        ${isMember(account) && html` · ${linkTo('members', account, names)}`}
      </p>
      <p class="finding" data-fact data-mark=${isFiled} title="${count(emitted)} g">
        <b>${figure}<span>${unit}</span></b> <span>${say('二氧化碳排放', 'of CO₂ emitted')}</span>
      </p>
      <p class="big" data-fact data-mark=${isCovered}>
        ${standing(inventory)} <${Mark} is=${isCovered} />
      </p>
      ${wasLate && html`<p>
        ${say(
          `逾期完成：应于${dateName(due)}前抵消。`,
          `Completed late: the deadline was ${dateName(due)}.`,
        )}
      </p>`}
      ${inventory.own_saving && html`<p data-own-saving>
        ${say(
          `抵消量中有 ${massText(inventory.own_saving)}可能来自本单位同期的减排，而该减排已体现在上述排放量中。`,
          `${massText(inventory.own_saving)} of the offsets may be the owner’s own saving in this period, which has already lowered these emissions.`,
        )}
      </p>`}
      <p>${verifiedBy(verifier, names)} <${Mark} is=${isFiled} /></p>
      <${Versions} inventory=${inventory} />
      <p class="below">
        ${state !== 'replaced' && html`<a
          class=${state === 'neutral' ? 'button' : null}
          href=${to('inventory', id, 'sheet')}
        >
          ${say('打印公示证明', 'Print the door sheet')}
        </a>`}
        ${isMember(account) && html`<a href=${to('company', account, last.slice(0, 4))}>
          ${say(`${last.slice(0, 4)} 年度报告`, `${last.slice(0, 4)} annual report`)}
        </a>`}
      </p>
    </section>
    <${Cover} inventory=${inventory} names=${names} />
    <section>
      <h2>${say('排放构成', 'Emissions by source')}</h2>
      <${SourceBars} sources=${bySource(inventory.filed.lines)} />
    </section>
    <${Said} inventory=${inventory} />
    <details class="opens">
      <summary>${say('验证详情', 'Proof')}</summary>
      <${Entries} proof=${proof} indexes=${indexes} />
    </details>
  </article>`;
}
