// What the back office adds to the wallet page and the mini-program, at a phone's size: messages, help, cases, the reads
// of staff, the check-in and the download. With PICTURES=FOLDER, the page's screens are saved in both languages.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { city, fresh, metro, shop, until, verifier, wallet, weChat } from '../city.mjs';
import { dayOf, enters, gateFile, gateRide, lastDelivery, leaves, readFile, writeStations } from '../gates.mjs';
import { attest, people, submit } from '../people.mjs';
import { issue, riders } from '../providing.mjs';
import { gramsIn } from '../service.mjs';
import { skip } from './browser.mjs';
import { hire, staffOf } from './office.mjs';

const chromium = ['chromium-headless-shell', 'chromium']
  .flatMap((name) => process.env.PATH.split(':').map((folder) => `${folder}/${name}`))
  .find((path) => fs.existsSync(path));
const patienceMs = Number(process.env.TANJI_PATIENCE_MS ?? 600_000);
const stateOf = ({ seed, account }) => ({ seed, account, ledger: '', outbox: [] });

describe('the wallet with a back office', { skip }, () => {
  let inWallet, inWeChat, browser, host, clerk, campaign, delivery, me, other;

  async function openWallet(test, person) {
    const { openPages } = await import('../../../api/pages/test/browser.mjs');
    const window = await openPages(browser, city.url, { ...inWallet.phone, locale: 'en' });
    const { page, context, faults } = window;
    context.setDefaultTimeout(patienceMs);
    test.after(async () => {
      await context.close();
      assert.deepEqual(faults.filter((fault) => fault !== `asks ${wallet.url}`), []);
    });
    await page.addInitScript((state) => (localStorage['tanji.wallet'] ??= state), JSON.stringify(stateOf(person)));
    await page.goto(`${city.url}/#/wallet`);
    const press = (name) => page.getByRole('button', { name }).or(page.getByRole('link', { name })).last().click();
    return {
      ...{ page, press },
      shows: (selector, text) => inWallet.shows(page, selector, text),
      visit: (screen) => inWallet.visit(page, screen),
      saved: async (name) => fs.readFileSync(await (await Promise.all([page.waitForEvent('download'), press(name)]))[0].path(), 'utf8'),

      /** `reopen` opens a sheet again, since the language is changed on another screen. */
      async look(name, reopen) {
        if (process.env.PICTURES || /help|messages|download/.test(name)) await inWallet.lookAt(window, name);
        if (!process.env.PICTURES) return;
        const screen = page.url().split('#/wallet')[1].slice(1);
        for (const language of ['zh', 'en']) {
          await inWallet.visit(page, 'me');
          await page.locator(`button[lang=${language}]`).dispatchEvent('click');
          await inWallet.visit(page, screen);
          await reopen?.();
          await page.waitForTimeout(700);
          if (language === 'zh') await inWallet.lookAt(window, `${name}-zh`);
        }
      },
    };
  }

  /** The newest case of the person. */
  const caseOf = async (person) => (await person.ask('/cases')).body.data[0];

  before(async () => {
    inWallet = await import('../../../api/pages/test/in_wallet.mjs');
    inWeChat = await import('../../../api/js/test/phone/host.mjs');
    const { openBrowser } = await import('../../../api/pages/test/browser.mjs');
    // Pages that the test supplies from dist/ could otherwise not reach the loopback.
    browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    host = await inWeChat.hostSample(await inWeChat.buildKit(city.folder), { nodes: [city.url], gateway: wallet.url, policy: city.policy, isSynthetic: true }, chromium, city.port());
    await city.startNode(`api.gateways.wallet=${wallet.url}`, `api.cors_origins=["${host.origin}"]`);
    await wallet.restart({ wallet: { login: { origins: [city.url, host.origin] } }, office: { hotline: '12345' } });
    await verifier.stop();
    writeStations();
    await metro.restart({ rides: { map: 'metro-gates' } });
    [me, other] = await riders(2, { days: 5 });
    const rowsOf = (person) => [
      ...[enters(person, '09:17', dayOf(1)).replace('罗湖', '深圳湾口岸'), leaves(person, '09:49', 10, dayOf(1))],
      ...[...gateRide(person, '08', 20), ...gateRide(person, '18', 10)],
    ];
    await readFile(gateFile(rowsOf(me), rowsOf(other)));
    ({ delivery } = await lastDelivery());
    await issue();
    clerk = await hire(wallet, 'clerk');
  });

  after(async () => {
    await Promise.all([browser.close(), host.close()]);
    if (campaign) await (await staffOf(wallet, 'manager')).ok(`/v1/campaigns/${campaign}/stop`, {});
    await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
    await issue();
    await city.startNode();
    await city.reset();
    assert.deepEqual(host.faults, []);
  });

  // A withdrawal is permanent, so only this page sees one.
  test('without a methodology in force, the wallet promises no points', async (test) => {
    const { page, shows, visit, press } = await openWallet(test, other);
    await shows('[data-total]');
    const list = await city.get('/v1/methodologies');
    const data = list.data.map((each) => ({ ...each, withdrawn_from: Date.parse(`${dayOf(0)}T00:00+08:00`) }));
    await page.route('**/v1/methodologies?*', (route) => route.fulfill({ json: { ...list, data } }));
    await page.route('**/home?*', (route) => route.continue({ url: route.request().url().replace(',methodologies', '') }));
    await page.reload();
    await shows('body', /New trips earn no points/);
    await visit('link');
    await shows('body', /Link a card or meter\s*New trips earn no points/);
    await visit('help');
    await press('Yesterday');
    await shows('[data-outcome=distance_unknown]', /Points follow automatically/);
    await press('Today');
    await shows('[data-outcome=not_delivered]', /no points will come/);
  });

  test('a citizen learns why a ride has no points, opens a case, reads the answer, and sees every read', async (test) => {
    const { page, shows, visit, press, look } = await openWallet(test, me);
    await shows('[data-unread]');
    await look('unread');
    await press('Messages, some unread');
    await shows('[data-message=trips]', /2 trips credited\s*\+1,401.*Metro × 2; 1.4 kg saved/s);
    await press('Missing points? Get help');
    await shows('[data-outcome=distance_unknown]', /1 record found: not counted yet.*station.*Points follow automatically/s);
    await press('Today');
    await shows('[data-outcome=not_delivered]');
    await page.getByLabel('An earlier day').selectOption(dayOf(7));
    await shows('[data-outcome=before_link]');
    await press('Yesterday');
    await look('help');
    await press('Get a code');
    const code = await page.textContent('[data-support-code]');
    assert.equal(await page.getByRole('link', { name: 'Call us' }).getAttribute('href'), 'tel:12345');
    await press('Still unclear? Ask us');
    await page.getByLabel('Details').fill('<b>我坐了</b>\n两站');
    if (process.env.PICTURES) await inWallet.lookAt({ page }, 'case-form');
    await press('Send');
    await shows('[data-case=open]', /No points.*answer due by.*<b>我坐了<\/b>/s);
    const opened = await caseOf(me);
    assert.deepEqual([opened.kind, opened.link, opened.day], ['no_points', me.links.metro, dayOf(1)]);

    await clerk.ok('/v1/people/find', { query: code });
    await clerk.ok(`/v1/people/${me.account}`);
    await clerk.ok(`/v1/people/${me.account}/links/${me.links.metro}`);
    await clerk.ok(`/v1/cases/${opened.case}`);
    await clerk.ok(`/v1/cases/${opened.case}/answer`, { text: '<i>站名已修正</i>，让您久等了。', points: 50 });
    await until(() => wallet.runJobs().then(async () => (await caseOf(me)).state === 'closed'));
    await visit('');
    await shows('[data-unread]');
    await press('Messages, some unread');
    await shows('[data-message=answer]', /We have answered\s*\+50.*<i>站名已修正<\/i>/s);
    assert.equal(await page.locator('[data-message=goodwill]').count(), 0);
    await shows('[data-message=read]', 'your support code');
    await look('answer');
    await visit('cases');
    await shows('[data-case=closed]', /Answered.*站名已修正.*\+50 points/s);
    await look('cases');

    await visit('me');
    await press('Who has read my data');
    await shows('li', new RegExp(`Staff member 0*${clerk.number} .*your support code.*daily counts`, 's'));
    await shows('li', `case #${opened.case}`);
    const shown = await page.$$eval('[data-staff-reads]', (all) => all.reduce((sum, each) => sum + Number(each.dataset.staffReads), 0));
    assert.equal(shown, 5);
    await look('readers');
  });

  test('the page follows an address that changes before its first frame', async (test) => {
    const { page, shows } = await openWallet(test, me);
    await page.addInitScript(() => {
      const observer = new globalThis.MutationObserver((changes) => {
        if (!changes.some(({ target, removedNodes }) => target.id === 'app' && removedNodes.length)) return; // not drawn yet
        observer.disconnect();
        // The browser's own event could come after that frame.
        const oldURL = globalThis.location.href;
        globalThis.history.replaceState(null, '', '#/wallet/messages');
        globalThis.dispatchEvent(new globalThis.HashChangeEvent('hashchange', { oldURL, newURL: globalThis.location.href }));
      });
      observer.observe(globalThis.document, { childList: true, subtree: true });
    });
    await shows('[data-total]');
    await page.reload();
    await shows('[data-message=trips]');
  });

  test('a citizen checks in, misses a coffee, learns of a revocation, and downloads the grams of the wallet', async (test) => {
    const { page, shows, visit, press, look, saved } = await openWallet(test, me);
    const request = { name: 'Daily', trigger: 'check-in', points: 20, budget: 1000, first_day: dayOf(0), last_day: dayOf(-1) };
    await visit('messages');
    await shows('[data-message=answer]');
    assert.equal(await page.locator('[data-check-in]').count(), 0);
    const asked = await (await staffOf(wallet, 'finance')).ok('/v1/campaigns', request);
    ({ campaign } = await (await staffOf(wallet, 'manager')).approve(asked));
    await page.reload();
    await shows('[data-check-in=open]', '20 points a day');
    await look('check-in');
    await press('Check in');
    await shows('[data-check-in=done]');
    await until(() => wallet.runJobs().then(async () => (await me.points()) === 1471));
    await shows('[data-message=bonus]', /\+20.*check-in/s);

    const batch = await submit([me.account], 30_000, { endMs: Date.now() - 3 * 86_400_000 });
    await attest(batch);
    const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: (await me.buy('shop.coffee', 10)).code });
    await city.apply('activity.revoke', { batch, records: null, reason: 'double_counted', free: false, evidence: null }, city.key('metro'));
    await shows('[data-message=corrected]', /A trip of .* was cancelled\s*−1,401.*counted twice.*872 came off.*other 529.*owe no money/s);
    await shows('[data-message=shortfall]', '529 points to make up');
    await look('messages');
    await press('Ask about it');
    await shows('select[aria-current]');
    await visit(`order/${redemption}`);
    await press('I did not get it');
    await press('Send');
    await shows('[data-case=open]', 'I did not get it');
    const opened = await caseOf(me);
    assert.equal(opened.order, redemption);
    await clerk.ok(`/v1/cases/${opened.case}/answer`, { text: 'Please ask again at the till.' });

    await visit('');
    await shows('[data-total]', /^1\.40? kg/);
    await visit('me');
    const refused = { status: 403, contentType: 'application/json', body: '{"code":"forbidden","detail":"No","retryable":false}' };
    await page.route('**/orders?limit=500', (route) => route.fulfill(refused), { times: 1 });
    await press('Download my data');
    await shows('dialog', 'no file was made');
    await page.route(/limit=500/, (route) => route.continue({ url: route.request().url().replace(/(history|records)(.*)limit=500/, '$1$2limit=2') }));
    await press('Try again');
    await shows('dialog', /Records: 3. Saved so far: 1,401 g.*Ask their providers: metro/is);
    const [csv, json] = [await saved('CSV'), await saved('JSON')];
    const { total_grams: total, ledger, operator } = JSON.parse(json);
    await wallet.runJobs('notices', 'reviews');
    assert.deepEqual([csv[0], gramsIn(csv), total], ['\uFEFF', [0, 934, 467], (await me.ask()).body.lifetime_grams]);
    assert.deepEqual(ledger.history, (await me.wallet.history()).data);
    assert.deepEqual([ledger.orders, operator.cases, operator.messages, operator.reads].map(({ length }) => length), [1, 2, 2, 6]);
    assert.ok(operator.links[0].text && !json.includes(me.seed));
    await look('download', () => page.getByRole('button', { name: /下载我的数据|Download my data/ }).dispatchEvent('click'));
  });

  test('the mini-program offers the same', async (test) => {
    const { picture, sees, tap } = inWeChat;
    const page = await host.openPhone({ stored: stateOf(other) });
    test.after(() => page.context().close()); // the next test counts the gateway's requests
    page.setDefaultTimeout(patienceMs);
    const back = () => page.evaluate(() => globalThis.phone.back());
    const step = async (text) => (await inWeChat.idle(page), tap(page, text));
    await sees(page, '新消息');
    await picture(page, 'unread');
    await step('新消息');
    await sees(page, '2 次出行已到账');
    await step('签到');
    await sees(page, '今日已签到');
    await step('没有积分？帮助与反馈');
    await sees(page, '站名或里程未能识别');
    for (const deadline of ['上传期限', '报送期限']) { // in the elder mode, and back
      await page.evaluate('pageNow().switchMode(); pageNow().onShow()');
      await sees(page, deadline);
    }
    await step('获取服务码');
    await clerk.ok('/v1/people/find', { query: await page.textContent('#support') });
    await picture(page, 'help');
    await step('今天');
    await sees(page, '还没有送齐');
    await step('仍有疑问，提交反馈');
    await step('积分不对');
    await page.focus('textarea');
    await page.evaluate('pageNow().onShow()'); // a refresh while the citizen types
    await page.keyboard.insertText('少了一次');
    await picture(page, 'case-form');
    await step('提交');
    await sees(page, /处理中，.*前答复/);
    const opened = await caseOf(other);
    assert.deepEqual([opened.kind, opened.day, opened.text], ['wrong_points', dayOf(0), '少了一次']);
    await clerk.ok(`/v1/cases/${opened.case}/answer`, { text: '明天到账。' });
    await page.evaluate(() => globalThis.pageNow().onPullDownRefresh());
    await sees(page, '明天到账。');
    await back();
    const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: (await other.buy()).code });
    for (const text of ['兑换遇到问题', '200 积分 ›', '没有拿到？提交反馈', '提交']) await step(text);
    await sees(page, '#');
    const { case: second, order } = await until(async () => (await caseOf(other)).order && caseOf(other));
    assert.equal(order, redemption);
    await clerk.ok(`/v1/cases/${second}/answer`, { text: '请再到店领取。' });

    const data = await staffOf(shop, 'data');
    const terms = { offer: `w${fresh().slice(0, 8)}`, title: { zh: '月卡', en: 'A pass' }, price: 1, stock: 0, pickup: false, quantity_max: 1 };
    const { offer } = (await data.post('/v1/offers', terms, { 'idempotency-key': fresh() })).body;
    await data.ok(`/v1/offers/${offer}/codes`, { codes: ['PASS-4821-7730'] });
    await until(async () => (await city.get(`/v1/offers/${offer}`)).stock.remaining === '1');
    await page.reload();
    await step('兑好礼');
    await page.click(`[data-offer="${offer}"]`);
    await step('确认兑换');
    await sees(page, 'PASS-4821-7730');
    await picture(page, 'voucher');

    const waiting = [{ batch: '1'.repeat(32), provider: 'grid', methodology: 'household-electricity@1', title: { zh: '节电', en: 'Household electricity' }, day: dayOf(1), records: 3, ug: '0' }];
    waiting.push({ ...waiting[0], batch: '2'.repeat(32), methodology: 'solar-shanghai@1', title: { zh: '光伏', en: 'Solar power' }, records: 2 });
    await page.route(/\/home(\?|$)/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), waiting } });
    });
    await page.reload();
    for (const text of ['节电 · 3 天', '光伏 · 2 天']) await sees(page, text);
    await page.unrouteAll({ behavior: 'wait' });
    await page.click('.bell');
    await sees(page, '请再到店领取。');
    await picture(page, 'messages');
    await back();
    for (const text of ['我的', '我的数据', '汇总我的数据', '表格（CSV）']) await step(text);
    assert.deepEqual(gramsIn(await until(() => page.evaluate(() => globalThis.phone.shared))), [934, 467]);
    await picture(page, 'data');
    await back();
    await step('谁看过我的数据');
    await sees(page, '您提供的服务码');
  });

  test('a gateway without an office offers no help, and the download has no formula', async (test) => {
    if (campaign) await (await staffOf(wallet, 'manager')).ok(`/v1/campaigns/${campaign}/stop`, {});
    campaign = null;
    await wallet.restart({ office: undefined });
    wallet.front.seen = [];
    const { page, shows, visit, press, saved } = await openWallet(test, other);
    await page.route('**/v1/members/metro', (route) => route.fulfill({ json: { name: { zh: '', en: '=1+1,2' } } }));
    await visit('messages');
    await shows('[data-message=trips]');
    assert.doesNotMatch(await page.innerText('main'), /help|check-in\b.*a day|does not answer/i);
    await visit('me');
    await press('Download my data');
    await shows('[data-download]', '1,401 g');
    assert.match(await saved('CSV'), /,"'=1\+1,2",/);
    assert.doesNotMatch(await page.innerText('main'), /Help/);
    assert.deepEqual(wallet.front.seen.filter(({ path }) => /^\/v1\/me\/(messages|reads|cases|check-in)/.test(path)), []);
  });

  test('in both wallets, a holder accepts a changed policy, and closes the account', async (test) => {
    const [onWeb, inMini] = await people(2, { points: 1200 });
    fs.writeFileSync(`${wallet.folder}/changed.txt`, '<b>新的隐私政策</b>');
    await wallet.restart({ wallet: { policy: 'changed.txt', login: { origins: [city.url, host.origin] } } });
    const { page, shows, visit, press, look } = await openWallet(test, onWeb);
    await shows('.w-terms', '<b>新的隐私政策</b>');
    await look('policy');
    await press('Accept and continue');
    await shows('[data-balance]');
    await visit('me');
    await press('Close my account');
    await shows('form', /You lose 1,201 points.*g are retired/s);
    await look('closure');
    async function confirm() {
      await page.getByLabel('I understand').check();
      await press('Close for good');
      await shows('h2', 'Your account is being closed');
    }
    await confirm();
    await press('Cancel the closure');
    await press('Close my account');
    await confirm();

    const { picture, sees, tap } = inWeChat;
    const mini = await host.openPhone({ stored: stateOf(inMini), loginCode: () => weChat.code(inMini.openid) });
    mini.setDefaultTimeout(patienceMs);
    async function steps(...texts) {
      for (const text of texts) await inWeChat.idle(mini).then(() => tap(mini, text));
    }
    await steps('阅读新政策');
    await sees(mini, '<b>新的隐私政策</b>');
    await picture(mini, 'policy');
    await steps('同意并继续', '我的');
    await inMini.wallet.freeze();
    await steps('解绑');
    await tap(mini, '确定');
    await until(async () => (await inMini.ask()).body.links[0].ended, 'the first login unlinks a frozen account');
    await city.apply('account.thaw', { account: inMini.account, evidence: fresh() + fresh() }, city.key('wallet'));
    await steps('删除我的行为数据');
    await sees(mini, '登录账号和手机号也会保留');
    await picture(mini, 'erase');
    await steps('永久删除');
    await sees(mini, '已删除。');
    await mini.evaluate(() => globalThis.phone.back());
    await steps('注销账号', '我已了解，积分和数据无法恢复');
    await picture(mini, 'closure');
    await steps('确认注销');
    await sees(mini, '注销申请已提交');
    for (const each of [onWeb, inMini]) {
      const { policy } = (await each.ask()).body;
      assert.equal(policy.accepted, policy.current);
    }

    await city.advance(86_400 + 60);
    await Promise.all([page.reload(), mini.reload()]);
    await press("Clear this phone's data");
    await page.waitForFunction(() => !localStorage['tanji.wallet']);
    await tap(mini, '清除本机数据');
    await sees(mini, '开通碳账户');
    assert.ok(!(await mini.evaluate(() => localStorage.tanji)).includes(inMini.seed));
  });
});
