// A file's way is interrupted at each of its commits: a trigger fails that transaction, and the gateway is killed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, beforeEach, describe, test } from 'node:test';
import { city, fresh, launch, metro, until, wallet } from './city.mjs';
import { enters, factsOf, gateFile, gateRide, lastDelivery, writeStations } from './gates.mjs';
import { assertNoTrace, deliver, havePoints, inbox, inboxFiles, issue, newCard, riders } from './providing.mjs';

/** Returns a function that drops the trigger. */
async function trigger(event, table, condition = '1 = 1', action = "RAISE EXCEPTION 'interrupted'") {
  const head = `CREATE TRIGGER interrupt BEFORE ${event} ON ${table} FOR EACH ROW WHEN (${condition})`;
  await metro.sql(city.isPostgres
    ? `CREATE FUNCTION interrupt() RETURNS trigger AS 'BEGIN ${action.replaceAll("'", "''")}; RETURN NEW; END' LANGUAGE plpgsql; ${head} EXECUTE FUNCTION interrupt()`
    : `${head} BEGIN SELECT RAISE(ABORT, 'interrupted'); END`);
  return () => metro.sql(city.isPostgres ? 'DROP FUNCTION interrupt CASCADE' : 'DROP TRIGGER interrupt');
}

async function killAt(commit, request) {
  const drop = await trigger(...commit);
  const reply = await request();
  await metro.kill();
  await drop();
  assert.ok(reply.status >= 500 || reply.body.failed?.length, `${commit} was not reached: ${reply.text}`);
}

const readInbox = () => metro.post('/v1/jobs', { jobs: ['rides_inbox'] });
const switchingOn = ['UPDATE', 'deliveries', "NEW.state = 'live'"];
const deriving = ['INSERT', 'rides'];
const named = async (name) => (await metro.ok('/v1/deliveries')).data.filter((each) => each.name === name);

describe('interrupted deliveries', () => {
  // No round of jobs repairs anything before the kill.
  beforeEach(() => (writeStations(), metro.restart({ round_ms: 3_600_000, rides: { map: 'metro-gates' } })));
  afterEach(async () => {
    await issue();
    await city.reset();
  });

  test('a kill at any commit of a file or a decision loses and doubles nothing', async () => {
    const all = await riders(1);
    const stranger = { cards: { metro: newCard() } };
    const counting = (name) => ['INSERT', 'counters', `NEW.name = '${name}'`];
    const commits = [['INSERT', 'deliveries'], ['INSERT', 'fact_days'], switchingOn, deriving, counting('rides_not_linked'), counting('ride_files')];
    for (const [n, commit] of commits.entries()) {
      const name = `commit-${n}.csv`;
      await killAt(commit, () => (deliver(gateFile(gateRide(all[0], 10 + n, 10), gateRide(stranger, 10 + n, 10)), name), readInbox()));
      await metro.start();
      assert.deepEqual(await metro.runJobs('rides_tidy', 'rides_inbox'), []);
      assert.deepEqual((await named(name)).map((each) => [each.state, each.balance]), [['live', { not_linked: 2, ride: 2 }]], name);
    }
    await issue();
    await havePoints(all, 60);

    const { delivery } = await lastDelivery(); // which was read twice
    for (const [verb, commit, km] of [['withdraw', ['UPDATE', 'deliveries'], 60], ['withdraw', deriving, 50], ['accept', switchingOn, 50], ['accept', deriving, 60]]) {
      await killAt(commit, () => metro.post(`/v1/deliveries/${delivery}/${verb}`, {}));
      await metro.start();
      await issue();
      await havePoints(all, km);
    }
    await assertNoTrace([stranger.cards.metro]);
  });

  test('a half-read file that never comes again leaves no trace', async () => {
    const [ann] = await riders(1);
    await killAt(switchingOn, () => (deliver(gateFile(gateRide(ann, 10, 10)), 'half.csv'), readInbox()));
    const [{ id }] = await metro.sql("SELECT id FROM deliveries WHERE state = 'reading' ORDER BY id DESC");
    assert.notDeepEqual(await factsOf(ann), []);
    fs.rmSync(`${inbox}/half.csv`);
    await metro.start();
    assert.deepEqual(await issue(), []);
    assert.deepEqual([await factsOf(ann), await named('half.csv'), await metro.sql(`SELECT n FROM delivery_counts WHERE delivery = ${id}`)], [[], [], []]);
  });

  test('riders who leave while a file is read leave no trace', async () => {
    const all = await riders(3);
    const [ann, bo] = all;
    // PostgreSQL holds the page's transaction open. SQLite has one writer, so there they leave between two commits.
    const drop = await (city.isPostgres ? trigger('INSERT', 'fact_days', '1 = 1', 'PERFORM pg_sleep(0.5)') : trigger(...switchingOn));
    deliver(gateFile(...all.map((me) => [...gateRide(me, 10, 10), enters(me, '12:00')])), 'leaving.csv');
    const reading = readInbox();
    await (city.isPostgres ? until(async () => (await named('leaving.csv')).length) : reading);
    await until(async () => (await metro.post('/v1/links/end', { link: bo.links.metro, withdraw: true })).status === 200);
    await ann.wallet.erase();
    await wallet.runJobs();
    await until(async () => (await metro.sql(`SELECT id FROM links WHERE id = '${ann.links.metro}' AND erased > 0`)).length);
    await reading;
    assert.deepEqual([await factsOf(ann), await factsOf(bo)], [[], []]);
    await drop();
    await issue();
    const rides = await metro.sql(`SELECT tag FROM rides WHERE link IN ('${ann.links.metro}', '${bo.links.metro}')`);
    assert.deepEqual([await factsOf(ann), await factsOf(bo), rides], [[], [], []]);
    await havePoints(all.slice(1), 0, 10);
  });

  test('a clock that jumps 200 days ahead while the inbox is read loses no file', async () => {
    const all = await riders(1);
    await metro.stop();
    const clock = `${city.folder}/${fresh()}.clock`;
    fs.copyFileSync(`${city.folder}/clock`, clock);
    const setLead = (days) => {
      const lead = fs.readFileSync(`${city.folder}/clock`).readBigInt64LE() + BigInt(days * 86_400) * 1_000_000_000n;
      fs.writeFileSync(clock, new BigInt64Array([lead]), { flag: 'r+' });
    };
    for (let n = 0; n < 8; n++) deliver(gateFile(gateRide(all[0], 11 + n, 10)));
    const wrong = launch(city.gatewayProgram, ['run'], { cwd: metro.folder, env: { ...city.env, TANJI_TEST_CLOCK: clock } });
    const watcher = fs.watch(inbox, () => setLead(200)); // when the first file is deleted
    await until(() => wrong.output.includes("ahead of the node's"));
    watcher.close();
    wrong.kill();
    await wrong.ended;
    await metro.start();
    await issue();
    await havePoints(all, 80);
    assert.deepEqual(inboxFiles(), []);
  });
});
