// Points are paid exactly once, through real gateways: for every account,
//
//     earned by valid rides and grants = spent + expired + balance
//
// after each step of a random history. Only the balance comes from the ledger. Odd seeds have rides of whole grams, and
// are exact. Even seeds may differ by a gram and a point for each change, because batches round.
//
//     TANJI_SEED=3 TANJI_SEEDS=8 TANJI_STEPS=200 tests/end_to_end/gateway.sh PROGRAMS points
import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { Purse, microgramsOf, sum } from './books.mjs';
import { city, fresh, metro, sha256, shop, wallet } from './city.mjs';
import { advanceTo, capGrams, dateOf, deliver, haveBalances, nights, pointsOf, publishCaps, publishFactors, publishRate, riders, timesOn, today, trip } from './governors.mjs';
import { allowGrants } from './granting.mjs';
import { freshCard, report } from './people.mjs';

const setting = (name, usual) => Number(process.env[`TANJI_${name}`] ?? usual);
const [firstSeed, seeds, steps] = [setting('SEED', 1), setting('SEEDS', 2), setting('STEPS', 32)];
const providers = ['metro', 'bike'];
const price = 200;
const rateMax = 3;
const budget = 1_000_000;
const withGrants = { schemes: ['bonus', 'sz-ph'], budgets: [{ member: 'wallet', day: `${budget}`, month: `${budget}` }] };

const reserve = (me, cups) => me.buy('shop.coffee', cups);
const confirm = ({ code }) => shop.ok('/v1/redemptions/confirm', { code });
const refund = ({ redemption }, points) => shop.ok(`/v1/redemptions/${redemption}/refund`, { points });
const release = (me, { redemption }) => city.apply('redemption.release', { redemption, reason: 'cancelled', instruction: null }, me.key);

async function sendGrant(grant, expected) {
  assert.deepEqual((await wallet.ok('/v1/grants', { grants: [grant] }, { as: 'grants' })).results, [expected]);
  assert.deepEqual(await wallet.runJobs('grants'), []);
}

/** One random history. Each person has a `purse`, `holds`, `sales`, `grants`, and `changes`, which bound the rounding. */
class History {
  /** Each has owner, provider, day, metres, number, times, isValid, and the `grams` that count. */
  rides = [];
  rates = [{ from: 0, rate: 1 }];
  played = {};
  #draws = 0;

  constructor(seed) {
    Object.assign(this, { seed, isExact: seed % 2 === 1 });
    this.terms = { ...withGrants, delay_days: seed % 4 < 2 ? 0 : 1, validity_days: 3, expiry: 'day', refund_grace_days: 1 };
  }

  below = (count) => parseInt(sha256(`${this.seed} ${this.#draws++}`).slice(0, 8), 16) % count;
  oneOf = (list) => list[this.below(list.length || 1)];
  metres = (provider) => (1 + this.below(provider === 'metro' ? 5 : 3)) * 10_000 - (this.isExact ? 0 : this.below(9000));
  recentDay = () => today() - this.below(4);
  termsOn = (day) => this.rates.findLast(({ from }) => from <= day);
  ridesOn = ({ owner, provider, day }) => this.rides.filter((each) => each.owner === owner && each.provider === provider && each.day === day);
  /** With two rides a day, the books need no rule for which of several capped rides gets new room. */
  hasPlace = (ride) => this.ridesOn(ride).length < 2;
  rideOf = (me, isValid) => this.oneOf(this.rides.filter((ride) => ride.owner === me && ride.isValid === isValid && ride.day > today() - 8));

  // --- the books ---

  capOf = ({ provider }) => (provider === 'metro' ? capGrams.day : Infinity);
  wholeGrams = (ride) => (ride.isValid ? Math.floor(microgramsOf(ride) / 1e6) : 0);

  /** From the valid rides alone, whatever their order and history. */
  earnedBy(me) {
    const firsts = this.rides.filter((ride) => ride.owner === me && this.ridesOn(ride)[0] === ride);
    const gramsOn = (ride) => Math.min(this.capOf(ride), sum(this.ridesOn(ride).map(this.wholeGrams)));
    return me.purse.granted + sum(firsts.map((ride) => gramsOn(ride) * this.termsOn(ride.day).rate));
  }

  /** Gives the ride what the cap leaves, and then the other ride of its day. */
  recount(ride) {
    for (const each of [ride, ...this.ridesOn(ride).filter((other) => other !== ride)]) {
      const others = sum(this.ridesOn(each).map(({ grams }) => grams)) - each.grams;
      const grams = Math.min(this.wholeGrams(each), this.capOf(each) - others);
      each.owner.purse.change((grams - each.grams) * this.termsOn(each.day).rate, each.provider);
      each.owner.changes++;
      each.grams = grams;
    }
  }

