// The elder mode (长辈版). elder.css enlarges every screen, and hides what has the attribute `data-advanced`.
import { inEverydayWords } from '../../../js/src/app/everyday.js';
import { recall, remember } from '../memory.js';
import { say } from '../text.js';
import { type View, html, useLayoutEffect } from '../view.js';

let isOn = recall('elder') !== null;

export const isElder = (): boolean => isOn;

/** The public pages keep their size. */
export function useElderStyle(): void {
  useLayoutEffect(() => {
    document.documentElement.classList.toggle('elder', isOn);
    return () => document.documentElement.classList.remove('elder');
  }, [isOn]);
}

export function ElderSwitch({ redraw }: { redraw: () => void }): View {
  const toggle = (): void => {
    isOn = !isOn;
    remember('elder', isOn ? 'on' : null);
    redraw();
  };
  return html`<button class="w-mode" onClick=${toggle}>
    <span>${isOn ? say('标准版', 'Standard') : say('长辈版', 'Easy mode')}</span>
  </button>`;
}

/** The text with everyday words in the elder mode. Not for texts that contain a name. */
export const plainly = (text: string): string => (isOn ? inEverydayWords(text) : text);

export const sayPlainly = (zh: string, en: string): string => plainly(say(zh, en));
