// The servers of a founded city, and the means to break them. Four members vote, and the hosted shop `books` is a fifth.
// The operator and the café use PostgreSQL, and the others SQLite. Each member has its own clock. As under systemd, a
// program that exits starts again.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { approvePlan, edit, launchCity, write } from '../founding.mjs';
import { client, requestOnce, until } from '../http.mjs';
import { env, folder, isAlive, launch, port } from '../machine.mjs';
import { city, members as voters, node, ok, ports } from '../recovery/node.mjs';

// The gateways read their ports on import, and the usual ones leave no room for more nodes.
for (const member of [...voters.slice(1), 'books']) ports[member] = port(12);
export const world = await import('../recovery/world.mjs');
export { voters };
export const members = Object.keys(ports);
export const patienceMs = 600_000;

const mayRepeat = ({ status, body }) => [0, 503].includes(status) || body.retryable || body.code === 'command_expired';
client.attempt = async (send, url) => {
  let reply;
  for (const end = performance.now() + patienceMs; mayRepeat((reply = await send())); await sleep(500)) {
    assert.ok(performance.now() < end, `${url} keeps answering ${reply.status} ${reply.text}`);
  }
  return reply;
};

// A shifted clock has then jumped, and no time has passed.
delete env.TANJI_TEST_TIME_PASSES;
Object.assign(env, Object.fromEntries(Object.entries(process.env).filter(([name]) => name.startsWith('TANJI_RATE_'))));
const clockOf = (member) => `${folder}/${member}.clock`;
export const setClock = (member, ms) => fs.writeFileSync(clockOf(member), BigInt64Array.of(BigInt(ms) * 1_000_000n), { flag: 'r+' });

class Service {
  #isWanted = false;

  constructor(member, program, words) {
    Object.assign(this, { member, program, words });
  }

  start() {
    this.#isWanted = true;
    if (isAlive(this.process)) return;
    const options = { env: { ...env, TANJI_TEST_CLOCK: clockOf(this.member) }, log: `${folder}/${this.member}.${this.program}.log` };
    const child = (this.process = launch(this.program, this.words, options));
    child.ended.then(async (status) => {
      assert.ok(Number.isInteger(status) || status === 'SIGKILL', `${this.program} of ${this.member} crashed with ${status}`);
      await sleep(2000);
      if (this.#isWanted) this.start();
    });
  }

  kill() {
    this.#isWanted = false;
    this.process.kill('SIGKILL');
    return this.process.ended;
  }
}

const byMember = (some, make) => Object.fromEntries(some.map((member) => [member, make(member)]));
export const nodes = byMember(voters, (member) => new Service(member, 'tanjid', ['start', '-c', `${member}/node.toml`]));
export const gateways = byMember(members, (member) => new Service(member, 'tanji-gateway', ['run', '-c', `${member}/gateway/gateway.toml`]));

/** A TCP link that can lose its `requests` or its `answers`. */
class Link {
  port = port();
  loses = null;
  #sockets = new Set();

  constructor(target) {
    this.target = target;
  }

  open() {
    const server = net.createServer({ noDelay: true }, (near) => {
      const far = net.connect({ host: '127.0.0.1', port: this.target, noDelay: true });
      this.#forward(near, far, 'requests');
      this.#forward(far, near, 'answers');
    });
    return once(server.listen(this.port, '127.0.0.1').unref(), 'listening');
  }

  #forward(from, to, what) {
    this.#sockets.add(from);
    from.on('data', (bytes) => this.loses === what || to.write(bytes));
    from.on('error', () => {});
    from.on('close', () => {
      this.#sockets.delete(from);
      to.end();
    });
  }

  /** Connections that have lost bytes are useless. */
  repair() {
    this.loses = null;
    for (const socket of this.#sockets) socket.destroy();
  }
}

const trustedBy = (member) => (member === 'books' ? 'metro' : member);
/** From the other nodes to a member's node, and from a member's gateway to the node that it trusts. */
export const peerLinks = byMember(voters, (member) => new Link(ports[member] + 1));
export const nodeLinks = byMember(members, (member) => new Link(ports[trustedBy(member)]));

/** Folders with a file system of their own. Mounting needs the namespace of run.sh. */
export const disks = process.env.TANJI_MAY_MOUNT ? ['metro/data', 'cafe/data', 'metro/gateway', 'books/gateway'] : [];
export const mount = (...words) => execFileSync('mount', words, { cwd: folder });

function moveToOwnDisk(name) {
  const path = `${folder}/${name}`;
  fs.renameSync(path, `${path}.old`);
  fs.mkdirSync(path);
  mount('-t', 'tmpfs', '-o', 'size=4g,mode=700', 'tmpfs', path);
  execFileSync('cp', ['-a', `${path}.old/.`, path]);
}

const admin = (member) => `http://127.0.0.1:${ports[member] + 2}`;
const leads = async (member) => (await requestOnce(`${admin(member)}/admin/status`)).body.role === 'leader';

export const makeLeader = (wanted) =>
  until(async () => {
    for (const member of voters) {
      if (member !== wanted && (await leads(member))) await requestOnce(`${admin(member)}/admin/transfer`, { body: { to: wanted } });
    }
    return leads(wanted);
  }, `${wanted} leads`);

function writePlan() {
  const voting = world.plan
    .replace(/, node = "[^"]*"/, '')
    .replace(/^(\w+) = \{(.*) \}$/gm, (_, member, terms) => `${member} = {${terms}, node = "127.0.0.1:${peerLinks[member].port}" }`);
  const hosted = /^cafe = .*/m.exec(world.plan)[0].replaceAll('cafe', 'books').replace(/port = \d+/, `port = ${ports.books}, host = "metro"`);
  write('plan.toml', `issuance = "immediate"\n${voting}${hosted}\n`);
}

async function configure(gateway) {
  const { member } = gateway;
  await gateway.configure();
  gateway.instances.length = 1;
  if (!['city', 'cafe'].includes(member)) gateway.set({ database: undefined });
  const trusted = `http://127.0.0.1:${nodeLinks[member].port}`;
  const others = voters.filter((each) => each !== trustedBy(member)).map((each) => `http://127.0.0.1:${ports[each]}`);
  gateway.set({ nodes: [trusted, ...others], trusted_nodes: [trusted] });
  fs.writeFileSync(clockOf(member), Buffer.alloc(8));
}

export async function foundCity() {
  writePlan();
  await approvePlan(members);
  for (const gateway of world.gateways) await configure(gateway);
  for (const member of voters) {
    edit(`${member}/node.toml`, (text) => text.replace(/(?<=\[peers\]\nlisten = ).*/, `"127.0.0.1:${ports[member] + 1}"`));
  }
  disks.forEach(moveToOwnDisk);
  await Promise.all([...Object.values(peerLinks), ...Object.values(nodeLinks)].map((link) => link.open()));
  for (const each of Object.values(nodes)) each.start();
  ok(await world.request(`${node}/readyz`));
  city.ledger = ok(await world.request(`${node}/v1/ledger`)).ledger;
  for (const each of Object.values(gateways)) each.start();
  await launchCity(members);
  for (const { url } of world.gateways) ok(await world.request(`${url}/readyz`));
}

/** Nothing starts again afterwards. */
export async function stopCity() {
  await Promise.all([...Object.values(gateways), ...Object.values(nodes)].map((each) => each.kill()));
  for (const disk of disks) execFileSync('umount', [`${folder}/${disk}`]);
}
