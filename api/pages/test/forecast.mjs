#!/usr/bin/env node
// The budget's forecast, when the month or the scheme has only begun, and when the rate changes.
//
//     node test/forecast.mjs FOLDER
/* global console, process */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { costOn, forecastOf, roughly } = await loadParts(`export * from './src/office/budget/forecast.ts';`, resolve(process.argv[2], 'forecast.mjs'));

// December costs 10 a day, and a file of 900 arrives on the 28th. 1 January costs 10 too.
const nights = Array.from({ length: 31 }, (_, n) => ({ at: `2026-12-${`${n + 1}`.padStart(2, '0')}`, value: BigInt(10 * (n + 1) + (n >= 27 ? 900 : 0)) }));
const months = [{ at: '2026-11', value: 5_000n }, { at: '2026-12', value: 1_210n }, { at: '2027-01', value: 10n }];
assert.deepEqual(forecastOf(nights, months, '2027-01-01', 30), { basis: 30, perDay: 40n }, 'the file counts once a month');
assert.equal(forecastOf(nights.slice(24), months, '2027-01-01', 30), null, 'a week predicts a month');
assert.deepEqual(forecastOf(nights.slice(28), months, '2027-01-20', 11), { basis: 22, perDay: 1n });
assert.equal(forecastOf([{ at: '2027-01-27', value: 0n }], months, '2027-01-30', 1), null, 'three days give a pace');
assert.equal(forecastOf(nights, months, '2027-01-01', 0), null, 'a finished month has a forecast');
assert.equal(forecastOf(nights, months.slice(2), '2027-01-01', 30), null, 'a total that shrank gives a pace');
assert.deepEqual([645_030_000n, 12_340_000_000n, 1_234n, 0n].map(roughly), [646_000_000n, 12_400_000_000n, 10_000n, 0n]);

const rates = [{ earns_from: '2027-01-10', rate: { points: '2', grams: '1' } }, { rate: { points: '1', grams: '1' } }];
const cost = (awardShare, today, daysLater) => costOn({ basis: 30, perDay: 300n }, { rates, awardShare }, today, daysLater);
assert.deepEqual([cost(1, '2027-01-02', 7), cost(1, '2027-01-02', 8)], [300n, 600n]);
assert.equal(cost(0.5, '2027-01-02', 8), 450n, 'grants do not double');
assert.equal(cost(1, '2027-01-24', 1), 400n, 'half of the pace already has the new rate');
console.log('forecast: ok');
