// Four members vote, and certco turns faulty. Without an election it changes nothing. Once elected, it gives each of
// the others another history. They repair that with the commands that their programs print.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { approvePlan, launchCity, read, write } from '../founding.mjs';
import { request, until } from '../http.mjs';
import { folder, fresh, isAlive, launch, port, run } from '../machine.mjs';
import { advance, city, memberKey, members, node, ok, ports } from '../recovery/node.mjs';
import { FaultyVoter } from './faulty_voter.mjs';

// The gateways read their ports on import, and the usual ones leave no room for more nodes.
for (const member of members.slice(1)) ports[member] = port(12);
const { cafe, chat, coffeePrice, give, grant, metro, person, plan, wallet } = await import('../recovery/world.mjs');

const honest = ['city', 'cafe', 'metro'];
const gateways = { city: wallet, cafe, metro };
const nodes = {};
const api = (member, path, options) => request(`http://127.0.0.1:${ports[member]}${path}`, options);
const statusOf = async (member) => (await request(`http://127.0.0.1:${ports[member] + 2}/admin/status`)).body;
const statuses = () => Promise.all(honest.map(statusOf));
const warningOf = async (member, code) => (await statusOf(member)).alarms?.find((each) => each.code === code);
const confirm = ({ code }) => cafe.call('/v1/redemptions/confirm', { code });

async function startNodes(some, wordsOf = (member) => ['start', '-c', `${member}/node.toml`]) {
  for (const member of some) nodes[member] = launch('tanjid', wordsOf(member), { log: `${folder}/${member}.node.log` });
  for (const member of some) await until(async () => (await api(member, '/readyz')).status === 200, `the node of ${member} is ready`);
  city.ledger = ok(await api('city', '/v1/ledger')).ledger;
}

