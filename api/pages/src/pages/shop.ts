// A shop: its counter for everybody who sells, and for its owner offers, weekly sales, tills and settlement.
import { useLive } from '../live.js';
import type { Refused } from '../node.js';
import { type MenuItem, menuLink } from '../parts/workplace.js';
import { demoKey } from '../parts/demo_key.js';
import { FailedCheck, Problems, Waiting } from '../parts/marks.js';
import { Pinning } from '../parts/pinning.js';
import { useScanner } from '../parts/scanner.js';
import { StaffFrame } from '../parts/staff_frame.js';
import { voteFirstNote } from '../parts/vote_first.js';
import { type Place, to } from '../route.js';
import { AwayFromCounter, Counter } from '../shop/counter.js';
import { Join } from '../shop/join.js';
import { Months } from '../shop/months.js';
import { EndingOffers, Offers } from '../shop/offers.js';
import { OfflineLimit, OnTrust, Unsold, useSettling } from '../shop/on_trust.js';
import { AskForKey } from '../shop/open.js';
import { type Sent, answersSoFar, useKept } from '../shop/outbox.js';
import { Sums, Today } from '../shop/sales.js';
import { Screen } from '../shop/screen.js';
import { SecondNode } from '../shop/second_node.js';
import { type Till, checkOpen, closeTill, openWith, tillNow } from '../shop/till.js';
import { Tills } from '../shop/tills.js';
import { Weeks } from '../shop/weeks.js';
import { nameOf } from '../shop/words.js';
import { say } from '../text.js';
import { type View, html, useAnswer, useEffect, useState } from '../view.js';

const rooms = (): (MenuItem & { name: string })[] => [
  { name: '', title: say('核销', 'Sell'), icon: 'M4 4h16v16H4zM8 8v8M12 8v8M16 8v8' },
  { name: 'offers', title: say('权益', 'Offers'), icon: 'M4 4h8l9 9-8 8-9-9zM8 8.5h1' },
  { name: 'sales', title: say('统计', 'Sales'), icon: 'M3 20v-8h6V4h6v5h6v11zM9 12v8M15 9v11' },
  { name: 'tills', title: say('设备管理', 'Devices'), icon: 'M6 3h12v18H6zM11 17h2' },
  { name: 'month', title: say('对账结算', 'Payouts'), icon: 'M3 5h18v14H3zM3 10h18M7 15h4' },
];

/** Who only sells has no other rooms. */
function roomLinks(till: Till, open: string): View[] {
  const readable = till.seesAll ? ['', 'sales', 'month'] : [];
  return rooms()
    .filter(({ name }) => till.mayManage || readable.includes(name))
    .map((room) =>
      menuLink(room.name ? to('shop', room.name) : to('shop'), room, room.name === open),
    );
}

interface Closed {
  detail: string;
  close: () => void;
}

function ClosedTill({ detail, close }: Closed): View {
  useScanner({ take: () => undefined }); // so that a scan does not press the button
  return html`<${Screen} look="bad" word=${say('已停用', 'OFF')}>
    <p>${detail}</p>
    <${Unsold} />
    <button class="key primary" onClick=${close}>${say('移除本机密钥', 'Remove this key')}</button>
  <//>`;
}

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
  const signOut = html`<button class="actions" onClick=${close}>
    ${say('退出并移除本机密钥', 'Sign out and remove the key')}
  </button>`;
  return html`<div>
    <h1>${rooms().find(({ name }) => name === room)?.title}</h1>
    ${room !== '' && html`<${AwayFromCounter} />`}
    ${room === 'offers' && html`<${Offers} ...${shown} />`}
    ${room === 'sales' && html`<${Weeks} till=${till} />`}
    ${room === 'tills' && html`<${Tills} ...${shown} />`}
    ${room === 'month' && html`<${Months} ...${shown} />`}
    ${room === '' && till.voteFirst && html`${voteFirstNote(till.voteFirst)}${signOut}`}
    ${room === '' && !till.voteFirst && html`<${Counter} till=${till} kept=${kept}>
      ${(sent: (id: string) => void) => html`<div>
        <${OnTrust} till=${till} />
        <${Pinning} />
        ${till.mayManage && html`<${EndingOffers} till=${till} version=${acts} />`}
        <${Sums} till=${till} version=${version} />
        <${Today} till=${till} version=${version} sent=${sent} />
        <${OfflineLimit} till=${till} />
        <${SecondNode} />
        ${!till.mayManage && html`<${Offers} till=${till} version=${version} done=${null} />`}
        ${signOut}
      </div>`}
    <//>`}
  </div>`;
}

const reopenMs = 5_000;

/** The demo hands its key over once, so a halt must not lose it. */
let keyAwaitingLedger: Uint8Array | null = null;

const showsHalt = (problem?: { code?: string } | null): boolean =>
  /^(no_leader|stopped_at_block)$/.test(problem?.code ?? '');

async function opened(place: Place): Promise<{ till: Till | null }> {
  const secret = (await demoKey(place)) ?? keyAwaitingLedger;
  keyAwaitingLedger = null;
  if (secret)
    await openWith(secret, false).catch((error: Refused) => {
      if (showsHalt(error.problem)) keyAwaitingLedger = secret;
      throw error;
    });
  return tillNow();
}

export default function Page(place: Place): View {
  const [room = '', shop = ''] = place.rest;
  const [version, setVersion] = useState(0);
  const kept = useKept();
  const { value, problem, check } = useAnswer('till', () => opened(place), version);
  const again = (): void => setVersion(version + 1);
  const isHalted = showsHalt(problem);
  const isSilent = isHalted || problem?.status === 0;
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
    again();
  };
  const isJoining = room === 'join' && shop;
  const till = isJoining ? null : value?.till;
  const known = rooms().some(({ name }) => name === room) ? room : '';
  const framed = (screen: View): View => html`<${StaffFrame}
    name="desk shop"
    product=${say('碳迹收银台', 'Tanji till')}
    owner=${till && nameOf(till)}
    links=${till && roomLinks(till, known)}
    path=${place.rest}
  >
    ${screen}
  <//>`;
  if (isJoining) return framed(html`<${Join} shop=${shop} opened=${joined} />`);
  if (till) return framed(html`<${Desk} till=${till} kept=${kept} room=${known} close=${close} />`);
  if (problem?.code === 'closed')
    return framed(html`<${ClosedTill} detail=${problem.detail} close=${close} />`);
  return framed(html`<div>
    <h1>${say('商户收银台', 'Merchant till')}</h1>
    <${Counter} till=${null} kept=${kept} />
    ${(value ?? problem) && html`<${Unsold} />`}
    ${value && html`<${AskForKey} opened=${again} />`}
    ${isHalted && html`<p class="note" role="alert">
      ${say(
        '账本暂停更新。为避免重复核销或付款，收银台不使用旧数据，账本恢复后将自动打开。',
        'The ledger is not updating. The till opens when it resumes, because old data could make you sell or pay twice.',
      )}
    </p>`}
    ${problem && !isHalted && html`
      <${Problems} problem=${problem} />
      <button class="primary" onClick=${again}>${say('重试', 'Try again')}</button>
    `}
    ${check && html`<${FailedCheck} check=${check} />`}
    ${(value ?? problem ?? check) ? html`<${Pinning} />` : Waiting()}
  </div>`);
}
