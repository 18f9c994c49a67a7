// Every route of the OpenAPI specification, at both addresses of every gateway, with every wrong credential.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { fresh, gateways, wallet } from '../city.mjs';
import { person } from '../people.mjs';
import { oracle, specification } from '../specification.mjs';
import { askOffice, refusal, staffOf } from './office.mjs';

const roles = specification.components.schemas.StaffRole.enum;
const offices = ['wallet', 'metro', 'shop', 'verifier'].map((member) => gateways[member]);
const pathOf = ({ template }) => template.replace(/\{\w+\}/g, '1');

/** The body is invalid, so a refusal for another cause shows that the route read it first. */
function ask(gateway, route, token) {
  const headers = route.method === 'put' ? { 'content-type': 'application/octet-stream' } : {};
  return askOffice(gateway, route.method.toUpperCase(), pathOf(route), route.method === 'get' ? undefined : '{', { token, headers });
}
const isAbsent = ({ status }) => status === 404 || status === 405;

describe('roles', () => {
  test('a route of the office takes only a session of that office, with one of its roles', async () => {
    const citizen = await person({ cards: [] });
    for (const route of oracle.operations.filter((each) => each['x-roles']?.length)) {
      const replies = await Promise.all(offices.map((gateway) => ask(gateway, route)));
      const gateway = offices.find((_, n) => !isAbsent(replies[n]));
      assert.ok(gateway, `no office has ${route.operationId}`);
      const elsewhere = await (await staffOf(gateway === wallet ? gateways.verifier : wallet, 'manager')).session();
      for (const token of [undefined, fresh(), gateway.secretOf('all'), citizen.token, elsewhere]) {
        assert.equal(refusal(await ask(gateway, route, token)), '401 session_invalid', route.operationId);
      }
      for (const role of roles) {
        const reply = await ask(gateway, route, await (await staffOf(gateway, role)).session());
        const isAllowed = route['x-roles'].includes(role);
        // The last test has the list of cases, which refuses by source.
        if (isAllowed && route.operationId === 'listCases') continue;
        assert.equal(reply.body.code !== 'role_missing', isAllowed, `${route.operationId} for ${role}: ${reply.text}`);
      }
    }
  });

  test('the two addresses share only the routes that the specification gives to both', async () => {
    for (const gateway of offices) {
      const token = await (await staffOf(gateway, 'manager')).session();
      for (const route of oracle.operations.filter(({ template }) => template !== '/v1/gateway' && template !== '/readyz')) {
        if (!route['x-roles']) {
          assert.ok(isAbsent(await ask(gateway, route, token)), route.operationId);
          continue;
        }
        const headers = route.method === 'put' ? { 'content-type': 'application/octet-stream' } : {};
        const reply = await gateway.call(route.method.toUpperCase(), pathOf(route), route.method === 'get' ? undefined : {}, { bearer: token, headers });
        assert.ok(isAbsent(reply) || (route['x-scope'] && refusal(reply) === '401 api_key_invalid'), `${route.operationId}: ${reply.text}`);
      }
    }
  });

  test('each role lists only the cases of its sources', async () => {
    const seen = {};
    for (const role of roles) {
      const member = await staffOf(wallet, role);
      seen[role] = [];
      for (const source of ['citizen', 'peer', 'alarm', 'request']) {
        if ((await member.get(`/v1/cases?source=${source}`)).status === 200) seen[role].push(source);
      }
    }
    assert.deepEqual(seen, {
      ...{ clerk: ['citizen', 'peer', 'request'], data: ['alarm', 'request'], manager: ['citizen', 'peer', 'alarm', 'request'] },
      ...{ finance: ['request'], administrator: ['request'], auditor: [] },
    });
  });
});
