// A new inventory, for people of a library or an events office. What they type stays in this browser.
import type { InventoryView, Member } from '../../../js/src/contract.js';
import { recallJson, remember } from '../memory.js';
import { Instead } from '../parts/marks.js';
import { useVoteFirst } from '../parts/vote_first.js';
import { say, titleOf } from '../text.js';
import { type View, html, useAll, useAnswer, useEffect, useJson, useState } from '../view.js';
import { accountNamed, verifierOptions } from './account.js';
import { CorrectedBy } from './corrected.js';
import { correctionOf } from './correction.js';
import {
  type Draft,
  type DraftCut,
  check,
  emptyDraft,
  implausible,
  peopleOf,
  sumOf,
} from './draft.js';
import { Field, type Form } from './fields.js';
import { Finish } from './finish.js';
import { LinesOfForm } from './form_lines.js';
import { tonnesText } from './sums.js';
import { readGrids } from './usual.js';
import { eachText, kindName } from './words.js';

const kinds: Draft['kind'][] = ['place', 'event', 'company'];

interface Part extends Form {
  draft: Draft;
  change: (more: Partial<Draft>) => void;
}

/** A field for one text of the draft. */
function Text({ draft, change, name, ...more }: Part & { name: keyof Draft; label: string }): View {
  return html`<${Field}
    ...${more}
    name=${name}
    value=${draft[name] as string}
    take=${(value: string) => change({ [name]: value })}
  />`;
}

const About = (part: Part): View => html`<section class="fields">
  <${Text}
    ...${part}
    name="title"
    label=${say('名称', 'Title')}
    as=${{ placeholder: say('福田图书馆', 'Futian library') }}
  />
  <${Text}
    ...${part}
    name="kind"
    label=${say('类型', 'Kind')}
    options=${kinds.map((kind) => [kind, kindName(kind)])}
  />
  <${Text} ...${part} name="from" label=${say('开始日期', 'Start date')} as=${{ type: 'date' }} />
  <${Text} ...${part} name="to" label=${say('结束日期', 'End date')} as=${{ type: 'date' }} />
  <${Text}
    ...${part}
    name="region"
    label=${say('地区', 'Region')}
    as=${{ placeholder: say('城市名或地区代码', 'City or region code') }}
  />
  <${Text}
    ...${part}
    name="people"
    label=${say('人数（选填）', 'People (optional)')}
    hint=${say('参与人数或员工人数', 'Attendees or staff')}
    as=${{ inputmode: 'numeric' }}
  />
</section>`;

function Cuts({ draft: { cuts }, change, ...form }: Part): View {
  const set = (n: number, more: Partial<DraftCut>): void =>
    change({ cuts: cuts.map((cut, i) => (i === n ? { ...cut, ...more } : cut)) });
  return html`<div>
    ${cuts.map(
      ({ what, kilos }, n) => html`<fieldset class="line">
        <legend>${say('减排措施', 'Reduction measures')}</legend>
        <${Field}
          ...${form}
          name="cuts.${n}.what"
          label=${say('措施内容', 'Measure')}
          value=${what}
          take=${(text: string) => set(n, { what: text })}
        />
        <${Field}
          ...${form}
          name="cuts.${n}.kilos"
          label=${say('减排量（千克）', 'Kilograms saved')}
          value=${kilos}
          as=${{ inputmode: 'decimal' }}
          take=${(text: string) => set(n, { kilos: text })}
        />
        <button
          type="button"
          class="plain"
          onClick=${() => change({ cuts: cuts.filter((_, i) => i !== n) })}
        >
          ${say('删除', 'Remove')}
        </button>
      </fieldset>`,
    )}
    <button
      type="button"
      class="quiet"
      onClick=${() => change({ cuts: [...cuts, { what: '', kilos: '' }] })}
    >
      ${say('添加减排措施', 'Add a reduction measure')}
    </button>
  </div>`;
}

