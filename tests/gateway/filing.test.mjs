// A launch in China: the node's footer is on every page and in the mini-program, the wallet works where only
// organisations publish text, and a shop's label shows while it is valid. Both wallets have the operator's look.
// PICTURES=FOLDER saves screens.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { violationsOf } from '../../api/pages/test/accessibility.mjs';
import { dayOf } from './books.mjs';
import { city, sdk, sha256, shop, wallet } from './city.mjs';
import { grant, person } from './people.mjs';
import { browser, look, lookOnPhone, openOffice, press, skip } from './office/browser.mjs';
import { staffOf } from './office/office.mjs';

const chromium = ['chromium-headless-shell', 'chromium']
  .flatMap((name) => process.env.PATH.split(':').map((folder) => `${folder}/${name}`))
  .find((path) => fs.existsSync(path));
const [number, complaints] = ['鄂网信备00000000000000000000号', '<b>投诉举报</b>'];
const address = 'https://complaints.example/?a=1&b="2"';
const footer = `api.footer=[{text = "${number}"}, {text = "${complaints}", url = '${address}'}]`;
const stateOf = ({ seed, account }) => ({ seed, account, ledger: '', outbox: [] });
const save = (page, name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/filing-${name}.png`, fullPage: true });

async function showsFooter(page, name) {
  const line = page.locator('.site-links');
  await line.getByText(number).waitFor();
  assert.equal(await line.getByText(complaints, { exact: true }).getAttribute('href'), address, name);
  assert.equal(await line.locator('a').count(), 1, name);
}

async function declareLabel(changes) {
  const body = {
    ...{ owner: 'shop', kind: 'low-carbon-place', subject: 'shop', title: 'SYNTHETIC', note: null, digest: sha256('assessment') },
    ...{ media_type: 'application/pdf', figures: [], from: dayOf(Date.now() - 9 * 86_400_000), until: '2099-12-31', about: null },
    ...{ signers: [{ member: 'registry', role: 'registrar' }], replaces: null, withdrawn: false, definition: null, instruction: null },
    ...changes,
  };
  return (await city.apply('declaration.file', body, ['shop', 'registry'].map(city.key))).command;
}

describe('a launch in China', { skip }, () => {
  let pages, inWeChat, host, me;

  async function openPage(test, url, options = { width: 390, height: 844, locale: 'zh-CN' }, first) {
    const { origin } = new URL(url);
    const { page, context, faults } = await pages.openWindow(await browser(), origin, options);
    await pages.usePages(context, origin, first);
    if (process.env.TANJI_PATIENCE_MS) context.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS));
    test.after(async () => {
      await context.close();
      assert.deepEqual(faults.filter((fault) => fault !== `asks ${wallet.url}`), []);
    });
    await page.addInitScript((state) => (localStorage['tanji.wallet'] ??= state), JSON.stringify(stateOf(me)));
    await page.goto(url);
    return page;
  }

  before(async () => {
    pages = await import('../../api/pages/test/browser.mjs');
    inWeChat = await import('../../api/js/test/phone/host.mjs');
    host = await inWeChat.hostSample(await inWeChat.buildKit(city.folder), { nodes: [city.url], gateway: wallet.url, policy: city.policy, providers: [], isSynthetic: true }, chromium, city.port());
    await city.startNode(footer, `api.cors_origins=["${host.origin}"]`, `api.gateways.wallet=${wallet.url}`);
    await wallet.restart({ wallet: { login: { origins: [city.url, host.origin] } } });
    me = await person({ cards: [] });
    await grant([me.account], 20_000);
  });

  after(async () => {
    await host.close();
    assert.deepEqual(host.faults, []);
  });

  test('a person retires and gives, but cannot publish a name', async () => {
    await assert.rejects(me.wallet.retire('100', { organisation: 'Any Words Ltd' }), { code: 'forbidden' });
    const { verdict, file } = await me.wallet.retire('100', { name: '王小明' });
    assert.ok(verdict.ok && file.includes('王小明'));
    const day = dayOf(Date.now());
    const lines = [{ source: 'goods', what: 'Paper', unit: 'g', amount: '100', factor: '1000000', from: 'Invented' }];
    const inventory = {
      ...{ account: 'shop', title: 'A fair', kind: 'event', region: '440300', from: day, to: day, people: null, boundary: 'All' },
      ...{ left_out: null, lines, cuts: [], verifier: null, report: null, replaces: null, instruction: null },
    };
    const { command: id } = await city.apply('inventory.file', inventory, city.key('shop'));
    await sdk.openApp(me.wallet).give({ id }, 100);
    assert.equal((await city.get(`/v1/inventories/${id}`)).retired, '100');
  });

  test("the node's pages have the footer", async (test) => {
    const page = await openPage(test, `${city.url}/pages/api.html`);
    await showsFooter(page, 'the reference');
    for (const name of ['', 'wallet', 'shop', 'wallet/me', 'verifier', 'wall', 'report']) {
      await page.goto(`${city.url}/?fresh=${name.replace('/', '-')}#/${name}`);
      await showsFooter(page, name);
      await save(page, name.replace('/', '-'));
    }
    const operator = await openPage(test, `http://127.0.0.1:${Number(new URL(city.url).port) + 2}/`, { locale: 'en' }, 'operator.html');
    await showsFooter(operator, "the operator's page");
    await save(operator, 'operator');
  });

  test('the office has it before and after the login', async (test) => {
    for (const [name, who] of [['login', wallet], ['office', await staffOf(wallet, 'manager')]]) {
      const { page } = await openOffice(test, who);
      await showsFooter(page, name);
      await save(page, name);
    }
  });

  test("the rewards show a shop's label only while it is valid and a registrar has signed", async (test) => {
    const app = sdk.openApp(me.wallet);
    await declareLabel({ signers: [] });
    await declareLabel({ until: dayOf(Date.now() - 3 * 86_400_000) });
    await declareLabel({ from: '2098-01-01' });
    assert.deepEqual(await app.lowCarbonShops(), []);
    const label = await declareLabel({});
    const page = await openPage(test, `${city.url}/#/wallet/rewards`);
    const tile = page.locator('[data-buy^="shop."]', { hasText: '低碳场所' }).first();
    await tile.waitFor();
    const [box, price] = [await tile.boundingBox(), await tile.locator('p > b').boundingBox()];
    assert.equal(price.x, box.x, 'a price stands below its title');
    await save(page, 'rewards');
    await tile.click();
    await page.locator('dialog [data-low-carbon]').waitFor();
    await save(page, 'terms');

    const phone = await host.openPhone({ stored: stateOf(me), start: '/pages/rewards/rewards' });
    for (const text of ['低碳场所', number, complaints]) await inWeChat.sees(phone, text);
    await save(phone, 'wechat');
    await phone.context().close();

    await declareLabel({ replaces: label, withdrawn: true });
    assert.deepEqual(await app.lowCarbonShops(), []);
  });

  test('a look with a pale colour or a false logo is refused with the reason', async () => {
    for (const [wrong, reason] of [
      [{ colour: '#777777' }, /contrast of 4\.4:1, and needs 4\.5:1/],
      [{ colour: 'red;x:y' }, /such as #0b5cad/],
      [{ logo: `${city.root}/api/js/sample/wechat/icons/bag.svg` }, /bag\.svg: the image is neither JPEG nor PNG/],
    ]) assert.match((await wallet.refusal({ wallet: { look: [wrong] } })).output, reason);
  });

  test('both wallets show the look and a photograph, and read the look only when it has changed', async (test) => {
    const drawn = (name) => `${city.root}/tools/cmd/demo/${name}.png`;
    const dress = (...looks) => wallet.restart({ wallet: { look: looks, login: { origins: [city.url, host.origin] } } });
    const hasLoaded = (page, image) => page.locator(image).first().evaluate((found) => found.decode());
    const styleOf = (page, part) => page.evaluate(`getComputedStyle(document.querySelector('${part}')).backgroundColor`);
    await dress({ name: { zh: '江城碳惠' }, slogan: { zh: '<b>绿满江城</b>' }, colour: '#B3261E', logo: drawn('logo') });
    await shop.ok('/v1/offers/shop.coffee/details', { image: fs.readFileSync(drawn('cup'), 'base64') });

    const page = await openPage(test, `${city.url}/#/wallet`);
    await hasLoaded(page, '.w-logo');
    await save(page, 'look');
    assert.deepEqual(await violationsOf(page), []);
    await page.goto(`${city.url}/#/wallet/rewards/shop.coffee`);
    await hasLoaded(page, 'dialog .w-photo img');
    assert.equal(await styleOf(page, '[data-redeem]'), 'rgb(179, 38, 30)');
    await save(page, 'photo');
    assert.deepEqual(await violationsOf(page), []);

    const phone = await host.openPhone();
    await inWeChat.sees(phone, '<b>绿满江城</b>');
    await hasLoaded(phone, '.logo');
    assert.equal(await styleOf(phone, '.press'), 'rgb(179, 38, 30)');
    await save(phone, 'wechat-look');
    await inWeChat.tap(phone, '先看看有哪些好礼 ›');
    await hasLoaded(phone, '.photo');
    await save(phone, 'wechat-photo');
    await phone.context().close();

    const office = await openOffice(test, await staffOf(wallet, 'clerk'), '#/photos');
    await hasLoaded(office.page, '.photos img');
    await office.page.locator('.photo-list p', { hasText: /coffee/i, hasNotText: 'shop.coffee' }).first().waitFor();
    await look(office, 'photos');
    await lookOnPhone(office, 'photos');
    await press(office, 'Take down');
    await press(office, 'Take it down');
    await office.page.getByText('No photographs').waitFor();

    const gateway = sdk.openGateway(me.wallet, { url: wallet.url, request: sdk.overFetch(globalThis.fetch) });
    const { mock } = test.mock.method(gateway, 'looks');
    const visit = async () => {
      const app = sdk.openApp(me.wallet, gateway);
      await app.overview();
      return [(await app.look()).name?.en, mock.callCount()];
    };
    assert.deepEqual([await visit(), await visit()], [['江城碳惠', 1], ['江城碳惠', 1]]);
    await dress();
    assert.deepEqual([await visit(), await visit()], [[undefined, 2], [undefined, 2]]);

    await dress({ name: { zh: '江城碳惠' } });
    const withoutLogin = sdk.openApp((await person({ cards: [] })).wallet, { ...gateway, cancellable: undefined, me: () => Promise.reject({ code: 'unreachable' }) });
    assert.deepEqual([(await withoutLogin.overview()).me, (await withoutLogin.look()).name.zh], [null, '江城碳惠']);
  });
});
