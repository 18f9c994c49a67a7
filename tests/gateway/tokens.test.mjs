// When a citizen's token ends before its hour is over: by signing out, and with its key.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { city, fresh, openId, sdk, until, wallet } from './city.mjs';
import { overHttp, person, phone } from './people.mjs';

const said = ({ status, body }) => `${status} ${body.code ?? ''}`.trim();
const read = async (bearer) => said(await wallet.get('/v1/me', { as: null, bearer }));
const change = async (bearer) => said(await wallet.post('/v1/me', {}, { as: null, bearer }));
const signOut = async (bearer) => said(await wallet.post('/v1/logins/end', {}, { as: null, bearer }));
const clientOf = (me) => sdk.openGateway(me.wallet, { url: wallet.url, request: overHttp, patienceMs: 0 });
const lastToken = () => wallet.front.seen.findLast(({ path }) => path === '/v1/logins').answer.token;

async function tokenOf(me, proof) {
  await clientOf(me).login(proof);
  return lastToken();
}

async function byOpenId(user) {
  const { url, attempt } = await wallet.ok('/v1/logins/begin', { login: 'oidc' }, { as: null });
  const { searchParams: back } = new URL(await openId.authorize(url, user));
  return { login: 'oidc', code: back.get('code'), state: back.get('state'), attempt };
}

describe('tokens', () => {
  afterEach(() => city.reset());

  test('signing out ends that token for good, and no other', async () => {
    const me = await person({ cards: [] });
    const [first, second] = (await Promise.all([me.logIn(), me.logIn()])).map(({ body }) => body.token);
    assert.equal(await signOut(first), '200');
    await wallet.restart();
    await wallet.runJobs('logins');
    assert.deepEqual([await read(first), await change(first), await signOut(first)], Array(3).fill('401 token_invalid'));
    assert.deepEqual([await read(second), await signOut(undefined)], ['200', '401 token_invalid']);
  });

  test('the SDK signs out, also twice', async () => {
    const client = clientOf(await person({ cards: [] }));
    await client.me();
    const token = lastToken();
    await client.logOut();
    await client.logOut();
    assert.equal(await read(token), '401 token_invalid');
  });

  test('removing a key ends its tokens and those of the login that it added, which need a node until then', async () => {
    const [me, second, finder] = [await person({ cards: [] }), await phone(), fresh()];
    await clientOf(me).addLogin(await byOpenId(finder));
    await me.wallet.addPhone(await second.wallet.join(me.account));
    await second.wallet.removePhone(me.wallet.keyId);
    await city.advance(86_400 - 1800);
    const [changer, reader, added, kept] = [await tokenOf(me), await tokenOf(me), await tokenOf(me, await byOpenId(finder)), await tokenOf(second)];
    const { token: first } = (await me.logIn()).body;
    for (const token of [changer, reader, added]) assert.equal(await change(token), '200');
    wallet.node.down = true;
    for (const token of [reader, added]) assert.match(await read(token), /^503/);
    wallet.node.down = false;
    await until(async () => (await read(reader)) === '200');

    await city.advance(2000);
    assert.deepEqual([await change(added), await change(changer), await read(reader)], Array(3).fill('401 token_invalid'));
    wallet.node.down = true;
    assert.deepEqual([await read(added), await read(changer), await read(reader)], Array(3).fill('401 token_invalid'));
    assert.deepEqual([await read(kept), await change(first)], ['200', '200'], 'these need no node');
  });

  test('a ruling ends the reads of a token at once, also of one from before the recovery', async () => {
    const [thief, holder] = [await person({ cards: [] }), await phone()];
    const early = await tokenOf(thief);
    await holder.logIn(thief.openid);
    await holder.wallet.recover(thief.account, holder.login.evidence, (envelope) => holder.cosign(envelope));
    await thief.wallet.object();
    await city.advance(120);
    const tokens = [early, await tokenOf(thief)];
    for (const token of tokens) assert.equal(await read(token), '200');
    await city.tanji(`account settle ${thief.account} --new-keys --evidence ${fresh()}${fresh()}`, { by: 'registry' });
    for (const token of tokens) assert.equal(await read(token), '401 token_invalid');
  });

  test('an invitation to a group waits during a freeze, and ends with the phone that showed it', async () => {
    const [robbed, removed, second, holder] = [await person({ cards: [] }), await person({ cards: [] }), await phone(), await phone()];
    await removed.wallet.addPhone(await second.wallet.join(removed.account));
    const group = { new_group: { name: 'Family', kind: 'family' }, share_grams: true };
    const byLogin = (await robbed.ask('', group)).body.groups[0].invitation;
    await removed.ask('', group);
    const byKey = async (me) => (await clientOf(me).me()).groups[0].invitation;
    const invitations = [byLogin, await byKey(robbed), await byKey(removed), await byKey(second)];
    const opens = async (invitation) => (await removed.ask('/groups/preview', { invitation })).status;
    const statuses = async () => (await removed.ask(), Promise.all(invitations.map(opens)));
    assert.deepEqual(await statuses(), [200, 200, 200, 200]);

    await second.wallet.removePhone(removed.wallet.keyId);
    await holder.logIn(robbed.openid);
    await holder.wallet.recover(robbed.account, holder.login.evidence, (envelope) => holder.cosign(envelope, { lost: true }));
    assert.deepEqual(await statuses(), [404, 404, 200, 200]);
    await city.advance(86_400 + 600);
    invitations.push(await byKey(holder), (await holder.ask()).body.groups[0].invitation);
    assert.deepEqual(await statuses(), [404, 404, 404, 200, 200, 200]);
    assert.equal(said(await removed.ask('', { join_group: byLogin, share_grams: true })), '404 invitation_unknown');
  });

  test("reads check a token's key at most once a minute", async () => {
    const me = await person({ cards: [] });
    const token = await tokenOf(me);
    await city.advance(120);
    wallet.node.seen = [];
    for (let n = 0; n < 10; n++) assert.equal(await read(token), '200');
    assert.equal(wallet.node.seen.filter(({ path }) => path === `/v1/accounts/${me.account}`).length, wallet.instances.length);
  });
});
