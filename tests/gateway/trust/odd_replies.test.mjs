// No reply of a node or peer ends a gateway: a job or request may fail, and that is all. TANJI_SEED chooses how the
// replies are altered, and TANJI_ROUNDS for how long.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { oneIn, pick, seed } from '../recovery/histories/chance.mjs';
import { DAY, Proxy, advance, found, fresh, gateways, give, grant, night, node, ok, person, port, report, ride } from '../recovery/world.mjs';

const host = await Proxy.start(port(), () => node);
const fronts = await Promise.all(gateways.map((each) => Proxy.start(port(), () => each.url)));
await found({
  before() {
    for (const each of gateways) {
      each.set({ nodes: [host.url] });
      gateways.forEach((peer, n) => peer !== each && each.edit((text) => text.replaceAll(peer.url, fronts[n].url)));
    }
  },
});
const rider = await person();
await report(ride(rider, 30));
assert.deepEqual(await night(), []);

/** Each value in a reply, as its parent and its name. @type {(value: unknown) => [object, string][]} */
const placesIn = (value) =>
  (value && typeof value === 'object' ? Object.keys(value).flatMap((name) => [[value, name], ...placesIn(value[name])]) : []);

/** Mostly of the same type, because that passes more checks. @type {(value: unknown) => unknown} */
function odd(value) {
  if (oneIn(4)) return pick([undefined, null, true, 0, 'x', [], [[]], {}]);
  if (typeof value === 'string') return pick(['', '0', '-1', '9'.repeat(18), '9'.repeat(19), value.slice(0, -2), `${value}\n`]);
  if (typeof value === 'number') return pick([0, 1, value + 1, 2 ** 32, Number.MAX_SAFE_INTEGER]);
  return Array.isArray(value) ? pick([[], value.slice(1), [...value, ...value]]) : {};
}

/** `alter(body, path)` changes a reply in place. @type {(alter: (body: unknown, path: string) => void) => Promise<void>} */
async function workWhile(alter) {
  for (const proxy of [host, ...fronts]) {
    proxy.intercept = async ({ path }, forward) => {
      const reply = await forward();
      // With an odd history, a gateway stops using the node, and would read no other reply.
      if (!/^\/v1\/(ledger|checkpoint|status)/.test(path)) alter(reply.body, path);
      return reply;
    };
  }
  await advance(DAY); // so that caches expire, and all daily jobs have work
  await Promise.allSettled([report(ride(rider, 10)), give(grant(rider, fresh(), 1)), rider.keyLogin().then(() => rider.ask('/v1/me/links'))]);
  for (const each of gateways) await each.jobs();
  for (const each of gateways) assert.ok(each.isUp(), each.log().slice(-1000));
}

for (const [name, value] of [['ref', 'metro-shenzhen'], ['methodology', ''], ['version', 0], ['grams', '0'], ['months', []]]) {
  test(`each ${name} is ${JSON.stringify(value)}`, async () => {
    let count = 0;
    await workWhile((body) => {
      for (const [parent] of placesIn(body).filter(([, each]) => each === name)) [parent[name], count] = [value, count + 1];
    });
    assert.ok(count > 0);
  });
}

test(`random values are odd (seed ${seed})`, async (test) => {
  let count = 0;
  for (let round = 0; round < Number(process.env.TANJI_ROUNDS ?? 5); round++) {
    await workWhile((body) => {
      const [parent, name] = pick(placesIn(body)) ?? [];
      if (parent && oneIn(2)) [parent[name], count] = [odd(parent[name]), count + 1];
    });
  }
  test.diagnostic(`${count} replies were altered`);
  assert.ok(count > 0 && fronts.some(({ seen }) => seen.length > 0));
  host.reset();
  ok(await rider.keyLogin());
});
