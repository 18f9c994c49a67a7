// One account in several apps, through the SDK: the two codes that add an app, a guest of another operator, and random
// histories in which three apps must equal independent books after every step.
//
//     TANJI_SEED=1 TANJI_SEEDS=50 TANJI_STEPS=30 tests/end_to_end/gateway.sh PROGRAMS wallet_guests
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { afterEach, before, describe, test } from 'node:test';
import { sum } from './books.mjs';
import { city, fresh, metro, sdk, sha256, shop, until, wallet, weChat } from './city.mjs';
import { capGrams, dateOf, nights, publishCaps, timesOn, today } from './governors.mjs';
import { allowGrants } from './granting.mjs';
import { ownLinkPage, secondOperator, thaw } from './guests.mjs';
import { freshCard, overHttp, report, ticketFor } from './people.mjs';

const setting = (name, usual) => Number(process.env[`TANJI_${name}`] ?? usual);
const [firstSeed, seeds, steps] = [setting('SEED', 1), setting('SEEDS', 1), setting('STEPS', 12)];
const byWeChat = (openid = `o${fresh()}`) => weChat.login(openid);

/** An app of this operator. `reopen` starts it again on the same store. */
async function install(operator, { name = 'App', storage = {} } = {}) {
  const store = { get: () => storage.text, set: (text) => void (storage.text = text) };
  const own = await sdk.open({ nodes: [city.url], policy: city.policy, request: overHttp, random: randomBytes, store, phone: name });
  const gateway = sdk.openGateway(own, { url: operator.url, request: overHttp, patienceMs: 0 });
  return {
    ...{ wallet: own, gateway, app: sdk.openApp(own, gateway) },
    reopen: () => install(operator, { name, storage }),
    link: async (card) => gateway.consent(await gateway.preview(await ticketFor('metro', card, { first_day: dateOf(today() - 5) }))),
  };
}

async function signUp(openid) {
  const home = await install(wallet);
  await home.gateway.login(byWeChat(openid));
  await home.gateway.signUp({ policy: (await home.gateway.about()).policy.digest, over_14: true });
  return home;
}

async function pair(first, next) {
  await first.wallet.finishPairing(await next.wallet.answerPairing(await first.wallet.beginPairing()));
  return next;
}

const keysOf = async (app) => (await app.wallet.phones()).length;

afterEach(() => Promise.all([city.reset(), secondOperator.reset()]));
before(async () => {
  await publishCaps();
  await allowGrants(wallet, 1_000_000, 1_000_000);
  metro.defaults.rides.methodology = 'metro-shenzhen';
  await metro.restart();
});

