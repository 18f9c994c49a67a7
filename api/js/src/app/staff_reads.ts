// What the operator's staff read or changed of an account, in words.
import type { Bilingual } from '../contract.js';

export interface StaffRead {
  id: number;
  /** Unix seconds. */
  time: number;
  staff: number;
  kind: string;
  ground: string;
  case: number | null;
  /** Nothing was shown or changed. */
  refused: boolean;
}

/** What one member of staff did on one ground and day. */
export interface ReadsOfDay {
  /** Of the newest, in Unix milliseconds. */
  time: number;
  reads: StaffRead[];
  title: Bilingual;
  text: Bilingual;
}

const anyRead = { zh: '查看账户数据', en: 'read account data' };
const actions: { [kind: string]: Bilingual } = {
  search: { zh: '查找账户', en: 'found your account' },
  account: { zh: '查看积分、兑换和绑定', en: 'read your points, orders and links' },
  state: { zh: '查看账户状态', en: "read your account's state" },
  days: { zh: '查看每天的记录条数和结果', en: 'read your daily counts and outcomes' },
  case: { zh: '查看工单', en: 'read the case' },
  freeze: { zh: '冻结账户', en: 'froze your account' },
  change: { zh: '办理业务', en: 'acted on your account' },
  refused: { zh: '请求被系统拒绝', en: 'was refused a request' },
};

const grounds: { [ground: string]: Bilingual } = {
  search: { zh: '仅凭查找', en: 'a search alone' },
  code: { zh: '您提供的服务码', en: 'your support code' },
  case: { zh: '工单', en: 'case' },
  approval: { zh: '复核', en: 'an approval' },
};

const actionOf = ({ kind, ground, refused }: StaffRead): Bilingual =>
  actions[refused ? 'refused' : kind === 'account' && ground === 'search' ? 'state' : kind] ||
  anyRead;

function describe(newest: StaffRead, reads: StaffRead[]): ReadsOfDay {
  const did = [...new Set(reads.map(actionOf).reverse())];
  const staff = `${newest.staff}`.padStart(3, '0');
  const ground = grounds[newest.ground] || { zh: newest.ground, en: newest.ground };
  const [which, times] = [newest.case ? ` #${newest.case}` : '', reads.length];
  return {
    time: newest.time * 1000,
    reads,
    title: { zh: `客服 ${staff} 查看了您的账户`, en: `Staff member ${staff} opened your account` },
    text: {
      zh: `依据：${ground.zh}${which}。${did.map(({ zh }) => zh).join('；')}${times > 1 ? `（共 ${times} 次）` : ''}。`,
      en: `Ground: ${ground.en}${which}. This person ${did.map(({ en }) => en).join('; ')}${times > 1 ? ` (${times} accesses)` : ''}.`,
    },
  };
}

/** `reads` are newest first, and so is the result. `dayOf` gives the local day of Unix milliseconds. */
export function groupReads(reads: StaffRead[], dayOf: (ms: number) => string): ReadsOfDay[] {
  const groups = new Map<string, [StaffRead, ...StaffRead[]]>();
  for (const read of reads) {
    const key = [dayOf(read.time * 1000), read.staff, read.ground, read.case].join();
    if (!groups.get(key)?.push(read)) groups.set(key, [read]);
  }
  return [...groups.values()].map((group) => describe(group[0], group));
}
