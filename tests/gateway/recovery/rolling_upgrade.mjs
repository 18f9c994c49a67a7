// The last release founds a city whose four members each run a node and a gateway. They follow docs/upgrading.md while
// gate files arrive and riders buy coffee, and then adopt the settings of docs/reference/older-ledgers.md.
// Only the café's gateway goes before all nodes, like that of a member whose host upgrades later.
//
//     TANJI_RELEASED=FOLDER tests/end_to_end/gateway_recovery.sh build/release rolling_upgrade.mjs
import assert from 'node:assert/strict';
import path from 'node:path';
import { addToken, approvePlan, launchCity, launchNode, read, tanji, write } from '../founding.mjs';
import { Proxy, client, request, requestOnce, until } from '../http.mjs';
import { env, isAlive, port, programs, run } from '../machine.mjs';
import { DAY, HOUR, city, members, node, now, ok, ports } from './node.mjs';

// The gateways read their ports on import, and the usual ones leave no room for more nodes.
for (const member of members.slice(1)) ports[member] = port(12);
const world = await import('./world.mjs');
const { cafe, certco, coffeePrice, gateways, metro, wallet } = world;

const released = path.resolve(process.env.TANJI_RELEASED ?? assert.fail('set TANJI_RELEASED to the programs of the last release'));
/** Chooses the programs that start from now on. @param {string} release their folder */
const use = (release) => (env.PATH = `${release}:${process.env.PATH}`);

// Like a real client, the test repeats a request while its server restarts.
client.attempt = (send, url) => until(() => send().then((reply) => ![0, 503].includes(reply.status) && reply), url);

// --- the machines ---

const nodes = {};
const urlOf = (member) => `http://127.0.0.1:${ports[member]}`;
const adminOf = (member) => `http://127.0.0.1:${ports[member] + 2}`;

/** @param {string} member */
async function startNode(member) {
  nodes[member] = launchNode(`${member}/node.toml`);
  await until(async () => {
    assert.ok(isAlive(nodes[member]), nodes[member].output);
    return (await requestOnce(`${adminOf(member)}/readyz`)).status === 200;
  });
}

/** @param {string} member */
async function stopNode(member) {
  nodes[member].kill();
  assert.equal(await nodes[member].ended, 0, nodes[member].output);
}

/** @param {typeof wallet} gateway */
const nodesOf = (gateway) => JSON.parse(/^nodes = (\[.*\])/m.exec(read(`${gateway.folder}/gateway.toml`))[1]);

async function findLeader() {
  const metrics = await Promise.all(members.map((member) => request(`${adminOf(member)}/metrics`)));
  return gateways.find((_, n) => /^tanji_raft_is_leader 1/m.test(metrics[n].text));
}

async function foundCity() {
  const plan = world.plan
    .replace('carrier = "SZMC"', 'map = "metro-gates"')
    .replace(/port = (\d+)\b(?!, node)/g, (text, api) => `${text}, node = "127.0.0.1:${Number(api) + 1}"`);
  write('plan.toml', plan);
  write('metro-distances.csv', world.distances);
  await approvePlan(members, { metro: 'metro-distances.csv' });
  for (const gateway of gateways) await gateway.configure();
  await Promise.all(members.map(startNode));
  city.ledger = ok(await request(`${node}/v1/ledger`)).ledger;
  await Promise.all([launchCity(members), ...gateways.map((each) => each.start())]);
  ok(await cafe.call('/v1/offers', { offer: 'coffee', title: { zh: '咖啡', en: 'Coffee' }, price: coffeePrice }));
}

// --- the city's business, with books in which no amount comes from a server ---

const riders = [];
const files = [];
const startedAt = now();
const signUp = async () => riders.push(Object.assign(await world.person(), { due: 0 }));

