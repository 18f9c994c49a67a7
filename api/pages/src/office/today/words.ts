// The answer of GET /v1/today, and each of its items in the words of staff.
import type { Action } from '../../../../js/src/contract.js';
import { actionTitle } from '../../action_titles.js';
import { payableText } from '../../parts/money.js';
import { count, dayName, monthName, say, time } from '../../text.js';
import { alarmAdvice } from '../cases/alarms.js';
import { outcomeText } from '../deliveries/words.js';
import { consoleLink } from '../node_link.js';
import type { OfficeContext } from '../parts.js';
import { requestKinds } from '../requests.js';
import { reportsOnlyRides, sayRides } from '../wording.js';

export interface Item {
  kind: string;
  member: string;
  waits_for: string[];
  for_you: boolean;
  since: number;
  count: number;
  causes: string[];
  more?: boolean;
  due?: number;
  id?: string;
  needed?: number;
  month?: string;
  payer?: string;
  payee?: string;
  unpaid?: string;
  currency?: string;
  title?: { zh: string; en: string };
  advice?: { zh: string; en: string };
}

export interface Reporter {
  member: string;
  is_provider: boolean;
  state: string;
  reported: number;
  rides: { day: string; outcomes: Record<string, number>; last_delivery: number } | null;
}

export interface Day {
  time: number;
  ledger_read: number;
  yesterday: string;
  items: Item[];
  members: Reporter[];
}

export const listText = (texts: string[]): string => [...new Set(texts)].join(say('、', ', '));

export const counted = (n: number, one: string, many = `${one}s`): string =>
  `${count(n)} ${n === 1 ? one : many}`;

export function durationText(seconds: number): string {
  const minutes = Math.max(1, Math.floor(seconds / 60));
  const [hours, days] = [Math.floor(minutes / 60), Math.floor(minutes / 1440)];
  if (days >= 2) return say(`${days} 天`, `${days} days`);
  if (hours) return say(`${hours} 小时`, counted(hours, 'hour'));
  return say(`${minutes} 分钟`, counted(minutes, 'minute'));
}

type Words = Record<string, [zh: string, en: string] | undefined>;
// Peers choose these codes, so a key of Object.prototype must not match.
const wordFor = (words: Words, code: string): string | null => {
  const found = words[code];
  return Array.isArray(found) ? say(...found) : null;
};

const backupGaps: Words = {
  never: ['网关尚无备份', 'The gateway has no backup'],
  old: ['网关已超过一天没有备份', 'The gateway’s last backup is over a day old'],
  same_disk: ['网关的备份与数据在同一块磁盘上', 'The gateway’s backup is on its own disk'],
};

const states: Words = {
  answers: ['正常', 'Answers'],
  unasked: ['尚未询问', 'Not asked yet'],
  silent: ['网关没有应答', 'Does not answer'],
  invalid: ['应答无法识别', 'Its answer is not valid'],
  refuses: ['对方未登记我方网关', 'Does not know our gateway'],
  not_shared: ['未向我方共享', 'Does not share with us'],
  missing: ['我方未登记其网关', 'Not connected'],
};
export const stateText = (state: string): string => wordFor(states, state) ?? state;

const stopReasons: Words = {
  deviation: [
    '人均减排比前四周同日偏离两成以上',
    'grams a person differ by a fifth from that weekday in the last four weeks',
  ],
  daily_grams: ['有人单日减排超过上限', 'one person exceeds the daily limit of grams'],
  conflicts: ['与其他单位重复的记录过多', 'too many records were also reported by others'],
  recomputation: ['复算结果与账本不一致', 'the recomputation differs from the ledger'],
  unreadable: ['核查方读不到明细', 'the verifier cannot read the records'],
  record_resent: ['抽查有误的记录再次报送', 'a record that was wrong in a sample came again'],
  decision_lost: ['人工核查结论已丢失', 'the ledger lost the verdict of people'],
  sample_wrong: ['月度抽查发现了错误', 'the monthly sample found wrong records'],
  sample_missing: ['月度抽查尚未完成', 'the monthly sample is overdue'],
  review_required: ['机制要求人工签署', 'the scheme requires signatures of people'],
  objection: ['有成员提出异议', 'a member has objected'],
  refused: ['账本拒绝了核查结论', 'the ledger refuses the verdict'],
  provider: ['核查方的网关未列入该报送方', "the verifier's gateway does not list this provider"],
};

