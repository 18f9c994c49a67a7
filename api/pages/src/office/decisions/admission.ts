// The form that admits a member. It adds every proposal that the member needs before it can work.
import type { Action, MemberAdmit, NewRole } from '../../../../js/src/contract.js';
import { visible } from '../../parts/changes.js';
import {
  type Words,
  bothNames,
  getsVote,
  proposalTitle,
  rankWords,
  roleWords,
  slugOf,
  versionOf,
  voteWarning,
  wordFor,
} from '../../parts/proposal_words.js';
import { regionName } from '../../regions.js';
import { type Bilingual, say, titleOf } from '../../text.js';
import { type View, html, useState } from '../../view.js';
import {
  type DraftContext,
  type LedgerState,
  DraftForm,
  digitsIn,
  hasRole,
  nextVersion,
  note,
  select,
} from './parts.js';
import { facts, field, textOf } from '../parts.js';
import { sayRides } from '../wording.js';

type Request = Omit<MemberAdmit, 'roles'>;

/** A methodology or factor set that is not published yet. */
interface Upload {
  document: string;
  ref: string;
  title: Bilingual;
  isFactors: boolean;
}

/** A methodology under which a provider can report. */
interface Methodology {
  slug: string;
  title: Bilingual | null;
  scheme: string | null;
}

const fileBytesMax = 1_000_000;
const custodianUsersMin = 50_000;
const offeredRoles = ['merchant', 'provider', 'verifier', 'operator', 'acquirer'] as const;

async function readJson<T>(file: File): Promise<[Partial<T>, string]> {
  try {
    const text = file.size <= fileBytesMax ? await file.text() : '';
    return [{ ...JSON.parse(text) }, text];
  } catch {
    return [{}, ''];
  }
}

async function readRequest(file: File, { members }: LedgerState): Promise<Request> {
  const [{ member, name, region, keys }] = await readJson<Request>(file);
  const hasTexts = [member, name?.zh, name?.en, region].every((each) => typeof each === 'string');
  if (!hasTexts || !Array.isArray(keys) || !keys.every((key) => Array.isArray(key?.purposes)))
    throw new Error(
      say(
        '这不是加入申请文件。请申请方用 tanji member request 生成，文件名以 .request.json 结尾。',
        'This is not a request to join. The applicant makes one with tanji member request; its name ends in .request.json.',
      ),
    );
  if (members.some((each) => each.member === member))
    throw new Error(say(`代号 ${member} 已被使用。`, `The short name ${member} is already taken.`));
  return { member, name, region, keys } as Request;
}

async function readUpload(file: File): Promise<Upload> {
  const [{ set, methodology, title }, document] = await readJson<{
    set: string;
    methodology: string;
    title: Bilingual;
  }>(file);
  const ref = set ?? methodology;
  if (typeof ref === 'string' && title) return { document, ref, title, isFactors: Boolean(set) };
  throw new Error(
    say(`${file.name} 不是方法学或因子集。`, `${file.name} is not a methodology or factor set.`),
  );
}

const rideSchemes = ({ schemes }: LedgerState) => schemes.filter(({ grants }) => !grants);

function methodologiesOf(current: LedgerState, uploads: Upload[], scheme: string): Methodology[] {
  const published = current.methodologies.filter(
    (each) =>
      !each.withdrawn_from && rideSchemes(current).some((one) => one.scheme === each.scheme),
  );
  const added = uploads.filter(({ isFactors }) => !isFactors).map((each) => ({ ...each, scheme }));
  const activities = [...published, ...added].map((each) => ({ ...each, slug: slugOf(each.ref) }));
  return [...new Map(activities.map((activity) => [activity.slug, activity])).values()];
}

