// The last release founds a city from its own plan, and each of four members runs a node and a gateway. They follow
// docs/upgrading.md while gate files arrive, and riders buy coffee at the café's gateway and at its till. After the
// changelog's steps, every protection is on. Only the café's gateway goes before all nodes, like that of a member whose
// host upgrades later. The options go to the release's `tanji found plan`.
//
//     TANJI_RELEASED=FOLDER tests/end_to_end/gateway_recovery.sh build/release rolling_upgrade.mjs [--defaults 0.7]
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { addToken, approvePlan, launchCity, launchNode, read, tanji, write } from '../founding.mjs';
import { Proxy, client, request, requestOnce, until } from '../http.mjs';
import { env, folder, isAlive, port, programs, root, run, sha256 } from '../machine.mjs';
import { weChat } from '../stand_ins.mjs';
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
const keyOf = (member) => `--key ${member}/member/${member}.key`;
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

/** The terms of the release's template, and the members of the tests' city. */
async function writePlan() {
  await tanji(['found plan', ...process.argv.slice(3)].join(' '));
  const terms = read('plan.toml').split(/^\[members\./m)[0].replace('accept_risks = []', 'accept_risks = ["example-name", "no-anchor"]');
  const founders = world.plan
    .slice(world.plan.indexOf('[members]'))
    .replace('carrier = "SZMC"', 'map = "metro-gates"')
    .replace(/port = (\d+)\b(?!, node)/g, (text, api) => `${text}, node = "127.0.0.1:${Number(api) + 1}"`);
  write('plan.toml', terms + founders);
}

async function foundCity() {
  await writePlan();
  write('metro-distances.csv', world.distances);
  await approvePlan(members, { metro: 'metro-distances.csv' });
  for (const gateway of gateways) await gateway.configure();
  await Promise.all(members.map(startNode));
  city.ledger = ok(await request(`${node}/v1/ledger`)).ledger;
  await Promise.all([launchCity(members), ...gateways.map((each) => each.start())]);
  ok(await cafe.call('/v1/offers', { offer: 'coffee', title: { zh: '咖啡', en: 'Coffee' }, price: coffeePrice }));
  for (const words of ['new --out till.key', 'request till.key --member cafe --purpose till', `add till.request.json ${keyOf('cafe')}`]) {
    await tanji(`key ${words}`);
  }
}

// --- the city's business, with books in which no amount comes from a server ---

const riders = [];
const files = [];
const startedAt = now();

/** With `verifiesPhones`, the operator's login gives a number. Otherwise it never does. */
async function newCitizen(sharesNumber = verifiesPhones) {
  const me = Object.assign(new world.Citizen(), { card: world.freshCard(), due: 0 });
  if (!sharesNumber) me.logIn = async () => ok(await request(`${wallet.url}/v1/logins`, { body: { login: 'wechat', code: weChat.code(me.openid) } }));
  return Object.assign(me, { opening: await me.open() });
}

async function newRider() {
  const me = await newCitizen();
  ok(me.opening);
  return Object.assign(me, { linkId: ok(await me.link(me.card, 25)).id });
}

const signUp = async () => riders.push(await newRider());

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

/** A machine on which nobody has pinned the ledger. */
const till = { programs: released, env: { ...env, HOME: `${folder}/till`, TANJI_NODE: `${members.map(urlOf)}` } };

/** @param {{code: string}} order */
async function pickUpAtTill({ code }) {
  const said = await run(`${till.programs}/tanji`, `confirm ${code} --key till.key --yes --until certified --timeout 120`, { env: till.env });
  assert.match(said, /^sold: 1 × /m);
}

async function doBusiness() {
  dropFile();
  await Promise.all([payRides(), reserveCoffee(riders[0]).then(pickUp), reserveCoffee(riders[3]).then(pickUpAtTill)]);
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
  const [leaver, removed] = [await newRider(), await newRider()];
  ok(await leaver.ask(`/v1/me/links/${leaver.linkId}/end`, {}));
  ok(await metro.call('/v1/links/end', { card: removed.card, until: Math.floor(Date.now() / 1000) }));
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

/** Step 4, with the changelog's step for a login without phone numbers. @param {typeof wallet} gateway */
async function restartGateway(gateway) {
  const business = doBusiness();
  assert.deepEqual(await gateway.stop(), [0], gateway.log());
  if (gateway === wallet && !verifiesPhones) wallet.edit((text) => text.replace('[wallet.login]\n', '$&phone = false\n'));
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
    if (next === cafe) till.programs = programs;
    for (const gateway of waiting) {
      if (!upgraded.has(gateway) || mustWait(gateway)) continue;
      await restartGateway(gateway);
      waiting.delete(gateway);
      if (gateway === metro) await endLinks(); // the operator still runs the release
    }
  }
}

// --- the changelog's steps, and the protections ---

/** Each governor votes by itself, until the ledger has the newest rules. */
async function voteForNewestRules() {
  const rules = async () => ok(await request(`${node}/v1/ledger`)).rules;
  const newest = Number(/newest_rules = (\d+)/.exec(fs.readFileSync(`${root}/ledger/base/rules.h`, 'utf8'))[1]);
  for (let before; (before = await rules()) < newest; ) {
    for (const member of members) await tanji(`rules activate latest ${keyOf(member)} --until certified`);
    await until(async () => (await rules()) > before);
  }
}

async function nodesWithholdText() {
  const marker = '13900000042';
  ok(await cafe.call('/v1/offers', { offer: 'marked', title: { zh: marker, en: marker }, price: 1 }));
  const [{ leaf_index: leaf }] = await until(async () => {
    const found = JSON.parse(await tanji(`--quiet --json withhold --find ${marker}`));
    return found.length && found;
  });
  await tanji(`withhold ${leaf} ${keyOf('city')} --until certified`);
  for (const url of members.map(urlOf)) {
    await until(async () => ok(await request(`${url}/v1/offers/cafe.marked`)).title.en === '***', `${url} withholds the title`);
    assert.equal(ok(await request(`${url}/v1/ledger`)).public_text, 'organisations');
  }
}

async function cardsMoveOnce() {
  const [first, second] = [await newRider(), await newRider()];
  ok(await second.link(first.card));
  assert.equal((await first.link(first.card)).body.code, 'too_many_moves');
}

async function badRidesEarnNothing() {
  const me = await newRider();
  const held = await world.deliver('miscounted.csv', `共9笔记录\n${world.csv(world.taps(me, 10))}`);
  assert.deepEqual([held.state, held.reason], ['held', 'count_differs']);
  const [entry, exit] = world.taps(me, 70);
  files.push('too-fast.csv');
  await world.deliver(files.at(-1), [{ ...entry, deal_date: world.localTime(now() - DAY - 301_000) }, exit]);
  await payRides();
  assert.equal(await me.points(), 0);
}

async function nullsKeepALimit() {
  const limitOf = async () => ok(await request(`${node}/v1/offers/cafe.limited`)).limit;
  await tanji(`offer publish cafe.limited --title Cake --price 1 --limit 2/day ${keyOf('cafe')} --until certified`);
  const limit = await limitOf();
  await cafe.call('/v1/offers/cafe.limited', { price: 2, title: null, limit: null, closes_at: null });
  assert.deepEqual(await limitOf(), limit);
}

async function cheatsAreSuspended() {
  const cheat = riders[4];
  const suspension = { account: cheat.account, instruction: sha256('fraud'), until: now() + 300 * DAY };
  ok(await world.send(world.memberKey('city'), 'account.freeze', suspension, { v: 2 }));
  await assert.rejects(cheat.reserve(), /account_frozen/);
}

async function checkProtections() {
  for (const member of members) assert.doesNotMatch(await run('tanjid', `config check -c ${member}/node.toml`), /retired/);
  for (const gateway of gateways) assert.doesNotMatch(await gateway.tool('check'), /^note: /m);
  assert.match(await run('tanji', 'trust list', { env: till.env }), RegExp(city.ledger.slice(0, 8)), 'the till has not pinned itself');
  if (verifiesPhones) assert.equal((await newCitizen(false)).opening.body.code, 'phone_required');
  await nodesWithholdText();
  await cardsMoveOnce();
  await badRidesEarnNothing();
  await nullsKeepALimit();
  await cheatsAreSuspended();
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
const verifiesPhones = /^phone = true/m.test(read('city/gateway/gateway.toml'));
while (riders.length < 6) await signUp();
dropFile();
dropFile();
await payRides();
const staff = await Promise.all([wallet, metro, certco].map((gateway) => world.hire(gateway, 'manager')));
write('audit.token', await addToken('certco', 'read'));
const [byWeChat, byKey] = [await newRider(), await newRider()];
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

await voteForNewestRules();
await doBusiness();
await tanji('doctor');
await withoutNode('city', async () => ok(await riders[1].keyLogin()));
const order = await reserveCoffee(riders[1]);
await withoutNode('cafe', () => pickUp(order));
await checkProtections();
await compareWithBooks();
const doubts = gateways.flatMap((each) => each.log().match(/(?<=alarm )(proof_failed|verdict_unproven|links_lost|endings_unknown).*/g) ?? []);
assert.equal(doubts.length, 1, `only the café's proxy has caused such an alarm:\n${doubts.join('\n')}`);
