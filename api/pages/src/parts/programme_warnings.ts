// What a proposed version of a programme does to saved points and announced rates.
import type { ProgrammeView, Proposal } from '../../../js/src/contract.js';
import { askJson } from '../node.js';
import { money } from '../shop/words.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';

const earningTerms = ({ rate, sponsor, on_revoke: onRevoke }: ProgrammeView): string =>
  [rate.points, rate.grams, sponsor, onRevoke].join();

const priceOf = ({ clearing }: ProgrammeView): string =>
  `${money(clearing.micro_per_point)} ${clearing.currency}`;

function warningsOf(
  before: ProgrammeView,
  next: ProgrammeView,
  coming: ProgrammeView['coming'] = [],
): string[] {
  const warnings = [];
  const [old, price] = [priceOf(before), priceOf(next)];
  if (before.clearing.micro_per_point !== next.clearing.micro_per_point)
    warnings.push(
      say(
        `所有已积攒的积分会立即改变价值：每积分由 ${old} 变为 ${price}（micro_per_point）。如果只想调整今后行程获得的积分，应修改积分比例（rate）。`,
        `All saved points change their value at once, from ${old} to ${price} a point (micro_per_point). To change only what new rides earn, change the rate instead.`,
      ),
    );
  const from = next.earns_from ?? '';
  if (!from && earningTerms(before) === earningTerms(next)) return warnings;
  warnings.push(
    from
      ? say(
          `只有积分比例（rate）、出资方（sponsor）和扣回规则（on_revoke）自 ${from} 起生效，其他变更在提案通过后立即生效。`,
          `Only the rate, the sponsor and the rule for revoked points (on_revoke) wait until ${from}. All other changes apply as soon as the proposal passes.`,
        )
      : say(
          '新的积分比例、出资方或扣回规则立即生效，也适用于补报的记录和等待核查的批次。',
          'The new rate, sponsor or rule for revoked points applies at once, also to late files and waiting batches.',
        ),
  );
  const cancelled = coming.filter((each) => each.earns_from >= from);
  return [
    ...warnings,
    ...cancelled.map(({ version, earns_from: day }) =>
      say(
        `本提案会取消第 ${version} 版已公布、自 ${day} 起的积分比例。`,
        `This cancels the rate that version ${version} announced from ${day} on.`,
      ),
    ),
  ];
}

/** Only while members can vote. REQUIRES: the programme has a previous version. */
export function ProgrammeWarnings({
  proposal: { id, state, action },
}: {
  proposal: Proposal;
}): View {
  const next = action.body as unknown as ProgrammeView;
  const { value, problem } = useAnswer(`warnings ${id} ${state}`, async () => {
    if (state !== 'open') return [];
    const path = `v1/programmes/${next.slug}`;
    const [before, today] = await Promise.all([
      askJson<ProgrammeView>(`${path}@${next.version - 1}`),
      askJson<ProgrammeView>(path),
    ]);
    return warningsOf(before, next, today.coming);
  });
  const failed = say(
    '未能检查本提案对已有积分和已公布积分比例的影响，请刷新页面。',
    'The effect on saved points and announced rates could not be checked. Reload the page.',
  );
  return html`
    ${(problem ? [failed] : (value ?? [])).map((text) => html`<p class="note">${text}</p>`)}
  `;
}