  change = (ride, changes) => this.recount(Object.assign(ride, changes));

  /** The ledger takes all points of the ride, and gives it new ones. */
  replace(ride, changes) {
    this.change(ride, { isValid: false });
    this.change(ride, { ...changes, isValid: true });
  }

  // --- the steps. Each returns false if it is not possible ---

  row = (ride) => ({ card: ride.owner.cards[ride.provider], number: ride.number, ...ride.times, distance_m: ride.metres });
  tell = (ride, more) => report(ride.provider, [{ ...this.row(ride), ...more }]);

  actions = {
    lateFile: (me) => {
      const [provider, known] = [this.oneOf(providers), this.rides.length];
      for (let count = 1 + this.below(3); count--; ) {
        const day = this.recentDay();
        const ride = { owner: me, provider, day, metres: this.metres(provider), number: fresh(), times: timesOn(day), grams: 0 };
        if (this.hasPlace(ride) && this.rides.push(ride)) this.change(ride, { isValid: true });
      }
      if (this.rides.length === known) return false;
      deliver(provider, this.rides.slice(known).map(this.row));
    },

    correct: (me, ride = this.rideOf(me, true)) => {
      if (!ride) return false;
      this.change(ride, { metres: this.metres(ride.provider) });
      return this.tell(ride);
    },

    // The date is part of a metro ride's name, and the year of any ride's.
    correctDate: async (me, ride = this.rideOf(me, true), day = this.recentDay()) => {
      if (!ride || day === ride.day || !this.hasPlace({ ...ride, day })) return false;
      const isRenamed = ride.provider === 'metro' || dateOf(day).slice(0, 4) !== dateOf(ride.day).slice(0, 4);
      if (isRenamed) await this.tell(ride, { cancelled: true });
      const changes = { day, times: timesOn(day), ...(isRenamed && { number: fresh() }) };
      if (isRenamed || this.termsOn(day) !== this.termsOn(ride.day)) this.replace(ride, changes);
      else this.change(ride, changes);
      await this.tell(ride);
    },

    cancel: (me, ride = this.rideOf(me, true)) => {
      if (!ride) return false;
      this.change(ride, { isValid: false });
      return this.tell(ride, this.below(3) ? { cancelled: true } : { card: freshCard() });
    },

    restore: (me, ride = this.rideOf(me, false)) => {
      if (!ride) return false;
      this.change(ride, { isValid: true });
      return this.tell(ride, { cancelled: false });
    },

    wrongCard: (me, ride = this.rideOf(me, true)) => {
      if (!ride || !this.hasPlace({ ...ride, owner: me.partner })) return false;
      this.replace(ride, { owner: me.partner });
      return this.tell(ride);
    },

    grant: async (me) => {
      const grant = { id: fresh(), account: me.account, points: 100 * (1 + this.below(20)), reason: 'goodwill', time: new Date(Date.now()).toISOString() };
      me.grants.push(grant);
      me.purse.grant(grant.points);
      await sendGrant(grant, 'accepted');
      if (this.below(2)) await sendGrant(grant, 'known');
    },

    revokeGrant: (me, grant = me.grants.shift()) => {
      if (!grant) return false;
      me.purse.grant(-grant.points);
      return sendGrant({ ...grant, revoked: true }, 'revoking');
    },

    reserve: async (me) => {
      const cups = Math.min(10, Math.floor((me.purse.available() - this.tolerance(me)) / price));
      if (cups < 1) return false;
      me.holds.push({ ...(await reserve(me, cups)), parts: me.purse.reserve(cups * price), points: cups * price });
    },

    release: (me, hold = me.holds.pop()) => {
      if (!hold) return false;
      me.purse.release(hold.parts);
      return release(me, hold);
    },

    buy: async (me) => {
      if (!me.holds.length && (await this.actions.reserve(me)) === false) return false;
      const sale = { ...me.holds.pop(), day: today() };
      me.purse.confirm(sale.parts);
      me.sales.push(sale);
      await confirm(sale);
    },

    refund: (me, sale = this.oneOf(me.sales.filter(({ points, day }) => points && day > today() - 10))) => {
      if (!sale) return false;
      const points = this.below(2) ? sale.points : 1 + this.below(sale.points);
      sale.points -= points;
      me.purse.refund(sale.parts, points);
      return refund(sale, points);
    },
  };

