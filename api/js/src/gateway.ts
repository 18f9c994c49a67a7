// The client of a wallet operator's gateway: login, sign-up, recovery, and the consent that links a card.
// The login's token is held only here, in memory. Once the wallet has an account, its key gets a new one.
// The key logs in at the account's home, which may be another operator. All other logins are the app's own gateway's.
import { connect } from './client.js';
import type { Bilingual } from './contract.js';
import { sha256Hex } from './hash.js';
import { type About, openHomeGateway } from './home_gateway.js';
import { type Refusal, refuse } from './refusal.js';
import type { Surroundings } from './types.js';
import type { Wallet } from './wallet.js';

export interface GatewayOptions extends Pick<Surroundings, 'request' | 'patienceMs'> {
  /** Without a final slash. */
  url: string;
}

export type LoginProof =
  | { login: 'key' | 'demo' }
  | { login: 'wechat'; code: string; phone_code?: string }
  | { login: 'app'; ticket: string }
  | { login: 'oidc'; code: string; state: string; attempt: string };

/** A new login's request for the account of its phone number. While `waiting`, it gets the account `at` that time. */
export interface Rebinding {
  state: 'asked' | 'waiting' | 'done' | 'cancelled' | 'refused';
  case: number;
  at: number | null;
}

export interface Login {
  /** The account of this login. If it is not the wallet's, call `recover`. */
  account: string | null;
  /** The ledger has lost that account. `signUp` opens it again. */
  account_lost?: boolean;
  /** The last one that this login has asked for. */
  rebinding?: Rebinding;
}

/** The setting `wallet.look`. */
export interface Looks {
  digest: string | null;
  data: {
    origin: string | null;
    name: Partial<Bilingual> | null;
    slogan: Partial<Bilingual> | null;
    colour: string | null;
    logo: string | null;
  }[];
}

/** What the user answered at sign-up. `policy` is the digest of the text that they accepted. */
export interface Acceptance {
  policy: string;
  over_14: boolean;
  /** After `phone_taken` with `from_counter`: the user has said that no service desk opened an account for them. */
  no_counter_account?: boolean;
}

/** What to show before `consent`. `hint` is the end of the card's or meter's number. */
export interface LinkTerms {
  ticket: string;
  provider: string;
  kind: 'card' | 'meter';
  hint: string;
  text: string;
  first_day: string | null;
  /** The consent resumes a lost link. Show this day instead of `first_day`. */
  resumes_from?: string;
  /** The titles of the methodologies that the consent covers. */
  activity?: Bilingual;
  /** The consent ends another account's link. That account keeps its points and the earlier records. */
  moves?: boolean;
}

/** Times are Unix seconds. */
export interface Link {
  id: string;
  provider: string;
  kind?: LinkTerms['kind'];
  hint: string;
  since: number;
  ended: number | null;
  reason: string | null;
}

export interface LinkStatus extends Link {
  text: string;
  /** Null if the provider does not answer, or the link has ended and covers no ride any more. */
  rides: {
    unsent: number;
    unsent_grams: number;
    waiting: number;
    last_delivery: number | null;
    /** The provider has ended the link, but still sends rides up to then. */
    covers_until?: number;
    /** The last 31 days, if asked for. Each outcome is a ride's verdict, or why there is no ride. */
    days?: { day: string; outcome: string; count: number }[];
  } | null;
}

export interface CheckInState {
  state: 'open' | 'done' | 'none';
  points: number | null;
  last_day?: string | null;
}

export interface Suspension {
  reason: string;
  /** Unix seconds. */
  until: number;
}

