#!/usr/bin/env node
// Inventories in the pages: sums as the ledger computes them, units that people type, a company's year,
// and its workbook.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadParts } from './parts.mjs';

const folder = mkdtempSync(join(tmpdir(), 'inventories-'));
const parts = await loadParts(
  `export * from './src/inventory/sums.ts';
  export * from './src/inventory/units.ts';
  export * from './src/inventory/draft.ts';
  export * from './src/inventory/account.ts';
  export * from './src/inventory/correction.ts';
  export * from './src/inventory/words.ts';
  export { massText, roundParts, roundTo, sum } from './src/text.ts';
  export { startOf } from './src/inventory/paper.ts';
  export { sourcesIn } from './src/inventory/named.ts';
  export { usualLine, usualSources, withFactor, withUnit } from './src/inventory/usual.ts';
  export { answerGreen, proposedGrid } from './src/inventory/residual.ts';
  export * from './src/inventory/year.ts';
  export * from './src/parts/xlsx.ts';
  export * from './src/inventory/year_book.ts';`,
  join(folder, 'parts.mjs'),
);

// Rounded parts add up to the rounded total, also with corrections, and none moves by a whole step.
assert.deepEqual([29_954, 1_415_000, -1_415_000].map(parts.massText), ['29.95 kg', '1.42 t', '−1.42 t']);
assert.deepEqual(parts.partTexts([334_000, 333_000, 333_000]), ['0.34 t', '0.33 t', '0.33 t']);
for (let seed = 1n; seed < 500n; seed += 1n) {
  const exact = [3n, 5n, 7n, 11n].map((power) => (seed ** power % 1009n) - 300n);
  const rounded = parts.roundParts(exact, 100n);
  assert.equal(parts.sum(rounded), parts.roundTo(parts.sum(exact), 100n), `seed ${seed}`);
  assert.ok(rounded.every((each, i) => each % 100n === 0n && Math.abs(Number(each - exact[i])) < 100), `seed ${seed}`);
}

// What the Ballard branch of Seattle's library used in 2016.
const gas = { source: 'fuel', what: 'Gas', unit: 'kBtu', amount: '603208', factor: '53110000', from: 'Column notes' };
const power = { source: 'power', what: 'Grid', unit: 'Wh', amount: '272578410', factor: '23786', from: 'Column notes' };
assert.deepEqual(parts.bySource([power, gas]).map(({ source, grams }) => [source, grams]), [['fuel', 32036377n], ['power', 6483551n]]);
assert.equal(parts.tonnesText('38519928'), '38.52 t');
assert.equal(parts.tonnesText('1448500000'), '1,448.50 t');
assert.equal(parts.tonnesText('91395'), '91.40 kg');
assert.equal(parts.percent('38519927', '38519928'), 99, 'almost all is not all');
// More than a double can hold, and every begun gram counts.
assert.equal(parts.gramsOf({ amount: '999999999999999999', factor: '1000001' }), 1000000999999999999n);

// People type kilowatt hours and kilograms for each.
assert.equal(parts.amountTyped('272,578.41', 'Wh'), '272578410');
assert.deepEqual(['１２５００', '310。5', '１，２００．５'].map((typed) => parts.amountTyped(typed, 'Wh')), ['12500000', '310500', '1200500']);
assert.equal(parts.factorTyped('0.5306', 'Wh'), '530600');
assert.equal(parts.kilosFor('530600', 'Wh'), '0.5306');
for (const typed of ['', '.', '-5', '1.2345', '1e3', 'ten', '0,500', '310,5', '1,23,456']) assert.equal(parts.amountTyped(typed, 'Wh'), null, typed);

const draft = {
  ...parts.emptyDraft(),
  ...{ account: 'metro', title: 'Museum', region: 'Shenzhen', from: '2025-01-01', to: '2025-12-31', boundary: 'The building' },
  lines: [{ source: 'power', what: 'Grid', unit: 'Wh', amount: '1000', factor: '0.5306', from: 'public-factors-core@1/grid-cn-2023' }],
};
const { body, faults } = parts.check(draft);
assert.deepEqual([...faults], []);
assert.deepEqual(body.lines[0], { ...draft.lines[0], amount: '1000000', factor: '530600' });
assert.equal(body.region, '440300');

