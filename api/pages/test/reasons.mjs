#!/usr/bin/env node
// Every reason for which a check can fail, in the SDK or in the pages, has a Chinese translation. The reasons are
// read from the sources: the second argument of `must` and `fail`, and whatever is named `why`.
//
//     node test/reasons.mjs FOLDER
/* global console, process */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import * as ts from 'typescript/ast';
import { API } from 'typescript/sync';
import { loadParts } from './parts.mjs';

const { checkReason } = await loadParts("export * from './src/proof/checks.ts';", join(process.argv[2], 'checks.mjs'), 'zh');

using compiler = new API();

function reasonsIn(file) {
  const nodes = [compiler.createSourceFileFromFile(file).sourceFile];
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child));
  const valuesOf = (name) => nodes.filter((node) => node.name?.text === name).map((node) => node.initializer);
  const textsOf = (node) => {
    if (!node) return [];
    if (ts.isIdentifier(node)) return valuesOf(node.text).filter((value) => value && !ts.isIdentifier(value)).flatMap(textsOf);
    if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(textsOf);
    if (ts.isTemplateExpression(node)) return [[node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('X')];
    return ts.isStringLiteralLikeNode(node) && node.text ? [node.text] : [];
  };
  const calls = nodes.filter((node) => ts.isCallExpression(node) && ['must', 'fail'].includes(node.expression.text));
  return [...calls.map((call) => call.arguments[1]), ...valuesOf('why')].flatMap(textsOf);
}

const files = globSync(`${import.meta.dirname}/../../{pages,js}/src/**/*.ts`);
const reasons = [...new Set(files.flatMap(reasonsIn))].filter((why) => why !== 'X'); // X stands for a value
assert.ok(reasons.length > 70, `only ${reasons.length} reasons were found`);
assert.deepEqual(reasons.filter((why) => !/\p{Script=Han}/u.test(checkReason({ why }))), []);
console.log(`reasons: all ${reasons.length} are translated`);
