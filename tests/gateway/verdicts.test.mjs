// The verifier's gateway: what it signs, each condition on which it calls a person, and the monthly sample with the
// console in Chromium. The providers' batches are made here, so that they can have any fault.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { after, afterEach, before, describe, test } from 'node:test';
import { chat, city, fresh, lacks, request, sha256, until, verifier } from './city.mjs';

const dayS = 86_400;
const methodologies = { metro: 'metro-shenzhen@1', bike: 'bike-demo@1' };
const seconds = () => Math.floor(Date.now() / 1000);
const midnight = (at) => at - ((at + 8 * 3600) % dayS);
const dateText = (at = seconds()) => new Date((at + 8 * 3600) * 1000).toISOString().slice(0, 10);
const refusal = ({ status, body }) => `${status} ${body.code}`;
const stateOf = async (batch) => (await city.get(`/v1/activities/${batch}`)).state;
const run = async () => assert.deepEqual(await verifier.runJobs(), [], verifier.log().slice(-2000));
const nameOf = ({ batch, index }) => `${batch}/${index}`;

/** To 10:00 of this day of the month that is `months` ahead. */
function advanceTo(months, day) {
  const [year, month] = dateText().split('-').map(Number);
  return city.advance(Date.UTC(year, month - 1 + months, day, 2) / 1000 - seconds());
}

function record(account, metres, { daysAgo = 1, tag = sha256(fresh()) } = {}) {
  const end = midnight(seconds()) - daysAgo * dayS + 9 * 3600;
  const when = { start: end - 1500, end, region: '440300', quality: 'A', inputs: [`${metres}`], keys: [] };
  return { record: 1, account, source: 'event', tag, ...when, readings: null, evidence: null, salt: fresh() };
}

function rootOf(texts) {
  if (texts.length === 1) return createHash('sha256').update(`\0${texts[0]}`).digest();
  const half = 2 ** Math.ceil(Math.log2(texts.length) - 1);
  return createHash('sha256').update('\x01').update(rootOf(texts.slice(0, half))).update(rootOf(texts.slice(half))).digest();
}

async function submit(records, { provider = 'metro', corrects = null } = {}) {
  const [methodology, factors] = await Promise.all([
    city.get('/v1/methodologies').then(({ data }) => data.find(({ ref }) => ref === methodologies[provider])),
    city.get('/v1/factors').then(({ data }) => data[0]),
  ]);
  const [lines, ends] = [records.map((each) => JSON.stringify(each)), records.map(({ end }) => midnight(end))];
  const header = {
    ...{ provider, scheme: 'sz-ph', methodology: methodology.ref, methodology_digest: methodology.digest },
    ...{ factors: factors.ref, factors_digest: factors.digest, programme: 'green-points', rank: 'operator', region: '440300' },
    ...{ period_start: Math.min(...ends), period_end: Math.max(...ends) + dayS - 1, count: records.length },
    ...{ records_root: rootOf(lines).toString('hex'), evidence_count: 0, evidence_root: sha256(''), corrects },
  };
  const envelope = city.command('activity.submit', header, city.key(provider), corrects ? 3 : 2);
  const body = [JSON.stringify(envelope), ...lines].join('\n');
  const reply = await request(`${city.url}/v1/activities?until=certified`, { headers: { 'content-type': 'application/x-ndjson' }, body });
  assert.equal(reply.body.outcome, 'applied', reply.text);
  return reply.body.command;
}

/** A person's verdict after checking every record. */
function decide(batch, verdict, except = []) {
  const body = { batch, verdict, except, method: 'all', draw: null, level: 'limited', statement: 'checked', report: sha256(batch) };
  return city.apply('activity.attest', body, city.key('verifier'), 3);
}

async function verdictOf(batch) {
  const { leaves } = await city.get(`/v1/activities/${batch}`);
  return JSON.parse(JSON.parse((await city.get(`/v1/leaves/${leaves[1]}`)).text).payload).body;
}

async function signs(...batches) {
  await run();
  assert.deepEqual(await Promise.all(batches.map(stateOf)), batches.map(() => 'issued'), chat.of('verifier').at(-1));
}

/** Two runs leave the batches waiting, and tell chat and metrics once. */
async function stops(batches, reason, text) {
  const metric = `tanji_gateway_alarms_today{alarm="verdict_${reason}"}`;
  const earlier = (await verifier.metrics())[metric] ?? 0;
  await run();
  await run();
  const lines = await until(() => {
    const found = chat.of('verifier').filter((line) => batches.every((batch) => line.includes(batch)));
    return found.length && found;
  });
  assert.equal(lines.length, 1, lines.join('\n'));
  assert.match(lines[0], text);
  const metrics = await verifier.metrics();
  assert.deepEqual([metrics[metric], metrics.tanji_gateway_batches_for_people], [earlier + 1, batches.length]);
  assert.deepEqual(await Promise.all(batches.map(stateOf)), batches.map(() => 'submitted'));
}

