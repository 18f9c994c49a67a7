// A peer that lies in its answers or floods with messages, and a citizen who asks too often, harm only their own links.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { bike, chat, city, envelopeOf, fresh, metro, shop, until, wallet } from './city.mjs';
import { freshCard, person, report, ride, settle, ticketFor } from './people.mjs';

const payloadOf = (envelope) => JSON.parse(Buffer.from(envelope.payload, 'base64'));
const messageOf = ({ path, text }) => (path === '/v1/peer' ? payloadOf(JSON.parse(text)) : {});
const received = (gateway, verb) => gateway.front.seen.map(messageOf).filter((message) => message.do === verb);
const refusal = ({ status, body }) => `${status} ${body.code}`;
const times = (count, act) => Promise.all(Array.from({ length: count }, act));
const alarm = (gateway, pattern) => until(() => chat.of(gateway.member).some((line) => pattern.test(line)));
const peerRows = async (gateway) => (await gateway.sql("SELECT id FROM outbox WHERE kind = 'peer'")).length;
const isRecovering = async (gateway) => (await gateway.sql("SELECT value FROM marks WHERE name = 'recovery.database' AND value <> ''")).length > 0;
const invented = (count, changed) => Array.from({ length: count }, () => ({ link: fresh(), changed }));
const tomorrow = () => Math.floor(Date.now() / 1000) + 86_400;

/** The gateway answers these verbs with what the functions return, to `victim` or to every peer, and the rest honestly. */
function lie(gateway, answers, victim = null) {
  gateway.front.intercept = (asked, forward) => {
    const message = messageOf(asked);
    if (victim && message.from !== victim.member) return forward();
    return answers[message.do]?.(message.body) ?? forward();
  };
}
const answer = (body, status = 200) => ({ status, body });

/** The peer withholds its first list until it has something to show. */
async function forgetComparison(gateway, peer) {
  lie(peer, { endings: () => answer({}, 503) });
  await gateway.restart();
  await gateway.sql(`DELETE FROM marks WHERE name = 'links.compared ${peer.member}'`);
}

function tell(gateway, from, verb, body, key = from.key) {
  const message = { ledger: city.ledger, from: from.member, to: gateway.member, do: verb, nonce: fresh(), not_after: Date.now() + 60_000, body };
  return gateway.post('/v1/peer', envelopeOf(key, 'application/vnd.tanji.peer+json', message), { as: null, instance: 0 });
}

