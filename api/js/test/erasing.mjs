#!/usr/bin/env node
// Somebody erases what it did: its history is gone, and its points and the coffee that waits for it are not.
// While the account is frozen, it learns why it cannot.
//     erasing.mjs DEMO BUILD
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { open, overFetch } from 'tanji-kit';

const [demo, build] = process.argv.slice(2);
const weekMs = 7 * 86_400_000;

async function openWallet(n) {
  const { api, accounts } = JSON.parse(readFileSync(join(demo, 'demo.json'), 'utf8'));
  const { account, key } = accounts[n];
  const pem = readFileSync(key, 'utf8').replace(/-----.*-----/g, '');
  const seed = Buffer.from(pem, 'base64').subarray(-32).toString('hex');
  let text = JSON.stringify({ seed, account, ledger: '', outbox: [] });
  const store = { get: () => text, set: (next) => (text = next) };
  const policy = readFileSync(join(demo, 'policy.txt'), 'utf8');
  return open({ nodes: [api], policy, request: overFetch(fetch), random: randomBytes, store });
}

const confirm = (code) => {
  const { api } = JSON.parse(readFileSync(join(demo, 'demo.json'), 'utf8'));
  execFileSync(join(build, 'tanji'), ['confirm', code, '--key', join(demo, 'keys/shop.key'), '--node', api, '-y']);
};

const wallet = await openWallet(0);
const coffee = (await wallet.offers()).find(({ offer }) => offer === 'shop.coffee');
const purchase = await wallet.buy(coffee);
const before = await wallet.home();
assert.ok((await wallet.history()).data.length > 1);
assert.equal(await wallet.erasure(), null);

const goneBy = await wallet.erase();
while (!(await wallet.erasure()).texts) await sleep(50); // a busy node takes some blocks
const { asked_at: asked } = await wallet.erasure();
assert.ok(goneBy > asked && goneBy <= asked + weekMs, `asked at ${asked}, and gone by ${goneBy}`);
assert.deepEqual((await wallet.history()).data, []);
// A purchase that can still be confirmed or refunded stays: its voucher's code is not lost.
assert.ok((await wallet.orders()).data.some(({ offer }) => offer === coffee.offer));
const after = await wallet.home();
assert.deepEqual([after.points, after.credits], [before.points, before.credits]);
assert.deepEqual(wallet.codes().map(({ code }) => code), [purchase.code]);
confirm(purchase.code);
assert.equal((await purchase.done()).state, 'confirmed');

const frozen = await openWallet(1);
await frozen.freeze();
await assert.rejects(frozen.erase(), { code: 'account_frozen' });
assert.ok((await frozen.history()).data.length > 0);
console.log('kit: erasing: the history is gone, and the balance and an open purchase are not');
