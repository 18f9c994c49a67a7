// A gateway notices that its database or the ledger went back, and mistakes nothing else for that.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, describe, test } from 'node:test';
import { Proxy, request, until } from '../http.mjs';
import { env, folder, fresh, isPostgres, port } from '../machine.mjs';
import {
  DAY, HOUR, advance, alarms, backUpNode, batches, cafe, certco, city, found, gateways, metro, night, node, now, ok, person,
  report, ride, startNode, stopNode, successor, tanji,
} from './world.mjs';

await found();
const customer = await person();
await report(ride(customer, 70));
await night();

/** Returns a function that counts the alarms of a kind since this call. */
function watchAlarms(gateway) {
  const from = gateway.log().length;
  return (kind) => gateway.log().slice(from).split(`alarm ${kind}:`).length - 1;
}

async function assertNoRecovery(gateway) {
  const { database, ledger } = await gateway.recover();
  assert.deepEqual({ database, ledger }, { database: null, ledger: null });
}

const readiness = (gateway) => Promise.all(gateway.instances.map(async ({ url }) => (await request(`${url}/readyz`)).status));
const untilReadyz = (gateway, status) => until(async () => (await readiness(gateway)).every((each) => each === status));
const sell = (order) => cafe.call('/v1/redemptions/confirm', { code: order.code }, order.id);
const stateOf = async (order) => ok(await customer.read(`/v1/redemptions/${order.id}`)).state;
const write = async (instance) => ok(await metro.call('/v1/link-tickets', { card: `68${now()}7` }, fresh(), { instance }));
const lostSales = (status) => status.lost.flatMap((line) => /redemption.confirm (\w+)/.exec(line)?.[1] ?? []);
const problem = (status, code) => ({ status, body: { code, detail: code } });
/** Each instance checks the ledger before it runs a job. */
const checkLedger = (gateway) => Promise.all(gateway.instances.map(() => gateway.jobs('clock')));

