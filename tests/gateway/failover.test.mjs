// PostgreSQL's ordinary troubles under load: a long lock wait, a full pooler, a proxy that hangs, a slow line, a
// lost synchronous standby, and a failover from a primary that hangs. No gateway restarts, and every ride and sale
// counts once.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { chat, city, fresh, lacks, launch, metro, request, run, shop, until, wallet } from './city.mjs';
import { postmaster, psql, server, sqlite, startPooler } from './databases.mjs';
import { person, ride } from './people.mjs';
import { issue, riders } from './providing.mjs';

const gateways = [wallet, metro, shop];
const restock = async () => (await shop.post('/v1/offers/coffee', { restock: 1 })).status;
const sessions = async (condition) => (await psql('postgres', `SELECT pid FROM pg_stat_activity WHERE ${condition}`)).split('\n').filter(Boolean);
const readiness = (all) => Promise.all(all.flatMap(({ instances }) => instances).map(async ({ url }) => (await request(`${url}/readyz`)).status));
const becomeReady = () => until(async () => (await readiness(gateways)).every((status) => status === 200));

/** @returns {Promise<{ended: Promise<string>}>} once the shop's outbox is locked */
async function lockOutbox(seconds) {
  const ended = psql('shop', `BEGIN; LOCK TABLE outbox; SELECT pg_sleep(${seconds}); COMMIT`);
  await until(async () => (await sessions("wait_event = 'PgSleep'")).length);
  return { ended };
}

/** Reports rides and sells before, during and after `trouble`, and then compares the points. @returns {Promise<void>} */
async function workThrough(context, trouble) {
  const [[rider], buyer] = [await riders(1), await person({ cards: [], points: 3000 })];
  const [before, rounds] = [await buyer.points(), 8];
  const succeed = (gateway, path, body, idempotencyKey = fresh()) => until(async () => (await gateway.post(path, body, { idempotencyKey })).status === 200);
  let done = 0;
  const work = async () => {
    for (; done < rounds; done++) {
      const rides = [ride(rider.cards.metro, 10_000, Date.now() - (done + 1) * 7_200_000)];
      const { code } = await buyer.buy();
      await Promise.all([succeed(metro, '/v1/rides', { rides }), succeed(shop, '/v1/redemptions/confirm', { code })]);
    }
  };
  const working = work();
  await until(() => done >= 2);
  await trouble();
  const since = performance.now();
  await working;
  await becomeReady();
  context.diagnostic(`all work was done, and all instances were ready, after ${Math.round((performance.now() - since) / 1000)} s`);
  await until(async () => (await metro.post('/v1/jobs', {})).body.failed?.length === 0);
  await issue();
  assert.deepEqual([await rider.points(), before - (await buyer.points())], [467 * rounds, 200 * rounds]);
  assert.doesNotMatch(gateways.flatMap(({ member }) => chat.of(member)).join('\n'), /lacks writes/);
}

/** @returns {Promise<{port: number, start: () => Promise<void>, stop: () => Promise<void>}>} a running synchronous standby */
async function addStandby() {
  const [bin, data, { options }] = [process.env.TANJI_POSTGRESQL, `${city.folder}/standby`, postmaster];
  fs.mkdirSync(data, { mode: 0o700 });
  if (options.uid) fs.chownSync(data, options.uid, options.gid);
  await run(`${bin}/pg_basebackup`, ['-D', data, '-R', '-c', 'fast', '--no-sync'], options);
  const settings = ['listen_addresses=127.0.0.1', 'unix_socket_directories=', 'max_connections=400', 'fsync=off'].flatMap((each) => ['-c', each]);
  const standby = { port: city.port() };
  standby.start = async () => {
    const child = launch(`${bin}/postgres`, ['-D', data, '-p', standby.port, ...settings], { ...options, lastSignal: 'SIGQUIT' });
    standby.stop = () => (child.kill('SIGINT'), child.ended);
    await until(async () => (await psql('postgres', 'SELECT sync_state FROM pg_stat_replication')) === 'sync\n');
  };
  await psql('postgres', "ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()");
  await standby.start();
  return standby;
}

