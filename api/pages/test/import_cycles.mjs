#!/usr/bin/env node
// No file of the office imports itself through others. Imports of types count too: they vanish from the bundle, but
// a reader still has to know all files of a cycle to understand one.
//
//     node test/import_cycles.mjs
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { URL, fileURLToPath } from 'node:url';

const office = fileURLToPath(new URL('../src/office', import.meta.url));
const files = readdirSync(office, { recursive: true }).filter((name) => name.endsWith('.ts'));

/** @type {(file: string) => string[]} */
const importsOf = (file) =>
  [...readFileSync(join(office, file), 'utf8').matchAll(/(?:from |import[ (])'(\.[^']*)\.js'/g)]
    .map(([, path]) => join(dirname(file), `${path}.ts`))
    .filter((path) => files.includes(path));

const visited = new Set();

/** @type {(file: string, importers: string[]) => string[]} */
function cyclesFrom(file, importers) {
  if (importers.includes(file)) return [[...importers.slice(importers.indexOf(file)), file].join(' → ')];
  if (visited.has(file)) return [];
  visited.add(file);
  return importsOf(file).flatMap((each) => cyclesFrom(each, [...importers, file]));
}

assert.ok(files.flatMap(importsOf).length > files.length, 'the pattern no longer finds the imports');
assert.deepEqual(files.flatMap((file) => cyclesFrom(file, [])), []);
