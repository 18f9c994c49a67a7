#!/usr/bin/env node
// The public pages, in front of a demo that gets a small batch, a correction and a revocation. The
// browser's sums equal the node's, every page passes its checks, and a private amount never appears as a number.
// The test of declarations then uses the same demo.
//
//     node test/figures.mjs PROGRAMS FOLDER
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Alliance, sha256 } from '../../../tests/contract/alliance.mjs';
import { failures, keepPictures, openBrowser, openPages, settled, show } from './browser.mjs';
import { checkDeclarations } from './declarations.mjs';
import { exportLists, readLargeCity, readMoney, readReport } from './report.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder, '--nodes', '1');
const { url } = alliance;

async function ask(path, more) {
  const reply = await fetch(`${url}/v1/${path}`, more);
  const answer = await reply.json();
  assert.ok(reply.ok, `${path}: ${answer.detail}`);
  return answer;
}

const signed = (member, type, v, body) => alliance.envelope(alliance.payload(type, body, { v }), [alliance.key(member)]);
const post = (path, type, body) => ask(`${path}?until=certified`, { method: 'POST', headers: { 'Content-Type': type }, body });

/** One or two rides in the district and month of `like`. Returns the new batch and the leaf of its verdict. */
async function issue(like, records, corrects) {
  const texts = records.map((record) => JSON.stringify(record));
  const [first, second] = texts.map((text) => sha256(Buffer.of(0), text));
  const root = second ? sha256(Buffer.of(1), first, second) : first;
  const header = { ...like.header, count: texts.length, records_root: root.toString('hex'), corrects };
  const upload = `${signed('metro', 'activity.submit', corrects ? 3 : 2, header)}\n${texts.join('\n')}\n`;
  const { command: batch } = await post('activities', 'application/x-ndjson', upload);
  const verdict = { batch, verdict: 'accept', except: [], method: 'all', draw: null, level: 'limited', statement: 'A test.', report: 'ab'.repeat(32) };
  const { leaf_index: leaf } = await post('commands', 'application/json', signed('verico', 'activity.attest', 3, verdict));
  return { batch, leaf };
}

async function change() {
  const { data } = await ask('activities?state=issued&provider=metro&limit=500');
  const [old, whole, untouched, ...others] = data.filter(({ live_grams }) => live_grams !== null).sort((a, b) => b.issued_at - a.issued_at);
  const headers = { Authorization: `Bearer ${alliance.token('metro')}`, Accept: 'application/json', 'Tanji-Purpose': 'test' };
  const [{ record }] = (await ask(`activities/${old.id}/records?limit=1`, { headers })).data;
  const small = await issue(old, [{ ...record, tag: randomBytes(32).toString('hex') }, record], null);
  // The second ride is a duplicate, which the account's history does not count.
  const custodian = { ...headers, Authorization: `Bearer ${alliance.token('wallet')}` };
  const [{ source }] = (await ask(`accounts/${record.account}/history?expand=source&limit=1`, { headers: custodian })).data;
  assert.deepEqual([source.batch, source.records, source.counted], [small.batch, 2, 1]);
  const correction = await issue(old, [{ ...record, inputs: ['1234'] }], old.id);
  // Two records, and then the rest.
  const twice = others.find(({ counts, header }) => counts.counted === header.count && header.count > 2);
  for (const [records, reason] of [[[[0, 1]], 'consent'], [null, 'other']]) {
    await post('commands', 'application/json', signed('metro', 'activity.revoke', 1, { batch: twice.id, records, reason, free: false, evidence: null }));
  }
  const revocation = { batch: whole.id, records: null, reason: 'false_data', free: false, evidence: null };
  const revoked = await post('commands', 'application/json', signed('metro', 'activity.revoke', 1, revocation));
  return { old, whole, twice, untouched, small, correction, revoked };
}

