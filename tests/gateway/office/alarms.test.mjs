// Staff and citizens see only what is true now: alarms follow their causes, and nothing promises points that cannot come.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { city, fresh, metro, sha256, until, verifier } from '../city.mjs';
import { gateFile, gateRide, readFile, writeStations } from '../gates.mjs';
import { report } from '../people.mjs';
import { csvOf, daysAgo, havePoints, issue, riders } from '../providing.mjs';
import { look, openOffice, skip, textIn } from './browser.mjs';
import { staffOf } from './office.mjs';

const decide = (type, body) => city.apply(type, body, ['registry', 'metro', 'bike', 'wallet', 'verifier'].map(city.key));

describe('alarms and their causes', () => {
  let data;
  before(async () => {
    await verifier.stop();
    data = await staffOf(metro, 'data');
    for (const each of (await data.ok('/v1/cases?source=alarm')).data) await data.call('POST', `/v1/cases/${each.case}/close`, {});
  });
  after(() => city.reset());

  async function alarmAfter(kind, ...jobs) {
    for (const job of [...jobs, 'alarms']) assert.deepEqual(await metro.runJobs(job), []);
    return (await data.ok('/v1/cases?source=alarm')).data.find((each) => each.kind === kind)?.case;
  }

  async function upload(file, hold) {
    const path = `/v1/uploads/${fresh()}`;
    await metro.call('PUT', `${path}?offset=0`, file, { headers: { 'content-type': 'application/octet-stream' } });
    return (await metro.ok(path, { name: `${fresh().slice(0, 4)}.csv`, sha256: sha256(file), hold })).data[0].delivery;
  }

  test('refused rides show until the ledger takes them, and their alarm returns on the same day', async (test) => {
    const [me] = await riders(1);
    // A real debt blocks only after 90 days, so a proxy gives the node's refusal.
    const body = JSON.stringify({ status: 409, code: 'obligation_outstanding', detail: 'metro owes a tonne' });
    const refusal = { status: 409, headers: { 'content-type': 'application/problem+json' }, body };
    const refused = async () => (await data.ok('/v1/rejects')).refused.map(({ reason, rides }) => [reason, rides]);
    await issue();
    for (const turn of [1, 2]) {
      await report('metro', [me.trip(10, turn)]);
      metro.node.intercept = (asked, forward) => (/^\/v1\/activities\?.*dry_run/.test(asked.path) ? refusal : forward());
      const alarm = await alarmAfter('rides_refused', 'rides_send');
      try {
        assert.ok(alarm);
        assert.equal(await alarmAfter('rides_refused', 'rides_send'), alarm);
        assert.deepEqual(await refused(), [['obligation_outstanding', 1]]);
        if (!skip && turn === 1) {
          const window = await openOffice(test, data, '#/deliveries');
          assert.match(await textIn(window), /The ledger refuses: Your organisation owes credits.*that the ledger refuses: 1/s);
          await look(window, 'deliveries-refused');
        }
      } finally {
        metro.node.intercept = null;
      }
      const { days } = (await me.ask(`/links/${me.links.metro}?days=true`)).body.rides;
      assert.ok(days.some(({ outcome }) => outcome === 'blocked'));
      await issue();
      await havePoints([me], 10 * turn);
      assert.deepEqual([await alarmAfter('rides_refused'), await refused()], [undefined, []]);
      assert.equal((await data.ok(`/v1/cases/${alarm}`)).outcome, 'obsolete');
    }
  });

  test('staff see each doubt about a held file until they decide, and a past event after that', async (test) => {
    const [ann, bo] = await riders(2);
    const first = ann.trip(5);
    const rows = [first, { ...bo.trip(6), number: first.number }, { ...ann.trip(8), start: 'noon' }];
    const path = `/v1/deliveries/${await upload(`共4笔记录\n${csvOf(rows)}`, false)}`;
    const { reason, doubts } = await metro.ok(path);
    assert.deepEqual([reason, doubts], ['count_differs', ['count_differs', 'number_reused']]);
    const previewed = await upload(csvOf([ann.trip(7, 3)]), true);
    await metro.sql(`UPDATE deliveries SET arrived = ${Math.floor(daysAgo(1) / 1000)} WHERE id = ${previewed}`);
    await city.advance(2);
    for (const kind of [...doubts, 'file_held']) assert.ok(await alarmAfter(kind, 'rides_check'), kind);
    if (!skip) assert.match(await textIn(await openOffice(test, data, '#/deliveries')), /stated count.*rides share a number/s);
    for (const each of [path, `/v1/deliveries/${previewed}`]) await metro.ok(`${each}/withdraw`, {});
    await until(async () => !(await alarmAfter('number_reused')));
    assert.ok(await alarmAfter('rows_invalid'));
  });

  test('the alarm of rejected rows ends with their repair', async () => {
    writeStations();
    await metro.restart({ rides: { map: 'metro-gates' } });
    const earlier = await alarmAfter('rows_invalid');
    if (earlier) await data.ok(`/v1/cases/${earlier}/close`, {});
    const [me] = await riders(1, { days: 5 });
    await readFile(gateFile(gateRide(me, '08', 10).map((row) => row.replace('罗湖', '罗湖东')), gateRide(me, '18', 10)));
    await city.advance(2);
    assert.ok(await alarmAfter('rows_invalid'));
    await metro.ok('/v1/aliases', { name: '罗湖东', station: '罗湖' });
    await issue();
    await until(async () => !(await alarmAfter('rows_invalid')));
    await metro.ok('/v1/aliases', { name: '罗湖东' });
  });

  test("a suspended shop's rewards are not on sale", async () => {
    const onSale = async () => (await city.get('/v1/offers?open=true&merchant=shop')).data.length;
    await decide('member.suspend', { member: 'shop', reason: 'closed' });
    const meanwhile = await onSale();
    await decide('member.restore', { member: 'shop' });
    assert.deepEqual([meanwhile, (await onSale()) > 0], [0, true]);
  });
});
