// What points cost: a sponsor's exact figures, the nightly totals, and the token for a key that the node refuses.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { openPages } from '../../../api/pages/test/browser.mjs';
import { chat, city, metro, run, until, verifier, wallet } from '../city.mjs';
import { governors } from '../granting.mjs';
import { programs } from '../machine.mjs';
import { attest, grant, people, submit } from '../people.mjs';
import { browser, look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { staffOf } from './office.mjs';

const localMonth = () => new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 7);
const budgetOf = async (gateway) => (await (await staffOf(gateway, 'finance')).get('/v1/budget')).body;
const awardedIn = ({ money }, month) => BigInt(money.programmes[0]?.sponsors[0].months.find((each) => each.month === month)?.awarded.value ?? 0);
const microOf = (text) => BigInt(text.replace(/[¥,]/g, '').replace(/\.(\d+)/, (_, digits) => digits.padEnd(6, '0')));

describe('the budget', () => {
  let token, month, cost, price, earned;

  before(async () => {
    token = /^\S{32,}$/m.exec(await run(`${programs}/tanjid`, 'token add --member metro --scope money --data-dir ledger/metro/data'))[0];
    await city.startNode();
  });
  after(() => city.reset());

  test("the gateway's key reads what its member's token reads, and the node logs it", async () => {
    const { money } = await budgetOf(metro);
    const byToken = await fetch(`${city.url}/v1/money`, { headers: { authorization: `Bearer ${token}` } });
    assert.deepEqual([money.member, money.programmes], ['metro', (await byToken.json()).programmes]);
    assert.deepEqual((await budgetOf(verifier)).money.programmes, []);
    const { keys } = await city.get('/v1/members/verifier');
    const isVerifiers = (line) => line.includes('"getMoney"') && keys.some(({ keyid }) => line.includes(keyid));
    await until(() => fs.readFileSync(`${city.folder}/ledger/metro/data/access.log`, 'utf8').split('\n').some(isVerifiers));
  });

  test('a node that refuses the key gets the token, and a new token needs no restart', async (context) => {
    await metro.restart({ office: { money_token: 'money.token' } });
    metro.node.intercept = ({ path, headers }, forward) =>
      path === '/v1/money' && headers.authorization.length > 200 ? { status: 403, headers: {}, body: '{"code":"forbidden"}' } : forward();
    context.after(() => metro.node.reset());
    assert.match((await budgetOf(metro)).detail, /tanjid token add --member metro --scope money/);
    await metro.sql('DELETE FROM budget_nights');
    assert.deepEqual(await metro.runJobs('budget_totals'), []);
    for (const wrong of ['no-such-token', city.token('metro')]) {
      fs.writeFileSync(`${metro.folder}/money.token`, wrong, { mode: 0o600 });
      assert.equal((await budgetOf(metro)).code, 'token_refused');
    }
    assert.deepEqual(await metro.runJobs('budget_totals'), ['budget_totals']);
    assert.match(chat.of('metro').join(), /--scope money/);
    fs.writeFileSync(`${metro.folder}/money.token`, `\uFEFF${token}\r\n`, { mode: 0o600 });
    assert.equal((await budgetOf(metro)).money.member, 'metro');
  });

  test("the debtor's Today lists each new reimbursement once", async (context) => {
    const owed = (month, debtor, creditor, value = '10000') => ({ month, debtor, creditor, value });
    const rows = [owed('2027-01', 'metro', 'bus'), owed('2027-02', 'metro', 'bike'), owed('2027-02', 'bus', 'metro'), owed('2027-02', 'metro', 'ferry', '9999')];
    const night = async (final_month) => {
      const books = { programme: 'owing', micro_per_point: '100', final_month, reimbursements: rows, all: { months: [] }, sponsors: [] };
      const money = { refreshing: false, counted_at: Date.now(), programmes: [books] };
      const bodies = { '/v1/money': money, '/v1/programmes/owing': (await city.get('/v1/programmes')).data[0] };
      metro.node.intercept = ({ path }, forward) => (bodies[path] ? { status: 200, headers: {}, body: JSON.stringify(bodies[path]) } : forward());
      await metro.sql('DELETE FROM budget_nights');
      assert.deepEqual(await metro.runJobs('budget_totals'), []);
    };
    context.after(() => (metro.node.reset(), metro.sql('DELETE FROM budget_nights')));
    await night('2027-02');
    rows.push(owed('2027-03', 'metro', 'bus'));
    await night('2027-04');
    const announced = () => [...chat.of('metro').join().matchAll(/owe (\w+) a reimbursement for ([\d-]+)/g)].map(([, ...words]) => words.join(' '));
    await until(() => announced().includes('bus 2027-03'));
    assert.deepEqual(announced(), ['bike 2027-02', 'bus 2027-03']);
    const { items } = await (await staffOf(metro, 'manager')).ok('/v1/today');
    assert.ok(items.some(({ causes, for_you }) => for_you && causes.includes('reimbursement_due')));
  });

  test('a verifier sees no error', { skip }, async (test) => {
    const office = await openOffice(test, await staffOf(verifier, 'finance'), '#/budget');
    assert.match(await textIn(office, '.budget'), /not sponsored any points/);
  });

  test('the figures come from another node while the first is down', async () => {
    await metro.restart({ nodes: [metro.node.url, city.url], trusted_nodes: [metro.node.url, city.url] });
    metro.node.down = true;
    assert.equal((await budgetOf(metro)).money.member, 'metro');
    metro.node.reset();
  });

  test("the metro's cost is what its riders received, and the nights give the week and the ride", async () => {
    const riders = await people(3, { cards: [] });
    await grant([riders[0].account], 5_000);
    await city.advance(3_601);
    for (const gateway of [metro, wallet]) await gateway.sql('DELETE FROM budget_nights');
    for (const gateway of [metro, wallet]) assert.deepEqual(await gateway.runJobs('budget_totals'), []);
    month = localMonth();
    const first = await budgetOf(metro);
    const had = await riders[0].points();
    await grant(riders.map(({ account }) => account), 12_345);
    earned = (await Promise.all(riders.map((each) => each.points()))).reduce((a, b) => a + b) - had;
    price = BigInt((await city.get('/v1/programmes/green-points')).clearing.micro_per_point);
    cost = awardedIn(first, month) + BigInt(earned) * price;

    await city.advance(86_400);
    for (const gateway of [metro, wallet]) assert.deepEqual(await gateway.runJobs('budget_totals'), []);
    const second = await budgetOf(metro);
    assert.equal(awardedIn(second, month), cost);
    assert.deepEqual([second.money.programmes[0].all, second.money.programmes[0].sponsors.length], [null, 1]);
    const rides = (first.costs[0].nights.at(-1).rides[0]?.rides ?? 0) + 3;
    const { week, nights, per_tonne } = second.costs[0];
    assert.deepEqual(week, { days: 1, points: earned, value: `${BigInt(earned) * price}` });
    if (month === localMonth()) assert.deepEqual(nights.at(-1).rides, [{ sponsor: 'metro', rides, value: `${cost}`, per_ride: `${cost / BigInt(rides)}` }]);
    assert.equal(per_tonne, `${price * 1_000_000n}`); // a point for a gram
  });

  test('a rate without grams gives no price of a tonne', async (context) => {
    context.after(() => metro.node.reset());
    metro.node.intercept = async ({ path }, forward) => {
      const reply = await forward();
      return path.startsWith('/v1/programmes/') ? { ...reply, body: { ...reply.body, rate: { points: reply.body.rate.points } } } : reply;
    };
    assert.equal((await (await staffOf(metro, 'finance')).get('/v1/budget')).status, 503);
  });

  test('the metro reads its exact cost, and exports it', { skip }, async (test) => {
    const window = await openOffice(test, await staffOf(metro, 'finance'), '#/budget');
    await window.page.getByLabel('Month').selectOption(month);
    assert.equal(microOf(await textIn(window, '[data-issued]')), cost);
    assert.match(await textIn(window), /Campaigns are unavailable: this gateway's settings lack \[grants\]/);
    assert.doesNotMatch(await textIn(window), /included twice|by month end/);
    await look(window, 'budget-metro');
    await window.page.click('.budget-notes summary');
    assert.match(await textIn(window), /Awarded[^]*activity of earlier months[^]*included twice[^]*of any sponsor[^]*until the month has ended/);
    const [download] = await Promise.all([window.page.waitForEvent('download'), press(window, 'Export to Excel')]);
    const cells = await run('unzip', ['-p', await download.path()]);
    assert.ok(cells.includes('Not for publication') && cells.includes(`<v>${Number(cost) / 1e6}`), cells.slice(-3000));

    const owner = await openOffice(test, await staffOf(wallet, 'finance'), '#/budget');
    assert.match(await textIn(owner, '[data-sponsors]'), /Total/);
    await look(owner, 'budget-owner');
    await lookOnPhone(owner, 'budget-owner');
    assert.match(await textIn(owner, '.budget-stats'), /current rate[^]*Last day/);

    // Fractions of a cent, a new price and a reimbursement: the printed lines add up.
    const uneven = await budgetOf(wallet);
    const [programme] = uneven.money.programmes;
    const values = { opening: 14_000, awarded: 24_000, granted: 4_000, spent: 16_000, refunded: 4_000, expired: 0, taken: 6_000, revaluation: 14_000, outstanding: 38_000, shortfall: 500 };
    const bookOf = (times) => {
      const figures = Object.fromEntries(Object.entries({ ...values, revoked: 0 }).map(([kind, value]) => [kind, { points: '0', value: `${times * value}` }]));
      return { total: figures, months: [{ month, micro_per_point: '150', figures }] };
    };
    const owed = (debtor, creditor, value) => ({ month, debtor, debtor_name: null, creditor, creditor_name: null, points: '40', value, paid: '0', state: 'open' });
    Object.assign(programme, { final_month: month, debts: [owed('metro', 'cafe', '11000')], reimbursements: [owed('metro', 'bus', '6000')] });
    programme.sponsors = ['metro', 'bus'].map((sponsor) => ({ sponsor, name: null, booked: bookOf(1), budget: null }));
    programme.all.booked = bookOf(2);
    await owner.page.route('**/v1/budget', (route) => route.fulfill({ json: uneven }));
    await owner.page.reload();
    await owner.page.getByLabel('Month').selectOption(month);
    await owner.page.getByText('metro owes bus ¥0.006, for 40 points').waitFor();
    const cellsOf = async (rows) => (await owner.page.locator(`${rows} td`).allInnerTexts()).map((text) => text.trim());
    const [one, two] = ['0.01 0.02 0.00 0.02 0.00 0.00 0.01 0.01 0.03 0.04', '0.02 0.04 0.00 0.04 0.00 0.00 0.02 0.02 0.06 0.08'];
    assert.equal((await cellsOf('[data-sponsors] tr:first-child')).slice(1, -1).join(' '), one);
    assert.equal((await cellsOf('[data-sponsors] tr:last-child')).slice(1, -1).join(' '), two);
    assert.deepEqual(await cellsOf('[data-payments] tr:first-child'), ['metro', '0.012', '0.001', '0.011', '0.006', '−0.007', '0.01', '0.0005']);
    await look(owner, 'budget-uneven');
    await lookOnPhone(owner, 'budget-uneven');

    // A finished month has nothing of today.
    const later = await budgetOf(wallet);
    later.money.programmes[0].running_month = '2099-01';
    await owner.page.route('**/v1/budget', (route) => route.fulfill({ json: later }));
    await owner.page.reload();
    await owner.page.getByLabel('Month').selectOption(month);
    await owner.page.getByText('Unspent at month end').waitFor();
    assert.doesNotMatch(await textIn(owner, '.budget-top'), /Per tonne|Last day|forecast|by month end/);
  });

  test("the metro's payment table has two shops, and a reimbursement of the bicycles' sponsor", { skip }, async (test) => {
    await city.apply('role.grant', { member: 'registry', role: 'merchant', scope: [], rank: null, until: null }, governors);
    await city.tanji('offer publish registry.map --title Map --price 50 --programme green-points', { by: 'registry' });
    async function spend(me, offer, quantity) {
      const { code } = await me.buy(offer, quantity);
      await city.tanji(['confirm', code], { by: offer.split('.')[0] });
    }
    const [cyclist, commuter] = await people(2, { cards: [] });
    const period = localMonth();
    // The cyclist has spent the bicycles' points when these are revoked, so the ledger takes the metro's.
    const batch = await submit([cyclist.account], 3_000, { provider: 'bike', methodologyRef: 'bike-demo@1' });
    await attest(batch);
    const revoked = await cyclist.points();
    await city.tanji(`offer publish shop.all --title All --price ${revoked} --programme green-points`, { by: 'shop' });
    await spend(cyclist, 'shop.all', 1);
    await grant([cyclist.account, commuter.account], 12_000);
    await city.tanji(`revoke ${batch} --records 0 --reason other`, { by: 'bike' });
    await spend(commuter, 'shop.coffee', 2);
    await spend(commuter, 'registry.map', 1);
    await city.advance(32 * 86_400);

    const { page, context, faults } = await openPages(await browser(), city.url, { locale: 'en' });
    test.after(() => context.close());
    await page.goto(`${city.url}/#/shop/month`);
    await page.setInputFiles('input[name=file]', city.keyFile('metro'));
    await page.click('.key-file .key');
    await page.click('[data-payment-table] summary');
    await page.selectOption('[name=period]', period);
    const [download] = await Promise.all([page.waitForEvent('download'), page.click('[data-payments=CSV]')]);
    const csv = fs.readFileSync(await download.path(), 'utf8');
    const transfers = [...csv.matchAll(/^(\w+),.*,([\d.]+),CNY,(T[JR])/gm)].map(([, ...cells]) => cells.join(' '));
    const yuan = (revoked / 100).toFixed(2); // a point is worth a cent
    assert.deepEqual(transfers, ['registry 0.50 TJ', 'shop 4.00 TJ', `bike ${yuan} TR`]);
    assert.match(await page.innerText('[data-reimbursements]'), RegExp(`payable ¥${yuan}`));
    await city.tanji(`clearing payments ${period} --out payments.csv`, { by: 'metro', status: null });
    assert.equal(fs.readFileSync(`${city.folder}/payments.csv`, 'utf8'), `${csv}\r\n`);
    assert.deepEqual(faults, []);
  });
});
