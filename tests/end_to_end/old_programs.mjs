#!/usr/bin/env node
// The programs and the SDK of release 0.6.0 work with a node that withholds entries, and that has voted for rules 6.
// It also measures what 1,000 orders add to the node's CPU time for a wallet's opening. CI does not run it.
//
//     tests/end_to_end/old_programs.mjs OLD_PROGRAMS PROGRAMS
//
// OLD_PROGRAMS is a folder below that release's checkout, such as its build/release, because the SDK is built from there.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

const [released, programs] = process.argv.slice(2).map((each) => path.resolve(each));
process.env.TANJI_PROGRAMS = programs;
const { env, root } = await import('../gateway/machine.mjs');
const { launchNode } = await import('../gateway/founding.mjs');
const w = await import('../gateway/recovery/world.mjs');
const { cafe, certco, metro, node, ok, tanji, wallet } = w;

/** Chooses the programs that start from now on. @param {string} release their folder */
const use = (release) => (env.PATH = `${release}:${process.env.PATH}`);
const marker = '13900000042';
const as = (member) => `--key ${member}/member/${member}.key --until certified`;
const governors = `--key ${w.members.map((member) => `${member}/member/${member}.key`).join(' --also-key ')} --until certified`;
const get = async (target) => ok(await w.request(node + target));

async function withNewPrograms(work) {
  use(programs);
  const result = await work();
  use(released);
  return result;
}

async function restartNode(change = (text) => text) {
  await w.stopNode();
  w.edit(w.city.settings, change);
  await withNewPrograms(w.startNode);
}
const withholding = (isOn) => (text) => text.replace(/^withhold = .*\n/m, '').replace('[api]\n', `[api]\nwithhold = ${isOn}\n`);

// --- the release's SDK ---

const checkout = execFileSync('git', ['-C', released, 'rev-parse', '--show-toplevel'], { encoding: 'utf8' }).trim();
await createRequire(`${root}/api/js/`)('esbuild').build({
  stdin: { contents: "export * from './index.ts'; export * from './app.ts';", resolveDir: `${checkout}/api/js/src` },
  ...{ outfile: `${w.folder}/old_sdk.mjs`, bundle: true, format: 'esm', logLevel: 'error', nodePaths: [`${root}/api/js/node_modules`] },
});
const sdk = await import(`${w.folder}/old_sdk.mjs`);

async function overHttp(method, url, headers, body) {
  const reply = await w.request(url, { method, headers, body });
  if (!reply.status) throw new Error(`no answer from ${url}`);
  return { status: reply.status, date: reply.headers.date, body: reply.text };
}

/** An app needs the file that `tanji trust update` saves after a change of nodes. */
async function policyFile() {
  await tanji('trust update');
  const saved = `${env.HOME}/.config/tanji/trust/policies/${w.city.ledger}.txt`;
  return fs.existsSync(saved) ? fs.readFileSync(saved, 'utf8') : get('/log/policy');
}

/** Starts the app on the citizen's phone. Like the web wallet, it follows a successor itself. @param {w.Citizen & {stored?: string}} me */
async function appOf(me) {
  const seed = me.key.secret.export({ type: 'pkcs8', format: 'der' }).subarray(-32).toString('hex');
  me.stored = JSON.stringify({ seed, account: me.account, outbox: [], ...JSON.parse(me.stored ?? '{}'), ledger: w.city.ledger });
  const store = { get: () => me.stored, set: (text) => void (me.stored = text) };
  const own = await sdk.open({ nodes: [node], policy: await policyFile(), request: overHttp, random: randomBytes, store });
  return { own, app: sdk.openApp(own, sdk.openGateway(own, { url: wallet.url, request: overHttp })) };
}

// --- what has to work after each step ---

let days = 0;