async function found() {
  const voting = (_, member, terms) => `${member} = {${terms}, node = "127.0.0.1:${ports[member] + 1}" }`;
  write('plan.toml', plan.replace(/, node = "[^"]*"/, '').replace(/^(\w+) = \{(.*) \}$/gm, voting));
  await approvePlan(members);
  for (const gateway of Object.values(gateways)) await gateway.configure();
  await startNodes(members);
  await Promise.all([launchCity(members), ...Object.values(gateways).map((each) => each.start())]);
  ok(await cafe.call('/v1/offers', { offer: 'coffee', title: { zh: '咖啡', en: 'Coffee' }, price: coffeePrice, quantity_max: 100 }));
}

/** The newest block, if one of the three leads and all have applied it. It is then of the leader's term. */
async function commonEnd() {
  const all = await statuses();
  const { term, last_index: index } = all.find((each) => each.role === 'leader') ?? {};
  const isSettled = all.every((each) => each.term === term && each.last_index === index && each.applied_index === index);
  return isSettled && { ...ok(await api('city', `/v1/blocks/${index}`)), term };
}

async function sell() {
  const order = await buyer.reserve();
  await until(async () => (await confirm(order)).status === 200, 'the till shows the sale');
  sales.push(order);
}

/** `tanjid` lets no member whose node stays sign without its checks. A faulty one needs no program. */
function signedWithoutChecks(file) {
  const key = memberKey('certco');
  const [, plan, signatures] = /"plan":(.*?),"signatures":(\[.*?\]),"ended"/.exec(file);
  const signature = key.sign('application/vnd.tanji.successor+json', plan).toString('base64');
  const all = [...JSON.parse(signatures), { key: key.id, signature }].sort((a, b) => a.key.localeCompare(b.key));
  return file.replace(signatures, () => JSON.stringify(all));
}

/** With this signature the file would be complete, and so spare the last honest member its checks. */
async function signedByCulprit(file) {
  write('certco/successor.json', file);
  await run('tanjid', 'successor sign certco/successor.json --key certco/member/certco.key --disk-lost');
  return read('certco/successor.json');
}

/** What the member's command prints until it waits for the others. */
async function beginFile(member, words) {
  const repair = launch('tanjid', words.split(' '), { cwd: `${folder}/${member}/member` });
  await until(() => repair.output.includes('Waiting until'), () => repair.output);
  repair.kill('SIGKILL');
  await repair.ended;
  return repair.output;
}

await found();
const buyer = await person({ card: '' });
await give(grant(buyer, fresh(), 10 * coffeePrice));
await advance(61_000); // a grant waits for a minute
await until(async () => (await wallet.jobs('grants'), (await buyer.points()) > 0));
const sales = [];
await sell();

const faultyNode = (await statusOf('certco')).node;
nodes.certco.kill('SIGTERM');
await nodes.certco.ended;
const faulty = await FaultyVoter.start('certco', faultyNode, honest);
after(() => faulty.leave());
let lastCommon;
let pending;
const printed = {};

test('a voter that was not elected changes nothing', async () => {
  const last = await until(commonEnd);
  const term = last.term + 50;
  honest.forEach((member, n) => faulty.commit(member, faulty.block(last, term, { time: Date.now() + n })));
  for (const member of honest) await until(() => /leader\.unproven.*certco/.test(read(`${member}.node.log`)), `${member} names certco`);
  await sell();
  for (const status of await statuses()) assert.ok(status.term < term && !status.quarantine, JSON.stringify(status));
});

test('each node names an elected leader that forks the ledger, and no till shows a sale meanwhile', async () => {
  let term;
  const heartbeats = setInterval(() => term && faulty.heartbeat(term), 100).unref();
  const last = await until(async () => {
    term = undefined;
    const end = await until(commonEnd);
    term = end.term + 1;
    faulty.campaign(end, term);
    await sleep(1000);
    return (await statuses()).every((each) => each.leader === faultyNode && each.last_index === end.index) && end;
  });
  assert.ok(faulty.votesIn(term) >= 3);
  lastCommon = last.index;

  // With the leader's signature, two honest nodes could have certified this block, so the repair must keep it.
  const order = buyer.order();
  const shared = faulty.block(last, term, { commands: [order.envelope] });
  for (const member of ['city', 'cafe']) faulty.commit(member, shared);
  honest.forEach((member, n) => faulty.commit(member, faulty.block(member === 'metro' ? last : shared, term, { time: Date.now() + n })));
  await until(async () => (await statuses()).every((each) => each.committed_index > lastCommon));
  clearInterval(heartbeats);
  faulty.leave();

  const unsold = confirm(order);
  for (const member of honest) {
    const { detail } = await until(() => warningOf(member, 'fork'), `${member} reports the fork`);
    assert.match(detail, RegExp(`forked after block ${lastCommon}:.* convict certco \\(node ${faultyNode}\\):`));
  }
  for (const member of honest) await until(() => chat.of(member).some((line) => line.includes(`forked after block ${lastCommon}`)));
  assert.notEqual((await unsold).status, 200);
  pending = order;
});

test('the evidence convicts the leader offline', async () => {
  const file = fs.readdirSync(`${folder}/city/data/evidence`).find((name) => name.startsWith('block-fork'));
  const verdict = await run('tanji', `--json verify evidence city/data/evidence/${file} --policy city/genesis.json`);
  const { log } = JSON.parse(read('city/genesis.json')).nodes.find(({ member }) => member === 'certco');
  assert.deepEqual(JSON.parse(/^\{.*/m.exec(verdict)[0]).guilty, [log]);
});

test('without a conviction, a node keeps what it has cosigned, also if it excludes a member', async () => {
  for (const member of honest) printed[member] = /Run: tanjid (.*)/.exec((await warningOf(member, 'fork')).detail)[1].split(' ');
  const proofs = fs.globSync(`${folder}/{metro,cafe}/data/evidence/block-fork*`);
  const texts = proofs.map((path) => fs.readFileSync(path));
  for (const path of proofs) fs.rmSync(path);

  const short = `successor repair other.json --until ${lastCommon} -c ../node.toml`;
  const refusalOfCafe = (more = '') => run('tanjid', `${short} --key cafe.key${more}`, { cwd: `${folder}/cafe/member`, status: 78 });
  assert.match(await refusalOfCafe(), /which this node has cosigned\. certco and city may cosign it too/);
  assert.match(await beginFile('metro', `${short} --key metro.key`), /missing +cafe, certco, city\./);
  write('cafe/member/other.json', signedWithoutChecks(read('metro/member/other.json')));
  assert.match(await refusalOfCafe(), /which this node has cosigned\. city may cosign it too/);

  for (const words of ['successor sign cafe/member/other.json --key cafe/member/cafe.key', 'end --for cafe/member/other.json --data-dir cafe/data']) {
    assert.match(await run('tanjid', words, { status: 78 }), /keeps the node of cafe/);
  }
  const withCafesKey = 'successor repair other.json -c ../node.toml --key ../../cafe/member/cafe.key';
  assert.match(await run('tanjid', withCafesKey, { cwd: `${folder}/metro/member`, status: 78 }), /keeps the node of cafe/);
  assert.match(await run('tanjid', 'start -c metro/node.toml', { status: 78 }), /must cosign nothing more/);

  fs.rmSync(`${folder}/metro/member/other.json`);
  assert.match(await beginFile('metro', `${short} --key metro.key --exclude city`), /missing +cafe, certco\./);
  write('cafe/member/other.json', signedWithoutChecks(read('metro/member/other.json')));
  assert.match(await refusalOfCafe(' --exclude city'), /Add --faulty only/);
  proofs.forEach((path, n) => fs.writeFileSync(path, texts[n]));
});

test('three printed commands repair each member, and all sales survive', async () => {
  const repairs = {};
  const waitsOf = (member) => repairs[member]?.output.split('Waiting until').length ?? 1;
  let file;
  const copies = new Set();
  while (honest.some((member) => !repairs[member] || isAlive(repairs[member]))) {
    for (const member of honest) {
      const [own, waits] = [`${member}/member/successor.json`, waitsOf(member)];
      if (repairs[member] && (read(own) === file || !isAlive(repairs[member]))) continue;
      if (file) write(own, member === 'metro' && !repairs.metro ? await signedByCulprit(file) : file);
      repairs[member] ??= launch('tanjid', printed[member], { cwd: `${folder}/${member}/member` });
      await until(() => waitsOf(member) > waits || !isAlive(repairs[member]), () => repairs[member].output);
      assert.ok(isAlive(repairs[member]) || (await repairs[member].ended) === 0, repairs[member].output);
      file = read(own);
      copies.add(file);
    }
    await sleep(100);
  }
  assert.match(repairs.metro.output, /signed .*cafe, city, metro\n/);

  // A copy that was completed in parallel has another ID. Until the node starts, it can return to the others' file.
  const finisher = /^last +(\w+)/m.exec(honest.map((member) => repairs[member].output).join(''))[1];
  const repairWith = async (name) => {
    const words = printed[finisher].with(2, name);
    return /^ledger +(\w+)/m.exec(await run('tanjid', words, { cwd: `${folder}/${finisher}/member` }))[1];
  };
  write(`${finisher}/member/rival.json`, [...copies].at(-2));
  await run('tanjid', `end --for ${finisher}/member/rival.json --data-dir ${finisher}/data`);
  assert.notEqual(await repairWith('rival.json'), await repairWith('successor.json'));

  const next = (member, program) => RegExp(` ${program} (.*)`).exec(repairs[member].output)[1].split(' ');
  const forked = city.ledger;
  await startNodes(honest, (member) => next(member, 'tanjid(?= start)'));
  assert.notEqual(city.ledger, forked);
  for (const member of honest) await gateways[member].tool(next(member, 'tanji-gateway'));
  write('cafe/member/successor.json', [...copies][0]);
  assert.match(await run('tanjid', printed.cafe, { cwd: `${folder}/cafe/member`, status: 78 }), /outdated copy/);
  assert.ok(isAlive(nodes.cafe));

  await until(async () => (await confirm(pending)).status === 200, 'the reservation in the kept block is sold');
  await sell();
  for (const { id } of [...sales, pending]) assert.equal(ok(await buyer.read(`/v1/redemptions/${id}`)).state, 'confirmed');
  assert.equal(await buyer.points(), (10 - sales.length - 1) * coffeePrice);
  for (const member of honest) assert.equal(await warningOf(member, 'fork'), undefined);
  await run('tanji', `audit ${node} --policy city/member/successor.json`);
});
