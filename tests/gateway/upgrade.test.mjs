// The metro's gateway begins as an earlier release (tests/end_to_end/gateway_upgrade.sh). The tests build on each other.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { describe, test } from 'node:test';
import { city, fresh, launch, metro, until, wallet } from './city.mjs';
import { dayOf, enters, factsOf, gateFile, gateRide, lastDelivery, leaves, readFile, writeStations } from './gates.mjs';
import { attest, cancelled, csvOf, havePoints, hears, issue, results, riders, send, withKm } from './providing.mjs';

const released = `${process.env.TANJI_RELEASED}/tanji-gateway`;
const storesFacts = process.env.TANJI_RULES !== '4'; // since 0.4.0
const instances = [...metro.instances];
const running = [];

/** Replaces one instance, and sends all requests to it. Its jobs run only at its start, and on request. */
async function start(program, map, n = 0) {
  running[n]?.kill();
  await running[n]?.ended;
  const settings = fs.readFileSync(`${metro.folder}/gateway.toml`, 'utf8')
    .replace(/^"backup" = .*/m, '')
    .replace(/"scopes" = \[.*?\]/g, (scopes) => scopes.replace('"deliveries", ', program === released && !storesFacts ? '' : '$&').replace('["deliveries"]', '["rides"]'))
    .replace(`:${instances[0].port}"`, `:${instances[n].port}"`).replace('"round_ms" = 1000', '"round_ms" = 3600000').replace('map.toml', map);
  fs.writeFileSync(`${metro.folder}/${n}.toml`, settings, { mode: 0o600 });
  const child = (running[n] = launch(program, ['run', '-c', `${n}.toml`], { cwd: metro.folder, log: `${metro.folder}/gateway.log` }));
  await until(() => child.output.includes('listening on') || child.exitCode !== null);
  assert.match(child.output, /listening on/);
  use(n);
}

const use = (n) => void (metro.instances = [instances[n]]);
const trip = (me, hour, km) => ({
  card: me.cards.metro, number: fresh(), start: `${dayOf(1)}T${hour}:00:00+08:00`, end: `${dayOf(1)}T${hour}:50:00+08:00`, distance_m: km * 1000,
});
const withdrawLast = async () => metro.ok(`/v1/deliveries/${(await lastDelivery()).delivery}/withdraw`, {});
const withStatus = (rides) => csvOf(rides.map((each) => ({ status: 'ok', ...each })), ['card', 'number', 'start', 'end', 'distance_m', 'status']);

async function erase(me) {
  await me.wallet.erase();
  await wallet.runJobs();
  await until(async () => (await metro.sql(`SELECT id FROM links WHERE id = '${me.links.metro}' AND erased > 0`)).length);
}

/** The gateway sends no batch, and revokes nothing. */
async function sendsNothing() {
  const before = await city.leaves();
  assert.deepEqual([await send(), await city.leaves()], [[], before]);
}

function fromRides() {
  const files = {};
  let all, issued, gone, reinstated, waiting;

  test('0.3.0 fills its database', async () => {
    await metro.stop();
    writeStations();
    fs.appendFileSync(`${metro.folder}/map.toml`, '[only]\nstatus = ["ok"]\n');
    await start(released, 'metro-gates');
    all = await riders(4);
    const [ann, bo, cy, di] = all;
    await readFile((files.gates = gateFile(gateRide(bo, 10, 30), enters(bo, '20:00'), enters(cy, '20:00'))));
    await readFile(gateFile(gateRide(bo, 10, 10)));

    await start(released, 'map.toml');
    [issued, gone, reinstated] = [trip(ann, 10, 40), trip(ann, 11, 10), trip(ann, 12, 10)];
    await readFile((files.rides = withStatus([issued, gone, reinstated, (files.erased = trip(di, 10, 10))])));
    await readFile((files.refund = withStatus([gone, reinstated].map((each) => ({ ...each, status: '已退款' })))));
    assert.deepEqual(await results(withKm(issued, 20), { ...reinstated, cancelled: false }), ['corrected', 'corrected']);
    await issue();
    await erase(di);
    await results(trip(cy, 10, 10));
    waiting = await send();
    await results(trip(cy, 12, 20));
    all.pop();
    await havePoints(all, 30, 10, 0);
    const states = await metro.sql('SELECT DISTINCT state FROM rides ORDER BY state');
    assert.deepEqual(states.map((row) => row.state), ['cancelled', 'erased', 'issued', 'new', 'sent']);
    if (city.isPostgres) await start(released, 'map.toml', 1);
    // Cy's entry returns only after its exit was read.
    files.entry = await metro.sql(`DELETE FROM gate_entries WHERE link = '${cy.links.metro}' RETURNING link, entered, station, read_at`);
  });

  test('open entries find their exits, and nothing is sent twice', async () => {
    const [, bo, cy] = all;
    await start(city.gatewayProgram, 'metro-gates');
    assert.deepEqual(await metro.runJobs('rides_tidy'), []);
    await readFile(gateFile(leaves(bo, '20:30', 20), leaves(cy, '20:30', 10)));
    const [{ link, entered, station, read_at }] = files.entry;
    await metro.sql(`INSERT INTO gate_entries VALUES ('${link}', ${entered}, '${station}', ${read_at})`);
    await attest(waiting[0]);
    const batches = await issue();
    assert.equal(batches.reduce((sum, batch) => sum + batch.count, 0), 3);
    await havePoints(all, 30, 30, 40);
  });

  test('the same files change nothing, corrections do, and can be withdrawn', async () => {
    await readFile(files.gates);
    await sendsNothing();
    await hears(/read before the upgrade/);
    await readFile(gateFile(gateRide(all[1], 10, 20)));
    await issue();
    await havePoints(all, 30, 40, 40);
    await withdrawLast();

    await start(city.gatewayProgram, 'map.toml');
    await issue();
    for (const text of [files.rides, files.refund]) await readFile(text);
    assert.deepEqual(await results(withKm(issued, 20), gone, files.erased), ['known', 'known', 'not_linked']);
    await sendsNothing();
    await readFile(withStatus([withKm(issued, 30), withKm(reinstated, 20)]));
    await issue();
    await havePoints(all, 50, 30, 40);
    await withdrawLast();
    await issue();
    await havePoints(all, 30, 30, 40);
  });

  test('an instance of 0.3.0 runs beside a new one', { skip: !city.isPostgres && 'SQLite has one instance' }, async () => {
    const [newer, older] = [0, 1];
    const more = await riders(5);
    const [ann, bo, cy, di, ed] = more;
    const rides = more.map((me) => trip(me, 10, 20));
    const [dropped, back] = [trip(ann, 12, 10), trip(ann, 14, 10)];
    await results(...rides, dropped, back, cancelled(back));
    await issue();
    const unsent = [bo, cy].map((me) => trip(me, 12, 10));
    await results(...unsent);

    use(older);
    const added = trip(ed, 12, 10);
    assert.deepEqual(await results(withKm(rides[0], 30), cancelled(dropped), { ...back, cancelled: false }, added), ['corrected', 'cancelled', 'corrected', 'accepted']);
    await metro.ok('/v1/links/end', { link: bo.links.metro });
    assert.equal((await cy.link('metro', cy.cards.metro)).status, 200);
    await erase(di);
    await issue();
    await havePoints([ann, bo, cy, ed], 40, 20, 30, 30);

    await city.advance(10 * 86_400); // no new instance has run its jobs since
    assert.notDeepEqual(await factsOf(di), []);
    use(newer);
    assert.deepEqual(await metro.runJobs('rides_tidy'), []);
    assert.deepEqual(await factsOf(di), []);
    await readFile(withStatus(more.map((me) => trip(me, 18, 10))));
    await withdrawLast();
    assert.deepEqual(await results(withKm(rides[0], 30), dropped, back, added, rides[2], ...unsent), ['known', 'known', 'known', 'known', 'known', 'not_linked', 'known']);
    await sendsNothing();
    assert.deepEqual(await results(withKm(rides[2], 10), cancelled(added)), ['corrected', 'cancelled']);
    await issue();
    await havePoints([ann, bo, cy, ed], 40, 20, 20, 20);
  });
}

