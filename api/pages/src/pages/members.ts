// Who keeps the ledger, and what each organisation does.
import type { Activity, Member } from '../../../js/src/contract.js';
import { wayOf } from '../activities.js';
import { listPath, pageRowsMax } from '../node.js';
import { BatchList } from '../parts/batch_list.js';
import { CustodyLimits } from '../parts/custody_limits.js';
import { type Fact, Contradiction, FactList, type Proof } from '../parts/facts.js';
import { Instead, Waiting } from '../parts/marks.js';
import { type Field, type Row, Entry, ExportCsv, List, Nothing, useList } from '../parts/tables.js';
import { useTrust } from '../parts/trust_bar.js';
import { regionName } from '../regions.js';
import { type Place, to } from '../route.js';
import { count, dayName, massText, say, time, titleOf } from '../text.js';
import { type View, html, useJson } from '../view.js';

type Role = Member['roles'][number];

/** `地铁、公交` for the methodologies of a role. */
const waysOf = (roles: Role[]): string =>
  [...new Set(roles.flatMap(({ scope }) => scope).map((each) => wayOf(each)))].join(
    say('、', ', '),
  );

const sentences: { [role in Role['role']]: (roles: Role[]) => string } = {
  operator: () => say('记账与联署', 'may run a node and cosign'),
  provider: (roles) => say(`报送：${waysOf(roles)}`, `reports: ${waysOf(roles).toLowerCase()}`),
  verifier: () => say('数据核查', 'verifies reported data'),
  merchant: () => say('权益兑换', 'offers rewards'),
  programme: () => say('积分发放', 'awards points'),
  registrar: () => say('减排量登记', 'registers credits'),
  acquirer: () => say('商户代结算', 'settles for small shops'),
};

/** Without roles that have ended. */
const rolesOf = ({ roles }: Member): Role[] => {
  const now = Date.now();
  return roles.filter(({ from, until }) => (from ?? 0) <= now && (!until || until > now));
};

const has = (member: Member, wanted: Role['role']): boolean =>
  rolesOf(member).some(({ role }) => role === wanted);

/** Whether it has a node now. Some members only may have one. */
const keepsBooks = ({ nodes }: Member): boolean => nodes.some(({ until }) => until === null);

/** What it does, in plain words. Below the heading of those that keep the books, the rest is enough. */
function worksOf(member: Member, known?: Role['role']): string[] {
  const roles = rolesOf(member).filter(({ role }) => role !== known);
  const kinds = [...new Set(roles.map(({ role }) => role))];
  return kinds.map((kind) => sentences[kind]?.(roles.filter(({ role }) => role === kind)) ?? kind);
}

function statusText({ status, removed_at: at }: Member): string {
  if (status === 'suspended') return say('已暂停', 'suspended');
  if (status === 'removed')
    return at ? say(`${dayName(at)}退出`, `left on ${dayName(at)}`) : say('已退出', 'has left');
  return '';
}

const fields = (): Field<Member>[] => [
  { name: say('简称', 'Id'), plain: ({ member }) => member },
  { name: say('名称', 'Name'), plain: ({ name, member }) => titleOf(name, member) },
  { name: say('地区', 'Region'), plain: ({ region }) => regionName(region) },
  { name: say('做什么', 'What it does'), plain: (member) => worksOf(member).join('; ') },
  { name: say('状态', 'State'), plain: ({ status }) => status },
];

const Some = ({
  title,
  rows,
  known,
}: {
  title: string;
  rows: Member[];
  known?: Role['role'];
}): View =>
  rows.length
    ? html`<section>
        <h2>${title}</h2>
        <ol class="entries">
          ${rows.map(
            (row) => html`<${Entry}
              link=${to('members', row.member)}
              title=${titleOf(row.name, row.member)}
              amount=${statusText(row)}
              below=${worksOf(row, known).join(say('；', '; '))}
              isOff=${row.status !== 'active'}
            />`,
          )}
        </ol>
      </section>`
    : null;

function Members(): View {
  const list = useList<Member>('v1/members', pageRowsMax);
  if (list.problem) return list.problem;
  if (!list.isDone) return Waiting();
  if (!list.rows.length) return html`<${Nothing} />`;
  const isActive = ({ status }: Member): boolean => status === 'active';
  const all = list.rows.filter(isActive);
  const keepers = all.filter(keepsBooks);
  return html`<article>
    <h1>
      ${keepers.length === 1
        ? say('本账本由一家单位维护', 'One organisation keeps this ledger')
        : say(
            `本账本由 ${count(keepers.length)} 家单位共同维护`,
            `${count(keepers.length)} organisations keep this ledger together`,
          )}
    </h1>
    <p class="soft">
      ${keepers.length > 1
        ? say(
            '每条记录都由各单位独立复算并签名，任何一方都无法单独修改。',
            'No member can change it alone. Each recomputes and signs every entry.',
          )
        : say(
            '目前仅由该单位复算并签名。',
            'So far only this one computes the entries and signs them.',
          )}
    </p>
    <${Some} title=${say('记账单位', 'Node operators')} rows=${keepers} known="operator" />
    <${Some}
      title=${say('其他单位', 'Other members')}
      rows=${all.filter((row) => !keepsBooks(row))}
    />
    <${Some}
      title=${say('已暂停或退出', 'Suspended and former members')}
      rows=${list.rows.filter((row) => !isActive(row))}
    />
    ${list.rows.some((row) => has(row, 'operator')) && html`<section>
      <${CustodyLimits} />
    </section>`}
    <p class="below">
      ${list.more && html`<button class="quiet" onClick=${list.more}>
        ${say('更多', 'More')}
      </button>`}
      <${ExportCsv} name=${say('单位', 'members')} fields=${fields()} list=${list} />
    </p>
  </article>`;
}