// A correction begins with all of what was filed, except the report.
const cuts = [{ what: 'No plastic bags', kilos: '85.5' }];
const full = parts.check({ ...draft, people: '2,600', left_out: 'Shops', cuts, report: 'b'.repeat(64) }).body;
assert.deepEqual([full.people, full.cuts[0].grams], [2600, '85500']);
const corrected = parts.check(parts.correctionOf('a'.repeat(32), full));
assert.deepEqual(corrected.body, { ...full, report: null, replaces: 'a'.repeat(32) });
assert.match(parts.saysOf({ ...full, lines: [{ ...full.lines[0], amount: '310000000' }] })[0], /164\.49 t emitted, 63\.26 kg per person/);
for (const people of ['0', '2.5', 'many']) assert.ok(parts.check({ ...draft, people }).faults.has('people'), people);

const member = (name, zh, scope) => ({ member: name, name: { zh, en: name.toUpperCase() }, roles: scope ? [{ role: 'verifier', scope }] : [] });
const members = [member('ev', '演示充电'), member('certa', '核查甲', ['metro-jjj']), member('certb', '核查乙', ['inventory']), member('x', '同名'), member('y', '同名')];
assert.deepEqual(['演示充电', 'EV', 'ev ', '同名', ''].map((typed) => parts.accountNamed(typed, members)), ['ev', 'ev', 'ev', '同名', '']);
assert.deepEqual(parts.verifierOptions(members), [['certa', 'CERTA (lacks the role verifier:inventory)', true], ['certb', 'CERTB']]);
assert.equal(parts.coveredText({ emitted: '4660000', green: '0', retired: '46000' }), 'less than 1 % offset');
assert.equal(parts.coveredText({ emitted: '4660000', green: '0', retired: '0' }), '0 % offset');
assert.equal(parts.coveredText({ emitted: '4000000', green: '0', outside: '1000000', retired: '0' }), '25 % offset');
const wrong = parts.check({ ...draft, title: '馆'.repeat(43), to: '2024-12-31', lines: [{ ...draft.lines[0], amount: 'x' }] });
assert.deepEqual([...wrong.faults.keys()], ['title', 'to', 'lines.0.amount']);
assert.equal(wrong.body, null);

// A publication is named only beside its own number and unit.
const coach = parts.usualLine('coach', null, '1900');
assert.match(coach.from, /^UK Government/);
assert.deepEqual(parts.withFactor(coach, '0.9'), { factor: '0.9', from: '' });
assert.deepEqual(parts.withFactor(coach, '0.027180'), { factor: '0.027180' });
assert.deepEqual(parts.withFactor({ ...coach, from: 'Our own meter' }, '0.9'), { factor: '0.9' });
assert.deepEqual(parts.withUnit(coach, 'vehicle-m'), { unit: 'vehicle-m', factor: '', from: '' });
assert.deepEqual(parts.withFactor(draft.lines[0], '0.5'), { factor: '0.5', from: '' });

// A sum that a wrong unit would give gets a warning.
const warning = (kind, amount) => parts.implausible({ ...draft, kind, lines: [{ ...draft.lines[0], amount }] });
assert.match(warning('place', '12.5'), /unusually small/);
assert.match(warning('place', '272578410'), /unusually large/);
assert.deepEqual([warning('place', '125000'), warning('company', '272578410'), warning('place', '')], ['', '', '']);

for (const usual of parts.usualSources) assert.ok(parts.sourcesIn(usual.what.zh).includes(usual.row) && parts.sourcesIn(usual.what.en).includes(usual.row), usual.row);

// The sheet at the door has one line for what the holder says.
assert.equal(parts.startOf('只算了用电'), '只算了用电');
assert.equal(parts.startOf('电'.repeat(40)), `${'电'.repeat(25)}…`);

