// Keeps the reader's position on each page: how far it was scrolled, and what its lists had loaded. Back restores
// it, and a link opens the page afresh. Browsers cannot do this themselves, because the rows arrive later.
import { useState } from '../view.js';

interface Position {
  top: number;
  lists: Map<string, unknown>;
}

const positionsMax = 30;
const positions = new Map<string, Position>();
let current: Position = { top: 0, lists: new Map() };

/** A reward's sheet has an address, but lies over its list. */
const pageAt = (url: string): string =>
  new URL(url).hash.replace(/^(#\/wallet\/rewards)\/.*/, '$1').replace(/#?\/?$/, '');

/** `useState` for what a list shows. `name` is unique on the page. */
export function useKept<T>(name: string, initial: T): [T, (value: T) => void] {
  const [value, setValue] = useState((current.lists.get(name) as T | undefined) ?? initial);
  current.lists.set(name, value);
  return [value, setValue];
}

/** After a change, earlier pages open afresh, so that its result is in view. */
export const forgetPositions = (): void => positions.clear();

/** Call it once, before the first render. `onNewPage` is not called if only a filter changes. */
export function keepPositions(onNewPage?: () => void): void {
  history.scrollRestoration = 'manual';
  // Scrolls while the page grows, until it is long enough or the reader takes over.
  const growth = new ResizeObserver(() => {
    scrollTo(0, current.top);
    if (scrollY >= current.top - 1) growth.disconnect();
  });
  for (const name of ['wheel', 'pointerdown', 'keydown', 'hashchange'])
    addEventListener(name, () => growth.disconnect(), { passive: true });
  let link: HTMLAnchorElement | null = null;
  addEventListener('click', ({ target }) => (link = (target as Element).closest('a:not(.w-back)')));
  addEventListener('hashchange', ({ oldURL, newURL }) => {
    const [from, to] = [pageAt(oldURL), pageAt(newURL)];
    const known = link?.href === newURL ? undefined : positions.get(to);
    link = null;
    if (from.split('?')[0] === to.split('?')[0]) return;
    positions.delete(from);
    positions.set(from, { ...current, top: scrollY });
    for (const old of [...positions.keys()].slice(0, -positionsMax)) positions.delete(old);
    current = known ?? { top: 0, lists: new Map() };
    onNewPage?.();
    if (known) growth.observe(document.body);
  });
}
