// The monthly board: it agrees with independent books, shows a fellow user nothing of one person, and its prizes are paid
// once. With PICTURES=FOLDER and TANJI_PICTURES=FOLDER, its screens are saved. TANJI_SEED chooses the random changes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { city, sha256, wallet, weChat } from '../city.mjs';
import { attest, people, phone, submit } from '../people.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { refusal, staffOf } from './office.mjs';

const k = 20;
const [rideMetres, rideGrams] = [10_000, 467];
const localDate = () => new Date(Date.now() + 8 * 3_600_000);
const thisMonth = () => localDate().toISOString().slice(0, 7);
const runJobs = async (...jobs) => assert.deepEqual(await wallet.runJobs(...jobs), [], wallet.log().slice(-1000));
const update = () => runJobs('notices', 'reviews', 'board');
const times = (count, me) => Array(count).fill(me);

describe('the monthly board', () => {
  /** `books` has each person's grams of `month`, and `lateMs` is a time in that month. */
  let all, month, lateMs;
  const books = new Map();
  const book = (me, grams) => books.set(me, (books.get(me) ?? 0) + grams);

  /** Returns a function that revokes these rides. */
  async function ride(riders, [metres, grams] = [rideMetres, rideGrams]) {
    const batch = await submit(riders.map(({ account }) => account), metres, { endMs: lateMs });
    await attest(batch);
    for (const me of riders) book(me, grams);
    await update();
    return async () => {
      await city.apply('activity.revoke', { batch, records: [[0, riders.length - 1]], reason: 'other', free: false, evidence: null }, city.key('metro'));
      for (const me of riders) book(me, -grams);
      await update();
    };
  }

  const finishMonth = () => thisMonth() === month && city.advance(5 * 86_400);
  const boardOf = async (me) => (await me.ask('/board')).body.months.find((each) => each.month === month);
  const boardsOf = (some) => Promise.all(some.map(boardOf));

  /** What the person should see, if `totals` were published. */
  function expected(me, totals = books) {
    const sorted = [...totals.values()].filter((grams) => grams > 0).sort((a, b) => b - a);
    const best = [k, 2 * k].map((place) => ({ place, grams: sorted[place - 1] - (sorted[place - 1] % 500) })).filter(({ grams }) => grams > 0);
    const grams = books.get(me) ?? 0;
    const ahead = sorted.filter((other) => Math.floor(other / 100) > Math.floor(grams / 100));
    return { best, grams, place: grams ? ahead.length + 1 : null };
  }

  async function assertPublished(totals = books) {
    const seen = (await boardsOf(all)).map(({ best, grams, place }) => ({ best, grams, place }));
    assert.deepEqual(seen, all.map((me) => expected(me, totals)));
  }

  before(async () => {
    // Noon on the 27th of the next month, so that its rides can still be reported when it is over.
    const now = localDate();
    await city.advance(Math.round((Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 1, 27, 12) - now) / 1000));
    [all, month, lateMs] = [await people(44, { cards: [] }), thisMonth(), Date.now()];
  });
  after(() => city.reset());

  test('opens with the twentieth person, and ties share a place', async () => {
    await ride(all.slice(0, k - 1).flatMap((me, n) => times(n + 1, me)));
    assert.deepEqual(await boardOf(all[2]), { month, updated_at: null, best: [], grams: 3 * rideGrams, place: null });
    await ride([all[k - 1]]);
    await assertPublished();
    await ride(all.slice(k, 43).flatMap((me, n) => times(Math.min(n + 5, 26), me)));
    await assertPublished();
    assert.deepEqual((await boardsOf(all.slice(40))).map(({ place }) => place), [3, 1, 1, null]);
  });

  test('a stranger gets no board, and the gateway publishes no account', async () => {
    const visitor = await phone();
    assert.equal(refusal(await visitor.ask('/board')), '401 token_invalid');
    assert.equal(refusal(await wallet.get('/v1/me/board')), '401 token_invalid');
    await visitor.logIn();
    assert.equal(refusal(await visitor.ask('/board')), '404 account_unknown');
    assert.equal((await all[0].ask(`/board?account=${all[1].account}`)).status, 400);
    const published = [await boardsOf(all), await wallet.sql('SELECT * FROM boards'), await wallet.sql('SELECT * FROM board_steps')];
    assert.doesNotMatch(JSON.stringify(published), /[0-9a-f]{16}/);
  });

  test("an observer sees nothing of one person's ride, revocation, erasure or closure", async () => {
    const [rider, erased, closed] = [all.shift(), ...all.splice(39, 2)];
    const before = await boardsOf(all);
    const assertUnseen = async (event) => assert.deepEqual(await boardsOf(all), before, event);
    await city.advance(2);
    const revoke = await ride(times(40, rider));
    await assertUnseen('from the last place to the first');
    assert.equal((await boardOf(rider)).place, 1);
    await revoke();
    await assertUnseen('a revocation');
    assert.equal((await boardOf(rider)).grams, rideGrams);
    await erased.wallet.erase();
    await update();
    await assertUnseen('an erasure');
    assert.equal((await boardOf(erased)).place, null);
    await closed.wallet.retire((await closed.wallet.home()).credits[0].held);
    await city.apply('account.close', { account: closed.account, forfeit: true, instruction: null }, closed.key);
    await city.advance(86_400 + 60);
    await update();
    assert.deepEqual(await wallet.sql(`SELECT account FROM users WHERE account = '${closed.account}'`), []);
    await assertUnseen('a closure');

    for (const me of [erased, closed]) books.delete(me);
    all.unshift(rider);
    await ride(all.slice(0, 25), [150_000, 7005]);
    await ride(all, [3000, 140]);
    await assertPublished();
  });

  test('after random late files and revocations, a board is exact or withheld, and differs by 20 accounts', async (test) => {
    await finishMonth();
    const seed = process.env.TANJI_SEED ?? '1';
    test.diagnostic(`seed ${seed}`);
    let draws = 0;
    const below = (limit) => parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % limit;
    const revocations = [];
    let [published, updated, updates] = [new Map(books), (await boardOf(all[0])).updated_at, 0];
    for (let round = 0; round < 9; round += 1) {
      await city.advance(2);
      const percent = [5, 90, 30][round % 3];
      const riders = [all[below(all.length)], ...all.filter(() => below(100) < percent)].flatMap((me) => times(1 + below(9), me));
      if (revocations.length && below(3) === 0) await revocations.splice(below(revocations.length), 1)[0]();
      else revocations.push(await ride(riders));
      const { updated_at } = await boardOf(all[0]);
      if (updated_at !== updated) {
        assert.ok(all.filter((me) => books.get(me) !== published.get(me)).length >= k);
        [published, updated, updates] = [new Map(books), updated_at, updates + 1];
      }
      await assertPublished(published);
      for (const me of all) assert.ok(Math.abs(expected(me).place - expected(me, published).place) < k);
    }
    assert.ok(updates > 0);
  });

  test('both wallets show it', { skip }, async (test) => {
    await finishMonth();
    const inWallet = await import('../../../api/pages/test/in_wallet.mjs');
    const { buildKit, hostSample, idle, picture, sees, tap } = await import('../../../api/js/test/phone/host.mjs');
    const { openBrowser, openPages } = await import('../../../api/pages/test/browser.mjs');
    const chromium = ['chromium-headless-shell', 'chromium'].flatMap((name) => process.env.PATH.split(':').map((folder) => `${folder}/${name}`)).find(fs.existsSync);
    const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    const host = await hostSample(await buildKit(city.folder), { nodes: [city.url], gateway: wallet.url, policy: city.policy, isSynthetic: true }, chromium, city.port());
    test.after(() => Promise.all([browser.close(), host.close(), wallet.front.reset()]));
    await city.startNode(`api.gateways.wallet=${wallet.url}`, `api.cors_origins=["${host.origin}"]`);
    await wallet.restart({ wallet: { login: { origins: [city.url, host.origin] } } });
    const me = all[10];
    const { place } = await boardOf(me);
    const stored = { seed: me.seed, account: me.account, ledger: '', outbox: [] };
    const window = await openPages(browser, city.url, { ...inWallet.phone, locale: 'en' });
    const { page } = window;
    await page.addInitScript((state) => (localStorage['tanji.wallet'] ??= state), JSON.stringify(stored));
    const mini = await host.openPhone({ stored, loginCode: () => weChat.code(me.openid) });
    for (const each of [page, mini]) each.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS ?? 600_000));

    wallet.front.seen = [];
    await page.goto(`${city.url}/#/wallet`);
    await Promise.all([inWallet.shows(page, 'a', 'Monthly board'), sees(mini, '减排月榜'), idle(mini)]);
    await Promise.all([inWallet.shows(page, '.w-daily', `You are No. ${place} in`), sees(mini, `月排第 ${place} 名`)]);
    assert.deepEqual(wallet.front.seen.filter(({ path }) => path.includes('board')), []);
    await inWallet.tap(page, 'board');
    await inWallet.shows(page, `[data-board="${month}"]`, /Top 20.*kg or more.*Top 40/s);
    assert.equal(await page.textContent(`[data-board="${month}"] [data-place] b`), `No. ${place}`);
    await inWallet.shows(page, `[data-board="${thisMonth()}"]`, 'Opens once enough people have saved');
    await inWallet.lookAt(window, 'board');
    await inWallet.visit(page, 'me');
    await page.locator('button[lang=zh]').dispatchEvent('click');
    await inWallet.visit(page, '');
    await inWallet.shows(page, 'a', '减排月榜');
    await inWallet.lookAt(window, 'board-entry-zh');
    await inWallet.tap(page, 'board');
    await inWallet.shows(page, '[data-place]', `第 ${place} 名`);
    await inWallet.lookAt(window, 'board-zh');
    await tap(mini, '减排月榜');
    await Promise.all([sees(mini, `第 ${place} 名`), sees(mini, '前 40 名')]);
    await picture(mini, 'board');
    assert.deepEqual([window.faults.filter((fault) => fault !== `asks ${wallet.url}`), host.faults], [[], []]);
  });

  describe('prizes', () => {
    let finance, manager, winners;
    const prizes = (changes) => ({ name: '月榜', trigger: 'prize', points: 1000, month, places: 2, ...changes });
    const refusalOf = async (changes) => refusal(await finance.post('/v1/campaigns', prizes(changes)));
    const pointsOfAll = () => Promise.all(all.map((me) => me.points()));

    /** Gives the person exactly so many grams more than 200 kg, which nobody else reaches. */
    async function lift(me, grams) {
      await ride(times(Math.floor((200_000 - books.get(me)) / 7005), me), [150_000, 7005]);
      const rest = 200_000 + grams - books.get(me);
      await ride(times(2, me), [Math.ceil(rest / 2 / 0.0467), rest / 2]);
    }

    before(async () => {
      await finishMonth();
      [finance, manager] = [await staffOf(wallet, 'finance'), await staffOf(wallet, 'manager')];
      winners = all.slice(0, 3);
      for (const [n, grams] of [900, 580, 510].entries()) await lift(winners[n], grams);
      await lift(all[3], 490);
    });

    test('need a finished month and complete totals', async () => {
      for (const changes of [{ month: thisMonth() }, { month: '2020-01' }, { places: 0 }, { places: 1001 }, { budget: 5 }])
        assert.equal(await refusalOf(changes), '400 fields_invalid');
      const earlier = new Date(Date.parse(`${month}-01`) - 1).toISOString().slice(0, 7);
      assert.equal(await refusalOf({ month: earlier }), '409 list_empty');
      wallet.node.intercept = ({ path }, forward) => (path.includes('/earned') ? { status: 503, body: {} } : forward());
      await wallet.sql(`UPDATE users SET counted_to = NULL, review_at = 0 WHERE account = '${all[0].account}'`);
      assert.equal(await refusalOf({}), '409 totals_counting');
      wallet.node.reset();
      await update();
    });

    test('staff preview and request them in the office', { skip }, async (test) => {
      const office = await openOffice(test, finance, '#/budget');
      await press(office, 'New campaign');
      await press(office, 'Board prizes');
      await office.page.getByLabel('Name', { exact: true }).fill('月榜');
      await office.page.getByLabel('Points each').fill('1000');
      await office.page.getByLabel('Winning places').fill('2');
      await look(office, 'prize-form');
      await lookOnPhone(office, 'prize-form');
      await press(office, 'Preview');
      assert.match(await textIn(office, 'dialog'), /Top 2 of \w+ \d{4}: 3 to pay[^]*Costs at most\s+¥30.00/);
      await press(office, 'Request approval');
      await look(office, 'prize-preview');
      assert.match(await textIn(office, 'dialog [role=status]'), /approv/i);
    });

    test('go to all ties, and once: after a second request, a late file and a restore', async () => {
      const [first, second] = [await finance.ok('/v1/campaigns', prizes()), await finance.ok('/v1/campaigns', prizes({ places: 5 }))];
      const { request } = await manager.ok(`/v1/cases/${first.approval}`);
      assert.doesNotMatch(JSON.stringify(request.preview), /[0-9a-f]{16}|200\d{3}/);
      const approve = async ({ approval }) => {
        const { digest } = (await manager.ok(`/v1/cases/${approval}`)).request;
        return refusal(await manager.post(`/v1/cases/${approval}/approve`, { digest }));
      };
      const [before, backup] = [await pointsOfAll(), await wallet.backup()];
      const { grants, budget, rows } = await manager.approve(first);
      assert.deepEqual([grants, budget, rows.month, rows.places], [3, 3000, month, 2]);
      const details = (await wallet.sql("SELECT details FROM audit WHERE ground LIKE 'approval%'")).map((row) => row.details);
      assert.deepEqual(details, [`points=1000 places=2 month=${month} budget=3000`]);
      assert.deepEqual([await approve(second), await refusalOf({ points: 1 })], times(2, '409 prizes_paid'));
      await runJobs('grants');
      assert.deepEqual(await pointsOfAll(), all.map((me, n) => before[n] + (winners.includes(me) ? 1000 : 0)));

      await ride(times(2, all[3]));
      const paid = await pointsOfAll();
      await wallet.restore(backup);
      await update();
      assert.deepEqual([await approve(first), await approve(second), await refusalOf({ places: 1 })], times(3, '409 prizes_paid'));
      await runJobs('grants');
      assert.deepEqual(await pointsOfAll(), paid);
    });
  });
});
