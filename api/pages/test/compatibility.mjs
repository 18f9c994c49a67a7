#!/usr/bin/env node
// Shipped styles and scripts use only what the oldest browsers have, according to MDN's data:
//
//     node test/compatibility.mjs DIST
//
// Styles are checked as shipped. Our scripts, with the SDK, are checked by their types. The bundles, which include the
// libraries, are checked for syntax and built-ins. Each check must first find what a sample hides.
/* global console, process, URL */
import assert from 'node:assert/strict';
import { globSync, readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Linter } from 'eslint';
import esx from 'eslint-plugin-es-x';
import postcss from 'postcss';
import * as ts from 'typescript/ast';
import { createFileSystemLayer } from 'typescript/fs';
import { API } from 'typescript/sync';
import { oldest } from '../oldest_browsers.mjs';

const { api, css, javascript: { builtins } } = createRequire(import.meta.url)('@mdn/browser-compat-data');
const here = fileURLToPath(new URL('..', import.meta.url));
const read = (path) => readFileSync(path, 'utf8');

/** Styles without which a page is only plainer. */
const optionalStyles = [
  ...['accent-color', 'aspect-ratio', 'container-type', 'scrollbar-width', 'text-wrap', 'text-decoration-thickness', 'text-underline-offset'],
  ...['cursor: default', 'cursor: pointer', 'font-family: ui-monospace', 'user-select: all', ':focus-visible'],
  ...['@page', 'size', 'break-after: avoid', 'print-color-adjust: exact'],
  'overflow-wrap: anywhere', // `break-word` applies
  ':backdrop', // the polyfill has an element for it
  ...['place-self: start', 'place-self: end'], // only in grids, where they work
];

/** What src/polyfills/ adds, and what is only used after a test for it. */
const providedFunctions = [
  ...['Array.at', 'Array.findLast', 'Array.findLastIndex', 'Object.hasOwn', 'AbortSignal.timeout', 'Blob.arrayBuffer', 'Blob.stream', 'Blob.text'],
  ...['HTMLDialogElement.close', 'HTMLDialogElement.open', 'HTMLDialogElement.showModal'],
  ...['DateTimeFormat.formatRange', 'Navigator.canShare', 'Navigator.share', 'Navigator.vibrate', 'NavigatorStorage.storage', 'StorageManager.persist'],
];

/** The same for the rules of es-x, and the parts of ES2021 that the oldest browsers have. */
const providedRules = [
  ...['array-prototype-at', 'string-prototype-at', 'array-prototype-findlast-findlastindex', 'object-hasown'],
  ...['logical-assignment-operators', 'string-prototype-replaceall'],
  'uint8array-prototype-tobase64', // qr tests for it
];

/** `prefixed`: the vendor prefixes under which the feature is given as well. */
function isMissing(feature, prefixed = []) {
  const has = (version) => (entry) =>
    !entry.flags && !entry.alternative_name && (!entry.prefix || prefixed.includes(entry.prefix)) &&
    parseFloat(`${entry.version_added}`.replace('≤', '')) <= version && !(parseFloat(entry.version_removed) <= version);
  const support = feature?.__compat?.support;
  return Boolean(support) && Object.entries(oldest).some(([name, version]) => ![support[name]].flat().some(has(version)));
}

// --- Styles ---

const functions = { ...css.types, ...css.types.color, ...css.types.gradient };
const units = [
  [/\d[dsl]v(h|w|i|b|min|max)\b/, css.types.length.viewport_percentage_units_dynamic],
  [/\dcq(h|w|i|b|min|max)\b/, css.types.length.container_query_length_units],
  [/\dr?lh\b/, css.types.length.lh],
];
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, name]) => name);

const hasMargins = (rule) => Boolean(rule.next()?.params?.includes('-webkit-touch-callout'));

