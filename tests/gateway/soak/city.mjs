// The city of the recovery tests with three nodes, and a client that waits through stalls. The nodes have the settings
// of `tanji found`, without rate limits. Daily jobs run only when called, so that each runs once a day.
import assert from 'node:assert/strict';
import { Agent } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { approvePlan, launchCity, launchNode, write } from '../founding.mjs';
import { client, requestOnce } from '../http.mjs';
import { isAlive, port, run } from '../machine.mjs';
import * as world from '../recovery/world.mjs';
import { meter } from './meters.mjs';

const { DAY, cafe, dayOf, gateways, now, ok, wallet } = world;
const [stallMs, giveUpMs] = [120_000, 1_200_000];
export const checkInPoints = 5;
/** @type {Set<string>} */
export const stalls = new Set();

/**
 * Repeats `attempt` until its result `isDone`. Reports a stall, and throws much later.
 * @type {<T>(what: string, attempt: () => Promise<T>, isDone?: (result: T) => boolean) => Promise<T>}
 */
export async function persist(what, attempt, isDone = Boolean) {
  const end = performance.now() + giveUpMs;
  let result;
  const describe = () => `${dayOf(now())} ${what}: ${result?.text ?? JSON.stringify(result) ?? 'no answer'}`;
  const timer = setTimeout(() => {
    stalls.add(describe());
    console.log(`STALL ${describe()}`);
  }, stallMs);
  for (let pause = 50; !isDone((result = await attempt())); pause = Math.min(2 * pause, 3000)) {
    assert.ok(performance.now() < end, `gave up: ${describe()}`);
    await sleep(pause);
  }
  clearTimeout(timer);
  return result;
}

client.agent = new Agent({ keepAlive: true });
client.timeout = giveUpMs;
client.attempt = (send, url) => persist(url, send, ({ status }) => ![0, 429, 502, 503, 504].includes(status));

const nodes = Object.entries({ city: world.ports.city, bank: port(3), mall: port(3) }).map(([member, api]) => ({ member, api }));
const isReady = ({ member, api }) => persist(`the node of ${member}`, () => requestOnce(`http://127.0.0.1:${api}/readyz`), ({ status }) => status === 200);

function startNode(node) {
  node.process = launchNode(`${node.member}/node.toml`);
  meter(`node ${node.member}`, node.process, `${node.member}/data`);
}

export function assertNodesRun() {
  for (const { process: child } of nodes) assert.ok(isAlive(child), child.output.slice(-2000));
}

/** @type {(gateway: typeof wallet, ...names: string[]) => Promise<string[]>} */
export const runJobs = (gateway, ...names) => persist(`the jobs of ${gateway.member}`, () => gateway.jobs(...names), (failed) => !failed.length);

export async function backUp() {
  await run('tanjid', 'backup --data-dir city/data --to node-backup');
  for (const gateway of gateways) await gateway.tool('backup --to backups');
}

/** @param {{riders: number, days: number, offers: number}} sizes */
export async function foundCity({ riders, days, offers }) {
  const others = nodes.slice(1).map(({ member, api }) =>
    `${member} = { name_en = "${member}", name_zh = "${member}", roles = ["merchant"], port = ${api}, node = "127.0.0.1:${api + 1}" }\n`);
  const plan = world.plan.replace('carrier = "SZMC"', 'map = "metro-gates"');
  write('plan.toml', plan + others.join(''));
  const founders = [...new Set([...world.members, ...nodes.map(({ member }) => member)])];
  write('metro-distances.csv', world.distances);
  await approvePlan(founders, { metro: 'metro-distances.csv' });
  const limits = (...names) => names.map((name) => `\n${name} = ${2 * riders}`).join('');
  for (const gateway of gateways) {
    gateway.instances.length = 1;
    await gateway.configure();
    gateway.set({ webhook: undefined, daily_at: 'never' });
    gateway.edit((text) => text.replace(/\nsignups_an_address.*/, limits('signups_a_day', 'signups_an_address')));
    gateway.edit((text) => text + limits('users_a_day', 'tickets_a_day')); // the API key is the last table
  }
  nodes.forEach(startNode);
  await Promise.all(nodes.map(isReady));
  world.city.ledger = ok(await world.request(`${world.node}/v1/ledger`)).ledger;
  await Promise.all([launchCity(founders), ...gateways.map((each) => each.start())]);
  for (const { member, instances } of gateways) meter(member, instances[0].process);
  for (let n = 0; n < offers; n += 1) {
    ok(await cafe.call('/v1/offers', { offer: `coffee${n || ''}`, title: { zh: '咖啡', en: 'Coffee' }, price: world.coffeePrice + n }));
  }
  const period = { first_day: dayOf(now()), last_day: dayOf(now() + (days + 40) * DAY) };
  const campaign = { name: 'Check in', trigger: 'check-in', points: checkInPoints, budget: riders * days * checkInPoints, ...period };
  const [finance, manager] = [await world.hire(wallet, 'finance'), await world.hire(wallet, 'manager')];
  await manager.approve(ok(await finance.call('/v1/campaigns', campaign)));
}
