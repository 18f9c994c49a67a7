// One result fills the screen, so that it can be read from two metres: two large characters, and a tick on a
// bright ground or a cross on a dark one. Nobody has to tell green from red, and waiting is dark, too.
import { showModal } from '../polyfills/elements.js';
import { languageNow, say } from '../text.js';
import { type View, html, useEffect, useState } from '../view.js';

/** `ask`: a question to the cashier. `wait`: nothing may be handed over yet. `back`: points were refunded. */
export type Look = 'ask' | 'wait' | 'good' | 'back' | 'bad';

const pictures: { [look in Look]: string } = {
  ask: '',
  wait: 'M5 12h.01M12 12h.01M19 12h.01',
  good: 'M3.5 13l5.5 5.5L20.5 6',
  back: 'M8.5 4.5 4 9l4.5 4.5M4 9h10.5a5 5 0 0 1 0 10H10',
  bad: 'M5 5l14 14M19 5L5 19',
};

interface Shown {
  look: Look;
  /** Up to five letters, or eight for `back`. Or up to four Chinese characters, of which the last two are large. */
  word?: string;
  /** What it is about: `拿铁 × 2` */
  title?: string;
  /** For tests: what became of something that was sent. */
  ticket?: Look;
  children?: unknown;
}

/** For somebody who holds the phone and looks at the customer. */
const feel = (look: Look): unknown =>
  look === 'good'
    ? navigator.vibrate?.(80)
    : look === 'bad' && navigator.vibrate?.([90, 60, 90, 60, 250]);

export const stopWord = (): string => say('核销失败', 'STOP');

const Headline = ({ word }: { word: string }): View =>
  languageNow() === 'zh'
    ? html`<h1 lang="zh"><span>${word.slice(0, -2)}</span>${word.slice(-2)}</h1>`
    : html`<h1 lang="en" class=${word.length > 4 ? 'long' : ''}>${word}</h1>`;

/** A second Escape would close the dialog, and Tab at its end would send the next scan to the address bar. */
function keepKeys(event: KeyboardEvent): void {
  const dialog = event.currentTarget as HTMLDialogElement;
  const last = [...dialog.querySelectorAll('button')].at(-1) ?? dialog;
  const isLeaving = event.key === 'Tab' && !event.shiftKey && event.target === last;
  if (!isLeaving && event.key !== 'Escape') return;
  event.preventDefault();
  dialog.focus();
}

export function Screen({ look, word = '', title, ticket, children }: Shown): View {
  const [place, setPlace] = useState<HTMLDialogElement | null>(null);
  useEffect(() => {
    if (place) showModal(place);
  }, [place]);
  // So that the keyboard and a screen reader are where something has changed.
  useEffect(() => {
    place?.focus();
    place?.scrollTo(0, 0); // opening it has scrolled to its first button
    if (place) feel(look);
  }, [place, look, word]);
  return html`<dialog
    class="screen is-${look}"
    data-screen=${look}
    data-ticket=${ticket}
    ref=${setPlace}
    tabindex="-1"
    aria-label=${word || say('兑换', 'Purchase')}
    onKeyDown=${keepKeys}
    onCancel=${(event: Event) => event.preventDefault()}
  >
    <div class="said" role=${look === 'bad' ? 'alert' : 'status'}>
      ${pictures[look] && html`<svg viewBox="0 0 24 24" aria-hidden="true">
        <path d=${pictures[look]} />
      </svg>`}
      ${word && html`<${Headline} word=${word} />`}
      ${word === stopWord() && html`<strong>${say('请勿交付', 'Keep the goods')}</strong>`}
      ${title && html`<h2>${title}</h2>`}
    </div>
    ${children}
  </dialog>`;
}
