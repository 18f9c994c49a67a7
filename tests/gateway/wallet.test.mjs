// The wallet operator's gateway: logins, sign-up, recovery, the counter, totals, groups, erasure and closure.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, describe, test } from 'node:test';
import { base64, chat, city, envelopeOf, fresh, hooks, metro, openId, policyText, sha256, until, wallet, weChat } from './city.mjs';
import { grant, people, person, phone } from './people.mjs';

const policy = sha256(policyText);
const anonymous = (path, body, options) => wallet.post(path, body, { as: null, ...options });
const withToken = (token, path = '') => wallet.get(`/v1/me${path}`, { as: null, bearer: token });
const newcomer = (options) => person({ cards: [], ...options });
const thisMonth = () => new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 7);
const publicOf = (me) => base64(me.key.publicKey);
const accountView = (account) => city.get(`/v1/accounts/${account}`, 'wallet');
const hookFor = (type, account) => until(() => hooks.of('wallet', type).find(({ data }) => data.account === account), `${type} for ${account}`);
const runJobs = async (...jobs) => assert.deepEqual(await wallet.runJobs(...jobs), [], wallet.log().slice(-2000));

function refused(reply, status, code) {
  assert.deepEqual([reply.status, reply.body.code], [status, code], reply.text);
  assert.ok(reply.body.detail && reply.body.detail_zh !== reply.body.detail, reply.text);
}

function answer(reply) {
  assert.equal(reply.status, 200, reply.text);
  return reply.body;
}

const profile = async (me, changes) => answer(await me.ask('', changes));
/** The gateway's reply to a call of the SDK, which fails unless the gateway cosigns. */
const replyTo = (me, call) => call.catch(() => null).then(() => me.answer);
const recover = (me, more, { account, evidence } = me.login) =>
  replyTo(me, me.wallet.recover(account, evidence, (envelope) => me.cosign(envelope, more)));
const cosign = (me, envelope, more) => me.ask('/cosign', { envelope, policy, over_14: true, ...more });
const opening = (me, changes, signers = me.key) =>
  city.command('account.open', { account: fresh(), kind: 'user', keys: [publicOf(me)], owner: null, ...changes }, signers);

/** A phone without an account in its storage, logged in by WeChat. */
async function loggedIn(openid) {
  const me = await phone();
  answer(await me.logIn(openid));
  return me;
}

/** The body of a login with the phone's key. */
async function keyLogin(me, changes = {}, type = 'application/vnd.tanji.login+json') {
  const { challenge, gateway } = answer(await anonymous('/v1/logins/begin', { login: 'key' }));
  const payload = { ledger: city.ledger, gateway, challenge, account: me.account, key: publicOf(me), ...changes };
  return { login: 'key', envelope: envelopeOf(me.key, type, payload) };
}
const logInByKey = async (me, changes, more) => anonymous('/v1/logins', { ...(await keyLogin(me, changes)), ...more });

/** The body of an OpenID login. `alter` may change the query of the authorisation request. */
async function openIdLogin(user, { cookies, alter = () => {} } = {}) {
  const { url, attempt } = answer(await anonymous('/v1/logins/begin', { login: 'oidc' }));
  const start = new URL(url);
  alter(start.searchParams);
  const { searchParams: back } = new URL(await openId.authorize(start.href, user, cookies));
  return { login: 'oidc', code: back.get('code'), state: back.get('state'), attempt };
}

const atCounter = async (more) => wallet.ok('/v1/users', { user: `u-${fresh()}`, policy, over_14: true, id_seen: true, ...more });

async function claim(me, code, more) {
  const found = await me.ask('/claim', { code });
  return found.status === 200 ? recover(me, { claim: code, policy, over_14: true, ...more }, found.body) : found;
}