describe('the two codes', () => {
  async function refuses(app, text, expected) {
    await assert.rejects(app.wallet.checkPairing(text), expected);
    await assert.rejects(app.wallet.finishPairing(text), expected);
  }

  test('add an app once, though both apps restart in between', async () => {
    const [home, next] = [await signUp(), await install(wallet, { name: `Bank”.\n\u202e${'x'.repeat(99)}` })];
    const answer = await next.wallet.answerPairing(`From my notes: ${await home.wallet.beginPairing()}\n`);
    assert.equal((await next.reopen()).wallet.pairingAnswer(), answer);
    const restarted = await home.reopen();
    assert.equal(await restarted.wallet.checkPairing(` ${answer}\n`), `Bank . ${'x'.repeat(53)}`);
    assert.equal(await keysOf(home), 1, 'the check added the key');
    await restarted.wallet.finishPairing(answer);
    assert.equal(await keysOf(next), 2);
    await refuses(home, answer, { code: 'forbidden' });
    await next.wallet.home();
    assert.equal((await next.reopen()).wallet.pairingAnswer(), null);
  });

  test('refuse an unsolicited text, a second answer, an earlier code, another account and garbage', async () => {
    const [home, stranger] = [await signUp(), await signUp()];
    const answerTo = async (code) => (await install(wallet)).wallet.answerPairing(code);
    const unsolicited = await (await install(wallet)).wallet.join(home.wallet.account());
    await refuses(home, unsolicited, { code: 'forbidden' });
    const [earlier, code] = [await home.wallet.beginPairing(), await home.wallet.beginPairing()];
    const [answer, rival] = [await answerTo(code), await answerTo(code)];
    for (const text of [unsolicited, await answerTo(earlier)]) await refuses(home, text, { code: 'forbidden' });
    const withSalt = unsolicited.replace(/\.\w+/, `.${code.split('.')[1]}`);
    for (const text of [withSalt, await answerTo(await stranger.wallet.beginPairing()), '', '....', 'x'.repeat(1e6)]) {
      await refuses(home, text, { code: 'key_not_proven', message: /not a confirmation code/ });
    }
    await refuses(home, code, { code: 'key_not_proven', message: /This is the account code/ });
    for (const text of [answer, home.wallet.account(), code.slice(0, -1)]) await assert.rejects(answerTo(text), { code: 'bad_request' });
    await assert.rejects(stranger.wallet.answerPairing(code), { code: 'account_exists' });
    assert.equal(await keysOf(home), 1);

    const outcomes = await Promise.allSettled([answer, rival].map((text) => home.wallet.finishPairing(text)));
    assert.deepEqual(outcomes.map(({ reason }) => reason?.code), [undefined, 'forbidden']);
    await home.wallet.addPhone(unsolicited); // as a camera reads it
    assert.equal(await keysOf(home), 3);
  });

  test('expire ten minutes after the first was made', async () => {
    const [home, next] = [await signUp(), await install(wallet)];
    const code = await home.wallet.beginPairing();
    await city.advance(610);
    await refuses(home, await next.wallet.answerPairing(code), { code: 'command_expired' });
    assert.equal(await keysOf(home), 1);
  });

  test('serve an app whose own login has no account', async () => {
    const home = await signUp();
    for (const operator of [wallet, secondOperator]) {
      const next = await install(operator);
      await next.gateway.login(byWeChat());
      assert.equal((await (await pair(home, next)).gateway.me()).account, home.wallet.account());
    }
  });
});

describe('a guest', () => {
  test("has the home's policy and its own linking pages, and sends what needs a login to the home's app", async () => {
    const openid = `o${fresh()}`;
    const home = await signUp(openid);
    const guest = await pair(home, await install(secondOperator));
    const { member, policy, providers, logins } = await guest.gateway.about();
    assert.deepEqual([member, policy, logins], ['wallet', (await home.gateway.about()).policy, ['key']]);
    assert.deepEqual(providers, [{ provider: 'metro', url: ownLinkPage }]);
    assert.deepEqual([home.gateway.isGuest(), guest.gateway.isGuest()], [false, true]);

    const { id } = await guest.link(freshCard());
    const atHome = { message: /in the app in which you opened the account/ };
    for (const call of ['addLogin', 'replaceLogin', 'setPhone']) await assert.rejects(guest.gateway[call](byWeChat()), atHome);
    await guest.wallet.freeze();
    await assert.rejects(guest.gateway.unlink(id), { code: 'account_frozen', ...atHome });
    await assert.rejects(guest.gateway.unlinkByLogin(id, byWeChat(openid)), atHome);
    assert.equal((await home.gateway.unlinkByLogin(id, byWeChat(openid))).reason, 'user');
    assert.deepEqual(secondOperator.front.seen.filter(({ path }) => path !== '/v1/gateway'), []);
  });

  test('works while its own gateway is down, and follows the home to a new address', async () => {
    const guest = await pair(await signUp(), await install(secondOperator));
    const { id } = await guest.link(freshCard());
    const firstLink = async ({ gateway }) => (await gateway.me()).links[0].id;
    secondOperator.front.down = true;
    assert.equal(await firstLink(await guest.reopen()), id);
    secondOperator.front.down = false;
    await secondOperator.restart({ wallet: { others: { wallet: wallet.instances[0].url } } });
    wallet.front.down = true;
    await assert.rejects(firstLink(guest), { code: 'unreachable' });
    assert.equal(await firstLink(guest), id);
  });

  test('signs no login for an operator that is no longer the custodian', async () => {
    const storage = {};
    const guest = await pair(await signUp(), await install(secondOperator, { storage }));
    const { id } = await guest.link(freshCard());
    // As a succession leaves it: the wallet still names the predecessor.
    const moved = storage.text.replace(`"url":"${wallet.url}","custodian":"wallet"`, `"url":"${shop.url}","custodian":"shop"`);
    assert.notEqual(moved, storage.text);
    storage.text = moved;
    shop.front.seen = [];
    assert.equal((await (await guest.reopen()).gateway.me()).links[0].id, id);
    storage.text = moved;
    assert.equal((await (await guest.reopen()).gateway.about()).member, 'wallet');
    assert.deepEqual(shop.front.seen.filter(({ path }) => /^\/v1\/(logins|gateway)/.test(path)), []);
  });

  test('leaves without closing the account', async () => {
    const home = await signUp();
    const guest = await pair(home, await install(secondOperator));
    for (let attempt = 0; attempt < 2; attempt++) await guest.wallet.leave();
    await city.advance(86_460);
    await assert.rejects(guest.wallet.home(), { code: 'grant_invalid' });
    assert.deepEqual((await home.wallet.home()).warnings, []);
    await assert.rejects(home.wallet.leave(), { code: 'last_key' });
  });
});

