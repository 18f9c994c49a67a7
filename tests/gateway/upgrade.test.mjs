// The metro's gateway begins as the last release, among new peers (tests/end_to_end/gateway_upgrade.sh).
// The tests build on each other.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { describe, test } from 'node:test';
import { city, launch, metro, until, wallet } from './city.mjs';
import { enters, factsOf, gateFile, gateRide, lastDelivery, leaves, readFile, writeStations } from './gates.mjs';
import { attest, havePoints, issue, riders, send } from './providing.mjs';

const released = `${process.env.TANJI_RELEASED}/tanji-gateway`;
const instances = [...metro.instances];
const running = [];

/** Replaces one instance, and sends all requests to it. Its jobs run only at its start, and on request. */
async function start(program, n = 0) {
  running[n]?.kill();
  await running[n]?.ended;
  const settings = fs.readFileSync(`${metro.folder}/gateway.toml`, 'utf8')
    .replace(`:${instances[0].port}"`, `:${instances[n].port}"`).replace('"round_ms" = 1000', '"round_ms" = 3600000').replace('map.toml', 'metro-gates');
  fs.writeFileSync(`${metro.folder}/${n}.toml`, settings, { mode: 0o600 });
  const child = (running[n] = launch(program, ['run', '-c', `${n}.toml`], { cwd: metro.folder, log: `${metro.folder}/gateway.log` }));
  await until(() => child.output.includes('listening on') || child.exitCode !== null);
  assert.match(child.output, /listening on/);
  use(n);
}

const use = (n) => void (metro.instances = [instances[n]]);
const withdrawLast = async () => metro.ok(`/v1/deliveries/${(await lastDelivery()).delivery}/withdraw`, {});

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

describe('an upgrade from the last release', () => {
  const deliveries = async () => (await metro.ok('/v1/deliveries')).data;
  const summary = (rows) => rows.map(({ delivery, name, state, balance }) => ({ delivery, name, state, balance }));
  let all, files, correction, waiting, listed;

  test('the release fills its database', async () => {
    await metro.stop();
    writeStations();
    await start(released);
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
    if (city.isPostgres) await start(released, 1);
  });

  test('the release and a new operator end links at each other, and agree on the others', async () => {
    const [leaver, removed] = await riders(2);
    assert.equal((await leaver.ask(`/links/${leaver.links.metro}/end`, {})).status, 200);
    await metro.ok('/v1/links/end', { card: removed.cards.metro, until: Math.floor(Date.now() / 1000) });
    for (const [gateway, table] of [[wallet, 'user_links'], [metro, 'links']]) {
      assert.deepEqual(await gateway.runJobs('endings'), []);
      const ended = () => gateway.sql(`SELECT id, reason FROM ${table} WHERE ended IS NOT NULL ORDER BY reason`);
      await until(async () => (await ended()).length >= 2);
      assert.deepEqual(await ended(), [{ id: removed.links.metro, reason: 'provider' }, { id: leaver.links.metro, reason: 'user' }]);
      assert.doesNotMatch(gateway.log(), /endings_unknown|links_lost/);
    }
  });

  test('deliveries carry over, an open entry finds its exit, and nothing is sent twice', async () => {
    await start(city.gatewayProgram);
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

  test('the upgrade has opened no recovery', async () => {
    assert.match(await metro.run('recover -c 0.toml'), /No recovery is open/);
    assert.doesNotMatch(metro.log(), /went_back|diverged/);
  });
});