/** Lets the member earn or accept points in the programmes that list who may. */
function programmeChanges(
  current: LedgerState,
  member: string,
  sells: boolean,
  reported: Methodology[],
): Action[] {
  return current.programmes.flatMap((points) => {
    const { merchants, earners, schemes } = points.newest;
    const earns = reported.some(({ scheme }) => schemes.includes(scheme ?? ''));
    const changes = {
      ...(sells && merchants !== 'any' && { merchants: [...merchants, member] }),
      ...(earns && earners !== 'any' && { earners: [...earners, member] }),
    };
    return Object.keys(changes).length ? [nextVersion(current, points, changes)] : [];
  });
}

/** The limit that `tanji member admit` gives an operator (tools/lib/client/custodian_limit.cpp). */
function custodianLimit({ programmes }: LedgerState, member: string, typed: string): Action {
  if (!/^\d{1,8}$/.test(typed))
    throw new Error(say('预计用户数请填写整数。', 'Enter the expected users as a whole number.'));
  const users = BigInt(Math.max(Number(typed), custodianUsersMin));
  const spentGrams = users * BigInt(200);
  const candidates = programmes.flatMap(({ today: { rate, clearing } }) => [
    (spentGrams * BigInt(rate.points)) / BigInt(rate.grams),
    BigInt(Math.floor(1e9 / (Number(clearing.micro_per_point) || 1e4))),
  ]);
  const points = candidates.reduce((a, b) => (a > b ? a : b), candidates[0] ?? spentGrams);
  const inAll = { points: `${points}`, grams: `${users * BigInt(3000)}` };
  const body = { member, per_account: { points: null, grams: null }, in_all: inAll };
  return { type: 'role.limit', v: 1, body };
}

const unverified = ({ members }: LedgerState, activities: Methodology[]): Methodology[] =>
  activities.filter(({ slug }) => !members.some((member) => hasRole(member, 'verifier', slug)));

function actionsOf(
  current: LedgerState,
  request: Request,
  uploads: Upload[],
  data: FormData,
): Action[] {
  const chosen = data.getAll('roles') as NewRole['role'][];
  const scheme = textOf(data, 'scheme') || (rideSchemes(current)[0]?.scheme ?? '');
  const activities = methodologiesOf(current, uploads, scheme).filter(({ slug }) =>
    data.getAll('ways').includes(slug),
  );
  const isScoped = (role: string): boolean => role === 'provider' || role === 'verifier';
  if (!chosen.length) throw new Error(say('请至少选择一个角色。', 'Choose at least one role.'));
  if (chosen.some(isScoped) && !activities.length)
    throw new Error(say('请选择报送或核查的场景。', 'Choose what it reports or verifies.'));
  if (chosen.filter(isScoped).length > 1)
    throw new Error(say('报送方不能核查自己的记录。', 'A provider cannot verify its own records.'));
  const roleOf = (role: NewRole['role'], scope: Methodology[]): NewRole => ({
    role,
    scope: isScoped(role) ? scope.map(({ slug }) => slug) : [],
    rank: role === 'provider' ? ((textOf(data, 'rank') || 'operator') as NewRole['rank']) : null,
    until: null,
  });
  const reported = chosen.includes('provider') ? activities : [];
  const [lacking, verifier] = [unverified(current, reported), textOf(data, 'verifier')];
  const published = uploads.map(({ document, isFactors }): Action =>
    isFactors
      ? { type: 'factors.publish', v: 1, body: { document } }
      : { type: 'methodology.publish', v: 1, body: { scheme, document } },
  );
  const actions: Action[] = [
    ...(chosen.some(isScoped) ? published : []),
    {
      type: 'member.admit',
      v: 1,
      body: { ...request, roles: chosen.map((role) => roleOf(role, activities)) },
    },
    ...programmeChanges(current, request.member, chosen.includes('merchant'), reported),
  ];
  if (chosen.includes('operator')) {
    const users = digitsIn(textOf(data, 'users')) || `${custodianUsersMin}`;
    actions.push(custodianLimit(current, request.member, users));
  }
  if (lacking.length && verifier)
    actions.push({
      type: 'role.grant',
      v: 1,
      body: { member: verifier, ...roleOf('verifier', lacking) },
    });
  return actions;
}

