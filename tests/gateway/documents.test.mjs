// What a ride earns while the governors change rates, factors and methodologies, and under caps. 10 km by metro are
// 467 g, and by bicycle 953 g. The verifier's program signs every batch.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { bike, chat, city, fresh, metro, policyText, request, sha256, until, verifier, wallet } from './city.mjs';
import { advanceTo, capGrams, dateOf, decide, deliver, haveBalances, nights, pack, publish, publishCaps, publishFactors, publishRate, riders, send, timesOn, today, trip } from './governors.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './office/browser.mjs';
import { staffOf } from './office/office.mjs';
import { attest, grantPoints, report, submit } from './people.mjs';

const tell = async (...rides) => (await report('metro', rides)).results;
const cancelled = (ride) => ({ ...ride, cancelled: true });
const withKm = (ride, km) => ({ ...ride, distance_m: km * 1000 });
const headers = (batches, field) => batches.map(({ header }) => header[field]).sort();
const metroFrom = (day) => (_, row) => Object.assign(row('sz-metro'), { value: '40000', valid_from: dateOf(day) });

describe('rates and factors', () => {
  afterEach(async () => {
    for (const rate of [9, 1]) await publishRate(rate);
    await publishFactors();
    await city.reset();
  });

  test('a file three days late, across changes of rate and factor, pays as punctual files do', async () => {
    const first = today();
    const [all, providers] = [await riders(2, { providers: ['metro', 'bike'] }), ['metro', 'bike']];
    const [punctual, late] = all;
    // The metro's factor changes with a new set, and the bicycle's with a dated row of that set.
    const dated = { ...pack('bike-demo'), methodology: 'bike-demo@2' };
    dated.factors[0].year = 'latest';
    await publish('methodology', dated, '--scheme', 'sz-ph');
    await publishFactors((rows, row) => {
      const [year, change] = [Number(dateOf(first).slice(0, 4)), dateOf(first + 2)];
      metroFrom(first + 2)(rows, row);
      rows.push({ ...row('jjj-baseline'), row: 'before', year: year - 1 });
      rows.push({ ...row('jjj-baseline'), row: 'after', year, value: '98700', valid_from: change });
    });
    await bike.restart({ rides: { methodology: 'bike-demo@2' } });
    await publishRate(5, first + 3);
    await publishRate(2, first + 1);
    await publishRate(3, first + 2);
    await publishRate(3, null, { refund_grace_days: 7 });

    for (let day = first; day < first + 4; day++) {
      await advanceTo(day + 1);
      for (const provider of providers) deliver(provider, [trip(punctual, 10, day, provider)]);
      await nights(providers);
    }
    for (const provider of providers) deliver(provider, [0, 1, 2, 3].map((n) => trip(late, 10, first + n, provider)));
    assert.deepEqual(headers(await nights(providers), 'count'), [1, 1, 1, 1, 2, 2]);
    const due = (467 + 953) * (1 + 2) + (400 + 900) * (3 + 3);
    await haveBalances(all, due, due);
  });

  test('a version of the programme that the run did not know costs no day, and no alarm', async () => {
    const all = await riders(1);
    await publishRate(2, today() + 1);
    await advanceTo(today() + 1);
    await tell(trip(all[0], 10), trip(all[0], 20, today()));
    let refusals = 0;
    metro.node.intercept = async ({ path }, forward) => {
      const reply = await forward();
      if (reply.body?.reason === 'rate_changes') refusals++;
      return !refusals && path.endsWith('/green-points') ? { ...reply, body: { ...reply.body, version: 1 } } : reply;
    };
    assert.deepEqual([(await send()).length, refusals], [2, 1]);
    await nights();
    await haveBalances(all, 467 + 2 * 934);
    assert.doesNotMatch(metro.log(), /rides_refused/);
  });

  test('a ride whose end moves across a change of rate is revoked and sent anew', async () => {
    const all = await riders(1, { providers: ['bike'] });
    await publishRate(2, today() + 1);
    await advanceTo(today() + 1);
    const ride = trip(all[0], 10, today() - 2, 'bike');
    const move = async (day) => {
      await report('bike', [{ ...ride, ...timesOn(day) }]);
      return (await nights(['bike'])).map(({ corrects }) => Boolean(corrects));
    };
    await move(today() - 2);
    assert.deepEqual(await move(today() - 1), [true]);
    await haveBalances(all, 953);
    assert.deepEqual(await move(today()), [false]);
    await haveBalances(all, 1906);
    assert.deepEqual(await move(today() - 1), [false]);
    await haveBalances(all, 953);
  });

  test('Today and `doctor` name a factor that is over six years old, until it is renewed or out of use', async (test) => {
    const year = Number(dateOf(today()).slice(0, 4));
    const publishOfAge = (age) => publishFactors((rows, row) => rows.push({ ...row('sz-metro'), row: 'yearly', year: year - age }));
    async function warnings() {
      assert.deepEqual(await wallet.runJobs('today_deadlines'), []);
      const { items } = await (await staffOf(wallet, 'manager')).ok('/v1/today');
      const { findings } = JSON.parse(await city.tanji('doctor --json', { status: null }));
      const shown = items.filter(({ kind }) => kind === 'old_factor');
      assert.deepEqual(
        findings.filter(({ code }) => code === 'old_factor').map(({ problem, who, blocks }) => [problem, who, blocks]),
        shown.map(({ title, advice, waits_for }) => [`${title.en}. ${advice.en}`, waits_for, false]),
      );
      return shown.map(({ title }) => title.en);
    }
    const set = await publishOfAge(7);
    assert.deepEqual(await warnings(), []);
    const tram = { ...pack('metro-shenzhen'), methodology: 'tram@1' };
    tram.factors[0].year = 'latest';
    await publish('methodology', tram, '--scheme', 'sz-ph');
    assert.deepEqual(await warnings(), [`tram@1 values activities of ${year} with a factor of ${year - 7}: reduction`]);
    if (!skip) {
      const window = await openOffice(test, await staffOf(wallet, 'manager'), '#/staff');
      await press(window, 'Today');
      assert.match(await textIn(window, '.tasks'), new RegExp(`tram@1 values[^]*newest value of yearly.* after ${set}`));
      await look(window, 'today-factor');
      await lookOnPhone(window, 'today-factor');
    }
    await publishOfAge(6);
    assert.deepEqual(await warnings(), []);

    await publishOfAge(7);
    await decide('methodology.withdraw', { methodology: 'tram@1', from: Math.floor(Date.now() / 1000) + 60, reason: 'ended' });
    await city.advance(120);
    assert.deepEqual(await warnings(), []);
  });

  test('factors published in advance stop nothing, a pinned set stays, and an uncovered ride waits', async () => {
    const all = await riders(1);
    const [me] = all;
    const present = await publishFactors();
    await publishFactors(metroFrom(today() + 40));
    await metro.restart();
    await tell(trip(me, 10));
    assert.deepEqual(headers(await nights(), 'factors'), [present]);

    await advanceTo(today() + 31);
    assert.deepEqual(await tell(trip(me, 10)), ['accepted']);
    assert.deepEqual(await send(), []);
    await until(() => chat.of('metro').some((line) => line.includes(`rides of ${dateOf(today() - 1)} to ${dateOf(today() - 1)} wait`)));
    const covering = await publishFactors();
    await nights();
    await haveBalances(all, 934);

    await publishFactors(metroFrom(today() - 5));
    await metro.restart({ rides: { factors: covering } });
    assert.match(await metro.run('check'), new RegExp(`tied to ${covering}, .* its setting .factors.`));
    await tell(trip(me, 10));
    await nights();
    await haveBalances(all, 1401);
  });

  test('without `points_a_day`, an API key may reserve points worth ¥1,000 a day', async () => {
    const user = `u${fresh()}`;
    const { account } = await wallet.ok('/v1/users', { user, policy: sha256(policyText), over_14: true, id_seen: true });
    await grantPoints([account], 600);
    await publishRate(1, null, { clearing: { currency: 'CNY', micro_per_point: '2500000' } }); // a coffee is ¥500
    await wallet.restart();
    const reserve = (quantity) => wallet.post('/v1/redemptions', { user, offer: 'shop.coffee', quantity, order: fresh() }, { as: 'reserve' });
    assert.deepEqual([(await reserve(2)).status, (await reserve(1)).body.code], [200, 'daily_limit_reached']);
  });

  test('under rules 4, `check` warns that spent points may be paid again', async () => {
    assert.doesNotMatch(await metro.run('check'), /paid again/);
    metro.node.intercept = async ({ path }, forward) => {
      const reply = await forward();
      return path === '/v1/ledger' ? { ...reply, body: { ...reply.body, rules: 4 } } : reply;
    };
    assert.match(await metro.run('check'), /warning: under rules 4, points that were spent are paid again .* Rules 5 prevent that[^]*ready to run/);
  });

  test("the verifier's program ignores a provider's grants", async () => {
    const [me] = await riders(1, { providers: [] });
    const scheme = { scheme: 'gifts', title: { en: 'Gifts', zh: '赠送' }, authority: 'City', issues: 'grants', accepts: ['platform-rule'] };
    await decide('scheme.publish', { ...scheme, reserve_ppm: 0, correction_days: 30, obligation_days: 30, registrar: null, recovery_days: 1 }, 2);
    await decide('scheme.review', { scheme: 'gifts', people: 0 });
    await publish('methodology', { ...pack('grant'), methodology: 'gift@1' }, '--scheme', 'gifts');
    await decide('role.grant', { member: 'bike', role: 'provider', scope: ['gift'], rank: 'app', until: null });
    await publishRate(1, null, { schemes: ['gifts', 'sz-ph'], budgets: [{ member: 'bike', day: '500', month: '500' }] });

    const [midnight, factors] = [today() * 86_400 - 8 * 3600, (await city.get('/v1/factors')).data.find(({ superseded }) => !superseded)];
    const record = JSON.stringify({
      ...{ record: 1, account: me.account, source: 'event', tag: sha256(fresh()), start: midnight, end: midnight + 1, region: '440300' },
      ...{ quality: 'A', inputs: ['500'], keys: [0], readings: null, evidence: null, salt: fresh() },
    });
    const { digest } = (await city.get('/v1/methodologies')).data.find(({ ref }) => ref === 'gift@1');
    const envelope = city.command('activity.submit', {
      ...{ provider: 'bike', scheme: 'gifts', programme: 'green-points', rank: 'app', region: '440300', corrects: null },
      ...{ methodology: 'gift@1', methodology_digest: digest, factors: factors.ref, factors_digest: factors.digest },
      ...{ period_start: midnight, period_end: midnight + 86_399, evidence_count: 0, evidence_root: sha256('') },
      ...{ count: 1, records_root: sha256(`\0${record}`) },
    }, city.key('bike'), 2);
    const body = `${JSON.stringify(envelope)}\n${record}`;
    const sent = await request(`${city.url}/v1/activities?until=certified`, { headers: { 'content-type': 'application/x-ndjson' }, body });
    assert.equal(sent.body.outcome, 'applied', sent.text);
    const batch = sent.body.command;
    const stored = () => verifier.sql(`SELECT id FROM verdict_batches WHERE id = '${batch}'`);
    assert.deepEqual([await verifier.runJobs(), await stored(), (await verifier.metrics()).tanji_gateway_batches_for_people], [[], [], 0]);

    // Release 0.3.0 stops such a batch, and stores it.
    await verifier.sql(`INSERT INTO verdict_batches (id, provider, state, reason, submitted, ug, report) VALUES ('${batch}', 'bike', 'stopped', 'unreadable', 0, 0, '{}')`);
    const verdict = { batch, verdict: 'accept', except: [], method: 'all', draw: null, level: 'limited', statement: 'Checked', report: sha256('') };
    await city.apply('activity.attest', verdict, city.key('bike'), 3);
    assert.deepEqual([await verifier.runJobs(), await stored()], [[], []]);
    await haveBalances([me], 500);
  });
});

