// Rebinding: a lost login is replaced by one that proves the account's number, and by nothing that staff can do alone.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { refusal, staffOf } from './office.mjs';
import { look, openOffice, press, skip, textIn } from './browser.mjs';
import { openBrowser, openPages } from '../../../api/pages/test/browser.mjs';
import { acceptAndSignUp, lookAt as lookAtWallet, phone as phoneSize, shows, visit } from '../../../api/pages/test/in_wallet.mjs';
import { base64, city, fresh, hooks, openId, policyText, sdk, sha256, until, wallet, weChat } from '../city.mjs';
import { grantPoints, overHttp, person, phone } from '../people.mjs';
import { freshNumber, personWithPhone, prove } from './phones.mjs';

const redirect = `${city.url}/`;
openId.otherRedirects.push(redirect);
await openId.load();
const settings = (login) => ({ wallet: { login: { oidc: { redirect }, ...login } } });
const gatewayOf = (me) => sdk.openGateway(me.wallet, { url: wallet.url, request: overHttp });
const lookAt = (window, name) => process.env.PICTURES && lookAtWallet(window, name);
const pathOf = ({ account }) => `/v1/people/${account}/login`;
const stateOf = async (me) => (await me.logIn()).body.rebinding?.state;
const toldOf = ({ account }) => hooks.of('wallet', 'login.rebinding').map(({ data }) => data).filter((data) => data.account === account);

