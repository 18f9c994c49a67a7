// A rider, with books in which no amount comes from a server.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Purse, gramsOf, heldOf, microgramsOf } from '../books.mjs';
import { keyOf, sdk } from '../machine.mjs';
import * as world from '../recovery/world.mjs';
import { checkInPoints } from './city.mjs';

const { HOUR, cafe, coffeePrice, metro, node, ok, read, request, sha256, wallet } = world;
let consentForm; // the same for everybody at the counter

async function overHttp(method, url, headers, body) {
  const reply = await request(url, { method, headers, body });
  return { status: reply.status, date: reply.headers.date, body: reply.text };
}

export class Rider extends world.Citizen {
  purse = new Purse({ delay_days: 0, validity_days: 365 }, 0);
  grams = 0;
  credits = 0;

  /** @param {number} number @param {'counter' | 'phone' | 'sdk'} kind */
  constructor(number, kind) {
    super();
    Object.assign(this, { number, kind, card: `68${1e10 + number}7` });
    if (kind !== 'sdk') return;
    const seed = randomBytes(32);
    this.key = keyOf(seed);
    this.stored = JSON.stringify({ seed: seed.toString('hex'), account: this.account, ledger: world.city.ledger, outbox: [] });
  }

  async signUp() {
    if (this.kind !== 'counter') return ok(await this.open());
    const policy = sha256(read('city/gateway/privacy-policy.txt'));
    this.account = ok(await wallet.call('/v1/users', { user: this.openid, over_14: true, id_seen: true, policy })).account;
  }

  async linkCard() {
    if (this.kind !== 'counter') return ok(await this.link(this.card));
    const user = this.openid;
    const { ticket } = ok(await metro.call('/v1/link-tickets', { card: this.card }));
    consentForm ??= ok(await wallet.call(`/v1/users/${user}/links/preview`, { ticket }));
    const { terms, first_day } = consentForm;
    ok(await wallet.call(`/v1/users/${user}/links`, { ticket, terms, first_day, paper: sha256(user) }));
  }

  /** Books two rides, which stay below all caps, and returns their taps. @param {string} day */
  commute(day) {
    const km = 10 * (1 + (this.number % 3));
    const allocation = { ug: 2 * microgramsOf({ provider: 'metro', metres: 1000 * km }) };
    this.grams += gramsOf(allocation);
    this.credits += heldOf(allocation);
    this.purse.change(gramsOf(allocation));
    const start = Date.parse(`${day}T00:00:00+08:00`) + (this.number % 7200) * 1000;
    return [9, 19].flatMap((hour) => world.taps(this, km, start + hour * HOUR));
  }

  async checkIn() {
    assert.equal(ok(await this.ask('/v1/me/check-in', {})).state, 'done');
    this.purse.grant(checkInPoints);
  }

  async buyCoffee() {
    const { id, code } = await this.reserve();
    ok(await cafe.call('/v1/redemptions/confirm', { code }, id));
    this.purse.confirm(this.purse.reserve(coffeePrice));
  }

  /** The SDK's calls for the home screen, with what the phone has stored. @param {string} policy */
  async openWallet(policy) {
    const store = { get: () => this.stored, set: (text) => void (this.stored = text) };
    const phone = await sdk.open({ nodes: [node], policy, request: overHttp, random: randomBytes, store });
    const app = sdk.openApp(phone, sdk.openGateway(phone, { url: wallet.url, request: overHttp }));
    const overview = await app.opening();
    const featured = app.featured({ storedDetails: true });
    const [{ months }] = await Promise.all([app.verifyMonth(), app.lastRides(), featured, app.unsent(), app.unread(overview)]);
    assert.deepEqual([overview.totalGrams, overview.points[0].available, months[0].state], [this.grams, this.purse.available(), 'verified']);
  }

  /** @param {number} grams the lifetime total at the operator's gateway @param {object} headers the operator's */
  async compareWithBooks(grams, headers) {
    const home = ok(await request(`${node}/v1/accounts/${this.account}/home`, { headers }));
    const { available = 0, shortfall = 0 } = home.points[0] ?? {};
    const found = { points: available - shortfall, credits: Number(home.grams), grams };
    assert.deepEqual(found, { points: this.purse.available(), credits: this.credits, grams: this.grams });
  }
}
