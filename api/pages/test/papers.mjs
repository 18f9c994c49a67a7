// Prints a certificate, verifies the picture of the print, and compares the two field by field.
/* global document */
import assert from 'node:assert/strict';
import { openPages, settled, show } from './browser.mjs';

/** The English text of each field. */
function fieldsIn(sheet) {
  const copy = sheet.cloneNode(true);
  for (const chinese of copy.querySelectorAll('[lang=zh]')) chinese.remove();
  return [...copy.querySelectorAll('h1, .finding > *, .lead > p, .facts > div, .signers')].map((field) => field.textContent.trim());
}

/**
 * `hash` is the page that prints it, and `nth` its place among the papers that share its code. Returns the paper's
 * fields, and those of them that the verification does not show.
 */
export async function printAndScan(browser, url, hash, nth = 0) {
  const window = await openPages(browser, url, { locale: 'en', width: 794, height: 1123, deviceScaleFactor: 2 });
  const { page, context, faults } = window;
  await page.goto(`${url}/${hash}`);
  await page.locator('.sheet .code').waitFor();
  await settled(window);
  await page.emulateMedia({ media: 'print' });
  const buffer = await page.screenshot();
  const printed = await page.locator('.sheet').evaluate(fieldsIn);
  const caption = await page.evaluate(() => document.querySelector('figcaption code')?.textContent ?? '');
  await page.emulateMedia({ media: 'screen' });
  await show(window, '#/verify');
  await page.setInputFiles('.drop [type=file]', { name: 'print.png', mimeType: 'image/png', buffer });
  const verdict = page.locator('[data-verdict=certified]');
  await verdict.waitFor();
  await settled(window);
  const scanned = await verdict.locator('.sheet').nth(nth).evaluate(fieldsIn);
  const words = (await verdict.innerText()).split(/\s+/);
  for (const word of caption.split(' ').filter(Boolean)) assert.ok(words.includes(word), `${word} is only on the paper`);
  assert.ok(printed.length > 6, printed.join('\n'));
  assert.deepEqual(faults, []);
  await context.close();
  return { printed: printed.join('\n'), unproven: printed.filter((field) => !scanned.includes(field)) };
}

/** The same, for a paper whose code proves all of it. It must say what is `expected`. */
export async function comparePaper(browser, url, hash, expected) {
  const { printed, unproven } = await printAndScan(browser, url, hash);
  assert.match(printed, expected);
  assert.deepEqual(unproven, [], hash);
}
