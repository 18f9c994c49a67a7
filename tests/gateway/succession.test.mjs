// Operators leave: bike is suspended and succeeded by shop, and shop by wallet. The tests build on each other.
// TANJI_LINKS sets how many more links the second succession has.
import assert from 'node:assert/strict';
import { createPrivateKey, sign } from 'node:crypto';
import fs from 'node:fs';
import { before, describe, test } from 'node:test';
import { base64, bike, chat, city, consentText, envelopeOf, fresh, gateways, hooks, metro, sdk, sha256, shop, until, wallet } from './city.mjs';
import { addGrantKey, addGrantRole, addGrantScheme, addGrantSection, changeProgramme, setReview } from './granting.mjs';
import { overHttp, people, person, report, ride, settle } from './people.mjs';
import { members } from './settings.mjs';

const governors = new Set(['registry', ...Object.keys(gateways)]);
const decide = (type, body) => city.apply(type, body, [...governors].map(city.key));
const refusal = ({ status, body }) => `${status} ${body.code}`;
const alarms = (gateway) => [...gateway.log().matchAll(/alarm (\w+):/g)].map(([, kind]) => kind).filter((kind) => /link|ending|back|recovery/.test(kind));
const verbOf = (text) => text.includes('payload') && JSON.parse(Buffer.from(JSON.parse(text).payload, 'base64')).do;
const atMetro = async (me) => (await metro.sql(`SELECT peer, reason FROM links WHERE id = '${me.links.metro}'`))[0];
const daysAtMetro = async (me) => (await metro.sql('SELECT account FROM fact_days')).filter(({ account }) => account.includes(me.account)).length;
const reasons = async (me) => (await me.ask('/links')).body.data.map(({ reason }) => reason);
const messages = async (me) => (await me.ask('/messages')).body.data.map(({ kind }) => kind);
const withdraw = async (me) => assert.equal((await me.ask(`/links/${me.links.metro}/end`, {})).status, 200);
const erase = (me) => city.apply('account.erase', { account: me.account, instruction: null }, me.key);

function tell(gateway, from, verb, body) {
  const message = { ledger: city.ledger, from: from.member, to: gateway.member, do: verb, nonce: fresh(), not_after: Date.now() + 60_000, body };
  return gateway.post('/v1/peer', envelopeOf(from.key, 'application/vnd.tanji.peer+json', message), { as: null });
}

async function remove(member, successor) {
  governors.delete(member);
  await decide('member.remove', { member, successor, reason: 'left' });
}

/** Opens the account in that operator's app, with its key. */
async function moveTo(operator, ...all) {
  for (const me of all) {
    const { challenge, gateway } = await operator.ok('/v1/logins/begin', { login: 'key' }, { as: null });
    const payload = { ledger: city.ledger, gateway, challenge, account: me.account, key: base64(me.key.publicKey) };
    const envelope = envelopeOf(me.key, 'application/vnd.tanji.login+json', payload);
    Object.assign(me, { operator, token: (await operator.ok('/v1/logins', { login: 'key', envelope }, { as: null })).token });
  }
}

/** The points that each person must have. */
const books = new Map();
const book = (me, points) => books.set(me, (books.get(me) ?? 0) + points);

/** Everybody rides 12 km, and `earners` must get its 560 points. */
async function everybodyRides(...earners) {
  const cards = new Set([...books.keys()].map((me) => me.cards.metro));
  const end = Date.now() + 1000; // after the second in which a link began
  await report('metro', [...cards].map((card) => ride(card, 12_000, end)));
  await settle();
  await until(() => Date.now() > end); // an erasure leaves rides that end after it
  for (const me of earners) book(me, 560);
  assert.deepEqual(await Promise.all([...books.keys()].map((me) => me.points())), [...books.values()]);
}