/** The set-up that remains for people after the proposals have passed, by the new member's role. */
const stepsAfter: Record<string, Words[string][]> = {
  merchant: [
    [
      '商户用自己的密钥登录节点的“收银台”，上架权益、添加收银台。',
      "The shop signs in at the node's till with its own key, publishes its offers and adds its tills.",
    ],
  ],
  provider: [
    [
      '一家现有报送方把今年的去重密钥（event-年份.hex）交给它。',
      "An existing provider hands it this year's event key (event-YEAR.hex).",
    ],
    [
      '它安装网关：tanji-gateway init --member NAME、tanji key add，再运行 tanji-gateway check。',
      'It installs its gateway: tanji-gateway init --member NAME, tanji key add, then tanji-gateway check.',
    ],
    [
      '钱包运营方在网关设置的 peers 和 providers 中加上它，它在 peers 中加上钱包。否则用户无法绑卡。',
      "The wallet operator adds it to its gateway's peers and providers, and it adds the wallet to its peers. Until then nobody can link a card.",
    ],
    [
      '核查方的网关设置如果列了 providers，要加上它。否则它的批次会一直等待。',
      "If the verifier's gateway lists providers, the verifier adds it. Otherwise its batches wait.",
    ],
  ],
  verifier: [
    [
      '核查方安装网关和运营后台：tanji-gateway init --member NAME --part verdicts --part office、tanji key add，再运行 tanji-gateway check。',
      'The verifier installs its gateway and back office: tanji-gateway init --member NAME --part verdicts --part office, tanji key add, then tanji-gateway check.',
    ],
    [
      '它登记网关的抽样密钥：tanji key draw --draw-key sampling.key。该密钥只适用于此后报送的批次。',
      "It registers the gateway's sampling key: tanji key draw --draw-key sampling.key. The key applies only to later batches.",
    ],
    [
      '它邀请员工：tanji-gateway staff invite。员工每月 20 日前在运营后台完成抽查，否则自动核证暂停。',
      'It invites its staff: tanji-gateway staff invite. They check a sample in the back office before the 20th of each month, or signing stops.',
    ],
  ],
  operator: [
    [
      '钱包运营方安装网关：tanji-gateway init --member NAME。',
      'The wallet operator installs its gateway: tanji-gateway init --member NAME.',
    ],
  ],
};

const choices = (legend: string, name: string, options: [string, string][]): View => html`<fieldset
  class="field"
>
  <legend>${legend}</legend>
  ${options.map(
    ([value, title]) => html`<label class="choice" key=${value}>
      <input type="checkbox" name=${name} value=${value} /> ${title}
    </label>`,
  )}
</fieldset>`;

const numbered = (title: string, texts: string[]): View =>
  texts.length
    ? html`<h3>${title}</h3><ol>${texts.map((text) => html`<li>${text}</li>`)}</ol>`
    : null;

function scopeFields(
  { current, context }: DraftContext,
  uploads: Upload[],
  data: FormData,
  upload: View,
): View {
  const activities = methodologiesOf(current, uploads, '');
  const isProvider = data.getAll('roles').includes('provider');
  const lacking = unverified(
    current,
    activities.filter(({ slug }) => data.getAll('ways').includes(slug)),
  );
  const verifiers = current.members.filter((member) => hasRole(member, 'verifier'));
  const schemes = rideSchemes(current).map(({ scheme, title }): [string, string] => [
    scheme,
    titleOf(title, scheme),
  ]);
  const verifierChoice = verifiers.length
    ? select(
        say('该场景还没有核查方，交给', 'Nobody verifies this yet. Give it to'),
        'verifier',
        verifiers.map(({ member }) => [member, context.memberName(member)]),
      )
    : note(
        sayRides(
          '还需要接纳一家核查方，否则记录得不到积分。',
          'Admit a verifier too, or its rides earn nothing.',
        ),
      );
  return html`
    ${choices(
      say('场景', 'Activities'),
      'ways',
      activities.map(({ slug, title }) => [slug, titleOf(title, slug)]),
    )}
    ${upload}
    ${uploads.length > 0 &&
      schemes.length > 1 &&
      select(say('所属的碳普惠机制', 'Their scheme'), 'scheme', schemes)}
    ${isProvider &&
      select(
        say('报送身份', 'It reports'),
        'rank',
        Object.keys(rankWords).map((rank) => [rank, wordFor(rankWords, rank)]),
      )}
    ${isProvider && lacking.length > 0 && verifierChoice}
  `;
}

