// Wrong clocks, a database that cannot write, a missing node and slow partners: nothing is lost, people hear of
// it once, and only the requests that need the faulty part suffer.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { afterEach, describe, test } from 'node:test';
import { bike, chat, city, fresh, launch, metro, openId, Proxy, shop, until, wallet } from './city.mjs';
import { person, ride } from './people.mjs';
import { publicOperations } from './specification.mjs';

const day = 86_400;
const first = { instance: 0 };
const refusal = ({ status, body }) => `${status} ${body.code}`;
const readiness = (gateway) => gateway.get('/readyz', { as: null, ...first });
const isReady = async (gateway) => (await readiness(gateway)).status === 200;
const heard = (gateway, text) => chat.of(gateway.member).filter((line) => line.includes(text)).length;
const seconds = () => Math.floor(Date.now() / 1000);

const queueLine = (text, due, status = 'NULL') =>
  shop.sql(`INSERT INTO outbox (id, nonce, kind, target, body, handler, note, digest, keeps_refusal, due, status)
    VALUES ('${fresh()}', '', 'chat', '', '{"msgtype":"text","text":{"content":"${text}"}}', '', '{}', '', 1, ${due}, ${status})`);

/** Waits until the shop's instances have checked the node so many more times. */
function checksPass(count) {
  const checks = () => shop.node.seen.filter(({ method, path }) => method === 'GET' && /^\/v1\/commands\/\w+$/.test(path)).length;
  const end = checks() + count * shop.instances.length;
  return until(() => checks() >= end);
}

