// Today: the city's items and rides, and what peers may ask and claim. The registry is the bureau, whose gateway has
// only an office.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { Proxy, bike, chat, city, fresh, metro, sha256, shop, until, verifier, wallet } from '../city.mjs';
import { lastDelivery } from '../gates.mjs';
import { Gateway } from '../gateway.mjs';
import { attest, report } from '../people.mjs';
import { csvOf, daysAgo, riders, waitingBatches } from '../providing.mjs';
import { checkAnswer } from '../specification.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { staffOf } from './office.mjs';

const jobs = ['today_peers', 'today_ledger', 'today_months'];
const json = (body, status = 200) => ({ status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
const isSummary = ({ path, text }) => path === '/v1/peer' && Buffer.from(JSON.parse(text).payload, 'base64').includes('"do":"summary"');
const answerSummary = (gateway, answer) => (gateway.front.intercept = (asked, forward) => (isSummary(asked) ? answer(forward) : forward()));
const memberOf = (day, name) => day.members.find(({ member }) => member === name);
const itemsOf = (day, kind, name) => day.items.filter((item) => item.kind === kind && (!name || item.member === name));

async function todayAt(gateway, role = 'manager') {
  assert.deepEqual(await gateway.runJobs(...jobs), []);
  return (await staffOf(gateway, role)).ok('/v1/today');
}

async function upload(name, rides, hold = false) {
  const [path, file] = [`/v1/uploads/${fresh()}`, csvOf(rides)];
  await metro.call('PUT', `${path}?offset=0`, file, { headers: { 'content-type': 'application/octet-stream' } });
  await metro.ok(path, { name, sha256: sha256(file), hold });
}

async function startBureau() {
  const bureau = await Gateway.create('registry', { types: ['offer.close'], scopes: [], files: {} });
  for (const instance of bureau.instances) instance.officePort = city.port();
  bureau.office = await Proxy.start(city.port(), () => `http://127.0.0.1:${bureau.instances[0].officePort}`, checkAnswer);
  const peers = { metro: metro.url, verifier: verifier.url, wallet: wallet.url };
  bureau.configure({ peers, office: { origin: bureau.office.url, node: city.url } });
  return bureau;
}

describe('Today', () => {
  let bureau, stopped, proposal, earlier;

  // The metro has a credited ride, a rejected and a withdrawn one, a batch that the verifier stops, and a held file. The bicycles are silent.
  before(async () => {
    bureau = await startBureau();
    const sharing = { peers: { wallet: wallet.url, registry: bureau.url }, office: { share_with: ['wallet', 'registry'] } };
    const marks = `('since', '${Math.floor(daysAgo(9) / 1000)}'), ('rides.delivered', '${Math.floor(daysAgo(3) / 1000)}')`;
    await bike.sql(`INSERT INTO marks VALUES ${marks} ON CONFLICT (name) DO UPDATE SET value = excluded.value`);
    await Promise.all([
      metro.restart(sharing),
      bike.restart(sharing),
      verifier.restart({ ...sharing, verdicts: { grams_a_person_and_day: 1000 } }),
      wallet.restart({ peers: { verifier: verifier.url, registry: bureau.url, shop: shop.url } }),
    ]);
    const send = async () => assert.deepEqual(await metro.runJobs('rides_send', 'rides_summary'), []);
    await send();
    for (const { id } of await waitingBatches()) await attest(id);
    await send();
    earlier = memberOf(await todayAt(bureau), 'metro').rides.outcomes;

    const [li, wang, zhao, sun] = await riders(4);
    await upload('yesterday.csv', [li.trip(12), zhao.trip(190)]);
    await upload('withdrawn.csv', [sun.trip(12)]);
    await send();
    for (const { id } of await waitingBatches()) await attest(id);
    await metro.ok(`/v1/deliveries/${(await lastDelivery()).delivery}/withdraw`, {});
    await shop.ok('/v1/redemptions/confirm', { code: (await li.buy()).code });
    await report('metro', [wang.trip(30)]);
    await send();
    [stopped] = await waitingBatches();
    assert.deepEqual(await verifier.runJobs('verdicts'), []);
    await upload('today.csv', [zhao.trip(5)], true);

    const action = { type: 'threshold.set', v: 1, body: { action: 'scheme', threshold: 'majority' } };
    proposal = (await city.apply('proposal.open', { action, expires_at: Date.now() + 86_400_000 }, city.key('metro'))).command;

    // The sale's month appears as closed, so that the clock need not move by weeks.
    wallet.node.intercept = async (asked, forward) => {
      const reply = await forward();
      if (!asked.path.startsWith('/v1/clearing/months')) return reply;
      const closed = { month: '2026-01', state: 'closed', closed_at: daysAgo(24) };
      return json({ ...reply.body, data: [...reply.body.data, { ...reply.body.data.findLast(({ payer }) => payer === 'metro'), ...closed }] });
    };
  });

  after(async () => {
    await bureau.end();
    await attest(stopped.id);
    await metro.sql(`DELETE FROM delivery_counts WHERE outcome = 'distance_unknown' AND delivery IN (SELECT id FROM deliveries WHERE name = 'yesterday.csv')`);
    const { delivery } = (await metro.ok('/v1/deliveries')).data.find(({ name }) => name === 'today.csv');
    await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
    await city.apply('proposal.withdraw', { proposal }, city.key('metro'));
    await city.reset();
  });

  test('a bureau with only an office hears the metro and the verifier, and each ride has one outcome', async () => {
    const day = await todayAt(bureau);
    const { outcomes } = memberOf(day, 'metro').rides;
    const added = Object.entries(outcomes).map(([name, n]) => [name, n - (earlier[name] ?? 0)]).filter(([, n]) => n);
    assert.deepEqual(Object.fromEntries(added), { issued: 1, sent: 1, too_fast: 1 });
    const [batch] = itemsOf(day, 'batches_waiting', 'metro');
    assert.deepEqual([batch.id, batch.causes, batch.waits_for, batch.for_you], [stopped.id, ['daily_grams'], ['verifier'], false]);
    assert.ok(itemsOf(day, 'alarms', 'verifier')[0].causes.includes('verdict_daily_grams'));
    assert.equal(itemsOf(day, 'deliveries_held', 'metro')[0].for_you, false);
    assert.equal(itemsOf(day, 'peer_missing', 'bike')[0].for_you, true);
    assert.equal(memberOf(day, 'wallet').state, 'not_shared', 'it is a peer there, but not in share_with');
    const refused = wallet.front.seen.findLast(isSummary);
    assert.deepEqual([refused.status, refused.answer.code, refused.answer.items], [403, 'summary_not_shared', undefined]);
    assert.equal(chat.of('registry').filter((line) => line.includes(proposal)).length, 1);

    await bureau.runJobs('today_ledger', 'line');
    assert.equal(chat.of('registry').filter((line) => line.includes(proposal)).length, 1);
    assert.match(chat.of('registry').findLast((line) => !line.includes('✓')), /^Tanji registry: [\d-]+: rides yesterday: \d+, credited: \d+, awaiting verification: [1-9]\d*; items that need a person: \d+\. /);
  });

  test('an item is for the roles that can act on it, and a request is not for its author', async () => {
    const counts = "delivery_counts SELECT id, 1, 'distance_unknown', 15 FROM deliveries WHERE name = 'yesterday.csv'";
    const rejected = async () => (await metro.runJobs('rides_summary'), itemsOf(await todayAt(metro, 'data'), 'rides_rejected')[0]);
    const count = (await rejected())?.count ?? 0;
    await metro.sql(`INSERT INTO ${counts}`);
    const { count: more, for_you } = await rejected();
    assert.deepEqual([more - count, for_you], [15, true]);
    const held = async (role) => itemsOf(await todayAt(metro, role), 'deliveries_held')[0].for_you;
    assert.deepEqual([await held('data'), await held('clerk')], [true, false]);
    assert.equal(itemsOf(await todayAt(wallet, 'clerk'), 'month_unpaid')[0].unpaid, undefined);

    const { number } = await staffOf(bureau, 'manager');
    const now = Math.floor(Date.now() / 1000);
    const cases = [['citizen', now - 1, null, null], ['citizen', now + 999, null, null], ['citizen', now + 999, "'metro'", null], ['request', null, null, number]];
    const rows = cases.map(([source, due, holder, author], n) => `(${900 + n}, '${source}', 'other', 't${n}', 1, ${now - 60}, ${due}, ${holder}, ${author})`);
    await bureau.sql(`INSERT INTO cases (id, source, kind, topic, times, opened, due, holder, author) VALUES ${rows}`);
    const { items } = await todayAt(bureau);
    const own = items.filter(({ kind }) => /^cases|^requests/.test(kind)).map((item) => `${item.kind} ${item.waits_for} ${item.for_you}`);
    assert.deepEqual(own.sort(), ['cases_forwarded metro false', 'cases_open registry true', 'cases_overdue registry true', 'requests registry false']);
  });

  test('a sample without a result is due at the verifier, and shown to those who hear it', async (test) => {
    await verifier.sql("INSERT INTO samples (month, records) VALUES ('2025-12', '[]')");
    test.after(() => verifier.sql("DELETE FROM samples WHERE month = '2025-12'"));
    const [since, due] = ['01', '20'].map((day) => Date.parse(`2026-01-${day}T00:00+08:00`) / 1000);
    const item = { kind: 'sample_due', member: 'verifier', waits_for: ['verifier'], count: 1, causes: [], month: '2025-12', since, due };
    assert.deepEqual(itemsOf(await todayAt(verifier, 'data'), 'sample_due'), [{ ...item, for_you: true }]);
    assert.deepEqual(itemsOf(await todayAt(bureau), 'sample_due'), [{ ...item, for_you: false }]);
    if (!skip) {
      const window = await openOffice(test, await staffOf(verifier, 'data'));
      assert.match(await textIn(window, '.tasks'), /sample of December 2025\s+Automatic signing stopped on 20 January/);
      assert.equal(await window.page.getByRole('link', { name: 'Check', exact: true }).getAttribute('href'), 'verifier#/verifier/samples/2025-12');
      await look(window, 'today-sample');
    }
    await verifier.sql("UPDATE samples SET result = '{}' WHERE month = '2025-12'");
    assert.ok(!itemsOf(await todayAt(bureau), 'sample_due').some(({ month }) => month === '2025-12'));
  });

  test('an offer that ends soon shows its date and remedy, until it is closed', { skip }, async (test) => {
    const closes_at = Math.floor(Date.now() / 1000) + 5 * 86_400;
    await shop.ok('/v1/offers', { offer: 'mooncake', title: { en: 'Mooncake', zh: '月饼' }, price: 5, closes_at });
    await wallet.runJobs('today_deadlines');
    const window = await openOffice(test, await staffOf(wallet, 'manager'), '#/staff');
    await press(window, 'Today');
    assert.match(await textIn(window, '.tasks'), /Offer ends: .*shop\.mooncake.*\s+It then leaves the wallets.*\s+For shop\s+Due .*\d/i);
    await look(window, 'today-deadline');
    await city.tanji('offer close shop.mooncake', { by: 'shop' });
    await wallet.runJobs('today_deadlines');
    assert.doesNotMatch(JSON.stringify(await todayAt(wallet)), /mooncake/);
  });

  test('a member that only grants points is no provider of rides', async (test) => {
    test.after(() => bureau.node.reset());
    bureau.node.intercept = async (asked, forward) => {
      const reply = await forward();
      if (!asked.path.startsWith('/v1/members')) return reply;
      const granting = (member) => ({ ...member, roles: member.roles.map((role) => ({ ...role, scope: ['grant'] })) });
      return json({ ...reply.body, data: reply.body.data.map((member) => (member.member === 'metro' ? member : granting(member))) });
    };
    const day = await todayAt(bureau);
    assert.deepEqual([day.members.filter((each) => each.is_provider).map(({ member }) => member), itemsOf(day, 'peer_missing')], [['metro'], []]);
  });

  test('a missing or late anchor waits for the member whose node lacks it', async (test) => {
    const usual = wallet.node.intercept;
    test.after(() => (wallet.node.intercept = usual));
    const gaps = async () => (await todayAt(wallet)).items.filter(({ kind }) => kind.startsWith('anchor'));
    const shows = async (name, words) => {
      if (skip) return;
      const window = await openOffice(test, await staffOf(wallet, 'manager'), '#/staff');
      await press(window, 'Today');
      assert.match(await textIn(window, '.tasks'), words);
      await look(window, name);
    };
    const { member } = await (await fetch(`${city.url}/v1/ledger`)).json();
    assert.deepEqual((await gaps()).map(({ kind, waits_for }) => [kind, waits_for]), [['anchor_missing', [member]]]);
    await shows('today-no-anchor', /The ledger has no anchor\s+No outsider has recorded/);

    // The chain's newest anchor is so many days old. A witness may have everything.
    const stalled = async (days, hasWitness) => {
      const time = Date.now() - days * 86_400_000;
      const lists = { chain: [{ size: 1, time }], timestamp: [], witness: hasWitness ? [{ size: 2 ** 40, time: daysAgo(99) }] : [] };
      wallet.node.intercept = (asked, forward) =>
        asked.path.startsWith('/v1/anchors') ? json({ data: lists[asked.path.split('kind=')[1]], next: null }) : forward();
      return (await gaps()).map(({ kind, causes }) => `${kind} ${causes}`);
    };
    assert.deepEqual(await stalled(1, false), [], 'a daily anchor is not late');
    assert.deepEqual(await stalled(40, true), [], 'the chain was given up');
    assert.deepEqual(await stalled(40, false), ['anchor_late chain']);
    assert.deepEqual(await stalled(3, true), ['anchor_late chain']);
    await shows('today-late-anchor', /The anchor from the blockchain is late\s.*The IT staff of .*\s+For .*\s+3 days so far/);

    await wallet.restart({ peers: { verifier: verifier.url, registry: bureau.url, shop: shop.url }, office: { anchors: ['timestamp'] } });
    assert.deepEqual(await stalled(1, true), ['anchor_missing timestamp'], 'it is planned, and the other kinds arrive');
    await shows('today-planned-anchor', /No anchor from the timestamp authority has arrived/);
    await wallet.restart({ peers: { verifier: verifier.url, registry: bureau.url, shop: shop.url } });
  });

  test('a manager names the silent provider, the stopped batch and the unpaid month', { skip }, async (test) => {
    await todayAt(wallet);
    const window = await openOffice(test, await staffOf(wallet, 'manager'), '#/staff');
    await press(window, 'Today');
    const tasks = await textIn(window, '.tasks');
    assert.match(tasks, /bike has not delivered\s+Last delivery: .*\s+For bike\s+3 days so far/i);
    assert.match(tasks, /1 ride of metro not yet verified\s+Stopped for a person: one person exceeds the daily limit of grams\. Rides that miss the deadline are lost\s+For verifier/i);
    assert.match(tasks, /January 2026 is closed and unpaid\s+metro → shop ¥\d+\.\d\d\s+For metro\s+24 days so far/i);
    assert.match(await textIn(window, '.sources'), /shop\s+Does not know our gateway/i);
    const row = await window.page.locator('.rides tr', { hasText: /metro/i }).locator('td').allInnerTexts();
    const [received, lost, waiting, credited] = [1, 2, 4, 6].map((n) => Number(row[n].replaceAll(',', '')));
    assert.ok(lost && waiting && credited && received === lost + waiting + credited, `${row}`);
    assert.match(await textIn(window), /Issued this month[^]*As of .*\d\d:\d\d; updated at most once an hour/);
    await look(window, 'today');
    await lookOnPhone(window, 'today');
    await press(window, 'Vote', window.page.locator('.tasks li').filter({ hasText: 'Set how many votes' }).last());
    assert.match(window.page.url(), /#\/decisions$/);
  });

  test('members keep their names while the node does not answer', { skip }, async (test) => {
    const names = { data: [{ member: 'metro', name: { zh: '地铁', en: 'City Metro' } }], next: null };
    const { page } = await openOffice(test, await staffOf(bureau, 'manager'));
    for (const answer of [(route) => route.fulfill({ json: names, headers: { 'access-control-allow-origin': '*' } }), () => undefined]) {
      await page.route(`${city.url}/v1/members*`, answer);
      await page.reload();
      await page.locator('.sources', { hasText: 'City Metro' }).waitFor();
      await page.waitForFunction(() => globalThis.localStorage['tanji.office.names'].includes('City Metro'));
    }
  });

  test('a provider that has not counted its rides yet gives a valid answer', async () => {
    await metro.sql("DELETE FROM marks WHERE name = 'rides.summary'");
    assert.equal(memberOf(await todayAt(bureau), 'metro').state, 'answers');
    assert.deepEqual(await metro.runJobs('rides_summary'), []);
  });

  test('a peer speaks only for itself, and an answer out of bounds is ignored', async () => {
    const { yesterday } = await todayAt(bureau);
    const item = { kind: 'alarms', count: 1, causes: ['key_ending'], since: 2 ** 50, member: 'metro', waits_for: ['registry'], text: '<b>' };
    const rides = { day: yesterday, outcomes: { issued: 7 } };
    answerSummary(verifier, () => json({ items: [item], rides, stops: { [stopped.id]: '<b>', [fresh()]: 'deviation' } }));
    answerSummary(metro, () => json({ items: [], stops: { [stopped.id]: 'deviation' } }));
    const day = await todayAt(bureau);
    const [{ since, ...shown }] = itemsOf(day, 'alarms', 'verifier');
    assert.deepEqual(shown, { kind: 'alarms', count: 1, causes: ['key_ending'], member: 'verifier', waits_for: ['verifier'], for_you: false });
    assert.ok(since <= day.time);
    assert.deepEqual([memberOf(day, 'verifier').rides, itemsOf(day, 'batches_waiting').filter(({ causes }) => causes.length)], [null, []]);

    for (const [state, reply] of [
      ...[
        [], { items: [7] }, { items: Array(11).fill(item) }, { items: [{ ...item, kind: 'month_unpaid' }] }, { items: [{ ...item, causes: ['Call 110'] }] },
        ...[{ month: '../x', due: 1 }, { month: '2026-01', due: 2 ** 50 }].map((sample) => ({ items: [{ ...item, kind: 'sample_due', ...sample }] })),
        { items: [], rides: { ...rides, outcomes: { issued: 2 ** 52 } } }, { items: [], rides: { ...rides, outcomes: [] } }, { items: [], more: 'x'.repeat(200_000) },
      ].map((body) => ['invalid', json(body)]),
      ['silent', json({ items: [], more: 'x'.repeat(2_000_000) })],
      ['silent', json({ code: 'message_unknown' }, 404)],
    ]) {
      answerSummary(metro, () => reply);
      const answered = await todayAt(bureau);
      const { state: got, rides: figures } = memberOf(answered, 'metro');
      assert.deepEqual([got, figures, itemsOf(answered, 'peer_silent', 'metro').length], [state, null, 1], reply.body.slice(0, 80));
    }
    for (const gateway of [metro, verifier]) gateway.front.reset();
  });

  test('it answers while a peer hangs, and while the node is down', async () => {
    const { rides } = memberOf(await todayAt(bureau), 'metro');
    const manager = await staffOf(bureau, 'manager');
    let release;
    answerSummary(metro, () => new Promise((resolve) => (release = resolve)));
    const asking = bureau.runJobs('today_peers');
    await until(() => release);
    assert.equal(memberOf(await manager.ok('/v1/today'), 'metro').state, 'answers');
    metro.front.intercept = (asked, forward) => (isSummary(asked) ? null : forward());
    release(null);
    await asking;

    bureau.node.down = true;
    await bureau.runJobs('today_ledger');
    const day = await manager.ok('/v1/today');
    assert.deepEqual([memberOf(day, 'metro').state, memberOf(day, 'metro').rides], ['silent', rides]);
    assert.deepEqual(['peer_silent', 'node_silent', 'batches_waiting'].map((kind) => itemsOf(day, kind).length > 0), [true, true, true]);
  });
});
