// What a governor reads before signing.
import type { Action } from '../../../js/src/contract.js';
import { visible } from '../parts/changes.js';
import { Mark, type Standing } from '../parts/marks.js';
import { colon, versionOf } from '../parts/proposal_words.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';
import type { Description, Row } from './description.js';

/** Texts of a proposal are its author's. */
const safe = (text: unknown): View => html`<bdi>${visible(String(text))}</bdi>`;

export const alarm = (title: string, text: View): View => html`<div class="alarm" role="alert">
  <strong>${title}</strong>
  <p>${text}</p>
</div>`;

/** A statement that only the node vouches for. Its page shows `toldNote` once. */
export const told = (text: View): View => html`${text}*`;

export const toldNote = (): View => html`<p>
  <small>
    ${say(
      '* 由本节点提供，本机无法验证。',
      '* Reported by this node. Your device cannot check it.',
    )}
  </small>
</p>`;

export const marked = (text: View, is: Standing): View =>
  is === 'told' ? told(text) : html`${text} <${Mark} is=${is} />`;

const rowOf = ({ name, before, after, below }: Row): View => html`<div data-change>
  <dt>${safe(name)}</dt>
  <dd>
    <span>
      ${before !== undefined && html`${safe(before)}${' → '}`}
      <b>${safe(after)}</b>
      ${below && html`<br /><small>${safe(below)}</small>`}
    </span>
  </dd>
</div>`;

const rawOf = (changes: string[][], isOpen: boolean): View => html`<div data-raw>
  ${isOpen &&
    alarm(
      say('以下内容本页无法用文字说明', 'This page cannot put the following into words'),
      say(
        '它们同样会生效。看不懂的，请先向发起方核实，再签名。',
        'It takes effect too. If you do not understand it, ask the proposer before you sign.',
      ),
    )}
  <dl class="facts">
    ${changes.map(
      ([path, before, after]) => html`<div>
        <dt><code>${path}</code></dt>
        <dd dir="ltr"><code><bdi>${before}</bdi> → <bdi>${after}</bdi></code></dd>
      </div>`,
    )}
  </dl>
</div>`;

/** The node may withhold the version before, or it may not have passed yet. */
function unseenBefore({ ref = '', basis, rest }: Description): View {
  const version = versionOf(ref) - 1;
  if (!version || version === basis) return null;
  const lines = [
    ...(rest?.rows ?? []).map(({ name, after }) => colon(name, after)),
    ...(rest?.raw ?? []).map(([path = '', , after = '']) => colon(path, after)),
  ];
  return html`<div class="note" data-rest>
    <p>
      ${say(
        `节点未显示第 ${version} 版已发布。本提案须在它之后通过，并会覆盖它的内容。`,
        `The node does not show version ${version} as published. This one can only follow it, and overrides what it sets.`,
      )}
      ${rest &&
        say(
          `以下各项也一并设定，与第 ${basis} 版相同：`,
          ` It also sets these, as in version ${basis}:`,
        )}
    </p>
    ${rest && html`<ul>${lines.map((line) => html`<li><small>${safe(line)}</small></li>`)}</ul>`}
  </div>`;
}

export function Changes({ of, isOpen }: { of: Description; isOpen: boolean }): View {
  const { rows, raw, effects = [], warnings = [], assurances = [], ref, basis, rest } = of;
  const all = rows.length + raw.length;
  return html`<div data-changes>
    <p class="soft">
      ${ref && html`<code>${safe(ref)}</code>${' · '}`}
      ${basis
        ? say(
            `与已发布的第 ${basis} 版相比，共 ${all} 项变更`,
            `${all} ${all === 1 ? 'change' : 'changes'} from the published version ${basis}`,
          )
        : say('全部内容', 'Everything that it sets')}
      ${basis && marked('', rest ? 'told' : 'checked')}
    </p>
    <dl class="facts">${rows.map(rowOf)}</dl>
    ${raw.length > 0 && rawOf(raw, isOpen)}
    ${isOpen && effects.length > 0 && html`<section data-effects>
      <h2>${say('通过后的实际效果', 'If it passes')}</h2>
      <dl class="facts">${effects.map(rowOf)}</dl>
    </section>`}
    ${isOpen && warnings.map((text) => html`<p class="note">${safe(text)}</p>`)}
    ${isOpen && assurances.map(([is, text]) => html`<p>${marked(text, is)}</p>`)}
    ${ref && unseenBefore(of)}
  </div>`;
}

export const inFull = (action: Action): View => html`<details class="opens">
  <summary>${say('提案原文', 'The proposal in full')}</summary>
  <pre>${visible(JSON.stringify(action, null, 1))}</pre>
</details>`;
