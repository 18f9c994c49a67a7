// Whose key is in a file that somebody has chosen.
import type { Ledger, OwnedKey } from '../../../js/src/contract.js';
import type { Refused } from '../node.js';
import { read } from '../parts/client.js';
import { type Key, keyIn } from '../parts/key.js';
import { isMember } from '../parts/names.js';
import { pinned } from '../proof/first_use.js';
import { say } from '../text.js';

export interface Signer {
  key: Key;
  /** The id of the ledger. */
  ledger: string;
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
  await read<Ledger>('/v1/ledger'); // sets the client's clock
  const { ledger } = await pinned();
  return { key, ledger };
}
