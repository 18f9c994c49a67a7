// A wallet: one account, one key, and every call that its screens need.
import { fromHex, toBase64, toHex, utf8 } from './bytes.js';
import { connect, sleep } from './client.js';
import type {
  AccountView,
  Event,
  EventPage,
  HistoryLine,
  Home,
  Ledger,
  Offer,
  Order,
  Outcome,
  Redemption,
} from './contract.js';
import { commandType, commit } from './hash.js';
import { cosign, keyOf, readGrant, verifySignature } from './keys.js';
import { openOutbox, refuseAgain } from './outbox.js';
import { type Inside, phoneCalls } from './phones.js';
import { boxSecret, nameSalt, pickupCode, pickupSecret } from './pickup.js';
import { ledgerOf } from './proof/policy.js';
import { type Verdict, verifyFile } from './proof/verify.js';
import { type Refusal, refuse } from './refusal.js';
import type {
  Certificate,
  Cosigner,
  Hold,
  Page,
  PickupCode,
  Purchase,
  ReadPage,
  Reads,
  RetireOptions,
  State,
  Surroundings,
} from './types.js';

const validMs = 600_000;
/** For questions to every node: one that is down should not stop the others. */
const answerWithinMs = 5000;
const isLess = (a: string, b: string): boolean =>
  a.length === b.length ? a < b : a.length < b.length;

