// Enters a role of `tanjid demo --city` with the throw-away keys of /demo/roles, which no other node serves.
import { toHex } from '../../../js/src/bytes.js';
import type { Sale } from '../../../js/src/contract.js';
import type { State } from '../../../js/src/types.js';
import { recallJson } from '../memory.js';
import { type Page, askJson, nodeAddress } from '../node.js';
import { readKeyFile } from '../parts/key.js';
import { Problems, Waiting } from '../parts/marks.js';
import { pinned } from '../proof/first_use.js';
import { routeOf, to, withFilter } from '../route.js';
import { forget, kept } from '../shop/outbox.js';
import { tillNow } from '../shop/till.js';
import { languageNow, say } from '../text.js';
import { credentialsIn, openWith } from '../verifier/session.js';
import { type View, html, useAnswer } from '../view.js';
import { closingFilesOfShop, monthsWithShop } from './finance.js';
import { withGuide } from './guide.js';
import type { Role } from './roles.js';

type Entry = {
  [
    name in
      'account' | 'key' | 'code' | 'order' | 'token' | 'apiKey' | 'office' | 'proposal' | 'app'
  ]?: string;
} & { shopKey?: string };

const goTo = (hash: string): void => history.replaceState(null, '', hash);

/** Wallet and till take a demo's key from the address. */
function passOn(page: string, values: Entry): void {
  if (!location.hash) goTo(to(page));
  if (routeOf(location.hash).name !== page) return;
  for (const [name, value] of Object.entries(values)) goTo(withFilter(name, value));
}

/** Calls `prepare` once for each such element that appears, so the pages need no code for the demo. */
function onEach<Found extends Element>(selector: string, prepare: (found: Found) => void): void {
  const prepared = new WeakSet<Element>();
  new MutationObserver(() => {
    for (const found of document.querySelectorAll<Found>(selector)) {
      if (!prepared.has(found)) prepare(found);
      prepared.add(found);
    }
  }).observe(document.body, { childList: true, subtree: true });
}

function chooseFiles(input: HTMLInputElement, files: File[]): void {
  const chosen = new DataTransfer();
  files.forEach((file) => chosen.items.add(file));
  input.files = chosen.files;
  input.dispatchEvent(new Event('change'));
}

/** Chooses the key file wherever a vote asks for one. */
function chooseKeyFile(key: string): void {
  onEach<HTMLInputElement>('[data-signer] [type=file]', (input) =>
    chooseFiles(input, [new File([key], 'registry.key')]),
  );
}

/** The shop's files take the place of the browser's file dialog. */
function offerClosingFiles(shopKey: string): void {
  onEach<HTMLInputElement>('.shop [name=proposal]', (input) => {
    input.onclick = (event) => {
      event.preventDefault();
      void pinned()
        .then(({ ledger }) => closingFilesOfShop(ledger, shopKey))
        .then((files) => chooseFiles(input, files));
    };
  });
}

/** Opens a batch's records, and drafts a statement of what a visitor can check. */
function prepareVerdict(): void {
  onEach<HTMLDetailsElement>('.batch details.record', (record) => (record.open = true));
  onEach<HTMLTextAreaElement>('.batch textarea[name=reason][required]', (statement) => {
    statement.value = say(
      '演示：浏览器已重新计算全部记录，本人查看了时间和里程是否合理。未与报送方的文件核对。',
      "Demo: the browser recomputed every record, and I checked that times and distances are plausible. I compared no provider's files.",
    );
  });
}

/** The wallet fills the screen, so the bar would push its lowest buttons off. */
function fitWalletBelowBar(): void {
  onEach<HTMLElement>('main.wallet', (wallet) => {
    const fit = (): void => void (wallet.style.minHeight = `${innerHeight - wallet.offsetTop}px`);
    addEventListener('resize', fit);
    fit();
  });
}

function enterApiKey(apiKey: string): void {
  onEach<HTMLInputElement>('[data-open=samples] [name=key]', (input) => {
    input.value = apiKey;
    input.form?.querySelector('button')?.click();
  });
}