async function welcome(operator, me) {
  const grant = { id: fresh(), account: me.account, points: 300, reason: 'welcome', time: new Date().toISOString().replace(/\.\d+/, '') };
  const [result] = (await operator.ok('/v1/grants', { grants: [grant] }, { as: 'grants' })).results;
  assert.deepEqual(await operator.runJobs('grants'), []);
  return result === 'accepted' ? (await operator.ok(`/v1/grants?id=${grant.id}&account=${me.account}`, undefined, { as: 'grants' })).state : result;
}

/** Gives metro copies of this person's link, for other cards, whose consents that operator has countersigned. */
async function copyLink(me, count, operator) {
  const secret = createPrivateKey(fs.readFileSync(`${operator.folder}/granting.key`)); // the SDK signs too slowly for thousands
  const key = { id: operator.key.id, sign: (type, text) => sign(null, Buffer.from(`DSSEv1 ${type.length} ${type} ${text.length} ${text}`), secret) };
  const rows = Array.from({ length: count }, () => {
    const ticket = `metro.${fresh()}`;
    const consent = { do: 'link', ledger: city.ledger, to: 'metro', ticket, account: me.account, terms: sha256(consentText), paper: sha256('form') };
    return `('${sha256(ticket).slice(0, 32)}', '${JSON.stringify(envelopeOf(key, 'application/vnd.tanji.link+json', consent))}')`;
  });
  await metro.sql(`INSERT INTO links (id, card, consent, peer, account, hint, since, changed, terms)
    SELECT column1, column1, column2, peer, account, hint, since, changed, terms FROM (VALUES ${rows}) AS copies, links WHERE id = '${me.links.metro}'`);
}

