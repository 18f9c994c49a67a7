// The wallet page in Chromium with a real OpenID provider: sign-up, the return from a provider's linking page,
// the key as text on an iPhone, and the recovery on a second phone.
import assert from 'node:assert/strict';
import { afterEach, describe, test } from 'node:test';
import { city, fresh, lacks, openId, sha256, shop, wallet } from './city.mjs';
import { run } from './machine.mjs';
import { freshCard, report, ride, settle, ticketFor } from './people.mjs';

const skip = city.isPostgres || lacks('chromium');
const redirect = `${city.url}/`;
openId.otherRedirects.push(redirect);
await openId.load();

describe('the wallet page', () => {
  afterEach(() => city.reset());

  test('signs up by OpenID Connect, links a card, and recovers the account after the wait', { skip }, async (context) => {
    const { openBrowser, openPages } = await import('../../api/pages/test/browser.mjs');
    const { acceptAndSignUp, lookAt, phone, shows, visit } = await import('../../api/pages/test/in_wallet.mjs');
    const [user, card, linkingPage] = [fresh(), freshCard(), `${openId.origin}/link`];
    await city.startNode(`api.gateways.wallet=${wallet.url}`);
    await wallet.restart({ wallet: { providers: { metro: linkingPage }, login: { oidc: { redirect } } }, office: { hotline: '12345' } });
    // Pages that the test supplies from dist/ could otherwise not reach the loopback.
    const browser = await openBrowser(['--disable-features=LocalNetworkAccessChecks']);
    context.after(() => browser.close());

    async function openPhone(path, userAgent, login = user) {
      const window = await openPages(browser, city.url, { ...phone, locale: 'en', userAgent });
      const { page } = window;
      const leadTo = (route, url) => route.fulfill({ contentType: 'text/html', body: `<script>location.replace(${JSON.stringify(url)})</script>` });
      // The provider's own forms load a font from the internet, so `authorize` fills them in.
      await page.route(`${openId.issuer}/**`, async (route) => leadTo(route, await openId.authorize(route.request().url(), login)));
      await page.route(linkingPage, async (route) => leadTo(route, `${redirect}#/wallet/link?ticket=${await ticketFor('metro', card)}`));
      await page.addInitScript('navigator.storage.persist = async () => (globalThis.askedToPersist = true)');
      await page.goto(redirect + path);
      return window;
    }

    /** The page opens with the site that it remembers, and replaces its session if the node's signers or name differ. */
    async function signUpWhileTheSiteChanges() {
      const window = await openPhone('#/wallet', undefined, fresh());
      const { page } = window;
      await page.getByRole('link', { name: 'Open a carbon account' }).click();
      await shows(page, '[data-sign-up]');
      const { promise: isSigningUp, resolve: beginSignUp } = Promise.withResolvers();
      await page.route(`${city.url}/v1`, async (route) => {
        await isSigningUp;
        await route.fulfill({ json: { ...(await city.get('/v1')), name: { zh: '新名称', en: 'Renamed' } } });
      });
      await page.route(`${wallet.url}/v1/me/cosign`, async (route) => {
        beginSignUp();
        await page.waitForFunction(() => Object.values(globalThis.localStorage).some((text) => text.includes('Renamed')));
        await route.fallback();
      });
      await acceptAndSignUp(page);
      await page.getByRole('link', { name: 'Link', exact: true }).waitFor();
      await window.context.close();
    }

    async function refundAndCorrect(page, trip) {
      await visit(page, 'rewards/shop.coffee');
      await page.click('[data-redeem]');
      const { redemption } = await shop.ok('/v1/redemptions/confirm', { code: await page.textContent('[data-code]') });
      await shop.ok(`/v1/redemptions/${redemption}/refund`, { points: 50 });
      await page.reload();
      await shows(page, '[data-refunded]', '50 points came back');
      await report('metro', [{ ...trip, distance_m: 10_000 }]);
      await settle();
      await visit(page, 'history/all');
      await shows(page, '.w-entries li', /^Corrected: .*−91\sg/);
    }

    async function signOutInAnotherTab(window) {
      const tab = await window.context.newPage();
      await tab.goto(`${redirect}#/wallet/devices`);
      await tab.getByText('Your key, and signing out', { exact: true }).click();
      await tab.click('[data-close]');
      const ended = window.page.waitForResponse((reply) => reply.url().endsWith('/v1/logins/end') && reply.request().method() === 'POST');
      await tab.getByRole('button', { name: 'Sign out', exact: true }).click();
      await shows(window.page, '.w-slogan');
      assert.ok((await ended).ok(), 'the token outlives the sign-out');
    }

    async function copyKeyToAnotherBrowser(window) {
      assert.equal(await window.page.evaluate('globalThis.askedToPersist'), true);
      await window.page.click('[data-backup]');
      await shows(window.page, '.w-aside', 'Add to Home Screen');
      await window.page.click('[data-show-key]');
      await window.page.click('[data-copy]');
      await shows(window.page, '[role=status]', 'Copied');
      await lookAt(window, 'backup');
      const text = await window.page.inputValue('[data-key-text]');
      const other = await openPhone('#/wallet/key');
      await other.page.fill('[name=text]', `My key: ${text.replaceAll('\n', ' ')} (from my notes)`);
      await other.page.click('[data-open=key] button');
      await shows(other.page, '[data-total]', '560 g');
      assert.equal(await other.page.evaluate('globalThis.askedToPersist'), undefined);
      await other.context.close();
      await visit(window.page, '');
      await shows(window.page, '[data-total]');
      assert.equal(await window.page.locator('[data-backup]').count(), 0);
    }

    const storedOn = (page) => page.evaluate("JSON.parse(localStorage['tanji.wallet'])");
    const accountOn = async (page) => (await storedOn(page)).account;

    /** The old phone objects and wins. The new one learns of it by signing in. Once its login is bound again, it is back at the form. */
    async function loseRuling(oldPhone, newPhone) {
      const account = await accountOn(oldPhone);
      const [{ login }] = await wallet.sql(`SELECT login FROM users WHERE account = '${account}'`);
      assert.ok(await newPhone.isChecked('[name=lost]'));
      await newPhone.uncheck('[name=lost]');
      await newPhone.click('[data-recover-now]');
      await shows(newPhone, '.w-point', 'Ready on');
      await oldPhone.reload();
      await oldPhone.click('[data-warning=recovery] button');
      await oldPhone.click('[data-act=yes]');
      await oldPhone.locator('dialog').waitFor({ state: 'detached' });
      const ruling = { account, recover: false, evidence: sha256('passport') };
      await city.apply('account.settle', ruling, city.key('registry'));
      await wallet.runJobs('notices', 'reviews');
      await newPhone.getByRole('button', { name: 'Sign in to check the status' }).click();
      await shows(newPhone, '[data-login-ended]');
      await wallet.sql(`UPDATE users SET login = '${login}' WHERE account = '${account}'`);
      await newPhone.goto(`${redirect}#/wallet`);
      await newPhone.getByRole('button', { name: 'Sign in to check the status' }).click();
      await shows(newPhone, '[data-recover-now]');
      await shows(newPhone, '.w-point', 'Your last recovery has failed');
      assert.equal(await newPhone.evaluate("localStorage['tanji.recovery']"), undefined);
    }

    async function bindLoginAfterRestore(window) {
      await wallet.sql(`UPDATE users SET login = NULL WHERE account = '${await accountOn(window.page)}'`);
      // As if both gateways had lost the link.
      const [{ id: link, since }] = await wallet.sql(`SELECT id, since FROM user_links WHERE account = '${await accountOn(window.page)}'`);
      await wallet.sql(`UPDATE user_links SET since = NULL WHERE id = '${link}'`);
      for (const option of ['--begin', '--finish --yes']) await run('tanji-gateway', `recover ${option}`, { cwd: wallet.folder });
      await window.page.reload();
      await shows(window.page, '[data-add-login]');
      await shows(window.page, '[data-check-links]', `ending in ${card.slice(-4)} was unlinked`);
      await lookAt(window, 'restored');
      await wallet.sql(`UPDATE user_links SET since = ${since} WHERE id = '${link}'`);
      await window.page.click('[data-add-login]');
      await shows(window.page, '[role=status]', 'has its login');
      await visit(window.page, '');
      await window.page.click('[data-check-links]');
      await shows(window.page, '[data-card]');
      await visit(window.page, '');
      await shows(window.page, '[data-total]');
      await window.page.locator('.w-requests .w-row').first().waitFor({ state: 'detached' });
    }

    /** Gives the login of `account` one that the ledger lacks, on a phone that has shown `home`. */
    async function reopenLostAccount({ account, home }) {
      const lost = fresh();
      for (const table of ['users', 'phones']) await wallet.sql(`UPDATE ${table} SET account = '${lost}' WHERE account = '${account}'`);
      await wallet.sql(`INSERT INTO doubtful_accounts VALUES ('${lost}')`);
      const window = await openPhone(`#/wallet/join/${lost}`);
      await window.page.click('[data-open=join] button');
      await shows(window.page, '[data-join]');
      const state = { ...(await storedOn(window.page)), home };
      await window.page.evaluate((text) => globalThis.localStorage.setItem('tanji.wallet', text), JSON.stringify(state));
      await window.page.reload();
      await shows(window.page, '[data-renew]');
      await window.page.click('[data-check-account]');
      await shows(window.page, '.w-aside', 'opened again');
      await lookAt(window, 'lost');
      await acceptAndSignUp(window.page);
      await window.page.getByRole('link', { name: 'Link', exact: true }).waitFor();
      assert.equal(await accountOn(window.page), lost);
      assert.equal((await storedOn(window.page)).seed, state.seed);
    }

    await signUpWhileTheSiteChanges();
    const first = await openPhone('?error=access_denied&state=1', 'Mozilla/5.0 (iPhone; CPU iPhone OS 14_0 like Mac OS X) Version/14.0 Safari/604.1');
    const { page } = first;
    await shows(page, '[role=alert]', 'cancelled');
    await visit(page, '');
    await page.getByRole('link', { name: 'Open a carbon account' }).click();
    await acceptAndSignUp(page);
    await page.getByRole('link', { name: 'Link', exact: true }).click();
    await shows(page, 'dialog', `ending in ${card.slice(-4)}`);
    assert.equal(page.url(), `${redirect}#/wallet/link`);
    await page.click('[data-agree]');
    await shows(page, '.w-row', 'Card linked');
    const trip = ride(card, 12_000);
    await report('metro', [trip]);
    await settle();
    await shows(page, '[data-verification=verified] [data-total]', '560 g');
    await copyKeyToAnotherBrowser(first);
    await bindLoginAfterRestore(first);

    const second = await openPhone('#/wallet/signin');
    await second.page.click('[data-recover]');
    await second.page.getByRole('button', { name: 'Get a code' }).click();
    await shows(second.page, '[data-support-code]', /\d{4} \d{4}/);
    await lookAt(second, 'recover');
    await loseRuling(page, second.page);
    await lookAt(second, 'recover-again');
    await second.page.uncheck('[name=lost]');
    await second.page.click('[data-recover-now]');
    await shows(second.page, '[data-recovery]');
    await second.page.reload();
    await shows(second.page, '.w-point', 'Ready on');
    await shows(second.page, '[data-account]', /^\w{4}( \w{4}){7}$/);
    await lookAt(second, 'recovery');
    await page.reload();
    await shows(page, '[data-warning=recovery]');
    await page.goto('about:blank');
    await city.advance(86_400 + 60);
    await page.goto(`${redirect}#/wallet`);
    await shows(page, '[data-renew]');
    await lookAt(first, 'removed');
    const ended = await storedOn(page);
    // The gateway reports a finished recovery until its next round. That must not make the old phone wait for it.
    await page.route(`${wallet.url}/v1/me`, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), recovery: { at: 1, disputed: false } } });
    });
    await page.click('[data-check-account]');
    await shows(page, '[role=status]', 'still exists');
    await page.click('[data-renew]');
    await page.getByRole('button', { name: 'Replace the key' }).click();
    await shows(page, '[data-join]');
    assert.equal(await accountOn(page), ended.account);
    assert.notEqual((await storedOn(page)).seed, ended.seed);
    await page.close();
    await second.page.reload();
    await shows(second.page, '[data-total]', '560 g');
    await refundAndCorrect(second.page, trip);
    const recovered = await storedOn(second.page);
    await signOutInAnotherTab(second);
    await reopenLostAccount(recovered);
    assert.deepEqual(second.faults.filter((fault) => !fault.startsWith('asks http://127.0.0.1:')), []);
  });
});
