// A provider's staff correct their files in the office. Neighbouring stations are 10 km apart, which give 467 points.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { hiddenRow, writeWorkbook } from '../../../api/pages/test/workbook.mjs';
import { bike, chat, city, fresh, metro, sha256, until, verifier } from '../city.mjs';
import { dayOf, gateFile, gateRide, lastDelivery, readFile, writeStations } from '../gates.mjs';
import { dateOf, decide, pack, publish, today } from '../governors.mjs';
import { attest, havePoints, issue, riders, waitingBatches } from '../providing.mjs';
import { look, openOffice, press, skip, textIn } from './browser.mjs';
import { approvedTicket, refusal, staffOf } from './office.mjs';

const gates = { map: 'metro-gates' };
const octets = { 'content-type': 'application/octet-stream' };

async function upload(by, text, more = {}) {
  const path = `/v1/uploads/${fresh()}`;
  await by.call('PUT', `${path}?offset=0`, text, by === metro ? { headers: octets } : octets);
  return { path, ...(await by.ok(path, { name: `${fresh().slice(0, 4)}.csv`, sha256: sha256(text), ...more })) };
}

async function choose(window, place, name, text) {
  await window.page.setInputFiles(`${place} [type=file]`, { name, mimeType: 'text/csv', buffer: Buffer.from(text) });
  await window.page.waitForSelector('dialog [data-preview]');
}

