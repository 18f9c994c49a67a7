// The phone check: one account for each verified number, by WeChat, OpenID Connect and the counter.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { refusal } from './office.mjs';
import { chat, city, fresh, openId, policyText, sha256, until, wallet, weChat } from '../city.mjs';
import { person, phone } from '../people.mjs';
import { freshNumber, personWithPhone, prove } from './phones.mjs';

const logIn = (body) => wallet.post('/v1/logins', body, { as: null });
const atCounter = (user, more) => wallet.post('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true, ...more });
const signUp = (me, more) => me.create(more).then(() => 'opened', () => refusal(me.answer));
const signUpWith = async (number) => signUp(await prove(await phone(), number));

async function claim(me, user) {
  const { code } = await wallet.ok('/v1/claim-codes', { user });
  const { account, evidence } = (await me.ask('/claim', { code })).body;
  const cosign = (envelope) => me.cosign(envelope, { claim: code, policy: sha256(policyText), over_14: true });
  return me.wallet.recover(account, evidence, cosign).then(() => 'claimed', () => refusal(me.answer));
}

async function claimNew(number) {
  const name = fresh();
  await atCounter(name);
  return claim(await prove(await phone(), number), name);
}

async function byOpenId(claims) {
  const [me, user] = [await phone(), fresh()];
  openId.claims.set(user, claims);
  const { url, attempt } = await wallet.ok('/v1/logins/begin', { login: 'oidc' }, { as: null });
  const back = new URL(await openId.authorize(url, user)).searchParams;
  me.answer = await logIn({ login: 'oidc', attempt, code: back.get('code'), state: back.get('state') });
  return Object.assign(me, { token: me.answer.body.token });
}

describe('the phone check', () => {
  let earlier;
  before(async () => {
    await wallet.restart({ wallet: { login: { phone: false } } });
    earlier = Object.assign(await person({ cards: [] }), { sharesNumber: false });
    await wallet.restart({ wallet: { signups_an_address: 0 } }); // verified numbers do not count
  });
  after(() => city.reset());

  test('sign-up fails without a number, or with a used one in any spelling', async () => {
    const without = Object.assign(await phone(), { sharesNumber: false });
    await without.logIn();
    assert.equal(await signUp(without), '403 phone_required');
    const number = freshNumber();
    const rivals = [await prove(await phone(), number), await prove(await phone(), number, 86)];
    assert.deepEqual((await Promise.all(rivals.map((each) => signUp(each)))).sort(), ['409 phone_taken', 'opened']);
    assert.equal((await rivals.find((each) => each.account).ask()).body.phone, number.slice(-4));

    assert.equal(await signUp(await byOpenId({ phone_number: `+86${freshNumber()}`, phone_number_verified: false })), '403 phone_required');
    assert.equal(await signUp(await byOpenId({ phone_number: `+86 ${number}`, phone_number_verified: true })), '409 phone_taken');
    assert.equal(await signUp(await byOpenId({ phone_number: `+852 6${number.slice(4)}`, phone_number_verified: 'true' })), 'opened');

    const wide = number.replace(/\d/g, (digit) => String.fromCharCode(0xff10 + Number(digit)));
    for (const typed of [`＋８６\u3000${wide}`, `0086 ${number}`, `86${number}`, ` (+86) ${number.slice(0, 3)}-${number.slice(3)}\u200b`]) {
      assert.equal(refusal(await atCounter(fresh(), { phone: typed })), '409 phone_taken', typed);
    }
    for (const more of [{ id_seen: false }, ...['1.38E+10', number.slice(1), '+', '00', `${number}.0`].map((typed) => ({ phone: typed }))]) {
      assert.equal(refusal(await atCounter(fresh(), more)), '400 fields_invalid', JSON.stringify(more));
    }
    const [name, own] = [fresh(), freshNumber()];
    for (const more of [{}, { phone: own }, { phone: own }]) assert.equal((await atCounter(name, more)).status, 200);
    assert.equal(refusal(await atCounter(name, { phone: freshNumber() })), '409 user_exists');
    const claimant = await prove(await phone(), own);
    assert.deepEqual([await signUp(claimant), claimant.answer.body.can_rebind, claimant.answer.body.from_counter], ['409 phone_taken', false, true]);
    assert.equal(refusal(await claimant.ask('/rebinding', {})), '409 rebinding_impossible');
    assert.equal(await claim(claimant, name), 'claimed');
    assert.equal(await claimNew(own), '409 phone_taken');

    // The owner of a mistyped number takes it by a claim, or gets it when the other person proves theirs.
    const [taken, freed, other] = [freshNumber(), freshNumber(), fresh()];
    await Promise.all([atCounter(fresh(), { phone: taken }), atCounter(other, { phone: freed })]);
    assert.equal(await claimNew(taken), 'claimed');
    assert.equal(await claim(await prove(await phone(), freshNumber()), other), 'claimed');
    assert.equal(await signUpWith(freed), 'opened');

    // They need no counter for that, but can take no verified number.
    const [mistyped, stranger] = [freshNumber(), fresh()];
    await atCounter(stranger, { phone: mistyped });
    const [owner, rival] = [await prove(await phone(), mistyped), await prove(await phone(), mistyped)];
    assert.equal(await signUp(owner, { no_counter_account: true }), 'opened');
    assert.deepEqual([(await owner.ask()).body.phone, (await wallet.ok(`/v1/users/${stranger}`)).phone], [mistyped.slice(-4), null]);
    assert.deepEqual([await signUp(rival, { no_counter_account: true }), rival.answer.body.from_counter], ['409 phone_taken', false]);

    const visible = `${await wallet.dump()}${wallet.log()}${Buffer.from(claimant.token.split('.')[1], 'base64url')}`;
    assert.ok(!visible.includes(number) && !visible.includes(own));
  });

  test("a provider's failure is named, and another user's code is refused", async () => {
    const ask = (openid, owner = openid) => logIn({ login: 'wechat', code: weChat.code(openid), phone_code: weChat.phoneCode(owner, freshNumber()) });
    assert.equal(refusal(await ask('first', 'second')), '401 login_refused');
    weChat.accessToken = fresh();
    assert.equal((await ask('first')).status, 200);
    weChat.refusesTokens = true;
    assert.equal(refusal(await ask('first')), '503 login_unavailable');
    weChat.refusesTokens = false;
    await until(() => chat.of('wallet').some((line) => /getuserphonenumber.*40001/.test(line)));
    openId.proxy.intercept = (asked, forward) => (asked.path === '/me' ? { status: 500 } : forward());
    assert.equal(refusal((await byOpenId({})).answer), '503 login_unavailable');
    openId.proxy.reset();
  });

  test('phone checks that keep failing raise an alarm, although other logins succeed', async () => {
    for (let n = 0; n < 10 * wallet.instances.length; n++) {
      await byOpenId({ phone_number: `+86${freshNumber()}` });
      await logIn({ login: 'wechat', code: weChat.code('first'), phone_code: fresh() });
      assert.equal((await earlier.logIn()).status, 200);
    }
    for (const cause of [/10 phone checks by oidc.*phone_number_verified/, /10 phone checks by wechat.*40029/]) {
      await until(() => chat.of('wallet').some((line) => cause.test(line)));
    }
  });

  test('a person adds and replaces their number, and a number that was given up opens no account for 62 days', async () => {
    const [first, second, other] = [freshNumber(), freshNumber(), await personWithPhone({ cards: [] })];
    assert.equal(refusal(await earlier.ask('/phone', {})), '403 phone_required');
    assert.equal(refusal(await (await prove(earlier, other.number)).ask('/phone', {})), '409 phone_taken');
    for (const number of [first, second]) assert.equal((await (await prove(earlier, number)).ask('/phone', {})).body.phone, number.slice(-4));
    assert.equal(await signUpWith(first), '409 phone_held');

    const name = fresh();
    const { account } = (await atCounter(name, { phone: first.replace(/^13/, '15') })).body;
    await city.apply('account.close', { account, forfeit: true, instruction: sha256('form') }, city.key('wallet'));
    await until(async () => (await wallet.runJobs('notices', 'reviews'), (await wallet.get(`/v1/users/${name}`)).status === 404));
    assert.equal(await signUpWith(first.replace(/^13/, '15')), 'opened', 'a typed number may be of a stranger');
    assert.equal(await claimNew(first), '409 phone_held');
    const held = await atCounter(name);
    assert.equal(refusal(held), '409 phone_held');
    assert.equal(Math.round((held.body.until - Date.now() / 1000) / 86_400), 62);
    assert.deepEqual(await wallet.sql(`SELECT account FROM phones WHERE account='${account}'`), []);

    await wallet.sql(`UPDATE held_phones SET since=since-${62 * 86_400 + 60}`);
    assert.equal(await signUpWith(first), 'opened');
    assert.deepEqual(await wallet.runJobs('held_phones'), []);
    assert.deepEqual(await wallet.sql('SELECT since FROM held_phones'), []);
  });
});
