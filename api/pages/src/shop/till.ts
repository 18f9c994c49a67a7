// Who stands at the counter: a key of a shop, what it may do, and what it reads and signs.
import { toBase64Url, utf8 } from '../../../js/src/bytes.js';
import type { Client } from '../../../js/src/client.js';
import type {
  BodyOf,
  CommandType,
  Ledger,
  Member,
  OwnedKey,
  Receipt,
} from '../../../js/src/contract.js';
import type { Leaf } from '../../../js/src/proof/verify.js';
import { voteFirst } from '../../../js/src/rules.js';
import { type Command, compose, envelopeOf } from '../command.js';
import { recallJson, remember } from '../memory.js';
import { Refused, isOutage, readUpTo } from '../node.js';
import { client, read } from '../parts/client.js';
import { type Key, keyOf } from '../parts/key.js';
import { sendProven } from '../parts/signing.js';
import { pinned } from '../proof/first_use.js';
import { proveReceipt } from '../proof/outcome.js';
import { type Bilingual, clock, say } from '../text.js';
import { isUnproven } from '../unproven.js';
import { forgetSecret, keepSecret, keptSecret } from './key.js';
import { type About, deliver } from './outbox.js';

export interface Till {
  key: string;
  shop: string;
  name: Bilingual;
  /** Tills have numbers, other keys have none. */
  number: number | null;
  maySell: boolean;
  /** Stock, prices and pauses. */
  mayManage: boolean;
  /** Points a day. Null: no limit. '0': this key refunds nothing. */
  refundLimit: string | null;
  /** Adds and ends tills with this key alone. Under older rules others decide about some shops. */
  managesTills: boolean;
  /** Sees what all tills have sold. */
  seesAll: boolean;
  /** Why the ledger's rules allow no sales. */
  voteFirst: Bilingual | null;
  ledger: string;
  /** Signs what the owner has read. */
  signer: Key;
  /** Asks as this member. */
  read<T>(path: string, node?: Client): Promise<T>;
  /** The certified entry that the node shows for a command's id. */
  entryOf(command: string): Promise<Leaf>;
  /** Signs and sends a command once. Rejects unless a receipt proves that the ledger applied it. */
  apply(command: Command): Promise<void>;
  /** Returns the id of the command. */
  send<T extends CommandType>(path: string, type: T, body: BodyOf<T>, about: About): string;
}

// A customer waits for minutes at most. What arrives later must not be sold.
const validMs = 120_000;
const grantMs = 600_000;

const refuse = (detail: string, code = 'key'): never => {
  throw new Refused({ status: 400, code, detail });
};

/** Says since when a key is no longer valid. */
export async function checkOpen(id: string): Promise<OwnedKey> {
  const owned = await read<OwnedKey>(`/v1/keys/${id}`);
  const { until, purposes } = owned;
  if (until && until <= client.now()) {
    const at = clock(until);
    refuse(
      purposes.includes('till')
        ? say(
            `本收银台自 ${at} 起停用，请联系店主。`,
            `This till was deactivated at ${at}. Contact the owner.`,
          )
        : say(
            `这个密钥自 ${at} 起失效，请联系店主。`,
            `This key expired or was revoked at ${at}. Contact the owner.`,
          ),
      'closed',
    );
  }
  return owned;
}

/** Reads with grants that the key signs. */
function reader(key: Key, ledger: string, shop: string): Till['read'] {
  let grant = '';
  let ends = 0;
  return (path, node) => {
    if (client.now() > ends - grantMs / 2) {
      ends = client.now() + grantMs;
      const text = JSON.stringify({ ledger, account: shop, scope: ['account'], not_after: ends });
      const signature = key.sign('application/vnd.tanji.read-grant+json', text);
      grant = `tg1.${toBase64Url(utf8(text))}.${key.id}.${toBase64Url(signature)}`;
    }
    return read<never>(path, { Authorization: `Bearer ${grant}` }, node).catch(
      async (fault: Refused) => {
        if (fault.problem.code === 'grant_invalid') await checkOpen(key.id);
        throw fault;
      },
    );
  };
}

