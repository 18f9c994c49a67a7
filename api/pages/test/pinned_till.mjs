#!/usr/bin/env node
// A till in Chromium that has pinned itself, while its consortium changes, before a demo of four nodes:
//
//     node test/pinned_till.mjs PROGRAMS FOLDER
//
// It keeps selling when a member replaces its node's keys, and when voters leave. After a successor it sells nothing
// until somebody pins the successor's file.
/* global console, fetch, localStorage, process */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { Alliance } from '../../../tests/contract/alliance.mjs';
import { freePorts, startProgram, stopProgram, until } from '../../../tests/end_to_end/story.mjs';
import { openBrowser } from './browser.mjs';
import { Shop, next, openTill, outcomeAt, pin, scan } from './tills.mjs';

const [programs, folder] = process.argv.slice(2);
const alliance = await Alliance.start(programs, folder);
const { url, port } = alliance;
const shop = new Shop(programs, folder, alliance);
const genesis = `${alliance.folder}/genesis.json`;
const governors = ['metro', 'ev', 'wallet', 'registry', 'shop'];
const nodes = [];

const tanjid = (...words) => promisify(execFile)(`${programs}/tanjid`, words.map(String), { cwd: folder });
const local = (number) => `127.0.0.1:${number}`;

/** Initialises a node of this member in the folder `name`, with its API at `api`. */
const init = (name, member, api, ...more) =>
  tanjid('init', '--member', member, '--data-dir', `${folder}/${name}/data`, '--out', name, '--listen', local(api), '--peers', local(api + 1), '--admin', local(api + 2), ...more);

async function start(name, api) {
  const words = [`${programs}/tanjid`, 'start', '-c', `${folder}/${name}/node.toml`, '--set', 'drain.delay_s=0'];
  const isReady = () => fetch(`http://${local(api)}/readyz`).then(({ ok }) => ok, () => false);
  nodes.push(await startProgram(words, `${folder}/${name}.log`, isReady));
}

const decide = (...change) =>
  shop.tanji(shop.keyFile('metro'), 'membership', 'decide', ...change, ...governors.slice(1).flatMap((each) => ['--also-key', shop.keyFile(each)]));

/** Waits until the node's checkpoints are certified by these voters. Returns their policy. */
const votersAre = (expected) =>
  until(async () => {
    const { phase, voters, policy } = (await (await fetch(`${url}/v1/memberships`)).json()).data.at(-1);
    const isFinal = phase === 'final' && `${voters.map(({ node }) => node).sort()}` === expected;
    return isFinal && (await (await fetch(`${url}/log/policy`)).text()) === policy && policy;
  }, `the voters are ${expected}`);

async function sell(till) {
  assert.equal(await scan(till, await shop.reserve()), 'ask', await till.page.innerText('[data-screen]'));
  await till.page.click('[data-sell]');
  const { look, text } = await outcomeAt(till);
  assert.equal(look, 'good', text);
  await next(till);
}

const openUnpinned = (browser) => openTill(browser, url, shop.keyFile('shop'), { keep: true, locale: 'en' });

async function followsNewKeys(till) {
  const api = freePorts(3);
  await init('registry-5', 'registry', api, '--join', 5, '--genesis', genesis, '--address', local(api + 1));
  await decide('--add', 'registry-5/node-5.json', '--remove', '4');
  await start('registry-5', api);
  await votersAre('1,2,3,5');
  await sell(till);
}

/** In the end one founding voter is left, so a till that pins now must go through the changes one by one. */
async function followsLeavingVoters(till, browser) {
  await decide('--remove', '3');
  await votersAre('1,2,5');
  await sell(till);
  await decide('--remove', '2');
  const policy = await votersAre('1,5');
  await sell(till);
  const late = await openUnpinned(browser);
  await sell(late);
  assert.equal(await late.page.evaluate(() => JSON.parse(localStorage['tanji.pin']).policy), policy);
  await late.context.close();
}

async function needsANewPinForASuccessor(till) {
  await tanjid('backup', '--data-dir', `${alliance.folder}/node-1`, '--to', 'backup');
  await Promise.all([alliance.stop(), ...nodes.splice(0).map(stopProgram)]);
  await tanjid('init', '--keys-only', '--member', 'metro', '--address', local(port + 1), '--data-dir', 'second/data', '--out', '.');
  await tanjid('successor', 'plan', '--from', 'backup', '--origin', 'log.example/second', '--reason', 'fire', '--out', 'two.json', 'metro.member.json');
  for (const member of governors) await tanjid('successor', 'sign', 'two.json', '--key', shop.keyFile(member), '--disk-lost');
  await init('second', 'metro', port, '--genesis', 'two.json', '--from', 'backup');
  await start('second', port);
  await until(async () => (await fetch(`${url}/log/checkpoint`)).ok, 'the successor has a certified checkpoint');
  const { ledger } = await (await fetch(`${url}/v1/ledger`)).json();
  const allClear = createHash('sha256').update(`all clear ${ledger} wallet 0`).digest('hex').slice(0, 32);
  await shop.tanji(shop.keyFile('wallet'), 'open', allClear, '--venue');
  await till.page.reload();
  await till.page.waitForSelector('[data-failed=pin]');
  assert.equal(await scan(till, await shop.reserve()), 'bad');
  await next(till);
  await pin(till, { file: `${folder}/two.json` });
  await sell(till);
}

const browser = await openBrowser();
try {
  await shop.publish('Latte');
  const till = await openUnpinned(browser);
  await sell(till);
  await followsNewKeys(till);
  await followsLeavingVoters(till, browser);
  await needsANewPinForASuccessor(till);
  assert.deepEqual(till.faults, []);
  console.log('pinned till: it sold under each membership, and on the successor');
} finally {
  await browser.close();
  await Promise.all([alliance.stop(), ...nodes.map(stopProgram)]);
}
