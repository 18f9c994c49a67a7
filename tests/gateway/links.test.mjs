// Linking cards: tickets, consents, their ends, and what the gateways of provider and operator tell each other.
import assert from 'node:assert/strict';
import { createPublicKey, verify } from 'node:crypto';
import fs from 'node:fs';
import { afterEach, before, describe, test } from 'node:test';
import { pae } from '../end_to_end/story.mjs';
import { base64, bike, chat, city, consentText, envelopeOf, fresh, hooks, metro, policyText, sha256, shop, until, wallet } from './city.mjs';
import { freshCard, people, person, report, ride, settle, ticketFor } from './people.mjs';
import { approvedTicket, hire, staffOf } from './office/office.mjs';
import { specification } from './specification.mjs';

const linkType = 'application/vnd.tanji.link+json';
const dayMs = 86_400_000;
const seconds = () => Math.floor(Date.now() / 1000);
const dayText = (ms) => new Date(ms + 8 * 3_600_000).toISOString().slice(0, 10);
const idOf = (ticket) => sha256(ticket).slice(0, 32);
const refusal = ({ status, body }) => `${status} ${body.code}`;
const results = async (...rides) => (await report('metro', rides)).results;
const hookOf = (member, type, link) => until(() => hooks.of(member, type).find(({ data }) => data.link === link)?.data);
const stored = async (link, gateway = metro) =>
  (await gateway.sql(`SELECT * FROM ${gateway === wallet ? 'user_links' : 'links'} WHERE id = '${link}'`))[0];
const ridesOf = async (link) => (await metro.sql(`SELECT tag FROM rides WHERE link = '${link}'`)).length;
const reasonAt = (gateway, link) => until(async () => (await stored(link, gateway)).reason);
const verbOf = ({ path, text }) => path === '/v1/peer' && JSON.parse(Buffer.from(JSON.parse(text).payload, 'base64')).do;

function peerMessage(verb, body, { key = wallet.key, type = 'application/vnd.tanji.peer+json', ...changes } = {}) {
  const message = { ledger: city.ledger, from: 'wallet', to: 'metro', do: verb, nonce: fresh(), not_after: Date.now() + 60_000, body };
  return envelopeOf(key, type, { ...message, ...changes });
}
const tell = (gateway, envelope) => gateway.post('/v1/peer', envelope, { as: null });

function isSignedBy({ payloadType, payload, signatures }, key) {
  const signed = pae(payloadType, Buffer.from(payload, 'base64'));
  const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(key.publicKey).toString('base64url') } });
  return signatures.some(({ sig }) => verify(null, signed, publicKey, Buffer.from(sig, 'base64')));
}

