// The wallet's messages: what the ledger did, merged with the answers, actions and reads of the operator's staff.
// A page has whole days of all these lists, so pages need no merging.
import type { HistoryLine } from '../contract.js';
import type { Page } from '../types.js';
import { type Context, nullIf } from './context.js';
import { type Wording, ledgerMessages, reminderWording } from './ledger_messages.js';
import { pointsOf } from './overview.js';
import { type StaffRead, groupReads } from './staff_reads.js';
import { inboxOf, reminders } from './unread.js';

export interface Message extends Wording {
  /** Stays the same when the list is read again. */
  id: string;
  /** Unix milliseconds. */
  time: number;
  isUnread: boolean;
}

export interface MessageDay {
  day: string;
  messages: Message[];
}

export interface Messages extends Page<MessageDay> {
  /** False if the gateway did not answer, so that messages of staff may be missing. */
  isComplete: boolean;
}

export interface StaffMessage {
  id: number;
  /** Unix seconds. */
  time: number;
  kind: string;
  case: number | null;
  text: string | null;
  text_zh: string | null;
  points: number | null;
}

/** The day before which the next page begins, and where each list continues. Null is a list's end. */
type Cursor = [string, ...(string | null)[]];

const linesPerRequest = 60;

/** A page of a list below /v1/me. */
export const pageAt = async <Item>(
  { gateway }: Pick<Context, 'gateway'>,
  path: string,
  after: string,
) =>
  gateway
    ? gateway.ask<Page<Item>>(`${path}${after && `?after=${encodeURIComponent(after)}`}`)
    : { data: [], next: null };

/** Reads a list until it has at least one whole day before `until`. */
async function readDays<Item>(
  read: (cursor: string) => Promise<Page<Item>>,
  dayOf: (item: Item) => string,
  start: string | null,
  until: string,
) {
  const found: { item: Item; day: string; cursor: string }[] = [];
  let [next, prunedUntil]: [string | null, number?] = [start];
  while (next !== null && found[0]?.day === found[found.length - 1]?.day) {
    const cursor: string = next;
    const page = await read(cursor);
    const dated = page.data.map((item) => ({ item, cursor, day: dayOf(item) }));
    found.push(...dated.filter(({ day }) => day < until));
    [next, prunedUntil] = [page.next, page.pruned_until];
  }
  return {
    prunedUntil,
    /** The newest day of which items may be missing. */
    partial: (next !== null && found[found.length - 1]?.day) || '',
    itemsAfter: (last: string) => found.filter(({ day }) => day > last).map(({ item }) => item),
    cursorAt: (last: string) => found.find(({ day }) => day <= last)?.cursor ?? next,
  };
}

export function staffWording({ kind, text, text_zh: zh, points }: StaffMessage): Wording {
  const isAnswer = kind === 'answer';
  return {
    kind: isAnswer ? 'answer' : 'staff',
    title: isAnswer
      ? { zh: '反馈已答复', en: 'We have answered' }
      : { zh: '账户通知', en: 'About your account' },
    text: { zh: zh || text || '', en: text || zh || '' },
    points: points || 0,
  };
}

/** An answer shows its goodwill, so the bonus would seem to be a second one. */
function withoutRepeatedGoodwill(messages: Message[]): Message[] {
  const paid = messages.filter(({ kind }) => kind === 'answer').map(({ points }) => points);
  return messages.filter(({ kind, points }) => {
    const at = kind === 'goodwill' ? paid.indexOf(points) : -1;
    return at < 0 || !paid.splice(at, 1);
  });
}

