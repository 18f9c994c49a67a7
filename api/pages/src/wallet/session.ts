// The wallet that is open in this window. Its key is in the memory of the page, and in the storage of
// the browser only if its owner has asked for that.
import { overFetch } from '../../../js/src/transport.js';
import type { State } from '../../../js/src/types.js';
import { vouchers } from '../../../js/src/vouchers.js';
import { type Wallet, open } from '../../../js/src/wallet.js';
import { recall, recallJson, remember } from '../memory.js';
import { nodeAddress } from '../node.js';
import { verifySignature } from '../proof/ed25519.js';
import { trust } from '../proof/trust.js';
import { say } from '../text.js';
import { keyFileOf } from './key_file.js';

const name = 'wallet';

/** What the kit stores, as text. Empty while no wallet is open. */
let own = recallJson<State>(name) ? (recall(name) ?? '') : '';
let current: Promise<Wallet> | null = null;

const seedOf = (text: string): string => (JSON.parse(text) as State).seed;

/** Whether the browser keeps this wallet. Another window may have removed or replaced it. */
export const isKept = (): boolean => own !== '' && recallJson<State>(name)?.seed === seedOf(own);

export const keep = (isWanted: boolean): void => remember(name, isWanted ? own : null);

const store = {
  get: () => (isKept() ? recall(name) : own),
  set(text: string): void {
    const isStored = isKept();
    own = text;
    if (isStored) remember(name, text);
  },
};

export const request = overFetch((url, options) => fetch(url, { ...options, cache: 'no-store' }));

const random = (count: number): Uint8Array => crypto.getRandomValues(new Uint8Array(count));

/** The wallet signs for the ledger that it met first. A successor has another id, which `trust` has accepted. */
function follow(ledger: string): void {
  const state = JSON.parse(own) as State;
  if (state.ledger && state.ledger !== ledger) store.set(JSON.stringify({ ...state, ledger: '' }));
}

/** What other phones call this one. */
function deviceName(): string {
  const [device] = /iPhone|iPad|Android|Windows|Mac|Linux/.exec(navigator.userAgent) ?? [];
  return device ? say(`${device} 浏览器`, `Browser on ${device}`) : '';
}

async function start(): Promise<Wallet> {
  const { policy, ledger } = await trust();
  follow(ledger);
  const phone = deviceName();
  const nodes = [nodeAddress().replace(/\/$/, '')];
  return open({ nodes, policy, request, random, store, phone, vouchers, verifySignature });
}

/** The wallet of this window, or the one that the browser keeps. */
export async function walletNow(): Promise<{ wallet: Wallet | null }> {
  if (!own) return { wallet: null };
  current ??= start();
  try {
    return { wallet: await current };
  } catch (fault) {
    current = null;
    throw fault;
  }
}

/** Begins with this key. It need not belong to the account yet. */
export async function begin(account: string, seed: string): Promise<Wallet> {
  own = JSON.stringify({ seed, account, ledger: '', outbox: [] } satisfies State);
  current = start();
  try {
    return await current;
  } catch (fault) {
    close();
    throw fault;
  }
}

/** Forgets the key, here and in the browser. */
export function close(): void {
  if (isKept()) keep(false);
  own = '';
  current = null;
}

export const ownKeyFile = (): string => keyFileOf(seedOf(own));
