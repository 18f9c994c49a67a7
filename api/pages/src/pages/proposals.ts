// The proposals of the members, and their votes.
import type { Proposal } from '../../../js/src/contract.js';
import { actionTitle } from '../action_titles.js';
import { listPath } from '../node.js';
import { ProposedChanges } from '../parts/changes.js';
import { Contradiction, FactList, Sources, useProof } from '../parts/facts.js';
import { Filters } from '../parts/filters.js';
import { Instead } from '../parts/marks.js';
import { linkTo, useMembers } from '../parts/names.js';
import { type Field, List, useList } from '../parts/tables.js';
import { type Place, to } from '../route.js';
import { type Bilingual, count, dayName, say, time, titleOf } from '../text.js';
import { type View, html, useJson } from '../view.js';
import { isoTime } from '../zone.js';

const states = (): [string, string][] => [
  ['open', say('投票中', 'open')],
  ['executed', say('已通过', 'approved')],
  ['failed', say('已通过，执行失败', 'approved, but execution failed')],
  ['rejected', say('未通过', 'rejected')],
  ['withdrawn', say('已撤回', 'withdrawn')],
  ['expired', say('已过期', 'expired')],
];
const stateText = (state: string): string =>
  states().find(([name]) => name === state)?.[1] ?? state;

const agreed = ({ votes }: Proposal): number => votes.filter(({ approve }) => approve).length;

interface Body {
  member?: string;
  name?: Bilingual;
  title?: Bilingual;
  document?: string;
  ref?: string;
}

/** The member or document that it is about. Empty for others. */
function subjectOf({ action }: Proposal): string {
  const { member, name, title, document = '{}', ref } = action.body as Body;
  try {
    return titleOf(name ?? title ?? (JSON.parse(document) as Body).title, member ?? ref ?? '');
  } catch {
    return member ?? '';
  }
}

function titleText(proposal: Proposal): string {
  const subject = subjectOf(proposal);
  return actionTitle(proposal.action.type) + (subject && say(`：${subject}`, `: ${subject}`));
}

const fields = (): Field<Proposal>[] => [
  { name: say('编号', 'Id'), plain: ({ id }) => id },
  { name: say('提案', 'Proposal'), plain: titleText },
  { name: say('谁提出', 'By'), plain: ({ opener }) => opener },
  { name: say('状态', 'State'), plain: ({ state }) => stateText(state) },
  { name: say('赞成', 'In favour'), plain: agreed },
  { name: say('截止', 'Until'), plain: ({ expires_at: at }) => isoTime(at) },
];

function Proposals({ query }: Place): View {
  const members = useMembers();
  const list = useList<Proposal>(listPath('v1/proposals', { state: query.get('state') }));
  const row = (proposal: Proposal) => {
    const { id, state, opener, opened_at: at, needed } = proposal;
    const who = titleOf(members.get(opener), opener);
    return {
      ...{
        link: to('proposals', id),
        title: titleText(proposal),
        isOff: !['open', 'executed'].includes(state),
      },
      amount: needed === null ? '' : `${agreed(proposal)} / ${needed}`,
      below: say(
        `${stateText(state)} · ${who}，${dayName(at)}`,
        `${stateText(state)} · ${who}, ${dayName(at)}`,
      ),
    };
  };
  return html`<article>
    <h1>${say('联盟决议', 'Consortium decisions')}</h1>
    <p class="soft">
      ${say(
        '新增成员、方法学和规则均须经成员表决。',
        'Members vote on new members, methodologies and rules.',
      )}
    </p>
    <${Filters}
      filters=${[{ name: 'state', title: say('状态', 'State'), options: states() }]}
      query=${query}
    />
    <${List} name=${say('提案', 'proposals')} fields=${fields()} list=${list} row=${row} />
  </article>`;
}

function OneProposal({ id }: { id: string }): View {
  const members = useMembers();
  const {
    value: proposal,
    check,
    problem,
  } = useJson<Proposal>(`v1/proposals/${encodeURIComponent(id)}`);
  const { value: opened } = useJson<{ leaf_index?: number }>(
    `v1/commands/${encodeURIComponent(id)}`,
  );
  const indexes = opened?.leaf_index === undefined ? [] : [opened.leaf_index];
  const proof = useProof(indexes);
  if (!proposal) return Instead({ check, problem });
  const [entry] = proof.leaves;
  const { action } = entry?.leaf.id === id ? entry.body : {};
  const link = (member: string): View => html`<div>${linkTo('members', member, members)}</div>`;
  const voted = (approve: boolean): View[] =>
    proposal.votes.filter((vote) => vote.approve === approve).map(({ member }) => link(member));
  const exact = [
    {
      name: say('原文', 'In full'),
      shown: html`<pre>${JSON.stringify(proposal.action.body, null, 1)}</pre>`,
      told: proposal.action,
      proven: action,
    },
  ];
  const facts = [
    { name: say('发起方', 'Proposer'), shown: link(proposal.opener) },
    {
      name: say(`赞成 ${count(agreed(proposal))} 家`, `${count(agreed(proposal))} in favour`),
      shown: voted(true),
    },
    { name: say('反对', 'Against'), shown: voted(false) },
    { name: say('未投票', 'Have not voted'), shown: proposal.missing.map(link) },
    { name: say('截止', 'Deadline'), shown: time(proposal.expires_at) },
  ].filter(({ shown }) => !Array.isArray(shown) || shown.length > 0);
  return html`<article>
    <${Contradiction} facts=${exact} proof=${proof} />
    <h1>${titleText(proposal)}</h1>
    <p class="big">${stateText(proposal.state)}</p>
    <${FactList} facts=${facts} proof=${proof} />
    <${ProposedChanges} proposal=${proposal} />
    <details class="opens">
      <summary>${say('提案原文', 'The proposal in full')}</summary>
      <${FactList} facts=${exact} proof=${proof} />
    </details>
    <details class="opens">
      <summary>${say('签名信息', 'Signatures')}</summary>
      <${Sources} proof=${proof} indexes=${indexes} />
    </details>
  </article>`;
}

export default function Page(place: Place): View {
  const [id] = place.rest;
  return id ? html`<${OneProposal} id=${id} />` : html`<${Proposals} ...${place} />`;
}
