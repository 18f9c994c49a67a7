// Three buttons on the first page of `tanjid demo --city`: open an account, link a metro card, and ride.
// The gateways are real. Only the metro's app is pretended, by the demo's routes below demo/metro/.
import { toHex } from '../../../js/src/bytes.js';
import { type Refusal, connect } from '../../../js/src/client.js';
import { type About, type Gateway, openGateway } from '../../../js/src/gateway.js';
import { sha256Hex } from '../../../js/src/hash.js';
import type { Wallet } from '../../../js/src/wallet.js';
import { nodeAddress } from '../node.js';
import { Problems } from '../parts/marks.js';
import { useQuestion } from '../parts/question.js';
import { to } from '../route.js';
import { count, say } from '../text.js';
import { type View, html, useAnswer, useEffect, useLast, useState } from '../view.js';
import { begin, keep, ownKeyFile, request, walletNow } from '../wallet/session.js';
import { told, useWork } from '../wallet/work.js';

interface Person {
  wallet: Wallet;
  /** The ID of the metro's live link. */
  link: string | undefined;
  points: number;
}

const gateways = new WeakMap<Wallet, Gateway>();

function gatewayOf(wallet: Wallet, address: string): Gateway {
  const gateway = gateways.get(wallet) ?? openGateway(wallet, { url: new URL(address, nodeAddress()).href, request });
  gateways.set(wallet, gateway);
  return gateway;
}

/** Null also for the stored wallet of an earlier demo. */
async function personNow(address: string): Promise<{ person: Person | null }> {
  const { wallet } = await walletNow();
  const home = await wallet?.home().catch((refusal: Refusal) => {
    if (refusal.problem.retryable) throw refusal;
  });
  if (!wallet || !home) return { person: null };
  const { links } = await gatewayOf(wallet, address).me().catch((refusal: Refusal) => {
    if (refusal.code !== 'account_unknown') throw refusal;
    return { links: [] };
  });
  const link = links.find(({ provider, ended }) => provider === 'metro' && !ended)?.id;
  const points = Number(home.points.find(({ programme }) => programme === 'green-points')?.available ?? 0);
  return { person: { wallet, link, points } };
}

async function signUp(address: string): Promise<void> {
  const gateway = gatewayOf(await begin('', toHex(crypto.getRandomValues(new Uint8Array(32)))), address);
  keep(true);
  const [{ policy }] = await Promise.all([gateway.about(), gateway.login({ login: 'demo' })]);
  await gateway.signUp({ policy: policy.digest, over_14: true });
}

/** The card's name follows from the private key, so it is unguessable and needs no storage. Never retried: each call is a ride. */
function askMetroApp<Reply>(action: 'ticket' | 'ride'): Promise<Reply> {
  const path = `demo/metro/${sha256Hex(`demo card\n${ownKeyFile()}`)}/${action}`;
  return connect([nodeAddress()], request, 0).call(path, { 'Content-Type': 'application/json' }, '{}');
}

/** The demo's terms have a Chinese and an English paragraph. */
function inOwnLanguage(terms: string): string {
  const [zh = '', en, ...more] = terms.trim().split('\n\n');
  return en && !more.length ? say(zh, en) : terms.trim();
}

function Policy({ address }: { address: string }): View {
  const gateway = connect([new URL(address, nodeAddress()).href], request, 0);
  const { value, problem } = useAnswer('policy', () => told(gateway.call<About>('/v1/gateway', {})));
  return html`<details>
    <summary>${say('开通即表示已满 14 周岁，并同意隐私政策', 'By opening an account, you confirm that you are 14 or older and accept the privacy policy')}</summary>
    ${problem ? html`<${Problems} problem=${problem} />` : html`<p>${inOwnLanguage(value?.policy.text ?? '')}</p>`}
  </details>`;
}

