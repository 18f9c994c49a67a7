// The note on anchors says what the node reports, and claims no check. The state proof is one that Anvil made.
/* global URL, btoa */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { openPages } from './browser.mjs';

const stateProof = readFileSync(new URL('../../../tests/golden/chain/anchor_proof.json', import.meta.url), 'utf8');
const block = JSON.parse(readFileSync(new URL('../../../tests/golden/chain/block.json', import.meta.url), 'utf8'));
const contract = `0x${'a'.repeat(40)}`;
const listed = (kind, source) => ({ id: 'a'.repeat(32), kind, source, size: 7, time: Date.UTC(2026, 4, 1, 2, 30) });
const stamp = listed('timestamp', 'stamps.example');

const cases = [
  [[], '', /^Not anchored yet/],
  [[stamp], '', /^Anchored with the timestamp authority stamps\.example\s.*10:30.*has not checked it/s],
  [
    [stamp, listed('chain', `eip155:20200:${contract}`)],
    JSON.stringify({ chain: 20200, contract, block: 1234 }),
    /^Anchored on blockchain 20200, block 1,234\s.*10:30.*\sIt covers the first 7 entries.*has not checked it/s,
  ],
  [
    [listed('chain', `eip155:31337:${contract}`)],
    stateProof,
    new RegExp(`blockchain 31337, block ${Number(block.number)}\\s.*proves nothing to outsiders`, 's'),
  ],
  [[listed('chain', `eip155:20200:${contract}`)], 'damaged', /^The anchor could not be loaded/],
];

export async function readAnchors(browser, url) {
  const { page, context, faults } = await openPages(browser, url, { locale: 'en' });
  for (const [anchors, proof, expected] of cases) {
    await page.route(/v1\/anchors/, (route) => {
      const { pathname, searchParams } = new URL(route.request().url());
      const data = anchors.filter(({ kind }) => kind === (searchParams.get('kind') ?? kind));
      return route.fulfill({ json: pathname.endsWith('anchors') ? { data } : { proof: btoa(proof) } });
    });
    await page.goto('about:blank');
    await page.goto(`${url}/`);
    assert.match(await page.innerText('[data-anchor]'), expected);
  }
  assert.deepEqual(faults, []);
  await context.close();
}
