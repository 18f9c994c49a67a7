// How much custodians may do alone in a day for accounts without keys (docs/rules.md, role.limit).
import type { Decision, Proposal, RoleLimit } from '../../../js/src/contract.js';
import { readAll } from '../node.js';
import { proveLeaf } from '../proof/leaf.js';
import { to } from '../route.js';
import { count, dayName, massText, say } from '../text.js';
import { type View, html, useAnswer, useState } from '../view.js';
import { Waiting, troubleOf } from './marks.js';
import { linkTo, useMembers } from './names.js';

interface Limit extends RoleLimit {
  /** The entry of the log that decided it. */
  leaf: number;
  time: number;
}

const isLimit = ({ per_account: one, in_all: all }: RoleLimit): boolean =>
  [one.points, one.grams, all.points, all.grams].some((most) => most !== null);

/** The newest decision about each custodian, if it sets a limit. Governors sign one together, or vote on it. */
async function readLimits(): Promise<Limit[]> {
  const [decisions, proposals] = await Promise.all([
    readAll<Decision>('v1/decisions'),
    readAll<Proposal>('v1/proposals', { state: 'executed' }),
  ]);
  const times = new Map(decisions.map(({ leaf_index: leaf, time }) => [leaf, time]));
  const signed = decisions
    .filter(({ type }) => type === 'role.limit')
    .map(async ({ leaf_index: leaf }) => ({
      leaf,
      ...((await proveLeaf(leaf)).body as unknown as RoleLimit),
    }));
  const voted = proposals
    .filter(({ action }) => action.type === 'role.limit')
    .map(({ leaf_index: leaf, action }) => ({ leaf, ...(action.body as RoleLimit) }));
  const all = [...(await Promise.all(signed)), ...voted].sort((a, b) => a.leaf - b.leaf);
  const newest = new Map(
    all.map((limit) => [limit.member, { ...limit, time: times.get(limit.leaf) ?? 0 }]),
  );
  return [...newest.values()].filter(isLimit);
}

/** `5,000 points and 20 kg`. Empty without a limit. */
const mostText = ({ points, grams }: RoleLimit['in_all']): string =>
  [
    points !== null && say(`${count(points)} 积分`, `${count(points)} points`),
    grams !== null && massText(grams),
  ]
    .filter(Boolean)
    .join(say('、', ' and '));

function Limits({ of }: { of: string | null }): View {
  const members = useMembers();
  const { value, check, problem } = useAnswer('custody limits', readLimits);
  if (!value) return troubleOf({ check, problem }) || Waiting();
  const shown = value.filter(({ member }) => !of || member === of);
  if (!shown.length) return html`<p>${say('未设置额度。', 'No limit is set.')}</p>`;
  return html`<div>
    ${shown.map(
      ({ member, leaf, time, per_account: one, in_all: all }) => html`<p data-custody=${member}>
        ${!of && html`<b>${linkTo('members', member, members)}</b><br />`}
        ${mostText(one) && html`${say('每个账户：', 'From one account: ')}${mostText(one)}<br />`}
        ${mostText(all) && html`
          ${say('全部账户合计：', 'From all accounts together: ')}
          ${mostText(all)}
          <br />
        `}
        <a class="soft" href=${to('leaf', `${leaf}`)}>
          ${say(`${dayName(time)}决定`, `Decided on ${dayName(time)}`)}
        </a>
      </p>`,
    )}
  </div>`;
}

/** Opens to the limits in force: of one member, or of all. Only who opens it reads the decisions. */
export function CustodyLimits({ of = null }: { of?: string | null }): View {
  const [isOpen, setOpen] = useState(false);
  return html`<details
    class="opens"
    data-custody-limits
    onToggle=${(event: Event) => setOpen((event.currentTarget as HTMLDetailsElement).open)}
  >
    <summary>${say('托管账户每日代办额度', 'Daily limits for accounts without a key')}</summary>
    <p class="soft">
      ${say(
        '有些账户没有自己的密钥，例如导入的公交卡，由开户单位代办。超过额度，就要登记机构一起签名。',
        'Some accounts have no key of their own, such as those of imported cards. The member that opened them signs for them. Above the limit, a registrar has to sign, too.',
      )}
    </p>
    ${isOpen && html`<${Limits} of=${of} />`}
  </details>`;
}
