// Withheld text: the office finds it, a registrar signs, and pages and gateways hide it. Each test builds on those
// before it. With PICTURES=FOLDER, its screens are saved.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { before, describe, test } from 'node:test';
import { failures, marked, openPages, show } from '../../../api/pages/test/browser.mjs';
import { openWithKey, shows } from '../../../api/pages/test/in_wallet.mjs';
import { loadParts } from '../../../api/pages/test/parts.mjs';
import { city, shop, wallet } from '../city.mjs';
import { governors } from '../granting.mjs';
import { person } from '../people.mjs';
import { localTime } from '../providing.mjs';
import { browser, look, lookOnPhone, openOffice, press, settled, skip, textIn } from './browser.mjs';
import { staffOf } from './office.mjs';

const number = '13900000042';
const text = `Call ${number}`;
const isWithheld = async ({ leaf_index }) => 'withheld_by' in (await city.get(`/v1/leaves/${leaf_index}`));

/** The node's pages. The test fails if one does. */
async function openNode(test, address = `${city.url}/#/log`) {
  const window = await openPages(await browser(), city.url, { locale: 'en' });
  test.after(async () => {
    await window.context.close();
    assert.deepEqual(window.faults, []);
  });
  await window.page.goto(address);
  await settled(window);
  return window;
}

/** Saves the screen in both languages, at two widths. */
async function picture({ page, ...window }, name) {
  for (let turn = 0; process.env.PICTURES && turn < 2; turn += 1) {
    await page.locator('button[lang]').first().dispatchEvent('click');
    for (const width of [390, 1200]) {
      await page.setViewportSize({ width, height: 800 });
      await settled({ page, ...window });
      await page.screenshot({ path: `${process.env.PICTURES}/${name}-${await page.getAttribute('html', 'lang')}-${width}.png`, fullPage: true });
    }
  }
}

async function publishTexts() {
  const [day, key, giver] = [localTime(Date.now()).slice(0, 10), city.key('shop'), await person({ cards: [], points: 500 })];
  const cli = async (...words) => JSON.parse((await city.tanji([...words, '--json', '--until', 'certified'], { by: 'shop' })).match(/^\{.*\}$/m)[0]);
  const lines = [{ source: 'goods', what: text, unit: 'g', amount: '500', factor: '1000000', from: 'Invented' }];
  const filed = {
    ...{ account: 'shop', title: text, kind: 'event', region: '440300', from: day, to: day, people: null, boundary: 'All' },
    ...{ left_out: null, lines, cuts: [], verifier: null, report: null, replaces: null, instruction: null },
  };
  const inventory = await city.apply('inventory.file', filed, key);
  const retired = {
    ...{ account: giver.account, class: (await giver.wallet.home()).credits[0].class, amount: '100', purpose: 'event' },
    ...{ beneficiary: null, commitment: null, statement: '', inventory: inventory.command, instruction: null },
  };
  return {
    giver,
    inventory,
    gift: await city.apply('credit.retire', retired, giver.key, 2),
    offer: await cli('offer', 'publish', 'shop.tea', '--title', text, '--price', '100'),
    declaration: await cli('declaration', 'file', 'wanted', '--owner', 'shop', '--subject', 'sz-ph', '--figure', 'tonnes=1', '--note', text),
    refused: await city.send('inventory.file', { ...filed, account: 'metro' }, key).then(async () => ({ leaf_index: (await city.leaves()) - 1 })),
  };
}

