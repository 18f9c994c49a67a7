// Any one clock, of a node or of the gateway, is a year ahead. Nothing is deleted or expires,
// the alarm names the machine, and all goes on when the clock is right again. The unit tests ClockVotes have the
// other cases of the vote.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { hostname } from 'node:os';
import { afterEach, test } from 'node:test';
import { env } from '../machine.mjs';
import { DAY, advance, alarms, folder, forgetAlarms, freshCard, hire, metro, night, now, ok, person, report, request, ride, until } from '../recovery/world.mjs';
import { alarmed, nodes, refusal, trusted, trusting } from './nodes.mjs';

const rider = await person();
const clerk = await hire(metro, 'clerk');
ok(await clerk.call('/v1/link-tickets', { card: freshCard(), wallet: rider.account }));
await report(ride(rider, 10));

await metro.restart({ round_ms: 1000 });
const rows = () => Promise.all(['audit', 'rides', 'fact_days', 'links'].map(async (table) => (await metro.sql(`SELECT 1 FROM ${table}`)).length));
const before = await rows();
assert.ok(before.every((count) => count > 0), `${before}`);

const backUp = async () => /\S+gateway-\S+/.exec(await metro.tool(`backup --to ${folder}/backups`))[0];
const firstCopy = await backUp();

async function assertNothingLost() {
  const after = await rows();
  assert.ok(after.every((count, n) => count >= before[n]), `${before} became ${after}`);
  assert.deepEqual(alarms('metro').filter((line) => /stopped or paused|went back/.test(line)), []);
}

const retention = () => metro.call('/v1/jobs', { jobs: ['retention', 'rides_retention', 'office_retention'] });
const setDate = (proxy, days) => {
  proxy.intercept = async (_, forward) => {
    const reply = await forward();
    return { ...reply, headers: { ...reply.headers, date: new Date(now() + days * DAY).toUTCString(), 'tanji-utc-offset': '-600' } };
  };
};

afterEach(async () => {
  nodes.forEach((each) => each.reset());
  await metro.sql("DELETE FROM outbox WHERE kind = 'chat'"); // an alarm comes once a day
  forgetAlarms();
});

const days = 400;

test(`the trusted node, ${days} days ahead, is avoided`, async () => {
  setDate(trusted, days);
  await alarmed('metro', `the clock of the node ${trusted.url} is wrong by 57`);
  ok(await retention());
  ok(await clerk.call('/v1/link-tickets', { card: freshCard(), wallet: rider.account }));
  await assertNothingLost();
});

test(`the gateway's own clock, ${days} days ahead, pauses jobs but no requests`, async () => {
  const [right, wrong] = [env.TANJI_TEST_CLOCK, `${folder}/wrong-clock`];
  fs.writeFileSync(wrong, new BigInt64Array([fs.readFileSync(right).readBigInt64LE() + BigInt(days * DAY) * 1_000_000n]));
  env.TANJI_TEST_CLOCK = wrong;
  await metro.restart().then(backUp).finally(() => (env.TANJI_TEST_CLOCK = right));
  assert.ok(fs.existsSync(firstCopy));
  await alarmed('metro', `the clock of ${hostname()} is 57`);
  assert.equal(refusal(await retention()), '503 clock_wrong');
  ok(await rider.link(freshCard()).then(async (linked) => rider.ask(`/v1/me/links/${ok(linked).id}/end`, {})));
  await assertNothingLost();
  await metro.restart();
});

test(`a sole node, ${days} days ahead, pauses jobs`, async () => {
  await metro.restart({ nodes: [trusted.url] });
  setDate(trusted, days);
  for (const { url } of metro.instances) await until(async () => refusal(await request(`${url}/readyz`)) === '503 clock_wrong');
  assert.equal(refusal(await retention()), '503 clock_wrong');
  await assertNothingLost();
  trusted.reset();
  await metro.restart(trusting(trusted));
});

test('the ride that waited is paid', async () => {
  await advance(1000);
  assert.deepEqual(await night(), []);
  assert.equal(await rider.points(), 467);
});
