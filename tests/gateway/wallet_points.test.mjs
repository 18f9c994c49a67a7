// Bonuses, a shortfall and a coming rate, as one holder sees them in the wallet page, the mini-program and the SDK.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { city, fresh, lacks, request, sdk, sha256, shop, verifier, wallet } from './city.mjs';
import { attest, person, submit } from './people.mjs';

const skip = (city.isPostgres && 'runs on SQLite') || lacks('chromium');
const everybody = ['metro', 'wallet', 'bike', 'verifier', 'registry', 'shop'].map(city.key);
const dayIn = (days) => new Date(Date.now() + (8 + 24 * days) * 3_600_000).toISOString().slice(0, 10);
const dayNames = (day) => ({
  en: new Date(day).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' }),
  zh: `${Number(day.slice(5, 7))}月${Number(day.slice(8))}日`,
});
const pack = fs.readFileSync(`${city.packs}/grant.json`, 'utf8').replace('grant@1', 'bonus@1');

async function publishProgramme(change) {
  const now = await city.get('/v1/programmes/green-points');
  const fields = Object.keys(JSON.parse(fs.readFileSync(`${city.packs}/green-points.json`)));
  const body = { ...Object.fromEntries(fields.map((name) => [name, now[name]])), earns_from: null, budgets: now.budgets ?? [] };
  await city.apply('programme.publish', { ...body, version: now.version + 1, ...change(body) }, everybody, 2);
}

/** Lets bike grant points, in a scheme that no other test uses. */
async function allowGrants() {
  const scheme = {
    ...{ scheme: 'wallet-bonus', title: { zh: '赠送', en: 'Bonus' }, authority: 'example', issues: 'grants', accepts: ['platform-rule'] },
    ...{ reserve_ppm: 0, correction_days: 30, obligation_days: 0, registrar: null, recovery_days: 1 },
  };
  await city.apply('scheme.publish', scheme, everybody, 2);
  await city.apply('methodology.publish', { scheme: scheme.scheme, document: pack }, everybody);
  await city.apply('role.grant', { member: 'bike', role: 'provider', scope: ['bonus'], rank: 'app', until: null }, everybody);
  await publishProgramme(({ schemes, budgets }) => ({
    schemes: [...schemes, scheme.scheme].sort(),
    budgets: [{ member: 'bike', day: '1000000', month: '1000000' }, ...budgets.filter(({ member }) => member !== 'bike')],
  }));
}

async function give(account, points, reason) {
  const end = Math.floor(Date.now() / 1000);
  const midnight = end - ((end + 8 * 3600) % 86_400);
  const record = JSON.stringify({
    ...{ record: 1, account, source: 'event', tag: sha256(fresh()), start: end - 1, end, region: '440300', quality: 'A' },
    ...{ inputs: [`${points}`], keys: [JSON.parse(pack).keys[0].values.indexOf(reason)], readings: null, evidence: null, salt: fresh() },
  });
  const factors = (await city.get('/v1/factors')).data.find(({ superseded }) => !superseded);
  const header = {
    ...{ provider: 'bike', scheme: 'wallet-bonus', programme: 'green-points', rank: 'app', region: '440300', corrects: null },
    ...{ methodology: 'bonus@1', methodology_digest: sha256(pack), factors: factors.ref, factors_digest: factors.digest },
    ...{ period_start: midnight, period_end: midnight + 86_399, evidence_count: 0, evidence_root: sha256('') },
    ...{ count: 1, records_root: sha256(`\0${record}`) },
  };
  const body = `${JSON.stringify(city.command('activity.submit', header, city.key('bike'), 2))}\n${record}`;
  const sent = await request(`${city.url}/v1/activities`, { headers: { 'content-type': 'application/x-ndjson' }, body });
  assert.equal(sent.body.outcome, 'applied', sent.text);
  const verdict = { batch: sent.body.command, verdict: 'accept', except: [], method: 'all', draw: null, level: 'limited' };
  await city.apply('activity.attest', { ...verdict, statement: 'Checked', report: sha256('') }, city.key('bike'), 3);
  return verdict.batch;
}

const revoke = (member, batch, records = null) =>
  city.apply('activity.revoke', { batch, records, reason: 'other', free: false, evidence: null }, city.key(member));

async function earn(accounts, metres) {
  const batch = await submit(accounts, metres);
  await attest(batch);
  return batch;
}