function fromFacts() {
  const deliveries = async () => (await metro.ok('/v1/deliveries')).data;
  const summary = (rows) => rows.map(({ delivery, name, state, balance }) => ({ delivery, name, state, balance }));
  let all, files, correction, waiting, listed;

  test('the release fills its database', async () => {
    await metro.stop();
    writeStations();
    await start(released, 'metro-gates');
    all = await riders(3);
    const [ann, bo, cy] = all;
    files = [gateFile(gateRide(ann, 10, 30), enters(bo, '20:00')), gateFile(gateRide(bo, 10, 30)), gateFile(gateRide(ann, 10, 10))];
    await readFile(files[0]);
    await readFile(files[1]);
    await issue();
    await withdrawLast();
    await readFile(files[2]);
    correction = await lastDelivery();
    await issue();
    await readFile(gateFile(gateRide(cy, 10, 10)));
    waiting = await send();
    await readFile(gateFile(gateRide(cy, 12, 20)));
    await havePoints(all, 10, 0, 0);
    listed = summary(await deliveries());
    assert.equal(listed.length, 5);
    if (city.isPostgres) await start(released, 'metro-gates', 1);
  });

  test('deliveries carry over, an open entry finds its exit, and nothing is sent twice', async () => {
    await start(city.gatewayProgram, 'metro-gates');
    assert.deepEqual(summary(await deliveries()), listed);
    await readFile(gateFile(leaves(all[1], '20:30', 20)));
    await attest(waiting[0]);
    assert.equal((await issue()).reduce((sum, batch) => sum + batch.count, 0), 2);
    await havePoints(all, 10, 20, 30);
  });

  test("the same files change nothing, and the release's correction can be withdrawn", async () => {
    for (const text of files) await readFile(text);
    await sendsNothing();
    await metro.ok(`/v1/deliveries/${correction.delivery}/withdraw`, {});
    await issue();
    await havePoints(all, 30, 20, 30);
  });

  // SQLite has one instance.
  for (const [name, one, other] of city.isPostgres ? [['a released', 0, 1], ['a new', 1, 0]] : []) {
    test(`${name} instance pairs, withdraws and erases what the other stored`, async () => {
      use(one);
      const [ann, bo] = await riders(2);
      await readFile(gateFile(enters(ann, '20:00'), gateRide(bo, 10, 10)));
      await readFile(gateFile(gateRide(ann, 10, 30)));
      await issue();
      await havePoints([ann, bo], 30, 10);
      assert.notDeepEqual(await factsOf(bo), []);

      use(other);
      await withdrawLast();
      await readFile(gateFile(leaves(ann, '20:30', 20)));
      await erase(bo);
      await issue();
      await havePoints([ann], 20);
      assert.deepEqual(await factsOf(bo), []);
      use(one);
      await sendsNothing();
    });
  }
}

describe(`an upgrade from ${storesFacts ? '0.4.0' : '0.3.0'}`, () => {
  (storesFacts ? fromFacts : fromRides)();

  test('the upgrade has opened no recovery', async () => {
    assert.match(await metro.run('recover -c 0.toml'), /No recovery is open/);
    assert.doesNotMatch(metro.log(), /went_back|diverged/);
  });
});