  async act(me) {
    for (;;) {
      const name = this.oneOf(['lateFile', 'reserve', 'release', 'release', 'buy', 'cancel', ...Object.keys(this.actions)]);
      if ((await this.actions[name](me)) === false) continue;
      this.played[name] = (this.played[name] ?? 0) + 1;
      return name;
    }
  }

  async nextDay() {
    for (const me of this.people) {
      while (me.holds.length) await this.actions[this.oneOf(['buy', 'release'])](me);
    }
    if (this.below(2)) {
      this.rates.push({ from: today() + 1 + this.below(2), rate: 1 + this.below(rateMax) });
      await publishRate(this.rates.at(-1).rate, this.rates.at(-1).from, this.terms);
    }
    await advanceTo(today() + 1);
    for (const me of this.people) me.purse.nextDay();
  }

  tolerance = (me) => (this.isExact ? 0 : me.changes * (rateMax + 1));

  async check(when) {
    for (const [n, me] of this.people.entries()) {
      const [{ balance, ...found }, { purse }] = [await pointsOf(me), me];
      const [earned, due] = [this.earnedBy(me), { available: purse.available(), pending: purse.pending(), held: purse.held, shortfall: purse.shortfall }];
      const text = `${when}: person ${n} earned ${earned}, spent ${purse.spent}, let ${purse.expired} expire, and has ${JSON.stringify(found)}`;
      assert.ok(Math.abs(earned - (purse.spent + purse.expired + balance)) <= this.tolerance(me), text);
      if (this.isExact) assert.deepEqual(found, due, text);
      if (found.shortfall) this.played.withShortfall = (this.played.withShortfall ?? 0) + 1;
      if (purse.expired) this.played.withExpiry = (this.played.withExpiry ?? 0) + 1;
    }
  }

  async play() {
    // The first version ends all dated terms, because its rate is new.
    for (const rate of [rateMax + 1, 1]) await publishRate(rate, null, this.terms);
    this.people = await riders(6, { providers });
    for (const [n, me] of this.people.entries()) {
      Object.assign(me, { purse: new Purse(this.terms, today()), holds: [], sales: [], grants: [], changes: 0, partner: this.people[n ^ 1] });
    }
    for (let step = 1; step <= steps; step++) {
      // One person of each pair acts, so the order of a night's batches does not matter to the books.
      const names = [];
      for (let pair = 0; pair < this.people.length; pair += 2) names.push(await this.act(this.people[pair + this.below(2)]));
      await nights(providers);
      await this.check(`step ${step} (${names})`);
      if (step % 4) continue;
      await this.nextDay();
      await this.check(`the morning of ${dateOf(today())}`);
    }
  }
}

describe('points are paid exactly once', () => {
  before(async () => {
    await publishCaps();
    await publishFactors();
    await allowGrants(wallet, budget, budget);
    await publishRate(1, null, withGrants);
    await metro.restart({ rides: { methodology: 'metro-shenzhen' } });
  });

  test('after six ordinary repairs of a ride whose points were spent or reserved', async () => {
    const all = await riders(6);
    const [date, back, undo, moved, refunded, released] = all;
    for (const me of all) me.ride = trip(me, 50, today() - 3);
    await report('metro', all.map((me) => me.ride));
    await nights();
    for (const me of all) me.purchase = await reserve(me, 10);
    for (const me of all.slice(0, -1)) await confirm(me.purchase);

    await report('metro', [
      ...[date, undo, refunded, released].map((me) => ({ ...me.ride, cancelled: true })),
      { ...date.ride, ...timesOn(today() - 2) },
      { ...back.ride, distance_m: 10_000 },
      { ...moved.ride, card: freshCard() },
    ]);
    await nights();
    await haveBalances(all, 335, -1533, -2000, -2000, -2000, 0);

    await report('metro', [back.ride, { ...undo.ride, cancelled: false }, moved.ride]);
    await refund(refunded.purchase, 2000);
    await release(released, released.purchase);
    await nights();
    const left = (available) => ({ available, pending: 0, held: 0, shortfall: 0, balance: available });
    assert.deepEqual(await Promise.all(all.map(pointsOf)), [335, 335, 335, 335, 0, 0].map(left));
  });

  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    test(`after each step of a random history (seed ${seed}${seed === firstSeed ? ', across New Year' : ''})`, async (context) => {
      if (seed === firstSeed) await advanceTo(Date.parse(`${dateOf(today()).slice(0, 4)}-12-29`) / 86_400_000);
      const history = new History(seed);
      await history.play();
      context.diagnostic(JSON.stringify(history.played));
    });
  }
});