describe('withholding', () => {
  let entries;
  before(async () => {
    entries = await publishTexts();
  });

  test('the pages mask entries as the ledger does', async () => {
    const { maskEntry } = await loadParts("export * from './src/proof/mask.ts';", `${city.folder}/mask.mjs`);
    for (const { entry, masked } of JSON.parse(fs.readFileSync(`${city.root}/tests/golden/masks.json`))) {
      assert.equal(maskEntry(entry)?.text ?? null, masked);
      if (masked) assert.equal(maskEntry(masked).text, masked);
    }
  });

  test('a manager finds the text, and only a registrar signs', { skip }, async (test) => {
    const office = await openOffice(test, await staffOf(shop, 'manager'), '#/withholding');
    async function search(query) {
      await office.page.getByLabel('Quoted text').fill(query);
      await press(office, 'Search');
      return textIn(office, '[data-found]');
    }
    async function signingPage() {
      const [opened] = await Promise.all([office.context.waitForEvent('page'), press(office, 'Go to the signing page')]);
      await opened.waitForURL(/#/);
      const address = opened.url();
      await opened.close();
      return openNode(test, address);
    }
    async function sign(node) {
      await node.page.setInputFiles('[data-signer] input', city.keyFile('registry'));
      await press(node, 'Sign and withhold');
      return textIn(node);
    }
    assert.match(await search('no such text'), /Nothing was found/);
    assert.match(await search('#0'), /Ledger created[^]*Cannot be withheld/);
    assert.match(await search(`#${entries.inventory.leaf_index}`), /inventory filed[^]*Credits retired[^]*Withhold this repetition/);
    await office.page.getByLabel('Withhold this repetition').uncheck();
    const first = await signingPage();
    await first.page.setInputFiles('[data-signer] input', city.keyFile('shop'));
    assert.match(await textIn(first), /Credits retired[^]*Choose a registrar's command key/);
    assert.match(await sign(first), /This node now withholds the text/);
    assert.deepEqual([await isWithheld(entries.inventory), await isWithheld(entries.gift)], [true, true]);
    assert.equal((await search(number)).match(/^#\d+/gm).length, 3);
    await look(office, 'withholding');
    await lookOnPhone(office, 'withholding');
    const second = await signingPage();
    await picture(second, 'withholding-sign');
    assert.match(await sign(second), /This node now withholds the text/);
    await picture(second, 'withholding-done');
    await second.page.evaluate(`location.hash = '#/leaf/${entries.offer.leaf_index}'`);
    await second.page.waitForSelector('[data-withheld]');
    assert.equal((await textIn(second)).includes(number), false);
    assert.match(await search(number), /Nothing was found/);
  });

  test('pages prove the masked entries, and link to their orders', { skip }, async (test) => {
    const { inventory, gift, declaration, refused } = entries;
    const node = await openNode(test);
    const pages = {
      log: 'log',
      gift: `leaf/${gift.leaf_index}`,
      refused: `leaf/${refused.leaf_index}`,
      offer: 'offers/shop.tea',
      inventory: `inventory/${inventory.command}`,
      company: `company/shop/${localTime(Date.now()).slice(0, 4)}`,
      retirement: `retirements/${gift.command}`,
      certificate: `certificate/${gift.command}`,
      declaration: `declarations/${declaration.command}`,
    };
    for (const [name, hash] of Object.entries(pages)) {
      await show(node, `#/${hash}`);
      await node.page.waitForSelector('[data-withheld] a[href^="#/declarations/"]');
      assert.deepEqual([await failures(node), await marked(node, 'wrong'), (await textIn(node)).includes(number)], [[], [], false], name);
      await picture(node, `withheld-${name}`);
    }
    await show(node, `#/inventory/${inventory.command}/sheet`);
    assert.match(await textIn(node), /Withheld by a registrar/);
    await show(node, '#/supply');
    assert.deepEqual([await failures(node), (await marked(node, 'checked')).length > 0], [[], true]);
    assert.equal(await node.page.evaluate('Object.keys(localStorage).some((name) => name.includes("books"))'), true);
  });

  test("the giver's wallet lists a masked gift", { skip }, async (test) => {
    const node = await openNode(test);
    const { account, seed } = entries.giver;
    fs.writeFileSync(`${city.folder}/giver.key`, Buffer.from(`302e020100300506032b657004220420${seed}`, 'hex').toString('base64')); // PKCS #8
    await openWithKey(node.page, city.url, { account, key: `${city.folder}/giver.key` }, 'history/gifts');
    await shows(node.page, '.w-row', 'Gift to ***');
    assert.deepEqual(await failures(node), []);
  });

  test('a node that changes a masked amount, or names another order, is caught', { skip }, async (test) => {
    const { gift, offer } = entries;
    const { withheld_by: other } = await city.get(`/v1/leaves/${offer.leaf_index}`);
    const changed = (body) => body.replace(/(amount\W+)100/g, '$1900');
    const lies = [
      [`leaf/${gift.leaf_index}`, /v1\/leaves\/\d+$/, changed],
      ['log', /v1\/leaves\?/, (body) => body.replace(/"withheld_by":\d+/g, `"withheld_by":${other}`)],
      ['supply', /masked-entries/, changed],
    ];
    for (const [hash, path, lie] of lies) {
      const node = await openNode(test, `${city.url}/#/verify`);
      await node.page.route(path, async (route) => {
        const bytes = Buffer.from(await (await fetch(route.request().url())).arrayBuffer());
        await route.fulfill({ body: Buffer.from(lie(bytes.toString('latin1')), 'latin1') });
      });
      await show(node, `#/${hash}`);
      assert.ok((await failures(node)).includes('order'), hash);
    }
  });

  test('the registrar lifts an order on its page', { skip }, async (test) => {
    const node = await openNode(test, `${city.url}/#/leaf/${entries.offer.leaf_index}`);
    await press(node, 'View the order');
    assert.match(await textIn(node), /Order to withhold[^]*Personal data/);
    await picture(node, 'order');
    for (const reason of ['含有个人信息', 'Personal data']) {
      await node.page.click('button[lang]:visible');
      await node.page.getByText(reason, { exact: true }).waitFor();
    }
    await press(node, 'Lift the order');
    await node.page.setInputFiles('[name=key]', city.keyFile('registry'));
    await press(node, 'Review');
    await press(node, 'Sign and submit');
    assert.equal(await isWithheld(entries.offer), false);
    await node.page.evaluate(`location.hash = '#/leaf/${entries.offer.leaf_index}'`);
    await node.page.getByText(number).first().waitFor({ state: 'attached' });

    // Now only the gift, which copies the title, is masked.
    const [order] = (await city.get(`/v1/declarations?about=${entries.inventory.leaf_index}`)).data;
    await city.tanji(`declaration withdraw ${order.id} --until certified`, { by: 'registry' });
    await show(node, `#/inventory/${entries.inventory.command}`);
    assert.deepEqual([await failures(node), (await marked(node, 'checked')).length > 0], [[], true]);
  });

  test('a withheld coupon offer gets its title back, or a new one in the office', { skip }, async (test) => {
    const terms = { offer: 'card', title: { en: 'A rude card' }, price: 1, stock: 0, pickup: false, quantity_max: 1 };
    const { offer, leaf_index } = await shop.ok('/v1/offers', terms);
    const change = async (path, body) => (await shop.ok(`/v1/offers/${offer}/${path}`, body), shop.runJobs('coupons'));
    const titleNow = async () => (await city.get(`/v1/offers/${offer}`)).title.en;
    const withhold = () => city.tanji(`withhold ${leaf_index} --until certified`, { by: 'registry' });
    await change('codes', { codes: ['FIRST-CODE'] });
    await withhold();
    await change('codes/withdraw', {});
    const [order] = (await city.get(`/v1/declarations?about=${leaf_index}`)).data;
    await city.tanji(`declaration withdraw ${order.id}`, { by: 'registry' });
    await change('codes', { codes: ['SECOND-CODE'] });
    assert.equal(await titleNow(), 'A rude card');

    await withhold();
    const office = await openOffice(test, await staffOf(shop, 'data'), '#/coupons');
    await press(office, '***');
    await press(office, 'Change');
    await office.page.fill('[name=title]', 'A kind card');
    await press(office, 'Save');
    assert.equal(await titleNow(), 'A kind card');
  });

  test("an offer, its details and its photograph are hidden under an order, and while its merchant is suspended", async () => {
    const image = fs.readFileSync(`${city.root}/tests/fuzz/corpus/image_fuzz/png`).toString('base64');
    await shop.ok('/v1/offers/shop.tea/details', { terms: { en: text }, image });
    const detailsAt = async (gateway) => (await gateway.ok('/v1/offer-details?offers=shop.tea', undefined, { as: null })).data;
    const [{ photo }] = await detailsAt(wallet);
    async function assertShown(isShown) {
      for (const gateway of [wallet, shop]) {
        assert.deepEqual(await gateway.runJobs('withheld_details'), []);
        assert.equal((await detailsAt(gateway)).length, Number(isShown), gateway.member);
      }
      assert.equal((await city.get('/v1/offers?open=true')).data.some(({ offer }) => offer === 'shop.tea'), isShown);
      assert.equal((await wallet.get(`/v1/images/${photo}`, { as: null })).status, isShown ? 200 : 404);
    }
    await assertShown(true);
    await city.tanji(`withhold ${entries.offer.leaf_index} --until certified`, { by: 'registry' });
    await assertShown(false);
    assert.equal((await shop.post('/v1/offers/shop.tea', { price: 5 })).body.code, 'withheld');
    const [order] = (await city.get('/v1/declarations?kind=withheld')).data;
    await city.tanji(`declaration withdraw ${order.id}`, { by: 'registry' });
    await assertShown(true);
    await city.apply('member.suspend', { member: 'shop', reason: 'other' }, governors);
    await assertShown(false);
  });
});
