// The latest verdicts of this key. Who misses one here, or does not know one, learns that the key was misused.
import type { Activity, ActivityAttest, SignedLeaf } from '../../../js/src/contract.js';
import { type Page, askJson } from '../node.js';
import { daysOf } from '../parts/batch_words.js';
import { FailedCheck, Mark } from '../parts/marks.js';
import { useMembers } from '../parts/names.js';
import { type ProvenLeaf, proveLeaf } from '../proof/leaf.js';
import { to } from '../route.js';
import { say, time, titleOf } from '../text.js';
import { type View, html, useAnswer } from '../view.js';
import type { Verifier } from './session.js';
import { verdictText } from './verdict.js';

const shownMost = 10;

interface Past {
  entry: ProvenLeaf;
  batch: Activity;
}

async function readOne(leaf: number): Promise<Past> {
  const entry = await proveLeaf(leaf);
  const { batch } = entry.body as unknown as ActivityAttest;
  return { entry, batch: await askJson<Activity>(`v1/activities/${batch}`) };
}

/** Whether something was taken back after the verdict. The second entry of a batch is its verdict. */
function laterText({ state, leaves }: Activity): string {
  if (state === 'revoked') return say('后来全部撤销', 'all revoked later');
  return leaves.length > 2 ? say('后来撤销了一部分', 'some revoked later') : '';
}

async function readSigned({ key }: Verifier): Promise<Past[]> {
  const { data } = await askJson<Page<SignedLeaf>>(`v1/keys/${key}/commands?limit=100`);
  const verdicts = data.filter(
    ({ type, outcome }) => type === 'activity.attest' && outcome === 'applied',
  );
  return Promise.all(verdicts.slice(0, shownMost).map(({ leaf_index }) => readOne(leaf_index)));
}

export function Signed({ verifier, version }: { verifier: Verifier; version: number }): View {
  const { value, check } = useAnswer(`signed ${verifier.key}`, () => readSigned(verifier), version);
  const members = useMembers();
  if (check && check.kind !== 'quorum') return html`<${FailedCheck} check=${check} />`;
  if (!value?.length) return null;
  return html`<section>
    <h2>${say('这个密钥最近签署的结论', 'Latest verdicts of this key')}</h2>
    <ol class="due">
      ${value.map(({ entry: { leaf, body }, batch }) => {
        const verdict = body as unknown as ActivityAttest;
        const later = laterText(batch);
        return html`<li data-fact data-mark="checked">
          <a href=${to('verifier', verdict.batch)}>${verdictText(verdict)}</a>
          <span>${time(leaf.time)} <${Mark} is="checked" /></span>
          <small>
            ${titleOf(members.get(batch.provider), batch.provider)} · ${daysOf(batch)} · <code>
              ${batch.id}
            </code>
          </small>
          ${later && html`<span class="tag bad">${later}</span>`}
        </li>`;
      })}
    </ol>
  </section>`;
}
