// A copy of everything that node and gateway hold about the account (PIPL, article 45). It is complete or fails:
// every list is read to its end, and what no server can give any more is named.
import type {
  AccountBatch,
  Activity,
  Bilingual,
  Earned,
  HistoryLine,
  Lot,
  Order,
} from '../contract.js';
import { csvCell } from '../csv.js';
import type { Link, LinkStatus } from '../gateway.js';
import { refuse } from '../refusal.js';
import type { Page, Reads } from '../types.js';
import { type Context, chunksOf, nullIf, sum } from './context.js';
import { linkStatus } from './help.js';
import { pageAt } from './messages.js';
import { overviewCalls } from './overview.js';
import { number } from './points.js';
import { usedWh } from './ride_texts.js';
import { type Ride, readBatch } from './rides.js';

export interface Download {
  /** For both files, without an extension. */
  name: string;
  json: string;
  /** One row for each ride or meter's day, in UTF-8 with a BOM. Its grams add up to `totalGrams`. */
  csv: string;
  records: number;
  totalGrams: number;
  /** What the files lack, and who has it. The JSON has them too. */
  notes: Bilingual[];
}

const limit = 500;
/** WeChat allows ten concurrent requests. */
const parallelBatches = 4;

const columns: Bilingual[] = [
  { zh: '日期', en: 'Day' },
  { zh: '开始', en: 'Start' },
  { zh: '结束', en: 'End' },
  { zh: '方式', en: 'Activity' },
  { zh: '报送单位', en: 'Provider' },
  { zh: '地区代码', en: 'Region code' },
  { zh: '里程（米）', en: 'Distance (m)' },
  { zh: '用电量（瓦时）', en: 'Electricity (Wh)' },
  { zh: '减排量（克）', en: 'Saved (g)' },
  { zh: '状态', en: 'Status' },
  { zh: '批次/序号', en: 'Batch/index' },
];

const statusNames: { [status in Ride['status']]: Bilingual } = {
  counted: { zh: '已计入', en: 'counted' },
  cut: { zh: '超出上限，部分计入', en: 'partly counted: limit reached' },
  capped: { zh: '已达上限，未计入', en: 'not counted: limit reached' },
  zero: { zh: '未产生减排', en: 'no saving' },
  ineligible: { zh: '不符合计入条件', en: 'not eligible' },
  conflict: { zh: '重复报送，未计入', en: 'not counted: reported twice' },
  excluded: { zh: '核证未通过', en: 'excluded by the verifier' },
  revoked: { zh: '已撤销', en: 'revoked' },
  replaced: { zh: '已更正', en: 'replaced by a correction' },
};
const unlistedName = {
  zh: '无明细：已超出保留期、已删除或跨批抵减',
  en: 'no records: past the retention period, deleted, or netted across batches',
};

function csvOf({ stored }: Context, rides: Ride[], unlisted: number, language: keyof Bilingual) {
  const offsetMs = (stored().utcOffsetMinutes || 0) * 60_000;
  const local = (ms: number) =>
    new Date(ms + offsetMs).toISOString().slice(0, 19).replace('T', ' ');
  const rows = [
    columns.map((name) => name[language]),
    ...rides.map((ride) => [
      ...[ride.day, local(ride.start), local(ride.end), ride.title[language]],
      ...[ride.providerName[language], ride.region, ride.metres, usedWh(ride), ride.grams],
      ...[statusNames[ride.status][language], `${ride.batch}/${ride.index}`],
    ]),
    ...(unlisted ? [[...Array<string>(8).fill(''), unlisted, unlistedName[language], '']] : []),
  ];
  return `\uFEFF${rows.map((row) => `${row.map(csvCell).join()}\r\n`).join('')}`;
}

async function readAll<Item>(read: (cursor: string) => Promise<Page<Item>>) {
  const data: Item[] = [];
  let page: Page<Item> = { data, next: '' };
  while (page.next !== null) {
    page = await read(page.next);
    data.push(...page.data);
  }
  return { data, prunedUntil: page.pruned_until || 0 };
}

/** The nodes' lists continue at a time, which several reads can share. So pages overlap. */
async function readNodeReads({ wallet }: Context): Promise<Omit<Reads, 'next'>> {
  const missing = new Set<string>();
  let since = 0;
  const { data } = await readAll(async (cursor) => {
    const page = await wallet.reads({ before: cursor && `${Number(cursor) + 1}`, limit });
    if (page.next === cursor) throw changed();
    page.missing.forEach((member) => missing.add(member));
    since = Math.max(since, page.since);
    return page;
  });
  const distinct = new Map(data.map((read) => [JSON.stringify(read), read]));
  return { data: [...distinct.values()], since, missing: [...missing] };
}

async function readRecords(context: Context, listed: AccountBatch[], history: HistoryLine[]) {
  const sources = new Map(history.map(({ source }) => [source?.batch, source]));
  const ids = new Set([...listed.map(({ batch }) => batch), ...sources.keys()]);
  const batches: AccountBatch[] = [];
  const rides: Ride[] = [];
  const add = async (id?: string) => {
    if (!id) return;
    const { provider = '', methodology }: { provider?: string; methodology?: string } = {
      ...(sources.get(id) ||
        (await context.cached<Activity>(`/v1/activities/${id}`).catch(nullIf('pruned')))),
    };
    const found = methodology ? await readBatch(context, id, provider, methodology) : null;
    const batch = found?.allocation || listed.find((each) => each.batch === id);
    if (batch) batches.push(batch);
    rides.push(...(found?.rides || []));
  };
  for (const chunk of chunksOf([...ids], parallelBatches)) await Promise.all(chunk.map(add));
  return { batches, rides: rides.sort((a, b) => a.end - b.end) };
}

