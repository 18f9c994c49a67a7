#!/usr/bin/env node
// The codes of certificates in tests/golden/proof/compact.json, which the C++ tests read, too: in
// Node.js, and in a sandbox without what mini-programs may lack.
import assert from 'node:assert/strict';
import { createPublicKey, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import vm from 'node:vm';
import { build } from 'esbuild';

const here = import.meta.dirname;
const read = (path) => readFileSync(join(here, '../../..', path), 'utf8');
const { policy, good, bad } = JSON.parse(read('tests/golden/proof/compact.json'));

const { outputFiles } = await build({
  ...{ entryPoints: [join(here, '../src/compact.ts')], bundle: true, write: false },
  ...{ format: 'iife', globalName: 'kit', target: 'es2018' },
});
const code = `${outputFiles[0].text}; kit`;

const verifySignature = (message, signature, key) => {
  const x = Buffer.from(key).toString('base64url');
  const jwk = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
  return verify(null, message, jwk, signature);
};

function test({ verifyCompact, withName, isCompact }) {
  const check = (text) => verifyCompact(text, policy, verifySignature);
  for (const { what, text, name, leaf } of good) {
    const verdict = check(text);
    assert.ok(verdict.ok, `${what}: ${JSON.stringify(verdict.checks)}`);
    assert.equal(JSON.stringify(verdict.leaf), leaf);
    assert.equal(verdict.name, name);
    assert.ok(isCompact(text) && check(text.replace(/.{72}/g, '$&\r\n')).ok);
  }
  for (const { what, text } of bad) {
    const { ok, checks, name } = check(text);
    assert.ok(!ok && checks.some((each) => !each.ok && each.why) && !name, what);
  }
  const [unnamed, named] = good;
  assert.equal(withName(unnamed.text, named.name, '35'.repeat(16)), named.text);
  assert.throws(() => withName(named.text, named.name, '35'.repeat(16)));
  assert.throws(() => withName(unnamed.text, '', '35'.repeat(16)));
  for (let i = 5; i < named.text.length; i += 1) {
    const other = named.text[i] === '0' ? '1' : '0';
    assert.ok(!check(named.text.slice(0, i) + other + named.text.slice(i + 1)).ok, `${i}`);
  }
}

test(vm.runInThisContext(code));
const context = vm.createContext({});
vm.runInContext('delete globalThis.BigInt;', context);
test(vm.runInContext(code, context));
console.log(`compact: ${good.length} good and ${bad.length} bad codes: ok`);
