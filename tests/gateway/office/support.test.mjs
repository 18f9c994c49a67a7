// Customer service: what a clerk can find and read, what they must never see, and what the person learns of it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, describe, test } from 'node:test';
import { city, fresh, metro, shop, until, wallet } from '../city.mjs';
import { grantPoints, people, person, report, ride } from '../people.mjs';
import { daysAgo, issue, localTime, riders } from '../providing.mjs';
import { hire, refusal, staffOf } from './office.mjs';
import { personWithPhone } from './phones.mjs';

const codeOf = async (me) => (await me.ask('/support-code', {})).body.code;
const find = (clerk, query) => clerk.post('/v1/people/find', { query });
const isStatus = ({ path, text }) => path === '/v1/peer' && JSON.parse(Buffer.from(JSON.parse(text).payload, 'base64')).do === 'status';

async function readsOf(me) {
  const all = [];
  for (let after = ''; after !== null; ) {
    const { body } = await me.ask(`/reads${after && `?after=${after}`}`);
    all.push(...body.data);
    after = body.next;
  }
  return all.reverse();
}

describe('customer service', () => {
  afterEach(() => city.reset());

  test('details need a code or a case, have no trace of a ride, and each read reaches the person', async () => {
    const [clerk, manager] = [await staffOf(wallet, 'clerk'), await staffOf(wallet, 'manager')];
    const [me] = await riders(1, { cards: ['6880123456789017'] });
    const other = await personWithPhone();
    const day = localTime(daysAgo(1)).slice(0, 10);
    const trip = { ...ride(me.cards.metro, 12_345), start: `${day}T03:17:00+08:00`, end: `${day}T03:49:00+08:00` };
    await report('metro', [trip]);
    await issue();
    await grantPoints([me.account], 8000);
    const bought = await me.buy();
    const [{ redemption }] = (await me.wallet.home()).holds;
    const path = `/v1/people/${me.account}`;
    const daysPath = `${path}/links/${me.links.metro}`;

    assert.equal((await find(clerk, redemption.toUpperCase())).body.account, me.account);
    assert.equal((await find(clerk, me.account)).body.account, me.account);
    const found = await clerk.ok(path);
    assert.deepEqual([found.state, found.ground, found.details], ['open', 'search', null]);
    assert.equal(refusal(await clerk.get(daysPath)), '403 support_code_required');

    const code = await codeOf(me);
    const fullWidth = code.replace(/\d/g, (digit) => '０１２３４５６７８９'[digit]);
    await clerk.ok('/v1/people/find', { query: `${fullWidth.slice(0, 4)} ${code.slice(4)}` });
    const { details } = await clerk.ok(path);
    assert.equal(details.points[0].available, await me.points());
    assert.equal(details.history.reduce((sum, line) => sum + line.points, 0), await me.points());
    assert.deepEqual(details.orders.map(({ order, state }) => [order, state]), [[redemption, 'reserved']]);
    assert.deepEqual((await clerk.ok(daysPath)).rides.days, [{ day, outcome: 'issued', count: 1 }]);
    assert.equal(refusal(await clerk.get(`${path}/links/${other.links.metro}`)), '404 link_unknown');
    assert.equal((await manager.ok(path)).details, null);

    // A provider that says too much, and then nonsense.
    const answerWith = (more) => async (asked, forward) => {
      const reply = await forward();
      return isStatus(asked) ? { ...reply, body: { ...reply.body, ...more } } : reply;
    };
    await wallet.sql(`UPDATE user_links SET hint = '${me.cards.metro}' WHERE id = '${me.links.metro}'`);
    metro.front.intercept = answerWith({ station: '罗湖', last_delivery: 2 ** 53 - 1, days: [{ day, outcome: 'luohu', count: 1, time: '03:17' }] });
    const told = await clerk.ok(daysPath);
    assert.deepEqual([told.hint, told.rides.days], ['9017', [{ day, outcome: 'other', count: 1 }]]);
    metro.front.intercept = answerWith({ days: [{ day: '罗湖 03:17', outcome: 'ride', count: 1 }] });
    assert.equal((await clerk.ok(daysPath)).rides, null);

    const answers = JSON.stringify(wallet.office.seen.map(({ answer }) => answer));
    const times = [trip.start, trip.end].map((time) => Date.parse(time) / 1000);
    for (const planted of ['罗湖', 'luohu', '03:17', '03:49', ...times, ':12345', '"12345', trip.number, me.cards.metro, me.openid, bought.code ?? fresh()]) {
      assert.ok(!answers.includes(planted), `${planted}`);
    }

    const reads = await readsOf(me);
    assert.deepEqual(reads.map(({ kind, ground, refused }) => `${kind} ${ground}${refused ? ' refused' : ''}`), [
      ...['search search', 'search search', 'account search', 'days search refused', 'search code', 'account code', 'days code'],
      ...['days code refused', 'account search', 'days code', 'days code'],
    ]);
    assert.deepEqual([...new Set(reads.map(({ staff }) => staff))], [clerk.number, manager.number]);
    assert.deepEqual(await readsOf(other), []);
    assert.equal((await find(clerk, `+86 ${other.number.replace(/.../, '$&-')}`)).body.account, other.account);
    const byPhone = await clerk.get(`/v1/people/${other.account}`);
    assert.deepEqual([byPhone.body.phone, byPhone.body.details, byPhone.text.includes(other.number)], [other.number.slice(-4), null, false]);

    const opened = (await me.ask('/cases', { kind: 'no_points', link: me.links.metro, day })).body;
    assert.equal((await manager.ok(path)).details.links.length, 1);
    assert.equal((await manager.ok(`/v1/cases/${opened.case}`)).card.hint, '9017');
    assert.equal((await readsOf(me)).at(-1).case, opened.case);
    await wallet.sql(`UPDATE cases SET kind = 'rebind' WHERE id = ${opened.case}`);
    assert.equal((await manager.ok(path)).details, null);
    await wallet.sql(`UPDATE cases SET kind = 'no_points', closed = opened WHERE id = ${opened.case}`);
    for (let n = 0; n < 40; n += 1) assert.equal((await manager.ok(path)).details, null);
    assert.equal((await readsOf(me)).length, reads.length + 43);

    await wallet.sql('ALTER TABLE audit RENAME TO audit_gone');
    const unlogged = [await clerk.get(path), await clerk.get(daysPath), await find(clerk, me.account)];
    await wallet.sql('ALTER TABLE audit_gone RENAME TO audit');
    assert.deepEqual(unlogged.map(refusal), Array(3).fill('503 database_unavailable'));
    await shop.ok('/v1/redemptions/confirm', { code: bought.code });
  });

  test('older orders are on further pages', async () => {
    const [clerk, me] = [await staffOf(wallet, 'clerk'), await person({ cards: [], points: 1000 })];
    const orders = [];
    while (orders.length < 2) orders.push((await me.buy()).redemption), await me.wallet.cancel(orders.at(-1));
    await find(clerk, await codeOf(me));
    const { next } = await me.wallet.orders({ limit: 1 });
    const { details } = await clerk.ok(`/v1/people/${me.account}?orders_after=${encodeURIComponent(next)}`);
    assert.deepEqual([details.orders.map(({ order }) => order), details.orders_next], [[orders[0]], null]);
  });

  test('a code works once and 30 minutes, and ten misses pause a clerk for an hour', async () => {
    const [clerk, guesser] = [await staffOf(wallet, 'clerk'), await hire(wallet, 'clerk')];
    const [me, late, slow] = await Promise.all([1, 2, 3].map(() => person({ cards: [] })));
    const hasDetails = async () => (await clerk.ok(`/v1/people/${me.account}`)).details !== null;
    const [replaced, code, lateCode, slowCode] = [await codeOf(me), await codeOf(me), await codeOf(late), await codeOf(slow)];
    assert.ok(!(await wallet.sql('SELECT code FROM support_codes')).flat().includes(code));
    assert.equal(refusal(await find(clerk, replaced)), '404 person_unknown');
    assert.deepEqual((await Promise.all([1, 2, 3].map(() => find(clerk, code)))).map(({ status }) => status).sort(), [200, 404, 404]);
    await codeOf(me);
    assert.ok(await hasDetails());

    assert.equal(refusal(await find(guesser, '2046')), '400 fields_invalid');
    await guesser.ok('/v1/people/find', { query: me.account });
    const guesses = await Promise.all(Array.from({ length: 12 }, () => find(guesser, fresh())));
    assert.deepEqual(guesses.map(refusal).sort(), [...Array(10).fill('404 person_unknown'), ...Array(2).fill('429 search_paused')]);
    for (const query of ['13900000000', replaced]) {
      for (let n = 0; n < 10; n += 1) assert.equal(refusal(await find(guesser, query)), '404 person_unknown', 'each kind has its own count');
      assert.equal(refusal(await find(guesser, query)), '429 search_paused');
    }
    assert.equal(refusal(await find(guesser, slowCode)), '429 search_paused');

    await city.advance(25 * 60);
    assert.equal((await find(clerk, slowCode)).body.account, slow.account);
    assert.ok(await hasDetails());
    await city.advance(5 * 60);
    assert.equal(refusal(await find(clerk, lateCode)), '404 person_unknown');
    assert.ok(!(await hasDetails()));
    assert.equal(refusal(await find(guesser, me.account)), '429 search_paused');
    await city.advance(30 * 60);
    assert.equal((await find(guesser, me.account)).status, 200);
  });

  test("a freeze is charged once, to the clerk and not to the citizens' quota", async () => {
    await wallet.restart({ office: { freezes_a_day: 2, hotline: '12345' }, wallet: { recoveries_a_day: 0 } });
    assert.equal((await wallet.ok('/v1/gateway')).hotline, '12345');
    const clerk = await hire(wallet, 'clerk');
    const all = await Promise.all([1, 2, 3].map(() => person({ cards: [] })));
    const freeze = (me) => clerk.post(`/v1/people/${me.account}/freeze`);
    const stateOf = async (me) => (await clerk.ok(`/v1/people/${me.account}`)).state;
    const twice = await Promise.all([freeze(all[0]), freeze(all[0])]);
    assert.deepEqual(twice.map(({ body }) => body.code).sort(), ['account_frozen', undefined]);
    assert.equal((await freeze(all[1])).status, 200);
    assert.equal(refusal(await freeze(all[2])), '429 daily_limit_reached');
    assert.deepEqual(await Promise.all(all.map(stateOf)), ['frozen', 'frozen', 'open']);
    const messages = await Promise.all(all.map(async (me) => (await me.ask('/messages')).body.data.map(({ kind }) => kind)));
    assert.deepEqual(messages, [['frozen'], ['frozen'], []]);
    for (const id of [fresh(), 'nobody']) assert.equal(refusal(await clerk.post(`/v1/people/${id}/freeze`)), '404 account_unknown');
  });

  test("a clerk hides the name of a member's group from everybody", async () => {
    const [clerk, founder, pupil, stranger] = [await hire(wallet, 'clerk'), ...(await people(3, { cards: [] }))];
    const [{ id, invitation }] = (await founder.ask('', { new_group: { name: 'Call 13900000042', kind: 'class' }, share_grams: true })).body.groups;
    await pupil.ask('', { join_group: invitation, share_grams: true });
    const hide = (me) => clerk.post(`/v1/people/${me.account}/groups/${id}/hide`);
    assert.equal(refusal(await hide(pupil)), '403 support_code_required');
    for (const me of [pupil, stranger]) await find(clerk, await codeOf(me));
    assert.equal(refusal(await hide(stranger)), '404 not_found');
    assert.equal((await hide(pupil)).status, 200);
    assert.deepEqual((await clerk.ok(`/v1/people/${pupil.account}`)).details.groups, [{ id, name: '***', kind: 'class', people: 2, hidden: true }]);
    assert.deepEqual([(await founder.ask()).body.groups[0].name, (await stranger.ask('/groups/preview', { invitation })).body.name], ['***', '***']);
  });

  test('while a hanging provider holds 70 requests of Help, the wallet and the office answer', async () => {
    const [clerk, me] = [await staffOf(wallet, 'clerk'), await person()];
    await clerk.session();
    // Help waits for only three seconds, so a busy machine may need another round.
    await until(async () => {
      let [asked, answered] = [0, 0];
      metro.front.intercept = (request, forward) => (isStatus(request) ? ((asked += 1), new Promise(() => {})) : forward());
      wallet.front.seen = [];
      const help = Array.from({ length: 70 }, () => me.ask(`/links/${me.links.metro}?days=true`).finally(() => (answered += 1)));
      await until(() => asked >= 4 && wallet.front.seen.length >= 70);
      const others = await Promise.all([me.ask(), clerk.get(`/v1/people/${me.account}`), clerk.get('/v1/today')]);
      const [wereHeld, askedAtOnce] = [answered === 0, asked];
      assert.deepEqual(others.map(({ status }) => status), [200, 200, 200]);
      for (const { status, body } of await Promise.all(help)) assert.deepEqual([status, body.rides], [200, null]);
      await wallet.restart(); // forgets that the provider failed
      return wereHeld && askedAtOnce <= 4 * wallet.instances.length;
    });
  });

  test('gateway and sentences know the same outcomes, which include all that a provider derives', () => {
    const source = (file) => fs.readFileSync(`${city.root}/${file}`, 'utf8');
    const allowed = /explained_outcomes =([^;]*)/.exec(source('tools/gateway/operator/support/people_fields.cpp'))[1].match(/\w+/g);
    const explained = /const ofRides.*?\n\};/s.exec(source('api/js/src/app/outcomes.ts'))[0].match(/(?<=^ {2})\w+(?=:)/gm);
    assert.deepEqual(allowed.sort(), explained.sort());
    const deriving = ['tools/lib/facts/derive.cpp', 'tools/gateway/provider/facts/ride_valuer.cpp'].map(source).join('');
    assert.deepEqual(deriving.match(/(?<=(?<!text\(|text_in\(|number\(\w+, )")[a-z_]+(?=")/g).filter((word) => !allowed.includes(word)), []);
  });
});
