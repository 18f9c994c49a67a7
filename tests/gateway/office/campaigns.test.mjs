// Campaigns: each trigger pays once and within its budget, and a list leaves no phone number behind.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, afterEach, describe, test } from 'node:test';
import { chat, city, fresh, until, wallet } from '../city.mjs';
import { grant, people, person } from '../people.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { refusal, staffOf } from './office.mjs';
import { freshNumber, personWithPhone } from './phones.mjs';

const dayIn = (days) => new Date(Date.now() + (8 + 24 * days) * 3_600_000).toISOString().slice(0, 10);
const finance = () => staffOf(wallet, 'finance');
const manager = () => staffOf(wallet, 'manager');
const plan = (trigger, points, budget) => ({ name: fresh(), trigger, points, budget, first_day: dayIn(0), last_day: dayIn(5) });
const request = async (body) => (await finance()).ok('/v1/campaigns', body);
const start = async (body) => (await manager()).approve(await request(body));
const campaigns = async () => (await (await finance()).ok('/v1/campaigns')).data;
const pointsOf = (all) => Promise.all(all.map((each) => each.points()));
const close = (me) => city.apply('account.close', { account: me.account, forfeit: true, instruction: null }, me.key);
const gramsOf = async (me) => (await me.ask()).body.lifetime_grams;

async function pay() {
  for (const jobs of [['notices', 'reviews', 'sign_up_bonuses'], ['grants']]) assert.deepEqual(await wallet.runJobs(...jobs), [], wallet.log().slice(-1000));
}

