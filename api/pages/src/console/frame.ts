// The frame of the console in the back office: the login, the way back, and links to the node's pages.
import { nodeAddress } from '../node.js';
import { type GatewayInfo, hasToken, sessionChanged } from '../office/api.js';
import { Login } from '../office/login.js';
import { withLanguage } from '../office/node_link.js';
import { languageButton, useEvents } from '../office/window.js';
import Page from '../pages/verifier.js';
import { Guarded } from '../parts/guarded.js';
import { TrustAlarm } from '../parts/trust_bar.js';
import { routeOf } from '../route.js';
import { languageNow, say } from '../text.js';
import { type View, html } from '../view.js';
import { officeOf } from './requests.js';

/** Public pages are at the node. They open in another tab, because this one holds the key. */
function openAtNode(event: MouseEvent): void {
  const link = (event.target as Element).closest('a')?.getAttribute('href');
  if (!link?.startsWith('#/') || routeOf(link).name === 'verifier') return;
  event.preventDefault();
  open(withLanguage(nodeAddress() + link), '_blank', 'noreferrer');
}

/** While the person logs in again, the work is only hidden, so that the key and all input stay. */
export function Console({ about }: { about: GatewayInfo }): View {
  useEvents('hashchange');
  useEvents('languagechange');
  useEvents(sessionChanged);
  document.documentElement.lang = languageNow();
  document.title = say('核查台', 'Verifier console');
  const route = routeOf(location.hash);
  return html`<div class="frame">
    <header>
      <a class="brand" href="./">← ${say('运营后台', 'Back office')}</a>
      ${languageButton()}
    </header>
    <main onClick=${openAtNode}>
      ${!hasToken() && html`<div class="verifier">
        <div class="fields"><${Login} about=${about} /></div>
      </div>`}
      <div hidden=${!hasToken()}>
        <${TrustAlarm} />
        <${Guarded} key=${route.rest.join('/')}>
          <${Page} ...${route} office=${officeOf(about.member)} />
        <//>
      </div>
    </main>
  </div>`;
}