describe('verdicts', () => {
  const accounts = Array.from({ length: 110 }, fresh);
  /** Each of the first people has a ride. */
  const rides = (people, metres, options) => accounts.slice(0, people).map((account) => record(account, metres, options));
  let month;

  before(async () => {
    await run();
    await advanceTo(1, 2);
    month = dateText().slice(0, 7);
    for (const open of (await verifier.ok(`/v1/samples/${month}`)).open_months) {
      await verifier.ok(`/v1/samples/${open}`, { wrong: [], report: sha256(open) });
    }
    await verifier.sql('DELETE FROM verdict_days');
    const openAccount = (account) => city.apply('account.open', { account, kind: 'user', keys: [], owner: null }, city.key('wallet'));
    for (let n = 0; n < accounts.length; n += 22) await Promise.all(accounts.slice(n, n + 22).map(openAccount));
  });
  afterEach(() => city.reset());
  after(() => run());

  test('it signs with the method `program`, and says so in both languages', async () => {
    const batch = await submit(rides(3, 1000));
    await signs(batch);
    const { method, level, statement, report } = await verdictOf(batch);
    assert.deepEqual([method, level], ['program', 'limited']);
    assert.match(statement, /^程序复算了全部 3 条记录，未经人工查看.*\nA program recomputed all 3 records\. No person saw them, and they were not compared with their source\./);
    assert.equal(sha256((await verifier.sql(`SELECT report FROM verdict_batches WHERE id = '${batch}'`))[0].report), report);
  });

  test('killed before or after the node gets a verdict, it signs once, and the batch is in the month', async () => {
    for (const when of ['before', 'after']) {
      const [batch, size] = [await submit(rides(1, 1000)), await city.leaves()];
      await Promise.all([verifier.crash(when), verifier.post('/v1/jobs', { jobs: ['verdicts'] })]);
      await verifier.start();
      await signs(batch);
      assert.equal(await city.leaves(), size + 1);
      assert.deepEqual(await verifier.sql(`SELECT month FROM verdict_batches WHERE id = '${batch}'`), [{ month }]);
    }
  });

  test('it attests only the providers of its settings, which have to exist', async () => {
    assert.match((await verifier.refusal({ verdicts: { providers: ['metor'] } })).output, /no member metor/);
    assert.match((await verifier.refusal({ verdicts: { conflicts_percent: { metor: 5 } } })).output, /metor/);
    await verifier.restart({ verdicts: { providers: ['metro'], conflicts_percent: { metro: 50 } } });
    const [first] = rides(1, 1000);
    const [other, own] = [await submit(rides(1, 1000), { provider: 'bike' }), await submit([first])];
    await signs(own, await submit([first, ...rides(1, 1000)]));
    assert.equal(await stateOf(other), 'submitted');
    await decide(other, 'reject');
  });

  test('an objection stops its batch until a registrar answers', async () => {
    const [batch, other] = [await submit(rides(1, 1000)), await submit(rides(1, 1000))];
    const declare = async (by, words) => JSON.parse(await city.tanji(`-q --json declaration file ${words} --owner ${by} --note why`, { by })).command;
    const objection = await declare('shop', `objection --batch ${batch}`);
    await declare('metro', `answer --batch ${batch}`);
    await stops([batch], 'objection', /a member has objected/);
    assert.equal(await stateOf(other), 'issued');
    await declare('registry', `answer --replaces ${objection}`);
    await signs(batch);
  });

  test('it stops if the recomputation differs', async () => {
    for (const change of [(text) => text.replace(/"ug":"\d/, '"ug":"9'), (text) => text.replace(/"end":\d+/, (end) => `"end":${Number(end.slice(6)) + 1}`)]) {
      verifier.node.intercept = async ({ path }, forward) => {
        const reply = await forward();
        return path.endsWith('/records') ? { ...reply, body: change(reply.text) } : reply;
      };
      const batch = await submit(rides(2, 1000));
      await stops([batch], 'recomputation', /recomputation differs/);
      await decide(batch, 'reject');
    }
  });

  test('it stops if the node hides the records or refuses the verdict, and only retries a node that is busy', async () => {
    const answer = (matches, status, code) => {
      verifier.node.intercept = ({ path }, forward) => (matches.test(path) ? { status, body: { status, code, detail: code } } : forward());
    };
    const hidden = await submit(rides(1, 1000));
    answer(/records$/, 410, 'pruned');
    await stops([hidden], 'unreadable', /does not show the records \(pruned\)/);
    await decide(hidden, 'reject');

    const batch = await submit(rides(1, 1000));
    answer(/dry_run/, 500, 'internal');
    assert.deepEqual(await verifier.runJobs('verdicts'), ['verdicts']);
    answer(/dry_run/, 403, 'verifier_not_independent');
    await stops([batch], 'refused', /refuses the verdict \(verifier_not_independent\)/);
    verifier.node.intercept = null;
    await signs(batch);
  });

  test("it stops at a person's daily grams, also across batches, but counts a correction's difference only", async () => {
    const [heavy, options] = [accounts.at(-1), { daysAgo: 2 }];
    const first = record(heavy, 100_000, options);
    const old = await submit([first]);
    await signs(old);
    await signs(await submit([record(heavy, 110_000, { ...options, tag: first.tag })], { corrects: old }));
    const fits = await submit([record(heavy, 40_000, options), record(heavy, 100_000, { daysAgo: 3 })]);
    const over = await submit([record(accounts[0], 1000, options), record(heavy, 40_000, options)]);
    await stops([over], 'daily_grams', RegExp(`record 1 has 88\\d\\d g on ${dateText(first.end)}, and the limit is 8000 g`));
    assert.equal(await stateOf(fits), 'issued');
    assert.ok(!chat.of('verifier').join().includes(heavy));
    await decide(over, 'reject');
  });

  test("an erasure deletes that person's daily totals, and so does a node that would not tell of one", async () => {
    const leaver = fresh();
    await city.apply('account.open', { account: leaver, kind: 'user', keys: [], owner: null }, city.key('wallet'));
    // The distances in metres, which 46,700 µg each reveal.
    const kept = async () => (await verifier.sql('SELECT ug FROM verdict_people WHERE ug / 46700 IN (1233, 1235, 1237)')).map(({ ug }) => ug / 46_700).sort();
    const batch = await submit([record(accounts[0], 1233, { daysAgo: 20 }), record(leaver, 1235, { daysAgo: 20 }), record(leaver, 1237, { daysAgo: 21 })]);
    await signs(batch);
    assert.deepEqual(await kept(), [1233, 1235, 1237]);
    const sources = () => verifier.sql(`SELECT record FROM verdict_sources WHERE batch = '${batch}'`);

    await city.apply('account.erase', { account: leaver, instruction: sha256('request') }, city.key('wallet'));
    await until(async () => {
      await city.advance(1);
      return (await city.get(`/v1/activities/${batch}`, 'metro')).erased.length;
    });
    verifier.node.reset();
    await run();
    assert.deepEqual([await kept(), await sources()], [[1233], [{ record: 0 }]]);
    assert.deepEqual(verifier.node.seen.filter(({ path }) => path.includes('records')), []);
    assert.ok(!(await verifier.dump()).includes(leaver));
    assert.equal((await city.get(`/v1/activities/${batch}`, 'bike')).erased, undefined);

    verifier.node.intercept = async ({ path }, forward) => {
      const reply = await forward();
      return path.endsWith(batch) ? { ...reply, body: { ...reply.body, erased: undefined } } : reply;
    };
    for (const [days, expected] of [[5, [1233]], [1, []]]) {
      await verifier.sql(`UPDATE verdict_batches SET submitted = submitted - ${days * dayS} WHERE id = '${batch}'`);
      await run();
      assert.deepEqual(await kept(), expected);
    }
    assert.deepEqual(await sources(), []);
    await until(() => verifier.log().includes(`does not list the erased records of batch ${batch}`));
  });

  test('it stops above 2 % of conflicts', async () => {
    const known = rides(3, 1000);
    await signs(await submit(known), await submit([known[0], ...rides(49, 1000)]));
    const batch = await submit([known[1], ...rides(48, 1000)]);
    await stops([batch], 'conflicts', /1 of 49 records are conflicts, which is more than 2 %/);
    await decide(batch, 'accept');
  });

  test('it stops if a weekday is 20 % off among 100 people, however the day is split', async () => {
    const bike = (records) => submit(records, { provider: 'bike' });
    const usual = [7, 8, 9, 10, 11].flatMap((daysAgo) => rides(100, 2000, { daysAgo }));
    await signs(await bike(usual));
    const [nearly, few, partial] = [rides(100, 2380, { daysAgo: 1 }), rides(99, 4000, { daysAgo: 2 }), rides(100, 500, { daysAgo: 0 })];
    await signs(await bike([...nearly, ...few, ...partial]));

    const halves = [await bike(rides(100, 1220, { daysAgo: 3 })), await bike(rides(100, 1220, { daysAgo: 3 }))];
    await stops(halves, 'deviation', RegExp(`${dateText(seconds() - 3 * dayS)} has 23\\d g a person, and that weekday had 190 g`));
    for (const batch of halves) await decide(batch, 'accept');
    await signs(await bike(rides(1, 2000, { daysAgo: 3 })));

    const low = await bike(rides(100, 1500, { daysAgo: 4 }));
    await stops([low], 'deviation', /has 14\d g a person/);
    await decide(low, 'reject');
  });

  test('it stops if a wrong record comes again', async () => {
    const records = rides(2, 1000);
    await decide(await submit(records), 'reject', [[1, 1]]);
    const again = await submit(records);
    await stops([again], 'record_resent', /came again/);
    await decide(again, 'reject');
  });

  test('it stops while the scheme wants signatures of people', async () => {
    const review = (people) => city.tanji(`scheme review sz-ph --people ${people}`, { by: 'all' });
    await review(2);
    const [batches, size] = [[await submit(rides(1, 1000)), await submit(rides(1, 1000))], await city.leaves()];
    await stops(batches, 'review_required', /requires signatures of people/).finally(async () => {
      assert.equal(await city.leaves(), size, 'no refusal is public');
      await review(0);
    });
    await signs(...batches);
  });

  describe('the monthly sample', () => {
    const skip = lacks('chromium');
    let sample, heavy, held;
    after(() => skip && verifier.ok(`/v1/samples/${month}`, { wrong: [], report: sha256('') }));

    test('is drawn once by grams, after the month, from what the program signed and still counts', async () => {
      const far = (daysAgo) => accounts.slice(100).map((account) => record(account, 150_000, { daysAgo }));
      heavy = await submit([12, 13, 14, 15].flatMap(far));
      const revoked = await submit([16, 17].flatMap(far));
      await signs(heavy, revoked);
      await city.apply('activity.revoke', { batch: revoked, records: null, reason: 'other', free: true, evidence: null }, city.key('metro'));
      const path = `/v1/samples/${month}`;
      const open = await verifier.ok(path);
      assert.deepEqual([open.final, open.records, open.proof], [false, [], null]);
      assert.equal(refusal(await verifier.post(path, { wrong: [], report: sha256('') })), '409 month_open');
      assert.equal(refusal(await verifier.get('/v1/samples/2027-13')), '404 sample_unknown');

      await advanceTo(1, 19);
      const backup = await verifier.backup();
      await signs(await submit(rides(1, 1000)));
      await until(() => chat.of('verifier').some((line) => line.includes(`the sample of ${month} is drawn`)));
      sample = await verifier.ok(path);
      const drawsIn = (isIn) => sample.records.filter(({ batch }) => isIn(batch)).reduce((sum, { draws }) => sum + draws, 0);
      assert.deepEqual([sample.final, drawsIn(() => true), drawsIn((batch) => batch === revoked)], [true, 73, 0]);
      // It has 60 % of the grams and 4 % of the records. By chance, this fails less than once in 10^8 runs.
      const heavyDraws = drawsIn((batch) => batch === heavy);
      assert.ok(heavyDraws > 10 && heavyDraws < 68, `${heavyDraws}`);
      for (const batch of new Set(sample.records.map((each) => each.batch))) assert.equal((await verdictOf(batch)).method, 'program');
      await verifier.restore(backup);
      assert.deepEqual((await verifier.ok(path)).records, sample.records);
    });

    test('stops the program if its result is missing on the 20th', async () => {
      await advanceTo(0, 20);
      held = await submit(rides(1, 1000));
      await stops([held], 'sample_missing', RegExp(`the result of the sample of ${month} is missing`));
      const [path, report, name] = [`/v1/samples/${month}`, sha256(''), nameOf(sample.records[0])];
      for (const body of [{ report }, { wrong: [`${held}/0`], report }, { wrong: [name], unchecked: [name], report }]) {
        assert.equal(refusal(await verifier.post(path, body)), '400 fields_invalid');
      }
      assert.equal(refusal(await verifier.post(path, { lift: true })), '409 sample_missing');
    });

    test('is checked in the console; a wrong record stops the program until people lift the stop', { skip }, async (context) => {
      const { openBrowser, openPages, settled, show } = await import('../../api/pages/test/browser.mjs');
      const { axe, look } = await import('../../api/pages/test/at_desk.mjs');
      await city.startNode(`api.gateways.verifier=${verifier.url}`);
      // If the node has other pages, the test supplies dist/, and Chromium would keep those from the loopback.
      const served = await request(`${city.url}/`, { headers: { accept: 'text/html' } });
      const isCurrent = served.text === fs.readFileSync(`${city.root}/api/pages/dist/index.html`, 'utf8');
      const browser = await openBrowser(isCurrent ? [] : ['--disable-features=LocalNetworkAccessChecks']);
      context.after(() => browser.close());
      const window = await openPages(browser, city.url, { locale: 'en' });
      const { page } = window;
      await page.clock.setSystemTime(Date.now());
      await page.addInitScript(axe);

      await page.goto(`${city.url}/#/batches/${heavy}`);
      await page.getByText('A program recomputed the records, and no person checked one').first().waitFor();

      await show(window, '#/verifier');
      await page.fill('[data-open=verifier] [name=text]', fs.readFileSync(city.keyFile('verifier'), 'utf8') + city.token('verifier'));
      await page.click('[data-open=verifier] button');
      await page.click('[data-month]');
      for (const name of ['jobs', 'samples']) {
        await page.fill('[data-open=samples] [name=key]', verifier.secretOf(name));
        await page.click('[data-open=samples] button');
        await page.locator(name === 'jobs' ? '[data-open=samples] .fault:not(:empty)' : '[data-report]:disabled').waitFor();
      }
      assert.deepEqual(await page.$$eval('[data-record]', (all) => all.map((each) => each.dataset.record)), sample.records.map(nameOf));

      const wrong = sample.records.find(({ batch }) => batch === heavy);
      const line = page.locator(`[data-record="${nameOf(wrong)}"]`);
      const rows = JSON.stringify({ batch: heavy, data: [{ index: wrong.index, number: 'SZMC/<b>A17</b>' }] });
      await page.setInputFiles('[name=provided]', { name: 'rows.json', mimeType: 'application/json', buffer: Buffer.from(rows) });
      await line.getByText('SZMC/<b>A17</b>').waitFor();
      await line.locator('summary').click();
      assert.match(await line.locator('.inside').innerText(), /150,000/);
      await look(window, 'monthly-sample');
      await page.$$eval('[data-record]', (all) => all.forEach((each) => (each.open = true)));
      await page.locator('[value=fine]').nth(sample.records.length - 1).waitFor();
      await page.$$eval('[value=fine]', (all) => all.forEach((each) => each.click()));
      await line.locator('[value=wrong]').check();
      await line.locator('.note-field input').fill('=no such ride');
      const [download] = await Promise.all([page.waitForEvent('download'), page.click('[data-report]')]);
      await page.locator('[data-lift]').waitFor();
      const papers = fs.readFileSync(await download.path());
      assert.match(`${papers}`, /SZMC\/<b>A17<\/b>.*distance_m=150000,\d+,wrong,'=no such ride/);
      const result = { checked: sample.records.length, wrong: [nameOf(wrong)], unchecked: [], report: sha256(papers) };
      assert.deepEqual((await verifier.ok(`/v1/samples/${month}`)).result, result);
      assert.equal(refusal(await verifier.post(`/v1/samples/${month}`, { wrong: [], report: result.report })), '409 sample_reported');
      const later = await submit(rides(1, 1000));
      await stops([held, later], 'sample_wrong', /found a wrong record/);

      // The person's key is not the draw key, which a batch of the program does not need.
      await line.locator('[data-revoke-in]').click();
      await page.click('[data-open-revoke]');
      await page.locator('[name=which]').first().check();
      await page.fill('[name=records]', `${wrong.index}`);
      await page.selectOption('[name=reason]', 'false_data');
      await page.check('[name=free]');
      await page.click('[data-take-back] .buttons button:not(.quiet)');
      await page.fill('[name=confirm]', '1');
      await page.click('[data-revoke]');
      await page.locator('[data-revoked]').waitFor();
      await show(window, `#/verifier/samples/${month}`);
      await line.getByText('revoked or replaced').waitFor();
      await page.click('[data-lift]');
      await page.locator('[data-lift]').waitFor({ state: 'detached' });
      await settled(window);
      assert.deepEqual(window.faults.filter((fault) => fault !== `asks ${verifier.url}`), []);

      await signs(held, later);
      assert.ok((await verdictOf(later)).statement.endsWith(`Last sample by people: ${month}, ${result.checked} records checked, 1 wrong, report ${result.report}.`));
      const again = await submit([record(accounts[0], 1000, { tag: wrong.tag })]);
      await stops([again], 'record_resent', /record 0 was wrong in a monthly sample/);
      await decide(again, 'reject');
    });
  });
});
