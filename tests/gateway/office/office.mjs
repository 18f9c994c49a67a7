// The back offices of the test city, and their staff. Importing this file gives every gateway an office, and lets the
// wallet grant points.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Proxy, city, fresh, gateways, request, wallet } from '../city.mjs';
import { addGrantKey, addGrantRole, addGrantScheme, addGrantSection, setBudget, setReview } from '../granting.mjs';
import { observerOf } from '../repeats.mjs';
import { codeOf } from '../totp.mjs';
import { withUnsetFields } from '../unset_fields.mjs';

await addGrantScheme();
await setReview(0);
await addGrantRole('wallet');
await setBudget(10_000_000, 100_000_000);
addGrantSection(wallet);
await addGrantKey(wallet);

export async function addOffice(gateway) {
  for (const instance of gateway.instances) instance.officePort = city.port();
  let turn = 0;
  const next = async () => {
    await gateway.wake();
    return `http://127.0.0.1:${gateway.instances[turn++ % gateway.instances.length].officePort}`;
  };
  /** The office's address. Requests alternate between the instances. */
  gateway.office = await Proxy.start(city.port(), next, observerOf(gateway), withUnsetFields);
  gateway.defaults.office = { origin: gateway.office.url, node: city.url };
  gateway.settings = structuredClone(gateway.defaults);
}

for (const gateway of Object.values(gateways)) await addOffice(gateway);

export { codeOf };
export const refusal = ({ status, body }) => `${status} ${body.code}`;
export const tokenIn = (link) => /token=(\w+)/.exec(link)[1];

export function askOffice(gateway, method, path, body, { token, headers } = {}) {
  return request(gateway.office.url + path, { method, body, headers: { ...(token && { authorization: `Bearer ${token}` }), ...headers } });
}

class Person {
  #step = 0;
  #used = 0;
  #restores = 0;
  password = `a long password ${fresh()}`;
  secret = randomBytes(20);

  constructor(gateway, login) {
    Object.assign(this, { gateway, login });
  }

  /** A code that was not used. The clock moves if there is none. */
  async nextCode() {
    if (this.#step > Math.floor(Date.now() / 30_000)) await city.advance(30);
    this.#step = Math.max(this.#step + 1, Math.floor(Date.now() / 30_000));
    return codeOf(this.secret, this.#step);
  }

  async #enter(path, more) {
    const reply = await askOffice(this.gateway, 'POST', path, { password: this.password, code: await this.nextCode(), ...more });
    assert.equal(reply.status, 200, reply.text);
    [this.#used, this.#restores] = [Date.now(), this.gateway.restores];
    return Object.assign(this, { token: reply.body.token, number: reply.body.staff });
  }

  enrol = (link, more) => this.#enter('/v1/session/enrol', { token: tokenIn(link), secret: this.secret.toString('hex'), ...more });
  logIn = () => this.#enter('/v1/session', { login: this.login });

  /** Logs in again if a test has moved the clock, or a restore has ended the session. */
  async session() {
    if (Date.now() - this.#used > 1_500_000 || this.#restores !== this.gateway.restores) await this.logIn();
    return this.token;
  }

  call = async (method, path, body, headers) => askOffice(this.gateway, method, path, body, { token: await this.session(), headers });
  get = (path) => this.call('GET', path);
  post = (path, body = {}, headers) => this.call('POST', path, body, headers);

  /** A GET, or a POST with a body, that has to succeed. */
  async ok(path, body) {
    const reply = await this.call(body === undefined ? 'GET' : 'POST', path, body);
    assert.ok(reply.status === 200 || reply.status === 202, `${path}: ${reply.status} ${reply.text}`);
    return reply.body;
  }

  /** Approves the case of a 202 answer, and returns the request's result. `typed` has the numbers for a linking code. */
  async approve({ approval }, typed = {}) {
    const { digest } = (await this.ok(`/v1/cases/${approval}`)).request;
    return (await this.ok(`/v1/cases/${approval}/approve`, { digest, ...typed })).result;
  }
}

export const personAt = (gateway, login = `s${fresh().slice(0, 8)}`) => new Person(gateway, login);

export async function invite(gateway, login, ...roles) {
  await gateway.wake();
  const said = await gateway.run(['staff', 'invite', login, '--name', `${roles[0]} ${login}`, ...roles.flatMap((role) => ['--role', role])]);
  return /http\S+/.exec(said)[0];
}

/** A new member of staff, enrolled and logged in. */
export async function hire(gateway, ...roles) {
  const person = personAt(gateway);
  return person.enrol(await invite(gateway, person.login, ...roles));
}

const shared = new Map();
/** The one person in this role that all tests share. Tests of limits hire their own. */
export function staffOf(gateway, role) {
  const name = `${gateway.member} ${role}`;
  if (!shared.has(name)) shared.set(name, hire(gateway, role));
  return shared.get(name);
}

/** A ticket that a clerk has requested, and a manager has approved. `body` has the card and the wallet. */
export async function approvedTicket(gateway, body) {
  const request = await (await staffOf(gateway, 'clerk')).ok('/v1/link-tickets', body);
  return (await staffOf(gateway, 'manager')).approve(request, body);
}
