// Customers whose answer had not come when the next one was served. Their goods still wait for it.
import { clock, say } from '../text.js';
import { type View, html } from '../view.js';
import { type Sent, forget } from './outbox.js';
import { describe, wordOf } from './result.js';
import type { Look } from './screen.js';

const lookOf = ({ answer }: Sent): Look => (!answer ? 'wait' : answer.problem ? 'bad' : 'good');

export function Earlier({ kept, show }: { kept: Sent[]; show: (sent: Sent) => void }): View {
  if (!kept.length) return null;
  return html`<section>
    <h2>${say('待处理订单', 'Pending orders')}</h2>
    <ul class="rows">
      ${kept.map((sent) => {
        const look = lookOf(sent);
        return html`<li key=${sent.id} data-earlier=${look}>
          <time>${clock(sent.signed)}</time>
          <span><b>${describe(sent)}</b></span>
          <button class="stamp ${look}" onClick=${() => show(sent)}>${wordOf(sent, look)}</button>
          ${sent.answer && html`<button onClick=${() => forget(sent)}>
            ${say('知道了', 'Dismiss')}
          </button>`}
        </li>`;
      })}
    </ul>
  </section>`;
}
