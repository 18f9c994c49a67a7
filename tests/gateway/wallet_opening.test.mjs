// What a wallet's screens ask of node and gateway, and that what the phone stores never hides a change.
// TANJI_SEED and TANJI_STEPS choose the random history.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { before, describe, test } from 'node:test';
import { dayOf, microgramsOf, sum } from './books.mjs';
import { city, fresh, lacks, request, sdk, sha256, shop, until, verifier, wallet } from './city.mjs';
import { decide } from './governors.mjs';
import { allowGrants } from './granting.mjs';
import { attest, overHttp, person, report, ride, submit } from './people.mjs';
import { openService, rideStatus } from './service.mjs';

const termsOf = (offer, price) => ({
  ...{ offer, title: { zh: '茶', en: 'Tea' }, price: `${price}`, opens_at: Date.now() - 60_000, closes_at: Date.now() + 86_400_000 },
  ...{ limit: null, cooldown_s: 0, quantity_max: 1, hold_s_max: 3600, refund_days: 14, terms: sha256(''), pickup: true },
});
const publish = (offer, price, stock = null) => city.apply('offer.publish', { ...termsOf(offer, price), programme: 'green-points', stock }, city.key('shop'), 2);
const close = (offer) => city.apply('offer.close', { offer }, city.key('shop'));
const stateOf = ({ seed, account }) => ({ seed, account, ledger: city.ledger, outbox: [] });

function grantOf({ key, account }, scope) {
  const text = JSON.stringify({ ledger: city.ledger, account, scope, not_after: Date.now() + 600_000 });
  const encoded = (bytes) => Buffer.from(bytes).toString('base64url');
  return `tg1.${encoded(text)}.${key.id}.${encoded(key.sign('application/vnd.tanji.read-grant+json', text))}`;
}

async function certified({ wallet: own }) {
  const { size } = (await own.home()).as_of;
  await until(async () => (await own.home()).as_of.certified_size >= size);
}

async function earn(me, metres, options) {
  const batch = await submit([me.account], metres, options);
  await attest(batch);
  await certified(me);
  return batch;
}

async function checkIn(me) {
  const [points, time] = [await me.points(), new Date().toISOString().replace(/\.\d+/, '')];
  await wallet.ok('/v1/grants', { grants: [{ id: fresh(), account: me.account, points: 5, reason: 'check-in', time }] }, { as: 'grants' });
  await until(async () => (await wallet.runJobs('grants')) && (await me.points()) === points + 5);
}

/** Starts the app anew on the person's phone. `loaded` has the batches of rides whose records the answers used. */
async function start(me, send = overHttp) {
  const [asked, loaded] = [[], new Set()];
  async function noting(method, url, ...rest) {
    asked.push(new URL(url).pathname.replace(/^.*accounts\/\w+/, ''));
    const answer = await send(method, url, ...rest);
    JSON.parse(answer.body, (_, value) => (value?.batch && value.records && loaded.add(value.batch), value));
    return answer;
  }
  me.stored ??= JSON.stringify(stateOf(me));
  const store = { get: () => me.stored, set: (text) => void (me.stored = text) };
  const own = await sdk.open({ nodes: [city.url], policy: me.policy ?? city.policy, request: noting, random: randomBytes, store });
  const gateway = sdk.openGateway(own, { url: wallet.url, request: noting });
  return { asked, loaded, gateway, alone: sdk.openApp(own), app: sdk.openApp(own, gateway), service: openService(own, gateway) };
}

/** What the home screen shows. */
async function homeOf(app, load = app.opening) {
  const overview = await load();
  const [{ verification }, rides, line, reward, ...rest] = await Promise.all([
    ...[app.verifyMonth(), app.lastRides(), app.newestLine(), app.featured({ storedDetails: true })],
    ...[app.unread(overview), app.isEarning(), app.comingRate('green-points')],
  ]);
  const metres = rides.data.flatMap((day) => day.rides.map((each) => each.metres));
  return { verification, metres, reasons: line?.source.grant?.reasons, reward: reward && `${reward.offer.offer} ${reward.price}`, rest };
}