/** Everybody rides, and the gateways pay it. Then the giver uses the wallet, and buys at the shop's gateway and at a till. */
async function doBusiness(step) {
  const end = w.now() - ++days * w.DAY;
  const before = await giver.points();
  await w.report(...riders.map((each) => w.ride(each, 30, end)));
  assert.deepEqual(await w.jobs(wallet, metro, certco, metro, cafe), []);
  assert.equal(await giver.points(), before + 3 * w.coffeePrice);

  const { own, app } = await appOf(giver);
  await app.opening();
  const { verification } = await app.verify();
  assert.equal(verification.state, 'verified', verification.reason);
  await Promise.all([own.history(), app.causes(), app.rides()]);
  const reward = (await app.rewards()).find(({ offer }) => offer.offer === 'cafe.marked');
  ok(await cafe.call('/v1/redemptions/confirm', { code: (await app.redeem(reward)).code }));
  await tanji(`confirm ${(await app.redeem(reward)).code} --key till.key --until certified`);
  assert.deepEqual(w.alarms().filter((line) => /proof|proven|differs|contradict/.test(line)), []);
  console.log(`${step}: gateways, wallet and till work; the offer's title is ${reward.title.en}`);
}

/** The release's audit stops at a masked bundle, and passes in the two ways of the manual. */
async function audit() {
  w.write('audit.token', await withNewPrograms(() => w.addToken('certco', 'read', w.city.data)));
  console.log(`  at the public node: ${(await w.run('tanji', `audit ${node}`, { status: null })).trim().split('\n').at(-1)}`);
  const copy = `copy-${w.fresh()}`;
  await withNewPrograms(() => tanji(`audit ${node} --token-file audit.token --save ${copy}`));
  assert.match(await tanji(`audit ${copy} --node ${node} --token-file audit.token`), /^audit: ok/m);
  await restartNode(withholding(false));
  assert.match(await tanji(`audit ${node} --token-file audit.token`), /^audit: ok/m);
  await restartNode(withholding(true));
  console.log('  the audit passes on a saved copy, and at a node without the setting');
}

// --- the release founds the city ---

use(released);
await w.found();
const riders = await w.people(20);
const [giver, cheat] = riders;
await tanji('trust add city/genesis.json');
for (const words of ['new --out till.key', 'request till.key --member cafe --purpose till', `add till.request.json ${as('cafe')}`]) await tanji(`key ${words}`);
ok(await cafe.call('/v1/offers', { offer: 'marked', title: { zh: marker, en: marker }, price: 1 }));
await doBusiness('before the upgrade');

const year = new Date().getUTCFullYear() - 1;
const lines = [{ source: 'power', what: 'lamps', unit: 'Wh', amount: '9000000', factor: '530600', from: 'a bill' }];
const scope = { kind: 'place', region: '440300', from: `${year}-01-01`, to: `${year}-12-31`, people: null, boundary: 'all', left_out: null };
const unset = { cuts: [], verifier: null, report: null, replaces: null, instruction: null };
const inventory = ok(await w.send(w.memberKey('cafe'), 'inventory.file', { account: 'cafe', title: marker, ...scope, lines, ...unset }));
const [certificate] = (await (await appOf(giver)).app.give({ id: inventory.command }, 500)).certificates;

const cafeFolder = `${w.folder}/${cafe.folder}`;
await cafe.stop();
fs.cpSync(cafeFolder, `${cafeFolder}.kept`, { recursive: true });
await withNewPrograms(() => cafe.start());
assert.deepEqual(await cafe.jobs('withheld_details'), []);
console.log("a new gateway's job withheld_details passes at the release's node");
await cafe.stop();
fs.rmSync(cafeFolder, { recursive: true });
fs.renameSync(`${cafeFolder}.kept`, cafeFolder);
await cafe.start();

// --- an order, and a change of nodes ---

await restartNode(withholding(true));
const found = JSON.parse(await withNewPrograms(() => tanji(`--quiet --json withhold --find ${marker}`)));
assert.deepEqual(found.map(({ type }) => type), ['offer.publish', 'inventory.file', 'credit.retire']);
await withNewPrograms(() => tanji(`withhold ${found.map((each) => each.leaf_index).join(' ')} ${as('city')}`));
await doBusiness('after the order');
assert.equal((await appOf(giver)).own.verify(certificate.file).verdict, certificate.verdict.verdict);
await audit();

