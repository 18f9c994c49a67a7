// Customer service in the browser: a clerk explains a ride without points and freezes, and a provider's clerk changes a card.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { afterEach, describe, test } from 'node:test';
import { city, metro, sdk, shop, wallet } from '../city.mjs';
import { dayOf, enters, gateFile, gateRide, lastDelivery, leaves, readFile, writeStations } from '../gates.mjs';
import { base64, keyOf, sha256 } from '../machine.mjs';
import { freshCard, grantPoints, report, ride } from '../people.mjs';
import { issue, riders } from '../providing.mjs';
import { look, lookOnPhone, openOffice, press, skip, textIn } from './browser.mjs';
import { staffOf } from './office.mjs';

describe('customer service in the browser', { skip }, () => {
  afterEach(() => city.reset());

  test('a clerk explains a ride without points, and freezes the account', async (test) => {
    writeStations();
    await metro.restart({ rides: { map: 'metro-gates' } });
    const [me] = await riders(1, { days: 5 });
    await readFile(gateFile(
      [enters(me, '03:17', dayOf(1)).replace('罗湖', '莲塘口岸'), leaves(me, '03:49', 10, dayOf(1))],
      gateRide(me, '08', 20, dayOf(2)), gateRide(me, '18', 20, dayOf(2)), enters(me, '09:00', dayOf(3)),
    ));
    const deliveries = [(await lastDelivery()).delivery];
    await issue();
    await grantPoints([me.account], 8000);
    await shop.ok('/v1/redemptions/confirm', { code: (await me.buy()).code });
    await readFile(gateFile(gateRide(me, '18', 10, dayOf(1))));
    deliveries.push((await lastDelivery()).delivery);

    const clerk = await openOffice(test, await staffOf(wallet, 'clerk'), '#/support');
    const { page } = clerk;
    const search = async (query) => (await page.getByLabel('Support code').fill(query), press(clerk, 'Find'));
    await search(me.account);
    assert.doesNotMatch(await textIn(clerk), /Available points/);
    await look(clerk, 'support-found');
    const { code } = (await me.ask('/support-code', {})).body;
    await search(code.replace(/..../, '$& '));
    const rows = await page.locator('.days tbody tr').allInnerTexts();
    assert.equal(rows.length, 4);
    assert.match(rows[0], /Not counted yet.*station or its distance was not recognised. Points follow automatically/s);
    assert.match(rows[1], /In progress/);
    assert.match(rows[2], /\b2\s+Verified/);
    assert.match(rows[3], /tap at the exit is missing/);
    const [{ expiring }] = (await sdk.openApp(me.wallet).overview()).points;
    const lastDay = new Date(expiring.on).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
    assert.match(await textIn(clerk), new RegExp(`Valid through ${lastDay}.*Points for savings`, 's'));
    await look(clerk, 'support');
    await lookOnPhone(clerk, 'support');
    for (const [root, size] of [['200%', '52px'], ['', '26px']]) {
      await page.evaluate(`document.documentElement.style.fontSize = '${root}'`);
      assert.equal(await page.evaluate("getComputedStyle(document.querySelector('.figures dd')).fontSize"), size);
    }
    for (const [ago, why] of [[0, /has not all arrived/], [4, /no record for this day/], [6, /before the link began/]]) {
      await page.getByLabel('Explain a day').fill(dayOf(ago));
      assert.match(await textIn(clerk, '.days tbody'), why);
    }
    const answers = wallet.office.seen.filter(({ path }) => path.startsWith('/v1/people')).map(({ answer }) => answer);
    assert.doesNotMatch(JSON.stringify(answers), new RegExp(`莲塘|罗湖|国贸|老街|03:17|03:49|${me.cards.metro}`));

    metro.front.down = true;
    await press(clerk, 'Freeze the account');
    await page.check('[name=login_stolen][value=no]');
    await look(clerk, 'support-freeze');
    await press(clerk, 'Freeze');
    assert.match(await textIn(clerk, '[role=status]'), /^Frozen\. The person logs in on a new phone/);
    await page.reload();
    assert.match(await textIn(clerk, '.days'), /provider does not answer just now/);
    await look(clerk, 'support-frozen');
    metro.front.down = false;

    await search(code);
    assert.match(await textIn(clerk, '[role=alert]'), /wrong, used or expired/);
    assert.doesNotMatch(await textIn(clerk), /Available points/);
    for (const delivery of deliveries) await metro.ok(`/v1/deliveries/${delivery}/withdraw`, {});
    await issue();
    await wallet.restart(); // forgets that the provider failed
  });

  test('a disputed recovery opens a case, which leads to the ruling and ends with it', async (test) => {
    const [me] = await riders(1);
    const [{ account }, key, evidence] = [me, keyOf(randomBytes(32)), sha256('passport')];
    await city.apply('account.recover', { account, keys: [base64(key.publicKey)], evidence }, [city.key('wallet'), key]);
    await me.wallet.object();
    await wallet.runJobs('notices', 'reviews');
    const staff = await staffOf(wallet, 'manager');
    const disputes = async () => (await staff.get('/v1/cases?source=alarm&state=open')).body.data.filter(({ kind }) => kind === 'recovery_disputed');
    const { case: number } = (await disputes()).at(-1);
    assert.equal((await staff.call('POST', `/v1/cases/${number}/close`, {})).body.code, 'answer_required');
    const manager = await openOffice(test, staff, `#/cases/alarm/${number}`);
    await look(manager, 'dispute-case');
    await manager.page.getByRole('link', { name: 'View the user' }).click();
    assert.match(await textIn(manager, '[data-dispute]'), new RegExp(`tanji account settle ${account} --new-keys`));
    assert.doesNotMatch(await textIn(manager), /Available points/);
    await look(manager, 'dispute-person');
    await city.apply('account.settle', { account, recover: true, evidence }, city.key('registry'));
    await wallet.runJobs('notices', 'reviews');
    assert.ok((await disputes()).every((each) => each.case !== number));
  });

  test("a card is changed, and that morning's ride counts", async (test) => {
    await metro.restart({ office: { wallet_page: `${city.url}/` } });
    const [me] = await riders(1);
    const [old, card] = [me.cards.metro, freshCard()];
    const morning = ride(old, 10_000, Date.now() - 3_600_000);
    const clerk = await openOffice(test, await staffOf(metro, 'clerk'), '#/support');
    const { page } = clerk;
    const walletNumber = (await me.ask()).body.wallet_number.replace(/..../g, '$& ');
    await page.getByLabel('Old number').fill(old);
    await page.getByLabel('Wallet number').fill(walletNumber);
    await page.getByLabel('New number').fill('6.88E+15');
    await press(clerk, 'Unlink the old card and request a code');
    assert.match(await textIn(clerk, '[role=alert]'), /^New number is a placeholder/);
    await page.getByLabel('New number').fill(card.replace(/..../g, '$& '));
    await look(clerk, 'support-card');
    await press(clerk, 'Unlink the old card and request a code');
    assert.match(await textIn(clerk), /is unlinked. Its rides up to .* still count/);
    await look(clerk, 'support-ticket');
    const openRequestOf = async (asking) =>
      openOffice(test, await staffOf(metro, 'manager'), await asking.page.getAttribute('[role=status] a', 'href'));
    /** A manager follows the link to the clerk's request, and gets the ticket. */
    async function approveRequestOf(asking, number = card) {
      const approving = await openRequestOf(asking);
      await approving.page.getByLabel('Whole number').fill(number);
      await approving.page.getByLabel('Wallet number').fill(walletNumber);
      await press(approving, 'Approve');
      const address = await approving.page.getByLabel('Or send this link').inputValue();
      await look(approving, 'support-approved');
      return /#\/wallet\/link\?ticket=(.*)/.exec(address)[1];
    }
    const linked = await me.ask('/links', await me.consent(await approveRequestOf(clerk)));
    assert.equal(linked.status, 200);
    const link = linked.body.id;

    await city.advance(3600);
    const { results } = await report('metro', [morning, ride(card, 20_000), ride(old, 30_000, Date.now() - 1_800_000)]);
    assert.deepEqual(results, ['accepted', 'accepted', 'not_linked']);
    await issue();
    assert.equal(await me.points(), 467 * 3);

    const later = await openOffice(test, await staffOf(metro, 'clerk'), '#/support');
    await press(later, 'Link a card');
    async function send(number, button) {
      await later.page.fill('[name=number]', number);
      if (button === 'Request a code') await later.page.fill('[name=wallet]', walletNumber);
      await press(later, button);
    }
    await send(card, 'Request a code');
    assert.match(await textIn(later, '[role=alert]'), /already linked.*unlink it here first/);
    await press(later, 'Unlink a card');
    await send(card, 'End its link');
    assert.match(await textIn(later, '[role=status]'), /is unlinked/);
    await look(later, 'support-unlinked');
    const [{ batch }] = await metro.sql(`SELECT batch FROM rides WHERE link = '${link}'`);
    await (await staffOf(metro, 'manager')).ok(`/v1/rows/${batch}`);
    const trail = await metro.sql("SELECT action, object FROM audit WHERE status = 200 AND action NOT LIKE '%session%' AND action NOT LIKE '%cases%' AND staff > 0 ORDER BY id DESC LIMIT 4");
    assert.deepEqual(trail.map(Object.values), [['GET /v1/rows/{batch}', batch], ['POST /v1/links/end', link], ['POST /v1/link-tickets', link], ['POST /v1/links/end', me.links.metro]]);

    await press(later, 'Link a card');
    await send(card, 'Request a code');
    await look(later, 'support-relink');
    assert.match(await approveRequestOf(later), /^metro\./);

    await press(later, 'Link a card');
    await send('6880123456781237', 'Request a code');
    const ticket = await approveRequestOf(later, '6880123456781237');
    assert.equal((await me.ask('/links/preview', { ticket })).body.hint, '1237');

    await press(later, 'Unlink a card');
    await later.page.getByLabel('The holder withdraws consent').check();
    await send(card, 'End its link');
    assert.match(await textIn(later, '[role=status]'), /Not withdrawn yet/);
    await press(await openRequestOf(later), 'Approve');
    assert.deepEqual(await metro.sql(`SELECT reason, covers_until FROM links WHERE id = '${link}'`), [{ reason: 'user', covers_until: null }]);
  });
});
