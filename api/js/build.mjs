#!/usr/bin/env node
// Builds dist/: modules for bundlers, browsers and Node.js, and dist/cjs/ for mini-programs.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { build, transform } from 'esbuild';
import { minify } from 'terser';

// From the first mark up to the second one. Constants are marked as free of side effects.
const between = (text, first, last) =>
  text.slice(text.indexOf(first), text.indexOf(last)).replace(/ = (gf\(|new )/g, ' = /* @__PURE__ */ $1');

// tweetnacl lists constants that follow from others. Without them, the kit is 5% smaller: the high halves of
// SHA-512's constants are those of SHA-256, which noble computes, and D2 is twice D.
const textOfNacl = readFileSync('node_modules/tweetnacl/nacl.js', 'utf8');
const numbersIn = (text) => (text.match(/0x\w+/g) ?? []).map(Number);
const [roots, start, doubled] = [/var K = \[[^\]]+\]/, /var iv = new Uint8Array\(\[[^\]]+\]\)/, /D2 = gf\([^)]+\)/];
const [rootHalves, startBytes] = [roots, start].map((table) => numbersIn(textOfNacl.match(table)[0]));
const lowRoots = rootHalves.filter((_half, i) => i % 2);
const startWords = new DataView(Uint8Array.from(startBytes).buffer);
const lowStart = Array.from({ length: 8 }, (_word, i) => startWords.getUint32(8 * i + 4));
// The sum by which noble knows that it has computed them right.
const checkOfRoots = rootHalves
  .filter((_half, i) => i % 2 === 0)
  .reduce((sum, half) => (Math.imul(31, sum) + half) | 0, 0);
const shortNacl = textOfNacl
  .replace(roots, `var K = [${lowRoots}].map((low, i) => new u64(SHA256_K[i], low))`)
  .replace(start, `var iv = new Uint8Array(64);
    [${lowStart}].forEach((low, i) => ts64(iv, 8 * i, new u64(SHA256_IV[i], low)))`)
  .replace(doubled, 'D2 = gf(D.map((limb) => 2 * limb))');

// Bundlers cannot leave out what both libraries tie together: tweetnacl is one object with all its
// functions, and noble's SHA-256 brings streams. So this takes the text of what the kit calls, word for
// word, and leaves the rest to the bundler. The versions are pinned, and the tests run the result.
const cut = {
  'nacl-fast.js': () => [
    "import { SHA256_IV, SHA256_K } from '@noble/hashes/sha2.js';",
    'const nacl = {};',
    between(shortNacl, 'var u64 =', 'nacl.lowlevel ='),
    between(shortNacl, 'function checkArrayTypes', 'nacl.randomBytes ='),
    between(shortNacl, 'nacl.sign = function', 'nacl.sign.open ='),
    between(shortNacl, 'nacl.sign.detached =', 'nacl.sign.keyPair ='),
    'nacl.sign.keyPair = {};',
    between(shortNacl, 'nacl.sign.keyPair.fromSeed =', 'nacl.sign.publicKeyLength ='),
    'export default nacl;',
  ],
  'sha2.js': (folder) => {
    const text = readFileSync(`${folder}/sha2.js`, 'utf8');
    return [
      "import { _primeRoots, SHA256_IV } from './_md.js';",
      'export { SHA256_IV };',
      `export const SHA256_K = _primeRoots(new Int32Array(80), Math.cbrt, ${checkOfRoots});`,
      between(text, 'function setBig32', 'function sha256HashOneShot'),
      'export const sha256 = (bytes) => sha256OneShotCore(',
      '  bytes, bytes.length, SHA256_IV, 32, new Int32Array(16), new Int32Array(8));',
    ];
  },
};

const smallLibraries = {
  name: 'small-libraries',
  setup(builder) {
    builder.onLoad({ filter: /(tweetnacl.nacl-fast|noble.hashes.sha2)\.js$/ }, ({ path }) => {
      const [, folder, file] = /^(.*)[/\\](.*)$/.exec(path);
      return { contents: cut[file](folder).join('\n') };
    });
  },
};

// This part stays readable. In what is bundled, its names are those of the file around it.
const { code: refusal } = await transform(readFileSync('src/refusal.ts', 'utf8'), {
  ...{ loader: 'ts', target: 'es2018', charset: 'utf8' },
});
const readable = refusal.replace(/^export /gm, '');
const refusals = {
  name: 'refusals',
  setup(builder) {
    const contents = 'const a = Refusal, b = refuse; export { a as Refusal, b as refuse };';
    builder.onLoad({ filter: /refusal\.ts$/ }, () => ({ contents }));
  },
};

const common = {
  ...{ bundle: true, minify: true, target: 'es2018', legalComments: 'none', logLevel: 'warning' },
};
const entryPoints = {
  ...{ index: 'src/index.ts', app: 'src/app.ts', service: 'src/service.ts', proof: 'src/proof/verify.ts' },
  ...{ compact: 'src/compact.ts', picture: 'src/picture.ts', sender: 'src/sender.ts' },
};
const kit = { ...common, entryPoints, plugins: [smallLibraries, refusals] };
const vouchers = { ...common, entryPoints: ['src/vouchers.ts'], plugins: [refusals], alias: { tweetnacl: 'tweetnacl/nacl.js' } };

rmSync('dist', { recursive: true, force: true });
await build({ ...kit, format: 'esm', outdir: 'dist' });
await build({ ...vouchers, format: 'esm', outdir: 'dist' });

mkdirSync('dist/cjs');
for (const file of ['index.js', 'app.js', 'service.js', 'proof.js', 'compact.js', 'picture.js', 'sender.js', 'vouchers.js']) {
  const bundled = readFileSync(`dist/${file}`, 'utf8');
  const how = { module: true, ecma: 2018, compress: { passes: 3, sequences: false, keep_fargs: false, unsafe_arrows: true }, format: { max_line_len: 6000 } };
  const { code: rest } = await minify(bundled, how);
  const code = /\bRefusal\b/.test(rest) ? readable + rest : rest;
  writeFileSync(`dist/${file}`, code);
  // Hosts of mini-programs want CommonJS. The same file with other exports is the smallest.
  const exported = (_all, names) => `module.exports={${names.replace(/([\w$]+) as (\w+)/g, '$2:$1')}};`;
  const script = code.replace(/export\{(.*)\};\s*$/, exported);
  writeFileSync(`dist/cjs/${file}`, `"use strict";${script}`);
}
writeFileSync('dist/cjs/package.json', '{"type":"commonjs"}\n');

const licences = ['tweetnacl', '@noble/hashes', 'qr'].map(
  (name) => `${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8')}`,
);
writeFileSync('dist/LICENSES.txt', licences.join('\n'));