const rideStates: Words = {
  wrong: ['核查未通过', 'Refused by the verifier or the ledger'],
  revoking: ['正在撤销', 'Being revoked'],
};
export const causeText = (outcome: string): string =>
  wordFor(rideStates, outcome) ?? outcomeText(outcome in {} ? 'unknown' : outcome);

export const unpaidText = ({ unpaid, currency = '' }: Item): string =>
  unpaid ? payableText(unpaid, currency) : '';

export interface Task {
  title: string;
  detail: string;
  /** The screen on which the task is done, and the label of its button. */
  link?: [href: string, label: string];
  /** The node's page, for those who cannot act. */
  page?: string;
  isUrgent?: boolean;
}

type Describe = (item: Item, context: OfficeContext, now: number) => Task;

const amount = (item: Item, noun: string): string =>
  say(
    `${count(item.count)}${item.more ? '+' : ''}`,
    item.more ? `${item.count}+ ${noun}s` : counted(item.count, noun),
  );

const ridesIn = (item: Item): string =>
  sayRides(`${count(item.count)} 次出行`, counted(item.count, 'ride'));

const caseTask = (item: Item, zh: string, en: string): Task => ({
  title: say(`${amount(item, '')} 件工单${zh}`, `${amount(item, 'case')} ${en}`),
  detail:
    item.causes[0] === 'peer'
      ? say('由其他成员转来', 'Forwarded by other members')
      : say('来自用户，应在三天内答复', 'From citizens, who get an answer within three days'),
  link: [`#/cases/${item.causes[0]}`, say('去答复', 'Answer')],
});

const monthTask = (item: Item, { about, memberName }: OfficeContext, state: string): Task => ({
  title: say(`${monthName(item.month ?? '')}${state}`, `${monthName(item.month ?? '')} ${state}`),
  detail: `${memberName(item.payer ?? item.waits_for[0] ?? '')} → ${memberName(item.payee ?? item.member)} ${unpaidText(item)}`,
  link: [`${about.office.node}/#/shop/month`, say('去结算', 'Settle')],
});

const peerRemedies: Words = {
  silent: [
    '这里显示的是它最后一次的数字。超过 5 分钟仍未恢复，请联系对方检查网关',
    'Its last figures are shown. If this stays for over five minutes, ask them to check it',
  ],
  invalid: [
    '它的应答不合规范，已忽略。请联系对方',
    'Its answer is not valid, and is ignored. Tell them',
  ],
  refuses: ['请对方把我方加入 peers 和 share_with', 'Ask them to add us to peers and share_with'],
};

const anchorSources: Words = {
  chain: ['区块链', 'the blockchain'],
  timestamp: ['时间戳机构', 'the timestamp authority'],
  witness: ['外部见证方', 'the outside witness'],
};

const noAnchorTask = (member: string): Task => ({
  title: say('账本还没有锚定', 'The ledger has no anchor'),
  detail: say(
    `还没有联盟之外的机构为账本留证，成员若串通改写历史，外人难以发现。积分和兑换不受影响。请${member}的运维运行 tanji doctor，接入区块链、时间戳机构或见证方`,
    'No outsider has recorded the ledger, so the members together could rewrite its history unnoticed. Points and sales still work. ' +
      `The IT staff of ${member} must connect a blockchain, timestamp authority or witness: see tanji doctor`,
  ),
});

