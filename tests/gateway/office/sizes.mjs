// What the office's requests cost in a large city, beside one with a hundredth of its rows. SQL seeds both. It prints
// the CPU time of gateways and databases for each request, and fails above twice as much.
//
//     tests/end_to_end/gateway.sh PROGRAMS office/sizes.mjs
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { city, gateways, metro, wallet } from '../city.mjs';
import { freshCard, settle } from '../people.mjs';
import { csvOf, daysAgo, deliver, localTime, riders } from '../providing.mjs';
import { staffOf } from './office.mjs';
import { personWithPhone } from './phones.mjs';

const large = { users: 2_000_000, cases: 100_000, deliveries: 365, facts: 5_000_000 };
const small = { users: 20_000, cases: 1_000, deliveries: 4, facts: 50_000 };
const none = { users: 0, cases: 0, deliveries: 0, facts: 0 };

const caller = await personWithPhone();
const crowd = await riders(22);
deliver(csvOf(crowd.flatMap((me) => [me.trip(10), me.trip(20, 1.2)])));
await settle();
const [rider] = crowd;
const day = localTime(daysAgo(1)).slice(0, 10);
const complaint = await rider.ask('/cases', { kind: 'no_points', link: rider.links.metro, day });
const forwarded = await crowd[1].ask('/cases', { kind: 'no_points', link: crowd[1].links.metro, day });
const [{ delivery }] = (await metro.ok('/v1/deliveries')).data;
const [{ id: batch }] = (await city.get('/v1/activities?provider=metro')).data;
await Promise.all(Object.values(gateways).map((gateway) => gateway.runJobs()));
for (const member of ['bike', 'shop', 'verifier']) await gateways[member].stop();

const now = Math.floor(Date.now() / 1000);
const yesterday = Math.floor((now + 8 * 3600) / 86_400) - 1;
const id = (n) => `'ffffffffffffff' || (100000000000000000 + ${n})`;
const bytes = (n) => (city.isPostgres ? `convert_to(CAST(1000000000000000 + ${n} AS TEXT), 'UTF8')` : `CAST(1000000000000000 + ${n} AS BLOB)`);

/** Adds the rows from one size to the next. A fifth of the cases are open, and an account has two facts a day. */
async function seed(before, after) {
  const add = (gateway, into, values, count, from = '') =>
    gateway.sql(`INSERT INTO ${into} WITH RECURSIVE k (n) AS (SELECT ${count(before) + 1} UNION ALL SELECT n + 1 FROM k WHERE n < ${count(after)}) SELECT ${values} FROM k ${from}`);
  const [users, cases, days, deliveries] = [({ users }) => users, ({ cases }) => cases, ({ facts }) => facts / 2, ({ deliveries }) => deliveries];
  await add(wallet, 'users (account, login, joined)', `${id('n')}, 'wechat wx o' || n, ${now}`, users);
  await add(wallet, 'phones (account, digest)', `${id('n')}, ${id('n')}`, users);
  await add(wallet, 'user_links (id, peer, account, hint, since, terms, consent)', `${id('n')}, 'metro', ${id('n')}, '1234', ${now}, '', ''`, users);
  await add(metro, 'links (id, peer, card, account, hint, since, terms, consent)', `${id('n')}, 'wallet', ${id('n')}, ${id('n')}, '1234', ${now}, '', ''`, users);
  await add(wallet, 'cases (id, source, kind, topic, times, account, opened, due, closed, outcome)',
    `1000000 + n, 'citizen', 'other', 'citizen ' || n, 1, ${id('n')}, ${now}, ${now + 86_400}, CASE WHEN n % 5 > 0 THEN ${now} END, CASE WHEN n % 5 > 0 THEN 'answered' END`, cases);
  await add(wallet, 'messages (id, at, kind, account, case_id, wording)', `1000000 + n, ${now}, 'answer', ${id('n / 3')}, 1000000 + n / 3, 'An answer'`, (size) => 3 * size.cases);
  await add(wallet, 'audit (id, at, staff, address, action, account, ground, status)', `10000000 + n, ${now}, 1, '', 'GET /v1/cases/{case}', ${id('n / 10')}, 'search', 200`, (size) => 10 * size.cases);
  const perDay = Math.ceil(large.facts / 2 / large.deliveries);
  await add(metro, 'fact_days', `${yesterday} - n / ${perDay}, ${bytes(`n % ${perDay}`)}, 0, facts`, days, ', (SELECT facts FROM fact_days ORDER BY LENGTH(facts) DESC LIMIT 1) AS one');
  await add(metro, 'delivery_days', `1001 + n / ${perDay}, ${yesterday} - n / ${perDay}, ${bytes(`n % ${perDay}`)}`, days);
  await add(metro, 'deliveries (id, scene, name, name_key, fingerprint, map, arrived, as_of, is_dated, state, row_count, first_day, last_day)',
    `1000 + n, '', n || '.csv', n || '.csv', ${id('n')}, '', ${now} - n * 86400, 0, 0, 'live', ${2 * perDay}, ${yesterday} - n, ${yesterday} - n`, deliveries);
  await add(metro, 'delivery_counts', `1000 + n, 1, 'ride', ${2 * perDay}`, deliveries);
  if (city.isPostgres) for (const gateway of [wallet, metro]) await gateway.sql('VACUUM ANALYZE'); // or autovacuum's time counts
  if (city.isPostgres) await wallet.sql('CHECKPOINT');
}

