// Whose key is in a file that somebody has chosen.
import type { Ledger, OwnedKey } from '../../../js/src/contract.js';
import type { Refused } from '../node.js';
import { read } from '../shop/client.js';
import { type Key, keyOf, readKeyFile } from '../shop/key.js';
import { say } from '../text.js';
import { isMember } from './words.js';

export interface Signer {
  key: Key;
  /** The id of the ledger. */
  ledger: string;
}

const keyFileMax = 10_000;

export async function keyIn(file: File): Promise<Key> {
  const secret = file.size < keyFileMax ? readKeyFile(await file.text()) : null;
  if (!secret) throw new Error(say('这不是密钥文件。', 'This is not a key file.'));
  return keyOf(secret);
}

/** The key in this file. A member's key is checked here. A venue's keys are private: the trial run of the command checks them. */
export async function signerIn(file: File, owner: string): Promise<Signer> {
  const key = await keyIn(file);
  const unknown = (fault: Refused): null | Promise<never> =>
    fault.problem.status === 404 ? null : Promise.reject(fault);
  if (
    isMember(owner) &&
    (await read<OwnedKey>(`/v1/keys/${key.id}`).catch(unknown))?.owner !== owner
  ) {
    throw new Error(
      say(
        `这不是 ${owner} 的密钥，应由 ${owner} 签署。`,
        `This is not a key of ${owner}, who has to sign.`,
      ),
    );
  }
  const { ledger } = await read<Ledger>('/v1/ledger');
  return { key, ledger };
}
