#!/usr/bin/env node
// The sample of a back end tells each user once what happened, though it is killed in between and its first
// node does not answer.
//     notices.mjs DEMO_FOLDER BUILD
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, linkSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until as poll } from '../../../tests/end_to_end/story.mjs';
import { cosign, keyOf, open, overFetch } from 'tanji-kit';

const [demo, build] = process.argv.slice(2);
const { api } = JSON.parse(readFileSync(join(demo, 'demo.json'), 'utf8'));
const keyFile = join(demo, 'keys/wallet.key');
const pem = readFileSync(keyFile, 'utf8').replace(/-----.*-----/g, '');
const operator = keyOf(new Uint8Array(Buffer.from(pem, 'base64').subarray(-32)));
const place = join(demo, 'notices-place.txt');
let said = '';

const until = (holds) => poll(holds, () => `${holds}; the back end said:\n${said}`);

function start() {
  const sample = `${import.meta.dirname}/../sample/notices.mjs`;
  const backend = spawn(process.execPath, [sample, keyFile, 'wallet', place, 'http://127.0.0.1:1', api]);
  backend.stdout.on('data', (data) => (said += data));
  return backend;
}

/** A new account whose holder freezes it. */
async function frozenAccount() {
  let text = null;
  const wallet = await open({
    ...{ nodes: [api], policy: readFileSync(join(demo, 'policy.txt'), 'utf8') },
    ...{ request: overFetch(fetch), random: randomBytes, store: { get: () => text, set: (next) => (text = next) } },
  });
  await wallet.create((envelope) => cosign(envelope, operator));
  await wallet.freeze();
  return wallet.account();
}

/** Whether the saved cursor is past the account's notice. It asks with a grant of the command line. */
async function hasSaved(account) {
  const grant = execFileSync(join(build, 'tanji'), ['grant', 'wallet', '--key', keyFile, '--node', api], { encoding: 'utf8' });
  const headers = { Authorization: `Bearer ${grant.trim()}` };
  const answer = await fetch(`${api}/v1/notices?after=${readFileSync(place, 'utf8')}`, { headers });
  const text = await answer.text();
  assert.equal(answer.status, 200, text);
  return !text.includes(account);
}

const first = start();
await until(() => existsSync(place));
linkSync(place, `${place}.first`);
const began = readFileSync(`${place}.first`, 'utf8');
const accounts = [await frozenAccount()];
await until(() => said.includes(accounts[0]) && hasSaved(accounts[0]));
first.kill('SIGKILL');
accounts.push(await frozenAccount());
const second = start();
accounts.push(await frozenAccount());
await until(() => accounts.every((account) => said.includes(account)));
second.kill('SIGKILL');
assert.equal(readFileSync(`${place}.first`, 'utf8'), began, 'a crash could empty a file that is written in place');

const lines = said.split('\n').filter((line) => accounts.some((account) => line.includes(account)));
assert.equal(lines.length, accounts.length, `told more than once:\n${said}`);
assert.ok(lines.every((line) => line.includes('冻结') && line.includes('frozen')), said);
console.log(`kit: notices: ${lines.length} users were told, each once`);