/** Of the gateways and of PostgreSQL, with its backends that have exited, in clock ticks. */
function ticks() {
  const isOurs = (pid) => fs.readlinkSync(`/proc/${pid}/cwd`).startsWith(`${city.folder}/`); // the node runs in the folder itself
  const ticksOf = (pid) => {
    try {
      const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
      return isOurs(pid) ? fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0) : 0;
    } catch {
      return 0; // it has exited
    }
  };
  return fs.readdirSync('/proc').filter((name) => /^\d+$/.test(name)).reduce((sum, pid) => sum + ticksOf(pid), 0);
}

const account = `/v1/people/${rider.account}`;
const list = { name: 'List', trigger: 'list', points: 1, dry_run: true };
const requests = [
  [wallet, 'manager', '/v1/today'],
  [wallet, 'clerk', '/v1/cases?source=citizen'],
  [wallet, 'clerk', '/v1/cases?source=citizen&state=closed'],
  [wallet, 'clerk', '/v1/cases?source=request'],
  [wallet, 'clerk', `/v1/cases/${complaint.body.case}`],
  [wallet, 'clerk', `/v1/cases/${forwarded.body.case}/forward`, {}],
  [wallet, 'clerk', '/v1/people/find', { query: caller.number }],
  [wallet, 'clerk', account],
  [wallet, 'clerk', `${account}/links/${rider.links.metro}`],
  [wallet, 'clerk', `/v1/cases/${complaint.body.case}/answer`, { text: 'Sorry', points: 1000 }],
  [wallet, 'manager', '/v1/staff'],
  [wallet, 'auditor', '/v1/audit'],
  [wallet, 'auditor', `/v1/audit?account=${rider.account}`],
  [wallet, 'auditor', '/v1/audit?staff=1'],
  [wallet, 'finance', '/v1/budget'],
  [wallet, 'finance', '/v1/campaigns'],
  [wallet, 'finance', '/v1/campaigns', { ...list, trigger: 'check-in', budget: 9, first_day: day, last_day: '2099-01-01' }],
  [metro, 'data', '/v1/today'],
  [metro, 'data', '/v1/deliveries?state=held'],
  [metro, 'data', '/v1/deliveries?after=1004'],
  [metro, 'data', `/v1/deliveries/${delivery}`],
  [metro, 'data', `/v1/deliveries/${delivery}/rows`],
  [metro, 'data', `/v1/deliveries/${delivery}/withdraw?dry_run=true`, {}],
  [metro, 'data', '/v1/rejects'],
  [metro, 'manager', `/v1/rows/${batch}`],
  [metro, 'clerk', '/v1/link-tickets', { card: freshCard(), wallet: '1234567812345678' }],
];

const repeats = 190; // a peer takes 200 cases a day

/** Milliseconds for each request. */
async function measure() {
  const quiet = { round_ms: 3_600_000, office: { goodwill_account_yuan: 0 } };
  await wallet.restart(quiet);
  await metro.restart({ ...quiet, office: { tickets_a_day: 1_000_000 } });
  // The jobs that run at a start would count too.
  for (let last; last !== ticks(); await sleep(500)) last = ticks();
  const costs = [];
  for (const [gateway, role, path, body] of requests) {
    const person = await staffOf(gateway, role);
    for (let warming = 0; warming < 4; warming += 1) await person.ok(path, body);
    const began = ticks();
    for (let n = 0; n < repeats; n += 1) await person.ok(path, body);
    costs.push(((ticks() - began) * 10) / repeats);
  }
  await wallet.kill();
  await metro.kill();
  await wallet.sql("DELETE FROM counters WHERE name LIKE '%:%'");
  await metro.sql("DELETE FROM counters WHERE name LIKE '%:%'");
  return costs;
}

await seed(none, small);
const before = await measure();
await seed(small, large);
const after = await measure();
console.log('request | ms at a hundredth | ms | ratio');
for (const [n, [{ member }, , path, body]] of requests.entries()) {
  const name = `${member} ${body ? 'POST' : 'GET'} ${path.replace(/[0-9a-f]{32}/g, '…')}`;
  console.log([name, before[n].toFixed(2), after[n].toFixed(2), (after[n] / before[n]).toFixed(2)].join(' | '));
}
assert.ok(after.every((cost, n) => cost <= 2 * before[n]), 'a request costs over twice as much');
