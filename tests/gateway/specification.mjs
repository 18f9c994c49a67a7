// Compares the gateways' answers and webhooks, and the requests that they accepted, with the OpenAPI specification.
// A difference fails the process at its exit, whichever tests or script it ran.
import fs from 'node:fs';
import { dirname } from 'node:path';
import { Oracle } from '../contract/oracle.mjs';
import { root } from './machine.mjs';

export const specification = JSON.parse(fs.readFileSync(`${root}/tools/gateway/openapi.json`, 'utf8'));
export const oracle = new Oracle(specification);
/** Those of a gateway without an office. */
export const publicOperations = oracle.operations.filter((each) => (each['x-scope'] || !each['x-roles']) && each.operationId !== 'makeSupportCode');
/** Each difference once. */
const differences = new Set();

process.on('exit', () => {
  for (const difference of differences) fs.writeSync(2, `FAILED, differs from openapi.json: ${difference}\n`);
  if (differences.size) process.exitCode = 1;
  if (!process.env.TANJI_ROUTES) return;
  // For routes.mjs.
  const succeeded = [...oracle.seen].filter(([, statuses]) => statuses.has(200) || statuses.has(202));
  fs.mkdirSync(dirname(process.env.TANJI_ROUTES), { recursive: true });
  fs.writeFileSync(process.env.TANJI_ROUTES, JSON.stringify(succeeded.map(([id]) => id)));
});

function requestFaults(operation, text) {
  if (!operation?.requestBody?.content['application/json'] || !text) return [];
  const at = `/paths/${operation.template.replaceAll('/', '~1')}/post/requestBody/content/application~1json/schema`;
  return oracle.validate(at, JSON.parse(text)).map((fault) => `the request${fault}`);
}

export function checkAnswer({ method, path, text: sent }, { status, headers, text, body }) {
  if (!status || !['GET', 'POST', 'PUT'].includes(method)) return;
  const operation = oracle.find(method, path.split('?')[0]);
  const faults = oracle.faults(method, path, { status, type: headers['content-type'], text });
  // POST /v1/rides answers 200 also to invalid rides, and lists them in `errors`.
  if (status < 300 && !body.errors?.length) faults.push(...requestFaults(operation, sent));
  for (const fault of faults) differences.add(`${method} ${operation?.template ?? path} ${status}: ${fault}`);
}

export function checkWebhook(text) {
  const event = JSON.parse(text);
  const type = event.type.replace(/^notice\..*/, 'notice.*');
  const faults = oracle.answerFaults(`/webhooks/${type}/post/requestBody/content/application~1json/schema`, event);
  for (const fault of faults) differences.add(`webhook ${event.type}: ${fault}`);
}
