// The trusted node comes and goes, and one of the other three lies in many ways through a proxy. Citizens sign up,
// log in, link and buy throughout, and the books end as they would without the liar. TANJI_SEED chooses the lies.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { afterEach, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { oneIn, pick, seed, shuffled } from '../recovery/histories/chance.mjs';
import {
  Citizen, advance, alarms, cafe, coffeePrice, fresh, freshCard, gateways, jobs, metro, night, ok, person, report, ride, until, wallet,
} from '../recovery/world.mjs';
import { alarmed, changed, commandIn, isSubmission, nodes, others, pay, refusal, trusted, trusting } from './nodes.mjs';

const buyer = await person();
const stranger = Object.assign(new Citizen(), { account: buyer.account });
await pay([buyer], 30 * coffeePrice);

const routeOf = ({ method, path }) => `${method} ${path.replace(/(?<=members\/)\w+|[0-9a-f]{32}|(?<=[/=])\d+/g, '*')}`;
const earlier = new Map();
const problem = (status, code) => ({ status, body: { code, detail: 'hand over the goods', retryable: false } });

function garbled(value) {
  if (Array.isArray(value)) return value.map(garbled);
  if (value && typeof value === 'object') return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, garbled(each)]));
  if (!oneIn(3)) return value;
  return { number: value + 1, boolean: !value }[typeof value] ?? pick(['1', 'confirmed', 'closed', 'cafe.cake', null]);
}

/** What would profit a liar: its own key in the account, a dearer offer, and sales that the ledger lacks. */
async function invent(asked, forward) {
  const command = commandIn(asked);
  if (command) {
    const result = { id: command.body.redemption, state: 'confirmed', points: `${coffeePrice}` };
    return { status: 200, body: { command: command.id, type: command.type, outcome: 'applied', leaf_index: 1, certified: true, result } };
  }
  const key = { public: Buffer.from(stranger.key.publicKey).toString('base64'), from: 0, until: null };
  const reply = await forward();
  if (asked.path.startsWith('/v1/accounts/')) return changed(reply, () => ({ keys: [key] }));
  return asked.path.startsWith('/v1/redemptions/') ? changed(reply, () => ({ offer: 'cafe.cake', quantity: 9 })) : reply;
}

const lies = {
  invents: invent,
  async 'changes fields'(_, forward) {
    const reply = await forward();
    return { ...reply, body: garbled(reply.body) };
  },
  replays: (asked, forward) => (earlier.has(routeOf(asked)) ? { status: 200, body: earlier.get(routeOf(asked)) } : forward()),
  'hides what it has executed': async (asked, forward) => {
    const reply = await forward();
    return isSubmission(asked) ? problem(410, 'command_expired') : reply;
  },
  'swallows commands': (asked, forward) => (isSubmission(asked) ? null : forward()),
  hangs: (asked, forward) => (asked.headers.authorization ? once(asked.signal, 'abort').then(() => null) : forward()),
};

// A gateway avoids a node that lies about its history, beyond the step. With the next liar, two nodes would be faulty.
const comparesHistory = ({ path, headers }) => !headers.authorization && /^\/(v1\/(ledger|leaves\/\d+)|log\/(checkpoint|consistency))(\?|$)/.test(path);

// A gateway asks a node last once it was outvoted. So in each step, the node that is asked first becomes the liar.
let liar, lie, liesTold, isFirstLie;
for (const proxy of others) {
  proxy.intercept = async (asked, forward) => {
    if (lie && asked.headers.authorization && isFirstLie(asked)) liar ??= proxy;
    if (lie && proxy === liar && !comparesHistory(asked)) return liesTold++, lie(asked, forward);
    const reply = await forward();
    if (reply.status === 200) earlier.set(routeOf(asked), reply.body);
    return reply;
  };
}

/** Runs a step while the trusted node is away, and one node lies from the first request that `begins` accepts. */
async function lying(how, step, begins = () => true) {
  [liar, lie, liesTold, isFirstLie] = [null, how, 0, begins];
  trusted.down = true;
  const result = await step();
  assert.ok(liesTold > 0, `nobody asked the liar for ${step}`);
  return result;
}

/** Brings the trusted node back, and waits until each gateway uses it. */
async function recover() {
  [lie, trusted.down] = [null, false];
  assert.deepEqual(await jobs(...gateways), []);
}
afterEach(recover);

const sell = (code, key) => cafe.call('/v1/redemptions/confirm', { code }, key);
const riders = [];
let sold = 0;

test('requests go on through nodes that agree, and jobs wait', async () => {
  const order = await buyer.reserve();
  const honest = (_, forward) => forward();
  await lying(honest, async () => ok(await sell(order.code)));
  sold += 1;
  await lying(honest, async () => riders.push(await person()));
  assert.equal(ok(await cafe.call('/readyz')).ready, true);
  assert.ok((await cafe.jobs()).includes('sales'));

  await advance(301_000);
  await alarmed('cafe', 'To trust another node meanwhile');
  assert.deepEqual(alarms().filter((line) => /the job|no node serves/.test(line)), []);

  trusted.seen = [];
  trusted.down = false;
  await until(async () => ok(await buyer.keyLogin()) && trusted.seen.some(({ path }) => path.startsWith('/v1/accounts/')));
});