async function compareSums({ page }, { index }) {
  let told = await ask('savings');
  while (told.as_of.index < index) told = await new Promise((done) => setTimeout(() => done(ask('savings')), 200));
  const own = await page.evaluate(() => JSON.parse(localStorage.getItem(Object.keys(localStorage).find((name) => name.startsWith('tanji.books')))).months);
  const sumOf = (classes) => String(Object.values(classes).reduce((sum, grams) => sum + BigInt(grams), 0n));
  const months = (all) => all.filter(([, grams]) => grams !== '0').sort();
  assert.ok(told.months.length > 1, 'the demo has published nothing');
  assert.deepEqual(months(Object.entries(own).map(([month, classes]) => [month, sumOf(classes)])), months(told.months.map(({ month, grams }) => [month, grams])));
  const { cells } = await page.evaluate(() => JSON.parse(Object.entries(localStorage).find(([name]) => name.startsWith('tanji.books'))[1]));
  const { data } = await ask('figures?limit=500');
  const nameOf = ({ month, region, class: unit }) => [month, region, unit.replace(':440300', '')].join(':');
  assert.deepEqual(months(Object.entries(cells).filter(([name]) => name[0] !== ':')), months(data.filter(({ month }) => month).map((cell) => [nameOf(cell), cell.grams])));
}

let browser;
try {
  const { old, whole, twice, untouched, small, correction, revoked } = await change();
  const { months } = await ask('savings');
  // Each page with what it says in English and in Chinese.
  const pages = [
    [`#/?month=${months[1].month}`, /saved[^]*Nanshan/, /少排了[^]*南山/],
    ['#/supply', /published savings\D+[1-9]/, /已公布的减排量\D+[1-9]/],
    ['#/batches', /not public\s+.*pooled with other batches for privacy/, /不单独公布\s+.*为保护隐私/],
    [`#/batches/${untouched.id}`, /people saved/, /人少排了/],
    [`#/batches/${small.batch}`, /verified and credited[^]*only together with other batches/, /已核查并入账[^]*不单独公布/],
    [`#/batches/${old.id}`, /correction replaced 1 [^]*Currently valid\s+not public/, /替换了 1[^]*当前有效\s+不单独公布/],
    [`#/batches/${correction.batch}`, /View the corrected batch/, /查看被更正的批次/],
    [`#/batches/${whole.id}`, /All of it was revoked[^]*−[1-9]/, /已全部撤销[^]*−[1-9]/],
    [`#/leaf/${correction.leaf}`, /Records replaced\s+1/, /替换的记录\s+1/],
    [`#/leaf/${revoked.leaf_index}`, /−[1-9].*a whole batch was revoked/, /−[1-9].*整批撤销/],
    ['#/wall', /saved|revoked/, /少排了|扣回/],
  ];
  browser = await openBrowser();
  for (const [n, options] of [{ locale: 'en' }, { locale: 'zh-CN', width: 390 }].entries()) {
    const window = await openPages(browser, url, options);
    await window.page.goto(`${url}/#/`);
    await window.page.waitForSelector('.finding[data-mark=checked]');
    await settled(window);
    await compareSums(window, revoked);
    for (const [hash, ...words] of pages) {
      await show(window, hash);
      assert.match(await window.page.innerText('main'), words[n], hash);
      assert.doesNotMatch(await window.page.textContent('main'), /NaN|undefined|(?<!: )null/, hash);
      assert.deepEqual(await failures(window), [], hash);
      if (hash.startsWith('#/batches/')) assert.equal(await window.page.getAttribute('h1', 'data-mark'), 'checked', hash);
    }
    assert.deepEqual(window.faults, []);
  }
  await readLargeCity(browser, alliance, folder);
  await readReport(browser, alliance, programs, folder, revoked.leaf_index + 1, { whole, twice, time: revoked.time });
  await readMoney(browser, alliance, folder);
  await exportLists(browser, alliance, folder);
  console.log(`figures: the report, exports, and ${pages.length} pages in two languages`);
  await Promise.all(browser.contexts().map((context) => context.close()));
  await checkDeclarations(browser, alliance, (await ask('activities?state=submitted')).data[0].id, programs);
} catch (fault) {
  await keepPictures(browser, folder);
  throw fault;
} finally {
  await browser?.close();
  await alliance.stop();
}
