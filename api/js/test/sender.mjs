#!/usr/bin/env node
// A custodian's back end sends many commands at once. It signs them once, and each has its own receipt or refusal. It
// believes no node without that receipt.
//     sender.mjs DEMO
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cosign, verifyFile, verifySignature } from 'tanji-kit';
import { verifyCompact } from 'tanji-kit/compact';
import { keyOf, openSender, overFetch } from 'tanji-kit/sender';

/** @typedef {import('tanji-kit/sender').Sender} Sender */

const [demo] = process.argv.slice(2);

/**
 * The sender of a member. `posts` are the paths to which it has sent something.
 * @param {string} folder
 * @param {string} member
 * @param {(reply: string, path: string) => string} [change] what happens to replies on their way
 */
async function backEnd(folder, member, change = (reply) => reply) {
  const { api } = JSON.parse(readFileSync(join(folder, 'demo.json'), 'utf8'));
  const pem = readFileSync(join(folder, `keys/${member}.key`), 'utf8').replace(/-----.*-----/g, '');
  const key = keyOf(new Uint8Array(Buffer.from(pem, 'base64').subarray(-32)));
  const { ledger } = await (await fetch(`${api}/v1/ledger`)).json();
  /** @type {string[]} */
  const posts = [];
  /** @type {import('tanji-kit').Request} */
  const request = async (method, url, headers, body) => {
    if (method === 'POST') posts.push(new URL(url).pathname);
    const answer = await overFetch(fetch)(method, url, headers, body);
    return { ...answer, body: change(answer.body, new URL(url).pathname) };
  };
  const policy = readFileSync(join(folder, 'policy.txt'), 'utf8');
  /** @param {object} receipt */
  const verify = (receipt) => verifyFile(JSON.stringify(receipt), policy, verifySignature, [key.publicKey]);
  const sender = await openSender({ nodes: [api], ledger, key, request, random: randomBytes });
  return { sender, posts, verify };
}

/**
 * @param {Sender} sender
 * @param {string[]} [keys]
 */
const opening = (sender, account = randomBytes(16).toString('hex'), keys = []) =>
  sender.command('account.open', { account, kind: 'user', keys, owner: null });

/**
 * The outcome or the refusal of each command.
 * @param {Sender} sender
 * @param {string[]} commands
 */
const sendAll = (sender, commands) => Promise.all(commands.map((each) => sender.send(each).catch((fault) => fault)));

const { sender, posts, verify } = await backEnd(demo, 'wallet');
const holder = keyOf(randomBytes(32));
const holderKeys = [Buffer.from(holder.publicKey).toString('base64')];
const first = await sender.send(await opening(sender));
assert.deepEqual(posts.splice(0), ['/v1/commands'], 'one command needs no group');

const commands = [
  await opening(sender),
  await opening(sender, first.result.account),
  cosign(await opening(sender, undefined, holderKeys), holder),
  await sender.command('offer.close', { offer: 'shop.coffee' }),
  await sender.command('role.end', { member: 'shop', role: 'merchant', scope: [] }),
];
const [opened, exists, withKey, foreign, decision] = await sendAll(sender, commands);
assert.deepEqual(posts.splice(0), ['/v1/groups', '/v1/commands'], 'the decision is sent again alone');
assert.deepEqual([opened.outcome, exists.code, withKey.outcome], ['applied', 'account_exists', 'applied']);
assert.equal(decision.problem.outcome.outcome, 'refused');

// A sealed leaf has the signature in a part of its receipt, an open one in the leaf.
const [proven] = verify(opened.receipt).receipts;
assert.deepEqual(proven.parts[0].envelope.signatures.map(({ group }) => group.count), [commands.length]);
const { ok, leaf } = verify(foreign.problem.outcome.receipt);
assert.ok(ok && leaf.groups[0].index === 3);
opened.receipt.parts[0].envelope.signatures[0].group.index = 1;
assert.ok(!verify(opened.receipt).ok);

const repeated = await sendAll(sender, [commands[0], await opening(sender), '{"payload":"?","signatures":[]}']);
assert.deepEqual(repeated.map(({ replayed, code }) => code ?? replayed), [true, false, 'command_malformed']);

// Only the command that a node wants later is sent again.
const later = { status: 503, body: { code: 'outcome_unknown', retryable: true, retry_after_s: 0.01 } };
const busy = await backEnd(demo, 'wallet', (reply, path) =>
  path === '/v1/groups' ? JSON.stringify({ answers: [JSON.parse(reply).answers[0], later] }) : reply,
);
const both = await sendAll(busy.sender, [await opening(sender), await opening(sender)]);
assert.deepEqual(both.map(({ replayed }) => replayed), [false, true]);
assert.deepEqual(busy.posts, ['/v1/groups', '/v1/commands']);

// A node answers with the reply to an earlier command, or calls a refusal a success.
const replaying = await backEnd(demo, 'wallet', (reply, path) => (path === '/v1/commands' ? JSON.stringify(first) : reply));
await assert.rejects(replaying.sender.send(await opening(sender)), { code: 'outcome_unknown', isPending: true });
const praising = await backEnd(demo, 'wallet', (reply, path) => {
  if (path !== '/v1/groups') return reply;
  const answers = JSON.parse(reply).answers.map(({ body }) => ({ status: 200, body: { ...body.outcome, outcome: 'applied' } }));
  return JSON.stringify({ answers });
});
const twice = await sendAll(praising.sender, [commands[1], commands[1]]);
assert.deepEqual(twice.map(({ code }) => code), ['account_exists', 'account_exists']);

// After an unknown outcome, a refusal counts only with its receipt.
const lie = { status: 403, body: { code: 'key_unknown', retryable: false } };
const lies = [later, lie];
const refusing = await backEnd(demo, 'wallet', (reply, path) => {
  const told = path === '/v1/groups' && lies.shift();
  return told ? JSON.stringify({ answers: [told, told] }) : reply;
});
const settled = await sendAll(refusing.sender, [await opening(sender), commands[1]]);
assert.deepEqual(settled.map(({ outcome, code }) => code ?? outcome), ['applied', 'account_exists']);
assert.deepEqual(lies, []);

// It shows another ledger, or voters of its own choice.
for (const [lied, from, to] of [['/v1/genesis', 'tanji.example', 'other.example'], ['/log/policy', /^quorum .*/m, 'quorum metro']]) {
  const opened = backEnd(demo, 'wallet', (reply, path) => (path === lied ? reply.replace(from, to) : reply));
  await assert.rejects(opened, { code: 'wrong_ledger' });
}

// The code of a retirement that was signed in a group, as the C++ tests make it. Metro's seed is 32 times `F`.
/** @param {string} name */
const golden = (name) => readFileSync(new URL(`../../../tests/golden/proof/${name}`, import.meta.url), 'utf8');
const metro = keyOf(new Uint8Array(Buffer.alloc(32, 'F')));
const printed = verifyCompact(golden('group_compact.txt'), golden('policy.txt'), verifySignature, [metro.publicKey]);
assert.ok(printed.ok && printed.leaf.signers[0] === metro.id, JSON.stringify(printed.checks));
console.log('kit: sender: one signature for a group, and no success without a receipt');