/** One account in three apps, two of them guests, with two cards. The books use nothing that a server answers. */
class History {
  rides = [];
  sales = [];
  bonus = 0;
  played = {};
  #draws = 0;

  static price = 200;
  /** 10 km of metro save whole grams. */
  static gramsAStep = 467;

  constructor(seed) {
    Object.assign(this, { seed, days: [today() - 2, today() - 3], cards: [freshCard(), freshCard()] });
  }

  below = (count) => parseInt(sha256(`${this.seed} ${this.#draws++}`).slice(0, 8), 16) % count;
  oneOf = (list) => list[this.below(list.length)];

  /** Both cards share one daily cap. */
  gramsOn = (day) => Math.min(capGrams.day, sum(this.rides.filter((ride) => ride.day === day).map(({ size }) => size * History.gramsAStep)));
  grams = () => sum(this.days.map(this.gramsOn));
  balance = () => this.grams() + this.bonus - this.sales.length * History.price;

  tell = ({ card, number, times, size }, more) => report('metro', [{ card, number, ...times, distance_m: size * 10_000, ...more }]);

  /** Each returns false if it is not possible. */
  actions = {
    ride: () => {
      const day = this.oneOf(this.days);
      this.rides.push({ card: this.oneOf(this.cards), number: fresh(), day, times: timesOn(day), size: 1 + this.below(4) });
      return this.tell(this.rides.at(-1));
    },

    correct: () => {
      if (!this.rides.length) return false;
      const ride = this.oneOf(this.rides);
      ride.size = 1 + ((ride.size + this.below(3)) % 4);
      return this.tell(ride);
    },

    cancel: () => this.rides.length > 0 && this.tell(this.rides.splice(this.below(this.rides.length), 1)[0], { cancelled: true }),

    // Each order asks for half of the points or more, so that they compete.
    buyInAllApps: async () => {
      const cups = Math.min(10, Math.ceil(this.balance() / History.price / 2));
      if (cups < 1) return false;
      const offer = await city.get('/v1/offers/shop.coffee');
      const tries = await Promise.allSettled(this.apps.map((each) => each.wallet.buy(offer, cups)));
      const orders = tries.flatMap(({ value }) => value ?? []);
      assert.equal(orders.length, Math.min(3, Math.floor(this.balance() / History.price / cups)), `${tries.map(({ reason }) => reason)}`);
      for (const { code, redemption } of orders) {
        if (this.below(3)) {
          await shop.ok('/v1/redemptions/confirm', { code });
          this.sales.push(...Array(cups).fill(redemption));
        } else await this.oneOf(this.apps).wallet.cancel(redemption);
      }
    },

    refund: () => this.sales.length > 0 && shop.ok(`/v1/redemptions/${this.sales.pop()}/refund`, { points: History.price }),

    welcomeTwice: async () => {
      const time = new Date().toISOString().replace(/\.\d+/, '');
      const grants = [fresh(), fresh()].map((id) => ({ id, account: this.account, points: 300, reason: 'welcome', time }));
      await wallet.ok('/v1/grants', { grants }, { as: 'grants' });
      this.bonus = 300;
    },

    freeze: async () => {
      await this.oneOf(this.apps).wallet.freeze();
      const offer = await city.get('/v1/offers/shop.coffee');
      for (const each of this.apps) {
        await assert.rejects(each.wallet.buy(offer), { code: 'account_frozen' });
        await assert.rejects(each.link(freshCard()), { code: 'account_frozen' });
      }
      await thaw(this.account);
    },

    poolAndStop: async () => {
      const [{ app }, other] = [this.oneOf(this.apps), this.oneOf(this.apps)];
      assert.ok((await app.startPooling((await app.pooling()).offer)).since);
      await other.app.stopPooling();
      for (const each of this.apps) await each.app.signPooling();
      const { since, waitingGrams } = await app.pooling();
      assert.deepEqual([since, waitingGrams], [null, 0]);
    },

    killHome: () => wallet.restart(),
  };

