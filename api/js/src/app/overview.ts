// The home screen: total, street, balances, waiting rides and rank. It is computed from the store alone, so it
// also shows offline. Refreshing it takes the same few requests for an account of any age.
import type { Bilingual, Home } from '../contract.js';
import type { Gateway, Link, LinkStatus, Me } from '../gateway.js';
import type { Refusal } from '../refusal.js';
import { windowGrams } from '../windows.js';
import { closesAt, lastClosureStep } from './closure.js';
import { type Context, type Mode, gramsOf, modeOf, sum, untranslated } from './context.js';
import { type CheckIn, checkIn, placeText, storedCheckIn } from './daily.js';
import { rereadMs } from './earning.js';
import type { PartName } from './opening.js';
import type { Points } from './points.js';
import { type Standing, standingOf } from './standing.js';
import type { Months, Stored } from './stored.js';
import { type MonthCheck, type Verification, openTotal, totalOf } from './total.js';

export { windowGrams };

export interface House {
  month: string;
  grams: number;
  lit: number;
  /** Windows that waiting rides will light. */
  hollow: number;
}

export interface Street {
  /** One for each month up to this one, oldest first. */
  houses: House[];
  lit: number;
  hollow: number;
  nextWindowGrams: number;
}

/** Rides of one batch that awaits its verifier. */
export interface Waiting {
  batch: string;
  mode: Mode;
  title: Bilingual;
  providerName: Bilingual;
  day: string;
  rides: number;
  grams: number;
}

/** Rides that a provider has not submitted yet. */
export interface Unsent {
  provider: string;
  providerName: Bilingual;
  /** Of a meter, `rides` counts days. */
  kind?: 'meter';
  rides: number;
  grams: number;
}

export interface Year {
  year: number;
  grams: number;
  /** The month with the most grams, such as `2026-10`. */
  bestMonth: string;
}

export interface Overview extends Standing {
  /** Everything issued, before the buffer. Only corrections lower it. */
  totalGrams: number;
  /** The part of the total that the gateway kept after an erasure. It has no house and no proof. */
  keptGrams: number;
  /** The part behind the history horizon whose months neither phone nor gateway knows. It has no house and no proof. */
  undatedGrams: number;
  monthGrams: number;
  /** In January, the year before. Null if it has no grams, or may have some whose month is unknown. */
  finishedYear: Year | null;
  givableGrams: number;
  /** Largest balance first. */
  points: Points[];
  /** From 50 on, in steps of ten. */
  aheadOfPercent: number | null;
  street: Street;
  waiting: Waiting[];
  waitingGrams: number;
  /** Covers only the total. */
  verification: Verification;
  /** The months with grams and how far each is verified, newest first. */
  months: MonthCheck[];
  today: string;
  home: Home;
  me: Me | null;
  /** `me` is null or old, because the gateway has not answered yet. Say so, and call `awaitGateway`. */
  isGatewayLate: boolean;
  /** Null unless a campaign runs. */
  checkIn: CheckIn | null;
  /** The place on the monthly board. Null if there is no board to offer. */
  place: Bilingual | null;
  /** Ask for one login in one of these ways, and pass it to `gateway.addLogin`. Usually empty. */
  loginsWanted: string[];
  /** A gateway has lost data. Ask the holder to check their links, and then call `confirmLinks`. */
  needsLinkCheck: boolean;
  /** The last digits of the cards and meters that this loss has unlinked. Ask the holder to link them again. */
  lostCards: string[];
  /** The policy has changed. Show that of `gateway.about`, and offer `gateway.me({ policy })` or the closure. */
  needsPolicy: boolean;
  /** `closeAccount` was interrupted. Offer it again, or `keepAccount`. */
  isClosureUnfinished: boolean;
  /** Unix milliseconds at which a pending closure takes effect. */
  closesAt: number | null;
}

const dailyParts: PartName[] = ['receipts', 'last_batch', 'newest_line', 'featured', 'programmes'];
const earningParts: PartName[] = ['methodologies', 'schemes'];

