// Checks a page with axe-core.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * The rules that the page violates. Only a checked page loads axe-core, and only violations leave the browser:
 * describing and copying all elements that pass takes longer than the check.
 */
export async function violationsOf(page) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(`${axe}\n;undefined`);
  return page.evaluate(async () => (await globalThis.axe.run({ resultTypes: ['violations'] })).violations);
}