describe('caps', () => {
  const cap = capGrams.day;
  const newest = () => metro.restart({ rides: { methodology: 'metro-shenzhen' } });
  afterEach(() => city.reset());

  test('a provider follows new versions unless it pins one, and older rides are corrected once', async () => {
    const all = await riders(1);
    const [me] = all;
    const rides = [1, 2].map((ago) => trip(me, 10, today() - ago));
    const versionOf = async (...told) => (await tell(...told), headers(await nights(), 'methodology'));
    await publishCaps();
    assert.deepEqual(await versionOf(rides[0]), ['metro-shenzhen@1'], "the map's version holds while it is in force");
    await newest();
    assert.deepEqual(await versionOf(rides[0]), []);
    assert.deepEqual(await versionOf(withKm(rides[0], 20)), ['metro-shenzhen@2']);
    await metro.restart({ rides: { methodology: 'metro-shenzhen@1', follow_versions: false } });
    assert.deepEqual(await versionOf(rides[1]), ['metro-shenzhen@1']);

    await decide('methodology.withdraw', { methodology: 'metro-shenzhen@1', from: Math.floor(Date.now() / 1000) + 60, reason: 'no caps' });
    assert.match(await metro.run('check'), /warning: the scene rides is tied to metro-shenzhen@1/);
    assert.deepEqual(await metro.runJobs('rides_check'), []);
    await until(() => chat.of('metro').some((line) => line.includes('metro-shenzhen@1') && line.includes('follow_versions')));
    await advanceTo(today() + 1);
    assert.deepEqual(await versionOf(trip(me, 10, today())), []);
    await until(() => chat.of('metro').some((line) => line.includes('methodology_not_valid')));
    await metro.sql("DELETE FROM marks WHERE name LIKE 'rides.withdrawn%'");
    await metro.restart();
    assert.deepEqual(await versionOf(rides[1]), ['metro-shenzhen@2'], 'the refused ride');
    await metro.restart({ rides: { methodology: 'metro-shenzhen@1' } });
    assert.deepEqual(await versionOf(withKm(rides[1], 30)), ['metro-shenzhen@2']);
    await haveBalances(all, 934 + 1401 + 467);
  });

  test('after a cancellation, a correction or a wrong card, capped rides get the room', async () => {
    await publishCaps();
    await newest();
    const all = await riders(4);
    const [cancels, lowers, moves, other] = all;
    for (const me of [cancels, lowers, moves]) me.rides = [50, 20, 10].map((km) => trip(me, km));
    for (const n of [0, 1, 2]) {
      await tell(...[cancels, lowers, moves].map((me) => me.rides[n]));
      assert.equal((await nights()).length, 1);
    }
    await haveBalances(all, cap, cap, cap, 0);
    await tell(cancelled(cancels.rides[0]), withKm(lowers.rides[0], 20), { ...moves.rides[0], card: other.cards.metro });
    await nights();
    await haveBalances(all, 1401, 2335, 1401, 2335);
    await tell({ ...cancels.rides[0], cancelled: false });
    await nights();
    await haveBalances(all, cap, 2335, 1401, 2335);
  });

  test('a capped ride that left with its batch comes again, and the daily limit counts no revoked ride', async () => {
    await verifier.restart({ verdicts: { grams_a_person_and_day: cap } });
    const all = await riders(1);
    const rides = [60, 30].map((km) => trip(all[0], km));
    await tell(...rides);
    await nights();
    await tell(cancelled(rides[0]));
    assert.deepEqual((await nights()).map(({ corrects }) => corrects), [null]);
    await haveBalances(all, 1401);

    await verifier.restart({ verdicts: { grams_a_person_and_day: 1800 } });
    await tell(trip(all[0], 10));
    await assert.rejects(nights(), /the program stopped/);
    await until(() => chat.of('verifier').some((line) => line.includes('has 1868 g')));
    await attest((await send())[0].id);
  });

  test("a month's cap frees another day's ride, also after the verifier's exclusion or revocation", async () => {
    const all = await riders(2, { days: 0 });
    await advanceTo(Date.parse(`${dateOf(today() + 31).slice(0, 7)}-12`) / 86_400_000);
    for (const me of all) await tell(...Array.from({ length: 10 }, (_, n) => trip(me, 50, today() - 10 + n)));
    const [{ id: batch }] = await send();
    const { data: rows } = await metro.ok(`/v1/rows/${batch}`);
    const [excluded, revoked] = all.map((me) => rows.find(({ link }) => link === me.links.metro).index);
    const verdict = { batch, verdict: 'accept_except', except: [[excluded, excluded]], method: 'all', draw: null, level: 'limited' };
    await city.apply('activity.attest', { ...verdict, statement: 'Checked', report: sha256('') }, city.key('verifier'), 3);
    await haveBalances(all, capGrams.month - 2335, capGrams.month);
    await nights();
    await haveBalances(all, capGrams.month, capGrams.month);
    await city.apply('activity.revoke', { batch, records: [[revoked, revoked]], reason: 'false_data', free: true, evidence: null }, city.key('verifier'));
    assert.equal((await nights()).length, 1);
    await haveBalances(all, capGrams.month, capGrams.month);
  });

  test('a ride that moves to the next month leaves room on its old day', async () => {
    await newest();
    const all = await riders(1, { days: 0 });
    await advanceTo(Date.parse(`${dateOf(today() + 40).slice(0, 7)}-05`) / 86_400_000);
    await tell(...[50, 20].map((km) => trip(all[0], km, today() - 8)));
    await nights();
    await haveBalances(all, cap);
    // In a request, the same number on another day would be another ride.
    const [{ tag, wanted }] = await metro.sql(`SELECT * FROM rides WHERE link = '${all[0].links.metro}' AND capped IS NULL`);
    const later = wanted.replace(/ \d{10}/g, (time) => ` ${Number(time) + 7 * 86_400}`);
    await metro.sql(`UPDATE rides SET wanted = '${later}', ended = ended + 7 * 86400, state = 'new' WHERE tag = '${tag}'`);
    await nights();
    await haveBalances(all, 2335 + 934);
  });

  test("if another sender's records fill the window, a capped ride is resent only once", async () => {
    const all = await riders(1);
    await attest(await submit([all[0].account], 50_000, { methodologyRef: 'metro-shenzhen@2' }));
    await tell(trip(all[0], 10, today()));
    assert.equal((await nights()).length, 2);
    await haveBalances(all, cap);
  });

  test('a capped rider is replayed only after a change, and a revoked ride cannot return after its deadline', async () => {
    const all = await riders(1);
    const [first, second] = [60, 30].map((km) => trip(all[0], km));
    const replayed = () => metro.sql(`SELECT account FROM cap_changes WHERE account = '${all[0].account}'`);
    await tell(first, second);
    await nights();
    assert.deepEqual(await replayed(), []);
    // A replay would take this for room, and resend the capped ride.
    await metro.sql(`UPDATE rides SET charged = charged / 2 WHERE link = '${all[0].links.metro}'`);
    assert.deepEqual(await nights(), []);
    await tell(cancelled(first));
    await nights();
    await advanceTo(today() + 32);
    assert.deepEqual(await tell({ ...first, cancelled: false }), ['too_late']);
    await haveBalances(all, 1401);
  });
});
