#!/usr/bin/env node
// The verifier's desk draws the records that the ledger expects. tests/proof/sample_test.cpp and vrf_test.cpp have
// the same vectors.
//
//     node test/draws.mjs FOLDER
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { loadParts } from './parts.mjs';

const { prove, outputIn, drawFrom, drawIn, drawGrams, judge, toHex, fromHex, sha256 } = await loadParts(
  `export { outputIn, prove } from './src/proof/vrf.ts';
  export { drawFrom, drawGrams, drawIn, judge } from './src/verifier/draw.ts';
  export { fromHex, toHex } from '../js/src/bytes.ts';
  export { sha256 } from '../js/src/hash.ts';`,
  resolve(join(process.argv[2], 'draws.mjs')),
);

// RFC 9381, appendix B.3, example 17
const example = prove(fromHex('4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb'), fromHex('72'));
assert.equal(
  toHex(example.proof),
  'f3141cd382dc42909d19ec5110469e4feae18300e94f304590abdced48aed5933bf0864a62558b3ed7f2fea45c92a465301b3bbf5e3e54ddf2d935be3b67926da3ef39226bbc355bdc9850112c8f4b02',
);
assert.equal(
  toHex(example.output),
  'eb4440665d3891d668e7e0fcaf587f1b4bd7fbfe99d0eb2211ccec90496310eb5e33821bc613efb94db5e5b54c70a848a0bef4553a41befc57663b56373a5031',
);

// The public key and the proof give the same output. A changed message gives none.
assert.deepEqual(outputIn(example.proof, example.key, fromHex('72')), example.output);
assert.equal(outputIn(example.proof, example.key, fromHex('73')), null);
for (const at of [0, 40, 79]) {
  const changed = example.proof.map((byte, i) => (i === at ? byte ^ 1 : byte));
  assert.equal(outputIn(changed, example.key, fromHex('72')), null, `byte ${at} does not matter`);
}
assert.equal(outputIn(example.proof.slice(1), example.key, fromHex('72')), null);

const hex = (text) => toHex(sha256(text));
const own = drawFrom(new Uint8Array(32), hex('ledger'), '0193e0d7a1b27c3d8e4f5a6b7c8d9e0f', hex('records'));
assert.equal(toHex(own.seed), '342ea0fb88c78747bafc724e4f2b8c4e0f4fd587e1cf6e580ad7dba03a590fc2');

const batch = ['0193e0d7a1b27c3d8e4f5a6b7c8d9e0f', hex('records')];
assert.deepEqual(drawIn(own.proof, own.key, hex('ledger'), ...batch), own);
assert.equal(drawIn(own.proof, own.key, hex('another ledger'), ...batch), null);
assert.equal(drawIn(own.proof, '', hex('ledger'), ...batch), null);

const seed = sha256('tanji/sample@v2\n', Uint8Array.from({ length: 64 }, (_, i) => i));
const weights = Array.from({ length: 10_000 }, (_, i) => 999_999_999_999_990_000n + BigInt(i));
const drawn = drawGrams(seed, weights);
assert.deepEqual(drawn.slice(0, 8), [3355, 5365, 7314, 9463, 8177, 4758, 5882, 903]);

// The plan goes on until the errors are few enough.
const draw = { seed, proof: '', drawn, earlier: [7] };
const saysWith = (draws, wrong) => {
  const [looked, bad] = [new Set([7, ...drawn.slice(0, draws)]), new Set(drawn.slice(0, wrong))];
  return judge(draw, weights, (record) => (bad.has(record) ? 'except' : looked.has(record) ? 'fine' : '')).says;
};
assert.deepEqual(
  [[73, 0], [72, 0], [73, 1], [98, 1], [98, 2], [182, 2], [182, 3]].map(([draws, wrong]) => saysWith(draws, wrong)),
  ['accept', 'look further', 'look further', 'accept', 'look further', 'accept', 'reject'],
);
const isNew = judge(draw, weights, (record) => (drawn.includes(record) ? 'fine' : ''));
assert.equal(isNew.says, 'look further', 'a record of a rejected batch was not looked at again');
assert.equal(judge({ ...draw, drawn: [0, 0, 0] }, [5n, 5n], () => 'fine').says, 'accept');
console.log('draws: ok');
