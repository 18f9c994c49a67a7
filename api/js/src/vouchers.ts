// Opens the codes that tills send to holders (docs/formats.md §18). A module of its own, because most
// wallets do not need it, and it is as large as the rest.
import { blake2b } from '@noble/hashes/blake2.js';
import nacl from 'tweetnacl';
import { fromBase64, join, textOf, toBase64, toHex } from './bytes.js';
import { commit } from './hash.js';
import { refuse } from './refusal.js';
import type { Vouchers } from './types.js';

export const vouchers: Vouchers = {
  boxOf: (secret) => toBase64(nacl.box.keyPair.fromSecretKey(secret).publicKey),

  /** Throws if it is not the code to which the shop has committed. */
  open(sealed, commitment, secret) {
    const bytes = fromBase64(sealed) || new Uint8Array();
    const sender = bytes.slice(0, 32);
    const own = nacl.box.keyPair.fromSecretKey(secret).publicKey;
    const nonce = blake2b(join(sender, own), { dkLen: 24 });
    const opened =
      sender.length === 32 ? nacl.box.open(bytes.slice(32), nonce, sender, secret) : null;
    if (!opened) return null;
    const code = textOf(opened.slice(16));
    if (commit('voucher', toHex(opened.slice(0, 16)), code) !== commitment) {
      throw refuse({
        code: 'digest_mismatch',
        detail: 'The shop has sent a wrong code',
        detail_zh: '商户发来的券码不正确',
      });
    }
    return code;
  },
};
