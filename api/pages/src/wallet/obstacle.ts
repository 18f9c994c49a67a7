// What stands in place of an action that the account's state rules out.
import type { AccountAction } from '../../../js/src/app.js';
import { say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { Screen } from './layout.js';
import type { Shown } from './session.js';

/** Null if the action is possible. */
export function obstacleTo(action: AccountAction, { overview }: Pick<Shown, 'overview'>): View {
  const why = overview.obstacles[action];
  return why ? html`<p class="w-aside" data-obstacle>${titleOf(why)}</p>` : null;
}

/** For a screen that is nothing but this action. */
export const needing =
  (action: AccountAction, Content: (shown: Shown) => View) =>
  (shown: Shown): View =>
    shown.overview.obstacles[action]
      ? html`<${Screen} back="me" heading=${say('暂时无法办理', 'Not possible now')}>
          ${obstacleTo(action, shown)}
        <//>`
      : html`<${Content} ...${shown} />`;
