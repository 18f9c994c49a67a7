import './parts/same_file.js';
import { render } from 'preact';
import { App, withPolyfills } from './app.js';
import { isRole } from './demo/roles.js';
import { isSaved } from './node.js';
import { keepPages } from './offline.js';
import { type Language, setLanguage } from './text.js';
import { html } from './view.js';

// An OpenID provider returns to the site's root, because a redirect URI cannot have a fragment.
const query = new URLSearchParams(location.search);
if (query.has('state') && (query.has('code') || query.has('error')) && !location.hash) {
  history.replaceState(null, '', `${location.pathname}#/wallet/login?${query}`);
}

// The back office names its language in its links.
const [, page, language] = /^(#.*)[?&]lang=(zh|en)$/.exec(location.hash) ?? [];
if (language) {
  setLanguage(language as Language);
  history.replaceState(null, '', page);
}

const place = document.getElementById('app');
const role = query.get('demo');
async function start(): Promise<void> {
  if (!place) return;
  const demo = isRole(role) && !isSaved && (await import('./pages_later.js').catch(() => null));
  place.textContent = '';
  render(demo ? html`<${demo.DemoRole} role=${role}><${App} /><//>` : html`<${App} />`, place);
}
withPolyfills(() => void start());
if (!isSaved) keepPages();
