// Suspending an account, from the vote for rules 6 to its closure. Each test builds on those before it.
// With PICTURES=FOLDER and TANJI_PICTURES=FOLDER, its screens are saved.
import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';

process.env.TANJI_FOUNDING_RULES = '5';
const { city, fresh, sha256, until, wallet } = await import('../city.mjs');
const { attest, grantPoints, people, phone, report, ride, settle, submit } = await import('../people.mjs');
const { localTime } = await import('../providing.mjs');
const { openWallets } = await import('../wallets.mjs');
const { look, lookOnPhone, openOffice, press, skip, textIn } = await import('./browser.mjs');
const { refusal, staffOf } = await import('./office.mjs');
const { freshNumber, personWithPhone, prove } = await import('./phones.mjs');

const dayS = 86_400;
const today = () => localTime(Date.now()).slice(0, 10);
const runJobs = async (...jobs) => assert.deepEqual(await wallet.runJobs(...jobs), [], wallet.log().slice(-1000));
const profileOf = async (me) => (await me.ask()).body;
const linkReasons = async (me) => (await profileOf(me)).links.map(({ reason }) => reason);
const newestMessage = async (me) => (await me.ask('/messages')).body.data[0].kind;
wallet.defaults.office.hotline = '12345';
wallet.settings = structuredClone(wallet.defaults);

/** The gateway's answer to a new phone with the person's login. */
async function recovery(me) {
  const other = await phone();
  await other.logIn(me.openid);
  await other.wallet.recover(me.account, other.login.evidence, (envelope) => other.cosign(envelope)).catch(() => null);
  return refusal(other.answer);
}