describe('rebinding', () => {
  let clerk, manager, numberless;
  before(async () => {
    await wallet.restart(settings({ phone: false }));
    numberless = Object.assign(await person({ cards: [] }), { sharesNumber: false });
    await wallet.restart(settings());
    [clerk, manager] = [await staffOf(wallet, 'clerk'), await staffOf(wallet, 'manager')];
  });
  after(() => city.reset());

  async function applyFor(holder) {
    const me = await prove(await phone(), holder.number);
    const reply = await me.ask('/rebinding', {});
    assert.equal(reply.status, 200, reply.text);
    return Object.assign(me, { asked: { case: reply.body.case, identified_by: 'id_document' } });
  }

  test('no set of staff rebinds without the number', async () => {
    const [holder, other] = [await personWithPhone({ cards: [] }), await personWithPhone({ cards: [] })];
    const accomplice = await applyFor(other);
    const complaint = (await holder.ask('/cases', { kind: 'other', text: 'A question' })).body;
    for (const staff of [clerk, manager]) {
      for (const id of [accomplice.asked.case, complaint.case]) {
        assert.equal(refusal(await staff.post(pathOf(holder), { ...accomplice.asked, case: id })), '409 number_not_proven');
      }
      assert.equal(refusal(await staff.post(pathOf(other), { ...accomplice.asked, login: 'wechat x y' })), '400 fields_invalid');
    }
    const stranger = Object.assign(await phone(), { sharesNumber: false });
    await stranger.logIn();
    assert.equal(refusal(await stranger.ask('/rebinding', {})), '403 phone_required');
    assert.equal(refusal(await (await prove(stranger, other.number)).ask('/rebinding', {})), '409 rebinding_pending');
    assert.equal((await accomplice.ask('/rebinding', {})).body.case, accomplice.asked.case);

    // An approval does not carry over to the next applicant.
    const { approval } = await manager.ok(pathOf(other), accomplice.asked);
    const { digest } = (await manager.ok(`/v1/cases/${approval}`)).request;
    assert.equal(refusal(await manager.post(`/v1/cases/${approval}/approve`, { digest })), '403 own_request');
    assert.equal(refusal(await clerk.post(pathOf(other), accomplice.asked)), '409 request_pending');
    await manager.ok(`/v1/cases/${approval}/close`, {});
    const second = await clerk.ok(pathOf(other), accomplice.asked);
    await clerk.ok(`/v1/cases/${accomplice.asked.case}/answer`, { text: 'Not identified' });
    assert.equal(await stateOf(accomplice), 'refused');
    const next = await applyFor(other);
    await assert.rejects(manager.approve(second), /case_closed/);
    await clerk.ok(`/v1/cases/${next.asked.case}/answer`, { text: 'Not identified' });
    assert.equal(refusal(await clerk.post(pathOf(other), next.asked)), '409 number_not_proven');
    assert.equal((await other.wallet.home()).warnings.length, 0);
    assert.equal((await manager.ok(`/v1/cases/${second.approval}`)).outcome, 'obsolete');
    await clerk.ok(`/v1/cases/${complaint.case}/answer`, { text: 'An answer' });
  });

  test('an old key cancels, and so does the old login', async () => {
    const holder = await personWithPhone({ cards: [] });
    for (const cancel of [() => gatewayOf(holder).cancelRebinding(), async () => (await holder.ask('/rebinding/cancel', {})).body]) {
      const applicant = await applyFor(holder);
      const { at } = await manager.approve(await clerk.ok(pathOf(holder), applicant.asked));
      assert.equal(Math.round((at - Date.now() / 1000) / 3600), 72);
      assert.equal((await holder.ask()).body.rebinds_at, at);
      assert.deepEqual((await holder.wallet.home()).warnings.map(({ kind }) => kind), ['frozen']);
      assert.equal(refusal(await applicant.ask('/rebinding/cancel', {})), '404 account_unknown');
      assert.deepEqual([await cancel(), await cancel()], [{ cancelled: true }, { cancelled: false }]);
      assert.equal(await stateOf(applicant), 'cancelled');
      await clerk.ok(`/v1/cases/${(await clerk.ok(pathOf(holder))).case}/answer`, { text: 'We thaw it today' });
    }
    await wallet.sql(`UPDATE rebindings SET at=1 WHERE account='${holder.account}'`);
    await wallet.runJobs('notices');
    assert.equal((await holder.logIn()).body.account, holder.account);
    const kinds = (await holder.ask('/messages')).body.data.map(({ kind }) => kind);
    assert.deepEqual(kinds.slice(0, 2), ['rebind_cancelled', 'rebind_waiting']);
    await until(() => toldOf(holder).length === 4);
    assert.ok(toldOf(holder).every(({ login }) => login.subject === holder.openid));
  });

  const approveFor = async (holder, applicant) => manager.approve(await clerk.ok(pathOf(holder), applicant.asked));
  const viewOf = ({ account }) => city.get(`/v1/accounts/${account}`, 'wallet');
  async function endWait({ account }) {
    await wallet.sql(`UPDATE rebindings SET at=1 WHERE account='${account}'`);
    await wallet.runJobs('notices');
  }

  /** A new phone with this login asks for the account. Returns the gateway's refusal, or 200. */
  async function recoverBy({ openid }, { account }, more) {
    const other = await phone();
    await other.logIn(openid);
    await other.wallet.recover(account, other.login.evidence, (envelope) => other.cosign(envelope, more)).catch(() => null);
    return other.answer.status === 200 ? 200 : refusal(other.answer);
  }

  test('after the approval, a stolen login cannot recover the account, even if it cancels', async () => {
    const thief = await personWithPhone({ cards: [] });
    await approveFor(thief, await applyFor(thief));
    for (const lost of [false, true]) assert.equal(await recoverBy(thief, thief, { lost }), '409 login_contested');
    assert.deepEqual((await thief.ask('/rebinding/cancel', {})).body, { cancelled: true });
    await wallet.runJobs('notices', 'reviews');
    assert.equal(await recoverBy(thief, thief), '409 login_contested');
    const holder = await applyFor(thief);
    assert.equal(await recoverBy(thief, thief), '409 login_contested');
    await approveFor(thief, holder);
    await endWait(thief);
    assert.equal(await recoverBy(holder, thief), 200);
  });

  test('until staff have answered a request, the old login neither recovers nor changes the number', async () => {
    const me = await personWithPhone({ cards: [] });
    const applicant = await applyFor(me);
    assert.equal(await recoverBy(me, me), '409 login_contested');
    assert.equal(refusal(await (await prove(me, freshNumber())).ask('/phone', {})), '409 login_contested');
    assert.equal((await clerk.ok(pathOf(me))).state, 'asked');
    await clerk.ok(`/v1/cases/${applicant.asked.case}/answer`, { text: 'Not identified' });
    assert.equal((await me.ask('/phone', {})).status, 200);
    assert.equal(await recoverBy(me, me), 200);
  });

  const decide = (words, by = 'wallet') => city.tanji(`account ${words} --evidence ${sha256('passport')}`, { by });
  async function recoverByStaff({ account }) {
    const found = await phone();
    await city.apply('account.recover', { account, keys: [base64(found.key.publicKey)], evidence: sha256('passport') }, [city.key('wallet'), found.key]);
    return found;
  }

  test("a thaw and a recovery by staff each cancel an impostor's rebinding, even if its wait has just ended", async () => {
    for (const decision of [({ account }) => decide(`thaw ${account}`), recoverByStaff]) {
      const holder = await personWithPhone({ cards: [] });
      const impostor = await applyFor(holder);
      await approveFor(holder, impostor);
      await decision(holder);
      await endWait(holder);
      assert.deepEqual([await stateOf(impostor), (await impostor.logIn()).body.account], ['cancelled', null]);
    }
  });

  test("a request disputes the old login's recovery, which gains a stranger only a delay", async () => {
    const holder = await personWithPhone({ cards: [] });
    assert.equal(await recoverBy(holder, holder), 200);
    const stranger = await applyFor(holder);
    const { state, change } = await viewOf(holder);
    assert.deepEqual([state, change.kind], ['frozen', 'disputed']);
    assert.equal(await recoverBy(stranger, holder, { lost: true }), '403 not_signed');
    await wallet.runJobs('notices', 'reviews');
    await decide(`settle ${holder.account} --new-keys`, 'registry');
    await wallet.runJobs('notices', 'reviews');
    assert.deepEqual([(await viewOf(holder)).state, (await holder.logIn()).body.account], ['open', holder.account]);

    const identified = await personWithPhone({ cards: [] });
    await recoverByStaff(identified);
    await applyFor(identified);
    await wallet.runJobs('notices', 'reviews');
    assert.equal((await viewOf(identified)).change.kind, 'recovery');
  });

  test('a key that staff have recovered replaces the login, even if the gateway was down all the while', async () => {
    const old = await personWithPhone({ cards: [] });
    await wallet.kill();
    const found = await recoverByStaff(old);
    await city.advance(86_400 + 60);
    await wallet.start();
    await wallet.runJobs('notices', 'reviews');
    await found.wallet.adopt(old.account);
    await gatewayOf(found).replaceLogin({ login: 'wechat', code: weChat.code(found.openid) });
    assert.deepEqual([(await found.logIn()).body.account, (await old.logIn()).body.account], [old.account, null]);
  });

  test('after an approval, the ruling on an earlier recovery cancels the rebinding', async () => {
    const holder = await personWithPhone({ cards: [] });
    assert.equal(await recoverBy(holder, holder), 200);
    const impostor = await applyFor(holder);
    await approveFor(holder, impostor);
    assert.equal((await viewOf(holder)).change.kind, 'disputed');
    await decide(`settle ${holder.account} --new-keys`, 'registry');
    await endWait(holder);
    await wallet.runJobs('reviews');
    assert.deepEqual([await stateOf(impostor), (await holder.logIn()).body.account], ['cancelled', holder.account]);
  });

  test("a ruling that comes after the rebinding keeps the new login only for that login's own key", async () => {
    const holder = await personWithPhone({ cards: [] });
    assert.equal(await recoverBy(holder, holder), 200);
    const impostor = await applyFor(holder);
    await approveFor(holder, impostor);
    await endWait(holder);
    assert.equal((await impostor.logIn()).body.account, holder.account);
    await decide(`settle ${holder.account} --new-keys`, 'registry');
    await wallet.runJobs('notices', 'reviews');
    assert.equal(await recoverBy(impostor, holder), '403 not_signed');

    const thief = await personWithPhone({ cards: [] });
    assert.equal(await recoverBy(thief, thief), 200);
    const owner = await applyFor(thief);
    await approveFor(thief, owner);
    await endWait(thief);
    await owner.logIn();
    await owner.wallet.recover(thief.account, owner.login.evidence, (envelope) => owner.cosign(envelope, { lost: true }));
    await decide(`settle ${thief.account} --keep ${owner.wallet.keyId}`, 'registry');
    await wallet.runJobs('notices', 'reviews');
    assert.equal((await owner.logIn()).body.account, thief.account);
  });

  test('a recovery by staff ends the contested login, and only the new key binds one again', async () => {
    const old = await personWithPhone({ cards: [] });
    await approveFor(old, await applyFor(old));
    await old.ask('/rebinding/cancel', {});
    const found = await recoverByStaff(old);
    await wallet.runJobs('notices', 'reviews');
    await city.advance(86_400 + 60);
    assert.equal(await recoverBy(old, old), '403 not_signed');
    await found.wallet.adopt(old.account);
    await gatewayOf(found).replaceLogin({ login: 'wechat', code: weChat.code(old.openid) });
    assert.equal((await old.logIn()).body.account, old.account);
    assert.equal((await old.ask('/messages')).body.data[0].kind, 'rebind_done');
  });

  test('a contested login neither unlinks cards nor talks to staff, until they have decided', async () => {
    const me = await personWithPhone();
    const attempts = () => Promise.all([me.ask(`/links/${me.links.metro}/end`, {}), me.ask('/support-code', {}), me.ask('/cases')]);
    const frozen = Array(3).fill('409 account_frozen');
    await approveFor(me, await applyFor(me));
    assert.deepEqual((await attempts()).map(refusal), frozen);
    await me.ask('/rebinding/cancel', {});
    await clerk.ok(`/v1/cases/${(await clerk.ok(pathOf(me))).case}/answer`, { text: 'Come to the counter' });
    assert.deepEqual((await attempts()).map(refusal), frozen);
    assert.doesNotMatch((await me.ask('/messages')).text, /Come to the counter/);
    await decide(`thaw ${me.account}`);
    assert.deepEqual((await attempts()).map(({ status }) => status), [200, 200, 200]);
  });

  test('after a thaw, the login that has stopped an impostor recovers again', async () => {
    const holder = await personWithPhone({ cards: [] });
    await approveFor(holder, await applyFor(holder));
    await holder.ask('/rebinding/cancel', {});
    await decide(`thaw ${holder.account}`);
    await wallet.runJobs('notices', 'reviews');
    await holder.wallet.freeze();
    assert.equal(await recoverBy(holder, holder), 200);
  });

  test('a stolen phone cancels at most once, and cannot close the case that follows', async () => {
    const thief = await personWithPhone({ cards: [] });
    const cancel = () => gatewayOf(thief).cancelRebinding();
    await approveFor(thief, await applyFor(thief));
    assert.deepEqual(await cancel(), { cancelled: true });
    const followUp = (await clerk.ok(pathOf(thief))).case;
    const holder = await applyFor(thief);
    assert.deepEqual(await cancel(), { cancelled: false });
    assert.deepEqual([await stateOf(holder), (await clerk.ok(`/v1/cases/${followUp}`)).state], ['asked', 'open']);
    await approveFor(thief, holder);
    await assert.rejects(cancel(), { code: 'account_frozen' });
    await endWait(thief);
    assert.equal((await holder.logIn()).body.account, thief.account);
  });

  test('one clerk cannot cancel it by deleting the number', async () => {
    const holder = await personWithPhone({ cards: [] });
    const applicant = await applyFor(holder);
    const request = await clerk.ok(`/v1/people/${holder.account}/withdrawal`, { consent: 'phone' });
    assert.equal(await stateOf(applicant), 'asked');
    await manager.approve(request);
    assert.deepEqual([await stateOf(applicant), (await holder.ask()).body.phone], ['cancelled', null]);
  });

  test('one clerk cannot take both login and number, and the holder hears that the login has ended', async () => {
    const holder = await personWithPhone({ cards: [] });
    const post = (action, body) => clerk.post(`/v1/people/${holder.account}/${action}`, body);
    assert.equal((await post('withdrawal', { consent: 'phone' })).status, 202);
    for (const login_stolen of [false, true, true]) assert.equal((await post('freeze', { login_stolen })).status, 200);
    assert.equal((await post('withdrawal', { consent: 'phone' })).status, 202);
    const { data } = await gatewayOf(holder).ask('/messages');
    assert.deepEqual(data.map(({ kind }) => kind), ['login_ended', 'frozen']);
    await applyFor(holder);
  });

  test('a restored backup, which may lack a cancellation, begins the wait again', async () => {
    const holder = await personWithPhone({ cards: [] });
    await manager.approve(await clerk.ok(pathOf(holder), (await applyFor(holder)).asked));
    await wallet.kill();
    await wallet.sql(`UPDATE rebindings SET at=1 WHERE account='${holder.account}'`);
    await wallet.sql("UPDATE marks SET value='1' WHERE name='probe'");
    await wallet.start();
    await wallet.runJobs('notices');
    assert.equal(Math.round(((await holder.ask()).body.rebinds_at - Date.now() / 1000) / 3600), 72);
    assert.deepEqual((await holder.ask('/messages')).body.data.map(({ kind }) => kind), ['rebind_waiting', 'rebind_waiting']);
  });

  test('if the new login opens another account, the holder and staff are told, and the login is forgotten', async () => {
    const holder = await personWithPhone();
    const applicant = await applyFor(holder);
    await wallet.sql(`UPDATE user_links SET hint = '6880123456789017' WHERE account = '${holder.account}'`);
    assert.deepEqual((await clerk.ok(pathOf(holder))).links.map(({ hint, since }) => [hint, since]), [['9017', undefined]]);
    await manager.approve(await clerk.ok(pathOf(holder), applicant.asked));
    await (await prove(applicant, freshNumber())).create();
    const age = async (days) => {
      await wallet.sql(`UPDATE rebindings SET at = at - ${days * 86_400} WHERE account = '${holder.account}'`);
      await wallet.sql(`UPDATE cases SET closed = closed - ${days * 86_400} WHERE account = '${holder.account}'`);
      await wallet.runJobs('notices', 'old_rebindings');
      return stateOf(applicant);
    };
    assert.deepEqual([await age(3), await age(31)], ['refused', 'refused']);
    assert.equal((await holder.ask('/messages')).body.data[0].kind, 'rebind_refused');
    const { case: id, links } = await clerk.ok(pathOf(holder));
    assert.deepEqual(links, []);
    await clerk.ok(`/v1/cases/${id}/answer`, { text: 'We thaw it today' });
    assert.deepEqual([await age(29), await age(2)], ['refused', undefined]);
  });

  test("without a number, only a key that the operator's command key has recovered replaces the login", async () => {
    const byLogin = await personWithPhone({ cards: [] });
    const [selfMade, recovered] = [await phone(), await phone()];
    const own = gatewayOf(selfMade);
    await own.login({ login: 'wechat', code: weChat.code(byLogin.openid) });
    await own.recover();
    const { account } = numberless;
    const replace = (me) => gatewayOf(me).replaceLogin({ login: 'wechat', code: weChat.code(me.openid) });
    await assert.rejects(replace(numberless), { code: 'key_not_recovered' });
    await city.apply('account.recover', { account, keys: [base64(recovered.key.publicKey)], evidence: sha256('passport') }, [city.key('wallet'), recovered.key]);
    await until(async () => (await wallet.runJobs('notices', 'reviews'), (await numberless.ask()).body.may_replace_login));
    await city.advance(86_400 + 60);
    await assert.rejects(replace(selfMade), { code: 'key_not_recovered' });
    await recovered.wallet.adopt(account);
    await replace(recovered);
    assert.deepEqual([(await recovered.logIn()).body.account, (await numberless.logIn()).body.account], [account, null]);
    await assert.rejects(replace(recovered), { code: 'key_not_recovered' });
  });

  test('a lost phone is rebound by clicks, and its owner spends again', { skip }, async (context) => {
    await city.startNode(`api.gateways.wallet=${wallet.url}`);
    const number = freshNumber();
    // Pages that the test supplies from dist/ could otherwise not reach the loopback.
    const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    context.after(() => browser.close());

    async function openPhone(path) {
      const user = fresh();
      openId.claims.set(user, { phone_number: `+86 ${number}`, phone_number_verified: true });
      const window = await openPages(browser, city.url, { ...phoneSize, locale: 'en' });
      const { page } = window;
      page.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS ?? 600_000));
      await page.route(`${openId.issuer}/**`, async (route) => {
        const back = await openId.authorize(route.request().url(), user);
        await route.fulfill({ contentType: 'text/html', body: `<script>location.replace(${JSON.stringify(back)})</script>` });
      });
      await page.goto(`${redirect}#/wallet/${path}`);
      return window;
    }
    const click = ({ page }, name) => page.getByRole('button', { name, exact: true }).click();
    const pass = async (seconds) => {
      await city.advance(seconds);
      await wallet.runJobs('notices');
    };

    await wallet.ok('/v1/users', { user: fresh(), policy: sha256(policyText), over_14: true, id_seen: true, phone: number });
    const lost = await openPhone('signup');
    await acceptAndSignUp(lost.page);
    await lost.page.click('[data-own-number]');
    await lost.page.waitForURL(/wallet\/link/);
    await visit(lost.page, 'devices');
    await lost.page.getByText(`Phone number ending in ${number.slice(-4)}`).click();
    await shows(lost.page, '[role=status]', 'Your phone number is saved');
    await lookAt(lost, 'phone-number');
    await grantPoints([await lost.page.textContent('[data-account]')], 300);

    const found = await openPhone('signup');
    await acceptAndSignUp(found.page);
    await shows(found.page, 'h1', 'This number already has an account');
    await lookAt(found, 'rebinding-offer');
    await click(found, 'It is mine: ask for it');
    await shows(found.page, 'h1', 'Your request is open');
    await lookAt(found, 'rebinding-asked');
    const [, id] = /Case (\d+)/.exec(await found.page.innerText('main'));

    const desk = await openOffice(context, clerk, `#/cases/citizen/${id}`);
    await desk.page.getByLabel('I have seen their ID').check();
    await look(desk, 'rebinding-case');
    await press(desk, 'Request the rebinding');
    const [, approval] = /waits for a manager: case (\d+)/.exec(await textIn(desk));
    assert.doesNotMatch(await textIn(desk), /Goodwill/);
    const review = await openOffice(context, manager, `#/cases/request/${approval}`);
    assert.match(await textIn(review), new RegExp(`ending in ${number.slice(-4)}.*I have seen their ID`, 's'));
    await look(review, 'rebinding-approval');
    await press(review, 'Approve');
    await Promise.all([desk.page.close(), review.page.close()]);

    await lost.page.reload();
    await shows(lost.page, '[data-warning=rebinding] button', 'Cancel the change');
    await lookAt(lost, 'rebinding-warning');
    await lost.page.close();
    await pass(3 * 86_400 - 600);
    await click(found, 'Sign in to check the status');
    await shows(found.page, 'h1', 'Your request is approved');
    await lookAt(found, 'rebinding-waiting');
    await pass(660);
    await click(found, 'Sign in to check the status');
    await shows(found.page, '.w-point', 'The account has your new login');
    await lookAt(found, 'rebinding-done');
    await found.page.click('[data-recover-now]');
    await shows(found.page, '[data-recovery]');
    await pass(86_400 + 60);
    await found.page.reload();
    await shows(found.page, '[data-total]');
    await visit(found.page, 'rewards/shop.coffee');
    await found.page.click('[data-redeem]');
    await shows(found.page, '[data-code]');
    await lookAt(found, 'order-number');
    const order = await found.page.textContent('[data-order-number]');

    // The next owner of the number asks, and this phone cancels.
    const stranger = await applyFor({ number });
    const { account } = await clerk.ok(`/v1/cases/${stranger.asked.case}`);
    assert.deepEqual(await clerk.ok('/v1/people/find', { query: order }), { account });
    await manager.approve(await clerk.ok(pathOf({ account }), stranger.asked));
    await found.page.reload();
    await click(found, 'Cancel the change');
    await click(found, 'It was not me: cancel it');
    await shows(found.page, '[role=status]', 'The change is cancelled');
    assert.equal(await stateOf(stranger), 'cancelled');
    await until(() => toldOf({ account }).length === 4);
    assert.equal(new Set(toldOf({ account }).map(({ login }) => login.subject)).size, 2);
  });

  test("the mini-program signs up with the phone button, and follows a new login's request", { skip }, async (context) => {
    const { buildKit, hostSample, picture, sees, tap } = await import('../../../api/js/test/phone/host.mjs');
    const chromium = ['chromium-headless-shell', 'chromium'].flatMap((name) => process.env.PATH.split(':').map((folder) => `${folder}/${name}`)).find(fs.existsSync);
    const host = await hostSample(await buildKit(city.folder), { nodes: [city.url], gateway: wallet.url, policy: city.policy, providers: [] }, chromium, city.port());
    context.after(() => host.close());
    await wallet.restart(settings({ origins: [host.origin] }));
    await city.startNode(`api.cors_origins=["${host.origin}"]`);
    const holder = await personWithPhone({ cards: [] });
    const openid = `o${fresh()}`;
    const page = await host.openPhone({ loginCode: () => weChat.code(openid) });
    page.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS ?? 600_000));
    const share = async (detail) => (await page.evaluate((number) => void Object.assign(globalThis.phone, { number }), detail), tap(page, '验证手机号并开通'));
    for (const text of ['开通碳账户', '已满 14 周岁', '我已阅读并同意以上内容']) await tap(page, text);
    const failures = { 运营方的手机号验证次数已用完: { errno: 1400001 }, 请允许: { errMsg: 'getRealtimePhoneNumber:fail user deny' }, '微信未能验证手机号（112）': { errno: 112 } };
    for (const [text, detail] of Object.entries(failures)) {
      await share(detail);
      await sees(page, text);
      await page.click('dialog button');
    }
    await share({ code: weChat.phoneCode(openid, holder.number) });
    await sees(page, '该手机号已有碳账户');
    await picture(page, 'rebinding-offer');
    await tap(page, '是我的账户，申请换绑');
    await sees(page, '换绑申请已提交');
    const { case: id } = await clerk.ok(pathOf(holder));
    await manager.approve(await clerk.ok(pathOf(holder), { case: id, identified_by: 'account_details' }));
    await page.reload();
    await sees(page, '换绑已批准');
    await picture(page, 'rebinding-waiting');
    await wallet.sql(`UPDATE rebindings SET at=1 WHERE account='${holder.account}'`);
    await wallet.runJobs('notices');
    await page.reload();
    await sees(page, '换绑已完成');
    assert.equal(refusal(await holder.ask()), '404 account_unknown');
    assert.deepEqual(host.faults, []);
  });
});
