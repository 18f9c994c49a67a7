// The SDK's client of the gateway, over the adapter for mini-programs.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { city, fresh, request, sdk, wallet, weChat } from './city.mjs';
import { freshCard, phone, ticketFor } from './people.mjs';

/** Like wx.request. `seen` sees each request with its reply, and drops the reply by returning false. */
const hostRequest = (seen) => async ({ url, method, header, data, success, fail }) => {
  const headers = Object.fromEntries(Object.entries(header).map(([name, value]) => [name.toLowerCase(), value]));
  const reply = await request(url, { method, headers, body: data });
  if (seen(url, reply) === false || !reply.status) fail({ errMsg: 'request:fail' });
  else success({ statusCode: reply.status, header: reply.headers, data: reply.text });
};

const gatewayOf = (me, seen = () => true) =>
  sdk.openGateway(me.wallet, { url: wallet.url, request: sdk.overHost(hostRequest(seen)), patienceMs: 0 });

/** A new phone that has logged in by WeChat. */
async function newcomer({ openid = `o${fresh()}`, seen } = {}) {
  await wallet.start();
  const me = await phone();
  const gateway = gatewayOf(me, seen);
  const acceptance = { policy: (await gateway.about()).policy.digest, over_14: true };
  const { account } = await gateway.login(weChat.login(openid));
  return { me, gateway, acceptance, openid, account };
}

describe('sdk', () => {
  afterEach(() => city.reset());

  test('signs up, consents to the text that it showed, and withdraws', async () => {
    const { me, gateway, acceptance, account } = await newcomer();
    assert.equal(account, null);
    await assert.rejects(gateway.signUp({ ...acceptance, over_14: false }), { code: 'guardian_required' });
    assert.equal(await gateway.signUp(acceptance), me.account);
    const card = freshCard();
    const terms = await gateway.preview(await ticketFor('metro', card));
    assert.equal(terms.hint, card.slice(-4));
    await assert.rejects(gateway.consent({ ...terms, text: `${terms.text}!` }), { code: 'terms_changed' });
    const { id } = await gateway.consent(terms);
    const nextVisit = gatewayOf(me); // has no token
    assert.deepEqual((await nextVisit.me()).links.map((link) => link.id), [id]);
    assert.equal((await nextVisit.unlink(id)).reason, 'user');
  });

  test('adopts an account whose opening got no answer', async () => {
    let isLost = true;
    const { me, gateway, acceptance, openid } = await newcomer({ seen: (url) => !(isLost && url.endsWith('/cosign')) });
    await assert.rejects(gateway.signUp(acceptance), { code: 'unreachable' });
    assert.equal(me.account, '');
    isLost = false;
    const account = await gateway.signUp(acceptance);
    assert.deepEqual((await me.wallet.phones()).map(({ isThis }) => isThis), [true]);

    const other = await newcomer({ openid });
    assert.equal(other.account, account);
    await assert.rejects(other.gateway.signUp(acceptance), { code: 'account_exists' });
    await assert.rejects(other.me.wallet.adopt(account), { code: 'grant_invalid' });
    assert.equal(other.me.account, '');
    assert.equal(await other.gateway.recover({ lost: true }), account);
    assert.deepEqual((await me.wallet.home()).warnings.map(({ kind }) => kind), ['frozen', 'recovery']);
  });

  test('logs in with its key when the token has expired, and closes the account', async () => {
    const statuses = [];
    const { me, gateway, acceptance } = await newcomer({ seen: (_url, { status }) => statuses.push(status) });
    await gateway.signUp(acceptance);
    await city.advance(3700);
    assert.equal((await gateway.me()).account, me.account);
    assert.deepEqual(statuses.slice(-4), [401, 200, 200, 200]);
    await me.wallet.home(); // learns the time
    await me.wallet.close();
    assert.deepEqual((await me.wallet.home()).warnings.map(({ kind }) => kind), ['closing']);
  });

  test('claims an account from the counter', async () => {
    const { me, gateway, acceptance } = await newcomer();
    const { account, user } = await wallet.ok('/v1/users', { user: fresh(), ...acceptance, id_seen: true });
    const { code } = await wallet.ok('/v1/claim-codes', { user });
    assert.equal(await gateway.claim(code, acceptance), account);
    assert.equal((await gatewayOf(me).me()).account, account);
  });
});
