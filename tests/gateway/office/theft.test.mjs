// A stolen phone: what the holder hears, how a dispute reaches the registrar, and what ends with the thief's key.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { base64, chat, city, envelopeOf, fresh, gateways, policyText, request, run, sha256, until, wallet } from '../city.mjs';
import { Gateway } from '../gateway.mjs';
import { person, phone } from '../people.mjs';
import { look, openOffice, skip, textIn } from './browser.mjs';
import { addOffice, refusal, staffOf } from './office.mjs';

// A service key needs some type, although this gateway signs no command.
const registry = await Gateway.create('registry', { types: ['offer.close'], scopes: [], files: {} });
registry.configure({ peers: { wallet: wallet.url } });
gateways.registry = registry;
wallet.defaults.peers.registry = registry.url;
wallet.settings = structuredClone(wallet.defaults);
await addOffice(registry);
await registry.wake();

const dayS = 86_400;
const evidence = sha256('passport');
const viewOf = ({ account }) => city.get(`/v1/accounts/${account}`, 'wallet');
const messagesOf = async (me) => (await me.ask('/messages')).body.data.map(({ kind }) => kind).reverse();
const alarmed = (member, pattern) => until(() => chat.of(member).some((line) => pattern.test(line)));

async function catchUp() {
  assert.deepEqual([...(await wallet.runJobs('notices', 'reviews')), ...(await wallet.runJobs('disputes'))], []);
}

async function openCases(gateway, source, kind) {
  const manager = await staffOf(gateway, 'manager');
  const { data } = await manager.ok(`/v1/cases?source=${source}&state=open`);
  return Promise.all(data.filter((each) => each.kind === kind).map((each) => manager.ok(`/v1/cases/${each.case}`)));
}

async function secondPhone(me) {
  const other = await phone();
  await me.wallet.addPhone(await other.wallet.join(me.account));
  return other;
}

/** A new phone with the person's login asks for the account. `answer` has the gateway's reply. */
async function recover(me, more) {
  const other = await phone();
  await other.logIn(me.openid);
  await other.wallet.recover(me.account, other.login.evidence, (envelope) => other.cosign(envelope, more)).catch(() => null);
  return other;
}

async function keyToken({ account, key }) {
  const { challenge, gateway } = (await wallet.post('/v1/logins/begin', { login: 'key' }, { as: null })).body;
  const statement = { ledger: city.ledger, account, key: base64(key.publicKey), gateway, challenge };
  const envelope = envelopeOf(key, 'application/vnd.tanji.login+json', statement);
  return (await wallet.post('/v1/logins', { login: 'key', envelope }, { as: null })).body.token;
}