export interface Me {
  account: string;
  /** The ways of the account's logins, such as `wechat`. */
  logins?: string[];
  /** The account has no login, and should get one of these ways through `addLogin`. */
  logins_wanted?: string[];
  /** The gateway was restored from a backup then, and may have lost this user's changes. */
  restored_at?: number | null;
  /** The last digits of the verified number. */
  phone?: string | null;
  /** Another login gets the account then, unless `cancelRebinding` is called. */
  rebinds_at?: number | null;
  /** The operator has recovered the account, so `replaceLogin` works. */
  may_replace_login?: boolean;
  /** This or another new phone can use the account from `at` on. A dispute waits for a ruling, and has no `at`. */
  recovery: { at: number | null; disputed: boolean } | null;
  closes_at: number | null;
  /** Show it on the page for linking: a service desk needs it. */
  wallet_number?: string;
  /** For `wallet.retire`. */
  name_secret?: string | null;
  /** Show `suspensionText`, and offer neither recovery nor linking. */
  suspension?: Suspension | null;
  /** Digests. `accepted` is null if this gateway has no record of the sign-up. */
  policy?: { accepted: string | null; current: string };
  /** The gateway has not added up this account's months yet. */
  counting: boolean;
  lifetime_grams: number;
  /** The part of it that the ledger pruned before the gateway learned its months. */
  undated_grams?: number;
  months: { month: string; grams: number }[];
  ahead_of_percent: number | null;
  /** Offer the monthly board only then. */
  has_board?: boolean;
  /** The place in this month, or else in the last. */
  board?: { month: string; place: number } | null;
  check_in?: CheckInState;
  groups: {
    id: string;
    name: string;
    kind: string;
    people: number;
    grams: number | null;
    invitation: string;
  }[];
  links: Link[];
  /** The digest of the gateway's `Looks`. */
  looks?: string | null;
}

/** What a shop says about an offer beside the ledger. */
export interface ShopDetails {
  offer: string;
  icon: string | null;
  /** A digest for `imageUrl`. */
  photo?: string;
  address: Partial<Bilingual> | null;
  hours: Partial<Bilingual> | null;
  terms: Partial<Bilingual> | null;
}

interface Session extends Login {
  token: string;
  evidence: string | null;
  /** The gateway that issued the token. No other gets it. */
  url: string;
}

const onlyAtHome = {
  detail: 'Do this in the app in which you opened the account',
  detail_zh: '请到开通账户的应用中操作',
};

/** Says which service is missing, because the nodes may well answer. */
function nameGateway(refusal: Refusal): never {
  throw refusal.code === 'unreachable'
    ? refuse({ ...refusal.problem, sentence: 'no_gateway' })
    : refusal;
}