describe('links', () => {
  let li, wang;
  before(async () => ([li, wang] = await people(2, { cards: [] })));
  afterEach(async () => {
    await city.reset();
    for (const me of [li, wang]) {
      for (const { id, ended } of (await me.ask('/links')).body.data) {
        if (ended) continue;
        await me.ask(`/links/${id}/end`, {});
        await until(async () => (await stored(id))?.ended !== null);
      }
    }
  });

  test('a ticket and a signed consent link a card, and both sides keep the evidence but not the card', async () => {
    const card = freshCard();
    const { ticket, link, expires_at } = await metro.ok('/v1/link-tickets', { card });
    assert.match(ticket, /^metro\.[0-9a-f]{32}$/);
    assert.ok(Math.abs(expires_at - seconds() - 600) < 120);
    const shown = { provider: 'metro', kind: 'card', hint: card.slice(-4), text: consentText, terms: sha256(consentText), first_day: null };
    const { activity, ...preview } = (await li.ask('/links/preview', { ticket })).body;
    assert.deepEqual(preview, shown);
    assert.match(activity.zh, /地铁/);
    assert.deepEqual(await results(ride(card, 3000)), ['not_linked']);

    const consent = await li.consent(ticket);
    const replies = await Promise.all(Array.from({ length: 6 }, () => li.ask('/links', consent)));
    assert.deepEqual([...new Set(replies.map(({ status, text }) => `${status} ${text}`))], [`200 ${replies[0].text}`]);
    assert.deepEqual((await li.ask()).body.links, [{ ...replies[0].body, id: link, provider: 'metro', ended: null }]);
    assert.deepEqual(await hookOf('metro', 'link.created', link), { link, first_day: null });
    assert.equal((await hookOf('wallet', 'link.created', link)).account, li.account);
    for (const gateway of [metro, wallet]) {
      const kept = JSON.parse((await stored(link, gateway)).consent);
      assert.deepEqual([kept.payload, isSignedBy(kept, li.key), isSignedBy(kept, wallet.key)], [consent.payload, true, true]);
      assert.deepEqual(await gateway.sql(`SELECT wording FROM terms WHERE digest = '${shown.terms}'`), [{ wording: consentText }]);
      assert.ok(!((await gateway.dump()) + gateway.log()).includes(card));
    }
    assert.ok(!JSON.stringify(metro.front.seen.filter(verbOf)).includes(card));
  });

  test('used, expired, withdrawn and invented tickets get the same answer', async () => {
    const [used, expired, withdrawn] = await Promise.all([freshCard(), freshCard(), 'lost-card'].map((card) => ticketFor('metro', card)));
    const terms = sha256(consentText);
    await li.ask('/links', await li.consent(used));
    await metro.sql(`UPDATE tickets SET expires = ${seconds() - 1} WHERE id = '${idOf(expired)}'`);
    await metro.ok('/v1/links/end', { card: 'lost-card', withdraw: true });
    const answers = new Set();
    for (const ticket of [used, expired, withdrawn, `metro.${fresh()}`, `shop.${fresh()}`, 'metro.1', '../..']) {
      answers.add((await wang.ask('/links/preview', { ticket })).text);
      answers.add((await wang.ask('/links', await wang.consent(ticket, { terms, to: 'metro' }))).text);
    }
    assert.deepEqual([...answers].map((text) => JSON.parse(text).code), ['ticket_unknown']);
    assert.deepEqual((await wang.ask('/links')).body.data, []);
  });

  test("a gateway that is missing from the other's peers raises an alarm, and the ticket stays valid", async () => {
    for (const [provider, lacking, missing] of [['bike', wallet, 'bike'], ['metro', metro, 'wallet']]) {
      const ticket = await ticketFor(provider, freshCard());
      await lacking.restart({ peers: { [missing]: undefined } });
      assert.equal(refusal(await wang.ask('/links/preview', { ticket })), '409 provider_not_connected');
      await until(() => wallet.log().includes(`alarm peer_failed: a user cannot link a card of ${provider}: `));
      await lacking.restart();
      assert.equal((await wang.ask('/links/preview', { ticket })).status, 200);
    }
  });

  test('only the holder consents, and only to what the ticket says', async () => {
    const ticket = await ticketFor('metro', freshCard());
    const consent = await li.consent(ticket);
    const payload = JSON.parse(Buffer.from(consent.payload, 'base64'));
    const signed = (changes, key = li.key, type = linkType) => envelopeOf(key, type, { ...payload, ...changes });
    const forged = { ...consent, payload: signed({ first_day: undefined }).payload };
    for (const [me, envelope, expected] of [
      [wang, consent, '403 consent_not_signed'],
      [wang, signed({ key: base64(wang.key.publicKey) }, wang.key), '403 consent_not_signed'],
      [li, signed({ key: base64(wang.key.publicKey) }, wang.key), '403 consent_not_signed'],
      [li, forged, '403 consent_not_signed'],
      [li, signed({ ledger: sha256('another') }), '403 consent_not_signed'],
      [li, signed({ key: undefined, paper: sha256('form') }), '403 consent_not_signed'],
      [li, signed({}, li.key, 'application/vnd.tanji.command+json'), '400 fields_invalid'],
      [li, signed({ do: 'end' }), '400 fields_invalid'],
      [li, signed({ nonce: fresh() }), '400 fields_invalid'],
      [li, signed({ to: 'bike' }), '404 ticket_unknown'],
      [li, signed({ terms: sha256('other terms') }), '409 terms_changed'],
      [li, signed({ first_day: dayText(Date.now() - dayMs) }), '409 terms_changed'],
    ]) {
      assert.equal(refusal(await me.ask('/links', envelope)), expected, Buffer.from(envelope.payload, 'base64').toString());
    }
    for (const name of Object.keys(payload)) {
      for (const value of [7, '', '\u0000', {}]) assert.match(refusal(await li.ask('/links', signed({ [name]: value }))), /^40/, name);
    }
    assert.equal((await li.ask('/links', consent)).status, 200, 'no refusal has used the ticket');
    for (const [path, body] of [[''], ['/end', {}], ['/dispute', { day: dayText(Date.now()) }]]) {
      assert.equal(refusal(await wang.ask(`/links/${idOf(ticket)}${path}`, body)), '404 link_unknown');
    }
  });

  test('unlinking a card that has moved back also withdraws its first link', async () => {
    const [ann, bo] = [await person(), await person({ cards: [] })];
    const [card, first] = [ann.cards.metro, ann.links.metro];
    await bo.link('metro', card);
    await metro.sql(`UPDATE links SET since = since - ${31 * 86_400} WHERE card = (SELECT card FROM links WHERE id = '${first}')`); // one move a month
    assert.equal((await ann.link('metro', card)).status, 200);
    await ann.ask(`/links/${ann.links.metro}/end`, {});
    await until(async () => (await ann.ask()).body.links.find(({ id }) => id === first).reason === 'user');
    assert.deepEqual(await metro.sql(`SELECT id FROM links WHERE account = '${ann.account}' AND covers_until IS NOT NULL`), []);
  });

  test("a card's next holder ends the older link, which keeps the earlier rides", async () => {
    await li.link('metro');
    const [card, older] = [li.cards.metro, li.links.metro];
    const [issued, before] = [ride(card, 12_000), await li.points()];
    await results(issued);
    await settle();
    await city.advance(3600);
    const [unsent, late] = [ride(card, 5000), ride(card, 7000, Date.now() - 1_800_000)];
    assert.deepEqual(await results(unsent), ['accepted']);
    await city.advance(60);

    const ticket = await ticketFor('metro', card);
    const movesFor = async (me) => (await me.ask('/links/preview', { ticket })).body.moves;
    assert.deepEqual([await movesFor(li), await movesFor(wang)], [undefined, true]);
    await wang.link('metro', card);
    assert.equal((await hookOf('wallet', 'link.ended', older)).reason, 'replaced');
    assert.deepEqual(await hookOf('metro', 'link.ended', older), { link: older, reason: 'replaced' });
    assert.equal((await li.ask()).body.links.find(({ id }) => id === older).reason, 'replaced');
    assert.deepEqual(await results(unsent, late, ride(card, 6000)), ['known', 'accepted', 'accepted']);
    await results(issued);
    await settle();
    assert.deepEqual([(await li.points()) - before, await wang.points()], [1120, 280]);

    const cover = async () => (await metro.sql(`SELECT covers_until FROM links WHERE id = '${older}'`))[0].covers_until;
    assert.equal((await li.ask(`/links/${older}`)).body.rides.covers_until, Number(await cover()));
    await li.ask(`/links/${older}/end`, {});
    await until(async () => (await cover()) === null);
    assert.deepEqual(await results(ride(card, 1000, Date.now() - 1_200_000)), ['not_linked']);
    const earlier = await metro.post('/v1/link-tickets', { card, first_day: dayText(Date.now()) });
    assert.equal(refusal(earlier), '409 first_day_taken');
  });

  test('new terms need a new consent, which continues the link with its unsent rides', async () => {
    const { body: older } = await li.link('metro');
    await results(ride(li.cards.metro, 12_000));
    const stale = await li.consent(await ticketFor('metro', li.cards.metro));
    fs.writeFileSync(`${metro.folder}/wider.txt`, '\uFEFF更宽的条款\nWider terms\n');
    fs.writeFileSync(`${metro.folder}/gbk.txt`, Buffer.from('cdacd2e2', 'hex'));
    assert.match((await metro.refusal({ rides: { terms: 'gbk.txt' } })).output, /gbk\.txt.*UTF-8/);
    await metro.restart({ rides: { terms: 'wider.txt' } });
    assert.equal(refusal(await li.ask('/links', stale)), '409 terms_changed');
    const { body: newer } = await li.link('metro', li.cards.metro);
    const shown = (await li.ask(`/links/${newer.id}`)).body;
    assert.deepEqual([shown.since, shown.text, shown.rides.unsent], [older.since, '更宽的条款\nWider terms\n', 1]);
    assert.equal(await reasonAt(wallet, older.id), 'renewed');
    assert.equal((await li.ask(`/links/${older.id}`)).body.text, consentText);
  });

  test('an account has three cards of a provider, and a card one link, also when requests race', async () => {
    const consents = await Promise.all(Array.from({ length: 6 }, async () => li.consent(await ticketFor('metro', freshCard()))));
    const replies = await Promise.all(consents.map((consent) => li.ask('/links', consent)));
    assert.deepEqual(replies.map(({ body }) => body.code ?? 'linked').sort(), [...Array(3).fill('linked'), ...Array(3).fill('too_many_cards')]);
    assert.equal((await li.link('bike')).status, 200);
    const { id } = replies.find(({ status }) => status === 200).body;
    await li.ask(`/links/${id}/end`, {});
    await reasonAt(metro, id);
    assert.equal((await li.ask('/links', consents[replies.findIndex(({ status }) => status !== 200)])).status, 200);

    const card = freshCard();
    const tickets = await Promise.all([0, 1, 2, 3].map(() => ticketFor('metro', card)));
    const rivals = await Promise.all(tickets.map((ticket) => wang.consent(ticket)));
    await Promise.all(rivals.map((consent) => wang.ask('/links', consent)));
    const links = await metro.sql(`SELECT ended FROM links WHERE id IN (${tickets.map((each) => `'${idOf(each)}'`)})`);
    assert.deepEqual([links.length, links.filter(({ ended }) => !ended).length], [4, 1]);
  });

  test('a card moves once a month, also after an unlinking, and then only by a clerk', async () => {
    const card = freshCard();
    for (const me of [li, li, wang]) assert.equal((await me.link('metro', card)).status, 200);
    assert.equal(refusal(await li.link('metro', card)), '409 too_many_moves');
    await until(() => chat.of('metro').some((line) => line.includes('already moved to another account')));
    const { body: renewed } = await wang.link('metro', card);
    await wang.ask(`/links/${renewed.id}/end`, {});
    await reasonAt(metro, renewed.id);
    // As on a fast machine, all this has happened in one second.
    const ofCard = `WHERE card = (SELECT card FROM links WHERE id = '${renewed.id}')`;
    await metro.sql(`UPDATE links SET since = ${renewed.since}, ended = ${renewed.since} ${ofCard}`);
    assert.equal(refusal(await li.link('metro', card)), '409 too_many_moves');
    const { ticket } = await approvedTicket(metro, { card, wallet: li.account });
    assert.equal((await li.ask('/links', await li.consent(ticket))).status, 200);

    // The earlier moves are then 31 days old.
    await metro.sql(`UPDATE links SET since = since - ${31 * 86_400} ${ofCard}`);
    assert.equal((await wang.link('metro', card)).status, 200);
  });

  test('an ending that says neither when the consent ends, nor that it is withdrawn, deletes no ride', async () => {
    const me = await person();
    await results(ride(me.cards.metro, 12_000));
    for (const more of [{}, { withdraw: false }, { withdraw: true, until: 1 }, { until: 20270610 }]) {
      assert.equal(refusal(await metro.post('/v1/links/end', { card: me.cards.metro, ...more })), '400 fields_invalid');
    }
    const { ended, rides } = (await me.ask(`/links/${me.links.metro}`)).body;
    assert.deepEqual([ended, rides.unsent], [null, 1]);
    await metro.ok('/v1/links/end', { card: me.cards.metro, withdraw: true });
  });

  test('no member of staff links a card alone, or to another wallet than both have typed', async () => {
    const [clerk, manager, other] = [await staffOf(metro, 'clerk'), await staffOf(metro, 'manager'), await hire(metro, 'manager')];
    for (const [author, ownApproval] of [[clerk, '403 role_missing'], [manager, '403 own_request']]) {
      const [card, me] = [freshCard(), await person({ cards: [] })];
      const numbers = { card, wallet: (await me.ask()).body.wallet_number };
      const tickets = () => metro.sql('SELECT id FROM tickets WHERE by_staff = 1');
      const earlier = await tickets();
      const asked = await author.post('/v1/link-tickets', numbers);
      assert.deepEqual([asked.status, Object.keys(asked.body), await tickets()], [202, ['approval'], earlier]);
      const path = `/v1/cases/${asked.body.approval}`;
      const { preview, digest } = (await author.ok(path)).request;
      assert.deepEqual(preview, { hint: card.slice(-4), ended: null, first_day: null });
      assert.equal(refusal(await author.post(`${path}/approve`, { digest })), ownApproval);
      for (const body of [{ ...numbers, hint: '0000' }, { card }, { card, wallet: '1234' }]) {
        assert.equal(refusal(await author.post('/v1/link-tickets', body)), '400 fields_invalid');
      }
      for (const typed of [{}, { ...numbers, card: `9${card.slice(1)}` }, { card, wallet: li.account }]) {
        assert.equal(refusal(await other.post(`${path}/approve`, { digest, ...typed })), '409 numbers_differ');
      }

      const { ticket } = await other.approve(asked.body, numbers);
      assert.ok(!(await author.get(path)).text.includes(ticket));
      assert.equal(refusal(await wang.ask('/links', await wang.consent(ticket))), '404 ticket_unknown');
      assert.equal((await me.ask('/links', await me.consent(ticket))).body.hint, card.slice(-4));
      assert.deepEqual(await results(ride(card, 5000)), ['accepted']);
      const dump = await metro.dump();
      assert.ok(!dump.includes(card) && !dump.includes(numbers.wallet));
    }
  });

  test('whatever tells a clerk whether a card is linked is logged with its link, and counts towards a limit', async () => {
    const [clerk, me] = [await hire(metro, 'clerk'), await person()];
    const [card, link] = [me.cards.metro, me.links.metro];
    const ask = (more) => clerk.post('/v1/link-tickets', { card, wallet: li.account, ...more });
    const end = (more) => clerk.post('/v1/links/end', { card, withdraw: true, ...more });
    assert.equal(refusal(await ask()), '409 card_linked');
    assert.equal((await end()).status, 202);
    await metro.ok('/v1/links/end', { card, withdraw: true });
    assert.equal(refusal(await ask({ first_day: dayText(Date.now()) })), '409 first_day_taken');
    assert.equal((await ask({ card: freshCard() })).status, 202);
    assert.deepEqual((await end({ card: freshCard() })).body, { ended: [] });
    const trail = await metro.sql(`SELECT object FROM audit WHERE staff = ${clerk.number} AND action LIKE '%link%' ORDER BY id`);
    assert.deepEqual(trail.map(({ object }) => object), [link, link, link, null, null]);

    const counter = `name = 'card_lookups:staff ${clerk.login}'`;
    assert.deepEqual(await metro.sql(`SELECT n FROM counters WHERE ${counter}`), [{ n: 5 }]);
    await metro.sql(`UPDATE counters SET n = 100 WHERE ${counter}`);
    for (const send of [ask, end]) {
      for (const each of [card, freshCard()]) assert.equal(refusal(await send({ card: each })), '429 daily_limit_reached');
    }
  });

  test('a request for a ticket lasts an hour', async () => {
    const clerk = await staffOf(metro, 'clerk');
    const ask = async () => (await clerk.ok('/v1/link-tickets', { card: freshCard(), wallet: li.account })).approval;
    const [old, recent] = [await ask(), await ask()];
    await metro.sql(`UPDATE cases SET opened = opened - 3601 WHERE id = ${old}`);
    await metro.runJobs('linking_requests');
    assert.deepEqual([(await clerk.ok(`/v1/cases/${old}`)).outcome, (await clerk.ok(`/v1/cases/${recent}`)).outcome], ['obsolete', null]);
  });

  test('a first day covers earlier rides, and a card may be written as people write it', async () => {
    const [card, first_day] = [freshCard(), dayText(Date.now() - 3 * dayMs)];
    for (const body of [
      ...[dayText(Date.now() + dayMs), dayText(Date.now() - 32 * dayMs), '2027-02-30'].map((day) => ({ card, first_day: day })),
      ...['6.88E+16', '0000000000', 'NULL', ' '].map((bad) => ({ card: bad })),
    ]) {
      assert.equal(refusal(await metro.post('/v1/link-tickets', body)), '400 fields_invalid', JSON.stringify(body));
    }
    const { body } = await li.link('metro', ` ${card.replace(/(\d{4})(?=\d)/g, '$1 ')}`, { first_day });
    assert.deepEqual([body.since, body.hint], [Date.parse(`${first_day}T00:00:00+08:00`) / 1000, card.slice(-4)]);
    assert.equal((await hookOf('metro', 'link.created', body.id)).first_day, first_day);
    assert.deepEqual(await results(...[3, 4].map((days) => ride(card, 3000, Date.now() - days * dayMs))), ['accepted', 'not_linked']);
    assert.equal((await wang.link('bike', '用户张三丰先生')).body.hint, '三丰先生');
  });

  test('a counter links and ends with a paper form, also for a child', async () => {
    const [user, card] = [`child-${fresh()}`, freshCard()];
    await wallet.ok('/v1/users', { user, policy: sha256(policyText), over_14: false, id_seen: true, guardian: sha256('guardian') });
    const [ticket, path] = [await ticketFor('metro', card), `/v1/users/${user}/links`];
    const { terms } = await wallet.ok(`${path}/preview`, { ticket });
    assert.equal(refusal(await wallet.post(path, { ticket, terms })), '400 fields_invalid');
    assert.equal(refusal(await wallet.post('/v1/users/unknown/links', { ticket, terms, paper: sha256('form') })), '404 account_unknown');
    const link = await wallet.ok(path, { ticket, terms, paper: sha256('form') });
    const kept = JSON.parse((await stored(link.id)).consent);
    assert.deepEqual([JSON.parse(Buffer.from(kept.payload, 'base64')).paper, isSignedBy(kept, wallet.key)], [sha256('form'), true]);
    assert.deepEqual(await results(ride(card, 3000)), ['accepted']);
    assert.deepEqual(await wallet.ok(path), { data: [link] });
    assert.equal((await wallet.ok(`${path}/${link.id}`)).rides.unsent, 1);
    await wallet.ok(`${path}/${link.id}/dispute`, { day: dayText(Date.now()) });
    assert.equal((await wallet.ok(`${path}/${link.id}/end`, {})).reason, 'user');
    assert.equal((await hookOf('wallet', 'link.ended', link.id)).user, user);

    await wallet.sql(`UPDATE users SET guardian = '${sha256('guardian')}' WHERE account = '${wang.account}'`);
    assert.equal(refusal(await wang.link('metro')), '403 guardian_required');
    await wallet.sql(`UPDATE users SET guardian = NULL WHERE account = '${wang.account}'`);
  });

  test('a member that is both operator and provider is its own peer', async () => {
    const types = ['account.freeze', 'account.open', 'account.recover', 'activity.revoke', 'activity.submit', 'redemption.reserve'];
    await city.addServiceKey('metro', `${metro.folder}/both.key`, types);
    const api_key = [metro.apiKey('all', ['links', 'rides', 'users'])];
    const own = { ...wallet.settings.wallet, policy: `${wallet.folder}/policy.txt`, pooling: undefined };
    await metro.restart({ key: 'both.key', peers: { metro: metro.url }, wallet: own, api_key });
    const [user, card] = [fresh(), freshCard()];
    await metro.ok('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true });
    const path = `/v1/users/${user}/links`;
    const { id } = await metro.ok(path, { ticket: await ticketFor('metro', card), terms: sha256(consentText), paper: sha256('form') });
    assert.deepEqual(await results(ride(card, 3000)), ['accepted']);
    await metro.ok(`${path}/${id}/end`, {});
    assert.deepEqual([await reasonAt(metro, id), await ridesOf(id)], ['user', 0]);
  });

  test('either side ends a link, which deletes its unsent rides and cannot be undone by a replay', async () => {
    const ticket = await ticketFor('metro', 'user-of-the-app');
    const [consent, link] = [await li.consent(ticket), idOf(ticket)];
    await li.ask('/links', consent);
    await results(ride('user-of-the-app', 12_000));
    const { last_delivery, ...rides } = (await li.ask(`/links/${link}`)).body.rides;
    assert.deepEqual([rides, last_delivery > seconds() - 120], [{ unsent: 1, unsent_grams: 560, waiting: 0 }, true]);

    metro.front.down = true;
    assert.equal((await li.ask(`/links/${link}`)).body.rides, null);
    assert.equal(refusal(await li.ask('/links/preview', { ticket: `metro.${fresh()}` })), '503 peer_unavailable');
    assert.equal((await li.ask(`/links/${link}/end`, {})).body.reason, 'user');
    metro.front.down = false;
    assert.deepEqual(await hookOf('metro', 'link.ended', link), { link, reason: 'user' });
    assert.equal(refusal(await li.ask('/links', consent)), '404 ticket_unknown');
    const countersigned = JSON.parse((await stored(link)).consent);
    assert.equal(refusal(await tell(metro, peerMessage('link', { consent: countersigned }))), '404 ticket_unknown');
    assert.deepEqual([await ridesOf(link), await results(ride('user-of-the-app', 3000))], [0, ['not_linked']]);

    await li.link('metro');
    assert.deepEqual(await metro.ok('/v1/links/end', { card: li.cards.metro, withdraw: true }), { ended: [li.links.metro] });
    assert.deepEqual(await metro.ok('/v1/links/end', { link: li.links.metro, withdraw: true }), { ended: [] });
    assert.equal(await reasonAt(wallet, li.links.metro), 'provider');
  });

  test("a link whose answer is lost completes by itself, and a dispute reaches the provider's system once", async () => {
    metro.front.intercept = async (asked, forward) => (verbOf(asked) === 'link' ? forward().then(() => null) : forward());
    const card = freshCard();
    const ticket = await ticketFor('metro', card);
    assert.equal(refusal(await li.ask('/links', await li.consent(ticket))), '503 outcome_unknown');
    await wallet.kill();
    metro.front.intercept = null;
    await wallet.start();
    const { link } = await hookOf('wallet', 'link.created', idOf(ticket));

    const borrowed = ride(card, 3000);
    await results(borrowed);
    await settle();
    const [{ batch, n: index }] = await metro.sql(`SELECT batch, n FROM rides WHERE link = '${link}'`);
    const complaint = { day: dayText(Date.now()), note: '不是我 <b>"x"</b>', batch, index };
    assert.equal(refusal(await li.ask(`/links/${link}/dispute`, { day: '2099-01-01' })), '400 fields_invalid');
    const longest = specification.components.schemas.Dispute.properties.note.maxLength;
    const { errors } = (await li.ask(`/links/${link}/dispute`, { day: complaint.day, note: 'x'.repeat(longest + 1) })).body;
    assert.match(JSON.stringify(errors), new RegExp(`1 to ${longest} bytes`));
    const { dispute } = (await li.ask(`/links/${link}/dispute`, complaint)).body;
    assert.deepEqual((await li.ask(`/links/${link}/dispute`, complaint)).body, { dispute });
    const { ride: number, ...told } = await hookOf('metro', 'ride.disputed', link);
    assert.deepEqual([told, number.toLowerCase().endsWith(borrowed.number)], [{ link, dispute, day: complaint.day, note: complaint.note }, true]);
    const more = [];
    for (let n = 0; n < 10; n++) more.push((await li.ask(`/links/${link}/dispute`, { day: complaint.day, note: `${n}` })).status);
    assert.deepEqual(more, [...Array(9).fill(200), 429]);
  });

  test('forged, misdirected, expired and replayed peer messages change nothing', async () => {
    await li.link('metro');
    const [link, end] = [li.links.metro, { link: li.links.metro, reason: 'user' }];
    for (const changes of [
      { key: shop.key, from: 'shop' },
      { key: shop.key },
      { key: li.key },
      { to: 'bike' },
      { ledger: sha256('another') },
      { not_after: Date.now() - 60_000 },
      { type: linkType },
    ]) {
      assert.equal(refusal(await tell(metro, peerMessage('end', end, changes))), '401 peer_unknown');
    }
    const status = peerMessage('status', { link });
    assert.deepEqual([(await tell(metro, status)).status, refusal(await tell(metro, status))], [200, '409 message_replayed']);

    // A real peer reaches only its own links.
    const fromBike = { key: bike.key, from: 'bike', to: 'wallet' };
    assert.equal((await tell(wallet, peerMessage('end', end, fromBike))).status, 200);
    const listed = (await tell(wallet, peerMessage('endings', { at: 'operator' }, fromBike))).body.data;
    const own = (await wallet.sql("SELECT id FROM user_links WHERE peer = 'bike' AND (ended IS NOT NULL OR erased IS NOT NULL)")).map(({ id }) => id);
    assert.deepEqual(listed.map((each) => each.link).sort(), own.sort());
    await metro.restart({ peers: { shop: shop.url } });
    const fromShop = (verb, body) => tell(metro, peerMessage(verb, body, { key: shop.key, from: 'shop' }));
    await results(ride(li.cards.metro, 3000));
    await fromShop('end', end);
    await fromShop('forget', { link, erased: seconds() + 60 });
    assert.equal(refusal(await fromShop('status', { link })), '404 link_unknown');
    assert.equal(refusal(await fromShop('dispute', { link, dispute: fresh(), day: '2027-06-01' })), '404 link_unknown');
    assert.deepEqual([(await stored(link)).ended, (await stored(link, wallet)).ended, await ridesOf(link)], [null, null, 1]);

    // The consent itself needs the signature of the operator that sends it.
    const bare = await wang.consent(await ticketFor('metro', freshCard()));
    const countersigned = envelopeOf([wang.key, wallet.key], linkType, Buffer.from(bare.payload, 'base64').toString());
    assert.equal(refusal(await tell(metro, peerMessage('link', { consent: bare }))), '403 consent_not_signed');
    assert.equal(refusal(await fromShop('link', { consent: countersigned })), '403 consent_not_signed');
  });

  test('a link ends if the dry run of its batch finds no such account, and the other rides are issued', async () => {
    const card = freshCard();
    const ticket = await ticketFor('metro', card);
    const what = { do: 'link', ledger: city.ledger, to: 'metro', ticket, account: fresh(), terms: sha256(consentText), paper: sha256('form') };
    assert.equal((await tell(metro, peerMessage('link', { consent: envelopeOf(wallet.key, linkType, what) }))).status, 200);
    await li.link('metro');
    const before = await li.points();
    await results(ride(card, 3000), ride(li.cards.metro, 12_000));
    await settle();
    const link = idOf(ticket);
    assert.deepEqual([(await stored(link)).reason, await ridesOf(link), (await li.points()) - before], ['account_unknown', 0, 560]);
  });

  test('erasing and closing reach every provider, and a restored backup revives neither rides nor links', async () => {
    await settle();
    const [eraser, closer] = await people(2, { cards: ['metro', 'bike'] });
    await li.link('metro');
    await wang.link('metro');
    const rides = [eraser, closer, li, wang].map(({ cards }) => ride(cards.metro, 12_000));
    await results(...rides);
    await report('bike', [ride(eraser.cards.bike, 2000)]);
    const backup = await metro.backup();
    const newcomer = await person();

    await city.advance(2);
    await eraser.wallet.erase();
    await closer.wallet.close({ forfeit: true });
    await li.ask(`/links/${li.links.metro}/end`, {});
    await metro.ok('/v1/links/end', { card: wang.cards.metro, withdraw: true });
    await wallet.runJobs();
    assert.deepEqual([await reasonAt(metro, closer.links.metro), await reasonAt(bike, closer.links.bike)], ['closed', 'closed']);
    await until(async () => (await stored(eraser.links.bike, bike)).erased && (await stored(eraser.links.metro)).erased);
    assert.deepEqual(await bike.sql(`SELECT tag FROM rides WHERE link = '${eraser.links.bike}'`), []);
    await Promise.all([reasonAt(metro, li.links.metro), reasonAt(wallet, wang.links.metro)]);
    assert.equal(refusal(await closer.link('metro')), '409 account_closed');

    // While the operator cannot be asked, the restored provider sends nothing.
    wallet.front.down = true;
    await metro.restore(backup);
    const { next } = await city.get('/v1/events?after=now');
    assert.equal((await stored(li.links.metro)).ended, null);
    assert.deepEqual(await metro.runJobs('rides_send'), ['rides_send']);
    assert.ok(!(await metro.metrics())['tanji_gateway_alarms_today{alarm="endings_unknown"}'], 'the peer may be restarting');
    await city.advance(121);
    await until(() => chat.of('metro').some((line) => line.includes('wallet does not report ended links')));
    wallet.front.down = false;
    assert.deepEqual(await Promise.all([closer, li, wang].map(({ links }) => reasonAt(metro, links.metro))), ['closed', 'user', 'provider']);
    assert.deepEqual(await metro.runJobs(), []);
    assert.deepEqual((await city.get(`/v1/events?types=activity.submit&after=${next}`)).events, []);
    assert.deepEqual(await results(...rides), ['erased', ...Array(3).fill('not_linked')]);
    assert.equal(await ridesOf(eraser.links.metro), 0);
    assert.equal((await newcomer.ask(`/links/${newcomer.links.metro}`)).body.reason, 'lost');

    await city.advance(2);
    assert.deepEqual(await results(ride(eraser.cards.metro, 3000)), ['accepted'], 'an erasure keeps the link');
    await metro.ok('/v1/links/end', { card: eraser.cards.metro, withdraw: true });
  });

  for (const [restored, other] of [[wallet, metro], [metro, wallet]]) {
    test(`a link that the restored ${restored.member} lacks ends at its peer, and older links stay`, async () => {
      await li.link('metro');
      const backup = await restored.backup();
      await wang.link('metro');
      const link = wang.links.metro;
      await restored.restore(backup);
      assert.equal(await reasonAt(other, link), 'lost');
      const { reason, account } = await hookOf(other.member, 'link.ended', link);
      assert.deepEqual([reason, account], ['lost', other === wallet ? wang.account : undefined]);
      for (const each of [wallet, metro]) assert.ok((await each.metrics())['tanji_gateway_alarms_today{alarm="links_lost"}'] > 0);
      assert.deepEqual(await results(ride(li.cards.metro, 3000), ride(wang.cards.metro, 3000)), ['accepted', 'not_linked']);
      assert.equal((await wang.link('metro', wang.cards.metro)).status, 200);
    });
  }

  test('an instance does not repeat a consent whose answer it awaits', async () => {
    await wang.link('metro');
    let sent = 0;
    metro.front.intercept = async (asked, forward) => {
      if (verbOf(asked) === 'link' && ++sent === 1) {
        await wang.ask(`/links/${wang.links.metro}/end`, {});
        await reasonAt(metro, wang.links.metro); // the background has sent a later message
      }
      return forward();
    };
    assert.equal((await li.link('metro')).status, 200);
    assert.ok(sent <= wallet.instances.length, `sent ${sent} times`);
  });

  test('comparing links ends none that is in the making, and none for a database that is newer', async () => {
    const compare = async () => {
      for (const each of [metro, wallet]) assert.deepEqual(await each.runJobs('endings'), []);
    };
    metro.front.intercept = async (asked, forward) => {
      if (verbOf(asked) !== 'link') return forward();
      metro.front.intercept = null;
      const answer = await forward();
      await compare();
      return answer;
    };
    assert.equal((await li.link('metro')).status, 200);
    const link = li.links.metro;
    await compare();

    const backup = await wallet.backup();
    await city.advance(2);
    await wallet.loseDatabase();
    await compare();
    const metrics = await wallet.metrics();
    await wallet.restore(backup);
    assert.ok(metrics['tanji_gateway_alarms_today{alarm="links_lost"}'] > 0);
    assert.deepEqual([(await stored(link)).ended, (await stored(link, wallet)).ended], [null, null]);
  });

  test('a restored operator learns the endings of 30 days in pages, and ended links are deleted after three years', async () => {
    await li.link('metro');
    await wallet.runJobs('endings'); // or the backup may have the full comparison of an earlier recovery still ahead
    const backup = await wallet.backup();
    await li.ask(`/links/${li.links.metro}/end`, {});
    await reasonAt(metro, li.links.metro);
    const ago = (days) => seconds() - days * 86_400;
    const [old, ancient, filler] = [fresh(), fresh(), Array.from({ length: 1001 }, fresh)];
    const rows = [[old, ago(31)], [ancient, ago(3 * 366)], ...filler.map((id) => [id, ago(29)])];
    const values = rows.map(([id, at]) => `('${id}', 'wallet', 'filler', '${id}', '', 0, ${at}, 'user', ${at}, '', '')`);
    await metro.sql(`INSERT INTO links (id, peer, account, card, hint, since, ended, reason, changed, terms, consent) VALUES ${values}`);
    metro.front.seen = [];
    await wallet.restore(backup, { finishes: false }); // finishing would ask for all endings
    assert.equal(await reasonAt(wallet, li.links.metro), 'user');
    await wallet.runJobs('endings');
    const told = metro.front.seen.filter((asked) => verbOf(asked) === 'endings').flatMap(({ answer }) => answer?.data ?? []);
    const ids = new Set(told.map(({ link }) => link));
    assert.deepEqual([filler.every((id) => ids.has(id)), ids.has(old)], [true, false]);
    await wallet.finishRecovery();

    await metro.runJobs('old_links');
    assert.deepEqual([Boolean(await stored(old)), await stored(ancient)], [true, undefined]);
    await metro.sql("DELETE FROM links WHERE account = 'filler'");
  });
});