async function readLists(context: Context, [until, node = '', ...office]: Cursor) {
  const { gateway, dayOf, fromGateway } = context;
  const history = (before: string) =>
    context
      .history({ before, limit: linesPerRequest, ...(before !== node && { batches: 0 }) })
      .catch(nullIf('pruned'))
      .then((page) => page || { data: [], next: null });
  const readOffice = async (
    [messages = null, reads = null]: (string | null)[],
    asked = gateway,
  ) => {
    const ofStaff = <Item extends { time: number }>(path: string, cursor: string | null) =>
      readDays(
        (after) => pageAt<Item>({ gateway: asked }, path, after),
        ({ time }) => dayOf(time * 1000),
        cursor,
        until,
      );
    return Promise.all([
      ofStaff<StaffMessage>('/messages', messages),
      ofStaff<StaffRead>('/reads', reads),
    ]);
  };
  const [lines, answered] = await Promise.all([
    readDays<HistoryLine>(history, ({ time }) => dayOf(time), node, until),
    fromGateway(async (asked) =>
      readOffice((await context.askHasOffice(asked)) ? office : [], asked),
    ),
  ]);
  const [messages, reads] = answered || (await readOffice([]));
  return { lines, messages, reads, isComplete: !gateway || answered !== null };
}

async function readMessages(context: Context, before: string): Promise<Messages> {
  const { wallet, dayOf, save } = context;
  const [home] = await Promise.all([
    (before && wallet.last()) || wallet.home(),
    context.loadTimeZone(),
  ]);
  const cursor = before ? (JSON.parse(before) as Cursor) : (['9999', '', '', ''] as Cursor);
  const { isComplete, ...lists } = await readLists(context, cursor);
  const all = [lists.lines, lists.messages, lists.reads];
  const last = all.reduce((day, { partial }) => (partial > day ? partial : day), '');
  const [lines, ofStaff] = [lists.lines.itemsAfter(last), lists.messages.itemsAfter(last)];
  const { read, reminders: known } = inboxOf(context);
  const now = Math.max(wallet.now(), home.as_of.time);
  const standing = before ? [] : reminders(home.points.map(pointsOf), dayOf(now));
  const past: Message[] = [
    ...(await ledgerMessages(context, lines)).map(({ leaf, ...each }) => ({
      ...each,
      id: `leaf ${leaf}`,
      isUnread: leaf > read.leaf,
    })),
    ...ofStaff.map((each) => ({
      ...staffWording(each),
      ...{ id: `staff ${each.id}`, time: each.time * 1000, isUnread: each.id > read.message },
    })),
    ...groupReads(lists.reads.itemsAfter(last), dayOf).map(({ time, title, text, reads }) => ({
      id: `read ${reads[0]?.id}`,
      ...{ kind: 'read' as const, time, title, text, points: 0, isUnread: false },
    })),
  ];
  const messages = [
    ...standing.map((each) => ({
      ...reminderWording(each),
      ...{ id: each.key, time: now, isUnread: !known.includes(each.key) },
    })),
    ...withoutRepeatedGoodwill(past).sort((a, b) => b.time - a.time),
  ];
  if (!before) {
    const { newest, ...inbox } = inboxOf(context);
    const leaf = Math.max(newest.leaf, read.leaf, lines[0]?.leaf_index || 0);
    const message = Math.max(isComplete ? newest.message : 0, read.message, ofStaff[0]?.id || 0);
    const keys = standing.map(({ key }) => key);
    await save(() => ({ inbox: { ...inbox, newest, read: { leaf, message }, reminders: keys } }));
  }
  const days = [...new Set(messages.map(({ time }) => dayOf(time)))];
  const { prunedUntil } = lists.lines;
  return {
    data: days.map((day) => ({
      day,
      messages: messages.filter(({ time }) => dayOf(time) === day),
    })),
    // `T` sorts behind the day itself, so the next page includes that day.
    next: last ? JSON.stringify([`${last}T`, ...all.map((list) => list.cursorAt(last))]) : null,
    isComplete,
    ...(prunedUntil && { pruned_until: prunedUntil }),
  };
}

export const messageCalls = (context: Context) => ({
  /** Messages by day, newest first. A page may be empty and yet have a `next`. The first one marks all as read. */
  messages: ({ before = '' } = {}): Promise<Messages> => readMessages(context, before),
});