async function allRides(app) {
  const metres = [];
  for (let page = { next: '' }; page.next !== null; ) {
    page = await app.rides({ before: page.next });
    metres.push(...page.data.flatMap(({ rides }) => rides.map((each) => each.metres)));
  }
  return metres.sort();
}

await allowGrants(wallet, 100_000, 1_000_000);

describe('the opening of a wallet', () => {
  const distances = Array.from({ length: 10 }, (_, n) => 1000 + n);
  const shown = {
    verification: { state: 'verified', provenGrams: 463, unproven: null, reason: null },
    ...{ metres: [1009], reasons: ['check-in'], reward: 'shop.coffee 200', rest: [true, true, null] },
  };
  let commuter;

  before(async () => {
    await verifier.stop();
    commuter = await person({ cards: ['metro', 'bike'] });
    for (const metres of distances) {
      await earn(commuter, metres);
      if (metres % 4 === 0) await checkIn(commuter);
    }
    for (let n = 0; n < 5; n++) await checkIn(commuter);
    await wallet.runJobs();
  });

  test('one request shows what separate ones show, and a visit without news loads no batch', async () => {
    const { alone } = await start({ ...commuter });
    assert.deepEqual(await homeOf(alone, alone.overview), shown);
    const me = { ...commuter };
    const first = await start(me);
    assert.deepEqual([await homeOf(first.alone), first.loaded.size], [shown, 1]);
    assert.equal(first.asked.filter((path) => path.endsWith('/receipt')).length, 2, 'an answer has eight');
    const second = await start(me);
    assert.deepEqual([await homeOf(second.alone), second.asked, second.loaded.size], [shown, ['/home'], 0]);
  });

  test('other screens than the rides load at most two batches, and the pages of rides have each once', async () => {
    const open = async (screen) => {
      const phone = await start({ ...commuter });
      return [(await screen(phone)).data, phone.loaded.size];
    };
    assert.equal((await open(({ app }) => app.overview().then(app.lastRides)))[1], 1);
    assert.equal((await open(({ app }) => app.history()))[1], 2);
    const [[{ messages }], loaded] = await open(({ service }) => service.messages());
    assert.deepEqual([messages.find(({ kind }) => kind === 'trips').text.en, loaded], ['Metro; 463 g saved.', 2]);
    assert.deepEqual(await allRides((await start({ ...commuter })).app), distances);
  });

  test('the next visit notices rides, revocations, offers, purchases, another account or ledger, and erasure', async () => {
    const me = await person({ cards: [] });
    const visit = async (...requests) => {
      const { alone, asked } = await start(me);
      const { metres, reward, verification } = await homeOf(alone);
      if (requests.length) assert.deepEqual(asked, requests);
      return `${metres}; ${verification.provenGrams}; ${reward}`;
    };
    await earn(me, 12_000);
    assert.equal(await visit(), '12000; 560; shop.coffee 200');
    await earn(me, 10_000);
    const batch = await earn(me, 6000);
    await publish('shop.tea', 50);
    await publish('shop.last', 20, '1');
    assert.equal(await visit('/home'), '6000; 1307; shop.last 20');
    await city.apply('activity.revoke', { batch, records: null, reason: 'other', free: false, evidence: null }, city.key('metro'));
    const sourcesOf = async (batches) => (await (await start(me)).alone.history({ batches })).data.map(({ source }) => source);
    assert.equal((await sourcesOf(0)).find(({ kind }) => kind === 'ride').grams, '280', 'what was issued then');
    await me.buy('shop.last');
    assert.equal(await visit(), '10000; 1027; shop.tea 50');
    await city.apply('offer.revise', termsOf('shop.tea', 300), city.key('shop'), 2);
    assert.equal(await visit('/home'), '10000; 1027; shop.coffee 200');
    await shop.ok('/v1/redemptions/confirm', { code: (await me.buy('shop.tea')).code });
    assert.equal(await visit(), '10000; 1027; shop.tea 300');
    await close('shop.tea');
    me.policy = `${city.policy}# as of a successor\n`;
    assert.equal(await visit('/home', '/v1/methodologies/metro-shenzhen@1'), '10000; 1027; shop.coffee 200');

    const other = { stored: JSON.stringify({ ...JSON.parse(me.stored), ...stateOf(commuter) }) };
    assert.deepEqual(await homeOf((await start(other)).alone), shown);
    assert.match(me.stored, /"inputs":\["10000"\]/);
    await me.wallet.erase();
    await until(async () => (await me.wallet.erasure()).texts);
    assert.equal(await visit(), '; 0; shop.coffee 200');
    assert.doesNotMatch(me.stored, /"inputs":\["10000"\]|shop\.tea/);
  });

  test('late rides do not hide a newer one, until that is revoked', async () => {
    const me = await person({ cards: [] });
    const batch = await earn(me, 12_000);
    for (const days of [2, 1]) await earn(me, days * 1000, { endMs: Date.now() - days * 86_400_000 });
    const { alone } = await start(me);
    const newest = async () => [(await homeOf(alone)).metres, (await homeOf(alone, alone.overview)).metres];
    assert.deepEqual(await newest(), [[12_000], [12_000]]);
    await city.apply('activity.revoke', { batch, records: null, reason: 'other', free: false, evidence: null }, city.key('metro'));
    assert.deepEqual(await newest(), [[1000], [1000]]);
  });

  test('a revoked ride does not date its batch', async () => {
    const me = await person({ cards: [] });
    await earn(me, 1000, { endMs: Date.now() - 86_400_000 });
    const batch = await submit([me.account, me.account], 2000, { daysEarlier: [0, 2] });
    await attest(batch);
    await certified(me);
    const { alone } = await start(me);
    assert.deepEqual((await homeOf(alone)).metres, [2000, 2000]);
    await city.apply('activity.revoke', { batch, records: [[0, 0]], reason: 'other', free: false, evidence: null }, city.key('metro'));
    assert.deepEqual((await homeOf(alone)).metres, [1000]);
  });

  test('the phone verifies the receipts that come with the home screen', async () => {
    const altered = async (...asked) => {
      const answer = await overHttp(...asked);
      return asked[1].includes('/home?') ? { ...answer, body: answer.body.replace('\\"grams\\":\\"46\\"', '\\"grams\\":\\"99\\"') } : answer;
    };
    assert.match((await homeOf((await start({ ...commuter }, altered)).alone)).verification.reason, /path/);
  });

  test('parallel requests log in once, and news that do not come hide no profile', async () => {
    const me = await person();
    await report('metro', [ride(me.cards.metro, 12_000)]);
    const { gateway, asked } = await start(me);
    const [plain, { news, ...rest }] = await Promise.all([gateway.me(), gateway.ask('?expand=news')]);
    assert.deepEqual([rest, asked.filter((path) => path === '/v1/logins').length], [plain, 1]);
    assert.deepEqual(news, { message: 0, rides: { [me.links.metro]: (await gateway.ask(`/links/${me.links.metro}`)).rides } });
    await assert.rejects(gateway.ask('?expand=all'), { code: 'query_invalid' });

    const told = sdk.openApp(me.wallet, { ask: async () => ({ ...plain, news }) });
    await told.opening();
    assert.deepEqual((await told.unsent()).map(({ grams }) => grams), [560]);
    const waiting = sdk.openApp(me.wallet, { ask: () => new Promise(() => {}), me: async () => ({ ...plain, rebinds_at: 7 }) });
    assert.equal((await waiting.opening()).me.rebinds_at, 7);
  });

  test('a slow gateway is late and then arrives, but a missing or refusing one is not late', async () => {
    const { promise: held, resolve: answer } = Promise.withResolvers();
    const through = (atGateway) => start({ ...commuter }, (...asked) => (asked[1].startsWith(wallet.url) ? atGateway : overHttp)(...asked));
    const slow = await through((...asked) => held.then(() => overHttp(...asked)));
    const refusing = await through(async () => ({ status: 401, body: '{"code":"login_refused","retryable":false}' }));
    const isLate = async (app) => (await app.opening()).isGatewayLate;
    assert.deepEqual([await isLate(slow.app), await isLate(slow.alone), await isLate(refusing.app)], [true, false, false]);
    answer();
    await slow.app.awaitGateway();
    assert.deepEqual([slow.app.last().isGatewayLate, slow.app.last().me.links.length], [false, 2]);
  });

  test('each part has the right, the line in the access log and the charge of its own request', async (t) => {
    const path = `${city.url}/v1/accounts/${commuter.account}/home?batches_from=2020-01&expand=`;
    const read = async (parts, scope) => {
      const grant = scope ? grantOf(commuter, scope) : city.token('wallet');
      return (await request(path + parts, { method: 'GET', headers: { authorization: `Bearer ${grant}`, 'tanji-purpose': scope ? 'own' : 'custody' } })).body;
    };
    const all = 'earned,last_batch,newest_line,receipts';
    assert.deepEqual((await read(all, ['account'])).expanded, { refused: Object.fromEntries(all.split(',').map((name) => [name, 'forbidden'])) });
    assert.deepEqual((await read(all, ['account', 'history'])).expanded.refused, { last_batch: 'forbidden' });
    assert.equal((await read('earned,keys', ['account'])).code, 'query_invalid');

    const { last_batch: batch, newest_line: line } = (await read(all)).expanded;
    assert.deepEqual([batch.value.page.data[0].records[0].record, line.value.data[0].source.grant.reasons], [undefined, []]);
    const logged = () => fs.readFileSync(`${city.folder}/ledger/metro/data/access.log`, 'utf8').split('\n').filter((each) => each.includes('custody'));
    await until(() => logged().join().includes('getHome'));
    assert.deepEqual(logged().map((each) => JSON.parse(each).route), ['getEarned', 'listAccountRecords', 'listHistory', ...Array(8).fill('leafReceipt'), 'getHome']);

    t.after(() => city.startNode());
    await city.startNode('rate.ip=[3,1]');
    assert.deepEqual((await until(async () => (await read('receipts', ['account', 'history'])).expanded)).refused, { receipts: 'rate_limited' });
  });

  test('a returning visit in Chromium makes eight requests', { skip: lacks('chromium') }, async (t) => {
    const { openBrowser, openPages, settled } = await import('../../api/pages/test/browser.mjs');
    // Pages that the test supplies from dist/ could otherwise not reach the loopback.
    const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    t.after(() => browser.close());
    await city.startNode(`api.gateways.wallet=${wallet.url}`);
    await wallet.restart({ wallet: { login: { origins: [city.url] } } });
    const window = await openPages(browser, city.url, { width: 390, locale: 'zh-CN' });
    const { page } = window;
    await page.addInitScript((state) => {
      localStorage['tanji.wallet'] ??= state;
      // On a slow machine, timeouts and the poll would add requests.
      for (const name of ['setTimeout', 'setInterval']) {
        const real = globalThis[name];
        globalThis[name] = (work, ms) => (ms >= 2000 ? 0 : real(work, ms));
      }
      const [now, ahead] = [Date.now, JSON.parse(state).at - Date.now()];
      Date.now = () => now() + ahead;
    }, JSON.stringify({ ...stateOf(commuter), at: Date.now() }));
    const asked = [];
    page.on('request', (each) => asked.push(new URL(each.url()).pathname.replace(commuter.account, 'A')));
    for (let visit = 0; visit < 2; visit++) {
      await page.goto('about:blank');
      asked.length = 0;
      await page.goto(`${city.url}/#/wallet`);
      for (const part of ['[data-verification=verified]', '[data-last-ride]', '[data-bonus]', '[data-unread]', 'text=去兑换']) await page.waitForSelector(part);
      await settled(window);
    }
    assert.deepEqual(asked.filter((path) => /^\/(v1|log)/.test(path)).sort(), [
      ...['/log/consistency', '/log/policy', '/v1', '/v1/accounts/A/home', '/v1/events'],
      ...['/v1/logins', '/v1/logins/begin', '/v1/me'],
    ]);
  });
});

