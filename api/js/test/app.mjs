#!/usr/bin/env node
// The built tanji-kit/app without a gateway: the total equals the account's
// allocations and is verified, and rides have proofs. tests/gateway/wallet_app.test.mjs covers the rest.
//     app.mjs DEMO
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { keyOf, open, overFetch, readGrant } from 'tanji-kit';
import { openApp } from 'tanji-kit/app';
import { drawSavings } from 'tanji-kit/picture';

// The shared picture rounds the total as the screens do.
for (const [grams, shown] of [['999', '999 g'], ['2334', '2.33 kg'], ['2335', '2.34 kg'], ['99995', '100 kg'], ['123450', '123.5 kg']]) {
  const lines = [];
  const paper = { fillRect() {}, fillText: (line) => lines.push(line), measureText: () => ({ width: 0 }) };
  drawSavings(paper, { grams, gramsPerKwh: 530.6, language: 'en', from: { en: 'City' }, address: 'https://node.example' });
  assert.equal(lines[2], shown);
}

const [demo] = process.argv.slice(2);
const { api, accounts } = JSON.parse(readFileSync(`${demo}/demo.json`, 'utf8'));
const { account, key } = accounts[2];
const seed = Buffer.from(readFileSync(key, 'utf8').replace(/-----.*-----/g, ''), 'base64').subarray(-32);
let text = JSON.stringify({ seed: seed.toString('hex'), account, ledger: '', outbox: [] });
const store = { get: () => text, set: (next) => (text = next) };
const around = { nodes: [api], policy: readFileSync(`${demo}/policy.txt`, 'utf8'), random: randomBytes, store };
const app = openApp(await open({ ...around, request: overFetch(fetch) }));

const authorization = `Bearer ${readGrant(keyOf(seed), JSON.parse(text).ledger, account, Date.now() + 600_000)}`;
const { data } = await (await fetch(`${api}/v1/accounts/${account}/records?limit=500`, { headers: { authorization } })).json();
const issued = data.reduce((sum, { grams }) => sum + Number(grams), 0);
const verification = { state: 'verified', provenGrams: issued, unproven: null, reason: null };
assert.equal((await app.overview()).totalGrams, issued);
assert.deepEqual((await app.verify()).verification, verification);

const { batch, index } = (await app.rides()).data.flatMap(({ rides }) => rides).find(({ grams }) => grams);
assert.equal((await app.ride(batch, index)).proof.reason, null);
assert.equal((await app.featured()).details, null);
assert.ok((await app.causes()).every(({ lit, windows }) => lit <= windows));

const offline = openApp(await open({ ...around, request: () => Promise.reject(new Error('offline')), patienceMs: 0 }));
assert.deepEqual([offline.last().totalGrams, (await offline.verify()).verification], [issued, verification]);
console.log(`kit: app: ${issued} g from ${data.length} batches are verified, also offline`);
