// What the calls of a wallet share: its stored key, signed commands, and reads with a grant.
import { receiptCheck } from './applied.js';
import { fromHex, toBase64, toHex, utf8 } from './bytes.js';
import { type Client, connect } from './client.js';
import type { Command, EventPage, Ledger, Outcome } from './contract.js';
import { commandType } from './hash.js';
import { type Key, cosign, keyOf, readGrant, verifySignature } from './keys.js';
import { type Outbox, openOutbox, validMs } from './outbox.js';
import type { VerifySignature } from './proof/checkpoint.js';
import { newestPolicy } from './proof/pin.js';
import { ledgerOf } from './proof/policy.js';
import { type Refusal, refuse } from './refusal.js';
import type { Cosigner, Hold, Sent, State, Surroundings } from './types.js';

type Body<Type> = Extract<Command, { type: Type }>['body'];

interface Reading {
  read<Reply>(path: string, ask?: Client['call']): Promise<Reply>;
  /** Reads a path below the wallet's account. */
  mine<Reply>(rest: string): Promise<Reply>;
  /** Waits for the account's next events. */
  eventsAfter(after: string, checkpoints?: boolean, unwanted?: Promise<void>): Promise<EventPage>;
}

export interface Sending extends Pick<Sent, 'account' | 'wish'> {
  v?: number;
  cosigner?: Cosigner;
  hold?: Omit<Hold, 'redemption'>;
}

/** What all calls of a wallet need. */
export interface Inside extends Outbox, Reading {
  state: State;
  seed: Uint8Array;
  key: Key;
  call: Client['call'];
  now(): number;
  /** What the user calls this phone. */
  phone: string;
  verify: VerifySignature;
  fresh(): Promise<string>;
  /** When a command that is signed now becomes invalid. */
  endOfCommand(): number;
  /** Learns the time of the nodes. */
  meet(): Promise<void>;
  /** Refuses unless this phone's key is valid for the account. */
  checkKey(account: string): Promise<unknown>;
  textOf(type: string, v: number, id: string, salt: string, end: number, body: object): string;
  enveloped(text: string, signatures: { keyid: string; sig: string }[]): string;
  send<Type extends Command['type']>(
    path: string,
    type: Type,
    body: (id: string) => Body<Type>,
    more?: Sending,
  ): Promise<Outcome>;
}

function requireAccount(state: State, account = state.account): void {
  if (!account)
    throw refuse({
      code: 'account_unknown',
      detail: 'There is no account yet',
      detail_zh: '还没有账户',
    });
}

function openReading(state: State, key: Key, { call, now }: Client, outbox: Outbox): Reading {
  let grant = '';
  let grantEnds = 0;

  async function read<Reply>(path: string, ask = call, isSecond = false): Promise<Reply> {
    requireAccount(state);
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

  function eventsAfter(
    after: string,
    checkpoints = false,
    unwanted?: Promise<void>,
  ): Promise<EventPage> {
    const filter = checkpoints ? '' : '&checkpoints=false';
    const ask: Client['call'] = (path, headers) => call(path, headers, undefined, unwanted);
    return read(`/v1/events?account=${state.account}&after=${after}&wait=25${filter}`, ask);
  }

  return { read, mine, eventsAfter };
}

/** Loads the stored key or makes one, and checks that the nodes belong to the wallet's ledger. */
export async function openInside(around: Surroundings): Promise<Inside> {
  const { policy, store, patienceMs = 30_000, phone = '' } = around;
  const client = connect(around.nodes, around.request, patienceMs);
  const { call, now } = client;
  const verify = around.verifySignature || verifySignature;
  const fresh = async (count = 16) => toHex(Uint8Array.from(await around.random(count)));

  const stored = await store.get();
  const state: State = stored
    ? (JSON.parse(stored) as State)
    : { seed: await fresh(32), ledger: '', account: '', outbox: [] };
  const pin = { ledger: '', policy: newestPolicy(policy) };
  const outbox = openOutbox(state, store, client, receiptCheck(pin, around, patienceMs));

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
    await outbox.update(() => Object.assign(state, { ledger, untold: [] }));
  }
  pin.ledger = state.ledger;
  const seed = fromHex(state.seed) || new Uint8Array();
  if (seed.length !== 32) {
    throw refuse({ code: 'key_invalid', detail: 'The key is damaged', detail_zh: '密钥已损坏' });
  }
  const key = keyOf(seed);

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

  const endOfCommand = () => now() + validMs;

  const send: Inside['send'] = async (path, type, body, more = {}) => {
    const { v, cosigner, account, hold, wish } = more;
    requireAccount(state, account);
    if (!client.hasTime()) await meet();
    const redemption = await fresh();
    const text = textOf(type, v || 1, redemption, await fresh(), endOfCommand(), body(redemption));
    const signed = cosign(enveloped(text, []), key);
    return outbox.deliver({
      path,
      body: cosigner ? await cosigned(signed, cosigner) : signed,
      account,
      wish,
      hold: hold && { ...hold, redemption },
    });
  };

  async function checkKey(account: string): Promise<unknown> {
    await meet();
    const Authorization = `Bearer ${readGrant(key, state.ledger, account, endOfCommand())}`;
    return call(`/v1/accounts/${account}`, { Authorization });
  }

  return {
    ...outbox,
    ...openReading(state, key, client, outbox),
    state,
    seed,
    key,
    phone,
    call,
    now,
    verify,
    fresh,
    endOfCommand,
    meet,
    checkKey,
    textOf,
    enveloped,
    send,
  };
}
