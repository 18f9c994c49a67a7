// Four members each run a node and a gateway. The café sells at a steady rate and a citizen logs in, first while all
// nodes run, and then while they restart in turn. No request is repeated, and none may fail. It prints the wait at the
// till, the CPU time of a sale, and how soon a gateway uses its own node again.
//
//     tests/end_to_end/gateway.sh PROGRAMS trust/rolling_restart.mjs [SALES_A_SECOND] [steady | hosted]
//
// `steady` omits the restarts and lists one node, so that older programs can be measured too. With `hosted`, the café
// omits the restarts and trusts a second node, so it confirms each order like a member without a node.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { Agent } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { approvePlan, launchCity, launchNode, write } from '../founding.mjs';
import { client, request, until } from '../http.mjs';
import { fresh, port } from '../machine.mjs';
import { city, members, node, ok, ports } from '../recovery/node.mjs';

// The gateways read their ports on import, and the usual ones leave no room for more nodes.
for (const member of members.slice(1)) ports[member] = port(12);
const { cafe, gateways, give, grant, person, plan, wallet } = await import('../recovery/world.mjs');

const [rate, mode] = [Number(process.argv[3] ?? 50), process.argv[4]];
const [steadyS, absenceS, restartsS] = [20, 8, mode ? 0 : 80];
const urlOf = (member) => `http://127.0.0.1:${ports[member]}`;
const nodes = {};

async function startNode(member) {
  nodes[member] = launchNode(`${member}/node.toml`);
  await until(async () => (await request(`${urlOf(member)}/readyz`)).status === 200);
}

write('plan.toml', plan.replace(/port = (\d+)\b(?!, node)/g, (text, api) => `${text}, node = "127.0.0.1:${Number(api) + 1}"`));
await approvePlan(members);
for (const gateway of gateways) {
  await gateway.configure();
  const own = urlOf(gateway.member);
  const hosts = mode === 'hosted' ? [node] : [];
  gateway.set({ webhook: undefined, nodes: [own], trusted_nodes: undefined });
  if (mode !== 'steady') gateway.set({ nodes: [own, ...members.map(urlOf)], trusted_nodes: [own, ...hosts] });
}
await Promise.all(members.map(startNode));
city.ledger = ok(await request(`${node}/v1/ledger`)).ledger;
await Promise.all([launchCity(members), ...gateways.map((each) => each.start())]);

client.agent = new Agent({ keepAlive: true });
ok(await cafe.call('/v1/offers', { offer: 'sweet', title: { en: 'Sweet' }, price: 1 }));
const buyers = [];
while (buyers.length < 25) buyers.push(await person({ card: '' }));
const each = Math.ceil((rate * (steadyS + restartsS)) / buyers.length);
await give(...buyers.map((buyer) => grant(buyer, fresh(), each)));
await until(async () => !(await wallet.jobs('grants')).length && (await buyers.at(-1).points()) === each);

const orders = (await Promise.all(buyers.map(async (buyer) => {
  const own = [];
  while (own.length < each) own.push(await buyer.reserve(1, { offer: 'cafe.sweet', points: '1' }));
  return own;
}))).flat();

const cpuMs = ({ pid }) => fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15).reduce((sum, ticks) => sum + 10 * ticks, 0);
const cpuOfGateway = () => cpuMs(cafe.instances[0].process);
const cpuOfNodes = () => Object.values(nodes).reduce((sum, process) => sum + cpuMs(process), 0);
const failures = [];

/** Sells, and logs in after every tenth sale. Prints the waits, and returns their number. */
async function sellUntil(name, isOver) {
  const [waits, requests, began] = [[], [], performance.now()];
  const check = (reply) => reply.status === 200 || failures.push(`${reply.status} ${reply.text}`);
  for (let n = 0; !isOver(n); n++) {
    await sleep(began + (n * 1000) / rate - performance.now());
    const sent = performance.now();
    const { code } = orders.pop() ?? assert.fail('the restarts took longer than the orders last');
    requests.push(cafe.call('/v1/redemptions/confirm', { code }).then((reply) => (waits.push(performance.now() - sent), check(reply))));
    if (n % 10 === 0) requests.push(buyers[0].keyLogin().then(check));
  }
  await Promise.all(requests);
  waits.sort((a, b) => a - b);
  const at = (share) => waits[Math.floor(share * (waits.length - 1))].toFixed(1);
  console.log(`${name}: ${waits.length} sales wait ${at(0.5)} ms, 99th percentile ${at(0.99)}, longest ${at(1)}; ${failures.length} requests failed`);
  return waits.length;
}

const before = [cpuOfGateway(), cpuOfNodes()];
const sold = await sellUntil('steady', (n) => n >= rate * steadyS);
const [ofGateway, ofNodes] = [cpuOfGateway(), cpuOfNodes()].map((ms, n) => ((ms - before[n]) / sold).toFixed(2));
console.log(`CPU ms for each sale: ${ofGateway} in the gateway, ${ofNodes} in the four nodes`);

async function restartInTurn() {
  const salesAt = async (member) => /^tanji_http_requests_total.*route="[^"]*(submitCommand|\/v1\/commands)".* [1-9]/m.test((await request(`http://127.0.0.1:${ports[member] + 2}/metrics`)).text);
  for (const member of members) {
    nodes[member].kill();
    assert.equal(await nodes[member].ended, 0, nodes[member].output);
    await sleep(absenceS * 1000);
    await startNode(member);
    const ready = performance.now();
    if (member === 'cafe') {
      await until(() => salesAt(member));
      console.log(`the café sells at its own node again ${Math.round(performance.now() - ready)} ms after that is ready`);
    }
    await sleep(2000);
  }
}

if (!mode) {
  let isOver = false;
  await Promise.all([restartInTurn().finally(() => (isOver = true)), sellUntil('rolling restart', () => isOver)]);
}
assert.deepEqual(failures, []);