describe('a suspension', () => {
  let clerk, manager, finance, cheat, pupil, month;
  const request = ({ account }, reason) => clerk.post(`/v1/people/${account}/suspension`, { reason });
  const suspend = async (me, reason = 'fraud') => manager.approve((await request(me, reason)).body);
  const lift = async ({ account }) => manager.approve(await clerk.ok(`/v1/people/${account}/suspension/lift`, {}));
  const groupName = async () => (await profileOf(pupil)).groups[0].name;
  const place = async () => (await cheat.ask('/board')).body.months.find((each) => each.month === month).place;

  before(async () => {
    // The month of the prizes ends two days later.
    const [year, number] = today().split('-').map(Number);
    await city.advance(Math.round((Date.UTC(year, number + 1, -1) - Date.now()) / 1000));
    [clerk, manager, finance] = [await staffOf(wallet, 'clerk'), await staffOf(wallet, 'manager'), await staffOf(wallet, 'finance')];
    const others = await people(20, { cards: [] });
    [cheat, pupil, month] = [await personWithPhone(), others[0], today().slice(0, 7)];
    await attest(await submit([cheat, cheat, cheat, pupil, ...others].map(({ account }) => account), 10_000));
    await runJobs('notices', 'reviews', 'board');
    const [{ invitation }] = (await cheat.ask('', { new_group: { name: 'Cheats', kind: 'class' }, share_grams: true })).body.groups;
    await pupil.ask('', { join_group: invitation, share_grams: true });
    const campaign = { name: 'Daily', trigger: 'check-in', points: 5, budget: 1000, first_day: today(), last_day: '2099-01-01' };
    await manager.approve(await finance.ok('/v1/campaigns', campaign));
  });

  test('needs rules 6, a known reason, and two people', async () => {
    assert.equal(refusal(await request(cheat, 'fraud')), '409 rules_too_old');
    await city.tanji('rules activate 6', { by: 'all' });
    await until(async () => (await city.advance(1), (await city.get('/v1/ledger')).rules === 6));
    assert.equal(refusal(await request(cheat, 'dislike')), '400 fields_invalid');
    const own = await manager.ok(`/v1/people/${cheat.account}/suspension`, { reason: 'fraud' });
    await assert.rejects(manager.approve(own), / 403 /);
    await assert.rejects(clerk.approve(own), / 404 /);
    assert.equal(refusal(await request(cheat, 'fraud')), '409 request_pending');
    await manager.ok(`/v1/cases/${own.approval}/close`, {});
    await cheat.buy();
    assert.deepEqual([(await profileOf(cheat)).suspension, await place(), await groupName()], [null, 1, 'Cheats']);
  });

  test('stops earning, spending, ranking and recovery, and hides the name of its group', async () => {
    await suspend(cheat);
    const points = await cheat.points();
    const { suspension, check_in, board, ahead_of_percent } = await profileOf(cheat);
    assert.deepEqual([suspension.reason, Math.round((suspension.until - Date.now() / 1000) / dayS)], ['fraud', 365]);
    assert.deepEqual([check_in.state, board, ahead_of_percent, await place()], ['none', null, null, null]);
    assert.deepEqual([await linkReasons(cheat), await newestMessage(cheat), await groupName()], [['closed'], 'suspended', '***']);
    await assert.rejects(cheat.buy(), { code: 'account_frozen' });
    assert.equal(await recovery(cheat), '409 account_suspended');
    assert.equal((await cheat.link('metro')).status, 409);

    await cheat.ask('/check-in', {});
    const grants = [{ id: fresh(), account: cheat.account, points: 10, reason: 'campaign', time: new Date().toISOString().replace(/\.\d+/, '') }];
    assert.deepEqual((await wallet.ok('/v1/grants', { grants }, { as: 'grants' })).results, ['account_closed']);
    const list = { name: 'List', trigger: 'list', points: 1, entries: [cheat.account, pupil.account], dry_run: true };
    const { rows } = await finance.ok('/v1/campaigns', list);
    assert.deepEqual([rows.paid, rows.closing], [1, 1]);
    await report('metro', [ride(cheat.cards.metro, 10_000)]);
    await settle();
    assert.equal(await cheat.points(), points);
  });

  test('passes its prize to the next account', async () => {
    await city.advance(3 * dayS);
    await runJobs();
    const balances = () => Promise.all([cheat.points(), pupil.points()]);
    const [ofCheat, ofPupil] = await balances();
    await manager.approve(await finance.ok('/v1/campaigns', { name: 'Best', trigger: 'prize', points: 1000, month, places: 1 }));
    await runJobs('grants');
    assert.deepEqual(await balances(), [ofCheat, ofPupil + 1000]);
  });

  test('is renewed, and lifted', async () => {
    const earlier = (await profileOf(cheat)).suspension;
    await suspend(cheat, 'legal_order');
    const { reason, until: end } = (await profileOf(cheat)).suspension;
    assert.deepEqual([reason, Math.round((end - earlier.until) / dayS)], ['legal_order', 3]);
    assert.equal(Math.floor((await cheat.wallet.home()).warnings[0].until / 1000), end);
    const renewal = (await request(cheat, 'other')).body;
    const shown = async () => (await manager.ok(`/v1/cases/${renewal.approval}`)).request;
    const { digest } = await shown();
    await lift(cheat);
    assert.equal((await shown()).preview.suspension, null);
    assert.equal(refusal(await manager.post(`/v1/cases/${renewal.approval}/approve`, { digest })), '409 preview_changed');
    await manager.ok(`/v1/cases/${renewal.approval}/close`, {});
    assert.equal(refusal(await clerk.post(`/v1/people/${cheat.account}/suspension/lift`)), '409 not_suspended');
    assert.deepEqual([(await profileOf(cheat)).suspension, await newestMessage(cheat), await groupName()], [null, 'reinstated', 'Cheats']);
    assert.deepEqual([await place(), (await cheat.link('metro')).status], [1, 200]);
    await cheat.buy();
  });

  test('staff request and lift it in the office', { skip }, async (test) => {
    await pupil.ask('', { new_group: { name: 'Second', kind: 'class' }, share_grams: true });
    await clerk.ok('/v1/people/find', { query: (await pupil.ask('/support-code', {})).body.code });
    const office = await openOffice(test, clerk, `#/support/${pupil.account}`);
    const [upper, lower] = await Promise.all([0, 1].map((n) => office.page.getByRole('button', { name: 'Hide the name' }).nth(n).boundingBox()));
    assert.ok(lower.y - upper.y - upper.height > 4, "the groups' buttons touch");
    const reviewer = await openOffice(test, manager);
    async function approve(title, text) {
      await press(office, 'Request approval');
      await reviewer.page.goto(await office.page.locator('dialog [role=status] a').evaluate(({ href }) => href));
      assert.match(await textIn(reviewer), text);
      await press(office, 'Close');
      assert.match(await textIn(office), /: Submitted\. It takes effect.*case \d+/);
      await look(office, `${title}-pending`);
      await reviewer.page.waitForSelector('.item[aria-current]');
      await look(reviewer, `${title}-case`);
      const size = reviewer.page.viewportSize();
      await reviewer.page.setViewportSize({ width: 390, height: 880 });
      assert.deepEqual([await reviewer.page.isVisible('h1'), await reviewer.page.isVisible('.item[aria-current]')], [true, false]);
      await reviewer.page.setViewportSize(size);
      await press(reviewer, 'Approve');
      assert.match(await textIn(office), /As of \d+:\d\d/);
      await press(office, 'Refresh');
    }
    await press(office, 'Suspend the account');
    await office.page.getByLabel('Reason').selectOption('Unlawful content');
    await look(office, 'suspension-form');
    await lookOnPhone(office, 'suspension-form');
    await approve('suspension', RegExp(`Suspend an account\\s+Account\\s+${pupil.account}[^]*Before the approval\\s+Not suspended[^]*Unlawful content[^]*already reported`));
    assert.match(await textIn(office), /Renew the suspension[^]*Suspended until .* Reason: Unlawful content/);
    assert.doesNotMatch(await textIn(office), /Frozen|sign a thaw|first recover it/);
    await look(office, 'suspended');
    await lookOnPhone(office, 'suspended');
    const objection = (await pupil.ask('/cases', { kind: 'other', text: 'I did nothing' })).body.case;
    const desk = await openOffice(test, clerk, `#/cases/citizen/${objection}`);
    assert.match(await textIn(desk, '.answer'), /This account is suspended\. Lift the suspension first/);
    await look(desk, 'suspended-goodwill');
    assert.equal(refusal(await clerk.post(`/v1/cases/${objection}/answer`, { text: 'Sorry', points: 300 })), '409 account_suspended');
    await press(office, 'Lift the suspension');
    await approve('reinstatement', /Lift a suspension[^]*Suspended until[^]*link their cards again/);
    assert.match(await textIn(office), /Active/);
  });

  test('both wallets say why and whom to ask, and offer no recovery', { skip }, async (test) => {
    const wallets = await openWallets();
    test.after(wallets.close);
    const told = /账户已封禁至 \d{4}年.*原因：作弊或骗取积分.*照常计分.*拨打 12345/;
    for (const kind of ['web', 'mini']) {
      const { page, does, follow, goHome, signsUp, storedAccount } = await wallets[kind]();
      const omits = (pattern) => async () => assert.doesNotMatch(await page.innerText('body'), pattern);
      await does('开通碳账户', '已满 14 周岁', { web: '我已阅读并同意隐私政策', mini: '我已阅读并同意以上内容' }, signsUp);
      await does({ web: () => page.waitForURL(/link$/), mini: '先逛逛，稍后再绑' });
      await suspend({ account: await storedAccount() });
      await goHome();
      await does(told, omits(/冻结|注销/), '长辈版', /标准版/, told, omits(/绑卡/), '帮助与反馈', /服务码/, omits(/换了卡/));
      await does({ mini: [() => follow('link', { ticket: `metro.${'0'.repeat(32)}` }), told, omits(/去绑定|扫码绑定/)] });
      const refused = /账户已封禁，暂时无法进行此操作/;
      await does(goHome, '标准版', '我的', /我的小组/, omits(/添加绑定|我的绑定/), '删除我的行为数据', refused, omits(/永久删除/));
      await does(goHome, '我的', '注销账号', refused, goHome, '我的', '我的小组', refused);
      await page.evaluate('localStorage.clear()');
      await does({ web: [() => page.goto(`${city.url}/#/wallet/signin`), () => page.reload(), '验证身份，找回账户'], mini: [() => page.reload(), '登录已有账户'] });
      await does(told, omits(/申请找回|冻结并找回/));
    }
  });

  test('both wallets say that an open order cannot be collected, and offer no cancellation', { skip }, async (test) => {
    const wallets = await openWallets();
    test.after(wallets.close);
    for (const kind of ['web', 'mini']) {
      const { page, does, goHome, signsUp, storedAccount } = await wallets[kind]();
      await does('开通碳账户', '已满 14 周岁', { web: '我已阅读并同意隐私政策', mini: '我已阅读并同意以上内容' }, signsUp);
      await does({ web: () => page.waitForURL(/link$/), mini: '先逛逛，稍后再绑' });
      const account = await storedAccount();
      await grantPoints([account], 200);
      await does(goHome, '兑好礼', () => page.click('[data-buy="shop.coffee"], .goods [data-offer="shop.coffee"]'));
      await does({ web: '确认兑换 · 200 积分', mini: '确认兑换' }, /请向店员出示.*取消兑换/);
      await suspend({ account });
      await does({ web: () => page.reload(), mini: () => page.evaluate('pageNow().onShow()') }, /冻结或封禁期间不能领取/);
      assert.doesNotMatch(await page.innerText('body'), /请向店员出示|取消兑换/);
      await does(goHome, '我的', { web: () => page.click('a[href$=devices]'), mini: '登录设备' }, /冻结或封禁期间不能增减设备/);
    }
  });

  test("outlasts a restore of the gateway's database", async () => {
    const backup = await wallet.backup();
    await city.advance(1); // the gateway tells this suspension from the lifted one by the second of its end
    await suspend(cheat);
    await wallet.restore(backup, { finishes: false });
    await assert.rejects(cheat.buy(), { code: 'account_frozen' });
    assert.equal(await recovery(cheat), '409 account_suspended');
    await runJobs('notices', 'reviews');
    assert.deepEqual([(await profileOf(cheat)).suspension.reason, await linkReasons(cheat)], ['other', ['closed', 'closed']]);
    await wallet.finishRecovery();
  });

  test('staff close the account, which bars its login and number', async () => {
    const [{ account }, evidence] = [cheat, sha256('The decision')];
    const [{ class: unit, held }] = (await cheat.wallet.home()).credits;
    await manager.approve(await clerk.ok(`/v1/people/${account}/withdrawal`, { consent: 'phone' })); // the number must stay barred
    await city.tanji('key new --out staff.key');
    await city.tanji(`account recover ${account} --new-key staff.key --evidence ${evidence}`, { by: 'wallet' });
    await city.advance(dayS + 60);
    await city.tanji(`account thaw ${account} --suspension --evidence ${evidence}`, { by: 'wallet' });
    await runJobs();
    assert.equal(await recovery(cheat), '409 account_suspended');
    await city.tanji(`retire --account ${account} --class ${unit} --amount ${held}g --purpose voluntary --commitment ${evidence}`, { by: 'staff.key' });
    await city.tanji(`account close ${account} --forfeit`, { by: 'staff.key' });
    await city.advance(dayS + 60);
    await runJobs();
    await city.advance(60 * dayS);
    await runJobs();

    await assert.rejects(personWithPhone({ number: cheat.number }), /phone_held/);
    const again = await prove(Object.assign(await phone(), { openid: cheat.openid }), freshNumber());
    await assert.rejects(again.create());
    assert.equal(refusal(again.answer), '409 phone_held');
  });
});