export function openGateway(wallet: Wallet, { url, request, patienceMs = 30_000 }: GatewayOptions) {
  let session: Session | undefined;
  /** Parallel requests share one login. */
  let loggingIn: Promise<Login> | undefined;

  const send = <Reply>(
    path: string,
    body?: object,
    token?: string,
    to = url,
    unwanted?: Promise<unknown>,
  ): Promise<Reply> =>
    connect([to], request, patienceMs, undefined, 1.5)
      .call<Reply>(
        path,
        {
          ...(body && { 'Content-Type': 'application/json' }),
          ...(token && { Authorization: `Bearer ${token}` }),
        },
        body && JSON.stringify(body),
        unwanted,
      )
      .catch(nameGateway);

  const readPublic = <Reply>(path: string, to: string, unwanted?: Promise<unknown>) =>
    send<Reply>(path, undefined, undefined, to, unwanted);

  const home = openHomeGateway(wallet, url, () => send('/v1/gateway'));
  const homeUrl = async (): Promise<string> => home.stored() || home.find();

  async function startSession(proof: object, to = url): Promise<Session> {
    return { ...(await send<Session>('/v1/logins', proof, undefined, to)), url: to };
  }

  /** A guest's logins mean nothing at the home. */
  async function needHome(): Promise<void> {
    if (wallet.account() && (await homeUrl()) !== url)
      throw refuse({ code: 'forbidden', ...onlyAtHome });
  }

  /** The key also binds an earlier login that has no account to the wallet's. */
  async function keyProof(to: string, more?: object): Promise<object> {
    const { challenge, gateway } = await send<{ [name: string]: string }>(
      '/v1/logins/begin',
      { login: 'key' },
      undefined,
      to,
    );
    const envelope = wallet.statement('login', { gateway, challenge, ...more });
    return {
      login: 'key',
      envelope,
      ...(session?.url === to && !session.account && { token: session.token }),
    };
  }

  /** After a failure it looks for the home again, because a successor may have taken the account over. */
  async function keySession(): Promise<Session> {
    const at = async (to: string) => startSession(await keyProof(to), to);
    if (!wallet.account()) return at(url);
    if (!home.stored()) return at(await home.find());
    const known = await home.current();
    return at(known).catch(async (refusal: Refusal) => {
      const mayHaveMoved = refusal.code === 'login_refused' || home.isGuest();
      const found = mayHaveMoved ? await home.find().catch(() => known) : known;
      if (found === known) throw refusal;
      return at(found);
    });
  }

  async function login(proof: LoginProof = { login: 'key' }): Promise<Login> {
    session = await (proof.login === 'key' ? keySession() : startSession(proof));
    const { account, account_lost, rebinding } = session;
    return { account, ...(account_lost && { account_lost }), ...(rebinding && { rebinding }) };
  }

  async function loginOnce(): Promise<void> {
    try {
      await (loggingIn ||= login());
    } finally {
      loggingIn = undefined;
    }
  }

  async function bindLogin(proof: LoginProof, how: 'adds' | 'replaces'): Promise<void> {
    await needHome();
    const { token } = await startSession(proof);
    const signed = await keyProof(url, { [how]: sha256Hex(token) });
    session = await startSession({ ...signed, token });
  }

  async function ask<Reply>(
    rest: string,
    body?: object,
    unwanted?: Promise<unknown>,
  ): Promise<Reply> {
    const attempt = () =>
      send<Reply>(`/v1/me${rest}`, body, session?.token, session?.url, unwanted);
    // A removed operator could pass no withdrawal on, so a guest sends changes only to the present home.
    const guestAt = body && session?.url !== url && session?.url;
    if (guestAt && (await home.current()) !== guestAt) session = undefined;
    if (!session && wallet.account()) await loginOnce();
    return attempt().catch(async (refusal: Refusal) => {
      if (refusal.problem.retryable && home.isGuest()) session = undefined; // the home may have changed
      // A restored gateway may have lost the session's login or account. A login without one has joined it since.
      const isLost =
        refusal.code === 'account_unknown' &&
        (session?.account || wallet.account()) === wallet.account();
      if ((refusal.code !== 'token_invalid' && !isLost) || !wallet.account()) throw refusal;
      session = undefined;
      await loginOnce().catch((failure) => {
        throw isLost ? refusal : failure;
      });
      return attempt();
    });
  }

  /** For what the wallet's key alone may not do. The session stays as it is. */
  async function postAsLogin<Reply>(rest: string, proof: LoginProof): Promise<Reply> {
    await needHome();
    const { token, account } = await startSession(proof);
    if (account !== wallet.account()) {
      throw refuse({
        code: 'account_unknown',
        detail: 'Use the login with which you opened the account',
        detail_zh: '请使用开户时的登录账号',
      });
    }
    return send(`/v1/me${rest}`, {}, token);
  }

  /** Runs a call of the wallet with the gateway as its cosigner, and throws the gateway's own refusal. */
  async function cosigned(
    more: object,
    run: (cosigner: (envelope: string) => Promise<string>) => Promise<unknown>,
  ) {
    let cause: unknown;
    const cosigner = (envelope: string) =>
      ask('/cosign', { envelope: JSON.parse(envelope) as object, ...more }).then(
        JSON.stringify,
        (refusal) => {
          throw (cause = refusal);
        },
      );
    await run(cosigner).catch((refusal) => {
      throw cause || refusal;
    });
  }

  async function loggedIn(): Promise<string> {
    const account = wallet.account();
    if (session) session.account = account;
    await home.store(session?.url || url);
    return account;
  }

  async function about(unwanted?: Promise<unknown>): Promise<About> {
    const own = await readPublic<About>('/v1/gateway', url, unwanted);
    // A key that the account does not accept yet cannot read its custodian.
    const to = wallet.account() && (await home.current(own).catch(() => home.stored()));
    if (!to || to === url) return own;
    const ofHome = await readPublic<About>('/v1/gateway', to, unwanted);
    return { ...ofHome, logins: ['key'], phone: false, providers: own.providers };
  }

  async function noteWithdrawal(link: Link): Promise<Link> {
    await wallet.internal.saveWithdrawn(link.id);
    return link;
  }

  /** A restore can lose a withdrawal, and so can an operator that stops before the provider has it. */
  async function repeatWithdrawals<Reply>(reply: Reply): Promise<Reply> {
    for (const link of (reply as Partial<Me>).links || []) {
      if (link.ended || !wallet.internal.withdrawn().includes(link.id)) continue;
      // After a refusal the link shows as live, and the next call tries again.
      Object.assign(link, await ask<Link>(`/links/${link.id}/end`, {}).catch(() => link));
    }
    return reply;
  }

  const cancellableCalls = (unwanted?: Promise<unknown>) => ({
    /** The ways to log in, the policy to accept, and the providers' linking pages. A guest gets the home's, with its own pages. */
    about: () => about(unwanted),

    /** For up to 25 offers. Needs no login. */
    offerDetails: (offers: string[]): Promise<{ data: ShopDetails[] }> =>
      readPublic(`/v1/offer-details?offers=${offers.join()}`, url, unwanted),

    /** Totals, groups and links, after these changes if there are any. */
    me: (changes?: object): Promise<Me> => ask<Me>('', changes, unwanted).then(repeatWithdrawals),

    /** Any other route below /v1/me: a POST if it has a body. */
    ask: <Reply>(rest: string, body?: object): Promise<Reply> =>
      ask<Reply>(rest, body, unwanted).then(repeatWithdrawals),

    /** One request without a login or a database query. A gateway that lacks its nodes is up. */
    async isUp(): Promise<boolean> {
      const probe = `${session?.url || url}/readyz`;
      const { status, body } = await request('GET', probe, {}, undefined, unwanted);
      return status < 500 || body.includes('"ready"');
    },
  });

  const calls = {
    ...cancellableCalls(),

    /** Those of the app's own gateway, also for a guest. */
    looks: async (): Promise<Looks> =>
      (await send<{ looks?: Looks }>('/v1/gateway')).looks || { digest: null, data: [] },

    imageUrl: (digest: string): string => `${url}/v1/images/${encodeURIComponent(digest)}`,

    /**
     * For `tanji-kit/app`: those five calls, cancelled when the promise resolves. Their shared login continues.
     * A caller's copy of this object gets none, because it may have replaced them.
     */
    cancellable(unwanted: Promise<unknown>): object {
      return this === calls ? cancellableCalls(unwanted) : {};
    },

    /** Whether another operator is the account's home. It is known once a call has logged in. */
    isGuest: home.isGuest,

    /** For OpenID Connect: keep `attempt` in sessionStorage, go to `url`, and pass it to `login` on return. */
    beginLogin: (): Promise<{ url: string; state: string; attempt: string }> =>
      send('/v1/logins/begin', { login: 'oidc' }),

    /** With the wallet's key unless stated. */
    login,

    /** Ends the token at the gateway. A later call logs in again with the wallet's key, so delete that too. */
    async logOut(): Promise<void> {
      await loggingIn?.catch(() => undefined);
      const ended = session;
      session = undefined;
      if (!ended) return;
      await send('/v1/logins/end', {}, ended.token, ended.url).catch((refusal: Refusal) => {
        if (refusal.code !== 'token_invalid') throw refusal;
      });
    },

    /** Gives the wallet's account a login of another way, issuer or AppID. Only its first one can recover it. */
    addLogin: (proof: LoginProof): Promise<void> => bindLogin(proof, 'adds'),

    /** Makes this the account's only login. It needs a key that the operator has recovered. */
    replaceLogin: (proof: LoginProof): Promise<void> => bindLogin(proof, 'replaces'),

    /** Adds or replaces the account's phone number. The proof is of its first login, with the number. */
    async setPhone(proof: LoginProof): Promise<void> {
      await postAsLogin('/phone', proof);
    },

    /** After `signUp` was refused with `phone_taken` and `can_rebind`. Later logins return the state. */
    askRebinding: (): Promise<Rebinding> => ask('/rebinding', {}),

    /** Keeps the account's login. */
    cancelRebinding: (): Promise<{ cancelled: boolean }> => ask('/rebinding/cancel', {}),

    /** Opens the login's account, and returns its id. If the answer was lost, call it again. */
    async signUp(acceptance: Acceptance): Promise<string> {
      const lost = session?.account_lost ? session.account : null;
      await cosigned(acceptance, (cosigner) => wallet.create(cosigner, lost)).catch(
        (refusal: Refusal) => {
          const { account } = refusal.problem as { account?: string };
          if (refusal.code !== 'account_exists' || !account) throw refusal;
          return wallet.adopt(account).catch((failure: Refusal) => {
            throw failure.problem.retryable ? failure : refusal; // another phone opened it
          });
        },
      );
      return loggedIn();
    },

    /** Moves the account of a fresh login to this phone, after the waiting time. `lost` also freezes it. */
    async recover({ lost = false } = {}): Promise<string> {
      const { account, evidence } = { ...session };
      if (!account || !evidence) {
        throw refuse({
          code: 'account_unknown',
          detail: 'Log in to the account first',
          detail_zh: '请先登录该账户',
        });
      }
      await cosigned({ lost }, (cosigner) => wallet.recover(account, evidence, cosigner));
      return loggedIn();
    },

    /** Takes over an account without keys at once, with the code from its custodian. */
    async claim(code: string, acceptance: Acceptance): Promise<string> {
      const { account, evidence } = await ask<{ account: string; evidence: string }>('/claim', {
        code,
      });
      await cosigned({ claim: code, ...acceptance }, (cosigner) =>
        wallet.recover(account, evidence, cosigner),
      );
      return loggedIn();
    },

    /** The terms behind a provider's ticket. */
    preview: async (ticket: string): Promise<LinkTerms> => ({
      ...(await ask<LinkTerms>('/links/preview', { ticket })),
      ticket,
    }),

    /** Signs the terms that the user has seen, and links the card. */
    consent: ({ ticket, provider, text, first_day }: LinkTerms): Promise<Link> =>
      ask(
        '/links',
        wallet.statement('link', {
          do: 'link',
          to: provider,
          ticket,
          terms: sha256Hex(text),
          first_day,
        }),
      ),

    /** Withdraws the consent. Rides that the provider has not sent yet are deleted, also after it ended the link. */
    unlink: (link: string): Promise<Link> =>
      ask<Link>(`/links/${link}/end`, {}).then(noteWithdrawal, (refusal: Refusal) => {
        const needsLogin = refusal.code === 'account_frozen' && home.isGuest();
        throw needsLogin ? refuse({ ...refusal.problem, ...onlyAtHome }) : refusal;
      }),

    /** The same after `account_frozen`, with a proof of the account's first login. */
    unlinkByLogin: (link: string, proof: LoginProof): Promise<Link> =>
      postAsLogin<Link>(`/links/${link}/end`, proof).then(noteWithdrawal),
  };
  return calls;
}

export type Gateway = ReturnType<typeof openGateway>;
