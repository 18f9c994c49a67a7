// The mark for unread messages on the home screen. The phone alone knows what was read.
import type { HistoryLine } from '../contract.js';
import type { Page } from '../types.js';
import type { Context } from './context.js';
import type { Overview } from './overview.js';
import type { Points } from './points.js';
import type { Inbox, Position } from './stored.js';

const remindedDays = 30;
const linesForNews = 12;

export function inboxOf({ stored }: Context): Inbox {
  const start = { leaf: 0, message: 0 };
  return stored().inbox || { newest: start, read: start, reminders: [], balances: '' };
}

/** Whether the line makes a message. What the holder did makes none. */
export const isNews = ({ type }: HistoryLine): boolean =>
  /^(activity\.|points\.|redemption\.refund)/.test(type);

/** What needs a message for as long as it lasts. */
export function reminders(all: Points[], today: string) {
  const found: { kind: 'expiring' | 'shortfall'; key: string; points: Points }[] = [];
  for (const points of all) {
    const { programme, expiring, shortfall } = points;
    if (shortfall) found.push({ kind: 'shortfall', key: `${programme} shortfall`, points });
    if (expiring && Date.parse(expiring.on) - Date.parse(today) <= remindedDays * 86_400_000)
      found.push({ kind: 'expiring', key: `${programme} ${expiring.on}`, points });
  }
  return found;
}

export function unreadCalls(context: Context) {
  const { wallet, stored, save, fromGateway } = context;

  const learn = (newest: Partial<Position>, more?: Partial<Inbox>) =>
    save(() => {
      const inbox = inboxOf(context);
      return { inbox: { ...inbox, ...more, newest: { ...inbox.newest, ...newest } } };
    });

  function hasUnread({ points, today }: Overview): boolean {
    const { newest, read, reminders: known } = inboxOf(context);
    return (
      newest.leaf > read.leaf ||
      newest.message > read.message ||
      reminders(points, today).some(({ key }) => !known.includes(key))
    );
  }

  /** Without an opening, asks the node if a balance has changed, and otherwise the gateway. */
  async function lookForNews({ points, totalGrams }: Overview): Promise<void> {
    const balances = points.length || totalGrams ? JSON.stringify([totalGrams, points]) : '';
    const [parts, news] = await Promise.all([context.opening.parts(), context.opening.news()]);
    if (news) await learn({ message: news.message });
    if (balances !== inboxOf(context).balances) {
      const newest = parts.newest_line?.value;
      const { data } = newest?.data.some(isNews)
        ? newest
        : await wallet.internal.mine<Page<HistoryLine>>(`/history?limit=${linesForNews}`);
      await learn({ leaf: data.find(isNews)?.leaf_index || 0 }, { balances });
    } else if (!news && stored().hasOffice === undefined) {
      await fromGateway(context.askHasOffice);
    } else if (!news && stored().hasOffice) {
      const page = await fromGateway((gateway) => gateway.ask<Page<{ id: number }>>('/messages'));
      if (page) await learn({ message: page.data[0]?.id || 0 });
    }
  }

  return {
    /**
     * Whether there is an unread message. Call it after showing each overview. It makes at most one request, so an
     * answer of staff can take a second call to show. It never fails.
     */
    async unread(overview: Overview): Promise<boolean> {
      if (!hasUnread(overview)) await lookForNews(overview).catch(() => null);
      return hasUnread(overview);
    },
  };
}