describe('a stolen phone', () => {
  afterEach(() => city.reset());

  test('its objection gives the registrar a case, which is escalated, and ends with the ruling', async () => {
    const thief = await person({ cards: [], points: 1000 });
    const { account } = thief;
    const holder = await recover(thief, { lost: true });
    await thief.wallet.object();
    await catchUp();
    const [referred, ...others] = await openCases(registry, 'peer', 'recovery_disputed');
    assert.deepEqual([referred.account, referred.peer, Math.round((referred.due - referred.opened) / dayS), others], [account, 'wallet', 3, []]);
    for (const action of ['reply', 'close']) {
      const reply = await (await staffOf(registry, 'manager')).post(`/v1/cases/${referred.case}/${action}`, { text: 'Done' });
      assert.equal(refusal(reply), '409 answer_required');
    }

    await city.advance(31 * dayS);
    await catchUp();
    await registry.runJobs('disputes');
    for (const member of ['wallet', 'registry']) await alarmed(member, /ruling is overdue/);
    assert.deepEqual((await openCases(registry, 'peer', 'recovery_disputed')).map((each) => each.case), [referred.case]);
    const { items } = await (await staffOf(registry, 'manager')).ok('/v1/today');
    assert.ok(items.some(({ kind, for_you }) => kind === 'cases_overdue' && for_you));
    await assert.rejects(thief.buy(), { code: 'account_frozen' });

    const bearer = await keyToken(thief);
    const askAsThief = () => wallet.post('/v1/me/support-code', {}, { as: null, bearer });
    assert.equal(refusal(await askAsThief()), '409 account_frozen');
    await city.tanji(`account settle ${account} --new-keys --evidence ${evidence}`, { by: 'registry' });
    assert.equal(refusal(await askAsThief()), '401 token_invalid');
    await catchUp();
    await holder.buy();
    assert.deepEqual(await messagesOf(holder), ['objected', 'settled']);
    assert.deepEqual(await registry.sql(`SELECT id FROM cases WHERE account = '${account}'`), []);
    assert.deepEqual(await openCases(wallet, 'alarm', 'recovery_disputed'), []);
  });

  test('the operator learns that no registrar has the case, until one has', async () => {
    const me = await person({ cards: [] });
    registry.front.down = true;
    await recover(me);
    await me.wallet.object();
    await catchUp();
    await alarmed('wallet', /no registrar's office has the cases of 1 disputed accounts \(registry: /);
    assert.equal((await openCases(wallet, 'alarm', 'registrar_unreachable')).length, 1);
    registry.front.down = false;
    await catchUp();
    await wallet.runJobs('alarms');
    assert.deepEqual(await openCases(wallet, 'alarm', 'registrar_unreachable'), []);
    assert.deepEqual((await openCases(registry, 'peer', 'recovery_disputed')).map(({ account }) => account), [me.account]);
  });

  test("only a registrar takes a list of disputes, and false lists crowd out no true one", async () => {
    function tell(to, count) {
      const body = { disputes: Array.from({ length: count }, () => ({ account: fresh() })) };
      const message = { ledger: city.ledger, from: 'wallet', to: to.member, do: 'disputes', nonce: fresh(), not_after: Date.now() + 60_000, body };
      return to.post('/v1/peer', envelopeOf(wallet.key, 'application/vnd.tanji.peer+json', message), { as: null });
    }
    const listed = () => registry.sql("SELECT account FROM cases WHERE source = 'peer'");
    const real = await listed();
    assert.equal(refusal(await tell(gateways.metro, 1)), '404 message_unknown');
    assert.equal(refusal(await tell(registry, 201)), '400 fields_invalid');
    assert.equal((await tell(registry, 200)).status, 200);
    await city.advance(3600);
    await catchUp();
    assert.deepEqual(await listed(), real);
  });

  test("the registrar's case shows the commands", { skip }, async (test) => {
    const [{ case: number, account }] = await openCases(registry, 'peer', 'recovery_disputed');
    const office = await openOffice(test, await staffOf(registry, 'manager'), `#/cases/peer/${number}`);
    assert.match(await textIn(office, '[data-ruling]'), new RegExp(`tanji account settle ${account} --keep KEY_ID`));
    assert.match(await textIn(office, '.list'), /recovery is disputed/);
    assert.doesNotMatch(await textIn(office), /View the user|Reply and close/);
    await look(office, 'ruling-case');
    await city.tanji(`account settle ${account} --new-keys --evidence ${evidence}`, { by: 'registry' });
    await catchUp();
    await office.page.reload();
    assert.match(await textIn(office, '[data-case-ended]'), /has ended/);
  });

  test('a report disputes the recovery that a thief began first, and the registrar can rule for the reporting phone', async () => {
    const me = await person({ cards: [], points: 1000 });
    const thief = await recover(me, { lost: true });
    assert.equal((await recover(me)).answer.body.code, 'change_open');
    assert.equal((await viewOf(me)).change.kind, 'recovery');
    const holder = await recover(me, { lost: true });
    await city.advance(2 * dayS);
    await catchUp();
    assert.ok((await openCases(registry, 'peer', 'recovery_disputed')).some(({ account }) => account === me.account));
    await assert.rejects(thief.buy());
    await city.tanji(`account settle ${me.account} --keep ${holder.wallet.keyId} --evidence ${evidence}`, { by: 'registry' });
    await holder.buy();
    assert.deepEqual((await viewOf(me)).keys.map(({ keyid, vouched }) => [keyid, vouched]), [[holder.wallet.keyId, true]]);
  });

  test("a clerk's freeze disputes a pending recovery, and ends a stolen login", async () => {
    const clerk = await staffOf(wallet, 'clerk');
    const [first, second] = [await person({ cards: [] }), await person({ cards: [] })];
    await recover(first, { lost: true });
    await clerk.ok(`/v1/people/${first.account}/freeze`, {});
    assert.equal((await viewOf(first)).change.kind, 'disputed');

    await clerk.ok(`/v1/people/${second.account}/freeze`, { login_stolen: false });
    assert.equal((await (await phone()).logIn(second.openid)).body.account, second.account);
    await clerk.ok(`/v1/people/${second.account}/freeze`, { login_stolen: true });
    assert.equal((await (await phone()).logIn(second.openid)).body.account, null);
  });

  test('a login that has lost a ruling cannot recover the account again', async () => {
    const holder = await person({ cards: [] });
    await recover(holder);
    await holder.wallet.object();
    await city.tanji(`account settle ${holder.account} --old-keys --evidence ${evidence}`, { by: 'registry' });
    await catchUp();
    assert.equal((await (await phone()).logIn(holder.openid)).body.account, null);
  });

  test('it reads neither rides nor what the holder tells staff', async () => {
    const thief = await person();
    const link = `/links/${thief.links.metro}`;
    const bearer = await keyToken(thief);
    const asThief = { as: null, bearer };
    const records = () => thief.wallet.internal.mine('/records');
    await records();
    const holder = await recover(thief, { lost: true });
    const opened = await holder.ask('/cases', { kind: 'other', text: 'My new number is 13800000000' });
    await (await staffOf(wallet, 'clerk')).ok(`/v1/cases/${opened.body.case}/answer`, { text: 'Come to the counter' });
    assert.match((await holder.ask('/messages')).text, /Come to the counter/);

    await assert.rejects(records(), { code: 'account_frozen' });
    assert.equal((await thief.wallet.internal.mine('/home?expand=last_batch')).waiting, null);
    assert.doesNotMatch((await wallet.get('/v1/me/messages', asThief)).text, /13800000000|counter/);
    assert.equal(refusal(await wallet.get('/v1/me/cases', asThief)), '409 account_frozen');
    for (const [path, body] of [['cases', { kind: 'other', text: 'Hello' }], ['support-code', {}]])
      assert.equal(refusal(await wallet.post(`/v1/me/${path}`, body, asThief)), '409 account_frozen');

    assert.equal(refusal(await wallet.post(`/v1/me${link}/dispute`, { day: '2027-06-01' }, asThief)), '409 account_frozen');

    await thief.wallet.object(); // now the login may be the thief's, too
    assert.equal(refusal(await holder.ask('/cases')), '409 account_frozen');
    assert.equal(refusal(await holder.ask(`${link}/end`, {})), '409 account_frozen');
  });

  test('stopping it freezes the account also if the removal fails, and says so', async () => {
    const holder = await person({ cards: [] });
    const thief = await secondPhone(holder);
    await thief.wallet.removePhone(holder.wallet.keyId);
    await assert.rejects(holder.wallet.stopPhone(thief.wallet.keyId), { code: 'change_open', message: /frozen, but that phone was not removed/ });
    assert.equal((await viewOf(holder)).state, 'frozen');

    const careful = await person({ cards: [] });
    const lost = await secondPhone(careful);
    await careful.wallet.removePhone(lost.wallet.keyId);
    await careful.wallet.stopPhone(lost.wallet.keyId);
    assert.equal((await viewOf(careful)).state, 'frozen');
  });

  test('the holder hears of each step that it takes', async () => {
    const holder = await person({ cards: [], points: 1000 });
    const { account } = holder;
    const said = await run(`${city.programs}/tanjid`, 'token add --member wallet --scope stream --scope read --data-dir ledger/metro/data');
    const headers = { authorization: `Bearer ${/^\S{32,}$/m.exec(said)[0]}`, 'tanji-purpose': 'test' };
    async function noticesAfter(cursor) {
      const reply = await request(`${city.url}/v1/notices?include=erased&limit=1&after=${cursor}`, { headers });
      assert.equal(reply.status, 200, reply.text);
      return reply.body;
    }
    const { next } = await noticesAfter('now');
    await holder.buy(); // no other phone can have done this
    const thief = await secondPhone(holder);
    await thief.wallet.erase();
    await thief.buy();
    const { key } = await phone();
    const swap = { account, add: [base64(key.publicKey)], remove: [holder.wallet.keyId], instruction: null };
    await city.apply('account.rekey', swap, [thief.key, key]);
    await holder.wallet.object();

    const kinds = [];
    for (let page = { next }; !page.caught_up; ) {
      page = await noticesAfter(page.next);
      kinds.push(...page.notices.filter((each) => each.account === account && each.kind !== 'expiry').map(({ kind }) => kind));
    }
    assert.deepEqual(kinds, ['added', 'erased', 'spent', 'added', 'removal', 'objected']);
    await catchUp();
    assert.deepEqual(await messagesOf(holder), ['erased', 'spent', 'added', 'objected']);
  });

  test('a freeze that nobody ends gives managers a case after 30 days, which ends with it', async () => {
    const { account } = await wallet.ok('/v1/users', { user: fresh(), id_seen: true, policy: sha256(policyText), over_14: true });
    await (await staffOf(wallet, 'clerk')).ok(`/v1/people/${account}/freeze`, {});
    async function casesAfter(days) {
      await city.advance(days * dayS);
      await catchUp();
      return (await openCases(wallet, 'alarm', 'long_freeze')).filter((each) => each.account === account);
    }
    await catchUp();
    assert.deepEqual(await casesAfter(29), []);
    const [found] = await casesAfter(2);
    assert.equal(refusal(await (await staffOf(wallet, 'manager')).post(`/v1/cases/${found.case}/close`)), '409 answer_required');
    await city.tanji(`account thaw ${account} --evidence ${evidence}`, { by: 'wallet' });
    assert.deepEqual(await casesAfter(0), []);
  });

  test('a freeze on the command line voids the claim code at once, even if the account is frozen already', async () => {
    const user = fresh();
    const { account } = await wallet.ok('/v1/users', { user, id_seen: true, policy: sha256(policyText), over_14: true });
    const freeze = () => city.tanji(`account freeze ${account} --instruction ${evidence}`, { by: 'wallet' });
    const finder = await phone();
    await finder.logIn();
    // Of three quick repeats, at least one is in the second of its code.
    for (const report of [freeze, ...Array(3).fill(() => assert.rejects(freeze(), /account_frozen/))]) {
      const { code } = await wallet.ok('/v1/claim-codes', { user });
      const claim = (await finder.ask('/claim', { code })).body;
      await report();
      const joining = { claim: code, policy: sha256(policyText), over_14: true };
      await assert.rejects(finder.wallet.recover(account, claim.evidence, (envelope) => finder.cosign(envelope, joining)));
      assert.deepEqual([finder.answer, await finder.ask('/claim', { code })].map(refusal), Array(2).fill('404 claim_unknown'));
    }
  });

  test('a freeze voids the claim code of an account without a phone, and a new code ends the freeze', async () => {
    const user = fresh();
    const joining = { policy: sha256(policyText), over_14: true };
    const { account } = await wallet.ok('/v1/users', { user, id_seen: true, ...joining });
    const lost = await wallet.ok('/v1/claim-codes', { user });
    await (await staffOf(wallet, 'clerk')).ok(`/v1/people/${account}/freeze`, {});
    const me = await phone();
    await me.logIn();
    assert.equal(refusal(await me.ask('/claim', { code: lost.code })), '404 claim_unknown');
    const { code } = await wallet.ok('/v1/claim-codes', { user });
    const claim = (await me.ask('/claim', { code })).body;
    await me.wallet.recover(account, claim.evidence, (envelope) => me.cosign(envelope, { claim: code, ...joining }));
    await catchUp();
    assert.equal((await viewOf(me)).state, 'open');
    assert.deepEqual(await openCases(wallet, 'alarm', 'service_key_stolen'), []);
  });
});
