// Compares the gateways' answers with their OpenAPI specification, and the requests that they accepted too.
import fs from 'node:fs';
import { Oracle } from '../contract/oracle.mjs';
import { root } from './machine.mjs';

export const specification = JSON.parse(fs.readFileSync(`${root}/tools/tanji_gateway/openapi.json`, 'utf8'));
export const oracle = new Oracle({ paths: {}, ...specification });
/** Each difference once. */
export const differences = new Set();

function requestFaults(operation, text) {
  if (!operation?.requestBody || !text) return [];
  const at = `/paths/${operation.template.replaceAll('/', '~1')}/post/requestBody/content/application~1json/schema`;
  return oracle.validate(at, JSON.parse(text)).map((fault) => `the request${fault}`);
}

export function checkAnswer({ method, path, text: sent }, { status, headers, text, body }) {
  if (!status || !specification.paths || !['GET', 'POST'].includes(method)) return;
  const operation = oracle.find(method, path.split('?')[0]);
  const faults = oracle.faults(method, path, { status, type: headers['content-type'], text });
  // POST /v1/rides answers 200 also to invalid rides, and lists them in `errors`.
  if (status < 300 && !body.errors?.length) faults.push(...requestFaults(operation, sent));
  for (const fault of faults) differences.add(`${method} ${operation?.template ?? path} ${status}: ${fault}`);
}
