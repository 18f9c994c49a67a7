// A verifier at the desk in Chromium, for tests.
import assert from 'node:assert/strict';
import { violationsOf } from './accessibility.mjs';
import { openWindow, settled, usePages } from './browser.mjs';

const pictures = process.env.PICTURES; // a folder for screenshots

/** Opens the desk at `hash` with this key file and the token of verico. */
export async function openDesk(browser, { url, folder }, keyFile, hash = '#/verifier', options = { locale: 'en' }) {
  const window = await openWindow(browser, url, options);
  await usePages(window.context, url);
  const { page } = window;
  await page.goto(`${url}/${hash}`);
  const files = page.locator('[data-open=verifier] [name=file]');
  await files.nth(0).setInputFiles(keyFile);
  await files.nth(1).setInputFiles(`${folder}/keys/verico.token`);
  await page.click('[data-open=verifier] button');
  await page.locator('[data-open=verifier]').waitFor({ state: 'detached' });
  return window;
}

/** What every page has to keep to, and a picture of it. */
export async function look(window, name) {
  await settled(window);
  const { page } = window;
  if (pictures) await page.screenshot({ path: `${pictures}/${name}.png`, fullPage: true });
  assert.ok(!(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)), `${name} is too wide`);
  const violations = await violationsOf(page);
  assert.deepEqual(violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`), [], name);
}