/** Opens the stored wallet, or makes a key for a new one. */
export async function open(around: Surroundings) {
  const { policy, store, vouchers, patienceMs = 30_000, phone = '' } = around;
  const client = connect(around.nodes, around.request, patienceMs);
  const { call, now } = client;
  const verify = around.verifySignature || verifySignature;
  const fresh = async (count = 16) => toHex(Uint8Array.from(await around.random(count)));

  const stored = await store.get();
  const state: State = stored
    ? (JSON.parse(stored) as State)
    : { seed: await fresh(32), ledger: '', account: '', outbox: [] };
  const outbox = openOutbox(state, store, client);

  /** Learns the time, and that the nodes belong to the ledger that the user trusts. */
  async function meet(): Promise<void> {
    const { ledger } = await call<Ledger>('/v1/ledger');
    if (ledger !== (state.ledger || ledgerOf(policy) || ledger)) {
      throw refuse({
        code: 'wrong_ledger',
        detail: 'The node belongs to another ledger',
        detail_zh: '节点属于另一个账本',
      });
    }
    state.ledger = ledger;
  }
  // A policy that names another ledger than before is that of its successor.
  const named = ledgerOf(policy);
  if (!state.ledger || (named && named !== state.ledger)) {
    state.ledger = named;
    await meet();
    const { ledger } = state;
    await outbox.update(() => (state.ledger = ledger));
  }
  const seed = fromHex(state.seed) || new Uint8Array();
  if (seed.length !== 32) {
    throw refuse({ code: 'key_invalid', detail: 'The key is damaged', detail_zh: '密钥已损坏' });
  }
  const key = keyOf(seed);

  // --- sending ---

  const textOf: Inside['textOf'] = (type, v, id, salt, end, body) =>
    JSON.stringify({ type, v, ledger: state.ledger, id, not_after: end, salt, body });
  const enveloped: Inside['enveloped'] = (text, signatures) =>
    JSON.stringify({ payloadType: commandType, payload: toBase64(utf8(text)), signatures });

  /** Fails unless the operator has signed, whatever his back end answers. */
  async function cosigned(envelope: string, cosigner: Cosigner): Promise<string> {
    const body = await Promise.resolve(envelope).then(cosigner).catch(String);
    if (body.split('"sig"')[2]) return body;
    const detail = 'The operator did not sign';
    throw refuse({ code: 'signature_missing', detail, detail_zh: '运营方没有签名', reason: body });
  }

  const requireAccount = (account = state.account): void => {
    if (!account)
      throw refuse({
        code: 'account_unknown',
        detail: 'There is no account yet',
        detail_zh: '还没有账户',
      });
  };

  const send: Inside['send'] = async (path, type, body, more = {}) => {
    const { v, cosigner, account, hold } = more;
    requireAccount(account);
    if (!client.hasTime()) await meet();
    const redemption = await fresh();
    const end = now() + validMs;
    const text = textOf(type, v || 1, redemption, await fresh(), end, body(redemption));
    const signed = cosign(enveloped(text, []), key);
    return outbox.deliver({
      ...{ path, body: cosigner ? await cosigned(signed, cosigner) : signed },
      ...(account && { account }),
      ...(hold && { hold: { ...hold, redemption } }),
    });
  };

  // --- reading: with a grant that the key signs ---

  let grant = '';
  let grantEnds = 0;

  async function read<Reply>(path: string, ask = call, isSecond = false): Promise<Reply> {
    requireAccount();
    if (now() > grantEnds - validMs / 2) {
      grantEnds = now() + validMs;
      grant = readGrant(key, state.ledger, state.account, grantEnds);
    }
    try {
      const reply = await ask<Reply>(path, { Authorization: `Bearer ${grant}` });
      outbox.resend();
      return reply;
    } catch (thrown) {
      const { code, problem } = thrown as Refusal;
      if (!/^grant_/.test(code)) throw thrown;
      if (isSecond) {
        const detail = 'This phone cannot use the account';
        throw refuse({ ...problem, detail, detail_zh: '这部手机不能使用该账户' });
      }
      // With a wrong clock the first grant is invalid. The refusal has the right time.
      grantEnds = 0;
      return read(path, ask, true);
    }
  }
  const mine = <Reply>(rest: string) => read<Reply>(`/v1/accounts/${state.account}${rest}`);

  const redemptionOf = (id: string) => read<Redemption>(`/v1/redemptions/${id}`);

  /** Empty once a node has refused the parameter, as those up to 0.3.0 do. */
  let noCheckpoints = '&checkpoints=false';

  async function eventsAfter(after: string, checkpoints = false): Promise<EventPage> {
    const filter = checkpoints ? '' : noCheckpoints;
    try {
      return await read(`/v1/events?account=${state.account}&after=${after}&wait=25${filter}`);
    } catch (thrown) {
      if (!filter || (thrown as Refusal).code !== 'query_invalid') throw thrown;
      noCheckpoints = '';
      return eventsAfter(after);
    }
  }

  async function certificate(retirement: string, name?: string): Promise<string> {
    const path = `/v1/retirements/${retirement}/certificate`;
    // Only the holder's grant shows the statement. Without a valid grant, the certificate is still public.
    const file = await read<object>(path).catch((refusal: Refusal) => {
      if (refusal.problem.retryable) throw refusal;
      return call<object>(path);
    });
    const opening = name && { opening: { name, salt: nameSalt(seed, retirement) } };
    return JSON.stringify({ ...file, ...opening });
  }

  const pickupOf = (redemption: string): string =>
    commit('pickup', redemption, pickupSecret(seed, redemption));
  const boxOf = (id: string) => (vouchers ? vouchers.boxOf(boxSecret(seed, id)) : null);
  const endOfCommand = () => now() + validMs;
  async function checkKey(account: string): Promise<unknown> {
    await meet();
    const Authorization = `Bearer ${readGrant(key, state.ledger, account, endOfCommand())}`;
    return call(`/v1/accounts/${account}`, { Authorization });
  }
  const inside = {
    state,
    key,
    phone,
    verify,
    fresh,
    endOfCommand,
    meet,
    checkKey,
    mine,
    textOf,
    enveloped,
    send,
  };

  const wallet = {
    ...phoneCalls({ ...outbox, ...inside }),

    /** Only for `tanji-kit/app`. It may change in any release. */
    internal: {
      ...{ call, read, mine, send, eventsAfter, policy, verifySignature: verify },
      verifyFile: (file: string, signatures: typeof verify) => verifyFile(file, policy, signatures),
      sign: async (type: string, body: object, lifeMs: number) =>
        cosign(
          enveloped(textOf(type, 1, await fresh(), await fresh(), now() + lifeMs, body), []),
          key,
        ),
      isSending: (path: string) => state.outbox.some((sent) => sent.path === path),
      stored: () => state.app,
      save: (next: () => object) => outbox.update(() => (state.app = next())),
    },

    /** The account's id. Empty until `create`, `adopt`, `join` or `recover`. */
    account: () => state.account,
    keyId: key.id,
    /** Unix milliseconds by the nodes' clock, once one has answered. */
    now,
    /** How many signed commands have no answer yet. They are sent again by themselves. */
    unanswered: () => state.outbox.length,

    /** The first screen: warnings, points, what comes and expires next, grams, rides that wait. */
    async home(): Promise<Home> {
      const home = { ...{ warnings: [] }, ...(await mine<Home>('/home')) };
      await outbox.update(() => {
        state.home = home;
        const { index: reached, time } = home.as_of;
        const isNewer = ({ index, hold_until: until }: { index: number; hold_until: number }) =>
          index > reached && until > time; // a successor of the ledger may have begun again before it
        state.bought = (state.bought || []).filter(isNewer);
      });
      return home;
    },

    /** What `home` said last, also without a network. */
    last: (): Home | undefined => state.home,

    /** What this phone has to collect, also without a network, and what it is still buying. */
    codes(): PickupCode[] {
      const byId: { [redemption: string]: PickupCode } = {};
      const add = (hold: Hold, isAnswered: boolean): void => {
        const { redemption, pickup_commitment: pickup } = hold;
        if (pickup && pickup !== pickupOf(redemption)) return; // of another phone
        byId[redemption] = { ...hold, isAnswered, code: pickupCode(seed, redemption) };
      };
      for (const { hold } of state.outbox) if (hold) add(hold, false);
      for (const hold of (state.bought || []).concat((state.home ? state.home.holds : []) as []))
        add(hold, true);
      return Object.values(byId);
    },

    /** Newest first, each line with its source. `before` is the `next` of the page before. */
    history: ({ before = '', limit = 50, type = '' } = {}): Promise<Page<HistoryLine>> =>
      mine(
        `/history?expand=source&limit=${limit}${type && `&type=${type}`}${before && `&cursor=${before}`}`,
      ),

    /** Purchases, newest first. `code` gives the pickup code of one that is reserved. */
    orders: ({ before = '', limit = 50 } = {}): Promise<Page<Order>> =>
      mine(`/orders?limit=${limit}${before && `&cursor=${before}`}`),

    /** One purchase with its steps. The log entry of a refund says how many of its points had expired. */
    redemption: redemptionOf,

    /** Who was shown this account, newest first. Each node lists only its own answers, so all are asked. */
    async reads({ before = '', limit = 50 } = {}): Promise<Reads> {
      const path = `/reads?limit=${limit}${before && `&to=${before}`}`;
      const all: Reads['data'] = [];
      const asked: string[] = [];
      const others: string[] = [];
      let [next, since]: [string | null, number] = [null, 0];
      let fault: unknown;
      const ask = async (node: string) => {
        const { call: one } = connect([node], around.request, answerWithinMs, answerWithinMs);
        const page = await read<ReadPage>(`/v1/accounts/${state.account}${path}`, one);
        const { node_member } = page;
        all.push(...page.data.map((each) => ({ ...each, node_member })));
        asked.push(node_member);
        others.push(...page.other_nodes);
        next = page.next || next;
        since = Math.max(since, page.since);
      };
      await Promise.all(around.nodes.map((node) => ask(node).catch((thrown) => (fault = thrown))));
      if (!asked.length) throw fault;
      const data = all.sort((a, b) => b.time - a.time).slice(0, limit);
      const last = data[data.length - 1];
      return {
        data,
        next: last && (next || all.length > limit) ? `${last.time}` : null,
        since,
        missing: others.filter(
          (member, i) => !asked.includes(member) && others.indexOf(member) === i,
        ),
      };
    },

    /** What can be bought now; with `affordable`, what the points are enough for. */
    async offers({ affordable = false } = {}): Promise<Offer[]> {
      const offers: Offer[] = [];
      for (let cursor: string | null = ''; cursor !== null;) {
        const path: string = `/v1/offers?open=true&limit=500${cursor && `&cursor=${cursor}`}`;
        const page = await call<Page<Offer>>(path);
        offers.push(...page.data);
        cursor = page.next;
      }
      if (!affordable) return offers;
      const { points } = await wallet.home();
      return offers.filter(({ programme, price }) =>
        points.some((each) => each.programme === programme && !isLess(each.available, price)),
      );
    },

    /**
     * Reserves something. The till gets the points when it scans the code. While a purchase of the
     * same offer has no answer, it refuses to buy another one.
     */
    async buy(offer: Offer, quantity = 1, holdSeconds = 900): Promise<Purchase> {
      const { account } = state;
      const { programme, title } = offer;
      const points = `${Number(offer.price) * quantity}`;
      const bought = { offer: offer.offer, quantity, points };
      const hold_s = Math.min(holdSeconds, offer.hold_s_max);
      const body = (id: string) => ({
        ...{ account, ...bought, hold_s, instruction: null, pickup: pickupOf(id) },
        box: boxOf(id),
      });
      const hold = { ...bought, programme, title, hold_until: 0, pickup_commitment: null };
      const outcome = await send('/v1/redemptions', 'redemption.reserve', body, { v: 2, hold });
      const redemption = outcome.command;
      return {
        redemption,
        code: pickupCode(seed, redemption),
        until: { ...outcome.result }.hold_until || 0,
        receipt: JSON.stringify(outcome.receipt),
        cancel: () => wallet.cancel(redemption),
        async done() {
          for (let after = `${outcome.leaf_index}.0`; ;) {
            const bought = await redemptionOf(redemption);
            if (bought.state !== 'reserved') return bought;
            after = (await eventsAfter(after)).next || after;
          }
        },
      };
    },

    /** The pickup code of a purchase that this phone has reserved. */
    code: (redemption: string): string => pickupCode(seed, redemption),

    /** Whether this phone has reserved it. The code of another phone does not open its purchase. */
    async hasCode(redemption: string): Promise<boolean> {
      const { pickup } = await redemptionOf(redemption);
      return pickup.commitment === pickupOf(redemption);
    },

    cancel: (redemption: string): Promise<Outcome> =>
      send(`/v1/redemptions/${redemption}/release`, 'redemption.release', () => ({
        ...{ redemption, reason: 'cancelled', instruction: null },
      })),

    /** Erases what the account did up to now. Balances stay. Returns by when no node has its texts any more. */
    async erase(): Promise<number> {
      const body = { account: state.account, instruction: null };
      const { result } = await send('/v1/commands', 'account.erase', () => body);
      return result?.erased_by ?? 0;
    },

    /** How far the newest `erase` is. Null if there was none. */
    erasure: async (): Promise<AccountView['erasure'] | null> =>
      (await mine<AccountView>('')).erasure || null,

    /** The code that an online shop takes. Null if the shop has not sent one for this phone. */
    voucher: ({ redemption, voucher }: Order): string | null =>
      voucher && voucher.sealed && vouchers
        ? vouchers.open(voucher.sealed, voucher.commitment, boxSecret(seed, redemption))
        : null,

    /** Asks the shop to send a voucher's code again, for this phone. */
    async askVoucher(redemption: string): Promise<Outcome> {
      const box = boxOf(redemption);
      if (!box)
        throw refuse({
          code: 'bad_request',
          detail: 'It was opened without vouchers',
          detail_zh: '未启用兑换券',
        });
      const body = { redemption, box, instruction: null };
      return send('/v1/commands', 'voucher.ask', () => body);
    },

    /** Retires grams for good, and returns the certificate: one file that proves itself. */
    async retire(grams: string, options: RetireOptions = {}): Promise<Certificate> {
      const { name = '', organisation = null, statement = '' } = options;
      const { credits } = await wallet.home();
      const from = credits.find(
        (each) => !isLess(each.held, grams) && each.class === (options.class || each.class),
      );
      if (!from) {
        const detail = `No class has ${grams} grams`;
        throw refuse({
          code: 'insufficient_credits',
          detail,
          detail_zh: `没有一类减排量够 ${grams} 克`,
        });
      }
      const { command } = await send('/v1/retirements', 'credit.retire', (id) => ({
        ...{
          account: state.account,
          class: from.class,
          amount: grams,
          purpose: 'voluntary' as const,
        },
        ...{ beneficiary: organisation, statement, inventory: null, instruction: null },
        commitment: organisation && !name ? null : commit('beneficiary', nameSalt(seed, id), name),
      }));
      // The grams are retired already. So an error here must not lead to a second retirement.
      const file = await certificate(command, name).catch(refuseAgain);
      return { retirement: command, file, verdict: wallet.verify(file) };
    },

    /** The certificate of an earlier retirement. With the name, if it was committed to. */
    certificate,

    /** Together with the name, this salt shows whose certificate it is. */
    nameSalt: (retirement: string): string => nameSalt(seed, retirement),

    /** Verifies a receipt or certificate offline, against the policy of this wallet. */
    verify: (file: string): Verdict => verifyFile(file, policy, verify, [key.publicKey]),

    /**
     * Calls the listener for everything that happens to the account, and for each checkpoint unless `checkpoints` is
     * false. Returns how to stop.
     */
    follow(listener: (event: Event) => void, { checkpoints = true } = {}): () => void {
      let isOver = false;
      const run = async () => {
        for (let after = 'now'; !isOver;) {
          try {
            const { events, next } = await eventsAfter(after, checkpoints);
            if (!isOver)
              events
                .filter(({ type }) => checkpoints || type !== 'checkpoint.certified')
                .forEach(listener);
            after = next || after;
          } catch (thrown) {
            if ((thrown as Refusal).code === 'pruned') after = 'now';
            await sleep(5000);
          }
        }
      };
      void run();
      return () => {
        isOver = true;
      };
    },
  };
  outbox.resend();
  return wallet;
}

export type Wallet = Awaited<ReturnType<typeof open>>;