/** Asks the ledger, so it does not matter who did the task, or in which tab. */
async function isDone(
  role: Role,
  { account = '', key = '', order, proposal }: Entry,
): Promise<boolean> {
  if (role === 'official')
    return (await askJson<{ state: string }>(`v1/proposals/${proposal}`)).state !== 'open';
  if (role === 'verifier') {
    const { data } = await askJson<Page<object>>('v1/activities?state=submitted&provider=wallet');
    return data.every((batch) => 'grants' in batch);
  }
  if (role === 'finance') return (await monthsWithShop()).some(({ closing }) => closing);
  if (role === 'cashier') {
    const { till } = await tillNow();
    // The customer would see each read of the order under "Who has read my data". Sales name no account.
    const sales = await till?.read<Page<Sale>>(`/v1/sales?merchant=${till.shop}&limit=100`);
    return !!sales?.data.some(({ redemption }) => redemption === order);
  }
  const { hasEntry, hasOrderSinceNewKey } = await import('../pages/wallet.js');
  const riderSeed = readKeyFile(key);
  if (riderSeed && role === 'two_apps') return hasOrderSinceNewKey(account, toHex(riderSeed));
  if (riderSeed) return hasEntry(account, toHex(riderSeed), 'credit.retire');
  const own = recallJson<State>('wallet');
  return !!own?.account && hasEntry(own.account, own.seed, 'redemption.reserve');
}

const isOnDemoMachine = (): boolean => ['127.0.0.1', 'localhost'].includes(location.hostname);

/** Another node's wallet, which has its own origin and key. A demo node serves it on the port below its peer port. */
async function secondApp(): Promise<string | undefined> {
  const { data } = await askJson<Page<{ voters: { address: string }[] }>>('v1/memberships');
  const ports = (data[0]?.voters ?? []).map(({ address }) => Number(address.split(':')[1]) - 1);
  const other = ports.find((port) => port !== Number(location.port));
  return other ? `http://127.0.0.1:${other}` : undefined;
}

/** `obstacle` says why this role is not available here. */
async function enter(role: Role): Promise<Entry & { obstacle?: string }> {
  const entries = await askJson<{ [name in Role]?: Entry }>('demo/roles');
  const entry = entries[role === 'two_apps' ? 'rider' : role];
  if (!entry) return { obstacle: say('本演示没有此角色。', 'This demo does not have this role.') };
  const { account, key = '', apiKey = '', token, office, proposal = '' } = entry;
  if (office && !isOnDemoMachine())
    return {
      obstacle: say(
        '运营后台只能在运行演示的电脑上打开。',
        'Back offices open only on the machine that runs the demo.',
      ),
    };
  const app = role === 'two_apps' ? await secondApp() : undefined;
  if (role === 'two_apps' && !(app && isOnDemoMachine()))
    return {
      obstacle: say(
        '第二个应用由第二个节点提供，只能在运行演示的电脑上打开，且演示至少要有两个节点。',
        'The second node serves the second app. It opens only on the machine that runs the demo, with two or more nodes.',
      ),
    };
  if (office) {
    location.replace(`${office}/#/?demo=${role}&lang=${languageNow()}`);
    return new Promise(() => undefined);
  }
  fitWalletBelowBar();
  if (role === 'finance') {
    offerClosingFiles(entry.shopKey ?? '');
    if (!location.hash) goTo(to('shop', 'month'));
    passOn('shop', { key });
  }
  if (role === 'citizen') passOn('wallet', {});
  if (role === 'two_apps' && !location.hash) goTo(to('wallet', 'apps'));
  if (role === 'rider' || role === 'two_apps') passOn('wallet', { account, key });
  if (role === 'cashier') {
    // A till reopens on a result that nobody has dismissed, such as that of the new citizen's coffee.
    if (!location.hash)
      kept()
        .filter(({ answer }) => answer)
        .forEach(forget);
    passOn('shop', { key });
  }
  if (role === 'verifier') {
    await openWith(credentialsIn(`${key}\n${token}`), false);
    prepareVerdict();
    enterApiKey(apiKey);
    passOn('verifier', {});
  }
  if (role === 'official') {
    chooseKeyFile(key);
    if (!location.hash) goTo(to('proposals', proposal));
  }
  return { ...entry, app };
}

export function DemoRole({ role, children }: { role: Role; children: View }): View {
  const { value, problem } = useAnswer(role, () => enter(role));
  if (value && !value.obstacle)
    return withGuide(children, {
      role,
      node: nodeAddress(),
      code: value.code,
      app: value.app,
      isDone: () => isDone(role, value),
    });
  if (!value && !problem) return Waiting();
  return html`<main class="frame">
    ${problem
      ? html`<${Problems} problem=${problem} />`
      : html`<p role="alert">${value?.obstacle}</p>`}
    <p><a href=${nodeAddress()}>${say('返回首页', 'Back to the first page')}</a></p>
  </main>`;
}