/** The genesis file proves what it says of a member until that was changed. */
function factsOf(member: Member, founder: { name: unknown; region: string } | undefined): Fact[] {
  const still = (value: unknown, first: unknown): Partial<Fact> =>
    JSON.stringify(value) === JSON.stringify(first) ? { told: value, proven: first } : {};
  return [
    {
      name: say('名称', 'Name'),
      shown: html`${member.name.zh} <span lang="en">${member.name.en}</span>`,
      ...still(member.name, founder?.name),
    },
    {
      name: say('地区', 'Region'),
      shown: regionName(member.region),
      ...still(member.region, founder?.region),
    },
    { name: say('简称', 'Short name'), shown: html`<code>${member.member}</code>` },
    { name: say('表决权', 'Vote'), shown: member.governs ? say('有', 'yes') : say('无', 'no') },
    ...member.obligations.map(({ scheme, owed }) => ({
      name: say('待补偿', 'Still owes'),
      shown: `${massText(owed)} (${scheme})`,
    })),
    {
      name: say('签名密钥', 'Signing keys'),
      shown: member.keys.map(
        (key) => html`<div>
          <code>${key.keyid}</code> ${time(key.from)}
          ${key.types && html`
            <br />
            <small data-service>
              ${say('服务密钥，只能签署：', 'Service key, signs only: ')}
              ${key.types.join(', ')}
            </small>
          `}
        </div>`,
      ),
    },
  ];
}

function Shops({ acquirer }: { acquirer: string }): View {
  const list = useList<Member>(listPath('v1/members', { acquirer }));
  if (!list.rows.length && !list.more) return list.problem;
  const row = ({ member, name }: Member): Row => ({
    link: to('members', member),
    title: titleOf(name, member),
  });
  return html`<section data-shops>
    <h2>${say('所辖商户', 'Its shops')}</h2>
    <${List} name="" fields=${[]} list=${list} row=${row} />
  </section>`;
}

function OneMember({ id }: { id: string }): View {
  const { value: member, check, problem } = useJson<Member>(`v1/members/${encodeURIComponent(id)}`);
  const trusted = useTrust();
  if (!member) return Instead({ check, problem });
  const { members = [] } = trusted.value?.genesis ?? {};
  const founder = members.find((each) => each.member === id);
  const proof = {
    leaves: founder ? [founder] : [],
    isDone: true,
    failed: null,
  } as unknown as Proof;
  const facts = factsOf(member, founder);
  const status = statusText(member);
  return html`<article>
    <${Contradiction} facts=${facts} proof=${proof} />
    <section>
      <h1>${titleOf(member.name, id)}</h1>
      ${status && html`<p>
        <b>${status}</b> ${member.successor && html`<a href=${to('members', member.successor)}>
          ${say('承接单位', 'Successor')}
        </a>`}
      </p>`}
      <ul class="works">${worksOf(member).map((each) => html`<li>${each}</li>`)}</ul>
      ${has(member, 'merchant') && html`<p>
        <a href="${to('offers')}?merchant=${id}">${say('可兑换权益', 'Available rewards')}</a>
      </p>`}
    </section>
    <${Shops} acquirer=${id} />
    ${has(member, 'provider') && html`<section>
      <h2>${say('报送的批次', 'Submitted batches')}</h2>
      <${BatchList} filters=${{ provider: id }} least=${10} />
    </section>`}
    ${has(member, 'verifier') && html`<section>
      <h2>${say('核查的批次', 'Verified batches')}</h2>
      <${BatchList} keep=${(row: Activity) => row.verifier === id} least=${10} />
    </section>`}
    ${has(member, 'operator') && html`<${CustodyLimits} of=${id} />`}
    <details class="opens">
      <summary>${say('登记信息', 'Registration details')}</summary>
      <${FactList} facts=${facts} proof=${proof} />
    </details>
  </article>`;
}

export default function Page({ rest: [id] }: Place): View {
  return id ? html`<${OneMember} id=${id} />` : html`<${Members} />`;
}
