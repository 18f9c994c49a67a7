// What members read of an account at the nodes, in words.
import type { Bilingual } from '../contract.js';
import type { Reads } from '../types.js';
import { sum, untranslated } from './context.js';
import { number } from './points.js';
import { both } from './texts.js';

type Read = Reads['data'][0];

/** What one member has read of one kind on a day. An audit reads all batches of somebody at once. */
export interface MemberReads {
  newest: Read;
  name: Bilingual;
  task: Bilingual;
  text: Bilingual;
  notes: Bilingual[];
  /** Null unless the reads were of one batch. */
  batch: string | null;
}

/** How the wallet shows a day and a member. */
export interface Naming {
  day: (ms: number) => string;
  member: (member: string) => string;
}

const tasks = {
  custodian: { zh: '账户运营方', en: 'operator' },
  provider: { zh: '报送单位', en: 'provider' },
  verifier: { zh: '核查机构', en: 'verifier' },
  registrar: { zh: '登记机构', en: 'registrar' },
  auditor: { zh: '审计', en: 'auditor' },
  merchant: { zh: '商户', en: 'shop' },
};

function subjectOf({ what }: Read, batches: number): Bilingual {
  const { zh, en } =
    batches > 1
      ? both(` ${number(batches)} 批`, `${number(batches)} batches`)
      : both('一批', 'a batch');
  return {
    account: both('您的余额和订单', 'your balance and purchases'),
    history: both('您的明细', 'your history'),
    records: batches
      ? both(`您在${zh}中的记录`, `your records in ${en}`)
      : both('您的记录', 'your records'),
    allocations: both(`您从${zh}记录得到的减排量`, `what you got from ${en}`),
    purchase: both('您在该店的一笔订单', 'a purchase of yours there'),
    notices: both('要发给您的通知', 'your notifications'),
  }[what];
}

function describe(reads: [Read, ...Read[]], naming: Naming): MemberReads {
  const [newest] = reads;
  const batches = reads.filter(({ batch }) => batch).length;
  const times = sum(reads.map((read) => read.times));
  const maker = newest.token_by && naming.member(newest.token_by);
  const subject = subjectOf(newest, batches);
  const notes = [];
  if (times > 1 && batches < 2)
    notes.push(both(`当天 ${number(times)} 次`, `${number(times)} times that day`));
  if (maker)
    notes.push(both(`使用${maker}的节点生成的令牌`, `with a token made at the node of ${maker}`));
  return {
    newest,
    notes,
    name: newest.member_name || untranslated(newest.member),
    task: tasks[newest.task],
    text: both(`查看了${subject.zh}`, `Read ${subject.en}`),
    batch: (batches === 1 && newest.batch) || null,
  };
}

/** `reads` are newest first, and so is the result. */
export function groupMemberReads(reads: Read[], naming: Naming): MemberReads[] {
  const groups = new Map<string, [Read, ...Read[]]>();
  for (const read of reads) {
    const { time, member, task, what, token_by, node_member, batch, redemption } = read;
    const reader = [member, task, token_by, node_member];
    const key = [naming.day(time), reader, what, Boolean(batch), redemption].join();
    if (!groups.get(key)?.push(read)) groups.set(key, [read]);
  }
  return [...groups.values()].map((group) => describe(group, naming));
}

/** What the list lacks. Each node logs only what it has shown itself. */
export function readsCaveat({ since, missing }: Reads, { day, member }: Naming): Bilingual {
  const names = missing.map(member);
  const others = names.length
    ? both(
        `${names.join('、')}的节点另有清单，未包含在内。`,
        `These members have nodes with lists of their own: ${names.join(', ')}. `,
      )
    : untranslated('');
  return both(
    `清单从${day(since)}开始。${others.zh}节点的运维人员直接读取磁盘时，不会留下记录。`,
    `The list begins on ${day(since)}. ${others.en}Nobody sees it when the operator of a node reads its disk.`,
  );
}
