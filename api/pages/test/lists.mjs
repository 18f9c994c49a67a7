#!/usr/bin/env node
// The list reader follows cursors, also past an empty page, and requests no more than its caller needs.
//
//     node test/lists.mjs FOLDER
/* global console, process */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { readAll, readPages, readUpTo } = await loadParts(`export * from './src/node.ts';`, resolve(process.argv[2], 'lists.mjs'));

const pages = [{ data: [1, 2], next: 'a&b' }, { data: [], next: 'c' }, { data: [3], next: 'd' }, { data: [4], next: null }];
const requests = [];
const get = async (path) => pages[requests.push(path) - 1];

assert.deepEqual(await readAll('list', { state: 'open', owner: null }, get), [1, 2, 3, 4]);
assert.deepEqual(requests.splice(0), ['', '&cursor=a%26b', '&cursor=c', '&cursor=d'].map((end) => `list?state=open&limit=500${end}`));

assert.deepEqual(await readUpTo('list', 3, get), { data: [1, 2, 3], next: 'd' });
assert.deepEqual(requests.splice(0), ['list?limit=3', 'list?limit=1&cursor=a%26b', 'list?limit=1&cursor=c']);

for await (const { data } of readPages('v1/factors', Infinity, get)) if (data.length) break;
assert.deepEqual(requests.splice(0), ['v1/factors?limit=500'], 'the path that build.mjs preloads');

const failsLater = (path) => (path.includes('cursor') ? Promise.reject(new Error('no answer')) : get(path));
await assert.rejects(readAll('list', {}, failsLater), /no answer/, 'a failure gives no partial list');
console.log('lists: ok');
