// One person, as a clerk sees them: the account's state, and with a support code or an open case also its details.
import type { Suspension } from '../../../../js/src/gateway.js';
import { listPath } from '../../node.js';
import { type Bilingual, clock, count, dayName, say, titleOf } from '../../text.js';
import { type View, html } from '../../view.js';
import { localTime, startOfDay } from '../../zone.js';
import { post, useCursor, useGet } from '../api.js';
import { withLanguage } from '../node_link.js';
import {
  type Column,
  type OfficeContext,
  Action,
  Pager,
  pendingNote,
  table,
  tag,
  whenLoaded,
} from '../parts.js';
import { requestKinds } from '../requests.js';
import { Days, type OpenCase, type PersonLink, caseLink, dateName, endingIn } from './days.js';
import { type PersonGroup, Groups } from './groups.js';
import { PrivacyRequests } from './privacy.js';
import { rulingCommands } from './ruling.js';
import { suspensionButtons, suspensionNote } from './suspension.js';

interface Points {
  programme: string;
  title: Bilingual | null;
  available: number;
  pending: number;
  held: number;
  shortfall: number;
  expiring: { on: string; points: number } | null;
}

interface Line {
  day: string;
  kind: string;
  points: number;
  member: string | null;
  ride_day: string | null;
}

interface Order {
  order: string;
  day: string;
  title: Bilingual | null;
  merchant: string;
  quantity: number;
  points: number;
  refunded: number;
  state: string;
}

interface Details {
  points: Points[];
  history: Line[];
  history_more: boolean;
  orders: Order[];
  orders_next: string | null;
  links: PersonLink[];
  groups: PersonGroup[];
}

interface Person {
  account: string;
  phone: string | null;
  /** The partner whose app opened the account. */
  partner?: string | null;
  state: 'open' | 'frozen' | 'closed';
  suspension?: Suspension | null;
  change: 'removal' | 'closing' | 'recovery' | 'disputed' | null;
  has_keys: boolean;
  cases: OpenCase[];
  /** Those that wait for approval. */
  requests?: { case: number; kind: string }[];
  ground: string;
  code_until: number | null;
  details: Details | null;
}

type Words = Record<string, string | undefined>;

export const supportCodeHint = (): string =>
  say(
    '请用户在钱包的「帮助与反馈」中获取 8 位服务码。输入后可查看积分、兑换和每天的记录。',
    'Ask the person for the eight-digit support code from Help in their wallet. It shows their points, orders and records by day.',
  );

const signed = (points: number): string => `${points < 0 ? '−' : '+'}${count(Math.abs(points))}`;

function recoveryAdvice({ has_keys, phone, change, suspension }: Person): string {
  if (suspension)
    return say(
      '封禁解除后，用户才能找回账户。',
      'The person can recover the account only after the suspension.',
    );
  if (change === 'disputed') {
    return say(
      '找回有争议，登记机构裁定后即解冻。',
      'The recovery is disputed: the freeze ends with the registrar’s ruling.',
    );
  }
  if (!has_keys) {
    return say(
      '这个账户还没有手机。用户到柜台领取认领码，在手机上认领账户后即解冻。',
      'This account has no phone yet. The freeze ends when the person claims it on one, with a code from the counter.',
    );
  }
  const withoutLogin = phone
    ? say('请用户用原手机号申请换绑', 'they request a rebinding with their phone number')
    : say('需由保管指令密钥的同事办理找回', 'the holder of the command key must recover it');
  return say(
    `用户在新手机上用原来的方式登录并找回账户，等待期过后即解冻。原登录方式也无法使用时，${withoutLogin}。`,
    `The person logs in on a new phone as before, and recovers the account; the freeze ends after the waiting time. If their login is lost too, ${withoutLogin}.`,
  );
}

function groundTag({ ground, code_until }: Person): View {
  if (code_until) {
    const until = localTime(code_until * 1000).slice(11, 16);
    return tag(say(`已凭服务码核实 · ${until} 前有效`, `Support code · until ${until}`), 'good');
  }
  const number = ground.split(' ')[1];
  return number
    ? tag(say(`凭工单 ${number} 查看`, `Opened by case ${number}`), 'good')
    : tag(say('未核实身份', 'Not identified'));
}

function stateText({ state, change, suspension }: Person): string {
  const states = {
    open: say('状态正常', 'Active'),
    frozen: say('已冻结', 'Frozen'),
    closed: say('已注销', 'Closed'),
  };
  const changes = {
    removal: say('正在移除一部手机', 'A phone is being removed'),
    closing: say('正在注销', 'Being closed'),
    recovery: say('正在找回，等待期未满', 'Being recovered on a new phone'),
    disputed: say('找回有争议，等待裁定', 'A disputed recovery waits for a ruling'),
  };
  const name = suspension ? say('已封禁', 'Suspended') : states[state];
  return change ? `${name} · ${changes[change]}` : name;
}

