// One person's books, computed from docs/rules.md alone: no amount here comes from a node, a gateway or the SDK.
// A gram earns a point, and the buffer is 2 %.
const dayMs = 86_400_000;
const microgramsPerMetre = { metro: 46_700, bike: 95_300 };
const methodologies = { metro: 'metro-shenzhen@1', bike: 'bike-demo@1' };

export const validityDays = 2;
export const sum = (values) => values.reduce((a, b) => a + b, 0);
export const dayOf = (ms) => new Date(ms + 8 * 3_600_000).toISOString().slice(0, 10);
export const microgramsOf = (trip) => trip.metres * microgramsPerMetre[trip.provider];
export const gramsOf = ({ ug }) => Math.max(0, Math.floor(ug / 1e6));
export const heldOf = (allocation) => gramsOf(allocation) - Math.ceil(gramsOf(allocation) / 50);

export class Books {
  /** Each has provider, day, metres, allocation and isCancelled. */
  trips = [];
  allocations = [];
  /** Grams by class. */
  credits = {};
  /** Points by their last day. */
  lots = {};
  holds = [];
  shortfall = 0;
  keptGrams = 0;

  issuedIn = (prefix) => sum(this.allocations.filter(({ day }) => day.startsWith(prefix)).map(gramsOf));
  liveTrips = (allocation) => this.trips.filter((trip) => !trip.isCancelled && (!allocation || trip.allocation === allocation));
  usableLots = () => Object.entries(this.lots).filter(([day, points]) => points && day >= dayOf(Date.now())).sort();
  points = () => sum(this.usableLots().map(([, points]) => points));
  givable = () => sum(Object.values(this.credits));