describe('database troubles', () => {
  test('a long wait for a lock keeps its sessions', async () => {
    await shop.start();
    const { ended } = await lockOutbox(35);
    const waiting = await until(async () => (await sessions("wait_event_type = 'Lock'"))[0]);
    assert.equal(await restock(), 200);
    await ended;
    assert.deepEqual(await sessions(`pid = ${waiting}`), [waiting]);
  });

  test('two busy instances leave a default PgBouncer room for a backup', { skip: lacks('pgbouncer') }, async (context) => {
    await shop.restart({ database: `${await startPooler(context, [['shop', 'shop', 'session']])}/shop` });
    const { ended } = await lockOutbox(8);
    assert.deepEqual(await Promise.all(Array.from({ length: 30 }, restock)), Array(30).fill(200));
    await ended;
    await shop.run('backup --to pooled');
    assert.match(fs.readdirSync(`${shop.folder}/pooled`).join(), /\.sql/);
    await shop.restart();
  });

  test('sessions behind a hanging proxy are replaced, and lose their locks', async (context) => {
    const [at, sockets] = [city.port(), []];
    const proxy = net.createServer({ noDelay: true }, (client) => {
      const real = net.connect({ port: new URL(server).port, host: '127.0.0.1', noDelay: true });
      sockets.push(client.on('error', () => {}), real.on('error', () => {}));
      client.pipe(real).pipe(client);
    });
    await once(proxy.listen(at, '127.0.0.1'), 'listening');
    context.after(() => (proxy.close(), sockets.forEach((each) => each.destroy())));
    for (const each of [metro, shop]) await each.restart({ database: `postgresql://tanji@127.0.0.1:${at}/${each.member}` });
    const revise = () => shop.post('/v1/offers/coffee', { refund_days: 7 });
    await workThrough(context, async () => {
      await lockOutbox(3);
      const stuck = revise(); // holds the lock of all offers
      await until(async () => (await sessions("wait_event_type = 'Lock' AND query LIKE 'SELECT digest%'")).length);
      for (const each of sockets) each.unpipe();
      await stuck;
    });
    for (let instance = 0; instance < 2; instance++) await until(async () => (await revise()).status === 200);
  });

  test('a move through a tunnel survives a slow line, on which the sender sees no progress', async (context) => {
    const [at, rows, bytesPerMs] = [city.port(), 15_000, 50];
    const tunnel = net.createServer((client) => {
      const real = net.connect(new URL(server).port, '127.0.0.1');
      let line = Promise.resolve();
      const send = (bytes) => (line = line.then(() => sleep(bytes.length / bytesPerMs)).then(() => real.write(bytes)));
      client.on('data', send).on('error', () => {}).on('close', () => line.then(() => real.end()));
      real.on('error', () => {}).pipe(client);
    });
    await once(tunnel.listen(at, '127.0.0.1'), 'listening');
    context.after(() => tunnel.close());
    const settings = fs.readFileSync(`${shop.folder}/gateway.toml`, 'utf8').replace(/^"database" = .*/m, 'database = "slow.sqlite"');
    fs.cpSync(shop.folder, `${shop.folder}-slow`, { recursive: true, filter: (path) => !path.includes('counters') });
    const tool = (words) => run(city.gatewayProgram, words, { cwd: `${shop.folder}-slow` });
    fs.writeFileSync(`${shop.folder}-slow/gateway.toml`, settings);
    await tool('check');
    await sqlite(`${shop.folder}-slow/slow.sqlite`).sql(`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
      INSERT INTO nonces SELECT hex(randomblob(32)), 1 FROM n`);
    await psql('postgres', 'CREATE DATABASE slow');
    await tool(`move --to postgresql://tanji@127.0.0.1:${at}/slow`);
    assert.equal(Number(await psql('slow', 'SELECT count(*) FROM nonces')), rows);
  });

  let standby;
  test('a commit waits for a lost synchronous standby', async (context) => {
    standby = await addStandby();
    for (const each of gateways) await each.restart({ database: `${server},127.0.0.1:${standby.port}/${each.member}` });
    await workThrough(context, async () => {
      await standby.stop();
      const waiting = await until(async () => (await sessions("wait_event = 'SyncRep'"))[0]);
      await until(async () => (await readiness([shop])).every((status) => status === 503));
      await standby.start();
      assert.deepEqual(await sessions(`pid = ${waiting}`), [waiting]);
    });
  });

  test('gateways and `tanji replica` follow the promotion of a standby while the primary hangs', async (context) => {
    const promoted = `postgresql://tanji@127.0.0.1:${standby.port}`;
    const loader = launch(`${city.programs}/tanji`, ['replica', city.url, `${server},127.0.0.1:${standby.port}/postgres`, '--follow', '--policy', 'ledger/genesis.json']);
    await until(() => loader.output.includes('the replica has'), () => loader.output);
    await workThrough(context, async () => {
      context.after(postmaster.pause());
      await psql('postgres', 'SELECT pg_promote()', promoted);
    });
    await until(() => /does not answer.*following the log again/s.test(loader.output), () => loader.output);
  });
});
