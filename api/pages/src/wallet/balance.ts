// The points of an account: what it has, what comes next, and what expires next.
import type { DayPoints, Home, Rides } from '../../../js/src/contract.js';
import { countOf } from '../activities.js';
import { to } from '../route.js';
import { count, say, titleOf } from '../text.js';
import { type View, html } from '../view.js';
import { dayName, gramsOf } from './words.js';

/** `1月1日到期 5,198`, or `5,198 on 1 January`. */
const onDay = (next: DayPoints, zh: string): string =>
  say(`${dayName(next.on)}${zh} ${count(next.points)}`, `${count(next.points)} on ${dayName(next.on)}`);

function Points({ title, programme, available, pending, held, next_available, next_expiring }: Home['points'][0]): View {
  const coming = next_available ? onDay(next_available, '到账') : pending !== '0' ? count(pending) : '';
  return html`<li>
    <h2>${titleOf(title, programme)}</h2>
    <strong data-balance=${programme}>${count(available)}</strong>
    ${held !== '0' && html`<small>${say(`已预留 ${count(held)}`, `${count(held)} reserved`)}</small>`}
    ${coming && html`<small>${say(next_available ? coming : `即将到账 ${coming}`, `Coming: ${coming}`)}</small>`}
    ${next_expiring && html`<small>${say('', 'Expiring next: ')}${onDay(next_expiring, '到期')}</small>`}
  </li>`;
}

export const Balance = ({ home }: { home: Home }): View =>
  html`<ul class="purse">${home.points.map((each) => html`<${Points} ...${each} />`)}</ul>`;

/** Rides that have no points yet. */
export function Waiting({ home }: { home: Home }): View {
  const rides = home.waiting ?? [];
  if (!rides.length) return null;
  const row = (ride: Rides): View => html`<li>
    <span>${countOf(ride.methodology, ride.records)}</span>
    <span class="amount">${gramsOf(ride.ug)}</span>
    <small>
      ${ride.corrects && `${say('更正此前的记录，只补扣差额', 'corrects earlier records: only the difference will count')} · `}
      ${titleOf(ride.provider_name, ride.provider)} · ${dayName(ride.day)} ·${' '}
      <a href=${to('batches', ride.batch)}>${say('看怎么算的', 'See how it was computed')}</a>
    </small>
  </li>`;
  return html`<section>
    <h2>${say('等待核查', 'Waiting for a verifier')}</h2>
    <ul class="lines">${rides.map(row)}</ul>
    ${home.waiting_more && html`<p class="soft">${say('可能还有更多，稍后会显示。', 'There may be more. They will show later.')}</p>`}
  </section>`;
}
