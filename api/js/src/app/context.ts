// What the parts of the app share: their record in the wallet's store, cached public documents, the
// ledger's calendar, and proofs that are checked against what the screen shows.
import { toHex } from '../bytes.js';
import { cancellation, within } from '../client.js';
import type {
  Allocation,
  Bilingual,
  Genesis,
  HistoryLine,
  Member,
  Methodology,
} from '../contract.js';
import type { Gateway } from '../gateway.js';
import { sha256Hex } from '../hash.js';
import type { Proven, Verdict, VerifySignature } from '../proof/verify.js';
import type { Refusal } from '../refusal.js';
import type { Page } from '../types.js';
import type { Wallet } from '../wallet.js';
import { openOpening } from './opening.js';
import type { Method, Stored } from './stored.js';

export interface Proof {
  ok: boolean;
  /** Why it failed, in English. `inChinese` translates it. */
  reason: string | null;
  file: string;
  verdict: Verdict;
}

export type Mode = 'metro' | 'bus' | 'bike' | 'walk' | 'charging' | 'other';

/** No screen waits longer for the gateway. */
const gatewayTimeoutMs = 4000;
/** Applies after a timeout, until the gateway answers again. */
const outageTimeoutMs = 1000;

export const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0);
export const gramsOf = (micrograms: string): number => Math.floor(Number(micrograms) / 1e6);
export const untranslated = (text: string): Bilingual => ({ zh: text, en: text });

/** Chooses an icon by the methodology's name. */
export function modeOf(methodology: string): Mode {
  const [, word] = /\b(metro|bus|bike|walk|ev)(ing)?\b/.exec(methodology) || [];
  return word === 'ev' ? 'charging' : ((word || 'other') as Mode);
}

/** For `catch`: turns refusals with these codes into null. */
export const nullIf =
  (...codes: string[]) =>
  (refusal: Refusal): null => {
    if (!codes.includes(refusal.code)) throw refusal;
    return null;
  };

export function chunksOf<Item>(items: Item[], size: number): Item[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, n) =>
    items.slice(n * size, (n + 1) * size),
  );
}

/** The proven entry of this kind, or null. */
export function entryOf<Entry = Allocation>(
  receipt: Proven | undefined,
  kind: string,
): Entry | null {
  const text = receipt?.parts.find((part) => part.kind === kind)?.text;
  return text ? (JSON.parse(text) as Entry) : null;
}

export function openContext(wallet: Wallet, gateway: Gateway | null) {
  const { internal } = wallet;
  const documents = new Map<string, Promise<unknown>>();
  const signatures = new Map<string, boolean>();
  const policy = sha256Hex(internal.policy);
  let isGatewayDown = false;

  function stored(): Stored {
    const [found, account] = [internal.stored() as Stored | undefined, wallet.account()];
    return found?.account === account ? found : { account };
  }
  const save = (change: (before: Stored) => Partial<Stored>) =>
    internal.save(() => ({ ...stored(), ...change(stored()) }));

  /** Requests a public document once. */
  function cached<Reply>(path: string): Promise<Reply> {
    const reply = documents.get(path) || internal.call(path);
    documents.set(path, reply);
    reply.catch(() => documents.delete(path));
    return reply as Promise<Reply>;
  }

  /** Receipts share their checkpoint, whose signatures cost far more than their Merkle paths. */
  const verifyOnce: VerifySignature = (...parts) => {
    const key = parts.map(toHex).join();
    if (!signatures.has(key)) signatures.set(key, internal.verifySignature(...parts));
    return signatures.get(key) === true;
  };

  return {
    ...{ wallet, gateway, stored, save, cached, policy },
    opening: openOpening(wallet, stored, save),

    async methodOf(ref: string): Promise<Method> {
      const known = ({ methods }: Stored) => (methods?.policy === policy ? methods.byRef : {});
      const found = known(stored())[ref];
      if (found) return found;
      const { title, inputs } = await cached<Methodology>(`/v1/methodologies/${ref}`);
      await save((before) => ({
        methods: { policy, byRef: { ...known(before), [ref]: { title, inputs } } },
      }));
      return { title, inputs };
    },

    /** `wallet.history`, but only the first `batches` have the day and number of their rides. That spares the node. */
    history({ before = '', limit = 50, type = '', batches = 2 } = {}): Promise<Page<HistoryLine>> {
      const filters = `${type && `&type=${type}`}${before && `&cursor=${before}`}`;
      const path = `/history?expand=source&batches=${batches}&limit=${limit}${filters}`;
      return internal.mine(path);
    },

    /** Null without a gateway, or if it fails or times out. */
    async fromGateway<Reply>(ask: (gateway: Gateway) => Promise<Reply>): Promise<Reply | null> {
      if (!gateway) return null;
      const [unwanted, cancel] = cancellation();
      const calls = Object.assign(
        Object.create(gateway) as Gateway,
        gateway.cancellable?.(unwanted),
      );
      const asked = ask(calls).catch(() => null);
      // In an outage the request outlasts the screen's wait, because its answer ends the outage.
      void within(asked, gatewayTimeoutMs, null).then(cancel);
      void asked.then((reply) => (isGatewayDown &&= !reply));
      const reply = await within<Reply | null | undefined>(
        asked,
        isGatewayDown ? outageTimeoutMs : gatewayTimeoutMs,
        undefined,
      );
      isGatewayDown ||= reply === undefined;
      return reply ?? null;
    },

    /** Whether staff answer at this gateway. Without them, it may lack their routes. Throws if it is down. */
    async askHasOffice(asked = gateway): Promise<boolean> {
      const { parts = [] } = { ...((await asked?.about()) as { parts?: string[] } | undefined) };
      const hasOffice = parts.includes('office');
      if (stored().hasOffice !== hasOffice) await save(() => ({ hasOffice }));
      return hasOffice;
    },

    /** All pages of a public list. */
    async list<Item>(path: string): Promise<Item[]> {
      const items: Item[] = [];
      for (let cursor: string | null = ''; cursor !== null;) {
        const page: Page<Item> = await internal.call(
          `${path}${path.includes('?') ? '&' : '?'}limit=500${cursor && `&cursor=${cursor}`}`,
        );
        items.push(...page.data);
        cursor = page.next;
      }
      return items;
    },

    memberName: (member: string): Promise<Bilingual> =>
      cached<Member>(`/v1/members/${member}`).then(
        ({ name }) => name,
        () => untranslated(member),
      ),

    async loadTimeZone(): Promise<void> {
      if (stored().utcOffsetMinutes !== undefined) return;
      const genesis = await cached<Genesis>('/v1/genesis');
      await save(() => ({ utcOffsetMinutes: genesis.utc_offset_minutes }));
    },

    /** The ledger's local day. Needs `loadTimeZone`. */
    dayOf: (ms: number): string =>
      new Date(ms + (stored().utcOffsetMinutes || 0) * 60_000).toISOString().slice(0, 10),

    /** Verifies a receipt or certificate. `mismatch` returns a reason if it proves something else than is shown. */
    prove(answer: object, mismatch: (verdict: Verdict) => string | null): Proof {
      const file = JSON.stringify(answer);
      const verdict = internal.verifyFile(file, verifyOnce);
      const reason = verdict.checks.find(({ ok }) => !ok)?.why || mismatch(verdict);
      return { ok: !reason, reason, file, verdict };
    },
  };
}

export type Context = ReturnType<typeof openContext>;