function missingInDeclaration({ prop, value, parent }) {
  const property = css.properties[prop];
  const prefixed = parent.some((each) => each.prop === `-webkit-${prop}`) ? ['-webkit-'] : [];
  if (isMissing(property, prefixed)) return [prop];
  const isFlex = parent.some((each) => each.prop === 'display' && each.value.endsWith('flex'));
  const isMissingWord = (word) => isMissing(property?.[word]) || (isFlex && isMissing(property?.context_flex?.[`${word}_in_flex`]));
  return [
    ...(isFlex && isMissing(property?.flex_context) && !hasMargins(parent) ? [`${prop} of a flex box`] : []),
    ...value.split(/[ ,]/).filter(isMissingWord).map((word) => `${prop}: ${word}`),
    ...matches(value, /([\w-]+)\(/g).filter((name) => isMissing(functions[name])).map((name) => `${name}()`),
    ...units.filter(([form, feature]) => form.test(value) && isMissing(feature)).map(([form]) => value.match(form)[0].slice(1)),
  ];
}

const missingInSelector = (selector) => [
  ...matches(selector, /:([a-z][\w-]*)/g).filter((name) => isMissing(css.selectors[name])).map((name) => `:${name}`),
  ...(/:not\((\[[^\]]*\]|[^()[])*?[ ,>+~]/.test(selector) ? [':not(list)'] : []),
];

const isGuarded = (node) => Boolean(node) && ((node.name === 'supports' && !node.params.startsWith('not')) || isGuarded(node.parent));

function checkStyles(text) {
  const found = [];
  const hasTwin = text.includes('csstools-has-');
  postcss.parse(text).walk((node) => {
    if (isGuarded(node)) return;
    const note = (names, where) => found.push(...names.filter((name) => !optionalStyles.includes(name)).map((name) => `${name} in ${where}`));
    if (node.type === 'atrule' && isMissing(css['at-rules'][node.name])) note([`@${node.name}`], node.params);
    if (node.type === 'atrule' && /[<>]/.test(node.params)) note(['a range'], node.params);
    if (node.type === 'rule') {
      const missing = node.selectors.map(missingInSelector);
      note(missing.flat().filter((name) => name !== ':has' || !hasTwin), node.selector);
      // One unknown selector makes a browser drop the whole list.
      if (new Set(missing.map((names) => names.length > 0)).size > 1) note(['a mixed list'], node.selector);
    }
    if (node.type === 'decl') {
      // A value with var() replaces the one before it even if it is invalid.
      const earlier = node.parent.nodes.slice(0, node.parent.index(node));
      const hasFallback = !/var\(/.test(node.value) && !node.variable && earlier.some(({ prop }) => prop === node.prop);
      if (!hasFallback) note(missingInDeclaration(node), `${node.parent.selector} { ${node} }`);
    }
  });
  return found;
}

// --- Our scripts ---

/** MDN's entry for a member. TypeScript declares many in mixins, which MDN lists under the classes that have them. */
function memberOf(declared, name) {
  const owner = declared.replace(/^Readonly|Constructor$/g, '').replace(/^(Big)?(Ui|I)nt\d+\w*Array$|^Float\d+Array$/, 'TypedArray').replace('IteratorObject', 'Iterator');
  const [, formatter] = /^(\w+?)Options$/.exec(owner) ?? [];
  const option = builtins.Intl[formatter]?.[formatter]?.options_parameter?.[`options_${name}_parameter`];
  const own = builtins[owner] ?? builtins.Intl[owner] ?? api[owner];
  const isMixin = /^(ParentNode|ChildNode|ARIA|HTMLOr|Animatable|Body|Navigator|Window)/.test(owner);
  const classes = own ? [own] : isMixin ? [api.Element, api.HTMLElement, api.Response, api.Navigator, api.Window] : [];
  return option ?? classes.map((each) => each[name] ?? each[`${name}_static`]).find(Boolean);
}

/** The identifiers below a node, except those in types. */
function identifiersIn(node, found = []) {
  if (ts.isIdentifier(node)) found.push(node);
  if (!ts.isTypeNode(node)) node.forEachChild((child) => void identifiersIn(child, found));
  return found;
}

function checkSources(sample) {
  using compiler = new API();
  const { options, fileNames } = compiler.parseConfigFile(`${here}tsconfig.json`);
  const snapshot = compiler.createSnapshot({
    fileSystem: createFileSystemLayer([[`${here}sample.ts`, sample]]),
    createPrograms: [{ rootFiles: [...fileNames, ...globSync(`${here}../js/src/**/*.ts`), `${here}sample.ts`], compilerOptions: options }],
  });
  const [{ program, checker }] = snapshot.getProjects();

  /** In an object's literal or pattern, a name's own symbol is local: the member is that of the object's type. */
  function symbolOf(node, own) {
    const { parent, text } = node;
    if (parent.name === node && ts.isObjectLiteralExpression(parent.parent)) return checker.getContextualType(parent.parent)?.getNonNullableType().getProperty(text);
    if (ts.isBindingElement(parent) && ts.isObjectBindingPattern(parent.parent)) return checker.getTypeAtLocation(parent.parent).getProperty(text);
    return own;
  }

  function missingAt(node, own) {
    const declaration = symbolOf(node, own)?.declarations.find(({ path }) => program.getSourceFileMetadataByPath(path).isDefaultLibrary)?.resolve();
    if (!declaration) return [];
    const owner = ts.findAncestor(declaration.parent, (each) => Boolean(each.name))?.name.text;
    const feature = owner ? memberOf(owner, node.text) : (builtins[node.text] ?? api[node.text] ?? api.Window[node.text] ?? api[`${node.text}_static`]);
    const name = owner ? `${owner.replace(/^Readonly|Constructor$/g, '')}.${node.text}` : node.text;
    return isMissing(feature) && !providedFunctions.includes(name) ? [name] : [];
  }

  return program.getSourceFileNames().filter((file) => !/\.d\.[cm]?ts$/.test(file)).flatMap((file) => {
    const nodes = identifiersIn(program.getSourceFile(file));
    const symbols = checker.getSymbolAtLocation(nodes); // one request, because the compiler is another process
    return [...new Set(nodes.flatMap((node, n) => missingAt(node, symbols[n])))].map((name) => `${name} in ${file.replace(here, '')}`);
  });
}

// --- The bundles ---

/** marked tests for lookbehinds, and has other patterns without them. */
const guardedLookbehinds = /"\(\?<=1\)\(\?<!1\)"|\?"\(\?<![^"]*":/g;
const restOfLiteral = ':matches([init.type=ArrayExpression], [right.type=ArrayExpression]) > ArrayPattern > RestElement';

function checkBundle(text) {
  const { rules } = esx.configs['flat/restrict-to-es2020'];
  const wanted = { ...rules, 'es-x/no-regexp-lookbehind-assertions': 'error', 'no-restricted-syntax': ['error', restOfLiteral] };
  for (const name of providedRules) wanted[`es-x/no-${name}`] = 'off';
  const config = { plugins: { 'es-x': esx }, rules: wanted, settings: { 'es-x': { aggressive: true } } };
  // Without types, the methods of iterators, sets and buffers look like those of arrays and of our own objects.
  for (const name of Object.keys(wanted)) if (/no-(iterator|set|arraybuffer)-prototype/.test(name)) wanted[name] = 'off';
  const found = new Linter().verify(text, [config]).map(({ ruleId, message }) => ruleId ?? message);
  // A pattern can also be put together at run time.
  return [...new Set([...found, ...(/\(\?<[=!]/.test(text.replace(guardedLookbehinds, '')) ? ['a lookbehind'] : [])])];
}

const sampleStyles = [
  ...['a{color:light-dark(red,blue)}', 'a{color:color-mix(in srgb,red,blue)}', 'a{inset:0}', 'a{height:1dvh}', 'a:has(b){top:0}'],
  ...[':is(a,b){top:0}', 'a:not(.b,.c){top:0}', 'a,b:focus-visible{top:0}', '@layer a{}', 'a{top:0;top:calc(1cqi*var(--a))}'],
  ...['a{display:flex;align-items:end}', 'a{display:flex;gap:1px}'],
];
for (const sample of sampleStyles) assert.notDeepEqual(checkStyles(sample), [], sample);
for (const sample of ['/(?<=a)b/', 'class A { static {} }', 'a.toSorted()', 'await 1', 'let [a, ...b] = [1, 2]']) assert.notDeepEqual(checkBundle(sample), [], sample);
const sampleCalls = [
  ...['structuredClone(1)', '[1].toSorted()', 'new BigInt64Array(1)', 'new DataView(new ArrayBuffer(8)).getBigInt64(0)'],
  ...['document.head.checkVisibility()', 'document.head.role', 'crypto.randomUUID()', 'AbortSignal.any([])', 'new Intl.Segmenter()'],
  "new Intl.DateTimeFormat('en', { dateStyle: 'long' })",
];
const inSources = checkSources(sampleCalls.join(';'));
const isSample = (fault) => fault.endsWith(' sample.ts');
assert.equal(inSources.filter(isSample).length, sampleCalls.length, `${inSources.filter(isSample)}`);

const [dist] = process.argv.slice(2);
const shipped = readdirSync(dist, { recursive: true }).map((name) => `${dist}/${name}`);
const embedded = ['demo/guide.css', 'tanji/check/form.css'].map((name) => `${here}../../tools/cmd/${name}`);
const faults = inSources.filter((fault) => !isSample(fault));
// tanji.html has the code of the other files once more.
for (const path of [...shipped, ...embedded].filter((each) => /\.(css|js)$|(import|office).index\.html$/.test(each))) {
  const text = read(path);
  const partOf = (end, tag) => (path.endsWith(end) ? text : (new RegExp(`<${tag}>(.*)</${tag}>`, 's').exec(path.endsWith('.html') ? text : '')?.[1] ?? ''));
  const found = [...checkStyles(partOf('.css', 'style')), ...checkBundle(partOf('.js', 'script'))];
  faults.push(...found.map((fault) => `${path.split('/').at(-1)}: ${fault}`));
}
faults.forEach((fault) => console.log(fault));
assert.equal(faults.length, 0, `the oldest browsers lack these: ${JSON.stringify(oldest)}`);
console.log('compatibility: ok');
