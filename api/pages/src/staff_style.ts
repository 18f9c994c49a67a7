// A node's pages have two style sheets, of which one applies at a time: style.css, or staff.css.
import { rereadStyles } from './polyfills/elements.js';
import { useLayoutEffect } from './view.js';

let loaded: Promise<void> | undefined;

/** Only pages for staff request their sheet. A page that is one file already contains it. */
export async function loadStaffStyle(): Promise<void> {
  const link = document.querySelector<HTMLLinkElement>('link#staff-style');
  if (!link) return;
  loaded ??= new Promise((onload, onerror) =>
    Object.assign(link, { onload, onerror, href: link.dataset.href }),
  ).then(rereadStyles);
  await loaded;
}

function switchSheets(from: string, to: string): void {
  document.getElementById(to)?.setAttribute('media', 'all');
  document.getElementById(from)?.setAttribute('media', 'not all');
}

/** Applies staff.css as long as the calling view is shown. */
export function useStaffStyle(): void {
  useLayoutEffect(() => {
    switchSheets('public-style', 'staff-style');
    return () => switchSheets('staff-style', 'public-style');
  }, []);
}
