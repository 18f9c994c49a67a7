// The last release founds a city whose four members each run a node and a gateway. They follow docs/upgrading.md while
// gate files arrive and riders buy coffee, and then adopt the votes and settings of docs/reference/older-ledgers.md.
//
//     TANJI_RELEASED=FOLDER tests/end_to_end/gateway_recovery.sh build/release rolling_upgrade.mjs
import assert from 'node:assert/strict';
import path from 'node:path';
import { addToken, approvePlan, launchCity, launchNode, read, tanji, write } from '../founding.mjs';
import { client, request, requestOnce, until } from '../http.mjs';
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
const adminOf = (member) => `http://127.0.0.1:${ports[member] + 2}`;

/** @param {string} member */
async function startNode(member) {
  nodes[member] = launchNode(`${member}/node.toml`);
  await until(async () => {
    assert.ok(isAlive(nodes[member]), nodes[member].output);
    return (await requestOnce(`${adminOf(member)}/readyz`)).status === 200;
  });
}

async function findLeader() {
  const metrics = await Promise.all(members.map((member) => request(`${adminOf(member)}/metrics`)));
  return gateways.find((_, n) => /^tanji_raft_is_leader 1/m.test(metrics[n].text));
}

async function foundCity() {
  const plan = world.plan
    .replace('carrier = "SZMC"', 'map = "metro-gates"')
    .replace(/port = (\d+)\b(?!, node)/g, (text, api) => `${text}, node = "127.0.0.1:${Number(api) + 1}"`);
  write('plan.toml', `correction_days = 90\nhistory_days = 400\n${plan}`);
  write('metro-distances.csv', world.distances);
  await approvePlan(members, { metro: 'metro-distances.csv' });
  for (const gateway of gateways) {
    await gateway.configure();
    gateway.set({ careful_recovery: undefined, 'backup.external': undefined });
  }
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
    // 0.4.0 gives a verifier with a node a `money_token`, with which this job fails.
    await until(async () => (await gateway.jobs()).every((failed) => failed === 'budget_totals'), `the jobs of ${gateway.member}`);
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

// --- docs/upgrading.md ---

/** Steps 1 to 3. @param {typeof wallet} gateway */
async function upgradeNode(gateway) {
  const { member } = gateway;
  use(released);
  await gateway.backup('before-upgrade.sqlite');
  write(`${gateway.folder}/before-upgrade.toml`, read(`${gateway.folder}/gateway.toml`));
  use(programs);
  await run('tanjid', `config check -c ${member}/node.toml`);
  const business = doBusiness();
  nodes[member].kill();
  assert.equal(await nodes[member].ended, 0, nodes[member].output);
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
  const leader = await until(findLeader);
  const upgraded = new Set();
  const waiting = new Set([metro, wallet, certco, cafe]);
  const mustWait = (gateway) => (gateway === wallet && waiting.has(metro)) || (gateway === certco && upgraded.size < members.length);
  for (const next of [...gateways.filter((each) => each !== leader), leader]) {
    await upgradeNode(next);
    upgraded.add(next);
    for (const gateway of waiting) {
      if (!upgraded.has(gateway) || mustWait(gateway)) continue;
      await restartGateway(gateway);
      waiting.delete(gateway);
    }
  }
}

// --- docs/reference/older-ledgers.md ---

async function keepHistory() {
  for (const action of ['rules history --keep-days 36500', 'scheme publish sz-ph --set correction_days=550']) {
    const [vote] = /proposal vote \w+ --yes/.exec(await tanji(`${action} --key city/member/city.key --propose`));
    for (const member of ['metro', 'certco']) await tanji(`${vote} --key ${member}/member/${member}.key`);
  }
}

/** @param {typeof wallet} gateway */
async function updateSettings(gateway) {
  const { member } = gateway;
  const advice = /points_a_day = (\d+)/.exec(await gateway.tool('check'));
  gateway.set({ careful_recovery: true, money_token: undefined, ...(advice && { points_a_day: Number(advice[1]) }) });
  gateway.set({ follow_versions: undefined, careful_staff: undefined }); // releases after 0.4.0 have written these
  gateway.edit((text) => text.replace('[rides]', '$&\nfollow_versions = true').replace('[office]', '$&\ncareful_staff = true'));
  await restartGateway(gateway);
  const [, token] = /^(\w+) +\w+ +money/m.exec(await run('tanjid', `token list --data-dir ${member}/data`)) ?? [];
  if (token) await run('tanjid', `token revoke ${token} --data-dir ${member}/data`);
  assert.deepEqual(await gateway.jobs(), []);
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
const { token } = await riders[1].logIn();
const reservation = await reserveCoffee(riders[1]);

await upgradeAll();
await pickUp(reservation);
assert.equal(ok(await riders[1].ask('/v1/me', undefined, token)).account, riders[1].account);
for (const manager of staff) {
  ok(await request(`${manager.gateway.office}/v1/cases`, { headers: { authorization: `Bearer ${manager.token}` } }));
  ok(await manager.logIn());
}
await compareWithBooks();

assert.match(await tanji('doctor'), /delete history.*records of sz-ph close/s);
await keepHistory();
for (const gateway of gateways) await updateSettings(gateway);
assert.doesNotMatch(await tanji('doctor'), /delete history|records of sz-ph close/);
await compareWithBooks();
