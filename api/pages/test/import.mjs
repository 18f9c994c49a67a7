#!/usr/bin/env node
// A metro company's office imports its months in Chromium: wrong files, questions, the grams, and the ledger.
//
//     node test/import.mjs PROGRAMS FOLDER NODE [PICTURES]
//
// FOLDER has demo/ with the keys of the node's ledger.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { violationsOf } from './accessibility.mjs';
import { keepPictures, openBrowser, openWindow } from './browser.mjs';

const [programs, folder, node, pictures] = process.argv.slice(2);
const uploads = `${folder}/tmp`;
mkdirSync(uploads);

const yesterday = new Date(Date.now() + 8 * 3_600_000 - 86_400_000).toISOString().slice(0, 10);
const hours = Array.from({ length: 12 }, (_, i) => i + 10);
const rides = (month, change = (row) => row) =>
  ['流水号,卡号,日期,进站时间,出站时间,里程（公里）', ...hours.map((hour, i) => change(`${month}88${hour},88001122${i % 3},${yesterday},${hour}:05:00,${hour}:35:10,${hour}.5`, i))].join('\n');

async function startProgram(...words) {
  const env = { ...process.env, HOME: folder, TMPDIR: uploads, TANJI_NODE: node };
  for (const name of ['DISPLAY', 'WAYLAND_DISPLAY', 'XDG_CONFIG_HOME', 'XDG_STATE_HOME']) delete env[name];
  const program = spawn(`${programs}/tanji`, ['import', '--page', ...words], { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const [address] = await once(createInterface({ input: program.stdout }), 'line');
  return { address, program, ended: once(program, 'exit') };
}

/** A window with the page in dist/, also if this tanji was built with another one. */
async function openPage(browser, address, options) {
  const window = await openWindow(browser, new URL(address).origin, { locale: 'en', ...options });
  const body = readFileSync(new URL('../dist/import/index.html', import.meta.url), 'utf8');
  await window.context.route(address, (route) => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }));
  await window.page.goto(address);
  return window;
}