function Status({ person, isRiding }: { person: Person | null; isRiding: boolean }): View {
  if (!person) return say('一分钟体验碳普惠。这是演示账户，密钥保存在本浏览器。', 'Try it in a minute. The key of your demo account stays in this browser.');
  if (!person.link) return say('碳账户已开通。绑定乘车码后，坐地铁就有积分。', 'Your account is open. Link a metro card to earn points.');
  if (isRiding) return say('已乘车 12 公里，正在报送和核查…', 'You rode 12 km. The ride is being reported and verified…');
  if (!person.points) return say('乘车码已绑定，去坐一趟吧。', 'The card is linked. Now take a ride.');
  return html`${say('您有 ', 'You have ')}<b data-points>${count(person.points)}</b>${say(' 绿色积分。', ' green points. ')}
    <a href=${to('wallet')}>${say('去换杯咖啡', 'Get a coffee')}</a><br />
    <small>${say(
      '减排量的 2% 计入修正储备，用于日后更正，因此钱包里的克数略少。积分不受影响。',
      'The wallet shows 2% fewer grams than a ride saves: they go to a reserve for later corrections. Points are not reduced.',
    )}</small>`;
}

export function Newcomer({ address }: { address: string }): View {
  const [version, setVersion] = useState(0);
  const [pointsAtRide, setPointsAtRide] = useState<number | null>(null);
  const refresh = (): void => setVersion((now) => now + 1);
  const { value, problem } = useAnswer('person', () => told(personNow(address)), version);
  const known = useLast('person', value);
  const person = known?.person ?? null;
  useEffect(() => person?.wallet.follow(({ type }) => type === 'activity.attest' && refresh()), [person?.wallet]);
  const { isBusy, fault, run } = useWork();
  const { ask, asked } = useQuestion();

  async function link({ wallet }: Person): Promise<void> {
    const gateway = gatewayOf(wallet, address);
    const terms = await gateway.preview((await askMetroApp<{ ticket: string }>('ticket')).ticket);
    ask({
      title: say(`演示地铁 App：绑定尾号 ${terms.hint} 的乘车码`, `Demo metro app: link the card ending in ${terms.hint}`),
      text: inOwnLanguage(terms.text),
      button: say('同意并绑定', 'Agree and link'),
      act: () => told(gateway.consent(terms)).then(refresh).then(() => ''),
    });
  }

  async function unlink(wallet: Wallet, id: string): Promise<void> {
    await gatewayOf(wallet, address).unlink(id);
    setPointsAtRide(null);
    refresh();
  }

  async function ride({ points }: Person): Promise<void> {
    const { results } = await askMetroApp<{ results: string[] }>('ride');
    if (results[0] !== 'accepted') throw new Error(say(`这次乘车未计入：${results[0]}`, `The ride does not count: ${results[0]}`));
    setPointsAtRide(points);
  }

  const steps: [string, () => Promise<unknown>][] = [
    [say('开通碳账户', 'Open an account'), () => signUp(address).then(refresh)],
    [say('绑定乘车码', 'Link a metro card'), async () => person && link(person)],
    [say('坐一次地铁', 'Ride the metro'), async () => person && ride(person)],
  ];
  const next = !person ? 0 : person.link ? 2 : 1;
  const linkId = person?.link;
  return html`<section class="newcomer" aria-label=${say('亲自体验', 'Try it yourself')}>
    <ol>
      ${steps.map(
        ([title, act], n) => html`<li>
          <button class=${n === next ? '' : 'quiet'} disabled=${!known || isBusy || n !== next} onClick=${() => run(act)}>
            ${title}
          </button>
        </li>`,
      )}
    </ol>
    <p role="status"><${Status} person=${person} isRiding=${person?.points === pointsAtRide} /></p>
    ${!person && html`<${Policy} address=${address} />`}
    ${linkId && html`<button class="plain" disabled=${isBusy} onClick=${() => run(() => unlink(person.wallet, linkId))}>${say('解绑乘车码', 'Unlink the card')}</button>`}
    ${problem && html`<${Problems} problem=${problem} />`}${fault}${asked}
  </section>`;
}