describe('the database', () => {
  test('a restored backup opens one recovery, from the time of the copy', async () => {
    const raised = watchAlarms(metro);
    const before = Math.floor(now() / 1000);
    const backup = await metro.backup();
    await advance(HOUR);
    await write();
    await metro.stop();
    await metro.restore(backup);
    const { from, until: detected } = (await metro.finish()).database;
    assert.ok(from >= before && detected >= from + 3600, `${before} ${from} ${detected}`);
    await metro.restart();
    await assertNoRecovery(metro);
    assert.equal(raised('database_went_back'), 0, '`check` has raised it');
  });

  for (const instance of metro.instances.keys()) {
    test(`one lost write of instance ${instance} opens a recovery before its next request`, async () => {
      const raised = watchAlarms(metro);
      const standby = await metro.standby();
      await write(instance);
      await metro.failOver(standby);
      for (let n = 0; n < 3; ++n) await write(1 - instance);
      await write(instance);
      assert.equal((await metro.sql("SELECT * FROM marks WHERE name = 'recovery.database' AND value <> ''")).length, 1);
      await metro.finish();
      assert.equal(raised('database_went_back'), 1);
    });
  }

  test('an instance that starts after the recovery does not open it again', async () => {
    const standby = await metro.standby();
    await write(1);
    await write(0);
    await metro.stop();
    await metro.database.restore(standby);
    assert.ok((await metro.finish()).database);
    await metro.start();
    await assertNoRecovery(metro);
  });

  test('a restore under open connections is noticed', async () => {
    const raised = watchAlarms(metro);
    await write();
    await metro.sql('UPDATE write_counters SET n = n - 1');
    await write();
    await until(() => raised('database_went_back'));
    await metro.finish();
  });

  test('a batch that the running gateway did not send warns of a stolen key', async () => {
    await report(ride(await person(), 10));
    await night();
    // As if a thief had sent it: the database has no trace of the batch, but has lost no write.
    const { id } = (await batches()).at(-1);
    const probed = async () => parseInt((await metro.sql("SELECT value FROM marks WHERE name = 'probe'"))[0].value);
    await until(async () => (await probed()) > now() / 1000 - 60); // or `recover` takes the moved clock for an outage
    for (const rows of ['outbox WHERE id', 'rides WHERE batch', 'ride_batches WHERE id']) await metro.sql(`DELETE FROM ${rows} = '${id}'`);
    assert.match((await metro.finish()).found.join(), /the key is stolen/);
  });

  test('an outage is only an alarm, and counters of ended processes are deleted', async () => {
    const raised = watchAlarms(metro);
    const writers = async () => (await metro.sql("SELECT writer FROM write_counters WHERE writer <> 'floor'")).map((row) => row.writer);
    await metro.kill();
    const old = await writers();
    await advance(8 * DAY);
    await metro.start();
    assert.deepEqual(await metro.jobs(), []);
    assert.ok(old.length > 0);
    assert.deepEqual((await writers()).filter((each) => old.includes(each)), []);
    await assertNoRecovery(metro);
    assert.equal(raised('gateway_was_away'), 1);
    assert.doesNotMatch(metro.log(), /gateway_was_away: .*recover/);
  });

  test('a machine that was paused reconciles again before it sends, and raises an alarm', async () => {
    const proxy = await metro.proxy();
    const rider = await person();
    await report(ride(rider, 10));
    delete env.TANJI_TEST_TIME_PASSES; // its uptime does not follow the clock
    await metro.restart();
    env.TANJI_TEST_TIME_PASSES = '1';
    const raised = watchAlarms(metro);
    proxy.intercept = async (asked, forward) => {
      const reply = await forward();
      if (asked.path.includes('dry_run')) {
        proxy.reset();
        await advance(HOUR);
      }
      return reply;
    };
    assert.deepEqual(await metro.jobs('rides_send'), []);
    const methods = proxy.seen.filter((each) => each.path.startsWith('/v1/activities?')).map((each) => each.method);
    assert.match(methods.join(), /^GET,.*POST/);
    await until(() => raised('gateway_was_away'));
    await metro.restart({ nodes: [node] });
    await night();
    assert.equal(await rider.points(), 467);
  });

  test('a new signing key opens no recovery', async () => {
    await metro.tool('init --member metro --key second.key');
    await tanji(`key add ${metro.folder}/second.request.json --key metro/member/metro.key`);
    await metro.restart({ key: 'second.key' });
    await assertNoRecovery(metro);
  });

  test('a failover without loss opens no recovery', async () => {
    await metro.stop();
    await metro.database.restore(await metro.standby());
    await metro.start();
    await write();
    if (isPostgres) await metro.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'metro' AND pid <> pg_backend_pid()");
    await until(async () => (await checkLedger(metro)).flat().length === 0);
    await assertNoRecovery(metro);
  });

  test('a file that cannot be read or written does not stop the gateway', async () => {
    const raised = watchAlarms(metro);
    const file = `${folder}/${metro.folder}/gateway.counters`;
    await metro.stop();
    fs.writeFileSync(file, '{"cut of');
    fs.mkdirSync(`${file}.part`);
    await metro.start();
    await write();
    await until(() => raised('counters_unsaved'));
    assert.match(metro.log(), /gateway.counters cannot be read/);
    fs.rmdirSync(`${file}.part`);
    await assertNoRecovery(metro);
  });

  test('a missing database is replaced only after `recover --begin`', async () => {
    await cafe.loseDatabase();
    for (const words of ['run', 'check', 'recover']) assert.match(await cafe.tool(words, { status: 2 }), /restore a backup.*recover --begin/);
    if (isPostgres) assert.doesNotMatch(await cafe.database.dump(), /CREATE TABLE/);
    else assert.ok(!fs.existsSync(cafe.database.address));
    assert.equal((await cafe.recover('--begin')).database.from, 0);
    await cafe.start();
    await cafe.finish();
  });
});