function plannedAnchorTask(kind: string, member: string): Task {
  const source = wordFor(anchorSources, kind) ?? kind;
  const command = kind === 'chain' ? 'tanjid chain status' : 'tanjid status';
  return {
    title: say(`还没有${source}的锚定`, `No anchor from ${source} has arrived`),
    detail: say(
      `按计划应在${source}留证，但本节点尚未收到。积分和兑换不受影响。刚启动时需等几分钟；之后仍未收到的，请${member}的运维运行 ${command} 查明原因`,
      'It is planned, but this node has none yet. Points and sales still work. After a launch it takes some minutes; ' +
        `if it lasts, the IT staff of ${member} must find the cause with ${command}`,
    ),
  };
}

/** A sentence for the end of an item whose rides have a deadline. */
const lossText = ({ due }: Item): string =>
  due ? sayRides('。逾期的出行将无法获得积分', '. Rides that miss the deadline are lost') : '';

const tasks: Record<string, Describe | undefined> = {
  deadline: ({ title, advice, due = 0 }, _, now) => ({
    title: title ? say(title.zh, title.en) : '',
    detail: advice ? say(advice.zh, advice.en) : '',
    isUrgent: due - now < 7 * 86_400,
  }),
  old_factor: ({ title, advice }) => ({
    title: title ? say(title.zh, title.en) : '',
    detail: advice ? say(advice.zh, advice.en) : '',
    link: ['#/decisions', say('发起决议', 'Propose')],
  }),
  rides_lost: (item, { memberName }) => ({
    title: say(
      `${memberName(item.member)}近 30 天有 ${ridesIn(item)}错过期限`,
      `${ridesIn(item)} of ${memberName(item.member)} missed a deadline in the last 30 days`,
    ),
    detail: sayRides(
      '这些出行或更正未能及时报送、修正或核证，已无法计入。请排查原因；客服可为用户发放补偿积分',
      'These rides or corrections were delivered, repaired or verified too late, and cannot count. Find the cause; clerks can give goodwill points',
    ),
    link: ['#/deliveries', say('查看', 'View')],
  }),
  cases_overdue: (item) => ({ ...caseTask(item, '已逾期', 'overdue'), isUrgent: true }),
  cases_open: (item) => caseTask(item, '待答复', 'to answer'),
  cases_forwarded: (item) => caseTask(item, '已转出，等待回复', 'forwarded, without a reply'),
  requests: (item) => ({
    title: say(`${amount(item, '')} 项申请待复核`, `${amount(item, 'request')} to approve`),
    detail: listText(item.causes.map((kind) => requestKinds()[kind]?.title ?? kind)),
    link: ['#/cases/request', say('去复核', 'Review')],
  }),
  alarms: (item, { memberName }) => ({
    title: say(
      `${memberName(item.member)}有 ${item.count} 项告警未处理`,
      `${memberName(item.member)} has ${counted(item.count, 'open alarm')}`,
    ),
    detail: listText(item.causes.map((kind) => alarmAdvice(kind)[0])),
    link: ['#/cases/alarm', say('去处理', 'Handle')],
  }),
  deliveries_held: (item, { memberName }) => ({
    title: say(
      `${memberName(item.member)}有 ${item.count} 份文件暂缓`,
      `${memberName(item.member)} has ${counted(item.count, 'held file')}`,
    ),
    detail:
      sayRides('采纳之前，其中的出行不计积分', 'Its rides earn nothing until a person accepts it') +
      lossText(item),
    link: ['#/deliveries', say('去决定', 'Decide')],
  }),
  rides_rejected: (item, { memberName }) => ({
    title: say(
      `${memberName(item.member)}的文件中有 ${count(item.count)} 行未计入，修正后自动补发`,
      `${memberName(item.member)} has ${counted(item.count, 'rejected row')} to repair in its files`,
    ),
    detail:
      listText(item.causes.map(causeText)) +
      (reportsOnlyRides()
        ? say(
            '。进站、出站各占一行时，两行是一次出行',
            '. Where each tap is a row, two rows are one ride',
          )
        : '') +
      lossText(item),
    link: ['#/deliveries', say('去修正', 'Repair')],
  }),
  no_rides: (item, { memberName }) => ({
    title: say(
      `${memberName(item.member)}没有报送`,
      `${memberName(item.member)} has not delivered`,
    ),
    detail: item.since
      ? say(`上次报送：${time(item.since * 1000)}`, `Last delivery: ${time(item.since * 1000)}`)
      : sayRides(
          '网关启用以来还没有收到出行数据',
          'No rides have arrived since its gateway was set up',
        ),
    link: ['#/deliveries', say('去报送', 'Upload')],
    isUrgent: true,
  }),
  batches_waiting: (item, { about, memberName }) => {
    const [reason] = item.causes;
    const why =
      wordFor(stopReasons, reason ?? '') ?? say('原因请询问核查方', 'ask the verifier why');
    return {
      title: say(
        `${memberName(item.member)}的 ${ridesIn(item)}等待核证`,
        `${ridesIn(item)} of ${memberName(item.member)} not yet verified`,
      ),
      detail:
        (reason
          ? say(`自动核证已暂停：${why}`, `Stopped for a person: ${why}`)
          : say(
              '已超过一天，核查方没有告知原因',
              'For over a day, and no verifier has given a reason',
            )) + lossText(item),
      link: [consoleLink(about), say('去核证', 'Verify')],
      page: `${about.office.node}/#/batches/${item.id}`,
    };
  },
  sample_due: ({ member, month = '', due = 0 }, { about, memberName }, now) => {
    const day = dayName(due * 1000);
    return {
      title: say(
        `${memberName(member)}尚未完成 ${monthName(month)}的月度抽样`,
        `${memberName(member)} has yet to check the sample of ${monthName(month)}`,
      ),
      detail:
        now < due
          ? say(
              `请在 ${day}之前提交结果，否则自动核证将暂停`,
              `Its result is due before ${day}, when automatic signing stops`,
            )
          : say(
              `自动核证已于 ${day}暂停，提交结果后恢复`,
              `Automatic signing stopped on ${day}, and resumes after its result`,
            ),
      link: [`${consoleLink(about)}/samples/${month}`, say('去抽查', 'Check')],
      isUrgent: due - now < 3 * 86_400,
    };
  },
  proposal: (item, { about, memberName }) => ({
    title: say('决议：', 'Proposal: ') + actionTitle(item.causes[0] as Action['type']),
    detail: say(
      `${memberName(item.member)}发起，已有 ${item.count} 票赞成，需 ${item.needed} 票`,
      `By ${memberName(item.member)}. ${item.count} in favour, ${item.needed} needed`,
    ),
    link: ['#/decisions', say('去表决', 'Vote')],
    page: `${about.office.node}/#/proposals/${item.id}`,
  }),
  month_unclosed: (item, context) => monthTask(item, context, say('尚未关账', 'is not closed')),
  month_unpaid: (item, context) =>
    monthTask(item, context, say('已关账，未付清', 'is closed and unpaid')),
  months_more: (item) => ({
    title: say(
      `另有 ${count(item.count)} 笔月度往来未结清`,
      `${counted(item.count, 'more unsettled month')}`,
    ),
    detail: say('全部往来见“预算与活动”', 'Budget and campaigns has all debts'),
  }),
  peer_silent: (item, { memberName }) => ({
    title: say(
      `联系不上${memberName(item.member)}的网关`,
      `No figures from the gateway of ${memberName(item.member)}`,
    ),
    detail: wordFor(peerRemedies, item.causes[0] ?? '') ?? '',
    isUrgent: true,
  }),
  peer_missing: (item, { memberName }) => ({
    title: say(
      `报送方${memberName(item.member)}尚未接入`,
      `The provider ${memberName(item.member)} is not connected`,
    ),
    detail: say(
      `请运维在网关设置的 peers 中加入 ${item.member} 的地址`,
      `Ask your IT staff to add the address of ${item.member} to peers in the gateway's settings`,
    ),
  }),
  anchor_missing: ({ member, causes: [kind] }, { memberName }) =>
    kind ? plannedAnchorTask(kind, memberName(member)) : noAnchorTask(memberName(member)),
  anchor_late: ({ member, causes: [kind = ''] }, { memberName }) => {
    const source = wordFor(anchorSources, kind) ?? kind;
    return {
      title: say(`${source}的锚定已中断`, `The anchor from ${source} is late`),
      detail: say(
        `已超过一天没有在${source}留证，它无法证明此后的记录未被改写。积分和兑换不受影响。请${memberName(member)}的运维运行 tanjid status 查明原因`,
        'It has recorded no new entries for over a day, so it cannot show that they are unchanged. Points and sales still work. ' +
          `The IT staff of ${memberName(member)} must find the cause with tanjid status`,
      ),
      isUrgent: true,
    };
  },
  history_unlimited: ({ member, count }, { memberName }) => ({
    title: say(
      '账本已超过 20 GB，请设置历史保留期',
      'The ledger has passed 20 GB, and needs a history horizon',
    ),
    detail:
      say(
        `不设保留期，${memberName(member)}的节点占用的磁盘和内存会持续增长。请各节点的运维先配置归档上传，再由成员表决保留 ${count} 天明细：`,
        `Without one, the node of ${memberName(member)} needs ever more disk and memory. Once IT staff have set up the archive's upload, members vote to keep details for ${count} days: `,
      ) + `tanji rules history --keep-days ${count} --propose`,
  }),
  backup_slow: ({ count }) => ({
    title: say(
      `磁盘损坏时，网关最多丢失 ${count} 小时的数据`,
      `A disk failure could lose ${count} hours of the gateway’s data`,
    ),
    detail: say(
      '备份耗时较长，已自动降低频率。请运维运行 tanji-gateway check 查看处理办法',
      'Backups take long, so they run less often. Ask your IT staff to run tanji-gateway check',
    ),
  }),
  backup_due: ({ causes: [cause = ''] }) => ({
    title: wordFor(backupGaps, cause) ?? cause,
    detail: say(
      '登录账号、绑卡关系和工单不在账本上，磁盘损坏后只能靠备份找回。请运维运行 tanji-gateway check 查看处理办法',
      'Logins, linked cards and cases are not on the ledger, so a disk failure would lose them. Ask your IT staff to run tanji-gateway check',
    ),
    isUrgent: true,
  }),
  secrets_unchecked: () => ({
    title: say(
      '网关的配置和密钥尚未确认已保存',
      'The gateway’s settings and secrets may not be saved',
    ),
    detail: say(
      '缺少它们，备份将无法恢复；每次修改后都须重新打包并校验。请运维运行 tanji-gateway check 查看处理办法',
      'A restore needs them, and each change needs a new, checked archive. Ask your IT staff to run tanji-gateway check',
    ),
  }),
  recovery_open: () => ({
    title: say('数据恢复尚未完成', 'A recovery is not finished'),
    detail: say(
      '部分数据已丢失，相关积分可能暂缓发放。请运维运行 tanji-gateway recover，查看需要重做的事项',
      'Data was lost, and points may wait until it is repeated. Ask your IT staff to run tanji-gateway recover, which lists what to repeat',
    ),
    isUrgent: true,
  }),
  node_silent: () => ({
    title: say('网关上次未能读取账本', 'The gateway failed to read the ledger'),
    detail: say(
      '批次、决议和结算可能已过时。网关会在 5 分钟内重试，仍未恢复请运维检查节点',
      'Batches, proposals and months may be out of date. If this stays for over five minutes, ask your IT staff to check the node',
    ),
    isUrgent: true,
  }),
};

export const taskOf = (item: Item, context: OfficeContext, now: number): Task =>
  tasks[item.kind]?.(item, context, now) ?? { title: item.kind, detail: '' };
