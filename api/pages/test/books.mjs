#!/usr/bin/env node
// A browser's sums over a random history equal the ledger's books, month by month and district by district
// (tests/end_to_end/savings_books.sh).
//
//     node test/books.mjs HISTORY
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { root, months, places, entries } = JSON.parse(readFileSync(process.argv[2], 'utf8'));

/** Answers for the bundles of entries, like a node. */
function bundle(path) {
  const [, n, width = 256] = /entries\/(\d{3})(?:\.p\/(\d+))?$/.exec(path);
  const texts = entries.slice(n * 256, n * 256 + Number(width));
  return Buffer.concat(texts.flatMap((text) => {
    const bytes = Buffer.from(text);
    return [Buffer.from([bytes.length >> 8, bytes.length & 255]), bytes];
  }));
}

let asked = 0;
globalThis.fetch = async (url) => {
  asked += 1;
  return new Response(bundle(url));
};
const { addUp, cellsOf, leafHash, rootOver } = await loadParts(
  `export { addUp, cellsOf } from './src/proof/books.ts';
  export { rootOver } from './src/proof/root.ts';
  export { leafHash } from '../js/src/proof/tree.ts';`,
  resolve(`${process.argv[2]}.mjs`),
);

const known = { ledger: 'a'.repeat(64), genesis: { utc_offset_minutes: 480 }, checkpoint: { size: entries.length, root } };
const books = await addUp(known, () => undefined);
const plain = (all) => Object.fromEntries(
  Object.entries(all).map(([month, classes]) => [
    month,
    Object.fromEntries(Object.entries(classes).filter(([, grams]) => grams !== '0').sort()),
  ]).filter(([, classes]) => Object.keys(classes).length).sort(),
);
assert.deepEqual(plain(books.months), plain(months));
const own = {};
for (const { month, region, grams } of cellsOf(books)) {
  const place = `${month ?? ''} ${region}`;
  own[place] = String(BigInt(own[place] ?? 0) + BigInt(grams));
}
assert.deepEqual(own, places);

// A browser that stores nothing reads each entry once.
asked = 0;
await addUp(known, () => undefined);
assert.equal(asked, 0, 'entries were read again');

// Another window has read more entries than this one knows of.
const size = Math.ceil(entries.length / 2);
const root64 = Buffer.from(rootOver(entries.slice(0, size).map(leafHash))).toString('base64');
const earlier = await addUp({ ...known, checkpoint: { size, root: root64 } }, () => undefined);
assert.equal(earlier.size, size);
console.log(`books: ${entries.length} entries in ${Object.keys(months).length} months agree`);
