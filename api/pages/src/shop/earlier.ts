// Customers whose answer had not come when the next one was served. Their goods still wait for it.
import { clock, say } from '../text.js';
import { type View, html } from '../view.js';
import { type Sent, forget } from './outbox.js';
import { describe, useRefunded, wordOf } from './result.js';
import type { Look } from './screen.js';
import type { Till } from './till.js';

const lookOf = ({ answer }: Sent): Look => (!answer ? 'wait' : answer.problem ? 'bad' : 'good');

interface Pending {
  till: Till | null;
  show: (sent: Sent) => void;
}

function Row({ sent, till, show }: Pending & { sent: Sent }): View {
  const look = useRefunded(sent, till) ? 'bad' : lookOf(sent);
  return html`<li data-earlier=${look}>
    <time>${clock(sent.signed)}</time>
    <span><b>${describe(sent)}</b></span>
    <button class="stamp ${look}" onClick=${() => show(sent)}>${wordOf(sent, look)}</button>
    ${sent.answer && html`<button onClick=${() => forget(sent)}>
      ${say('知道了', 'Dismiss')}
    </button>`}
  </li>`;
}

export function Earlier({ kept, ...pending }: Pending & { kept: Sent[] }): View {
  if (!kept.length) return null;
  return html`<section>
    <h2>${say('待处理订单', 'Pending orders')}</h2>
    <ul class="rows">
      ${kept.map((sent) => html`<${Row} key=${sent.id} sent=${sent} ...${pending} />`)}
    </ul>
  </section>`;
}