describe('wallet', () => {
  afterEach(() => city.reset());

  test('the gateway describes its logins, and refuses unsafe settings', async () => {
    const described = await wallet.ok('/v1/gateway', undefined, { as: null });
    assert.deepEqual([described.logins, described.policy], [['key', 'wechat', 'oidc'], { digest: policy, text: policyText }]);
    refused(await anonymous('/v1/logins', { login: 'demo' }), 400, 'login_unknown');
    refused(await anonymous('/v1/logins', { login: 'password' }), 400, 'fields_invalid');
    fs.writeFileSync(`${wallet.folder}/gbk.txt`, Buffer.from('d2fecbbd', 'hex'));
    for (const [changes, cause] of [
      [{ login: { demo: true } }, /only allowed on a demo ledger/],
      [{ login: { oidc: { issuer: 'http://id.example' } } }, /issuer.*https/],
      [{ policy: 'gbk.txt' }, /gbk\.txt.*UTF-8/],
    ]) {
      const { status, output } = await wallet.refusal({ wallet: changes });
      assert.match(output, cause);
      assert.equal(status, 2);
    }
  });

  test('a WeChat code works once, and neither its secrets nor the code are kept', async () => {
    const [openid, logIn] = [`o${fresh()}`, (code, options) => anonymous('/v1/logins', { login: 'wechat', code }, options)];
    const code = weChat.code(openid);
    refused(await logIn(code, { headers: { origin: 'https://other.example' } }), 403, 'origin_forbidden');
    const reply = await logIn(code, { headers: { origin: openId.origin } });
    assert.deepEqual([answer(reply).account, reply.headers['access-control-allow-origin']], [null, openId.origin]);
    refused(await withToken(reply.body.token), 404, 'account_unknown');
    refused(await logIn(code), 401, 'login_refused');
    refused(await logIn(`x&js_code=${weChat.code(openid)}`), 401, 'login_refused');
    for (const [errcode, status, name] of [[40226, 403, 'login_blocked'], [45011, 429, 'login_too_often'], [-1, 503, 'login_unavailable']]) {
      weChat.errcode = errcode;
      refused(await logIn(weChat.code(openid)), status, name);
    }
    await until(() => chat.of('wallet').some((line) => /wechat.*errcode/.test(line)));
    const kept = wallet.log() + (await wallet.dump()) + chat.of('wallet').join();
    for (const secret of [code, openid, weChat.secret, weChat.sessionKey]) assert.ok(!kept.includes(secret));
  });

  test('OpenID Connect checks state, nonce, PKCE and the claims, and an attempt works once', async () => {
    const [user, cookies] = [fresh(), {}];
    const logIn = (body) => anonymous('/v1/logins', body);
    const [first, other] = [await openIdLogin(user, { cookies }), await openIdLogin(user, { cookies })];
    refused(await logIn({ ...first, state: other.state }), 401, 'login_refused');
    refused(await logIn({ ...first, attempt: other.attempt }), 401, 'login_refused');
    const me = Object.assign(await phone(), { token: answer(await logIn(first)).token });
    await me.create();
    refused(await logIn(first), 401, 'login_refused');

    // Codes that another tab began, and a second code for a used attempt.
    refused(await logIn({ ...other, code: (await openIdLogin(user, { cookies })).code }), 401, 'login_refused');
    let query;
    const used = await openIdLogin(user, { cookies, alter: (sent) => (query = [...sent]) });
    assert.equal(answer(await logIn(used)).account, me.account);
    const again = await openIdLogin(user, { cookies, alter: (sent) => query.forEach((pair) => sent.set(...pair)) });
    refused(await logIn({ ...used, code: again.code }), 401, 'login_refused');
    refused(await logIn(await openIdLogin(user, { cookies, alter: (sent) => sent.set('nonce', fresh()) })), 401, 'login_refused');
    refused(await logIn(await openIdLogin(user, { cookies, alter: (sent) => sent.delete('max_age') })), 503, 'login_unavailable');

    const withClaims = async (changes) => {
      openId.proxy.intercept = async (asked, forward) => {
        const reply = await forward();
        if (!reply.body.id_token) return reply;
        const [head, claims, signature] = reply.body.id_token.split('.');
        const changed = Buffer.from(JSON.stringify({ ...JSON.parse(Buffer.from(claims, 'base64url')), ...changes }));
        return { status: 200, body: { ...reply.body, id_token: [head, changed.toString('base64url'), signature].join('.') } };
      };
      return logIn(await openIdLogin(user, { cookies }));
    };
    const past = Math.floor(Date.now() / 1000) - 900;
    const wrong = [{ iss: 'https://id.example' }, { aud: 'other' }, { aud: [openId.client, 'other'] }, { azp: 'other' }, { exp: past }, { sub: '' }];
    for (const changes of wrong) refused(await withClaims(changes), 503, 'login_unavailable');
    refused(await withClaims({ auth_time: past }), 401, 'login_refused');
    await until(() => ['aud', 'auth_time'].every((name) => wallet.log().includes(`the claim id_token.${name}`)));
    assert.equal(answer(await withClaims({ aud: [openId.client], exp: past + 5000.5 })).account, me.account);
    openId.proxy.intercept = (asked, forward) => (asked.path === '/token' ? { status: 400, body: { error: 'unauthorized_client' } } : forward());
    refused(await logIn(await openIdLogin(user, { cookies })), 503, 'login_unavailable');
    assert.equal((await loggedIn(user)).login.account, null, 'the same name at WeChat is another login');
  });

  test("a phone logs in with its key, once per challenge and only to the key's account", async () => {
    const [me, stranger] = await people(2, { cards: [] });
    const body = await keyLogin(me);
    const replies = await Promise.all([0, 1, 2, 3].map(() => anonymous('/v1/logins', body)));
    assert.deepEqual(replies.map(({ status }) => status).sort(), [200, 401, 401, 401]);
    const { token, account, evidence } = replies.find(({ status }) => status === 200).body;
    assert.deepEqual([account, evidence, answer(await withToken(token)).account], [me.account, null, me.account]);

    for (const changes of [
      ...[{ account: me.account }, { account: me.account, key: publicOf(me) }, { account: fresh() }, { account: '../members/wallet' }],
      ...[{ gateway: 'metro' }, { ledger: sha256('other') }, { challenge: stranger.token.slice(4) }],
    ]) {
      refused(await logInByKey(stranger, changes), 401, 'login_refused');
    }
    refused(await anonymous('/v1/logins', await keyLogin(me, {}, 'application/vnd.tanji.link+json')), 401, 'login_refused');
    refused(await anonymous('/v1/logins', { login: 'key', envelope: { signatures: [] } }), 400, 'fields_invalid');
    refused(await cosign(Object.assign(await phone(), { token }), opening(me)), 403, 'not_signed');

    const second = await phone();
    await me.wallet.addPhone(await second.wallet.join(me.account));
    assert.equal(answer(await logInByKey(second)).account, me.account);

    const [content, ...rest] = token.slice(4).split('.');
    const forged = [
      ['tw1', Buffer.from(`key ${stranger.account}`).toString('base64url'), ...rest].join('.'),
      ['tw1', content, Number(rest[0]) + 1, rest[1]].join('.'),
      `tw1.${answer(await anonymous('/v1/logins/begin', { login: 'key' })).challenge}`,
      wallet.secretOf('all'),
    ];
    for (const bearer of forged) refused(await withToken(bearer), 401, 'token_invalid');

    fs.writeFileSync(`${wallet.folder}/token.secret`, fresh() + fresh(), { mode: 0o600 });
    await wallet.restart({ token_secret: 'token.secret' });
    refused(await withToken(token), 401, 'token_invalid');
    assert.equal(answer(await me.logIn()).account, me.account, 'a new secret ends tokens, and keeps logins');
  });

  test("refused keys cause few reads of an account, and do not lock its phone out", async () => {
    const [me, other] = await people(2, { cards: [] });
    for (let n = 0; n < 12; n++) refused(await logInByKey(other, { account: me.account }), 401, 'login_refused');
    const reads = wallet.node.seen.filter(({ path }) => path === `/v1/accounts/${me.account}`).length;
    assert.ok(reads >= 5 && reads <= 10, `${reads} reads; five an hour, and an hour may have ended`);
    assert.equal(answer(await logInByKey(me)).account, me.account);
    const added = await phone();
    await me.wallet.addPhone(await added.wallet.join(me.account));
    await runJobs('notices');
    assert.equal(answer(await logInByKey(added)).account, me.account);
  });

  test('a page of notices that another instance has taken is not counted again', async () => {
    const me = await newcomer();
    await runJobs('notices');
    let isTaken = false;
    wallet.node.intercept = async (asked, forward) => {
      const reply = await forward();
      if (asked.path.startsWith('/v1/notices') && reply.body.notices?.some(({ kind }) => kind === 'earned')) {
        await wallet.sql(`UPDATE marks SET value = '${reply.body.next}' WHERE name = 'notices'`);
        isTaken = true;
      }
      return reply;
    };
    await grant([me.account], 1000);
    await until(() => isTaken);
    await runJobs('notices');
    assert.equal((await profile(me)).lifetime_grams, 0);
  });

  test("the gateway cosigns only a plain opening, and naming another's account gives nothing", async () => {
    const [owner, me] = [await newcomer(), await loggedIn()];
    const leaves = await city.leaves();
    const naming = await cosign(me, opening(me, { account: owner.account }));
    assert.deepEqual([naming.body.code, naming.body.account], ['account_exists', undefined]);
    const unproven = opening(me);
    unproven.signatures[0].sig = opening(me).signatures[0].sig;
    const late = { ...JSON.parse(Buffer.from(opening(me).payload, 'base64')), not_after: Date.now() + 3_600_000 };
    for (const envelope of [
      ...[opening(me, { kind: 'venue' }), opening(me, { owner: sha256('') }), opening(me, { keys: [] }), opening(me, {}, owner.key), unproven],
      envelopeOf(me.key, unproven.payloadType, late),
      city.command('account.freeze', { account: owner.account, instruction: sha256('') }, me.key),
      city.command('account.recover', { account: owner.account, keys: [publicOf(me)], evidence: owner.login.evidence ?? sha256('') }, me.key),
    ]) {
      refused(await cosign(me, envelope), 403, 'not_signed');
    }
    refused(await cosign(me, opening(me), { policy: sha256('older terms') }), 409, 'policy_changed');
    refused(await cosign(me, opening(me), { over_14: false }), 403, 'guardian_required');
    const silent = await me.ask('/cosign', { envelope: opening(me) });
    assert.deepEqual(silent.body.errors.map(({ pointer }) => pointer).sort(), ['/over_14', '/policy']);
    assert.deepEqual([await city.leaves(), answer(await me.logIn()).account], [leaves, null]);

    const envelope = opening(me);
    const signed = answer(await cosign(me, envelope));
    assert.deepEqual([answer(await cosign(me, envelope)), await city.leaves()], [signed, leaves + 1]);
    const thief = await loggedIn();
    refused(await cosign(thief, envelope), 422, 'idempotency_key_reused');
    assert.equal(answer(await thief.logIn()).account, null);
    assert.deepEqual((await profile(me)).policy, { accepted: policy, current: policy });
  });

  test('one login gets one account, also from several phones at once', async () => {
    const openid = `o${fresh()}`;
    const phones = await Promise.all([0, 1, 2, 3].map(() => loggedIn(openid)));
    const leaves = await city.leaves();
    const replies = await Promise.all(phones.map((me) => replyTo(me, me.create())));
    const winners = phones.filter((_, n) => replies[n].status === 200);
    assert.deepEqual([winners.length, await city.leaves()], [1, leaves + 1]);
    for (const { status, body } of replies) assert.ok(status === 200 || /account_exists|opening_pending/.test(body.code), body.code);
    const late = await loggedIn(openid);
    const { body } = await replyTo(late, late.create());
    assert.deepEqual([body.code, body.account], ['account_exists', winners[0].account]);
  });

  for (const when of ['before', 'after']) {
    test(`killed ${when} the node gets an opening, the gateway still binds the login`, async () => {
      const me = await loggedIn();
      const envelope = opening(me);
      const { account } = JSON.parse(Buffer.from(envelope.payload, 'base64')).body;
      await Promise.all([wallet.crash(when), cosign(me, envelope)]);
      await wallet.start();
      answer(await cosign(me, envelope));
      assert.equal(answer(await me.logIn()).account, account);
      assert.deepEqual(await wallet.sql('SELECT * FROM openings'), []);
    });
  }

  test('daily limits refuse without a leaf, and raise an alarm', async () => {
    const owner = await newcomer();
    const from = async (address) => {
      const me = await loggedIn();
      const body = { envelope: opening(me), policy, over_14: true };
      return anonymous('/v1/me/cosign', body, { bearer: me.token, headers: { 'x-forwarded-for': address } });
    };
    // Only sign-ups without a verified number count for their address.
    await wallet.restart({ wallet: { signups_an_address: 1, recoveries_a_day: 0, login: { phone: false } } });
    answer(await from('192.0.2.1'));
    answer(await from('192.0.2.2'));
    const leaves = await city.leaves();
    refused(await from('192.0.2.1'), 429, 'daily_limit_reached');
    await wallet.sql("DELETE FROM marks WHERE name='users'");
    refused(await recover(await loggedIn(owner.openid)), 429, 'daily_limit_reached');
    await wallet.restart({ wallet: { signups_a_day: 2 } });
    refused(await from('192.0.2.3'), 429, 'daily_limit_reached');
    refused(await wallet.post('/v1/users', { user: fresh(), policy, over_14: true, id_seen: true }), 429, 'daily_limit_reached');
    assert.deepEqual([await city.leaves(), await wallet.sql('SELECT * FROM openings')], [leaves, []]);
    for (const name of [/sign-ups from one network/, /account recoveries/, /new accounts/]) await until(() => chat.of('wallet').some((line) => /⚠/.test(line) && name.test(line)));
    assert.ok(!(await wallet.dump()).includes('192.0.2.'));
  });

  test('a counter opens accounts without keys, and a claim code gives one to a phone', async () => {
    refused(await wallet.post('/v1/users', { user: 'child', policy, over_14: false, id_seen: true }), 403, 'guardian_required');
    const faults = (await wallet.post('/v1/users', { user: 'a/b', guardian: 'mother' })).body.errors;
    assert.deepEqual(faults.map(({ pointer }) => pointer).sort(), ['/guardian', '/id_seen', '/over_14', '/policy', '/user']);
    const name = fresh();
    const opened = await Promise.all([0, 1, 2].map(() => atCounter({ user: name })));
    const [{ user, account }] = opened;
    assert.deepEqual([new Set(opened.map((each) => each.account)).size, (await accountView(account)).keys], [1, []]);
    refused(await wallet.post('/v1/users', { user, policy, over_14: false, id_seen: true, guardian: sha256('form') }), 409, 'user_exists');

    const [me, rival, owner] = [await loggedIn(), await loggedIn(), await newcomer()];
    const replaced = await wallet.ok('/v1/claim-codes', { user });
    const { code } = await wallet.ok('/v1/claim-codes', { user });
    assert.match(code, /^(\w{4}-){3}\w{4}$/);
    assert.ok(!(await wallet.dump()).includes(code));
    refused(await claim(me, replaced.code), 404, 'claim_unknown');
    refused(await claim(owner, code), 409, 'account_exists');
    refused(await claim(me, code, { over_14: false }), 403, 'guardian_required');
    const fullWidth = (letter) => String.fromCharCode(letter.charCodeAt(0) + 0xfee0);
    const { evidence } = answer(await me.ask('/claim', { code: code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replace(/\w/g, fullWidth) }));
    refused(await recover(me, { claim: code, policy, over_14: true }, { account: owner.account, evidence }), 403, 'not_signed');
    refused(await recover(me, {}, { account, evidence }), 403, 'not_signed');

    const replies = await Promise.all([me, rival].map((each) => claim(each, code)));
    assert.deepEqual(replies.map(({ status }) => status).sort(), [200, 404]);
    const winner = replies[0].status === 200 ? me : rival;
    const view = await accountView(account);
    assert.deepEqual([view.keys.map((key) => key.public), view.change], [[publicOf(winner)], null]);
    assert.deepEqual([answer(await winner.logIn()).account, answer(await logInByKey(winner)).account], [account, account]);
    for (const body of [{ user }, { account: owner.account }]) refused(await wallet.post('/v1/claim-codes', body), 409, 'account_has_keys');

    const child = await atCounter({ over_14: false, guardian: sha256('form 17') });
    answer(await claim(await loggedIn(), (await wallet.ok('/v1/claim-codes', { user: child.user })).code, { over_14: false }));
    await wallet.ok(`/v1/users/${child.user}`, { over_14: true });
    assert.deepEqual(await atCounter({ user: child.user }), child);

    const foreign = fresh();
    await city.apply('account.open', { account: foreign, kind: 'user', keys: [], owner: null }, city.key('bike'));
    for (const body of [{ account: foreign }, { account: fresh() }, { user: 'unknown' }]) {
      refused(await wallet.post('/v1/claim-codes', body), 404, 'account_unknown');
    }
  });

  describe('totals', () => {
    /** Twenty users; the one at n has ridden n + 1 kilometres. Only `riders` have phones. */
    let riders, accounts, batch;
    const gramsOf = (n) => Math.floor((n + 1) * 46.7);

    test('the total is what was issued: spending leaves it, and a revocation lowers it', async () => {
      riders = await people(3, { cards: [] });
      accounts = [...(await Promise.all(Array.from({ length: 17 }, () => atCounter()))), ...riders].map((each) => each.account);
      await runJobs('notices', 'reviews');
      await wallet.sql('DELETE FROM earned');
      await runJobs('ranks');
      const { next } = await city.get('/v1/events?after=now');
      await grant(accounts.flatMap((account, n) => Array(n + 1).fill(account)), 1000);
      batch = (await city.get(`/v1/events?types=activity.submit&after=${next}`)).events[0].command;
      const me = riders[2];
      await (await me.buy()).cancel();
      await me.wallet.retire('500');
      await runJobs('notices');
      const { lifetime_grams, months, ahead_of_percent } = await profile(me);
      assert.deepEqual([lifetime_grams, months, ahead_of_percent], [934, [{ month: thisMonth(), grams: 934 }], null]);
      const { data } = await hookFor('notice.points', me.account);
      assert.deepEqual([data.login, data.user, data.notice.points], [{ way: 'wechat', subject: me.openid }, null, '934']);

      const [{ records }] = (await city.get(`/v1/accounts/${me.account}/records`, 'wallet')).data;
      const body = { batch, records: [[records[0].index, records[0].index]], reason: 'other', free: false, evidence: null };
      await city.apply('activity.revoke', body, city.key('metro'));
      await runJobs('notices');
      assert.equal((await profile(me)).lifetime_grams, gramsOf(18));
    });

    test('ranks come nightly, in tenths, from 20 people on', async () => {
      const users = await wallet.sql(`SELECT name, account FROM users WHERE account IN ('${accounts.join("','")}')`);
      const rankOf = async (n) => (await wallet.ok(`/v1/users/${users.find(({ account }) => account === accounts[n]).name}`)).ahead_of_percent;
      await runJobs('ranks');
      assert.deepEqual(await Promise.all([0, 1, 2, 9, 10, 16].map(rankOf)), [0, 0, 10, 40, 50, 80]);
      assert.deepEqual(await Promise.all(riders.map(async (me) => (await profile(me)).ahead_of_percent)), [80, 90, 90]);
      await wallet.sql(`DELETE FROM earned WHERE account='${accounts[0]}'`);
      await runJobs('ranks');
      assert.equal(await rankOf(16), null);
    });

    test('the total leaves out grams that an earlier deficit offsets', async () => {
      await city.tanji(['publish', 'methodology', `${city.packs}/household-electricity.json`, '--scheme', 'sz-ph'], { by: 'all' });
      const me = await newcomer();
      for (const used of ['11000', '7000']) {
        await grant([me.account], 0, { methodologyRef: 'household-electricity@1', source: 'interval', inputs: ['10000', used] });
      }
      await runJobs('notices', 'reviews');
      const { lifetime_grams, counting } = await profile(me);
      assert.deepEqual([lifetime_grams, counting], [1061, false], '3 kWh saved and 1 kWh lost, at 530.6 g each');
    });

    test('WeChat checks the name of every group, whoever founds it and whenever', async () => {
      const openid = `o${fresh()}`;
      const me = await person({ cards: [], openid });
      const wish = (name) => ({ new_group: { name, kind: 'family' }, share_grams: true });
      const names = async () => (await profile(me)).groups.map(({ name }) => name).sort();
      for (const name of ['违规', 'Old']) await profile(me, wish(name));
      await wallet.restart({ wallet: { login: { wechat: { check_texts: true } } } });
      await runJobs('group_names');
      assert.deepEqual(await names(), ['***', 'Old']);

      weChat.accessToken = fresh();
      await profile(me, wish('一家人'));
      assert.deepEqual(weChat.checkedTexts.at(-1), { content: '一家人', version: 2, scene: 1, openid });
      for (const name of ['违规小组', '可疑小组']) refused(await me.ask('', wish(name)), 422, 'text_refused');
      refused(await wallet.post(`/v1/users/${(await atCounter()).user}`, wish('违规小组')), 422, 'text_refused');
      weChat.errcode = -1;
      refused(await me.ask('', wish('Unchecked')).finally(() => (weChat.errcode = 0)), 503, 'text_check_unavailable');
      assert.match(wallet.log(), /text_check_unavailable.*errcode "-1"/);
      weChat.visitors.delete(openid);
      refused(await me.ask('', wish('违规小组')), 422, 'text_refused');
      await profile(me, wish('Web'));
      assert.deepEqual(await names(), ['***', 'Old', 'Web', '一家人']);
    });

    test('people join a group by invitation and with consent, and the last one deletes it', async () => {
      const [founder, friend, outsider] = riders;
      const new_group = { name: `三年二班 <b>'${fresh()}`, kind: 'class' };
      refused(await founder.ask('', { new_group }), 400, 'fields_invalid');
      await profile(founder, { new_group, share_grams: true });
      const { groups } = await profile(founder, { new_group, share_grams: true });
      const [{ id, invitation, grams }] = groups;
      assert.deepEqual([groups.length, grams], [1, null]);
      assert.deepEqual(answer(await friend.ask('/groups/preview', { invitation })), { ...new_group, people: 1 });
      refused(await friend.ask('', { join_group: invitation }), 400, 'fields_invalid');
      const { token } = answer(await logInByKey(friend)); // one with a phone number is too long for the field
      for (const join_group of [id, `${invitation}0`, token.slice(4)]) {
        refused(await outsider.ask('', { join_group, share_grams: true }), 404, 'invitation_unknown');
      }
      await Promise.all([0, 1, 2].map(() => profile(friend, { join_group: invitation, share_grams: true })));
      const child = await atCounter({ over_14: false, guardian: sha256('form') });
      await wallet.ok(`/v1/users/${child.user}`, { join_group: invitation, share_grams: true });
      await profile(outsider, { leave_group: id });
      await runJobs('ranks');
      const [group] = (await profile(friend)).groups;
      assert.deepEqual([group.name, group.people, group.grams], [new_group.name, 3, gramsOf(17) + gramsOf(18)]);

      const found = (name) => outsider.ask('', { new_group: { name, kind: 'family' }, share_grams: true });
      const founded = await Promise.all([...'abcdefg'].map(found));
      assert.deepEqual(founded.map(({ status }) => status).sort(), [200, 200, 200, 200, 200, 409, 409]);
      const [own] = (await profile(outsider)).groups;
      await profile(outsider, { leave_group: own.id });
      refused(await friend.ask('/groups/preview', { invitation: own.invitation }), 404, 'invitation_unknown');
    });

    test('an erasure deletes months and groups and keeps the total, also across a restored backup', async () => {
      const [me, friend] = riders;
      const backup = await wallet.backup();
      await me.wallet.erase();
      await grant([me.account], 12_000);
      for (const restores of [false, true]) {
        if (restores) await wallet.restore(backup);
        await runJobs('notices');
        const { lifetime_grams, months, groups } = await profile(me);
        assert.deepEqual([lifetime_grams, months, groups], [gramsOf(17) + 560, [{ month: thisMonth(), grams: 560 }], []]);
        assert.equal((await profile(friend)).groups[0].people, 2);
      }
      await hookFor('account.erased', me.account);
    });

    test('an erasure keeps its place among the rides of one page of notices', async () => {
      const [me, other] = await people(2, { cards: [] });
      await runJobs('notices', 'reviews');
      // After the erasure, the node omits the first ride's notices, so the proxy collects them.
      const notices = new Map();
      let isHeld = true;
      wallet.node.intercept = async ({ path }, forward) => {
        const reply = await forward();
        if (!path.startsWith('/v1/notices') || !reply.body.notices?.length) return reply;
        for (const notice of reply.body.notices) notices.set(`${notice.kind} ${notice.id}`, notice);
        if (isHeld) return { status: 503, body: {} };
        wallet.node.intercept = null;
        return { status: 200, body: { ...reply.body, notices: [...notices.values()] } };
      };
      await grant([me.account, other.account], 10_000);
      await wallet.runJobs('notices');
      await me.wallet.erase();
      await grant([me.account, other.account], 12_000);
      isHeld = false;
      await runJobs('notices');
      const totals = (await Promise.all([profile(me), profile(other)])).map(({ lifetime_grams, months }) => [lifetime_grams, months[0].grams]);
      assert.deepEqual(totals, [[1027, 560], [1027, 1027]]);
    });

    test('after pruned notices the gateway raises an alarm, and reads grams and erasures again', async () => {
      const [earner, eraser] = riders;
      const isNotices = ({ path }) => path.startsWith('/v1/notices') && !path.includes('after=now');
      wallet.node.intercept = (asked, forward) => (isNotices(asked) ? { status: 500, body: { code: 'internal' } } : forward());
      await eraser.wallet.erase();
      await grant([earner.account], 12_000);
      wallet.node.intercept = (asked, forward) => {
        if (!isNotices(asked)) return forward();
        wallet.node.intercept = null;
        return { status: 410, body: { status: 410, code: 'pruned' } };
      };
      await runJobs('notices', 'reviews');
      await runJobs('notices', 'reviews');
      const [earned, erased] = [await profile(earner), await profile(eraser)];
      assert.deepEqual([earned.lifetime_grams, earned.months[0].grams], [gramsOf(17) + 1120, 1120]);
      assert.deepEqual([erased.lifetime_grams, erased.months, erased.groups], [gramsOf(18), [], []]);
      await hookFor('account.erased', eraser.account);
      await until(() => chat.of('wallet').some((line) => line.includes('pruned')));
    });

    test('accounts that the database lacks get in by key, claim code or name, with their grams', async () => {
      const backup = await wallet.backup();
      const [me, counter, card] = [await newcomer(), await atCounter(), fresh()];
      await city.apply('account.open', { account: card, kind: 'user', keys: [], owner: null }, city.key('wallet'));
      await grant([me.account, counter.account, card], 12_000);
      await wallet.restore(backup);
      assert.equal(answer(await me.logIn()).account, null);
      const other = await newcomer();
      refused(await logInByKey(me, {}, { token: other.token }), 409, 'account_exists');
      answer(await logInByKey(me, {}, { token: me.token }));
      refused(await logInByKey(me, {}, { token: (await loggedIn()).token }), 409, 'account_exists');
      assert.deepEqual(await atCounter({ user: counter.user }), counter);
      const holder = await loggedIn();
      answer(await claim(holder, (await wallet.ok('/v1/claim-codes', { account: card })).code));
      await runJobs('reviews');
      await runJobs('notices');
      const profiles = [await profile(me), await profile(holder), await wallet.ok(`/v1/users/${counter.user}`)];
      assert.deepEqual(profiles.map((each) => [each.lifetime_grams, each.counting]), Array(3).fill([560, false]));
      assert.deepEqual(profiles[0].policy, { accepted: null, current: policy });
      refused(await me.ask('', { policy: sha256('older terms') }), 409, 'policy_changed');
      assert.equal((await profile(me, { policy })).policy.accepted, policy);
    });
  });

  test('after cleared storage a login recovers the account in a day, and "lost" freezes it meanwhile', async () => {
    const [old, robbed, objector] = await people(3, { cards: [] });
    const [me, victim] = [await loggedIn(old.openid), await loggedIn(robbed.openid)];
    refused(await recover(victim, {}, { ...victim.login, account: old.account }), 403, 'not_signed');
    refused(await recover(me, {}, { ...me.login, evidence: victim.login.evidence }), 403, 'not_signed');
    answer(await recover(me));
    answer(await recover(victim, { lost: true }));
    assert.deepEqual([(await accountView(old.account)).state, (await accountView(robbed.account)).state], ['open', 'frozen']);
    assert.equal((await old.wallet.home()).warnings.length, 1);
    await hookFor('notice.recovery', old.account);
    refused(await logInByKey(me), 401, 'login_refused');
    const thief = await loggedIn(objector.openid);
    answer(await recover(thief));
    await objector.wallet.object();
    await runJobs('notices', 'reviews');
    const { account, recovery } = await profile(me);
    const at = Math.floor((await accountView(account)).change.at / 1000);
    assert.deepEqual([account, recovery, (await profile(thief)).recovery], [old.account, { at, disputed: false }, { at: null, disputed: true }]);
    assert.equal((await recover(await loggedIn(robbed.openid))).body.code, 'change_open');
    const disputes = await wallet.sql("SELECT account FROM cases WHERE kind = 'recovery_disputed' AND closed IS NULL");
    assert.deepEqual([old, robbed, objector].map(({ account: own }) => JSON.stringify(disputes).includes(own)), [false, false, true]);

    await city.advance(86_400 + 60);
    const statuses = [me, victim, objector, old, robbed, thief].map(async (each) => (await logInByKey(each)).status);
    assert.deepEqual(await Promise.all(statuses), [200, 200, 200, 401, 401, 401]);
    await runJobs('reviews');
    assert.equal((await profile(me)).recovery, null);
    assert.equal((await accountView(robbed.account)).state, 'open');
  });

  test('closing ends the links at once, and deletes the user when the time to object is over', async () => {
    await wallet.restart({ wallet: { login: { phone_wait_days: 0 } } }); // office/phones tests the wait for a new account
    const [leaver, doubter, counter] = [await person(), await newcomer(), await atCounter()];
    weChat.unionids.set(leaver.openid, fresh());
    await leaver.logIn();
    const unionRows = async () => (await wallet.sql(`SELECT way FROM other_logins WHERE account='${leaver.account}'`)).length;
    assert.equal(await unionRows(), 1);
    await profile(leaver, { new_group: { name: `family ${leaver.account}`, kind: 'family' }, share_grams: true });
    const close = (account, key, instruction = null) => city.apply('account.close', { account, forfeit: true, instruction }, key);
    for (const me of [leaver, doubter]) await close(me.account, me.key);
    await close(counter.account, city.key('wallet'), sha256('signed request'));
    await runJobs('notices', 'reviews');
    const { closes_at, links } = await profile(leaver);
    assert.deepEqual([Math.round((closes_at - Date.now() / 1000) / 3600), links.map(({ reason }) => reason)], [24, ['closed']]);
    assert.equal((await hookFor('account.closed', counter.account)).data.user, counter.user);
    assert.notEqual((await atCounter({ user: counter.user })).account, counter.account);
    await doubter.wallet.object();
    await runJobs('notices', 'reviews');
    assert.equal((await profile(doubter)).closes_at, null);

    await city.advance(86_400 + 60);
    await runJobs('reviews');
    assert.equal((await hookFor('account.closed', leaver.account)).data.login.subject, leaver.openid);
    await runJobs('reviews');
    const dump = await wallet.dump();
    assert.deepEqual([leaver.openid, `family ${leaver.account}`, doubter.openid].map((text) => dump.includes(text)), [false, false, true]);
    assert.equal(await unionRows(), 0);
    refused(await logInByKey(leaver), 401, 'login_refused');
    await city.apply('account.erase', { account: leaver.account, instruction: sha256('request') }, city.key('wallet'));
    await runJobs('notices');
    await until(async () => (await metro.sql(`SELECT erased FROM links WHERE id='${leaver.links.metro}'`))[0].erased, 'the provider learns of it');
    const again = await loggedIn(leaver.openid);
    await again.create();
    assert.equal((await profile(again)).account, again.account);
  });

  test('attempts, tokens, claim codes and invitations expire', async () => {
    const [owner, cookies] = [await newcomer(), {}];
    const me = await loggedIn(owner.openid);
    const attempts = [await keyLogin(owner), await openIdLogin('expiring', { cookies })];
    const { code } = await wallet.ok('/v1/claim-codes', { user: (await atCounter()).user });
    const [{ invitation }] = (await profile(owner, { new_group: { name: 'Office', kind: 'company' }, share_grams: true })).groups;

    await city.advance(601);
    for (const body of attempts) refused(await anonymous('/v1/logins', body), 401, 'login_refused');
    refused(await recover(me), 401, 'login_too_old');
    answer(await withToken(me.token));
    const prompts = () => openId.proxy.seen.filter(({ text }) => text.includes('prompt=login')).length;
    const before = prompts();
    answer(await anonymous('/v1/logins', await openIdLogin('expiring', { cookies })));
    assert.equal(prompts(), before + 1, 'the issuer authenticates again although it has a session');

    await city.advance(3000);
    refused(await withToken(me.token), 401, 'token_invalid');
    await city.advance(7 * 86_400);
    const stranger = await loggedIn();
    refused(await stranger.ask('/claim', { code }), 404, 'claim_unknown');
    refused(await stranger.ask('/groups/preview', { invitation }), 404, 'invitation_unknown');
    await runJobs('logins', 'users');
    assert.deepEqual([await wallet.sql('SELECT * FROM used_attempts'), await wallet.sql('SELECT * FROM claims')], [[], []]);
  });
});
