// One provider with three scenes: metro, bus and household meters. 10 km by metro are 467 g, a bus ride of 5 km is
// 134.5 g, and a kilowatt-hour less than usual is 530.6 g.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, before, describe, test } from 'node:test';
import { chat, city, consentText, fresh, lacks, metro, until, wallet } from './city.mjs';
import { advanceTo, dateOf, decide, pack, publish, today } from './governors.mjs';
import { freshCard, person } from './people.mjs';
import { assertNoTrace, deliver, erase, hears, inbox, inboxFiles, issue, send } from './providing.mjs';

const busText = '我同意上传此卡的公交乘车记录。\nI agree that bus rides of this card go to the ledger.\n';
const meterText = '我同意上传此电表每天的用电量。\nI agree that daily readings of this meter go to the ledger.\n';

// A bus row has one tap and no distance, so duration and distance are assumptions.
const busMap = `methodology = "bus-shenzhen@1"
operator = "SZT"
zone = "Asia/Shanghai"
lasts = "30m"
[columns]
account = "card_no"
number = ["card_no", "deal_date"]
start = "deal_date"
[only]
deal_type = "巴士"
[inputs.distance_m]
value = 5000
`;

const settings = (bus = {}, power = {}) => ({
  rides: {
    ...{ name: 'metro', map: 'metro-gates', grams_a_person_and_day: 100_000, files: ['szt*'] },
    scene: [
      { name: 'bus', map: 'bus.toml', files: ['szt*'], ...bus },
      { name: 'power', map: 'state-grid-daily', terms: 'meter.txt', files: ['power*'], ...power },
    ],
  },
});

async function read(text, name) {
  deliver(text, name);
  assert.deepEqual(await metro.runJobs('rides_inbox', 'rides_derive'), [], metro.log().slice(-2000));
}
const taps = (...rows) => read(['card_no,deal_date,deal_type,station', ...rows.flat(), ''].join('\n'), `szt-${fresh().slice(0, 6)}.csv`);
const byBus = (card, day, time = '07:50') => `${card},${dateOf(day)} ${time}:00,巴士,M506`;
const byMetro = (card, day) => [`${card},${dateOf(day)} 08:00:00,地铁入站,罗湖`, `${card},${dateOf(day)} 08:30:00,地铁出站,老街`];
const statusOf = async (me, query = '') => (await me.ask(`/links/${me.links.metro}${query}`)).body;
const stored = async (me) => (await metro.sql(`SELECT * FROM links WHERE id = '${me.links.metro}'`))[0];
const seconds = () => Math.floor(Date.now() / 1000);

async function link(me, fields) {
  const reply = await me.ask('/links', await me.consent((await metro.ok('/v1/link-tickets', fields)).ticket));
  if (reply.status === 200) me.links.metro = reply.body.id;
  return reply;
}

/** A person with a card, or with `kind: 'meter'`, linked from `days` ago on. */
async function holder({ kind = 'card', number = freshCard(), days = 3, ...more } = {}) {
  const me = Object.assign(await person({ cards: [] }), { number });
  const reply = await link(me, { [kind]: number, first_day: dateOf(today() - days), ...more });
  assert.equal(reply.body.kind, kind, reply.text);
  return me;
}

/** Issues until nothing is left: a revocation and its successor take two runs. */
async function settle() {
  for (let night = 0; (await issue()).length; night++) assert.ok(night < 20);
}