export function AdmissionForm(draftContext: DraftContext): View {
  const { current, context } = draftContext;
  const [request, setRequest] = useState<Request | null>(null);
  const [uploads, setUploads] = useState<Upload[]>([]);
  const [data, setData] = useState(() => new FormData());
  const [failure, setFailure] = useState('');
  const fileField = (
    label: string,
    name: string,
    use: (files: File[]) => Promise<void>,
    more = {},
  ): View => {
    const onChange = ({ target }: Event): void => {
      setFailure('');
      use([...((target as HTMLInputElement).files ?? [])]).catch(({ message }: Error) =>
        setFailure(message),
      );
    };
    return field(label, name, { type: 'file', accept: '.json', onChange, ...more });
  };
  const takeRequest = async ([file]: File[]): Promise<void> => {
    setRequest(null);
    if (file) setRequest(await readRequest(file, current));
  };
  const takeUploads = async (files: File[]): Promise<void> => {
    setUploads([]);
    const all = await Promise.all(files.map(readUpload));
    setUploads(
      all.sort(
        (a, b) => Number(b.isFactors) - Number(a.isFactors) || versionOf(a.ref) - versionOf(b.ref),
      ),
    );
  };
  const build = (fields: FormData): Action[] => {
    if (failure || !request)
      throw new Error(say('请先更换上面的文件。', 'Choose another file above first.'));
    return actionsOf(current, request, uploads, fields);
  };
  const planned = (): string[] => {
    try {
      const first = current.members.find((member) => hasRole(member, 'verifier'))?.member ?? '';
      if (!data.has('verifier')) data.set('verifier', first); // the default of a select that is not rendered yet
      return build(data).map((action) => proposalTitle(action, context.memberName));
    } catch {
      return []; // the form is incomplete, and submitting it shows the error
    }
  };
  const roles = data.getAll('roles').map(String);
  const governs = request && getsVote(request);
  const upload = fileField(
    say(
      '没有所需场景？选择它的方法学和因子集文件',
      'Not listed? Choose the files of its methodology and factors',
    ),
    'documents',
    takeUploads,
    { multiple: true, required: false },
  );
  return html`<${DraftForm} ...${draftContext} threshold="member" build=${build} changed=${setData}>
    ${fileField(
      say('申请文件（.request.json）', 'Request file (.request.json)'),
      'request',
      takeRequest,
    )}
    ${failure && html`<p class="failure" role="alert">${failure}</p>`}
    ${request &&
      facts([
        [say('申请方', 'Applicant'), visible(bothNames(request.name))],
        [say('地区', 'Region'), regionName(request.region)],
        [say('表决权', 'Vote'), governs ? say('有', 'yes') : say('无', 'none')],
      ])}
    ${governs && note(voteWarning())}
    ${choices(
      say('角色', 'Roles'),
      'roles',
      offeredRoles.map((role) => [role, wordFor(roleWords, role)]),
    )}
    ${(roles.includes('provider') || roles.includes('verifier')) &&
      scopeFields(draftContext, uploads, data, upload)}
    ${roles.includes('operator') &&
      field(
        say('预计用户数（决定每日代办额度）', 'Expected users, for its custodian limit'),
        'users',
        { inputmode: 'numeric', defaultValue: custodianUsersMin },
      )}
    ${numbered(say('将发起的提案', 'Proposals that it needs'), planned())}
    ${numbered(
      say('通过后还要做', 'After they pass'),
      roles.flatMap((role) => stepsAfter[role] ?? []).map((step) => say(...step)),
    )}
  <//>`;
}