async function readGateway(context: Context) {
  const { gateway } = context;
  if (!gateway) return null;
  const [me, hasOffice] = await Promise.all([gateway.me(), context.askHasOffice()]);
  const listOf = async (path: string) =>
    hasOffice ? (await readAll((after) => pageAt<object>(context, path, after))).data : [];
  const links: LinkStatus[] = [];
  for (const { id } of me.links) links.push(await linkStatus(gateway, id));
  const [pooling, cases, messages, reads] = await Promise.all([
    gateway.ask<object>('/pooling'),
    ...['/cases', '/messages', '/reads'].map(listOf),
  ]);
  return { ...me, links, pooling, cases, messages, reads };
}

async function notesOf(
  { memberName, dayOf }: Context,
  gaps: { prunedUntil: number; unlisted: number; links?: Link[]; providers: string[] },
  reads: Omit<Reads, 'next'>,
): Promise<Bilingual[]> {
  const namesOf = async (members: string[]): Promise<Bilingual | null> => {
    const names = await Promise.all([...new Set(members)].map(memberName));
    const [zh, en] = [names.map((name) => name.zh), names.map((name) => name.en)];
    return names.length ? { zh: zh.join('、'), en: en.join(', ') } : null;
  };
  const linked = (gaps.links || []).map(({ provider }) => provider);
  const holders = await namesOf([...linked, ...gaps.providers]);
  const nodes = await namesOf(reads.missing);
  const [horizon, grams] = [dayOf(gaps.prunedUntil), number(gaps.unlisted)];
  const notes = [
    gaps.prunedUntil && {
      zh: `${horizon} 及更早的明细已超出保留期，节点不再完整保存。`,
      en: `Entries up to ${horizon} are past the retention period. The nodes no longer have all of them.`,
    },
    gaps.unlisted && {
      zh: `累计减排中有 ${grams} 克${unlistedName.zh}。`,
      en: `${grams} g of your total have ${unlistedName.en}.`,
    },
    holders && {
      zh: `完整卡号、表号和进出站等原始记录由${holders.zh}保存，不在文件中，请向其索取。`,
      en: `Full card and meter numbers, and source records such as stations, are not in the files. Ask their providers: ${holders.en}.`,
    },
    gaps.links && {
      zh: '解绑超过 30 天的绑定及其授权记录不在文件中，如需查阅请联系客服。',
      en: 'Links that ended over 30 days ago, and their consents, are not in the files. Ask customer service.',
    },
    nodes && {
      zh: `${nodes.zh}的节点另有查看记录，不在文件中。`,
      en: `The nodes of these members have their own lists of reads, which are not in the files: ${nodes.en}.`,
    },
  ];
  return notes.filter(Boolean) as Bilingual[];
}

const changed = () =>
  refuse({
    code: 'cursor_invalid',
    detail: 'Your data changed during the download. Please try again',
    detail_zh: '下载期间数据有变动，请重试',
  });

async function download(context: Context, language: keyof Bilingual): Promise<Download> {
  const { wallet } = context;
  const { mine } = wallet.internal;
  const listOf = <Item>(path: string) =>
    readAll((cursor) => mine<Page<Item>>(`${path}limit=${limit}${cursor && `&cursor=${cursor}`}`));
  const newest = async () =>
    (await mine<Page<HistoryLine>>('/history?limit=1')).data[0]?.leaf_index;
  const first = await newest();
  const operator = await readGateway(context);
  const { keptGrams, home, today } = await overviewCalls(context).overview();
  const [account, earned, history, listed, orders, lots, reads] = await Promise.all([
    mine<object>(''),
    mine<Earned>('/earned'),
    listOf<HistoryLine>('/history?expand=source&'),
    listOf<AccountBatch>('/records?'),
    listOf<Order>('/orders?'),
    listOf<Lot>('/lots?'),
    readNodeReads(context),
  ]);
  const { batches, rides } = await readRecords(context, listed.data, history.data);
  if ((await newest()) !== first) throw changed();
  const issued = [...earned.months, earned.pruned].map((each) => Number(each?.grams || 0));
  const totalGrams = keptGrams + sum(issued);
  const unlisted = totalGrams - sum(rides.map(({ grams }) => grams));
  const [{ prunedUntil }, links] = [history, operator?.links];
  const providers = rides.map(({ provider }) => provider);
  const notes = await notesOf(context, { prunedUntil, unlisted, links, providers }, reads);
  const file = {
    ...{ download: 1, made_at: wallet.now(), notes, total_grams: totalGrams },
    ...{ grams_without_records: unlisted, pruned_until: prunedUntil || null },
    ledger: {
      ...{ account, earned, waiting: home.waiting, history: history.data, batches },
      ...{ orders: orders.data, lots: lots.data, reads },
    },
    operator,
  };
  return {
    ...{ name: `tanji-${today}`, records: rides.length, totalGrams, notes },
    json: JSON.stringify(file, null, 1),
    csv: csvOf(context, rides, unlisted, language),
  };
}

export const downloadCalls = (context: Context) => ({
  /** Takes one request for each batch of the account. `language` is that of the CSV. The files have no key. */
  download: (language: keyof Bilingual): Promise<Download> => download(context, language),
});
