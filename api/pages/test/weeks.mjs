#!/usr/bin/env node
// A shop's weekly sums, over several pages of sales, at the edges of a week that spans New Year.
//
//     node test/weeks.mjs FOLDER
/* global URLSearchParams, console, process */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { readWeek, startOfWeek } = await loadParts(`export * from './src/shop/weeks.ts';`, resolve(process.argv[2], 'weeks.mjs'));

const [monday, nextMonday] = ['2026-12-28', '2027-01-04'].map((day) => Date.parse(`${day}T00:00+08:00`));
assert.deepEqual([monday, nextMonday - 1, nextMonday].map(startOfWeek), [monday, monday, nextMonday]);

// This programme's days are those of UTC.
const row = (time, offer, kind, points) => ({
  ...{ time, day: new Date(time).toISOString().slice(0, 10), offer, title: { en: offer }, kind, quantity: 2 },
  ...{ points: `${points}`, value: `${points * 10_001}`, currency: 'CNY', programme: `${offer}-points` },
});
const sales = [
  row(monday - 1, 'bag', 'sale', 80),
  row(monday, 'bag', 'refund', 30),
  row(monday, 'tea', 'unpaid', 10),
  ...Array(1_001).fill(row(nextMonday - 1, 'tea', 'sale', 10)),
  row(nextMonday, 'tea', 'refund', 10),
];
async function read(path) {
  const { from, to, limit, cursor = 0 } = Object.fromEntries(new URLSearchParams(path.split('?')[1]));
  const listed = sales.filter(({ day }) => day >= from && day <= to);
  const end = Number(cursor) + Number(limit);
  return { data: listed.slice(cursor, end), next: end < listed.length ? `${end}` : null };
}

const { offers, totals } = await readWeek({ shop: 'shop', read }, monday);
assert.deepEqual([...offers, ...totals].map(({ title, units, refunded, points, value }) => [title?.en, units, refunded, points, value]), [
  ['tea', 2_002, 0n, 10_010n, 100_110_010n],
  ['bag', 0, 300_030n, -30n, -300_030n],
  [undefined, 2_002, 300_030n, 9_980n, 99_809_980n],
]);
assert.deepEqual([...offers, ...totals].map(({ programme }) => programme), ['tea-points', 'bag-points', null]);
console.log('weeks: ok');
