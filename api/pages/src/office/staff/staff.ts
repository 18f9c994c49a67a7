// Staff and their roles, and the audit trail.
import { type Page, Refused } from '../../node.js';
import { moment, say, time } from '../../text.js';
import { saveCsv } from '../../parts/tables.js';
import { type View, html, useState } from '../../view.js';
import { isoTime } from '../../zone.js';
import { actionNames, detailsText, groundText } from './audit_words.js';
import { type Role, type Staff, getPages, post, usePages } from '../api.js';
import {
  type Column,
  type OfficeContext,
  Action,
  Form,
  facts,
  field,
  pagedTable,
  roleNames,
  rolesText,
  staffName,
  tag,
  textOf,
} from '../parts.js';

interface StaffRow extends Staff {
  state: 'invited' | 'expired' | 'active' | 'locked' | 'disabled';
  last_login: number | null;
  invitation_code: string | null;
}

interface AuditRow {
  id: number;
  time: number;
  staff: Staff | null;
  address: string | null;
  action: string;
  object: string | null;
  details: string | null;
  refusal: string | null;
  account: string | null;
  ground: string | null;
  status: number | null;
}

/** Bounds the memory of an export, and lets a spreadsheet open each of its files. */
const rowsPerFile = 200_000;

export const staffPreview = (
  person: Staff & { new_roles?: Role[]; state?: StaffRow['state']; last_administrator?: true },
): View =>
  facts([
    [say('姓名', 'Name'), staffName(person)],
    [
      say('登录名', 'Login'),
      html`${person.login ?? '–'} ${person.state && stateTags()[person.state]}`,
    ],
    [
      say('角色', 'Roles'),
      html`
        ${rolesText(person.roles)}
        ${person.new_roles && ` → ${rolesText(person.new_roles)}`}
        ${person.last_administrator &&
          tag(say('批准后将没有可登录的管理员', 'No administrator will be left'), 'bad')}
      `,
    ],
  ]);

export const invitationLink = ({ link }: { link: string }): View => html`<div
  class="note"
  role="status"
>
  <p>
    ${say(
      '请把这个链接交给本人。它只显示这一次，24 小时内可用一次。本人还需向管理员索取邀请码。',
      'Give this link to the person. It is shown only now, and works once within 24 hours. They also need the invitation code, which only the administrator sees.',
    )}
  </p>
  <code data-link>${link}</code>
</div>`;

const roleRights = (): Record<Role, string> => ({
  clerk: say(
    '查用户、答复、冻结、小额补偿',
    'Finds people, answers, freezes, gives small goodwill',
  ),
  data: say(
    '上传文件、修正站名、导入券码、处理异常',
    'Uploads files and coupon codes, fixes stations, handles alarms',
  ),
  manager: say(
    '客服、数据员和财务的全部权限，另可复核',
    'All that clerks, data staff and finance do, and approves',
  ),
  finance: say(
    '看预算、申请活动、起草决议',
    'Sees the budget, requests campaigns, drafts proposals',
  ),
  administrator: say('只管员工，看不到用户', 'Manages staff, and sees no citizen'),
  auditor: say('只看员工和操作记录', 'Sees only staff and the audit trail'),
});

const roleChoice = (chosen: Role[]): View => html`<fieldset class="field">
  <legend>${say('角色', 'Roles')}</legend>
  ${Object.entries(roleNames()).map(
    ([role, title]) => html`<label class="choice">
      <input
        type="checkbox"
        name="roles"
        value=${role}
        defaultChecked=${chosen.includes(role as Role)}
      />
      ${title}
    </label>`,
  )}
</fieldset>`;

const stateTags = (): Record<StaffRow['state'], View> => ({
  active: tag(say('正常', 'Active'), 'good'),
  invited: tag(say('已邀请，未开通', 'Invited'), 'lit'),
  expired: tag(say('邀请已过期', 'Invitation expired')),
  locked: tag(say('已锁定', 'Locked'), 'bad'),
  disabled: tag(say('已停用', 'Disabled')),
});

const stateOfStaff = ({ state, invitation_code: code }: StaffRow): View => html`
  ${stateTags()[state]}
  ${state === 'invited' && code && html`<small>
    ${say('请把邀请码直接告诉本人：', 'Tell the person this invitation code: ')}
    <code data-code>${code.replace(/.{4}(?!$)/g, '$& ')}</code>
  </small>`}
`;

