// The days on which a methodology is in force. On other days no ride earns points, so no screen may promise any.
import type { Document, Scheme } from '../contract.js';
import type { Context } from './context.js';

/** Takes a local day, such as `2026-12-20`. */
export type EarnsOn = (day: string) => boolean;

/** `list` reads a whole list of the node. If the node does not answer, every day counts. */
export async function readEarningDays(
  list: <Item>(path: string) => Promise<Item[]>,
  dayOf: (ms: number) => string,
): Promise<EarnsOn> {
  const lists = await Promise.all([
    list<Document>('v1/methodologies'),
    list<Scheme>('v1/schemes'),
  ]).catch(() => null);
  if (!lists) return () => true;
  const [methodologies, schemes] = lists;
  const ofRides = methodologies.filter((each) =>
    schemes.some(({ scheme, grants }) => scheme === each.scheme && !grants),
  );
  return (day) =>
    ofRides.some(
      ({ valid_from, valid_to, withdrawn_from }) =>
        (!valid_from || valid_from <= day) &&
        (!valid_to || day < valid_to) &&
        (!withdrawn_from || day <= dayOf(withdrawn_from - 1)),
    );
}

export const rereadMs = 600_000;

export function earningCalls(context: Context) {
  const { wallet, dayOf } = context;
  let last: { at: number; days: Promise<EarnsOn> } | undefined;
  return {
    /** False while no methodology is in force. Then say so, and promise no points. */
    async isEarning(): Promise<boolean> {
      if (!last || wallet.now() - last.at > rereadMs)
        last = { at: wallet.now(), days: earningDaysOf(context) };
      return (await last.days)(dayOf(wallet.now()));
    },
  };
}

export async function earningDaysOf({
  list,
  dayOf,
  loadTimeZone,
  opening,
}: Context): Promise<EarnsOn> {
  await loadTimeZone().catch(() => null);
  const { methodologies, schemes } = await opening.parts();
  return readEarningDays(async <Item>(path: string) => {
    const page = (path === 'v1/schemes' ? schemes : methodologies)?.value;
    return page && !page.next ? (page.data as Item[]) : list<Item>(`/${path}`);
  }, dayOf);
}
