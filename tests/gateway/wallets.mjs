// Phones with the web wallet or the mini-program, in Chinese, behind one interface.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { city, fresh, openId, wallet, weChat } from './city.mjs';
import { freshNumber } from './office/phones.mjs';

const patienceMs = Number(process.env.TANJI_PATIENCE_MS ?? 600_000);
const redirect = `${city.url}/`;
openId.otherRedirects.push(redirect);
await openId.load();
let pictures = 0;

/** Taps a text, waits for a pattern, and calls a function. `{ web, mini }` has the steps in which the wallets differ. */
function stepsOn(page, kind) {
  page.setDefaultTimeout(patienceMs);
  async function sees({ source }) {
    await page.waitForFunction((pattern) => new RegExp(pattern).test(globalThis.document.body.innerText.replace(/\s+/g, ' ')), source, { polling: 50 });
    if (process.env.TANJI_PICTURES) await page.screenshot({ path: `${process.env.TANJI_PICTURES}/task-${++pictures}-${kind}.png` });
  }
  async function tap(text) {
    if (kind === 'mini') await page.waitForFunction('!pageNow().data.busy || document.querySelector("dialog")');
    const target = page.locator(`text="${text}"`).filter({ visible: true }).last();
    if (kind === 'mini') return target.click();
    // A row that loads between the mouse's press and release would move the target.
    await target.click({ trial: true });
    await target.dispatchEvent('click');
  }
  return async function does(...steps) {
    for (const step of steps.flat()) {
      if (typeof step === 'string') await tap(step);
      else if (step instanceof RegExp) await sees(step);
      else if (typeof step === 'function') await step();
      else await does(step[kind] ?? []);
    }
  };
}

const storedFor = ({ seed, account }) => ({ seed, account, ledger: '', outbox: [] });
const invitationIn = (address) => new URLSearchParams(address.split('?')[1]).get('invitation');

async function webPhone(page) {
  const [user, does] = [fresh(), stepsOn(page, 'web')];
  const visit = (screen) => page.evaluate((hash) => void (globalThis.location.hash = hash), `#/wallet/${screen}`);
  // The provider's own forms load a font from the internet, so `authorize` fills them in.
  await page.route(`${openId.issuer}/**`, async (route) => {
    const url = await openId.authorize(route.request().url(), user);
    await route.fulfill({ contentType: 'text/html', body: `<script>location.replace(${JSON.stringify(url)})</script>` });
  });
  await page.goto(`${redirect}#/wallet`);
  return {
    page,
    does,
    signsUp: () => does('立即开通'),
    goHome: () => visit('').then(() => page.waitForSelector('.w-mode')),
    follow: (screen, query) => visit(`${screen}?${new URLSearchParams(query)}`),
    storedAccount: () => page.evaluate("JSON.parse(localStorage['tanji.wallet']).account"),
    pickupCode: () => page.textContent('[data-code]'),
    invitation: async () => invitationIn(await page.inputValue('[data-invitation]')),
    async fills(fields) {
      for (const [name, text] of Object.entries(fields)) await page.fill(`[name=${name}]`, text);
    },
    async copies(button) {
      await does(button, /已复制/);
      return page.inputValue('[data-key-text]');
    },
    pastes: (text) => page.fill('[name=pasted]', text).then(() => does('下一步')),
    async saves(button) {
      const [download] = await Promise.all([page.waitForEvent('download'), does(button)]);
      return fs.readFileSync(await download.path(), 'utf8');
    },
  };
}

function miniPhone(page, openid, scan) {
  const does = stepsOn(page, 'mini');
  const follow = (name, query) => page.evaluate(`wx.reLaunch({ url: '/pages/${name}/${name}?${new URLSearchParams(query)}' })`);
  async function saves(button) {
    await page.evaluate('phone.shared = ""');
    await does(button);
    return (await page.waitForFunction('phone.shared')).jsonValue();
  }
  return {
    page,
    does,
    follow,
    saves,
    copies: saves,
    pastes: (text, button) => page.evaluate(`phone.shared = ${JSON.stringify(text)}`).then(() => does(button)),
    async signsUp() {
      await page.evaluate(`phone.number = { code: '${weChat.phoneCode(openid, freshNumber())}' }`);
      await does('验证手机号并开通');
    },
    goHome: () => follow('home'),
    storedAccount: () => page.evaluate('JSON.parse(localStorage.tanji).account'),
    pickupCode: () => scan(page, 'code'),
    invitation: async () => invitationIn(await page.evaluate('pageNow().onShareAppMessage().path')),
    async fills(fields) {
      // In one step, because each drawing replaces the inputs.
      const type = ([name, value]) => {
        const input = globalThis.document.querySelector(`[data-field=${name}]`);
        return input && Object.assign(input, { value }).dispatchEvent(new globalThis.Event('input'));
      };
      for (const field of Object.entries(fields)) await page.waitForFunction(type, field);
    },
  };
}

/** `web` and `mini` each open the phone of a new person, or of `holder`, with an app of this operator. `close` fails if a page has thrown. */
export async function openWallets(operator = wallet) {
  const { openBrowser, openPages } = await import('../../api/pages/test/browser.mjs');
  const { lookAt, phone } = await import('../../api/pages/test/in_wallet.mjs');
  const { buildKit, hostSample, scan } = await import('../../api/js/test/phone/host.mjs');
  const chromium = ['chromium-headless-shell', 'chromium']
    .flatMap((name) => process.env.PATH.split(':').map((folder) => `${folder}/${name}`))
    .find((path) => fs.existsSync(path));
  const config = { nodes: [city.url], gateway: operator.url, policy: city.policy, providers: [], isSynthetic: true };
  const host = await hostSample(await buildKit(city.folder), config, chromium, city.port());
  // Pages that the test supplies from dist/ could otherwise not reach the loopback.
  const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
  await city.startNode(`api.gateways.wallet=${operator.url}`, `api.gateways.others=["${wallet.url}"]`, `api.cors_origins=["${host.origin}"]`);
  for (const each of new Set([wallet, operator])) await each.restart({ wallet: { login: { origins: [city.url, host.origin], oidc: { redirect } } } });
  const faults = [host.faults];
  return {
    async web(holder) {
      const window = await openPages(browser, city.url, { ...phone, locale: 'zh-CN', reducedMotion: 'reduce' });
      faults.push(window.faults);
      if (holder) await window.context.addInitScript((text) => (globalThis.localStorage['tanji.wallet'] ??= text), JSON.stringify(storedFor(holder)));
      return { ...(await webPhone(window.page)), checkAccessibility: () => lookAt(window, 'task') };
    },
    async mini(holder) {
      const openid = `o${fresh()}`;
      return miniPhone(await host.openPhone({ stored: holder && storedFor(holder), loginCode: () => weChat.code(openid) }), openid, scan);
    },
    async close() {
      await Promise.all([browser.close(), host.close()]);
      await city.reset();
      assert.deepEqual(faults.flat().filter((fault) => !fault.startsWith('asks http://127.0.0.1:')), []);
    },
  };
}
