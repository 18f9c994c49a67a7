// What the web wallet says when its gateway is slow or down, and after ordinary mistakes. wallet_tasks.test.mjs runs it.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { city, shop, wallet } from './city.mjs';
import { freshCard, grant, person, ticketFor } from './people.mjs';

async function withSlowGateway(me, { page, does, follow }) {
  await does(() => follow('me'), /尾号/);
  await me.ask(`/links/${me.links.metro}/end`, {});
  const profile = `${wallet.url}/v1/me`;
  await page.route(profile, (route) => sleep(4500).then(() => route.fallback()).catch(() => null));
  await page.evaluate("dispatchEvent(new Event('online'))");
  await does(/正在连接运营方.*尾号/, /^(?!.*(正在连接运营方|尾号)).*我的绑定/);
  await page.unroute(profile);
}

/** The minute's poll would show it too, so the time counts. It has room for a loaded machine. */
async function noticesHang({ page, does, goHome }, path, notice) {
  await goHome().then(() => does(/560/));
  await page.route(path, () => {});
  await page.waitForFunction((text) => globalThis.document.body.innerText.includes(text), notice, { polling: 50, timeout: 30_000 });
  await page.unroute(path);
  await does(RegExp(`^(?!.*${notice})`));
  await page.close();
}

async function withoutGateway({ page, does, follow }) {
  await page.route(`${wallet.url}/**`, (route) => route.abort());
  await page.evaluate("dispatchEvent(new Event('online'))");
  await does(() => follow('link'), /正在连接运营方/, /运营方的服务没有响应/);
  assert.doesNotMatch(await page.innerText('body'), /其他成员单位|碳账户已开通/);
  await page.unroute(`${wallet.url}/**`);
  await does(/^(?!.*正在连接运营方)/);
}

async function withMistakes({ page, does, fills, follow }) {
  await does(() => follow('groups'), () => fills({ name: '  ' }), () => page.check('[name=share]'), '创建小组', /填写的内容为空或有误/);
  await does(() => follow('offset'), /548 克 · .* · 20\d\d/, () => fills({ grams: '99999' }));
  assert.ok(await page.$eval('[name=grams]', ({ validity }) => validity.rangeOverflow));
  const offer = await city.get('/v1/offers/shop.coffee');
  await does(() => follow('rewards/shop.coffee'), () => page.fill('.w-quantity input', '3'), new RegExp(`还差 ${3 * offer.price - 560} 积分`));
  assert.ok(await page.isDisabled('[data-redeem]'));
}

/** The page opens with the site that it remembers. Other voters, or another name, then replace its session. */
async function withChangedSite({ page, does }) {
  const { promise: isAsking, resolve: release } = Promise.withResolvers();
  const root = { ...(await city.get('/v1')), name: { zh: '新名称', en: 'Renamed' } };
  await page.route(`${city.url}/v1`, (route) => isAsking.then(() => route.fulfill({ json: root })));
  await page.goto(`${city.url}/?returned#/wallet/link?ticket=${await ticketFor('metro', freshCard())}`);
  await does(/同意并绑定/);
  await Promise.all([page.waitForResponse(`${wallet.url}/v1/logins`), release()]);
  await does('同意并绑定', /累计减排/);
}

async function withWrongLogin({ page, does, follow }) {
  await does(() => follow('signin'), '验证身份，找回账户', /这个登录账号没有碳账户.*无法合并/);
  let attempts = 0;
  const busy = { status: 503, headers: { 'access-control-allow-origin': '*' }, json: { code: 'busy', detail: 'busy', retryable: true } };
  await page.route(`${wallet.url}/v1/logins/begin`, (route) => route.fulfill(busy).then(() => attempts++));
  await does('换个账号登录', /系统繁忙/);
  assert.ok(attempts < 10, `${attempts} attempts`);
  await does('开通新账户', /立即开通/);
}

/** The shop changes a price while its sheet is open, and then charges less than was reserved. */
async function withShopChanges(me, { does, follow }) {
  const { offer } = await shop.ok('/v1/offers', { offer: 'tea', title: { zh: '绿茶' }, price: 30 });
  await does(() => follow(`rewards/${offer}`), /确认兑换 · 30 积分/);
  await shop.ok(`/v1/offers/${offer}`, { price: 40 });
  await does(/确认兑换 · 40 积分/);
  await shop.ok('/v1/redemptions/confirm', { code: (await me.buy(offer)).code, points: 25 });
  await does(() => follow('orders'), /绿茶 25 /);
}

/** A ride is listed under the day of its end, so an earlier start needs its date. */
async function withNightRide({ account }, { does, follow }) {
  const now = Math.floor(Date.now() / 1000);
  const midnight = now - ((now + 8 * 3600) % 86_400);
  await grant([account], 5_000, { own: [{ start: midnight - 600, end: midnight + 600 }], daysEarlier: [1] });
  await does(() => follow('history'), /\d日\s*23:50/);
}

export async function meetFaults(wallets) {
  const [me, idle] = [await person(), await person()];
  await grant([me.account, idle.account], 12_000);
  const [holder, stranger] = [await wallets.web(me), await wallets.web()];
  async function asHolder() {
    await withSlowGateway(me, holder);
    await withMistakes(holder);
    await withoutGateway(holder);
    await withShopChanges(me, holder);
    await withNightRide(me, holder);
    await withChangedSite(holder);
  }
  async function asOthers() {
    await withWrongLogin(stranger);
    for (const kind of ['web', 'mini']) await noticesHang(await wallets[kind](idle), `${wallet.url}/readyz`, '正在连接运营方');
    await noticesHang(await wallets.web(idle), `${city.url}/v1/schemes`, '暂时无法连接');
  }
  await Promise.all([asHolder(), asOthers()]);
  await Promise.all([holder.page.close(), stranger.page.close()]);
}
