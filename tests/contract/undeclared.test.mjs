// The oracle reports a field that an answer has and its schema lacks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Oracle } from './oracle.mjs';

const object = (properties) => ({ type: 'object', properties, required: Object.keys(properties) });
const number = { type: 'integer' };
const a = { $ref: '#/components/schemas/A' };
const kinds = { oneOf: [object({ kind: { const: 1 } }), object({ kind: { const: 2 }, x: number })] };

for (const [name, schema, body, paths] of [
  ['behind a reference', a, { a: 1, x: null }, ['/x']],
  ['in a list', { type: 'array', items: a }, [{ a: 1 }, { a: 1, x: 1 }, { a: 1, x: 2 }], ['/*/x']],
  ['in a nullable field', object({ b: { anyOf: [a, { type: 'null' }] } }), { b: { a: 1, x: 1 } }, ['/b/x']],
  ['in no part of allOf', { allOf: [a, object({ b: number })] }, { a: 1, b: 1, x: 1 }, ['/x']],
  ['only in another alternative', kinds, { kind: 1, x: 1 }, ['/x']],
  ['in the values of a map', { additionalProperties: a }, { any: { a: 1, x: 1 } }, ['/any/x']],
  ['in an object without properties', { type: 'object' }, { x: 1 }, ['/x']],
  ['never in a free-form object', { additionalProperties: true }, { x: { y: 1 } }, []],
]) {
  test(`undeclared fields: ${name}`, () => {
    const responses = { 200: { content: { 'application/json': { schema } } } };
    const oracle = new Oracle({ paths: { '/a': { get: { responses } } }, components: { schemas: { A: object({ a: number }) } } });
    const faults = oracle.faults('GET', '/a', { status: 200, type: 'application/json', text: JSON.stringify(body) });
    assert.deepEqual(faults, paths.map((path) => `${path} is not declared`));
  });
}
