// A ledger in which nothing was saved yet: a city at night that waits for its first lamp.
import { House } from '../parts/lamps.js';
import { useTrust } from '../parts/trust_bar.js';
import { regionName, regionOver } from '../regions.js';
import { say } from '../text.js';
import { type View, html } from '../view.js';

export function Opening(): View {
  const { value: known } = useTrust();
  const place = regionOver(known?.genesis.members.map(({ region }) => region) ?? []);
  const name = place && place !== 'CN' ? regionName(place) : '';
  return html`<div>
    <h1 class="finding">
      <span>
        ${say(
          `${name}${name && '的'}碳账本开张了，`,
          `${name ? `${name} has` : 'This is'} a new ledger for CO₂.`,
        )}
      </span>
      ${' '}
      <span>${say('第一盏灯还没有亮。', 'Its first lamp is still dark.')}</span>
    </h1>
    <p class="big">
      ${say('第一批绿色出行核实并公布以后，', 'It goes on when the first rides ')}
      <wbr />
      ${say('它就会亮起来。', 'have been verified and published.')}
    </p>
  </div>`;
}

const windows = [20, 32, 24, 40, 28, 36, 16];

export const DarkCity = (): View => html`<ul class="months" aria-hidden="true">
  ${windows.map((lit) => html`<li><${House} lit=${lit} wide=${4} /></li>`)}
</ul>`;