describe('faults', () => {
  let wrongOne, wrongEnv;

  /** Runs one instance whose clock is ahead of the city's. Returns a function that sets that lead. */
  async function startWithClock(gateway, lead) {
    const file = `${city.folder}/${fresh()}.clock`;
    const cityOffset = fs.readFileSync(`${city.folder}/clock`).readBigInt64LE();
    const setLead = (value) => fs.writeFileSync(file, new BigInt64Array([cityOffset + BigInt(value) * 1_000_000_000n]), { flag: 'r+' });
    fs.writeFileSync(file, '');
    setLead(lead);
    await gateway.start();
    await gateway.stop();
    wrongEnv = { ...city.env, TANJI_TEST_CLOCK: file };
    wrongOne = launch(city.gatewayProgram, ['run'], { cwd: gateway.folder, env: wrongEnv });
    await until(() => wrongOne.output.includes('listening on'));
    return setLead;
  }

  afterEach(async () => {
    wrongOne?.kill();
    await wrongOne?.ended;
    await city.reset();
  });

  test('a gateway that starts with its clock ahead keeps files and rides, and continues when the clock is right', async () => {
    const me = await person({ cards: ['bike'] });
    const stored = async () => (await bike.sql(`SELECT tag FROM rides WHERE link = '${me.links.bike}'`)).length;
    await bike.ok('/v1/rides', { rides: [ride(me.cards.bike, 1000)] });
    const setLead = await startWithClock(bike, 200 * day);
    const [file, waiting] = [`${bike.folder}/inbox/${fresh()}.csv`, ride(me.cards.bike, 2000)];
    fs.writeFileSync(file, `${Object.keys(waiting)}\n${Object.values(waiting)}\n`);

    await until(() => heard(bike, "minutes ahead of the node's, so jobs pause"));
    assert.equal(refusal(await readiness(bike)), '503 clock_wrong');
    for (const [path, body] of [['/v1/jobs', {}], ['/v1/rides', { rides: [waiting] }], ['/v1/links/end', { link: me.links.bike, withdraw: true }]]) {
      assert.equal(refusal(await bike.post(path, body, first)), '503 clock_wrong', path);
    }
    assert.match(await bike.run('jobs', { status: 5, env: wrongEnv }), /clock is more than five minutes ahead/);
    assert.deepEqual([fs.existsSync(file), await stored()], [true, 1]);

    setLead(8 * 3600); // a wrong time zone pauses jobs, but no requests
    await bike.ok('/v1/link-tickets', { card: fresh() }, first);
    assert.deepEqual([await isReady(bike), refusal(await bike.post('/v1/jobs', {}, first))], [true, '503 clock_wrong']);

    setLead(0);
    await until(() => !fs.existsSync(file));
    assert.deepEqual([await stored(), await isReady(bike)], [2, true]);
    await bike.ok('/v1/links/end', { link: me.links.bike, withdraw: true }, first);
  });

  test('sales continue after the clock jumps ahead, and a clock that is behind pauses jobs too', async () => {
    const { code } = await (await person({ cards: [], points: 200 })).buy();
    const setLead = await startWithClock(shop, 0);
    setLead(200 * day);
    assert.equal(refusal(await shop.post('/v1/jobs', {}, first)), '503 clock_wrong');
    assert.equal((await shop.post('/v1/redemptions/confirm', { code }, first)).body.state, 'confirmed');
    setLead(-3600);
    await until(() => heard(shop, "minutes behind the node's"));
    assert.deepEqual([await isReady(shop), refusal(await shop.post('/v1/jobs', {}, first))], [true, '503 clock_wrong']);
  });

  test('gateways that start hours ahead sell, sign up, link and pass on a withdrawal', async () => {
    const { code } = await (await person({ cards: [], points: 200 })).buy();
    await startWithClock(shop, 360);
    assert.equal((await shop.post('/v1/redemptions/confirm', { code }, first)).body.state, 'confirmed');
    wrongOne.kill();
    await wrongOne.ended;

    await startWithClock(wallet, 8 * 3600);
    const stopped = wallet.instances.splice(1);
    try {
      const me = await person();
      const { url, attempt } = await wallet.ok('/v1/logins/begin', { login: 'oidc' }, { as: null });
      const { searchParams: back } = new URL(await openId.authorize(url, fresh()));
      await wallet.ok('/v1/logins', { login: 'oidc', code: back.get('code'), state: back.get('state'), attempt }, { as: null });
      assert.equal((await me.ask(`/links/${me.links.metro}/end`, {})).status, 200);
      const endAt = async (gateway, table) => Number((await gateway.sql(`SELECT ended FROM ${table} WHERE id = '${me.links.metro}'`))[0].ended);
      await until(() => endAt(metro, 'links'));
      assert.ok((await endAt(wallet, 'user_links')) < seconds() + 300);
    } finally {
      wallet.instances.push(...stopped);
    }
  });

  test('marks, messages and details that a wrong clock dated in the future hold up nothing', async () => {
    const [future, tag] = [seconds() + 200 * day, fresh()];
    const mark = async (name) => Number((await shop.sql(`SELECT value FROM marks WHERE name = '${name}'`))[0].value);
    await shop.runJobs('key');
    await shop.ok('/v1/offers/coffee/details', { icon: 'drink' });
    await shop.stop();
    await shop.sql(`UPDATE marks SET value = '${Math.floor(future / day)}' WHERE name = 'daily core key'`);
    await shop.sql(`UPDATE marks SET value = '${future}' WHERE name = 'since'`);
    await shop.sql(`UPDATE offer_details SET signed_ms = ${future * 1000}`);
    await shop.sql("DELETE FROM outbox WHERE kind = 'chat'");
    await queueLine(tag, future);
    for (const text of ['a', 'b', 'c']) await queueLine(text, future, 200);
    await shop.restart({ daily_at: '00:00', chat_lines_a_minute: 3 });
    await until(async () => heard(shop, tag) && (await mark('daily core key')) < seconds() / day + 1 && (await mark('since')) <= seconds());
    await shop.ok('/v1/offers/coffee/details', { icon: 'drink' });
  });

  test('a database that cannot write fails /readyz and raises one alarm, and no line is sent again and again', async () => {
    const triggers = ['INSERT ON marks', 'INSERT ON outbox', 'UPDATE ON outbox'];
    async function refuseWrites(refuses) {
      if (city.isPostgres) {
        return shop.sql(`SET default_transaction_read_only = off; ALTER DATABASE shop SET default_transaction_read_only = ${refuses};
          DO $$ BEGIN PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'shop' AND pid <> pg_backend_pid(); END $$`);
      }
      for (const [n, event] of triggers.entries()) {
        await shop.sql(refuses ? `CREATE TRIGGER full_${n} BEFORE ${event} BEGIN SELECT RAISE(ABORT, 'disk is full'); END` : `DROP TRIGGER full_${n}`);
      }
    }
    const tag = fresh();
    await shop.restart({ retry_seconds: Array(200).fill(1) });
    chat.errcode = 45009;
    await queueLine(tag, 0);
    await refuseWrites(true);
    try {
      chat.errcode = 0;
      await until(async () => !(await isReady(shop)));
      const { body } = await readiness(shop);
      assert.deepEqual([body.code, body.ready, body.detail], ['database_unavailable', false, 'the database cannot store data']);
      await until(() => heard(shop, 'the database cannot store data: '));
      await checksPass(5);
      assert.equal(heard(shop, 'the database cannot store data: '), shop.instances.length);
      assert.ok(heard(shop, tag) <= shop.instances.length);
      await shop.stop(); // the next process must still report the end
    } finally {
      await refuseWrites(false);
    }
    await shop.start();
    await until(async () => (await isReady(shop)) && heard(shop, tag));
    await until(() => heard(shop, '✓ the alarm database_failing has ended') === shop.instances.length);
  });

  test('each outage of the node fails /readyz and gets two lines, and the jobs that fail in it get none', async () => {
    await bike.start();
    const earlier = chat.of('bike').length;
    const lines = () => chat.of('bike').slice(earlier).filter((line) => /no node serves|node_missing|the job/.test(line));
    const voters = ['city', 'metro', 'bus', 'bank'].map((member, n) => ({ member, voter: true, answers: n < 2 }));
    const outages = {
      'no response': () => null,
      'the ledger has lost its quorum, because 2 of 4 voters do not answer (bus, bank)': ({ path }) =>
        path === '/v1/cluster' ? { status: 200, body: { data: voters } } : { status: 503, body: { code: 'no_leader' } },
    };
    for (const [cause, answer] of Object.entries(outages)) {
      const before = lines().length;
      bike.node.intercept = answer;
      assert.deepEqual(await bike.runJobs('key'), ['key']);
      await until(() => lines().length > before);
      assert.ok(lines()[before].includes(`⚠ no node serves the gateway: ${cause}`), lines()[before]);
      assert.equal(refusal(await readiness(bike)), '503 node_unavailable');
      bike.node.intercept = null;
      await until(async () => (await isReady(bike)) && lines().length > before + 1);
      assert.deepEqual(lines().slice(before + 1), ['Tanji bike: ✓ the alarm node_missing has ended']);
    }
  });

  test('an alarm that the chat has missed arrives before its end, which a restart does not lose', async () => {
    const settings = { retry_seconds: [3600] };
    await bike.restart(settings);
    const earlier = chat.of('bike').length;
    const lines = () => chat.of('bike').slice(earlier).filter((line) => /no node serves|node_missing/.test(line));
    chat.errcode = 45009;
    bike.node.down = true;
    await until(async () => (await bike.sql("SELECT id FROM outbox WHERE id LIKE 'chat alarm % node_missing %' AND status IS NULL AND tries = 1")).length);
    await bike.stop();
    chat.errcode = 0;
    bike.node.down = false;
    await bike.restart(settings);
    await until(() => lines().length === 2);
    assert.match(lines().join('\n'), /⚠ no node serves.*\n.*✓ the alarm node_missing has ended$/);
  });

  test("the gateway's own absence ends with a line too", async () => {
    await bike.start();
    await bike.stop();
    await city.advance(3600);
    const earlier = chat.of('bike').length;
    const lines = () => chat.of('bike').slice(earlier).filter((line) => /stopped or paused|runs again/.test(line));
    await bike.start();
    await until(() => lines().length >= 2);
    assert.match(lines().join('\n'), /⚠ the gateway was stopped.*\n.*✓ the gateway runs again$/);
  });

  test("a robot's answer counts only with errcode 0", async () => {
    const answers = ['<html>blocked</html>', '', {}, { errcode: null }, { errcode: 0, errmsg: 'ok' }];
    const [robot, tag] = [await Proxy.start(city.port(), () => ''), fresh()];
    robot.intercept = ({ text }) => ({ status: 200, body: text.includes(tag) ? answers.shift() : { errcode: 0 } });
    await shop.restart({ chat: robot.url, retry_seconds: Array(9).fill(0), round_ms: 50 });
    await queueLine(tag, 0);
    await until(async () => !(await shop.sql(`SELECT id FROM outbox WHERE body LIKE '%${tag}%'`)).length);
    assert.deepEqual(answers, []);
  });

  test('a peer and a node that hang delay only the requests that need them', async () => {
    const me = await person();
    const ask = (path) => wallet.get(path, { bearer: me.token, ...first });
    let release, [held, answered] = [0, 0];
    const released = new Promise((resolve) => (release = resolve));
    metro.front.intercept = (_, forward) => (held++, released.then(() => forward()));
    wallet.node.intercept = ({ path }, forward) => (path.startsWith('/v1/offers/') ? released.then(() => forward()) : forward());
    const preview = () => wallet.post('/v1/me/links/preview', { ticket: `metro.${fresh()}` }, { bearer: me.token, ...first });
    const pages = Array.from({ length: 140 }, () => preview().finally(() => answered++));
    const user = `u${fresh()}`;
    await wallet.ok('/v1/users', { user, policy: (await wallet.ok('/v1/gateway')).policy.digest, over_14: true, id_seen: true });
    const orders = Array.from({ length: 70 }, () => wallet.post('/v1/redemptions', { user, offer: 'shop.none', order: 'a' }, first));
    await until(() => held >= 64 && answered >= 12 && wallet.node.seen.filter(({ path }) => path.startsWith('/v1/offers/')).length >= 48);
    assert.deepEqual([(await ask('/v1/me')).status, await isReady(wallet), held, answered], [200, true, 64, 12]);
    release();
    assert.deepEqual(new Set((await Promise.all(pages)).map(refusal)), new Set(['404 ticket_unknown', '503 peer_unavailable']));
    assert.deepEqual(new Set((await Promise.all(orders)).map(refusal)), new Set(['404 offer_unknown']));
  });

  test('a body is parsed only after the credential, and without an API key only if it is small', async () => {
    const { token } = await person({ cards: [] });
    const large = JSON.stringify({ text: 'x'.repeat(65_536) });
    for (const { template, security } of publicOperations.filter((each) => each.method === 'post' && !each['x-scope'])) {
      const post = (body, bearer) => wallet.post(template.replace('{id}', fresh()), body, { as: null, bearer });
      assert.equal(refusal(await post('{')), security.length ? '401 token_invalid' : '400 json_invalid', template);
      assert.equal(refusal(await post(large, token)), '413 too_large', template);
    }
    const unfinished = (path) => wallet.post(path, '{', { as: null, instance: 0, headers: { 'content-length': 65_537 } });
    assert.equal(refusal(await unfinished('/v1/logins')), '413 too_large');
    assert.equal(refusal(await unfinished('/v1/jobs')), '401 authentication_required');
  });
});
