// Labels synthetic data on whatever is seen without the page header: the wall, certificates and shared pictures.
// A ledger declares such data in its name. That is part of the genesis file, so the label also works offline.
import type { Bilingual } from '../text.js';
import { type View, html } from '../view.js';
import { useTrust } from './trust_bar.js';

export const isSyntheticName = (name?: Bilingual): boolean =>
  /合成数据|SYNTHETIC/.test(`${name?.zh} ${name?.en}`);

export const useSynthetic = (): boolean => isSyntheticName(useTrust().value?.genesis.name);

/** In both languages, because it is printed and photographed. */
export const SyntheticLabel = (): View => html`<p class="synthetic">
  <span lang="zh">演示 · 合成数据</span> <span lang="en">Demo · synthetic data</span>
</p>`;