/** The present roles, with those that were ticked or unticked. The list on the screen may be older. */
async function rolesAfter(shown: StaffRow, ticked: Role[]): Promise<Role[]> {
  let present = shown.roles;
  for await (const { data } of getPages<Page<StaffRow>>('v1/staff'))
    present = data.find(({ staff }) => staff === shown.staff)?.roles ?? present;
  const added = ticked.filter((role) => !shown.roles.includes(role));
  const kept = present.filter((role) => ticked.includes(role) || !shown.roles.includes(role));
  return [...new Set([...kept, ...added])];
}

function StaffActions({
  person,
  context,
  reload,
}: {
  person: StaffRow;
  context: OfficeContext;
  reload: () => void;
}): View {
  const [isLast, setLast] = useState(false);
  const change = (verb: string, data: FormData, more = {}): Promise<unknown> =>
    post(`v1/staff/${person.staff}/${verb}`, { ...more, allow_last: data.has('allow_last') }).catch(
      (error: unknown) => {
        if (error instanceof Refused && error.problem.code === 'last_of_role') setLast(true);
        throw error;
      },
    );
  const confirmation =
    isLast &&
    html`<label class="choice">
      <input type="checkbox" name="allow_last" />
      ${say('我已知晓该角色无人接任，仍要继续', 'Continue although nobody else has this role')}
    </label>`;
  const name = staffName(person);
  const submit = say('提交复核', 'Request approval');
  const changeRoles = async (data: FormData): Promise<unknown> =>
    change('roles', data, { roles: await rolesAfter(person, data.getAll('roles') as Role[]) });
  const mayDisable = person.state !== 'disabled' && person.staff !== context.me.staff;
  return html`<div class="row">
    ${context.may('administrator') && html`
      <${Action} label=${say('角色', 'Roles')} title=${name} button=${submit} act=${changeRoles}>
        ${roleChoice(person.roles)} ${confirmation}
      <//>
      <${Action}
        label=${say('重置', 'Reset')}
        title=${name}
        button=${submit}
        act=${(data: FormData) => change('reset', data)}
      >
        <p>
          ${say(
            '主管批准后，原密码和验证器失效，并生成新的邀请链接。',
            'After approval, password and authenticator stop working, and the manager gets a new invitation link.',
          )}
        </p>
        ${confirmation}
      <//>
    `}
    ${mayDisable && html`<${Action}
      label=${say('停用', 'Disable')}
      title=${name}
      button=${say('立即停用', 'Disable now')}
      isDangerous
      act=${(data: FormData) => change('disable', data).then(reload)}
    >
      <p>
        ${say(
          '该员工立即退出登录。恢复需要重置。',
          'The person is logged out at once. Only a reset lets them in again.',
        )}
      </p>
      ${confirmation}
    <//>`}
  </div>`;
}

function StaffList(context: OfficeContext): View {
  const list = usePages<StaffRow>('v1/staff');
  const columns: Column<StaffRow>[] = [
    { title: say('编号', 'No.'), cell: ({ staff }) => `${staff}` },
    {
      title: say('员工', 'Person'),
      cell: (person) => html`<b>${staffName(person)}</b><small>${person.login}</small>`,
    },
    { title: say('角色', 'Roles'), cell: ({ roles }) => rolesText(roles) },
    { title: say('状态', 'State'), cell: stateOfStaff },
    {
      title: say('最近登录', 'Last login'),
      cell: ({ last_login }) => time((last_login ?? 0) * 1000),
    },
  ];
  if (context.may('administrator', 'manager'))
    columns.push({
      title: say('操作', 'Actions'),
      cell: (person) => html`<${StaffActions}
        key=${person.staff}
        person=${person}
        context=${context}
        reload=${list.reload}
      />`,
    });
  return pagedTable(list, columns, '');
}

function outcomeTag({ status }: AuditRow): View {
  if (status === null) return tag(say('结果未知', 'Outcome unknown'));
  if (status === 403) return tag(say('无权操作', 'Not allowed'), 'bad');
  if (status >= 400) return tag(say('未成功', 'Failed'), 'bad');
  return status === 202 ? tag(say('已受理', 'Submitted')) : null;
}

const actionText = ({ action, object }: AuditRow): string =>
  `${actionNames()[action] ?? action} ${object ?? ''}`;

function saveAudit(name: string, rows: AuditRow[]): void {
  const plain = [
    'address',
    'action',
    'object',
    'account',
    'ground',
    'status',
    'details',
    'refusal',
  ] as const;
  saveCsv<AuditRow>(
    name,
    [
      { name: 'time', plain: (row) => isoTime(row.time * 1000) },
      { name: 'staff', plain: (row) => row.staff?.staff ?? null },
      { name: 'login', plain: (row) => row.staff?.login ?? null },
      ...plain.map((name) => ({ name, plain: (row: AuditRow) => row[name] })),
    ],
    rows,
  );
}

async function exportAudit(path: string): Promise<void> {
  const rows: AuditRow[] = [];
  let files = 0;
  for await (const { data, next } of getPages<Page<AuditRow>>(path)) {
    rows.push(...data);
    if (next && rows.length < rowsPerFile) continue;
    files += 1;
    saveAudit(files === 1 && !next ? 'audit' : `audit-${files}`, rows.splice(0));
  }
}

function AuditTrail(): View {
  const [filter, setFilter] = useState<[string, string] | null>(null);
  const path = filter ? `v1/audit?${filter[0]}=${encodeURIComponent(filter[1])}` : 'v1/audit';
  const list = usePages<AuditRow>(path);
  const filterButton = (
    name: string,
    value: string | number | null | undefined,
    text: string,
  ): View =>
    value
      ? html`<button class="plain" onClick=${() => setFilter([name, `${value}`])}>${text}</button>`
      : text;
  const columns: Column<AuditRow>[] = [
    { title: say('时间', 'Time'), cell: (row) => moment(row.time * 1000) },
    {
      title: say('员工', 'Who'),
      cell: ({ staff, address }) => html`
        ${filterButton('staff', staff?.staff, staff ? staffName(staff) : '–')}
        <small>${address}</small>
      `,
    },
    {
      title: say('操作', 'What'),
      cell: (row) => html`
        ${filterButton('action', row.action, actionText(row))} ${outcomeTag(row)}
        ${row.details && html`<small>${detailsText(row.details)}</small>`}
      `,
    },
    {
      title: say('账户', 'Account'),
      cell: ({ account }) =>
        filterButton(
          'account',
          account,
          account ? `${account.slice(0, 4)}…${account.slice(-4)}` : '–',
        ),
    },
    { title: say('依据', 'Ground'), cell: ({ ground }) => groundText(ground) },
  ];
  return html`<section>
    <div class="row apart">
      <h2>
        ${say('操作记录', 'Audit trail')} <small>
          ${say(
            '保留 190 天，无法修改或删除。点击员工、操作或账户可筛选。',
            'Kept for 190 days, and never changed. Click a person, action or account to filter.',
          )}
        </small>
      </h2>
      <${Form} button=${say('导出', 'Export')} act=${() => exportAudit(path)} />
    </div>
    ${filter && html`<button class="small" onClick=${() => setFilter(null)}>
      ${say('清除筛选', 'Clear the filter')}
    </button>`}
    ${pagedTable(list, columns, say('没有记录。', 'No entries.'))}
  </section>`;
}

export function StaffAndAudit(context: OfficeContext): View {
  const invite = (data: FormData): Promise<unknown> =>
    post('v1/staff', {
      login: textOf(data, 'login'),
      name: textOf(data, 'name'),
      roles: data.getAll('roles'),
    });
  const rights = Object.entries(roleRights()).map(([role, text]): [string, View] => [
    roleNames()[role as Role],
    text,
  ]);
  return html`<div class="columns">
    <div>
      <div class="row apart">
        <h1>${say('员工与审计', 'Staff and audit')}</h1>
        ${context.may('administrator') && html`<${Action}
          label=${say('邀请员工', 'Invite staff')}
          button=${say('提交复核', 'Request approval')}
          act=${invite}
        >
          ${field(say('姓名', 'Name'), 'name')}
          ${field(say('登录名（字母或数字）', 'Login (letters or digits)'), 'login')}
          ${roleChoice([])}
        <//>`}
      </div>
      <${StaffList} ...${context} />
      ${context.may('auditor') && html`<${AuditTrail} />`}
    </div>
    <section class="beside">
      <h2>${say('谁能做什么', 'What each role does')}</h2>
      ${facts(rights)}
    </section>
  </div>`;
}