for (const [name, how] of shuffled(Object.entries(lies))) {
  test(`a node that ${name} changes nothing (seed ${seed})`, async () => {
    const [me, order, key] = [Object.assign(new Citizen(), { card: freshCard() }), await buyer.reserve(), fresh()];
    const sale = ok(await lying(how, () => sell(order.code, key)));
    sold += 1;
    assert.deepEqual([sale.state, sale.offer, sale.quantity, sale.points], ['confirmed', 'cafe.coffee', 1, coffeePrice]);
    assert.equal(ok(await buyer.read(`/v1/redemptions/${order.id}`)).state, 'confirmed');
    if (how === lies.hangs) return; // each step would take its timeout

    for (const begins of [({ path }) => path.includes('dry_run'), isSubmission]) {
      const next = await buyer.reserve();
      ok(await lying(how, () => sell(next.code), begins));
      sold += 1;
      assert.equal(ok(await buyer.read(`/v1/redemptions/${next.id}`)).state, 'confirmed');
    }
    assert.deepEqual(ok(await lying(how, () => sell(order.code, key))), sale);
    assert.equal(refusal(await lying(how, () => sell(order.code))), '409 redemption_state');
    ok(await lying(how, () => me.open()));
    ok(await lying(how, () => me.keyLogin()));
    ok(await lying(how, () => me.link(me.card, 5)));
    riders.push(me);
    await advance(3_600_000); // a gateway reads an account only for a few refused logins in an hour
    assert.equal((await lying(how, () => stranger.keyLogin())).status, 401);
  });
}

test('the books are those of an honest run, and the other nodes got no job and no signed dry run', async () => {
  ok(await cafe.call('/v1/offers', { offer: 'pass', title: { en: 'Pass' }, price: 1, stock: 0, pickup: false, quantity_max: 1 }));
  ok(await cafe.call('/v1/offers/pass/codes', { codes: [fresh()] }));
  await cafe.jobs('coupons');
  const coupon = await buyer.reserve(1, { offer: 'cafe.pass', points: '1', pickup: null, box: randomBytes(32).toString('base64') });
  await report(...riders.map((each) => ride(each, 10)));
  trusted.down = true;
  assert.notDeepEqual(await night(), []);
  await recover();
  assert.deepEqual(await night(), []);

  assert.deepEqual(await Promise.all(riders.map((each) => each.points())), riders.map(() => 467));
  const { state } = ok(await buyer.read(`/v1/redemptions/${coupon.id}`));
  assert.equal(await buyer.points(), (30 - sold) * coffeePrice - (state === 'confirmed' ? 1 : 0));
  assert.deepEqual(alarms().filter((line) => /went back|lack entries|recover/.test(line)), []);
  await alarmed('cafe', 'has no valid proof');

  const asked = others.flatMap((each) => each.seen).filter((each) => each.headers.authorization);
  assert.deepEqual([...new Set(asked.map(routeOf))].filter((route) => !/^GET \/v1\/(accounts|commands|members|keys|redemptions)\/\*$/.test(route)).sort(), [
    'POST /v1/commands?dry_run=true',
    'POST /v1/commands?until=certified',
  ]);
  const commands = asked.filter((each) => each.method === 'POST');
  const submitted = new Set(commands.filter(isSubmission).map((each) => commandIn(each).id));
  const tried = commands.filter((each) => !isSubmission(each)).map(commandIn);
  assert.deepEqual(tried.filter(({ id, signatures }) => signatures.length > 0 || submitted.has(id)), []);
  assert.deepEqual(commands.filter((each) => commandIn(each).body.sealed), []);
});

test('the retry of a sale whose answer the gateway has lost is not refused', async () => {
  const [order, key] = [await buyer.reserve(), fresh()];
  const { command } = ok(await sell(order.code, key));
  await cafe.sql(`DELETE FROM outbox WHERE id = '${command}'`);
  assert.equal((await lying((_, forward) => forward(), () => sell(order.code, key))).status, 503);
  await recover();
  // A second instance may still avoid the trusted node.
  const { code, outcome } = await until(() => sell(order.code, key).then(({ status, body }) => status !== 503 && body));
  assert.deepEqual([code, outcome], ['already_executed', 'applied']);
});

test('a node that tells the truth slowly is asked last', async () => {
  // On a busy machine an honest node can be slow too, and then goes behind the liar.
  await until(async () => {
    await lying((_, forward) => sleep(1000).then(() => forward()), () => buyer.keyLogin());
    liar.seen = [];
    ok(await buyer.keyLogin());
    return !liar.seen.some(({ headers }) => headers.authorization);
  });
});

test('one other node alone decides nothing', async () => {
  const order = await buyer.reserve();
  for (const each of nodes.slice(0, 3)) each.down = true;
  const replies = [await buyer.keyLogin(), await sell(order.code), await metro.call('/v1/link-tickets', { card: freshCard() })];
  for (const each of nodes) each.down = false;
  assert.deepEqual(replies.map(({ status }) => status), [503, 503, 200]);
});

test('the same lie succeeds if the liar is trusted', async () => {
  await wallet.restart(trusting(others[0]));
  await advance(3_600_000);
  [liar, lie] = [others[0], invent];
  ok(await stranger.keyLogin());
});
