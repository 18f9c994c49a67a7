// Commands, webhooks and peer messages survive kills, outages and restored backups, and take effect once.
// The command under test adds one unit to an offer's stock, so a second execution would show.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { afterEach, before, describe, test } from 'node:test';
import { Webhook } from 'standardwebhooks';
import { chat, city, envelopeOf, fresh, hooks, keyOf, metro, request, shop, until, wallet } from './city.mjs';
import { freshCard, person, ticketFor } from './people.mjs';

const refusal = ({ status, body }) => `${status} ${body.code}`;
const isCommand = ({ method, path }) => method === 'POST' && !path.includes('dry_run');

describe('the outbox', () => {
  const offer = `o${fresh().slice(0, 12)}`;
  const stock = async () => Number((await city.get(`/v1/offers/shop.${offer}`)).stock.remaining);
  const restock = (idempotencyKey, options) => shop.post(`/v1/offers/${offer}`, { restock: 1 }, { idempotencyKey, ...options });

  /** `story` gets a fresh idempotency key, and has to add exactly one unit and one leaf. */
  const once = (name, story) =>
    test(name, async () => {
      const [units, leaves] = [await stock(), await city.leaves()];
      await story(fresh());
      await shop.runJobs();
      assert.deepEqual([await stock(), await city.leaves()], [units + 1, leaves + 1]);
      assert.deepEqual(await shop.sql("SELECT id FROM outbox WHERE kind = 'ledger' AND status IS NULL"), []);
    });

  before(() => shop.ok('/v1/offers', { offer, title: { en: 'Tea' }, price: 1, stock: 1 }));
  afterEach(() => city.reset());

  once('a kill during the dry run stores nothing, and the retry executes', async (key) => {
    shop.node.intercept = async (asked, forward) => (asked.path.includes('dry_run') ? void (await shop.kill()) : forward());
    assert.equal((await restock(key)).status, 0);
    shop.node.reset();
    await shop.restart();
    assert.equal((await restock(key)).status, 200);
  });

  for (const when of ['before', 'after']) {
    once(`killed ${when} the node gets a command, the gateway sends the same bytes by itself`, async (key) => {
      const units = await stock();
      await Promise.all([shop.crash(when), restock(key)]);
      await shop.start();
      await until(async () => (await stock()) === units + 1);
      assert.equal((await restock(key)).status, 200);
      const sent = shop.node.seen.filter(isCommand).map(({ text }) => text);
      assert.ok(sent.length >= 2);
      assert.equal(new Set(sent).size, 1);
    });
  }

  once('killed after it stored the answer, it repeats that answer without a node, also for a quoted key', async (key) => {
    const first = await restock(key);
    await shop.restart();
    shop.node.down = true;
    assert.equal((await restock(`"${key}"`)).text, first.text);
    assert.equal(refusal(await shop.post(`/v1/offers/${offer}`, { restock: 2 }, { idempotencyKey: key })), '422 idempotency_key_reused');
    assert.equal(refusal(await restock(null)), '400 idempotency_key_missing');
    shop.node.down = false;
  });

  once('a backup from before the request gives already_executed', async (key) => {
    const backup = await shop.backup();
    const first = await restock(key);
    await shop.restore(backup);
    const again = await restock(key);
    assert.deepEqual([refusal(again), again.body.command, again.body.outcome], ['409 already_executed', first.body.command, 'applied']);
    for (const other of [{ restock: 2 }, { price: 2 }]) {
      assert.equal(refusal(await shop.post(`/v1/offers/${offer}`, other, { idempotencyKey: key })), '422 idempotency_key_reused');
    }
  });

  once('a backup with the open row gives the first answer', async (key) => {
    shop.node.intercept = (asked, forward) => (isCommand(asked) ? null : forward());
    const unknown = await restock(key);
    assert.deepEqual([refusal(unknown), unknown.body.retryable, unknown.headers['retry-after']], ['503 outcome_unknown', true, '1']);
    const backup = await shop.backup();
    shop.node.reset();
    const first = await restock(key);
    await shop.restore(backup);
    assert.deepEqual((await restock(key)).body, first.body);
  });

  once('an answer whose effects fail is not stored, and is an alarm', async (key) => {
    const setHandler = (name) => shop.sql(`UPDATE outbox SET handler = '${name}' WHERE kind = 'ledger' AND status IS NULL`);
    shop.node.intercept = (asked, forward) => (isCommand(asked) ? null : forward());
    await restock(key);
    await setHandler('gone');
    await shop.restart();
    shop.node.reset();
    await until(() => chat.of('shop').some((line) => line.includes('the part that handles gone')));
    assert.equal(refusal(await restock(key)), '500 internal');
    await setHandler('');
    assert.equal((await restock(key)).status, 200);
  });

  once('the next node takes over when one loses its answer', async (key) => {
    await shop.restart({ nodes: [shop.node.url, city.url], trusted_nodes: [shop.node.url, city.url] });
    shop.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return isCommand(asked) ? null : reply;
    };
    assert.equal((await restock(key)).status, 200);
  });

  test('a command that expired in an outage leaves no leaf, and its retry starts afresh', async () => {
    const [key, units] = [fresh(), await stock()];
    shop.node.intercept = (asked, forward) => (isCommand(asked) ? null : forward());
    assert.equal(refusal(await restock(key)), '503 outcome_unknown');
    await city.advance(130);
    const leaves = await city.leaves();
    await shop.runJobs();
    shop.node.reset();
    assert.deepEqual(await shop.sql("SELECT id FROM outbox WHERE kind = 'ledger' AND status IS NULL"), []);
    assert.equal((await restock(key)).status, 200);
    assert.deepEqual([await stock(), await city.leaves()], [units + 1, leaves + 1]);
  });

  test('command_too_old is final, and an alarm', async () => {
    const key = fresh();
    const tooOld = { status: 409, body: { code: 'command_too_old', detail: 'too old', retryable: false } };
    shop.node.intercept = (asked, forward) => (isCommand(asked) ? tooOld : forward());
    assert.equal(refusal(await restock(key)), '409 command_too_old');
    shop.node.reset();
    assert.equal(refusal(await restock(key)), '409 command_too_old');
    await until(() => chat.of('shop').some((line) => line.includes('no longer knows whether')));
  });

  test("a node's Date in the past revives no expired API key", async () => {
    shop.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return { ...reply, headers: { ...reply.headers, date: new Date(Date.now() - 400 * 86_400_000).toUTCString() } };
    };
    await until(async () => (await shop.get('/readyz', { instance: 0 })).body.code === 'clock_wrong');
    assert.equal(refusal(await shop.get('/metrics', { instance: 0, as: 'expired' })), '401 api_key_invalid');
    shop.node.reset();
    await shop.restart();
  });

  once('a stop waits for the request in progress', async (key) => {
    let stopped;
    shop.node.intercept = async (asked, forward) => {
      if (!isCommand(asked) || stopped) return forward();
      stopped = shop.stop();
      await until(async () => (await request(`${shop.instances[0].url}/readyz`)).status === 0);
      return forward();
    };
    assert.equal((await restock(key, { instance: 0 })).status, 200);
    assert.deepEqual(new Set(await stopped), new Set([0]));
    await shop.start();
  });

  test('forty requests wait for the node at once', async () => {
    const units = await stock();
    const waiting = new Set();
    shop.node.intercept = async (asked, forward) => {
      if (isCommand(asked)) await until(() => waiting.add(asked.text).size >= 40);
      return forward();
    };
    const replies = await Promise.all(Array.from({ length: 40 }, () => restock(fresh(), { instance: 0 })));
    assert.deepEqual([new Set(replies.map(({ status }) => status)), await stock()], [new Set([200]), units + 40]);
  });

  describe('webhooks', () => {
    let me;
    const attemptsFor = (link, type = 'link.created') => hooks.attempts.filter((each) => each.member === 'metro' && each.text.includes(link) && each.text.includes(type));
    const end = (link) => metro.ok('/v1/links/end', { link, withdraw: true });
    /** Links a new card, and ends the link unless `keeps`. */
    async function link(keeps = false) {
      const reply = await me.link('metro');
      assert.equal(reply.status, 200, reply.text);
      if (!keeps) await end(reply.body.id);
      return reply.body.id;
    }

    before(async () => (me = await person({ cards: [] })));

    test('a redirect is not followed, and the retry after a kill has the same id and body', async () => {
      const answers = [() => ({ status: 307, headers: { location: hooks.url('elsewhere') } }), () => metro.kill().then(() => 500)];
      let isLinked;
      hooks.answer = async ({ member, text }) => (member === 'metro' && text.includes('link.created') && answers.length ? until(() => isLinked).then(answers.shift()) : 204);
      const id = await link();
      isLinked = true;
      await until(() => attemptsFor(id).length === 2);
      await metro.start();
      await until(() => attemptsFor(id).length === 3);
      assert.deepEqual(attemptsFor(id).map(({ status }) => status), [307, 500, 204]);
      assert.equal(new Set(attemptsFor(id).map((each) => each.id + each.text)).size, 1);
      assert.deepEqual(hooks.of('elsewhere'), []);
    });

    test('by default the pauses add up to three days, and giving up is an alarm', async () => {
      await metro.restart({ retry_seconds: undefined, webhook: { types: ['link.created'] } });
      hooks.answer = () => 500;
      const id = await link();
      const row = `FROM outbox WHERE kind = 'webhook' AND status IS NULL AND body LIKE '%${id}%'`;
      for (const [n, pause] of [5, 300, 1800, 7200, 18_000, 36_000, 50_400, 72_000, 86_400].entries()) {
        await metro.runJobs('retention');
        const [{ tries, due }] = await metro.sql(`SELECT tries, due ${row}`);
        // A busy machine may have waited out the first pause.
        if (tries !== n + 1) continue;
        const waits = due - Number(attemptsFor(id).at(-1).headers['webhook-timestamp']);
        assert.ok(waits >= pause && waits < pause + 120, `pause ${n} is ${waits} s`);
        await metro.sql(`UPDATE outbox SET due = 0 WHERE tries = ${tries} AND id IN (SELECT id ${row})`);
      }
      await metro.runJobs('retention');
      assert.deepEqual([attemptsFor(id).length, attemptsFor(id, 'link.ended').length], [10, 0]);
      assert.match(chat.of('metro').findLast((line) => line.includes('⚠')), /gave up on a message to webhook.*500/);
      assert.equal((await metro.metrics())['tanji_gateway_alarms_today{alarm="webhook_failed"}'], 1);
    });

    test('during a rotation, both secrets verify', async () => {
      const secret = `whsec_${randomBytes(24).toString('base64')}`;
      await metro.restart({ webhook: { secret, old_secret: hooks.secret } });
      const id = await link();
      const { text, headers, status } = await until(() => attemptsFor(id)[0]);
      assert.deepEqual([status, new Webhook(secret).verify(text, headers).data.link], [204, id]);
    });

    test('an ending reaches the peer after an outage and a kill', async () => {
      const id = await link(true);
      wallet.front.down = true;
      await metro.restart({ retry_seconds: Array(200).fill(1) });
      await end(id);
      await metro.runJobs('retention');
      await metro.kill();
      wallet.front.down = false;
      assert.deepEqual(await wallet.sql(`SELECT ended FROM user_links WHERE id = '${id}'`), [{ ended: null }]);
      await metro.start();
      await until(async () => (await me.ask(`/links/${id}`)).body.ended);
    });
  });

  test('a peer message needs a valid service key of a listed peer with the role, and works once', async () => {
    const card = freshCard();
    const ticket = await ticketFor('metro', card);
    const message = (changes, key = wallet.key, type = 'application/vnd.tanji.peer+json') => {
      const payload = { ledger: city.ledger, from: 'wallet', to: 'metro', do: 'show', nonce: fresh(), not_after: Date.now() + 300_000 };
      return envelopeOf(key, type, { ...payload, body: { ticket }, ...changes });
    };
    const send = (envelope) => metro.post('/v1/peer', envelope, { as: null });
    const good = message();
    assert.equal((await send(good)).body.hint, card.slice(-4));
    await metro.restart();
    assert.equal(refusal(await send(good)), '409 message_replayed');

    const revoked = await city.addServiceKey('wallet', `${city.folder}/${fresh()}.key`, ['account.open']);
    assert.equal((await send(message({}, revoked))).status, 200);
    await city.tanji(`key revoke ${revoked.id} --reason lost`, { by: 'wallet' });
    const wrong = {
      'another ledger': message({ ledger: fresh() + fresh() }),
      'another receiver': message({ to: 'bike' }),
      expired: message({ not_after: Date.now() - 5000 }),
      'valid for too long': message({ not_after: Date.now() + 3_600_000 }),
      'no nonce': message({ nonce: undefined }),
      'not a peer': message({ from: 'shop' }, shop.key),
      "another member's key": message({}, shop.key),
      'a governor key': message({}, city.key('wallet')),
      'an unknown key': message({}, keyOf(randomBytes(32))),
      'a revoked key': message({}, revoked),
      'another type': message({}, wallet.key, 'application/vnd.tanji.link+json'),
      'another payload': { ...good, payload: message().payload },
      unsigned: { ...message(), signatures: [] },
      'not an envelope': {},
    };
    for (const [what, envelope] of Object.entries(wrong)) assert.equal(refusal(await send(envelope)), '401 peer_unknown', what);

    // The shop is a listed peer from now on, but not an operator.
    const { roles } = await city.get('/v1/members/shop');
    metro.node.intercept = async (asked, forward) => {
      const reply = await forward();
      return asked.path === '/v1/members/shop' ? { ...reply, body: { ...reply.body, roles: roles.filter(({ role }) => role !== 'operator') } } : reply;
    };
    await metro.restart({ peers: { shop: shop.url } });
    assert.equal(refusal(await send(message({ from: 'shop' }, shop.key))), '401 peer_unknown');
    assert.equal(refusal(await send(message({ from: 'shop', do: 'dance' }, shop.key))), '404 message_unknown');
  });
});
