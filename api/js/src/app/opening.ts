// Gets the whole home screen with one request to the node and one to the gateway. The calls that show a part of it
// look here first, and make their own request if the part is missing: not asked for, or refused.
// The phone stores parts under their tags, and uses one only after the node has named that tag again.
import { within } from '../client.js';
import type { Home, HomeParts } from '../contract.js';
import type { Gateway, LinkStatus, Me } from '../gateway.js';
import type { Wallet } from '../wallet.js';
import type { Stored } from './stored.js';

export type PartName = Exclude<keyof HomeParts, 'refused'>;

export interface News {
  rides: { [link: string]: LinkStatus['rides'] };
  message: number;
}
export type MeWithNews = Me & { news?: News };

interface Opening {
  account: string;
  /** By the phone's clock. */
  began: number;
  parts: Promise<Partial<HomeParts>>;
  news: Promise<News | undefined>;
}

/** A home screen opens again each minute. Other screens must not rely on its last answer for long. */
const validMs = 120_000;
const providersWithinMs = 2000;

export function openOpening(
  wallet: Wallet,
  stored: () => Stored,
  save: (change: () => Partial<Stored>) => Promise<unknown>,
) {
  let opening: Opening | null = null;
  const current = (): Opening | null =>
    opening?.account === wallet.account() && Date.now() - opening.began < validMs ? opening : null;

  /** The answer, with the values that the node left out. `tagged` is what to store after it. */
  async function expand(names: PartName[], query = '') {
    const tagged = { ...stored().parts };
    const known = names
      .map((name) => tagged[name]?.tag)
      .filter(Boolean)
      .join();
    const path = `/home?expand=${names.join()}${query}${known && `&known=${known}`}`;
    const { expanded, ...home } = await wallet.internal.mine<Home>(path);
    const parts: Partial<HomeParts> = { ...expanded };
    for (const name of names) {
      const part = parts[name];
      if (part && 'tag' in part) tagged[name] = Object.assign(part, { ...tagged[name], ...part });
      else delete tagged[name];
    }
    return { home: await wallet.internal.saveHome(home), parts, tagged };
  }

  return {
    expand,

    /** A slow provider delays the news, but must not hide the rest. */
    async readMe(gateway: Gateway): Promise<MeWithNews> {
      const asked = gateway.ask<MeWithNews>('?expand=news');
      const hasEnded = asked.then(
        () => true,
        () => true,
      );
      return (await within(hasEnded, providersWithinMs, false)) ? asked : gateway.me();
    },

    async begin(names: PartName[], query: string, me: Promise<MeWithNews | null>): Promise<Home> {
      const asked = expand(names, query);
      const own = (opening = {
        account: wallet.account(),
        began: Date.now(),
        parts: asked.then(
          (answer) => answer.parts,
          () => ({}),
        ),
        news: me.then((answer) => answer?.news),
      });
      const answer = await asked;
      await save(() => (current() === own ? { parts: answer.tagged } : {}));
      return answer.home;
    },

    /** Replaces the stored value of a part until the node names another tag. */
    refine: (name: PartName, tag: string, value: unknown): Promise<unknown> =>
      save(() => {
        const { parts } = stored();
        return parts?.[name]?.tag === tag ? { parts: { ...parts, [name]: { tag, value } } } : {};
      }),

    /** Call it when the account may have changed. */
    end: (): void => void (opening = null),

    parts: async (): Promise<Partial<HomeParts>> => current()?.parts || {},
    news: async (): Promise<News | undefined> => current()?.news,
  };
}
