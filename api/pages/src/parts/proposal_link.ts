// Drafted actions travel to the signing page behind `#`, which browsers send to no server.
import type { Action } from '../../../js/src/contract.js';

/** As many as a member may have open. */
const actionsMax = 20;

export const draftHash = (actions: Action[]): string =>
  `#/proposals/new?actions=${encodeURIComponent(JSON.stringify(actions))}`;

const isAction = (value: Partial<Action> | null): boolean =>
  typeof value?.type === 'string' &&
  typeof value.v === 'number' &&
  typeof value.body === 'object' &&
  value.body !== null &&
  Object.keys(value).length === 3;

/** Null if the text is no list of actions. The ledger checks their bodies. */
export function actionsIn(text: string): Action[] | null {
  try {
    const actions = JSON.parse(text) as Action[];
    return actions.length > 0 && actions.length <= actionsMax && actions.every(isAction)
      ? actions
      : null;
  } catch {
    return null;
  }
}
