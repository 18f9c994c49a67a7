// The roles of `tanjid demo --city`: each is entered from the first page, does its task by clicks, and follows the
// bar's link to the effect. `firstDay` is the new citizen's task.
/* global process, URL */
import assert from 'node:assert/strict';
import { get } from 'node:http';
import { openPages } from './browser.mjs';
import { keepsPosition, lookAt, redeemCoffee, shows, visit } from './in_wallet.mjs';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

/** Adds the error responses of all the window's tabs to its faults. */
export function watchResponses({ context, faults }) {
  context.on('response', (reply) => reply.status() >= 400 && faults.push(`${reply.status()} for ${reply.url()}`));
}

/** Gateways work in rounds, and not every screen refreshes itself. The pauses grow, so a slow load ends too. */
async function reloadUntil(page, selector, hasText) {
  const wanted = page.locator(selector, { hasText }).first();
  for (let loads = 1; !(await wanted.waitFor({ timeout: 3_000 * loads }).then(() => true, () => false)); loads += 1) {
    assert.ok(loads < 20, `${page.url()} never shows ${selector} ${hasText}`);
    await page.reload();
  }
}

/** Each does its task, calls `see` on its first screen and `follow` at the end, and checks the effect. */
export const tasks = {
  async cashier(page, see, follow) {
    await shows(page, '.brand', 'Demo shop');
    await shows(page, '[data-pin]', 'Ledger pinned');
    await see();
    const asked = await page.evaluate(() => globalThis.performance.getEntriesByType('resource').map(({ name }) => name).join());
    assert.doesNotMatch(asked, /v1\/redemptions\//, "the guide reads the customer's order, and each read is logged");
    await page.click('[data-demo-scan]');
    await page.click('[data-sell]');
    await shows(page, '[data-ticket=good]');
    await press(page, 'Next customer');
    await follow();
    await shows(page, '.w-entries li', /coffee.*redeemed.*−20,000/s);
    assert.doesNotMatch(await page.innerText('main'), /welcome gift/);
  },
  async clerk(page, see, follow) {
    await page.getByText('A ride has no points').first().click();
    await shows(page, '.case', 'I took the metro');
    await see();
    await press(page, 'Apologise');
    await page.getByLabel('Points', { exact: true }).fill('777');
    await press(page, 'Answer and close');
    await page.getByRole('button', { name: 'Answer and close' }).waitFor({ state: 'detached' });
    await follow();
    await reloadUntil(page, 'main', '777');
  },
  async provider(page, see, follow) {
    await reloadUntil(page, '.reject', '车公庙站');
    await see();
    await press(page, 'Save alias and retry');
    await shows(page, 'main', 'now means');
    await follow();
    await reloadUntil(page, 'main', /\b10(\.0)? km/);
  },
  async verifier(page, see, follow) {
    await shows(page, '.due li', 'Demo wallet');
    await see();
    await page.locator('.due li', { hasText: '3 records' }).first().getByRole('link').click();
    await press(page, 'Expand all');
    for (const n of [0, 1, 2]) await page.locator(`.record[data-record="${n}"]`).getByRole('radio').first().check();
    await Promise.all([page.waitForEvent('download'), page.click('[data-report=papers]')]);
    await page.fill('textarea[name=reason]', 'I compared all three rides.');
    await press(page, 'Review and sign');
    await page.click('[data-sign]');
    await shows(page, '[data-verdict=accept] .mark.checked');
    await page.goto(page.url().replace(/#.*/, '#/verifier/samples'));
    await shows(page, '.record[data-finding]', 'Demo charging');
    await follow();
    await shows(page, '[data-last-ride]');
    // The metro's rides of the provider's task may still be on their way.
    await page.locator('main:has([data-last-ride]):not(:has([data-waiting]))').waitFor();
  },
  async finance(page, see, follow) {
    await shows(page, '[data-state=over]');
    await see();
    await page.locator('label:has([name=proposal])').click();
    await page.click('[data-sign]');
    await follow();
    await shows(page, '[data-state=closed]', 'Demo metro');
  },
  async official(page, see, follow) {
    await shows(page, '[data-signer]', 'the proposal passes');
    await see();
    await press(page, 'Approve and sign');
    await page.locator('[data-signer]').waitFor({ state: 'detached' });
    await follow();
    await shows(page, '[data-coming]');
  },
  async rider(page, see, follow) {
    await shows(page, '[data-total]', /^\d{2,3}(\.\d+)?\s*kg/);
    await page.reload();
    await shows(page, '[data-ride]');
    await see();
    await press(page, 'Check in');
    await shows(page, '[data-check-in=done]');
    await keepsPosition(page);
    await visit(page, 'groups');
    await shows(page, '[data-group]', /6 people/);
    await visit(page, '');
    for (const ride of [1, 2]) { // the strict gateway would refuse a second ride that overlaps the first
      const [reply] = await Promise.all([page.waitForResponse(/\/ride$/), page.click('[data-ride]')]);
      assert.deepEqual((await reply.json()).results, ['accepted'], `ride ${ride}`);
    }
    await page.click('[data-demo-give]');
    await page.locator('[data-give]', { hasText: '500' }).click();
    await page.click('[data-give-now]');
    await shows(page, '[data-picture]');
    await follow();
    await shows(page, 'main', /500\sg/);
    await page.reload();
    await shows(page, '[data-role]', 'Done');
  },
  async two_apps(page, see, follow) {
    const copy = async (from, what) => {
      await press(from, `Copy the ${what} code`);
      return from.locator('[data-key-text]:visible').inputValue();
    };
    const paste = async (into, code) => {
      await into.fill('[name=pasted]', code);
      await press(into, 'Continue');
    };
    const accountCode = await copy(page, 'account');
    await see();
    const [second] = await Promise.all([page.context().waitForEvent('page'), page.click('[data-second-app]')]);
    await shows(second, '.w-bar:has(.w-logo)', 'Bay Green');
    assert.equal(await page.locator('.w-logo').count(), 0);
    await second.getByRole('link', { name: 'I use another app' }).click();
    assert.notEqual(new URL(second.url()).origin, new URL(page.url()).origin);
    await paste(second, accountCode);
    await paste(page, await copy(second, 'confirmation'));
    await press(page, 'Allow');
    await shows(second, '[data-total]', /^\d{2,3}(\.\d+)?\s*kg/);
    await shows(second, '[data-ride]'); // the first app's card
    await redeemCoffee(second);
    await second.close();
    await follow();
    await shows(page, '.w-entries li:first-child', /coffee.*−20,000/s);
  },
};

export async function playRoles(browser, url, roles = Object.keys(tasks)) {
  const window = await openPages(browser, url, { width: 1440, locale: 'en' });
  const { page } = window;
  watchResponses(window);
  if (process.env.TANJI_PATIENCE_MS) window.context.setDefaultTimeout(Number(process.env.TANJI_PATIENCE_MS));
  await page.goto(`${url}/`);
  for (const role of roles) {
    await page.click(`[data-roles] a[href="?demo=${role}"]`);
    await shows(page, `[data-role=${role}]`);
    const see = async () => {
      await lookAt(window, `role-${role}`);
      assert.doesNotMatch(await page.innerText('[data-role]'), /Done/, role);
    };
    await tasks[role](page, see, () => page.click('[data-role]:has-text("Done") [data-effect]'));
    await page.click('[data-all-roles]');
  }
  // The second app asks for the account until the first one has approved its key.
  const isExpected = (fault) => fault.startsWith('asks http://127.0.0.1:') || (fault.startsWith('401 ') && !fault.includes(url));
  assert.deepEqual(window.faults.filter((fault) => !isExpected(fault)), []);
  await window.context.close();
}

/** As through a proxy, which passes on the name that its client used. */
export async function keysStayLocal(url) {
  for (const path of ['/demo/roles', '/demo/till/shop']) {
    const reply = await new Promise((resolve) => get(url + path, { headers: { Host: 'demo.example' } }, resolve));
    assert.equal(reply.resume().statusCode, 403);
  }
}