describe('campaigns', () => {
  afterEach(async () => {
    for (const { campaign, state } of await campaigns()) if (state === 'running') await (await manager()).ok(`/v1/campaigns/${campaign}/stop`, {});
  });
  after(() => city.reset());

  test('a sign-up bonus, a check-in and a list are paid, and CO₂ is unchanged', { skip }, async (test) => {
    const author = await openOffice(test, await finance(), '#/budget');
    const approver = await openOffice(test, await manager(), '#/budget');
    const { page } = author;
    async function launch(kind, name, points, fill, cost) {
      await press(author, 'New campaign');
      await press(author, kind);
      await page.getByLabel('Name', { exact: true }).fill(name);
      await page.getByLabel('Points each').fill(`${points}`);
      await fill();
      await press(author, 'Preview');
      await press(author, 'Request approval');
      assert.ok(await page.getByRole('button', { name: 'Request approval' }).isDisabled());
      if (kind === 'List') await look(author, 'campaign-preview');
      await approver.page.evaluate((hash) => location.assign(hash), await page.getAttribute('dialog [role=status] a', 'href'));
      await press(author, 'Close');
      assert.match(await textIn(approver), RegExp(`Costs at most\\s+¥${cost}`));
      await press(approver, 'Approve');
    }
    const period = (yuan) => async () => {
      await page.getByLabel('Budget (yuan)').fill(yuan);
      await page.getByLabel('Last day').fill(dayIn(5));
    };
    const [newcomer, volunteer] = [await personWithPhone({ cards: [] }), await personWithPhone({ cards: [] })];
    await launch('Sign-up bonus', '新人礼', 200, period('101'), '100.00');
    await launch('Check-in', '<i>每日签到</i>', 20, period('1'), '1.00');
    await launch('List', '环保志愿者', 500, async () => {
      const rows = [volunteer.number, ` +86 ${volunteer.number}`, freshNumber(), '1.38E+10'].map((cell, n) => `${n + 1},${cell}\r\n`);
      const short = Buffer.from(`志愿者,\n姓名,手机号\n甲,13900001001\n${'乙,1390000100\n'.repeat(30)}`);
      await page.setInputFiles('[name=entries]', { name: 'short.csv', mimeType: 'text/csv', buffer: short });
      assert.match(await textIn(author, '[data-list]'), /line 4–33 of the file/);
      const heading = Buffer.from('d0f2bac52ccad6bbfabac50d0a', 'hex'); // 序号,手机号 in GBK
      await page.setInputFiles('[name=entries]', { name: '名单.csv', mimeType: 'text/csv', buffer: Buffer.concat([heading, Buffer.from(rows.join(''))]) });
      await page.getByText('Entries: 4.').waitFor();
      assert.equal(await textIn(author, '[data-list]'), 'Entries: 4. Unreadable, and not paid: line 5 of the file.');
      await look(author, 'campaign-form');
    }, '5.00');
    // The same list once more.
    await press(author, 'New campaign');
    await press(author, 'List');
    await page.getByLabel('Name', { exact: true }).fill('环保志愿者');
    await page.getByLabel('Points each').fill('500');
    await page.setInputFiles('[name=entries]', { name: 'again.csv', mimeType: 'text/csv', buffer: Buffer.from(`手机号\n${volunteer.number}`) });
    await page.getByText('Entries: 1.').waitFor();
    await press(author, 'Preview');
    assert.match(await textIn(author, 'dialog'), /0 to pay, 1 already paid[^]*from a list of this name/);
    await lookOnPhone(author, 'campaign-repeated');

    await grant([newcomer.account], 12_000);
    await wallet.runJobs('notices');
    const carbon = async () => [(await city.get('/v1/classes')).data, await gramsOf(newcomer), await gramsOf(volunteer)];
    const before = await carbon();
    assert.equal((await newcomer.ask('/check-in', {})).body.state, 'done');
    await pay();
    assert.deepEqual([await pointsOf([newcomer, volunteer]), await carbon()], [[560 + 200 + 20, 500], before]);

    await approver.page.getByRole('link', { name: 'Budget and campaigns' }).click();
    const listed = await textIn(approver, '[data-campaigns]');
    assert.match(listed, /List of 4: 1 to pay, 1 repeated, 1 without an account, 1 unreadable/);
    assert.match(listed, /<i>每日签到<\/i>[^]*¥0.20 \/ ¥1.00[^]*新人礼[^]*¥2.00 \/ ¥101.00/);
    await look(approver, 'campaigns');
    await press(approver, 'Stop', approver.page.getByRole('row', { name: '每日签到' }));
    await press(approver, 'Stop now');
    assert.equal(refusal(await volunteer.ask('/check-in', {})), '409 check_in_unavailable');
  });

  test('a recurring list pays once in each round, and a waiting case shows the present count', { skip }, async (test) => {
    const [regular, newcomer] = await people(2, { cards: [] });
    const list = { name: '每月之星', trigger: 'list', points: 10 };
    await start({ ...list, entries: [regular.account] });
    await pay();
    await wallet.sql('UPDATE grants SET received = received - 30 * 86400');
    const entries = [regular.account, newcomer.account];
    const overlapping = await request({ ...list, entries: entries.toReversed(), round_start: dayIn(0) });

    const author = await openOffice(test, await finance(), '#/budget');
    await press(author, 'New campaign');
    await press(author, 'List');
    await author.page.getByLabel('Name', { exact: true }).fill(list.name);
    await author.page.getByLabel('Points each').fill('10');
    // The file is corrected, and chosen again under its name.
    for (const count of [1, 2]) {
      fs.writeFileSync(`${city.folder}/stars.csv`, entries.slice(0, count).join('\n'));
      await author.page.setInputFiles('[name=entries]', `${city.folder}/stars.csv`);
      await author.page.getByText(`Entries: ${count}.`).waitFor();
    }
    await press(author, 'Preview');
    assert.match(await textIn(author, 'dialog'), /1 to pay, 1 already paid[^]*The last round was on/);
    assert.ok(await author.page.$eval('[name=round]', ({ validity }) => validity.valueMissing), 'the author need not choose');
    await author.page.getByLabel('A new round').check();
    await lookOnPhone(author, 'campaign-round');
    await press(author, 'Request approval');
    const approver = await openOffice(test, await manager(), await author.page.getAttribute('dialog [role=status] a', 'href'));
    assert.match(await textIn(approver), /List of 2: 2 to pay[^]*new round. It pays again 1 /);
    await press(approver, 'Approve');

    await approver.page.evaluate((hash) => location.assign(hash), `#/cases/request/${overlapping.approval}`);
    await approver.page.getByText('List of 2: 0 to pay, 2 already paid').waitFor();
    await (await manager()).approve(overlapping);
    await start({ ...list, entries, round_start: dayIn(1) });
    await pay();
    assert.deepEqual(await pointsOf([regular, newcomer]), [20, 10]);
  });

  test('concurrent check-ins and a kill neither repeat a grant nor overspend', async () => {
    const all = await people(6, { cards: [] });
    assert.equal((await all[0].ask('/check-in')).body.state, 'none');
    const body = plan('check-in', 10, 45);
    const [once, twice] = await Promise.all([request(body), request(body)]);
    assert.deepEqual(once, twice);
    const { campaign } = await (await manager()).approve(once);
    assert.equal(refusal(await (await finance()).post('/v1/campaigns', plan('check-in', 1, 1))), '409 campaign_overlaps');
    assert.deepEqual((await all[0].ask('/check-in')).body, { state: 'open', points: 10, last_day: body.last_day });

    const crashed = wallet.crash('after');
    const tapping = Promise.all([...all, ...all, ...all].map((me) => me.ask('/check-in', {})));
    // A round may send the first grants at any moment, but the kill waits until every tap has its answer.
    const crash = wallet.node.intercept;
    wallet.node.intercept = (asked, forward) => (asked.method === 'POST' ? tapping.then(() => crash(asked, forward)) : forward());
    const taps = await tapping;
    assert.equal(taps.filter(({ status }) => status === 200).length, 12);
    await Promise.all([wallet.runJobs('grants').catch(() => {}), crashed]);
    await wallet.start();
    await Promise.all(all.map((me) => me.ask('/check-in', {})));
    await pay();
    assert.deepEqual((await pointsOf(all)).sort(), [0, 0, 10, 10, 10, 10]);
    const [{ grants, state }] = await campaigns();
    assert.deepEqual([grants, state], [4, 'used_up']);
    assert.ok((await (await manager()).ok('/v1/cases?source=alarm')).data.some(({ kind }) => kind === 'campaign_used_up'));
    assert.match(chat.of('wallet').join(), RegExp(`campaign ${campaign} has used up its budget`));
  });

  test('a list stores no number, drops whoever is erased, and is paid once', async () => {
    const [paid, erased, closing] = [await personWithPhone({ cards: [] }), await personWithPhone({ cards: [] }), await person({ cards: [] })];
    await close(closing);
    await pay();
    const strangers = Array.from({ length: 9_995 }, fresh);
    const entries = [`\u202d${paid.number}\u202c`, ` ${paid.account.toUpperCase()}`, erased.number, closing.account, '138****0000', ...strangers];
    const body = { name: 'list', trigger: 'list', points: 7, entries };
    for (const changes of [{ entries: [...entries, fresh()] }, { entries: [] }, { points: 0 }, { entries: undefined, list: { key: 'sign-up' } }])
      assert.equal(refusal(await (await finance()).post('/v1/campaigns', { ...body, ...changes })), '400 fields_invalid');
    assert.equal(refusal(await (await finance()).post('/v1/campaigns', { ...body, entries: [fresh()] })), '409 list_empty');
    assert.deepEqual((await request({ ...body, dry_run: true })).rows, { paid: 2, repeated: 1, unknown: 9_995, closing: 1, invalid: 1 });
    const { approval } = await request(body);
    assert.equal(refusal(await (await manager()).post('/v1/campaigns', body)), '409 request_pending');
    const stored = async () => JSON.stringify([await wallet.sql(`SELECT request FROM cases WHERE id = ${approval}`), await wallet.sql('SELECT * FROM campaign_accounts')]);
    for (const secret of [paid.number, erased.number, strangers[0]]) assert.ok(!(await stored()).includes(secret));

    const approver = await manager();
    const digestNow = async () => (await approver.ok(`/v1/cases/${approval}`)).request.digest;
    const beforeErasure = await digestNow();
    await erased.wallet.erase();
    await pay();
    assert.ok(!(await stored()).includes(erased.account));
    const approve = async (digest) => {
      return (await Promise.all([1, 2].map(() => approver.post(`/v1/cases/${approval}/approve`, { digest })))).map(({ body }) => body.code ?? 'approved').sort();
    };
    assert.deepEqual([await approve(beforeErasure), await approve(await digestNow())], [['preview_changed', 'preview_changed'], ['approved', 'case_closed']]);
    await pay();
    assert.deepEqual([await pointsOf([paid, erased]), (await campaigns())[0].rows.unknown], [[7, 0], 9_996]);
    assert.ok(!(await stored()).includes(paid.account));
  });

  test('a restored backup overspends no campaign, and repeats no list, check-in or goodwill', async () => {
    const [me, late, third] = await people(3, { cards: [] });
    const clerk = await staffOf(wallet, 'clerk');
    const complain = async (who) => (await who.ask('/cases', { kind: 'other', text: 'Slow' })).body.case;
    const compensate = (id) => clerk.ok(`/v1/cases/${id}/answer`, { text: 'Sorry', points: 100 });
    const { campaign } = await start(plan('check-in', 1, 2));
    const [list, old] = [await request({ name: 'list', trigger: 'list', points: 10, entries: [me.account] }), await complain(me)];
    const backup = await wallet.backup();
    async function act(isRestored) {
      const id = await complain(late);
      await compensate(old);
      const answered = await compensate(id);
      if (isRestored) {
        assert.equal((await (await manager()).ok(`/v1/cases/${answered.approval}`)).request.preview.limit, 'restore');
        await (await manager()).approve(answered);
        assert.equal((await (await manager()).ok(`/v1/cases/${list.approval}`)).request.preview.rows.already_paid, 1);
      }
      await (await manager()).approve(list);
      assert.equal((await me.ask('/check-in', {})).body.state, 'done');
      await pay();
      return pointsOf([me, late]);
    }
    const points = await act();
    await city.advance(1);
    await wallet.restore(backup);
    // The new case has the number of a lost one, unless an alarm takes it first. A manager decides that it is paid too.
    assert.deepEqual([points, await act(true)], [[111, 100], [111, 200]]);
    // The lost check-in has taken half of the budget.
    assert.equal((await late.ask('/check-in', {})).body.state, 'done');
    assert.equal(refusal(await third.ask('/check-in', {})), '409 check_in_unavailable');
    assert.equal((await campaigns()).find((each) => each.campaign === campaign).grants, 2);
    await until(() => chat.of('wallet').some((line) => /lacked grants.*does not pay them again/.test(line)));
  });

  test('a first ride pays the bonus before and after a recount', async () => {
    const [waiting, recounted, veteran] = await people(3, { cards: [] });
    const recount = (...all) => wallet.sql(`UPDATE users SET counted_to = NULL, review_at = 0 WHERE account IN (${all.map(({ account }) => `'${account}'`)})`);
    await grant([veteran.account], 12_000);
    await pay();
    const late = await start({ ...plan('sign-up', 100, 1_000), first_day: dayIn(-2) });
    assert.ok(late.first_day > dayIn(-2), 'the campaign claims days before its approval');
    wallet.node.intercept = (asked, forward) => (asked.path.startsWith('/v1/notices') ? { status: 503, body: {} } : forward());
    await grant([waiting, recounted, veteran].map(({ account }) => account), 12_000);
    await recount(recounted, veteran);
    await wallet.runJobs('reviews');
    await wallet.sql(`UPDATE users SET counted_to = NULL WHERE account = '${waiting.account}'`);
    wallet.node.reset();
    await pay();
    await recount(waiting);
    assert.deepEqual(await pointsOf([waiting, recounted, veteran]), [660, 660, 1_120]);
  });

  test('only a first ride pays the bonus, and closing and reopening pays no second one', async () => {
    const [veteran, byLogin, byNumber] = [await person({ cards: [] }), await person({ cards: [] }), await personWithPhone({ cards: [] })];
    async function ride(all) {
      await grant(all.map(({ account }) => account), 12_000);
      await pay();
      return pointsOf(all);
    }
    await ride([veteran]);
    await start(plan('sign-up', 100, 1_000));
    await start(plan('check-in', 1, 10));
    await veteran.ask('/check-in', {});
    assert.deepEqual(await ride([veteran, byLogin, byNumber]), [1_121, 660, 660]);
    for (const me of [byLogin, byNumber]) {
      await me.wallet.retire((await me.wallet.home()).credits[0].held);
      await close(me);
    }
    await pay();
    await city.advance(86_400 + 60);
    await pay();
    await wallet.sql('DELETE FROM held_phones'); // as after the waiting time for a closed account's number
    const again = [await personWithPhone({ cards: [], openid: byLogin.openid }), await personWithPhone({ cards: [], number: byNumber.number }), await person({ cards: [] })];
    await veteran.ask('/check-in', {});
    assert.deepEqual([await ride(again), await veteran.points()], [[560, 560, 660], 1_122]);
    assert.equal((await campaigns())[1].grants, 3);
  });
});
