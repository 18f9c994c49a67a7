// Who can use an account: its phones, a lost phone, and changes that the holder has to stop.
import { fromBase64, hasLength, toBase64, utf8 } from './bytes.js';
import type { AccountView, Outcome } from './contract.js';
import { commandType, keyId, signedBytes } from './hash.js';
import type { Inside } from './inside.js';
import { type Envelope, cosign } from './keys.js';
import { type Refusal, refuse } from './refusal.js';
import type { Cosigner, Phone } from './types.js';

const nameLengthMax = 60;
/** Line breaks, quotation marks and direction marks, with which a name could pose as the text around it. */
const notInNames = /[\s"“”\u200b-\u200f\u202a-\u202e\u2066-\u2069]+/g;

/** The parts of a `join` text. Null unless the new key has signed its addition to this wallet's account. */
export function readJoin({ state, textOf, verify }: Inside, text: string) {
  const [id = '', salt = '', end, added = '', sig = '', ...rest] = text.split('.');
  const body = { account: state.account, add: [added], remove: [], instruction: null };
  const command = textOf('account.rekey', 1, id, salt, Number(end), body);
  const [publicKey, signature] = [fromBase64(added), fromBase64(sig)];
  const isSigned =
    hasLength(publicKey, 32) &&
    hasLength(signature, 64) &&
    verify(signedBytes(commandType, command), signature, publicKey);
  const name = rest.join('.').replace(notInNames, ' ').trim().slice(0, nameLengthMax);
  return isSigned ? { command, salt, keyid: keyId(publicKey), sig, name } : null;
}

const notRemoved = ({ message, problem }: Refusal): Refusal =>
  refuse({
    ...problem,
    detail: `The account is frozen, but that phone was not removed (${message}). Recover the account to shut it out`,
    detail_zh: `账户已冻结，但未能移除那部手机（${problem.detail_zh}）。请找回账户，使其失效`,
  });

export function phoneCalls(inside: Inside) {
  const { state, key, phone, fresh, send, update, textOf } = inside;
  const ownKey = toBase64(key.publicKey);

  /** Refuses to replace the account of the wallet. */
  const take = (account: string): Promise<unknown> =>
    update(() => {
      if (state.account && state.account !== account) {
        throw refuse({
          code: 'account_exists',
          detail: 'There is an account',
          detail_zh: '已有账户',
        });
      }
    });

  const namePhone = (keyid: string, name: string): Promise<unknown> =>
    update(() => (state.names = { ...state.names, [keyid]: name }));

  function needJoin(scanned: string) {
    const join = readJoin(inside, scanned);
    if (join) return join;
    throw refuse({
      code: 'key_not_proven',
      detail: 'This is not the code of a new phone',
      detail_zh: '这不是新手机的码',
    });
  }

  const calls = {
    /** Opens an account. The operator's back end has to sign, too. `lost` is the id of one that the ledger has lost. */
    async create(cosigner: Cosigner, lost?: string | null): Promise<Outcome> {
      const account = lost || (await fresh());
      await take(account);
      const body = { account, kind: 'user' as const, keys: [ownKey], owner: null };
      return send('/v1/accounts', 'account.open', () => body, { cosigner, account });
    },

    /** Takes an account that already has this phone's key, such as one whose opening got no answer. */
    async adopt(account: string): Promise<void> {
      await take(account);
      await inside.checkKey(account);
      await update(() => (state.account = account));
    },

    /** Signs a login or a consent for a gateway. The ledger executes no envelope of these types. */
    statement(kind: 'login' | 'link', fields: object): Envelope {
      const payloadType = `application/vnd.tanji.${kind === 'login' ? kind : 'link'}+json`;
      const text = JSON.stringify({
        ...fields,
        ledger: state.ledger,
        account: state.account,
        key: ownKey,
      });
      const signatures = [{ keyid: key.id, sig: toBase64(key.sign(payloadType, text)) }];
      return { payloadType, payload: toBase64(utf8(text)), signatures };
    },

    /** After the loss of all phones. The custodian gives the digest of his evidence, and signs. */
    async recover(account: string, evidence: string, cosigner: Cosigner): Promise<Outcome> {
      await take(account);
      const body = { account, keys: [ownKey], evidence };
      return send('/v1/commands', 'account.recover', () => body, { cosigner, account });
    },

    /** On a new phone: the text of a QR code, which a phone of the account scans for `addPhone`. */
    async join(account: string, givenSalt?: string): Promise<string> {
      await take(account);
      await inside.meet();
      const [id, salt, end] = [await fresh(), givenSalt || (await fresh()), inside.endOfCommand()];
      const body = { account, add: [ownKey], remove: [], instruction: null };
      const signature = key.sign(commandType, textOf('account.rekey', 1, id, salt, end, body));
      await update(() => (state.account = account));
      return [id, salt, end, ownKey, toBase64(signature), ...(phone ? [phone] : [])].join('.');
    },

    /** Refuses what `addPhone` would, and returns the new phone's unsigned name. */
    checkPhone: (scanned: string): string => needJoin(scanned).name,

    /** Adds the phone whose QR code was scanned. It can use the account at once. Pasted text needs `finishPairing`. */
    async addPhone(scanned: string): Promise<Outcome> {
      const { command, keyid, sig, name } = needJoin(scanned);
      await namePhone(keyid, name);
      const signed = cosign(inside.enveloped(command, [{ keyid, sig }]), key);
      return inside.deliver({ path: '/v1/commands', body: signed });
    },

    /** The phones of the account. One with an `until` is being removed. */
    phones: async (): Promise<Phone[]> =>
      (await inside.mine<AccountView>('')).keys.map((each) => {
        const isThis = each.keyid === key.id;
        return { ...each, isThis, name: (isThis ? phone : { ...state.names }[each.keyid]) || '' };
      }),

    /** Gives another phone a name, on this phone only. */
    namePhone,

    /** Removes the key of a phone. It stays valid until the waiting time is over. */
    removePhone: (keyid: string): Promise<Outcome> =>
      send('/v1/commands', 'account.rekey', () => ({
        ...{ account: state.account, add: [], remove: [keyid], instruction: null },
      })),

    /** Removes this phone's own key, unless that is under way. Delete the store afterwards. */
    async leave(): Promise<void> {
      // A recovery ends this key too, but its holder must stay able to object.
      const { change } = await inside.mine<AccountView>('');
      if (change?.kind !== 'removal' || !change.removes.includes(key.id))
        await calls.removePhone(key.id);
    },

    /** Nothing can be spent until a recovery, a ruling or a thaw. Points still arrive. */
    freeze: (): Promise<Outcome> =>
      send('/v1/commands', 'account.freeze', () => ({ account: state.account, instruction: null })),

    /**
     * A phone was stolen: removes its key after the waiting time, and freezes the account at once.
     * If the removal is refused, it still freezes, and then throws that refusal.
     */
    async stopPhone(keyid: string): Promise<Outcome> {
      // A frozen account removes no key, so the removal comes first.
      const failure = await calls.removePhone(keyid).then(
        () => null,
        (refusal: Refusal) => refusal,
      );
      const frozen = await calls.freeze();
      if (!failure) return frozen;
      const { change } = await inside.mine<AccountView>('');
      if (change?.kind === 'removal' && change.removes.includes(keyid)) return frozen;
      throw notRemoved(failure);
    },

    /** Closes the account after the waiting time. It must be empty; `forfeit` gives up its points at once. */
    close: ({ forfeit = false } = {}): Promise<Outcome> =>
      send('/v1/commands', 'account.close', () => ({
        account: state.account,
        forfeit,
        instruction: null,
      })),

    /** Stops the closure or change of keys that `home` warns of. */
    object: (): Promise<Outcome> =>
      send('/v1/commands', 'account.object', () => ({ account: state.account })),
  };
  return calls;
}