describe('scenes', () => {
  afterEach(() => fs.rmSync(`${inbox}/unreadable`, { recursive: true, force: true }));
  before(async () => {
    await decide('role.grant', { member: 'metro', role: 'provider', scope: ['bus-shenzhen'], rank: 'operator', until: null });
    await decide('role.grant', { member: 'verifier', role: 'verifier', scope: ['bus-shenzhen'], rank: null, until: null });
    await publish('factors', { ...pack('factors-3'), set: 'public-factors-core@2' });
    for (const name of ['bus-shenzhen', 'household-electricity']) await publish('methodology', pack(name), '--scheme', 'sz-ph');
    const files = { 'bus.toml': busMap, 'bus.txt': busText, 'meter.txt': meterText, 'metro-distances.csv': 'from,to,km\n罗湖,老街,10\n' };
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(`${metro.folder}/${name}`, text);
    await metro.restart(settings());
  });

  test('one file feeds bus and metro, an assumed time blocks no transfer, and a link earns only in its scenes', async () => {
    const [both, one, day] = [await holder(), await holder({ scenes: ['metro'] }), today() - 1];
    await taps(...[both, one].flatMap(({ number }) => [byBus(number, day), byMetro(number, day)]), byMetro(both.number, day - 1)[0]);
    const { rides } = await statusOf(both, '?days=true');
    assert.deepEqual([rides.unsent, rides.days], [2, [{ day: dateOf(day - 1), outcome: 'exit_missing', count: 1 }, { day: dateOf(day), outcome: 'unsent', count: 2 }]]);
    assert.equal((await statusOf(both)).rides.days, undefined);
    await settle();
    assert.deepEqual([await both.points(), await one.points()], [467 + 134, 467]);

    // A file may lack one scene's rows. It is kept only if no scene wants any.
    await taps(byMetro(one.number, day - 1));
    await taps(byBus(both.number, day - 1));
    assert.deepEqual(inboxFiles(), []);
    await taps(`${one.number},${dateOf(day)} 12:00:00,进站,罗湖`);
    assert.equal(inboxFiles().length, 1);
    await settle();
  });

  const gates = `${process.env.TANJI_SHARED_DATA}/real/metro-shenzhen/szt_14_14.csv`;
  test('the real records of Shenzhen feed bus and metro', { skip: lacks('shared_data') }, async () => {
    const text = fs.readFileSync(gates, 'utf8').replaceAll('2018-09-01', dateOf(today() - 1)).replaceAll('2018-08-31', dateOf(today() - 2));
    const rows = text.trim().split('\n').slice(1).map((line) => line.split(',')).sort((a, b) => a[1].localeCompare(b[1]));
    const byCard = new Map();
    for (const row of rows) byCard.set(row[0], [...(byCard.get(row[0]) ?? []), row]);
    const cardsWith = (types) => [...byCard.values()].filter((own) => `${own.map((row) => row[2])}` === types && own.every((row) => row[7]));
    const isLong = ([entry, exit]) => entry[7] !== exit[7] && Date.parse(exit[1]) - Date.parse(entry[1]) > 480_000;
    const chosen = [...cardsWith('地铁入站,地铁出站').filter(isLong).slice(0, 2), cardsWith('巴士')[0], cardsWith('巴士,巴士')[0]];
    // The records have no distances, so each metro ride gets 10 km.
    fs.appendFileSync(`${metro.folder}/metro-distances.csv`, [...new Set(chosen.slice(0, 2).map(([entry, exit]) => `${entry[7]},${exit[7]},10\n`))].join(''));
    await metro.restart(settings());
    const all = await Promise.all(chosen.map(([[number]]) => holder({ number })));
    await read(text, 'szt_14_14.csv');
    await settle();
    assert.deepEqual(await Promise.all(all.map((me) => me.points())), [467, 467, 134, 269]);
    await assertNoTrace([...byCard.keys()].filter((card) => card.length === all[0].number.length));
  });

  test('a holder signs the texts of all scenes of the ticket, and has three cards and three meters', async () => {
    await metro.restart(settings({ terms: 'bus.txt' }));
    const [me, number] = [await person({ cards: [] }), freshCard()];
    const shown = async (fields) => {
      const { kind, text } = (await me.ask('/links/preview', { ticket: (await metro.ok('/v1/link-tickets', fields)).ticket })).body;
      return [kind, text];
    };
    assert.deepEqual(await shown({ card: number }), ['card', consentText]);
    assert.deepEqual(await shown({ card: number, scenes: ['bus', 'metro'] }), ['card', `${consentText}\n${busText}`]);
    assert.deepEqual(await shown({ card: number, scenes: [] }), ['card', consentText]);
    assert.deepEqual(await shown({ meter: number }), ['meter', meterText]);
    for (const fields of [{ card: number, scenes: ['power'] }, { meter: number, scenes: ['bus'] }, { card: number, meter: number }]) {
      assert.equal((await metro.post('/v1/link-tickets', fields)).body.code, 'fields_invalid');
    }
    const codes = [];
    for (const kind of ['card', 'meter']) {
      for (const each of [number, freshCard(), freshCard(), freshCard()]) codes.push((await link(me, { [kind]: each })).body.code ?? kind);
    }
    assert.deepEqual(codes, ['card', 'card', 'card', 'too_many_cards', 'meter', 'meter', 'meter', 'too_many_cards']);
    const { ended } = await metro.ok('/v1/links/end', { meter: number, withdraw: true });
    assert.deepEqual(await metro.sql(`SELECT kind FROM links WHERE id IN ('${ended.join("','")}')`), [{ kind: 'meter' }]);
    await metro.restart(settings());
  });

  test('a renewal adds a scene only from then on, and keeps the sent rides of one that it drops', async () => {
    const me = await holder({ scenes: ['metro'] });
    const [card, first] = [me.number, today()];
    await taps(byMetro(card, first - 1));
    await link(me, { card });
    await taps(byBus(card, first - 1), byMetro(card, first - 2));
    await settle();
    assert.equal(await me.points(), 2 * 467);

    await advanceTo(first + 1);
    await taps(byBus(card, first + 1), byBus(card, first - 2));
    await settle();
    await taps(byBus(card, first + 1, '09:00'), byMetro(card, first + 1));
    await link(me, { card, scenes: ['metro'] });
    await taps(byBus(card, first + 1), byBus(card, first + 1, '09:00'), byBus(card, first + 1, '09:10'));
    await settle();
    assert.equal(await me.points(), 3 * 467 + 134);

    // A link of release 0.3.0 has only the first scene.
    const old = await holder();
    await metro.sql(`UPDATE links SET scenes = NULL WHERE id = '${old.links.metro}'`);
    await taps(byBus(old.number, first), byMetro(old.number, first));
    assert.equal((await statusOf(old)).rides.unsent, 1);
    await settle();
  });

  describe('a meter', () => {
    const readings = (number, byDay) => [...byDay].map(([day, kwh]) => `${number},${dateOf(day)},${kwh}`);
    async function power(...rows) {
      await read(['consNo,day,dayElePq', ...rows.flat(), ''].join('\n'), `power-${fresh().slice(0, 6)}.csv`);
      return (await metro.sql('SELECT MAX(id) AS id FROM deliveries'))[0].id;
    }

    /** What the ledger counts, as day, baseline and consumption, equals what these readings give. */
    async function assertCounted(me, byDay) {
      await settle();
      const expected = [...byDay].sort(([a], [b]) => a - b).flatMap(([day, kwh]) => {
        const week = [1, 2, 3, 4, 5, 6, 7].reduce((sum, back) => sum + byDay.get(day - back), 0);
        return Number.isNaN(week) ? [] : [[dateOf(day), Math.floor((week * 1000) / 7), kwh * 1000]];
      });
      const counted = [];
      const batches = async (query) => (await me.wallet.internal.mine(`/records?${query}`)).data;
      for (const { batch } of await batches('limit=100')) {
        for (const { record, later } of (await batches(`batch=${batch}`))[0].records) {
          if (!later) counted.push([dateOf(Math.round(record.start / 86_400)), ...record.inputs.map(Number)]);
        }
      }
      assert.deepEqual(counted.sort(), expected);
      return expected;
    }

    const household = (days) => holder({ kind: 'meter', days });
    const usual = (first, count) => new Map(Array.from({ length: count }, (_, n) => [first + n, 14]));

    test('earns from its second week on, in any order of files, and a correction changes eight days', async () => {
      const [me, first, stranger] = [await household(18), today() - 18, freshCard()];
      const byDay = usual(first, 18).set(first + 7, 7).set(first + 16, 21);
      const rows = readings(me.number, byDay);
      await power(rows.slice(12), readings(stranger, byDay));
      await power(rows.slice(0, 6), readings(me.number, [[first - 1, 14]]));
      assert.deepEqual(await send(), []);
      assert.deepEqual((await statusOf(me, '?days=true')).rides.days[0], { day: dateOf(first), outcome: 'usual_unknown', count: 1 });
      await power(rows.slice(6, 12));
      assert.equal((await statusOf(me)).rides.unsent, 11);
      const before = await assertCounted(me, byDay);

      await power(readings(me.number, [[first + 8, 7]]));
      const after = await assertCounted(me, byDay.set(first + 8, 7));
      assert.equal(after.filter((each, n) => `${each}` !== `${before[n]}`).length, 8);
      await power(readings(me.number, [[first, 21]]));
      await assertCounted(me, byDay.set(first, 21));
      await assertNoTrace([stranger, me.number]);
    });

    test('loses an erased day if its reading or its baseline is corrected or withdrawn', async () => {
      const all = await Promise.all([0, 1, 2, 3].map(() => household(9)));
      const [corrected, rebased, withdrawn, repeated] = all;
      const first = today() - 9;
      const byDay = usual(first, 7).set(first + 7, 12);
      const baseline = await power(readings(withdrawn.number, usual(first, 7)));
      await power(readings(withdrawn.number, [[first + 7, 12]]), ...[corrected, rebased, repeated].map((me) => readings(me.number, byDay)));
      await settle();
      const points = () => Promise.all(all.map((me) => me.points()));
      assert.deepEqual(await points(), [1061, 1061, 1061, 1061]);
      await erase(...all);
      await power(readings(corrected.number, [[first + 7, 14]]), readings(rebased.number, [[first, 1]]), readings(repeated.number, byDay));
      await metro.ok(`/v1/deliveries/${baseline}/withdraw`, {});
      await settle();
      assert.deepEqual(await points(), [0, 0, 0, 1061]);
    });

    test('pays a corrected reading, follows a withdrawn file, and keeps its points when the link ends', async () => {
      const [me, first] = [await household(9), today() - 9];
      const byDay = usual(first, 7).set(first + 7, 12);
      await power(readings(me.number, byDay));
      await settle();
      assert.equal(await me.points(), 1061);
      const correction = await power(readings(me.number, [[first + 7, 13]]));
      await settle();
      assert.equal(await me.points(), 530);
      await metro.ok(`/v1/deliveries/${correction}/withdraw`, {});
      await assertCounted(me, byDay);
      assert.equal(await me.points(), 1061);

      await power(readings(me.number, [[first + 8, 10]]));
      await metro.ok('/v1/links/end', { meter: me.number, withdraw: true });
      await power(readings(me.number, byDay));
      await assertCounted(me, byDay);
      assert.equal(await me.points(), 1061);
    });

    test('earns nothing when a wrong day and the baselines that it raised are corrected', async () => {
      const [me, first] = [await household(16), today() - 16];
      for (const byDay of [usual(first, 7).set(first + 7, 21), usual(first + 8, 7), [[first + 7, 14]]]) {
        await power(readings(me.number, byDay));
        await settle();
        assert.equal(await me.points(), 0);
      }
    });

    test('sets a day above the usual against a day below it', async () => {
      const [me, first] = [await household(9), today() - 9];
      await power(readings(me.number, usual(first, 7).set(first + 7, 7).set(first + 8, 15)));
      await settle();
      assert.equal(await me.points(), 2653); // 7 kWh less than 14, then 2 more than 13
    });

    test('gives no baseline from a reading that the methodology refuses', async () => {
      const [me, first] = [await household(9), today() - 9];
      const delivery = await power(readings(me.number, usual(first, 8).set(first + 3, 700)));
      await settle();
      assert.deepEqual([await me.points(), (await metro.ok(`/v1/deliveries/${delivery}`)).balance], [0, { unreadable: 1, usual_unknown: 7 }]);
    });

    test('pays nothing for a silent day or its catch-up, and raises no alarm', async () => {
      const [me, first] = [await household(17), today() - 17];
      const heard = chat.of('metro').length;
      const delivery = await power(readings(me.number, usual(first, 17).set(first + 7, 0).set(first + 8, 28)));
      await settle();
      assert.deepEqual([await me.points(), (await metro.ok(`/v1/deliveries/${delivery}`)).balance], [0, { meter_silent: 1, ride: 1, usual_unknown: 15 }]);
      assert.deepEqual(chat.of('metro').slice(heard).filter((line) => line.includes('"power-')), []);
    });

    test('takes back a paid day that is corrected to 0, also after the link has ended', async () => {
      const [me, gone, first] = [await household(8), await household(8), today() - 8];
      const deliverBoth = (byDay) => power(...[me, gone].map(({ number }) => readings(number, byDay)));
      const points = () => settle().then(() => Promise.all([me.points(), gone.points()]));
      await deliverBoth(usual(first, 7).set(first + 7, 7));
      assert.deepEqual(await points(), [3714, 3714]);
      await metro.ok('/v1/links/end', { meter: gone.number, withdraw: true });
      const correction = await deliverBoth([[first + 7, 0]]);
      assert.deepEqual(await points(), [0, 0]);
      await hears(/meter days were corrected to 0/);
      await metro.ok(`/v1/deliveries/${correction}/withdraw`, {});
      assert.deepEqual(await points(), [3714, 0]);
    });

    test('pays nothing for a catch-up after missing days, or for the day on which it fell silent', async () => {
      const [gap, stopped, first] = [await household(11), await household(11), today() - 11];
      await power(readings(gap.number, usual(first + 3, 8).set(first, 14).set(first + 3, 42)), readings(stopped.number, usual(first, 7).set(first + 7, 5)));
      const unsent = () => metro.sql(`SELECT link FROM rides WHERE link IN ('${gap.links.metro}', '${stopped.links.metro}') AND wanted <> ''`);
      await power(readings(stopped.number, [[first + 8, 0]]));
      assert.deepEqual(await unsent(), []);
      await power(readings(stopped.number, [[first + 8, 14]]));
      assert.equal((await unsent()).length, 2, 'the true reading restores the saving');
      await settle();
    });

    test('is linked in the wallet page, which speaks of electricity', { skip: city.isPostgres || lacks('chromium') }, async (context) => {
      const { openBrowser, openPages } = await import('../../api/pages/test/browser.mjs');
      const { lookAt, phone, shows, submitKey, visit } = await import('../../api/pages/test/in_wallet.mjs');
      await city.startNode(`api.gateways.wallet=${wallet.url}`);
      const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
      context.after(() => browser.close());
      const window = await openPages(browser, city.url, { ...phone, locale: 'zh-CN' });
      const { page } = window;
      const [me, meter, first] = [await person({ cards: [] }), freshCard(), today() - 9];
      const der = Buffer.from(`302e020100300506032b657004220420${me.seed}`, 'hex').toString('base64');
      const buffer = Buffer.from(`-----BEGIN PRIVATE KEY-----\n${der}\n-----END PRIVATE KEY-----\n`);
      await page.goto(`${city.url}/#/wallet/key`);
      await page.check('[data-open=key] [type=checkbox]'); // keeps the key across reloads
      await submitKey(page, { account: me.account, key: { name: 'key', mimeType: 'text/plain', buffer } });
      await shows(page, '[data-verification]');
      async function sees(name, selector, text) {
        await shows(page, selector, text);
        assert.doesNotMatch(await page.locator('dialog[open], main').last().innerText(), /行程|乘车|公里/, name);
        await lookAt(window, `meter-${name}`);
      }

      await visit(page, `link?ticket=${(await metro.ok('/v1/link-tickets', { meter, first_day: dateOf(first) })).ticket}`);
      await sees('consent', 'dialog', `电表尾号 ${meter.slice(-4)}`);
      await page.click('[data-agree]');
      await sees('linked', '.w-row', '已绑定电表');
      await power(readings(meter, usual(first, 7).set(first + 7, 7).set(first + 8, 15)));
      await settle();
      await wallet.runJobs();
      await page.reload();
      await sees('home', '[data-last-ride]', '家庭节电');
      await visit(page, 'history');
      await sees('history', '[data-trip]', /用电 7 度/);
      await page.locator('[data-trip]').last().click();
      await sees('day', '.w-sum', /平时用电\s*14 度/);
      await metro.ok('/v1/links/end', { meter, until: seconds() });
      await until(async () => (await me.ask()).body.links[0].ended);
      await visit(page, 'me');
      await page.reload();
      await sees('me', '[data-card]', '服务方已解绑');
      await page.click('[data-card]');
      await sees('ended', '[data-without-points]', '此前的用量数据不足');
      await page.click('[data-unlink]');
      await until(async () => (await me.ask()).body.links[0].reason === 'user');
    });
  });

  describe('readings in many files', () => {
    async function useMap(cells, baseline = 'value = 20000') {
      const map = `methodology = "household-electricity@1"
region = "CN"
operator = "SGCC"
zone = "Asia/Shanghai"
lasts = "12h"
columns = { account = "home", number = "meter", start = "time" }
meter = { cells = "${cells}", ratio = "倍率" }
inputs.energy_wh = { column = "wh", unit = "Wh" }
inputs.baseline_energy_wh.${baseline}`;
      fs.writeFileSync(`${metro.folder}/halves.toml`, map);
      await metro.restart(settings({}, { map: 'halves.toml' }));
    }
    const home = async () => Object.assign(await holder({ kind: 'meter', days: 7 }), { first: today() - 6, meter: `00${freshCard()}` });
    /** A reading at each midnight and noon, behind a transformer with the ratio 2. */
    const rowsOf = (me, values, meter = me.meter) => values.map((wh, n) => `${me.number},${meter},${dateOf(me.first + Math.floor(n / 2))} ${n % 2 ? 12 : '00'}:00,${wh},2`);
    const savedAgain = (rows) => rows.map((row) => row.replace(/,0+/, ','));
    async function file(rows) {
      await read(['home,meter,time,wh,倍率', ...rows, ''].join('\n'), `power-${fresh().slice(0, 6)}.csv`);
      const [{ id }] = await metro.sql('SELECT MAX(id) AS id FROM deliveries');
      const delivery = await metro.ok(`/v1/deliveries/${id}`);
      assert.equal(Object.values(delivery.balance).reduce((sum, n) => sum + Math.abs(n), 0), delivery.rows, JSON.stringify(delivery));
      return delivery;
    }
    const decideOn = ({ delivery }, verb) => metro.ok(`/v1/deliveries/${delivery}/${verb}`, {});
    async function energyOf(me) {
      assert.deepEqual(await metro.runJobs('rides_derive'), []);
      const rides = await metro.sql(`SELECT wanted FROM rides WHERE link = '${me.links.metro}' AND wanted <> '' ORDER BY ended`);
      return rides.map(({ wanted }) => Number(wanted.split(' ')[5].split(',')[1]));
    }

    for (const cells of ['consumption', 'register']) {
      test(`${cells}: cut, shuffled, repeated and saved again, they give the energy of one clean file`, async () => {
        await useMap(cells);
        for (let seed = 1; seed <= (process.env.TANJI_LONG ? 12 : 1); seed++) {
          let state = seed * 7919;
          const below = (limit) => (state = (state * 48_271) % 2_147_483_647) % limit;
          const shuffled = (list) => list.map((each) => [below(1e6), each]).sort(([a], [b]) => a - b).map(([, each]) => each);
          const [clean, pairs, files] = [[], [], [[], [], [], []]];
          for (const event of ['none', 'silence', 'dropout']) {
            const used = Array.from({ length: 12 }, () => 1 + below(4000));
            const at = 1 + below(4);
            if (event === 'silence') used.fill(0, 2 * at, 2 * at + 2);
            let count = 1000;
            const values = cells === 'register' ? [count, ...used.map((wh) => (count += wh))] : used;
            if (event === 'dropout') values[2 * at] = 0;
            const days = [0, 1, 2, 3, 4, 5].map((day) => 2 * (used[2 * day] + used[2 * day + 1]));
            if (event === 'dropout' && cells === 'register') days.splice(at - 1, 2);
            const [whole, cut] = await Promise.all([home(), home()]);
            pairs.push({ whole, cut, days: days.filter(Boolean), label: `seed ${seed}, ${event}` });
            clean.push(...rowsOf(whole, values));
            for (const row of rowsOf(cut, values)) {
              do files[below(4)].push(row);
              while (below(4) === 0);
            }
          }
          for (const rows of shuffled([clean, ...files, files[below(4)]])) assert.equal((await file(shuffled(rows))).state, 'live');
          const again = await file(savedAgain(files[below(4)]));
          assert.deepEqual([again.state, again.reason], ['held', 'meter_renamed']);
          for (const { whole, cut, days, label } of pairs) assert.deepEqual([await energyOf(whole), await energyOf(cut)], [days, days], label);
          await decideOn(again, 'withdraw');
        }
      });
    }

    test('one corrected count changes both its days, until its file is withdrawn', async () => {
      await useMap('register');
      const me = await home();
      await file(rowsOf(me, [100, 200, 300, 400, 500]));
      const correction = await file(rowsOf(me, [100, 200, 350]).slice(2));
      assert.deepEqual(await energyOf(me), [500, 300]);
      await decideOn(correction, 'withdraw');
      assert.deepEqual(await energyOf(me), [400, 400]);
    });

    test('a spike that the next file reveals does not count, and a later 0 is a correction', async () => {
      await useMap('register');
      const me = await home();
      const rows = rowsOf(me, [100, 150, 200, 250, 900, 350, 400]);
      for (const part of [rows.slice(0, 5), rows.slice(5)]) await file(part);
      assert.deepEqual(await energyOf(me), [200]);
      assert.equal((await file(rowsOf(me, [200, 200, 200]))).balance.meter_silent, 1);
      assert.deepEqual(await energyOf(me), []);
    });

    test('a day that still lacks readings after two days is an alarm', async () => {
      await useMap('consumption', 'mean_before = "1d"');
      const rows = rowsOf(await home(), [50, 50, 50]);
      const [completed, open] = [await file(rows.slice(0, 1)), await file(rows.slice(1))];
      assert.deepEqual([completed.balance, open.balance], [{ readings_missing: 1 }, { readings_missing: 1, usual_unknown: 1 }]);
      await metro.sql(`UPDATE deliveries SET arrived = arrived - 2 * 86400 WHERE id >= ${completed.delivery}`);
      await metro.sql("DELETE FROM marks WHERE name = 'rides.readings_checked'");
      assert.deepEqual(await metro.runJobs('rides_check'), []);
      await hears(RegExp(`of 1 deliveries still lack readings.* Delivery ${open.delivery} `));
    });

    test('another cut of the same counts revokes nothing after the link has ended', async () => {
      await useMap('register', 'mean_before = "1d"');
      const me = await home();
      const rows = rowsOf(me, [100, 300, 500, 600, 700]);
      for (const part of [rows.slice(0, 3), rows.slice(3)]) await file(part);
      await settle();
      await metro.ok('/v1/links/end', { meter: me.number, withdraw: true });
      for (const part of [rows, rows.slice(4)]) await file(part);
      assert.deepEqual(await energyOf(me), [400]);
    });

    test('two meters count after one question, and the day of an exchange is no saving', async () => {
      await useMap('consumption', 'mean_before = "1d"');
      const [both, exchanged] = [await home(), await home()];
      const [one, other] = [both.meter, freshCard()].map((meter) => rowsOf(both, [50, 50, 50, 50], meter));
      await file(one.slice(0, 2));
      const second = await file(other.slice(0, 2));
      assert.equal(second.state, 'held');
      await decideOn(second, 'accept');
      for (const rows of [one, other]) await file(rows.slice(2));
      assert.deepEqual(await energyOf(both), [200, 200]);

      await file([...rowsOf(exchanged, [50, 50, 50, 0]), ...rowsOf(exchanged, [0, 0, 0, 50], freshCard()).slice(2)]);
      assert.deepEqual(await energyOf(exchanged), []);
    });
  });

  // Last, because corrections of earlier rides wait after a restore.
  describe('a replaced card', () => {
    const replace = (me, at = seconds()) => metro.ok('/v1/links/end', { card: me.number, until: at });
    const ridesOf = async (me) => (await metro.sql(`SELECT tag FROM rides WHERE link = '${me.links.metro}'`)).length;

    test('keeps its rides up to `until`, whether their file came before or after', async () => {
      const [me, day] = [await holder({ days: 4 }), today()];
      await taps(byMetro(me.number, day - 4), byMetro(me.number, day - 1));
      assert.equal((await metro.post('/v1/links/end', { card: me.number, until: seconds() + 600 })).body.code, 'fields_invalid');
      const at = (day - 2) * 86_400 + 4 * 3600;
      assert.deepEqual(await replace(me, at), { ended: [me.links.metro] });
      assert.deepEqual(await replace(me), { ended: [] }, 'a second request does not extend it');
      await taps(...[3, 2, 1].map((ago) => byMetro(me.number, day - ago)));
      const { reason, rides } = await statusOf(me);
      assert.deepEqual([reason, rides.covers_until, rides.unsent], ['provider', at, 3]);
      await settle();
      assert.equal(await me.points(), 3 * 467);
    });

    test('loses its unsent rides by a withdrawal, an erasure or a closure, also in a restored backup', async () => {
      const all = await Promise.all([0, 1, 2, 3].map(() => holder()));
      const [withdrawer, caller, eraser, closer] = all;
      await taps(...all.map((me) => byMetro(me.number, today() - 1)));
      for (const me of all) await replace(me, seconds() - 5);
      for (const me of all) await until(async () => (await statusOf(me)).reason);
      const backup = await metro.backup();
      assert.deepEqual(await Promise.all(all.map(ridesOf)), [1, 1, 1, 1]);
      assert.equal((await withdrawer.ask(`/links/${withdrawer.links.metro}/end`, {})).body.reason, 'user');
      await metro.ok('/v1/links/end', { card: caller.number, withdraw: true });
      await eraser.wallet.erase();
      await closer.wallet.close();
      const areUncovered = async () => {
        assert.deepEqual(await wallet.runJobs(), []);
        for (const me of all) await until(async () => (await stored(me)).covers_until === null, `cover ${all.indexOf(me)} ends`);
        await taps(...all.map((me) => byMetro(me.number, today() - 2)));
        assert.deepEqual(await Promise.all(all.map(ridesOf)), [0, 0, 0, 0]);
      };
      await areUncovered();
      await metro.restore(backup);
      await areUncovered();
      assert.deepEqual(await send(), []);
    });

    test('is covered only while the wallet shows its link', async () => {
      const me = await holder();
      await taps(byMetro(me.number, today() - 1));
      await replace(me);
      await metro.sql(`UPDATE links SET ended = ended - 31 * 86400 WHERE id = '${me.links.metro}'`);
      assert.deepEqual(await metro.runJobs('old_links'), []);
      assert.deepEqual([(await stored(me)).covers_until, await ridesOf(me)], [null, 0]);
    });
  });
});