/** A new node with new keys replaces the only one, and then takes over its API's port. */
async function replaceNode() {
  const [first, spare, data] = [w.ports.city, w.port(3), 'city/data-new'];
  await w.run('tanjid', `init --genesis city/genesis.json --member city --join 2 --data-dir ${data} --out new --address 127.0.0.1:${spare + 1}`);
  const moved = (text, offset) => text.replaceAll(`:${first + offset}"`, `:${spare + offset}"`);
  const settings = moved(w.read(w.city.settings), 1).replace(/^data_dir *=.*/m, /^data_dir *=.*/m.exec(w.read('new/node.toml'))[0]);
  w.write('new/node.toml', [0, 2].reduce(moved, settings));
  await tanji(`membership decide --add new/node-2.json --remove 1 ${governors}`);
  const joiner = launchNode('new/node.toml');
  await w.until(async () => {
    const { data: all = [] } = (await w.request(`http://127.0.0.1:${spare}/v1/memberships`)).body;
    return all.at(-1)?.phase === 'final' && all.at(-1).voters[0].node === 2;
  });
  joiner.kill();
  await joiner.ended;
  Object.assign(w.city, { settings: 'new/node.toml', data });
  await restartNode(() => settings);
}
await withNewPrograms(replaceNode);
await doBusiness('after a change of nodes');

// --- rules 6 ---

await withNewPrograms(() => tanji(`rules activate 6 ${governors}`));
await w.until(async () => (await get('/v1/ledger')).rules === 6);
await doBusiness('after the vote');

const held = await cheat.points();
await tanji(`revoke ${(await w.batches())[0].id} --reason false_data ${as('certco')}`);
assert.equal(await cheat.points(), held - 3 * w.coffeePrice);
const suspension = { account: cheat.account, instruction: w.sha256('fraud'), until: w.now() + 300 * w.DAY };
ok(await w.send(w.memberKey('city'), 'account.freeze', suspension, { v: 2 }));
const { app: cheatsApp } = await appOf(cheat);
await cheatsApp.opening();
await assert.rejects(cheatsApp.redeem((await cheatsApp.rewards())[0]), { code: 'account_frozen' });
await doBusiness('after a revocation and a suspension');
await audit();

await w.backUpNode();
await Promise.all(w.gateways.map((each) => each.stop()));
await withNewPrograms(() => w.successor());
await Promise.all(w.gateways.map((each) => each.start()));
await doBusiness('on a successor ledger');
await assert.rejects(cheat.reserve(), /account_frozen/);
await audit();

// --- the cost of orders ---

await Promise.all(w.gateways.map((each) => each.stop()));
const leaves = [];
for (let n = 0; n < 1000; n += 50) {
  const memo = { account: 'cafe', to: 'city', class: 'a1:b1@1:440300:2026', amount: '1', memo: marker, instruction: null };
  const replies = await Promise.all(Array.from({ length: 50 }, () => w.send(w.memberKey('cafe'), 'credit.transfer', memo)));
  leaves.push(...replies.map(({ body }) => body.outcome.leaf_index));
}
await withNewPrograms(() => tanji(`withhold ${leaves.join(' ')} --key city/member/city.key`));

/** Nanoseconds that the node's threads have run. */
function cpuTime() {
  const tasks = `/proc/${w.city.node.pid}/task`;
  return fs.readdirSync(tasks).reduce((sum, task) => sum + parseInt(fs.readFileSync(`${tasks}/${task}/schedstat`, 'utf8')), 0);
}

/** Without the setting, the same ledger has no orders. */
async function costOfOpening(isOn) {
  await restartNode(withholding(isOn));
  const home = `/v1/accounts/${giver.account}/home?expand=earned,receipts,last_batch,newest_line,featured,methodologies,schemes,programmes&batches_from=2020-01`;
  const open = async (count) => {
    for (let n = 0; n < count; n += 1) ok(await giver.read(home));
  };
  await open(50);
  const before = cpuTime();
  await open(300);
  return Math.round((cpuTime() - before) / 300_000);
}

const costs = { true: [], false: [] };
for (let round = 0; round < 12; round += 1) {
  const isOn = [0, 3].includes(round % 4);
  costs[isOn].push(await costOfOpening(isOn));
}
const total = (values) => values.reduce((sum, each) => sum + each);
console.log(`an opening costs ${costs.true.join(' ')} µs with 1,000 orders, and ${costs.false.join(' ')} µs without`);
console.log(`ratio: ${(total(costs.true) / total(costs.false)).toFixed(3)}`);
process.exit();
