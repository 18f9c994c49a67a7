// Other people's apps at an operator's gateway: a partner's logins, which reach only the accounts that they have
// opened, and the settings with which several operators' apps find each other's accounts.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { refusal, staffOf } from './office.mjs';
import { look, lookOnPhone, openOffice, skip, textIn } from './browser.mjs';
import { chat, city, fresh, hooks, policyText, request, sdk, sha256, until, wallet, weChat } from '../city.mjs';
import { Gateway } from '../gateway.mjs';
import { governors } from '../granting.mjs';
import { overHttp, phone, ticketFor } from '../people.mjs';
import { members } from '../settings.mjs';
import { freshNumber, personWithPhone, prove } from './phones.mjs';

const accepted = { policy: sha256(policyText), over_14: true };
const usualKeys = wallet.defaults.api_key;
const partners = ['taxi', 'bank'].map((name) => wallet.apiKey(name, ['logins']));
const withKeys = (...keys) => ({ api_key: [...usualKeys, ...keys] });

await city.apply('role.grant', { member: 'registry', role: 'operator', scope: [], rank: null, until: null }, governors);
const second = await Gateway.create('registry', members.wallet);
second.configure({ wallet: { policy: 'policy.txt' } });
second.defaults.api_key.push({ ...partners[0] });
second.settings = structuredClone(second.defaults);
after(() => second.end());

async function ticketOf(partner, subject, number, { url } = wallet) {
  const options = { url, apiKey: wallet.secretOf(partner), request: overHttp };
  return (await sdk.loginTicket(options, { subject, phone: number })).ticket;
}
const exchange = (ticket) => wallet.post('/v1/logins', { login: 'app', ticket }, { as: null });
const asToken = ({ body }) => ({ as: null, bearer: body.token });
const codeOf = (promise) => promise.then(() => 'accepted', ({ code }) => code);

/** A new phone in a partner's app, after its login. */
async function inApp(partner, { subject = fresh(), number = freshNumber() } = {}) {
  const me = await phone();
  const gateway = sdk.openGateway(me.wallet, { url: wallet.url, request: overHttp, patienceMs: 0 });
  const found = await gateway.login({ login: 'app', ticket: await ticketOf(partner, subject, number) });
  return Object.assign(me, { gateway, subject, number, found: found.account });
}

async function signedUp(...whose) {
  const me = await inApp(...whose);
  await me.gateway.signUp(accepted);
  return me;
}

async function atCounter(number) {
  const user = fresh();
  return wallet.ok('/v1/users', { user, ...accepted, id_seen: true, phone: number });
}