const windowsOf = (grams: number): number => Math.floor(grams / windowGrams);
const dayBefore = (day: string): string => new Date(Date.parse(day) - 1).toISOString().slice(0, 10);
const monthNumber = (date: string): number =>
  Number(date.slice(0, 4)) * 12 + Number(date.slice(5, 7)) - 1;

/** Grams that fill no window carry over to the next month. Undated ones light the first house. */
function streetOf(months: Months, undated: number, waiting: Waiting[], today: string): Street {
  const numbers = [today, ...Object.keys(months), ...waiting.map(({ day }) => day)].map(
    monthNumber,
  );
  const total = undated + totalOf(months);
  const houses: House[] = [];
  let [issued, expected] = [undated, total];
  for (let n = Math.min(...numbers), last = Math.max(...numbers); n <= last; n++) {
    const month = new Date(Date.UTC(Math.floor(n / 12), n % 12)).toISOString().slice(0, 7);
    const grams = months[month] || 0;
    const coming = sum(
      waiting.filter(({ day }) => day.startsWith(month)).map((each) => each.grams),
    );
    const lit = windowsOf(issued + grams) - (houses.length ? windowsOf(issued) : 0);
    houses.push({ month, grams, lit, hollow: windowsOf(expected + coming) - windowsOf(expected) });
    issued += grams;
    expected += coming;
  }
  const lit = windowsOf(total);
  return {
    houses,
    lit,
    hollow: windowsOf(expected) - lit,
    nextWindowGrams: windowGrams - (total % windowGrams),
  };
}

/** Grams without a month were erased or pruned, so they are older than the first month that is known. */
function finishedYearOf(months: Months, hasUndated: boolean, today: string): Year | null {
  const year = Number(today.slice(0, 4)) - 1;
  const all = Object.entries(months).sort(([a, x], [b, y]) => y - x || b.localeCompare(a));
  const own = all.filter(([month]) => month.startsWith(`${year}-`));
  const isWhole = !hasUndated || all.some(([month]) => month < `${year}`);
  if (today.slice(5, 7) !== '01' || !own[0]?.[1] || !isWhole) return null;
  return { year, grams: sum(own.map(([, grams]) => grams)), bestMonth: own[0][0] };
}

/** Leaves out corrections, whose rides are in the total already, and batches in which no ride counts. */
const waitingOf = (home: Home): Waiting[] =>
  (home.waiting || [])
    .filter(({ corrects, records }) => !corrects && records > 0)
    .map((each) => ({
      batch: each.batch,
      mode: modeOf(each.methodology),
      title: each.title || untranslated(each.methodology),
      providerName: each.provider_name || untranslated(each.provider),
      day: each.day,
      rides: each.records,
      grams: Math.max(0, gramsOf(each.ug)),
    }));

export const pointsOf = ({
  programme,
  title,
  available,
  pending,
  held,
  shortfall = '0',
  next_expiring: next,
}: Home['points'][0]): Points => ({
  programme,
  title,
  available: Number(available),
  pending: Number(pending),
  held: Number(held),
  shortfall: Number(shortfall),
  expiring: next && { on: dayBefore(next.on), points: Number(next.points) },
});

/** Whether a fault has ended the link. Linking the card again resumes it. */
export const isInterrupted = ({ reason }: Link): boolean =>
  reason === 'lost' || reason === 'account_unknown';

function lastLossOf(me?: Me | null): number {
  const endings = (me?.links || []).filter(isInterrupted).map(({ ended }) => ended || 0);
  return Math.max(me?.restored_at || 0, ...endings);
}

function lostCardsOf({ me, vanishedLinks = [], linksChecked = 0 }: Stored): string[] {
  const links = me?.links || [];
  const interrupted = links.filter(
    (link) => isInterrupted(link) && (link.ended || 0) > linksChecked,
  );
  const isLinkedAgain = ({ provider, hint }: Link) =>
    links.some((each) => !each.ended && each.provider === provider && each.hint === hint);
  return [...vanishedLinks, ...interrupted]
    .filter((link) => !isLinkedAgain(link))
    .map(({ hint }) => hint);
}

const isFinal = ({ code, problem }: Refusal): boolean =>
  code !== 'unreachable' && !problem.retryable;