describe('deliveries in the office', () => {
  let data, manager;
  before(async () => {
    writeStations();
    await verifier.stop();
    await metro.restart({ rides: gates });
    [data, manager] = [await staffOf(metro, 'data'), await staffOf(metro, 'manager')];
  });
  after(() => city.reset());

  test('one alias pays 15 days, without files', { skip }, async (test) => {
    const all = await riders(2, { days: 17 });
    const [ann, bo] = all;
    const { reasons } = await data.ok('/v1/rejects');
    for (let ago = 16; ago > 1; ago -= 1) {
      const misnamed = gateRide(ann, '08', 10, dayOf(ago)).map((row) => row.replace('罗湖', '罗湖站'));
      await readFile(gateFile(misnamed, gateRide(bo, '08', 10, dayOf(ago))), `AFC_${dayOf(ago)}.csv`);
    }
    await issue();
    await havePoints(all, 0, 150);

    const window = await openOffice(test, data, '#/deliveries');
    const reject = window.page.locator('.reject', { hasText: '罗湖站' });
    assert.match(await reject.innerText(), /Rides: 15/);
    await look(window, 'deliveries');
    await press(window, `AFC_${dayOf(2)}.csv`);
    const [lines] = await Promise.all([window.page.waitForEvent('download'), press(window, 'Download lines')]);
    assert.match(fs.readFileSync(await lines.path(), 'utf8'), /\n2,No distance for these stations,\r\n3,/);
    await press(window, 'Close');

    await press(window, 'Save alias and retry', reject);
    assert.equal(await reject.count(), 0);
    assert.deepEqual((await data.ok('/v1/rejects')).reasons, reasons);
    await press(window, 'Send now');
    const batches = await waitingBatches();
    for (const batch of batches) await attest(batch);
    await havePoints(all, 150, 150);

    const managing = await openOffice(test, manager, '#/deliveries');
    await press(managing, 'Download ride numbers');
    const foreign = sha256('another provider').slice(0, 32);
    await managing.page.fill('[name=batches]', `Please send ${foreign}/0.`);
    await press(managing, 'Download');
    assert.match(await textIn(managing, 'dialog [role=alert]'), /none of your rides \(batches in it: 1\)/);
    await look(managing, 'deliveries-sample');
    const papers = `\uFEFFbatch,record,draws,ride\r\n${batches[0].id},0,1,${'a'.repeat(32)}\r\n${foreign},3,1,`;
    await managing.page.setInputFiles('[name=list]', { name: 'sample.csv', mimeType: 'text/csv', buffer: Buffer.from(papers) });
    const [archive] = await Promise.all([managing.page.waitForEvent('download'), press(managing, 'Download')]);
    assert.match(archive.suggestedFilename(), /^ride-numbers-metro-\d{4}-\d\d-\d\d\.zip$/);
    assert.match(await textIn(managing, '[data-sample]'), /Rides in it: 1\. Other providers' batches skipped: 1\./);
    assert.ok(fs.readFileSync(await archive.path(), 'latin1').includes(`${batches[0].id}.json`));
    await press(managing, 'Download ride numbers');
    await managing.page.fill('[name=batches]', `${batches[0].id}/0`);
    await press(managing, 'Download');
    assert.match(await textIn(managing, '[data-sample]'), /Rides in it: 1\.$/);
    await data.ok('/v1/aliases', { name: '罗湖站' });
  });

  test('replacing the UTC file equals its preview', { skip }, async (test) => {
    const all = await riders(3);
    const [ann, bo, cy] = all;
    const name = `UTC_${dayOf(2)}.csv`;
    await readFile(gateFile(gateRide(ann, '01', 10), gateRide(bo, '02', 30)), name);
    await issue();
    await havePoints(all, 10, 30, 0);

    const window = await openOffice(test, data, '#/deliveries');
    await press(window, name);
    await press(window, 'Replace…');
    await window.page.setInputFiles('dialog [type=file]', { name, mimeType: 'text/csv', buffer: Buffer.from('Card No,When\n1,2\n') });
    assert.match(await window.page.innerText('dialog [role=alert]'), /The file needs these headings: card_no, deal_date, deal_type, station\./);
    await look(window, 'deliveries-headings');
    // Unlinked cards make it two parts.
    const others = Array.from({ length: 13_000 }, (_, n) => gateRide({ cards: { metro: `55${1_000_001 + 2 * n}` } }, '09', 10));
    await choose(window, 'dialog', name, gateFile(gateRide(ann, '09', 10), gateRide(bo, '10', 30), gateRide(cy, '10', 20), others.flat()));
    const preview = await textIn(window, '[data-preview]');
    assert.match(preview, /3 people change\. Points rise by about 934\..*added\s1.*corrected\s2.*revoked\s0.*second report/s);
    assert.match(await textIn(window, 'dialog'), /may be in UTC/);
    await look(window, 'deliveries-replace');
    await press(window, 'Request approval');
    const request = await window.page.getAttribute('dialog [role=status] a', 'href');
    await press(window, 'Close');
    const waiting = window.page.locator('.reject', { hasText: name });
    assert.match(await waiting.innerText(), /waits for the approval of case \d+/);
    await press(window, 'View', waiting);
    assert.doesNotMatch(await textIn(window, 'dialog'), /new file|Accept\b/);
    await look(window, 'deliveries-pending');
    await press(window, 'Close');
    const [held] = (await data.ok('/v1/deliveries?state=held')).data;
    assert.equal(refusal(await data.post(`/v1/deliveries/${held.delivery}/accept`)), '409 request_pending');
    await issue();
    await havePoints(all, 10, 30, 0);

    const approving = await openOffice(test, manager, request);
    assert.equal(await textIn(approving, '[data-preview]'), preview);
    await look(approving, 'deliveries-request');
    await press(approving, 'Approve');
    await issue();
    await havePoints(all, 10, 30, 20);
    await waiting.waitFor({ state: 'detached' }); // without a reload
  });

  test('a withdrawal waits for a manager, also while its rides are issued, and asks again if its result has changed', async () => {
    const all = await riders(1);
    const [ann] = all;
    const discarded = await upload(data, gateFile(gateRide(ann, '07', 10)), { hold: true });
    assert.equal((await data.ok(`${discarded.path}/discard`, {})).discarded.length, 1);
    const [first, second] = [gateRide(ann, '08', 10), gateRide(ann, '12', 20)];
    const path = `/v1/deliveries/${(await upload(data, gateFile(first, second), { hold: true })).data[0].delivery}`;
    assert.equal((await data.ok(`${path}/accept`, {})).delivery.state, 'live');
    assert.ok((await data.ok(`${path}/accept`, { newest: true })).approval);

    const { digest } = (await data.ok(`${path}/withdraw?dry_run=true`, {})).preview;
    const asked = await data.ok(`${path}/withdraw`, { digest });
    const digestOfCase = async () => (await manager.ok(`/v1/cases/${asked.approval}`)).request.digest;
    await readFile(gateFile(second));
    assert.equal(refusal(await manager.post(`/v1/cases/${asked.approval}/approve`, { digest: await digestOfCase() })), '409 preview_changed');
    const [batch] = await issue();
    await city.advance(60);
    await havePoints(all, 30);

    const seen = [await data.ok('/v1/deliveries'), await data.ok(path), await data.ok(`${path}/rows`), await data.ok('/v1/rejects')];
    assert.deepEqual(seen[2].data.map((row) => row.number), [null, null, null, null]);
    assert.equal(refusal(await data.get(`/v1/rows/${batch.id}`)), '403 role_missing');
    seen.push(await manager.ok(`/v1/rows/${batch.id}`));
    for (const secret of [ann.cards.metro, ann.account, ann.links.metro]) assert.ok(!JSON.stringify(seen).includes(secret));

    assert.equal((await manager.approve(asked)).preview.points_taken, '467');
    assert.equal((await metro.ok(`/v1/deliveries/${(await lastDelivery()).delivery}/withdraw`, {})).delivery.state, 'withdrawn');
    assert.deepEqual(await data.ok('/v1/jobs', { jobs: ['rides_derive', 'rides_send'] }), { failed: [] });
    await issue();
    await havePoints(all, 0);
  });

  test('each upload of staff, also a discarded one, stays in a case until another manager has reviewed it', async () => {
    const [ann] = await riders(1);
    for (const sender of [data, manager]) {
      const probe = await upload(sender, gateFile(gateRide(ann, '07', 10)), { name: 'probe.csv', hold: true });
      await sender.ok(`${probe.path}/discard`, {});
      await metro.runJobs('alarms');
      const { data: cases } = await manager.ok('/v1/cases?source=alarm');
      const review = cases.find(({ kind, author }) => kind === 'staff_uploads' && author.staff === sender.number);
      const path = `/v1/cases/${review.case}`;
      assert.match((await manager.ok(path)).messages.data.at(-1).text, /uploaded "probe.csv"/);
      for (const closer of [data, sender]) assert.equal(refusal(await closer.post(`${path}/close`)), '403 own_request');
      if (sender === data) await manager.ok(`${path}/close`, {});
    }
  });

  test('one lowered ride needs a manager, whether a file lowers it or an alias', async (test) => {
    const all = await riders(1);
    const [ann] = all;
    const send = async (...rows) => (await upload(data, gateFile(...rows))).data[0];
    const expectKm = async (km) => (await issue(), havePoints(all, km));
    assert.equal((await send(gateRide(ann, '08', 30))).state, 'live');
    await expectKm(30);

    // The new ride hides the loss in the sum of points.
    const lower = await send(gateRide(ann, '08', 20), gateRide(ann, '12', 20));
    assert.equal(lower.state, 'held');
    const accepting = await data.ok(`/v1/deliveries/${lower.delivery}/accept`, {});
    await expectKm(30);
    const { preview } = await manager.approve(accepting);
    assert.deepEqual([preview.rides.lowered, preview.points_taken], [1, '0']);
    await expectKm(40);

    assert.equal((await send(gateRide(ann, '08', 10).map((row) => row.replace('国贸', '国贸站')))).state, 'live');
    const naming = await data.ok('/v1/aliases', { name: '国贸站', station: '国贸' });
    assert.deepEqual((await data.ok('/v1/rejects')).aliases, []);
    if (!skip) assert.match(await textIn(await openOffice(test, manager, `#/cases/request/${naming.approval}`)), /国贸站.*Points fall by about 467/s);
    await manager.approve(naming);
    await expectKm(30);
    assert.deepEqual(await metro.sql(`SELECT details FROM audit WHERE ground = 'approval ${naming.approval}'`), [{ details: 'points_added=0 points_taken=467' }]);
    await data.ok('/v1/aliases', { name: '国贸站' });
  });

  test('a clerk needs a manager to delete rides by unlinking, and to link that card again', async () => {
    const [clerk, [ann, bo]] = [await staffOf(metro, 'clerk'), await riders(2)];
    const card = ann.cards.metro;
    await readFile(gateFile(gateRide(ann, '08', 10), gateRide(ann, '12', 20)));
    const endAt = (hour) => Date.parse(`${dayOf(2)}T${hour}:00+08:00`) / 1000;
    assert.equal(refusal(await clerk.post('/v1/links/end', { card, until: endAt('06') - 365 * 86_400 })), '400 fields_invalid');
    // Before, between and after the rides, the clerk learns the same.
    for (const end of ['06', '10', '23'].map(endAt)) {
      const { approval } = await clerk.ok('/v1/links/end', { card, until: end });
      assert.deepEqual((await clerk.ok(`/v1/cases/${approval}`)).request.preview, { hint: card.slice(-4), until: end });
    }
    const backdated = await clerk.ok('/v1/links/end', { card, until: endAt('10') });
    assert.deepEqual(await manager.approve(backdated), { ended: [ann.links.metro] });
    await until(async () => (await ann.ask('/messages')).body.data.some(({ text }) => text.includes(`unlinked your card or meter ending in ${card.slice(-4)}`)));
    const withdrawal = await clerk.ok('/v1/links/end', { link: ann.links.metro, withdraw: true });
    assert.ok(withdrawal.approval);
    await issue();
    await havePoints([ann], 10);

    await manager.approve(withdrawal); // the link's reason is now `user`
    const { ticket } = await approvedTicket(metro, { card, wallet: bo.account });
    assert.equal((await bo.ask('/links', await bo.consent(ticket))).body.hint, card.slice(-4));
    assert.ok(!JSON.stringify(await metro.sql('SELECT request FROM cases')).includes(card));
    assert.equal(refusal(await ann.link('metro', card)), '409 too_many_moves');
    assert.equal((await ann.link('metro', bo.cards.metro)).status, 200);
    await until(async () => (await bo.ask('/messages')).body.data.some(({ text }) => text.includes('linked to another account')));
  });

  test('only the same station is suggested, and staff cannot make a placeholder one', async () => {
    const [ann] = await riders(1);
    const names = ['罗湖北', '1号线罗湖站', '/'];
    await readFile(gateFile(...names.map((name, n) => gateRide(ann, `1${n}`, 10).map((row) => row.replace('罗湖', name)))));
    const { stations } = await data.ok('/v1/rejects');
    assert.deepEqual(names.map((name) => stations.find((each) => each.name === name)?.suggestion), [null, '罗湖', undefined]);
    const [{ scene }] = (await data.ok('/v1/stations')).data;
    assert.match((await data.post('/v1/stations', { scene, name: '无', neighbours: [{ station: '罗湖', metres: 1 }] })).text, /is a placeholder/);
    assert.match((await data.post('/v1/aliases', { name: '/', station: '罗湖' })).text, /is a placeholder/);
    await metro.ok(`/v1/deliveries/${(await lastDelivery()).delivery}/withdraw`, {});
  });

  test('a file with other modes of travel is held', async () => {
    const [ann] = await riders(1);
    for (const [modes, expected, heading = '出行方式'] of [[['地铁', '出租车'], 'held mode_ignored'], [['出租'], 'held mode_ignored', '行业'], [['bus'], 'held mode_ignored'], [['地铁'], 'live null']]) {
      const rows = modes.map((mode, n) => gateRide(ann, `1${n}`, 10).map((row) => `${row},${mode}`));
      await readFile(gateFile(...rows).replace('station', `station,${heading}`));
      const { delivery, state, reason } = await lastDelivery();
      assert.equal(`${state} ${reason}`, expected);
      await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
    }
  });

  test('hidden rows, guarded cards and distances without a station are alarms', async (test) => {
    const rows = gateFile(gateRide({ cards: { metro: '`880011' } }, '08', 10)).trim().split('\n').map((row) => row.split(','));
    writeWorkbook(`${metro.folder}/hidden.xlsx`, rows.with(1, hiddenRow(rows[1])));
    fs.appendFileSync(`${metro.folder}/metro-distances.csv`, '/,罗湖,0\n');
    test.after(() => writeStations());
    await readFile(fs.readFileSync(`${metro.folder}/hidden.xlsx`), 'hidden.xlsx');
    for (const words of ['hidden rows count too (1)', 'card_no is read as stored', 'rows without two stations: line 5']) {
      await until(() => chat.of('metro').some((line) => line.includes(words)), words);
    }
  });

  test('a card unlike those in the files is refused at the desk, and is an alarm if it is linked', { skip }, async (test) => {
    await metro.sql('DELETE FROM card_shapes'); // as before the first file
    await metro.sql('DELETE FROM unmatched_cards');
    const [early] = await riders(2, { cards: ['u1234567', 'U7654321'] });
    const approved = await approvedTicket(metro, { card: 'u22222', wallet: early.account });
    await early.ask('/links', await early.consent(approved.ticket));
    const alarmOf = (me) => until(() => chat.of('metro').find((line) => line.includes(`link ${me.links.metro} may never earn`)));
    const [rare] = await riders(1, { cards: ['2345678'] });
    const cards = ['U1234567', 'U1234568', 'u7777777', rare.cards.metro]; // the last two prove no shape
    await readFile(gateFile(...cards.map((card) => gateRide({ cards: { metro: card } }, '08', 10))));
    assert.match(await alarmOf(early), /has 8 characters \(digits, small letters\), but .* have 8 characters \(digits, capital letters\)/);
    await alarmOf({ links: { metro: approved.link } });
    await metro.ok('/v1/links/end', { link: approved.link, withdraw: true });
    const [late] = await riders(1, { cards: ['U123-4567'] });
    assert.match(await alarmOf(late), /hyphens/);

    const clerk = await staffOf(metro, 'clerk');
    await clerk.ok('/v1/link-tickets', { card: 'U1234567', wallet: rare.account });
    const window = await openOffice(test, clerk, '#/support');
    await press(window, 'Link a card');
    await window.page.fill('[name=number]', '1234567');
    await window.page.fill('[name=wallet]', rare.account);
    await press(window, 'Request a code');
    assert.match(await textIn(window, '[role=alert]'), /has 7 characters \(digits\), but/);
    await look(window, 'support-shape');
    await window.page.check('[name=any_shape]');
    await press(window, 'Request a code');
    const [, approval] = /A manager must approve.*case (\d+)/s.exec(await textIn(window, '[role=status]'));
    const { ticket } = await manager.approve({ approval }, { card: '1234567', wallet: rare.account });
    assert.equal((await rare.ask('/links/preview', { ticket })).body.hint, '4567');

    for (const [me, left] of [[early, 1], [late, 0]]) {
      await metro.ok('/v1/links/end', { link: me.links.metro, withdraw: true });
      assert.deepEqual(await metro.runJobs('card_shapes'), []);
      assert.equal((await metro.sql("SELECT cause FROM alarm_causes WHERE kind = 'card_shape' AND times > 0")).length, left);
    }
  });

  test('an upload that only one of two scenes wants raises no alarm, and one that neither wants does', async () => {
    const map = fs.readFileSync(`${metro.folder}/map.toml`, 'utf8');
    for (const line of ['a', 'b']) fs.writeFileSync(`${metro.folder}/${line}.toml`, `${map.replace('SZMC', line)}[only]\nline = "${line}"\n`);
    await metro.restart({ rides: { map: 'a.toml', scene: [{ name: 'second', map: 'b.toml' }] } });
    const [ann] = await riders(1);
    const alarmsFor = async (line) => {
      const { card, number, start, end } = ann.trip(10);
      const name = `line-${line}.csv`;
      const { data } = await upload(metro, `card,number,start,end,distance_m,line\n${card},${number},${start},${end},10000,${line}\n`, { name });
      await metro.runJobs('rides_derive');
      for (const { delivery } of data) await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
      return chat.of('metro').filter((said) => said.includes(name) && said.includes('was taken')).length;
    };
    assert.deepEqual([await alarmsFor('a'), await alarmsFor('b'), await alarmsFor('c')], [0, 0, 1]);
  });
});

test('the office of a solar provider speaks of records, and leaves the names of files alone', { skip }, async (t) => {
  await decide('role.grant', { member: 'bike', role: 'provider', scope: ['solar-shanghai'], rank: 'operator', until: null });
  await publish('factors', pack('factors-shanghai'));
  await publish('methodology', pack('solar-shanghai'), '--scheme', 'sz-ph');
  const map = fs.readFileSync(`${city.root}/packs/maps/solar-daily.toml`, 'utf8');
  fs.writeFileSync(`${bike.folder}/solar.toml`, map.replace('"?"', '"SGCC"'));
  await bike.restart({ rides: { map: 'solar.toml' } });
  const name = 'rides-出行.csv';
  for (const [locale, words] of [['zh-CN', /新增的记录[^]*绿证/], ['en', /Records added[^]*green certificate/]]) {
    const window = await openOffice(t, await staffOf(bike, 'manager'), '#/', locale);
    const rides = /出行|行程|\brides?\b/i;
    const hasNoRides = async () => assert.doesNotMatch((await textIn(window, 'body')).replaceAll(name, ''), rides);
    await hasNoRides();
    await window.page.click('nav a[href="#/deliveries"]');
    await choose(window, 'main', name, `户号,发电表号,日期,发电量(千瓦时),装机容量(千瓦),其他申报\n3100000001,${locale},${dateOf(today() - 1)},30,10,绿证\n`);
    assert.match(await textIn(window, 'dialog'), words);
    assert.ok((await textIn(window, 'dialog')).includes(name));
    await hasNoRides();
  }
});
