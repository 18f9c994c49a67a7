// Measures a provider's daily run with a long history, which SQL and a proxy make up: its memory while it compares
// 220,000 batches, and how soon SIGTERM ends 5,000 checks of caps. Fails above 100 MiB or five seconds.
//
//     tests/end_to_end/gateway_postgresql.sh PROGRAMS second_year.mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { metro, until } from './city.mjs';
import { crowd } from './crowds.mjs';
import { ride } from './people.mjs';
import { daysAgo, issue, results } from './providing.mjs';

const [batches, riders, pageSize] = [220_000, 5000, 500];
const now = Math.floor(Date.now() / 1000);
const [first] = await crowd(riders);
await results(ride(first.card, 10_000, daysAgo(1)));
const [model] = await issue();

const idsFrom = (from) => Array.from({ length: pageSize }, (_, n) => `${from + n + 1}`.padStart(32, '0'));
for (let from = 0; from < batches; from += pageSize) {
  const rows = idsFrom(from).map((id) => `('${id}', 'issued', 1, ${now}, ${now + 86_400}, 2)`);
  await metro.sql(`INSERT INTO ride_batches (id, state, is_own, sent_at, correctable_until, leaves) VALUES ${rows}`);
}
let listed = 0;
metro.node.intercept = ({ path }, forward) => {
  if (!path.startsWith('/v1/activities?provider=metro&from=')) return forward();
  const from = Number(/=page(\d+)/.exec(path)?.[1] ?? 0);
  listed = from + pageSize;
  return { status: 200, body: { data: idsFrom(from).map((id) => ({ ...model, id })), next: listed < batches ? `page${listed}` : null } };
};
assert.deepEqual(await metro.runJobs('rides_send'), []);
assert.equal(listed, batches);
const peakMib = Math.max(...metro.pids().map((pid) => /VmHWM:\s*(\d+)/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))[1] / 1024));
console.log(`${batches} batches: ${peakMib.toFixed(0)} MiB`);
metro.node.reset();
await metro.sql(`DELETE FROM ride_batches WHERE id <> '${model.id}'`);

// Everybody has a capped ride of 500 days ago, so each check searches that whole time.
const ended = now - 500 * 86_400;
const values = `account || ' ${ended - 1800} ${ended} 440300 A 10000 '`;
await metro.sql(`INSERT INTO rides (tag, link, ended, micrograms, wanted, counted, cancelled, state, capped)
  SELECT id || account, id, ${ended}, 467000000, ${values}, ${values}, 0, 'issued', 0 FROM links`);
await metro.sql('INSERT INTO cap_checks (account) SELECT account FROM links');
const queued = async () => Number((await metro.sql('SELECT COUNT(*) AS n FROM cap_checks'))[0].n);
await metro.restart({ daily_at: 'always' });
await until(async () => (await queued()) < riders);
const began = performance.now();
assert.deepEqual(await metro.stop(), metro.instances.map(() => 0));
const [seconds, left] = [(performance.now() - began) / 1000, await queued()];
console.log(`SIGTERM: ${seconds.toFixed(1)} s, with ${left} of ${riders} checks left`);
assert.ok(left > 0, 'the checks ended before the signal');
await metro.start();
assert.deepEqual([await metro.runJobs('rides_send'), await queued()], [[], 0]);
if (peakMib > 100 || seconds > 5) process.exitCode = 1;
