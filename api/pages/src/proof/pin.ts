// The pin of this browser: the ledger for which its members' keys sign, and the newest policy known to follow from it.
import type { Pin } from '../../../js/src/proof/pin.js';
import { recallJson, remember } from '../memory.js';

export interface StoredPin extends Pin {
  /** The voters are the nodes' word at first use, because no certificates lead to them from the ID. */
  isUnconfirmed?: true;
}

export const recallPin = (): StoredPin | null => recallJson<StoredPin>('pin');
export const keepPin = (pin: StoredPin | null): void => remember('pin', pin && JSON.stringify(pin));

/** Who has signed. While a member changes its node, it signs with two keys (docs/formats.md §5), and is still one. */
export const membersOf = (cosigners: string[]): string[] => [
  ...new Set(cosigners.map((name) => name.replace(/\.leaving$/, ''))),
];

/** The number of the policy's membership. */
export const versionOf = (policy: string): number =>
  Number(/^# tanji policy (\d+) /.exec(policy)?.[1] ?? 1);
