// The verifier console as a page of the back office, whose session it shares.
import '../polyfills/functions.js';
import '../parts/same_file.js';
import '../sentences.js';
import { render } from 'preact';
import { chooseNode } from '../node.js';
import { type GatewayInfo, get } from '../office/api.js';
import { withPolyfills } from '../polyfills/elements.js';
import { html } from '../view.js';

async function start(place: HTMLElement): Promise<void> {
  const about = await get<GatewayInfo>('v1/gateway');
  chooseNode(about.office.node);
  // Only now, because the node's client takes its address when it loads.
  const { Console } = await import('./frame.js');
  place.textContent = '';
  render(html`<${Console} about=${about} />`, place);
}

const place = document.getElementById('app');
if (place)
  withPolyfills(
    () => void start(place).catch((error: Error) => (place.textContent = error.message)),
  );