describe('peers', () => {
  afterEach(() => city.reset());

  test('a shop is not asked for links', async () => {
    await wallet.restart({ peers: { shop: shop.url } });
    assert.deepEqual(await wallet.runJobs('first_endings', 'endings'), []);
    assert.deepEqual([received(shop, 'endings').length, received(bike, 'endings').length > 0], [0, true]);
  });

  test("a provider's list opens no recovery, not even with a consent that it has refused", async () => {
    const me = await person({ cards: [] });
    lie(bike, { link: () => answer({ code: 'too_many_cards' }, 409) });
    assert.equal(refusal(await me.link('bike')), '409 too_many_cards');
    const [{ body: { consent } }] = received(bike, 'link');
    const [{ id }] = await bike.sql('SELECT id FROM tickets ORDER BY expires DESC');
    const forged = envelopeOf(me.key, consent.payloadType, { ...payloadOf(consent), terms: fresh() + fresh() });
    await forgetComparison(wallet, bike);
    lie(bike, {
      endings: () => answer({ data: [], live: [{ link: id, changed: 1 }, ...invented(1, 1)], next: null }),
      consents: () => answer({ data: [consent, forged].map((each) => ({ consent: each, hint: '1234', since: 1 })) }),
    });
    assert.deepEqual(await wallet.runJobs('endings'), []);
    await alarm(wallet, /bike has card links that this gateway lacks/);
    assert.deepEqual([received(bike, 'consents').length > 0, await isRecovering(wallet), received(bike, 'end')], [true, false, []]);
    await person();
  });

  test("an operator's list opens no recovery at a provider", async () => {
    await forgetComparison(bike, wallet);
    lie(wallet, { endings: () => answer({ data: [], live: invented(1, 1), next: null }) });
    assert.deepEqual(await bike.runJobs('endings'), []);
    await alarm(bike, /wallet has card links that this gateway lacks/);
    assert.equal(await isRecovering(bike), false);
  });

  test("an invalid list is an alarm, and stops neither the other peers' comparisons nor rides", async () => {
    const me = await person();
    await metro.runJobs('endings');
    for (const page of [
      { data: [{ link: 'x' }], live: [], next: null },
      { data: [], live: [{ link: fresh(), changed: -1 }], next: null },
      { data: [], live: invented(1001, 1), next: null },
      { data: [], live: [], next: {} },
    ]) {
      for (const liar of [bike, wallet]) lie(liar, { endings: () => answer(page) });
      metro.front.seen = [];
      assert.deepEqual([await wallet.runJobs('endings'), received(metro, 'endings').length], [[], 1]);
    }
    await alarm(wallet, /bike has sent an invalid list/);
    await report('metro', [ride(me.cards.metro, 12_000)]);
    await settle();
    assert.equal(await me.points(), 560);
  });

  test("an operator's disputes beyond a day's limit get no webhook", async () => {
    const me = await person();
    const dispute = () => tell(metro, wallet, 'dispute', { link: me.links.metro, dispute: fresh(), day: '2027-01-01' });
    assert.equal((await dispute()).status, 200);
    await metro.sql("UPDATE counters SET n = 2000 WHERE name = 'disputes:wallet'");
    const { status, body } = await dispute();
    assert.deepEqual([status, body.code, body.retryable], [429, 'daily_limit_reached', true]);
    assert.equal((await metro.metrics())['tanji_gateway_today{counter="disputes"}'], 1);
  });

  test('neither forged messages from its address nor its own status questions use up the rate at which a peer links cards', async () => {
    const me = await person();
    await metro.restart({ requests_a_second: 1 });
    const status = (key) => tell(metro, wallet, 'status', { link: me.links.metro }, key);
    for (const key of [shop.key, wallet.key]) {
      await until(async () => (await times(20, () => status(key))).some((reply) => refusal(reply) === '429 rate_limited'));
    }
    const ticket = await ticketFor('metro', freshCard());
    assert.deepEqual((await times(30, () => tell(metro, wallet, 'show', { ticket }))).map((reply) => reply.status), Array(30).fill(200));
  });

  test("a provider reads a peer's keys once for many messages, and accepts a new key at once", async () => {
    const me = await person();
    const status = (key) => tell(metro, wallet, 'status', { link: me.links.metro }, key);
    metro.node.seen = [];
    await times(40, () => status());
    assert.ok(metro.node.seen.filter(({ path }) => path === '/v1/members/wallet').length < 20);
    const key = await city.addServiceKey('wallet', `${wallet.folder}/next.key`, ['account.open']);
    assert.equal((await status(key)).status, 200);
  });

  test("a citizen's reloads and invented tickets are limited at the operator, and others still link cards", async () => {
    const [me, other] = [await person(), await person({ cards: [] })];
    await wallet.restart({ requests_a_second: 1000 });
    // Each instance keeps its own last answer, and has its own burst of 20 questions.
    for (const instance of wallet.instances.keys()) {
      for (let n = 0; n < 20; n++) await wallet.ok('/v1/me?expand=news', undefined, { as: null, bearer: me.token, instance });
    }
    const homes = await times(100, () => me.ask('?expand=news'));
    assert.deepEqual(homes.map(({ body }) => body.news.rides[me.links.metro]?.unsent), Array(100).fill(0));
    const previews = await times(100, () => me.ask('/links/preview', { ticket: `metro.${fresh()}` }));
    assert.deepEqual(new Set(previews.map(refusal)), new Set(['404 ticket_unknown', '429 rate_limited']));
    assert.ok(received(metro, 'status').length < 100);
    assert.equal((await other.link('metro')).status, 200);
  });

  test('status questions that hang leave room for linking', async () => {
    const [me, other] = [await person(), await person({ cards: [] })];
    const { promise: released, resolve: release } = Promise.withResolvers();
    lie(metro, { status: () => released });
    let answered = 0;
    const visits = times(300, () => me.ask('?expand=news').then(() => (answered += 1)));
    await until(() => answered >= 300 - 16 * wallet.instances.length);
    const waiting = received(metro, 'status').length;
    assert.equal((await other.link('metro')).status, 200);
    release(answer({}, 503));
    await visits;
    assert.ok(waiting <= 16 * wallet.instances.length, `${waiting} calls waited`);
  });

  test('a failed comparison continues after its last page, unless that is in the future or all links are due', async () => {
    const changed = Math.floor(Date.now() / 1000);
    const data = Array(1000).fill({ link: fresh() });
    const compare = () => metro.ok('/v1/jobs', { jobs: ['endings'] }, { instance: 0 });
    const nextStart = async () => (wallet.front.reset(), await compare(), received(wallet, 'endings').find(({ from }) => from === 'metro').body.after);
    async function failAfter(next) {
      lie(wallet, { endings: ({ after }) => (after.link ? answer({}, 503) : answer({ data, live: [], next })) }, metro);
      await compare();
      return next;
    }
    for (const instance of metro.instances.keys()) await metro.ok('/v1/jobs', { jobs: ['first_endings'] }, { instance });
    assert.deepEqual(await failAfter({ changed, link: fresh() }), await nextStart());
    assert.equal((await nextStart()).link, undefined);
    await failAfter({ changed: tomorrow(), link: fresh() });
    assert.equal((await nextStart()).link, undefined);
    await failAfter({ changed, link: fresh() });
    await metro.sql("INSERT INTO marks (name, value) VALUES ('links.requested wallet', 'by another instance')");
    assert.equal((await nextStart()).link, undefined);
  });

  // These come last: after the clock has moved, every gateway compares its links again, at a time of its own.
  for (const [asker, liar] of [[wallet, bike], [bike, wallet]]) {
    test(`the ${asker.member} stops an endless list at 2,000 unknown links, ends none, and resumes after a pause`, async () => {
      const asked = (verb) => received(liar, verb).filter(({ from }) => from === asker.member).length;
      const rows = await peerRows(asker);
      await asker.end();
      liar.front.seen = [];
      lie(liar, { endings: () => answer({ data: [], live: invented(1000, tomorrow()), next: {} }) }, asker);
      await asker.restart();
      // Each instance compares once after its start, and then pauses.
      const instances = [...asker.instances.keys()];
      for (const instance of [...instances, ...instances]) {
        assert.deepEqual((await asker.ok('/v1/jobs', { jobs: ['first_endings'] }, { instance })).failed, []);
      }
      await alarm(asker, /at least 2000 links that this gateway does not know/);
      assert.deepEqual([asked('endings'), asked('end'), await peerRows(asker)], [2 * instances.length, 0, rows]);

      liar.front.reset();
      await city.advance(600);
      await until(() => asked('endings'));
    });
  }
});