export function overviewCalls(context: Context) {
  const { wallet, stored, save, fromGateway } = context;
  const total = openTotal(context);
  const finishClosure = lastClosureStep(context, erase);
  let verifying: Promise<unknown> = Promise.resolve();
  let earningAskedAt = 0;
  let wasLate = false;
  let lateAnswer: Promise<void> | null = null;

  /** A refusal is an answer, and asking again would count as another failed login. */
  async function readMe(ask: (gateway: Gateway) => Promise<Me>): Promise<Me | null> {
    const me = await fromGateway((gateway) =>
      ask(gateway).catch((refusal: Refusal) => (isFinal(refusal) ? ('refused' as const) : null)),
    );
    wasLate = Boolean(context.gateway) && !me;
    return me === 'refused' ? null : me;
  }

  async function readLate(): Promise<void> {
    const [me] = await Promise.all([context.gateway?.me(), context.askHasOffice()]).catch(
      (refusal: Refusal) => {
        wasLate &&= !isFinal(refusal);
        throw refusal;
      },
    );
    wasLate = false;
    if (me?.account === wallet.account()) await total.refresh(me);
  }

  function overviewOf(home: Home, months = stored().months || {}): Overview {
    const { keptGrams = 0, undatedGrams = 0, me = null } = stored();
    const today = context.dayOf(Math.max(home.as_of.time, wallet.now()));
    const waiting = waitingOf(home).sort((a, b) => b.day.localeCompare(a.day));
    const monthGrams = months[today.slice(0, 7)] || 0;
    const { accepted, current } = { ...me?.policy };
    const lostCards = lostCardsOf(stored());
    const rank = (monthGrams && me?.ahead_of_percent) || 0;
    return {
      ...{ keptGrams, undatedGrams, monthGrams, waiting, today, home, me },
      ...standingOf(home),
      totalGrams: keptGrams + undatedGrams + totalOf(months),
      finishedYear: finishedYearOf(months, keptGrams + undatedGrams > 0, today),
      givableGrams: Number(home.grams),
      points: home.points.map(pointsOf).sort((a, b) => b.available - a.available),
      aheadOfPercent: rank >= 50 ? rank : null,
      street: streetOf(months, undatedGrams, waiting, today),
      waitingGrams: sum(waiting.map(({ grams }) => grams)),
      verification: total.verification(),
      months: total.months(),
      isGatewayLate: wasLate,
      checkIn: closesAt(home) ? null : storedCheckIn(context, today),
      place: me?.has_board && !me.suspension && totalOf(months) ? placeText(me) : null,
      loginsWanted: me?.logins_wanted || [],
      needsLinkCheck: lostCards.length > 0 || lastLossOf(me) > (stored().linksChecked || 0),
      lostCards,
      needsPolicy: !!accepted && accepted !== current && !home.warnings.length,
      isClosureUnfinished: !!stored().isLeaving && !closesAt(home),
      closesAt: closesAt(home),
    };
  }

  function last(): Overview | undefined {
    const home = wallet.last();
    return home?.account === wallet.account() && stored().months ? overviewOf(home) : undefined;
  }

  /** With nothing stored, `onEarly` may first get the node's figures alone: the gateway's take three round trips. */
  async function overview(onEarly?: (overview: Overview) => void): Promise<Overview> {
    total.forget();
    context.opening.end();
    return overviewFrom(
      wallet.home(),
      readMe((gateway) => gateway.me()),
      onEarly,
    );
  }

  /**
   * `overview` for a home screen. Its two requests also bring what `verifyMonth`, `lastRides`, `newestLine`,
   * `featured`, `comingRate`, `isEarning`, `unsent` and `unread` need. Those answer from it until the next overview.
   */
  function opening(
    onEarly?: (overview: Overview) => void,
    parts = [...dailyParts, ...earningParts],
  ): Promise<Overview> {
    const isDue = Date.now() - earningAskedAt > rereadMs;
    if (isDue) earningAskedAt = Date.now();
    const names = parts.filter((name) => isDue || !earningParts.includes(name));
    const me = readMe(context.opening.readMe);
    const home = total.listIn((query) => context.opening.begin(['earned', ...names], query, me));
    return overviewFrom(home, me, onEarly);
  }

  async function overviewFrom(
    ofNode: Promise<Home>,
    ofGateway: Promise<Me | null>,
    onEarly?: (overview: Overview) => void,
  ): Promise<Overview> {
    const loaded = Promise.all([ofNode, context.loadTimeZone()]);
    if (onEarly && context.gateway && !stored().months) {
      void Promise.all([loaded, total.peek()]).then(
        ([[home], months]) => {
          if (!months || !totalOf(months) || stored().months) return;
          onEarly({
            ...overviewOf(home, months),
            verification: { state: 'pending', provenGrams: 0, unproven: null, reason: null },
          });
        },
        () => null,
      );
    }
    const refreshed = ofGateway.then((me) =>
      total.refresh(me?.account === wallet.account() ? me : null),
    );
    const [[home]] = await Promise.all([loaded, refreshed]);
    // A failure leaves the step to the next overview.
    if (closesAt(home)) await finishClosure().catch(() => null);
    return overviewOf(wallet.last() || home);
  }

  function verify(onProgress?: (overview: Overview) => void, only?: string): Promise<Overview> {
    const verified = verifying.then(async () => {
      const before = last() || (await overview());
      await total.verify(() => onProgress?.(last() || before), only);
      return last() || before;
    });
    verifying = verified.catch(() => null);
    return verified;
  }

  async function unsentOf({ id, provider, kind }: Link): Promise<Unsent> {
    const told = (await context.opening.news())?.rides[id];
    const ask = () => fromGateway((gateway) => gateway.ask<LinkStatus>(`/links/${id}`));
    const status = told === undefined ? (await ask())?.rides : told;
    const { unsent: rides = 0, unsent_grams: grams = 0 } = { ...status };
    const providerName = rides ? await context.memberName(provider) : untranslated(provider);
    return { provider, providerName, ...(kind === 'meter' && { kind }), rides, grams };
  }

  async function erase(): Promise<number> {
    const deadline = await wallet.erase();
    total.forget();
    context.opening.end();
    await save(({ me = null, months, keptGrams: before = 0, undatedGrams = 0 }) => {
      const keptGrams = me ? before + undatedGrams + totalOf(months) : 0;
      const left = me && {
        ...me,
        lifetime_grams: keptGrams,
        undated_grams: 0,
        months: [],
        groups: [],
        ahead_of_percent: null,
        board: null,
      };
      return {
        me: left,
        keptGrams,
        undatedGrams: 0,
        months: {},
        proven: {},
        failure: null,
        shops: {},
        parts: {},
        featured: null,
      };
    });
    return deadline;
  }

  return {
    /** The stored overview, also offline. */
    last,
    overview,
    opening,

    /** Waits for a slow gateway for longer than a screen does. `last` then has its answer. */
    awaitGateway: (): Promise<void> =>
      (lateAnswer ||= readLate().finally(() => (lateAnswer = null))),

    /** Whether the gateway has stopped answering, so that `last` now `isGatewayLate`. Takes at most 4 s. */
    async hasLostGateway(): Promise<boolean> {
      if (wasLate || !context.gateway) return false;
      if (await fromGateway((gateway) => gateway.isUp())) return false;
      wasLate = true;
      return true;
    },

    checkIn: async () => context.gateway && checkIn(context, context.gateway),

    /** Verifies what is new in the total. Reports progress after each month. */
    verify: (onProgress?: (overview: Overview) => void) => verify(onProgress),

    /** Verifies one month such as `2026-12`, by default the newest. After a failure it verifies all. */
    verifyMonth: (month = 'newest') => verify(undefined, month),

    /** Ends `needsLinkCheck` and `lostCards`, until the next loss. */
    confirmLinks: () => save(({ me }) => ({ linksChecked: lastLossOf(me), vanishedLinks: [] })),

    /** Asks the providers of the last overview's links. */
    async unsent(): Promise<Unsent[]> {
      const links = (stored().me?.links || []).filter(
        ({ ended, reason }) => !ended || reason === 'provider' || reason === 'replaced',
      );
      return (await Promise.all(links.map(unsentOf))).filter(({ rides }) => rides);
    },

    /** `wallet.erase`, which also deletes the months and proofs on this phone. */
    erase,
    finishClosure,
  };
}