const sender =
  (key: Key, ledger: string): Till['send'] =>
  (path, type, body, about) => {
    const command = compose(ledger, type, body, validMs);
    const { id, signed, not_after } = command;
    const isRepeat = isUnproven(command.text);
    deliver({
      id,
      path,
      body: envelopeOf(command, key),
      signed,
      not_after,
      about,
      isRepeat,
      answer: null,
    });
    return id;
  };

const ownerOf = (key: Key): Promise<OwnedKey> =>
  checkOpen(key.id).catch((fault: Refused) => {
    if (fault.problem.status !== 404) throw fault;
    return refuse(
      say(
        '该密钥尚未登记，请店主在“设备管理”中添加。',
        'This key is not registered. The owner can add it under “Devices”.',
      ),
    );
  });

/** Tills are numbered in the order in which their keys were added. */
export function numberOf(key: string, { keys }: Pick<Member, 'keys'>): number | null {
  const tills = keys.filter(({ purposes }) => purposes.includes('till'));
  const order = tills.sort((a, b) => (a.from ?? 0) - (b.from ?? 0) || (a.keyid < b.keyid ? -1 : 1));
  return order.findIndex(({ keyid }) => keyid === key) + 1 || null;
}

interface Registration {
  /** The key, and the ledger that has it. */
  of: string;
  rules: number;
  owned: OwnedKey;
  member: Member;
}

const registrationName = 'till registration';

/** A till with a kept key also opens during an outage, as it was registered, so that it can sell offline. */
async function registrationOf(key: Key, ledger: string, isKept: boolean): Promise<Registration> {
  const of = `${key.id} ${ledger}`;
  try {
    const [{ rules }, owned] = await Promise.all([read<Ledger>('/v1/ledger'), ownerOf(key)]);
    const found = { of, rules, owned, member: await read<Member>(`/v1/members/${owned.owner}`) };
    if (isKept) remember(registrationName, JSON.stringify(found));
    return found;
  } catch (fault) {
    const last = recallJson<Registration>(registrationName);
    if (last?.of !== of) throw fault;
    if (isOutage((fault as Refused).problem)) return last;
    remember(registrationName, null);
    throw fault;
  }
}

async function openTill(secret: Uint8Array, isKept: boolean): Promise<Till> {
  const key = keyOf(secret);
  const { ledger } = await pinned();
  const { rules, owned, member } = await registrationOf(key, ledger, isKept);
  const { owner: shop, purposes, refund_limit } = owned;
  const mayManage = purposes.includes('command');
  const maySell = mayManage || purposes.includes('till');
  const seesAll = mayManage || purposes.includes('reader');
  if (purposes.includes('service')) {
    refuse(say('这是服务密钥，请使用收银台的密钥。', 'This is a service key. Use a till key.'));
  }
  if (!maySell && !seesAll) {
    refuse(say('该密钥仅用于投票，请使用收银台的密钥。', 'This is a voting key. Use a till key.'));
  }
  return {
    ...{ key: key.id, shop, name: member.name, number: numberOf(key.id, member) },
    ...{ maySell, mayManage, seesAll, ledger, signer: key },
    managesTills:
      mayManage && (rules > 2 || member.acquirer !== null || purposes.includes('governor')),
    voteFirst: voteFirst('sales', rules),
    refundLimit: mayManage ? null : (refund_limit ?? '0'),
    read: reader(key, ledger, shop),
    entryOf: (command) => read<Receipt>(`/v1/commands/${command}/receipt`).then(proveReceipt),
    apply: (command) => sendProven(envelopeOf(command, key)),
    send: sender(key, ledger),
  };
}

let current: Promise<Till> | null = null;

/** The till that is open in this window, or whose key this browser keeps. */
export async function tillNow(): Promise<{ till: Till | null }> {
  const secret = keptSecret();
  if (!current && secret) current = openTill(secret, true);
  current?.catch(() => (current = null)); // the next attempt may reach the node
  return { till: await current };
}

export async function openWith(secret: Uint8Array, isKept: boolean): Promise<void> {
  const opened = openTill(secret, isKept);
  await opened;
  if (isKept) keepSecret(secret);
  current = opened;
}

export function closeTill(): void {
  current = null;
  forgetSecret();
  remember(registrationName, null);
}

/** All elements of a list, or the first `most`. */
export const readList = async <T>(till: Till, path: string, most = Infinity): Promise<T[]> =>
  (await readUpTo<T>(path, most, till.read)).data;
