// Founds the ledger of the test city: one node under the latest rules with k = 20, and six members with
// separate keys. A test of older rules sets TANJI_FOUNDING_RULES before it imports the city.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import fs from 'node:fs';
import { request, until } from './http.mjs';
import { base64, env, envelopeOf, folder, fresh, keyIn, launch, mustKeepRunning, port, programs, root, run, sha256, shiftClock } from './machine.mjs';

const members = ['metro', 'wallet', 'bike', 'verifier', 'registry', 'shop'];
const roles = [
  ...['registry:registrar', 'wallet:programme:green-points', 'shop:merchant'],
  ...['metro:provider:metro-shenzhen:operator', 'bike:provider:bike-demo:operator'],
  ...['verifier:verifier:metro-shenzhen', 'verifier:verifier:bike-demo'],
  ...['metro:provider:household-electricity:operator', 'verifier:verifier:household-electricity'],
];
const packs = `${root}/packs`;
const nodePort = port(3);
const url = (env.TANJI_NODE = `http://127.0.0.1:${nodePort}`);

await run(`${programs}/tanjid`, [
  ...['cluster', 'new', '--members', members[0], '--guests', members.slice(1).join(), '--out', 'ledger'],
  ...['--origin', 'log.example/city', '--loopback', '--port', nodePort, '--scheme', 'sz-ph'],
  ...(process.env.TANJI_FOUNDING_RULES ? ['--rules', process.env.TANJI_FOUNDING_RULES] : []),
  ...roles.flatMap((role) => ['--role', role]),
]);
const files = fs.readdirSync(`${folder}/ledger`, { recursive: true }).map((name) => `${folder}/ledger/${name}`);
const keyFile = (member) => files.find((file) => file.endsWith(`/${member}.key`));
const tokenFile = (member) => `${folder}/${member}.token`;
const keys = Object.fromEntries(members.map((member) => [member, keyIn(keyFile(member))]));
// All people and gateways share one address.
const unlimited = [...['ip', 'member', 'signer', 'compute'].map((name) => `rate.${name}=[0,0]`), 'limits.connections_per_address=1024'];
let node;

export const ledger = {
  ...{ url, packs, keyFile, tokenFile, eventKeys: `${folder}/event-keys` },
  policy: fs.readFileSync(`${folder}/ledger/policy.txt`, 'utf8'),
  key: (member) => keys[member],
  token: (member) => fs.readFileSync(tokenFile(member), 'utf8').trim(),

  /** Starts the node, or restarts it with more settings, such as `name=value`. */
  async startNode(...settings) {
    node?.kill();
    await node?.ended;
    const words = ['start', '-c', 'ledger/metro/node.toml', ...[...unlimited, ...settings].flatMap((each) => ['--set', each])];
    node = mustKeepRunning(launch(`${programs}/tanjid`, words, { log: `${folder}/node.log` }));
    await until(async () => (await request(`${url}/readyz`)).status === 200, 'the node is ready');
  },

  async addTokens() {
    for (const member of members) {
      const output = await run(`${programs}/tanjid`, `token add --member ${member} --days 365 --data-dir ledger/metro/data`);
      fs.writeFileSync(tokenFile(member), output.split('\n').find((line) => /^\S{32,}$/.test(line)), { mode: 0o600 });
    }
  },

  /** `by` is a member, `all` for every member, or a key file. */
  tanji(line, { by, status = 0 } = {}) {
    const signers = by === 'all' ? members.map(keyFile) : by ? [keyFile(by) ?? by] : [];
    const words = typeof line === 'string' ? line.split(' ') : line;
    const signed = signers.flatMap((file, n) => [n ? '--also-key' : '--key', file]);
    return run(`${programs}/tanji`, ['--yes', ...words, ...signed], { status });
  },

  async get(path, member) {
    const headers = member ? { authorization: `Bearer ${ledger.token(member)}`, 'tanji-purpose': 'test' } : {};
    const reply = await request(url + path, { headers });
    assert.equal(reply.status, 200, `${path}: ${reply.text}`);
    return reply.body;
  },

  leaves: async () => (await ledger.get('/v1/ledger')).size,

  command(type, body, signers, v = 1) {
    const command = { type, v, ledger: ledger.ledger, id: fresh(), not_after: Date.now() + 600_000, salt: fresh(), body };
    return envelopeOf(signers, 'application/vnd.tanji.command+json', command);
  },

  send: (...command) => request(`${url}/v1/commands?until=certified`, { body: ledger.command(...command) }),

  /** Like `send`, but the ledger has to apply the command. */
  async apply(...command) {
    const reply = await ledger.send(...command);
    assert.equal(reply.body.outcome, 'applied', reply.text);
    return reply.body;
  },

  /** Moves the clock. Ledger time follows with the next block, so this makes one. */
  async advance(seconds) {
    shiftClock(seconds * 1000);
    await until(async () => {
      const reply = await ledger.send('offer.restock', { offer: 'shop.coffee', units: '1' }, keys.shop);
      return reply.body.outcome === 'applied';
    }, 'the node makes a block at the new time');
  },

  /** Writes a new key file, and registers it as a service key for these command types. */
  async addServiceKey(member, file, types) {
    const pem = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
    fs.writeFileSync(file, pem, { mode: 0o600 });
    const key = keyIn(file);
    const claim = { ledger: ledger.ledger, member, purpose: 'member', public: base64(key.publicKey) };
    const proof = base64(key.sign('application/vnd.tanji.key-proof+json', JSON.stringify(claim)));
    await ledger.apply('key.add', { member, key: { public: claim.public, types: types.toSorted(), until: null, proof } }, keys[member], 2);
    return key;
  },
};

await ledger.startNode();
ledger.ledger = (await ledger.get('/v1/ledger')).ledger;
fs.mkdirSync(ledger.eventKeys);
for (const file of files.filter((each) => /ledger\/event-\d+\.hex$/.test(each))) {
  fs.copyFileSync(file, `${ledger.eventKeys}/${file.split('/').at(-1)}`);
}
await ledger.addTokens();
await ledger.tanji('trust add ledger/genesis.json');
await ledger.apply('scheme.review', { scheme: 'sz-ph', people: 0 }, Object.values(keys));
for (const words of [
  ['scheme', 'publish', 'sz-ph', '--set', 'recovery_days=1'],
  ['publish', 'factors', `${packs}/factors.json`],
  ['publish', 'methodology', `${packs}/metro-shenzhen.json`, '--scheme', 'sz-ph'],
  ['publish', 'methodology', `${packs}/bike-demo.json`, '--scheme', 'sz-ph'],
  ['publish', 'programme', `${packs}/green-points.json`],
]) {
  await ledger.tanji(words, { by: 'all' });
}
for (const member of members) {
  const limit = { per_account: { points: null, grams: null }, in_all: { points: '10000000', grams: '150000000' } };
  await ledger.apply('role.limit', { member, ...limit }, Object.values(keys));
}
const coffee = {
  ...{ offer: 'shop.coffee', programme: 'green-points', title: { zh: '咖啡', en: 'Coffee' }, price: '200', stock: '10000000' },
  ...{ opens_at: Date.now() - 60_000, closes_at: Date.now() + 3 * 365 * 86_400_000, limit: null, cooldown_s: 0 },
  ...{ quantity_max: 10, hold_s_max: 3600, refund_days: 14, terms: sha256('One cup'), pickup: true },
};
await ledger.apply('offer.publish', coffee, keys.shop, 2);
