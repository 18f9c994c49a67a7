#!/usr/bin/env node
// At any width, prettier_htm.mjs gives a template that htm renders as before, and that a second
// run leaves alone.
/* global console */
import assert from 'node:assert/strict';
import htm from 'htm';
import { format } from 'prettier';
import * as plugin from '../prettier_htm.mjs';

const samples = [
  '<p>${1} ${2}</p>',
  '<p>${1}\n  ${2}</p>',
  '<p>共${1}条，\n<b>已核证</b>\u3000<i> kg </i>\u00a0</p>',
  ' ${1} · <a href="#">two  spaces\n    and a line</a> ',
  '<pre>${1}\n</pre><textarea rows=3></textarea><pre> a\n  b</pre>',
  '<${1} ...${{ a: 2 }} on class="a  b\n c-${3}" title=\'1 > "0"\' to=${4}/><${5}>${6}<//>',
  '<ul>${1 && html`<li>${2} </li>`}${0 || html` <br/>`}</ul>',
  '<b>\\u00a0${1}</b>',
  '<b><!-- a > b -->${1}</b>',
];

const render = (source) => new Function('html', `return ${source}`)(htm.bind((...node) => node));
const formatted = (source, printWidth) =>
  format(source, { parser: 'typescript', plugins: [plugin], printWidth });

for (const sample of samples) {
  const source = `html\`${sample}\``;
  for (const width of [1, 10, 20, 40, 100]) {
    const result = await formatted(source, width);
    assert.deepEqual(render(result), render(source), result);
    assert.equal(await formatted(result, width), result);
  }
}
assert.equal(
  await formatted('html`<p><b>${one} ${two}</b><br/></p>`', 24),
  'html`<p>\n  <b>${one} ${two}</b>\n  <br />\n</p>`;\n',
);
console.log(`templates: formatting keeps what ${samples.length} samples render`);
