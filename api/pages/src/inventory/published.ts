// Where the factor of a line is from. A row of a factor set has the name of its publication.
import type { FactorSet } from '../formula.js';
import { to } from '../route.js';
import { translated } from '../translations.js';
import { type View, html, useJson } from '../view.js';
import { isRow } from './usual.js';

function Publication({ from }: { from: string }): View {
  const [ref = '', name = ''] = from.split('/');
  const { value } = useJson<FactorSet>(`v1/factors/${encodeURIComponent(ref)}`);
  const source = value?.rows.find(({ row }) => row === name)?.source;
  const title = value?.sources.find((each) => each.source === source)?.title;
  return html`<a href=${to('factors', ref)} title=${from}>${title ? translated(title) : from}</a>`;
}

export const FactorFrom = ({ from }: { from: string }): View =>
  isRow(from) ? html`<${Publication} from=${from} />` : html`<bdi>${from}</bdi>`;