describe('three nodes', () => {
  const nodes = [];
  /** Changes the successful answers of a node on these paths. */
  const lie = (liar, paths, change) => {
    liar.intercept = async (asked, forward) => {
      const reply = await forward();
      return paths.test(asked.path) && reply.status === 200 ? change(reply, asked) : reply;
    };
  };
  const answer = (body) => ({ status: 200, body });
  const stored = async () => [await metro.sql('SELECT * FROM rides ORDER BY tag'), await batches(), await customer.points()];
  afterEach(() => nodes.forEach((each) => each.reset()));

  test('untrusted nodes that lag or are down raise no alarm', async () => {
    while (nodes.length < 3) nodes.push(await Proxy.start(port(), () => node));
    await metro.restart({ nodes: nodes.map((each) => each.url) });
    const raised = watchAlarms(metro);
    const old = await request(`${node}/log/checkpoint`);
    await advance(1000);
    await checkLedger(metro);
    lie(nodes[2], /^\/log\//, (_, { path }) => (path === '/log/checkpoint' ? old : problem(404, 'not_found')));
    nodes[1].down = true;
    assert.deepEqual(await metro.jobs(), []);
    assert.ok(nodes[2].seen.some((each) => each.status === 404));
    await assertNoRecovery(metro);
    assert.equal(raised('node_diverged') + raised('ledger_diverged'), 0);
  });

  const lies = {
    hides: () => null,
    rejects: (batch) => ({ ...batch, state: 'rejected', issued_at: null }),
    invents: (batch) => ({ ...batch, id: fresh() }),
  };
  for (const [name, change] of Object.entries(lies)) {
    test(`an untrusted node that ${name} batches changes nothing`, async () => {
      const before = await stored();
      for (const liar of nodes.slice(1)) {
        lie(liar, /^\/v1\/activities(\?|\/\w+$)/, ({ body }) => {
          if (body.data) return answer({ ...body, data: body.data.map(change).filter(Boolean) });
          return change(body) ? answer(change(body)) : problem(404, 'not_found');
        });
        assert.deepEqual(await metro.jobs(), []);
        liar.reset();
      }
      assert.deepEqual(await stored(), before);
      await assertNoRecovery(metro);
    });
  }

  test('without trusted_nodes, rides wait for the first node', async () => {
    const rider = await person();
    await report(ride(rider, 10));
    nodes[0].down = true;
    await night();
    assert.equal(await rider.points(), 0);
    nodes[0].down = false;
    await night();
    assert.equal(await rider.points(), 467);
  });

  test('a node with another root is avoided until it has the right one', async () => {
    await metro.restart({ trusted_nodes: nodes.map((each) => each.url) });
    const raised = watchAlarms(metro);
    lie(nodes[0], /^\/log\//, ({ text }) => answer(text.replace(/^\S{43}=$/m, `${'A'.repeat(43)}=`)));
    await checkLedger(metro);
    const isUsed = async () => {
      nodes[0].seen = [];
      assert.deepEqual(await metro.jobs(), []);
      return nodes[0].seen.some((each) => each.path.startsWith('/v1/activities?'));
    };
    assert.equal(await isUsed(), false);
    assert.equal(raised('node_diverged'), 1);
    assert.match(await metro.tool(`recover --ledger ${city.ledger}`, { status: 2 }), /still has all entries/);
    nodes[0].reset();
    assert.equal(await isUsed(), true);
    await assertNoRecovery(metro);
    await metro.restart({ nodes: [node] });
  });
});

describe('the ledger', () => {
  test('after a successor, lost and unsent sales execute again without a restart', async () => {
    const proxy = await cafe.proxy();
    const [kept, unanswered, lost, unsent] = await Promise.all([1, 2, 3, 4].map(() => customer.reserve()));
    const first = ok(await sell(kept));
    const isCommand = ({ method, path }) => method === 'POST' && !path.includes('dry_run');
    const isOf = (order, asked) => isCommand(asked) && Buffer.from(JSON.parse(asked.text).payload, 'base64').includes(order.id);
    proxy.intercept = async (asked, forward) => {
      const reply = isOf(unsent, asked) ? null : await forward();
      return isOf(unanswered, asked) ? null : reply;
    };
    assert.equal((await sell(unanswered)).body.code, 'outcome_unknown');
    await backUpNode();
    ok(await sell(lost));
    assert.equal((await sell(unsent)).body.code, 'outcome_unknown');
    await successor({ restart: false });
    proxy.reset();
    await checkLedger(cafe);

    assert.deepEqual(ok(await sell(kept)), first);
    for (const order of [unanswered, lost, unsent]) {
      assert.equal((await stateOf(order)) === 'confirmed', order === unanswered);
      ok(await sell(order));
      assert.equal(await stateOf(order), 'confirmed');
    }
    assert.deepEqual(lostSales(await cafe.recover()), [lost.id]);
    await until(() => alarms('cafe').some((line) => line.includes('the ledger went back')));
    for (const each of gateways) await each.finish();
  });

  test('a successor waits for `recover --ledger`', async () => {
    const raised = watchAlarms(cafe);
    const order = await customer.reserve();
    await backUpNode();
    await successor({ restart: false, accepting: gateways.filter((each) => each !== cafe) });
    await checkLedger(cafe);
    assert.equal((await sell(order)).status, 503);
    assert.deepEqual([raised('ledger_diverged'), raised('ledger_went_back')], [1, 0]);
    assert.match(await cafe.tool('recover', { status: null }), /recover --ledger ID/);

    await cafe.recover(`--ledger ${city.ledger}`);
    await untilReadyz(cafe, 200);
    ok(await sell(order));
    for (const each of gateways) await each.finish();
  });

  test('an older copy of the node, which lacks one sale, stops the gateway until `recover --ledger`', async () => {
    const proxy = await cafe.proxy();
    const [raised, raisedAtCertco] = [cafe, certco].map(watchAlarms);
    const [kept, lost] = [await customer.reserve(), await customer.reserve()];
    const first = ok(await sell(kept));
    const data = `${folder}/${city.data}`;
    await stopNode('SIGTERM');
    fs.cpSync(data, `${data}-copy`, { recursive: true });
    await startNode();
    await assertNoRecovery(cafe);
    assert.match(await cafe.tool(`recover --ledger ${city.ledger}`, { status: 2 }), /no node has another history/);

    // No checkpoint covers the sale, and the log has grown past it when the gateway next looks.
    proxy.intercept = (asked, forward) => (asked.path.startsWith('/log/') ? null : forward());
    ok(await sell(lost));
    await cafe.kill();
    for (const each of gateways) if (each.isUp()) await checkLedger(each);
    await stopNode();
    fs.rmSync(data, { recursive: true });
    fs.renameSync(`${data}-copy`, data);
    await startNode();
    for (let n = 0; n < 3; ++n) await advance(1000);
    proxy.reset();
    await cafe.start();
    await untilReadyz(cafe, 503);
    assert.equal((await sell(lost)).status, 503);
    assert.match(await cafe.tool('recover', { status: null }), RegExp(`recover --ledger ${city.ledger}`));
    assert.equal(raised('ledger_diverged'), 1);
    assert.deepEqual(proxy.seen.filter((each) => each.method === 'POST'), []);
    await until(() => raisedAtCertco('ledger_diverged'));
    await untilReadyz(certco, 503);

    const status = await cafe.recover(`--ledger ${city.ledger}`);
    assert.deepEqual(lostSales(status), [lost.id]);
    await untilReadyz(cafe, 200);
    assert.deepEqual(ok(await sell(kept)), first);
    ok(await sell(lost));
    assert.equal(await stateOf(lost), 'confirmed');

    await cafe.finish();
    for (const each of gateways.filter((other) => other !== cafe)) {
      await each.tool(`recover --ledger ${city.ledger} --finish --yes`);
      await untilReadyz(each, 200);
    }
  });
});