/** One ride for everybody. The files spread over 20 days, so that nobody reaches a daily cap. */
function dropFile() {
  const end = startedAt - (1 + (files.length % 20)) * DAY + Math.floor(files.length / 20) * HOUR;
  const taps = riders.map((rider, n) => {
    const tensOfKm = 1 + ((n + files.length) % 3);
    rider.due += 467 * tensOfKm;
    return world.taps(rider, 10 * tensOfKm, end);
  });
  files.push(`gates-${files.length}.csv`);
  world.drop(files.at(-1), taps);
}

async function payRides() {
  for (const gateway of [wallet, metro, certco, metro]) {
    await until(async () => !(await gateway.jobs()).length, `the jobs of ${gateway.member}`);
  }
}

/** @param {world.Citizen & {due: number}} rider */
function reserveCoffee(rider) {
  rider.due -= coffeePrice;
  return rider.reserve();
}

const pickUp = async ({ id, code }) => ok(await cafe.call('/v1/redemptions/confirm', { code }, id));

async function doBusiness() {
  dropFile();
  await Promise.all([payRides(), reserveCoffee(riders[0]).then(pickUp)]);
}

async function compareWithBooks() {
  await payRides();
  const deliveries = ok(await metro.call('/v1/deliveries')).data;
  assert.deepEqual(deliveries.filter(({ state }) => state === 'live').map(({ name }) => name).sort(), files.toSorted());
  assert.deepEqual(await Promise.all(riders.map((rider) => rider.points())), riders.map(({ due }) => due));
  assert.match(await tanji(`audit ${node} --policy city/genesis.json --token-file audit.token`), /^audit: ok {2}/m);
  console.log(`${files.length} files are deliveries, ${riders.length} riders have the points of the books, and the audit passes`);
}

// --- what has to work across releases ---

/** The café's gateway sells on a receipt of the release's nodes, but not if its signatures are changed. */
async function verifyOldReceipts() {
  const listed = nodesOf(cafe);
  const proxy = await Proxy.start(port(), () => urlOf('cafe'));
  await cafe.restart({ nodes: [proxy.url] });
  proxy.intercept = async (_, forward) => {
    const reply = await forward();
    if (reply.body.receipt) reply.body.receipt.proof = reply.body.receipt.proof.replace(/(?<=— \S+ .{20}).{8}/g, 'AAAAAAAA');
    return reply;
  };
  const order = await reserveCoffee(riders[2]);
  const headers = { authorization: `Bearer ${read('cafe/member/api-key').trim()}`, 'idempotency-key': order.id };
  const refused = await requestOnce(`${cafe.url}/v1/redemptions/confirm`, { headers, body: { code: order.code } });
  assert.equal(refused.body.code, 'outcome_unknown', refused.text);
  await until(() => world.alarms('cafe').some((line) => line.includes(`${proxy.url} has no valid proof`)));

  proxy.reset();
  assert.equal((await pickUp(order)).state, 'confirmed');
  await cafe.restart({ nodes: listed, trusted_nodes: [urlOf('cafe')] });
}

/** Operator and provider each end a new link, tell the other, and compare their lists. */
async function endLinks() {
  const [leaver, removed] = await world.people(2);
  ok(await leaver.ask(`/v1/me/links/${leaver.linkId}/end`, {}));
  ok(await metro.call('/v1/links/end', { card: removed.card }));
  for (const [gateway, table] of [[wallet, 'user_links'], [metro, 'links']]) {
    const ended = () => gateway.sql(`SELECT id, reason FROM ${table} WHERE ended IS NOT NULL ORDER BY reason`);
    await until(async () => (await ended()).length >= 2);
    assert.deepEqual(await gateway.jobs('endings'), []);
    assert.deepEqual(await ended(), [{ id: removed.linkId, reason: 'provider' }, { id: leaver.linkId, reason: 'user' }]);
  }
}

