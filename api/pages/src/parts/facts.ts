// A list of facts about one object. Each says whether a signed entry of the log proves it.
import type { Check } from '../../../js/src/proof/verify.js';
import { type ProvenLeaf, proveLeaf } from '../proof/leaf.js';
import { to } from '../route.js';
import { say } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import { CheckList, FailedCheck, Mark, type Standing } from './marks.js';

export interface Fact {
  name: string;
  /** How people read it. */
  shown: unknown;
  /** What the node says, and what a proven entry says. Undefined if no entry has it. */
  told?: unknown;
  proven?: unknown;
}

export interface Proof {
  /** The proven entries. Empty until all of them are proven. */
  leaves: ProvenLeaf[];
  isDone: boolean;
  failed: Check | null;
}

/** Proves these entries of the log. */
export function useProof(indexes: number[]): Proof {
  const { value, check, problem } = useAnswer(`proof ${indexes}`, () =>
    Promise.all(indexes.map(proveLeaf)),
  );
  return { leaves: value ?? [], isDone: Boolean(value ?? check ?? problem), failed: check };
}

const text = (value: unknown): string => JSON.stringify(value ?? null);

export function standingOf(
  { told, proven }: Pick<Fact, 'told' | 'proven'>,
  proof: Proof,
): Standing {
  if (!proof.isDone) return 'waiting';
  if (proven === undefined || !proof.leaves.length) return 'told';
  return text(told) === text(proven) ? 'checked' : 'wrong';
}

/** The same proof without a tick for anything, if a part of it is false. */
export const doubted = (facts: Fact[], proof: Proof): Proof =>
  facts.some((fact) => standingOf(fact, proof) === 'wrong') ? { ...proof, leaves: [] } : proof;

/** Names the first fact of which the node says something else than a signed entry. */
export function Contradiction({ facts, proof }: { facts: Fact[]; proof: Proof }): View {
  const wrong = facts.find((fact) => standingOf(fact, proof) === 'wrong');
  if (!wrong) return null;
  const why = `the node says ${text(wrong.told)}, the signed entry ${text(wrong.proven)}`;
  return html`<${FailedCheck} check=${{ kind: 'answer', name: wrong.name, ok: false, why }} />`;
}

/** The facts below each other, each with its mark. Contradictions stand elsewhere on the page. */
export const FactList = ({ facts, proof }: { facts: Fact[]; proof: Proof }): View => html`<dl
  class="facts"
>
  ${facts.map((fact) => {
    const is = standingOf(fact, proof);
    return html`<div data-fact data-mark=${is}>
      <dt>${fact.name}</dt>
      <dd><span>${fact.shown}</span> <${Mark} is=${is} /></dd>
    </div>`;
  })}
</dl>`;

export const Facts = (shown: { facts: Fact[]; proof: Proof }): View => html`<div>
  <${Contradiction} ...${shown} />
  <${FactList} ...${shown} />
</div>`;

/** Where the facts come from: each entry with all steps of its proof. */
export function Sources({ proof, indexes }: { proof: Proof; indexes: number[] }): View {
  if (proof.failed) return html`<${FailedCheck} check=${proof.failed} />`;
  return html`<div class="sources">
    ${indexes.map((index) => {
      const leaf = proof.leaves.find((each) => each.index === index);
      const is = leaf ? 'checked' : proof.isDone ? 'told' : 'waiting';
      return html`<details>
        <summary>
          ${say(`日志条目 ${index}`, `Entry ${index}`)} <${Mark} is=${is} full />
        </summary>
        ${leaf && html`<${CheckList} checks=${leaf.checks} />`}
        <a href=${to('leaf', `${index}`)}>${say('查看条目', 'View entry')}</a>
      </details>`;
    })}
  </div>`;
}

/** For what is shown from a proven entry, and not from an answer of the node. */
export const fromEntry = { told: true, proven: true };