describe("a partner's login", () => {
  before(async () => {
    Object.assign(wallet.defaults, withKeys(...partners));
    await wallet.restart();
  });

  test('opens a whole account, and webhooks name the partner', async () => {
    assert.deepEqual((await wallet.ok('/v1/gateway')).logins, ['key', 'wechat', 'oidc', 'app']);
    const me = await signedUp('taxi', { subject: '乘客 7' });
    await me.gateway.consent(await me.gateway.preview(await ticketFor('metro', '6880123450007')));
    const { logins, phone: digits, links } = await me.gateway.me();
    assert.deepEqual([logins, digits, links.length], [['app'], me.number.slice(-4), 1]);
    const told = await until(() => hooks.of('wallet', 'link.created').find(({ data }) => data.account === me.account));
    assert.deepEqual(told.data.login, { way: 'app', subject: '乘客 7', issuer: 'taxi' });

    const newPhone = await inApp('taxi', me);
    assert.equal(await newPhone.gateway.recover({ lost: true }), me.account);
    assert.equal((await (await staffOf(wallet, 'clerk')).ok(`/v1/people/${me.account}`)).state, 'frozen');
    assert.deepEqual(await wallet.sql("SELECT name FROM counters WHERE name LIKE 'recoveries%'"), [{ name: 'recoveries:taxi' }]);
  });

  test("the office says that the number is the partner's word", { skip }, async (t) => {
    const me = await signedUp('taxi');
    const window = await openOffice(t, await staffOf(wallet, 'clerk'), `#/support/${me.account}`);
    assert.match(await textIn(window), /Signed up in the app of the partner taxi\. Only that partner has verified/);
    await look(window, 'partner');
    await lookOnPhone(window, 'partner');
  });

  test('only the scope logins gets a ticket, and its subject is one line', async () => {
    const ask = async (body, as = 'taxi') => refusal(await wallet.post('/v1/login-tickets', body, { as }));
    assert.deepEqual([await ask({ subject: 'a' }, null), await ask({ subject: 'a' }, 'all')], ['401 api_key_invalid', '403 scope_missing']);
    for (const subject of ['', 'a\nunion 00', 'a\rb', 'a\0', 'a'.repeat(256), 7]) assert.equal(await ask({ subject }), '400 fields_invalid');
    assert.equal(await ask({ subject: 'a', phone: '12345' }), '400 fields_invalid');
    assert.equal(await ask({ subject: 'a', issuer: 'bank' }), '400 fields_invalid');
    assert.equal((await exchange(await ticketOf('taxi', '客'.repeat(85), '+44 7700 900123'))).body.phone, '0123');
    assert.equal(refusal(await wallet.get('/v1/users/anybody', { as: 'taxi' })), '403 scope_missing');
    const { output } = await wallet.refusal(withKeys(wallet.apiKey('taxi co', ['logins'])));
    assert.match(output, /name must not contain a blank/);
  });

  test('a ticket works once, unchanged, for five minutes, and only at its gateway', async () => {
    const ticket = await ticketOf('taxi', 'once');
    const [content, ...rest] = ticket.split('.');
    const forBank = Buffer.from(Buffer.from(content, 'base64url').toString().replace('taxi', 'bank')).toString('base64url');
    const ofSecondOperator = await ticketOf('taxi', 'once', undefined, second);
    const { token } = (await exchange(await ticketOf('taxi', 'once'))).body;
    for (const forged of [[forBank, ...rest].join('.'), `${ticket}0`, ofSecondOperator, token, token.slice(4)]) {
      assert.equal(refusal(await exchange(forged)), '401 login_refused');
    }
    for (const bearer of [ticket, `tw1.${ticket}`]) assert.equal(refusal(await wallet.get('/v1/me', { bearer })), '401 token_invalid');
    assert.equal(refusal(await second.get('/v1/me', { bearer: token })), '401 token_invalid');

    const replies = await Promise.all(Array.from({ length: 6 }, () => exchange(ticket)));
    assert.deepEqual(replies.map(({ status }) => status).sort(), [200, 401, 401, 401, 401, 401]);
    const late = await ticketOf('taxi', 'late');
    await city.advance(305);
    assert.equal(refusal(await exchange(late)), '401 login_refused');
  });

  test("finds no account by another issuer's subject, or by a number", async () => {
    const [ofTaxi, ofWeChat, typed] = [await signedUp('taxi'), await personWithPhone(), freshNumber()];
    await atCounter(typed);
    for (const [subject, number] of [[ofTaxi.subject, ofTaxi.number], [ofWeChat.openid, ofWeChat.number], [ofWeChat.account, typed]]) {
      const { gateway, found, wallet: own } = await inApp('bank', { subject, number });
      assert.equal(found, null);
      for (const path of ['', '/links', `/links/${ofWeChat.links.metro}`]) assert.equal(await codeOf(gateway.ask(path)), 'account_unknown');
      assert.equal(await codeOf(gateway.askRebinding()), 'login_restricted');
      const { problem } = await gateway.signUp(accepted).catch((refused) => refused);
      assert.deepEqual([problem.code, problem.can_rebind, own.account()], ['phone_taken', false, '']);
    }

    const thief = await signedUp('bank');
    for (const number of [ofTaxi.number, ofWeChat.number, typed]) {
      const proof = { login: 'app', ticket: await ticketOf('bank', thief.subject, number) };
      assert.equal(await codeOf(thief.gateway.setPhone(proof)), 'phone_taken');
    }
    const changed = freshNumber();
    await thief.gateway.setPhone({ login: 'app', ticket: await ticketOf('bank', thief.subject, changed) });
    assert.equal((await thief.gateway.me()).phone, changed.slice(-4));
    const { problem: held } = await signedUp('taxi', { number: thief.number }).catch((refused) => refused);
    assert.deepEqual([held.code, held.until], ['phone_taken', undefined], 'a released number looks like a taken one');

    const other = await phone();
    const login = await exchange(await ticketOf('bank', thief.subject));
    other.token = login.body.token;
    await assert.rejects(other.wallet.recover(ofWeChat.account, login.body.evidence, (envelope) => other.cosign(envelope, { lost: true })));
    assert.equal(refusal(other.answer), '403 not_signed');
    assert.deepEqual((await ofWeChat.wallet.home()).warnings, []);
  });

  test('claims no account, and no key binds it', async () => {
    const { user, account } = await atCounter(freshNumber());
    const { code } = await wallet.ok('/v1/claim-codes', { user });
    const claimant = await inApp('taxi');
    assert.equal(await codeOf(claimant.gateway.claim(code, accepted)), 'login_restricted');
    // A login with an account knows its evidence, and so needs no /claim.
    const { body } = await exchange(await ticketOf('taxi', (await signedUp('taxi')).subject));
    claimant.token = body.token;
    const cosign = (envelope) => claimant.cosign(envelope, { claim: code, ...accepted });
    await assert.rejects(claimant.wallet.recover(account, body.evidence, cosign));
    assert.equal(refusal(claimant.answer), '403 login_restricted');

    // The partner's app as a guest, also of an account whose login a restore has lost.
    const holder = await personWithPhone({ cards: [] });
    const guest = await inApp('taxi');
    await holder.wallet.addPhone(await guest.wallet.join(holder.account));
    for (const expected of [['wechat'], []]) {
      const proof = async () => ({ login: 'app', ticket: await ticketOf('taxi', guest.subject) });
      assert.equal(await codeOf(guest.gateway.addLogin(await proof())), 'login_restricted');
      assert.equal(await codeOf(guest.gateway.replaceLogin(await proof())), 'login_restricted');
      assert.equal((await guest.gateway.login(await proof())).account, null);
      assert.equal((await guest.gateway.login()).account, holder.account);
      const { logins, logins_wanted } = await guest.gateway.me();
      assert.deepEqual([logins, logins_wanted.includes('app')], [expected, false]);
      await wallet.sql(`UPDATE users SET login = NULL WHERE account = '${holder.account}'`);
    }
  });

  test("a number's owner gets its account by a rebinding, which ends the partner's access", async () => {
    const taken = await signedUp('taxi');
    const owner = await prove(await phone(), taken.number);
    await assert.rejects(owner.create());
    assert.deepEqual([refusal(owner.answer), owner.answer.body.can_rebind], ['409 phone_taken', true]);
    const asked = { case: (await owner.ask('/rebinding', {})).body.case, identified_by: 'id_document' };
    const [clerk, manager] = [await staffOf(wallet, 'clerk'), await staffOf(wallet, 'manager')];
    assert.equal((await clerk.ok(`/v1/people/${taken.account}`)).partner, 'taxi');
    await manager.approve(await clerk.ok(`/v1/people/${taken.account}/login`, asked));
    await wallet.sql(`UPDATE rebindings SET at = 1 WHERE account = '${taken.account}'`);
    await wallet.runJobs('notices');
    assert.deepEqual([(await owner.logIn()).body.account, (await inApp('taxi', taken)).found], [taken.account, null]);
    assert.equal((await clerk.ok(`/v1/people/${taken.account}`)).partner, null);
  });

  test("a partner's daily limits raise an alarm, and stop nobody else", async () => {
    await wallet.restart(withKeys(...partners, wallet.apiKey('kiosk', ['logins'], { tickets_a_day: 4, users_a_day: 1 })));
    const first = await signedUp('kiosk');
    const { problem } = await signedUp('kiosk').catch((refused) => refused);
    assert.deepEqual([problem.code, problem.limit], ['daily_limit_reached', 'partner_signups']);
    assert.equal((await inApp('kiosk', first)).found, first.account);
    const otherNumber = { login: 'app', ticket: await ticketOf('kiosk', first.subject, freshNumber()) };
    assert.equal(await codeOf(first.gateway.setPhone(otherNumber)), 'daily_limit_reached');
    assert.equal(await codeOf(ticketOf('kiosk', first.subject)), 'daily_limit_reached');
    await signedUp('taxi');
    await until(() => chat.of('wallet').filter((line) => /kiosk: the daily limit .* is reached/.test(line)).length >= 2);
  });

  test('tickets and tokens end with their API key, and accounts stay', async () => {
    const me = await signedUp('taxi');
    const [taxi, bank] = partners;
    const [ticket, login] = [await ticketOf('taxi', me.subject), await exchange(await ticketOf('taxi', me.subject))];
    const replacement = { ...wallet.apiKey('new taxi', ['logins']), name: 'taxi' };
    for (const changed of [{ expires: '2020-01-01' }, { scopes: ['metrics'] }, { name: 'cab' }, null]) {
      await wallet.restart(withKeys(bank, replacement, ...(changed ? [{ ...taxi, ...changed }] : [])));
      assert.equal(refusal(await exchange(ticket)), '401 login_refused');
      assert.equal(refusal(await wallet.get('/v1/me', asToken(login))), '401 token_invalid');
    }
    assert.equal((await me.gateway.me()).account, me.account, 'the SDK logs in again by key');
    assert.equal((await exchange(await ticketOf('new taxi', me.subject))).body.account, me.account);
    await wallet.restart(withKeys());
    assert.equal(refusal(await exchange(ticket)), '400 login_unknown');
    await wallet.restart();
  });

  test('a restore revives no used ticket, and a lost account opens with its key', async () => {
    const early = await signedUp('taxi');
    const ticket = await ticketOf('taxi', early.subject);
    const backup = await wallet.backup();
    const login = await exchange(ticket);
    const late = await signedUp('taxi');
    await wallet.runJobs();
    await wallet.restore(backup);
    assert.match(wallet.log(), /the database went back/);
    assert.equal(refusal(await exchange(ticket)), '401 login_refused');
    assert.equal((await wallet.ok('/v1/me', undefined, asToken(login))).account, early.account);
    assert.deepEqual([(await inApp('taxi', early)).found, (await inApp('taxi', late)).found], [early.account, null]);
    assert.deepEqual((await late.gateway.me()).logins_wanted, ['wechat', 'oidc']);
    await late.gateway.addLogin({ login: 'wechat', code: weChat.code(late.openid) });
    assert.equal((await late.logIn()).body.account, late.account);
  });
});