/** A token of the release reads, ends a link and signs out. @type {(me: world.Citizen, token: string) => Promise<void>} */
async function useOldToken(me, token) {
  assert.equal(ok(await me.ask('/v1/me', undefined, token)).account, me.account);
  ok(await me.ask(`/v1/me/links/${me.linkId}/end`, {}, token));
  ok(await me.ask('/v1/logins/end', {}, token));
  assert.equal((await me.ask('/v1/me', undefined, token)).body.code, 'token_invalid');
}

// --- docs/upgrading.md ---

/** Step 1. @param {typeof wallet} gateway */
async function backUp(gateway) {
  use(released);
  await gateway.backup('before-upgrade.sqlite');
  write(`${gateway.folder}/before-upgrade.toml`, read(`${gateway.folder}/gateway.toml`));
  use(programs);
}

/** Steps 2 and 3. @param {string} member */
async function upgradeNode(member) {
  await run('tanjid', `config check -c ${member}/node.toml`);
  const business = doBusiness();
  await stopNode(member);
  dropFile();
  await Promise.all([startNode(member), business]);
}

/** Step 4. @param {typeof wallet} gateway */
async function restartGateway(gateway) {
  const business = doBusiness();
  assert.deepEqual(await gateway.stop(), [0], gateway.log());
  dropFile();
  await Promise.all([gateway.start(), business]);
  ok(await request(`${gateway.url}/readyz`));
  await signUp();
}

async function upgradeAll() {
  await backUp(cafe);
  await restartGateway(cafe);
  await verifyOldReceipts();

  const leader = await until(findLeader);
  const upgraded = new Set();
  const waiting = new Set([metro, wallet, certco]);
  const mustWait = (gateway) => (gateway === wallet && waiting.has(metro)) || (gateway === certco && upgraded.size < members.length);
  for (const next of [...gateways.filter((each) => each !== leader), leader]) {
    if (next !== cafe) await backUp(next);
    await upgradeNode(next.member);
    upgraded.add(next);
    for (const gateway of waiting) {
      if (!upgraded.has(gateway) || mustWait(gateway)) continue;
      await restartGateway(gateway);
      waiting.delete(gateway);
      if (gateway === metro) await endLinks(); // the operator still runs the release
    }
  }
}

// --- docs/reference/older-ledgers.md ---

/** @param {typeof wallet} gateway */
async function confirmSigners(gateway) {
  gateway.set({ confirm_signers: true });
  await restartGateway(gateway);
}

/** @type {(member: string, work: () => Promise<unknown>) => Promise<void>} */
async function withoutNode(member, work) {
  await stopNode(member);
  await work();
  await startNode(member);
}

// --- the story ---

use(released);
await foundCity();
while (riders.length < 6) await signUp();
dropFile();
dropFile();
await payRides();
const staff = await Promise.all([wallet, metro, certco].map((gateway) => world.hire(gateway, 'manager')));
write('audit.token', await addToken('certco', 'read'));
const [byWeChat, byKey] = await world.people(2);
const [weChatToken, keyToken] = [(await byWeChat.logIn()).token, ok(await byKey.keyLogin()).token];
const reservation = await reserveCoffee(riders[1]);

await upgradeAll();
await pickUp(reservation);
await useOldToken(byWeChat, weChatToken);
await useOldToken(byKey, keyToken);
for (const manager of staff) {
  ok(await request(`${manager.gateway.office}/v1/cases`, { headers: { authorization: `Bearer ${manager.token}` } }));
  ok(await manager.logIn());
}
await compareWithBooks();

await tanji('doctor');
for (const gateway of gateways) await confirmSigners(gateway);
await withoutNode('city', async () => ok(await riders[1].keyLogin()));
const order = await reserveCoffee(riders[1]);
await withoutNode('cafe', () => pickUp(order));
await compareWithBooks();
const doubts = gateways.flatMap((each) => each.log().match(/(?<=alarm )(proof_failed|verdict_unproven|links_lost|endings_unknown).*/g) ?? []);
assert.equal(doubts.length, 1, `only the café's proxy has caused such an alarm:\n${doubts.join('\n')}`);