describe('the history of rides', () => {
  const seed = process.env.TANJI_SEED ?? '1';
  const methodologies = { metro: 'metro-shenzhen@1', bike: 'bike-demo@1' };
  const household = 'household-electricity@1';
  let draws = 0;
  const below = (count) => parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % count;
  const oneOf = (items) => items[below(items.length)];
  const dayNumber = (seconds) => Math.floor((seconds + 8 * 3600) / 86_400);
  const someMetres = () => 10_000 * (1 + below(2)); // whole grams, so that the books need no rounding

  /** It ends after 01:00, and today before 09:00, so that the seed alone decides. */
  function tripOf(provider, daysAgo) {
    const now = Math.floor(Date.now() / 1000);
    const sinceMidnight = (now + 8 * 3600) % 86_400;
    const end = now - sinceMidnight - daysAgo * 86_400 + 3600 + below((daysAgo ? 86_400 : Math.min(sinceMidnight, 9 * 3600)) - 3600);
    return { provider, end, day: dayOf(end * 1000), metres: someMetres(), tag: sha256(fresh()) };
  }

  /** Has one provider's trips attested in one batch. */
  async function book(me, trips, corrects = null) {
    const [{ provider }] = trips;
    const last = Math.max(...trips.map(({ end }) => end));
    const batch = await submit(trips.map(() => me.account), 0, {
      ...{ provider, corrects, methodologyRef: methodologies[provider], endMs: last * 1000 },
      daysEarlier: trips.map(({ end }) => dayNumber(last) - dayNumber(end)),
      own: trips.map(({ tag, end, metres }) => ({ tag, start: end - 3599, end, inputs: [`${metres}`] })),
    });
    await attest(batch);
    return trips.map((trip, index) => Object.assign(trip, { batch, index }));
  }

  /** Has a meter's days attested in one batch. Each has `daysAgo` and `savedWh`, and a Wh is 0.5306 g. */
  async function meter(me, readings) {
    const now = Math.floor(Date.now() / 1000);
    const days = readings.map(({ daysAgo, savedWh }) => {
      const start = (dayNumber(now) - daysAgo) * 86_400 - 8 * 3600;
      return { start, end: start + 86_399, day: dayOf(start * 1000), savedWh };
    });
    const last = Math.max(...days.map(({ end }) => end));
    const batch = await submit(days.map(() => me.account), 0, {
      ...{ methodologyRef: household, source: 'interval', endMs: last * 1000 },
      daysEarlier: days.map(({ end }) => dayNumber(last) - dayNumber(end)),
      own: days.map(({ start, end, savedWh }) => ({ start, end, inputs: ['20000', `${20_000 - savedWh}`] })),
    });
    await attest(batch);
    return days.map((day) => ({ ...day, batch }));
  }

  /** The books of `net`: a batch first offsets the deficit, with its oldest savings. Returns the days that wallets list. */
  function offsetLosses(books, days) {
    for (const day of days) day.grams = (day.savedWh * 5306) / 10_000;
    const net = sum(days.map(({ grams }) => grams)) - books.deficit;
    for (const day of days.toSorted((a, b) => a.end - b.end)) {
      const offset = Math.min(books.deficit, Math.max(0, day.grams));
      day.grams -= offset;
      books.deficit -= offset;
    }
    books.deficit = Math.max(0, -net);
    return net > 0 ? days : [];
  }

  const altering = (alter) => async (...asked) => {
    const answer = await overHttp(...asked);
    return { ...answer, body: JSON.stringify(JSON.parse(answer.body, alter)) };
  };

  /** Each page must continue the books' days, with all their rides and their totals. */
  async function comparePages(app, live, metered) {
    let total = 0;
    const left = [...new Set([...live, ...metered].map(({ day }) => day))].sort().reverse();
    for (let page = { next: '' }; page.next !== null; ) {
      page = await app.rides({ before: page.next });
      for (const { day, grams, rides, isComplete } of page.data) {
        const own = live.filter((trip) => trip.day === day).sort((a, b) => b.end - a.end);
        const readings = metered.filter((each) => each.day === day).map((each) => each.grams);
        const counted = rides.filter(({ status, energy }) => status !== 'revoked' && !energy);
        assert.deepEqual(
          [isComplete, grams, counted.map(({ provider, end, metres }) => [provider, end / 1000, metres])],
          [true, sum(own.map(microgramsOf)) / 1e6 + sum(readings), own.map(({ provider, end, metres }) => [provider, end, metres])],
        );
        if (own.length || readings.length) assert.equal(day, left.shift());
        total += grams;
      }
    }
    assert.deepEqual([left, total], [[], (await app.overview()).totalGrams]);
  }

  before(async () => {
    await verifier.stop();
    await city.tanji(['publish', 'methodology', `${city.packs}/household-electricity.json`, '--scheme', 'sz-ph'], { by: 'all' });
  });

  test('a saving that offsets an earlier loss says so, and shows what was issued', async () => {
    const me = await person({ cards: [] });
    await book(me, [{ ...tripOf('metro', 2), metres: 10_000 }]);
    const [loss] = await meter(me, [{ daysAgo: 2, savedWh: -450 }]);
    await meter(me, [{ daysAgo: 1, savedWh: 567 }]);
    const { alone } = await start(me);
    const { data } = await alone.rides();
    assert.deepEqual([data.map(({ grams }) => grams), (await alone.overview()).totalGrams], [[62, 467], 529]);
    const [saving, lost] = [data[0].rides[0], await alone.ride(loss.batch, 0)];
    assert.deepEqual([saving, lost].map((each) => [each.grams, rideStatus(each).en]), [
      [62, '238 g deducted for days above the baseline'],
      [0, 'Above the baseline: 239 g offset on other days'],
    ]);
  });

  test('emissions add up the records of household electricity and charging, also of batches that issued nothing', async () => {
    await decide('role.grant', { member: 'metro', role: 'provider', scope: ['ev-charging'], rank: 'operator', until: null });
    await decide('role.grant', { member: 'verifier', role: 'verifier', scope: ['ev-charging'], rank: null, until: null });
    await city.tanji(['publish', 'factors', `${city.packs}/factors-2.json`], { by: 'all' });
    await city.tanji(['publish', 'methodology', `${city.packs}/ev-charging.json`, '--scheme', 'sz-ph'], { by: 'all' });
    const me = await person({ cards: [] });
    await book(me, [tripOf('metro', 1)]);
    const [{ batch }] = await meter(me, [10_000, -5000, 3000].map((savedWh, n) => ({ daysAgo: 1 + n, savedWh })));
    await city.apply('activity.revoke', { batch, records: [[2, 2]], reason: 'other', free: false, evidence: null }, city.key('metro'));
    const [fromGrid, fromSun] = [{ keys: [5, 0] }, { keys: [5, 1] }];
    await attest(await submit([me.account, me.account], 30_000, { methodologyRef: 'ev-charging@1', own: [fromGrid, fromSun] }));
    await meter(me, [{ daysAgo: 4, savedWh: -11_000 }]);
    const { alone, service, loaded } = await start(me);
    const { data } = await alone.rides();
    const [whole] = await service.emissions(data, false);
    assert.deepEqual([whole.rows[0].usage.en, whole.rows[0].emittedGrams], ['3 records, 66 kWh', 35_020]);
    const [{ rows, coverage }] = await service.emissions(data, true);
    loaded.clear();
    await service.emissions(data, true);
    assert.deepEqual(rows.map(({ usage, emittedGrams, savedGrams }) => [usage.en, emittedGrams, savedGrams]), [
      ['2 records, 35 kWh', 18_571, sum(data.flatMap(({ rides }) => rides.filter(({ energy }) => energy).map((each) => each.grams)))],
      ['2 records, 60 kWh', 12_126 + 1635, 19_903 + 30_394], // at 404.2 and 54.5 g/kWh
    ]);
    assert.match(coverage.en, /loaded so far, from \d+ /);
    assert.equal(loaded.size, 0);
    const { csv } = await service.download('en');
    assert.deepEqual(csv.match(/,30000,\d+,counted/g).sort(), [',30000,19903,counted', ',30000,30394,counted']);
  });

  test("a trip is the last ride before its day's meter reading, and a visit without news makes one request", async () => {
    const me = await person({ cards: [] });
    const visit = async () => {
      const { alone, asked, loaded } = await start(me);
      const { batch } = sdk.newestRide((await alone.opening().then(alone.lastRides)).data);
      return [batch, asked, loaded.size];
    };
    const shows = async ([{ batch }]) => {
      assert.equal((await visit())[0], batch);
      assert.deepEqual(await visit(), [batch, ['/home'], 0]);
    };
    await book(me, [tripOf('metro', 2)]);
    const reading = await meter(me, [{ daysAgo: 1, savedWh: 500 }]);
    await shows(reading);
    const trips = await book(me, [tripOf('bike', 1)]);
    await shows(trips);
    await city.apply('activity.revoke', { batch: trips[0].batch, records: null, reason: 'other', free: false, evidence: null }, city.key('bike'));
    await shows(reading);
  });

  test('older check-ins do not delay the first page', async () => {
    const me = await person({ cards: [] });
    const [old] = await book(me, [tripOf('metro', 3)]);
    for (let n = 0; n < 6; n++) await checkIn(me);
    await city.advance(2 * 86_400);
    const [recent] = await book(me, [tripOf('metro', 0)]);
    // Two lines for each request stand for a long history.
    const shortPages = (method, url, ...rest) => overHttp(method, url.replace('limit=48', 'limit=2'), ...rest);
    const { alone, asked } = await start(me, shortPages);
    const shown = async (page) => {
      const { data, next } = await page;
      return [data.map(({ day }) => day), asked.splice(0).filter((path) => path === '/history').length, next];
    };
    const [days, requests, next] = await shown(alone.rides());
    assert.deepEqual([days, requests], [[recent.day], 2]);
    assert.deepEqual((await shown(alone.lastRides())).slice(0, 2), [[recent.day], 2]);
    assert.deepEqual((await shown(alone.rides({ before: next })))[0], [old.day]);
  });

  test('a page loads only the batches of its days, and a day that pruning may have cut has no total', async () => {
    const me = await person({ cards: [] });
    const trips = [];
    for (const daysAgo of [3, 9, 1, 12, 6, 2, 13, 8, 4, 11, 5, 10, 7]) trips.push(...(await book(me, [tripOf('metro', daysAgo)])));
    trips.sort((a, b) => b.end - a.end);
    const { alone, loaded } = await start(me);
    const { data, next } = await alone.rides();
    assert.deepEqual([data.map(({ day }) => day), loaded.size], [trips.slice(0, 6).map(({ day }) => day), 6]);
    loaded.clear();
    await alone.rides({ before: next });
    assert.deepEqual([...loaded].sort(), trips.slice(6, 12).map(({ batch }) => batch).sort());

    const pruning = altering((_, value) => (value?.batch === trips[2].batch && value.held ? { ...value, records: null } : value));
    const pruned = await (await start(me, pruning)).alone.rides();
    assert.deepEqual(sdk.joinDays([], pruned.data).map(({ isComplete }) => isComplete), [true, true, false, false, false]);
  });

  test('of several batches of one day, the last ride is in the one that ends last for this account', async () => {
    const [me, other] = [await person({ cards: [] }), await person({ cards: [] })];
    const { end } = tripOf('metro', 1);
    const midnight = end - ((end + 8 * 3600) % 86_400);
    const at = (provider, hour) => ({ ...tripOf(provider, 1), end: midnight + hour * 3600 });
    const { alone } = await start(me);
    const newest = async () => sdk.newestRide((await alone.opening().then(alone.lastRides)).data).end / 1000;
    await book(me, [at('bike', 18)]);
    for (const hour of [8, 9, 10, 11]) await book(me, [at('metro', hour)]);
    assert.equal(await newest(), midnight + 18 * 3600);
    await attest(await submit([me.account, other.account], 10_000, { endMs: (midnight + 22 * 3600) * 1000, own: [{ start: midnight + 3600, end: midnight + 7200 }] }));
    assert.equal(await newest(), midnight + 18 * 3600);
  });

  test('a pending ride says until when it is verified, and then that it was', async () => {
    const me = await person({ cards: [] });
    const batch = await submit([me.account], 12_000);
    const { service } = await start(me);
    const { submitted_at: sent } = await city.get(`/v1/activities/${batch}`);
    const { steps } = await service.pending(batch, (day) => day);
    assert.deepEqual(steps.map(({ text }) => /[\d-]{10}|as soon as/.exec(text.en)[0]), [dayOf(sent), dayOf(sent + 60 * 86_400_000), 'as soon as']);
    await attest(batch);
    const after = await service.pending(batch, (day) => day);
    assert.deepEqual([after.isWaiting, after.steps], [false, []]);
  });

  test(`every page and the last ride equal the books, with late files, corrections, revocations and a meter (seed ${seed})`, async () => {
    const me = await person({ cards: [] });
    const [live, metered, books] = [[], [], { deficit: 0 }];
    const deliver = async (daysAgo, spread) => {
      const provider = oneOf(Object.keys(methodologies));
      live.push(...(await book(me, Array.from({ length: 1 + below(3) }, () => tripOf(provider, daysAgo + below(spread))))));
    };
    const actions = {
      today: () => deliver(0, 1),
      yesterday: () => deliver(1, 1),
      late: () => deliver(below(20), 1),
      severalDays: () => deliver(below(10), 12),
      async readMeter() {
        const readings = Array.from({ length: 1 + below(3) }, (_, n) => ({ daysAgo: 1 + 3 * n + below(3), savedWh: oneOf([-15_000, -5000, 5000, 20_000]) }));
        metered.push(...offsetLosses(books, await meter(me, readings)));
      },
      wait: () => city.advance(86_400 * (1 + below(3))),
      // It may also move the ride to another day.
      async correct(trip) {
        const { end, day } = below(2) ? trip : tripOf(trip.provider, below(15));
        await book(me, [Object.assign(trip, { end, day, metres: someMetres() })], trip.batch);
      },
      async revoke(trip) {
        const body = { batch: trip.batch, records: [[trip.index, trip.index]], reason: 'other', free: false, evidence: null };
        await city.apply('activity.revoke', body, city.key(trip.provider));
        live.splice(live.indexOf(trip), 1);
      },
    };
    const withoutPeriods = altering((name, value) => (name === 'period_end' ? undefined : value)); // it is optional
    for (let step = 0; step < Number(process.env.TANJI_STEPS ?? 40); step++) {
      live.sort((a, b) => b.end - a.end);
      const name = live.length < 2 ? 'severalDays' : oneOf([...Object.keys(actions), 'readMeter']);
      await actions[name](below(2) ? live[0] : oneOf(live));
      const { alone } = await start(me, step % 4 ? overHttp : withoutPeriods);
      await (step % 3 ? alone.opening() : alone.overview());
      const newest = sdk.newestRide((await alone.lastRides()).data);
      const [trip, reading] = [live, metered].map((each) => Math.max(...each.map(({ end }) => end)));
      assert.equal(newest.end / 1000, dayNumber(reading) > dayNumber(trip) ? reading : trip, `step ${step}: ${name}`);
      await comparePages(alone, live, metered);
    }
  });
});