const partnerNote = (partner: string): View => html`<p class="soft partner">
  ${say(
    `通过合作方 ${partner} 的应用开户。登录账号和手机号由该合作方提供，本平台未核验。`,
    `Signed up in the app of the partner ${partner}. Only that partner has verified the login and any phone number.`,
  )}
</p>`;

function frozenNote(person: Person, { about }: OfficeContext): View {
  const advice = html`<b>${say('已冻结。', 'Frozen. ')}</b>${recoveryAdvice(person)}`;
  if (person.change === 'disputed') return html`<p class="note" role="status">${advice}</p>`;
  return html`<p class="note" role="status">
    ${advice}
    ${say(
      '如属误冻结，请保管指令密钥的同事',
      ' If it was a mistake, the holder of the command key can ',
    )}
    <a
      href=${withLanguage(`${about.office.node}/#/proposals/thaw?account=${person.account}`)}
      target="_blank"
      rel="noreferrer"
    >
      ${say('签署解冻', 'sign a thaw')}
    </a>
    ${say('。', '.')}
  </p>`;
}

const disputeNote = ({ account }: Person): View => html`<div class="panel" data-dispute>
  <h2>${say('等待登记机构裁定', 'The registrar rules on this account')}</h2>
  <p>
    ${say(
      '多部手机都主张该账户，等待不会使新手机生效。请核实申请人的身份，把证明材料交给登记机构。登记机构执行下面的一条命令。',
      "Several phones claim the account, so waiting does not activate the new one. Check the claimant's identity, and give the registrar the evidence. It runs one of these commands.",
    )}
  </p>
  ${rulingCommands(account)}
</div>`;

const recoveryNote = (): View => html`<p class="note" data-recovery>
  ${say(
    '找回生效时，冻结随之结束。如非持有人本人申请，请点击「冻结账户」。',
    'A freeze ends with this recovery. Unless the holder began it, press “Freeze the account”.',
  )}
</p>`;

function loginQuestion(): View {
  const answers = {
    no: say('不能：登录账号只有本人能用', 'No, only the holder can use it'),
    yes: say(
      '可能：同时停用登录账号，本人之后须申请换绑',
      'Possibly: end the login too. The holder then needs a rebinding',
    ),
  };
  return html`<fieldset>
    <legend>
      ${say(
        '他人能否使用该用户的登录账号？例如手机被盗时未锁屏，微信仍已登录。',
        'Can somebody else use the person’s login, such as WeChat on an unlocked phone?',
      )}
    </legend>
    ${Object.entries(answers).map(
      ([value, text]) => html`<p>
        <label class="check">
          <input type="radio" name="login_stolen" value=${value} required /> ${text}
        </label>
      </p>`,
    )}
  </fieldset>`;
}

function figures(points: Points, hasTitle: boolean): View {
  const { expiring } = points;
  const pairs: [string, number][] = [
    [say('可用积分', 'Available points'), points.available],
    [say('即将到账', 'Not yet spendable'), points.pending],
    [say('兑换中', 'Reserved for orders'), points.held],
    [say('待补足积分', 'Shortfall'), points.shortfall],
  ];
  if (expiring) {
    const last = dayName(startOfDay(expiring.on) - 1); // they expire when that day begins
    pairs.push([say(`有效期至 ${last}`, `Valid through ${last}`), expiring.points]);
  }
  return html`
    ${hasTitle && html`<h2>${titleOf(points.title, points.programme)}</h2>`}
    <dl class="figures">
      ${pairs.map(([name, value]) => html`<div><dt>${name}</dt><dd>${count(value)}</dd></div>`)}
    </dl>
  `;
}

function ordersTable({ orders }: Details, context: OfficeContext, pager: View): View {
  const states: Words = {
    reserved: say('待核销', 'Reserved'),
    confirmed: say('已核销', 'Confirmed'),
    partly_refunded: say('部分退回', 'Partly refunded'),
    refunded: say('已退回', 'Refunded'),
    released: say('已取消', 'Cancelled'),
    expired: say('已过期', 'Expired'),
  };
  const columns: Column<Order>[] = [
    { title: say('日期', 'Day'), cell: ({ day }) => dateName(day) },
    {
      title: say('权益', 'Reward'),
      cell: ({ title, quantity, merchant }) => html`
        ${titleOf(title, '–')}
        ${quantity > 1 && ` × ${quantity}`}
        <span class="soft"> · ${context.memberName(merchant)}</span>
      `,
    },
    {
      title: say('订单号', 'Order'),
      cell: ({ order }) => html`<code title=${order}>…${order.slice(-8)}</code>`,
    },
    { title: say('状态', 'State'), cell: ({ state }) => tag(states[state] ?? '–') },
    {
      title: say('积分', 'Points'),
      isNumber: true,
      cell: ({ points, refunded }) => html`
        ${count(points)}
        ${refunded > 0 && html`<small>${say('已退', 'refunded')} ${count(refunded)}</small>`}
      `,
    },
  ];
  return html`<section>
    <h2>${say('兑换', 'Orders')}</h2>
    ${table(columns, orders, say('没有兑换记录。', 'No orders.'))}
    ${pager}
  </section>`;
}

function historyTable({ history, history_more }: Details, context: OfficeContext): View {
  const kinds: Words = {
    ride: say('减排积分', 'Points for savings'),
    grant: say('赠送积分', 'Bonus'),
    correction: say('更正', 'Correction'),
    cancellation: say('扣回', 'Taken back'),
    offer: say('兑换', 'Order'),
    refund: say('退回', 'Refund'),
    expiry: say('到期', 'Expiry'),
    maturity: say('积分到账', 'Became spendable'),
    closing: say('注销账户', 'Closing'),
    transfer: say('转让', 'Transfer'),
  };
  const detailOf = ({ kind, member, ride_day }: Line): string => {
    const day = ride_day && dateName(ride_day);
    const parts = [
      member && context.memberName(member),
      day && say(`记录截至 ${day}`, `records up to ${day}`),
    ];
    return kind === 'grant' ? '' : parts.map((part) => (part ? ` · ${part}` : '')).join('');
  };
  const columns: Column<Line>[] = [
    { title: say('日期', 'Day'), cell: ({ day }) => dateName(day) },
    {
      title: say('来源或用途', 'For what'),
      cell: (line) => html`
        ${kinds[line.kind] ?? say('其他', 'Other')}
        <span class="soft">${detailOf(line)}</span>
      `,
    },
    {
      title: say('积分', 'Points'),
      isNumber: true,
      cell: ({ points }) => html`<b>${signed(points)}</b>`,
    },
  ];
  const period = history_more
    ? say('只列出最近的变动', 'only the latest changes')
    : say('近 31 天', 'last 31 days');
  return html`<section>
    <h2>${say('积分明细', 'Points')} <small>${period}</small></h2>
    ${table(columns, history, say('积分没有变动。', 'No changes.'))}
  </section>`;
}

function linkItem(link: PersonLink, context: OfficeContext): View {
  const reasons: Words = {
    user: say('用户自行解绑', 'by the person'),
    provider: say('报送方解绑，如换卡', 'by the provider, as for a changed card'),
    replaced: say('已绑定到其他账户', 'linked to another account'),
    closed: say('账户封禁或注销', 'by a suspension or closure'),
    lost: say('绑定记录丢失，请重新绑定', 'the link was lost: link it again'),
  };
  const why = reasons[link.reason ?? ''];
  const [first, last] = [dateName(link.first_day), link.last_day && dateName(link.last_day)];
  return html`<li class=${last ? 'soft' : ''}>
    ${context.memberName(link.provider)} · ${endingIn(link)}
    <small>
      ${last ? say(`${last}解绑`, `Ended ${last}`) : say(`${first}起`, `Since ${first}`)}
      ${why && ` · ${why}`}
    </small>
  </li>`;
}

const casesPanel = ({ cases }: Person): View => html`<div class="panel">
  <h2>${say('工单与补偿', 'Cases and goodwill')}</h2>
  <ul>
    ${cases.map(
      (theCase) => html`<li>
        ${caseLink(theCase)}
        ${theCase.kind === 'rebind' && say(' · 换绑登录', ' · rebind the login')}
        ${theCase.day && ` · ${dateName(theCase.day)}`}
      </li>`,
    )}
  </ul>
  <p class="soft">
    ${cases.length
      ? say('打开工单，即可答复或补偿积分。', 'Open a case to answer it, or to give goodwill.')
      : say(
          '没有未办结的工单。如需补偿，请用户先在钱包的「帮助与反馈」中提交。',
          'No open case. Goodwill needs one: the person opens it under Help in their wallet.',
        )}
  </p>
</div>`;

function detailsView(person: Person, details: Details, context: OfficeContext, pager: View): View {
  const links = details.links.filter(({ reason }) => reason !== 'renewed');
  return html`<div class="columns">
    <div>
      ${details.points.map((each) => figures(each, details.points.length > 1))}
      ${!details.points.length && html`<p>${say('还没有积分。', 'No points yet.')}</p>`}
      <${Days} account=${person.account} links=${links} cases=${person.cases} context=${context} />
      ${ordersTable(details, context, pager)}
      ${historyTable(details, context)}
    </div>
    <div class="beside">
      <h2>${say('绑定', 'Links')}</h2>
      <ul class="links">${links.map((link) => linkItem(link, context))}</ul>
      ${!links.length && html`<p class="soft">${say('没有绑定。', 'None.')}</p>`}
      ${casesPanel(person)}
    </div>
  </div>`;
}

export function PersonDetail({
  account,
  context,
}: {
  account: string;
  context: OfficeContext;
}): View {
  const path = `v1/people/${encodeURIComponent(account)}`;
  const { cursor, paging } = useCursor(path);
  // Each read is shown to the person, so the page does not refresh itself.
  const loaded = useGet<Person>(listPath(path, { orders_after: cursor }));
  const pager = html`<${Pager} list=${paging(loaded.value?.details?.orders_next)} />`;
  const name = `${say('账户', 'Account')} ${account.slice(0, 4)}…${account.slice(-4)}`;
  const freeze = (data: FormData): Promise<unknown> =>
    post(`${path}/freeze`, { login_stolen: data.get('login_stolen') === 'yes' }).then(
      loaded.reload,
    );
  const freezeButton = (person: Person): View => html`<${Action}
    label=${say('冻结账户', 'Freeze the account')}
    button=${say('确认冻结', 'Freeze')}
    isDangerous
    act=${freeze}
  >
    <p>
      ${say(
        '冻结后积分照常到账，但任何人都无法使用，直至找回或解冻。用户会收到消息。您自己无法撤销冻结。',
        'Points still arrive, but nobody can spend them until a recovery or a thaw. The person gets a message. You cannot undo this yourself.',
      )}
    </p>
    <p>
      ${recoveryAdvice(person.change === 'recovery' ? { ...person, change: 'disputed' } : person)}
    </p>
    ${person.has_keys && loginQuestion()}
  <//>`;
  return whenLoaded(
    loaded,
    (person) => html`
      <div class="row apart">
        <h1>
          ${person.phone ? say(`手机尾号 ${person.phone}`, `Phone ending ${person.phone}`) : name}
          ${' '}
          ${groundTag(person)}
        </h1>
        <div class="row">
          ${(person.state === 'open' || (person.state === 'frozen' && person.has_keys)) &&
            freezeButton(person)}
          ${person.state !== 'closed' && suspensionButtons(path, person.suspension)}
        </div>
      </div>
      <p class="soft state">${person.phone && `${name} · `}${stateText(person)}</p>
      <p class="soft">
        ${say(`以下为 ${clock(loaded.readAt)} 的情况`, `As of ${clock(loaded.readAt)}`)}
        ${' · '}
        <button class="plain" onClick=${loaded.reload}>${say('刷新', 'Refresh')}</button>
      </p>
      ${person.requests?.map((each) => pendingNote(each.case, requestKinds()[each.kind]?.title))}
      ${person.partner && partnerNote(person.partner)}
      ${person.suspension
        ? suspensionNote(person.suspension)
        : person.state === 'frozen' && frozenNote(person, context)}
      ${person.change === 'recovery' && recoveryNote()}
      ${person.change === 'disputed' && disputeNote(person)}
      ${person.details
        ? detailsView(person, person.details, context, pager)
        : html`<div class="columns">
            <p>${supportCodeHint()}</p>
            <div class="beside">${casesPanel(person)}</div>
          </div>`}
      <${Groups}
        account=${account}
        groups=${person.details?.groups ?? []}
        reload=${loaded.reload}
      />
      <${PrivacyRequests}
        account=${account}
        hasKeys=${person.has_keys}
        isSuspended=${Boolean(person.suspension)}
        links=${person.details?.links ?? []}
        reload=${loaded.reload}
        context=${context}
      />
      <p class="soft logged">
        ${say(
          `本次查看已写入用户的「谁看过我的数据」，显示您的工号 ${context.me.staff}。站点、线路、时刻、里程、完整卡号和券码不会传到此页面。`,
          `The person sees this read, with your staff number ${context.me.staff}. Stations, lines, times, distances, whole card numbers and coupon codes never reach this page.`,
        )}
      </p>
    `,
  );
}