function Said({ members, ...part }: Part & { members: Member[] }): View {
  return html`<section>
    <h2>${say('说明', 'Details')}</h2>
    <div class="fields">
      <${Text}
        ...${part}
        name="boundary"
        label=${say('核算边界', 'Boundary')}
        as=${{ placeholder: say('整栋楼，包括餐厅', 'The whole building with its canteen') }}
      />
      <${Text}
        ...${part}
        name="left_out"
        label=${say('排除项及原因（选填）', 'Exclusions and reasons (optional)')}
      />
      <${Text}
        ...${part}
        name="account"
        label=${say('填报单位', 'Reporting organisation')}
        as=${{ list: 'members' }}
        hint=${say(
          '成员的名称或简称，或场所账户的编号',
          "A member's name, or a venue's account ID",
        )}
      />
      <${Text}
        ...${part}
        name="verifier"
        label=${say('核查机构（选填）', 'Verifier (optional)')}
        options=${[
          ['', say('无（自行声明）', 'None (self-declared)')],
          ...verifierOptions(members),
        ]}
      />
      <datalist id="members">
        ${members.map(
          ({ member, name }) => html`<option value=${member}>${titleOf(name, member)}</option>`,
        )}
      </datalist>
    </div>
    <${Cuts} ...${part} />
    <details class="opens">
      <summary>${say('核查报告与清单更正', 'Verification report and correction')}</summary>
      <div class="fields">
        <${Text}
          ...${part}
          name="report"
          label=${say('核查报告的 SHA-256 哈希', 'SHA-256 of the report')}
        />
        <${Text}
          ...${part}
          name="replaces"
          label=${say('被更正的清单编号', 'ID of the inventory to correct')}
        />
      </div>
    </details>
  </section>`;
}

interface Beginning {
  /** What the form begins with, and where this browser keeps it. */
  first: () => Draft;
  kept: string;
}

function Making({ first, kept }: Beginning): View {
  const [draft, setDraft] = useState<Draft>(() => ({
    ...first(),
    ...recallJson<Partial<Draft>>(kept),
  }));
  const [isTried, setTried] = useState(false);
  /** How often it was cleared: what the form said about the old draft goes, too. */
  const [cleared, setCleared] = useState(0);
  const { value: grids } = useAnswer('grids', readGrids);
  const { value } = useAll<Member>('v1/members');
  const voteFirst = useVoteFirst('inventories');
  const members = value ?? [];
  const change = (more: Partial<Draft>): void =>
    setDraft((now) => {
      const next = { ...now, ...more };
      remember(kept, JSON.stringify(next));
      return next;
    });
  const { body, faults } = check({ ...draft, account: accountNamed(draft.account, members) });
  useEffect(() => {
    if (isTried) document.querySelector('[data-fault]')?.scrollIntoView({ block: 'center' });
  }, [isTried]);
  const tried = (): void => {
    setTried(true);
    document.querySelector('[data-fault]')?.scrollIntoView({ block: 'center' });
  };
  const clear = (): void => {
    remember(kept, null);
    setDraft(first());
    setTried(false);
    setCleared((times) => times + 1);
  };
  const part = { draft, change, faults, isTried };
  const emitted = sumOf(draft.lines);
  return html`<article class="inventory making">
    <h1>
      ${draft.replaces
        ? say('更正排放清单', 'Correct an inventory')
        : say('填写排放清单', 'Create an inventory')}
    </h1>
    ${voteFirst}
    <p class="soft">
      ${say('草稿会自动保存在此浏览器中。', 'Your draft is saved automatically in this browser.')}
    </p>
    <${About} ...${part} />
    <${LinesOfForm} key=${cleared} ...${part} grids=${grids} changeDraft=${change} />
    <p class="wrong" role="status" data-implausible>${implausible(draft)}</p>
    <p class="total" role="status">
      ${say('清单合计', 'Inventory total')} <span>${eachText(emitted, peopleOf(draft))}</span> <b
        data-total
      >
        ${tonnesText(emitted)}
      </b>
    </p>
    <${Said} ...${part} members=${members} />
    <${Finish}
      body=${body}
      verifier=${titleOf(
        members.find(({ member }) => member === draft.verifier)?.name,
        draft.verifier,
      )}
      tried=${tried}
      filed=${clear}
    />
    <p>
      <button type="button" class="plain" onClick=${clear}>
        ${draft.replaces
          ? say('放弃修改，重新开始', 'Discard changes')
          : say('清空，重新填写', 'Clear the form')}
      </button>
    </p>
  </article>`;
}

function Correcting({ id }: { id: string }): View {
  const {
    value,
    check: failed,
    problem,
  } = useJson<InventoryView>(`v1/inventories/${encodeURIComponent(id)}`);
  if (!value) return Instead({ check: failed, problem });
  if (value.replaced_by) return html`<${CorrectedBy} id=${value.replaced_by} />`;
  return html`<${Making}
    first=${() => ({ ...correctionOf(id, value.filed), green: value.certificates > 0 })}
    kept=${`inventory draft ${id}`}
  />`;
}

/** A new inventory, or one that corrects another. */
export const InventoryForm = ({ corrects }: { corrects?: string }): View =>
  corrects
    ? html`<${Correcting} key=${corrects} id=${corrects} />`
    : html`<${Making} key="new" first=${emptyDraft} kept="inventory draft" />`;
