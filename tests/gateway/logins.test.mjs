// Logins at providers that differ from the usual, several logins of one account, and what alarms and `check` say of them.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { base64, chat, city, fresh, hooks, lacks, openId, policyText, sdk, sha256, until, wallet, weChat } from './city.mjs';
import { startGlewlwyd } from './glewlwyd.mjs';
import { overHttp, phone } from './people.mjs';

const acceptance = { policy: sha256(policyText), over_14: true };
const restartWith = (login) => wallet.restart({ wallet: { login } });
const alarms = (pattern) => chat.of('wallet').filter((line) => pattern.test(line));
const codeOf = (call) => call.then(() => 'ok', (refusal) => refusal.code ?? assert.fail(refusal));
const byWeChat = weChat.login;

/** A phone with a new key, and the SDK's client of the gateway. */
async function newPhone() {
  await wallet.start();
  const me = await phone();
  return Object.assign(me, sdk.openGateway(me.wallet, { url: wallet.url, request: overHttp, patienceMs: 0 }));
}

async function byOpenId(user, provider = openId) {
  const { url, attempt } = await wallet.ok('/v1/logins/begin', { login: 'oidc' }, { as: null });
  const { searchParams: back } = new URL(await provider.authorize(url, user));
  return { login: 'oidc', code: back.get('code'), state: back.get('state'), attempt };
}

async function loggedIn(proof) {
  const me = await newPhone();
  await me.login(await proof);
  return me;
}

async function signedUp(proof) {
  const me = await loggedIn(proof);
  await me.signUp(acceptance);
  return me;
}

const post = async (proof) => (await wallet.post('/v1/logins', await proof, { as: null })).body;
const accountOf = async (proof) => (await post(proof)).account;

function changeClaims(changes) {
  openId.proxy.intercept = async (asked, forward) => {
    const reply = await forward();
    if (!reply.body.id_token) return reply;
    const [head, claims, signature] = reply.body.id_token.split('.');
    const changed = Buffer.from(JSON.stringify({ ...JSON.parse(Buffer.from(claims, 'base64url')), ...changes }));
    return { status: 200, body: { ...reply.body, id_token: [head, changed.toString('base64url'), signature].join('.') } };
  };
}