// A year: the company's own inventory has those of its places in it.
const hostile = '=HYPERLINK("http://x.example")<&_x0041_';
const of = (more) => ({
  ...{ id: 'a'.repeat(32), title: hostile, kind: 'company', state: 'filed', from: '2025-01-01', to: '2025-12-31', verifier: null },
  ...{ emitted: '38519928', green: '6469792', outside: '0', retired: '1000000', certificates: 272, givers: null },
  filed: { people: 100, lines: [gas, power], boundary: 'All', left_out: null },
  ...more,
});
const all = [of(), of({ kind: 'place' }), of({ state: 'replaced' }), of({ to: '2024-12-31' })];
const now = parts.addUp(parts.countedIn(all, '2025'));
assert.equal(now.inventories.length, 1);
assert.equal(parts.perPerson(now), 385199n);
assert.equal(parts.greenShare(now), 99.7);
assert.equal(parts.change(90n, 120n), -25);
assert.equal(now.givers, null);

// With green certificates, lines with the proposed factor take the residual one of their year. Others stay.
const grid = (from, factor, year, region = 'cn') => ({ from: `grids@1/${from}`, factor, year, region, isResidual: from.startsWith('rest') });
const grids = [grid('rest-2023', '609600', 2023), grid('rest-2022', '585600', 2022), grid('all', '530600', 2023), grid('hubei', '404400', 2023, '420000')];
const powered = { to: '2025-12-31', lines: [parts.usualLine('power', grids[2]), parts.usualLine('power', grids[3]), parts.usualLine('gas', null)] };
const factorsOf = ({ lines }) => lines.map(({ factor }) => factor);
assert.equal(parts.proposedGrid(grids, powered), grids[2]);
assert.equal(parts.proposedGrid(grids, { to: '2022-12-31', green: true }), grids[1]);
const greened = { ...powered, ...parts.answerGreen(powered, grids, true) };
assert.deepEqual([factorsOf(greened), greened.lines[0].from], [['0.6096', '0.4044', '2.1622'], 'grids@1/rest-2023']);
assert.deepEqual(parts.answerGreen(greened, grids, false).lines, powered.lines);
assert.deepEqual(parts.answerGreen(powered, grids.slice(2), true).lines, powered.lines, 'a ledger without a residual factor');
assert.deepEqual(factorsOf(parts.answerGreen({ ...powered, lines: [parts.usualLine('power', null)] }, grids.slice(0, 2), true)), ['0.6096']);

const places = [of({ title: 'A' }), of({ title: 'B', from: '2025-06-01', filed: { lines: [power] } }), of({ title: 'C', from: '2024-01-01', to: '2024-12-31' })];
assert.deepEqual(parts.repeatedIn(places).map(({ line, titles }) => [line.what, titles.join()]), [['Grid', 'A,B,C']]);
assert.deepEqual(parts.repeatedIn([places[0], places[2]]), []);

const before = parts.addUp([]);
assert.equal(before.people, null);
const sheets = parts.yearSheets('Metro', '2025', { now, before, retirements: [], years: ['2025'] });

// Another program finds the archive whole, numbers as numbers, and texts as texts.
const file = join(folder, 'year.xlsx');
writeFileSync(file, Buffer.from(await parts.workbook(sheets).arrayBuffer()));
const read = `import sys, zipfile, xml.etree.ElementTree as tree
archive = zipfile.ZipFile(sys.argv[1])
assert archive.testzip() is None
for name in archive.namelist(): tree.fromstring(archive.read(name))
for cell in tree.fromstring(archive.read('xl/worksheets/sheet3.xml')).find('{*}sheetData')[1]: print(cell.get('r'), cell.get('t'), ''.join(cell.itertext()))`;
const cells = execFileSync('python3', ['-c', read, file], { encoding: 'utf8' }).split('\n');
assert.ok(cells.includes('F2 None 38519928'), cells);
assert.ok(cells.includes(`B2 inlineStr ${hostile.replace('_x0041_', '_x005F_x0041_')}`), cells);
console.log('inventories: ok');
