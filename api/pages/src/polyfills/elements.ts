// <dialog> and :has() for browsers without them. Only those load the libraries. Every browser with :has() has <dialog>.
import { letBackClose } from '../parts/back.js';

let libraries: typeof import('./libraries.js') | undefined;

/** Calls `start` at once in a new browser. An old one starts even if the libraries do not load, and looks plainer. */
export function withPolyfills(start: () => void): void {
  if (CSS.supports('selector(:has(a))')) return start();
  document.documentElement.classList.add('old-browser');
  void import('./libraries.js')
    .then((loaded) => (libraries = loaded).emulateHas(document))
    .finally(start);
}

/** The emulation of :has() does not notice a style sheet that loads later. */
export const rereadStyles = (): void => libraries?.emulateHas(document);

/** Opens the dialog, unless it is open. */
export function showModal(dialog: HTMLDialogElement): void {
  if (!dialog.showModal) libraries?.dialogs.registerDialog(dialog);
  if (dialog.open) return;
  dialog.showModal();
  letBackClose(dialog);
}