describe('bonuses and shortfalls in the wallet', { skip }, () => {
  let browser, me, app, screens, welcome, sale;
  const windows = {};

  /** Opens a screen anew in both languages, waits for its texts, and checks the Chinese layout. */
  async function sees(screen, selector, texts, name = screen) {
    for (const [language, window] of Object.entries(windows)) {
      await screens.visit(window.page, screen);
      await window.page.reload();
      await screens.shows(window.page, selector, texts[language]);
    }
    await screens.lookAt(windows.zh, name.split('/')[0]);
  }
  const explained = async () => (await app.explainShortfall((await app.overview()).points[0])).en;
  async function spend(cups) {
    const { code } = await me.buy('shop.coffee', cups);
    return (await shop.ok('/v1/redemptions/confirm', { code })).redemption;
  }

  before(async () => {
    const { openBrowser, openPages } = await import('../../api/pages/test/browser.mjs');
    screens = await import('../../api/pages/test/in_wallet.mjs');
    await verifier.stop();
    await city.startNode(`api.gateways.wallet=${wallet.url}`);
    await allowGrants();
    me = await person({ cards: [] });
    app = sdk.openApp(me.wallet);
    welcome = await give(me.account, 40, 'welcome');
    browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    const pem = `-----BEGIN PRIVATE KEY-----\n${Buffer.from(`302e020100300506032b657004220420${me.seed}`, 'hex').toString('base64')}\n-----END PRIVATE KEY-----\n`;
    const key = { name: 'holder.pem', mimeType: 'text/plain', buffer: Buffer.from(pem) };
    for (const [language, locale] of [['zh', 'zh-CN'], ['en', 'en']]) {
      const window = (windows[language] = await openPages(browser, city.url, { ...screens.phone, locale }));
      await window.page.goto(`${city.url}/#/wallet/key`);
      await window.page.check('[data-open=key] [type=checkbox]'); // keeps the key across reloads
      await screens.submitKey(window.page, { account: me.account, key });
      await screens.shows(window.page, '[data-verification]');
    }
  });

  after(async () => {
    await browser?.close();
    await city.reset();
    const faults = Object.values(windows).flatMap((window) => window.faults);
    assert.deepEqual(faults.filter((fault) => !fault.startsWith('asks http://127.0.0.1:')), []);
  });

  test('a welcome bonus has a grantor and a reason, and is no ride', async () => {
    await sees('', '[data-bonus]', { zh: /赠送积分.*新人礼.*\+40/, en: /Bonus points.*welcome gift.*\+40/ }, 'welcome');
    await screens.shows(windows.en.page, '.w-row', 'Link a card');
    await wallet.runJobs();
    assert.equal((await me.ask()).body.lifetime_grams, 0);
    const { totalGrams, waiting, verification } = await app.verify();
    assert.deepEqual([totalGrams, waiting, verification.state, (await app.rides()).data], [0, [], 'verified', []]);
    await assert.rejects(app.ride(welcome, 0), { code: 'batch_state' });
    const [{ leaf_index }] = (await me.wallet.history()).data;
    for (const path of [`/v1/leaves/${leaf_index}/receipt`, `/v1/records/${welcome}/0/result-proof`]) {
      const { checks } = sdk.verifyFile(JSON.stringify(await me.wallet.internal.read(path)), city.policy, sdk.verifySignature);
      assert.deepEqual(checks.filter(({ ok }) => !ok), [], path);
    }
  });

  test('the public pages show the batch as bonuses, and do not list it as savings', async () => {
    const { page } = windows.en;
    await page.goto(`${city.url}/#/batches/${welcome}`);
    await screens.shows(page, '[data-grants] h1', '1 bonus from');
    const ride = await earn([(await person({ cards: [] })).account], 1000);
    await page.goto(`${city.url}/#/batches`);
    await screens.shows(page, `a[href$="${ride}"]`);
    assert.equal(await page.locator(`a[href$="${welcome}"]`).count(), 0);
  });

  test('a cancelled ride whose points were spent is explained with its day', async () => {
    const batch = await earn([me.account], 12_000);
    sale = await spend(2);
    await revoke('metro', batch); // 560 points, of which 200 are left
    const { zh, en } = dayNames(dayIn(0));
    const texts = {
      zh: `您${zh}的一次行程已撤销，而相应的积分您已经使用。接下来获得的 360 积分会先用来补足这部分。请放心，您无需支付任何费用。`,
      en: `A ride of ${en} was cancelled after you used its points. Your next 360 points make up for it. You owe no money.`,
    };
    await sees('', '[data-shortfall]', texts, 'shortfall');
    assert.equal(await windows.en.page.innerText('[data-balance=green-points]'), '0');
    await sees('rewards', '[data-buy="shop.coffee"]', { zh: '还差 560', en: '560 to go' });
  });

  test('the mini-program explains it too', async () => {
    const { buildKit, hostSample, picture, sees: shows } = await import('../../api/js/test/phone/host.mjs');
    const chromium = process.env.PATH.split(':').map((folder) => `${folder}/chromium`).find((path) => fs.existsSync(path));
    const host = await hostSample(await buildKit(city.folder), { nodes: [city.url], gateway: wallet.url, policy: city.policy, providers: [] }, chromium, city.port());
    try {
      await wallet.restart({ wallet: { login: { origins: [host.origin, city.url] } } });
      await city.startNode(`api.gateways.wallet=${wallet.url}`, `api.cors_origins=["${host.origin}"]`);
      const stored = { seed: me.seed, ledger: city.ledger, account: me.account, outbox: [] };
      const page = await host.openPhone({ stored });
      await shows(page, /一次行程已撤销.*360 积分会先用来补足这部分/);
      await picture(page, 'shortfall');
      await page.getByText('明细 ›').click();
      await shows(page, '已扣回 200 积分，其余 360 积分由之后获得的积分补足');
      await shows(page, /新人礼/);
      await picture(page, 'bonus');
      assert.deepEqual(host.faults, []);
    } finally {
      await host.close();
    }
  });

  test('rides and refunds say how much of them settled the shortfall', async () => {
    await shop.ok(`/v1/redemptions/${sale}/refund`, { points: 50 });
    await sees(`order/${sale}`, '[data-settled]', { zh: '50 积分补足', en: '50 made up' });
    const batch = await earn([me.account], 12_000);
    const settled = { zh: /其中 310 积分补足.*其余 250/, en: /310 made up for points taken back earlier, which left you 250/ };
    await sees(`ride/${batch}/0`, '[data-settlement]', settled);
    await screens.shows(windows.en.page, '[data-settlement]', '1 point per gram');
    await sees('history/all', '.w-entries li', settled);
    await screens.shows(windows.en.page, '.w-entries li', '200 came off your balance. Later points make up for the other 360');
    assert.equal(await me.points(), 250);
  });

  test('the explanation stays true for a bonus, a reservation, several causes and an erased history', async () => {
    const bonus = await give(me.account, 150, 'goodwill');
    await me.buy('shop.coffee', 2);
    await revoke('bike', bonus);
    assert.equal(await explained(), 'A bonus was taken back after you used or reserved its points. Your next 150 points make up for it. You owe no money.');
    await revoke('bike', welcome);
    const general = 'Some points were taken back after you used or reserved them. Your next 190 points make up for it. You owe no money.';
    assert.equal(await explained(), general);
    await sees('history/all', '.w-entries li', { zh: /赠送积分已扣回.*一点心意/, en: /Bonus taken back.*goodwill/ }, 'revoked');
    await me.wallet.erase();
    await city.advance(1);
    assert.equal(await explained(), general);
  });

  test('a coming day of double points is announced', async () => {
    const [day, next] = [dayIn(3), dayIn(4)];
    await publishProgramme(() => ({ rate: { points: '2', grams: '1' }, earns_from: day }));
    await publishProgramme(() => ({ earns_from: next }));
    const { zh, en } = dayNames(day);
    await sees('', '[data-coming]', { zh: `${zh}当天，减排可得双倍积分`, en: `On ${en}, savings earn double points` }, 'coming');
    await publishProgramme(() => ({ rate: { points: '2', grams: '1' } }));
    await publishProgramme(() => ({ rate: { points: '1', grams: '1' }, earns_from: day }));
    assert.deepEqual(await app.comingRate('green-points'), {
      zh: `今天积分更高：每克 2 积分。${zh}起为每克 1 积分`,
      en: `Today savings earn more: 2 points per gram. From ${en}, they earn 1 point per gram`,
    });
    // Changed terms without a day apply at once, so later tests earn as before.
    for (const both of ['2', '1']) await publishProgramme(() => ({ rate: { points: both, grams: both } }));
    assert.equal(await app.comingRate('green-points'), null);
  });
});
