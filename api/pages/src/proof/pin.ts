// The ledger that somebody has pinned in this browser, and the newest policy that is known to follow from it. Without
// a pin, the node says whose signatures count. With one, a new policy counts only if a log entry states it, under a
// checkpoint that more of the known voters have cosigned than may be dishonest. A successor needs a new pin.
import type { Membership } from '../../../js/src/contract.js';
import { sha256Hex } from '../../../js/src/hash.js';
import { verifyFile } from '../../../js/src/proof/verify.js';
import { recallJson, remember } from '../memory.js';
import { type Refused, askText, readAll } from '../node.js';
import { withSignatures } from './signature.js';

export interface Pin {
  ledger: string;
  policy: string;
}

export const recallPin = (): Pin | null => recallJson<Pin>('pin');
export const keepPin = (pin: Pin | null): void => remember('pin', pin && JSON.stringify(pin));

/** Who has signed. While a member changes its node, it signs with two keys (docs/formats.md §5), and is still one. */
export const membersOf = (cosigners: string[]): string[] => [
  ...new Set(cosigners.map((name) => name.replace(/\.leaving$/, ''))),
];

export const originOf = (policy: string): string => /^log ([^+]+)\+/m.exec(policy)?.[1] ?? '';

/** The number of the policy's membership. */
export const versionOf = (policy: string): number =>
  Number(/^# tanji policy (\d+) /.exec(policy)?.[1] ?? 1);

/** f + 1 of the voters, and never one of several. */
function endorsersNeeded(policy: string): number {
  const voters = membersOf(policy.match(/^witness \S+/gm) ?? []).length;
  return voters > 1 ? Math.max(2, Math.floor((voters - 1) / 3) + 1) : 1;
}

/** Whether the voters of `known` vouch for this membership's policy, in the checkpoint of `size` or the newest one. */
async function isEndorsed(next: Membership, known: string, size?: number): Promise<boolean> {
  const path = `v1/leaves/${next.leaf_index}/receipt${size ? `?size=${size}` : ''}`;
  const receipt = await askText(path).catch((fault: Refused) => {
    if (fault.problem.status !== 404) throw fault;
    return ''; // not every size was certified
  });
  const { standing, cosigners, leaf } = await withSignatures((isSigned) =>
    verifyFile(receipt, known, isSigned),
  );
  return (
    standing !== 'invalid' &&
    membersOf(cosigners).length >= endorsersNeeded(known) &&
    leaf?.effects.policy?.digest === sha256Hex(next.policy)
  );
}

/** Whether the policy follows from the pin, which then advances to it. It never returns to an earlier one. */
export async function followPin(pin: Pin, policy: string): Promise<boolean> {
  if (policy === pin.policy) return true;
  const isLater = (each: Membership): boolean =>
    originOf(each.policy) === originOf(pin.policy) &&
    versionOf(each.policy) >= versionOf(pin.policy);
  const steps = (await readAll<Membership>('v1/memberships')).filter(isLater);
  const newest = steps.find((each) => each.policy === policy);
  if (!newest) return false;
  let known = pin.policy;
  // If too few of the known voters are left, this goes through the changes one by one.
  while (!(await isEndorsed(newest, known))) {
    const step = steps.shift();
    if (!step) return false;
    if (await isEndorsed(step, known, step.leaf_index + 1)) known = step.policy;
  }
  keepPin({ ...pin, policy });
  return true;
}
