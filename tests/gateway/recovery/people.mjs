// Citizens and staff. Citizens sign their own requests, because the SDK keeps to one ledger and hides refusals.
import { randomBytes, randomInt } from 'node:crypto';
import { read } from '../founding.mjs';
import { request } from '../http.mjs';
import { base64, fresh, sha256 } from '../machine.mjs';
import { weChat } from '../stand_ins.mjs';
import { codeOf } from '../totp.mjs';
import { metro, wallet } from './gateways.mjs';
import { DAY, advance, city, command, dayOf, envelope, freshKey, now, ok, readAs, send, submit } from './node.mjs';

/** The reward for 10 km. */
export const coffeePrice = 467;
// In a file, a long number that ends in zeros counts as rounded by a spreadsheet.
export const freshCard = () => `68${randomInt(1e10, 1e11)}7`;

function base32(bytes) {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  return bits.replace(/.{1,5}/g, (five) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'[parseInt(five.padEnd(5, '0'), 2)]);
}

export class Citizen {
  key = freshKey();
  account = fresh();

  constructor(openid = fresh()) {
    this.openid = openid;
  }

  logIn = async () => ok(await request(`${wallet.url}/v1/logins`, { body: weChat.login(this.openid) }));

  /** As the SDK does on every visit after the first. */
  async keyLogin() {
    const { challenge, gateway } = ok(await request(`${wallet.url}/v1/logins/begin`, { body: { login: 'key' } }));
    const proof = { ledger: city.ledger, account: this.account, key: base64(this.key.publicKey), gateway, challenge };
    return request(`${wallet.url}/v1/logins`, { body: { login: 'key', envelope: envelope(this.key, 'login', proof) } });
  }

  /** A request to the operator's gateway. */
  async ask(path, body, token) {
    token ??= (await this.keyLogin()).body.token;
    return request(wallet.url + path, { body, headers: { authorization: `Bearer ${token}` } });
  }

  async open() {
    const opening = command(this.key, 'account.open', { account: this.account, kind: 'user', keys: [base64(this.key.publicKey)], owner: null });
    const accepted = { policy: sha256(read('city/gateway/privacy-policy.txt')), over_14: true };
    return this.ask('/v1/me/cosign', { envelope: opening, ...accepted }, (await this.logIn()).token);
  }

  /** Returns the first refusal, or else the reply with the link. */
  async link(card, daysBack) {
    const made = await metro.call('/v1/link-tickets', { card, ...(daysBack && { first_day: dayOf(now() - daysBack * DAY) }) });
    if (made.status !== 200) return made;
    const { ticket } = made.body;
    const { token } = (await this.keyLogin()).body;
    const preview = await this.ask('/v1/me/links/preview', { ticket }, token);
    if (preview.status !== 200) return preview;
    const { terms, first_day } = preview.body;
    const consent = { do: 'link', ledger: city.ledger, to: 'metro', ticket, account: this.account, terms, first_day, key: base64(this.key.publicKey) };
    return this.ask('/v1/me/links', envelope(this.key, 'link', consent), token);
  }

  read = (path) => readAs(this.key, this.account, path);
  erase = async () => ok(await send(this.key, 'account.erase', { account: this.account, instruction: null }));

  /** By the ledger. Negative with a shortfall. */
  async points() {
    const { available = 0, shortfall = 0 } = ok(await this.read(`/v1/accounts/${this.account}/home`)).points[0] ?? {};
    return available - shortfall;
  }

  /** The ID of a purchase of coffees, its pickup code, and the command that reserves it. */
  order(quantity = 1, changes = {}) {
    const id = fresh();
    const code = Buffer.concat([Buffer.from(id, 'hex'), randomBytes(10)]);
    const pickup = sha256(Buffer.concat([Buffer.from('tanji/commit@v1\npickup\n'), code]));
    const order = { account: this.account, offer: 'cafe.coffee', quantity, points: `${coffeePrice * quantity}` };
    const body = { ...order, hold_s: 900, instruction: null, pickup, box: null, ...changes };
    return { id, code: `TJ${base32(code)}`, envelope: command(this.key, 'redemption.reserve', body, { v: 2, id }) };
  }

  /** Reserves coffees. Returns the purchase's ID and its pickup code. */
  async reserve(quantity, changes) {
    const { id, code, envelope: reservation } = this.order(quantity, changes);
    ok(await submit(reservation));
    return { id, code };
  }
}

/** Has an account and, unless `card` is empty, a link that covers the last `days` too. */
export async function person({ openid, card = freshCard(), days = 25 } = {}) {
  const me = Object.assign(new Citizen(openid), { card });
  ok(await me.open());
  if (card) me.linkId = ok(await me.link(card, days)).id;
  return me;
}

export async function people(count) {
  const all = [];
  while (all.length < count) all.push(await person());
  return all;
}

class Staff {
  #secret = randomBytes(20);
  #password = fresh();
  #entered = 0;

  constructor(gateway, login) {
    Object.assign(this, { gateway, login });
  }

  async #enter(path, more) {
    if (now() - this.#entered < 31_000) await advance(31_000); // each code works once
    this.#entered = now();
    const reply = await request(this.gateway.office + path, { body: { password: this.#password, code: codeOf(this.#secret), ...more } });
    Object.assign(this, { token: reply.body.token, number: reply.body.staff ?? this.number });
    return reply;
  }

  enrol = (link, more) => this.#enter('/v1/session/enrol', { token: /token=(\w+)/.exec(link)[1], secret: this.#secret.toString('hex'), ...more });
  logIn = () => this.#enter('/v1/session', { login: this.login });

  /** Logs in again if the session has ended. */
  async call(path, body) {
    const ask = () => request(this.gateway.office + path, { body, headers: { authorization: `Bearer ${this.token}` } });
    const reply = await ask();
    return reply.status === 401 ? this.logIn().then(ask) : reply;
  }

  /** Approves the case of a 202 answer, and returns the request's result. */
  async approve({ approval }) {
    const { digest } = ok(await this.call(`/v1/cases/${approval}`)).request;
    return ok(await this.call(`/v1/cases/${approval}/approve`, { digest })).result;
  }
}

export const staffAt = (gateway, login) => new Staff(gateway, login);

export async function hire(gateway, role, login = `${role}.${fresh().slice(0, 6)}`) {
  const hired = staffAt(gateway, login);
  ok(await hired.enrol(await gateway.tool(`staff invite ${login} --name ${login} --role ${role}`)));
  return hired;
}