  #take(points, lots) {
    return lots.map(([day, has]) => {
      const taken = Math.min(has, points);
      points -= taken;
      this.lots[day] -= taken;
      return [day, taken];
    });
  }

  /** Puts points into a lot, after the shortfall. Returns how many settled that. */
  #put(day, points) {
    const settled = Math.min(points, this.shortfall);
    this.shortfall -= settled;
    this.lots[day] = (this.lots[day] ?? 0) + points - settled;
    return settled;
  }

  /** A loss takes usable points, then expired ones. Returns what a gain settled. */
  #addPoints(points) {
    if (points > 0) return this.#put(dayOf(Date.now() + validityDays * dayMs), points);
    const taken = this.#take(-points, Object.entries(this.lots).sort().reverse());
    this.shortfall += -points - sum(taken.map(([, part]) => part));
    return 0;
  }

  /** Returns the change in grams. Credits that were given away stay given. */
  #resize(allocation, ug) {
    const before = { ...allocation };
    allocation.ug = ug;
    this.credits[allocation.class] = Math.max(0, (this.credits[allocation.class] ?? 0) + heldOf(allocation) - heldOf(before));
    return gramsOf(allocation) - gramsOf(before);
  }

  #allocate(trips, rest = 0) {
    const [{ day, provider }] = trips;
    const allocation = { day, class: `sz-ph:${methodologies[provider]}:440300:${day.slice(0, 4)}`, ug: 0 };
    this.allocations.push(allocation);
    for (const trip of trips) trip.allocation = allocation;
    return this.#resize(allocation, rest + sum(trips.map(microgramsOf)));
  }

  issue(trips) {
    this.trips.push(...trips);
    const settled = this.#addPoints(this.#allocate(trips));
    trips[0].allocation.settled = settled;
  }

  correct(trip, metres) {
    const old = trip.allocation;
    const left = old.ug - microgramsOf(trip);
    const kept = this.liveTrips(old).length > 1 ? gramsOf({ ug: left }) * 1e6 : 0;
    trip.metres = metres;
    const settled = this.#addPoints(this.#allocate([trip], left - kept) + this.#resize(old, kept));
    trip.allocation.settled = settled;
  }

  cancel(trip) {
    const { allocation } = Object.assign(trip, { isCancelled: true });
    this.#addPoints(this.#resize(allocation, this.liveTrips(allocation).length ? allocation.ug - microgramsOf(trip) : 0));
  }

  reserve(redemption, points) {
    this.holds.push({ redemption, points, parts: this.#take(points, this.usableLots()) });
  }

  /** Returns the points of the newest reservation. */
  release() {
    for (const [day, points] of this.holds.pop().parts) this.#put(day, points);
  }

  erase() {
    Object.assign(this, { keptGrams: this.keptGrams + this.issuedIn(''), trips: [], allocations: [] });
  }
}

/** One account's points under rules 6, from "Points" and "Shortfall" in docs/rules.md. Days are numbers. */
export class Purse {
  /** Each has points, its sponsor, its last day, and while it is pending the day `from`. Oldest first. */
  lots = [];
  shortfall = 0;
  held = 0;
  /** Net of refunds. */
  spent = 0;
  /** Less those that a revocation has used up. */
  expired = 0;
  granted = 0;

  /** `terms` has delay_days, validity_days and refund_grace_days. */
  constructor(terms, today) {
    Object.assign(this, { terms, today });
  }

  #lotsIn = (isPending) => this.lots.filter(({ from }) => Boolean(from) === isPending).sort((a, b) => a.last - b.last || a.sponsor.localeCompare(b.sponsor));
  available = () => sum(this.#lotsIn(false).map(({ points }) => points));
  pending = () => sum(this.#lotsIn(true).map(({ points }) => points));

  /** Returns the parts that it took. */
  #take(points, lots) {
    return lots.map((lot) => {
      const taken = Math.min(lot.points, points);
      points -= taken;
      lot.points -= taken;
      return { points: taken, last: lot.last, sponsor: lot.sponsor };
    });
  }

  #receive({ points, last, sponsor }) {
    const settled = Math.min(points, this.shortfall);
    this.shortfall -= settled;
    this.lots.push({ points: points - settled, last, sponsor });
  }

  /** An award, or if negative a loss. That takes the sponsor's own points, then the expired ones, then all others. */
  change(points, sponsor = 'metro') {
    const [from, last] = [this.today + this.terms.delay_days, this.today + this.terms.validity_days];
    if (points >= 0) return from > this.today ? this.lots.push({ points, last, sponsor, from }) : this.#receive({ points, last, sponsor });
    const lots = [...this.#lotsIn(false), ...this.#lotsIn(true)].reverse();
    const restAfter = (wanted, some) => wanted - sum(this.#take(wanted, some).map((part) => part.points));
    const rest = restAfter(-points, lots.filter((lot) => lot.sponsor === sponsor));
    this.shortfall += restAfter(Math.max(0, rest - this.expired), lots);
    this.expired = Math.max(0, this.expired - rest);
  }

  /** A grant, or if negative its revocation. */
  grant(points) {
    this.granted += points;
    this.change(points, 'wallet');
  }

  /** Returns the parts of the purchase, for the next three methods. */
  reserve(points) {
    this.held += points;
    return this.#take(points, this.#lotsIn(false));
  }

  /** REQUIRES: it is still the day of the reservation. */
  release(parts) {
    this.held -= sum(parts.map(({ points }) => points));
    for (const part of parts) this.#receive(part);
  }

  confirm(parts) {
    const points = sum(parts.map((part) => part.points));
    this.held -= points;
    this.spent += points;
  }

  refund(parts, points) {
    this.spent -= points;
    for (const part of this.#take(points, parts.toReversed()).reverse()) {
      this.#receive({ ...part, last: part.last < this.today ? this.today + this.terms.refund_grace_days : part.last });
    }
  }

  nextDay() {
    this.today++;
    const due = this.#lotsIn(true).filter(({ from }) => from === this.today);
    this.expired += sum(this.lots.filter(({ last }) => last < this.today).map(({ points }) => points));
    this.lots = this.lots.filter((lot) => lot.last >= this.today && !due.includes(lot));
    for (const lot of due) this.#receive(lot);
  }
}
