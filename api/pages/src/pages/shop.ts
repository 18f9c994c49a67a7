// A shop: its counter for everybody who sells, and for its owner offers, weekly sales, tills and settlement.
import { useLive } from '../live.js';
import { demoKey } from '../parts/demo_key.js';
import { Problems, Waiting } from '../parts/marks.js';
import { type Place, to } from '../route.js';
import { Counter } from '../shop/counter.js';
import { Join } from '../shop/join.js';
import { Months } from '../shop/months.js';
import { EndingOffers, Offers } from '../shop/offers.js';
import { OnTrust, Unsold, useSettling } from '../shop/on_trust.js';
import { AskForKey } from '../shop/open.js';
import { type Sent, answersSoFar, useKept } from '../shop/outbox.js';
import { Sums, Today } from '../shop/sales.js';
import { Screen } from '../shop/screen.js';
import { type Till, checkOpen, closeTill, openWith, tillNow } from '../shop/till.js';
import { Tills } from '../shop/tills.js';
import { Weeks } from '../shop/weeks.js';
import { nameOf } from '../shop/words.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';

const rooms = (): [name: string, title: string][] => [
  ['', say('核销', 'Sell')],
  ['offers', say('权益', 'Offers')],
  ['sales', say('统计', 'Sales')],
  ['tills', say('设备管理', 'Devices')],
  ['month', say('对账结算', 'Payouts')],
];

/** Who only sells has no other rooms. */
function Rooms({ till, open }: { till: Till; open: string }): View {
  if (!till.seesAll) return null;
  const shown = rooms().filter(([name]) => till.mayManage || ['', 'sales', 'month'].includes(name));
  return html`<p class="rooms">
    ${shown.map(
      ([name, title]) => html`<a
        href=${name ? to('shop', name) : to('shop')}
        aria-current=${name === open ? 'page' : null}
      >
        ${title}
      </a>`,
    )}
  </p>`;
}

interface Closed {
  detail: string;
  close: () => void;
}

const ClosedTill = ({ detail, close }: Closed): View => html`<${Screen}
  look="bad"
  word=${say('已停用', 'OFF')}
>
  <p>${detail}</p>
  <${Unsold} />
  <button class="key" onClick=${close}>${say('移除本机密钥', 'Remove this key')}</button>
<//>`;

const lookAgainMs = 30_000;

/** Asks from time to time whether the owner has ended this till. */
function useEnd({ key }: Till): string {
  const [times, setTimes] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTimes((n) => n + 1), lookAgainMs);
    return () => clearInterval(timer);
  }, []);
  const { problem } = useAnswer(`open ${key}`, () => checkOpen(key), times);
  return problem?.code === 'closed' ? problem.detail : '';
}

interface Open {
  till: Till;
  kept: Sent[];
  room: string;
  close: () => void;
}

function Desk({ till, kept, room, close }: Open): View {
  const [acts, setActs] = useState(0);
  const version = useLive().version + answersSoFar() + acts;
  const done = (): void => setActs((n) => n + 1);
  const end = useEnd(till);
  useSettling(till, done);
  if (end) return html`<${ClosedTill} detail=${end} close=${close} />`;
  const shown = { till, version, done };
  return html`<div>
    <h1>${nameOf(till)}</h1>
    <${Rooms} till=${till} open=${room} />
    ${room === 'offers' && html`<${Offers} ...${shown} />`}
    ${room === 'sales' && html`<${Weeks} till=${till} />`}
    ${room === 'tills' && html`<${Tills} ...${shown} />`}
    ${room === 'month' && html`<${Months} ...${shown} />`}
    ${room === '' && html`<${Counter} till=${till} kept=${kept}>
      ${(sent: (id: string) => void) => html`<div>
        ${till.mayManage && html`<${EndingOffers} till=${till} version=${acts} />`}
        <${Sums} till=${till} version=${version} />
        <${Today} till=${till} version=${version} sent=${sent} />
        <${OnTrust} till=${till} />
        ${!till.mayManage && html`<${Offers} till=${till} version=${version} done=${null} />`}
        <button class="quiet" onClick=${close}>
          ${say('退出并移除本机密钥', 'Sign out and remove the key')}
        </button>
      </div>`}
    <//>`}
  </div>`;
}

const reopenMs = 5_000;

async function opened(place: Place): Promise<{ till: Till | null }> {
  const secret = await demoKey(place);
  if (secret) await openWith(secret, false);
  return tillNow();
}

export default function Page(place: Place): View {
  const [room = '', shop = ''] = place.rest;
  const [version, setVersion] = useState(0);
  const kept = useKept();
  const { value, problem } = useAnswer('till', () => opened(place), version);
  const again = (): void => setVersion(version + 1);
  const isSilent = problem?.status === 0;
  useEffect(() => {
    const timer = isSilent && setTimeout(again, reopenMs);
    return () => clearTimeout(timer || undefined);
  }, [problem]);
  const close = (): void => {
    closeTill();
    again();
  };
  const joined = (): void => {
    location.hash = to('shop');
  };
  if (room === 'join' && shop)
    return html`<div class="desk"><${Join} shop=${shop} opened=${joined} /></div>`;
  if (value?.till) {
    const known = rooms().some(([name]) => name === room) ? room : '';
    return html`<div class="desk">
      <${Desk} till=${value.till} kept=${kept} room=${known} close=${close} />
    </div>`;
  }
  if (problem?.code === 'closed')
    return html`<div class="desk"><${ClosedTill} detail=${problem.detail} close=${close} /></div>`;
  return html`<div class="desk">
    <h1>${say('商户收银台', 'Merchant till')}</h1>
    <${Counter} till=${null} kept=${kept} />
    ${(value ?? problem) && html`<${Unsold} />`}
    ${value && html`<${AskForKey} opened=${again} />`}
    ${problem && html`
      <${Problems} problem=${problem} />
      <button onClick=${again}>${say('重试', 'Try again')}</button>
    `}
    ${!value && !problem && Waiting()}
  </div>`;
}
