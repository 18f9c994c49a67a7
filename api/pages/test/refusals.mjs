#!/usr/bin/env node
// Every refusal of a node or gateway has a sentence for people in both languages. The codes are read from the sources.
//
//     node test/refusals.mjs FOLDER
/* global URL, console, process */
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { loadParts } from './parts.mjs';

const { refusalText } = await loadParts("export * from '../js/src/app/refusals.ts';", join(process.argv[2], 'refusals.mjs'));
const root = new URL('../../../', import.meta.url);
const read = (path) => readFileSync(new URL(path, root), 'utf8');
const textOf = (problem) => refusalText(problem, (ms) => `at ${ms}`);

const ofNode = [...read('ledger/base/http_refusals.inc').matchAll(/^TANJI_CODE\((\w+)/gm)].map(([, code]) => ({ code, detail: 'raw' }));
const gateway = readdirSync(new URL('tools/gateway', root), { recursive: true })
  .filter((name) => name.endsWith('.cpp')).map((name) => read(`tools/gateway/${name}`)).join('');
const ofGateway = [...gateway.matchAll(/\b[45]\d\d,\s*"([a-z_]+)",\s*(?:tr\(\s*"([^"]*))?/g)].map(([, code, detail = 'raw']) => ({ code, detail }));
assert.ok(ofNode.length > 150 && ofGateway.length > 150, 'the codes were not found');

const isRaw = (problem) => !/^[A-Z]/.test(textOf(problem).en);
const lacking = new Set([...ofNode, ...ofGateway].filter(isRaw).map(({ code }) => code));
assert.deepEqual([...lacking], [], 'api/js/src/app/refusals.json lacks these codes');

// A gap is filled only if the ledger's sentence of that name has the value.
const rows = JSON.parse(read('api/js/src/app/refusals.json'));
const ledger = read('ledger/base/sentences.inc');
const gapsOf = (text) => (text.match(/\{\w+\}/g) ?? []).sort();
const names = rows.flatMap(([all]) => all.split(' '));
assert.equal(new Set(names).size, names.length, 'a name has two rows');
for (const [name, zh, en] of rows) {
  assert.match(zh, /^\p{Script=Han}/u, name);
  assert.deepEqual(gapsOf(zh), gapsOf(en), name);
  const [given = ''] = new RegExp(`^\\{"${name}",[^]*?"\\},`, 'm').exec(ledger) ?? [];
  assert.deepEqual(gapsOf(en).filter((gap) => gap !== '{detail}' && !given.includes(gap)), [], name);
}

const params = { usable: '17061', needed: '20000', programme: 'city-points' };
const short = textOf({ code: 'insufficient_points', sentence: 'points_short', params, detail: 'usable 17061' });
assert.match(short.en, /needs 20,000, and 17,061 can be used/);
assert.match(textOf({ code: 'offer_cooldown', sentence: 'cooldown', params: { time: '5' } }).zh, /at 5 之后/);
for (const said of Object.values(short)) assert.equal(textOf({ code: 'insufficient_points', detail: said }).en, said);
console.log(`refusals: ${new Set([...ofNode, ...ofGateway].map(({ code }) => code)).size} codes have a sentence`);