/** Nothing is wider than the window, and axe finds nothing that keeps people out. */
async function lookAt({ page }, name) {
  await page.locator('h1').first().waitFor();
  const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
  assert.ok(!isWide, `${name} is wider than the window`);
  const violations = await violationsOf(page);
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 160)}`), [], name);
  if (pictures) await page.screenshot({ path: `${pictures}/import-${name}.png`, fullPage: true });
}

const drop = ({ page }, name, text) =>
  page.setInputFiles('input[type=file] >> nth=0', { name, mimeType: '', buffer: Buffer.from(text) });

async function wrongFiles(window) {
  const { page } = window;
  await lookAt(window, 'start');
  for (const [name, bytes, sentence] of [
    ['照片.png', Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'), /照片\.png/],
    ['空.csv', '', /文件是空的/],
  ]) {
    await drop(window, name, bytes);
    await page.getByRole('alert').filter({ hasText: sentence }).waitFor();
  }
  await lookAt(window, 'wrong');
}

async function firstMonth(window) {
  const { page } = window;
  // The whole window takes a file.
  const file = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], '六月.csv'));
    return transfer;
  }, rides('06', (row, i) => (i === 4 ? row.replace(/,\d+\.5$/, ',很远') : row)));
  await page.dispatchEvent('main', 'drop', { dataTransfer: file });
  await page.locator('[data-question=operator]').waitFor();
  await lookAt(window, 'question');
  await page.keyboard.type('SZMC');
  await page.keyboard.press('Enter');
  await page.getByText('11 条地铁出行，3 人（户）').waitFor();
  await page.getByText('六月.csv 第 6 行').waitFor();
  await lookAt(window, 'result');
  // A wrong answer is seen at once, and changed in the table.
  await page.getByRole('button', { name: '用户' }).click();
  await page.getByRole('button', { name: '流水号' }).click();
  await page.locator('[data-question=filter]').getByRole('button', { name: '否', exact: true }).click(); // 卡号 is unused now
  await page.getByText('11 条地铁出行，11 人（户）').waitFor();
  await page.getByRole('button', { name: '用户' }).click();
  await page.getByRole('button', { name: '卡号' }).click();
  await page.getByText('11 条地铁出行，3 人（户）').waitFor();
  // The keys lie in demo/keys, and only one company runs the metro.
  await page.click('[data-act=keys]');
  await page.locator('[data-question=programme] button').first().click();
  await page.getByText(/，[\d,]+ 积分$/).waitFor();
  await page.click('[data-act=send]');
  await page.locator('[data-sent="11"]').waitFor();
  await lookAt(window, 'sent');
  const link = await page.getByRole('link', { name: '在账本里查看这一批' }).getAttribute('href');
  const batch = await fetch(`${node}/v1/activities/${link.split('/').at(-1)}`);
  assert.equal(batch.status, 200, 'the ledger has the batch');
  assert.equal((await batch.json()).programme, 'green-points');
  assert.ok(existsSync(`${folder}/六月.map.toml`), 'the answers are kept');
}

/** The answers of June are still there. Rides that were sent before do not count again. */
async function nextMonth(window) {
  const { page } = window;
  await drop(window, '照片.png', Buffer.from('89504e470d0a1a0a', 'hex'));
  await page.getByRole('alert').filter({ hasText: /照片\.png/ }).waitFor();
  assert.equal(await page.locator('.understood').count(), 0, 'the table of June stands below a photo');
  await page.route('**/look', (route) => route.abort(), { times: 1 });
  const july = rides('07', (row) => row.replace(':05:00', ':40:00').replace(':35:10', ':59:10'));
  await drop(window, '七月.csv', `${july}\n${rides('06').split('\n')[1]}`);
  await page.click('[data-act=retry]');
  await page.getByText('13 条地铁出行').waitFor();
  await page.click('[data-act=keys]');
  await page.getByRole('button', { name: '不发放积分' }).click();
  await page.getByText('以前已经发送').first().waitFor();
  await page.click('[data-act=send]');
  await page.locator('[data-sent="12"]').waitFor();
}

async function unclearDates(window) {
  const { page } = window;
  await drop(window, 'dates.csv', '用户,订单号,开始,结束,里程(km)\nu1,1,04/06/2026 08:00,04/06/2026 08:20,2.4');
  await page.getByRole('button', { name: /单车|Bike|bicycle/i }).first().click();
  await page.locator('[data-question=operator]').waitFor();
  await page.keyboard.type('SZBIKE');
  await page.keyboard.press('Enter');
  await page.locator('[data-question=zone]').getByRole('button', { name: '北京时间' }).click();
  await page.locator('[data-question=dates]').waitFor();
  await lookAt(window, 'dates');
  await page.getByRole('button', { name: /6 月 4 日/ }).click();
  await page.getByText('2026-06-04').first().waitFor();
}

async function unclearNumbers(window) {
  const { page } = window;
  const text = '用户,订单号,骑行开始时间,骑行结束时间,骑行距离(米)\nu1,1,2026-06-04 08:00,2026-06-04 08:20,1.480';
  await drop(window, 'metres.csv', text);
  await page.locator('[data-question=operator]').waitFor();
  await page.keyboard.type('SZBIKE');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: '1.480 是 1480' }).click();
  await page.getByText('1.48 公里').first().waitFor();
}

/** The person says which status counts, and where the coordinates are. */
async function statusAndCoordinates(window) {
  const { page } = window;
  const ride = (n, status) => `u${n},R${n},2026-06-04 08:00,2026-06-04 08:20,22.63,114.01,22.64,114.01,${status}`;
  const header = '用户,订单号,骑行开始时间,骑行结束时间,甲,乙,丙,丁,交易状态';
  await drop(window, 'places.csv', [header, ride(1, '交易成功'), ride(2, '交易关闭'), ride(3, '交易成功')].join('\n'));
  await page.locator('[data-question=operator]').waitFor();
  await page.keyboard.type('SZBIKE');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: '只有起点和终点的经纬度' }).click();
  for (const [key, ...choices] of [['from', '甲', '乙'], ['to', '丙', '丁'], ['交易状态', '交易成功']]) {
    const question = page.locator(`[data-question=${key}]`);
    for (const name of choices) await question.getByRole('button', { name }).click();
    if (key === '交易状态') await lookAt(window, 'status');
    await question.locator('[data-act=done]').click();
  }
  await page.getByText('2.222 公里').first().waitFor();
  await page.getByRole('button', { name: '编号 ?' }).waitFor();
  await page.locator('.facts > div', { hasText: '排除其他行' }).getByRole('button').click();
  for (const [key, name] of [['filter', '是'], ['filter_column', '订单号'], ['订单号', 'R3'], ['订单号', '确定']])
    await page.locator(`[data-question=${key}]`).getByRole('button', { name }).click();
  await page.getByText('，1 人（户）').waitFor();
}

/** Stations in place of a distance, years of two digits and an operating day; then fares, and a fixed distance. */
async function stationsAtNight(window) {
  const { page } = window;
  const choose = (name) => page.getByRole('button', { name }).click();
  const giveTable = (name, text) => page.setInputFiles('[data-question=table] input', { name, mimeType: '', buffer: Buffer.from(text) });
  await drop(window, 'night.csv', '卡号,流水号,运营日期,进站时间,出站时间,进站站点,出站站点,实收\n7,A1,26/6/4,00:10,00:35,罗湖,老街,3');
  await page.fill('[data-question=operator] input', 'SZMC');
  await page.keyboard.press('Enter');
  await choose('年份在前');
  await choose('04:00');
  await page.locator('[data-question=table]').waitFor();
  await lookAt(window, 'stations');
  await giveTable('ways.csv', 'from,to,km\n罗湖,老街,7.5\n');
  await page.getByText('7.5 公里').first().waitFor();
  await page.getByText('2026-06-05').first().waitFor();
  await choose('进站');
  await choose('按票价');
  await choose('实收');
  await giveTable('fares.csv', 'fare,km\n3,4.5\n');
  for (const name of ['进站站点', '出站站点', '确定']) await page.locator('[data-question=stations]').getByRole('button', { name }).click();
  await page.getByText('4.5 公里').first().waitFor();
  await choose('票价');
  await choose('固定数值');
  await page.fill('[data-question=value] input', '6500');
  await page.keyboard.press('Enter');
  await page.getByText('6.5 公里').first().waitFor();
}

const browser = await openBrowser();
const { address, program, ended } = await startProgram('--lang', 'zh');
try {
  const window = await openPage(browser, address);
  await wrongFiles(window);
  await firstMonth(window);
  await nextMonth(window);
  await unclearDates(window);
  await unclearNumbers(window);
  await statusAndCoordinates(window);
  await stationsAtNight(window);

  const other = await openPage(browser, address, { width: 360 });
  await other.page.getByText('Another window has this page').waitFor();
  await other.context.close();

  assert.deepEqual(window.faults, []);
  await window.context.close();
  assert.deepEqual(await ended, [0, null], 'the program ends with its page');
  assert.deepEqual(readdirSync(uploads), [], 'no file is left');
} catch (error) {
  await keepPictures(browser, pictures ?? folder);
  throw error;
} finally {
  await browser.close();
  program.kill();
}
console.log('import: ok');