describe('a succession', () => {
  const registry = { member: 'registry' };
  let stays, withdrewEarly, withdrewLate, erases, moved, movedTo, relinks, leavesLater, collector, backup;

  before(async () => {
    await addGrantScheme();
    await setReview(0);
    await changeProgramme({ budgets: ['bike', 'shop', 'wallet'].map((member) => ({ member, day: '10000', month: '10000' })) });
    for (const operator of [bike, shop, wallet]) {
      members[operator.member].types = members.wallet.types;
      const section = { policy: `${wallet.folder}/policy.txt`, login: wallet.defaults.wallet.login };
      Object.assign(operator.defaults, { wallet: section, peers: { metro: metro.url } });
      for (const name of ['rides', 'shop']) delete operator.defaults[name];
      operator.defaults.api_key = [operator.apiKey('all', ['jobs', 'metrics'])];
      await addGrantRole(operator.member);
      addGrantSection(operator);
      await addGrantKey(operator);
      await operator.restart(operator === wallet ? { webhook: undefined } : {});
    }
    registry.key = await city.addServiceKey('registry', `${city.folder}/registry.key`, ['account.open']);
    metro.defaults.peers = { bike: bike.url, shop: shop.url, wallet: wallet.url, registry: wallet.url };
    await metro.restart();
    [stays, withdrewEarly, withdrewLate, erases, moved, relinks, leavesLater, collector] = await people(8, { operator: bike });
    const riders = [stays, withdrewEarly, withdrewLate, erases, moved, relinks, leavesLater];
    for (const me of riders) book(me, 0);
    await everybodyRides(...riders);
  });

  test('another operator pays an account no welcome', async () => {
    assert.deepEqual([await welcome(bike, stays), await welcome(shop, stays)], ['issued', 'account_unknown']);
    assert.deepEqual([await welcome(bike, stays), await welcome(wallet, moved)], ['already_welcomed', 'account_unknown']);
    book(stays, 300);
    assert.ok(!JSON.stringify(await wallet.sql('SELECT * FROM grant_welcomes')).includes(moved.account));
  });

  /** Tries every message that names a link, and returns the answers. */
  async function reach(from, { links: { metro: link } }) {
    const asks = {
      status: { link },
      dispute: { link, dispute: fresh(), day: '2027-01-01' },
      consents: { links: [link] },
      endings: { at: 'provider' },
      end: { link, reason: 'user' },
      forget: { link, erased: Math.floor(Date.now() / 1000) + 60 },
      succession: { member: 'bike' },
    };
    const replies = await Promise.all(Object.entries(asks).map(([verb, body]) => tell(metro, from, verb, body)));
    return replies.map((reply) => (reply.status === 200 ? reply.text.includes(link) : refusal(reply)));
  }
  const reachesNothing = ['404 link_unknown', '404 link_unknown', false, false, false, false, '404 message_unknown'];

  test("a suspension is an alarm at the provider, and gives nobody the operator's links", async () => {
    await withdraw(withdrewEarly);
    await until(async () => (await atMetro(withdrewEarly)).reason);
    movedTo = await person({ operator: shop, cards: [] });
    assert.equal((await movedTo.link('metro', moved.cards.metro)).status, 200);
    book(movedTo, 0);
    await decide('member.suspend', { member: 'bike', reason: 'audit' });
    assert.deepEqual(await metro.runJobs('successions'), []);
    await until(() => chat.of('metro').some((line) => /bike is suspended or no longer an operator/.test(line)));
    for (const other of [shop, registry]) assert.deepEqual(await reach(other, stays), reachesNothing);
    assert.deepEqual([await atMetro(stays), await daysAtMetro(stays)], [{ peer: 'bike', reason: null }, 1]);
  });

  test('links wait for a successor that is not a peer, and that is an alarm', async () => {
    await metro.stop();
    await withdraw(withdrewLate);
    await erase(erases);
    await remove('bike', 'shop');
    await metro.restart({ peers: { bike: undefined, shop: undefined } });
    assert.deepEqual(await metro.runJobs('successions'), []);
    await until(() => /alarm links_orphaned: cards that were linked through shop/.test(metro.log()));
    assert.deepEqual(await atMetro(withdrewLate), { peer: 'bike', reason: null });
    backup = await metro.backup();
  });

  test('links wait for a successor that does not accept them', async () => {
    shop.front.intercept = ({ text }, forward) => (verbOf(text) === 'succession' ? { status: 404, body: { code: 'message_unknown' } } : forward());
    await metro.restart();
    assert.deepEqual(await metro.runJobs('successions'), []);
    await until(() => /alarm links_orphaned: the gateway of shop has not accepted the card links of bike/.test(metro.log()));
    assert.deepEqual(await atMetro(stays), { peer: 'bike', reason: null });
    shop.front.reset();
  });

  test('the successor takes the links over as they are, with what the suspended operator could not send', async () => {
    await metro.runJobs('successions');
    await moveTo(shop, stays, withdrewEarly, withdrewLate, erases, moved, relinks, leavesLater);
    await until(async () => (await shop.sql('SELECT id FROM user_links')).length === 9, 'the takeover, without a daily job');
    const all = [stays, erases, withdrewEarly, withdrewLate, moved, movedTo];
    assert.deepEqual(await Promise.all(all.map(reasons)), [[null], [null], ['user'], ['user'], ['replaced'], [null]]);
    // Whether the successor also tells of the erasure depends on when it reads that notice.
    const told = await Promise.all(all.map(async (me) => (await messages(me)).filter((kind) => kind !== 'erased')));
    assert.deepEqual(told, [['link_inherited'], ['link_inherited'], [], [], [], []]);
    const { text, rides } = (await stays.ask(`/links/${stays.links.metro}`)).body;
    assert.deepEqual([text, rides.unsent], [consentText, 0]);
    await until(() => hooks.of('shop', 'link.created').some(({ data }) => data.link === stays.links.metro));
    await until(async () => (await daysAtMetro(erases)) === 0, 'the erasure');

    assert.equal((await relinks.link('metro', relinks.cards.metro)).status, 200);
    await until(async () => (await reasons(relinks)).includes('renewed'));
    await everybodyRides(stays, erases, movedTo, relinks, leavesLater);
  });

  test('neither the removed operator nor a third one reaches them, and no provider can give them away', async () => {
    bike.front.intercept = () => ({ status: 200, body: { data: [{ link: stays.links.metro, reason: 'user', erased: 2e9 }], live: [], next: null } });
    assert.deepEqual(await metro.runJobs('endings'), []);
    assert.deepEqual(await reach(bike, stays), Array(7).fill('401 peer_unknown'));
    for (const other of [wallet, registry]) assert.deepEqual(await reach(other, stays), reachesNothing);
    assert.deepEqual([await atMetro(stays), await daysAtMetro(stays)], [{ peer: 'shop', reason: null }, 1]);
    bike.front.reset();
    await bike.stop();

    const [{ consent }] = await metro.sql(`SELECT consent FROM links WHERE id = '${stays.links.metro}'`);
    const live = [{ link: stays.links.metro, changed: 1 }];
    metro.front.intercept = ({ text }, forward) => {
      const body = { endings: { data: [], live, next: null }, consents: { data: [{ consent: JSON.parse(consent), hint: '1234', since: 1 }] } }[verbOf(text)];
      return body ? { status: 200, body } : forward();
    };
    assert.deepEqual((await tell(wallet, metro, 'succession', { member: 'bike', moved: true })).body, { is_successor: false });
    assert.deepEqual(await wallet.runJobs('endings'), []);
    metro.front.reset();
    assert.deepEqual([await wallet.sql('SELECT id FROM user_links'), alarms(wallet)], [[], ['links_lost']]);
  });

  test('the successor pays no second welcome', async () => {
    assert.deepEqual([await welcome(shop, stays), await welcome(shop, relinks)], ['duplicate', 'issued']);
    book(relinks, 300);
  });

  test('the next successor takes over links of several pages, which a holder can end and erase', async () => {
    await withdraw(leavesLater);
    await until(async () => (await atMetro(leavesLater)).reason);
    assert.deepEqual(alarms(shop), []);
    const unheard = await person({ operator: shop });
    const appOf = ({ url }) => sdk.openGateway(unheard.wallet, { url, request: overHttp });
    metro.front.down = true;
    await appOf(shop).unlink(unheard.links.metro);
    await shop.stop();
    metro.front.reset();
    await copyLink(collector, Number(process.env.TANJI_LINKS ?? 101), bike);
    await remove('shop', 'wallet');
    assert.deepEqual([await metro.runJobs('successions'), await wallet.runJobs('endings')], [[], []]);
    const states = (table) => `SELECT id, reason FROM ${table} ORDER BY id`;
    assert.deepEqual(await wallet.sql(states('user_links')), await metro.sql(states('links')));
    assert.deepEqual(alarms(wallet), ['links_lost'], 'only that of the lying provider');

    // The provider never got this withdrawal, so the phone repeats it.
    assert.deepEqual(await atMetro(unheard), { peer: 'wallet', reason: null });
    assert.deepEqual((await appOf(wallet).me()).links.map(({ reason }) => reason), ['user']);
    await until(async () => (await atMetro(unheard)).reason === 'user');

    await moveTo(wallet, stays, erases);
    await withdraw(erases);
    await erase(erases);
    await until(async () => (await daysAtMetro(erases)) === 0 && (await atMetro(erases)).reason === 'user');
    await everybodyRides(stays, movedTo, relinks);
    assert.deepEqual([await welcome(wallet, stays), await welcome(wallet, relinks)], ['duplicate', 'duplicate']);
  });

  test("a provider's backup from before both successions revives no withdrawn link", async () => {
    await wallet.sql(`DELETE FROM user_links WHERE account = '${collector.account}'`); // the backup lacks the copies
    await metro.restore(backup);
    assert.deepEqual(await metro.runJobs('endings'), []);
    const found = await Promise.all([stays, withdrewLate, leavesLater, erases].map(atMetro));
    assert.deepEqual(found, [null, 'user', 'user', 'user'].map((reason) => ({ peer: 'wallet', reason })));
    assert.equal(await daysAtMetro(erases), 0);
  });
});
