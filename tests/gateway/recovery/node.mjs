// The city's only node: its process, commands and reads, its clock, and its backups.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { Key } from '../../end_to_end/story.mjs';
import { edit, launchNode, read } from '../founding.mjs';
import { request, until } from '../http.mjs';
import { env, envelopeOf, fresh, port, run, shiftClock } from '../machine.mjs';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
export const now = () => Date.now();
export const localTime = (ms) => new Date(ms + 8 * HOUR).toISOString().slice(0, 19).replace('T', ' ');
export const dayOf = (ms) => localTime(ms).slice(0, 10);
export const iso = (ms) => new Date(ms).toISOString().replace(/\.\d+/, '');

/** The body of a reply that has to be a success. */
export function ok(reply) {
  assert.ok(reply.status === 200 || reply.status === 202, `${reply.status} ${reply.text}`);
  return reply.body;
}

// A member's gateway is at its port + 10, and its office at + 11.
const first = port(20);
export const ports = { city: first, metro: first + 4, certco: first + 6, cafe: first + 8 };
export const members = Object.keys(ports);
export const node = (env.TANJI_NODE = `http://127.0.0.1:${first}`);
/** The ledger's ID, and the node's process, settings and data. A successor changes all four. */
export const city = { ledger: null, node: null, settings: 'city/node.toml', data: 'city/data' };

export async function startNode() {
  city.node = launchNode(city.settings);
  await until(async () => (await request(`${node}/readyz`)).status === 200, 'the node is ready');
  city.ledger = ok(await request(`${node}/v1/ledger`)).ledger;
}

export function stopNode(signal = 'SIGKILL') {
  city.node.kill(signal);
  return city.node.ended;
}

// --- commands and reads ---

/** Like the SDK's keys, which sign in JavaScript and so cost seconds in a long test. */
const likeSdk = (key) => Object.assign(key, { publicKey: key.public });
export const freshKey = () => likeSdk(Key.fresh());
export const memberKey = (member) => likeSdk(new Key(read(`${member}/member/${member}.key`)));
export const envelope = (key, kind, payload) => envelopeOf(key, `application/vnd.tanji.${kind}+json`, payload);
export const command = (key, type, body, { v = 1, id = fresh() } = {}) =>
  envelope(key, 'command', { type, v, ledger: city.ledger, id, not_after: now() + 300_000, salt: fresh(), body });
export const submit = (body) => request(`${node}/v1/commands?until=certified`, { body });
export const send = (...words) => submit(command(...words));

export function readAs(key, account, path) {
  const text = JSON.stringify({ ledger: city.ledger, account, scope: ['account', 'history', 'records'], not_after: now() + 300_000 });
  const encoded = (bytes) => Buffer.from(bytes).toString('base64url');
  const grant = `tg1.${encoded(text)}.${key.id}.${encoded(key.sign('application/vnd.tanji.read-grant+json', text))}`;
  return request(node + path, { headers: { authorization: `Bearer ${grant}`, 'tanji-purpose': 'test' } });
}

/** The oldest first. */
export async function batches(provider = 'metro') {
  const all = [];
  let cursor;
  do {
    const page = ok(await request(`${node}/v1/activities?provider=${provider}&limit=200${cursor ? `&cursor=${cursor}` : ''}`));
    all.push(...page.data);
    cursor = page.next;
  } while (cursor);
  return all.sort((a, b) => a.leaves[0] - b.leaves[0]);
}

// --- the clock ---

/** Moves all clocks. The ledger's follows with its next entry, so this adds one. */
export async function advance(ms) {
  shiftClock(ms);
  const openAccount = () => send(memberKey('city'), 'account.open', { account: fresh(), kind: 'user', keys: [], owner: null });
  await until(async () => (await openAccount()).status === 200);
}

/** Moves on to the next time that the local clock shows this hour. */
export const at = (hour) => advance(DAY - ((now() + (8 - hour) * HOUR) % DAY));

// --- backups ---

let lastBackup;
let generation = 1;

/** Returns the backup's folder. A backup ends at the last cosigned block, so it is repeated until it has all committed ones. */
export async function backUpNode() {
  lastBackup = `node-backup-${fresh()}`;
  const committed = ok(await request(`${node}/v1/ledger`)).index;
  await until(async () => {
    const printed = await run('tanjid', `backup --data-dir ${city.data} --to ${lastBackup}`);
    return Number(/block (\d+)/.exec(printed)[1]) >= committed;
  });
  return lastBackup;
}

/** Kills the node, and starts a successor ledger from its backup at the same address, by the manual's steps. */
export async function replaceLedger(backup = lastBackup) {
  await stopNode();
  const home = `city-${++generation}`;
  const [data, plan] = [`city/data-${generation}`, `successor-${generation}.json`];
  await run('tanjid', `init --keys-only --member city --address 127.0.0.1:${first + 1} --data-dir ${data} --out city/member`);
  await run('tanjid', `successor plan --from ${backup} --origin log.example/trial-${generation} --reason fire --out ${plan} city/member/city.member.json`);
  await run('tanjid', `successor sign ${plan} --key city/member/city.key --disk-lost`);
  // Members without a vote cannot sign.
  for (const member of members.slice(1)) await run('tanjid', `successor sign ${plan} --key ${member}/member/${member}.key`, { status: null });
  await run('tanjid', `init --member city --genesis ${plan} --from ${backup} --data-dir ${data} --out ${home}`);
  edit(`${home}/node.toml`, (made) => read(city.settings).replace(/^(data_dir|genesis) *=.*/gm, (_, name) => RegExp(`^${name} *=.*`, 'm').exec(made)[0]));
  Object.assign(city, { settings: `${home}/node.toml`, data });
  // Tests make rival successors, which `tanji trust add` refuses. So `tanji` pins this one at first use.
  for (const pins of ['.config/tanji/trust', '.local/state/tanji/ledgers']) fs.rmSync(`${env.HOME}/${pins}`, { recursive: true, force: true });
  await startNode();
}