describe('logins', () => {
  const { appid } = weChat;
  afterEach(() => {
    weChat.appid = appid;
    return city.reset();
  });

  test('a further audience needs the setting, and an azp has to be the client', async () => {
    const tried = (changes) => (changeClaims(changes), post(byOpenId('li')).then(({ code }) => code));
    const usual = { aud: [openId.client, 'project'], azp: openId.client };
    assert.equal(await tried(usual), 'login_unavailable');
    await until(() => alarms(/"project".*audiences/).length);
    await restartWith({ oidc: { audiences: ['project'] } });
    assert.equal(await tried(usual), undefined);
    assert.equal(await tried({ aud: usual.aud }), undefined);
    for (const changes of [{ azp: 'project' }, { aud: 'project' }, { aud: [...usual.aud, 'other'] }]) {
      assert.equal(await tried({ ...usual, ...changes }), 'login_unavailable', JSON.stringify(changes));
    }
  });

  test('without auth_time a login recovers an account only if the settings assume it', async () => {
    const user = fresh();
    const { account } = await signedUp(byOpenId(user));
    changeClaims({ auth_time: undefined });
    assert.equal((await post(byOpenId(user))).code, 'login_unavailable');
    await until(() => alarms(/lacks auth_time/).length);

    await restartWith({ oidc: { auth_time: 'optional' } });
    const stale = await loggedIn(byOpenId(user));
    assert.equal((await stale.me()).account, account);
    const leaves = await city.leaves();
    for (const lost of [false, true]) assert.equal(await codeOf(stale.recover({ lost })), 'login_not_fresh');
    assert.equal(await city.leaves(), leaves);
    const [content, ...rest] = (await post(byOpenId(user))).token.slice(4).split('.');
    const shortened = Buffer.from(Buffer.from(content, 'base64url').toString().split('\n')[0]).toString('base64url');
    assert.equal((await wallet.get('/v1/me', { bearer: ['tw1', shortened, ...rest].join('.') })).status, 401);

    await restartWith({ oidc: { auth_time: 'assumed' } });
    assert.equal(await (await loggedIn(byOpenId(user))).recover(), account);
    changeClaims({ auth_time: Math.floor(Date.now() / 1000) - 900 });
    assert.equal((await post(byOpenId(user))).code, 'login_refused');
  });

  test('Glewlwyd, whose auth_time is 0, signs people up and in, but its session recovers no account', { skip: lacks('glewlwyd') }, async (context) => {
    const provider = await startGlewlwyd(openId.redirect);
    context.after(provider.stop);
    await restartWith({ phone: false, oidc: { ...provider.settings, auth_time: 'optional' } }); // it verifies no number
    assert.match(await wallet.run('check'), /ready to run/);
    const proof = await byOpenId('', provider);
    const { account } = await signedUp(proof);
    assert.equal((await post(proof)).code, 'login_refused');
    const again = await loggedIn(byOpenId('', provider));
    assert.deepEqual([(await again.me()).account, await codeOf(again.recover())], [account, 'login_not_fresh']);
  });

  test('ten refusals in a row raise one alarm with the cause', async () => {
    await wallet.restart();
    const refuse = async (count) => {
      for (let n = 0; n < count; n++) await wallet.post('/v1/logins', { login: 'wechat', code: fresh() }, { as: null, instance: 0 });
    };
    const raised = async () => (await wallet.metrics())['tanji_gateway_alarms_today{alarm="logins_refused"}'] ?? 0;
    const before = await raised();
    await refuse(9);
    await wallet.ok('/v1/logins', byWeChat(fresh()), { as: null, instance: 0 });
    await refuse(9);
    assert.equal(await raised(), before);
    await refuse(21);
    assert.equal(await raised(), before + 1);
    await until(() => alarms(/10 logins by wechat in a row.*errcode 40029/).length);
  });

  test('check compares the issuer, and a provider that is down stops no start', async () => {
    await wallet.restart();
    assert.match(await wallet.run('check'), /ready to run/);
    await restartWith({ oidc: { issuer: `${openId.issuer}/` } });
    const said = await wallet.run('check');
    for (const cause of [`oidc.issuer differs from the provider's "${openId.issuer}"`, 'not ready']) assert.ok(said.includes(cause), said);
    openId.proxy.down = true;
    await wallet.restart();
    assert.match(await wallet.run('check'), /Logins by oidc fail: discovery/);
  });

  test('a new AppID finds accounts by their unionid, unless it was erased', async () => {
    const [newer, older, adder, eraser, absent] = Array.from({ length: 5 }, () => ({ openid: fresh(), unionid: fresh() }));
    for (const { openid, unionid } of [newer, adder, eraser]) weChat.unionids.set(openid, unionid);
    for (const each of [newer, older, eraser, absent]) each.phone = await signedUp(byWeChat(each.openid));
    adder.phone = await signedUp(byOpenId(fresh()));
    await adder.phone.addLogin(byWeChat(adder.openid));
    weChat.unionids.set(older.openid, older.unionid);
    await post(byWeChat(older.openid));
    await eraser.phone.wallet.erase();
    await wallet.runJobs('notices');

    weChat.appid = 'wxfedcba9876543210';
    await restartWith({ wechat: { appid: weChat.appid } });
    for (const each of [newer, older, adder, eraser, absent]) {
      const openid = fresh();
      weChat.unionids.set(openid, each.unionid);
      const isFound = each !== eraser && each !== absent;
      assert.equal(await accountOf(byWeChat(openid)), isFound ? each.phone.account : null);
      const dump = await wallet.dump();
      assert.deepEqual([each.unionid, each.openid, openid].map((text) => dump.includes(text)), [false, !isFound, isFound]);
    }
  });

  test("the account's key adds one login of the other way, which cannot recover it", async () => {
    const [openid, user] = [fresh(), fresh()];
    const [me, other] = [await signedUp(byWeChat(openid)), await signedUp(byOpenId(`other ${user}`))];
    assert.equal(await codeOf(me.addLogin(byWeChat(fresh()))), 'account_exists');
    assert.equal(await codeOf(me.addLogin(await byOpenId(`other ${user}`))), 'account_exists');
    await me.login(await byOpenId(user));
    assert.equal(await codeOf(me.login()), 'account_exists', 'the key has not signed for the token');
    assert.equal(await accountOf(byOpenId(user)), null);

    await me.addLogin(await byOpenId(user));
    assert.equal(await codeOf(me.addLogin(await byOpenId(fresh()))), 'account_exists');
    assert.deepEqual([(await me.me()).logins, (await other.me()).logins], [['wechat', 'oidc'], ['oidc']]);
    const next = await loggedIn(byOpenId(user));
    assert.equal(await codeOf(next.signUp(acceptance)), 'account_exists');
    const leaves = await city.leaves();
    for (const lost of [false, true]) assert.equal(await codeOf(next.recover({ lost })), 'login_not_fresh');
    assert.equal(await city.leaves(), leaves);
    const { data } = await until(() => hooks.of('wallet', 'login.added').find((hook) => hook.data.account === me.account));
    assert.deepEqual(data.login, { way: 'oidc', subject: user });
    assert.deepEqual([await accountOf(byWeChat(openid)), await accountOf(byOpenId(user))], [me.account, me.account]);
  });

  test('under a new AppID the key adds a login, which never becomes the first', async () => {
    const [owner, added, later, unionid] = Array.from({ length: 4 }, fresh);
    const me = await signedUp(byWeChat(owner));
    for (const openid of [added, later]) weChat.unionids.set(openid, unionid);
    for (const openid of [added, later]) {
      weChat.appid = `wx${openid.slice(0, 16)}`;
      await restartWith({ wechat: { appid: weChat.appid } });
      await me.addLogin(byWeChat(openid));
      assert.equal(await codeOf(me.addLogin(byWeChat(fresh()))), 'account_exists');
      const next = await loggedIn(byWeChat(openid));
      assert.deepEqual([(await next.me()).account, await codeOf(next.recover())], [me.account, 'login_not_fresh']);
    }
    weChat.appid = appid;
    await wallet.restart();
    assert.equal(await (await loggedIn(byWeChat(owner))).recover(), me.account);
  });

  test('an added login ends with its key, after a recovery or the removal of a phone', async () => {
    const [openid, robber, finder, owner] = Array.from({ length: 4 }, fresh);
    const [robbed, removed, kept] = [await signedUp(byWeChat(openid)), await signedUp(byWeChat(fresh())), await signedUp(byWeChat(fresh()))];
    for (const [me, user] of [[robbed, robber], [removed, finder], [kept, owner]]) await me.addLogin(await byOpenId(user));
    await (await loggedIn(byWeChat(openid))).recover();
    const second = await newPhone();
    await removed.wallet.addPhone(await second.wallet.join(removed.account));
    await second.wallet.removePhone(removed.wallet.keyId);
    await wallet.runJobs('notices', 'reviews');
    await city.advance(86_400 + 120);
    await wallet.runJobs('notices', 'reviews');
    assert.deepEqual(await wallet.sql(`SELECT way FROM other_logins WHERE account='${robbed.account}'`), []);
    for (const [user, account] of [[robber, null], [finder, null], [owner, kept.account]]) assert.equal(await accountOf(byOpenId(user)), account);
  });

  test('a lost phone keeps no first login of an account that had none', async () => {
    /** Two phones of an account whose login the gateway lacks, as after a succession. */
    async function inherited() {
      const [kept, lost] = [await signedUp(byWeChat(fresh())), await newPhone()];
      await kept.wallet.addPhone(await lost.wallet.join(kept.account));
      await lost.wallet.adopt(kept.account);
      await wallet.sql(`UPDATE users SET login=NULL WHERE account='${kept.account}'`);
      return { kept, lost, holder: fresh(), finder: fresh() };
    }
    const bind = (me, openid) => codeOf(me.login(byWeChat(openid)).then(() => me.login()));
    const recover = async (openid, options) => codeOf((await loggedIn(byWeChat(openid))).recover(options));
    const [early, late, honest] = [await inherited(), await inherited(), await inherited()];
    assert.equal(await bind(early.lost, early.finder), 'ok');
    for (const { kept, lost } of [early, late]) await kept.wallet.removePhone(lost.wallet.keyId);
    assert.equal(await recover(early.finder, { lost: true }), 'login_not_fresh');
    assert.deepEqual([await bind(late.lost, late.finder), await bind(late.kept, late.holder)], ['change_open', 'ok']);
    assert.deepEqual([await bind(honest.kept, honest.holder), await recover(honest.holder)], ['ok', 'ok']);
    await city.advance(86_400 + 120);
    assert.equal(await accountOf(byWeChat(early.finder)), null);
    assert.equal(await bind(early.kept, early.holder), 'ok');
    for (const { kept, holder } of [early, late, honest]) assert.equal(await accountOf(byWeChat(holder)), kept.account);
  });

  test("the login that an only phone has set cannot end its freeze, and ends with the operator's recovery", async () => {
    const [lost, next, finder] = [await signedUp(byWeChat(fresh())), await newPhone(), fresh()];
    const { account } = lost;
    await wallet.sql(`UPDATE users SET login=NULL WHERE account='${account}'`);
    await wallet.sql(`DELETE FROM phones WHERE account='${account}'`);
    await lost.addLogin(byWeChat(finder));
    await lost.setPhone(byWeChat(finder));
    await city.apply('account.freeze', { account, instruction: sha256('call') }, city.key('wallet'));
    assert.equal(await codeOf((await loggedIn(byWeChat(finder))).recover()), 'login_not_fresh');

    await city.apply('account.recover', { account, keys: [base64(next.key.publicKey)], evidence: sha256('passport') }, [city.key('wallet'), next.key]);
    await wallet.runJobs('notices', 'reviews');
    await city.advance(86_400 + 120);
    assert.equal(await accountOf(byWeChat(finder)), null);
    await next.wallet.adopt(account);
    const { logins, phone: number } = await next.me();
    assert.deepEqual([logins, number], [[], null]);
  });

  test('the report of a lost phone removes the login that its finder added', async () => {
    const [openid, finder] = [fresh(), fresh()];
    const lost = await signedUp(byWeChat(openid));
    await lost.addLogin(await byOpenId(finder));
    const unfrozen = await city.get(`/v1/accounts/${lost.account}`, 'wallet');
    await (await loggedIn(byWeChat(openid))).recover({ lost: true });
    assert.equal(await codeOf(lost.addLogin(await byOpenId(finder))), 'change_open');
    // As if the gateway had read the account just before the report.
    wallet.node.intercept = (asked, forward) => (asked.path === `/v1/accounts/${lost.account}` ? { status: 200, body: unfrozen } : forward());
    assert.equal(await codeOf(lost.addLogin(await byOpenId(finder))), 'account_exists');
    assert.equal(await accountOf(byOpenId(finder)), null);
  });
});
