import '../polyfills/functions.js';
import '../parts/same_file.js';
import '../sentences.js';
import { render } from 'preact';
import { enterDemoOffice } from '../demo/office.js';
import { withPolyfills } from '../polyfills/elements.js';
import { html } from '../view.js';
import { Office } from './frame.js';

const place = document.getElementById('app');
async function start(): Promise<void> {
  if (!place) return;
  const office = html`<${Office} />`;
  const page = await enterDemoOffice(office).catch(() => office); // the login form reports an unreachable gateway
  place.textContent = '';
  render(page, place);
}
withPolyfills(() => void start());