  async check(when) {
    await nights();
    const read = async (each) => {
      const [{ available = 0, shortfall = 0 } = {}] = (await each.wallet.home()).points;
      return { points: available - shortfall, grams: (await each.gateway.me()).lifetime_grams };
    };
    assert.deepEqual(await wallet.runJobs(), [], wallet.log().slice(-2000));
    const books = { points: this.balance(), grams: this.grams() };
    assert.deepEqual(await Promise.all(this.apps.map(read)), [books, books, books], `seed ${this.seed}, after ${when}`);
  }

  async begin() {
    this.apps = [await signUp()];
    while (this.apps.length < 3) this.apps.push(await pair(this.oneOf(this.apps), await install(secondOperator)));
    this.account = this.apps[0].wallet.account();
    for (const card of this.cards) await this.oneOf(this.apps).link(card);
  }

  async act(name) {
    if ((await this.actions[name]()) === false) return;
    this.played[name] = (this.played[name] ?? 0) + 1;
    await this.check(name);
  }

  async play() {
    const names = [...Object.keys(this.actions), 'ride', 'ride', 'correct', 'buyInAllApps'];
    await this.act('ride');
    for (let step = 1; step < steps; step++) await this.act(this.oneOf(names));
  }
}

describe('three apps equal independent books', () => {
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    test(`after each step of a random history (seed ${seed})`, async (context) => {
      const history = new History(seed);
      await history.begin();
      await history.play();
      context.diagnostic(JSON.stringify(history.played));
      assert.deepEqual(await secondOperator.sql('SELECT account FROM users'), []);
    });
  }

  test('after the home is restored from a backup that lacks the account', async () => {
    const history = new History(0);
    const backup = await wallet.backup();
    await history.begin();
    for (const name of ['ride', 'buyInAllApps']) await history.act(name);
    await wallet.restore(backup, { finishes: false });
    await wallet.run('recover --begin');
    await wallet.runJobs();
    await wallet.finishRecovery();
    const [home, guest] = history.apps;
    await until(async () => (await guest.app.overview()).loginsWanted.includes('wechat'));
    await history.check('the restore');
    await home.gateway.addLogin(byWeChat());
    assert.deepEqual((await guest.app.overview()).loginsWanted, []);
    for (const card of history.cards) await guest.link(card);
    await history.act('ride');
    // For a week after a card is linked again, a correction could be a repeat of older values.
    await history.actions.correct();
    await nights();
    assert.equal(await metro.releaseHeldRides(), 1);
    await history.check('the release');
    await history.act('buyInAllApps');
  });
});