describe('several operators', () => {
  const page = 'https://wallet.example';
  const checkWith = async (others) => {
    await wallet.restart({ wallet: { others, login: { origins: [page] } } });
    return wallet.run('check');
  };

  test('the gateway names the others, and check finds each gap', async () => {
    assert.deepEqual((await wallet.ok('/v1/gateway')).wallet, { others: {} });
    assert.match(await wallet.run('check'), /cannot open the accounts of registry: add their gateways to wallet.others/);
    assert.match(await checkWith({ registry: `${second.url}/` }), /ask registry to add https:\/\/wallet.example to wallet.login.origins/);
    assert.deepEqual((await wallet.ok('/v1/gateway')).wallet, { others: { registry: second.url } });
    await second.restart({ wallet: { login: { origins: [page] } } });
    assert.match(await wallet.run('check'), /is ready to run/);
    assert.match(await checkWith({ registry: second.url, beta: second.url }), /wallet.others.beta is the gateway of another member/);
    second.front.down = true;
    assert.match(await wallet.run('check'), /wallet.others.registry does not answer/);
    second.front.reset();
  });

  test("a node's pages may call the other gateways, and check finds one that they may not", async () => {
    // The city's only node is the metro's. Here the wallet's gateway takes it for its own.
    wallet.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return asked.path === '/v1/ledger' ? { ...reply, body: { ...reply.body, member: 'wallet' } } : reply;
    };
    await city.startNode(`api.gateways.wallet=${wallet.url}`);
    assert.match(await checkWith({ registry: second.url }), /add it to api.gateways.others of your node/);
    await city.startNode(`api.gateways.wallet=${wallet.url}`, `api.gateways.others=["${second.url}"]`);
    assert.match(await wallet.run('check'), /is ready to run/);
    const { headers } = await request(`${city.url}/`, { headers: { accept: 'text/html' } });
    assert.ok(headers['content-security-policy'].includes(`connect-src 'self' ${wallet.url}/ ${second.url}/;`));
    assert.deepEqual((await city.get('/v1/ledger')).gateways, { wallet: wallet.url });
  });
});
